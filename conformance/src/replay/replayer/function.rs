//! Replays a function trace: one call, and one outcome to compare.

use fencepost_fixtures::trace::Function;

use super::{End, Failure, Run, lacks, skipped, take_exception};
use crate::protocols::replayable::{Difference, Replayable};
use crate::replay::cause::{Cause, Mismatch};
use crate::replay::reason::Part;
use crate::targets::{Decision, Kind, Place, Question};

impl<V: Replayable> Run<'_, V> {
    pub(super) fn function(&mut self, function: &Function<V>) -> Result<(), End> {
        if !self.has(Kind::Function) {
            return Err(End::other("the target has no functions to call"));
        }
        if let Some(feature) = V::call_lacks(function, &self.hello.features) {
            return Err(lacks(feature, Part::Call));
        }
        let question =
            Question { trace: self.id, given: &function.given, call: &function.call, settings: self.settings };
        let at = Place::step(1);
        let mut decision = self.target.call(&question).map_err(|fault| End::broken(at, fault))?;
        self.operations += 1;
        if let Decision::Error(error) = &mut decision {
            self.exception = take_exception(error);
        }
        let visible = |outcome| V::visible_outcome(outcome, &self.unseen);
        let (got, got_phrase) = match &decision {
            Decision::Skipped(reason) => return Err(skipped(Part::Call, reason.clone())),
            Decision::Outcome(got) => (Ok(visible(got)), V::outcome_phrase(got)),
            Decision::Error(got) => (Err(got.clone()), format!("error {got}")),
        };
        self.compared.functions += 1;
        let expected = function.outcome.as_ref().map(visible).map_err(ToString::to_string);
        if expected == got {
            return Ok(());
        }
        let expected_phrase =
            function.outcome.as_ref().map_or_else(|error| format!("error {error}"), V::outcome_phrase);
        let differences = vec![Difference { part: "outcome".to_owned(), expected: expected_phrase, got: got_phrase }];
        let cause = Cause::new::<V>(&function.call, Mismatch::of_results::<V, _>(expected, got));
        let failure = Failure::new(at, 0, V::call_phrase(&function.call), differences, cause);
        Err(End::Wrong(Box::new(Failure { state_before: V::given_phrases(&function.given), ..failure })))
    }
}
