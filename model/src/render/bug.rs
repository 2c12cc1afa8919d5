//! A known bug in words: for `findings`, and for `show` if the bug has no steps.

use std::collections::BTreeMap;
use std::fmt::Write;

use fencepost_bugs::history::release_table;
use fencepost_bugs::{Bug, Cost, Status};
use fencepost_engine::program;

use super::unmodelled::instead;
use crate::bugs::claims::{checked_on, claims_of, cluster_confirms, unused_feature};
use crate::bugs::{DemoResult, Presence, in_words, lines, runs, runs_of_fixed};
use crate::render::text::paragraph;
use crate::route::NamedBug;
use crate::settings::{ASSUMPTION, Effect, Loss, exception};

/// The words that introduce the conditions with each effect, and those that join them.
pub(crate) const CLAIMS: [(Effect, &str, &str); 3] = [
    (Effect::RulesOut, "Impossible if", ", or "),
    (Effect::MakesRarer, "Probably rarer if", ", or "),
    (Effect::None, "It happens even if", ", and if "),
];

/// Everything that does not depend on the user's release and settings.
pub(crate) fn description(bug: &'static Bug) -> String {
    let (mut facts, commands) = match bug.status {
        Status::Finding => of_finding(bug),
        Status::Past => of_fixed(bug),
        Status::Limit => (of_limit(bug), vec![format!("{} show {}", program(), bug.name)]),
    };
    for (effect, heading, joint) in CLAIMS {
        let claims = claims_of(bug).into_iter().filter(|(_, own)| *own == effect);
        let claims: Vec<_> = claims.filter_map(|(condition, _)| claim(bug, condition, effect)).collect();
        let assumption =
            if effect == Effect::RulesOut { format!(" This assumes that {ASSUMPTION}.") } else { String::new() };
        facts.extend((!claims.is_empty()).then(|| format!("{heading} {}.{assumption}", claims.join(joint))));
        if effect == Effect::RulesOut && claims.iter().any(|claim| claim.starts_with("cleanup.policy")) {
            facts.push(
                "Kafka's internal topics are always compacted, so cleanup.policy protects only your own.".to_owned(),
            );
        }
    }
    let commands: Vec<_> = commands.iter().map(|command| format!("  {command}\n")).collect();
    let facts: String = facts.iter().map(|fact| paragraph(fact)).collect();
    format!("{}: {}\n{facts}{}", bug.name, bug.title, commands.concat())
}

/// A condition with the feature that it switches off, or else the releases on which it was checked. `None` if it has neither.
pub(crate) fn claim(bug: &'static Bug, condition: &str, effect: Effect) -> Option<String> {
    if effect == Effect::MakesRarer {
        return Some(condition.to_owned());
    }
    if let Some(feature) = unused_feature(bug, condition).filter(|_| effect == Effect::RulesOut) {
        return Some(format!("{condition} (the bug needs {})", feature.title));
    }
    let lines = checked_on(bug, condition, effect).into_iter();
    let (ran, searched): (Vec<_>, Vec<_>) = lines.partition(|line| cluster_confirms(bug, condition, effect, *line));
    let evidence =
        [("on clusters of", ran), ("in the model of", searched)].into_iter().filter(|(_, all)| !all.is_empty());
    let evidence: Vec<_> = evidence.map(|(kind, all)| format!("{kind} {}", in_words(&all))).collect();
    let unless = exception(condition, effect).map_or_default(|command| format!(", unless {command}"));
    (!evidence.is_empty()).then(|| format!("{condition}{unless} (checked {})", evidence.join(", and ")))
}

pub(crate) fn withdrawal(finding: &Bug) -> Option<String> {
    finding.patch_withdrawn.map(|reason| format!("Our patch is withdrawn. {reason}"))
}

/// The warning for a user who might copy the finding's fix.
pub(crate) fn fix_warning(finding: &Bug) -> Option<String> {
    let cost = finding.fixed_rules().find_map(|(key, value)| Cost::forbidding(key, value));
    withdrawal(finding).or_else(|| cost.map(|cost| format!("The rule {cost}.")))
}

fn of_finding(finding: &'static Bug) -> (Vec<String>, Vec<String>) {
    let Bug { name, impact, .. } = finding;
    let mut facts = vec![format!("Impact: {impact}."), kind(finding), releases(finding)];
    facts.extend(at_kafka(finding));
    facts.extend(symptoms(finding));
    facts.push(format!("Conditions: {}", finding.conditions));
    facts.push(format!("Cause: {}", finding.cause));
    facts.push(workaround(finding));
    facts.push(format!("Fix: {}", finding.fix));
    facts.extend(finding.patch_review.map(|review| format!("Our patch is a proposal for review. {review}")));
    facts.extend(withdrawal(finding));
    let at_apache = finding.at_apache();
    if !at_apache.is_empty() {
        facts.push(format!("Upstream, as of {}: {at_apache}", release_table().last_read.date));
    }
    facts.extend(finding.arranges.map(str::to_owned));
    let mut commands = Vec::from_iter((!finding.path.is_empty()).then(|| format!("{} show {name}", program())));
    commands.push(format!("conformance/drivers/kafka-broker/demo {name}"));
    commands.push(format!("{} findings {name} --format report", program()));
    commands.push(finding.page());
    (facts, commands)
}

/// The paragraphs about a known limit.
pub(crate) fn of_limit(limit: &Bug) -> Vec<String> {
    let protocol = limit.protocol;
    if !limit.is_reported() {
        return vec![format!("A known limit, which the {protocol} model shows. It has no finding.")];
    }
    let mut shown = lines();
    shown.retain(|line| matches!(Presence::of_limit(limit, *line), Presence::Present(_)));
    let evidence = format!("It is a known limit of Kafka, which the {protocol} model shows in {}.", in_words(&shown));
    let advice = limit.advice.map(|advice| format!("Workaround: {advice} No recorded run has tested it."));
    [format!("Impact: {}. {evidence}", limit.impact)].into_iter().chain(advice).collect()
}

fn of_fixed(bug: &'static Bug) -> (Vec<String>, Vec<String>) {
    let mut facts = vec![format!("Impact: {}.", bug.impact)];
    let fixed = match bug.fixed_in[..] {
        [] => "no release".to_owned(),
        [only] => only.to_string(),
        _ => bug.fixes_after(bug.since),
    };
    facts.push(format!("Since {}. Fixed in {fixed}. {}", bug.since, bug.advice.unwrap_or_default()));
    facts.extend(bug.uncovered.map(str::to_owned));
    facts.push(run_or_read(bug));
    facts.extend(bug.return_conditions().map(|condition| format!("It returns if {condition}.")));
    facts.extend(bug.unconfirmed.iter().map(|why| format!("The range of releases is not confirmed: {why}")));
    facts.extend(bug.mistake.iter().map(|mistake| format!("Cause: {mistake}")));
    let is_sibling = |other: &&Bug| {
        other.name != bug.name && other.names.iter().any(|name| *name == bug.name || bug.names.contains(name))
    };
    facts.extend(Bug::past().filter(is_sibling).map(|other| format!("See also {}: {}.", other.name, other.title)));
    if NamedBug::of(bug).is_none() {
        facts.push(format!("No model has a counterexample for it. {}", instead(bug)));
        return (facts, Vec::new());
    }
    (facts, ["show", "check"].map(|command| format!("{} {command} {}", program(), bug.name.replace(' ', "-"))).into())
}

/// Says on which releases the bug's steps were run.
pub(crate) fn run_or_read(bug: &Bug) -> String {
    let all = runs_of_fixed(bug);
    let [present, absent] = [DemoResult::Present, DemoResult::Absent].map(|outcome| {
        let releases: Vec<_> = all.iter().filter(|(_, own)| *own == outcome).map(|(ran, _)| ran.as_str()).collect();
        releases.join(", ")
    });
    let results = match (present.as_str(), absent.as_str()) {
        ("", "") => String::new(),
        ("", absent) => format!("did not show it on {absent}"),
        (present, "") => format!("showed it on {present}"),
        (present, absent) => format!("showed it on {present}, and not on {absent}"),
    };
    match results.as_str() {
        "" if bug.is_withdrawn() => format!(
            "The model has only a planted bug that resembles {}, and no release has that. \
             The ticket's own releases were only read from Kafka's sources and issues.",
            bug.name
        ),
        "" => "Its releases were only read from Kafka's sources and issues. No run of them is recorded.".to_owned(),
        results => format!("Kafka's code {results}."),
    }
}

/// Its Jira issue and its fixed releases, if it has either.
pub(crate) fn at_kafka(finding: &Bug) -> Option<String> {
    let fixed = (!finding.fixed_in.is_empty()).then(|| format!("Kafka has fixed it in {}.", finding.fixed_releases()));
    let reported = finding.tickets().next().map(|id| format!("Its ticket is {id}."));
    reported.into_iter().chain(fixed).reduce(|first, second| format!("{first} {second}"))
}

/// Its kind, its root cause, and the findings that share it.
pub(crate) fn kind(finding: &Bug) -> String {
    let takes: Vec<_> = finding.takes.iter().map(ToString::to_string).collect();
    let mut text = format!("Kind: {}, in {}. It requires: {}.", finding.kind, finding.root_cause, takes.join(", "));
    let others: Vec<_> = same_cause(finding).map(|other| other.name).collect();
    if !others.is_empty() {
        let _ = write!(text, " Same root cause: {}.", others.join(", "));
    }
    text
}

pub(crate) fn same_cause(finding: &Bug) -> impl Iterator<Item = &'static Bug> {
    Bug::findings().filter(|other| other.name != finding.name && other.lead().name == finding.lead().name)
}

/// The lines that have it and those that do not, each by the release that ran or else by its first. A line in which only some
/// releases have it is listed by the releases that ran.
fn releases(finding: &Bug) -> String {
    let mut groups = BTreeMap::<_, [Vec<_>; 2]>::new();
    for line in lines() {
        let ran: Vec<_> = runs(finding.name).map(|(ran, _)| ran).filter(|ran| ran.shares_branch(line)).collect();
        let has = |word| ran.iter().any(|release| Presence::of(finding, *release).word() == word);
        let is_mixed = has("present") && has("absent");
        for release in if is_mixed { ran.clone() } else { vec![ran.first().copied().unwrap_or(line)] } {
            let presence = Presence::of(finding, release);
            let key = (!matches!(presence, Presence::Present(_)), presence.word(), presence.best_ground());
            groups.entry(key).or_default()[usize::from(!is_mixed)].push(release);
        }
    }
    let ranges = groups.iter().map(|((_, word, ground), [single, whole])| {
        let whole = (!whole.is_empty()).then(|| in_words(whole));
        format!(
            "{word} in {} ({ground})",
            single.iter().map(ToString::to_string).chain(whole).collect::<Vec<_>>().join(", ")
        )
    });
    let instance = if finding.client { "Releases of the Java client" } else { "Releases" };
    format!("{instance}: {}.", ranges.collect::<Vec<_>>().join("; "))
}

/// What an operator observes, and each log line, exception or metric that the demo saw.
pub(crate) fn symptoms(finding: &Bug) -> Vec<String> {
    let lines = finding.symptoms.iter().map(|symptom| {
        let with_it = runs(finding.name).filter(|(_, run)| run.symptoms.iter().any(|seen| seen == symptom));
        format!("Seen on {}: {}", in_words(&with_it.map(|(ran, _)| ran).collect::<Vec<_>>()), seen(symptom))
    });
    [format!("Symptom: {}", finding.actual)].into_iter().chain(lines).collect()
}

/// A log line as it is, and a metric with its value.
pub(crate) fn seen(symptom: &str) -> String {
    if symptom.contains(",name=") { format!("{symptom} is above 0") } else { symptom.to_owned() }
}

/// The workaround, where it was tested, what it can lead to, and how to avoid the trigger.
pub(crate) fn workaround(finding: &Bug) -> String {
    let mut text = if let Some(workaround) = finding.workaround {
        format!("Workaround: {workaround} {}", tested(finding, "the demo"))
    } else if finding.ruled_out_by.iter().any(|condition| !Loss::is_permitted_by(condition)) {
        "Workaround: Only the settings below.".to_owned()
    } else {
        "Workaround: We know of none.".to_owned()
    };
    if !finding.workaround_sets_up.is_empty() {
        let _ = write!(text, " It can lead to {}.", finding.workaround_sets_up.join(", "));
    }
    if let Some(sentence) = finding.in_outage.or(finding.at_any_time) {
        let _ = write!(text, " As a precaution: {sentence}");
    }
    text
}

/// On which releases the workaround worked, and on which it failed. `run` is the reader's name for the demo, which
/// has only one order of faults.
pub(crate) fn tested(finding: &Bug, run: &str) -> String {
    let sentence = |works: bool, words: &str| {
        let ran = runs(finding.name).filter(|(_, result)| result.workaround == Some(works));
        let releases: Vec<_> = ran.map(|(release, _)| release).collect();
        (!releases.is_empty()).then(|| format!("It {words} in {run} on {}.", in_words(&releases)))
    };
    let results: Vec<_> = [sentence(true, "worked"), sentence(false, "FAILED")].into_iter().flatten().collect();
    if results.is_empty() { "It was not tested.".to_owned() } else { results.join(" ") }
}

/// The newest feature that the finding needs, in words.
pub(crate) fn feature(finding: &Bug) -> Option<String> {
    let features = release_table().features.iter().filter(|feature| finding.features.contains(&feature.id.as_str()));
    let newest = features.max_by_key(|feature| feature.since)?;
    Some(format!("{} ({}, since {})", newest.title, newest.id, newest.since))
}
