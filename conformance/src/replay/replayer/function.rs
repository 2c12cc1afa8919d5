//! Replays a function trace: one call, and one outcome to compare.

use fencepost_fixtures::trace::Function;

use super::{End, Failure, Run};
use crate::protocols::playable::{Difference, Playable};
use crate::targets::{Decision, Kind, Place, Question};

impl<V: Playable> Run<'_, V> {
    pub(super) fn function(&mut self, function: &Function<V>) -> Result<(), End> {
        if !self.has(Kind::Function) {
            return Err(End::Inconclusive("the target has no functions to call".to_owned()));
        }
        if let Some(feature) = V::call_lacks(function, &self.hello.features) {
            return Err(End::Inconclusive(format!("the target does not have the feature `{feature}`")));
        }
        let question =
            Question { trace: self.id, given: &function.given, call: &function.call, settings: self.settings };
        let at = Place::step(1);
        let decision = self.target.call(&question).map_err(|fault| End::broken(at, fault))?;
        self.operations += 1;
        let (equal, got) = match (&decision, &function.outcome) {
            (Decision::Skipped(reason), _) => {
                return Err(End::Inconclusive(format!("the target skipped the call: {reason}")));
            }
            (Decision::Outcome(got), expected) => {
                let visible = |outcome| V::visible_outcome(outcome, &self.unseen);
                (expected.as_ref().is_ok_and(|expected| visible(expected) == visible(got)), V::outcome_phrase(got))
            }
            (Decision::Error(got), expected) => {
                (expected.as_ref().is_err_and(|expected| expected.to_string() == *got), format!("error {got}"))
            }
        };
        self.compared.functions += 1;
        if equal {
            return Ok(());
        }
        let expected = match &function.outcome {
            Ok(outcome) => V::outcome_phrase(outcome),
            Err(error) => format!("error {error}"),
        };
        Err(End::Wrong(Box::new(Failure {
            at,
            steps: 0,
            doing: V::call_phrase(&function.call),
            differences: vec![Difference { part: "outcome".to_owned(), expected, got }],
            before: Vec::new(),
            state_before: V::given_phrases(&function.given),
            state_at: None,
        })))
    }
}
