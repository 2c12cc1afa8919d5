//! The labels of an unclean election. The brokers do nothing special: they cannot tell that it was unclean.
//!
//! The earlier leaders have changed the remote tier by their own epochs and log start offsets, and the winner may have others.
//! No rule undoes that, so each known way in which the two can disagree has a label, and is a known limit.

use super::cluster::{Broker, Cluster};
use super::epochs::Offset;
use super::labels::Label;
use super::log::Log;
use super::producers::open_transaction;
use super::read::read;
use super::remote::View;
use super::setting::{Context, Setting};

/// The last offset of the log's remote range that it cannot read.
fn last_lacked(log: &Log, view: &View<'_>, setting: &Setting) -> Option<Offset> {
    (log.start..log.base()).rfind(|offset| read(log, view, *offset, setting).is_none())
}

impl Cluster {
    pub(super) fn mark_unclean_election(&self, winner: Broker, context: &mut Context<'_>) {
        let (log, setting) = (&self.replicas[usize::from(winner)].log, context.setting);
        let view = self.remote.latest(setting);
        let lacks = |log: &Log, offset: Offset| read(log, &view, offset, setting).is_none();
        let last_lacked = |log: &Log| last_lacked(log, &view, setting);

        let lacked = last_lacked(log);
        context.mark_if(lacked.is_some(), Label::WinnerLacksRemoteRecords);
        let lacks_more = self.replicas.iter().any(|replica| last_lacked(&replica.log) > lacked);
        context.mark_if(lacks_more, Label::FollowerLacksRemoteRecords);

        // The earlier records of the transaction can be in an overlapping segment, or be uploaded again.
        let is_in_transaction = |at: Offset| open_transaction(&log.records[..at.into()], log.start).is_some();
        let lacks_end = (log.start..log.base()).any(|at| lacks(log, at) && is_in_transaction(at));
        context.mark_if(lacks_end, Label::WinnerLacksTransactionEnd);

        // A segment's checkpoint begins at its uploader's log start offset.
        let starts_below = view.all().map(|id| view.segment(id)).any(|segment| {
            let mut pairs = segment.records.iter().zip(&*log.records).skip(segment.base.max(log.start).into());
            segment.checkpoint.at(log.start).is_none() && pairs.any(|(uploaded, own)| uploaded == own)
        });
        context.mark_if(starts_below, Label::WinnerStartsBelowUploader);
    }
}
