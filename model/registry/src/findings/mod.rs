//! The bugs that fencepost has found in released Kafka. Each has a data file in `fixtures/bugs/findings`, which `build.rs`
//! embeds. The README there describes the keys.

mod classes;
pub mod terms;

use std::sync::LazyLock;

use fencepost_fixtures::variants::design::Fix;
use fencepost_fixtures::variants::{Harm, KafkaRelease};
use serde::Serialize;

pub use self::classes::{Kind, Likelihood, Takes};

/// The findings for which the model has a counterexample, most harmful first.
#[allow(clippy::needless_update, reason = "a file may have every key")]
pub static FINDINGS: &[Finding] = include!(concat!(env!("OUT_DIR"), "/modelled.rs"));

/// The findings that no model shows.
static UNMODELLED: &[Finding] = include!(concat!(env!("OUT_DIR"), "/unmodelled.rs"));

/// A bug in released Kafka, with what an operator or a Kafka committer needs to know about it.
#[derive(Debug, Serialize)]
pub struct Finding {
    /// The name of its page, such as `lost-ack`.
    pub name: &'static str,
    /// The bug's short id in the protocol pages under `docs/`, if it has one.
    pub alias: Option<&'static str>,
    /// The bug in one line.
    pub title: &'static str,
    /// The consequence for users.
    pub impact: &'static str,
    /// The configuration that shows it best.
    pub configuration: &'static str,
    /// A smaller configuration that reaches the bug, but stops before its worst harm.
    smaller_configuration: Option<&'static str>,
    /// The ids of the properties that the bug violates in `configuration`. The first describes the harm to users.
    pub properties: &'static [&'static str],
    /// The shortest path to a violation of the first property.
    pub path: &'static str,
    /// Orders the findings by harm. Lower is worse.
    pub rank: u16,
    pub protocol: &'static str,
    /// The name of a page that it shares with other findings.
    page: Option<&'static str>,
    /// The events that a path must have before it is attributed to this finding.
    pub trigger: &'static [&'static str],
    /// The one rule that fixes the bug, and its fixed value.
    pub rule: Option<(&'static str, &'static str)>,
    /// Vocabulary on bounds and Kafka settings, without which the bug cannot happen. `model/data/causes/README.md` has the syntax.
    pub needs: &'static str,
    pub conditions: &'static str,
    pub cause: &'static str,
    pub workaround: Option<&'static str>,
    pub fix: &'static str,
    /// Related Jira issues. None of them reports the bug.
    pub related: &'static [&'static str],
    /// The releases whose classes showed the bug.
    pub classes: &'static [&'static str],
    /// The releases whose running brokers showed the bug.
    pub cluster: &'static [&'static str],
    /// The releases in which one running broker showed the bug, beside a scripted controller and scripted peers.
    pub scripted: &'static [&'static str],
    /// The argument of `conformance/drivers/kafka-broker/demo`, if a script shows the bug on running brokers.
    pub demo: Option<&'static str>,
    /// The ids of the features in Kafka's history that the bug needs.
    pub features: &'static [&'static str],
    /// The first release that has the bug, if it came later than those features.
    pub since: Option<&'static str>,
    /// The Jira issue that reports it.
    pub jira: Option<&'static str>,
    /// The first release of each branch in which Kafka has fixed it.
    pub fixed_in: &'static [&'static str],
    /// True if the bug is in the Java client, so that the client's release matters instead of the broker's.
    pub client: bool,
    /// The settings that each prevent the bug.
    pub ruled_out_by: &'static [&'static str],
    /// The settings that each make the bug rarer or milder.
    pub rarer_with: &'static [&'static str],
    /// The safe values that people expect to prevent the bug, but that do not.
    pub despite: &'static [&'static str],
    /// The name of our fix in `conformance/evidence/patches`.
    pub patch: Option<&'static str>,
    /// The other fixes without which ours does harm.
    pub patch_needs: &'static [&'static str],
    /// What Apache Kafka needs before it can merge our fix, such as a KIP.
    pub patch_upstream: Option<&'static str>,
    /// The patch's known costs, and what it was compared on.
    pub patch_review: Option<&'static str>,
    /// Why we have withdrawn our fix.
    pub patch_withdrawn: Option<&'static str>,
    /// The Gradle command that runs the fix's unit tests in a checkout of Kafka.
    pub patch_test: Option<&'static str>,
    /// The rule that does exactly what the patch does, if `rule` does not.
    pub patch_rule: Option<(&'static str, &'static str)>,
    /// What a user sees: an exception, a log line, a metric or an observation.
    pub symptoms: &'static [&'static str],
    /// The findings or fixed bugs that the workaround can lead to.
    pub workaround_sets_up: &'static [&'static str],
    /// What an operator should avoid during an outage.
    pub in_outage: Option<&'static str>,
    /// What an operator or an application should always do.
    pub at_any_time: Option<&'static str>,
    // The README of the data files describes the keys of the catalogue and of a report.
    pub kind: Kind,
    pub harm: Harm,
    pub likelihood: Likelihood,
    pub takes: &'static [Takes],
    pub root_cause: &'static str,
    pub same_cause_as: Option<&'static str>,
    pub upstream: &'static str,
    pub searched: &'static str,
    pub component: &'static str,
    pub steps: &'static [&'static str],
    pub expected: &'static str,
    pub actual: &'static str,
    pub analysis: &'static [&'static str],
    pub introduced_by: Option<&'static str>,
    pub arranges: Option<&'static str>,
    pub private: bool,
    pub filed_with: Option<&'static str>,
    pub early_expiry: bool,
    /// What Kafka does wrong, in one sentence that holds for every path to the bug.
    pub mistake: Option<&'static str>,
    /// The event of the step at which Kafka errs, if the fix takes effect at another step.
    pub mistake_event: Option<&'static str>,
    /// A configuration and a path that tell the story of the title and the demo, if the shortest path does not.
    pub story: &'static [&'static str],
    // Only the scripts in `conformance/drivers` read the remaining keys.
    reproduce: &'static [&'static [&'static str]],
    patch_variant: Option<&'static str>,
    patch_protocol: Option<&'static str>,
}

/// The values of the keys that a file leaves out.
const EMPTY: Finding = Finding {
    name: "",
    alias: None,
    title: "",
    impact: "",
    configuration: "",
    smaller_configuration: None,
    properties: &[],
    path: "",
    rank: 0,
    protocol: "",
    page: None,
    trigger: &[],
    rule: None,
    needs: "",
    conditions: "",
    cause: "",
    workaround: None,
    fix: "",
    related: &[],
    classes: &[],
    cluster: &[],
    scripted: &[],
    demo: None,
    features: &[],
    since: None,
    jira: None,
    fixed_in: &[],
    client: false,
    ruled_out_by: &[],
    rarer_with: &[],
    despite: &[],
    patch_needs: &[],
    patch_upstream: None,
    patch_review: None,
    patch_withdrawn: None,
    patch_test: None,
    patch_rule: None,
    symptoms: &[],
    workaround_sets_up: &[],
    in_outage: None,
    at_any_time: None,
    kind: Kind::Bug,
    harm: Harm::Minor,
    likelihood: Likelihood::Rare,
    takes: &[],
    root_cause: "",
    same_cause_as: None,
    upstream: "",
    searched: "",
    component: "",
    steps: &[],
    expected: "",
    actual: "",
    analysis: &[],
    introduced_by: None,
    arranges: None,
    private: false,
    filed_with: None,
    early_expiry: false,
    mistake: None,
    mistake_event: None,
    story: &[],
    reproduce: &[],
    patch: None,
    patch_variant: None,
    patch_protocol: None,
};

impl Finding {
    /// Looks a finding up by its name, short id or Jira id, in any letter case.
    #[must_use]
    pub fn named(name: &str) -> Option<&'static Self> {
        FINDINGS.iter().find(|finding| {
            finding
                .alias
                .into_iter()
                .chain(finding.jira)
                .chain([finding.name])
                .any(|known| known.eq_ignore_ascii_case(name))
        })
    }

    /// All findings, ranked by harm and likelihood together. Those with one root cause follow each other. Unlike
    /// [`FINDINGS`], they include those that no model shows.
    pub fn all() -> impl Iterator<Item = &'static Self> {
        static RANKED: LazyLock<Vec<&Finding>> = LazyLock::new(|| {
            let mut all: Vec<_> = FINDINGS.iter().chain(UNMODELLED).collect();
            all.sort_by_cached_key(|finding| {
                let lead = finding.lead();
                (lead.priority(), lead.rank, lead.name, finding.name != lead.name, finding.rank)
            });
            all
        });
        RANKED.iter().copied()
    }

    /// The finding under which all with this root cause are listed.
    #[must_use]
    pub fn lead(&self) -> &'static Self {
        let name = self.same_cause_as.unwrap_or(self.name);
        FINDINGS.iter().chain(UNMODELLED).find(|other| other.name == name).expect("`same_cause_as` names a finding")
    }

    /// Lower comes first.
    fn priority(&self) -> u8 {
        let harm = match self.harm {
            // Records that would soon have expired count less than any recent ones.
            Harm::Loss if self.early_expiry => 3,
            Harm::Loss => 0,
            Harm::WrongData => 1,
            Harm::Duplicates | Harm::Outage => 2,
            Harm::Minor => 4,
        };
        let rarity = match self.likelihood {
            Likelihood::Common => 0,
            Likelihood::Occasional => 1,
            Likelihood::Rare => 2,
            Likelihood::VeryRare => 3,
        };
        harm + rarity + if self.kind == Kind::Bug { 0 } else { 3 }
    }

    /// True for the findings that every count of bugs includes: one per root cause, unless Kafka intends the behaviour.
    #[must_use]
    pub fn counts_as_bug(&self) -> bool {
        self.kind == Kind::Bug && self.same_cause_as.is_none()
    }

    /// Its position in [`Self::all`].
    #[must_use]
    pub fn rank(&self) -> usize {
        Self::all().take_while(|other| other.name != self.name).count()
    }

    /// True if the release has the code that the bug is in. That alone is no evidence of the bug.
    #[must_use]
    pub fn can_be_in(&self, release: KafkaRelease) -> bool {
        let Fix { since, fixed, .. } = self.fix();
        since <= Some(release) && !release.has_fix(&fixed)
    }

    /// The first fixed release of each branch, in ascending order.
    #[must_use]
    pub fn fixed_in(&self) -> Vec<KafkaRelease> {
        let named = |name: &&str| {
            KafkaRelease::named(name)
                .unwrap_or_else(|| panic!("{}: add {name} to `surveyed` in history.yaml", self.name))
        };
        self.fixed_in.iter().map(named).collect()
    }

    /// Its short id, its Jira id, and the names of its demo and its patch.
    pub fn other_names(&self) -> impl Iterator<Item = &'static str> {
        [self.alias, self.jira, self.demo, self.patch].into_iter().flatten()
    }

    pub(crate) fn fix(&self) -> Fix {
        Fix {
            name: self.name,
            aliases: self.other_names().collect(),
            model: self.protocol,
            rules: Vec::from_iter(self.rule),
            since: KafkaRelease::first_with(self.features, self.since),
            fixed: self.fixed_in(),
            bug: None,
        }
    }

    #[must_use]
    pub fn shows_in(&self, model: &str, configuration: &str) -> bool {
        self.protocol == model && [Some(self.configuration), self.smaller_configuration].contains(&Some(configuration))
    }

    /// The configuration and the path that `show` and the finding's counterexample page tell.
    #[must_use]
    pub fn story(&self) -> (&'static str, &'static str) {
        if let [configuration, path] = self.story { (configuration, path) } else { (self.configuration, self.path) }
    }

    /// Its page, relative to the repository's root.
    #[must_use]
    pub fn page(&self) -> String {
        format!("docs/findings/{}", self.page_file())
    }

    /// Its page, relative to `docs/findings`.
    #[must_use]
    pub fn page_file(&self) -> String {
        format!("{}.md", self.page.unwrap_or(self.name))
    }
}
