//! A hunt's coverage in words.

use std::fmt::Write;

use fencepost_fixtures::program::counted;

use super::coverage::{Coverage, Size, StoredPaths};
use super::equal_events::Covered;
use crate::render::check::scope;
use crate::render::text::grouped;
use crate::render::text::{first_of, wrapped};

impl Covered {
    fn brief(&self) -> String {
        let bounds = counted(self.bounds, "configuration", "configurations");
        format!("equal events in {bounds}, of which the change affects {}", self.with_effect)
    }

    fn text(&self) -> String {
        let Self { only_without_a_race, with_unmatched_events, unmatched_events, counterexamples, .. } = self;
        let mut out = format!("Compared with the baseline: {}.\n", self.brief());
        let _ = writeln!(out, "  Only without a race: {only_without_a_race} of them.");
        let _ = writeln!(out, "  Counterexamples whose own events were compared: {counterexamples}.");
        if !unmatched_events.is_empty() {
            let lead = format!("  In {with_unmatched_events}, the baseline could not always follow these events:");
            out += &wrapped(&lead, 4, unmatched_events.iter().cloned());
        }
        out
    }
}

impl Coverage {
    /// What was covered, and the main faults that were not.
    pub(crate) fn brief(&self) -> [String; 2] {
        let [exhausted, walks] = [self.exhausted.len() as u64, self.walks].map(grouped);
        let absent: Vec<_> = self.never_enabled.iter().chain(&self.never_occurred).map(String::as_str).collect();
        let sampled = first_of(&self.only_sampled, 2, "others").join(", ");
        let sampled = if sampled.is_empty() { sampled } else { format!("; only sampled: {sampled}") };
        let compared = self.equal_events.as_ref().map_or_default(|one| format!("; {}", one.brief()));
        let covered = format!("{exhausted} small configurations in full, and {walks} random runs{sampled}{compared}");
        let mut not_covered = first_of(&absent, 3, "other faults");
        if self.stored_paths.not_reached > 0 {
            not_covered.push(counted(self.stored_paths.not_reached, "stored counterexample", "stored counterexamples"));
        }
        if !self.costs_not_compared.is_empty() {
            let large = counted(self.costs_not_compared.len(), "larger configuration", "larger configurations");
            not_covered.push(format!("equal events in {large}"));
        }
        if let Some(compared) = self.equal_events.as_ref().filter(|one| !one.unmatched_events.is_empty()) {
            let events = counted(compared.unmatched_events.len(), "event", "events");
            not_covered.push(format!("what follows {events} where only the change allows them"));
        }
        [covered, not_covered.join(", ")]
    }

    /// Everything that was not covered. `fixes` is true if the searches had the fixes of the causes that were found.
    pub(super) fn text(&self, fixes: bool) -> String {
        let Self {
            sizes,
            possible,
            exhausted,
            sampled_configurations,
            walks,
            fair_runs,
            only_sampled,
            never_enabled,
            never_occurred,
            never_varied,
            never_checked,
            costs_not_compared,
            equal_events,
            stored_paths: StoredPaths { replayed, violating, searched, skipped, unfit, not_reached },
            warnings,
            gaps,
            ..
        } = self;
        let mut out = String::new();
        if *replayed > 0 {
            let _ = writeln!(
                out,
                "Stored counterexamples: {replayed} replayed, {violating} still failing; {searched} brief searches in the others' bounds."
            );
        }
        if *unfit > 0 {
            let _ = writeln!(out, "Stored counterexamples that do not fit your settings: {unfit} not replayed.");
        }
        if *not_reached > 0 {
            let _ = writeln!(out, "Stored counterexamples for which no time was left: {not_reached} not replayed.");
        }
        if *skipped > 0 {
            let _ = writeln!(out, "Stored counterexamples that no longer fit the model: {skipped} skipped.");
        }
        let _ = writeln!(
            out,
            "Exhausted {} configurations with {} states{}:",
            grouped(exhausted.len() as u64),
            grouped(exhausted.values().fold(0, |sum, states| states.saturating_add(sum))),
            if fixes { ", mostly with the fixes of the causes" } else { "" },
        );
        for Size { bounds, combinations, complete, all_triples } in sizes {
            let count = |faults: usize| combinations.get(faults).copied().unwrap_or(0);
            let (more, [singles, pairs]) = (combinations.iter().skip(3).sum::<usize>(), possible);
            let reach = match count(0) {
                _ if *complete => "every combination of faults".to_owned(),
                _ if *all_triples => {
                    format!("every three kinds of fault; {} sets in all", combinations.iter().sum::<usize>())
                }
                0 => "not exhausted".to_owned(),
                _ => format!(
                    "{} of {singles} single faults, {} of {pairs} pairs, {more} larger sets",
                    count(1),
                    count(2)
                ),
            };
            let _ = writeln!(out, "  {}: {reach}", if bounds.is_empty() { "the given bounds" } else { bounds });
        }
        if sizes.iter().any(|size| !size.complete) || *walks > 0 && !only_sampled.is_empty() {
            let (walks, configurations) = (grouped(*walks), grouped(*sampled_configurations));
            let _ = writeln!(
                out,
                "Only sampled: more faults and larger sizes, by {walks} walks on {configurations} configurations."
            );
            if !only_sampled.is_empty() {
                out += &wrapped("  In no exhausted configuration:", 4, only_sampled.iter().cloned());
            }
        }
        if *fair_runs > 0 {
            let _ = writeln!(out, "Endless work: sampled by {} fair runs without further faults.", grouped(*fair_runs));
        }
        if !never_enabled.is_empty() {
            out += &wrapped("Never enabled:", 2, never_enabled.iter().cloned());
        }
        if !never_occurred.is_empty() {
            out += &wrapped("Enabled, but never occurred:", 2, never_occurred.iter().map(ToString::to_string));
        }
        if !never_varied.is_empty() {
            out += &wrapped("Never varied:", 2, never_varied.iter().cloned());
        }
        if !never_checked.is_empty() {
            out += &wrapped("Never checked:", 2, never_checked.iter().map(ToString::to_string));
        }
        out.extend(equal_events.iter().map(Covered::text));
        if !costs_not_compared.is_empty() {
            out += &wrapped("Too large to compare equal events in a race:", 2, costs_not_compared.iter().cloned());
        }
        if !gaps.is_empty() {
            let _ = write!(out, "Properties:\n{gaps}");
        }
        out + &scope::warnings(warnings)
    }
}
