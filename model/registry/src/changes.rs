//! Stores a question's values in the keys of a model, and explains those that it cannot store.

use std::fmt::Write;

use fencepost_bugs::Bug;

use super::config::QuestionError;
use super::names::Name;
use super::{UnknownName, release};
use fencepost_engine::keys::{ANY_NAME, About, Key, text};
use fencepost_engine::program;

/// `base` is the configuration's name, and `rules` are its other keys. Both serve only for an error.
pub(super) fn apply_bounds(
    base: &str,
    changes: &[(String, String)],
    keys: &mut [Key<'_>],
    rules: &[About],
) -> Result<(), QuestionError> {
    for (name, value) in changes {
        let Some(key) = keys.iter_mut().find(|key| key.about.is_named(name)) else {
            let is_rule = rules.iter().any(|key| key.is_named(name)) || !Bug::among(Bug::of_kafka(), name).is_empty();
            let text =
                if is_rule { format!("`{name}` is a rule; use --rule") } else { unknown("bound", name, keys, base) };
            return Err(QuestionError::Invalid(text));
        };
        store(key, name, value).map_err(|mut text| {
            if value.eq_ignore_ascii_case(ANY_NAME) {
                text += "\nOnly the faults and requests of the model `controller` can occur any number of times.";
            }
            QuestionError::Invalid(text)
        })?;
    }
    Ok(())
}

/// Like [`apply_bounds`], for rules.
pub(super) fn apply_rules(
    base: &str,
    changes: &[(String, String)],
    keys: &mut [Key<'_>],
    bounds: &[About],
) -> Result<(), QuestionError> {
    for (name, value) in changes {
        let Some(key) = keys.iter_mut().find(|key| key.about.is_named(name)) else {
            if bounds.iter().any(|key| key.is_named(name)) {
                return Err(QuestionError::Invalid(format!("`{name}` is a bound; use --set")));
            }
            let mut text = unknown("rule", name, keys, base);
            if !keys.is_empty() {
                let names = keys.iter().map(|key| key.about.name.as_str()).collect::<Vec<_>>().join(", ");
                let advice = rules_advice(base);
                let _ = write!(
                    text,
                    "\nThe rules are {names}.\n{advice}\nTo model another, see docs/guide/change-a-model.md"
                );
            }
            return Err(QuestionError::Invalid(text));
        };
        store(key, name, value).map_err(|text| QuestionError::Invalid(format!("{text}\n{}", rules_advice(base))))?;
    }
    Ok(())
}

fn rules_advice(base: &str) -> String {
    format!("`{} rules {}` explains each value", program(), Name::of(base).protocol)
}

/// `name` is the key as the user has spelled it.
fn store(key: &mut Key<'_>, name: &str, value: &str) -> Result<(), String> {
    let translated = release::among_values(&key.about, value).unwrap_or_else(|| key.about.translated(name, value));
    (key.store)(&translated).ok_or_else(|| {
        let About { name: own, help, .. } = &key.about;
        format!("{name}={value} is not allowed\n{own}: {help}; allowed: {}", key.about.allowed())
    })
}

fn unknown(kind: &'static str, name: &str, keys: &[Key<'_>], base: &str) -> String {
    let kafka = keys.iter().filter_map(|key| Some(key.about.kafka_name?.0.to_owned()));
    let unknown = UnknownName::new(kind, name, keys.iter().map(|key| key.about.name.clone()).chain(kafka));
    format!("{unknown}\n`check {base} --print-config` lists the keys")
}

pub(super) fn about(keys: Vec<Key<'_>>) -> Vec<About> {
    keys.into_iter().map(|key| key.about).collect()
}

/// The name and the new value of each bound that differs.
pub(super) fn changed_bounds(before: &[About], after: &[About]) -> Vec<(String, String)> {
    let changed = before.iter().zip(after).filter(|(before, after)| before.value != after.value);
    changed.map(|(_, key)| (key.name.clone(), text(&key.value))).collect()
}
