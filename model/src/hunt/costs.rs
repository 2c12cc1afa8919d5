//! The costs of a change that no property names, such as a partition that stays without a leader.
//!
//! The design and its baseline get the same events within the plan's `compared` bounds. The change has a cost if it can end
//! worse than the baseline does under any order of its own steps.

use std::collections::BTreeSet;
use std::time::Duration;

use fencepost_engine::comparison::{Harm, Harmful, compare};
use fencepost_registry::config::{Question, ResolvedConfig};

use super::plan::Change;
use super::{Entry, Hunt};

/// Each second of a hunt allows graphs of this many states, up to [`MOST_STATES`].
const STATES_PER_SECOND: u64 = 20_000;
const MOST_STATES: u64 = 400_000;

pub(crate) struct Cost {
    /// The name of the user's design within the bounds.
    pub(crate) configuration: String,
    pub(crate) harmful: Harmful,
}

impl Hunt<'_> {
    /// The first cost that is not among the added `entries`, after a hunt of this `length`. The configurations that are
    /// too large for the comparison are added to `uncompared`.
    pub(super) fn cost(&self, entries: &[Entry], length: Duration, uncompared: &mut BTreeSet<String>) -> Option<Cost> {
        let baseline = self.baseline.as_ref()?;
        let most = usize::try_from(MOST_STATES.min(STATES_PER_SECOND.saturating_mul(length.as_secs().max(1)))).ok()?;
        let is_added = |name| entries.iter().any(|entry| entry.is_added() && entry.properties.contains(&name));
        self.plan.compared.iter().take_while(|_| self.diagnoser.limits.stopped().is_none()).find_map(|bounds| {
            let named = Question::parse(&format!("{}/fixed/{bounds}", self.design.protocol)).ok()?;
            let small = self.diagnoser.registry.configure(&named).ok()?;
            let (question, own) = self.within(Change::between(&self.general, &small))?;
            let (question, own) = self.without_spares(&question, &own, &small).unwrap_or((question, own));
            // Both sides have the user's settings, because only equal bounds have the same events.
            let other = self.diagnoser.registry.configure(&baseline.own(&question)).ok()?;
            (other.instance.name() != own.instance.name()).then_some(())?;
            let graphs = other.instance.graph(most).and_then(|before| Some((before, own.instance.graph(most)?)));
            let Some((before, after)) = graphs else {
                uncompared.insert(own.instance.name().to_owned());
                return None;
            };
            let harmful = compare(&before, &after).err()?;
            let is_listed = matches!(harmful.harm, Harm::Violates(name) if is_added(name));
            (!is_listed).then(|| Cost { configuration: own.instance.name().to_owned(), harmful })
        })
    }

    /// The question with only as many brokers or members as `small` has, if the user's other pins allow that.
    ///
    /// A further broker need not get a replica, and a further member need not join. So the smaller size's cost is also
    /// the user's, whose own graph would be too large.
    fn without_spares(
        &self,
        question: &Question,
        own: &ResolvedConfig,
        small: &ResolvedConfig,
    ) -> Option<(Question, ResolvedConfig)> {
        let key = self.plan.nodes_key()?;
        let nodes = |config: &ResolvedConfig| config.bound(key)?.as_u64();
        let fewer = nodes(small).filter(|fewer| Some(*fewer) < nodes(own))?;
        let mut question = question.clone();
        question.bounds.push((key.to_owned(), fewer.to_string()));
        let config = self.diagnoser.registry.configure(&question).ok()?;
        Some((question, config))
    }
}
