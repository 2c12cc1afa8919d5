//! The properties that judge the response to a consumer's fetch.

use super::{State, wrong_fetch};
use crate::Compaction;
use crate::actors::Actors;
use crate::batch::Batch;
use crate::labels::Labels;
use crate::message::Msg;
use crate::monitor::bit;
use fencepost_engine::world::{Action, ActionOf};

/// Returns the violation bits of `consumer-sees-deletion` and `deletion-visible-full-time` if this step serves a fetch
/// that skips a tombstone which was removed too early, and that of `fetch-returns-next-records` if the response is wrong.
#[must_use]
pub fn step_violations(protocol: &Compaction, before: &State, action: &ActionOf<Compaction>) -> u32 {
    let Action::Deliver(envelope) = action else { return 0 };
    let (Msg::Fetch { from }, 0) = (envelope.msg, envelope.dst) else { return 0 };
    let setting = &protocol.setting;
    let Actors { broker, reader, .. } = &before.actors;
    let response = broker.serve_consumer(setting, from, &mut Labels::default());
    let mut violated = wrong_fetch(protocol, broker, from, response).map_or(0, |_| bit::S19);
    let Msg::Fetched { batch, next, end, time } = response else { return violated };
    // A response without a batch has nothing more up to the readable end, although the consumer's position stays.
    let next = if next == from.max(broker.log.start) { next.max(end) } else { next };
    for (key, view) in (0..setting.bounds.keys).zip(&reader.view) {
        let Some(deleted) = broker.truth.deleted_at(&broker.log, key) else { continue };
        let passed = from.max(view.offset) <= deleted && deleted < next && deleted >= broker.log.start;
        let seen = batch.iter().flat_map(Batch::keyed).any(|(offset, _)| offset == deleted);
        if view.offset == 0 || !passed || seen {
            continue;
        }
        let waited = time - view.time;
        // A value that is set after the removal cannot bring the tombstone back.
        let is_raised = broker.truth.raised >> key & 1 == 1;
        let retention = if is_raised { broker.world.retention } else { setting.bounds.retention };
        if waited < retention {
            violated |= bit::S3_FULL;
        }
        if waited + broker.truth.slack[usize::from(key)] < retention {
            violated |= bit::S3;
        }
    }
    violated
}
