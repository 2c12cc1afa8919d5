//! Decides which harms fail a run, for `check` and for `hunt`.
//!
//! The first row that fits a harm gives its standing.
//!
//! | the harm | standing | it fails |
//! |---|---|---|
//! | violates a property that the file expects to hold | `Unmet` | always |
//! | is `accepted`, or `fails because` of the user's own change | `Expected` | only with `--fail-on any` |
//! | is added by the change | `Added` | always |
//! | is expected to fail | `Expected` | only with `--fail-on any` |
//! | is a loss that the settings permit | `Permitted` | if the question is unconditional |
//! | has no known cause | `Unexplained` | always |
//! | has a known cause | `Known` | unless the baseline has it too, or with `--fail-on any` |
//!
//! A harm that would pass, but that the change may have added, is `Undecided`.

#![expect(clippy::similar_names, reason = "a case has a cause")]

use fencepost_bugs::design::is_part_of;
use fencepost_registry::config::{Question, ResolvedConfig};
use fencepost_registry::{ModelInstance, Registry};

use super::change::is_named_by;
use super::{Accepted, Expected};
use crate::cause::{Case, Cause};
use crate::compare::{Compared, Effect};

/// The causes that fail a hunt.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum FailOn {
    /// Every violation, also of a known finding or limit
    Any,
    /// Only a harm that your change adds, or a violation that has no known cause
    New,
}

/// What the user has said about harms.
#[derive(Clone, Default)]
pub struct Policy {
    /// Without it, a known cause passes only if the baseline has the violation too.
    pub fail_on: Option<FailOn>,
    /// True if a loss fails although the settings permit it.
    pub(crate) unconditional: bool,
    /// The names of the properties that must not fail.
    pub(crate) promised: Vec<&'static str>,
    /// Those that may fail, unless the change adds that. Another test compares their causes with `fails because`.
    pub(crate) failing: Vec<&'static str>,
    /// The same for a property with one cause.
    pub(crate) expected: Vec<Accepted>,
    /// The harms that the change may add.
    pub(crate) accepted: Vec<Accepted>,
    /// The keys of the faults that need not occur, and of the changes that need not take effect.
    pub(crate) untested: Vec<String>,
}

/// Something that a design does wrong.
#[derive(Clone, Copy)]
pub(crate) enum Harm<'a> {
    Violation(Violation<'a>),
    /// The change adds it, and no violation shows it. Both names are those of a question file.
    Cost(&'a Accepted),
}

#[derive(Clone, Copy)]
pub(crate) struct Violation<'a> {
    /// The property's name.
    pub(crate) property: &'a str,
    /// `None` for a protocol that cannot name causes.
    pub(crate) cause: Option<(&'a Cause, &'a Case)>,
    /// True if no known cause explains it.
    pub(crate) is_new: bool,
    /// `None` if the design has no baseline.
    pub(crate) effect: Option<Effect>,
}

/// What a harm is to the user; see the table above.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Standing {
    Unmet,
    Added,
    Unexplained,
    Undecided,
    Known,
    Permitted,
    Expected,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ruling {
    pub standing: Standing,
    pub fails: bool,
}

impl Policy {
    pub(super) fn new(given: &Question, config: &ResolvedConfig, expected: &Expected, registry: &Registry) -> Self {
        let instance = &config.instance;
        let name = |index: usize| instance.property_name(instance.properties()[index].id);
        let mut policy = Self {
            unconditional: given.unconditional,
            accepted: expected.accepted.clone(),
            untested: expected.untested.clone(),
            ..Self::default()
        };
        for (index, verdict) in &expected.verdicts {
            let names = if verdict.is_failure() { &mut policy.failing } else { &mut policy.promised };
            names.push(name(*index));
        }
        for (index, causes) in &expected.causes {
            for cause in causes.iter().filter(|cause| is_named_by(cause, given, config, registry)) {
                policy.accepted.push(Accepted { harm: name(*index).to_owned(), cause: cause.clone() });
            }
        }
        policy
    }

    /// The policy of the user's column in a bug's table, where the previous column may violate anything.
    pub(crate) fn of_column(instance: &dyn ModelInstance) -> Self {
        let failing = instance.properties().iter().map(|property| instance.property_name(property.id)).collect();
        Self { unconditional: true, failing, ..Self::default() }
    }

    /// Adds what another file says about the same design.
    pub(crate) fn merge(&mut self, other: Self) {
        self.unconditional |= other.unconditional;
        self.expected.extend(other.expected);
        self.accepted.extend(other.accepted);
        self.untested.extend(other.untested);
    }

    /// True if the user has given up this check of the mechanism.
    pub(crate) fn accepts_any_cause(&self, property: &str) -> bool {
        self.accepted.iter().any(|pair| pair.harm == property && pair.accepts_any_cause())
    }

    pub(crate) fn needs_effect_of(&self, key: &str) -> bool {
        !self.untested.iter().any(|name| name.eq_ignore_ascii_case(key))
    }

    pub(crate) fn judge(&self, harm: Harm<'_>) -> Ruling {
        let violation = match harm {
            Harm::Violation(violation) => violation,
            Harm::Cost(pair) if self.accepted.contains(pair) || self.accepts_any_cause(&pair.harm) => {
                return Ruling { standing: Standing::Expected, fails: false };
            }
            Harm::Cost(_) => return Ruling { standing: Standing::Added, fails: true },
        };
        let standing = self.standing(violation);
        let fails_on_any = self.fail_on == Some(FailOn::Any);
        let fails = match standing {
            Standing::Unmet | Standing::Added | Standing::Unexplained => true,
            Standing::Permitted => self.unconditional,
            Standing::Expected => fails_on_any && !violation.is_permitted(),
            Standing::Undecided => fails_on_any || self.fail_on.is_none() && !self.expects(violation),
            Standing::Known => fails_on_any || self.fail_on.is_none() && violation.effect.is_none(),
        };
        Ruling { standing, fails }
    }

    fn standing(&self, violation: Violation<'_>) -> Standing {
        if self.promised.contains(&violation.property) {
            return Standing::Unmet;
        }
        if violation.is_among(&self.accepted) || self.accepts_any_cause(violation.property) {
            return Standing::Expected;
        }
        let is_expected = self.expects(violation);
        let is_added = violation.effect == Some(Effect::Added);
        if violation.is_permitted() {
            return if is_expected && !is_added { Standing::Expected } else { Standing::Permitted };
        }
        if is_added {
            return Standing::Added;
        }
        if violation.is_new && !is_expected {
            return Standing::Unexplained;
        }
        if violation.effect == Some(Effect::Undecided) {
            return Standing::Undecided;
        }
        if is_expected { Standing::Expected } else { Standing::Known }
    }

    fn expects(&self, violation: Violation<'_>) -> bool {
        self.failing.contains(&violation.property) || violation.is_among(&self.expected)
    }
}

impl<'a> Violation<'a> {
    pub(crate) fn of(cause: &'a Cause, case: &'a Case, compared: Option<&Compared>) -> Self {
        let mut effect = compared.map(|compared| compared.effect);
        // Settings that permit a loss do not add it. Only a rule can, which the baseline lacks under those settings.
        if cause.permitted().is_some() && compared.is_some_and(|compared| compared.has_other_bounds(case)) {
            effect = Some(Effect::Unchanged);
        }
        Self { property: case.property_name(), cause: Some((cause, case)), is_new: cause.is_new(), effect }
    }

    fn is_permitted(self) -> bool {
        self.cause.is_some_and(|(cause, _)| cause.permitted().is_some())
    }

    fn is_among(self, pairs: &[Accepted]) -> bool {
        let Some((cause, case)) = self.cause else { return false };
        let of_harm = pairs.iter().filter(|pair| pair.harm == self.property);
        let names: Vec<_> = of_harm.map(|pair| pair.cause.clone()).collect();
        is_among(&names, cause, case)
    }
}

/// True if `names` has the cause, or the finding that it stands for.
pub(crate) fn is_among(names: &[String], cause: &Cause, case: &Case) -> bool {
    let own = cause.name(case.property_name());
    let finding = cause.reported_finding().map(|finding| finding.name);
    // A released rule still names the causes that its parts now have.
    let is_whole = |expected: &str| {
        own.strip_prefix("rule-")
            .zip(expected.strip_prefix("rule-"))
            .is_some_and(|(part, whole)| is_part_of(part, whole))
    };
    names.iter().any(|expected| {
        *expected == own || is_whole(expected) || finding == Some(expected) || cause.brings_back(expected, case)
    })
}
