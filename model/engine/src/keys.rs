//! The bounds that users can change. Each is a *key*: a named setting with its allowed values.
//!
//! A key is the only place that describes its bound: its range, help, noun, needs, faults and Kafka's name for it.
//!
//! Every experiment that names a cause lists all keys of its model. So a key keeps its allowed values as plain data, and puts
//! them into words or into a schema only on request.

use std::fmt::Display;
use std::ops::RangeInclusive;
use std::sync::Arc;

use serde_json::{Value, json};

use super::events::Fault;
use super::nouns::Noun;

/// A budget that never runs out, as a model stores it and as users write it.
pub const ANY: u8 = u8::MAX;
pub const ANY_NAME: &str = "any";

/// Converts the value of a Kafka setting to a value of the corresponding bound, given the bound's current value.
type Translate = fn(&str, &Value) -> String;
/// Stores a value. Returns `None`, and changes nothing, if the value is not allowed.
type Store<'a> = Box<dyn FnMut(&str) -> Option<()> + 'a>;

/// A bound that users can set by name, with access to the field that stores it.
pub struct Key<'a> {
    pub about: About,
    pub store: Store<'a>,
}

/// The description of a bound that users can set by name.
#[derive(Clone)]
pub struct About {
    pub name: String,
    pub kafka_name: Option<(&'static str, Translate)>,
    pub help: String,
    domain: Domain,
    /// Replaces the words for a domain that is too long to list.
    summary: Option<&'static str>,
    /// The bound's value at the time when this description was created.
    pub value: Value,
    pub(crate) faults: Vec<Fault>,
    /// See [`Key::counts`].
    pub counts: Option<Noun>,
    /// See [`Key::limits`].
    pub limits: &'static [Noun],
    /// See [`Key::caps`].
    pub caps: Option<Noun>,
    /// See [`Key::only_with`].
    pub only_with: Option<&'static str>,
    /// See [`Key::changes`].
    pub changes: Option<&'static str>,
}

/// The values that a key allows.
#[derive(Clone)]
enum Domain {
    Flag,
    Number(RangeInclusive<u8>),
    /// A number, or `any`.
    Budget(RangeInclusive<u8>),
    /// A number, or `none`.
    Optional(RangeInclusive<u8>),
    Choice(Arc<[Value]>),
    Subset(&'static [&'static str]),
    /// The numbers, and the most brokers.
    PerBroker(RangeInclusive<u8>, usize),
}

impl About {
    /// The allowed values in words.
    #[must_use]
    pub fn allowed(&self) -> String {
        if let Some(summary) = self.summary {
            return summary.to_owned();
        }
        match &self.domain {
            Domain::Flag => "true, false".to_owned(),
            Domain::Number(range) => words(range),
            Domain::Budget(range) => format!("{}, or {ANY_NAME}", words(range)),
            Domain::Optional(range) => format!("{}, or none", words(range)),
            Domain::Choice(options) => options.iter().map(text).collect::<Vec<_>>().join(", "),
            Domain::Subset(members) => format!("a list of {}", members.join(", ")),
            Domain::PerBroker(range, brokers) => {
                format!("{} for every broker, or a list of up to {brokers} that starts with A's", words(range))
            }
        }
    }

    /// The JSON schema of the allowed values.
    #[must_use]
    pub fn schema(&self) -> Value {
        let integer =
            |range: &RangeInclusive<u8>| json!({"type": "integer", "minimum": range.start(), "maximum": range.end()});
        match &self.domain {
            Domain::Flag => json!({"enum": [true, false]}),
            Domain::Number(range) => integer(range),
            Domain::Budget(range) => {
                let mut schema = integer(range);
                (schema["type"], schema["pattern"]) = (json!(["integer", "string"]), json!("^any$"));
                schema
            }
            Domain::Optional(range) => json!({"anyOf": [integer(range), {"enum": ["none", null]}]}),
            Domain::Choice(options) => json!({"enum": options[..]}),
            Domain::Subset(members) => json!({"type": "array", "items": {"enum": members}}),
            Domain::PerBroker(range, brokers) => {
                let list = json!({"type": "array", "items": integer(range), "minItems": 1, "maxItems": brokers});
                json!({"anyOf": [integer(range), list]})
            }
        }
    }

    /// The value with which the key enables nothing.
    #[must_use]
    pub fn off(&self) -> &'static str {
        match self.domain {
            Domain::Flag => "false",
            Domain::Number(_) | Domain::Budget(_) | Domain::PerBroker(..) => "0",
            Domain::Optional(_) | Domain::Choice(_) | Domain::Subset(_) => "none",
        }
    }

    /// The options of a [`Key::choice`]. Other keys have none.
    #[must_use]
    pub fn options(&self) -> &[Value] {
        if let Domain::Choice(options) = &self.domain { options } else { &[] }
    }

    /// True if `name` is this key's own name or Kafka's, in any letter case and with `-` for `_`.
    #[must_use]
    pub fn is_named(&self, name: &str) -> bool {
        let spelled = name.bytes().map(|byte| if byte == b'-' { b'_' } else { byte.to_ascii_lowercase() });
        self.name.bytes().eq(spelled) || self.has_kafka_name(name)
    }

    /// Converts a value that was given under the name `name` into the key's own terms.
    #[must_use]
    pub fn translated(&self, name: &str, value: &str) -> String {
        match self.kafka_name {
            Some((_, translate)) if self.has_kafka_name(name) => translate(value, &self.value),
            _ => value.to_owned(),
        }
    }

    #[must_use]
    pub fn has_kafka_name(&self, name: &str) -> bool {
        self.kafka_name.is_some_and(|(kafka, _)| kafka.eq_ignore_ascii_case(name))
    }
}

/// A value as it is written on the command line.
pub fn text(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(items) if !items.is_empty() => items.iter().map(text).collect::<Vec<_>>().join(","),
        Value::Array(_) | Value::Null => "none".to_owned(),
        other => other.to_string(),
    }
}

/// False for 0, `false`, `none`, and a list that has nothing else.
#[must_use]
pub fn is_on(value: &Value) -> bool {
    match value {
        Value::Null => false,
        Value::Bool(is_on) => *is_on,
        Value::Number(number) => number.as_u64() != Some(0),
        Value::Array(items) => items.iter().any(is_on),
        other => !text(other).split(',').all(|part| matches!(part, "0" | "false" | "none")),
    }
}

fn items(text: &str) -> impl Iterator<Item = &str> {
    let list = text.strip_circumfix('[', ']').unwrap_or(text);
    list.split(',').map(str::trim).filter(move |_| !matches!(list, "" | "none"))
}

fn words(range: &RangeInclusive<u8>) -> String {
    format!("{} to {}", range.start(), range.end())
}

fn number_in(range: &RangeInclusive<u8>, text: &str) -> Option<u8> {
    text.parse().ok().filter(|number| range.contains(number))
}

/// True if a user's text means this option.
fn is_written(option: &Value, given: &str) -> bool {
    option.as_str().map_or_else(|| text(option).eq_ignore_ascii_case(given), |name| name.eq_ignore_ascii_case(given))
}

impl<'a> Key<'a> {
    fn new(name: &str, help: &str, domain: Domain, value: Value, store: Store<'a>) -> Self {
        let (name, help) = (name.to_owned(), help.to_owned());
        let about = About {
            name,
            kafka_name: None,
            help,
            domain,
            summary: None,
            value,
            faults: Vec::new(),
            counts: None,
            limits: &[],
            caps: None,
            only_with: None,
            changes: None,
        };
        Self { about, store }
    }

    /// A number in `range`. `help` describes it in `--print-config`.
    pub fn number(name: &str, field: &'a mut u8, range: RangeInclusive<u8>, help: &str) -> Self {
        let (domain, value) = (Domain::Number(range.clone()), Value::from(*field));
        let store = move |text: &str| number_in(&range, text).map(|new| *field = new);
        Self::new(name, help, domain, value, Box::new(store))
    }

    /// A number of faults up to `most`, or `any`, which is stored as [`ANY`].
    pub fn budget(name: &str, field: &'a mut u8, most: u8, help: &str) -> Self {
        let value = if *field == ANY { Value::from(ANY_NAME) } else { Value::from(*field) };
        let store = move |text: &str| {
            let unlimited = text.eq_ignore_ascii_case(ANY_NAME).then_some(ANY);
            unlimited.or(number_in(&(0..=most), text)).map(|new| *field = new)
        };
        Self::new(name, help, Domain::Budget(0..=most), value, Box::new(store))
    }

    /// A number in `range`, or `none`.
    pub fn optional(name: &str, field: &'a mut Option<u8>, range: RangeInclusive<u8>, help: &str) -> Self {
        let (domain, value) = (Domain::Optional(range.clone()), field.map_or_else(|| Value::from("none"), Value::from));
        let store = move |text: &str| {
            *field = if text.eq_ignore_ascii_case("none") { None } else { Some(number_in(&range, text)?) };
            Some(())
        };
        Self::new(name, help, domain, value, Box::new(store))
    }

    /// `true` or `false`.
    pub fn flag(name: &str, field: &'a mut bool, help: &str) -> Self {
        let value = Value::from(*field);
        let store = move |text: &str| text.to_ascii_lowercase().parse().ok().map(|new| *field = new);
        Self::new(name, help, Domain::Flag, value, Box::new(store))
    }

    /// One of `options`, each of which is a name and the value that it stands for.
    ///
    /// # Panics
    /// If the field's current value is not among them.
    pub fn choice<T: Clone + PartialEq + 'a>(
        name: &str,
        field: &'a mut T,
        options: impl IntoIterator<Item = (impl Into<Value>, T)>,
        help: &str,
    ) -> Self {
        let (shown, values): (Vec<Value>, Vec<T>) =
            options.into_iter().map(|(shown, value)| (shown.into(), value)).unzip();
        let current = values.iter().position(|value| value == field).expect("the current value is an option");
        Self::indexed(name, current, shown.into(), help, move |at| *field = values[at].clone())
    }

    /// Like [`Self::choice`], for options that are built once. `store` receives the position of one.
    pub fn indexed(
        name: &str,
        current: usize,
        options: Arc<[Value]>,
        help: &str,
        mut store: impl FnMut(usize) + 'a,
    ) -> Self {
        let (domain, value) = (Domain::Choice(Arc::clone(&options)), options[current].clone());
        let store = move |text: &str| options.iter().position(|option| is_written(option, text)).map(&mut store);
        Self::new(name, help, domain, value, Box::new(store))
    }

    /// A set of names, stored as one bit each.
    pub fn set(name: &str, field: &'a mut u8, members: &'static [&str], help: &str) -> Self {
        let chosen = (0..members.len()).filter(|at| *field >> at & 1 == 1).collect::<Vec<_>>();
        Self::subset(name, &chosen, members, help, |chosen| *field = chosen.iter().map(|at| 1 << at).sum())
    }

    /// A set of names. `store` receives their positions in ascending order.
    pub fn subset(
        name: &str,
        chosen: &[usize],
        members: &'static [&str],
        help: &str,
        mut store: impl FnMut(&[usize]) + 'a,
    ) -> Self {
        let value = chosen.iter().map(|at| members[*at]).collect();
        let store = move |text: &str| {
            let position = |item: &str| members.iter().position(|member| member.eq_ignore_ascii_case(item));
            let mut chosen = items(text).map(position).collect::<Option<Vec<_>>>()?;
            chosen.sort_unstable();
            chosen.dedup();
            store(&chosen);
            Some(())
        };
        Self::new(name, help, Domain::Subset(members), value, Box::new(store))
    }

    /// One number per broker. A single number applies to all; a longer list is padded with zeros.
    pub fn per_broker(name: &str, field: &'a mut [u8], most: u8, help: &str) -> Self {
        let (domain, value) = (Domain::PerBroker(0..=most, field.len()), Value::from(&*field));
        let store = move |text: &str| {
            let numbers = items(text).map(|item| number_in(&(0..=most), item));
            let numbers =
                numbers.collect::<Option<Vec<u8>>>().filter(|list| (1..=field.len()).contains(&list.len()))?;
            field.fill(if numbers.len() == 1 && !text.starts_with('[') { numbers[0] } else { 0 });
            field[..numbers.len()].copy_from_slice(&numbers);
            Some(())
        };
        Self::new(name, help, domain, value, Box::new(store))
    }

    /// Replaces a long list of allowed values by a description.
    #[must_use]
    pub fn allowing(mut self, summary: &'static str) -> Self {
        self.about.summary = Some(summary);
        self
    }

    /// Declares a fault that the key enables unless it is 0, `false` or `none`. It has occurred once a step has `event`.
    /// Reports call it `words`.
    #[must_use]
    pub fn fault(self, event: impl Into<&'static str>, words: &'static str) -> Self {
        let enabled = is_on(&self.about.value);
        self.fault_if(enabled, event, words)
    }

    /// Like [`Self::fault`], where the key's value alone does not say if the user asked for the fault.
    #[must_use]
    pub fn fault_if(mut self, enabled: bool, event: impl Into<&'static str>, words: &'static str) -> Self {
        let key = self.about.name.clone();
        self.about.faults.push(Fault { event: event.into(), words, key, enabled, unblocked: true, needs: None });
        self
    }

    /// Says what else the last fault needs. `met` is false if the other keys certainly rule that out.
    #[must_use]
    pub fn needs(mut self, met: bool, what: &'static str) -> Self {
        let fault = self.about.faults.last_mut().expect("the key has a fault");
        (fault.unblocked, fault.needs) = (met, Some(what));
        self
    }

    /// Says that the key's value is a number of these things. A report adds up the keys of one noun.
    #[must_use]
    pub fn counts(mut self, noun: Noun) -> Self {
        self.about.counts = Some(noun);
        self
    }

    /// Says that a user who wants more or fewer of these things may mean this key, although no report counts it.
    #[must_use]
    pub fn limits(mut self, nouns: &'static [Noun]) -> Self {
        self.about.limits = nouns;
        self
    }

    /// Says that the keys which count these things together allow no more than this key's value.
    #[must_use]
    pub fn caps(mut self, noun: Noun) -> Self {
        self.about.caps = Some(noun);
        self
    }

    /// Says that the key has no effect unless other keys meet these terms, such as `commits|transactions` or `replicas=2`.
    /// A key that enables a fault uses [`Self::needs`] instead.
    #[must_use]
    pub fn only_with(mut self, terms: &'static str) -> Self {
        self.about.only_with = Some(terms);
        self
    }

    /// Says that the key lets this Kafka setting change during a run.
    #[must_use]
    pub fn changes(mut self, setting: &'static str) -> Self {
        self.about.changes = Some(setting);
        self
    }

    /// Adds the name of the Kafka setting that has the same meaning.
    #[must_use]
    pub fn kafka(self, name: &'static str) -> Self {
        self.kafka_as(name, |value, _| value.to_owned())
    }

    #[must_use]
    pub fn kafka_as(mut self, name: &'static str, translate: Translate) -> Self {
        self.about.kafka_name = Some((name, translate));
        self
    }

    /// Adds the name of a Kafka setting that switches on the events that this bound limits.
    #[must_use]
    pub fn kafka_switch(self, name: &'static str) -> Self {
        self.kafka_as(name, |value, budget| match value.to_ascii_lowercase().as_str() {
            "true" => budget.as_u64().unwrap_or(0).max(1).to_string(),
            "false" => "0".to_owned(),
            _ => value.to_owned(),
        })
    }
}

/// Checks that `value`, which is computed from several bounds, lies in `range`.
pub fn within(what: impl Display, value: u8, range: RangeInclusive<u8>) -> Result<(), String> {
    require(range.contains(&value), format_args!("{what} is {value}; allowed: {}", words(&range)))
}

pub fn require(condition: bool, problem: impl Display) -> Result<(), String> {
    if condition { Ok(()) } else { Err(problem.to_string()) }
}

/// Refuses a bound that singles out a broker that does not exist, because it would have no effect. `sets` have one bit per
/// broker, and `budgets` one number. A value that is the same for all of `names` singles out none.
pub fn only_existing_brokers(
    names: &[&str],
    brokers: u8,
    sets: &[(&str, u8)],
    budgets: &[(&str, &[u8])],
) -> Result<(), String> {
    let check = |key: &str, value: &dyn Fn(usize) -> u8| {
        let uniform = (0..names.len()).all(|id| value(id) == value(0));
        match (usize::from(brokers)..names.len()).find(|id| !uniform && value(*id) != 0) {
            Some(id) => {
                Err(format!("{key} includes broker {}, which does not exist with brokers={brokers}", names[id]))
            }
            None => Ok(()),
        }
    };
    sets.iter().try_for_each(|(key, set)| check(key, &|id| set >> id & 1))?;
    budgets.iter().try_for_each(|(key, budget)| check(key, &|id| budget[id]))
}

/// Translates a Kafka setting that turns a feature off with 0.
#[must_use]
pub fn positive(value: &str, _: &Value) -> String {
    value.parse::<u64>().map_or_else(|_| value.to_owned(), |number| (number > 0).to_string())
}
