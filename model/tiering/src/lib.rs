//! Tiered storage (KIP-405, `docs/protocols/tiering.md`).
//!
//! The leader copies its closed segments to an object store, and announces each copy in a metadata log. Every broker reads that
//! log into an index by leader epoch and offset. Four decisions then rest on the index and on one replica's leader epoch cache:
//!
//! 1. **Local retention** deletes a segment once the replica believes that its offsets are uploaded ([`log`], [`copy`]).
//! 2. **A read** below the local log asks the cache for the offset's epoch, and the index for that epoch's segment ([`read`]).
//! 3. **A new replica** skips the uploaded records. It *bootstraps*: it empties its log, and downloads its epochs and its producer
//!    state ([`fetch`]).
//! 4. **The leader's expiration task** moves the log start offset, and deletes remote segments, also those of epochs that the
//!    leader does not know ([`expiration`]).
//!
//! Nothing fences the metadata log, so the last record of a deposed leader can follow those of its successor ([`remote`]).
//!
//! The model of replication covers the ISR protocol. Here every broker learns of an election or a setting at once, and one
//! actor holds all replicas. Each batch has one record, and all records have the same size.
//!
//! Read [`steps`] and [`cluster`] first, then the files above, then [`violations`].

#![allow(missing_docs, clippy::missing_panics_doc, reason = "`pub` only gives fencepost's other crates access")]
#![allow(rustdoc::private_intra_doc_links, reason = "its readers work on it, and document the private items too")]

pub mod cluster;
pub(crate) mod copy;
pub mod epochs;
pub(crate) mod expiration;
pub mod fetch;
pub mod labels;
pub mod log;
mod monitor;
mod producers;
pub(crate) mod promises;
pub(crate) mod properties;
pub mod read;
pub mod remote;
pub mod setting;
pub mod steps;
pub(crate) mod unclean;
pub mod violations;

#[doc(hidden)]
pub mod harness;

use std::borrow::Cow;

use fencepost_engine::events::Events;
use stateright::actor::{Actor, Id, Out};

use self::cluster::Cluster;
use self::setting::Setting;
use self::steps::Step;

/// The model of tiered storage for one configuration.
#[derive(Clone, Debug)]
pub struct Tiering {
    pub variant: &'static str,
    node: Node,
    events: Events<Self>,
}

impl Tiering {
    fn new(variant: &'static str, setting: Setting) -> Self {
        Self { variant, node: Node(setting), events: Events::new() }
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
