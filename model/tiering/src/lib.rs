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

pub mod cluster;
pub(crate) mod copy;
pub mod epochs;
pub(crate) mod expiration;
pub mod fetch;
pub mod labels;
pub(crate) mod list;
pub mod log;
mod monitor;
pub(crate) mod promises;
pub(crate) mod properties;
pub mod read;
pub mod remote;
pub mod setting;
pub mod steps;
pub(crate) mod unclean;
pub mod violations;

use self::setting::Setting;
use super::shared::one_actor::OneActor;

/// The model of tiered storage for one configuration.
pub type Tiering = OneActor<Setting>;
