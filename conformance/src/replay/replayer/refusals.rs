//! Checks a step's refusals: requests that the target must reject after the step. Each must return exactly the expected
//! error, send and complete nothing, and leave the state unchanged (docs/reference/trace-format.md).

use std::collections::BTreeMap;

use fencepost_fixtures::trace::{Behaviour, Refusal, Step};

use super::comparing::{answered_phrase, compare_named, error_phrase, result_of};
use super::{End, Run, is_internal_error};
use crate::protocols::replayable::{Difference, Replayable};
use crate::replay::cause::{Cause, Mismatch};
use crate::replay::reason::{Part, Reason};
use crate::replay::relay::compare_sends;
use crate::targets::{Action, Answered, Place};

impl<V: Replayable> Run<'_, V> {
    /// Sends the step's refusals, then checks that the state is unchanged. Returns false if all of them were skipped.
    pub(super) fn refusals(
        &mut self,
        behaviour: &Behaviour<V>,
        step: &Step<V>,
        number: usize,
        state: Option<&V::State>,
    ) -> Result<bool, End> {
        let mut asked = false;
        for (refusal, index) in step.refuse.iter().zip(1..) {
            if refusal.at.as_ref().is_some_and(|place| !self.drives(place)) {
                continue;
            }
            let at = Place::within(number, index);
            if let Some(feature) = V::operation_lacks(&refusal.operation, &behaviour.configure, &self.hello.features) {
                self.first_omission.get_or_insert(Reason::MissingFeature(feature, Part::At(at), false));
                continue;
            }
            let Refusal { at: broker, operation, error } = refusal;
            let reply = self.ask(at, broker.as_ref(), Action::Operation(operation), false)?;
            if let Answered::Skipped(why) = reply.answered {
                self.first_omission.get_or_insert(Reason::Skipped(Part::At(at), why));
                continue;
            }
            asked = true;
            self.compared.refusals += 1;
            let mut differences = Vec::new();
            if !matches!(&reply.answered, Answered::Error(got) if *got == error.to_string()) {
                let got = answered_phrase::<V>(&reply.answered);
                differences.push(Difference::new("answer", error_phrase(*error), got));
            }
            compare_named("completes", &BTreeMap::new(), &reply.completes, V::completion_phrase, &mut differences);
            compare_sends::<V>(&BTreeMap::new(), &reply.sends, &mut differences);
            if !differences.is_empty() {
                let before = state.map(|state| (number, state));
                let is_rejected = matches!(reply.answered, Answered::Error(_)) && !is_internal_error(&reply.answered);
                let is_state_known = is_rejected && differences.len() == 1 && differences[0].part == "answer";
                let mismatch =
                    Mismatch::Error { expected: Some(error.to_string()), got: result_of(reply.answered).err() };
                let found = (differences, Cause::new::<V>(operation, mismatch));
                let wrong = End::wrong(behaviour, at, number, V::operation_phrase(operation), found, before);
                if !is_state_known {
                    return Err(wrong);
                }
                self.go_on(wrong)?;
            }
        }
        let (Some(before), true) = (state, asked) else {
            return Ok(asked);
        };
        let at = Place::step(number);
        let reply = self.ask(at, step.at.as_ref(), Action::Observe, true)?;
        let after = reply.state.ok_or_else(|| self.no_state(behaviour, at))?;
        self.compared.states += 1;
        if *before == after {
            return Ok(true);
        }
        let mut differences = V::differences(before, &after, &self.unseen);
        if differences.is_empty() {
            // `differences` looks only at the entities in `before`, so it misses one that exists only in `after`.
            let [expected, got] = [before, &after].map(|state| V::state_phrases(state).join("; "));
            differences.push(Difference::new("state", expected, got));
        }
        for difference in &mut differences {
            difference.part += " after the refusals";
        }
        let doing = "check that the refused requests did not change the state".to_owned();
        let cause = Cause::from(Mismatch::of_states::<V>(before, &after, &self.unseen));
        Err(End::wrong(behaviour, at, number, doing, (differences, cause), state.map(|state| (number, state))))
    }
}
