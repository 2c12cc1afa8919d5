//! The result of a hunt, in the formats of `check`.

use std::collections::HashSet;
use std::fmt::Write;
use std::time::Duration;

use fencepost_engine::comparison::{Avoided, Timing};
use fencepost_engine::fair::Stall;
use fencepost_engine::program;
use fencepost_fixtures::program::escape_markdown;
use fencepost_registry::baseline::Unpatched;
use fencepost_registry::config::ComparedConfig;
use fencepost_run::junit::{self, Status, Suite};
use indexmap::IndexMap;

use super::equal_events::Cost;
use super::patch::Unshared;
use super::{Entry, HuntResult, Judged, Label, conclusion, differences};
use crate::cause::{Case, Cause, Length, rejected_in};
use crate::compare::{Effect, Presence};
use crate::question::{Accepted, UnsafeRule};
use crate::render::check::markdown::{code_block, page, row};
use crate::render::check::scope::{self, assumptions};
use crate::render::scenario::quoted;
use crate::render::steps::counted;
use crate::render::text::{aligned, covered, hanging, numbered, paragraph};
use crate::route::inflected;

/// The row of a fixed violation continues with the larger bounds that lack it too.
const BUDGETS_PER_ROW: usize = 2;
const UNMET: &str = "An expectation is not met";

pub fn text(outcome: &HuntResult, verbose: bool) -> String {
    let length = match outcome.effort {
        Some(effort) => format!("with effort {} and", effort.as_secs_f64()),
        None => format!("for {:.0} s, with", outcome.seconds),
    };
    let mut out =
        format!("{}\n  Hunted {} {length} seed {}.\n", headline(outcome), heading(&outcome.label), outcome.seed);
    out.extend(outcome.missed.iter().map(|until| paragraph(&format!("The hunt did not find {until}."))));
    out.extend(outcome.label.ignored.iter().map(|sentence| paragraph(sentence)));
    out.extend(outcome.failed_assertion.iter().map(ToString::to_string));
    out += &findings(outcome, &|entry| verbose || !outcome.is_changed || is_notable(outcome, entry));
    if verbose {
        return out + "\n" + &coverage(outcome);
    }
    let notes: String = outcome.notes.iter().map(|note| paragraph(note)).collect();
    format!("{out}\n{}{notes}{}", covered(&outcome.coverage.brief()), scope::warnings(&outcome.coverage.warnings))
}

/// The last lines of the command: the totals of each hunt, with the worst result at the end.
pub fn result(outcomes: &[HuntResult]) -> String {
    let mut sorted: Vec<_> = outcomes.iter().collect();
    sorted.sort_by_key(|outcome| outcome.conclusion().exit_code());
    let line = |outcome: &HuntResult| {
        let word = ["PASS", "FAIL"].get(usize::from(outcome.conclusion().exit_code())).unwrap_or(&"ERROR");
        let name = if outcomes.len() > 1 { format!("{}: ", outcome.label.name) } else { String::new() };
        format!("{word}  {name}{}\n", totals(outcome))
    };
    std::iter::once("\n".to_owned()).chain(sorted.into_iter().map(line)).collect()
}

/// The number of bugs on which the change has this effect.
fn count(outcome: &HuntResult, effect: Effect) -> usize {
    let all = outcome.entries.iter().chain(&outcome.fixed).map(|one| &one.entry);
    let costs = if effect == Effect::Added { outcome.costs.len() + outcome.cluster_losses.len() } else { 0 };
    let all = all.filter(|entry| entry.effect() == Some(effect) && entry.cause().permitted().is_none());
    let name = |entry: &Entry| if effect == Effect::Fixed { bug_of(entry) } else { entry.name() };
    costs + all.map(name).collect::<HashSet<_>>().len()
}

/// The numbers of known bugs, of causes that are not known, and of permitted losses in the design.
fn kinds(HuntResult { entries, .. }: &HuntResult) -> [usize; 3] {
    let permitted = entries.iter().filter(|one| one.entry.cause().permitted().is_some()).count();
    let unknown = entries.iter().filter(|one| one.entry.cause().is_new() || one.entry.is_at_boundary).count();
    [entries.len() - unknown - permitted, unknown, permitted]
}

fn with_noun(count: usize, noun: &str) -> String {
    format!("{count} {}", inflected(noun, count != 1))
}

/// Completes "this fixes 1 bug".
fn harm(outcome: &HuntResult) -> String {
    match (count(outcome, Effect::Added), outcome.undecided().count()) {
        (0, 0) if outcome.unshared.as_ref().is_some_and(Unshared::leaves_open) => {
            ", but not everything could be compared".to_owned()
        }
        (0, 0) if outcome.is_undecided() => ", but nothing could be compared".to_owned(),
        (0, 0) => ", with no added harm found".to_owned(),
        (0, undecided) => format!(", and may add {undecided}"),
        (added, _) => format!(" and adds {added}"),
    }
}

/// True if a patch has changed no entry, and no graph of the comparison of equal events.
fn is_same_program(outcome: &HuntResult) -> bool {
    outcome.unshared.as_ref().is_some_and(|unshared| unshared.sentences().is_empty())
        && outcome.coverage.equal_events.as_ref().is_some_and(|covered| !covered.is_empty() && covered.with_effect == 0)
        && outcome.fixed.is_empty()
        && outcome.costs.is_empty()
        && outcome.cluster_losses.is_empty()
        && outcome.differences.is_empty()
        && outcome.entries.iter().all(|one| one.entry.effect() == Some(Effect::Unchanged))
}

pub(super) fn headline(outcome: &HuntResult) -> String {
    let (variant, [known, unknown, permitted]) = (&outcome.variant, kinds(outcome));
    let [fixed, added] = [Effect::Fixed, Effect::Added].map(|effect| count(outcome, effect));
    let sentence = match (outcome.is_changed, outcome.has_found_wanted || outcome.cut.is_some()) {
        (false, true) if known + unknown == 0 && outcome.cut.is_some() => {
            format!("In {variant}, the hunt ended early, before it found a violation.")
        }
        (false, _) if known + unknown == 0 && outcome.conclusion().exit_code() != 0 => {
            format!("In {variant}, the hunt did not test what you asked for.")
        }
        (false, _) if known + unknown == 0 => format!("In {variant}, the hunt found no violation."),
        (false, _) => format!("In {variant}, the hunt found {} and {unknown} new.", with_noun(known, "known bug(s)")),
        (true, true) => {
            format!("Against {variant}, this adds {} so far, but the hunt ended early.", with_noun(added, "bug(s)"))
        }
        (true, false) if is_same_program(outcome) => {
            format!("Against {variant}, the hunt found no difference that the patch makes.")
        }
        (true, false) => {
            let subject = match &outcome.unshared {
                Some(unshared) if unshared.has_rules => "the patch with these rules",
                Some(_) => "the patch",
                None => "this",
            };
            format!("Against {variant}, {subject} fixes {}{}.", with_noun(fixed, "bug(s)"), harm(outcome))
        }
    };
    if permitted == 0 {
        sentence
    } else {
        format!("{sentence} The settings permit {}.", with_noun(permitted, "loss(es)"))
    }
}

/// The counts, and why they do not explain the exit code.
pub(super) fn totals(outcome: &HuntResult) -> String {
    let ([known, unknown, permitted], conclusion) = (kinds(outcome), outcome.conclusion());
    let mut parts = vec![format!("{unknown} new, {known} known")];
    if outcome.is_changed {
        let effects = [Effect::Fixed, Effect::Added, Effect::Unchanged, Effect::Undecided].into_iter();
        let effects = effects.filter(|effect| *effect != Effect::Undecided || count(outcome, *effect) > 0);
        let part = |effect| match (effect, count(outcome, effect)) {
            (Effect::Added, 0) if outcome.cut.is_none() && !outcome.is_undecided() => "no added harm found".to_owned(),
            (_, count) => format!("{count} {effect}"),
        };
        parts = effects.map(part).collect();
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
        _ if failing().next().is_none() && count(outcome, Effect::Added) > 0 => {
            ". The file accepts what is added.".to_owned()
        }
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

fn heading(Label { name, design, .. }: &Label) -> String {
    if name == design { name.clone() } else { format!("{name} ({design})") }
}

/// False for a known cause that the change leaves as it is, unless the user has asked for it.
fn is_notable(outcome: &HuntResult, judged: &Judged) -> bool {
    let entry = &judged.entry;
    let is_wanted = |name: &String| *name == entry.name() || judged.properties.contains(&name.as_str());
    entry.compared.as_ref().is_some_and(|one| !matches!(one.presence, Presence::Same(_)))
        || judged.is_new()
        || judged.is_expected()
        || judged.is_refused()
        || outcome.wanted.iter().any(is_wanted)
}

/// Several causes can belong to one finding, which a change then fixes once.
fn bug_of(entry: &Entry) -> String {
    entry.diagnosis.label().unwrap_or_else(|| entry.name())
}

/// The baseline's entries, with those of one bug together.
fn fixed_by_bug(outcome: &HuntResult) -> impl Iterator<Item = &Entry> {
    let mut by_bug = IndexMap::<_, Vec<_>>::new();
    for Judged { entry, .. } in &outcome.fixed {
        by_bug.entry(bug_of(entry)).or_default().push(entry);
    }
    by_bug.into_values().flatten()
}

/// The table of the comparison as the default report has it.
pub(super) fn table(outcome: &HuntResult) -> Vec<Vec<String>> {
    rows(outcome, &|entry| is_notable(outcome, entry))
}

/// The table of the comparison, below its headings. It is empty if there is nothing to compare.
fn rows(outcome: &HuntResult, is_shown: &dyn Fn(&Judged) -> bool) -> Vec<Vec<String>> {
    let (shown, hidden): (Vec<_>, Vec<_>) = outcome.entries.iter().partition(|entry| is_shown(entry));
    let mut rows = vec![["", "", &outcome.variant, "with the change"].map(str::to_owned).to_vec()];
    let mut counted = HashSet::new();
    for entry in fixed_by_bug(outcome) {
        let Some(mut cells) = cells(entry, true) else { continue };
        if entry.effect() == Some(Effect::Fixed) && !counted.insert(bug_of(entry)) {
            cells[0].clear();
        }
        rows.push(cells);
        for (index, budgets) in raised_budgets(entry).chunks(BUDGETS_PER_ROW).enumerate() {
            let lead = if index == 0 { "also with" } else { "or" };
            rows.push(["", "", "", &format!("  {lead} {}", budgets.join(" or "))].map(str::to_owned).to_vec());
        }
    }
    let cost = |cost: &Cost| ["added", cost.name(), "PASS", "FAIL"].map(str::to_owned).to_vec();
    rows.extend(outcome.costs.iter().map(cost));
    let loss = |loss: &UnsafeRule| ["added", &loss.pair.harm, "PASS", "FAIL, on a cluster"].map(str::to_owned).to_vec();
    rows.extend(outcome.cluster_losses.iter().map(loss));
    rows.extend(shown.iter().filter_map(|one| cells(&one.entry, false)));
    let others = format!("{} (--verbose)", with_noun(hidden.len(), "known cause(s)"));
    rows.extend((!hidden.is_empty()).then(|| vec![Effect::Unchanged.to_string(), others]));
    if outcome.is_changed && rows.len() > 1 { rows } else { Vec::new() }
}

/// The rows of the comparison, and then each of the fixed entries and of the selected ones.
fn findings(outcome: &HuntResult, is_shown: &dyn Fn(&Judged) -> bool) -> String {
    let rows = rows(outcome, is_shown);
    let mut out = if rows.is_empty() { String::new() } else { format!("\n{}", aligned(&rows)) };
    for cost in &outcome.costs {
        let word = if cost.fails() { "FAIL  " } else { "KNOWN " };
        let _ = write!(out, "\n{word}{}\n{}", cost_title(cost), cost_details(outcome, cost));
    }
    for loss in &outcome.cluster_losses {
        let word = if loss.ruling.fails { "FAIL  " } else { "KNOWN " };
        let _ = write!(out, "\n{word}{}\n{}", loss_title(loss), loss_details(loss));
    }
    if !outcome.label.unmet.is_empty() {
        let _ = write!(out, "\nFAIL  {UNMET}\n{}", unmet_details(outcome));
    }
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
    for entry in &outcome.fixed {
        let word = if entry.entry.effect() == Some(Effect::Fixed) { "PASS  " } else { "SKIP  " };
        let _ = write!(out, "\n{word}{}\n{}", title(entry), details(outcome, entry));
    }
    for difference in &outcome.differences {
        let title = hanging("", &format!("Also differs: {}", differences::title(difference, &outcome.variant)));
        let _ = write!(out, "\n{title}{}", differences::details(difference, &outcome.variant));
    }
    if let Some(unshared) = outcome.unshared.as_ref().filter(|unshared| !unshared.sentences().is_empty()) {
        let word = if unshared.leaves_open() { "ERROR " } else { "SKIP  " };
        let sentences: String = unshared.sentences().iter().map(|sentence| paragraph(sentence)).collect();
        let _ = write!(out, "\n{word}The two programs differ in what can be compared\n{sentences}");
    }
    out
}

pub(super) fn cost_title(cost: &Cost) -> String {
    let lead = if cost.fails() { "Added" } else { "Accepted by the file" };
    format!("{lead}: the design {}, {}", cost.harmful.harm, cost.harmful.avoided)
}

/// A cost's events, and the command that shows all its steps.
fn cost_details(outcome: &HuntResult, cost: &Cost) -> String {
    let text = cost_description(outcome, cost);
    format!("{}{}  {}\n", numbered(&cost.harmful.events), paragraph(&text), cost_command(cost))
}

pub(super) fn cost_description(outcome: &HuntResult, cost: &Cost) -> String {
    let mut text =
        format!("After the same events, {} never has this harm, in any order of its steps.", outcome.variant);
    if cost.fails() {
        let pair = Accepted { harm: cost.name().to_owned(), cause: cost.cause.clone() };
        let _ = write!(text, " {}", Accepted::advice(&[pair]));
    }
    text
}

pub(super) fn cost_command(cost: &Cost) -> String {
    format!("{} --path {}", show(&cost.sides.changed), cost.harmful.path)
}

pub(super) fn loss_title(loss: &UnsafeRule) -> String {
    let lead = if loss.ruling.fails { "Added" } else { "Accepted by the file" };
    format!("{lead}: on a cluster, {} loses a record that the baseline keeps", loss.cost.rule)
}

pub(super) fn loss_description(loss: &UnsafeRule) -> String {
    let mut text = format!("The rule {}. No model shows that loss.", loss.cost.it);
    if loss.ruling.fails {
        let _ = write!(text, " {}", Accepted::advice(std::slice::from_ref(&loss.pair)));
    }
    text
}

fn loss_details(loss: &UnsafeRule) -> String {
    format!("{}{}  {}\n", paragraph(&loss_description(loss)), paragraph(loss.evidence()), loss.command())
}

fn unmet_details(outcome: &HuntResult) -> String {
    outcome.label.unmet.iter().map(|sentence| paragraph(sentence)).collect()
}

/// The start of a command that shows a path. Only the program that has found it can do that.
fn show(config: &ComparedConfig) -> String {
    let instance = config.instance.as_ref();
    match Unpatched::of(instance).map(Unpatched::address) {
        Some((baseline, name)) => format!("{} show {name}", quoted(&baseline)),
        None => format!("{} show {}", program(), instance.name()),
    }
}

/// For a fixed violation, each larger bound in which a whole search has not found its cause either.
pub(super) fn raised_budgets(entry: &Entry) -> &[String] {
    match entry.compared.as_ref().map(|compared| &compared.presence) {
        Some(Presence::Absent { raised }) => raised,
        _ => &[],
    }
}

/// An entry's row: the effect, its name, and its result without and with the change.
fn cells(entry: &Entry, is_of_baseline: bool) -> Option<Vec<String>> {
    let (compared, fails) = (entry.compared.as_ref()?, |case: &Case| format!("FAIL, {}", counted(case.path.steps())));
    let other = match &compared.presence {
        Presence::Same(case) => fails(case),
        Presence::Elsewhere(_) => "FAIL, other bounds".to_owned(),
        Presence::Avoided { harmful, .. } if harmful.avoided != Avoided::InTheBounds => "PASS, same events".to_owned(),
        Presence::Absent { .. } | Presence::Avoided { .. } => "PASS".to_owned(),
        Presence::NotFound(_) | Presence::Undecided(_) => "not found".to_owned(),
    };
    let property = entry.case.property_name();
    let name = match entry.diagnosis.label() {
        // The name of such a limit is only the start of its description.
        Some(label) if label.starts_with("limit-") => format!("{property} (a known limit)"),
        label => label.unwrap_or_else(|| property.to_owned()),
    };
    let [without, with] = if is_of_baseline { [fails(&entry.case), other] } else { [other, fails(&entry.case)] };
    let is_permitted = compared.effect == Effect::Added && !entry.is_added();
    Some(vec![if is_permitted { "permitted".to_owned() } else { compared.effect.to_string() }, name, without, with])
}

pub fn title(judged: &Judged) -> String {
    let entry = &judged.entry;
    let title =
        entry.diagnosis.words(Length::Long).unwrap_or_else(|| format!("{} is violated", entry.diagnosis.property));
    let lead = match entry.effect() {
        Some(Effect::Fixed) => "Fixed: ",
        _ if judged.is_expected() => "Expected by the file: ",
        _ if entry.is_added() => "Added: ",
        Some(Effect::Undecided) => "Undecided: ",
        _ if judged.is_new() => "NEW: ",
        _ => "",
    };
    format!("{lead}{title}")
}

fn details(outcome: &HuntResult, entry: &Judged) -> String {
    let case = &entry.entry.case;
    let steps = match stall(case) {
        Some(stall) => {
            numbered(&case.config.instance.narrate(&case.path).expect("the hunt found this path"))
                + &endless_steps(&stall)
        }
        None => entry.counterexample.iter().map(crate::check::counterexample::Counterexample::text).collect(),
    };
    let comparison = Some(comparison(outcome, entry)).filter(|text| !text.is_empty()).map(|text| hanging("  ", &text));
    format!("{}{steps}{}  {}\n", paragraph(&description(entry)), comparison.unwrap_or_default(), command(case))
}

/// What the experiments on the other side have shown.
pub(super) fn comparison(outcome: &HuntResult, judged: &Judged) -> String {
    let entry = &judged.entry;
    let Some(compared) = &entry.compared else { return String::new() };
    let is_of_baseline = outcome.fixed.iter().any(|one| std::ptr::eq(one, judged));
    let there = if is_of_baseline { "With the change".to_owned() } else { format!("In {}", outcome.variant) };
    // The steps of a known bug already say where they differ from those with its fix.
    let is_explained = judged.counterexample.is_some() && entry.diagnosis.known().is_some() && !compared.is_sooner;
    let parting = compared.parting.iter().filter(|_| !is_explained);
    let mut sentences: Vec<_> = parting.map(|(step, how)| format!("The change acts at step {step}. {how}")).collect();
    sentences.extend(match &compared.presence {
        Presence::Elsewhere(_) => Some(format!("{there}, only other settings or bounds have the same cause.")),
        Presence::Avoided { harmful, .. } => {
            let what = if entry.loses() { "nothing is lost" } else { "the property holds" };
            Some(match harmful.avoided {
                Avoided::InTheBounds => format!("{there}, the property holds in every state of these bounds."),
                Avoided::AfterTheEvents(Timing::Any) => {
                    format!("{there}, {what} after the same events, whenever they occur.")
                }
                Avoided::AfterTheEvents(Timing::AtRest) => {
                    format!("{there}, {what} after the same events, if each occurs while the system is at rest.")
                }
            })
        }
        Presence::NotFound(why) | Presence::Undecided(why) => {
            Some(format!("{there}, these steps do not violate the property, but the experiment is undecided: {why}."))
        }
        Presence::Same(_) | Presence::Absent { .. } => None,
    });
    if compared.is_sooner {
        sentences
            .push("The baseline has this bug only after other events, so the change reaches it sooner.".to_owned());
    }
    let property = entry.diagnosis.property;
    let left = outcome.entries.iter().filter(|other| is_of_baseline && other.properties.contains(&property)).count();
    sentences.extend(
        (left > 0)
            .then(|| format!("The design still violates {property} through {}.", with_noun(left, "other cause(s)"))),
    );
    for (pin, words) in &judged.events_off {
        sentences.push(format!(
            "These steps need {words}, which a hunt otherwise leaves off. `--set {pin}` rules that out."
        ));
    }
    if !is_of_baseline && judged.ruling.fails && entry.is_added() {
        sentences.push(acceptance(judged));
    }
    sentences.join(" ")
}

/// How a file accepts an added violation.
fn acceptance(Judged { entry, properties, .. }: &Judged) -> String {
    let cause = entry.diagnosis.name_in_file().unwrap_or_else(|| entry.name());
    let pairs: Vec<_> =
        properties.iter().map(|property| Accepted { harm: (*property).to_owned(), cause: cause.clone() }).collect();
    Accepted::advice(&pairs)
}

/// The command that shows the case's own steps.
pub fn command(case: &Case) -> String {
    let instance = &case.config.instance;
    let path = if case.shortest && !case.is_stall() { String::new() } else { format!(" --path {}", case.path) };
    let property = (!case.is_stall()).then(|| format!(" --violates {}", instance.property_name(case.property_id())));
    format!("{}{}{path}", show(&case.config), property.unwrap_or_default())
}

#[expect(clippy::similar_names, reason = "a case has a cause")]
pub fn description(judged: &Judged) -> String {
    let Judged { entry, properties, counterexample, .. } = judged;
    let case = &entry.case;
    let (cause, instance, id, steps) = (entry.cause(), &case.config.instance, case.property_id(), case.path.steps());
    let length = if case.shortest { "" } else { ", and perhaps in fewer" };
    let mut sentences = vec![match stall(case) {
        Some(Stall { goal, rounds, .. }) => format!(
            "The faults stop after {steps} steps, but {rounds} rounds of a fair schedule miss the goal that {goal}."
        ),
        None => format!("{} fails in {}{length}.", instance.property_title(id), counted(steps)),
    }];
    let timeline = instance.timeline(&case.path).filter(|_| counterexample.is_none() && cause.limit().is_none());
    sentences
        .extend(timeline.and_then(|timeline| Some(timeline.violation(steps, Some(id))?.harm.as_ref()?.text.clone())));
    sentences.extend(match cause {
        Cause::Several => Some("It disappears only if several rules change.".to_owned()),
        Cause::Permitted(_) => Some("The protocol does not promise the property there.".to_owned()),
        _ if entry.effect() == Some(Effect::Fixed) => None,
        _ => cause
            .repair()
            .map(|fix| fix.harm().map_or_else(|| format!("It disappears {fix}."), |_| "No safe fix is known.".into())),
    });
    let rejected = rejected_in(&case.config).pop().filter(|_| entry.is_added() && entry.diagnosis.known().is_none());
    sentences.extend(rejected.map(|(_, flaw)| format!("A KIP rejected this design. {flaw}")));
    let boundary = "The fixed variant is meant to pass these steps, which test a fix's boundary.";
    sentences.extend(entry.is_at_boundary.then(|| boundary.to_owned()));
    if let [_, others @ ..] = &properties[..]
        && !others.is_empty()
    {
        sentences.push(format!("The cause also violates {}.", others.join(", ")));
    }
    sentences
        .extend(cause.similar_limit(case).map(|limit| format!("That may only delay a known limit: {}", limit.title)));
    sentences.join(" ")
}

pub fn stall(case: &Case) -> Option<Stall> {
    case.is_stall().then(|| case.config.instance.stall(&case.path))?
}

pub fn endless_steps(Stall { repeated_steps, last_state, .. }: &Stall) -> String {
    let indented = |text: &str| text.lines().flat_map(|line| ["        ", line, "\n"]).collect::<String>();
    let what = if repeated_steps.is_empty() { "no step is left." } else { "only these steps repeat:" };
    format!("  In the end, {what}\n{}  The last state:\n{}", indented(&repeated_steps.join("\n")), indented(last_state))
}

fn coverage(outcome: &HuntResult) -> String {
    let fixes = outcome.entries.iter().any(|one| one.entry.cause().repair().is_some());
    let assumed = assumptions(&outcome.assumptions);
    format!("{}{assumed}This says nothing about bounds that were not exhausted.\n", outcome.coverage.text(fixes))
}

/// One suite per hunt, and one test per cause.
pub(crate) fn junit(outcomes: &[HuntResult]) -> Vec<Suite> {
    outcomes.iter().map(suite).collect()
}

fn suite(outcome: &HuntResult) -> Suite {
    let mut cases = Vec::new();
    for entry in &outcome.entries {
        // A cause that does not fail the hunt is not a pass either.
        let status = if entry.ruling.fails { Status::Failed } else { Status::Skipped };
        cases.push(junit::Case::new(entry.entry.name(), status).because(title(entry), details(outcome, entry)));
    }
    for cost in &outcome.costs {
        let status = if cost.fails() { Status::Failed } else { Status::Skipped };
        cases.push(junit::Case::new(cost.name(), status).because(cost_title(cost), cost_details(outcome, cost)));
    }
    for loss in &outcome.cluster_losses {
        let status = if loss.ruling.fails { Status::Failed } else { Status::Skipped };
        cases.push(junit::Case::new(loss.pair.to_string(), status).because(loss_title(loss), loss_details(loss)));
    }
    if !outcome.label.unmet.is_empty() {
        cases.push(junit::Case::new("expect", Status::Failed).because(UNMET.to_owned(), unmet_details(outcome)));
    }
    for entry in &outcome.fixed {
        let status = if entry.entry.effect() == Some(Effect::Fixed) { Status::Passed } else { Status::Skipped };
        let output = format!("{}\n{}", title(entry), details(outcome, entry));
        cases.push(junit::Case { output, ..junit::Case::new(entry.entry.name(), status) });
    }
    for difference in &outcome.differences {
        let name = format!("Also differs: {}", differences::title(difference, &outcome.variant));
        let output = differences::details(difference, &outcome.variant);
        cases.push(junit::Case { output, ..junit::Case::new(name, Status::Passed) });
    }
    // With exit code 1, an entry shows the failure.
    let status = if outcome.conclusion().exit_code() > 1 { Status::Error } else { Status::Passed };
    let assertion = outcome.failed_assertion.as_ref().map_or_default(ToString::to_string);
    let warnings = outcome.coverage.warnings.iter().map(|warning| ("warning".to_owned(), warning.clone()));
    let notes = outcome.label.ignored.iter().cloned().chain(outcome.unshared.iter().flat_map(Unshared::sentences));
    let notes = notes.map(|sentence| ("note".to_owned(), sentence));
    cases.push(junit::Case {
        time: Duration::from_secs_f64(outcome.seconds),
        output: format!("{}\n{}", headline(outcome), coverage(outcome)),
        properties: warnings.chain(notes).collect(),
        ..junit::Case::new("the run as a whole", status).because(totals(outcome), assertion)
    });
    Suite::new(&outcome.label.name, cases)
}

/// A table of the hunts, then what each fixes, adds or fails for, and then all causes and the coverage, folded.
pub(crate) fn markdown(outcomes: &[HuntResult]) -> String {
    let entries = || outcomes.iter().flat_map(|outcome| &outcome.entries);
    let result = match conclusion(outcomes).exit_code() {
        0 if entries().next().is_none() => "no violation found",
        0 if entries().all(|one| one.entry.cause().permitted().is_some()) => "only losses that the settings permit",
        0 => "no new cause found",
        2 => "FAILED, nothing was tested",
        4 if outcomes.iter().all(|outcome| outcome.cut.is_none()) => "FAILED, undecided",
        4 => "FAILED, cut short",
        _ => "FAILED",
    };
    let warned = if outcomes.iter().all(|one| one.coverage.warnings.is_empty()) { "" } else { "; see the warnings" };
    let (mut rows, mut sections, mut folded) = (String::new(), Vec::new(), String::new());
    for outcome @ HuntResult { label, coverage: covered, .. } in outcomes {
        let [tried, absent] = covered.brief();
        let failure = (outcome.conclusion().exit_code() != 0).then(|| totals(outcome));
        let absent = if absent.is_empty() { absent } else { format!(" Not covered: {absent}.") };
        rows += &row(&label.name, failure.as_deref(), &format!("{} Covered: {tried}.{absent}", headline(outcome)));
        sections.extend(outcome.failed_assertion.iter().map(|failed| code_block(&failed.to_string()) + "\n"));
        let told = findings(outcome, &|entry| is_notable(outcome, entry) || !outcome.is_changed && entry.ruling.fails);
        let section = format!(
            "### {}\n\n{}\n{}\n",
            escape_markdown(&heading(label)),
            escape_markdown(&headline(outcome)),
            code_block(&told)
        );
        sections.extend((!told.is_empty()).then_some(section));
        sections.extend(
            covered
                .warnings
                .iter()
                .map(|one| format!("- {}: {}\n\n", escape_markdown(&label.name), escape_markdown(one))),
        );
        let _ = writeln!(folded, "{}", text(outcome, true));
    }
    page(&format!("Hunt: {result}{warned}"), &rows, sections, &folded)
}
