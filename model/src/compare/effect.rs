//! The result of comparing one violation.

use fencepost_engine::comparison::{Harm, Harmful};
use fencepost_registry::config::ComparedConfig;

use super::{Doubt, Sides};
use crate::cause::{Case, Repair};

/// What the user's change does to a violation.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize, schemars::JsonSchema, strum::Display,
)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub enum Effect {
    Fixed,
    Added,
    Unchanged,
    Undecided,
}

/// What the experiments have shown about a violation on the other side.
#[derive(Clone)]
pub enum Presence {
    /// The same steps or events violate the property there, or other steps with the same cause in the same bounds.
    Same(Case),
    /// Other bounds have the cause there. That leaves a violation of the design unchanged only if its settings alone
    /// bring it about, because a setting is a bound.
    Elsewhere(Case),
    /// A whole search of the same bounds lacks the cause, and so does one with each of these raised budgets.
    Absent {
        raised: Vec<String>,
    },
    /// A comparison of equal events has shown that the baseline avoids this harm, which `witness` shows.
    Avoided {
        harmful: Harmful,
        witness: Case,
    },
    /// The steps are harmless in the baseline, which has the cause nowhere, but the search of their bounds did not finish.
    NotFound(Doubt),
    Undecided(Doubt),
}

/// An entry's comparison with the other side.
#[derive(Clone)]
pub struct Compared {
    pub effect: Effect,
    pub presence: Presence,
    /// The fixes of other bugs that both sides had in the experiments, because those bugs fail the same steps.
    pub shared_fixes: Vec<Repair>,
    /// The other side within the entry's bounds, unless its settings rule those out.
    pub other: Option<ComparedConfig>,
    /// For a fixed or added violation, the step at which the two runs part, and how they differ there.
    pub parting: Option<(usize, String)>,
}

impl Compared {
    /// `case` is a violation of one side. If the other side lacks it, the change has the effect `if_absent`.
    pub(super) fn new(case: &Case, presence: Presence, if_absent: Effect, other: Option<ComparedConfig>) -> Self {
        let effect = match presence {
            Presence::Same(_) | Presence::Elsewhere(_) => Effect::Unchanged,
            // A counterexample is enough to blame a change, but only whole searches can credit it.
            Presence::Absent { .. } | Presence::Avoided { .. } | Presence::NotFound(_) => if_absent,
            Presence::Undecided(_) => Effect::Undecided,
        };
        let lead = if if_absent == Effect::Added { "Without the change" } else { "With the change" };
        let parting = other.as_ref().filter(|_| effect == if_absent).and_then(|other| {
            let instance = &case.config.instance;
            let (own, other) = (instance.timeline(&case.path)?, other.instance.repeated(&instance.script(&case.path)));
            let step = own.fork(&other, case.property_id())?;
            Some((step, own.contrast(&other, lead, step).unwrap_or_default()))
        });
        Self { effect, presence, shared_fixes: Vec::new(), other, parting }
    }

    /// The comparison of a harm that the baseline is known to avoid.
    pub(crate) fn avoided(harmful: &Harmful, witness: &Case, sides: &Sides) -> Self {
        let presence = Presence::Avoided { harmful: harmful.clone(), witness: witness.clone() };
        Self::new(witness, presence, Effect::Added, Some(sides.baseline.clone()))
    }

    /// True if the other side was not tried within the very bounds of `case`, because it lacks the user's settings.
    pub(crate) fn has_other_bounds(&self, case: &Case) -> bool {
        let differs = |other: &ComparedConfig| {
            case.config.bounds.iter().any(|key| other.bound(&key.name).as_ref() != Some(&key.value))
        };
        self.other.as_ref().is_none_or(differs)
    }

    /// True if the change removes this harm of a bug, but not the bug.
    pub(crate) fn is_partial(&self) -> bool {
        matches!(self.presence, Presence::Undecided(Doubt::FaultyStep))
    }

    pub(crate) fn needs_effort(&self) -> bool {
        matches!(&self.presence, Presence::NotFound(doubt) | Presence::Undecided(doubt) if doubt.needs_effort())
    }

    /// True if the design loses a record that the baseline keeps after the same events.
    pub(crate) fn loses(&self) -> bool {
        matches!(&self.presence, Presence::Avoided { harmful, .. } if harmful.harm == Harm::Loses)
    }
}
