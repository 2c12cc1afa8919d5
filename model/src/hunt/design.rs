//! One side of a hunt: a design with the user's pins, in any bounds. It is also a side of the comparison.

#![expect(clippy::similar_names, reason = "a case has a cause")]

use std::sync::Arc;

use fencepost_engine::keys::text;
use fencepost_engine::limits::{Limits, StopReason};
use fencepost_engine::path::Indices;
use fencepost_engine::program;
use fencepost_registry::Registry;
use fencepost_registry::config::{ComparedConfig, Question, QuestionError};
use fencepost_registry::shipped::Shipped;
use serde_json::Value;

use super::found::name;
use super::plan::{self, Change, Plan};
use super::stored::{Stored, idle};
use super::{Entry, Options};
use crate::cause::{Case, Cause, Diagnoser, Repair, repaired};
use crate::compare::Side;
use crate::question::{FailOn, Request};
use crate::render::scenario::quoted;
use crate::route::run_code::CodedRun;

pub(super) struct PinnedDesign<'a> {
    /// The design and the pinned keys, with the least bounds.
    pub(super) question: Question,
    /// The same on the first size that fits the pins, with the rules as the user wrote them.
    pub(super) given: Question,
    /// The configuration of `given`.
    pub(super) config: ComparedConfig,
    /// The variant in the least bounds, without the pins.
    pub(super) general: ComparedConfig,
    pub(super) is_fixed_variant: bool,
    pub(super) plan: Plan,
    pub(super) stored: Arc<[Stored]>,
    pub(super) repairs: Vec<Repair>,
    pub(super) diagnoser: Diagnoser<'a>,
}

impl<'a> PinnedDesign<'a> {
    /// The request's design, and then its baseline if it has one. Every patch has one.
    pub(super) fn all(
        registry: &'a Registry,
        request: &Request,
        options: &Options,
    ) -> Result<Vec<Self>, QuestionError> {
        // A permitted loss hides other violations of its property, so the searches stop at it only if any of them fails.
        // Otherwise separate walks look for the losses that the pins permit.
        let unconditional = request.policy.unconditional && request.policy.fail_on == Some(FailOn::Any);
        let design = Self::new(registry, Question { unconditional, ..request.given.clone() }, options, None)?;
        let is_unpatched = registry.baseline().is_some();
        let unpatched = is_unpatched.then(|| Question { rules: Vec::new(), ..request.given.clone() });
        let Some(baseline) = request.baseline.clone().or(unpatched) else { return Ok(vec![design]) };
        let baseline = Question { unconditional, is_unpatched, ..baseline };
        // The other pins can be valid only with a setting.
        let with_settings = Question { bounds: design.question.bounds.clone(), ..baseline.clone() };
        let build = |question| Self::new(registry, question, options, Some(Arc::clone(&design.stored)));
        let baseline = build(baseline).or_else(|_| build(with_settings))?;
        Ok(vec![design, baseline])
    }

    /// The bounds in `question` are pinned.
    fn new(
        registry: &'a Registry,
        mut question: Question,
        options: &Options,
        stored: Option<Arc<[Stored]>>,
    ) -> Result<Self, QuestionError> {
        question.walks = Some(Question::EXHAUSTIVE);
        let general = registry.compared(&Question { bounds: Vec::new(), rules: Vec::new(), ..question.clone() })?;
        plan::pin(&mut question, &general);
        let build = |size: &Change| {
            let sized = Question { bounds: [&size.0[..], &question.bounds].concat(), ..question.clone() };
            registry.compared(&sized).map(|config| (sized, config))
        };
        let plan = Plan::new(&general, &question.bounds, &|size| build(size).is_ok());
        let (given, config) =
            build(&plan.sizes[0]).or_else(|error| plan.sizes.iter().find_map(|size| build(size).ok()).ok_or(error))?;
        // A bug's name would win over the plain rule with which the hunt repairs it.
        question.rules.clone_from(&config.changed_rules);
        let quick = Diagnoser::quick(registry);
        let diagnoser = Diagnoser {
            limits: Limits { states: quick.limits.states, deadline: None, ..options.search_limits() },
            pinned: question.bounds.iter().map(|(key, _)| key.clone()).collect(),
            ..quick
        };
        let variant = question.parts().variant;
        Ok(Self {
            is_fixed_variant: Shipped::named(config.model()).is_some_and(|one| ["fixed", one.fixed].contains(&variant)),
            stored: stored.unwrap_or_else(|| Stored::all(registry, config.model()).into()),
            repairs: Repair::all(&config),
            question,
            given,
            config,
            general,
            plan,
            diagnoser,
        })
    }

    /// This side's rules, without the fixes that a hunt has applied, within the bounds of `question`.
    pub(super) fn own(&self, question: &Question) -> Question {
        let Question { base, rules, is_unpatched, .. } = self.question.clone();
        Question { base, rules, is_unpatched, ..question.clone() }
    }

    /// The design within these bounds. The pins replace their values. `None` if the result is invalid.
    pub(super) fn within(&self, Change(mut bounds): Change) -> Option<(Question, ComparedConfig)> {
        bounds.retain(|(key, _)| !self.diagnoser.pinned.contains(key));
        let question = Question { bounds: [bounds, self.question.bounds.clone()].concat(), ..self.question.clone() };
        let config = self.diagnoser.registry.compared(&question).ok()?;
        Some((question, config))
    }

    /// The design in the bounds of `small`, raised as far as the pins need.
    ///
    /// If the pins add brokers or members, the same bounds come first with those idle.
    pub(super) fn bounds_of(&self, bounds: &Change, small: &ComparedConfig) -> Vec<(Question, ComparedConfig)> {
        let is_valid = |bounds: &Change| self.within(bounds.clone()).is_some();
        let raised = self.plan.raised(bounds, &self.general, &self.question.bounds, &is_valid);
        let Some((question, config)) = self.within(raised.clone()) else { return Vec::new() };
        let idle = idle(small, &config).and_then(|idle| self.within(raised.with(&idle)));
        idle.into_iter().chain([(question, config)]).collect()
    }

    /// The path's bounds without the events that are off.
    pub(super) fn own_bounds(&self, stored: &Stored) -> Change {
        Change(stored.bounds.0.iter().filter(|(key, _)| !self.plan.off.contains_key(key)).cloned().collect())
    }

    /// The question after these repairs, and its configuration.
    pub(super) fn with_fixes(&self, question: &Question, fixes: &[Repair]) -> (Question, ComparedConfig) {
        let question = repaired(question, fixes);
        let config = self.diagnoser.registry.compared(&question).expect("a repair keeps the bounds valid");
        (question, config)
    }

    /// The events that a hunt leaves off and that these bounds have, each as the pin that rules it out and in words.
    pub(super) fn events_off(&self, config: &ComparedConfig) -> Vec<(String, String)> {
        let mut all = Vec::new();
        for (key, words) in &self.plan.off {
            if let Some(off) = self.general.bound(key).filter(|off| config.bound(key).as_ref() != Some(off)) {
                let value = if text(&off).is_empty() { "none".to_owned() } else { text(&off) };
                all.push((format!("{key}={value}"), words.clone()));
            }
        }
        all
    }

    /// A command for one line of a screen that shows a path of this design. `None` if only the full name selects `config`.
    pub(super) fn short_command(
        &self,
        config: &ComparedConfig,
        property: Option<&str>,
        path: &Indices,
    ) -> Option<String> {
        let full = config.question();
        let spellings = [&self.given.rules, &self.question.rules];
        let rules = spellings.into_iter().min_by_key(|rules| rules.len())?.clone();
        let typed = Question { base: self.given.base.clone(), rules, ..full.clone() };
        if self.diagnoser.registry.compared(&typed).ok()?.instance.name() != config.instance.name() {
            return None;
        }
        let run = CodedRun { bounds: typed.bounds, property: property.map(str::to_owned), path: path.clone() };
        let (design, _) = typed.base.rsplit_once('/')?;
        let mut words = vec!["show".to_owned(), design.to_owned()];
        words.extend(typed.rules.iter().flat_map(|(key, value)| ["--rule".to_owned(), format!("{key}={value}")]));
        words.extend(typed.unconditional.then(|| "--unconditional".to_owned()));
        words.extend(["--run".to_owned(), run.code(&typed.base, self.diagnoser.registry)?]);
        let words: Vec<_> = words.iter().map(|word| quoted(word)).collect();
        Some(format!("{} {}", program(), words.join(" ")))
    }

    /// The design as a side of the comparison, with the entries that its searches have found.
    pub(super) fn searched<'s>(&'s self, entries: &'s [Entry]) -> SearchedDesign<'s> {
        SearchedDesign { design: self, entries }
    }
}

pub(super) struct SearchedDesign<'s> {
    design: &'s PinnedDesign<'s>,
    entries: &'s [Entry],
}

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

impl Side for SearchedDesign<'_> {
    fn diagnoser(&self) -> &Diagnoser<'_> {
        &self.design.diagnoser
    }

    fn own(&self, question: &Question) -> Question {
        self.design.own(question)
    }

    /// This side within the bounds of a violation of `other`. Its own pins can need larger bounds, and it takes over only
    /// those settings of `other` that its own hunt would try.
    fn counterparts(&self, other: &Self, case: &Case) -> Vec<(Question, ComparedConfig)> {
        let mut bounds = Change::between(&self.design.general, &case.config);
        let is_foreign =
            |key: &String| other.design.diagnoser.pinned.contains(key) && !self.design.diagnoser.pinned.contains(key);
        bounds.0.retain(|pair| !is_foreign(&pair.0) || self.design.plan.has(pair));
        let is_equal = |(_, own): &(Question, ComparedConfig)| Change::between(&case.config, own).0.is_empty();
        let equal = self.design.within(bounds.clone()).filter(is_equal);
        let mut all = equal.map_or_else(|| self.design.bounds_of(&bounds, &case.config), |equal| vec![equal]);
        for (question, _) in &mut all {
            question.unconditional = case.question.unconditional;
        }
        all
    }

    fn keeps_change(&self, repair: &Repair) -> bool {
        repair.keeps_change(&self.design.config)
    }

    fn violation(&self, question: &Question, property: usize, limits: &Limits) -> Result<Option<Case>, StopReason> {
        self.design.diagnoser.decided(question, property, limits)
    }

    /// A violation with this cause that this side's hunt has found, or to which a stored path leads, with or without the pins.
    fn elsewhere(&self, cause: &Cause, case: &Case) -> Option<Case> {
        let (own, finding) = (name(cause, case), cause.reported_finding());
        let paths =
            self.design.stored.iter().filter(|one| one.about == own || finding.is_some_and(|it| it.name == one.about));
        // Without a later fix, a finding's steps can reach only another of its harms.
        let harms = cause.finding().into_iter().flat_map(|finding| &finding.properties);
        let harms: Vec<_> = harms.filter_map(|id| self.design.config.instance.find_property(id).ok()).collect();
        let mut replayed = paths.filter_map(|stored| {
            let bounds = self.design.own_bounds(stored);
            let pinned = self.design.bounds_of(&bounds, &stored.config).into_iter().map(|(question, _)| question);
            let mut questions = pinned.chain([Question { bounds: bounds.0, ..self.design.question.clone() }]);
            let properties = [&[stored.property], &harms[..]].concat();
            let case = |question: &Question, property: &usize| {
                self.design.diagnoser.case(question.clone(), *property, stored.script.as_ref()?)
            };
            questions.find_map(|question| properties.iter().find_map(|property| case(&question, property)))
        });
        let has_cause = |other: &Case| cause.repair().is_none_or(|fix| !self.design.diagnoser.survives(other, [&fix]));
        let shown = self.entries.iter().find(|entry| entry.name() == own);
        shown.map(|entry| entry.case.clone()).or_else(|| replayed.find(has_cause))
    }

    fn has_own_settings(&self, case: &Case) -> bool {
        self.design.diagnoser.pinned.iter().all(|key| case.config.bound(key) == self.design.config.bound(key))
    }

    /// Each budget that the bounds use and that the user has not pinned, with its next value.
    fn raised_budgets(&self, config: &ComparedConfig) -> Vec<(String, String)> {
        let mut all = Vec::new();
        for (key, least) in config.bounds.iter().zip(&self.design.general.bounds) {
            if self.design.plan.is_budget(&key.name) && !self.design.diagnoser.pinned.contains(&key.name) {
                all.extend(raised(&key.value, &least.value).iter().map(|value| (key.name.clone(), text(value))));
            }
        }
        all
    }
}
