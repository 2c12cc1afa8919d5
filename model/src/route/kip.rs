//! The configurations that `check KIP-N` compares. Each column derives from its table's first, so all have equal bounds.

use fencepost_core::engine::keys::text;
use fencepost_core::registry::custom::{Question, QuestionError};
use fencepost_core::registry::names::Name;
use fencepost_core::registry::{GENERAL, Registry};
use fencepost_fixtures::variants::KafkaRelease;
use fencepost_fixtures::variants::bug_names::normalized;

use super::designs::Wording;
use super::nouns::meant_keys;
use super::{Proposal, designs, in_release, kafka_bugs_named, with_meant_keys};
use crate::bugs::Known;

/// A column of the table of a KIP or a bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum, strum::Display, strum::VariantArray)]
#[strum(serialize_all = "lowercase")]
pub(crate) enum Column {
    /// The design before the KIP or the fix
    Before,
    /// That design with the KIP or the fix
    With,
    /// The latest release of Kafka
    Latest,
}

/// Every configuration has its full name.
#[derive(Clone, Debug)]
pub(crate) struct Comparison {
    pub(crate) kip: &'static str,
    pub(crate) promises: Vec<Promise>,
    /// Each table has a base, and then that base with each alternative's rules.
    pub(crate) alternatives: Vec<Vec<String>>,
    /// Empty unless the user has asked for them.
    pub(crate) rejected: Vec<Rejected>,
    reported: Vec<String>,
}

#[derive(Clone, Debug)]
pub(crate) struct Promise {
    /// In the order of [`Column`].
    pub(crate) columns: [String; 3],
    pub(crate) wording: &'static Wording,
    /// The user's changes, if they change this table. Their `base` means nothing.
    pub(crate) changes: Option<Question>,
}

/// A design that a KIP did not take, in the bounds that show its flaw.
#[derive(Clone, Debug)]
pub(crate) struct Rejected {
    pub(crate) name: &'static str,
    pub(crate) configuration: String,
    pub(crate) proposal: &'static Proposal,
    pub(crate) changes: Option<Question>,
}

/// The full name of `configuration` with the user's bounds, conditions and walks, and those changes if they have an effect.
///
/// The bugs of `name` can belong to several models. A bound then applies to those that it fits best.
pub(crate) fn changed(
    configuration: &str,
    name: &str,
    changes: &Question,
    registry: &Registry,
) -> Result<(String, Option<Question>), QuestionError> {
    // A model can have the key for such a value, only the key, only a word like it, or nothing.
    let fit = |protocol: &str, (key, value): &(String, String)| {
        let general = Question { base: format!("{protocol}/fixed/{GENERAL}"), ..Question::default() };
        let custom = registry.customize(&general).ok()?;
        let is_number = |text: &str| text.trim_start_matches('[').starts_with(|first: char| first.is_ascii_digit());
        let own = custom.bounds.iter().find(|own| own.is_named(key));
        let own = own.map(|own| is_number(&text(&own.value)) == is_number(&own.translated(key, value)));
        Some((own, meant_keys(&custom, key).is_some() || own.is_some()))
    };
    let (mut question, mut changes) = (Question::parse(configuration)?, changes.clone());
    let unchanged = registry.resolve(configuration)?.name().to_owned();
    changes.bounds.retain(|bound| {
        let own = fit(Name::of(&question.base).protocol, bound);
        !kafka_bugs_named(name).iter().any(|bug| matches!(bug, Known::Fixed(bug) if fit(&bug.protocol, bound) > own))
    });
    if changes.bounds.is_empty() && changes.walks.is_none() && !changes.unconditional {
        return Ok((unchanged, None));
    }
    question.bounds.extend_from_slice(&changes.bounds);
    question.walks = changes.walks.or(question.walks);
    question.unconditional |= changes.unconditional;
    let custom = registry.customize(&question).map_err(|error| match with_meant_keys(error, &question, registry) {
        QuestionError::Invalid(message) => QuestionError::Invalid(format!("{name} in {}: {message}", question.base)),
        other @ QuestionError::Unknown(_) => other,
    })?;
    let full_name = custom.subject.name().to_owned();
    let has_effect = full_name != unchanged;
    Ok((full_name, has_effect.then_some(changes)))
}

impl Comparison {
    /// Returns `None` unless the name is that of a KIP with a comparison. `changes` has the user's bounds, conditions and walks.
    pub(crate) fn of(
        name: &str,
        changes: &Question,
        with_rejected: bool,
        registry: &Registry,
    ) -> Result<Option<Self>, QuestionError> {
        let Some((kip, plan)) = designs().kips.get_key_value(&normalized(name).to_uppercase()) else { return Ok(None) };
        let with_rules = |base: &str, rules: &str| {
            let parts: Vec<_> = [base].into_iter().chain(rules.split_whitespace()).collect();
            registry.resolve(&parts.join(":rule.")).map(|subject| subject.name().to_owned())
        };
        let mut all =
            Self { kip, promises: Vec::new(), alternatives: Vec::new(), rejected: Vec::new(), reported: Vec::new() };
        for (before, wording) in &plan.promises {
            let (before, changes) = changed(before, kip, changes, registry)?;
            let [with, latest] = [with_rules(&before, &format!("{kip}=applied"))?, today(&before, registry)?];
            all.promises.push(Promise { columns: [before, with, latest], wording, changes });
        }
        for name in plan.rejected.iter().filter(|_| with_rejected) {
            let proposal = &designs().proposals[name];
            let (configuration, changes) = changed(&proposal.configuration, kip, changes, registry)?;
            all.rejected.push(Rejected { name, configuration, proposal, changes });
        }
        // The other rows have bounds of their own, so they do not answer a question about the user's.
        if all.promises.iter().any(|promise| promise.changes.is_some()) {
            return Ok(Some(all));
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

    /// True if one of the KIP's own tables has this configuration, and this property of it if one is given.
    pub(crate) fn shows(&self, configuration: &str, property: Option<&str>) -> bool {
        let has_row = |promise: &Promise| property.is_none_or(|name| promise.wording.has_row(name));
        self.promises.iter().any(|promise| promise.columns.iter().any(|name| name == configuration) && has_row(promise))
            || property.is_none() && self.rejected.iter().any(|one| one.configuration == configuration)
    }

    pub(crate) fn configurations(&self) -> impl Iterator<Item = &String> {
        let promised = self.promises.iter().flat_map(|promise| &promise.columns);
        let rejected = self.rejected.iter().map(|one| &one.configuration);
        self.reported.iter().chain(promised).chain(self.alternatives.iter().flatten()).chain(rejected)
    }
}

/// The latest release within the bounds of `before`, under the name of its row in the matrix.
pub(super) fn today(before: &str, registry: &Registry) -> Result<String, QuestionError> {
    Ok(registry.customize(&in_release(before, KafkaRelease::latest(), registry)?)?.row_name().to_owned())
}
