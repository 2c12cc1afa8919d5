//! Concludes a run on a user's target: the result of each named bug and of each KIP, and the release that it is like.

use fencepost_bugs::Bug;
use fencepost_fixtures::{Document, Protocol, TraceId};
use indexmap::IndexMap;

use super::Assessment;
use super::diagnosis::{BugResult, Diagnosis, KipStatus};
use super::kips::Request;
use super::promises::BugTest;
use crate::replay::bugs::{bugs_of, fixes, is_own_trace, protocol_of, records_a_bug};
use crate::replay::cause::Mismatch;
use crate::replay::design::Choice;
use crate::replay::observed::{Observed, View};
use crate::replay::plan::{Check, Planned};
use crate::replay::presence::Presence;
use crate::replay::result::TraceResult;
use crate::replay::verdict::Verdict;

/// What an exported twin has shown of its bug.
pub(crate) struct TwinResult {
    pub(crate) fix: &'static Bug,
    pub(crate) bug: BugResult,
    /// True if the run must not pass unless another test decides the bug.
    pub(crate) is_open: bool,
}

impl TwinResult {
    /// `is_answered` is true if a failure fails the run, whatever its cause is.
    pub(crate) fn new(
        fix: &'static Bug,
        presence: Presence,
        reason: String,
        traces: Vec<TraceId>,
        is_answered: bool,
    ) -> Self {
        let is_open = presence == Presence::Undecided && !is_answered;
        Self { fix, bug: BugResult { name: fix.name, result: presence, reason, traces }, is_open }
    }

    /// What the steps of a twin have shown. `None` for any other trace.
    pub(crate) fn of_steps(result: &TraceResult, view: View<'_>) -> Option<Self> {
        let tested = result.replay.proof.as_ref()?;
        let fix = Bug::all().find(|bug| bug.name == tested.bug && bug.attribution.finding.is_none())?;
        let (id, verdict) = (&result.id, result.verdict());
        let other_route = if view.hello.protocols.contains(&protocol_of(fix)) && view.abilities.is_driven {
            format!("`fencepost-conformance test {}` runs the bug's built-in tests", fix.name.replace(' ', "-"))
        } else {
            format!("Test it with --target, on a driver with the protocol {}", protocol_of(fix))
        };
        let reason = match (tested.presence, &tested.ruled_out_by, verdict) {
            (Presence::Present, _, Verdict::KnownBug { .. }) => {
                let release = view.release.expect("only a named release excuses a twin");
                format!("the target responds as {release} does in {id}, which --compatible-with allows")
            }
            (Presence::Present, ..) => format!("the target responds as the reference does with this bug, in {id}"),
            (Presence::Absent, Some(own), _) if own == id => {
                format!("in {id}, the target responds as Kafka did before this bug")
            }
            (Presence::Absent, Some(other), _) => {
                format!("the target passes {id} and the traces that fail with this bug, such as {other}")
            }
            (Presence::Absent, ..) => format!("the target passes {id}, which fails with this bug"),
            (.., Verdict::Failed(_)) => format!("the target's results fit neither the bug nor its fix; see {id}"),
            (.., Verdict::Inconclusive(why)) => format!("in {id}, {}. {other_route}", why.heading()),
            _ => format!("{id} has not tested it. {other_route}"),
        };
        // A wrong response fails the run by itself. A wrong state does so in a target that has Kafka's own rules.
        let is_answered = match verdict.cause() {
            Some(cause) => view.abilities.changes_rules || !matches!(cause.mismatch, Mismatch::State(_)),
            None => false,
        };
        let has_grounds = tested.presence != Presence::Undecided || verdict.failure().is_some();
        Some(Self::new(fix, tested.presence, reason, Vec::from_iter(has_grounds.then(|| id.clone())), is_answered))
    }
}

/// Of several results for one bug, the lowest counts: a failure that may hide the bug outweighs a pass.
fn rank(bug: &BugResult) -> u8 {
    match bug.result {
        Presence::Present => 0,
        Presence::Undecided if !bug.traces.is_empty() => 1,
        Presence::Absent => 2,
        Presence::Undecided => 3,
    }
}

impl Assessment {
    /// Draws the diagnosis. `by_histories` has the named bugs that random histories can decide.
    pub(crate) fn diagnose(
        &mut self,
        traces: &[Document],
        request: &Request<'_>,
        twins: Vec<TwinResult>,
        by_histories: &[(&'static Bug, &BugTest)],
    ) {
        // The controls take seconds, so an interrupted run has none.
        if self.run.interrupted {
            self.fingerprints.clear();
            return self.add_twins(twins);
        }
        let observed = Observed::all(traces, &self.run.results);
        let judged = self.tested.as_ref().map_or(&[][..], |tested| &tested.judged);
        let mut bugs = Vec::new();
        for fix in fixes().iter().filter(|fix| request.bugs.contains_key(fix.name)) {
            match request.judge(fix, &observed) {
                Ok(bug) => bugs.push(bug),
                Err(why) => self.notes.push(format!("{} was not tested, because {why}.", fix.name)),
            }
        }
        let is_untouched = |bug: &BugResult| bug.result == Presence::Undecided && bug.traces.is_empty();
        if bugs.iter().any(is_untouched) && self.tested.is_none() && request.view.abilities.is_driven {
            self.notes.push(
                "`fencepost-conformance test` also plays random histories, which need fewer features.".to_owned(),
            );
        }
        for (fix, test) in by_histories {
            let decided = judged.iter().find_map(|judged| judged.decide(test));
            bugs.extend(decided.map(|(result, reason, id)| BugResult {
                name: fix.name,
                result,
                reason,
                traces: vec![id],
            }));
        }
        let open: Vec<_> = twins.iter().filter(|twin| twin.is_open).map(|twin| twin.fix.name).collect();
        let mut best = Vec::<BugResult>::new();
        for bug in bugs.into_iter().chain(twins.into_iter().map(|twin| twin.bug)) {
            match best.iter_mut().find(|other| other.name == bug.name) {
                Some(other) if rank(&bug) < rank(other) => *other = bug,
                Some(_) => {}
                None => best.push(bug),
            }
        }
        for fix in fixes().iter().filter(|fix| fix.overstated) {
            if best.iter().any(|bug| bug.name == fix.name && bug.result == Presence::Absent) {
                let name = fix.name;
                self.notes
                    .push(format!("In Kafka, {name} needs a race that no trace causes, so a target can pass with it."));
            }
        }
        self.diagnosis = Diagnosis { kips: request.judge_kips(&best, &observed, judged), bugs: best };

        // The responses in a streamed trace cannot be compared again.
        self.fingerprints.retain(|_| observed.len() == self.run.results.len());
        for fingerprint in &mut self.fingerprints {
            fingerprint.keep_equal(&observed, request.view);
            // A release's name would suggest that the target also has those of its KIPs that were not tested.
            let untested = self.diagnosis.kips.iter().filter(|kip| kip.result == KipStatus::NotTested);
            let mut untested = untested.flat_map(|kip| Bug::among(fixes(), kip.name));
            if request.bugs.is_empty() && untested.all(|fix| protocol_of(fix) != fingerprint.protocol) {
                self.notes.extend(fingerprint.likeness(&observed, request.view));
            }
        }
        self.doubt_named_kips();
        let named = self.requirements.arguments.keys().map(|argument| (argument.as_str(), bugs_of(argument)));
        let named = named.map(|(argument, own)| (argument, own.iter().map(|fix| fix.name).collect()));
        let undecided = named.chain(open.into_iter().map(|name| (name, vec![name])));
        self.requirements.undecided = undecided.flat_map(|(argument, bugs)| self.undecided(argument, &bugs)).collect();
        if !request.bugs.is_empty()
            && self.is_filtered
            && self.totals().failed == 0
            && self.requirements.undecided.is_empty()
        {
            self.notes.push("A name tests only for its own bugs. To find other mistakes, run without it.".to_owned());
        }
    }

    /// If the user has named a KIP whose fault the run did not have, the passed tests do not answer that question.
    fn doubt_named_kips(&mut self) {
        let Diagnosis { kips, bugs } = &mut self.diagnosis;
        let is_named = |name: &str| self.requirements.arguments.keys().any(|it| it.eq_ignore_ascii_case(name));
        for kip in kips.iter().filter(|kip| kip.lacks_its_fault && is_named(kip.name)) {
            let own = Bug::among(fixes(), kip.name);
            let is_doubted = |bug: &&mut BugResult| {
                bug.result != Presence::Present
                    && own.iter().any(|fix| fix.name == bug.name && protocol_of(fix) == Protocol::Replication)
            };
            for bug in bugs.iter_mut().filter(is_doubted) {
                *bug = BugResult {
                    name: bug.name,
                    result: Presence::Undecided,
                    reason: kip.reason.clone(),
                    traces: Vec::new(),
                };
            }
        }
    }

    /// Enters the results of twins on the reference, or in a run that has no other diagnosis.
    pub(crate) fn add_twins(&mut self, twins: Vec<TwinResult>) {
        for TwinResult { fix, bug, is_open } in twins {
            self.requirements.undecided.extend(is_open.then(|| (fix.name.to_owned(), false)));
            self.diagnosis.bugs.push(bug);
        }
    }

    /// The undecided ones among the bugs that an argument has `named`, for [`super::Requirements::undecided`].
    fn undecided(&self, argument: &str, named: &[&str]) -> Vec<(String, bool)> {
        let is_named = |bug: &BugResult| named.contains(&bug.name);
        let own: Vec<_> = self.diagnosis.bugs.iter().filter(|bug| is_named(bug)).collect();
        if own.is_empty() && !named.is_empty() {
            return vec![(argument.to_owned(), false)];
        }
        let is_broken = own.iter().any(|bug| bug.result == Presence::Present)
            || self.diagnosis.kips.iter().any(|kip| kip.result == KipStatus::Broken && kip.bugs.iter().all(is_named));
        // `test` asks whether the target is right, so a failure needs no diagnosis there.
        let is_shown = |bug: &BugResult| is_broken || (self.tested.is_some() && !bug.traces.is_empty());
        own.iter()
            .filter(|bug| bug.result == Presence::Undecided)
            .map(|bug| (bug.name.to_owned(), is_shown(bug)))
            .collect()
    }

    /// The result of each named bug in the chosen design. A trace is deciding if the bug's fix changes its responses.
    pub(crate) fn diagnose_designs(&mut self, traces: &[Planned], choice: &Choice) {
        let planned: IndexMap<_, _> = traces.iter().map(|it| (&it.trace.header().id, it)).collect();
        let results: IndexMap<_, _> = self.run.results.iter().map(|result| (&result.id, result)).collect();
        let mut bugs = Vec::new();
        for (argument, ids) in &self.requirements.arguments {
            let named = bugs_of(argument);
            let name = match named[..] {
                [] => continue,
                [fix] => fix.name,
                [first, ..] => first.other_names().find(|it| it.eq_ignore_ascii_case(argument)).unwrap_or(first.name),
            };
            // A trace that another argument has selected too has the worse of two verdicts.
            let own = ids.iter().filter(|id| planned.get(id).is_some_and(|it| it.checks().len() == 1));
            let (presence, shown, reason): (_, Vec<_>, _) = if choice.is_empty() {
                let records_it = |id: &&TraceId| {
                    named.iter().any(|fix| is_own_trace(fix, id.as_str()))
                        && records_a_bug(&planned[id].trace)
                        && results.get(id).is_some_and(|result| result.verdict().is_pass())
                };
                let reason = "the reference reproduces it, because each trace runs under its own design".to_owned();
                (Presence::Present, own.filter(records_it).cloned().collect(), reason)
            } else {
                let is_compared = |id: &&TraceId| matches!(planned[id].checks(), [Check::Experiment(_)]);
                let deciding =
                    own.filter(is_compared).filter_map(|id| results.get(id).filter(|it| it.verdict().was_compared()));
                let (mut failed, passed): (Vec<_>, Vec<_>) = deciding.copied().partition(|it| it.failure().is_some());
                failed.sort_by_key(|result| result.failure().map(|failure| failure.steps));
                let (count, design) = (failed.len() + passed.len(), choice.title());
                let harm =
                    failed.iter().find_map(|it| it.verdict().cause()?.headline()).map(|harm| format!("; {harm}"));
                let reason =
                    format!("{design} fails {} of {count} deciding traces{}", failed.len(), harm.unwrap_or_default());
                let is_whole = ids.iter().all(|id| {
                    results.get(id).is_none_or(|it| *it.verdict() != Verdict::NotRun && it.failure().is_none())
                });
                let (presence, shown) = if is_whole { (Presence::Absent, passed) } else { (Presence::Present, failed) };
                (presence, shown.iter().map(|result| result.id.clone()).collect(), reason)
            };
            if !shown.is_empty() && self.errors.is_empty() {
                let traces =
                    shown.into_iter().take(if presence == Presence::Present { usize::MAX } else { 1 }).collect();
                bugs.push(BugResult { name, result: presence, reason, traces });
            }
        }
        self.diagnosis.bugs = bugs;
    }
}
