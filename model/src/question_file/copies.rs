//! Tells the rules that `--print-config` has copied into a file from those that its author has chosen.
//!
//! A copy says nothing of its own. If the design has been corrected since, the copy must not bring the old rule back.

use std::sync::LazyLock;

use fencepost_bugs::KafkaRelease;
use fencepost_bugs::design::PRESENT;
use fencepost_engine::keys::text;
use fencepost_fixtures::yaml;
use fencepost_registry::config::ResolvedConfig;
use serde::Deserialize;

type Pair = (String, String);

/// A version of this program.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(try_from = "String")]
pub(super) struct Version(Vec<u32>);

impl TryFrom<String> for Version {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        let numbers: Result<_, _> = text.split('.').map(str::parse).collect();
        numbers.map(Self).map_err(|_| format!("`{text}` is not a version such as 0.1.5"))
    }
}

/// An entry of `copies.yaml`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Outdated {
    /// The last version that printed the rule.
    printed_until: Version,
    model: String,
    /// The Kafka releases for which it did.
    from: Option<KafkaRelease>,
    before: Option<KafkaRelease>,
    /// The variants for which it did.
    #[serde(default)]
    variants: Vec<String>,
    rule: Pair,
}

static OUTDATED: LazyLock<Vec<Outdated>> = LazyLock::new(|| {
    yaml::from_str(include_str!("copies.yaml")).unwrap_or_else(|error| panic!("copies.yaml: {}", error.message))
});

impl Outdated {
    fn is_of(&self, start: &ResolvedConfig) -> bool {
        let variant = start.instance.question().parts().variant;
        let is_in_range =
            |release| self.from.is_none_or(|from| from <= release) && self.before.is_some_and(|end| release < end);
        self.model == start.model()
            && (self.variants.iter().any(|own| own == variant) || KafkaRelease::named(variant).is_some_and(is_in_range))
    }
}

fn has(design: &ResolvedConfig, (key, value): &Pair) -> bool {
    design.rules.iter().any(|rule| rule.name == *key && text(&rule.value) == *value)
}

/// True for a line from the list of the design's bugs. It changes nothing, so only a printed file has one.
pub(super) fn repeats_a_bug(rule: &Pair, start: &ResolvedConfig) -> bool {
    rule.1 == PRESENT && has(start, rule)
}

/// True if `printer` copied this rule from `start`, which no longer has it. Files before 0.1.5 name no printer.
pub(super) fn is_outdated(rule: &Pair, start: &ResolvedConfig, printer: Option<&Version>) -> bool {
    let is_copy = |one: &Outdated| one.rule == *rule && printer <= Some(&one.printed_until) && one.is_of(start);
    !has(start, rule) && OUTDATED.iter().any(is_copy)
}
