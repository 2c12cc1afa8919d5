//! What a check found, on one screen.

use std::fmt::Write;

use fencepost_core::findings::FINDINGS;
use fencepost_core::registry::Registry;
use fencepost_fixtures::program::wrap;
use indexmap::IndexMap;

use super::answer::{Answer, Caveat};
use super::table::{NOTABLE_COLLISIONS, notices, totals};
use super::{comparison, details, kip, named, overview};
use crate::check::outcome::{FEW, Outcome, Run};
use crate::check::progress::short;
use crate::render::text::{COLUMNS, paragraph, wrapped};
use crate::route::{BugTable, Comparison, designs, why_untraced};

/// The most lines about the configurations that have no answer of their own.
const LINES: usize = 40;

/// What the command line adds to a summary.
#[derive(Default)]
pub(crate) struct View {
    pub(crate) verbose: bool,
    pub(crate) alternatives: bool,
    pub(crate) kips: Vec<Comparison>,
    /// The named bugs that no KIP's table shows.
    pub(crate) bugs: Vec<BugTable>,
    /// The columns of those bugs that are not part of the check's verdict and reports.
    pub(crate) further: Option<Outcome>,
    /// The full names of the configurations that ran only for those KIPs and bugs.
    pub(crate) covered: Vec<String>,
    /// The full names of the configurations that come first.
    pub(crate) order: Vec<String>,
    /// The names of the bugs that the run has shown, each with a sentence about its fix.
    pub(crate) confirmed: Vec<(String, String)>,
}

/// The answers of a check, and where each one appears.
pub(crate) struct Summary<'a> {
    pub(super) outcome: &'a Outcome,
    pub(super) answers: Vec<Answer<'a>>,
    pub(super) program: &'a str,
    view: &'a View,
    /// The designs that share their bounds, and so a table.
    tables: IndexMap<String, Vec<&'a Run>>,
    /// The runs that are only counted by protocol.
    many: Vec<&'a Run>,
}

impl<'a> Summary<'a> {
    pub(crate) fn new(outcome: &'a Outcome, view: &'a View, registry: &Registry, program: &'a str) -> Self {
        let has_room = outcome.runs.len() <= FEW && outcome.report.stale.is_empty();
        let (mut few, many): (Vec<_>, Vec<_>) = outcome.runs.iter().partition(|run| run.named || has_room);
        few.sort_by_key(|run| view.order.iter().position(|name| name == run.subject.name()).unwrap_or(usize::MAX));
        // A question file has expectations of its own, so it is never a column.
        let mut tables = comparison::by_bounds(few.into_iter().filter(|run| run.file.is_none() && !view.covers(run)));
        tables.retain(|_, runs| runs.len() > 1);
        Self { outcome, answers: Answer::all(outcome, registry, program), program, view, tables, many }
    }

    /// False if the run is only a table's column, or one of many.
    pub(super) fn is_alone(&self, Answer { run, .. }: &Answer<'_>) -> bool {
        !self.view.covers(run) && self.tables.values().flatten().chain(&self.many).all(|one| !std::ptr::eq(*one, *run))
    }

    pub(super) fn alone(&self) -> impl Iterator<Item = &Answer<'a>> {
        self.answers.iter().filter(|answer| self.is_alone(answer))
    }

    pub(crate) fn text(&self) -> String {
        let Self { outcome, view: View { verbose, .. }, .. } = self;
        let is_column = |one: &Answer<'_>| self.many.iter().all(|run| !std::ptr::eq(*run, one.run));
        let shown = self.answers.iter().filter(|one| self.is_alone(one) || *verbose && is_column(one));
        let questions: String = shown.map(|answer| question(outcome, answer, *verbose)).collect();
        let assumptions = if *verbose { super::scope::assumptions(&outcome.assumptions) } else { String::new() };
        [self.problems(), self.comparisons(), questions, self.rest(*verbose), assumptions, self.result(), self.next()]
            .concat()
    }

    /// The last lines of a failed table: each question file that fails, with its cause.
    pub(crate) fn failed_files(&self) -> String {
        let files = self.answers.iter().filter(|answer| answer.run.file.is_some());
        let lines = files.filter_map(|answer| Some(format!("FAIL  {}\n  {}\n", answer.heading, answer.failure()?)));
        let lines: String = lines.collect();
        if lines.is_empty() { lines } else { format!("\nFor a short report, add --format summary.\n{lines}") }
    }

    /// What is wrong with the runs that have no answer of their own, and with the matrix.
    pub(super) fn problems(&self) -> String {
        let (mut out, mut waiting) = (String::new(), 0);
        for answer @ Answer { run, .. } in self.answers.iter().filter(|one| !self.is_alone(one)) {
            if run.unviolated.is_none() && run.failed_assertion.is_none() && self.outcome.verdicts(run)[0].unique <= 1 {
                waiting += 1;
            } else if self.outcome.unexpected(run).next().is_some() {
                let violations = answer.violations.iter().filter(|one| !one.verdict.as_expected);
                let lines = answer.problems.iter().cloned().chain(violations.map(super::answer::Violation::line));
                let _ =
                    writeln!(out, "UNEXPECTED {}\n  {}", run.subject.name(), lines.collect::<Vec<_>>().join("\n  "));
            }
        }
        out.extend((waiting > 0).then(|| format!("NOT STARTED: {}\n", overview::configurations(waiting))));
        let notices = notices(&self.outcome.report, self.program).replace("\n\n", "\n");
        fit(&out, 2 * LINES / 5) + &fit(notices.trim(), LINES / 5)
    }

    pub(super) fn comparisons(&self) -> String {
        let kips = self.view.kips.iter().map(|one| kip::text(self.outcome, one, self.view, self.program));
        let tables: String = self.tables.values().map(|runs| comparison::table(self.outcome, runs)).collect();
        let bugs: String =
            self.view.bugs.iter().map(|one| named::text(self.outcome, one, self.view, self.program)).collect();
        kips.collect::<Vec<_>>().join("\n") + &bugs + &tables
    }

    fn overview(&self) -> Option<String> {
        overview::rows(self.outcome).filter(|_| !self.many.is_empty())
    }

    /// The many runs by protocol.
    pub(super) fn rest(&self, verbose: bool) -> String {
        let by_protocol = || self.many.chunk_by(|a, b| a.protocol == b.protocol);
        let protocols = || by_protocol().map(|runs| overview::protocol(self.outcome, runs)).collect::<String>();
        match self.overview() {
            overview if verbose => overview.unwrap_or_default() + &protocols(),
            Some(rows) => rows + &overview::rest(self.outcome),
            None => fit(&protocols(), LINES - self.problems().lines().count()),
        }
    }

    /// The last word. A run that was cut short or tested nothing needs the details.
    fn result(&self) -> String {
        let (report, conclusion) = (&self.outcome.report, self.outcome.conclusion());
        let reports = || [report].into_iter().chain(self.view.further.iter().map(|outcome| &outcome.report));
        let (states, seconds) = (reports().map(|one| one.unique).sum(), reports().map(|one| one.seconds).sum::<f64>());
        let cost = format!("{} states in {seconds:.1} s", short(states));
        let (wrong, all) = (self.answers.iter().filter(|one| !one.passes).count(), self.answers.len());
        match conclusion.exit_code() {
            _ if self.view.verbose || report.expected_collisions >= NOTABLE_COLLISIONS => {
                totals(self.outcome, &conclusion)
            }
            0 => format!("PASS  All as expected: {cost}.\n"),
            1 if wrong > 0 => {
                format!("FAIL  Unexpected results in {wrong} of {}: {cost}.\n", overview::configurations(all))
            }
            _ => totals(self.outcome, &conclusion),
        }
    }

    fn next(&self) -> String {
        let Self { outcome, view, program, .. } = self;
        let mut steps = Vec::new();
        let failing =
            self.answers.iter().find(|one| outcome.unexpected(one.run).next().is_some() && !self.is_alone(one));
        if let Some(Answer { run, .. }) = failing {
            let walks = if run.unviolated.is_none() { " --walks 10000 --seed 1" } else { "" };
            steps.push(format!("check {}{walks}", run.subject.name()));
        }
        if self.overview().is_some() {
            let kip = designs().kips.keys().next().expect("a KIP has a comparison");
            steps.extend([format!("check {kip}"), format!("show {kip}"), "explore".to_owned()]);
        } else if view.confirmed.is_empty() && view.kips.is_empty() {
            steps.extend(self.to_show().map(|arguments| format!("show {arguments}")));
        }
        steps.extend(view.confirmed.iter().map(|(name, _)| format!("show {name}")));
        let has_test =
            |name: &String| why_untraced(name).is_none() && view.confirmed.iter().any(|(own, _)| own == name);
        let exported = view.bugs.iter().filter(|one| one.bug.past().is_some() || one.bug.finding().is_some());
        let exported = exported.filter(|one| one.with.is_some()).map(|one| one.bug.name()).filter(has_test);
        steps.extend(exported.map(|name| format!("export {name} --directory traces")));
        let with_more =
            view.kips.iter().filter(|one| !view.alternatives && !designs().kips[one.kip].rejected.is_empty());
        steps.extend(with_more.map(|one| format!("check {} --alternatives", one.kip)));
        steps.extend((!outcome.not_run.is_empty()).then(|| "check --all".to_owned()));
        let commands = steps.iter().map(|step| format!("`{program} {step}`"));
        if steps.is_empty() { String::new() } else { wrapped("Next:", 6, commands) }
    }

    /// After a pass: a story or a finding that the check has run, or else its first expected violation. After a failure: a
    /// story that has failed without a counterexample, because every other failure has its own commands.
    fn to_show(&self) -> Option<String> {
        let mut stories = self.answers.iter().filter(|one| one.run.telling.is_some());
        if self.answers.iter().any(|one| !one.passes) {
            return stories
                .find(|one| !one.passes && one.commands.is_empty())
                .map(|one| one.run.arguments().to_owned());
        }
        let finding = FINDINGS
            .iter()
            .find(|it| self.answers.iter().any(|one| it.shows_in(one.run.subject.model(), one.run.subject.name())));
        let first = |Answer { run, violations, .. }: &Answer<'_>| {
            Some(format!("{} --violates {}", run.arguments(), run.property_name(&violations.first()?.verdict.property)))
        };
        let name = stories.next().map(|one| one.run.arguments()).or(finding.map(|finding| finding.name));
        name.map(str::to_owned).or_else(|| self.answers.iter().find_map(first))
    }
}

impl View {
    fn covers(&self, run: &Run) -> bool {
        run.file.is_none() && self.covered.iter().any(|name| name == run.subject.name())
    }
}

/// One question's answer.
pub(super) fn question(outcome: &Outcome, answer: &Answer<'_>, verbose: bool) -> String {
    let Answer { run, heading, problems, violations, counterexample, tried, not_tried, caveats, commands, .. } = answer;
    let mut out = format!("{:6}{heading}\n", if answer.passes { "ok" } else { "FAIL" });
    match &run.failed_assertion {
        Some(failed) => out += &failed.to_string(),
        // A command must stay on one line.
        None => out.extend(
            problems.iter().map(|one| if one.contains(" --violates ") { format!("  {one}\n") } else { paragraph(one) }),
        ),
    }
    out.extend(counterexample.iter().map(|one| paragraph(&violations[0].line()) + &one.text()));
    if run.unviolated.is_some() || !violations.is_empty() {
        let _ = writeln!(out, "  {}", details::verdict_line(outcome, run, tried));
    }
    for line in answer.other_violations(verbose) {
        let _ = writeln!(out, "    {}", wrap(&line, COLUMNS - 6).join("\n      "));
    }
    if verbose {
        out.extend(
            run.asked
                .iter()
                .map(|asked| paragraph(&format!("Checked {}.", fencepost_fixtures::program::printable(asked)))),
        );
        return out + &details::scope(outcome, run) + &details::undecided(run) + &details::labelled(commands);
    }
    out.extend((answer.passes && !not_tried.is_empty()).then(|| format!("  Not tried: {}.\n", not_tried.join(", "))));
    out.extend(caveats.iter().filter_map(|(kind, text)| match kind {
        Caveat::Sampled => None,
        Caveat::Warning => Some(paragraph(&format!("Warning: {text}"))),
        Caveat::Unchecked | Caveat::Note => Some(paragraph(text)),
    }));
    out + &details::labelled(commands)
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
