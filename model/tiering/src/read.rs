//! A consumer's fetch (`UnifiedLog#read` and `RemoteLogManager#read`). It changes nothing, so it is no
//! step. The properties read every offset of every replica that could lead.

use super::epochs::{Epoch, Offset};
use super::log::{Aborted, Log, Records};
use super::remote::{SegmentId, View};
use super::setting::{Mutant, Setting};

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Isolation {
    ReadUncommitted,
    ReadCommitted,
}

/// A response that is as long as Kafka allows. It never passes the end of its segment.
#[derive(Clone, PartialEq, Eq)]
pub struct Fetched {
    /// The response has those from the fetch offset up to `next`.
    pub records: Records,
    pub next: Offset,
    /// The remote segment that was read.
    pub(crate) source: Option<SegmentId>,
    pub aborts: Vec<Aborted>,
}

/// Handles a consumer's fetch. Returns `None` for `OFFSET_OUT_OF_RANGE`.
#[must_use]
pub fn fetch(log: &Log, view: &View<'_>, offset: Offset, isolation: Isolation, setting: &Setting) -> Option<Fetched> {
    let mut response = read_segment(log, view, offset, setting);
    if let Some(fetched) = &mut response {
        let is_isolated = isolation == Isolation::ReadCommitted;
        // Kafka relies on the uploader to have copied only decided records.
        if fetched.source.is_none() {
            let visible = if is_isolated { log.last_stable_offset() } else { log.high_watermark };
            fetched.next = fetched.next.min(visible).max(offset);
        }
        if is_isolated {
            fetched.aborts = aborts(log, view, offset, fetched, setting);
        }
    }
    #[cfg(test)]
    fencepost_unit_tests::corruption::apply(log, &(offset, isolation), &mut response, &mut log.clone());
    response
}

/// A [`fetch`] with `read_uncommitted`.
#[must_use]
pub fn read(log: &Log, view: &View<'_>, offset: Offset, setting: &Setting) -> Option<Fetched> {
    fetch(log, view, offset, Isolation::ReadUncommitted, setting)
}

fn read_segment(log: &Log, view: &View<'_>, offset: Offset, setting: &Setting) -> Option<Fetched> {
    assert!(log.start <= offset && offset < log.end(), "the offset is in the log");
    if let Some((_, next)) = log.ranges().find(|(base, next)| (*base..*next).contains(&offset)) {
        return Some(Fetched { records: log.records, next, source: None, aborts: Vec::new() });
    }
    if !log.is_tiered || offset >= log.local_start {
        return None;
    }
    if setting.bugs.has(Mutant::ReadIgnoresEpoch) {
        let id = view.finished().find(|id| view.segment(*id).has(offset))?;
        return Some(Fetched {
            records: view.segment(id).records,
            next: offset + 1,
            source: Some(id),
            aborts: Vec::new(),
        });
    }
    let id = view.lookup(log.epochs.at(offset)?, offset).filter(|id| view.segment(*id).has(offset))?;
    let records = &view.segment(id).records;
    // Kafka has checked only the first offset's epoch, and returns the rest of the segment unchecked.
    let next =
        if setting.rules.tiering.reads_within_epochs { shared_end(log, records, offset) } else { records.length() };
    Some(Fetched { records: *records, next, source: Some(id), aborts: Vec::new() })
}

/// The first offset from `from` on at which a remote segment's records leave the log's epochs, or their end.
fn shared_end(log: &Log, records: &Records, from: Offset) -> Offset {
    let is_foreign = |at: &Offset| log.epochs.at(*at) != Some(records[usize::from(*at)].epoch);
    (from..records.length()).find(is_foreign).unwrap_or(records.length())
}

/// The aborted transactions in the response to a fetch at `offset` (`collectAbortedTransactions`).
///
/// A marker can lie in any later segment. So the search goes through the remote segments and then the local ones, until it finds
/// a marker at or after the end of the response.
fn aborts(log: &Log, view: &View<'_>, offset: Offset, fetched: &Fetched, setting: &Setting) -> Vec<Aborted> {
    let (mut found, mut current, mut from) = (Vec::new(), fetched.source, offset);
    let mut search = |index: &[Aborted]| {
        index.iter().any(|aborted| {
            found.extend((aborted.marker >= offset && aborted.first < fetched.next).then_some(*aborted));
            aborted.marker + 1 >= fetched.next
        })
    };
    let (is_fixed, mut has_jumped) = (setting.rules.tiering.reads_within_epochs, false);
    while let Some(segment) = current.map(|id| view.segment(id)) {
        let (mut index, mut next) = (segment.aborts, segment.next());
        if is_fixed {
            // After a jump, a segment can be foreign from its base on.
            next = shared_end(log, &segment.records, (from + 1).max(segment.base));
            index.retain(|aborted| aborted.marker < next);
        }
        if search(&index) {
            // The offsets that the search has jumped over may be local.
            if is_fixed && has_jumped {
                break;
            }
            return found;
        }
        // Kafka jumps to the next segment with aborts. It can pass this log's marker on the way, through a foreign segment.
        let following = if is_fixed { log.epochs.at(next).and_then(|epoch| view.lookup(epoch, next)) } else { None };
        has_jumped |= following.is_none();
        (current, from) = (following.or_else(|| next_with_aborts(log, view, next)), next);
    }
    search(&log.aborts);
    found
}

/// `findNextSegmentWithTxnIndex`.
fn next_with_aborts(log: &Log, view: &View<'_>, offset: Offset) -> Option<SegmentId> {
    let first = log.epochs.at(offset)?;
    let in_epoch = |(epoch, start): (Epoch, Offset)| {
        let following = |id: &SegmentId| view.lookup(epoch, view.segment(*id).next());
        std::iter::successors(view.lookup(epoch, start.max(offset)), following)
            .find(|id| !view.segment(*id).aborts.is_empty())
    };
    log.epochs.entries().filter(|(epoch, _)| *epoch >= first).find_map(in_epoch)
}
