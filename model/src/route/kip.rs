//! The configurations that `check KIP-N` compares. Each column derives from its table's first, so all have equal bounds.

use fencepost_fixtures::variants::KafkaRelease;
use fencepost_fixtures::variants::bug_names::normalized;

use super::designs::Wording;
use super::{designs, in_release};
use crate::registry::Registry;
use crate::registry::custom::QuestionError;

/// Every configuration has its full name.
#[derive(Clone, Debug)]
pub(crate) struct Comparison {
    pub(crate) kip: &'static str,
    pub(crate) promises: Vec<Promise>,
    /// Each table has a base, and then that base with each alternative's rules.
    pub(crate) alternatives: Vec<Vec<String>>,
    reported: Vec<String>,
}

#[derive(Clone, Debug)]
pub(crate) struct Promise {
    /// The design before the KIP, that design with the KIP, and the latest release.
    pub(crate) columns: [String; 3],
    pub(crate) wording: &'static Wording,
}

impl Comparison {
    /// Returns `None` unless the name is that of a KIP with a comparison.
    pub(crate) fn of(name: &str, registry: &Registry) -> Result<Option<Self>, QuestionError> {
        let Some((kip, plan)) = designs().kips.get_key_value(&normalized(name).to_uppercase()) else { return Ok(None) };
        let with_rules = |base: &str, rules: &str| {
            let parts: Vec<_> = [base].into_iter().chain(rules.split_whitespace()).collect();
            registry.resolve(&parts.join(":rule.")).map(|subject| subject.name().to_owned())
        };
        let mut all = Self { kip, promises: Vec::new(), alternatives: Vec::new(), reported: Vec::new() };
        for (before, wording) in &plan.promises {
            let columns =
                [with_rules(before, "")?, with_rules(before, &format!("{kip}=applied"))?, today(before, registry)?];
            all.promises.push(Promise { columns, wording });
        }
        for (base, alternatives) in &plan.alternatives {
            let rules = [""].into_iter().chain(alternatives.iter().map(String::as_str));
            all.alternatives.push(rules.map(|rules| with_rules(base, rules)).collect::<Result<_, _>>()?);
        }
        for (scenario, variants) in &plan.reported {
            for variant in variants {
                all.reported.push(with_rules(&scenario.replace('/', &format!("/{variant}/")), "")?);
            }
        }
        Ok(Some(all))
    }

    /// True if the KIP's first table has this configuration, and this property of it if one is given.
    pub(crate) fn shows(&self, configuration: &str, property: Option<&str>) -> bool {
        let has_row = |promise: &Promise| property.is_none_or(|name| promise.wording.properties.contains_key(name));
        self.promises.iter().any(|promise| promise.columns.iter().any(|name| name == configuration) && has_row(promise))
    }

    pub(crate) fn configurations(&self) -> impl Iterator<Item = &String> {
        let promised = self.promises.iter().flat_map(|promise| &promise.columns);
        self.reported.iter().chain(promised).chain(self.alternatives.iter().flatten())
    }
}

/// The latest release within the bounds of `before`, under the name of its row in the matrix.
fn today(before: &str, registry: &Registry) -> Result<String, QuestionError> {
    Ok(registry.customize(&in_release(before, KafkaRelease::latest(), registry)?)?.row_name().to_owned())
}
