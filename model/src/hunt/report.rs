//! The result of a hunt as text.

use std::fmt::Write;

use super::details::{
    UNMET, command, cost_details, cost_title, details, recorded_details, recorded_title, title, unmet_details,
    with_noun,
};
use super::kind::HarmKind;
use super::patch::Unshared;
use super::rows::{Verdict, rows};
use super::{HuntResult, Judged, Label, brief, differences};
use crate::compare::Effect;
use crate::render::check::scope::{self, assumptions};
use crate::render::text::{covered, hanging, paragraph};

const INTRODUCED: Verdict = Verdict::Added(HarmKind::Introduced);
const TRADE_OFF: Verdict = Verdict::Added(HarmKind::TradeOff);
const SOONER: Verdict = Verdict::Added(HarmKind::Sooner);

pub fn text(outcome: &HuntResult, verbose: bool) -> String {
    let length = match outcome.effort {
        Some(effort) => format!("with effort {} and", effort.as_secs_f64()),
        None => format!("for {:.0} s, with", outcome.seconds),
    };
    let mut out = hanging(&format!("{}  ", word(outcome)), &headline(outcome));
    let _ = writeln!(out, "  Hunted {} {length} seed {}.", heading(&outcome.label), outcome.seed);
    out.extend(outcome.missed.iter().map(|until| paragraph(&format!("The hunt did not find {until}."))));
    out.extend(outcome.label.ignored.iter().map(|sentence| paragraph(sentence)));
    out.extend(outcome.failed_assertion.iter().map(ToString::to_string));
    let table = if outcome.is_changed { brief::text(outcome) } else { String::new() };
    if !table.is_empty() {
        let _ = write!(out, "\n{table}");
    }
    if verbose {
        return [out, everything_in_full(outcome), unjudged(outcome), "\n".to_owned(), coverage(outcome)].concat();
    }
    out += &entries_in_full(outcome, &|entry| !outcome.is_changed || is_wanted(outcome, entry));
    out += &unjudged(outcome);
    let _ = write!(out, "\n{}", covered(&outcome.coverage.brief()));
    out.extend(outcome.notes.iter().map(|note| paragraph(note)));
    out += &scope::warnings(&outcome.coverage.warnings);
    if !table.is_empty() {
        out += &hanging("--verbose    ", &more(outcome));
    }
    out
}

fn word(outcome: &HuntResult) -> &'static str {
    ["PASS", "FAIL"].get(usize::from(outcome.conclusion().exit_code())).unwrap_or(&"ERROR")
}

/// What the default report of a review leaves out.
fn more(outcome: &HuntResult) -> String {
    let mut parts = vec!["each bug in full".to_owned()];
    if rows(outcome).iter().any(|row| row.fails && matches!(row.verdict, Verdict::Added(_))) {
        parts.push("how a file accepts it".to_owned());
    }
    if !outcome.differences.is_empty() {
        parts.push(format!("{} that clients can see", with_noun(outcome.differences.len(), "other difference(s)")));
    }
    parts.join(", ")
}

/// The last lines of the command: the totals of each hunt, with the worst result at the end.
pub fn result(outcomes: &[HuntResult]) -> String {
    let mut sorted: Vec<_> = outcomes.iter().collect();
    sorted.sort_by_key(|outcome| outcome.conclusion().exit_code());
    let line = |outcome: &HuntResult| {
        let name = if outcomes.len() > 1 { format!("{}: ", outcome.label.name) } else { String::new() };
        format!("{}  {name}{}\n", word(outcome), totals(outcome))
    };
    std::iter::once("\n".to_owned()).chain(sorted.into_iter().map(line)).collect()
}

/// The number of bugs with one of these verdicts.
fn count(outcome: &HuntResult, verdicts: &[Verdict]) -> usize {
    rows(outcome).iter().filter(|row| verdicts.contains(&row.verdict)).count()
}

fn added(outcome: &HuntResult) -> usize {
    count(outcome, &[INTRODUCED, TRADE_OFF, SOONER])
}

/// The numbers of known bugs, of causes that are not known, and of permitted losses in the design.
fn kinds(HuntResult { entries, .. }: &HuntResult) -> [usize; 3] {
    let permitted = entries.iter().filter(|one| one.entry.cause().permitted().is_some()).count();
    let unknown = entries.iter().filter(|one| one.entry.cause().is_new() || one.entry.is_at_boundary).count();
    [entries.len() - unknown - permitted, unknown, permitted]
}

/// Completes "the change fixes 1 bug".
fn harm(outcome: &HuntResult) -> String {
    if added(outcome) == 0 {
        return match outcome.undecided().count() {
            0 if outcome.unshared.as_ref().is_some_and(Unshared::leaves_open) => {
                ", but not everything could be compared.".to_owned()
            }
            0 if outcome.is_undecided() => ", but nothing could be compared.".to_owned(),
            0 => ", with no added harm found.".to_owned(),
            undecided => format!(", and may add {undecided}."),
        };
    }
    let mut text = match count(outcome, &[INTRODUCED]) {
        0 => ".".to_owned(),
        introduced => format!(" and introduces {introduced}."),
    };
    let mut others = Vec::new();
    if let trades @ 1.. = count(outcome, &[TRADE_OFF]) {
        others.push(format!("trades a loss for {}", with_noun(trades, "outage(s)")));
    }
    if let older @ 1.. = count(outcome, &[SOONER]) {
        others.push(format!("reaches {} sooner", with_noun(older, "older bug(s)")));
    }
    if !others.is_empty() {
        let _ = write!(text, " It {}.", others.join(", and "));
    }
    text
}

/// True if a patch has changed no entry, and no graph of the comparison of equal events.
fn is_same_program(outcome: &HuntResult) -> bool {
    outcome.unshared.as_ref().is_some_and(|unshared| unshared.sentences().is_empty())
        && outcome.coverage.equal_events.as_ref().is_some_and(|covered| !covered.is_empty() && covered.with_effect == 0)
        && outcome.fixed.is_empty()
        && outcome.costs.is_empty()
        && outcome.recorded.is_empty()
        && outcome.differences.is_empty()
        && outcome.entries.iter().all(|one| one.entry.effect() == Some(Effect::Unchanged))
}

pub(super) fn headline(outcome: &HuntResult) -> String {
    let (variant, [known, unknown, permitted]) = (&outcome.variant, kinds(outcome));
    let mut sentence = match (outcome.is_changed, outcome.has_found_wanted || outcome.cut.is_some()) {
        (false, true) if known + unknown == 0 && outcome.cut.is_some() => {
            format!("In {variant}, the hunt ended early, before it found a violation.")
        }
        (false, _) if known + unknown == 0 && outcome.conclusion().exit_code() != 0 => {
            format!("In {variant}, the hunt did not test what you asked for.")
        }
        (false, _) if known + unknown == 0 => format!("In {variant}, the hunt found no violation."),
        (false, _) => format!("In {variant}, the hunt found {} and {unknown} new.", with_noun(known, "known bug(s)")),
        (true, true) => {
            let added = with_noun(added(outcome), "harm(s)");
            format!("Against {variant}, the hunt ended early, after it had found {added} that the change adds.")
        }
        (true, false) if is_same_program(outcome) => {
            format!("Against {variant}, the hunt found no difference that the patch makes.")
        }
        (true, false) => {
            let subject = match &outcome.unshared {
                Some(unshared) if unshared.has_rules => "the patch with these rules",
                Some(_) => "the patch",
                None => &outcome.subject,
            };
            let fixed = with_noun(count(outcome, &[Verdict::Fixed]), "bug(s)");
            format!("Against {variant}, {subject} fixes {fixed}{}", harm(outcome))
        }
    };
    if let unexplained @ 1.. = count(outcome, &[Verdict::Unexplained]) {
        let _ =
            write!(sentence, " Both designs have {} without a known cause.", with_noun(unexplained, "violation(s)"));
    }
    if permitted > 0 {
        let _ = write!(sentence, " The settings permit {}.", with_noun(permitted, "loss(es)"));
    }
    sentence
}

/// The counts, and why they do not explain the exit code.
pub(super) fn totals(outcome: &HuntResult) -> String {
    let ([known, unknown, permitted], conclusion) = (kinds(outcome), outcome.conclusion());
    let mut parts = vec![format!("{unknown} new, {known} known")];
    if outcome.is_changed {
        parts = vec![format!("{} fixed", count(outcome, &[Verdict::Fixed]))];
        if added(outcome) == 0 && outcome.cut.is_none() && !outcome.is_undecided() {
            parts.push("no added harm found".to_owned());
        }
        let undecided = [Verdict::MaybeAdded, Verdict::MaybeFixed];
        let added = [INTRODUCED, TRADE_OFF, SOONER];
        let others = [Verdict::Partly, Verdict::Unexplained, Verdict::Unchanged];
        for verdicts in added.chunks(1).chain(others.chunks(1)).chain([&undecided[..]]) {
            if let number @ 1.. = count(outcome, verdicts) {
                let word = if verdicts == [Verdict::Partly] { "partly fixed" } else { verdicts[0].word() };
                parts.push(format!("{number} {word}"));
            }
        }
    }
    parts.extend((permitted > 0).then(|| format!("{permitted} permitted")));
    let failing = || outcome.entries.iter().filter(|one| one.ruling.fails);
    let reason = match (&outcome.cut, conclusion.untested(&outcome.label.name)) {
        (Some(cut), _) => format!(". Cut short: {cut}."),
        (_, Some(advice)) => format!(". NOTHING TESTED: {advice}"),
        _ if !outcome.label.unmet.is_empty() => ". A file's own bounds do not give what it expects.".to_owned(),
        _ if failing().any(Judged::is_refused) => {
            ". The question is unconditional, so it refuses a loss that its settings permit.".to_owned()
        }
        _ if outcome.unshared.as_ref().is_some_and(Unshared::leaves_open) && !outcome.has_new_harm() => {
            ". Only one program has some of the bounds, events or properties.".to_owned()
        }
        _ if outcome.is_undecided() && !outcome.has_new_harm() => {
            let limit = if outcome.effort.is_some() { "--effort" } else { "--time-limit" };
            let what = if outcome.undecided().next().is_some() {
                "A counterexample that only the change has is undecided"
            } else {
                "No bounds were small enough to compare equal events"
            };
            format!(". {what}. Raise {limit}.")
        }
        _ if outcome.has_other_harm() || failing().any(|one| one.entry.is_added()) => String::new(),
        _ if failing().next().is_none() && added(outcome) > 0 => ". The file accepts what is added.".to_owned(),
        _ if failing().next().is_none() => String::new(),
        _ if !failing().any(Judged::is_new) => ". To accept known causes, add --fail-on new.".to_owned(),
        _ if outcome.is_changed => ". A violation has no known cause.".to_owned(),
        _ => String::new(),
    };
    parts.join(", ") + &reason
}

/// A new cause for the log of a hunt that goes on.
pub(crate) fn news(judged: &Judged) -> String {
    format!("{}\n  {}\n", title(judged), command(&judged.entry.case))
}

/// An entry in one sentence, for the reports of a hunt that has not ended.
pub(crate) fn found(judged: &Judged) -> String {
    format!("found: {}, in {}", title(judged), judged.entry.case.config.instance.name())
}

pub(super) fn heading(Label { name, design, .. }: &Label) -> String {
    if name == design { name.clone() } else { format!("{name} ({design})") }
}

/// True if `--until` names the entry's cause or one of its properties.
fn is_wanted(outcome: &HuntResult, judged: &Judged) -> bool {
    outcome.wanted.iter().any(|name| *name == judged.entry.name() || judged.properties.contains(&name.as_str()))
}

/// The design's violations that pass `is_shown`.
pub(super) fn entries_in_full(outcome: &HuntResult, is_shown: &dyn Fn(&Judged) -> bool) -> String {
    let mut out = String::new();
    for entry in outcome.entries.iter().filter(|entry| is_shown(entry)) {
        let word = if entry.ruling.fails {
            "FAIL  "
        } else if entry.is_expected() {
            "KNOWN "
        } else if entry.entry.is_undecided() {
            "ERROR "
        } else {
            "NOTE  "
        };
        let _ = write!(out, "\n{word}{}\n{}", title(entry), details(outcome, entry));
    }
    out
}

fn everything_in_full(outcome: &HuntResult) -> String {
    let mut out = String::new();
    for cost in &outcome.costs {
        let word = if cost.fails() { "FAIL  " } else { "KNOWN " };
        let _ = write!(out, "\n{word}{}\n{}", cost_title(cost), cost_details(outcome, cost));
    }
    for harm in &outcome.recorded {
        let word = if harm.ruling.fails { "FAIL  " } else { "KNOWN " };
        let _ = write!(out, "\n{word}{}\n{}", recorded_title(harm), recorded_details(harm));
    }
    out += &entries_in_full(outcome, &|_| true);
    for entry in &outcome.fixed {
        let word = if entry.entry.effect() == Some(Effect::Fixed) { "PASS  " } else { "SKIP  " };
        let _ = write!(out, "\n{word}{}\n{}", title(entry), details(outcome, entry));
    }
    for difference in &outcome.differences {
        let title = hanging("", &format!("Also differs: {}", differences::title(difference, &outcome.variant)));
        let _ = write!(out, "\n{title}{}", differences::details(difference, &outcome.variant));
    }
    out
}

/// What fails the hunt or leaves it open, but is no harm.
pub(super) fn unjudged(outcome: &HuntResult) -> String {
    let mut out = String::new();
    if !outcome.label.unmet.is_empty() {
        let _ = write!(out, "\nFAIL  {UNMET}\n{}", unmet_details(outcome));
    }
    if let Some(unshared) = outcome.unshared.as_ref().filter(|unshared| !unshared.sentences().is_empty()) {
        let word = if unshared.leaves_open() { "ERROR " } else { "SKIP  " };
        let sentences: String = unshared.sentences().iter().map(|sentence| paragraph(sentence)).collect();
        let _ = write!(out, "\n{word}The two programs differ in what can be compared\n{sentences}");
    }
    out
}

pub(super) fn coverage(outcome: &HuntResult) -> String {
    let fixes = outcome.entries.iter().any(|one| one.entry.cause().repair().is_some());
    let assumed = assumptions(&outcome.assumptions);
    format!("{}{assumed}This says nothing about bounds that were not exhausted.\n", outcome.coverage.text(fixes))
}
