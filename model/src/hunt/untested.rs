//! The user's faults that never occurred in a hunt, and the user's rules that took no effect.

use fencepost_engine::limits::Limits;
use fencepost_engine::protocol::Walks;
use fencepost_engine::simulate::Random;
use fencepost_registry::config::{Question, ResolvedConfig};

use super::plan::Change;
use super::{Entry, Hunt, HuntResult};
use crate::check::effects::without_each_rule;

/// A rule's effect is sought on these walks in each set of bounds, or in this many states of a violation's bounds.
const WALKS: Walks = Walks { seed: 0, number: 20, steps: 60 };
const STATES: u64 = 20_000;
/// The number of random sets of bounds.
const DRAWS: u64 = 200;

impl Hunt<'_> {
    /// One sentence per key.
    pub(super) fn untested(&self, outcome: &HuntResult) -> Vec<String> {
        let rules =
            without_each_rule(&self.given, &self.design, &|question| self.diagnoser.registry.configure(question).ok());
        let is_accepted = |key: &str| self.options.untested.iter().any(|name| name.eq_ignore_ascii_case(key));
        let idle = rules.iter().filter(|(key, without)| !is_accepted(key) && !self.differs_from(without, outcome));
        let idle = idle.map(|(key, _)| format!("The rule `{key}` took no effect in any search."));
        outcome.coverage.absent_pins.iter().cloned().chain(idle).collect()
    }

    fn differs_from(&self, without: &ResolvedConfig, outcome: &HuntResult) -> bool {
        let limits = Limits { states: Some(STATES), ..self.diagnoser.limits.clone() };
        let drawn = (0..DRAWS).map(|number| {
            let (size, levels) = self.plan.draw(&mut Random::new(self.options.seed, number), None);
            (self.plan.combine(size, &levels), Some(WALKS))
        });
        // The bounds of a fixed violation are the likeliest, and the search there ends at the effect.
        let fixed = outcome.fixed.iter().map(|entry| (entry.bounds(), None));
        // The comparison of equal events has bounds of its own, which the draws can lack.
        let costs = outcome.costs.iter().map(|cost| (Change(cost.sides.changed.question().bounds.clone()), None));
        let stored = self.stored.iter().map(|stored| (self.own_bounds(stored), None));
        let differs = |(bounds, walks): (Change, Option<Walks>)| {
            let (question, own) = self.within(bounds)?;
            let other = Question { rules: without.changed_rules.clone(), ..question };
            let own = own.instance.with_walks(walks.unwrap_or(Question::EXHAUSTIVE));
            own.differs_from(self.diagnoser.registry.configure(&other).ok()?.instance.as_ref(), &limits).ok()
        };
        let all: Vec<_> = fixed.chain(costs).chain(drawn).chain(stored).collect();
        // A second hunt of the design tests the rule with these events.
        let further = Change(self.options.further_events.clone());
        let with_further = all.iter().filter(|_| !further.0.is_empty());
        let with_further = with_further.map(|(bounds, walks)| (bounds.clone().with(&further), *walks));
        outcome.fixed.iter().any(|entry| self.needs_the_rule(entry, without) == Some(true))
            || all.iter().cloned().chain(with_further).any(|one| differs(one) == Some(true))
    }

    /// True if the steps of the baseline's violation are harmless only with the rule. A long path can lie beyond the
    /// searches for an effect.
    fn needs_the_rule(&self, entry: &Entry, without: &ResolvedConfig) -> Option<bool> {
        let (own, _) = self.within(entry.bounds())?;
        let other = Question { rules: without.changed_rules.clone(), ..own.clone() };
        let [with, without] = [own, other].map(|question| self.diagnoser.moved(&entry.case, question).is_some());
        Some(without && !with)
    }
}
