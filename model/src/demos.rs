//! The results that `conformance/drivers/kafka-broker/survey_demos.py` has recorded in `model/data/results/demos.json`,
//! and `conformance/drivers/kafka-releases/kips.py` in `model/data/results/releases.json`.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use fencepost_bugs::Bug;
use fencepost_bugs::KafkaRelease;
use serde::Deserialize;

/// What a finding's demo showed on one release.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Run {
    pub bug: DemoResult,
    /// Why the outcome is unknown.
    pub(crate) why: Option<String>,
    /// Whether the workaround worked, if the demo tests it.
    pub(crate) workaround: Option<bool>,
    /// Whether each condition that the demo tests prevented the bug.
    #[serde(default)]
    pub(crate) ruled_out_by: BTreeMap<String, bool>,
    /// The conditions that held while the bug appeared.
    #[serde(default)]
    pub(crate) despite: Vec<String>,
    /// The finding's symptoms that were in the demo's output or in Kafka's log.
    #[serde(default)]
    pub symptoms: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum DemoResult {
    Present,
    Absent,
    Unknown,
}

/// The runs of a finding's demo, from the oldest release to the newest.
pub fn runs(name: &str) -> impl Iterator<Item = (KafkaRelease, &'static Run)> + use<> {
    static RUNS: LazyLock<BTreeMap<String, BTreeMap<KafkaRelease, Run>>> = LazyLock::new(|| {
        serde_json::from_str(include_str!("../data/results/demos.json")).expect("the results are valid")
    });
    RUNS.get(name).into_iter().flatten().map(|(release, run)| (*release, run))
}

/// The releases that ran the counterexample or the demo of a bug in Kafka's history.
pub(crate) fn runs_of_fixed(bug: &Bug) -> Vec<(String, DemoResult)> {
    #[derive(Deserialize)]
    struct Recorded {
        runs: Vec<OnRelease>,
    }
    #[derive(Deserialize)]
    struct OnRelease {
        release: String,
        bug: DemoResult,
    }
    static RECORDED: LazyLock<BTreeMap<String, Recorded>> = LazyLock::new(|| {
        serde_json::from_str(include_str!("../data/results/releases.json")).expect("the results are valid")
    });
    let steps = RECORDED.get(bug.name).into_iter().flat_map(|recorded| &recorded.runs);
    let demos = bug.demo.iter().flat_map(|demo| runs(demo)).map(|(ran, run)| (ran.to_string(), run.bug));
    steps.map(|run| (run.release.clone(), run.bug)).chain(demos).collect()
}
