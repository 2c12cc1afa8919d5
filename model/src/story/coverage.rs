//! What a story's result does not cover: the delays that `timing: any` leaves out, and the features that its release lacks.

use fencepost_bugs::KafkaRelease;
use fencepost_bugs::history::Feature;
use fencepost_engine::keys::text;
use fencepost_registry::config::{Question, ResolvedConfig};
use fencepost_registry::names::Name;
use fencepost_registry::release::Release;
use fencepost_registry::shipped::Shipped;

use super::bounds::Needs;
use super::{Story, Timing, Vocabulary, is_given};

/// Something that the search has only if the story mentions it.
#[derive(Clone, Debug, PartialEq, serde::Serialize, serde::Deserialize, schemars::JsonSchema)]
pub(crate) struct LeftOut {
    what: String,
    /// Each of these steps adds it.
    holds: Vec<String>,
}

/// The holds that would change the bounds of a story with `timing: any`.
pub(super) fn left_out(needs: Needs<'_>, vocabulary: &'static Vocabulary) -> Vec<LeftOut> {
    let own = needs.derived();
    let adds = |word: &&String| Needs { held: Some(word.as_str()), ..needs }.derived() != own;
    let all = vocabulary.optional.iter().filter(|_| needs.timing == Timing::Any).map(|(what, words)| LeftOut {
        what: what.clone(),
        holds: words.iter().filter(adds).map(|word| format!("hold: {word}")).collect(),
    });
    all.filter(|one| !one.holds.is_empty()).collect()
}

impl Story {
    /// A sentence that names [`Self::left_out`].
    pub(crate) fn left_out_in_words(&self) -> Option<String> {
        let named = |LeftOut { what, holds }: &LeftOut| format!("{what} (`{}`)", holds.join("` or `"));
        let all: Vec<_> = self.left_out.iter().map(named).collect();
        (!all.is_empty())
            .then(|| format!("`timing: any` leaves these out unless you add their hold: {}.", all.join(", ")))
    }

    /// The Kafka release that the story names. A variant is none.
    pub(crate) fn release(&self) -> Option<KafkaRelease> {
        named_release(&self.given)
    }
}

fn named_release(question: &Question) -> Option<KafkaRelease> {
    let Name { protocol, variant, .. } = question.parts();
    Release::of(protocol, variant).and(KafkaRelease::named(variant))
}

/// The question's release, or else the first one that behaves like its variant.
pub(super) fn oldest_release(question: &Question) -> Option<KafkaRelease> {
    let Name { protocol, variant, .. } = question.parts();
    named_release(question).or_else(|| {
        let variants = (Shipped::named(protocol)?.variants)();
        variants.iter().find(|one| one.name == variant)?.kafka.iter().filter_map(|name| KafkaRelease::named(name)).min()
    })
}

/// A warning for each feature that the steps or the user's bounds need, and that came after the story's release.
pub(super) fn missing_features(
    needs: Needs<'_>,
    question: &Question,
    config: &ResolvedConfig,
    vocabulary: &Vocabulary,
) -> Vec<String> {
    let Some(release) = named_release(question) else { return Vec::new() };
    let is_used = |feature: &&Feature| {
        let is_changed = |(key, off): (&str, &str)| config.bound(key).is_some_and(|value| text(&value) != off);
        let is_set =
            |key: &str| is_given(question, config, key) && config.bound(key).is_some_and(|value| value == true);
        let is_named = |word: &String| needs.mentions(word) || is_set(word);
        let is_applied = question.rules.iter().any(|(name, _)| name.eq_ignore_ascii_case(&feature.id));
        let mut words = vocabulary.features.get(&feature.id).into_iter().flatten();
        !is_applied && (feature.without(config.model()).any(is_changed) || words.any(is_named))
    };
    let warning = |Feature { id, title, since, .. }: &Feature| {
        format!("The story uses {title} ({id}), which Kafka {release} lacks. That feature came with {since}.")
    };
    release.missing_features().filter(is_used).map(warning).collect()
}
