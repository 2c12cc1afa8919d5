//! Checks a fingerprint against the target's responses. Two designs can fail the same traces in different ways.

use fencepost_fixtures::variants::KafkaRelease;
use fencepost_fixtures::variants::design::Design;

use super::compatibility::Release;
use super::design::{TargetDesign, family};
use super::fingerprint::{Fingerprint, RuledOut};
use super::observed::{Observed, View};

impl Fingerprint {
    /// Keeps only the variants that respond as the target did in every compared trace.
    pub(crate) fn keep_equal(&mut self, observed: &[Observed<'_>], view: View<'_>) {
        self.exceptions.clear();
        for variant in std::mem::take(&mut self.like) {
            match self.difference(family(self.protocol).design(variant).expect("a variant"), observed, view) {
                Some(it) => self.ruled_out.push(RuledOut { variant, by: it.result.id.clone(), met: it.is_pass() }),
                None => self.like.push(variant),
            }
        }
    }

    /// Names the newest release of the remaining variants, if it responds as the target did.
    pub(crate) fn likeness(&self, observed: &[Observed<'_>], view: View<'_>) -> Option<String> {
        let protocol = self.protocol;
        let is_like = |line: &KafkaRelease| Release(*line).variant(protocol).is_some_and(|it| self.like.contains(&it));
        let release = KafkaRelease::lines().filter(is_like).max()?;
        let is_equal =
            !self.ruled_out.is_empty() && self.difference(Release(release).design(protocol)?, observed, view).is_none();
        is_equal.then(|| format!("Its {protocol} behaves like Kafka {} in the compared traces.", release.minor()))
    }

    fn difference<'o>(&self, design: Design, observed: &'o [Observed<'o>], view: View<'_>) -> Option<&'o Observed<'o>> {
        let design = TargetDesign::new(self.protocol, design, None);
        let mut compared = observed.iter().filter(|it| it.result.protocol == self.protocol && it.result.was_compared());
        compared.find(|trace| !trace.responds_as(&design, view))
    }
}
