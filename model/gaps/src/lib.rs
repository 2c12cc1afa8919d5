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
//! Read [`log`], [`fetch`] and [`cluster`] first, then [`monitor`] and [`violations`]. To see only Kafka's rules, skip the
//! calls to [`fixes`] and [`labels`], and the guards that name a mutant.

#![allow(missing_docs, clippy::missing_panics_doc, reason = "`pub` only gives fencepost's other crates access")]
#![allow(rustdoc::private_intra_doc_links, reason = "its readers work on it, and document the private items too")]

pub mod cluster;
pub(crate) mod fetch;
mod fixes;
pub mod labels;
pub mod log;
pub(crate) mod monitor;
pub(crate) mod properties;
pub mod setting;
pub mod violations;

#[doc(hidden)]
pub mod harness;

use std::borrow::Cow;

use fencepost_engine::events::Events;
use stateright::actor::{Actor, Id, Out};

use self::cluster::Cluster;
use self::cluster::Step;
use self::setting::Setting;

/// The model of a log with gaps for one configuration.
#[derive(Clone, Debug)]
pub struct Gaps {
    pub variant: &'static str,
    node: Node,
    is_unconditional: bool,
    events: Events<Self>,
}

impl Gaps {
    fn new(variant: &'static str, setting: Setting) -> Self {
        Self { variant, node: Node(setting), is_unconditional: false, events: Events::new() }
    }

    #[must_use]
    pub fn setting(&self) -> &Setting {
        &self.node.0
    }
}

/// The only actor, which holds all brokers. Each step is one of its timers.
#[derive(Clone, Debug)]
pub struct Node(Setting);

impl Node {
    /// Takes a step.
    #[inline]
    fn handle_in_place(&self, cluster: &mut Cluster, step: Step) {
        cluster.take(&self.0, step);
    }
}

/// The searches call [`Node::handle_in_place`] directly, so these handlers must do nothing else.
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
        self.handle_in_place(cluster.to_mut(), *step);
    }
}
