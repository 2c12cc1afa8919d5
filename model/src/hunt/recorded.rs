//! The harms of a change that no run of a model shows, but that a cluster or Kafka's history does.

use fencepost_bugs::Bug;
use fencepost_engine::program;

use crate::question::{Accepted, Harm, OLD_BUG, Policy, Ruling, UnsafeRule};

#[derive(Clone)]
pub(super) struct RecordedHarm {
    pub(super) pair: Accepted,
    pub(super) ruling: Ruling,
    /// The name of its row.
    pub(super) name: String,
    /// The harm as a clause.
    pub(super) title: String,
    /// How the change does it, as a sentence.
    pub(super) sentence: String,
    /// What was observed, in sentences.
    pub(super) evidence: String,
    /// The command that says more.
    pub(super) command: String,
}

impl RecordedHarm {
    pub(super) fn on_cluster(loss: &UnsafeRule) -> Self {
        Self {
            pair: loss.pair.clone(),
            ruling: loss.ruling,
            name: loss.pair.harm.clone(),
            title: format!("on a cluster, {} loses a record that the baseline keeps", loss.cost.rule),
            sentence: format!("The rule {}.", loss.cost.it),
            evidence: loss.evidence().to_owned(),
            command: loss.command(),
        }
    }

    pub(super) fn in_history(bug: &Bug, policy: &Policy) -> Self {
        let pair = Accepted { harm: OLD_BUG.to_owned(), cause: bug.name.to_owned() };
        Self {
            ruling: policy.judge(Harm::Cost(&pair)),
            pair,
            name: bug.name.to_owned(),
            title: format!("the design takes the faulty step of {}", bug.name),
            sentence: format!("{}.", bug.title),
            evidence: format!("{}.", bug.impact),
            command: format!("{} findings {}", program(), bug.name),
        }
    }
}
