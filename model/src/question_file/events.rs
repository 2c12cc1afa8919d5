//! Reads the keys `happens` and `never` under `expect`.

use fencepost_fixtures::program::printable;
use fencepost_registry::Registry;
use fencepost_registry::config::{QuestionError, ResolvedConfig};
use serde_json::Value;

use super::{Entries, listed};
use crate::story::{Demand, ExpectedEvent, Story};

/// The events that a story expects. Each has words that the model uses, unless `untested` lists its key.
pub(super) fn expected_events(
    expect: &Entries,
    story: &Story,
    config: &ResolvedConfig,
    registry: &Registry,
) -> Result<Vec<ExpectedEvent>, QuestionError> {
    let steps = story.lines().count();
    let last = story.impossible.map_or(steps, |step| steps.min(step.saturating_sub(1)));
    let untested: Vec<_> = expect.value("untested").into_iter().flat_map(listed).collect();
    let mut events = Vec::new();
    for (key, value) in &expect.values {
        let Ok(demand) = key.parse::<Demand>() else { continue };
        for item in value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice) {
            let text = words_of(item).map_err(|problem| QuestionError::Invalid(format!("expect.{key}: {problem}")))?;
            let invalid = |problem| QuestionError::Invalid(format!("expect.{key}: `{}`: {problem}", printable(text)));
            let event = ExpectedEvent::new(demand, text, last).map_err(invalid)?;
            if !untested.contains(&key.as_str()) {
                let found = story.find_words(event.phrase(), config.instance.as_ref(), registry);
                found.map_err(|closest| invalid(unknown_words(demand, &closest)))?;
            }
            events.push(event);
        }
    }
    Ok(events)
}

fn words_of(item: &Value) -> Result<&str, String> {
    match item {
        Value::String(text) => Ok(text),
        Value::Object(_) => Err("an event's words need quotes if they have a colon".to_owned()),
        _ => Err("it takes the words of an event as `show` prints them, or a list of those".to_owned()),
    }
}

fn unknown_words(demand: Demand, closest: &[String]) -> String {
    format!(
        "no step of the model was found with these words. The closest are:\n  {}\n\
         Copy the words from `show`. If they are right, add `untested: [{demand}]` to `expect`.",
        closest.join("\n  ")
    )
}
