//! Enumerates the cases of [`convergence`](super::convergence): two logs, and the follower's high watermark.
//!
//! Only the order of epochs matters, so they are numbered without gaps. An epoch has one leader, so beyond the common
//! prefix it is in only one of the logs.

use std::collections::BTreeSet;

use fencepost_replication::log::{Epoch, Offset};

/// The last leader.
pub(super) const A: u8 = 0;
/// Its follower.
pub(super) const B: u8 = 1;
/// The most distinct records in both logs together. A truncation in two rounds needs four.
const RECORDS: usize = 4;
const RECORDS_PER_LOG: usize = 3;

#[derive(Clone, Debug)]
pub(super) struct Case {
    /// Each record's writer and epoch, oldest first.
    pub(super) records: Vec<(u8, Epoch)>,
    /// Both logs have this many of them. Only its writer has a later one.
    pub(super) common: usize,
    pub(super) high_watermark: Offset,
}

impl Case {
    /// Equal logs are left out, because a follower that does nothing would pass.
    pub(super) fn all() -> Vec<Self> {
        let (mut cases, mut seen) = (Vec::new(), BTreeSet::new());
        for records in (1..=RECORDS).flat_map(histories) {
            let by_first_writer = records.iter().take_while(|(writer, _)| *writer == records[0].0).count();
            for common in 0..=by_first_writer.min(records.len() - 1) {
                let case = Self { records: records.clone(), common, high_watermark: 0 };
                let logs = [A, B].map(|broker| case.epochs(broker));
                let watermarks = BTreeSet::from([0, common, logs[usize::from(B)].len()].map(offset));
                if logs.iter().all(|log| log.len() <= RECORDS_PER_LOG) && seen.insert(logs) {
                    cases.extend(watermarks.into_iter().map(|high_watermark| Self { high_watermark, ..case.clone() }));
                }
            }
        }
        cases
    }

    /// The epoch of each record in the broker's log.
    pub(super) fn epochs(&self, broker: u8) -> Vec<Epoch> {
        let own = self.records.iter().enumerate().filter(|(at, (writer, _))| *at < self.common || *writer == broker);
        own.map(|(_, (_, epoch))| *epoch).collect()
    }

    pub(super) fn common_end(&self) -> Offset {
        offset(self.common)
    }

    /// True if the leader lacks a committed record.
    pub(super) fn is_unclean(&self) -> bool {
        self.high_watermark > self.common_end()
    }
}

fn offset(records: usize) -> Offset {
    Offset::try_from(records).expect("the logs are short")
}

/// Each way to write this many records. A record continues the last epoch, or begins one on either broker.
fn histories(records: usize) -> Vec<Vec<(u8, Epoch)>> {
    if records == 1 {
        return vec![vec![(A, 0)], vec![(B, 0)]];
    }
    let extended = |earlier: Vec<(u8, Epoch)>| {
        let (writer, epoch) = earlier[records - 2];
        [(writer, epoch), (A, epoch + 1), (B, epoch + 1)].map(|next| [&earlier[..], &[next]].concat())
    };
    histories(records - 1).into_iter().flat_map(extended).collect()
}
