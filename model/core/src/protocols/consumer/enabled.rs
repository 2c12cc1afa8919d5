//! The actions that the consumer and its application can take without receiving a message.

use super::bounds::Setting;
use super::client::{Client, State, Thrown};
use super::cluster::Cluster;
use super::log::UNDEFINED;
use super::message::{Heard, NOBODY, Target, Timer};

/// The bounded events, in the order of [`Client::spent`].
#[derive(Clone, Copy)]
pub(super) enum Budget {
    Metadata,
    Stale,
    Elapses,
    Fails,
    Seeks,
    Commits,
    Restarts,
}

impl Client {
    pub(super) fn spend(&mut self, budget: Budget) {
        // The counter can pass its limit, because a seek to the result of `findOffsets` is always allowed.
        self.spent[budget as usize] = self.spent[budget as usize].saturating_add(1);
    }

    /// True if the metadata is older than the client's own.
    pub(super) fn is_stale(&self, heard: Heard) -> bool {
        self.known.leader != NOBODY && (heard.topic, heard.epoch) < (self.known.topic, self.known.epoch)
    }
}

/// Calls `each` for every action that the consumer can take now, in the order of [`Timer`]. `cluster` supplies the
/// metadata that the consumer can receive. It is `None` if metadata arrives as messages.
pub fn at_consumer(setting: &Setting, client: &Client, cluster: Option<&Cluster>, each: &mut dyn FnMut(Timer)) {
    let bounds = &setting.bounds;
    let [metadata, stale, elapses, fails, seeks, commits, restarts] = client.spent;
    if let Some(cluster) = cluster
        && metadata < bounds.metadata
    {
        let newest = cluster.elected();
        for heard in cluster.answers() {
            let old = client.is_stale(heard);
            let behind = heard != newest && !old;
            if heard != client.known
                && (!old || stale < bounds.stale)
                && (!behind || stale < bounds.stale || metadata + 1 < bounds.metadata)
            {
                each(Timer::Metadata(heard));
            }
        }
    }
    if client.idle {
        each(Timer::Poll);
    }
    let awaits = matches!(client.state, State::AwaitReset | State::AwaitValidation);
    if awaits && client.waits && client.asking == NOBODY && elapses < bounds.elapses {
        each(Timer::Elapse);
    }
    if fails < bounds.fails {
        for broker in 0..bounds.brokers {
            let fetching = client.fetching >> broker & 1 == 1;
            if fetching != (client.asking == broker) {
                each(Timer::Fail(broker));
            }
        }
    }
    // The model starts with the committed offset loaded. A real consumer loads it in its first poll, unless it has sought.
    let loading = bounds.starts_unread() && bounds.start.committed.is_some() && client.idle && client.spent == [0; 7];
    if seeks < bounds.seeks && !(loading && client.thrown.is_none()) {
        for target in bounds.targets {
            // Only one variant has `seekToNearest`. There it replaces the ordinary seek to the stored position.
            let wanted = match target {
                Target::Nearest => setting.rules.seeks_nearest,
                Target::Stored => !setting.rules.seeks_nearest,
                _ => true,
            };
            if wanted && can_seek(client, *target) {
                each(Timer::Seek(*target));
            }
        }
    }
    let truncated = matches!(client.thrown, Some(Thrown::Truncation(..)));
    if setting.rules.finds_offsets {
        if truncated
            && client.asking == NOBODY
            && !bounds.old_brokers
            && client.current_leader(setting).0 != NOBODY
            && client.position.epoch != UNDEFINED
        {
            each(Timer::Find);
        }
        if client.found != UNDEFINED {
            each(Timer::Seek(Target::Found));
        }
    }
    // The application commits or stores only a position that is ready for fetching, above 0 and not yet committed.
    if commits < bounds.commits
        && client.state == State::Fetching
        && client.position.offset > 0
        && client.committed.0 != client.position.offset
    {
        each(Timer::Commit);
    }
    if restarts < bounds.restarts {
        each(Timer::Restart);
    }
}

fn can_seek(client: &Client, target: Target) -> bool {
    let parts = match client.thrown {
        Some(Thrown::Truncation(_, _, parts)) => Some(parts),
        _ => None,
    };
    match target {
        Target::Divergence | Target::DivergenceOffset => parts.is_some_and(|parts| parts.end != UNDEFINED),
        // The application seeks to the beginning only after an exception that has no divergent offset.
        Target::Beginning => client.thrown.is_some() && parts.is_none_or(|parts| parts.end == UNDEFINED),
        Target::Stored | Target::StoredOffset | Target::Nearest => client.committed.0 != UNDEFINED,
        Target::Found => false,
        Target::Offset(_) | Target::Pair(..) | Target::End => true,
    }
}
