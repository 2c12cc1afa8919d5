//! Leader epochs on a log with gaps (`docs/protocols/gaps.md`).
//!
//! A leader finds a follower's divergent records by comparing leader epochs. That needs every replica to know the offset at which
//! each epoch began. Two things erase that knowledge:
//!
//! 1. **The cleaner** removes superseded batches. A replica that copies the log later learns epochs only from the remaining ones.
//! 2. **The log start offset** moves, through `DeleteRecords` or retention. The epochs below it leave the cache.
//!
//! The model of replication covers late metadata and messages in flight. Here every broker learns of an election at once, and
//! one actor holds all replicas.
//!
//! Read [`log`], [`fetch`] and [`cluster`] first, then [`violations`]. To see only Kafka's rules, skip the calls to [`fixes`]
//! and [`labels`], and the guards that name a mutant.

mod checker;
mod cluster;
mod configurations;
mod display;
mod events;
mod export;
mod fetch;
mod fixes;
mod labels;
mod log;
mod properties;
mod setting;
mod violations;

use std::borrow::Cow;

use stateright::actor::{Actor, Id, Out};

use self::cluster::{Cluster, Step};
use self::setting::Setting;
use crate::engine::events::Events;

/// The model of a log with gaps for one configuration.
#[derive(Clone, Debug)]
pub(crate) struct Gaps {
    variant: &'static str,
    node: Node,
    /// True if the properties are also checked after an unclean election.
    unconditional: bool,
    events: Events<Self>,
}

impl Gaps {
    fn new(variant: &'static str, setting: Setting) -> Self {
        Self { variant, node: Node(setting), unconditional: false, events: Events::new() }
    }

    fn setting(&self) -> &Setting {
        &self.node.0
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Node(Setting);

impl Actor for Node {
    type Msg = ();
    type Timer = Step;
    type State = Cluster;
    type Random = ();
    type Storage = ();

    fn on_start(&self, _: Id, _: &Option<()>, _: &mut Out<Self>) -> Cluster {
        Cluster::new(&self.0)
    }

    fn on_timeout(&self, _: Id, cluster: &mut Cow<'_, Cluster>, step: &Step, _: &mut Out<Self>) {
        cluster.to_mut().take(&self.0, *step);
    }
}
