//! The verbs of each model's stories, from `verbs.yaml`, and their JSON Schema.

use std::sync::LazyLock;

use fencepost_fixtures::yaml;
use indexmap::{IndexMap, IndexSet};
use serde::Deserialize;
use serde_json::{Map, Value, json};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Vocabulary {
    pub(super) nodes: Words,
    /// What a story's search has only if a step mentions it, each with the words of the holds that do.
    pub(super) optional: IndexMap<String, Vec<String>>,
    /// The words of steps that need a feature of Kafka, and the flags that do. `history.yaml` has the other bounds.
    #[serde(default)]
    pub(super) features: IndexMap<String, Vec<String>>,
    pub verbs: IndexMap<String, Verb>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Verb {
    #[serde(default)]
    pub takes: IndexMap<String, Words>,
    #[serde(default)]
    pub when: When,
    pub does: String,
}

/// When a verb's steps also happen by themselves.
#[derive(Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum When {
    #[default]
    Never,
    /// Whenever the model calls the step routine, unless a later line names it.
    Routine,
    /// Like [`Self::Routine`], unless any line names it.
    Unnamed,
    /// Like [`Self::Routine`], and always after the last line.
    Last,
}

/// The values of an argument. In the file, `0..3` is a range, `=` marks the default, and `?` lets a story leave it open.
#[derive(Deserialize)]
#[serde(from = "String")]
pub struct Words {
    pub(super) all: Vec<String>,
    pub default: Option<String>,
    pub is_required: bool,
    /// The values as a message lists them.
    pub text: String,
}

impl From<String> for Words {
    fn from(given: String) -> Self {
        let words: Vec<_> =
            given.split(' ').filter(|word| *word != "?").map(|word| word.trim_start_matches('=')).collect();
        let expand = |word: &&str| match word.split_once("..").map(|(least, most)| (least.parse::<u8>(), most.parse()))
        {
            Some((Ok(least), Ok(most))) => (least..=most).map(|number| number.to_string()).collect(),
            _ => vec![(*word).to_owned()],
        };
        Self {
            all: words.iter().flat_map(expand).collect(),
            default: given.starts_with('=').then(|| words[0].to_owned()),
            is_required: !given.contains(['=', '?']),
            text: words.join(", ").replace("..", " to "),
        }
    }
}

/// True if two words differ only in letter case, or in `-` for `_`.
pub(super) fn is_spelling(one: &str, other: &str) -> bool {
    one.replace('-', "_").eq_ignore_ascii_case(&other.replace('-', "_"))
}

impl Words {
    pub(super) fn find(&self, given: &str) -> Option<&str> {
        self.all.iter().map(String::as_str).find(|word| is_spelling(word, given))
    }
}

pub fn vocabularies() -> &'static IndexMap<String, Vocabulary> {
    static ALL: LazyLock<IndexMap<String, Vocabulary>> = LazyLock::new(|| {
        yaml::from_str(include_str!("verbs.yaml")).unwrap_or_else(|error| panic!("{}", error.message))
    });
    &ALL
}

impl Vocabulary {
    /// The schema of `steps`.
    pub(crate) fn schema(&self) -> Value {
        let mut verbs: Map<_, _> = self.verbs.iter().map(|(name, verb)| (name.clone(), verb.schema())).collect();
        verbs.insert("hold".to_owned(), json!({"description": "Delays a node, a link or a routine step."}));
        verbs.insert("release".to_owned(), json!({"description": "Ends a hold."}));
        verbs.insert("settle".to_owned(), json!({"description": "Waits until the system is at rest."}));
        let pattern = format!("^({})( |$)", verbs.keys().cloned().collect::<Vec<_>>().join("|"));
        json!({"type": "array", "minItems": 1, "items": {
            "type": ["string", "object"],
            "pattern": pattern,
            "minProperties": 1,
            "maxProperties": 1,
            "properties": verbs,
            "additionalProperties": false,
        }})
    }
}

impl Verb {
    fn schema(&self) -> Value {
        let pattern =
            |words: IndexSet<&String>| format!("^({})$", words.into_iter().cloned().collect::<Vec<_>>().join("|"));
        let named =
            |(name, words): (&String, &Words)| (name.clone(), json!({"pattern": pattern(words.all.iter().collect())}));
        let any = pattern(self.takes.values().flat_map(|words| &words.all).collect());
        json!({
            "description": self.does,
            "pattern": any,
            "items": {"pattern": any},
            "maxItems": self.takes.len(),
            "properties": self.takes.iter().map(named).collect::<Map<_, _>>(),
            "additionalProperties": false,
        })
    }
}
