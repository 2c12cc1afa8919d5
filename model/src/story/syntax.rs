//! Reads the `steps` of a question file.

use std::fmt;

use fencepost_engine::verbs::Move;
use serde::de::{MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer};

use super::vocabulary::{Vocabulary, When, is_spelling};

/// A YAML value as the user wrote it. A mapping keeps a repeated key, so that no line is silently ignored.
#[derive(Clone, Debug)]
pub enum Written {
    /// YAML's `null`, which also stands for a missing value.
    Null,
    Text(String),
    List(Vec<Written>),
    Map(Vec<(String, Written)>),
}

impl<'de> Deserialize<'de> for Written {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(Self::Null)
    }
}

impl<'de> Visitor<'de> for Written {
    type Value = Self;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a word or a whole number, as in `elect: [B, unclean]`")
    }

    fn visit_unit<E>(self) -> Result<Self, E> {
        Ok(Self::Null)
    }

    fn visit_str<E>(self, text: &str) -> Result<Self, E> {
        Ok(Self::Text(text.to_owned()))
    }

    fn visit_u64<E>(self, number: u64) -> Result<Self, E> {
        Ok(Self::Text(number.to_string()))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Self, A::Error> {
        std::iter::from_fn(|| items.next_element().transpose()).collect::<Result<_, _>>().map(Self::List)
    }

    fn visit_map<A: MapAccess<'de>>(self, mut entries: A) -> Result<Self, A::Error> {
        std::iter::from_fn(|| entries.next_entry().transpose()).collect::<Result<_, _>>().map(Self::Map)
    }
}

impl fmt::Display for Written {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Null => formatter.write_str("null"),
            Self::Text(text) => formatter.write_str(&text.split_whitespace().collect::<Vec<_>>().join(" ")),
            Self::List(items) => {
                write!(formatter, "[{}]", items.iter().map(Self::to_string).collect::<Vec<_>>().join(", "))
            }
            Self::Map(entries) => {
                let entries: Vec<_> = entries.iter().map(|(key, value)| format!("{key}: {value}")).collect();
                write!(formatter, "{{{}}}", entries.join(", "))
            }
        }
    }
}

const EMPTY_ITEM: &str = "`null` or an empty value is no argument. A record without a value is a `tombstone`";

impl Written {
    /// The words of a text or a flat list.
    fn words(&self) -> Result<Vec<&str>, String> {
        match self {
            Self::Text(text) => {
                Ok(text.split(|c: char| c.is_whitespace() || c == ',').filter(|word| !word.is_empty()).collect())
            }
            Self::Null => Ok(Vec::new()),
            Self::List(items) => {
                let words = items.iter().map(Self::words).collect::<Result<Vec<_>, _>>()?;
                if words.iter().any(Vec::is_empty) { Err(EMPTY_ITEM.to_owned()) } else { Ok(words.concat()) }
            }
            Self::Map(_) => Err(format!("`{self}` is not a word")),
        }
    }

    /// Splits `verb: arguments`, `[verb, arguments]` or `verb arguments`.
    fn verb(&self) -> Result<(&str, Self), String> {
        match self {
            Self::Map(entries) if entries.len() == 1 => Ok((&entries[0].0, entries[0].1.clone())),
            Self::Map(_) => Err("a step has one verb; start each step with `- `".to_owned()),
            _ => match &self.words()?[..] {
                [verb, rest @ ..] => Ok((*verb, Self::Text(rest.join(" ")))),
                [] => Err("a word is missing".to_owned()),
            },
        }
    }
}

/// A verb with one word per argument. An empty word matches any value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pattern {
    pub(super) verb: &'static str,
    pub arguments: Vec<&'static str>,
}

impl Pattern {
    pub fn fits(&self, step: &Move) -> bool {
        let fits = |(wanted, value): (&&str, &&str)| wanted.is_empty() || value.split('|').any(|word| word == *wanted);
        self.verb == step.verb && self.arguments.iter().zip(&step.arguments).all(fits)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Hold {
    Node(&'static str),
    /// The two nodes are sorted.
    Link([&'static str; 2]),
    Steps(Pattern),
}

impl Hold {
    pub(super) fn stops(&self, step: &Move) -> bool {
        match self {
            Self::Node(node) => step.at == *node,
            Self::Link(ends) => ends.contains(&step.at) && ends.contains(&step.from),
            Self::Steps(pattern) => pattern.fits(step),
        }
    }
}

#[derive(Clone, Debug)]
pub(super) enum Kind {
    Event(Pattern),
    Hold(Hold),
    /// `None` releases everything.
    Release(Option<Hold>),
    Settle,
}

#[derive(Clone)]
pub struct Step {
    pub(super) kind: Kind,
    /// The step as the user wrote it, on one line.
    pub(super) text: String,
    /// What is held while the system settles before this step, each with the index of its `hold`.
    pub(super) held: Vec<(usize, Hold)>,
}

impl Step {
    pub fn event(&self) -> Option<&Pattern> {
        if let Kind::Event(pattern) = &self.kind { Some(pattern) } else { None }
    }
}

impl Vocabulary {
    /// Returns the steps, and then one that releases everything.
    pub fn steps(&'static self, written: &Written) -> Result<Vec<Step>, String> {
        let Written::List(items) = written else {
            return Err("`steps` must be a list; start each step with `- `".to_owned());
        };
        let (mut steps, mut held) = (Vec::new(), Vec::new());
        for (item, number) in items.iter().zip(1..) {
            let text = item.to_string();
            let text = if matches!(item, Written::Map(_)) { text[1..text.len() - 1].to_owned() } else { text };
            let located = |problem: &str| format!("step {number}, `{text:.80}`: {problem}");
            let (kind, before) = (self.kind(item).map_err(|problem| located(&problem))?, held.clone());
            match &kind {
                Kind::Hold(new) => held.push((number - 1, new.clone())),
                Kind::Release(one) => held.retain(|(_, other)| one.as_ref().is_some_and(|one| one != other)),
                Kind::Event(_) | Kind::Settle => {}
            }
            if matches!(kind, Kind::Release(_)) && held == before {
                return Err(located("that is not held; repeat the words of its `hold`"));
            }
            steps.push(Step { kind, text, held: before });
        }
        if steps.iter().all(|step| step.event().is_none()) {
            return Err("`steps` has no event".to_owned());
        }
        steps.push(Step { kind: Kind::Release(None), text: String::new(), held });
        Ok(steps)
    }

    fn kind(&'static self, item: &Written) -> Result<Kind, String> {
        let (verb, rest) = item.verb()?;
        let is_bare = matches!(rest.to_string().as_str(), "" | "[]" | "{}") || matches!(rest, Written::Null);
        Ok(match verb.to_ascii_lowercase().as_str() {
            "settle" if is_bare => Kind::Settle,
            "settle" => return Err("`settle` takes no argument".to_owned()),
            "release" if is_bare => Kind::Release(None),
            "release" => Kind::Release(Some(self.hold(&rest)?)),
            "hold" => Kind::Hold(self.hold(&rest)?),
            _ => Kind::Event(self.with_defaults(self.pattern(verb, &rest)?)?),
        })
    }

    fn hold(&'static self, what: &Written) -> Result<Hold, String> {
        let nodes: Vec<_> = what.words().unwrap_or_default().iter().map(|word| self.nodes.find(word)).collect();
        let routine = || self.verbs.iter().filter(|(_, verb)| verb.when != When::Never).map(|(name, _)| name.as_str());
        match (&nodes[..], what, what.verb()) {
            (&[Some(node)], ..) => Ok(Hold::Node(node)),
            (&[Some(one), Some(other)], ..) if one != other => Ok(Hold::Link([one.min(other), one.max(other)])),
            (.., Ok((verb, rest))) if routine().any(|name| is_spelling(name, verb)) => {
                self.pattern(verb, &rest).map(Hold::Steps)
            }
            (_, Written::Map(entries), _) if !entries.is_empty() => self.pattern("deliver", what).map(Hold::Steps),
            _ => Err(format!(
                "name one node ({}), the two ends of a link, messages as in {{from: X, to: Y, message: Z}}, or a routine verb ({})",
                self.nodes.text,
                routine().collect::<Vec<_>>().join(", ")
            )),
        }
    }

    fn pattern(&'static self, given: &str, rest: &Written) -> Result<Pattern, String> {
        let Some((verb, known)) = self.verbs.iter().find(|(name, _)| is_spelling(name, given)) else {
            let verbs = self.verbs.keys().cloned().collect::<Vec<_>>().join(", ");
            return Err(format!(
                "this model has no such verb. It has hold, release, settle, {verbs}. If none fits, write a trace, \
                 which has more operations (docs/guide/stories.md)"
            ));
        };
        let values: Vec<(Option<&str>, String)> = match rest {
            Written::Map(entries) => {
                entries.iter().map(|(name, value)| (Some(name.as_str()), value.to_string())).collect()
            }
            _ => rest.words()?.into_iter().map(|word| (None, word.to_owned())).collect(),
        };
        let mut arguments = vec![""; known.takes.len()];
        for (name, value) in values {
            // A value without a name goes to the first free argument that allows it.
            let free = known.takes.iter().zip(&mut arguments).filter(|(_, slot)| slot.is_empty());
            let mut named = free.filter(|((own, _), _)| name.is_none_or(|name| is_spelling(own, name)));
            let Some((word, slot)) = named.find_map(|((_, words), slot)| Some((words.find(&value)?, slot))) else {
                let name = name.map_or_default(|name| format!("{name}: "));
                return Err(format!("`{name}{value:.40}` does not fit. {}", self.usage(verb)));
            };
            *slot = word;
        }
        Ok(Pattern { verb, arguments })
    }

    fn with_defaults(&'static self, mut pattern: Pattern) -> Result<Pattern, String> {
        for ((name, words), slot) in self.verbs[pattern.verb].takes.iter().zip(&mut pattern.arguments) {
            if slot.is_empty() && words.is_required {
                return Err(format!("`{name}` is missing. {}", self.usage(pattern.verb)));
            } else if slot.is_empty() {
                *slot = words.default.as_deref().unwrap_or_default();
            }
        }
        Ok(pattern)
    }

    fn usage(&self, verb: &str) -> String {
        let takes = self.verbs[verb].takes.iter().map(|(name, words)| format!("{name} ({})", words.text));
        format!(
            "`{verb}` takes {}",
            takes.reduce(|all, one| format!("{all}, {one}")).as_deref().unwrap_or("no argument")
        )
    }

    /// A step of the model as a story would name it, without the defaults.
    pub fn written(&self, step: &Move) -> String {
        let all = self.verbs[step.verb].takes.iter().zip(&step.arguments).enumerate();
        let given =
            all.filter(|(_, ((_, words), value))| value.split('|').all(|word| words.default.as_deref() != Some(word)));
        let given: Vec<_> = given
            .map(|(index, ((name, _), value))| (index, name.clone(), Written::Text((*value).to_owned())))
            .collect();
        let arguments = match &given[..] {
            [] => return step.verb.to_owned(),
            [(0, _, only)] => only.clone(),
            [.., (last, ..)] if last + 1 == given.len() => {
                Written::List(given.into_iter().map(|(.., value)| value).collect())
            }
            _ => Written::Map(given.into_iter().map(|(_, name, value)| (name, value)).collect()),
        };
        format!("{}: {arguments}", step.verb)
    }
}
