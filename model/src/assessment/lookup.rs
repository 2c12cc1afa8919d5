//! The output of `findings WORD`.

use std::fmt::Write;

use fencepost_engine::program;
use indexmap::IndexMap;

use super::Assessment;
use crate::render::bug::description;
use crate::render::text::paragraph;
use crate::settings::ASSUMPTION;
use crate::text_search::{Match, search};
use fencepost_bugs::Bug;

/// The bugs that `text` names, and unless it is one bug's own name, those that have its words.
pub(crate) fn matches(text: &str) -> Vec<Match> {
    if let Some(bug) = Bug::named(text) {
        return vec![Match { bug, symptom: None }];
    }
    let named = Bug::among(Bug::past().as_slice(), text);
    let others = search(text).into_iter().filter(|found| !named.contains(&found.bug));
    named.iter().map(|bug| Match { bug, symptom: None }).chain(others).collect()
}

/// Describes the one match, or lists several. `assessments` are empty unless the user gave a release or settings.
pub fn report(matches: &[Match], assessments: &[Assessment], is_full: bool) -> String {
    if is_full || matches.len() == 1 {
        let one = |found: &Match| description(found.bug) + &standing(found.bug, assessments);
        return matches.iter().map(one).collect::<Vec<_>>().join("\n");
    }
    let mut causes = IndexMap::<String, Vec<&Match>>::new();
    for found in matches {
        let lead = found.bug.lead();
        causes.entry(lead.name.to_owned()).or_default().push(found);
    }
    let mut out = String::new();
    for group in causes.values() {
        let Match { bug, symptom } = *group[0];
        let _ = writeln!(out, "{}: {}", bug.name, bug.title);
        out.extend(symptom.map(|symptom| paragraph(&format!("Symptom: {symptom}"))));
        out.extend(group[1..].iter().map(|other| paragraph(&format!("Same root cause: {}", other.bug.name))));
        out += &standing(bug, assessments);
    }
    let doubt = if matches[0].symptom.is_some() { "A symptom can have other causes too. " } else { "" };
    format!("{out}{doubt}`{} findings NAME` describes one.\n", program())
}

/// Whether each of the user's releases has the bug.
fn standing(bug: &'static Bug, assessments: &[Assessment]) -> String {
    let in_release = |assessment: &Assessment| {
        let entry = assessment.entries.iter().find(|entry| entry.bug.name == bug.name)?;
        let ruled_out = if entry.is_absent() { None } else { entry.ruled_out.as_ref() };
        let ruled_out = ruled_out.map(|reason| format!("It is ruled out, because you have {reason}."));
        let assumption = entry.is_ruled_out_by_a_setting().then(|| format!("This assumes that {ASSUMPTION}."));
        let is_fixed = entry.is_absent() && entry.fixed().is_some_and(|bug| bug.is_fixed_in(assessment.release));
        let caveat = is_fixed.then(|| "That does not rule out the same harm by other steps.".to_owned());
        let sentences = [caveat, ruled_out, assumption, assessment.upgrade_advice(entry)].into_iter().flatten();
        let rest: String = sentences.flat_map(|sentence| [" ".to_owned(), sentence]).collect();
        let (word, grounds) = (entry.presence.word(), entry.presence.grounds());
        let returned = match &entry.returns.values[..] {
            [] => String::new(),
            values => format!(" Its fix has no effect with {}.", values.join(" and ")),
        };
        Some(paragraph(&format!("In Kafka {}, it is {word}: {grounds}.{returned}{rest}", assessment.release)))
    };
    assessments.iter().filter_map(in_release).collect()
}
