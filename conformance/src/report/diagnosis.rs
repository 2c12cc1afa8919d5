//! What a run has shown of each bug and each KIP.

use fencepost_fixtures::TraceId;
use serde::Serialize;

use crate::replay::annotation::Annotations;
use crate::replay::presence::{Presence, Sign, decide};

#[derive(Debug, Default)]
pub(crate) struct Diagnosis {
    /// The bugs that the user has named.
    pub(crate) bugs: Vec<BugResult>,
    pub(crate) kips: Vec<KipResult>,
}

#[derive(Clone, Debug, Serialize)]
pub(crate) struct BugResult {
    pub(crate) name: &'static str,
    pub(crate) result: Presence,
    /// A clause that says what the result rests on, or what would decide the bug.
    pub(crate) reason: String,
    /// The traces that the result rests on.
    pub(crate) traces: Vec<TraceId>,
}

#[derive(Debug, Serialize)]
pub(crate) struct KipResult {
    pub(crate) name: &'static str,
    pub(crate) result: KipStatus,
    pub(crate) reason: String,
    pub(crate) bugs: Vec<BugResult>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum KipStatus {
    Kept,
    Broken,
    NotTested,
}

impl BugResult {
    fn sentence(&self) -> String {
        // A bug without a ticket has the name of its KIP, and "KIP-1251 is present" would say the opposite.
        let prefix = if self.name.starts_with("KIP-") { "The bug of " } else { "" };
        format!("{prefix}{} is {}: {}.", self.name, self.result, self.reason)
    }
}

impl KipResult {
    /// A result that rests on no named bug.
    pub(crate) fn new(name: &'static str, result: KipStatus, reason: impl Into<String>) -> Self {
        Self { name, result, reason: reason.into(), bugs: Vec::new() }
    }

    /// The result for a KIP that a run of `fuzz` has not decided.
    pub(crate) fn left_to_replay(name: &'static str) -> Self {
        Self::new(name, KipStatus::NotTested, format!("`replay {name}` selects the traces that test it"))
    }

    /// One present bug breaks the KIP, and it is kept only if all are absent.
    pub(crate) fn of_bugs(name: &'static str, bugs: Vec<BugResult>) -> Option<Self> {
        let worst_first = [
            (Presence::Present, KipStatus::Broken),
            (Presence::Undecided, KipStatus::NotTested),
            (Presence::Absent, KipStatus::Kept),
        ];
        let (presence, result) = worst_first.into_iter().find(|(own, _)| bugs.iter().any(|bug| bug.result == *own))?;
        let mut worst = bugs.iter().filter(|bug| bug.result == presence);
        let reason = if presence == Presence::Undecided {
            worst.next()?.reason.clone()
        } else {
            let names =
                worst.map(|bug| format!("{} is {presence}", if bug.name == name { "its bug" } else { bug.name }));
            names.collect::<Vec<_>>().join(", and ")
        };
        Some(Self { name, result, reason, bugs })
    }

    /// KIP-320 for a consumer under `serve`. One missed truncation breaks it, whatever the consumer's mistake is.
    pub(crate) fn of_plays(annotations: &Annotations) -> Self {
        let signs: Vec<_> = annotations.iter().filter_map(|(id, annotation)| Some((id, annotation.sign?))).collect();
        let missed = signs.iter().find(|(_, sign)| *sign == Sign::AsBug).map(|(id, _)| *id);
        let (presence, traces) = decide(&[signs]);
        let (result, reason) = match (missed, presence, traces.first()) {
            (Some(id), ..) => (KipStatus::Broken, format!("the consumer misses the truncation in {id}")),
            (_, Presence::Absent, Some(id)) => {
                (KipStatus::Kept, format!("the consumer notices truncations, as in {id}"))
            }
            (.., Some(id)) => (KipStatus::NotTested, format!("the consumer fails {id} in another way")),
            (.., None) => (KipStatus::NotTested, "no decided play has a truncation that needs it".to_owned()),
        };
        Self::new("KIP-320", result, reason)
    }

    pub(crate) fn sentence(&self) -> String {
        let has_failures = self.bugs.iter().any(|bug| bug.result == Presence::Undecided && !bug.traces.is_empty());
        let result = match self.result {
            KipStatus::Kept => "kept",
            KipStatus::Broken => "broken",
            KipStatus::NotTested if has_failures => "not tested conclusively",
            KipStatus::NotTested => "not tested",
        };
        format!("{} is {result}: {}.", self.name, self.reason)
    }
}

impl Diagnosis {
    pub(super) const NONE: Self = Self { bugs: Vec::new(), kips: Vec::new() };

    pub(super) fn lines(&self) -> impl Iterator<Item = String> {
        self.bugs.iter().map(BugResult::sentence).chain(self.kips.iter().map(KipResult::sentence))
    }
}
