//! Compares a step's output with the trace. The response, the sent messages and the completed requests must all match,
//! with none missing or extra (docs/reference/trace-format.md).

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;

use fencepost_fixtures::trace::Step;

use crate::protocols::replayable::{Difference, Replayable};
use crate::replay::cause::{Mismatch, changes};
use crate::replay::relay::compare_sends;
use crate::targets::{Answered, Feature, Reply};

/// Adds the differences in a step's output, and returns the kind of the first one.
pub(super) fn compare_wire<V: Replayable>(
    step: &Step<V>,
    reply: &Reply<V>,
    has: &BTreeSet<Feature>,
    differences: &mut Vec<Difference>,
) -> Option<Mismatch> {
    // Most responses are identical, and need no copy of their visible parts.
    let is_identical = matches!((&step.answer, &reply.answered), (Some(own), Answered::Answer(got)) if own == got);
    let expected = step.answer.as_ref().filter(|_| !is_identical).and_then(|answer| V::visible_answer(answer, has));
    let got = match &reply.answered {
        Answered::Answer(_) if is_identical => Answered::Nothing,
        Answered::Answer(answer) => V::visible_answer(answer, has).map_or(Answered::Nothing, Answered::Answer),
        other => other.clone(),
    };
    let equal = match (&expected, step.error, &got) {
        (Some(expected), None, Answered::Answer(got)) => expected == got,
        (None, Some(expected), Answered::Error(got)) => expected.to_string() == *got,
        (None, None, Answered::Nothing) => true,
        _ => false,
    };
    if !equal {
        differences.push(Difference::new("answer", expected_phrase(step), answered_phrase::<V>(&reply.answered)));
    }
    compare_sends::<V>(&step.sends, &reply.sends, differences);
    let sends_differ = !differences.is_empty();
    compare_named("completes", &step.completes, &reply.completes, V::completion_phrase, differences);
    if !equal {
        let expected = step.error.map_or(Ok(expected), |error| Err(error.to_string()));
        Some(Mismatch::of_results::<V, _>(expected, result_of(got)))
    } else if sends_differ {
        Some(Mismatch::Sends(changes::<V>(&only_in(&step.sends, &reply.sends), &only_in(&reply.sends, &step.sends))))
    } else if let Answered::Answer(got) = &reply.answered
        && let Some((harm, difference)) = V::broken_rule(step, got, has)
    {
        differences.push(difference);
        Some(Mismatch::Rule(harm))
    } else {
        (!differences.is_empty()).then(|| Mismatch::Completes(changes::<V>(&step.completes, &reply.completes)))
    }
}

/// The response, if there is one, or the error's name.
pub(crate) fn result_of<V: Replayable>(answered: Answered<V>) -> Result<Option<V::Answer>, String> {
    match answered {
        Answered::Answer(answer) => Ok(Some(answer)),
        Answered::Error(error) => Err(error),
        Answered::Nothing | Answered::Skipped(_) => Ok(None),
    }
}

fn only_in<'a, K, T: PartialEq>(these: &'a BTreeMap<K, T>, others: &BTreeMap<K, T>) -> Vec<&'a T> {
    these.values().filter(|value| others.values().all(|other| other != *value)).collect()
}

pub(super) fn compare_named<K: Ord + Display, T: PartialEq>(
    part: &str,
    expected: &BTreeMap<K, T>,
    got: &BTreeMap<K, T>,
    phrase: impl Fn(&T) -> String,
    differences: &mut Vec<Difference>,
) {
    if expected == got {
        return;
    }
    let names = expected.keys().chain(got.keys().filter(|name| !expected.contains_key(*name)));
    for name in names {
        let (expected, got) = (expected.get(name), got.get(name));
        if expected != got {
            let or_nothing = |value: Option<&T>| value.map_or_else(|| "nothing".to_owned(), &phrase);
            differences.push(Difference::new(format!("{part} {name}"), or_nothing(expected), or_nothing(got)));
        }
    }
}

pub(super) fn error_phrase(error: impl Display) -> String {
    format!("error {error}")
}

/// Formats the response or error that a step expects.
pub(crate) fn expected_phrase<V: Replayable>(step: &Step<V>) -> String {
    match (&step.answer, step.error) {
        (Some(answer), _) => V::answer_phrase(answer),
        (None, Some(error)) => error_phrase(error),
        (None, None) => "no answer".to_owned(),
    }
}

pub(crate) fn answered_phrase<V: Replayable>(answered: &Answered<V>) -> String {
    match answered {
        Answered::Nothing => "no answer".to_owned(),
        Answered::Answer(answer) => V::answer_phrase(answer),
        Answered::Error(error) => format!("error {error}"),
        Answered::Skipped(reason) => format!("skipped: {reason}"),
    }
}
