//! What a protocol provides so that users can combine its variants, mutants and bounds freely.

use fencepost_fixtures::trace::Protocol as TraceProtocol;
use fencepost_fixtures::variants::{self, Rules};
use schemars::JsonSchema;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::keys::Key;
use crate::engine::protocol::Exported;

pub(crate) trait Tunable: Exported {
    type Bounds;
    type Mutant: Copy;
    /// The protocol's rules, as a struct of flags and enums. Its JSON schema defines the names that `--rule` accepts.
    type Rules: DeserializeOwned + JsonSchema;

    /// The variant with all known fixes.
    const FIXED: &'static str;

    /// Returns the protocol's variants. By default, they are those that the trace format defines for the protocol of
    /// the same name.
    fn variants() -> Vec<Variant> {
        let convert = |variant: &variants::Variant| {
            let rules = match variant.rules {
                Rules::Fencing(rules) => json!(rules),
                Rules::Compaction(rules) => json!(rules),
                Rules::Replication(rules) => json!(rules),
                Rules::Consumer(rules) => json!(rules),
            };
            Variant { name: variant.name, summary: variant.summary, kafka: variant.kafka, rules }
        };
        let protocol = TraceProtocol::ALL.into_iter().find(|protocol| protocol.name() == Self::NAME);
        variants::of(protocol.expect("the protocol has traces")).map(convert).collect()
    }
    /// Returns each planted bug (mutant) with its name and summary. The first entry stands for no bug.
    fn mutants() -> Vec<(Self::Mutant, String, &'static str)>;
    fn bounds(&self) -> Self::Bounds;
    /// Returns the fields of `bounds` that users can set by name. Each allows only values that fit the model's packed
    /// state.
    fn keys(bounds: &mut Self::Bounds) -> Vec<Key<'_>>;
    /// Checks the limits that involve several bounds at once.
    fn validate(_: &Self::Bounds, _: Self::Mutant) -> Result<(), String> {
        Ok(())
    }
    /// Returns a copy of this configuration with the given variant, rules, mutant and bounds.
    fn rebuilt(&self, variant: &'static str, rules: Self::Rules, mutant: Self::Mutant, bounds: Self::Bounds) -> Self;
}

/// A variant of any protocol.
pub(crate) struct Variant {
    pub(crate) name: &'static str,
    pub(crate) summary: &'static str,
    /// The Kafka releases that behave like this variant.
    pub(crate) kafka: &'static [&'static str],
    pub(crate) rules: Value,
}

pub(crate) fn mutants<M: Copy + ToString + strum::VariantArray + strum::EnumMessage>() -> Vec<(M, String, &'static str)>
{
    M::VARIANTS.iter().map(|mutant| (*mutant, mutant.to_string(), mutant.get_documentation().unwrap_or(""))).collect()
}
