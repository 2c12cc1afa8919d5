//! Chooses the judges from what the target declares, and says what that leaves untested.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_bugs::Bug;
use fencepost_fixtures::reader::Reader;
use fencepost_fixtures::replication::Setup;
use fencepost_fixtures::trace::{Body, Trace};
use fencepost_fixtures::{Document, Protocol};

use super::Request;
use crate::assessment::promises::{BugTest, Judged, PromiseResult};
use crate::fuzz::Workload;
use crate::judges::Mode;
use crate::protocols::with_trace;
use crate::replay::bugs::{fixes, records_a_bug};
use crate::replay::built_in::built_in;
use crate::replay::compatibility::Release;
use crate::replay::design::{Choice, TargetDesign};
use crate::replay::document::replay_document;
use crate::replay::plan::judged_by_promises;
use crate::replay::result::TraceResult;
use crate::subjects::{Instance, Subject};
use crate::targets::{Abilities, CommitRule, Fault, Feature, Hello, Kind, Settings};

const TRUNCATION: &str = include_str!("truncation.yaml");
/// The folder of the traces that judge only a follower's log.
const CONVERGENCE: &str = "replication/convergence/";
/// The traces of fencing that need neither KIP-848 nor Kafka's assignor, so that they judge any broker.
const CLASSIC_COMMITS: &str = "fencing/classic-group/commit/";
/// The optional features that the histories use, and what stays untested without each.
const OPTIONAL: [(Protocol, Feature, &str); 7] = [
    (Protocol::Fencing, Feature::Timers, "Expired sessions"),
    (Protocol::Fencing, Feature::Transactions, "Transactional commits"),
    (Protocol::Fencing, Feature::LeaderEpochs, "The leader epochs of committed offsets"),
    (Protocol::Compaction, Feature::Transactions, "Transactions in the log"),
    (Protocol::Compaction, Feature::Restart, "Restarts of the log"),
    (Protocol::Replication, Feature::Restart, "Restarts of a replica"),
    (Protocol::Replication, Feature::PowerLoss, "A replica that loses its unflushed records"),
];

pub(super) struct Plan<'a> {
    request: &'a Request<'a>,
    subject: &'a dyn Subject,
    pub(super) abilities: Abilities,
    /// The target's description. Without `--compatible-with`, every log counts as having its own cleaner.
    pub(super) hello: Hello,
    /// The description as the target has given it.
    pub(super) declared: Hello,
    /// False if the run tests only what the user has named.
    pub(super) is_whole: bool,
    /// The protocols that the target has, and that a whole run tests.
    pub(super) protocols: Vec<Protocol>,
    /// True if the log can be truncated, whether or not the driver declares that.
    pub(super) truncates: bool,
    /// The selected protocols of which the subject can play no history, each with the reason.
    without_histories: BTreeMap<Protocol, String>,
}

impl<'a> Plan<'a> {
    pub(super) fn new(request: &'a Request<'a>, subject: &'a dyn Subject, is_whole: bool) -> Result<Self, Fault> {
        let Instance { mut target, hello: declared } = subject.start()?;
        let abilities = subject.abilities();
        let hello = judged_by_promises(&declared, abilities, request.release);
        let is_selected = |it: &Protocol| request.protocols.is_empty() || request.protocols.contains(it);
        let protocols: Vec<_> = hello.protocols.iter().copied().filter(|it| is_selected(it) && is_whole).collect();
        let selected = Protocol::ALL.into_iter().filter(is_selected);
        let without_histories = selected.filter_map(|it| Some((it, subject.lacks_histories(it)?))).collect();
        let truncates = hello.features.contains(&Feature::Followers);
        let mut plan =
            Self { request, subject, abilities, hello, declared, is_whole, protocols, truncates, without_histories };

        // A log that has not declared `truncate` may crash in it, which costs nothing.
        let has_log = plan.hello.protocols.contains(&Protocol::Compaction) && is_selected(&Protocol::Compaction);
        if !truncates && plan.hello.has_own_cleaner() && has_log {
            let probe = Reader::new().stream("probe", TRUNCATION.as_bytes()).next();
            let probe = probe.expect("the file has a trace").expect("the trace is valid").document;
            let played =
                replay_document(&probe, &plan.hello.with(Feature::Followers), target.as_mut(), Settings::default());
            plan.truncates = played.verdict.is_pass();
        }
        let _ = target.bye();
        Ok(plan)
    }

    fn release(&self) -> Option<Release> {
        self.request.release
    }

    /// The design whose bugs are excused, or the reason why the release lacks the workload.
    pub(super) fn design(&self, workload: Workload) -> Result<TargetDesign, String> {
        workload.design(&self.release().map_or("fixed".to_owned(), |release| release.0.to_string()))
    }

    /// The design whose rules give the responses of the random sequences, and that a target with variants runs in them.
    pub(super) fn release_of_sequences(&self) -> String {
        self.release().map_or("fixed".to_owned(), |release| release.0.to_string())
    }

    pub(super) fn design_of_sequences(&self, protocol: Protocol) -> Result<TargetDesign, String> {
        Choice::new(Some(&self.release_of_sequences()), &[]).design(protocol)
    }

    pub(super) fn allows(&self, promise: &str) -> bool {
        self.request.allowed.iter().any(|name| name == promise)
    }

    /// True if the run has this judge's random histories.
    pub(super) fn plays(&self, mode: &Mode) -> bool {
        self.protocols.contains(&mode.protocol()) && self.fits(mode)
    }

    /// True if the target has what this judge needs.
    pub(super) fn fits(&self, mode: &Mode) -> bool {
        self.hello.protocols.contains(&mode.protocol())
            && self.hello.kinds.contains(&Kind::Wire)
            && mode.features.iter().all(|feature| self.hello.features.contains(feature))
            && !self.without_histories.contains_key(&mode.protocol())
            && self.design(mode.workload).is_ok()
            && (mode.workload != Workload::Compaction || self.hello.has_own_cleaner())
    }

    /// The workloads that get random sequences with the reference's responses.
    pub(super) fn sequences(&self) -> impl Iterator<Item = Workload> {
        Workload::ALL.into_iter().filter(|workload| {
            let is_by_contract = *workload == Workload::Compaction && self.hello.has_own_cleaner();
            self.abilities.is_driven
                && self.protocols.contains(&workload.protocol())
                && self.hello.kinds.contains(&Kind::Wire)
                && !is_by_contract
                && self.release().is_some()
                && workload.has_its_features_in(&self.hello)
                && self.design(*workload).is_ok()
        })
    }

    /// The built-in traces of a whole run.
    pub(super) fn traces(&self) -> Vec<Document> {
        let is_selected = |id: &str| self.protocols.iter().any(|protocol| id.starts_with(protocol.name()));
        let has_all = self.release().is_some() || self.hello.kinds.contains(&Kind::Function);
        built_in(|id| is_selected(id) && (has_all || self.judges_outcome(id)))
            .map(|fixture| fixture.document)
            .filter(|it| self.suits(it))
            .collect()
    }

    /// True if the trace asks only for what every implementation owes its clients.
    fn judges_outcome(&self, id: &str) -> bool {
        if !self.abilities.is_driven {
            !id.starts_with("fencing/") || id.starts_with(CLASSIC_COMMITS)
        } else if id.starts_with(CONVERGENCE) {
            self.hello.features.contains(&Feature::Convergence)
        } else {
            id.starts_with("compaction/") && self.hello.kinds.contains(&Kind::Wire)
        }
    }

    /// True if this built-in trace judges the target fairly, and its greeting does not rule it out.
    pub(super) fn suits(&self, trace: &Document) -> bool {
        let (id, is_exact) = (trace.header().id.as_str(), self.release().is_some());
        let folder = id.strip_prefix(CONVERGENCE).and_then(|rest| rest.split('/').next());
        let is_ruled_out = (folder == Some("minority") && self.hello.commit_rule == CommitRule::Majority)
            || (folder == Some("unclean") && self.hello.commit_rule != CommitRule::Isr)
            || (folder.is_some() && self.hello.replicas < 3 && has_third_replica(trace));
        let suits = match with_trace!(trace, |it| matches!(it.body, Body::Function(_))) {
            _ if !self.subject.can_play(trace) => false,
            _ if is_exact => true,
            _ if !self.abilities.is_driven => self.judges_outcome(id),
            // A driver that has functions claims Kafka's own decisions.
            true => self.hello.kinds.contains(&Kind::Function) && !records_a_bug(trace),
            false => self.judges_outcome(id) && !records_a_bug(trace),
        };
        suits && !is_ruled_out
    }

    /// The protocols that need evidence although the user has not named them. Every broker has a group coordinator.
    pub(super) fn claimed(&self) -> BTreeSet<Protocol> {
        let has_release = |it: &Protocol| self.release().is_none_or(|release| release.variant(*it).is_some());
        self.protocols
            .iter()
            .copied()
            .filter(|it| (self.abilities.is_driven || *it == Protocol::Fencing) && has_release(it))
            .collect()
    }

    /// The protocols that need evidence although no judge fits them, each with the advice.
    pub(super) fn unfit(&self, traces: &[Document]) -> Vec<(Protocol, String)> {
        let is_judged = |protocol: &Protocol| {
            traces.iter().any(|trace| trace.header().protocol == *protocol)
                || Mode::all().iter().any(|mode| mode.protocol() == *protocol && self.plays(mode))
        };
        let advise = |protocol: Protocol| {
            let why = if !self.hello.protocols.contains(&protocol) {
                "the target does not have it. Remove it from --protocol".to_owned()
            } else if self.release().is_some() {
                format!("no trace applies to {}", self.hello.title())
            } else {
                format!(
                    "only Kafka's exact responses can judge it on this target. Add --compatible-with {}",
                    Release::baseline()
                )
            };
            (protocol, format!("{protocol} was not tested, because {why}."))
        };
        let required: BTreeSet<_> = self.claimed().into_iter().chain(self.request.protocols.iter().copied()).collect();
        required.into_iter().filter(|protocol| !is_judged(protocol)).map(advise).collect()
    }

    /// One sentence for each thing that the run does not test, with the way to test it. `built_in` has the results of
    /// [`Self::traces`].
    pub(super) fn left_out(&self, built_in: &[TraceResult], judged: &[Judged]) -> Vec<String> {
        if !self.is_whole {
            return vec![
                "Everything that you did not name. Run `test` without a name and without --saved-only.".to_owned(),
            ];
        }
        let mut all = Vec::new();
        if self.release().is_none() {
            let groups = match self.abilities.is_driven {
                _ if !self.protocols.contains(&Protocol::Fencing) => "",
                false => ", and the rebalances and transactions of classic groups",
                true => ", static members and classic groups",
            };
            let advice = format!("If yours must be like Kafka, add --compatible-with {}", Release::baseline());
            all.push(format!("Kafka's exact responses{groups}. {advice}."));
        } else if built_in
            .iter()
            .all(|one| one.id.as_str().starts_with(CONVERGENCE) || !(one.verdict().was_compared() || one.is_broken()))
        {
            all.push(
                "Kafka's exact responses, because the target could run no trace of them. --verbose says why."
                    .to_owned(),
            );
        }
        let promises = judged.iter().filter(|it| it.file.is_none() && !it.has_failure()).flat_map(|it| &it.promises);
        for it in promises.filter(|it| it.promise.is_optional && it.tested + it.broken == 0) {
            all.push(format!("The optional promise {}. It needs {}.", it.promise.name, it.promise.needs));
        }
        if !self.abilities.is_driven {
            all.extend(
                self.without_histories
                    .get(&Protocol::Fencing)
                    .map(|why| format!("The promises of a group coordinator, because {why}.")),
            );
            all.push(
                "Followers, crashes and a coordinator's fail-over. Write a driver (docs/reference/driver-protocol.md)."
                    .to_owned(),
            );
            return all;
        }
        let has_wire = |protocol| self.protocols.contains(&protocol) && self.hello.kinds.contains(&Kind::Wire);
        for (protocol, feature, what) in OPTIONAL {
            if has_wire(protocol) && !self.hello.features.contains(&feature) {
                all.push(format!("{what}. Declare the feature `{feature}`."));
            }
        }
        if has_wire(Protocol::Compaction) && !self.truncates {
            all.push(
                "Truncations of a cleaned log. Implement `truncate`, and declare the feature `followers`.".to_owned(),
            );
        }
        for mode in Mode::all().iter().filter(|mode| self.protocols.contains(&mode.protocol()) && !self.plays(mode)) {
            if mode.workload == Workload::Compaction {
                continue;
            }
            let lacking = mode.features.iter().filter(|feature| !self.hello.features.contains(feature));
            let wire = (!self.hello.kinds.contains(&Kind::Wire)).then(|| "the kind `wire`".to_owned());
            let needs: Vec<_> =
                wire.into_iter().chain(lacking.map(|feature| format!("the feature `{feature}`"))).collect();
            let advice = match self.design(mode.workload) {
                Ok(_) => format!(". They need {}", needs.join(", and ")),
                Err(why) => format!(", because {why}"),
            };
            all.push(format!("The promises of {}{advice}.", mode.subject));
        }
        all
    }

    /// Names the release that the run is compared with. Without one, it says which failures the newest has too.
    pub(super) fn notes(&self, judged: &[Judged]) -> Vec<String> {
        if let Some(release) = self.release() {
            return [format!("Compared with {release}.")].into_iter().chain(release.untried()).collect();
        }
        let kafka = Release::baseline();
        let bugs_of = |mode: &Mode| kafka.design(mode.protocol()).map(|design| (mode.bugs)(&design));
        let kafkas_bugs: BTreeSet<_> = Mode::all().iter().filter_map(bugs_of).flatten().collect();
        let is_kafkas_bug = |result: &&PromiseResult| {
            result.failure().and_then(|breach| breach.bug).is_some_and(|bug| kafkas_bugs.contains(bug))
        };
        let advise = |result: &PromiseResult| {
            let name = result.promise.name;
            format!(
                "Kafka breaks {name} in such a history too. To accept only that, list it with --expect and --update-expect."
            )
        };
        let random = judged.iter().filter(|it| it.file.is_none());
        random.flat_map(|it| &it.promises).filter(is_kafkas_bug).map(advise).collect()
    }
}

/// The random histories that decide this bug, if some do.
pub(super) fn history_test(fix: &Bug) -> Option<(Mode, &'static BugTest)> {
    let is_its = |test: &&BugTest| Bug::among(fixes(), test.bug).first().is_some_and(|own| own.name == fix.name);
    Mode::all().into_iter().find_map(|mode| Some((mode, mode.bug_tests.iter().find(is_its)?)))
}

/// True if a third broker acts in the trace's setup.
fn has_third_replica(trace: &Document) -> bool {
    let Document::Replication(Trace { body: Body::Behaviour(it), .. }) = trace else { return false };
    let acts = |third| it.setup.iter().any(|setup| matches!(setup, Setup::Do { at, .. } if at.contains(third)));
    it.configure.brokers.get(2).is_some_and(acts)
}
