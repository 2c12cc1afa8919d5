//! Which bugs one release has, and which of them the user's settings rule out. The submodules word that for `findings`.

pub(crate) mod actions;
pub(crate) mod advice;
pub(crate) mod jira;
pub(crate) mod json;
pub(crate) mod lookup;
pub(crate) mod text;
pub(crate) mod upgrade;

use fencepost_bugs::KafkaRelease;
use fencepost_bugs::history::release_table;
use fencepost_bugs::{Bug, Status};
use fencepost_registry::terms;

use crate::bugs::claims::{checked_on, claims_of, refutes, unused_feature};
use crate::bugs::{DemoResult, Evidence, Presence, Setup, counterexample, is_modelled, runs};
use crate::embedded::MODELS;
use crate::settings::{ASSUMPTION, Check, Effect, Losses, Mode, Returns, Settings, Version, oldest_line};

/// What the user has said, apart from the release.
#[derive(Default)]
pub struct Given {
    pub settings: Settings,
    pub bounds: Vec<Bound>,
    /// True if the user gave no setting at all.
    pub is_empty: bool,
    pub release_source: ReleaseSource,
    /// What the user's versions may mean. A report on the first release of one covers its later patches too.
    pub versions: Vec<Version>,
}

/// Where the release of a report comes from.
#[derive(Default)]
pub enum ReleaseSource {
    #[default]
    Flag,
    /// A file and a line.
    File(String),
    Assumed,
}

/// The conditions that switch off a feature which has no model of its own.
const SWITCHES: [&str; 4] = [
    "group.coordinator.rebalance.protocols lacks consumer",
    "eligible.leader.replicas.version is 0",
    "follower.fetch.last.tiered.offset.enable is false",
    "group.coordinator.rebalance.protocols lacks streams",
];

/// True for a condition that switches a whole feature off.
pub(crate) fn is_switch(condition: &str) -> bool {
    SWITCHES.contains(&condition) || MODELS.iter().any(|model| model.off_if.contains(&condition))
}

/// The line with which a report qualifies all its claims that a setting rules a bug out.
fn assumption() -> String {
    format!("Each claim that a setting rules a bug out assumes that {ASSUMPTION}.\n")
}

/// A model's bound from `--set`.
pub struct Bound {
    pub(crate) protocol: &'static str,
    pub(crate) key: String,
    pub(crate) value: String,
}

/// A finding, a bug of Kafka's history or a known limit, in one release.
pub struct Entry {
    pub bug: &'static Bug,
    pub(crate) presence: Presence,
    /// The claims that were checked on this release's line.
    pub(crate) checks: Vec<Check>,
    /// The user's settings that rule it out, in words.
    pub ruled_out: Option<String>,
    pub(crate) returns: Returns,
}

/// The lists of a report.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Group {
    Findings,
    FixedLater,
    /// The bugs of Kafka's history that no release fixes.
    Unfixed,
    Limits,
}

impl Entry {
    /// True if the release has the bug, and the user may meet it.
    pub(crate) fn applies(&self) -> bool {
        self.ruled_out.is_none() && matches!(self.presence, Presence::Present(_))
    }

    pub(crate) fn is_absent(&self) -> bool {
        matches!(self.presence, Presence::Absent(..))
    }

    /// True if the user may meet the bug, should the release have it.
    pub(crate) fn is_unknown(&self) -> bool {
        self.ruled_out.is_none() && matches!(self.presence, Presence::Unknown(_))
    }

    /// True if the release may have the bug, and one of Kafka's settings rules it out.
    fn is_ruled_out_by_a_setting(&self) -> bool {
        !self.is_absent() && !Check::ruling_out(&self.checks).is_empty()
    }

    pub(crate) fn group(&self) -> Group {
        match self.bug.status {
            Status::Finding => Group::Findings,
            Status::Past if self.bug.fixed_in.is_empty() => Group::Unfixed,
            Status::Past => Group::FixedLater,
            Status::Limit => Group::Limits,
        }
    }

    /// True if `release` has the bug's fix, and a known case that the fix leaves open.
    fn is_partly_fixed_in(&self, release: KafkaRelease) -> bool {
        self.fixed().is_some_and(|bug| bug.uncovered_in(release).is_some())
    }

    pub(crate) fn finding(&self) -> Option<&'static Bug> {
        self.bug.as_finding()
    }

    pub(crate) fn fixed(&self) -> Option<&'static Bug> {
        self.bug.as_past()
    }
}

pub struct Assessment {
    pub(crate) release: KafkaRelease,
    /// The later patches that the user may run instead. A bug counts if any of these releases has it.
    later_patches: Vec<KafkaRelease>,
    /// The release from which the cluster is upgraded. Without an upgrade, it is the same.
    installed: KafkaRelease,
    /// The findings by rank, then Kafka's history and the known limits. Every assessment has the same, in the same order.
    pub entries: Vec<Entry>,
    pub(crate) losses: Losses,
}

impl Assessment {
    /// Assesses the bugs that `is_wanted` selects. `installed` is the release from which the cluster is upgraded.
    pub fn new(
        [release, installed]: [KafkaRelease; 2],
        given: &Given,
        is_wanted: &dyn Fn(&'static Bug) -> bool,
    ) -> Self {
        let is_possible = |condition: &'static str| {
            given.settings.check(condition, Effect::Permits, release).is_some_and(|check| check.is_possible())
        };
        let version = given.versions.iter().find(|version| version.first == release);
        let later_patches = version.map_or_default(|version| version.later.clone());
        let in_any_patch = |presence: &dyn Fn(KafkaRelease) -> Presence| {
            let all = std::iter::once(release).chain(later_patches.iter().copied()).map(presence);
            let rank = |presence: &Presence| match presence {
                Presence::Present(_) => 0,
                Presence::Unknown(_) => 1,
                Presence::Absent(..) => 2,
            };
            all.min_by_key(rank).expect("there is a release")
        };
        let mut entries = Vec::new();
        for bug in Bug::all().filter(|bug| bug.is_reported() && is_wanted(bug)) {
            let mut returns = Returns::default();
            let presence = match bug.status {
                Status::Finding => early_access(bug, release, &is_possible)
                    .unwrap_or_else(|| in_any_patch(&|patch| Presence::of(bug, patch))),
                Status::Past => {
                    returns = given.settings.returns(bug, release);
                    in_any_patch(&|patch| of_fixed(bug, patch, !returns.met.is_empty()))
                }
                Status::Limit => in_any_patch(&|patch| Presence::of_limit(bug, patch)),
            };
            let by_bounds = bug.status == Status::Finding && given.lacks_bounds_of(bug);
            let presence = match presence {
                Presence::Present(_) | Presence::Absent(_, Some(_))
                    if let Some(last) = release.unseen_after()
                        && returns.met.is_empty() =>
                {
                    Presence::Unknown(format!("fencepost knows no patch of its line after {last}"))
                }
                Presence::Absent(..) if is_in_early_coordinator(bug, release, &given.settings) => {
                    Presence::Unknown("you use the early access of the new group coordinator".to_owned())
                }
                Presence::Present(_)
                    if bug.needed_features().contains(&"KIP-500")
                        && given.settings.mode.lacks_kraft_controller(release) =>
                {
                    Presence::Unknown("it was shown only with the KRaft controller, and you use ZooKeeper".to_owned())
                }
                other => other,
            };
            let checks = checks(bug, release, &given.settings);
            let ruled_out = reason(&checks).or_else(|| by_bounds.then(|| "the bounds of --set".to_owned()));
            entries.push(Entry { bug, presence, checks, ruled_out, returns });
        }
        let mut losses = given.settings.losses(release, installed);
        if let Some(loss) = losses.permitted.iter_mut().find(|loss| loss.needs_elr())
            && let Some(action) = upgrade::for_elr([release, installed], &given.settings.mode, &loss.action)
        {
            loss.action = action;
        }
        Self { release, later_patches, installed, entries, losses }
    }

    /// Each bug in this release and in the other.
    pub(crate) fn beside<'a>(&'a self, other: &'a Self) -> impl Iterator<Item = (&'a Entry, &'a Entry)> {
        self.entries.iter().zip(&other.entries)
    }

    /// The bugs that the user may meet in this release, and that the other is known not to have.
    pub(crate) fn only_here<'a>(&'a self, other: &'a Self) -> impl Iterator<Item = &'a Entry> {
        self.beside(other).filter(|(here, there)| here.applies() && there.is_absent()).map(|(here, _)| here)
    }

    /// The bugs that count as fixed, although a setting that the user has not given can bring them back.
    pub(crate) fn unchecked_fixes(&self) -> impl Iterator<Item = &Entry> {
        self.entries.iter().filter(|entry| entry.is_absent() && !entry.returns.unknown.is_empty())
    }

    /// The subjects for which the models do not cover this release.
    pub(crate) fn not_modelled(&self) -> Vec<&'static str> {
        MODELS.iter().filter(|model| !is_modelled(model.name(), self.release)).map(|model| model.subject).collect()
    }

    /// Where the models are not faithful to this release: each protocol with its sentences.
    pub(crate) fn assumptions(&self) -> Vec<(&'static str, String)> {
        let modelled = MODELS.iter().filter(|model| is_modelled(model.name(), self.release));
        let all =
            modelled.map(|model| (model.name(), self.release.assumptions(model.name()).collect::<Vec<_>>().join(" ")));
        all.filter(|(_, text)| !text.is_empty()).collect()
    }

    /// The arguments of `show` for a bug that Kafka has fixed.
    pub(crate) fn counterexample(&self, bug: &'static Bug) -> String {
        let of_release = counterexample(bug, Some(self.release)).filter(|_| !bug.is_withdrawn());
        of_release
            .map_or_else(|| bug.name.replace(' ', "-"), |(name, property)| format!("{name} --violates {property}"))
    }

    /// The release to upgrade to for the fixes of these bugs.
    pub fn upgrade_for(&self, bugs: &[&'static Bug]) -> Option<KafkaRelease> {
        upgrade::target([self.release, self.installed], |one| bugs.iter().all(|bug| bug.is_fixed_in(one)))
    }

    /// The bugs whose fixes this release has, each with a case that its fix leaves open and that the user may meet.
    fn partial_fixes(&self) -> impl Iterator<Item = (&Entry, &'static str)> {
        let fixed = self.entries.iter().filter(|entry| entry.is_absent() && entry.ruled_out.is_none());
        fixed.filter_map(|entry| Some((entry, entry.fixed()?.uncovered_in(self.release)?)))
    }

    /// True if the user may meet the bug, and only a later release has its fix.
    fn awaits_fix(&self, entry: &Entry) -> bool {
        entry.applies() && !entry.bug.fixed_in.is_empty() && !entry.bug.is_fixed_in(self.release)
    }

    /// A sentence with the release to upgrade to. The first release with the bug's fix can lack other fixes.
    fn upgrade_advice(&self, entry: &Entry) -> Option<String> {
        let target = self.awaits_fix(entry).then(|| self.upgrade_for(&[entry.bug]))??;
        Some(format!("For the fix, upgrade to {target}."))
    }

    /// When Kafka fixed the bug, as seen from this release. `None` if it has not.
    pub(crate) fn fixed_in(&self, entry: &Entry) -> Option<String> {
        let bug = entry.fixed().filter(|bug| !bug.fixed_in.is_empty())?;
        Some(match &entry.returns.met[..] {
            [] => bug.fixes_after(self.release),
            conditions => format!("{}, but not if {}", bug.fixes_after(bug.since), conditions.join(" or ")),
        })
    }
}

impl Given {
    /// Returns the releases of `--release`, or else the oldest line in the files, or else the latest.
    pub(crate) fn choose_releases(&mut self, named: Vec<Version>) -> Result<Vec<KafkaRelease>, String> {
        let (versions, mut source) = match oldest_line(&self.settings.versions) {
            _ if !named.is_empty() => (named, ReleaseSource::Flag),
            Some((oldest, place)) => (vec![oldest], ReleaseSource::File(place.to_owned())),
            None => (vec![Version::exactly(KafkaRelease::latest())], ReleaseSource::Assumed),
        };
        let mut chosen: Vec<_> = versions.iter().map(|version| version.first).collect();
        self.versions = versions;
        let (last, mode) = (Mode::last_with_zookeeper(), &self.settings.mode);
        if let Some(place) = mode.zookeeper().filter(|_| !chosen.iter().copied().any(Mode::supports_zookeeper)) {
            let problem = format!("{place} points to ZooKeeper, but Kafka {} has no ZooKeeper mode", chosen[0]);
            let warning = match (&source, mode.is_proved()) {
                (ReleaseSource::Flag, true) => {
                    return Err(format!("{problem}; give the release that you run, such as --release {last}"));
                }
                // A mere sign can be a leftover, so a named release outweighs it.
                (ReleaseSource::Flag | ReleaseSource::File(_), false) => problem,
                _ => {
                    (chosen, source) = (vec![last], ReleaseSource::Assumed);
                    format!("{problem}, so this report is for {last}; see --release")
                }
            };
            self.settings.warnings.push(warning);
        }
        self.release_source = source;
        let is_chosen = |release: KafkaRelease| chosen.iter().any(|own| own.shares_branch(release));
        if let Some(mention) = self.settings.versions.iter().find(|mention| !is_chosen(mention.version.first)) {
            let (place, other) = (&mention.place, mention.version.first);
            let warning = format!("{place} names Kafka {other}, but this report is for {}; see --release", chosen[0]);
            self.settings.warnings.push(warning);
        }
        Ok(chosen)
    }

    fn lacks_bounds_of(&self, finding: &Bug) -> bool {
        let bound = |key: &str| {
            let bound = self.bounds.iter().rfind(|bound| bound.key == key && bound.protocol == finding.protocol);
            bound.map(|bound| bound.value.clone())
        };
        !terms::meet(finding.needs, &bound)
    }
}

/// Nothing was run on the early access of a feature, so its findings are unknown for a user of it.
fn early_access(finding: &Bug, release: KafkaRelease, is_used: &dyn Fn(&'static str) -> bool) -> Option<Presence> {
    let needed = release_table().features.iter().filter(|feature| finding.features.contains(&feature.id.as_str()));
    let missing: Vec<_> = needed.filter(|feature| release < feature.since).collect();
    let is_in_use = |(since, condition): &'static (KafkaRelease, String)| *since <= release && is_used(condition);
    let reason = format!("you use the early access of {}", missing.first()?.title);
    missing
        .iter()
        .all(|feature| feature.early_access.as_ref().is_some_and(is_in_use))
        .then_some(Presence::Unknown(reason))
}

/// True if the user runs the early access of KIP-848, and the bug can be in that feature's first stable release.
/// The early access also replaces the coordinator of classic groups, so no run with the old one clears it.
fn is_in_early_coordinator(bug: &'static Bug, release: KafkaRelease, settings: &Settings) -> bool {
    let feature = release_table().features.iter().find(|feature| feature.id == "KIP-848").expect("a known feature");
    let Some((first, of_client)) = &feature.early_access else { return false };
    if !(*first..feature.since).contains(&release) {
        return false;
    }
    let of_broker = settings.check("group.coordinator.rebalance.protocols lacks consumer", Effect::RulesOut, release);
    let is_used = of_broker.is_some_and(|check| check.met == Some(false))
        || settings.check(of_client, Effect::Permits, release).is_some_and(|check| check.is_possible());
    let is_in_stable = || match bug.status {
        Status::Finding => {
            matches!(bug.protocol, "fencing" | "classic")
                && !matches!(Presence::of(bug, feature.since), Presence::Absent(..))
        }
        Status::Past => bug.protocol == "fencing" && bug.affects(feature.since),
        Status::Limit => false,
    };
    is_used && is_in_stable()
}

/// The history's ranges come from Kafka's sources, so they also hold where no model covers the release.
fn of_fixed(bug: &Bug, release: KafkaRelease, returns: bool) -> Presence {
    if !(bug.affects(release) || returns) {
        let reason =
            if release < bug.since { format!("it dates from {}", bug.since) } else { "it is fixed".to_owned() };
        return Presence::Absent(reason, None);
    }
    let is_shown = bug.shown_by.is_some() && !bug.is_withdrawn() && is_modelled(bug.protocol, release);
    let read = if is_shown { Evidence::Model } else { Evidence::Sources };
    let shown = runs(bug.demo.unwrap_or_default())
        .filter(|(ran, run)| ran.shares_branch(release) && run.bug == DemoResult::Present);
    Presence::Present([read].into_iter().chain(shown.map(|(ran, _)| Evidence::Run(Setup::Cluster, ran))).collect())
}

fn checks(bug: &'static Bug, release: KafkaRelease, settings: &Settings) -> Vec<Check> {
    let check = |(condition, effect)| {
        let mut check = settings.check(condition, effect, release)?;
        let lines = checked_on(bug, condition, effect);
        check.checked_on = lines.iter().map(|line| line.minor()).collect();
        // The code of a feature that is off does not run, so one confirmation covers every release.
        let is_general = effect == Effect::RulesOut
            && is_switch(condition)
            && (!lines.is_empty() || unused_feature(bug, condition).is_some())
            && !refutes(bug, condition);
        (effect == Effect::MakesRarer || is_general || lines.iter().any(|line| line.shares_branch(release)))
            .then_some(check)
    };
    claims_of(bug).into_iter().filter_map(check).collect()
}

fn reason(checks: &[Check]) -> Option<String> {
    let ruling = Check::ruling_out(checks);
    let values = ruling.iter().flat_map(|check| check.values.clone());
    let parts: Vec<_> =
        values.chain(ruling.iter().filter_map(|check| Some(format!("unless {}", check.unless?)))).collect();
    (!parts.is_empty()).then(|| parts.join(", "))
}
