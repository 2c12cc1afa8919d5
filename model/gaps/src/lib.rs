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

pub mod cluster;
pub(crate) mod fetch;
mod fixes;
pub mod labels;
pub mod log;
pub(crate) mod monitor;
pub(crate) mod properties;
pub mod setting;
pub mod violations;

use self::setting::Setting;
use super::shared::one_actor::OneActor;

/// The model of a log with gaps for one configuration.
pub type Gaps = OneActor<Setting>;
