//! The designs whose responses are acceptable in a trace. They depend only on the argument that selected the trace.

use fencepost_bugs::Bug;
use fencepost_fixtures::{Document, Protocol, corpus};

use super::bugs::{family, fixes, names_bugs, protocol_of, records_a_bug};
use super::compatibility::{Play, Release, compare};
use super::design::{Choice, TargetDesign};
use super::document::is_edited;
use super::fixes::{Fixes, has_switch};
use super::observed::View;
use super::verdict::{Expected, Replay};
use crate::targets::Settings;

/// A target passes a trace if it responds as one of the `designs` does in every step.
#[derive(Clone, Default)]
pub(crate) struct Accepted {
    /// If there are none, the responses in the file are required.
    designs: Vec<Acceptable>,
    /// The fixes that the argument names. Each design but a release gets them.
    about: Fixes,
    /// True if the argument leaves out the traces that record a bug. No target passes both those and their twins.
    pub(crate) wants_only_twins: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Acceptable {
    /// The design of `--variant` and `--rule`.
    Chosen,
    Release(Release),
    Fixed,
    /// The fixed variant, but only in place of a built-in trace's record of a bug.
    Corrected,
}

impl Accepted {
    pub(crate) fn as_written() -> Self {
        Self::default()
    }

    pub(crate) fn without_bugs() -> Self {
        Self { designs: vec![Acceptable::Corrected], ..Self::default() }
    }

    /// The release, or the fixed variant.
    pub(crate) fn compatible_with(release: Release) -> Self {
        Self { designs: vec![Acceptable::Release(release), Acceptable::Fixed], ..Self::default() }
    }

    /// What an argument that has selected `traces` accepts, unless a flag says otherwise.
    pub(crate) fn implied_by(argument: &str, traces: &[&Document], choice: &Choice<'_>, plays_designs: bool) -> Self {
        if !names_bugs(argument) {
            return Self::as_written();
        }
        let named = Bug::among(fixes(), argument);
        let has_shipped = !named.is_empty() && named.iter().all(|fix| !fix.fixed_in.is_empty());
        let designs = if plays_designs && named.iter().any(|fix| has_switch(fix)) {
            vec![Acceptable::Chosen]
        } else if has_shipped && choice.variant.is_some() {
            // A driver's variant must not need a later fix.
            vec![Acceptable::Chosen, Acceptable::Fixed]
        } else if has_shipped {
            return Self::compatible_with(Release::baseline());
        } else if named.iter().any(|fix| is_beyond_fixed_variant(fix)) {
            vec![Acceptable::Fixed]
        } else {
            return Self { wants_only_twins: !traces.iter().all(|trace| records_a_bug(trace)), ..Self::as_written() };
        };
        Self { designs, about: Fixes(named), wants_only_twins: false }
    }

    pub(crate) fn release(&self) -> Option<Release> {
        self.designs.iter().find_map(|it| if let Acceptable::Release(release) = it { Some(*release) } else { None })
    }

    /// True if a trace that records a bug gets other responses, so that its result is evidence about that bug.
    pub(crate) fn records_again(&self) -> bool {
        self.designs.contains(&Acceptable::Fixed)
    }

    /// True if the chosen design with the fixes is among the designs.
    pub(crate) fn has_chosen_design(&self) -> bool {
        self.designs.contains(&Acceptable::Chosen)
    }

    /// True if the chosen design is compared only with itself plus the fixes. A trace then counts only if those two differ.
    pub(crate) fn is_experiment(&self) -> bool {
        self.designs == [Acceptable::Chosen]
    }

    /// Says why `traces` cannot decide an experiment.
    pub(crate) fn why_untested(&self, traces: &[&Document], choice: &Choice<'_>) -> Option<String> {
        if self.is_experiment() { self.about.why_untested(traces, choice) } else { None }
    }

    /// Judges one trace. `play` replays a trace on the target.
    pub(crate) fn judge(&self, trace: &Document, view: View<'_>, choice: &Choice<'_>, play: Play<'_>) -> Replay {
        if self.is_experiment() {
            return self.about.judge(trace, choice, view.settings).unwrap_or_else(Replay::inconclusive);
        }
        let chosen = match choice.chosen(trace) {
            Ok(chosen) => chosen,
            Err(why) => return Replay::inconclusive(why),
        };
        let settings = match &chosen {
            Some(chosen) => chosen.settings(view.abilities.plays_designs, view.settings),
            None => view.settings,
        };
        let designs = match self.designs_for(trace, View { settings, ..view }, chosen.as_ref()) {
            Ok(designs) => designs,
            Err(why) => return Replay::inconclusive(why),
        };
        if self.release().is_some() || !view.hello.variants.is_empty() {
            return compare(trace, &designs, view.hello, settings, play);
        }
        let mut noting_kafkas_failures = |trace: &Document, settings: Settings<'_>| {
            Release::baseline().compare_failure(trace, view.hello, settings, play(trace, settings))
        };
        compare(trace, &designs, view.hello, settings, &mut noting_kafkas_failures)
    }

    /// The designs for this trace, or the reason why one of them does not exist.
    fn designs_for(
        &self,
        trace: &Document,
        view: View<'_>,
        chosen: Option<&TargetDesign>,
    ) -> Result<Vec<Expected>, String> {
        let protocol = trace.header().protocol;
        let is_alike_in_variants = protocol == Protocol::Consumer && !view.abilities.runs_consumer;
        let mut designs = Vec::new();
        for acceptable in &self.designs {
            match acceptable {
                Acceptable::Release(_) | Acceptable::Corrected if is_alike_in_variants => return Ok(Vec::new()),
                Acceptable::Corrected if !is_built_in_record_of_a_bug(trace) => {}
                Acceptable::Corrected | Acceptable::Fixed => designs.push(self.about.extending(protocol)),
                Acceptable::Release(release) => {
                    let expected = release.expected(trace, view.settings.mutant);
                    designs.push(expected.ok_or_else(|| format!("fencepost has no {protocol} variant for {release}"))?);
                }
                Acceptable::Chosen => {
                    designs.push(self.about.applied_to(protocol, chosen.expect("a variant was chosen")));
                }
            }
        }
        if let [first, _] = &designs[..] {
            designs.extend(first.newer_consumer(trace));
        }
        Ok(designs)
    }
}

fn is_built_in_record_of_a_bug(trace: &Document) -> bool {
    records_a_bug(trace) && corpus::file(trace.header().id.as_str()).is_some() && !is_edited(trace)
}

fn is_beyond_fixed_variant(fix: &Bug) -> bool {
    let family = family(protocol_of(fix));
    family.can_change(fix) && family.design(family.fixed).is_some_and(|design| !design.has(fix))
}
