//! The observer. It sees an actor's state before a step, the input, the real output and the state afterwards.
//!
//! [`observe`] writes the ghost state, and [`judge`] checks the promises to clients (`docs/protocols/classic-groups.md`).

mod membership;
mod offsets;

use super::consumer::{Consumer, Status};
use super::coordinator::{Coordinator, Effects, Input};
use super::message::{Assignment, Choice, Error, Msg, Request, Response, Timer};
use super::properties::{FOLLOWED, REBALANCED, UNCHANGED, step_violations};
use super::setting::Setting;
use super::words::words;
use super::{Classic, State, input_of};
use fencepost_engine::parts::breaches::{Breaches, require};
use fencepost_engine::parts::partitions::Partitions;
use fencepost_engine::world::{Action, ActionOf, Envelope, WorldState};

/// One step of the coordinator.
struct Step<'a> {
    setting: &'a Setting,
    before: &'a Coordinator,
    input: Input,
    effects: &'a Effects,
    after: &'a Coordinator,
}

/// Records the partitions whose current owner has fetched the offset. `owners` is the assignment before the step.
pub(super) fn observe(owners: Assignment, input: Input, effects: &Effects, after: &mut Coordinator) {
    let mut fetched = after.offsets.fetched;
    if let Input::Request(Request::Fetch { sender, partitions, .. }) = input {
        fetched = fetched | partitions.minus(effects.unstable) & owners.of(sender);
    }
    let moved = fetched.iter().filter(|partition| owners.owner(*partition) != after.assignment.owner(*partition));
    after.offsets.fetched = moved.map(Partitions::one).fold(fetched, Partitions::minus);
}

/// Repeats a step on a copy of its actor. Returns the bits of the violated properties about ownership, and the other
/// broken promises.
pub(crate) fn judge(setting: &Setting, state: &WorldState<Classic>, action: &ActionOf<Classic>) -> (u32, Breaches) {
    let mut found = Breaches::default();
    let before = match &state.actors[usize::from(action.actor())] {
        State::Coordinator(coordinator) => coordinator,
        State::Consumer(consumer) => {
            check_consumer(setting, consumer, action, &mut found);
            return (0, found);
        }
    };
    let Some(input) = input_of(action) else { return (0, found) };
    let mut after = before.clone();
    let effects = after.handle(setting, input);
    let step = Step { setting, before, input, effects: &effects, after: &after };
    step.check_responses(&mut found);
    if let Some(error) = effects.error {
        let property = if looks_the_same(before, &after) { REBALANCED } else { UNCHANGED };
        require!(found, property, *before == after, "The request fails with {error}, but the group has changed.");
    } else {
        step.check_offsets(&mut found);
        step.check_members(&mut found);
        step.check_generation(&mut found);
    }
    (step_violations(before, input, &effects, &after), found)
}

/// True if no response would differ in the group's state, generation, members, assignment or offsets.
fn looks_the_same(group: &Coordinator, other: &Coordinator) -> bool {
    let facts = |one: &Coordinator| (one.phase, one.generation);
    facts(group) == facts(other)
        && group.members.iter().map(|member| member.id).eq(other.members.iter().map(|member| member.id))
        && group.assignment == other.assignment
        && group.offsets == other.offsets
}

/// Checks `client-follows-responses` (S19).
fn check_consumer(setting: &Setting, before: &Consumer, action: &ActionOf<Classic>, found: &mut Breaches) {
    let mut after = *before;
    let (sent, choice, response) = match *action {
        Action::Timeout(_, Timer::Consumer(choice)) => (after.act(setting, choice), Some(choice), None),
        Action::Deliver(Envelope { msg: Msg::Response(member, response), .. }) => {
            (after.receive(setting, member, response), None, (before.member == Some(member)).then_some(response))
        }
        _ => return,
    };
    let (generation, owned) = match (choice, response) {
        (Some(Choice::Join), _) if !setting.bounds.cooperative => (before.generation, Partitions::NONE),
        // A member that has missed a generation may give its partitions up.
        (_, Some(Response::Joined { generation, .. })) => {
            let has_missed_one = before.generation.is_some_and(|own| own + 1 < generation);
            (Some(generation), if has_missed_one { before.owned & after.owned } else { before.owned })
        }
        (_, Some(Response::Synced(assigned))) => (before.generation, assigned),
        (_, Some(Response::Rejected(error))) if error != Error::RebalanceInProgress => (None, Partitions::NONE),
        (Some(Choice::Leave | Choice::Restart), _) => (None, Partitions::NONE),
        _ => (before.generation, before.owned),
    };
    require!(found, FOLLOWED, after.generation == generation, "The client's generation does not follow its responses.");
    require!(
        found,
        FOLLOWED,
        after.owned == owned,
        "The client holds {} instead of {}.",
        words(after.owned),
        words(owned)
    );
    let is_stalled = response.is_some() && sent.is_none() && after.status == Status::Waiting;
    require!(found, FOLLOWED, !is_stalled, "The client keeps waiting for the response that it has received.");
    let identity = after.member.zip(generation);
    let is_true = sent.is_none_or(|request| match request {
        Request::Join { member, owned: reported, .. } => after.member == Some(member) && reported == owned,
        Request::Sync { member, generation, .. } | Request::Heartbeat { member, generation } => {
            identity == Some((member, generation))
        }
        Request::Leave { member } => before.member == Some(member),
        Request::Commit(commit) => {
            let is_named = commit.identity == identity || commit.transactional && commit.identity.is_none();
            is_named && commit.sender == after.member && commit.partitions.within(owned)
        }
        Request::Fetch { sender, .. } => after.member == Some(sender),
    });
    require!(found, FOLLOWED, is_true, "The request does not have the client's member id, generation or partitions.");
}
