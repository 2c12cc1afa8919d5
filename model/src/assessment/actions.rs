//! What to do, on about one screen: the default output of `findings` in a terminal.

use std::borrow::Borrow;
use std::fmt::Write;

use fencepost_bugs::Harm;
use fencepost_fixtures::program::{counted, wrap};
use indexmap::IndexMap;

use super::advice;
use super::text::{COLUMNS, by_feature, undecided};
use super::{Assessment, Entry, Given, ReleaseSource, assumption};
use crate::render::text::{hanging, paragraph};

/// The request for the output that settles what a broker can override. Backticks enclose the command.
pub(super) const DYNAMIC_VALUES: &str = "Each broker can have dynamic values of its own. Add this command's output with \
    --config: `kafka-configs.sh --bootstrap-server BROKER --describe --entity-type brokers`";

/// The number of names in a line.
const MOST: usize = 3;

pub fn report(assessments: &[Assessment], given: &Given) -> String {
    let target = assessments.last().expect("there is a release");
    let mut out = losses(target, given, false);
    if let [old, new] = assessments {
        out += &upgrade(old, new);
    }
    out += &later_fixes(target);
    out += &advice::report(target);
    out.push('\n');
    if assessments.iter().flat_map(|assessment| &assessment.entries).any(Entry::is_ruled_out_by_a_setting) {
        out += &assumption();
    }
    out + &totals(target)
}

/// Wraps the text. Each command in it, which backticks enclose, gets one line of its own.
fn indented(text: &str, depth: usize) -> String {
    let mut out = String::new();
    for (at, part) in text.split('`').enumerate() {
        let lines = if at % 2 == 1 { vec![format!("  {part}")] } else { wrap(part, COLUMNS - depth) };
        for line in lines {
            let _ = writeln!(out, "{:depth$}{line}", "");
        }
    }
    out
}

/// Counts the bugs, and what has no line.
fn totals(target: &Assessment) -> String {
    let is_bug =
        |entry: &&Entry| entry.fixed().is_some() || entry.finding().is_some_and(|one| one.lead().counts_as_bug());
    let bugs = || target.entries.iter().filter(is_bug);
    let applying = causes(bugs().filter(|entry| entry.applies())).len();
    let possible = causes(bugs().filter(|entry| entry.applies() || entry.is_unknown())).len() - applying;
    let partial = match target.partial_fixes().count() {
        0 => String::new(),
        1 => " One more is only partly fixed.".to_owned(),
        count => format!(" {count} more are only partly fixed."),
    };
    let (losses, limits) = advice::omitted(target);
    format!(
        "In all, {applying} known bugs apply, and {possible} may.{partial}\n\
         Not shown above: {}, {}, and the lesser bugs.\n\
         `--format full` lists them. `findings WORD` looks up a name or a log line.\n",
        counted(losses, "very rare loss", "very rare losses"),
        counted(limits, "known limit", "known limits"),
    )
}

/// The release, and where it comes from unless the user has named it.
fn subject(assessment: &Assessment, given: &Given) -> String {
    let release = match assessment.later_patches.last() {
        Some(last) => format!("{} to {last}", assessment.release),
        None => assessment.release.to_string(),
    };
    match &given.release_source {
        ReleaseSource::Flag => format!("Kafka {release}"),
        ReleaseSource::File(place) => format!("Kafka {release} (from {place})"),
        ReleaseSource::Assumed => format!("Kafka {release} (assumed; use --release)"),
    }
}

fn unread(given: &Given) -> String {
    match &given.settings.unread[..] {
        [] => String::new(),
        parts => {
            format!(
                "  Not read: {}.\n  That can override what was read, which therefore rules out no bug.\n",
                some(parts)
            )
        }
    }
}

/// What a look-up of single bugs must say first.
pub(crate) fn basis(assessments: &[Assessment], given: &Given) -> String {
    let is_plain = matches!(given.release_source, ReleaseSource::Flag) && given.settings.unread.is_empty();
    let first = assessments.first().filter(|_| !is_plain);
    first.map_or_default(|assessment| format!("{}\n{}", subject(assessment, given), unread(given)))
}

/// The bugs that need a backport, and the losses that the settings permit. Every format starts with them.
/// A brief text leaves out the advice on settings, which is not safe to shorten.
pub(crate) fn losses(assessment: &Assessment, given: &Given, is_brief: bool) -> String {
    let losses = &assessment.losses;
    let returned = returned(assessment);
    let verdict = match (losses.permitted.is_empty(), given.is_empty) {
        (true, _) if !returned.is_empty() => "your settings switch off some of Kafka's fixes",
        (true, _) if !given.settings.unread.is_empty() => "your files were only partly read",
        (true, _) if losses.doubt.is_some() => "your files do not show which min.insync.replicas applies",
        (true, _) => "no setting that you gave permits the loss of acknowledged records",
        (false, true) => "its defaults permit the loss of acknowledged records",
        (false, false) => "your settings permit the loss of acknowledged records",
    };
    let (mut out, mut subject) = (String::new(), subject(assessment, given));
    let fixed = assessment.entries.iter().filter(|entry| entry.applies()).filter_map(Entry::fixed);
    for bug in fixed.filter(|bug| !bug.backport_request.is_empty()) {
        let Some(target) = assessment.upgrade_for(&[bug]) else { continue };
        let (id, advice) = (&bug.name, bug.advice.unwrap_or_default());
        let _ = writeln!(out, "{subject}: upgrade to {target}, which fixes {id}.");
        out += &indented(&format!("{}. {advice}", bug.title), 2);
        subject = format!("Kafka {}", assessment.release);
    }
    let _ = writeln!(out, "{subject}: {verdict}.");
    for loss in &losses.permitted {
        out += &paragraph(&format!("With {}, {}.", loss.values.join(" and "), loss.harm));
        out.extend((!is_brief).then(|| indented(&loss.action, 4)));
    }
    if !is_brief {
        out.extend(losses.doubt.iter().map(|advice| indented(advice, 2)));
    } else if losses.doubt.is_some() || !losses.permitted.is_empty() {
        out += "  `--format actions` says what to do.\n";
    }
    out += &returned;
    let unknown = if is_brief { losses.unknown.clone() } else { losses.not_given() };
    if !unknown.is_empty() {
        let is_certain =
            given.settings.unread.is_empty() && unknown == losses.not_given() && !losses.needs_dynamic_values;
        let reason = if is_certain { "Not given" } else { "Not certain" };
        out += &paragraph(&format!("{reason}, so not checked: {}.", unknown.join(", ")));
    }
    if losses.needs_dynamic_values && !is_brief {
        out += &indented(DYNAMIC_VALUES, 2);
    }
    out + &unread(given)
}

/// The fixes that the settings switch off, unless a loss already names the setting.
fn returned(assessment: &Assessment) -> String {
    let is_new = |condition: &&str| assessment.losses.permitted.iter().all(|loss| !condition.starts_with(loss.setting));
    let mut by_values = IndexMap::<_, Vec<_>>::new();
    for entry in assessment.entries.iter().filter(|entry| entry.applies() && entry.returns.met.iter().any(is_new)) {
        by_values.entry(entry.returns.values.join(" and ")).or_default().push(entry.bug.name);
    }
    let mut out = String::new();
    for (values, names) in by_values {
        out += &paragraph(&format!("With {values}, these fixes have no effect: {}.", names.join(", ")));
    }
    out
}

/// The release with the fixes that this one lacks, and a line for each loss that the report has not described.
fn later_fixes(assessment: &Assessment) -> String {
    let waiting = || assessment.entries.iter().filter(|entry| assessment.awaits_fix(entry));
    let bugs: Vec<_> = waiting().map(|entry| entry.bug).collect();
    let Some(target) = assessment.upgrade_for(&bugs).filter(|_| !bugs.is_empty()) else { return String::new() };
    let names: Vec<_> =
        waiting().map(|entry| qualified(entry.bug.name, entry.is_partly_fixed_in(target), false)).collect();
    let mut out = format!("Kafka has fixed these bugs by {target}: {}.\n", some(&names));
    for bug in waiting().filter_map(Entry::fixed) {
        if bug.harm == Harm::Loss && bug.backport_request.is_empty() {
            let name = qualified(bug.name, bug.uncovered_in(target).is_some(), false);
            out += &hanging("  - ", &format!("{}. [{name}]", bug.title));
        }
    }
    out
}

/// A fixed bug's name, with the limits of its fix.
fn qualified(name: &str, is_partial: bool, needs_feature: bool) -> String {
    match (is_partial, needs_feature) {
        (false, false) => name.to_owned(),
        (true, false) => format!("{name} (partly)"),
        (false, true) => format!("{name} (once its feature is on)"),
        (true, true) => format!("{name} (partly, once its feature is on)"),
    }
}

fn upgrade(old: &Assessment, new: &Assessment) -> String {
    let change = format!(
        "The {} from {} to {}",
        if old.release <= new.release { "upgrade" } else { "downgrade" },
        old.release,
        new.release
    );
    let waiting = fixed_by_a_feature(old, new);
    let is_partial = |name| new.partial_fixes().any(|(entry, _)| entry.bug.name == name);
    let fixed = causes(old.only_here(new)).into_iter();
    let fixed = fixed.map(|name| qualified(name, is_partial(name), waiting.contains(&name)));
    let (fixed, groups) = (fixed.collect::<Vec<_>>(), by_feature(new.only_here(old), old.release));
    let mut out =
        format!("{change} removes {}.\n", if fixed.is_empty() { "no known bug".to_owned() } else { some(&fixed) });
    out += if groups.is_empty() { "It adds no known bug.\n" } else { "It adds:\n" };
    for (feature, entries) in groups {
        let _ = writeln!(out, "  {feature}: {}", some(&causes(entries.into_iter())));
    }
    let undecided = causes(undecided(old, new));
    if !undecided.is_empty() {
        let _ = writeln!(out, "Unknown for one of the two releases: {}.", some(&undecided));
    }
    out
}

/// The name of the first entry with each root cause.
pub(crate) fn causes<'a>(entries: impl Iterator<Item = &'a Entry>) -> Vec<&'static str> {
    let mut all = IndexMap::new();
    for entry in entries {
        all.entry(entry.finding().map_or(entry.bug.name, |finding| finding.lead().name)).or_insert(entry.bug.name);
    }
    all.into_values().collect()
}

/// The bugs whose fix in `new` needs a feature that an upgrade leaves off.
pub(super) fn fixed_by_a_feature(old: &Assessment, new: &Assessment) -> Vec<&'static str> {
    let is_off = |returns: &str| new.losses.permitted.iter().any(|loss| returns.starts_with(loss.setting));
    let fixed = old.only_here(new).filter_map(Entry::fixed);
    fixed.filter(|bug| bug.returns_if.is_some_and(is_off)).map(|bug| bug.name).collect()
}

pub(crate) fn some(names: &[impl Borrow<str>]) -> String {
    match names.split_at_checked(MOST) {
        Some((first, rest @ [_, ..])) => format!("{} and {} more", first.join(", "), rest.len()),
        _ => names.join(", "),
    }
}
