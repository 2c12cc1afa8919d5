//! The cells and the totals of every table that compares designs.

use indexmap::IndexSet;

use crate::cause::{Cause, Diagnosis};
use crate::check::outcome::Run;
use crate::check::scope::Standing;
use crate::compare::Compared;
use crate::render::steps::counted;
use crate::render::text::{COLUMNS, aligned};

pub(super) fn holds(run: &Run, id: &str) -> bool {
    run.violation(id).is_none() && run.unviolated.as_ref().is_some_and(|rest| rest.standing(id) == Standing::Holds)
}

pub(super) fn cell(run: &Run, id: &str) -> String {
    if let Some(verdict) = run.violation(id) {
        // The length of a random walk may not be the shortest.
        let path = run.paths().find(|(_, own, _)| *own == id && !run.is_sampled(id) && verdict.simulated.is_none());
        return path.map_or_else(|| "FAIL".to_owned(), |(_, _, path)| format!("FAIL, {}", counted(path.steps())));
    }
    if let Some(stop) = run.story_report.as_ref().and_then(|story_report| story_report.impossible.as_ref()) {
        return format!("stops at step {}", stop.step);
    }
    let word = match run.unviolated.as_ref().map(|rest| rest.standing(id)) {
        None => "cut short",
        Some(Standing::Holds) => "PASS",
        Some(Standing::Sampled) => "not violated",
        Some(Standing::Conditional(_)) => "partly checked",
        Some(Standing::NotChecked(_)) => "not checked",
        Some(Standing::NotExercised) => "not exercised",
    };
    word.to_owned()
}

/// The ids of the properties that one of the runs violates.
pub(super) fn violated(runs: &[&Run]) -> IndexSet<&'static str> {
    let of_run = |run: &&Run| {
        let ids = run.instance.properties().into_iter().map(|one| one.id);
        ids.filter(|id| run.violation(id).is_some()).collect::<Vec<_>>()
    };
    runs.iter().flat_map(of_run).collect()
}

/// Each row starts with its label. Columns that do not fit the screen continue in another block.
pub(super) fn table(rows: &[Vec<String>]) -> String {
    const INDENT: usize = 2;
    /// The spaces after each cell but the last.
    const GAP: usize = 3;
    let columns = rows.iter().map(Vec::len).max().unwrap_or(0);
    let width = |column: usize| GAP + rows.iter().filter_map(|row| row.get(column)).map(String::len).max().unwrap_or(0);
    let (mut blocks, mut start) = (Vec::new(), 1);
    while start < columns {
        let fits = |end: &usize| INDENT + width(0) + (start..*end).map(width).sum::<usize>() - GAP <= COLUMNS;
        let end = (start + 2..=columns).take_while(fits).last().unwrap_or(start + 1);
        let cells = |row: &Vec<String>| [&row[..1], &row[start.min(row.len())..end.min(row.len())]].concat();
        let rows = rows.iter().map(cells).filter(|row| row.iter().any(|cell| !cell.is_empty()));
        blocks.push(aligned(&rows.collect::<Vec<_>>()));
        start = end;
    }
    blocks.join("\n")
}

/// What a later design does to the properties of an earlier one.
#[derive(Default)]
pub(super) struct Totals {
    fixed: usize,
    /// These hold, but the later design still takes the faulty step of their bug.
    partly: usize,
    left: usize,
    broken: usize,
    /// Those that are left, and that the later design also violates in a way that the earlier one cannot.
    worse: usize,
    /// The later design has no violation of these, but its search did not show that they hold.
    undecided: usize,
    /// The names of the causes of those that are left. `None` stands for a cause without a name that people use.
    causes: IndexSet<Option<String>>,
}

impl Totals {
    /// A search that was cut short may have missed a violation, so it shows neither a fix nor a break.
    pub(super) fn add(&mut self, before: &Run, after: &Run, id: &str) {
        match [before, after].map(|run| run.violation(id).is_some()) {
            [false, _] if after.effects.adds(id) => self.broken += 1,
            [true, false] if after.effects.of_baseline.get(id).is_some_and(Compared::is_partial) => self.partly += 1,
            [true, false] if holds(after, id) => self.fixed += 1,
            [true, false] => self.undecided += 1,
            [_, true] => {
                self.left += 1;
                self.worse += usize::from(after.effects.adds(id));
                let is_plain_limit = |cause: &Cause| {
                    cause.limit().is_some_and(|limit| !limit.is_reported()) && cause.reported_finding().is_none()
                };
                let named = after.causes.get(id).filter(|one| !one.known().is_some_and(is_plain_limit));
                self.causes.insert(named.and_then(Diagnosis::label));
            }
            _ => {}
        }
    }

    /// As in "2 properties fixed, 1 left to KIP-320, 0 broken".
    pub(super) fn text(&self) -> String {
        let Self { fixed, partly, left, broken, worse, undecided, causes } = self;
        let worse = if *worse == 0 { String::new() } else { format!(", {worse} with an added bug") };
        let undecided = if *undecided == 0 { String::new() } else { format!(", {undecided} undecided") };
        let partly = if *partly == 0 { String::new() } else { format!(", {partly} whose bug keeps its faulty step") };
        let only = causes.first().and_then(Option::as_ref).filter(|_| causes.len() == 1);
        let cause = only.map_or_default(|cause| format!(" to {cause}"));
        format!(
            "{fixed} {} fixed, {left} left{cause}, {broken} broken{worse}{partly}{undecided}",
            if *fixed == 1 { "property" } else { "properties" }
        )
    }
}
