//! What a run has shown of each bug and each KIP. [`KipResult::decide`] alone decides the line of a KIP.

use fencepost_fixtures::TraceId;
use serde::Serialize;

use super::parts::FENCED_FOLLOWER;
use crate::replay::bugs::subject_of;
use crate::replay::presence::{Presence, Sign, decide};

#[derive(Debug, Default)]
pub(crate) struct Diagnosis {
    /// The bugs that the user has named.
    pub(crate) bugs: Vec<BugResult>,
    pub(crate) kips: Vec<KipResult>,
}

#[derive(Clone, Debug, Serialize, schemars::JsonSchema)]
pub(crate) struct BugResult {
    pub(crate) name: &'static str,
    pub(crate) result: Presence,
    /// A clause that says what the result rests on, or what would decide the bug.
    pub(crate) reason: String,
    /// The traces that the result rests on.
    pub(crate) traces: Vec<TraceId>,
}

#[derive(Debug, Serialize, schemars::JsonSchema)]
pub(crate) struct KipResult {
    pub(crate) name: &'static str,
    pub(crate) result: KipStatus,
    pub(crate) reason: String,
    pub(crate) bugs: Vec<BugResult>,
    /// True if one of the next two fields qualifies the result.
    #[serde(rename = "partial", skip_serializing_if = "std::ops::Not::not")]
    is_partial: bool,
    /// The parts of a kept KIP that the run has not tested.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    untested: Vec<&'static str>,
    /// True if the command runs only some of the judges that `test` runs.
    #[serde(skip)]
    lacks_judges: bool,
    /// True if the run has not had the fault that the KIP is about.
    #[serde(skip)]
    pub(super) lacks_its_fault: bool,
    #[serde(skip)]
    weight: Weight,
}

/// What one judge has seen of a KIP, and a clause that says so.
pub(crate) type Evidence = (Weight, String);

/// An earlier one outweighs all later ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Weight {
    /// The target has the harm that the KIP removes.
    Broken,
    /// A failure without a diagnosis, or a lost result, may hide that harm.
    Doubt,
    Kept,
    /// The judge did not reach what the KIP is about.
    Nothing,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, schemars::JsonSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum KipStatus {
    Kept,
    Broken,
    NotTested,
}

impl BugResult {
    pub(crate) fn sentence(&self) -> String {
        format!("{} is {}: {}.", subject_of(self.name), self.result, self.reason)
    }
}

impl KipResult {
    /// The weightiest evidence decides. Without any, the line points to the KIP's traces.
    pub(crate) fn decide(
        name: &'static str,
        evidence: impl IntoIterator<Item = Evidence>,
        bugs: Vec<BugResult>,
    ) -> Self {
        let weightiest = evidence.into_iter().min_by_key(|(weight, _)| *weight);
        let (weight, reason) =
            weightiest.unwrap_or_else(|| (Weight::Nothing, format!("`replay {name}` selects the traces that test it")));
        let result = match weight {
            Weight::Broken => KipStatus::Broken,
            Weight::Kept => KipStatus::Kept,
            Weight::Doubt | Weight::Nothing => KipStatus::NotTested,
        };
        Self {
            name,
            result,
            reason,
            bugs,
            is_partial: false,
            untested: Vec::new(),
            lacks_judges: false,
            lacks_its_fault: false,
            weight,
        }
    }

    /// If the KIP is kept, `untested` qualifies that.
    pub(super) fn without(mut self, untested: impl FnOnce() -> Vec<&'static str>) -> Self {
        if self.weight == Weight::Kept {
            self.untested = untested();
            self.is_partial |= !self.untested.is_empty();
        }
        self
    }

    /// A KIP is not kept unless the run had its fault. `missing` says why it had none.
    pub(super) fn requiring_its_fault(mut self, missing: Option<String>) -> Self {
        if matches!(self.weight, Weight::Kept | Weight::Nothing)
            && let Some(reason) = missing
        {
            self.lacks_its_fault = true;
            (self.result, self.weight, self.reason) = (KipStatus::NotTested, Weight::Nothing, reason);
        }
        self
    }

    /// Notes that the command runs only some of the judges that `test` runs.
    pub(crate) fn lack_judges(&mut self) {
        (self.is_partial, self.lacks_judges) = (true, true);
    }

    /// True if the run has not touched what the KIP is about.
    pub(crate) fn is_untouched(&self) -> bool {
        self.weight == Weight::Nothing
    }

    /// KIP-320 for a consumer under `serve`. One missed truncation breaks it, whatever the consumer's mistake is.
    pub(crate) fn of_plays(signs: Vec<(&TraceId, Sign)>) -> Self {
        let missed = signs.iter().find(|(_, sign)| *sign == Sign::AsBug).map(|(id, _)| *id);
        let (presence, traces) = decide(&[signs]);
        let evidence = match (missed, presence, traces.first()) {
            (Some(id), ..) => (Weight::Broken, format!("the consumer misses the truncation in {id}")),
            (_, Presence::Absent, Some(id)) => (Weight::Kept, format!("the consumer notices truncations, as in {id}")),
            (.., Some(id)) => (Weight::Nothing, format!("the consumer fails {id} in another way")),
            (.., None) => (Weight::Nothing, "no decided play has a truncation that needs it".to_owned()),
        };
        Self::decide("KIP-320", [evidence], Vec::new()).without(|| vec![FENCED_FOLLOWER])
    }

    pub(crate) fn sentence(&self) -> String {
        let name = self.name;
        let result = match self.weight {
            Weight::Kept => format!("The bug of {name} is {}", Presence::Absent),
            Weight::Broken => format!("The bug of {name} is {}", Presence::Present),
            Weight::Doubt => format!("{name} is not tested conclusively"),
            Weight::Nothing => format!("{name} is not tested"),
        };
        let caveat = match self.untested.split_last() {
            _ if self.weight == Weight::Kept && self.lacks_judges => {
                " This rests on part of the evidence; `test` runs every judge.".to_owned()
            }
            Some((last, [])) => format!(" This is a partial result: the run did not test {last}."),
            Some((last, others)) => {
                format!(" This is a partial result: the run did not test {} or {last}.", others.join(", "))
            }
            None => String::new(),
        };
        format!("{result}: {}.{caveat}", self.reason)
    }
}

impl Diagnosis {
    pub(crate) fn lines(&self) -> impl Iterator<Item = String> {
        self.bugs.iter().map(BugResult::sentence).chain(self.kips.iter().map(KipResult::sentence))
    }
}
