//! Clears the metadata that a follower never reads, for `--engine lean`.
//!
//! A follower needs only the leader and the leader epoch. The record that makes it a leader overwrites everything else.

use crate::protocols::replication::Replication;
use crate::protocols::replication::actors::ActorState;
use crate::protocols::replication::bounds::Metadata;
use crate::protocols::replication::controller::{Image, NOBODY};
use crate::protocols::replication::log::{Epoch, MAX_BROKERS, UNDEFINED};
use crate::protocols::replication::replica_state::Role;
use crate::protocols::replication::setting::added::AddedMutant;

/// Stands for any partition epoch that is newer than the broker's.
const NEWER: Epoch = 100;

/// With a limited batch, the number of unapplied records matters, so none can be dropped. A leader that keeps its
/// role reads the partition epoch of its successor's record.
pub(super) fn applies(model: &Replication) -> bool {
    let bounds = &model.setting.bounds;
    bounds.batch == u8::MAX
        && bounds.moves == 0
        && bounds.metadata == Metadata::Log
        && !model.bugs().has(AddedMutant::LeaderKeepsRole)
}

/// `unapplied` holds the records that the broker `me` can still apply.
pub(super) fn clear(model: &Replication, me: u8, state: &mut ActorState, unapplied: &mut ActorState) {
    let (ActorState::Broker(broker), ActorState::Controller(unapplied)) = (state, unapplied) else {
        unreachable!("a broker reads the controller")
    };
    broker.index = 0;
    if broker.role == Role::Follower {
        (broker.inactive, broker.fenced, broker.broker_epochs) = (0, 0, [0; MAX_BROKERS]);
        (broker.image_epoch, broker.partition_epoch) = (UNDEFINED, UNDEFINED);
    }
    // Only a restart reads the checkpoint.
    if broker.up && broker.crashes == model.setting.bounds.crashes[usize::from(me)] {
        broker.checkpoint = broker.high;
    }
    for image in &mut unapplied.log {
        *image = Image { index: 0, elr: 0, last_leader: NOBODY, recovering: false, ..*image };
        if image.leader != me {
            let broker_epochs = [broker.broker_epoch; MAX_BROKERS];
            *image = Image { partition_epoch: NEWER, isr: 0, fenced: 0, shutting: 0, broker_epochs, ..*image };
        }
    }
    unapplied.log.dedup();
    unapplied.log.retain(|image| broker.role != Role::Follower || image.epoch != broker.leader_epoch);
    // The next record's real index is higher than all of these, so the order is kept.
    (1..).zip(&mut unapplied.log).for_each(|(index, image)| image.index = index);
}
