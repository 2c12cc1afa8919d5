//! Twelve checks of a new driver, in the order in which its author gets them right, each with what to do.
//!
//! They need no trace: each is one small conversation. What a driver says in hello that it can't do is left out.

use std::collections::BTreeMap;

use fencepost_fixtures::fencing::{
    Call, Commit, Configure, Fencing, Fetch, Given, GivenMember, Heartbeat, MemberPhase, Offset, Operation,
};
use fencepost_fixtures::names::{Epoch, MemberName, TopicPartition};
use fencepost_fixtures::{Protocol, TraceId};

use crate::targets::implementation::{Implementation, Launcher};
use crate::targets::{
    Action, Answered, Decision, Fault, Feature, Hello, Input, Kind, Place, Prepared, Question, Ready, Reply, Reset,
    Settings, Target,
};

/// One check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Check {
    /// What must be so.
    pub claim: &'static str,
    /// What to do to make it so.
    pub to_do: &'static str,
    /// Whether it is.
    pub result: Checked,
}

/// How a check ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Checked {
    /// It is so.
    Right,
    /// It is not, for this reason.
    Wrong(String),
    /// The driver says that it can't do this.
    LeftOut(String),
    /// A check before it went so wrong that this one could not be made.
    NotReached,
}

type CheckFunction = fn(&mut Conversation) -> Result<Checked, Fault>;

/// The checks after hello: what must be so, what to do, and the conversation.
const CHECKS: [(&str, &str, CheckFunction); 10] = [
    (
        "hello names a protocol and a kind",
        "add `fencing` to `protocols` and at least one kind to `kinds`: `function` is the easiest, `wire` needs requests, `state` needs `observe`",
        names_something,
    ),
    (
        "a function call returns its outcome",
        "respond to a step that has `given` and `call` with `{\"trace\":..,\"at\":[1],\"ok\":{\"outcome\":{\"accepted\":[]}}}`: an epoch that equals the member's is accepted (docs/fencing.md 2.3 row 3)",
        decides,
    ),
    (
        "a rejected call returns Kafka's error name",
        "answer `{\"trace\":..,\"at\":[1],\"error\":\"FENCED_MEMBER_EPOCH\"}` if the epoch is newer than the member's (docs/fencing.md 2.3 row 2)",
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

const START: (&str, &str) = (
    "the driver starts and answers hello",
    "read a line of JSON from standard input, write one line to standard output and flush it; everything else belongs on standard error",
);
const END: (&str, &str) = ("the driver exits on bye", "exit with code 0 on `{\"cmd\":\"bye\"}`, without a response");

/// Makes the twelve checks, on one driver.
#[must_use]
pub fn smoke(launcher: &dyn Launcher) -> Vec<Check> {
    let mut checks: Vec<Check> = std::iter::once(START)
        .chain(CHECKS.iter().map(|(claim, to_do, _)| (*claim, *to_do)))
        .chain(std::iter::once(END))
        .map(|(claim, to_do)| Check { claim, to_do, result: Checked::NotReached })
        .collect();
    let mut results: Vec<Checked> = Vec::new();
    let started = launcher.launch().and_then(|mut implementation| {
        let hello = implementation.hello()?;
        Ok(Conversation { implementation, hello })
    });
    match started {
        Err(fault) => results.push(Checked::Wrong(fault.with_standard_error())),
        Ok(mut conversation) => {
            results.push(Checked::Right);
            let mut alive = true;
            for (_, _, check) in &CHECKS {
                match check(&mut conversation) {
                    Ok(result) => results.push(result),
                    Err(fault) => {
                        results.push(Checked::Wrong(fault.with_standard_error()));
                        alive = false;
                        break;
                    }
                }
            }
            if alive {
                let end = conversation.implementation.bye();
                results.push(end.map_or_else(|fault| Checked::Wrong(fault.with_standard_error()), |()| Checked::Right));
            }
        }
    }
    for (check, result) in checks.iter_mut().zip(results) {
        check.result = result;
    }
    checks
}

struct Conversation {
    implementation: Box<dyn Implementation>,
    hello: Hello,
}

/// The text of a constant that is a name, an id or a partition by construction.
fn parsed<T: std::str::FromStr<Err = String>>(text: &str) -> Result<T, Fault> {
    text.parse().map_err(Fault::broken)
}

fn trace() -> Result<TraceId, Fault> {
    parsed("fencing/smoke")
}

impl Conversation {
    fn lacks(&self, kind: Kind) -> Option<Checked> {
        let missing = !self.hello.kinds.contains(&kind);
        missing.then(|| Checked::LeftOut(format!("hello does not name the kind `{kind}`")))
    }

    fn target(&mut self) -> Result<&mut dyn Target<Fencing>, Fault> {
        self.implementation.fencing().ok_or_else(|| Fault::broken("the target does not have fencing"))
    }

    fn reset(&mut self) -> Result<Option<i32>, Fault> {
        let configure = Configure {
            topics: BTreeMap::from([(parsed("t")?, 2)]),
            assignment_interval_ms: None,
            max_size: None,
            replication: None,
        };
        let reset = Reset { trace: &trace()?, configure: &configure, settings: Settings::default() };
        match self.target()?.reset(&reset)? {
            Ready::Ok(Prepared { first_epoch, .. }) => Ok(first_epoch),
            Ready::Skipped(reason) => Err(Fault::broken(format!("a plain reset was skipped: {reason}"))),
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

    /// Resets, and lets `a` join: its epoch.
    fn joined(&mut self) -> Result<Epoch, Checked> {
        let broken = |fault: Fault| Checked::Wrong(fault.with_standard_error());
        self.reset().map_err(broken)?;
        match self.heartbeat(1, Epoch(0)).map_err(broken)? {
            Answered::Answer(answer) => {
                answer.epoch.ok_or_else(|| Checked::Wrong("the answer to a join has no `epoch`".to_owned()))
            }
            other => Err(Checked::Wrong(format!("a join returned {}", named(&other)))),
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
        Answered::Answer(answer) => crate::protocols::fencing::phrases::answer(answer),
        Answered::Error(error) => format!("error {error}"),
        Answered::Skipped(reason) => format!("`skipped`: {reason}"),
    }
}

fn expects_error(answered: &Answered<Fencing>, error: &str) -> Checked {
    match answered {
        Answered::Error(got) if got == error => Checked::Right,
        other => Checked::Wrong(format!("expected the error {error}, got {}", named(other))),
    }
}

fn names_something(conversation: &mut Conversation) -> Result<Checked, Fault> {
    conversation.target()?;
    let hello = &conversation.hello;
    Ok(if !hello.protocols.contains(&Protocol::Fencing) {
        Checked::Wrong("hello does not name the protocol `fencing`".to_owned())
    } else if hello.kinds.is_empty() {
        Checked::Wrong("hello names no kind, so nothing can be compared".to_owned())
    } else {
        Checked::Right
    })
}

fn decides(conversation: &mut Conversation) -> Result<Checked, Fault> {
    if let Some(left_out) = conversation.lacks(Kind::Function) {
        return Ok(left_out);
    }
    Ok(match conversation.decide(5)? {
        Decision::Outcome(fencepost_fixtures::fencing::Outcome::Accepted(_)) => Checked::Right,
        other => Checked::Wrong(format!("a heartbeat with the member's epoch was not accepted: {other:?}")),
    })
}

fn decides_against(conversation: &mut Conversation) -> Result<Checked, Fault> {
    if let Some(left_out) = conversation.lacks(Kind::Function) {
        return Ok(left_out);
    }
    Ok(match conversation.decide(6)? {
        Decision::Error(error) if error == "FENCED_MEMBER_EPOCH" => Checked::Right,
        other => Checked::Wrong(format!("a heartbeat with a newer epoch was not refused: {other:?}")),
    })
}

fn resets(conversation: &mut Conversation) -> Result<Checked, Fault> {
    if let Some(left_out) = conversation.lacks(Kind::Wire) {
        return Ok(left_out);
    }
    conversation.reset()?;
    Ok(Checked::Right)
}

fn joins(conversation: &mut Conversation) -> Result<Checked, Fault> {
    if let Some(left_out) = conversation.lacks(Kind::Wire) {
        return Ok(left_out);
    }
    let first = conversation.reset()?.unwrap_or(conversation.hello.first_epoch);
    Ok(match conversation.joined() {
        Err(wrong) => wrong,
        Ok(epoch) if epoch == Epoch(first) => Checked::Right,
        Ok(epoch) => Checked::Wrong(format!("the first member got epoch {epoch}, but `first_epoch` is {first}")),
    })
}

fn refuses(conversation: &mut Conversation) -> Result<Checked, Fault> {
    if let Some(left_out) = conversation.lacks(Kind::Wire) {
        return Ok(left_out);
    }
    match conversation.joined() {
        Err(wrong) => Ok(wrong),
        Ok(epoch) => {
            let answered = conversation.heartbeat(2, Epoch(epoch.0.saturating_add(1)))?;
            Ok(expects_error(&answered, "FENCED_MEMBER_EPOCH"))
        }
    }
}

fn observes(conversation: &mut Conversation) -> Result<Checked, Fault> {
    if let Some(left_out) = conversation.lacks(Kind::State) {
        return Ok(left_out);
    }
    let epoch = match conversation.joined() {
        Err(wrong) => return Ok(wrong),
        Ok(epoch) => epoch,
    };
    let Some(state) = conversation.step(2, None, true)?.state else {
        return Ok(Checked::Wrong("the response has no `state` although `observe` was true".to_owned()));
    };
    let member = state.members.get(&parsed::<MemberName>("a")?).and_then(Option::as_ref);
    Ok(match member {
        None => Checked::Wrong("the member `a` joined but is missing from the state".to_owned()),
        Some(member) if member.epoch != epoch => {
            Checked::Wrong(format!("`a` joined with epoch {epoch}, but the state has epoch {}", member.epoch))
        }
        Some(_) if state.offsets.is_none() => {
            Checked::Wrong("`offsets` is missing; return {} if there are none".to_owned())
        }
        Some(_) => Checked::Right,
    })
}

fn forgets(conversation: &mut Conversation) -> Result<Checked, Fault> {
    if let Some(left_out) = conversation.lacks(Kind::Wire) {
        return Ok(left_out);
    }
    match conversation.joined() {
        Err(wrong) => Ok(wrong),
        Ok(epoch) => {
            conversation.reset()?;
            Ok(match conversation.heartbeat(1, epoch)? {
                Answered::Error(_) => Checked::Right,
                other => Checked::Wrong(format!(
                    "a heartbeat of a member from before the reset returned {} instead of an error",
                    named(&other)
                )),
            })
        }
    }
}

fn targets(conversation: &mut Conversation) -> Result<Checked, Fault> {
    if let Some(left_out) = conversation.lacks(Kind::Wire) {
        return Ok(left_out);
    }
    if !conversation.hello.features.contains(&Feature::Targets) {
        return Ok(Checked::LeftOut("hello does not name the feature `targets`".to_owned()));
    }
    let epoch = match conversation.joined() {
        Err(wrong) => return Ok(wrong),
        Ok(epoch) => epoch,
    };
    let partition: TopicPartition = parsed("t-1")?;
    let target = BTreeMap::from([(parsed("a")?, std::iter::once(partition.clone()).collect())]);
    conversation.step(2, Some(&Operation::Target(target)), false)?;
    Ok(match conversation.heartbeat(3, epoch)? {
        Answered::Answer(answer) => {
            let assigned = answer.assigned.clone().flatten().unwrap_or_default();
            let risen = answer.epoch == Some(Epoch(epoch.0.saturating_add(1)));
            if assigned.into_iter().eq([partition]) && risen {
                Checked::Right
            } else {
                Checked::Wrong(format!(
                    "expected epoch {}, assigned t-1, got {}",
                    epoch.0.saturating_add(1),
                    crate::protocols::fencing::phrases::answer(&answer)
                ))
            }
        }
        other => Checked::Wrong(format!("the heartbeat after `target` returned {}", named(&other))),
    })
}

fn commits(conversation: &mut Conversation) -> Result<Checked, Fault> {
    if let Some(left_out) = conversation.lacks(Kind::Wire) {
        return Ok(left_out);
    }
    let epoch = match conversation.joined() {
        Err(wrong) => return Ok(wrong),
        Ok(epoch) => epoch,
    };
    let partition: TopicPartition = parsed("t-0")?;
    let member: MemberName = parsed("a")?;
    let commit = |epoch: Epoch| -> Result<Operation, Fault> {
        Ok(Operation::Commit(Commit {
            id: None,
            member: member.clone(),
            epoch,
            offsets: BTreeMap::from([(partition.clone(), Offset::plain(7))]),
            instance: None,
            version: None,
        }))
    };
    // Ownership is not asked for where the epoch is the member's, except by the right rules; both answers will do.
    let first = conversation.step(2, Some(&commit(epoch)?), false)?.answered;
    let stored = matches!(first, Answered::Answer(_));
    let refused = matches!(&first, Answered::Error(error) if error == "STALE_MEMBER_EPOCH");
    if !stored && !refused {
        return Ok(Checked::Wrong(format!("a commit with the member's epoch returned {}", named(&first))));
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
        other => return Ok(Checked::Wrong(format!("the fetch after the commit returned {}", named(other)))),
    }
    let newer = conversation.step(4, Some(&commit(Epoch(epoch.0.saturating_add(1)))?), false)?.answered;
    Ok(expects_error(&newer, "STALE_MEMBER_EPOCH"))
}
