//! A question passes only if each fault that the user switched on has occurred, and each of the user's changes took effect.

use fencepost_engine::limits::Limits;
use fencepost_registry::Registry;
use fencepost_registry::config::{Question, ResolvedConfig};
use indexmap::IndexSet;

use super::judge::Remark;
use super::outcome::Run;
use crate::question::Request;
use crate::question::change::{OwnChange, Reach, own_changes, takes_effect};

/// The limit of the search for a change's effect without `--state-limit`. It has no symbolic form.
const MOST_STATES: u64 = 20_000_000;
/// The limit of that search before a hunt.
const HUNT_STATES: u64 = 200_000;

impl Request {
    /// One remark for each key that had no effect, unless the question lists it as untested.
    pub(super) fn missing_effects(&self, run: &Run, registry: &Registry, limits: &Limits) -> Vec<Remark> {
        let Some(rest) = &run.unviolated else { return Vec::new() };
        let mut remarks = Vec::new();
        for key in &self.config.bounds {
            if self.changes(&key.name) && !self.policy.untested.iter().any(|name| key.is_named(name)) {
                let absent = rest.absent_faults(&|other| other == key.name).into_iter();
                remarks.extend(absent.map(|sentence| Remark::Untested(Some(key.name.clone()), sentence)));
            }
        }
        let changes = self.own_changes(registry).into_iter().filter(|change| self.policy.needs_effect_of(&change.key));
        remarks.extend(changes.filter_map(|change| self.remark_on(&change, registry, limits)));
        remarks
    }

    /// The keys under `untested` that a hunt of the design need not test. It must test a change that takes no effect here
    /// either, because otherwise nothing does.
    pub(crate) fn untested_in_a_hunt(&self, registry: &Registry, limits: &Limits) -> Vec<String> {
        let mut keys = self.policy.untested.clone();
        let limits = Limits { states: Some(HUNT_STATES), ..limits.clone() };
        for change in self.own_changes(registry) {
            if !self.policy.needs_effect_of(&change.key) && self.remark_on(&change, registry, &limits).is_some() {
                keys.retain(|key| !key.eq_ignore_ascii_case(&change.key));
            }
        }
        keys
    }

    fn own_changes(&self, registry: &Registry) -> Vec<OwnChange> {
        own_changes(
            &self.given,
            &self.config.compared(),
            &|question| self.built(question, registry).map(Into::into),
            registry,
        )
    }

    fn built(&self, design: &Question, registry: &Registry) -> Option<ResolvedConfig> {
        registry.configure(&self.in_story(design)).ok()
    }

    /// A change without which the bounds are invalid has an effect.
    fn remark_on(&self, change: &OwnChange, registry: &Registry, limits: &Limits) -> Option<Remark> {
        let without = self.built(&change.without, registry)?;
        let reach = self.story.as_ref().map_or(Reach::Bounds, Reach::Story);
        remark_unless_effective(change, [&self.config, &without], reach, limits)
    }

    pub(super) fn advice_on(&self, idle_keys: &[String]) -> String {
        let what = if self.story.is_some() { "the steps" } else { "the bounds" };
        let keys: IndexSet<_> = self.policy.untested.iter().chain(idle_keys).map(String::as_str).collect();
        format!(
            "Change {what}, or accept that in a question file with `expect: {{untested: [{}]}}`.",
            Vec::from_iter(keys).join(", ")
        )
    }
}

/// The configurations are those with and without the change.
pub(super) fn remark_unless_effective(
    change: &OwnChange,
    [with, without]: [&ResolvedConfig; 2],
    reach: Reach<'_>,
    limits: &Limits,
) -> Option<Remark> {
    let limits = Limits { states: limits.states.or(Some(MOST_STATES)), ..limits.clone() };
    let words = &change.words;
    match takes_effect(&with.compared(), &without.compared(), reach, &limits) {
        Ok(true) => None,
        Ok(false) => {
            let sentence = format!("{} took no effect in any state of the run.", words.replacen('t', "T", 1));
            Some(Remark::Untested(Some(change.key.clone()), sentence))
        }
        Err(cut) => Some(Remark::Cut(cut, format!("the search for an effect of {words} was cut short ({cut})"))),
    }
}
