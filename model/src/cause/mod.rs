//! Finds the cause of a violation: the one change to the design that removes it.
//!
//! | module | subject |
//! |---|---|
//! | `case` | a violation, and how its bounds and its path are made smaller |
//! | `repair` | the changes that could remove it |
//! | `limits` | the known violations of the fixed variants |
//! | `terms` | conditions on bounds and settings |

mod case;
mod limits;
mod repair;
pub(crate) mod terms;

pub(crate) use case::{Case, Lab};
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
    /// The fixed variant has the violation too, for this stated reason.
    Limit(&'static str),
    Unknown,
}

impl Cause {
    pub(crate) fn repair(&self) -> Option<Repair> {
        match self {
            Self::Finding(finding) => Repair::of(finding),
            Self::Design(repair) => Some(repair.clone()),
            Self::Several | Self::Limit(_) | Self::Unknown => None,
        }
    }

    pub(crate) fn finding(&self) -> Option<&'static Finding> {
        if let Self::Finding(finding) = self { Some(finding) } else { None }
    }

    /// The cause of a violation that `repair` removes. Where findings share a fix, the one that is known to
    /// violate the property wins, and then the one with the most conditions that the bounds meet.
    pub(crate) fn of_repair(repair: &Repair, case: &Case) -> Self {
        let fit = |finding: &Finding| (finding.properties.contains(&case.property_id()), case.custom.allows(finding));
        let conditions =
            |finding: &Finding| if fit(finding).1 { finding.notes.needs.split_whitespace().count() } else { 0 };
        let best =
            repair.findings(case.custom.protocol).min_by_key(|one| std::cmp::Reverse((fit(one), conditions(one))));
        // A fix can postpone a known limit until the bounds no longer reach it.
        let is_typical = best.is_some_and(|finding| fit(finding) == (true, true));
        match (best, Self::of_fixed_variant(&case.custom, case.property)) {
            (Some(_), limit @ Self::Limit(_)) if !is_typical => limit,
            (Some(finding), _) => Self::Finding(finding),
            (None, _) => Self::Design(repair.clone()),
        }
    }

    /// The cause of a violation that no repair removes.
    pub(crate) fn of_fixed_variant(custom: &Custom, property: usize) -> Self {
        let subject = &custom.subject;
        let name = subject.property_name(subject.properties()[property].id);
        let base = Name::of(subject.name().split(':').next().unwrap_or_default());
        let value_of = |key: &str| if key == "bounds" { Some(base.bounds.into()) } else { custom.bound(key) };
        limits::known_limit(custom.protocol, name, &value_of).map_or(Self::Unknown, Self::Limit)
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
        let finding = || {
            let case = self.case(name.clone(), property, &custom.subject.internal()?.script(path))?;
            let repairs = Repair::all(custom);
            let mut fixes = repairs.iter().filter(|repair| repair.findings(custom.protocol).next().is_some());
            fixes.any(|fix| !self.survives(&case, [fix])).then(|| self.cause(&self.lowered(case)).finding())?
        };
        finding().map(Cause::Finding).or(limit).unwrap_or(Cause::Unknown)
    }
}

/// Ranks a property by harm, in the order of the findings and of their properties. Other properties come last.
pub(crate) fn harm_rank(protocol: &str, property: &str) -> usize {
    let findings = || FINDINGS.iter().filter(|finding| finding.notes.protocol == protocol);
    let mut ranked = findings().flat_map(|finding| finding.properties);
    ranked.position(|id| *id == property).unwrap_or(usize::MAX)
}
