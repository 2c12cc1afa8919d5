//! Finds the cause of a violation: the one change to the design that removes it.
//!
//! | module | subject |
//! |---|---|
//! | `case` | a violation, and how its bounds and its path are made smaller |
//! | `repair` | the changes that could remove it |
//! | `limits` | the known violations without a finding |
//! | `terms` | conditions on bounds and settings |

mod case;
mod limits;
mod repair;
pub(crate) mod terms;

pub(crate) use case::{Case, Lab};
pub(crate) use limits::possible_limits;
pub(crate) use repair::{Repair, repaired};

use crate::engine::path::Indices;
use crate::findings::{FINDINGS, Finding};
use crate::registry::custom::{Custom, Question};
use crate::registry::names::Name;
use crate::registry::shipped::Shipped;

#[derive(Clone, Debug)]
pub(crate) enum Cause {
    /// The finding's own fix removes the violation.
    Finding(&'static Finding),
    /// This change removes the violation, and it is not the fix of a finding.
    Design(Repair),
    /// Only several changes together remove the violation.
    Several,
    /// The violation has this stated reason, and no finding. Without a repair, the fixed variant has it too.
    Limit(&'static str, Option<Repair>),
    Unknown,
}

impl Cause {
    pub(crate) fn repair(&self) -> Option<Repair> {
        match self {
            Self::Finding(finding) => Repair::of(finding),
            Self::Design(repair) => Some(repair.clone()),
            Self::Limit(_, repair) => repair.clone(),
            Self::Several | Self::Unknown => None,
        }
    }

    pub(crate) fn finding(&self) -> Option<&'static Finding> {
        if let Self::Finding(finding) = self { Some(finding) } else { None }
    }

    pub(crate) fn is_known(&self) -> bool {
        matches!(self, Self::Finding(_) | Self::Limit(..))
    }

    /// The known limit that a violation with a new cause resembles. The repair may only move that limit to larger bounds.
    pub(crate) fn similar_limit(&self, case: &Case) -> Option<&'static str> {
        limits::known_limit(&case.custom, case.property, None).filter(|_| matches!(self, Self::Design(_)))
    }

    /// The cause of a violation that `repair` removes. Where findings share a fix, the one that is known to
    /// violate the property wins, and then the one with the most conditions that the bounds meet.
    pub(crate) fn of_repair(repair: &Repair, case: &Case) -> Self {
        if let Some(reason) = limits::known_limit(&case.custom, case.property, Some(repair)) {
            return Self::Limit(reason, Some(repair.clone()));
        }
        let fit = |finding: &Finding| (finding.properties.contains(&case.property_id()), case.custom.allows(finding));
        let conditions =
            |finding: &Finding| if fit(finding).1 { finding.notes.needs.split_whitespace().count() } else { 0 };
        let best =
            repair.findings(case.custom.protocol).min_by_key(|one| std::cmp::Reverse((fit(one), conditions(one))));
        // A fix can postpone a known limit until the bounds no longer reach it.
        let is_typical = best.is_some_and(|finding| fit(finding) == (true, true));
        match (best, Self::of_fixed_variant(&case.custom, case.property)) {
            (Some(_), limit @ Self::Limit(..)) if !is_typical => limit,
            (Some(finding), _) => Self::Finding(finding),
            (None, _) => Self::Design(repair.clone()),
        }
    }

    /// The cause of a violation that no repair removes.
    pub(crate) fn of_fixed_variant(custom: &Custom, property: usize) -> Self {
        limits::known_limit(custom, property, None).map_or(Self::Unknown, |reason| Self::Limit(reason, None))
    }
}

impl Custom {
    /// True if the bounds meet the finding's conditions.
    pub(crate) fn allows(&self, finding: &Finding) -> bool {
        terms::meet(finding.notes.needs, &|key| self.bound(key))
    }
}

impl Lab<'_> {
    /// Attributes a violation. Its bounds must be small, or the property may have several causes within them.
    pub(crate) fn cause(&self, case: &Case) -> Cause {
        let repairs = Repair::all(&case.custom);
        let stopping: Vec<_> = repairs.iter().filter(|repair| !self.survives(case, [*repair])).collect();
        // A repair may only change the steps that lead to the violation, so a search must confirm it.
        let confirmed = stopping.iter().filter(|repair| self.removes(case, [**repair]));
        let is_unusual =
            |cause: &Cause| cause.finding().is_some_and(|one| !one.properties.contains(&case.property_id()));
        let mut unusual = None;
        for cause in confirmed.map(|repair| Cause::of_repair(repair, case)) {
            if !is_unusual(&cause) {
                return cause;
            }
            unusual.get_or_insert(cause);
        }
        if let Some(cause) = unusual {
            return cause;
        }
        if repairs.len() > 1 && !self.survives(case, &repairs) && self.removes(case, &repairs) {
            return stopping.first().map_or(Cause::Several, |repair| Cause::of_repair(repair, case));
        }
        Cause::of_fixed_variant(&case.custom, case.property)
    }

    /// Names the finding or the known limit behind a violation that a check found.
    pub(crate) fn known_cause(&self, custom: &Custom, property: usize, path: &Indices) -> Cause {
        let name = Question::parse(custom.subject.name()).unwrap_or_default();
        let is_fixed = |shipped: &Shipped| {
            let Name { variant, mutant, .. } = Name::of(&name.base);
            variant == shipped.fixed && mutant.is_none() && name.rules.is_empty()
        };
        let limit =
            Shipped::named(custom.protocol).is_some_and(is_fixed).then(|| Cause::of_fixed_variant(custom, property));
        let repairable = || {
            let case = self.case(name.clone(), property, &custom.subject.internal()?.script(path))?;
            let repairs = Repair::all(custom);
            let mut fixes = repairs.iter().filter(|repair| Cause::of_repair(repair, &case).is_known());
            let found = fixes.any(|fix| !self.survives(&case, [fix])).then(|| self.cause(&self.lowered(case)));
            found.filter(|found| matches!(found, Cause::Finding(_) | Cause::Limit(_, Some(_))))
        };
        repairable().or(limit).unwrap_or(Cause::Unknown)
    }
}

/// Ranks a property by harm, in the order of the findings and of their properties. Other properties come last.
pub(crate) fn harm_rank(protocol: &str, property: &str) -> usize {
    let findings = || FINDINGS.iter().filter(|finding| finding.notes.protocol == protocol);
    let mut ranked = findings().flat_map(|finding| finding.properties);
    ranked.position(|id| *id == property).unwrap_or(usize::MAX)
}
