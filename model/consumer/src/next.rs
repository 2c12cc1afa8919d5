//! Every step of the model, with its guard and its handler. Start reading here.
//!
//! An actor either starts a step by itself, which Stateright calls a timer, or receives a message. Any message in flight
//! can arrive next, so those steps have no guard.

use fencepost_terms::variants::Lookup;

use super::Setting;
use super::client::{Client, Effect, State, Thrown};
use super::cluster::{Answered, Cluster};
use super::labels::{Label, Labels};
use super::log::{Kind, MAX_EPOCHS, Offset, UNDEFINED};
use super::message::{Heard, Msg, NOBODY, Purpose, Target, Timer};
use fencepost_engine::parts::steps::steps;

steps! {
    /// The steps that the cluster can start.
    pub(crate) fn at_cluster(setting: &Setting, cluster: &Cluster) {
        let (bounds, elected, leader) = (&setting.bounds, cluster.elected(), cluster.leader());
        let [.., told] = cluster.spent;
        let brokers = || 0..bounds.brokers;
        let has_epochs = usize::try_from(elected.epoch + 1).is_ok_and(|next| next < MAX_EPOCHS);
        let has_room = |id: u8, records: Offset| {
            cluster.broker(id).leads && cluster.broker(id).log.end() + records <= bounds.offsets.min(8).cast_signed()
        };
        // There is one transaction with one record, and its producer writes only to the latest leader.
        let may_transact = bounds.transactions > 0 && cluster.ended == 0 && has_room(elected.leader, 1);
        let log = cluster.broker(elected.leader).log;
    }
    pub(super) fn cluster_starts(cluster: &mut Cluster, setting: &Setting, output: &mut Answered) {}

    steps {
        // The controller elects another leader. If that one is not in sync, records that the consumer has read can vanish.
        Elect(id) if leader.is_some() && has_epochs, for id in brokers(), if id != elected.leader && may_elect(setting, cluster, id)
            => cluster.elect(setting, id, &mut output.labels);

        // The winner learns of its election.
        Lead(id) if leader.is_none(), for id in [elected.leader] => cluster.lead(setting, id, &mut output.labels);

        // A broker learns of the leader, truncates to its log and copies the rest.
        Follow(id), for id in brokers(), if id != elected.leader && may_follow(setting, cluster, id)
            => cluster.follow(id, &mut output.labels);

        // A leader appends a batch. It may already have been replaced.
        Append(id), for id in brokers(),
            if has_room(id, bounds.batch.cast_signed()) && cluster.appended[usize::from(id)] < bounds.appends[usize::from(id)]
            => cluster.append(setting, id, &mut output.labels);

        // A producer writes a transactional record, and then its marker.
        AppendTransactional(id) if may_transact && log.iter().all(|(_, record)| record.kind() == Kind::Plain), for id in [elected.leader]
            => cluster.append_transactional(setting, id, &mut output.labels);
        EndTransaction(id, commit) if may_transact && log.last_stable(log.end()) < log.end(), for (id, commit) in [(elected.leader, true)]
            => cluster.end_transaction(setting, id, commit, &mut output.labels);

        // A leader commits its log, because a follower has all of it.
        HighWatermark(id), for id in brokers(), if may_commit(setting, cluster, id) => cluster.raise_high(id, &mut output.labels);

        // The topic is deleted and created again, so its leader epochs restart.
        Recreate(id) if leader.is_some() && bounds.recreations > cluster.topic, for id in brokers()
            => cluster.recreate(setting, id, &mut output.labels);

        // This replaces the consumer's step `Metadata` if metadata travels in messages.
        Tell(answer) if bounds.told_by_message && told < bounds.metadata, for answer in cluster.answers()
            => output.sends.push(cluster.tell(answer));
    }
    others: Timer::Metadata(_) | Timer::Poll | Timer::Elapse | Timer::Fail(_) | Timer::Seek(_) | Timer::Find | Timer::Commit
        | Timer::Restart,
}

steps! {
    /// The steps that the consumer and its application can start. `cluster` supplies the metadata.
    pub(crate) fn at_consumer(setting: &Setting, client: &Client, cluster: &Cluster) {
        let bounds = &setting.bounds;
        let [metadata, _, elapses, fails, _, commits, restarts] = client.spent;
    }
    /// `Client::step` then continues `poll`, which sends the request that the position needs.
    pub(super) fn consumer_starts(client: &mut Client, setting: &Setting, effect: &mut Effect) {}

    steps {
        // The consumer receives the metadata of any election so far. A new leader makes it validate its position (KIP-320).
        Metadata(answer) if !bounds.told_by_message && metadata < bounds.metadata,
            for answer in cluster.answers(), if may_receive(setting, client, cluster, answer)
            => client.refresh_metadata(setting, answer, effect);

        // The application polls.
        Poll if client.idle => effect.labels.mark(Label::Polls);

        // The back-off of a reset or a validation ends.
        Elapse if matches!(client.state, State::AwaitReset | State::AwaitValidation) && client.waits && client.asking == NOBODY
            && elapses < bounds.elapses
            => client.end_back_off(effect);

        // The consumer loses a connection that carries one request.
        Fail(broker) if fails < bounds.fails,
            for broker in 0..bounds.brokers, if (client.fetching >> broker & 1 == 1) != (client.asking == broker)
            => client.fail(broker, effect);

        // The application seeks.
        Seek(target), for target in seek_targets(setting, client) => client.seek(setting, target, effect);

        // In one rejected design, it looks up where to resume after a truncation.
        Find if setting.rules.lookup == Lookup::FindThenSeek && matches!(client.thrown, Some(Thrown::Truncation(..)))
            && client.asking == NOBODY && !bounds.old_brokers && client.current_leader(setting).0 != NOBODY
            && client.position.epoch != UNDEFINED
            => client.find(setting, effect);

        // It commits or stores a position that is ready for fetching, above 0 and not yet committed.
        Commit if commits < bounds.commits && client.state == State::Fetching && client.position.offset > 0
            && client.committed.0 != client.position.offset
            => client.commit(setting, effect);

        // It restarts, and is assigned the partition again.
        Restart if restarts < bounds.restarts => client.restart(setting, effect);
    }
    others: Timer::Elect(_) | Timer::Lead(_) | Timer::Follow(_) | Timer::Append(_) | Timer::AppendTransactional(_)
        | Timer::EndTransaction(..) | Timer::HighWatermark(_) | Timer::Recreate(_) | Timer::Tell(_),
}

/// A broker receives a request, and returns its response. It first checks the request's leader epoch.
#[deny(clippy::wildcard_enum_match_arm)]
pub(super) fn cluster_receives(cluster: &Cluster, setting: &Setting, msg: Msg, labels: &mut Labels) -> Msg {
    match msg {
        Msg::Fetch(way, fetch) => {
            Msg::FetchReply(way, fetch, cluster.broker(way.broker).fetch(setting, way.broker, &fetch, labels))
        }
        Msg::EpochEnd(way, purpose, sent) => {
            Msg::EpochEndReply(way, purpose, sent, cluster.epoch_end(setting, way.broker, &sent, labels))
        }
        Msg::ListOffsets(way, spec, epoch) => {
            Msg::ListOffsetsReply(way, spec, epoch, cluster.broker(way.broker).list(setting, spec, epoch, labels))
        }
        Msg::FetchReply(..) | Msg::EpochEndReply(..) | Msg::ListOffsetsReply(..) | Msg::Metadata(_) => msg,
    }
}

/// The consumer receives a response on its current connection, or metadata.
#[deny(clippy::wildcard_enum_match_arm)]
pub(super) fn consumer_receives(client: &mut Client, setting: &Setting, msg: Msg, effect: &mut Effect) {
    match msg {
        // It returns the records to the application, or reacts to the error.
        Msg::FetchReply(way, fetch, fetched) => client.fetched(setting, way.broker, &fetch, fetched, effect),
        // It compares its position with the end of its epoch. `decisions.rs` decides if the log was truncated (KIP-320).
        Msg::EpochEndReply(_, Purpose::Validate, sent, answer) => client.validated(setting, &sent, answer, effect),
        // `findOffsets` returns.
        Msg::EpochEndReply(_, Purpose::Find, sent, answer) => client.looked_up(setting, &sent, answer, effect),
        // A reset finds the new position.
        Msg::ListOffsetsReply(_, spec, _, answer) => client.listed(setting, spec, answer, effect),
        Msg::Metadata(answer) => client.hear(setting, answer, effect),
        Msg::Fetch(..) | Msg::EpochEnd(..) | Msg::ListOffsets(..) => {}
    }
}

fn may_elect(setting: &Setting, cluster: &Cluster, id: u8) -> bool {
    let (bounds, [clean, unclean, _]) = (&setting.bounds, cluster.spent);
    if cluster.is_clean(id) { clean < bounds.clean } else { bounds.elected >> id & 1 == 1 && unclean < bounds.unclean }
}

/// True if the budget allows the broker to follow the leader, and that would change it.
fn may_follow(setting: &Setting, cluster: &Cluster, id: u8) -> bool {
    cluster.followed[usize::from(id)] < setting.bounds.follows[usize::from(id)]
        && cluster.leader().is_some_and(|leader| {
            let mut followed = *cluster.broker(id);
            followed.follow(leader);
            followed != *cluster.broker(id)
        })
}

fn may_commit(setting: &Setting, cluster: &Cluster, id: u8) -> bool {
    let leader = cluster.broker(id);
    // A cleanly elected successor was in the ISR, so the former leader can commit only what the successor has.
    let successor = || cluster.broker(cluster.elected().leader).log;
    leader.leads
        && !leader.alone
        && leader.high < leader.log.end()
        && cluster.has_full_follower(setting, id)
        && (cluster.unclean || successor().common_end(leader.log) == leader.log.end())
}

/// Metadata that is older than the client's needs the budget `stale`. So does a last response that is not the newest.
fn may_receive(setting: &Setting, client: &Client, cluster: &Cluster, answer: Heard) -> bool {
    let (bounds, [metadata, stale, ..]) = (&setting.bounds, client.spent);
    answer != client.known
        && (stale < bounds.stale
            || !client.is_stale(answer) && (metadata + 1 < bounds.metadata || answer == cluster.elected()))
}

fn seek_targets(setting: &Setting, client: &Client) -> impl Iterator<Item = Target> {
    let (bounds, lookup, [.., seeks, _, _]) = (&setting.bounds, setting.rules.lookup, client.spent);
    // The model starts with the committed offset loaded. A real consumer loads it in its first poll, unless it has sought.
    let is_first_step = client.idle && client.spent == [0; 7];
    let loading = bounds.starts_unread() && bounds.start.committed.is_some() && is_first_step;
    let may_seek = seeks < bounds.seeks && !(loading && client.thrown.is_none());
    let chosen = if may_seek { bounds.targets } else { &[] };
    // A seek to the result of `findOffsets` needs no budget.
    let found = (lookup == Lookup::FindThenSeek && client.found != UNDEFINED).then_some(Target::Found);
    chosen.iter().copied().filter(move |target| can_seek(client, lookup, *target)).chain(found)
}

fn can_seek(client: &Client, lookup: Lookup, target: Target) -> bool {
    let has_divergence = matches!(client.thrown, Some(Thrown::Truncation(_, _, at)) if at.end != UNDEFINED);
    let has_stored = client.committed.0 != UNDEFINED;
    match target {
        Target::Divergence | Target::DivergenceOffset => has_divergence,
        // The application seeks to the beginning only after an exception that has no divergent offset.
        Target::Beginning => client.thrown.is_some() && !has_divergence,
        // Only one variant has `seekToNearest`. There it replaces the ordinary seek to the stored position.
        Target::Nearest => has_stored && lookup == Lookup::SeekToNearest,
        Target::Stored => has_stored && lookup != Lookup::SeekToNearest,
        Target::StoredOffset => has_stored,
        Target::Found => false,
        Target::Offset(_) | Target::Pair(..) | Target::End => true,
    }
}
