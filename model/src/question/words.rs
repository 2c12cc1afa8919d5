//! What a change does, for a reader who does not know the model's rules.

use fencepost_bugs::{Bug, PendingChange};
use fencepost_engine::keys::text;
use fencepost_registry::config::{ComparedConfig, Question};
use fencepost_registry::shipped::Shipped;

/// The ticket or the KIP that is the whole change, as in "undoing KIP-279", or else "the change".
pub(crate) fn name_of_change(given: &Question, baseline: &Question) -> String {
    if let [(name, value)] = &given.rules[..]
        && (&given.base, &given.bounds) == (&baseline.base, &baseline.bounds)
    {
        match value.as_str() {
            "applied" => return name.clone(),
            "undone" => return format!("undoing {name}"),
            _ => {}
        }
    }
    "the change".to_owned()
}

/// A sentence for each fix that `given` names, and for the mutant, each rule and each setting in which the designs differ.
pub(crate) fn change_in_words(given: &Question, design: &ComparedConfig, baseline: &ComparedConfig) -> Vec<String> {
    let mut sentences = Vec::new();
    for (name, value) in given.rules.iter().filter(|(name, _)| design.rules.iter().all(|rule| rule.name != *name)) {
        if let Some(change) = PendingChange::named(name) {
            let rules: Vec<_> = change.rules.iter().map(|[key, ..]| format!("`{key}`")).collect();
            let number = change.pull_request;
            sentences.push(format!(
                "{name} is {value}. It is Kafka's pull request {number}, which changes {}.",
                rules.join(", ")
            ));
            continue;
        }
        for bug in Bug::among(Bug::of_kafka(), name).iter().filter(|bug| bug.protocol == design.model()) {
            sentences.push(format!(
                "The fix of {} is {value}. Its bug: {}.",
                bug.name,
                bug.title.trim_end_matches('.')
            ));
        }
    }
    let mutant = design.question().parts().mutant;
    if mutant != baseline.question().parts().mutant {
        let mutants = Shipped::named(design.model()).map_or_default(|shipped| (shipped.mutants)());
        for (name, summary) in mutants.iter().filter(|(name, _)| Some(name.as_str()) == mutant) {
            sentences
                .push(format!("The mutant `{name}`: {}", summary.split_whitespace().collect::<Vec<_>>().join(" ")));
        }
    }
    let settings = design.bounds.iter().filter(|key| given.bounds.iter().any(|(name, _)| key.has_kafka_name(name)));
    for key in design.rules.iter().chain(settings) {
        let before = baseline.rules.iter().chain(&baseline.bounds).find(|other| other.name == key.name);
        if let Some(before) = before.filter(|before| before.value != key.value) {
            sentences.push(format!(
                "`{}` is {} instead of {}: {}.",
                key.name,
                text(&key.value),
                text(&before.value),
                key.help
            ));
        }
    }
    sentences
}
