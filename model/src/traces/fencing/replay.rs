//! Replays a trace on the model's coordinator, to find the variants that pass it.

use fencepost_engine::parts::bugs::Bugs;
use fencepost_fencing::mutant::Mutant;
use fencepost_fixtures::fencing::{FailOver, MemberState, Operation, State};
use fencepost_fixtures::variants::FencingRules;

use super::Behaved;
use super::interpreter::{Interpreter, Reply};

/// True if the coordinator with these rules and bugs gives the trace's results.
pub fn meets(behaviour: &Behaved, rules: FencingRules, bugs: Bugs<Mutant>) -> Result<bool, String> {
    let over = |operation: &Operation| matches!(operation, Operation::FailOver(FailOver { variant: Some(_), .. }));
    let mixed = behaviour.steps.iter().any(|step| over(&step.operation));
    let mut interpreter = Interpreter::new(&behaviour.configure, rules, bugs, mixed)?;
    for operation in &behaviour.setup {
        if interpreter.apply(operation)?.error.is_some() {
            return Ok(false);
        }
    }
    if !shows(&interpreter, &behaviour.start) {
        return Ok(false);
    }
    for step in &behaviour.steps {
        let quiet = matches!(
            step.operation,
            Operation::Target(_) | Operation::Expire(_) | Operation::Replicate(_) | Operation::FailOver(_)
        );
        let Reply { answer, error, completes, .. } = interpreter.apply(&step.operation)?;
        let answer = if quiet { None } else { answer };
        if answer != step.answer || error != step.error || completes != step.completes {
            return Ok(false);
        }
        if step.state.as_ref().is_some_and(|expected| !shows(&interpreter, expected)) {
            return Ok(false);
        }
        for refusal in &step.refuse {
            if interpreter.clone().apply(&refusal.operation)?.error != Some(refusal.error) {
                return Ok(false);
            }
        }
    }
    Ok(true)
}

/// True if the observed state matches `expected`. Parts that `expected` omits are not compared, but each listed part
/// must match in full. Assignment epochs are ignored for a broker that has none.
fn shows(interpreter: &Interpreter, expected: &State) -> bool {
    let seen = interpreter.observe();
    let epochs = interpreter.shows_assignment_epochs();
    let alike = |one: &MemberState, other: &MemberState| {
        one.epoch == other.epoch
            && one.state == other.state
            && if epochs {
                one.assigned == other.assigned && one.pending_revocation == other.pending_revocation
            } else {
                one.assigned.keys().eq(other.assigned.keys())
                    && one.pending_revocation.keys().eq(other.pending_revocation.keys())
            }
    };
    (expected.group.is_none() || expected.group == seen.group)
        && (expected.offsets.is_none() || expected.offsets == seen.offsets)
        && (expected.staged.is_none() || expected.staged == seen.staged)
        && expected.members.iter().all(|(member, state)| {
            match (seen.members.get(member).and_then(Option::as_ref), state) {
                (Some(found), Some(state)) => alike(found, state),
                (found, state) => found.is_none() && state.is_none(),
            }
        })
}
