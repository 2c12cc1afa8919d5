//! Decides the verdict of each run. It only reads the results of the searches, and nothing changes it afterwards.

use std::sync::Arc;

use fencepost_engine::limits::StopReason;
use fencepost_engine::runs::Shortest;
use fencepost_registry::ModelInstance;

use super::experiments::Experiments;
use super::outcome::Run;
use super::own::other_cause;
use super::plan::Expects;
use super::verdict::{Answer, Verdict, differences};
use crate::cause::Diagnosis;
use crate::question::{Accepted, ExpectedVerdict, Harm, Standing, Violation};

/// What is wrong with a run, besides its violations.
#[derive(Clone)]
pub(super) enum Remark {
    /// It fails the run.
    Difference(String),
    /// The run, or this key of the user's, tested nothing.
    Untested(Option<String>, String),
    /// A limit has ended an experiment that the verdict needs.
    Cut(StopReason, String),
}

#[derive(Default)]
pub(crate) struct Judgement {
    /// The summary line, and then one line per property that fails or is expected to.
    pub(crate) verdicts: Vec<Verdict>,
    /// Why the run tested nothing, and what to change.
    pub(crate) untested: Option<String>,
    /// The user's faults and rules that had no effect, if those are the reason.
    pub(crate) idle_keys: Vec<String>,
    /// The causes of expected violations that their `fails because` does not name.
    pub(crate) refused_causes: Vec<Diagnosis>,
    /// The added harms that fail the run although it expects them, or that no line of the report shows.
    pub(crate) unaccepted: Vec<Accepted>,
    /// Enabled faults that never occurred, and missing work.
    pub(crate) warnings: Vec<String>,
}

pub(super) struct Judge<'a> {
    /// True if the results become the expected ones.
    pub(super) is_blessing: bool,
    /// What the named bugs have against some runs.
    pub(super) remarks: &'a [(Arc<dyn ModelInstance>, Remark)],
}

impl Judge<'_> {
    pub(super) fn judge(&self, run: &Run, experiments: Experiments) -> Judgement {
        let Experiments { remarks: of_experiments, refused_causes, seconds } = experiments;
        let violations = self.violations(run);
        let Objections { remarks: of_policy, unaccepted } = Objections::to(run);
        let has_harm = violations.iter().any(|one| !one.as_expected) || !unaccepted.is_empty();
        let mut cut = run.counted().cut;
        let mut sentences = Vec::new();
        let mut untested = Vec::new();
        let mut idle_keys = Vec::new();
        let remarks = self.remarks_on(run).into_iter().chain(of_policy).chain(of_experiments);
        for remark in remarks {
            match remark {
                Remark::Difference(sentence) => sentences.push(sentence),
                Remark::Cut(limit, sentence) => {
                    cut = cut.or(Some(limit));
                    sentences.push(sentence);
                }
                // A violation is the more useful result.
                Remark::Untested(Some(_), _) if has_harm => {}
                Remark::Untested(key, sentence) => {
                    idle_keys.extend(key);
                    untested.push(sentence);
                }
            }
        }
        let mut warnings = run.warnings();
        warnings.retain(|warning| !untested.contains(warning));
        untested.extend(run.own().filter(|_| !idle_keys.is_empty()).map(|own| own.advice_on(&idle_keys)));
        let verdicts = [vec![self.summary(run, cut, sentences, seconds)], violations].concat();
        let untested = Some(untested.join(" ")).filter(|text| !text.is_empty());
        Judgement { verdicts, untested, idle_keys, refused_causes, unaccepted, warnings }
    }

    /// True if the run fails, whatever its experiments show.
    pub(super) fn has_objection(&self, run: &Run) -> bool {
        let has_remark = !self.remarks_on(run).is_empty() || !Objections::to(run).remarks.is_empty();
        has_remark || self.violations(run).iter().any(|one| !one.as_expected)
    }

    /// How the run differs from its story, its row, its bug and its question, besides its violations.
    fn remarks_on(&self, run: &Run) -> Vec<Remark> {
        let mut sentences = Vec::new();
        if let Some(own) = run.own()
            && let Some(story_report) = &run.story_report
        {
            sentences.extend(story_report.differences(&own.expected, run));
        }
        if let Some(row) = &run.row {
            sentences.extend(differences(run, row));
        }
        if let Some(event) = &run.counted().ignored {
            sentences.push(format!("a handler neither changes state nor sends a message: {event}"));
        }
        let mut remarks: Vec<_> = sentences.into_iter().map(Remark::Difference).collect();
        let of_bugs = self.remarks.iter().filter(|(instance, _)| Arc::ptr_eq(instance, &run.instance));
        remarks.extend(of_bugs.map(|(_, remark)| remark.clone()));
        if let Some(own) = run.own() {
            remarks.extend(own.differences(run).into_iter().map(Remark::Difference));
        }
        remarks
    }

    fn violations(&self, run: &Run) -> Vec<Verdict> {
        run.results.shortest.iter().map(|(index, found)| self.violation(run, *index, found)).collect()
    }

    /// `seconds` is the time of the run's experiments.
    fn summary(&self, run: &Run, cut: Option<StopReason>, differences: Vec<String>, seconds: f64) -> Verdict {
        let (counted, found) = (run.counted(), cut.map_or(Answer::Holds, Answer::Cut));
        let is_known = run.row.is_some() || run.job.expects != Expects::Matrix || self.is_blessing;
        let some_fail = counted.failed != 0 || run.row.as_ref().is_some_and(|row| !row.fails.is_empty());
        Verdict {
            configuration: run.instance.name().to_owned(),
            property: if some_fail { "others" } else { "all" }.to_owned(),
            statement: run.unviolated.as_ref().map_or_default(super::scope::Unviolated::caveat),
            expected: if is_known { Answer::Holds } else { Answer::Unknown },
            found,
            as_expected: is_known && found == Answer::Holds && differences.is_empty(),
            differences,
            ignored: counted.ignored.clone(),
            path: None,
            steps: Vec::new(),
            unique: counted.progress.unique,
            generated: counted.progress.generated,
            depth: None,
            simulated: run.instance.walks(),
            seconds: run.results.seconds + seconds,
            memory_bytes: counted.cost.memory_bytes,
            ..Verdict::default()
        }
    }

    fn violation(&self, run: &Run, index: usize, shortest: &Shortest) -> Verdict {
        let property = run.instance.properties()[index];
        let found = match (&shortest.path, shortest.cut) {
            (Some(path), _) => Answer::FailsIn(path.steps() as u64),
            (None, cut) => cut.map_or(Answer::Holds, Answer::Cut),
        };
        let accepted = if shortest.path.is_some() { found } else { Answer::Holds };
        let expected = match (run.job.expects, run.own().and_then(|own| own.expected.verdicts.get(&index))) {
            _ if self.is_blessing => found,
            (Expects::Matrix, _) => run.row.as_ref().map_or(Answer::Unknown, |row| {
                row.fails.get(property.id).map_or(Answer::Holds, |steps| Answer::FailsIn(*steps))
            }),
            (Expects::Policy, _) if !passes(run, property.id) => Answer::Holds,
            (Expects::Policy, Some(ExpectedVerdict::FailsIn(steps))) => Answer::FailsIn(*steps),
            (Expects::Policy | Expects::Anything | Expects::Nothing, _) => accepted,
        };
        let difference = (run.counted().failed >> index & 1 == 1 && shortest.path.is_none()).then(|| {
            let title = run.instance.property_title(property.id);
            format!("{title} is violated, but the search was cut short before it had the counterexample")
        });
        let steps = run.results.narrated.get(&index).filter(|_| !matches!(expected, Answer::FailsIn(_)));
        Verdict {
            configuration: run.instance.name().to_owned(),
            property: property.id.to_owned(),
            statement: property.statement.to_owned(),
            expected,
            found,
            as_expected: expected == found,
            differences: difference.into_iter().collect(),
            ignored: None,
            path: shortest.path.as_ref().map(ToString::to_string),
            steps: steps.cloned().unwrap_or_default(),
            unique: shortest.progress.unique,
            generated: shortest.progress.generated,
            // The search measures depth in states, including the initial one. The report uses steps.
            depth: run.instance.walks().is_none().then(|| shortest.progress.depth.saturating_sub(1)),
            simulated: run.instance.walks(),
            seconds: shortest.cost.seconds,
            memory_bytes: shortest.cost.memory_bytes,
            ..Verdict::default()
        }
    }
}

/// True if the policy allows the shortest violation of the property with this id.
///
/// Unless the question expects that property to fail, the violation must also be known to hide no other.
fn passes(run: &Run, id: &str) -> bool {
    let name = run.property_name(id);
    let is_expected = run.job.policy.failing.contains(&name) || run.job.policy.accepts_any_cause(name);
    let hides_nothing = run.effects.hidden.get(id).is_some_and(|hidden| hidden.is_whole);
    !run.ruling(id, &run.effects).fails && (is_expected || hides_nothing)
}

/// What the policy has against a run, besides the lines of its violations.
#[derive(Default)]
struct Objections {
    remarks: Vec<Remark>,
    unaccepted: Vec<Accepted>,
}

impl Objections {
    fn to(run: &Run) -> Self {
        let mut all = Self::default();
        if run.job.expects != Expects::Policy {
            return all;
        }
        all.add_shortest(run);
        all.add_hidden(run);
        for rule in run.effects.unsafe_rules.iter().filter(|rule| rule.ruling.fails) {
            let parts =
                [format!("The rule {}.", rule.cost), rule.evidence().to_owned(), format!("See `{}`.", rule.command())];
            let sentences: Vec<_> = parts.into_iter().filter(|part| !part.is_empty()).collect();
            all.remarks.push(Remark::Difference(sentences.join(" ")));
            all.unaccepted.push(rule.pair.clone());
        }
        if !all.unaccepted.is_empty() && run.own().is_some() {
            all.remarks.push(Remark::Difference(Accepted::advice(&all.unaccepted)));
        }
        all
    }

    fn add_shortest(&mut self, run: &Run) {
        let mut unexcused = Vec::new();
        for (id, diagnosis) in &run.causes {
            let name = run.property_name(id);
            let ruling = run.ruling(id, &run.effects);
            let is_expected = run.own().is_some() && run.job.policy.failing.contains(&name);
            if ruling.fails && is_expected {
                unexcused.push(name);
                self.add_pair(diagnosis);
            } else if !ruling.fails && ruling.standing == Standing::Undecided && run.unviolated.is_some() {
                self.add_doubt(name);
            }
        }
        if !unexcused.is_empty() {
            let names = unexcused.join(", ");
            let sentence = format!("The change adds these violations, so expecting them is not enough: {names}.");
            self.remarks.push(Remark::Difference(sentence));
        }
    }

    fn add_hidden(&mut self, run: &Run) {
        for (id, hidden) in &run.effects.hidden {
            for one in &hidden.found {
                let violation = Violation::of(&one.diagnosis.cause, &one.case, Some(&one.compared));
                let ruling = run.job.policy.judge(Harm::Violation(violation));
                if ruling.fails {
                    let what = if ruling.standing == Standing::Added { "that the change adds" } else { "too" };
                    let title = run.instance.property_title(id);
                    let other = other_cause(&one.diagnosis, &one.case, true);
                    self.remarks.push(Remark::Difference(format!("{title} has a longer violation {what}: {other}")));
                    self.add_pair(&one.diagnosis);
                } else if ruling.standing == Standing::Undecided {
                    self.add_doubt(run.property_name(id));
                }
            }
        }
    }

    fn add_pair(&mut self, diagnosis: &Diagnosis) {
        let cause = diagnosis.name_in_file().unwrap_or_else(|| diagnosis.name());
        let pair = Accepted { harm: diagnosis.property.to_owned(), cause };
        if !self.unaccepted.contains(&pair) {
            self.unaccepted.push(pair);
        }
    }

    fn add_doubt(&mut self, property: &str) {
        let sentence = format!("the baseline may lack this violation of {property}, but that is undecided");
        self.remarks.push(Remark::Cut(StopReason::States, sentence));
    }
}
