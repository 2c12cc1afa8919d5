//! The table of a review, on one screen.

use std::fmt::Write;

use fencepost_bugs::Bug;
use fencepost_engine::comparison;
use fencepost_registry::PropertyKind;
use indexmap::IndexSet;

use super::details::{harm_in_values, with_noun};
use super::equal_events::Cost;
use super::kind::HarmKind;
use super::recorded::RecordedHarm;
use super::rows::{Harm, Row, Verdict, rows};
use super::{HuntResult, Judged};
use crate::cause::{Cause, Length};
use crate::compare::Presence;
use crate::render::steps::counted;
use crate::render::text::hanging;

/// The width of the first column.
const INDENT: usize = 14;
/// Beyond this many, the older bugs or the passing rows with one verdict share a line.
const MOST_LINES: usize = 3;

/// One or several rows in words.
struct Line {
    word: &'static str,
    name: String,
    /// What the name leaves open, as a clause.
    result: String,
    /// For a row that needs the user's attention, its sentence and the command that shows it.
    sentence: Option<String>,
    command: Option<String>,
}

pub(super) fn text(outcome: &HuntResult) -> String {
    let mut out = String::new();
    for Line { word, name, result, sentence, command } in lines(outcome) {
        let text = if result.is_empty() { name } else { format!("{name}: {result}") };
        out += &hanging(&format!("{:INDENT$}", format!("  {word}")), &text);
        out.extend(sentence.map(|sentence| hanging(&" ".repeat(INDENT), &sentence)));
        if let Some(command) = command {
            let _ = writeln!(out, "    {command}");
        }
    }
    out
}

/// The cells of the same table, below a row of headings. It is empty if there is nothing to compare.
pub(super) fn table(outcome: &HuntResult) -> Vec<Vec<String>> {
    let lines = if outcome.is_changed { lines(outcome) } else { Vec::new() };
    let headings = (!lines.is_empty()).then(|| ["Effect", "Bug", "Result"].map(str::to_owned).to_vec());
    let cells = lines.into_iter().map(|line| vec![line.word.to_owned(), line.name, line.result]);
    headings.into_iter().chain(cells).collect()
}

fn lines(outcome: &HuntResult) -> Vec<Line> {
    let mut lines = Vec::new();
    for group in rows(outcome).chunk_by(|one, next| (one.verdict, one.fails) == (next.verdict, next.fails)) {
        let Row { verdict, fails, .. } = group[0];
        let may_share = !fails && verdict != Verdict::MaybeAdded
            || matches!(verdict, Verdict::Added(HarmKind::Sooner) | Verdict::Unchanged);
        if verdict == Verdict::Unchanged && !fails {
            let name = with_noun(group.len(), "known bug(s)");
            lines.push(Line { word: verdict.word(), name, result: String::new(), sentence: None, command: None });
        } else if may_share && group.len() > MOST_LINES {
            lines.push(shared_line(group, outcome));
        } else {
            lines.extend(group.iter().map(|row| line(row, outcome)));
        }
    }
    lines
}

/// It has the command of the first row, which is the most harmful.
fn shared_line(group: &[Row<'_>], outcome: &HuntResult) -> Line {
    let own: Vec<_> = group.iter().map(|row| line(row, outcome)).collect();
    let name = own.iter().map(|line| line.name.as_str()).collect::<Vec<_>>().join(", ");
    let result = match group[0].verdict {
        Verdict::Added(_) if !group[0].fails => "the file accepts them",
        Verdict::MaybeFixed => "they may be fixed",
        Verdict::Partly => "a harm of each is gone, but not its faulty step",
        _ => "",
    };
    let variant = &outcome.variant;
    let sentence = match group[0].verdict {
        Verdict::Unchanged => format!("These are bugs of {variant} too; this shows the first."),
        _ => format!("These bugs of {variant} now follow events that were harmless; this shows the first."),
    };
    let command = own[0].command.clone();
    Line { word: own[0].word, name, result: result.to_owned(), sentence: command.as_ref().map(|_| sentence), command }
}

fn line(row: &Row<'_>, outcome: &HuntResult) -> Line {
    let mut line = match row.harms[0] {
        Harm::Violation(judged) if row.verdict >= Verdict::Fixed && row.verdict != Verdict::Unchanged => {
            return of_baseline(judged, row.verdict);
        }
        Harm::Violation(judged) => of_violation(judged, row.verdict),
        Harm::Cost(cost) => of_cost(cost, row, outcome),
        Harm::Recorded(harm) => of_recorded(harm, row.verdict),
        Harm::Unseen(bug) => return of_unseen(bug, row.verdict),
    };
    let mut others: IndexSet<_> = row.harms.iter().map(name_of).collect();
    others.shift_remove_index(0);
    if !others.is_empty() {
        let _ = write!(line.result, "; also {}", Vec::from_iter(others).join(", "));
    }
    if row.fails || row.verdict == Verdict::MaybeAdded {
        return line;
    }
    if matches!(row.verdict, Verdict::Added(_) | Verdict::Unexplained) {
        line.result += "; the file accepts it";
    }
    Line { sentence: None, command: None, ..line }
}

fn name_of<'a>(harm: &Harm<'a>) -> &'a str {
    match harm {
        Harm::Violation(judged) => judged.entry.case.property_name(),
        Harm::Cost(cost) => cost.name(),
        Harm::Recorded(harm) => &harm.pair.harm,
        Harm::Unseen(bug) => bug.name,
    }
}

/// The name of a known limit can be only the start of its description.
fn bug_name(judged: &Judged) -> Option<String> {
    let label = judged.entry.diagnosis.label().filter(|_| judged.entry.cause().permitted().is_none())?;
    let property = judged.entry.case.property_name();
    Some(if label.starts_with("limit-") { format!("{property} (a known limit)") } else { label })
}

/// The known bug's title, or else what its steps end in.
fn sentence_of(judged: &Judged) -> String {
    let entry = &judged.entry;
    let title = match entry.diagnosis.known().and_then(Cause::bug) {
        Some(bug) if bug.is_withdrawn() => {
            Some(format!("The design has a planted bug that resembles {}: {}", bug.name, bug.title))
        }
        Some(bug) => Some(bug.title.to_owned()),
        None => entry.diagnosis.words(Length::Long).or_else(|| harm_in_values(&entry.case)),
    };
    let text = title.unwrap_or_else(|| format!("It is not true that {}", entry.case.statement()));
    format!("{}.", text.trim_end_matches('.'))
}

fn of_violation(judged: &Judged, verdict: Verdict) -> Line {
    let entry = &judged.entry;
    let (case, property) = (&entry.case, entry.case.property_name());
    let is_promise = |name: &&str| case.config.instance.property_kind(name) == PropertyKind::Promise;
    let name = bug_name(judged).unwrap_or_else(|| property.to_owned());
    let named = if name.starts_with(property) { "this" } else { "the" };
    let own = if name.starts_with(property) { String::new() } else { format!(" {property}") };
    let steps = counted(case.path.steps());
    let mut result = match judged.properties.iter().copied().find(is_promise) {
        Some(promise) if promise == property => format!("breaks {named} promise{own} in {steps}"),
        Some(promise) => format!("fails {named} mechanism check{own} in {steps}, and breaks the promise {promise}"),
        None => format!("fails only {named} mechanism check{own}, in {steps}"),
    };
    if entry.diagnosis.known().is_none() && entry.name() != property {
        let _ = write!(result, ", because of {}", entry.name());
    }
    if let Some(when) = entry.cause().permitted() {
        let _ = write!(result, ", {when}");
    }
    for (_, words) in &judged.events_off {
        let _ = write!(result, ", with {words}");
    }
    if let Some(Presence::Undecided(doubt)) = entry.compared.as_ref().map(|compared| &compared.presence) {
        let _ = write!(result, "; it may be added, but {doubt}");
    }
    Line { word: verdict.word(), name, result, sentence: Some(sentence_of(judged)), command: judged.command.clone() }
}

fn of_baseline(judged: &Judged, verdict: Verdict) -> Line {
    let entry = &judged.entry;
    let property = entry.case.property_name();
    let result = match entry.compared.as_ref().map(|compared| &compared.presence) {
        _ if verdict == Verdict::Partly => {
            format!("its steps no longer violate {property}, but its faulty step remains")
        }
        Some(Presence::Undecided(doubt)) => format!("it may be fixed, but {doubt}"),
        _ => sentence_of(judged),
    };
    let name = bug_name(judged).unwrap_or_else(|| property.to_owned());
    Line { word: verdict.word(), name, result, sentence: None, command: None }
}

fn of_cost(cost: &Cost, row: &Row<'_>, outcome: &HuntResult) -> Line {
    let harmful = &cost.harmful;
    let events = with_noun(harmful.events.len(), "event(s)");
    let sentence = match (&cost.outage, harmful.harm) {
        (Some(outage), _) => outage.obstacle.clone(),
        (None, comparison::Harm::Loses) => format!("After the same events, {} keeps that record.", outcome.variant),
        (None, _) => format!("After the same events, {} does not.", outcome.variant),
    };
    let (name, result) = match &cost.known {
        Some(_) => (row.bug.clone(), format!("the design {} after {events} ({})", harmful.harm, cost.name())),
        None => (cost.name().to_owned(), format!("the design {} after {events}, because of {}", harmful.harm, row.bug)),
    };
    Line { word: row.verdict.word(), name, result, sentence: Some(sentence), command: Some(cost.command.clone()) }
}

fn of_recorded(harm: &RecordedHarm, verdict: Verdict) -> Line {
    Line {
        word: verdict.word(),
        name: harm.name.clone(),
        result: format!("{}; no model shows that harm", harm.title),
        sentence: Some(harm.sentence.clone()),
        command: Some(harm.command.clone()),
    }
}

fn of_unseen(bug: &Bug, verdict: Verdict) -> Line {
    let result = if verdict == Verdict::Fixed {
        format!("{}. That step is gone, but the model shows no harm of it.", bug.title)
    } else {
        "the design has its fix, but no run of the baseline showed the bug".to_owned()
    };
    Line { word: verdict.word(), name: bug.name.to_owned(), result, sentence: None, command: None }
}
