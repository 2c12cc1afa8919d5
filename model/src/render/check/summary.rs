//! What a check found, on one screen: each conclusion with its rows, each failure, what was not covered, and the totals.

use std::fmt::Write;

use fencepost_bugs::Bug;
use fencepost_engine::program;
use fencepost_fixtures::program::wrap;
use indexmap::{IndexMap, IndexSet};

use super::answer::{Answer, Caveat};
use super::bug::Compared;
use super::table::{NOTABLE_COLLISIONS, notices, places, table, totals, untested};
use super::{comparison, details, overview, scope};
use crate::check::outcome::{CheckResult, Run};
use crate::check::plan::FEW;
use crate::check::progress::short;
use crate::render::text::{COLUMNS, covered, paragraph, wrapped};
use crate::route::{designs, why_untraced};

/// The most lines about the configurations that have no answer of their own.
const LINES: usize = 40;

/// The answers of a check, and where each one appears.
pub(crate) struct Summary<'a> {
    pub(super) outcome: &'a CheckResult,
    pub(super) answers: Vec<Answer<'a>>,
    verbose: bool,
    pub(super) bugs: Vec<Compared<'a>>,
    /// The designs that share their bounds, and so a table.
    tables: Vec<Vec<&'a Run>>,
    /// The runs that are only counted by protocol.
    many: Vec<&'a Run>,
    /// The runs that are printed in full.
    alone: Vec<&'a Run>,
}

impl<'a> Summary<'a> {
    pub(crate) fn new(outcome: &'a CheckResult, verbose: bool) -> Self {
        let (runs, comparisons) = (outcome.runs(), &outcome.plan.comparisons);
        let has_room = runs.len() <= FEW && outcome.report.stale.is_empty();
        let (mut tables, mut many, mut alone) = (IndexMap::<_, Vec<_>>::new(), Vec::new(), Vec::new());
        let findings = comparisons.iter().filter(|one| one.bugs[0].0.finding().is_some());
        for run in runs {
            if !run.job.is_asked || findings.clone().any(|one| run.job.fills(one.tables[0].before())) {
                // A bug's table has its other results.
                alone.extend(run.counterexample.as_ref().map(|_| run));
            } else if !run.job.is_named && !has_room {
                many.push(run);
            } else if run.file().is_some() || run.job.baseline.is_some() {
                alone.push(run);
            } else {
                tables.entry(comparison::scenario(run)).or_default().push(run);
            }
        }
        let (tables, single): (Vec<_>, Vec<_>) = tables.into_values().partition(|runs| runs.len() > 1);
        alone.extend(single.concat());
        let bugs = comparisons.iter().map(|one| Compared::new(one, outcome)).collect();
        Self { outcome, answers: runs.iter().map(Answer::of).collect(), verbose, bugs, tables, many, alone }
    }

    /// False if the run is only a table's column, or one of many.
    pub(super) fn is_alone(&self, answer: &Answer<'_>) -> bool {
        self.alone.iter().any(|run| std::ptr::eq(*run, answer.run))
    }

    pub(crate) fn text(&self) -> String {
        let Self { outcome, verbose, .. } = *self;
        let is_column = |one: &Answer<'_>| self.many.iter().all(|run| !std::ptr::eq(*run, one.run));
        let shown = self.answers.iter().filter(|one| self.is_alone(one) || verbose && is_column(one));
        let questions: String = shown.map(|answer| self.question(answer, verbose)).collect();
        let assumptions = if verbose { scope::assumptions(&outcome.plan.assumptions) } else { String::new() };
        [self.comparisons(), self.problems(), questions, self.rest(verbose), assumptions, self.next(), self.result()]
            .concat()
    }

    /// One line per verdict, and then the whole answer of each run that the user has named or that has failed.
    pub(crate) fn table(&self) -> String {
        let CheckResult { report, plan, .. } = self.outcome;
        let (shown, others): (Vec<_>, Vec<_>) =
            self.answers.iter().partition(|one| one.run.job.is_named || !one.run.passes());
        let others: Vec<_> = others.iter().map(|one| one.run).collect();
        let open: IndexSet<_> = comparison::left_open(&others).into_iter().collect();
        let answers =
            shown.into_iter().flat_map(|answer| ["\n".to_owned(), self.question(answer, true)]).chain(open).collect();
        let notes = scope::assumptions(&plan.assumptions) + &notices(report) + "\n" + &places(&report.places);
        [table(self.outcome), answers, notes, untested(self.outcome), totals(self.outcome), self.last_line()].concat()
    }

    /// What is wrong with the runs that have no answer of their own, and with the matrix.
    pub(super) fn problems(&self) -> String {
        let (mut out, mut waiting) = (String::new(), 0);
        for answer @ Answer { run, .. } in self.answers.iter().filter(|one| !self.is_alone(one)) {
            if run.unviolated.is_none() && run.failed_assertion.is_none() && run.summary().unique <= 1 {
                waiting += 1;
            } else if run.unexpected().next().is_some() {
                let violations = answer.violations.iter().filter(|one| !one.as_expected).map(|one| answer.line(one));
                let lines: Vec<_> = answer.problems.iter().cloned().chain(violations).collect();
                let _ = writeln!(out, "UNEXPECTED {}\n  {}", run.instance.name(), lines.join("\n  "));
            }
        }
        out.extend((waiting > 0).then(|| format!("NOT STARTED: {}\n", overview::configurations(waiting))));
        let notices = notices(&self.outcome.report).replace("\n\n", "\n");
        fit(&out, 2 * LINES / 5) + &fit(notices.trim(), LINES / 5)
    }

    pub(super) fn comparisons(&self) -> String {
        let bugs = self.bugs.iter().map(|one| one.text(self.verbose, self.outcome.plan.has_alternatives));
        bugs.chain(self.tables.iter().map(|runs| comparison::table(runs))).collect()
    }

    fn overview(&self) -> Option<String> {
        overview::rows(self.outcome).filter(|_| !self.many.is_empty())
    }

    /// The many runs by protocol.
    pub(super) fn rest(&self, verbose: bool) -> String {
        let by_protocol = || self.many.chunk_by(|a, b| a.job.protocol == b.job.protocol);
        let protocols = || by_protocol().map(overview::protocol).collect::<String>();
        match self.overview() {
            overview if verbose => overview.unwrap_or_default() + &protocols(),
            Some(rows) => rows + &overview::rest(self.outcome),
            None => fit(&protocols(), LINES - self.problems().lines().count()),
        }
    }

    /// What tested nothing, and then the totals.
    fn result(&self) -> String {
        let has_details = self.verbose || self.outcome.report.expected_collisions >= NOTABLE_COLLISIONS;
        let details = if has_details { totals(self.outcome) } else { String::new() };
        [untested(self.outcome), details, self.last_line()].concat()
    }

    /// The line that ends every format on standard output. Its first word stands for the exit code.
    fn last_line(&self) -> String {
        let word = ["PASS", "FAIL"].get(usize::from(self.outcome.conclusion().exit_code())).unwrap_or(&"ERROR");
        format!("{word}  {}\n", self.conclusion())
    }

    /// The rest of that line.
    pub(crate) fn conclusion(&self) -> String {
        let (report, code) = (&self.outcome.report, self.outcome.conclusion().exit_code());
        let cost = format!("{} states in {:.1} s", short(report.unique), report.seconds);
        let wrong = self.answers.iter().filter(|one| !one.run.passes()).count();
        let of_bugs = self.bugs.iter().filter_map(Compared::totals).reduce(|all, one| format!("{all}; {one}"));
        let is_only_bugs =
            self.answers.iter().all(|one| !one.run.job.is_asked || !self.is_alone(one) && self.many.is_empty());
        match (code, of_bugs.filter(|_| is_only_bugs && self.tables.is_empty())) {
            (0 | 1, Some(totals)) => totals,
            (0, None) => format!("All as expected: {cost}."),
            (1, None) if wrong == 0 => format!("The coverage differs from the matrix: {cost}."),
            (1, None) => {
                format!("Unexpected results in {wrong} of {}: {cost}.", overview::configurations(self.answers.len()))
            }
            (2, _) => format!("Not all that you named was tested: {cost}."),
            (3, _) => format!("The matrix is stale: {cost}."),
            _ => format!("CUT SHORT: any violation is real, and the rest is undecided: {cost}."),
        }
    }

    fn next(&self) -> String {
        let (outcome, mut steps) = (self.outcome, Vec::new());
        let failing = self.answers.iter().find(|one| one.run.unexpected().next().is_some() && !self.is_alone(one));
        if let Some(Answer { run, .. }) = failing {
            let walks = if run.unviolated.is_none() { " --walks 10000 --seed 1" } else { "" };
            steps.push(format!("check {}{walks}", run.instance.name()));
        }
        if self.overview().is_some() {
            let kip = designs().kips.keys().next().expect("a KIP has a comparison");
            steps.extend([format!("check {kip}"), format!("show {kip}"), "explore".to_owned()]);
        } else if self.bugs.is_empty() {
            steps.extend(self.to_show().map(|arguments| format!("show {arguments}")));
        }
        for one in &outcome.plan.comparisons {
            let (name, bug) = (&one.name, &one.bugs[0].0);
            let has_test = bug.safe_fix().is_some()
                && (bug.past().is_some() || bug.finding().is_some())
                && why_untraced(name).is_none();
            steps.extend(match one.kip {
                Some(kip) => (!outcome.plan.has_alternatives && !kip.rejected.is_empty())
                    .then(|| format!("check {name} --alternatives")),
                None => (has_test && outcome.confirmed.iter().any(|(own, _)| own == name))
                    .then(|| format!("export {name} --directory traces")),
            });
        }
        steps.extend((!outcome.plan.not_run.is_empty()).then(|| "check --all".to_owned()));
        let commands = steps.iter().map(|step| format!("`{} {step}`", program()));
        if steps.is_empty() { String::new() } else { wrapped("Next:", 6, commands) }
    }

    /// After a pass: a story or a finding that the check has run, or else its first expected violation. After a failure: a
    /// story that has failed without a counterexample, because every other failure has its own commands.
    fn to_show(&self) -> Option<String> {
        let mut stories = self.answers.iter().filter(|one| one.run.story_report.is_some());
        if self.answers.iter().any(|one| !one.run.passes()) {
            return stories
                .find(|one| !one.run.passes() && one.commands().is_empty())
                .map(|one| one.run.arguments().to_owned());
        }
        let finding = Bug::modelled_findings()
            .find(|it| self.answers.iter().any(|one| it.shows_in(one.run.instance.model(), one.run.instance.name())));
        let first = |Answer { run, violations, .. }: &Answer<'_>| {
            Some(format!("{} --violates {}", run.arguments(), run.property_name(&violations.first()?.property)))
        };
        let name = stories.next().map(|one| one.run.arguments()).or(finding.map(|finding| finding.name));
        name.map(str::to_owned).or_else(|| self.answers.iter().find_map(first))
    }

    /// The table of a question with a rule. That of a bug has its own.
    fn against_baseline(&self, run: &Run) -> Option<String> {
        Some(comparison::against(self.outcome.column(run.job.baseline.as_ref().filter(|_| run.job.is_asked)?)?, run))
    }

    /// One question's answer.
    pub(super) fn question(&self, answer: &Answer<'_>, verbose: bool) -> String {
        let Answer { run, heading, problems, violations, .. } = answer;
        let mut out = format!("{}  {heading}\n", answer.word());
        match &run.failed_assertion {
            Some(failed) => out += &failed.to_string(),
            // A command must stay on one line.
            None => out.extend(
                problems
                    .iter()
                    .map(|one| if one.contains(" --violates ") { format!("  {one}\n") } else { paragraph(one) }),
            ),
        }
        if run.unviolated.is_some() || !violations.is_empty() {
            let _ = writeln!(out, "  {}", details::verdict_line(run));
        }
        out.extend(self.against_baseline(run));
        out.extend(run.counterexample.iter().map(|one| paragraph(&answer.line(violations[0])) + &one.text()));
        for line in answer.other_violations(verbose) {
            let _ = writeln!(out, "    {}", wrap(&line, COLUMNS - 6).join("\n      "));
        }
        out.extend(answer.kinds().as_deref().map(paragraph));
        if verbose {
            let asked = run.own().and_then(|own| own.asked.as_deref()).map(fencepost_fixtures::program::printable);
            out.extend(asked.map(|asked| paragraph(&format!("Checked {asked}."))));
            return out + &details::scope(run) + &details::undecided(run) + &details::labelled(&answer.commands());
        }
        out.extend(answer.caveats().iter().filter_map(|(kind, text)| match kind {
            Caveat::Sampled => None,
            Caveat::Warning => Some(paragraph(&format!("Warning: {text}"))),
            Caveat::Unchecked | Caveat::Note => Some(paragraph(text)),
        }));
        out + &details::labelled(&answer.commands()) + &covered(&answer.coverage())
    }
}

/// Cuts text to the screen's width and to `lines` lines.
fn fit(text: &str, lines: usize) -> String {
    let all = text.lines().count();
    let shown = if all > lines { lines - 1 } else { all };
    let mut out = String::new();
    for line in text.lines().take(shown) {
        let _ = if line.chars().count() > COLUMNS {
            let start = format!("{line:.0$}", COLUMNS - 3);
            writeln!(out, "{} ...", start.rsplit_once(' ').map_or("", |(words, _)| words))
        } else {
            writeln!(out, "{line}")
        };
    }
    if shown < all {
        let _ = writeln!(out, "  ({} more lines; --verbose and --format table show more)", all - shown);
    }
    out
}
