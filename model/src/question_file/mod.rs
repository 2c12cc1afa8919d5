//! The format of question files: their keys, their meaning, their printed form and their schema.

mod copies;
mod events;
mod printing;
mod schema;
mod starter;

use std::fmt;

use fencepost_bugs::Bug;
use fencepost_bugs::names::is_id;
use fencepost_engine::keys::{About, text};
use fencepost_engine::program;
use fencepost_engine::protocol::Walks;
use fencepost_fixtures::program::printable;
use fencepost_registry::config::{Question, QuestionError, ResolvedConfig};
use fencepost_registry::{GENERAL, PropertyKind, Registry};
use serde::de::{Error, MapAccess, Visitor};
use serde::{Deserialize, Deserializer};
use serde_json::{Value, json};

use self::copies::{Version, is_outdated, repeats_a_bug};
use self::events::expected_events;
pub(crate) use self::printing::{last_values, print, print_story};
pub(crate) use self::schema::{schema, with_all_properties};
use crate::check::causes;
use crate::question::{Accepted, COST_NAMES, Expected, ExpectedVerdict};
use crate::route::question_named;
use crate::story::{Demand, Story, Timing, Written};

const VERDICTS: &str = "holds, not violated, not exercised, fails, or fails in N";
const VERSION: &str = env!("CARGO_PKG_VERSION");
const BECAUSE: &str = " because ";

type Pairs = Vec<(String, String)>;

#[derive(Deserialize)]
#[serde(deny_unknown_fields, expecting = "a mapping with the key `configuration`")]
pub(crate) struct ConfigFile {
    pub(crate) configuration: String,
    /// The configuration whose values `--print-config` wrote into `set` and `rules`.
    printed_from: Option<String>,
    /// The version that did so.
    printed_by: Option<Version>,
    set: Option<Entries>,
    rules: Option<Entries>,
    walks: Option<Walks>,
    unconditional: Option<bool>,
    expect: Option<Entries>,
    title: Option<String>,
    #[serde(default, deserialize_with = "even_if_empty")]
    steps: Option<Written>,
    timing: Option<Timing>,
}

fn even_if_empty<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Written>, D::Error> {
    Written::deserialize(deserializer).map(Some)
}

/// A mapping in the file's order. A repeated key is an error, so that no line is silently ignored.
#[derive(Clone, Default)]
struct Entries {
    pairs: Pairs,
    /// The same keys, with their values as the file has them.
    values: Vec<(String, Value)>,
}

impl Entries {
    fn value(&self, key: &str) -> Option<&str> {
        self.pairs.iter().find(|(own, _)| own == key).map(|(_, value)| value.as_str())
    }
}

/// The items of a value that is a list, or else that value.
fn listed(value: &str) -> impl Iterator<Item = &str> {
    value.trim_matches(['[', ']']).split(',').map(str::trim).filter(|item| !item.is_empty())
}

impl<'de> Deserialize<'de> for Entries {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(Self::default())
    }
}

impl<'de> Visitor<'de> for Entries {
    type Value = Self;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("lines of the form `key: value`")
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut map: A) -> Result<Self, A::Error> {
        while let Some((key, value)) = map.next_entry::<String, Value>()? {
            if self.pairs.iter().any(|(known, _)| *known == key) {
                return Err(A::Error::custom(format!("duplicate key `{key}`")));
            }
            self.pairs.push((key.clone(), as_given(&value)));
            self.values.push((key, value));
        }
        Ok(self)
    }
}

/// A file's value as a flag would have it.
fn as_given(value: &Value) -> String {
    if value.is_array() { format!("[{}]", text(value)) } else { text(value) }
}

impl ConfigFile {
    pub(crate) fn question(&self, registry: &Registry) -> Result<Question, QuestionError> {
        let name = &self.configuration;
        if let Some(origin) = self.printed_from.as_ref().filter(|origin| *origin != name) {
            return Err(QuestionError::Invalid(format!(
                "the keys under `set` and `rules` were printed from {origin}, and would override those of {name}\n\
                 Delete `printed_from` and the keys that you have not changed, or start again with `check {name} --print-config`."
            )));
        }
        let mut question = self.named(registry)?;
        let (rules, _) = self.own_rules(registry);
        let mut bounds = self.set.clone().unwrap_or_default().pairs;
        if self.printed_from.is_some() {
            let start = registry.configure(&question)?;
            bounds.retain(|(key, value)| !(brings_a_bug_back(key, value) && start.bound(key) == Some(json!(false))));
            // A printed default must not replace a bound that the steps need.
            let is_default = |key: &str, value: &str| {
                start.bound(key).is_some_and(|own| text(&own) == value.trim_matches(['[', ']']))
            };
            bounds.retain(|(key, value)| self.steps.is_none() || !is_default(key, value));
        }
        question.bounds.extend(bounds);
        question.rules.extend(rules);
        question.walks = self.walks.or(question.walks);
        question.unconditional = self.unconditional.unwrap_or(question.unconditional);
        Ok(question)
    }

    pub(crate) fn title(&self) -> Option<String> {
        self.title.as_deref().map(|title| printable(title.trim())).filter(|title| !title.is_empty())
    }

    /// The question that `configuration` names.
    fn named(&self, registry: &Registry) -> Result<Question, QuestionError> {
        let mut question = question_named(&self.configuration, registry)?;
        if self.steps.is_some() && question.base.matches('/').count() == 1 {
            question.base = format!("{}/{GENERAL}", question.base);
        }
        Ok(question)
    }

    /// The entries of `rules` that count, and the outdated copies. A printed list of bugs is in neither.
    fn own_rules(&self, registry: &Registry) -> (Pairs, Pairs) {
        let mut rules = self.rules.clone().unwrap_or_default().pairs;
        // The name's own bounds may be valid only together with those under `set`.
        let Ok(start) = self.named(registry).and_then(|question| registry.configure(&question)) else {
            return (rules, Vec::new());
        };
        let has_list = rules.extract_if(.., |rule| repeats_a_bug(rule, &start)).count() > 0;
        let is_printed = has_list || self.printed_from.is_some();
        rules.into_iter().partition(|rule| !(is_printed && is_outdated(rule, &start, self.printed_by.as_ref())))
    }

    /// Builds the file's question after the flags have changed it. `timing` replaces the file's.
    pub(crate) fn build(
        &self,
        question: Question,
        timing: Option<Timing>,
        registry: &Registry,
    ) -> Result<(Option<Story>, ResolvedConfig), QuestionError> {
        let Some(steps) = &self.steps else {
            let needless = |_| Err(QuestionError::Invalid("`timing` needs `steps`".to_owned()));
            return self.timing.map_or_else(|| Ok((None, registry.configure(&question)?)), needless);
        };
        let timing = timing.or(self.timing).unwrap_or_default();
        let (mut story, config) = Story::new(steps, question, timing, registry)?;
        story.title = self.title();
        if let Some(expect) = &self.expect {
            story.impossible = expect.value("impossible").and_then(|step| step.parse().ok());
            story.events = expected_events(expect, &story, &config, registry)?;
        }
        Ok((Some(story), config))
    }

    /// Returns warnings for suspicious lines of the configuration file. Earlier releases accepted such lines, so they
    /// are not errors.
    pub(crate) fn warnings(&self, config: &ResolvedConfig, registry: &Registry) -> Vec<String> {
        let sections = || self.set.iter().chain(&self.rules);
        let empty = sections().flat_map(|entries| &entries.values).filter(|(_, value)| value.is_null());
        let mut warnings: Vec<_> = empty
            .map(|(key, _)| format!("`{key}` has no value, so it is `none`; write `none`, or delete the line"))
            .collect();
        warnings.extend(self.own_rules(registry).1.iter().map(|(key, value)| {
            format!(
                "`{key}: {value}` is ignored, because an earlier version copied it from the configuration, which no longer has it; \
                 delete the line, or add `printed_by: {VERSION}` if you mean it"
            )
        }));
        let set = || self.set.iter().flat_map(|entries| &entries.pairs).map(|(name, _)| name.as_str());
        let rules = || self.rules.iter().flat_map(|entries| &entries.pairs).map(|(name, _)| name.as_str());
        let bound_names = |key: &About| {
            let in_rules = rules().filter(|name| key.has_kafka_name(name));
            set().filter(|name| key.is_named(name)).chain(in_rules).collect::<Vec<_>>()
        };
        let rule_names = |key: &About| rules().filter(|name| key.is_named(name)).collect::<Vec<_>>();
        for names in config.bounds.iter().map(bound_names).chain(config.rules.iter().map(rule_names)) {
            if let [first, .., last] = names[..] {
                warnings.push(format!("`{first}` and `{last}` are the same key; only `{last}` counts"));
            }
        }
        let in_name = Question::parse(&self.configuration).unwrap_or_default().bounds;
        for key in config.bounds.iter().filter(|key| !bound_names(key).is_empty()) {
            let overridden = in_name
                .iter()
                .filter(|(name, value)| key.is_named(name) && key.translated(name, value) != text(&key.value));
            warnings
                .extend(overridden.map(|(name, value)| format!("`set` overrides {name}={value} in `configuration`")));
        }
        warnings
    }

    pub(crate) fn expected(&self, config: &ResolvedConfig, registry: &Registry) -> Result<Expected, QuestionError> {
        let mut expected = Expected::default();
        for (key, value) in self.expect.iter().flat_map(|entries| &entries.pairs) {
            let stray = value
                .chars()
                .find_map(fencepost_fixtures::program::invisible)
                .map_or_default(|name| format!("; it has {name}"));
            let invalid = |wanted| QuestionError::Invalid(format!("expect.{key}: `{value}` is not {wanted}{stray}"));
            if key == "states" {
                expected.states = Some(value.parse().map_err(|_| invalid("a number"))?);
                continue;
            }
            if key == "impossible" && self.steps.is_some() {
                expected.impossible = Some(value.parse().map_err(|_| invalid("the number of a step"))?);
                continue;
            }
            if key == "untested" {
                expected.untested = listed(value).map(str::to_owned).collect();
                continue;
            }
            // The story has read these.
            if key.parse::<Demand>().is_ok() {
                if self.steps.is_none() {
                    return Err(QuestionError::Invalid(format!("expect.{key} needs a story, which has `steps`")));
                }
                continue;
            }
            if key == "accepted" {
                for pair in listed(value) {
                    expected.accepted.extend(accepted(pair, config, registry)?);
                }
                continue;
            }
            if key == "consumer" {
                if self.steps.is_none() || config.model() != "consumer" {
                    return Err(QuestionError::Invalid(
                        "expect.consumer needs a story of the model `consumer`".to_owned(),
                    ));
                }
                expected.is_stuck = (value == "stuck").then_some(true).ok_or_else(|| invalid("`stuck`"))?;
                continue;
            }
            let start = value.to_ascii_lowercase().find(BECAUSE);
            let verdict = ExpectedVerdict::parse(value[..start.unwrap_or(value.len())].trim_end());
            let unknown = |error| QuestionError::Invalid(format!("{error}\n{}", property_advice(config.protocol)));
            let (verdict, property) =
                (verdict.ok_or_else(|| invalid(VERDICTS))?, config.instance.find_property(key).map_err(unknown)?);
            if let Some(start) = start {
                if !verdict.is_failure() {
                    return Err(invalid("a failure, so it cannot have a cause"));
                }
                let names = cause_names(&value[start + BECAUSE.len()..]);
                let names = names
                    .iter()
                    .map(|name| causes::resolve(name, config, registry))
                    .collect::<Result<Vec<_>, _>>()?
                    .concat();
                if names.is_empty() {
                    return Err(invalid("followed by a cause"));
                }
                expected.causes.insert(property, names);
            }
            if expected.verdicts.insert(property, verdict).is_some() {
                return Err(QuestionError::Invalid(format!("expect.{key}: this property already has a verdict")));
            }
        }
        Ok(expected)
    }
}

/// Reads `HARM because CAUSE`, or the name of a check of the mechanism. One name can select several causes.
fn accepted(pair: &str, config: &ResolvedConfig, registry: &Registry) -> Result<Vec<Accepted>, QuestionError> {
    let words: Vec<_> = pair.split_whitespace().collect();
    let (harm, cause) = match words[..] {
        [harm] => (harm, None),
        [harm, because, cause] if because.eq_ignore_ascii_case("because") => (harm, Some(cause)),
        _ => return Err(QuestionError::Invalid(format!("expect.accepted: `{pair}` is not `HARM because CAUSE`"))),
    };
    let harm = if let Some(name) = COST_NAMES.iter().find(|name| name.eq_ignore_ascii_case(harm)) {
        name
    } else {
        let others = COST_NAMES.join(", ");
        let unknown = |error| QuestionError::Invalid(format!("expect.accepted: {error}\nThe other harms are {others}"));
        let instance = &config.instance;
        instance.property_name(instance.properties()[instance.find_property(harm).map_err(unknown)?].id)
    };
    let Some(cause) = cause else {
        if config.instance.property_kind(harm) == PropertyKind::Promise {
            return Err(QuestionError::Invalid(format!(
                "expect.accepted: `{pair}` is not `HARM because CAUSE`. Only a check of the mechanism needs no cause, and \
                 {harm} harms clients"
            )));
        }
        return Ok(vec![Accepted { harm: harm.to_owned(), cause: Accepted::ANY_CAUSE.to_owned() }]);
    };
    // A cause without a name goes by that of its property.
    let causes = if cause == harm { vec![harm.to_owned()] } else { causes::resolve(cause, config, registry)? };
    Ok(causes.into_iter().map(|cause| Accepted { harm: harm.to_owned(), cause }).collect())
}

pub(crate) fn property_advice(protocol: &str) -> String {
    format!("`{} properties {protocol}` lists the properties", program())
}

/// True if a release has an old bug again when a user gives this value. A printed default must not have that effect, so a
/// printed file keeps the user's own value in its configuration's name.
fn brings_a_bug_back(key: &str, value: &str) -> bool {
    value == "false" && Bug::past().any(|bug| bug.returns_without.is_some_and(|[own, _]| own == key))
}

/// Splits a list such as `lost-ack, KIP 279 and KIP-320`.
fn cause_names(list: &str) -> Vec<String> {
    let mut names: Vec<String> = Vec::new();
    for word in list.split([',', ' ']).filter(|word| !["", "and"].contains(word)) {
        let tracker = names.pop_if(|last| is_id(&format!("{last} {word}")));
        names.push(tracker.map_or_else(|| word.to_owned(), |tracker| format!("{tracker} {word}")));
    }
    names
}
