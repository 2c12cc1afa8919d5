//! The consumer's decisions as pure functions, including those of the alternative designs
//! (`docs/protocols/consumers.md` 2, 3, 4 and 7). In Kafka, see `Metadata#updateLatestMetadata`,
//! `SubscriptionState#maybeCompleteValidation` and `FetchCollector#handleInitializeErrors`.

use fencepost_terms::variants::{
    Confirmation, Detection, EpochMemory, TopicIdentity, UndefinedAnswer, UnknownDivergence,
};

use super::Setting;
use super::labels::{Label, Labels};
use super::log::{Epoch, EpochEnd, Epochs, Offset, UNDEFINED};
use super::message::{Heard, Position, Refusal, Spec};
use fencepost_engine::parts::label_set::LabelSet;
use fencepost_epoch_cache::Case;

/// The client's reaction to an `OffsetsForLeaderEpoch` response during position validation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reaction {
    /// The position is accepted, and fetching resumes.
    Fetches,
    /// The client moves its position back to where the logs may diverge.
    MovesTo {
        /// The new fetch offset.
        offset: Offset,
        /// The leader epoch of the record before `offset`.
        epoch: Epoch,
        /// True if the new position must be validated too.
        again: bool,
    },
    /// The client resets its position with this strategy.
    Resets(Spec),
    /// The client throws `LogTruncationException` with this divergent offset, which is undefined if it is unknown.
    Throws(EpochEnd),
    /// The client repeats the request after a back-off.
    Retries,
}

/// Decides how the client reacts to the leader's end offset for the position's epoch (`docs/protocols/consumers.md` 3).
/// `closest` is true after `seekToNearest`, which suppresses the exception for a known divergence.
///
/// In this example, the consumer has read three records. Its position is offset 3 with epoch 1.
///
/// ```text
/// offset    0  1  2  3    response           outcome
/// consumer  e0 e1 e1
/// leader X  e0 e1 e1 e2   epoch 1 ends at 3  valid
/// leader Y  e0 e1 e2 e2   epoch 1 ends at 2  truncated at offset 2
/// leader Z  e0 e0 e0 e2   epoch 0 ends at 3  offsets 1 and 2 differ, but only the epoch shows it
/// ```
pub(crate) fn on_validation_reply(
    setting: &Setting,
    position: &Position,
    history: &Epochs,
    closest: bool,
    reply: Result<EpochEnd, Refusal>,
    labels: &mut Labels,
) -> Reaction {
    let rules = &setting.rules;
    let policy = setting.bounds.reset;
    // An error says nothing about the log, so the position stays unvalidated.
    let Ok(at) = reply else {
        labels.mark(Label::ValidationRefused);
        return Reaction::Retries;
    };
    // The leader cannot place the epoch, so nothing confirms the position and the divergent offset is unknown.
    if at.epoch == UNDEFINED || at.end == UNDEFINED {
        labels.mark(Label::ValidationUndefined);
        // franz-go keeps its position in this case.
        if rules.undefined == UndefinedAnswer::CannotTell {
            return Reaction::Fetches;
        }
        return policy.map_or(Reaction::Throws(EpochEnd::UNDEFINED), Reaction::Resets);
    }
    // The epoch ends before the position, so the leader lacks records that the consumer has read (leader Y).
    let below = at.end < position.offset;
    // A lower epoch means that the leader has no record of the consumer's epoch, whatever the end offset (leader Z).
    // The Java client does not check this.
    let other = rules.confirmation == Confirmation::EndOffsetAndEpoch && at.epoch != position.epoch;
    if !below && !other {
        labels.mark(Label::ValidationHolds);
        return Reaction::Fetches;
    }
    labels.mark(if below { Label::ValidationBelow } else { Label::ValidationOtherEpoch });
    if closest {
        return Reaction::MovesTo { offset: at.end.min(position.offset), epoch: at.epoch, again: false };
    }
    let throws = policy.is_none();
    // A client with an epoch history can find the exact divergence. It throws only when that search is complete.
    if rules.memory != EpochMemory::LastRecord && !history.is_empty() {
        let (offset, epoch, finished) = divergence(history, position.offset, at, labels);
        return if throws && finished {
            Reaction::Throws(EpochEnd { epoch, end: offset })
        } else {
            Reaction::MovesTo { offset, epoch: if offset == 0 { UNDEFINED } else { epoch }, again: !finished }
        };
    }
    if throws {
        // The response gives a divergent offset only if its end offset is below the position.
        return Reaction::Throws(if below { at } else { EpochEnd::UNDEFINED });
    }
    // The logs may diverge anywhere in an earlier epoch, and one offset and epoch cannot show where. The variants guess
    // differently (`docs/protocols/consumers.md` 7j).
    if at.epoch != position.epoch && rules.confirmation == Confirmation::EndOffsetAndEpoch {
        labels.mark(Label::OnePairDoesNotTell);
        match rules.unknown {
            UnknownDivergence::EndOffset => {
                if let (false, Some(strategy)) = (below, policy) {
                    return Reaction::Resets(strategy);
                }
            }
            UnknownDivergence::FirstLargerEpoch => {}
            UnknownDivergence::Timestamp => {
                return Reaction::Resets(Spec::At(10 * position.epoch + position.offset - 1));
            }
            UnknownDivergence::Earliest => return Reaction::Resets(Spec::Earliest),
            UnknownDivergence::Latest => return Reaction::Resets(Spec::Latest),
        }
    }
    // Resume where the returned epoch ends, but never move forward, because that would skip records.
    Reaction::MovesTo { offset: at.end.min(position.offset), epoch: at.epoch, again: false }
}

/// Takes one step of the search for the divergence, using the client's epoch history as a follower does under KIP-279
/// (`docs/protocols/consumers.md` 7c). `end` is the client's offset, and `at` is the leader's response.
///
/// Returns the new offset, its epoch, and true if the search is complete.
///
/// ```text
/// offset    0  1  2  3
/// consumer  e0 e0 e2 e2
/// leader    e0 e1 e1 e3
///
/// request epoch 2 -> "epoch 1 ends at 3". The consumer has no epoch 1, so it moves to offset 2 with epoch 0.
/// request epoch 0 -> "epoch 0 ends at 1". Both have epoch 0, so the logs diverge at offset 1.
/// ```
pub fn divergence(history: &Epochs, end: Offset, at: EpochEnd, labels: &mut Labels) -> (Offset, Epoch, bool) {
    let own = history.end_of(at.epoch, end, &mut LabelSet::<Case>::default());
    if own.end == UNDEFINED {
        // The history has no end offset for this epoch, so the leader's response is the best estimate.
        return (at.end.min(end), at.epoch, true);
    }
    // Both logs have this epoch, so they agree up to the lower of its two end offsets. Otherwise the client never read
    // the leader's epoch, and must validate its own next lower epoch.
    if own.epoch == at.epoch {
        labels.mark(Label::WalkFound);
        (own.end.min(at.end).min(end), at.epoch, true)
    } else {
        labels.mark(Label::WalkAgain);
        let offset = own.end.min(end);
        epoch_at(history, offset - 1).map_or((offset, at.epoch, true), |epoch| (offset, epoch, false))
    }
}

/// The epoch that the history gives for the record at `offset`.
pub(super) fn epoch_at(history: &Epochs, offset: Offset) -> Option<Epoch> {
    history.iter().rev().find(|(_, start)| *start <= offset).map(|(epoch, _)| epoch)
}

/// The client's reaction to an error in a fetch response (`docs/protocols/consumers.md` 4).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FetchError {
    /// The client refreshes its metadata, forgets the preferred replica, and keeps fetching.
    AsksForMetadata,
    /// The client repeats the fetch.
    FetchesAgain,
    /// The client forgets the preferred replica and fetches from the leader.
    LeavesReplica,
    /// The client resets its position with this strategy.
    Resets(Spec),
    /// The client throws `OffsetOutOfRangeException`.
    Throws,
    /// The client validates its position with `OffsetsForLeaderEpoch`.
    Asks,
    /// The client ignores the response, because its position has changed since the request.
    Drops,
}

/// Decides how the client reacts to a fetch error. `current` is true if the position is unchanged since the request.
/// `from_replica` is true if the client has a preferred read replica.
pub(crate) fn on_fetch_error(
    setting: &Setting,
    current: bool,
    from_replica: bool,
    error: Refusal,
    labels: &mut Labels,
) -> FetchError {
    match error {
        // The client's metadata may be outdated.
        Refusal::NotLeaderOrFollower
        | Refusal::FencedLeaderEpoch
        | Refusal::OffsetNotAvailable
        | Refusal::UnknownTopicId => {
            labels.mark(Label::FetchAsksMetadata);
            FetchError::AsksForMetadata
        }
        // The broker is behind the client's metadata, and will catch up.
        Refusal::UnknownLeaderEpoch => {
            labels.mark(Label::FetchAgain);
            FetchError::FetchesAgain
        }
        // The follower may only be lagging, so the leader must decide.
        Refusal::OffsetOutOfRange if from_replica => {
            labels.mark(Label::FetchLeavesReplica);
            FetchError::LeavesReplica
        }
        // The remaining errors concern the requested offset, which the client no longer uses.
        _ if !current => {
            labels.mark(Label::FetchDropped);
            FetchError::Drops
        }
        Refusal::OffsetOutOfRange => {
            labels.mark(Label::FetchRange);
            setting.bounds.reset.map_or(FetchError::Throws, FetchError::Resets)
        }
        // The error has no divergent offset, so the client must request it.
        Refusal::LogTruncation => {
            labels.mark(Label::FetchTruncated);
            FetchError::Asks
        }
    }
}

/// True if the client accepts the metadata `heard`, given its topic id and last seen epoch
/// (`docs/protocols/consumers.md` 2 and 8).
pub(crate) fn accepts_metadata(
    setting: &Setting,
    (topic, last_seen): (u8, Epoch),
    heard: &Heard,
    labels: &mut Labels,
) -> bool {
    let rules = &setting.rules;
    let accepted = match rules.topic {
        _ if rules.detection == Detection::None => true,
        // A lower epoch would lead back to a stale leader. This also rejects a recreated topic, whose epochs restart.
        TopicIdentity::LeaderEpoch => heard.epoch >= last_seen,
        // Epochs of different topic ids cannot be compared, so a new id is always accepted (KIP-516).
        TopicIdentity::TopicIdOfMetadata | TopicIdentity::TopicId => heard.topic != topic || heard.epoch >= last_seen,
        // The partition epoch rises when the topic is recreated, so it orders all metadata (KIP-232).
        TopicIdentity::PartitionEpoch => (heard.topic, heard.epoch) >= (topic, last_seen),
    };
    labels.mark(match (accepted, heard.topic == topic) {
        (true, true) => Label::MetadataAccepted,
        (true, false) => Label::MetadataOtherTopic,
        (false, _) => Label::MetadataPassedOver,
    });
    accepted
}
