//! Basic checks of a new driver, in the order in which an author would implement them. Each has advice for a failure.
//!
//! `test` runs them first. Only the protocols in the driver's `hello` are checked. A check of fencing sends a few commands,
//! and those of compaction are in `samples`. A check is skipped if `hello` lacks a kind or feature that it needs.

mod samples;

use std::collections::BTreeMap;

use fencepost_fixtures::fencing::{
    Call, Commit, Configure, Fencing, Fetch, Given, GivenMember, GroupType, Heartbeat, MemberPhase, Offset, Operation,
    Outcome,
};
use fencepost_fixtures::names::{Epoch, MemberName, TopicPartition};
use fencepost_fixtures::{Protocol, TraceId};

use crate::protocols::fencing::phrases;
use crate::replay::harms::{ANY_HISTORY, Harms};
use crate::replay::result::{Source, TraceResult};
use crate::replay::verdict::{Failure, Verdict, without_numbers};
use crate::subjects::Subject;
use crate::targets::implementation::Implementation;
use crate::targets::{
    Action, Answered, Decision, Fault, FaultKind, Feature, Hello, Input, Kind, Place, Prepared, Question, Ready, Reply,
    Reset, Settings, Target,
};

/// One check and its result.
struct Check {
    /// The behaviour that the check requires.
    claim: &'static str,
    /// Advice for fixing the driver if the check fails.
    to_do: &'static str,
    result: Result<(), Stop>,
}

/// Why a check did not pass.
enum Stop {
    Wrong(String),
    /// The driver lacks the kind, feature or function that the check needs, or it broke during an earlier check.
    LeftOut,
    /// The driver crashed, hung or wrote an invalid line, so no further check runs.
    Broken(Fault),
}

impl From<Fault> for Stop {
    fn from(fault: Fault) -> Self {
        Self::Broken(fault)
    }
}

type CheckFunction = fn(&mut Conversation<'_>) -> Result<(), Stop>;

/// The checks of fencing, as (claim, advice, function).
const FENCING_CHECKS: [(&str, &str, CheckFunction); 9] = [
    (
        "a function call returns its outcome",
        "respond to a step that has `given` and `call` with `{\"trace\":..,\"at\":[1],\"ok\":{\"outcome\":{\"accepted\":[]}}}`: an epoch that equals the member's is accepted (docs/protocols/fencing.md 2.3 row 3)",
        decides,
    ),
    (
        "a rejected call returns Kafka's error name",
        "answer `{\"trace\":..,\"at\":[1],\"error\":\"FENCED_MEMBER_EPOCH\"}` if the epoch is newer than the member's (docs/protocols/fencing.md 2.3 row 2)",
        decides_against,
    ),
    (
        "reset succeeds",
        "answer `{\"trace\":ID,\"ok\":{}}` with the command's trace id, after creating an empty coordinator with the topics in `configure`",
        resets,
    ),
    (
        "the first member joins with hello's `first_epoch`",
        "map `heartbeat` to a ConsumerGroupHeartbeat; epoch 0 joins, and subscribes to all topics of `configure`; set `first_epoch` in hello to the epoch that the first member gets",
        joins,
    ),
    (
        "a rejected request returns Kafka's error name",
        "answer `error` with the name from Kafka's `Errors`, as in FENCED_MEMBER_EPOCH for a heartbeat with an epoch that is too new",
        refuses,
    ),
    (
        "observe returns the whole state",
        "return `state` whenever `observe` is true: each member with `epoch`, `state`, `assigned` and `pending_revocation`, `group`, `offsets` and `staged`",
        observes,
    ),
    (
        "reset clears all state",
        "create a new coordinator on each reset, so that no member of the previous trace remains",
        forgets,
    ),
    (
        "`target` sets the target assignment",
        "use an assignor that returns the last `target`, and bump the group epoch on the next heartbeat; list the feature `targets` in hello",
        targets,
    ),
    (
        "a commit is stored and read back",
        "map `commit` to OffsetCommit and `fetch` to OffsetFetch; a commit with an epoch above the member epoch fails with STALE_MEMBER_EPOCH",
        commits,
    ),
];

/// The first checks expect none of Kafka's choices, unless the driver claims its functions.
const CHECKS_OF_ANY_COORDINATOR: usize = 3;

const START: (&str, &str) = (
    "the driver starts and answers hello",
    "read a line of JSON from standard input, write one line to standard output and flush it; everything else belongs on standard error",
);
const DECLARES: (&str, &str) = (
    "hello names a protocol and a kind",
    "add `fencing`, `compaction`, `replication` or `consumer` to `protocols`, and at least one kind to `kinds`: `function` is the easiest, `wire` needs requests, `state` needs `observe`",
);
const END: (&str, &str) = ("the driver exits on bye", "exit with code 0 on `{\"cmd\":\"bye\"}`, without a response");

/// Runs the checks of the `selected` protocols on one instance of the driver. They accept any correct
/// implementation, unless `is_exact` asks for the epochs and errors of Kafka's coordinator.
pub(crate) fn run_checks(subject: &dyn Subject, selected: &[Protocol], is_exact: bool) -> Vec<TraceResult> {
    // The checks that belong to no protocol are reported under the first.
    let first = selected.first().copied().unwrap_or(Protocol::Fencing);
    let started = subject.start().map(|it| Conversation { implementation: it.target, hello: it.hello });
    let mut protocols = started.as_ref().map_or_default(|it| it.hello.protocols.clone());
    if protocols.is_empty() {
        protocols.insert(Protocol::Fencing);
    }
    protocols.retain(|protocol| selected.contains(protocol));
    let result = started.as_ref().map(drop).map_err(|fault| Stop::Broken(fault.clone()));
    let (mut checks, mut conversation) =
        (vec![(first, Check { claim: START.0, to_do: START.1, result })], started.ok());
    if let Some(conversation) = &mut conversation {
        conversation.hello.assume_own_cleaner();
    }
    let mut run = |protocol, (claim, to_do), check: &dyn Fn(&mut Conversation<'_>) -> Result<(), Stop>| {
        let result = conversation.as_mut().map_or(Err(Stop::LeftOut), check);
        conversation.take_if(|_| matches!(result, Err(Stop::Broken(_))));
        checks.push((protocol, Check { claim, to_do, result }));
    };
    run(first, DECLARES, &names_something);
    if protocols.contains(&Protocol::Fencing) {
        let count = if is_exact { FENCING_CHECKS.len() } else { CHECKS_OF_ANY_COORDINATOR };
        for (claim, to_do, check) in &FENCING_CHECKS[..count] {
            run(Protocol::Fencing, (claim, to_do), check);
        }
    }
    if protocols.contains(&Protocol::Compaction) {
        for sample in &samples::COMPACTION {
            run(Protocol::Compaction, (sample.claim, sample.to_do), &|conversation| sample.check(conversation));
        }
    }
    run(first, END, &|conversation| Ok(conversation.implementation.bye()?));
    checks.into_iter().filter_map(|(protocol, check)| check.into_result(protocol)).collect()
}

impl Check {
    /// `None` if the check did not run.
    fn into_result(self, protocol: Protocol) -> Option<TraceResult> {
        let Self { claim, to_do, result } = self;
        let verdict = match result {
            Ok(()) => Verdict::Passed,
            Err(Stop::LeftOut | Stop::Broken(Fault { kind: FaultKind::Interrupted, .. })) => return None,
            Err(Stop::Broken(fault)) => {
                Verdict::broken(None, Fault { message: format!("{fault}; to fix: {to_do}"), ..fault })
            }
            Err(Stop::Wrong(reason)) => {
                let mut harms = Harms::default();
                harms.add(&without_numbers(reason.lines().next().unwrap_or_default()), None, ANY_HISTORY, None);
                let notes = reason.lines().map(str::to_owned).chain([format!("To fix: {to_do}.")]).collect();
                let harm = format!("the driver fails the check that {claim}");
                Failure::of_check(["check", "a pass", "a failure"], &harm, harms, notes).into()
            }
        };
        let words: Vec<_> = claim.split(|it: char| !it.is_ascii_alphanumeric()).filter(|it| !it.is_empty()).collect();
        let id = format!("{protocol}/smoke/{}", words.join("-").to_ascii_lowercase()).parse().expect("a valid id");
        Some(TraceResult::new(&id, claim, protocol, Source::Smoke, verdict.into()))
    }
}

struct Conversation<'a> {
    implementation: Box<dyn Implementation + 'a>,
    hello: Hello,
}

/// Parses a constant name, id or partition.
fn parsed<T: std::str::FromStr<Err = String>>(text: &str) -> Result<T, Fault> {
    text.parse().map_err(Fault::broken)
}

fn trace() -> Result<TraceId, Fault> {
    parsed("fencing/smoke")
}

impl Conversation<'_> {
    fn needs(&self, kind: Kind) -> Result<(), Stop> {
        if self.hello.kinds.contains(&kind) { Ok(()) } else { Err(Stop::LeftOut) }
    }

    fn target(&mut self) -> Result<Box<dyn Target<Fencing> + '_>, Fault> {
        self.implementation.fencing().ok_or_else(|| Fault::broken("the target does not have fencing"))
    }

    fn reset(&mut self) -> Result<Option<i32>, Stop> {
        let configure = Configure {
            topics: BTreeMap::from([(parsed("t")?, 2)]),
            assignment_interval_ms: None,
            max_size: None,
            replication: None,
            transaction_protocol: None,
            group_type: GroupType::Consumer,
            downgrades: false,
        };
        let reset = Reset { trace: &trace()?, configure: &configure, settings: Settings::default() };
        match self.target()?.reset(&reset)? {
            Ready::Ok(Prepared { first_epoch, .. }) => Ok(first_epoch),
            Ready::Skipped(reason) => Err(Stop::Wrong(format!("a plain reset was skipped: {reason}"))),
        }
    }

    fn step(&mut self, number: usize, operation: Option<&Operation>, observe: bool) -> Result<Reply<Fencing>, Fault> {
        let action = operation.map_or(Action::Observe, Action::Operation);
        let trace = trace()?;
        let input = Input { trace: &trace, at: Place::step(number), broker: None, action, message: None, observe };
        self.target()?.step(&input)
    }

    fn heartbeat(&mut self, number: usize, epoch: Epoch) -> Result<Answered<Fencing>, Fault> {
        let heartbeat = Heartbeat {
            id: None,
            member: parsed("a")?,
            epoch,
            owned: (epoch == Epoch(0)).then(Default::default),
            instance: None,
            topics: None,
            rebalance_timeout_ms: None,
            assignor: None,
            version: None,
        };
        Ok(self.step(number, Some(&Operation::Heartbeat(heartbeat)), false)?.answered)
    }

    /// Resets the target, joins the member `a`, and returns its member epoch.
    fn joined(&mut self) -> Result<Epoch, Stop> {
        self.reset()?;
        match self.heartbeat(1, Epoch(0))? {
            Answered::Answer(answer) => {
                answer.epoch.ok_or_else(|| Stop::Wrong("the answer to a join has no `epoch`".to_owned()))
            }
            other => Err(Stop::Wrong(format!("a join returned {}", named(&other)))),
        }
    }

    fn decide(&mut self, epoch: i32) -> Result<Decision<Fencing>, Fault> {
        let partition: TopicPartition = parsed("t-0")?;
        let member: MemberName = parsed("a")?;
        let state = GivenMember {
            epoch: Epoch(5),
            previous_epoch: Epoch(4),
            state: MemberPhase::Stable,
            assigned: BTreeMap::from([(partition, Epoch(5))]),
            pending_revocation: BTreeMap::new(),
            classic: false,
        };
        let given = Given { members: BTreeMap::from([(member.clone(), state)]) };
        let call = Call::EpochCheck { member, epoch: Epoch(epoch), owned: None };
        self.target()?.call(&Question { trace: &trace()?, given: &given, call: &call, settings: Settings::default() })
    }
}

fn named(answered: &Answered<Fencing>) -> String {
    match answered {
        Answered::Nothing => "no response".to_owned(),
        Answered::Answer(answer) => phrases::answer(answer),
        Answered::Error(error) => format!("error {error}"),
        Answered::Skipped(reason) => format!("`skipped`: {reason}"),
    }
}

fn expects_error(answered: &Answered<Fencing>, error: &str) -> Result<(), Stop> {
    match answered {
        Answered::Error(got) if got == error => Ok(()),
        other => Err(Stop::Wrong(format!("expected the error {error}, got {}", named(other)))),
    }
}

fn names_something(conversation: &mut Conversation<'_>) -> Result<(), Stop> {
    let hello = &conversation.hello;
    if hello.protocols.is_empty() {
        Err(Stop::Wrong("hello names no protocol".to_owned()))
    } else if hello.kinds.is_empty() {
        Err(Stop::Wrong("hello names no kind, so nothing can be compared".to_owned()))
    } else {
        Ok(())
    }
}

fn decides(conversation: &mut Conversation<'_>) -> Result<(), Stop> {
    conversation.needs(Kind::Function)?;
    match conversation.decide(5)? {
        Decision::Outcome(Outcome::Accepted(_)) => Ok(()),
        Decision::Skipped(_) => Err(Stop::LeftOut),
        other => Err(Stop::Wrong(format!("a heartbeat with the member's epoch was not accepted: {other:?}"))),
    }
}

fn decides_against(conversation: &mut Conversation<'_>) -> Result<(), Stop> {
    conversation.needs(Kind::Function)?;
    match conversation.decide(6)? {
        Decision::Error(error) if error == "FENCED_MEMBER_EPOCH" => Ok(()),
        Decision::Skipped(_) => Err(Stop::LeftOut),
        other => Err(Stop::Wrong(format!("a heartbeat with a newer epoch was not refused: {other:?}"))),
    }
}

fn resets(conversation: &mut Conversation<'_>) -> Result<(), Stop> {
    conversation.needs(Kind::Wire)?;
    conversation.reset()?;
    Ok(())
}

fn joins(conversation: &mut Conversation<'_>) -> Result<(), Stop> {
    conversation.needs(Kind::Wire)?;
    let first = conversation.reset()?.unwrap_or(conversation.hello.first_epoch);
    match conversation.joined()? {
        epoch if epoch == Epoch(first) => Ok(()),
        epoch => Err(Stop::Wrong(format!("the first member got epoch {epoch}, but `first_epoch` is {first}"))),
    }
}

fn refuses(conversation: &mut Conversation<'_>) -> Result<(), Stop> {
    conversation.needs(Kind::Wire)?;
    let epoch = conversation.joined()?;
    let answered = conversation.heartbeat(2, Epoch(epoch.0.saturating_add(1)))?;
    expects_error(&answered, "FENCED_MEMBER_EPOCH")
}

fn observes(conversation: &mut Conversation<'_>) -> Result<(), Stop> {
    conversation.needs(Kind::State)?;
    let epoch = conversation.joined()?;
    let Some(state) = conversation.step(2, None, true)?.state else {
        return Err(Stop::Wrong("the response has no `state` although `observe` was true".to_owned()));
    };
    let member = state.members.get(&parsed::<MemberName>("a")?).and_then(Option::as_ref);
    match member {
        None => Err(Stop::Wrong("the member `a` joined but is missing from the state".to_owned())),
        Some(member) if member.epoch != epoch => {
            Err(Stop::Wrong(format!("`a` joined with epoch {epoch}, but the state has epoch {}", member.epoch)))
        }
        Some(_) if state.offsets.is_none() => {
            Err(Stop::Wrong("`offsets` is missing; return {} if there are none".to_owned()))
        }
        Some(_) => Ok(()),
    }
}

fn forgets(conversation: &mut Conversation<'_>) -> Result<(), Stop> {
    conversation.needs(Kind::Wire)?;
    let epoch = conversation.joined()?;
    conversation.reset()?;
    match conversation.heartbeat(1, epoch)? {
        Answered::Error(_) => Ok(()),
        other => Err(Stop::Wrong(format!(
            "a heartbeat of a member from before the reset returned {} instead of an error",
            named(&other)
        ))),
    }
}

fn targets(conversation: &mut Conversation<'_>) -> Result<(), Stop> {
    conversation.needs(Kind::Wire)?;
    if !conversation.hello.features.contains(&Feature::Targets) {
        return Err(Stop::LeftOut);
    }
    let epoch = conversation.joined()?;
    let partition: TopicPartition = parsed("t-1")?;
    let target = BTreeMap::from([(parsed("a")?, std::iter::once(partition.clone()).collect())]);
    conversation.step(2, Some(&Operation::Target(target)), false)?;
    match conversation.heartbeat(3, epoch)? {
        Answered::Answer(answer) => {
            let assigned = answer.assigned.clone().flatten().unwrap_or_default();
            let next = Epoch(epoch.0.saturating_add(1));
            if assigned.into_iter().eq([partition]) && answer.epoch == Some(next) {
                Ok(())
            } else {
                Err(Stop::Wrong(format!("expected epoch {next}, assigned t-1, got {}", phrases::answer(&answer))))
            }
        }
        other => Err(Stop::Wrong(format!("the heartbeat after `target` returned {}", named(&other)))),
    }
}

fn commits(conversation: &mut Conversation<'_>) -> Result<(), Stop> {
    conversation.needs(Kind::Wire)?;
    let epoch = conversation.joined()?;
    let partition: TopicPartition = parsed("t-0")?;
    let member: MemberName = parsed("a")?;
    let commit = |epoch: Epoch| {
        Operation::Commit(Commit {
            id: None,
            member: member.clone(),
            epoch,
            offsets: BTreeMap::from([(partition.clone(), Offset::plain(7))]),
            instance: None,
            version: None,
        })
    };
    // The member does not own the partition. Kafka accepts the commit and the fixed variant rejects it, so allow both.
    let first = conversation.step(2, Some(&commit(epoch)), false)?.answered;
    let stored = matches!(first, Answered::Answer(_));
    let refused = matches!(&first, Answered::Error(error) if error == "STALE_MEMBER_EPOCH");
    if !stored && !refused {
        return Err(Stop::Wrong(format!("a commit with the member's epoch returned {}", named(&first))));
    }
    let fetch = Operation::Fetch(Fetch {
        id: None,
        member: None,
        epoch: Epoch(-1),
        partitions: std::iter::once(partition.clone()).collect(),
        require_stable: false,
    });
    let fetched = conversation.step(3, Some(&fetch), false)?.answered;
    let expected = stored.then(|| Offset::plain(7));
    match &fetched {
        Answered::Answer(answer)
            if answer.offsets.as_ref().and_then(|offsets| offsets.get(&partition)) == Some(&expected) => {}
        other => return Err(Stop::Wrong(format!("the fetch after the commit returned {}", named(other)))),
    }
    let newer = conversation.step(4, Some(&commit(Epoch(epoch.0.saturating_add(1)))), false)?.answered;
    expects_error(&newer, "STALE_MEMBER_EPOCH")
}
