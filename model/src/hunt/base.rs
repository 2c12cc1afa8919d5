//! Decides whether a known cause is new in the user's design.
//!
//! The *base* is the design without the user's rules and mutant. It has a violation if the same steps violate the property
//! there, or if a search in the violation's least bounds finds the same cause. The catalogue only supplies the name.
//! The base never excuses a cause without a name, because it runs the same handlers and so has the same mistakes.

#![expect(clippy::similar_names, reason = "a case has a cause")]

use fencepost_core::engine::keys::text;
use fencepost_core::engine::script::Script;
use fencepost_core::findings::Finding;
use fencepost_core::registry::custom::{Custom, Question};
use fencepost_core::registry::names::Name;
use fencepost_core::registry::shipped::Shipped;

use super::Hunt;
use super::stored::Stored;
use super::triage::name;
use crate::cause::{Case, Cause, Repair, repaired};

/// Why a known cause counts as new.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Regression {
    /// The base does not have it.
    NotInBase,
    /// The base is the fixed variant, and the cause is not recorded as remaining there.
    ClaimedFixed,
    /// The fixed variant violates a property on a path at the boundary of a fix, which only an edited handler can cause.
    AtBoundary,
}

pub(super) struct Base {
    /// Its name, with the general bounds.
    name: String,
    has_no_mutant: bool,
    /// The rules in which the design differs, with the design's values.
    changes: Vec<(String, String)>,
    pub(super) is_fixed_variant: bool,
}

impl Base {
    /// `design` has the rules of `question`.
    pub(super) fn new(question: &Question, design: &Custom) -> Self {
        let own = Name::of(&question.base);
        let name = Name { mutant: None, ..own }.to_string();
        let changes = design.changed_rules.clone();
        let is_fixed_variant =
            Shipped::named(design.model()).is_some_and(|shipped| ["fixed", shipped.fixed].contains(&own.variant));
        Self { has_no_mutant: name == question.base, name, changes, is_fixed_variant }
    }

    pub(super) fn has_changed(&self, rule: &str) -> bool {
        self.changes.iter().any(|(key, _)| key == rule)
    }

    /// `rule` is `KEY=VALUE`.
    pub(super) fn has_changed_to(&self, rule: &str) -> bool {
        self.changes.iter().any(|(key, value)| rule.split_once('=') == Some((key, value)))
    }

    /// The base within the bounds of `question`.
    fn within(&self, question: &Question) -> Question {
        Question { base: self.name.clone(), rules: Vec::new(), ..question.clone() }
    }
}

impl Hunt<'_> {
    /// The user's design, without the fixes that the hunt has applied, within the bounds of `question`.
    pub(super) fn own(&self, question: &Question) -> Question {
        Question { base: self.question.base.clone(), rules: self.question.rules.clone(), ..question.clone() }
    }

    /// If the steps violate the property in the user's design, but not in its base, returns them in that design.
    pub(super) fn beyond_base(&self, case: &Case) -> Option<Case> {
        let is_unchanged = self.base.has_no_mutant && self.base.changes.is_empty();
        if is_unchanged || self.lab.moved(case, self.base.within(&case.question)).is_some() {
            return None;
        }
        self.lab.moved(case, self.own(&case.question))
    }

    /// Shrinks a result of [`Self::beyond_base`], and returns it with its cause unless the base has that.
    pub(super) fn missing_in_base(&self, case: &Case) -> Option<(Cause, Case)> {
        // A long walk can fail to repeat because of steps that have nothing to do with its violation.
        let model = &case.custom.subject;
        let script = model.shortened(&model.script(&case.path), case.property);
        let short = self.beyond_base(&self.lab.case(case.question.clone(), case.property, &script)?)?;
        let (cause, lowered) = self.lab.lowered_with_cause(&short);
        let least = self.beyond_base(&lowered)?;
        (cause.is_new() || !self.base_has(&cause, &least)).then_some((cause, least))
    }

    fn base_has(&self, cause: &Cause, case: &Case) -> bool {
        if case.is_stall() {
            return self.base_has_stored(cause, case);
        }
        let mut question = self.base.within(&case.question);
        // Without a later fix, the same mistake on the same steps can do a milder harm.
        let model = &case.custom.subject;
        if cause.finding().is_some_and(|finding| self.does_harm(finding, &model.script(&case.path), &question)) {
            return true;
        }
        let mut applied = Vec::new();
        loop {
            let other = match self.lab.shortest(&question, case.property, &self.lab.limits) {
                Ok(Some(other)) => other,
                Ok(None) => return self.is_behind_a_fixed_failure(cause, case),
                Err(_) => return self.base_has_stored(cause, case),
            };
            let found = self.lab.diagnose(&other).cause;
            if name(&found, &other) == name(cause, case) {
                return true;
            }
            // A shorter violation with another cause can hide this one.
            let Some(repair) = found.repair().filter(|repair| !applied.contains(repair)) else {
                return self.base_has_stored(cause, case);
            };
            question = repaired(&question, [&repair]);
            applied.push(repair);
        }
    }

    /// True for a limit that the base has in other bounds, if it misses it in these only because of a known failure that the
    /// design has fixed. For example, a member that no longer gets a fatal error lives long enough to meet the limit.
    fn is_behind_a_fixed_failure(&self, cause: &Cause, case: &Case) -> bool {
        if cause.limit().is_none() || cause.reported_finding().is_some() || !self.base_has_stored(cause, case) {
            return false;
        }
        let base = self.base.within(&case.question);
        let is_in_design =
            |fix: &Repair| case.custom.rules.iter().any(|rule| *fix == Repair::rule(&rule.name, &text(&rule.value)));
        let failures = self.lab.violations(&base, &self.lab.limits);
        let known = failures.iter().map(|failure| self.lab.diagnose(failure).cause).filter(|cause| !cause.is_new());
        let mut fixes = known.filter_map(|cause| cause.repair()).filter(is_in_design);
        fixes.any(|fix| self.lab.moved(case, repaired(&base, [&fix])).is_some())
    }

    /// True if a stored path of the cause, or of the finding that it stands for, shows that cause in the base.
    fn base_has_stored(&self, cause: &Cause, case: &Case) -> bool {
        let (own, finding) = (name(cause, case), cause.reported_finding().map(|finding| finding.name));
        let mut paths = self.stored.iter().filter(|stored| stored.about == own || finding == Some(&stored.about));
        // A permitted loss follows from the pins, which the base shares.
        cause.permitted().is_some()
            || paths.any(|stored| {
                let question = Question { bounds: stored.bounds.0.clone(), ..self.base.within(&case.question) };
                stored.case(&self.lab, question.clone()).is_some() || self.does_other_harm(stored, &question)
            })
    }

    /// True if a finding's path violates another of its properties, and its fix removes that violation. Without a later fix,
    /// the same mistake can need more steps for its worst harm.
    fn does_other_harm(&self, stored: &Stored, question: &Question) -> bool {
        let (Some(finding), Some(script)) = (Finding::named(&stored.about), &stored.script) else { return false };
        self.does_harm(finding, script, question)
    }

    /// True if the steps violate one of the finding's properties, and its fix removes that violation.
    fn does_harm(&self, finding: &Finding, script: &Script, question: &Question) -> bool {
        let properties = finding.properties.iter().filter_map(|id| self.design.subject.find_property(id).ok());
        let mut cases = properties.filter_map(|property| self.lab.case(question.clone(), property, script));
        cases.any(|case| !self.lab.survives(&case, &Repair::of(finding)))
    }

    /// True if the base claims to have the fix of this cause. A known limit without a fix is a record of what remains.
    pub(super) fn is_claimed_fixed(&self, cause: &Cause) -> bool {
        let Some(repair) = cause.repair() else { return false };
        let mut remaining = self.plan.remaining.iter().filter_map(|name| Finding::named(name));
        let remains = remaining.any(|finding| Repair::of(finding).as_ref() == Some(&repair));
        self.base.is_fixed_variant && !cause.is_new() && !remains
    }
}
