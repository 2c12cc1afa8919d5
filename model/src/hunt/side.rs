//! A hunt as one side of the comparison.

#![expect(clippy::similar_names, reason = "a case has a cause")]

use fencepost_engine::keys::text;
use fencepost_engine::limits::{Limits, StopReason};
use fencepost_registry::config::{Question, ResolvedConfig};
use serde_json::Value;

use super::Hunt;
use super::plan::Change;
use super::triage::name;
use crate::cause::{Case, Cause, Diagnoser, Repair};
use crate::compare::Side;

/// The value after one budget in it has risen by one, for each budget that exceeds its `least` value.
pub fn raised(value: &Value, least: &Value) -> Vec<Value> {
    match (value, least) {
        (Value::Array(items), Value::Array(least)) => {
            let with_item = |(index, (item, least)): (usize, (&Value, &Value))| {
                let mut items = items.clone();
                items[index] = raised(item, least).pop()?;
                Some(Value::Array(items))
            };
            items.iter().zip(least).enumerate().filter_map(with_item).collect()
        }
        _ => match (value.as_u64(), least.as_u64()) {
            (Some(number), Some(least)) if number > least => vec![(number + 1).into()],
            _ => Vec::new(),
        },
    }
}

impl Side for Hunt<'_> {
    fn diagnoser(&self) -> &Diagnoser<'_> {
        &self.diagnoser
    }

    /// This side's rules, without the fixes that a hunt has applied, within the bounds of `question`.
    fn own(&self, question: &Question) -> Question {
        let Question { base, rules, is_unpatched, .. } = self.question.clone();
        Question { base, rules, is_unpatched, ..question.clone() }
    }

    /// This side within the bounds of a violation of `other`. Its own pins can need larger bounds, and it takes over only
    /// those settings of `other` that its own hunt would try.
    fn counterparts(&self, other: &Self, case: &Case) -> Vec<(Question, ResolvedConfig)> {
        let mut bounds = Change::between(&self.general, &case.config);
        let is_foreign = |key: &String| other.diagnoser.pinned.contains(key) && !self.diagnoser.pinned.contains(key);
        bounds.0.retain(|pair| !is_foreign(&pair.0) || self.plan.has(pair));
        let is_equal = |(_, own): &(Question, ResolvedConfig)| Change::between(&case.config, own).0.is_empty();
        let equal = self.within(bounds.clone()).filter(is_equal);
        let mut all = equal.map_or_else(|| self.bounds_of(&bounds, &case.config), |equal| vec![equal]);
        for (question, _) in &mut all {
            question.unconditional = case.question.unconditional;
        }
        all
    }

    fn keeps_change(&self, repair: &Repair) -> bool {
        repair.keeps_change(&self.design)
    }

    fn violation(&self, question: &Question, property: usize, limits: &Limits) -> Result<Option<Case>, StopReason> {
        self.diagnoser.decided(question, property, limits)
    }

    /// A violation with this cause that this side's hunt has found, or to which a stored path leads, with or without the pins.
    fn elsewhere(&self, cause: &Cause, case: &Case) -> Option<Case> {
        let (own, finding) = (name(cause, case), cause.reported_finding());
        let paths = self.stored.iter().filter(|one| one.about == own || finding.is_some_and(|it| it.name == one.about));
        // Without a later fix, a finding's steps can reach only another of its harms.
        let harms = cause.finding().into_iter().flat_map(|finding| &finding.properties);
        let harms: Vec<_> = harms.filter_map(|id| self.design.instance.find_property(id).ok()).collect();
        let mut replayed = paths.filter_map(|stored| {
            let bounds = self.own_bounds(stored);
            let pinned = self.bounds_of(&bounds, &stored.config).into_iter().map(|(question, _)| question);
            let mut questions = pinned.chain([Question { bounds: bounds.0, ..self.question.clone() }]);
            let properties = [&[stored.property], &harms[..]].concat();
            let case = |question: &Question, property: &usize| {
                self.diagnoser.case(question.clone(), *property, stored.script.as_ref()?)
            };
            questions.find_map(|question| properties.iter().find_map(|property| case(&question, property)))
        });
        let has_cause = |other: &Case| cause.repair().is_none_or(|fix| !self.diagnoser.survives(other, [&fix]));
        self.shown(&own).map(|entry| entry.case).or_else(|| replayed.find(has_cause))
    }

    fn has_own_settings(&self, case: &Case) -> bool {
        self.diagnoser.pinned.iter().all(|key| case.config.bound(key) == self.design.bound(key))
    }

    /// Each budget that the bounds use and that the user has not pinned, with its next value.
    fn raised_budgets(&self, config: &ResolvedConfig) -> Vec<(String, String)> {
        let mut all = Vec::new();
        for (key, least) in config.bounds.iter().zip(&self.general.bounds) {
            if self.plan.is_budget(&key.name) && !self.diagnoser.pinned.contains(&key.name) {
                all.extend(raised(&key.value, &least.value).iter().map(|value| (key.name.clone(), text(value))));
            }
        }
        all
    }
}
