//! The results of checks and hunts, as the index lists them. Every text is a report's, and nothing here decides a verdict.

use std::path::Path;

use fencepost_fixtures::program::printable;
use indexmap::IndexMap;
use serde::Serialize;

use crate::check::verdict::Verdict;
use crate::compare::Effect;
use crate::hunt::json::{HuntReport, HuntVerdict, ReportedCost, ReportedDifference};
use crate::hunt::patch::Runs;
use crate::render::check::question::{QuestionResult, WordedViolation};
use crate::report::{Body, Found, Report, Unjudged};

/// How a whole run has ended.
#[derive(Clone, Serialize)]
pub(crate) struct Headline {
    /// The report's file.
    file: Option<String>,
    word: &'static str,
    text: String,
    /// What the models of the named Kafka releases assume.
    assumptions: Vec<String>,
    #[serde(skip)]
    pub(crate) exit_code: u8,
}

/// One question or one hunt.
#[derive(Clone, Default, Serialize)]
pub(crate) struct Subject {
    /// PASS, FAIL or ERROR. It is empty if nothing has judged the subject.
    pub(super) word: String,
    /// The file's title, or else the design.
    pub(super) title: String,
    /// What stays the same if other subjects are added: the file's name, or else the design.
    #[serde(skip)]
    pub(super) identity: String,
    /// The question file.
    pub(crate) file: Option<String>,
    pub(super) design: String,
    /// The design without the change.
    pub(super) baseline: Option<String>,
    /// What the change does.
    change: Vec<String>,
    /// The cells of the terminal's table.
    table: Vec<Vec<String>>,
    /// Why it does not pass, in one line.
    #[serde(skip)]
    pub(crate) failure: Option<String>,
    pub(super) conclusion: Vec<String>,
    /// Sentences that qualify the result, such as why a step of a story cannot happen.
    #[serde(skip)]
    pub(super) caveats: Vec<String>,
    /// Further texts, each after its label.
    facts: Vec<(&'static str, String)>,
    /// The added harms come first.
    pub(super) entries: Vec<Entry>,
    /// The known causes that a hunt's change leaves as they are. They get no page.
    pub(super) unchanged: Vec<Entry>,
    /// What clients see differently, each with the events before it.
    differences: Vec<ReportedDifference>,
    /// What the subject's own page shows if no entry has one.
    #[serde(skip)]
    pub(super) run: Option<Steps>,
    /// The slug of that page.
    pub(super) page: Option<String>,
}

/// A violation or a cost.
#[derive(Clone, Default, Serialize)]
pub(super) struct Entry {
    /// FAIL if it fails the run, KNOWN if a file accepts it, PASS if it is fixed, SKIP or ERROR if it is undecided, or NOTE.
    pub(super) word: &'static str,
    pub(super) title: String,
    /// What happens, and what the other design does.
    pub(super) text: String,
    #[serde(skip)]
    pub(super) steps: Option<Steps>,
    #[serde(skip)]
    pub(super) harm: Harm,
    /// The name of its cause.
    #[serde(skip)]
    pub(super) cause: Option<String>,
    #[serde(skip)]
    pub(super) is_shortest: bool,
    /// Set if it is an entry of a review.
    #[serde(skip)]
    pub(super) review: Option<Review>,
    /// True if the entry before it has the same fixed bug.
    is_further_cause: bool,
    /// The slug of its page.
    pub(super) page: Option<String>,
    /// The command that prints its steps.
    pub(super) command: Option<String>,
}

#[derive(Clone, Default)]
pub(crate) enum Harm {
    /// The id of the violated property.
    Violation(String),
    /// The last state is worse than the other design's, as this sentence says.
    Ending(String),
    /// Work that never finishes. No state of the path shows it.
    #[default]
    Endless,
}

impl Harm {
    pub(crate) fn property(&self) -> Option<&str> {
        if let Self::Violation(property) = self { Some(property) } else { None }
    }
}

#[derive(Clone)]
pub(super) struct Steps {
    pub(super) configuration: String,
    pub(super) path: String,
    /// The steps of a story, each with the number of the model's steps before it.
    pub(super) headings: Vec<(usize, String)>,
}

/// An entry's place in the comparison of two designs.
#[derive(Clone)]
pub(super) struct Review {
    effect: Effect,
    /// True if its steps are the baseline's.
    pub(super) is_of_baseline: bool,
    /// The other design within the same bounds, if it can have them.
    pub(super) other: Option<String>,
    /// The two runs, if only the programs that were compared can repeat them.
    pub(super) runs: Option<Runs>,
}

/// The name of a page's subject and its result, which the page repeats.
#[derive(Clone, Serialize)]
pub(super) struct Standing {
    word: String,
    file: Option<String>,
    /// That file's own title.
    title: Option<String>,
    design: String,
    baseline: Option<String>,
    text: String,
}

fn word(exit_code: u8) -> &'static str {
    ["PASS", "FAIL"].get(usize::from(exit_code)).unwrap_or(&"ERROR")
}

fn entry_word(as_expected: bool) -> &'static str {
    if as_expected { "KNOWN" } else { "FAIL" }
}

/// The word for a violation of the baseline.
fn baselines_word(change: Option<Effect>) -> &'static str {
    if change == Some(Effect::Fixed) { "PASS" } else { "SKIP" }
}

fn lead(change: Option<Effect>) -> &'static str {
    match change {
        Some(Effect::Fixed) => "Fixed: ",
        Some(Effect::Added) => "Added: ",
        Some(Effect::Undecided) => "Undecided: ",
        Some(Effect::Unchanged) | None => "",
    }
}

/// The part of a file's path that does not depend on how it was typed.
fn file_name(path: &str) -> String {
    Path::new(path).file_name().unwrap_or_default().display().to_string()
}

/// Most of a check's problems are clauses.
pub(super) fn sentence(text: &str) -> String {
    let is_whole = text.ends_with(['.', '!', '?']);
    if is_whole { text.to_owned() } else { format!("{text}.") }
}

impl Headline {
    pub(super) fn of(report: &Report, file: Option<String>) -> Self {
        let text = report.error.clone().or_else(|| report.conclusion.clone()).unwrap_or_default();
        let assumptions = match &report.body {
            Body::Check(check) => check.assumptions.clone(),
            Body::Hunt(hunt) => hunt.assumptions.clone(),
            Body::Hunts(all) => all.hunts.iter().flat_map(|hunt| Self::of(hunt, None).assumptions).collect(),
            Body::Unfinished(_) => Vec::new(),
        };
        Self { file, word: word(report.exit_code), text: printable(&text), assumptions, exit_code: report.exit_code }
    }
}

/// The subjects of a report, in its order.
pub(super) fn subjects(report: &Report) -> Vec<Subject> {
    match &report.body {
        Body::Hunts(all) => all.hunts.iter().flat_map(subjects).collect(),
        Body::Hunt(hunt) => vec![Subject::of_hunt(hunt, report)],
        Body::Check(check) => {
            let mut fixed = check.fixed.iter();
            let mut all = Vec::new();
            for (index, verdicts) in check.verdicts.chunk_by(|_, next| !next.is_summary()).enumerate() {
                let question = report.questions.get(index).cloned().unwrap_or_else(|| question_of_old_report(verdicts));
                let fixed: Vec<_> = fixed.by_ref().take(question.fixed.len()).collect();
                let mut subject = Subject::of_question(&question, verdicts, &fixed);
                subject.entries.extend(Entry::fixed_by_column(&question, &check.verdicts));
                subject.sort();
                all.push(subject);
            }
            all
        }
        Body::Unfinished(unfinished) if unfinished.verdicts.is_empty() => Vec::new(),
        Body::Unfinished(unfinished) => {
            let entry = |found: &Found| match found {
                Found::ByHunt(one) => Entry::of_hunt(one, false),
                Found::ByCheck(one) => Entry::unjudged(one),
            };
            let mut entries: Vec<_> = unfinished.verdicts.iter().map(entry).collect();
            // The run has not finished their comparison.
            for entry in &mut entries {
                entry.review = None;
            }
            let title = "The violations that the run had found".to_owned();
            vec![Subject { word: word(report.exit_code).to_owned(), title, entries, ..Subject::default() }]
        }
    }
}

/// The reports of 0.2.0 have no `questions`.
fn question_of_old_report(verdicts: &[Verdict]) -> QuestionResult {
    let first = &verdicts[0];
    let violation = |one: &Verdict| WordedViolation {
        property: one.property.clone(),
        text: format!("{} {}", one.property, one.found),
        ..WordedViolation::default()
    };
    let result = match first.of_run.untested {
        Some(_) => "ERROR",
        None if verdicts.iter().all(|one| one.as_expected) => "PASS",
        None => "FAIL",
    };
    QuestionResult {
        configuration: first.configuration.clone(),
        file: first.of_run.file.clone(),
        design: first.configuration.clone(),
        result: result.to_owned(),
        conclusion: first.differences.iter().chain(&first.of_run.untested).cloned().collect(),
        violations: verdicts.iter().filter(|one| !one.is_summary()).map(violation).collect(),
        ..QuestionResult::default()
    }
}

impl Subject {
    fn of_question(question: &QuestionResult, verdicts: &[Verdict], fixed: &[&Verdict]) -> Self {
        let is_story = question.story.is_some();
        let mut entries = Vec::new();
        for violation in &question.violations {
            let verdict = verdicts.iter().find(|one| one.property == violation.property);
            entries.extend(verdict.map(|verdict| Entry::of_check(verdict, violation, is_story, false)));
        }
        entries
            .extend(fixed.iter().zip(&question.fixed).map(|(one, words)| Entry::of_check(one, words, is_story, true)));
        let run = Steps {
            configuration: question.configuration.clone(),
            path: question.story.as_ref().map_or_else(|| "0".to_owned(), |story| story.path.clone()),
            headings: question.story.as_ref().map_or_default(|story| story.headings.clone()),
        };
        let titles = [&question.title, &question.file, &question.column];
        let mut subject = Self {
            word: question.result.clone(),
            title: titles.into_iter().flatten().next().unwrap_or(&question.design).clone(),
            change: question.change.clone(),
            table: question.table.clone(),
            identity: question.file.as_deref().map_or(question.design.clone(), file_name),
            caveats: question.caveats.clone(),
            file: question.file.clone(),
            design: question.design.clone(),
            baseline: question.baseline.clone(),
            failure: question.failure.clone(),
            conclusion: question.conclusion.iter().map(|text| sentence(text)).collect(),
            entries,
            run: Some(run),
            ..Self::default()
        };
        subject.add_facts("Covered", [&question.covered]);
        subject.add_facts("Not covered", [&question.not_covered]);
        subject.add_facts("Note", &question.caveats);
        subject
    }

    fn of_hunt(hunt: &HuntReport, report: &Report) -> Self {
        // The reports of 0.2.0 have only one cost.
        let costs = if hunt.costs.is_empty() { hunt.cost.as_slice() } else { &hunt.costs };
        let mut entries: Vec<_> = costs.iter().map(Entry::of_cost).collect();
        entries.extend(hunt.verdicts.iter().map(|one| Entry::of_hunt(one, false)));
        // The report counts a fixed bug once, so only its first cause has a word.
        let mut by_bug = IndexMap::<_, Vec<_>>::new();
        for one in &hunt.fixed {
            let bug = one.finding.as_ref().or(one.kafka_bug.as_ref()).unwrap_or(&one.cause);
            let causes = by_bug.entry((bug, one.change == Some(Effect::Fixed))).or_default();
            let entry = Entry::of_hunt(one, true);
            causes.push(Entry { is_further_cause: !causes.is_empty() && entry.word == "PASS", ..entry });
        }
        entries.extend(by_bug.into_values().flatten());
        // Without its runs, only the two programs of a patch could draw an entry.
        for entry in entries.iter_mut().filter(|_| hunt.unshared.is_some()) {
            if entry.review.as_ref().is_none_or(|review| review.runs.is_none()) {
                entry.steps = None;
            }
        }
        let mut conclusion = vec![hunt.summary.clone()];
        if hunt.cut {
            let reason = hunt.cut_by.as_ref().map_or_default(|reason| format!(": {reason}"));
            conclusion.push(format!("It was cut short{reason}."));
        }
        conclusion.extend(hunt.untested.clone());
        let mut subject = Self {
            word: word(report.exit_code).to_owned(),
            title: format!("The hunt of {}", hunt.design),
            identity: format!("hunt {}", hunt.file.as_deref().map_or(hunt.name.clone(), file_name)),
            file: hunt.file.clone(),
            design: hunt.design.clone(),
            baseline: hunt.baseline.clone(),
            conclusion,
            entries,
            differences: hunt.differences.clone(),
            change: hunt.change.clone(),
            table: hunt.table.clone(),
            ..Self::default()
        };
        let [covered, not_covered] = hunt.coverage.brief();
        subject.add_facts("Totals", [&hunt.totals]);
        subject.add_facts("Assertion", &hunt.failed_assertion.as_ref().map(ToString::to_string));
        subject.add_facts("Covered", [&covered]);
        subject.add_facts("Not covered", [&not_covered]);
        subject.add_facts("Warning", &hunt.warnings);
        subject.add_facts("Note", hunt.notes.iter().chain(&hunt.ignored));
        subject.sort();
        if report.exit_code != 0 {
            let worst = subject.entries.iter().find(|entry| entry.word == "FAIL").map(|entry| &entry.title);
            subject.failure = Some(subject.conclusion.iter().chain(worst).cloned().collect::<Vec<_>>().join(" "));
        }
        subject
    }

    fn add_facts<'a>(&mut self, label: &'static str, texts: impl IntoIterator<Item = &'a String>) {
        self.facts.extend(texts.into_iter().filter(|text| !text.is_empty()).map(|text| (label, text.clone())));
    }

    fn sort(&mut self) {
        let effect = |entry: &Entry| entry.review.as_ref().map(|review| review.effect);
        let is_unchanged =
            |entry: &mut Entry| effect(entry) == Some(Effect::Unchanged) && entry.word != "FAIL" && self.run.is_none();
        self.unchanged = self.entries.extract_if(.., is_unchanged).collect();
        self.entries.sort_by_key(|entry| match effect(entry) {
            Some(Effect::Added) => 0,
            _ if entry.word == "FAIL" => 1,
            Some(Effect::Undecided) => 2,
            Some(Effect::Fixed) => 3,
            Some(Effect::Unchanged) | None => 4,
        });
    }

    /// Keeps a subject's pages, but not the verdict, because the user has asked no question about it.
    pub(super) fn unjudged(&mut self) {
        self.word.clear();
        self.failure = None;
        self.entries.iter_mut().for_each(|entry| entry.word = "");
    }

    /// Its name and why it does not pass, for a terminal.
    pub(crate) fn failure_line(&self) -> Option<String> {
        let name = self.file.as_ref().unwrap_or(&self.design);
        Some(printable(&format!("{}  {name}: {}", self.word, self.failure.as_ref()?)) + "\n")
    }

    /// The `title` of its question file.
    pub(super) fn own_title(&self) -> Option<&str> {
        let is_own = self.run.is_some() && self.file.as_ref().is_some_and(|file| *file != self.title);
        is_own.then_some(&self.title)
    }

    pub(super) fn standing(&self) -> Standing {
        Standing {
            word: self.word.clone(),
            file: self.file.as_deref().map(printable),
            title: self.own_title().map(str::to_owned),
            design: self.design.clone(),
            baseline: self.baseline.clone(),
            text: self.conclusion.join(" "),
        }
    }
}

impl Entry {
    fn of_check(verdict: &Verdict, worded: &WordedViolation, is_story: bool, is_of_baseline: bool) -> Self {
        let change = verdict.of_violation.change;
        let other = verdict.of_violation.other_configuration.clone();
        let steps = verdict.path.as_ref().map(|path| Steps {
            configuration: verdict.configuration.clone(),
            path: path.clone(),
            headings: worded.headings.clone(),
        });
        Self {
            word: if is_of_baseline { baselines_word(change) } else { entry_word(verdict.as_expected) },
            title: format!("{}{}", lead(change), worded.text),
            review: change.map(|effect| Review { effect, is_of_baseline, other, runs: None }),
            text: worded.explanation.clone().filter(|text| !worded.text.contains(text)).unwrap_or_default(),
            steps,
            harm: Harm::Violation(verdict.property.clone()),
            cause: verdict.of_violation.cause.cause.clone(),
            is_shortest: !is_story && verdict.of_violation.shortest != Some(false),
            ..Self::default()
        }
    }

    /// What a KIP or a fix does for its column. `verdicts` are those of all columns.
    fn fixed_by_column(question: &QuestionResult, verdicts: &[Verdict]) -> Vec<Self> {
        let mut entries = Vec::new();
        for worded in &question.fixed_by_column {
            let is_baselines = |one: &&Verdict| Some(&one.configuration) == question.baseline_configuration.as_ref();
            let Some(verdict) = verdicts.iter().filter(is_baselines).find(|one| one.property == worded.property) else {
                continue;
            };
            let mut verdict = verdict.clone();
            verdict.of_violation.change = Some(Effect::Fixed);
            verdict.of_violation.other_configuration = Some(question.configuration.clone());
            entries.push(Self::of_check(&verdict, worded, false, true));
        }
        entries
    }

    fn unjudged(found: &Unjudged) -> Self {
        Self {
            word: "FAIL",
            title: format!("{} is violated in {}", found.name, found.configuration),
            steps: Some(Steps::new(&found.configuration, &found.path)),
            harm: Harm::Violation(found.property.clone()),
            ..Self::default()
        }
    }

    fn of_hunt(one: &HuntVerdict, is_of_baseline: bool) -> Self {
        let word = match one.change {
            _ if is_of_baseline => baselines_word(one.change),
            _ if one.expected_by_file || !one.as_expected => entry_word(one.as_expected),
            Some(Effect::Undecided) => "ERROR",
            _ => "NOTE",
        };
        let lead = lead(one.change);
        // The reports of 0.2.0 have no `title`.
        let cause = one.known_limit.as_ref().unwrap_or(&one.cause);
        let title = if one.title.is_empty() { format!("{lead}{cause} ({})", one.name) } else { one.title.clone() };
        Self {
            word,
            title,
            text: one.description.clone(),
            steps: Some(Steps::new(&one.configuration, &one.path)),
            harm: if one.stall.is_some() { Harm::Endless } else { Harm::Violation(one.property.clone()) },
            cause: Some(one.cause.clone()),
            is_shortest: one.shortest,
            review: one.change.map(|effect| Review {
                effect,
                is_of_baseline,
                other: one.other_configuration.clone(),
                runs: one.runs.clone(),
            }),
            is_further_cause: false,
            page: None,
            command: Some(one.command.clone()).filter(|command| !command.is_empty()),
        }
    }

    fn of_cost(cost: &ReportedCost) -> Self {
        // A loss on a cluster has no steps, and the reports of 0.2.0 have only the events.
        let steps = Some(Steps::new(&cost.configuration, &cost.path)).filter(|steps| !steps.path.is_empty());
        let other = Some(cost.other_configuration.clone()).filter(|name| !name.is_empty());
        Self {
            word: entry_word(cost.as_expected),
            title: cost.harm.clone(),
            harm: Harm::Ending(cost.ending.clone().unwrap_or_else(|| sentence(&cost.harm))),
            text: format!("The events: {}. {}", cost.events.join("; "), cost.description),
            steps,
            review: Some(Review { effect: Effect::Added, is_of_baseline: false, other, runs: cost.runs.clone() }),
            command: Some(cost.command.clone()).filter(|command| !command.is_empty()),
            ..Self::default()
        }
    }
}

impl Steps {
    fn new(configuration: &str, path: &str) -> Self {
        Self { configuration: configuration.to_owned(), path: path.to_owned(), headings: Vec::new() }
    }
}
