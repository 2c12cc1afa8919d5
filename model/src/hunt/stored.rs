//! Replays the stored counterexamples under the user's rules and pins: those of the findings, and those in
//! `model/data/hunt/paths`, which also has the paths at the boundaries of the fixes.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::{Duration, Instant};

use fencepost_bugs::Bug;
use fencepost_engine::keys::text;
use fencepost_engine::path::Indices;
use fencepost_engine::script::Script;
use fencepost_registry::config::{ComparedConfig, Question};
use fencepost_registry::names::Name;
use fencepost_registry::{GENERAL, Registry};
use indexmap::IndexMap;

use super::Entry;
use super::boundaries::Boundary;
use super::enlarged::enlarged;
use super::find::Finder;
use super::plan::Change;
use super::searches::Task;
use crate::cause::{Case, Diagnoser, Repair};
use crate::embedded::{Model, records};

/// The longest search in the bounds of one path, if the design is expected to have its cause, and otherwise.
const LIKELY_TIME: Duration = Duration::from_secs(3);
const UNLIKELY_TIME: Duration = Duration::from_millis(150);
/// The longest search in one of the plan's probes.
const PROBE_TIME: Duration = Duration::from_millis(60);
const LONG_PROBE_TIME: Duration = Duration::from_millis(200);

/// The key that counts the brokers or members which start outside the ISR or the group.
const OUTSIDE: &str = "outside";
/// The key that names the brokers which have shut down at the start.
const DOWN: &str = "down";

/// The bounds with which the brokers or members that `large` has beyond `small` start idle, so that no step waits for them.
pub fn idle(small: &ComparedConfig, large: &ComparedConfig) -> Option<Change> {
    let counts = |key: &str| small.bound(key)?.as_u64().zip(large.bound(key)?.as_u64()).filter(|(old, new)| old < new);
    let (key, value) = if let Some(down) = small.bound(DOWN) {
        let (old, new) = counts("replicas")?;
        let added = (0..).zip('A'..='Z').filter(|(id, _)| (old..new).contains(id)).map(|(_, name)| name.to_string());
        (DOWN, down.as_array()?.iter().map(text).chain(added).collect::<Vec<_>>().join(","))
    } else {
        let (old, new) = counts("brokers").or_else(|| counts("members"))?;
        (OUTSIDE, (small.bound(OUTSIDE)?.as_u64()? + new - old).to_string())
    };
    Some(Change(vec![(key.to_owned(), value)]))
}

/// A counterexample in a form that fits any design of its model.
pub struct Stored {
    /// The name of its cause, or a rejected rule as `KEY=VALUE`.
    pub about: String,
    /// The question that it was found in.
    pub origin: Question,
    /// The configuration of that question.
    pub config: ComparedConfig,
    /// The keys in which it differs from the general bounds.
    pub(super) bounds: Change,
    pub(super) property: usize,
    /// `None` if the model was edited, and no longer has the path's steps.
    pub(super) script: Option<Script>,
    /// True if it is a [`Boundary`], which violates nothing in its own design.
    pub is_boundary: bool,
}

impl Stored {
    pub fn all(registry: &Registry, protocol: &str) -> Vec<Self> {
        let Some(model) = Model::named(protocol) else { return Vec::new() };
        let build = |name: &str| {
            Question::parse(name).and_then(|question| registry.compared(&question)).expect("a built-in name is valid")
        };
        let general = build(&format!("{protocol}/fixed/{GENERAL}"));
        let load =
            |about: &str, configuration: &str, property: &str, path: &dyn Fn(&ComparedConfig) -> Option<Indices>| {
                let config = build(configuration);
                // A mistake can break an invariant in the path's own design, which need not be the hunted one.
                let script = catch_unwind(AssertUnwindSafe(|| config.instance.stored_script(&path(&config)?).ok()));
                Self {
                    about: about.to_owned(),
                    origin: Question::parse(configuration).expect("a built-in name is valid"),
                    bounds: Change::between(&general, &config),
                    property: config.instance.find_property(property).expect("a stored path names its property"),
                    script: script.ok().flatten(),
                    is_boundary: false,
                    config,
                }
            };
        let counterexample = |about: &str, configuration: &str, property: &str, path: &str| {
            let path: Indices = path.parse().expect("a stored path is valid");
            let mut stored = load(about, configuration, property, &|_| Some(path.clone()));
            // A patch can change what the indices mean.
            if registry.baseline().is_some() {
                stored.script = stored.in_baseline(registry, &path).or(stored.script);
            }
            stored
        };
        let findings = Bug::modelled_findings().filter(|finding| finding.protocol == protocol);
        let findings = findings.map(|one| counterexample(one.name, one.configuration, one.properties[0], one.path));
        let others = records(model)
            .into_iter()
            .map(|one| counterexample(&one.about, &one.configuration, &one.property, &one.path));
        let boundaries = Boundary::all(protocol).into_iter().map(|one| Self {
            is_boundary: true,
            ..load(&one.about, &one.configuration, &one.property, &|config| one.path(config))
        });
        findings.chain(others).chain(boundaries).collect()
    }

    /// The steps that the path has in the baseline program, if they lead to its violation there.
    fn in_baseline(&self, registry: &Registry, path: &Indices) -> Option<Script> {
        let instance = registry.compared(&Question { is_unpatched: true, ..self.origin.clone() }).ok()?.instance;
        let script = instance.stored_script(path).ok()?;
        instance.follow(&script, self.property).map(|_| script)
    }

    /// True if the path still leads to its violation in its own design, within the bounds of `question`.
    fn fits(&self, diagnoser: &Diagnoser<'_>, question: &Question) -> bool {
        let base = Name { bounds: GENERAL, ..self.origin.parts() }.to_string();
        let own = Question { base, bounds: question.bounds.clone(), ..self.origin.clone() };
        catch_unwind(AssertUnwindSafe(|| self.case(diagnoser, own).is_some())).unwrap_or(false)
    }

    /// The violation of its property to which the path leads under this question.
    pub fn case(&self, diagnoser: &Diagnoser<'_>, question: Question) -> Option<Case> {
        diagnoser.case(question, self.property, self.script.as_ref()?)
    }

    /// The other properties that the path violates in `config`.
    fn other_violations<'a>(&'a self, config: &'a ComparedConfig) -> impl Iterator<Item = usize> {
        let others = (0..config.instance.properties().len()).filter(|property| *property != self.property);
        others
            .filter(|property| self.script.as_ref().is_some_and(|own| config.instance.follow(own, *property).is_some()))
    }
}

/// The bounds of stored paths that no longer lead to their violation.
pub(super) struct Misfit {
    question: Question,
    /// The properties of those paths, one bit each.
    properties: u64,
    /// True if the design is expected to have the cause of one of them.
    is_likely: bool,
}

impl Misfit {
    /// Its part of the time that is `left` for it and for `others` more.
    pub(super) fn time(&self, left: Duration, others: usize) -> Duration {
        if self.is_likely {
            return (left / 2).min(LIKELY_TIME);
        }
        (left / u32::try_from(others + 1).expect("there are few paths")).min(UNLIKELY_TIME)
    }
}

impl Finder<'_> {
    /// Enters the violations to which the paths still lead. Returns the bounds of the others, the likeliest first.
    pub(super) fn replay_stored(&self) -> Vec<Misfit> {
        let mut paths: Vec<_> = self.design.stored.iter().filter(|_| self.options.replays_stored).collect();
        paths.sort_by_key(|stored| !self.is_asked_for(stored));
        let (mut misfits, mut others) = (IndexMap::<String, Misfit>::new(), Vec::new());
        // A short time limit must leave room for the searches that give the hunt its evidence.
        let (now, deadline) = (Instant::now(), self.limits.deadline.filter(|_| self.effort.is_none()));
        let half_time = deadline.map(|end| now + end.saturating_duration_since(now) / 2);
        let goes_on = || {
            half_time.is_none_or(|end| Instant::now() < end)
                && !self.has_found_wanted()
                && self.limits.stopped().is_none()
        };
        let mut lost = Vec::new();
        self.work().tally.stored.not_reached = paths.len();
        // The paths about the user's own change come first. Even a short time limit must not let their harms pass.
        let is_due = |stored: &&Stored| goes_on() || self.is_asked_for(stored) && !self.has_found_wanted();
        for stored in paths.into_iter().take_while(is_due) {
            self.work().tally.stored.not_reached -= 1;
            self.replay_with_its_events(stored);
            let candidates = self.design.bounds_of(&self.design.own_bounds(stored), &stored.config);
            let Some((question, config)) = self.fitting(stored, &candidates) else {
                self.work().tally.stored.unfit += 1;
                continue;
            };
            let case = stored.case(&self.design.diagnoser, question.clone());
            if let Some(script) = &stored.script {
                // In another design, a finding's path may reach only a milder harm of that finding.
                let finding = Bug::modelled_finding(&stored.about).filter(|_| case.is_none());
                for other in stored
                    .other_violations(&config)
                    .filter_map(|one| self.design.diagnoser.case(question.clone(), one, script))
                {
                    let own = finding.filter(|finding| finding.properties.contains(&other.property_id()));
                    others.push((other, own.map(|finding| finding.name)));
                }
                let is_direct = case.is_some() || self.design.question.bounds.is_empty();
                let fits = is_direct || stored.is_boundary || stored.fits(&self.design.diagnoser, &question);
                let tally = &mut self.work().tally.stored;
                *(if fits { &mut tally.replayed } else { &mut tally.unfit }) += 1;
                lost.extend((!is_direct).then_some((stored, candidates, fits)));
            } else {
                self.work().tally.stored.skipped += 1;
            }
            if let Some(case) = case {
                self.enter_stored(stored, case);
            } else if !stored.is_boundary {
                let new = Misfit { question, properties: 0, is_likely: false };
                let misfit = misfits.entry(config.instance.name().to_owned()).or_insert(new);
                misfit.properties |= 1 << stored.property;
                misfit.is_likely |= self.is_asked_for(stored) || self.lacks_fix(stored);
            }
        }
        for (stored, candidates, fits) in lost.into_iter().take_while(|_| goes_on()) {
            let Some(case) = self.carried_over(stored, &candidates) else { continue };
            if !fits {
                let tally = &mut self.work().tally.stored;
                (tally.replayed, tally.unfit) = (tally.replayed + 1, tally.unfit - 1);
            }
            self.enter_stored(stored, case);
        }
        // Most of these have a cause that a path of its own has already named.
        others.into_iter().take_while(|_| goes_on()).for_each(|(case, about)| self.triage_stored(case, about));
        self.found().entries.iter_mut().for_each(|entry| entry.is_stored = true);
        self.search_refused();
        let short = self.design.plan.probes.iter().map(|bounds| (bounds, PROBE_TIME));
        let probes = short.chain(self.design.plan.long_probes.iter().map(|bounds| (bounds, LONG_PROBE_TIME)));
        for (bounds, time) in probes.take_while(|_| self.options.replays_stored && goes_on()) {
            let Some((question, _)) = self.design.within(bounds.clone()) else { continue };
            let properties = !self.unrepairable();
            let probe = Misfit { question, properties, is_likely: false };
            let enter = (self.search_stored(&probe, self.options.brief(time)).search)();
            enter();
        }
        let mut misfits: Vec<_> = misfits.into_values().collect();
        misfits.sort_by_key(|misfit| !misfit.is_likely);
        misfits
    }

    /// Replays a path that needs an event which is off, unless a pin rules that event out.
    ///
    /// The hunt does not search with that event, so it enters only a harm that the user's change adds.
    fn replay_with_its_events(&self, stored: &Stored) {
        let needs_event = stored.bounds.0.iter().any(|(key, _)| self.design.plan.off.contains_key(key));
        if !needs_event || self.pair.is_none() {
            return;
        }
        let diagnoser = &self.design.diagnoser;
        for (question, config) in self.design.bounds_of(&stored.bounds, &stored.config) {
            // In another design, the path may reach only another harm.
            let mut properties = std::iter::once(stored.property).chain(stored.other_violations(&config));
            let case = |property| diagnoser.case(question.clone(), property, stored.script.as_ref()?);
            if properties.any(|property| case(property).is_some_and(|case| self.enter_if_added(&case))) {
                return;
            }
        }
    }

    /// A path ends at one harm. If `--until` names another property of its finding, searches the path's bounds for that.
    fn wanted_violation(&self, stored: &Stored, case: &Case) -> Option<Case> {
        let (instance, finding) = (&case.config.instance, Bug::modelled_finding(&stored.about)?);
        let id = finding.properties[1..]
            .iter()
            .find(|id| self.wanted.names.iter().any(|name| name == instance.property_name(id)))?;
        self.design.diagnoser.searched(
            case.question.clone(),
            instance.find_property(id).ok()?,
            &self.design.diagnoser.limits,
        )
    }

    pub(super) fn search_stored(&self, misfit: &Misfit, time: Duration) -> Task<'_> {
        let (_, own) = self.design.with_fixes(&misfit.question, &[]);
        let fixes = self.fixes(&|found, repair| found.hides_cause(repair, &own));
        let (question, config) = self.design.with_fixes(&misfit.question, &fixes);
        let wanted = misfit.properties;
        let search = move |config: &ComparedConfig| self.survey(config, wanted, time);
        Task::new(config, time, search, move |config, searched| {
            self.enter((&question, config), &searched, &fixes);
            let tally = &mut self.work().tally;
            tally.stored.searched += 1;
            if searched.counted.cut.is_none() && searched.counted.failed == 0 {
                tally.exhaust(config, &searched);
            }
        })
    }

    /// The first of the candidates in which the path leads to its violation, or else the last one.
    fn fitting(
        &self,
        stored: &Stored,
        candidates: &[(Question, ComparedConfig)],
    ) -> Option<(Question, ComparedConfig)> {
        let (last, earlier) = candidates.split_last()?;
        let fits = |(question, _): &&(Question, ComparedConfig)| {
            if stored.is_boundary {
                stored.case(&self.design.diagnoser, question.clone()).is_some()
            } else {
                stored.fits(&self.design.diagnoser, question)
            }
        };
        Some(earlier.iter().find(fits).unwrap_or(last).clone())
    }

    /// If the path violates a property in the user's design without the pins, looks for that violation with them.
    fn carried_over(&self, stored: &Stored, candidates: &[(Question, ComparedConfig)]) -> Option<Case> {
        let small = Question { bounds: self.design.own_bounds(stored).0, ..self.design.question.clone() };
        let small = stored.case(&self.design.diagnoser, small.clone()).or_else(|| {
            let property = stored.other_violations(&self.design.diagnoser.registry.compared(&small).ok()?).next()?;
            self.design.diagnoser.case(small, property, stored.script.as_ref()?)
        })?;
        candidates.iter().find_map(|(question, _)| enlarged(&self.design.diagnoser, &small, question))
    }

    fn enter_stored(&self, stored: &Stored, case: Case) {
        self.work().tally.note_stored(&case);
        // The right model passes such a path, so no known cause excuses its failure.
        if stored.is_boundary && stored.case(&self.design.diagnoser, stored.origin.clone()).is_some() {
            let known = self.design.diagnoser.diagnose(&case).cause;
            if !known.is_new() {
                return self.record(Entry { is_at_boundary: true, ..Entry::new(known, case) });
            }
        }
        let further = self.wanted_violation(stored, &case);
        let is_known = !stored.is_boundary && case.property == stored.property;
        self.triage_stored(case, is_known.then_some(&stored.about));
        if let Some(case) = further {
            self.triage_stored(case, None);
        }
    }

    /// True if the path is about the cause of `--until`, the user's mutant or one of the user's rules.
    fn is_asked_for(&self, stored: &Stored) -> bool {
        let about = Some(stored.about.as_str());
        let fix = Bug::modelled_finding(&stored.about).and_then(|finding| finding.rule);
        let mutant = self.design.question.parts().mutant;
        let has_changed = |rule: &str| self.design.config.changed_rules.iter().any(|(key, _)| key == rule);
        let is_undone = |bug: &Bug| {
            mutant.is_some() && bug.mutant == mutant
                || has_changed(&bug.key())
                || bug.fixed_rules().any(|(key, _)| has_changed(key))
        };
        self.wanted.names.contains(&stored.about)
            || mutant == about
            || Bug::past().any(|bug| bug.name == stored.about && is_undone(bug))
            || self
                .design
                .config
                .changed_rules
                .iter()
                .any(|(key, value)| stored.about.split_once('=') == Some((key, value)))
            || fix.is_some_and(|(key, _)| has_changed(key)) && self.lacks_fix(stored)
    }

    fn lacks_fix(&self, stored: &Stored) -> bool {
        Bug::modelled_finding(&stored.about).and_then(Repair::of).is_some_and(|fix| self.design.repairs.contains(&fix))
    }
}
