//! The fixes that a bug's name selects: the designs that have them, and the experiment that tests them on the reference.

use fencepost_bugs::Bug;
use fencepost_fixtures::{Document, Protocol};

use super::bugs::family;
use super::design::{Choice, TargetDesign};
use super::document::replay_document;
use super::recording::record;
use super::verdict::{Expected, Replay};
use crate::protocols::reference::Reference;
use crate::targets::Settings;
use crate::targets::implementation::Implementation as _;

/// True if the reference can run with this fix and without it.
pub(super) fn has_switch(fix: &Bug) -> bool {
    fix.fixed_rules().next().is_some() || fix.planted().is_some()
}

/// The fixes that one name selects.
#[derive(Clone)]
pub(crate) struct Fixes(pub(super) Vec<&'static Bug>);

impl Fixes {
    fn of(&self, protocol: Protocol) -> Vec<&'static Bug> {
        self.0.iter().copied().filter(|fix| family(protocol).can_change(fix)).collect()
    }

    /// The variant and the bug that a driver runs for `chosen`, with the fixes.
    pub(super) fn applied_to(&self, protocol: Protocol, chosen: &TargetDesign) -> Expected {
        let mut design = family(protocol).design(chosen.design.variant).expect("the design has a variant");
        design
            .planted
            .extend(chosen.design.planted.iter().filter(|bug| bug.traced_mutant() == chosen.mutant.as_deref()));
        for fix in self.of(protocol) {
            family(protocol).set_fix(&mut design, fix, true);
        }
        Expected {
            label: format!("{} with the fix", design.variant),
            design: TargetDesign::new(protocol, design, None).stated,
        }
    }

    /// The fixed variant with the fixes.
    pub(super) fn extending(&self, protocol: Protocol) -> Expected {
        let fixed = family(protocol).design(family(protocol).fixed).expect("every protocol has a fixed variant");
        if self.of(protocol).iter().all(|fix| fixed.has(fix)) {
            return Expected::fixed(protocol);
        }
        self.applied_to(protocol, &TargetDesign::new(protocol, fixed, None))
    }

    /// Says why `traces` do not test the fixes. Each protocol that has one of them needs a trace that shows it.
    pub(super) fn why_untested(&self, traces: &[&Document], choice: &Choice) -> Option<String> {
        // A bug's id can also be an old name of another bug, whose result says nothing about it.
        if let [first, other, ..] = self.0[..]
            && first.as_past().is_some()
            && !has_switch(first)
            && !choice.is_empty()
        {
            return Some(format!("the reference cannot play {}; its traces are those of {}", first.name, other.name));
        }
        let mut own: Vec<_> = traces.iter().filter(|trace| !self.of(trace.header().protocol).is_empty()).collect();
        if own.is_empty() {
            return Some("no selected trace can show its fix".to_owned());
        }
        own.sort_by_key(|trace| trace.header().protocol);
        own.chunk_by(|one, other| one.header().protocol == other.header().protocol).find_map(|traces| {
            let reasons = traces.iter().map(|trace| self.judge(trace, choice, Settings::default()).err());
            reasons.collect::<Option<Vec<_>>>()?.pop()
        })
    }

    /// Compares the chosen design with itself plus the fixes. The error says why this trace cannot decide that.
    pub(crate) fn judge(&self, trace: &Document, choice: &Choice, settings: Settings<'_>) -> Result<Replay, String> {
        let protocol = trace.header().protocol;
        let (fixes, chosen) = (self.of(protocol), choice.played(trace)?);
        if let Some(release) = chosen.design.release.filter(|_| choice.rules.is_empty())
            && let Some(since) = fixes.iter().map(|fix| fix.since).min().filter(|since| release < *since)
        {
            return Err(format!("the bug came with Kafka {since}, so {release} has neither it nor its fix"));
        }
        let bugs = || fixes.iter().filter_map(|fix| fix.planted());
        // The release would pass, although it has the ticket's own bug.
        if let Some(release) = chosen.design.release.filter(|_| choice.rules.is_empty())
            && let Some(bug) = bugs().find(|bug| bug.is_withdrawn() && bug.affects(release))
        {
            return Err(format!(
                "{release} has {}, but the reference has only a planted bug that resembles it",
                bug.name
            ));
        }
        let other_mutant = chosen.mutant.as_deref().filter(|name| bugs().all(|bug| bug.traced_mutant() != Some(name)));
        let with = |is_applied: Option<bool>| {
            let mut design = chosen.design.clone();
            for (fix, is_applied) in fixes.iter().filter_map(|fix| Some((fix, is_applied?))) {
                family(protocol).set_fix(&mut design, fix, is_applied);
            }
            TargetDesign::new(protocol, design, other_mutant.map(str::to_owned))
        };
        let (unchanged, applied, undone) = (with(None), with(Some(true)), with(Some(false)));
        let expected = record(trace, &applied.stated);
        let expected = expected.ok_or_else(|| format!("the trace's inputs do not apply to {}", applied.stated))?;
        let mut reference = Reference::default();
        let hello = reference.hello().expect("the reference has a description");
        let mut play =
            |design: &TargetDesign| replay_document(&expected, &hello, &mut reference, design.settings(settings));
        let without = play(&undone);
        let with = without.failure().map(|_| play(&applied)).filter(|with| with.verdict.is_pass());
        let with = with.ok_or("in these steps, the design responds alike with the fix and without it")?;
        let known = [(&applied, with), (&undone, without)].into_iter().find(|(it, _)| it.design == unchanged.design);
        let result = known.map_or_else(|| play(&unchanged), |(_, result)| result);
        Ok(result.against(Some(Expected { design: applied.stated, label: "this design with the fix".to_owned() })))
    }
}
