//! The report of `findings --json`. `model/findings.schema.json` is generated from these types, and the comments of their
//! fields are its descriptions.

use fencepost_bugs::history::release_table;
use fencepost_bugs::{Bug, Harm, Kind, Likelihood, Status, Takes, UpstreamChange};
use schemars::JsonSchema;
use schemars::generate::SchemaSettings;
use serde::Serialize;
use serde_json::{Map, Value, json};

use super::text::{by_feature, undecided};
use super::{Assessment, Entry, Given, Group, ReleaseSource};
use crate::bugs::runs;
use crate::settings::{Check, Loss};

/// The JSON report of `fencepost-model findings`.
#[derive(Serialize, JsonSchema)]
struct FindingsReport<'a> {
    /// The release of fencepost that wrote it.
    version: &'static str,
    exit_code: u8,
    /// One entry per release of Kafka. It is empty after an error.
    releases: Vec<Release<'a>>,
    #[serde(flatten)]
    ending: Ending<'a>,
}

#[derive(Serialize, JsonSchema)]
#[serde(untagged)]
enum Ending<'a> {
    Finished {
        /// Your settings files.
        files: Vec<SettingsFile<'a>>,
        /// The parts of those files that were not read.
        unread: &'a [String],
        /// The number of keys in them that no bug depends on.
        ignored_keys: usize,
        /// True if they describe topics.
        has_topics: bool,
        warnings: &'a [String],
        /// `--release`, `assumed`, or the file and the line that name the release.
        release_source: &'a str,
        /// The difference between two releases.
        #[serde(skip_serializing_if = "Option::is_none")]
        change: Option<Change>,
    },
    Failed {
        /// The error that has ended the run, or a note that the run has not finished.
        error: &'a str,
    },
}

#[derive(Serialize, JsonSchema)]
struct SettingsFile<'a> {
    file: &'a str,
    /// The format in which it was read.
    read_as: &'a str,
}

/// The names of the bugs in which the second release differs from the first.
#[derive(Serialize, JsonSchema)]
struct Change {
    fixed: Vec<&'static str>,
    gained: Vec<&'static str>,
    /// The bugs that one of the releases may have.
    unknown: Vec<&'static str>,
    gained_by_feature: Vec<FeatureBugs>,
}

#[derive(Serialize, JsonSchema)]
struct FeatureBugs {
    feature: String,
    names: Vec<&'static str>,
}

#[derive(Serialize, JsonSchema)]
struct Release<'a> {
    #[serde(rename = "release")]
    name: String,
    /// The other releases that your version may mean.
    later_patches: Vec<String>,
    /// The losses of acknowledged records that your settings permit.
    permitted_losses: &'a [Loss],
    /// The settings that you did not give, and that may permit other losses.
    unknown_settings: &'a [&'static str],
    /// The bugs that fencepost has found.
    findings: Vec<ListedBug<'a>>,
    /// The past bugs that a later release fixes.
    fixed_later: Vec<ListedBug<'a>>,
    /// The past bugs that no release fixes.
    unfixed: Vec<ListedBug<'a>>,
    known_limits: Vec<ListedBug<'a>>,
    /// The fixes that a setting which you did not give can switch off.
    unchecked_fixes: Vec<UncheckedFix<'a>>,
    /// The fixes that leave a case open.
    partly_fixed: Vec<PartialFix>,
    /// The findings that the release does not have.
    absent: Vec<AbsentFinding>,
    /// The subjects for which no model covers the release.
    not_modelled: Vec<&'static str>,
    /// Where the models are not faithful to the release.
    assumptions: Vec<String>,
}

#[derive(Serialize, JsonSchema)]
struct UncheckedFix<'a> {
    name: &'static str,
    /// The conditions that bring the bug back.
    returns_if: &'a [&'static str],
}

#[derive(Serialize, JsonSchema)]
struct PartialFix {
    name: &'static str,
    uncovered: &'static str,
}

#[derive(Serialize, JsonSchema)]
struct AbsentFinding {
    finding: &'static str,
    reason: String,
}

#[derive(Serialize, JsonSchema)]
struct ListedBug<'a> {
    name: &'static str,
    protocol: &'static str,
    title: &'static str,
    impact: &'static str,
    /// `loss`, `wrong data`, `duplicates`, `outage` or `minor`.
    #[schemars(with = "String")]
    harm: Harm,
    status: Applicability,
    /// `present` or `unknown`.
    presence: &'static str,
    /// The reason for `presence`, in words.
    grounds: String,
    /// What has shown the bug in this release.
    evidence: Vec<String>,
    /// Your settings that rule it out.
    ruled_out_by: Option<&'a str>,
    /// The claims about settings that were checked on this release's line.
    settings: &'a [Check],
    #[serde(flatten)]
    details: Details<'a>,
}

#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
enum Applicability {
    /// The release has the bug, and none of your settings rules it out.
    Applies,
    RuledOut,
    /// The release may have the bug.
    NoEvidence,
}

#[derive(Serialize, JsonSchema)]
#[serde(untagged)]
enum Details<'a> {
    Finding(Box<Finding<'a>>),
    Past(PastBug<'a>),
    Limit {
        advice: Option<&'static str>,
        /// The argument of `show`.
        show: &'static str,
    },
}

#[derive(Serialize, JsonSchema)]
struct PastBug<'a> {
    /// The first release with the bug.
    since: String,
    /// The first release of each line with its fix.
    fixed_in: Vec<String>,
    unconfirmed: Option<&'static str>,
    advice: Option<&'static str>,
    /// The case that its fix leaves open.
    uncovered: Option<&'static str>,
    /// The first of `return_conditions` that you meet, or else the first.
    returns_if: Option<&'static str>,
    /// The conditions that switch its fix off.
    return_conditions: Vec<&'static str>,
    /// Your values that meet them.
    returned_by: &'a [String],
    /// The arguments of `show`.
    show: String,
}

/// Most keys are those of the finding's data file, which `fixtures/bugs/findings/README.md` describes.
#[derive(Serialize, JsonSchema)]
struct Finding<'a> {
    alias: Option<&'static str>,
    /// Its page in the manual.
    page: String,
    /// True if the bug is in a client.
    in_client: bool,
    conditions: &'static str,
    cause: &'static str,
    workaround: Option<&'static str>,
    /// The releases on which a run has confirmed the workaround.
    workaround_worked_on: Vec<String>,
    /// The releases on which a run has refuted it.
    workaround_failed_on: Vec<String>,
    workaround_sets_up: &'a [&'static str],
    fix: &'static str,
    /// Why our patch is withdrawn.
    fix_warning: Option<&'static str>,
    patch_review: Option<&'static str>,
    related: &'a [&'static str],
    symptom: &'static str,
    symptoms: &'a [&'static str],
    #[schemars(with = "String")]
    kind: Kind,
    #[schemars(with = "String")]
    likelihood: Likelihood,
    #[schemars(with = "Vec<String>")]
    takes: &'a [Takes],
    root_cause: &'static str,
    same_cause_as: Option<&'static str>,
    /// What Apache knows of it.
    upstream: String,
    /// The date until which Kafka's changes were read.
    searched: &'static str,
    jira: Option<&'static str>,
    /// Kafka's pull requests about it.
    #[schemars(with = "Vec<Map<String, Value>>")]
    changes: &'a [UpstreamChange],
    fixed_in: Vec<String>,
}

/// The JSON Schema of the reports that this release writes.
#[must_use]
pub fn schema() -> Value {
    let generator = SchemaSettings::draft2020_12().for_serialize().into_generator();
    generator.into_root_schema_for::<FindingsReport<'_>>().to_value()
}

pub fn report(assessments: &[Assessment], given: &Given) -> String {
    let settings = &given.settings;
    let ending = Ending::Finished {
        files: settings.files.iter().map(|(file, read_as)| SettingsFile { file, read_as }).collect(),
        unread: &settings.unread,
        ignored_keys: settings.ignored,
        has_topics: settings.has_topics(),
        warnings: &settings.warnings,
        release_source: match &given.release_source {
            ReleaseSource::Flag => "--release",
            ReleaseSource::File(place) => place,
            ReleaseSource::Assumed => "assumed",
        },
        change: match assessments {
            [old, new] => Some(Change::between(old, new)),
            _ => None,
        },
    };
    text(0, assessments.iter().map(Release::of).collect(), ending)
}

pub(crate) fn failure(error: &str, exit_code: u8) -> String {
    text(exit_code, Vec::new(), Ending::Failed { error })
}

/// The keys are sorted, as in the other reports.
fn text(exit_code: u8, releases: Vec<Release<'_>>, ending: Ending<'_>) -> String {
    format!("{:#}\n", json!(FindingsReport { version: env!("CARGO_PKG_VERSION"), exit_code, releases, ending }))
}

fn names<'a>(entries: impl IntoIterator<Item = &'a Entry>) -> Vec<&'static str> {
    entries.into_iter().map(|entry| entry.bug.name).collect()
}

fn strings(values: &[impl ToString]) -> Vec<String> {
    values.iter().map(ToString::to_string).collect()
}

impl Change {
    fn between(old: &Assessment, new: &Assessment) -> Self {
        let groups = by_feature(new.only_here(old), old.release).into_iter();
        Self {
            fixed: names(old.only_here(new)),
            gained: names(new.only_here(old)),
            unknown: names(undecided(old, new)),
            gained_by_feature: groups.map(|(feature, all)| FeatureBugs { feature, names: names(all) }).collect(),
        }
    }
}

impl<'a> Release<'a> {
    fn of(assessment: &'a Assessment) -> Self {
        let listed = |group: Group| {
            let entries = assessment.entries.iter().filter(|one| !one.is_absent() && one.group() == group);
            entries.map(|one| ListedBug::of(one, assessment)).collect()
        };
        let absent = assessment.entries.iter().filter(|one| one.is_absent() && one.finding().is_some());
        let unchecked = assessment.unchecked_fixes();
        let partial = assessment.partial_fixes();
        Self {
            name: assessment.release.to_string(),
            later_patches: strings(&assessment.later_patches),
            permitted_losses: &assessment.losses.permitted,
            unknown_settings: &assessment.losses.unknown,
            findings: listed(Group::Findings),
            fixed_later: listed(Group::FixedLater),
            unfixed: listed(Group::Unfixed),
            known_limits: listed(Group::Limits),
            unchecked_fixes: unchecked
                .map(|one| UncheckedFix { name: one.bug.name, returns_if: &one.returns.unknown })
                .collect(),
            partly_fixed: partial.map(|(one, uncovered)| PartialFix { name: one.bug.name, uncovered }).collect(),
            absent: absent.map(|one| AbsentFinding { finding: one.bug.name, reason: one.presence.grounds() }).collect(),
            not_modelled: assessment.not_modelled(),
            assumptions: assessment.assumptions().iter().map(|(model, text)| format!("{model}: {text}")).collect(),
        }
    }
}

impl<'a> ListedBug<'a> {
    fn of(entry: &'a Entry, assessment: &Assessment) -> Self {
        let bug = entry.bug;
        Self {
            name: bug.name,
            protocol: bug.protocol,
            title: bug.title,
            impact: bug.impact,
            harm: bug.harm,
            status: match entry.ruled_out {
                Some(_) => Applicability::RuledOut,
                None if entry.applies() => Applicability::Applies,
                None => Applicability::NoEvidence,
            },
            presence: entry.presence.word(),
            grounds: entry.presence.grounds(),
            evidence: entry.presence.evidence().iter().map(|one| one.id()).collect(),
            ruled_out_by: entry.ruled_out.as_deref(),
            settings: &entry.checks,
            details: match bug.status {
                Status::Finding => Details::Finding(Box::new(Finding::of(bug))),
                Status::Past => Details::Past(PastBug::of(entry, assessment)),
                Status::Limit => Details::Limit { advice: bug.advice, show: bug.name },
            },
        }
    }
}

impl<'a> PastBug<'a> {
    fn of(entry: &'a Entry, assessment: &Assessment) -> Self {
        let bug = entry.bug;
        Self {
            since: bug.since.to_string(),
            fixed_in: strings(&bug.fixed_in),
            unconfirmed: bug.unconfirmed,
            advice: bug.advice,
            uncovered: bug.uncovered,
            returns_if: entry.returns.met.first().copied().or(bug.return_conditions().next()),
            return_conditions: bug.return_conditions().collect(),
            returned_by: &entry.returns.values,
            show: assessment.counterexample(bug),
        }
    }
}

impl<'a> Finding<'a> {
    fn of(bug: &'a Bug) -> Self {
        let workaround = |works| {
            runs(bug.name).filter(|(_, run)| run.workaround == Some(works)).map(|(ran, _)| ran.to_string()).collect()
        };
        Self {
            alias: bug.alias,
            page: bug.page(),
            in_client: bug.client,
            conditions: bug.conditions,
            cause: bug.cause,
            workaround: bug.workaround,
            workaround_worked_on: workaround(true),
            workaround_failed_on: workaround(false),
            workaround_sets_up: &bug.workaround_sets_up,
            fix: bug.fix,
            fix_warning: bug.patch_withdrawn,
            patch_review: bug.patch_review,
            related: &bug.related,
            symptom: bug.actual,
            symptoms: &bug.symptoms,
            kind: bug.kind,
            likelihood: bug.likelihood,
            takes: &bug.takes,
            root_cause: bug.root_cause,
            same_cause_as: bug.same_cause_as,
            upstream: bug.at_apache(),
            searched: &release_table().last_read.date,
            jira: bug.tickets().next(),
            changes: &bug.changes,
            fixed_in: strings(&bug.fixed_in),
        }
    }
}
