//! What an operator can do about the findings that apply. All of it comes from their data.

use std::fmt::Write;
use std::mem::discriminant;

use indexmap::IndexMap;

use super::actions::{MOST, some};
use super::{Assessment, Entry, Given, is_switch};
use crate::findings::{Finding, Notes};
use crate::settings::{Effect, Loss};

/// What avoids a finding that has no sentence of advice. The more specific ones come first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Remedy {
    Setting(&'static str),
    CleanElections,
    Workaround,
    FeatureOff(&'static str),
    Unknown,
}

impl Remedy {
    fn of(notes: &Notes) -> Self {
        let safe = notes.ruled_out_by.iter().filter(|condition| !Loss::is_permitted_by(condition));
        let settings = safe.map(|one| if is_switch(one) { Self::FeatureOff(one) } else { Self::Setting(one) });
        let clean = notes.takes.contains(&"an unclean election").then_some(Self::CleanElections);
        settings.chain(clean).chain(notes.workaround.map(|_| Self::Workaround)).min().unwrap_or(Self::Unknown)
    }

    fn heading(self) -> String {
        match self {
            Self::Setting(condition) | Self::FeatureOff(condition) => format!("Impossible if {condition}"),
            Self::CleanElections => "Only after an unclean election".to_owned(),
            Self::Workaround => "`findings NAME` has a workaround for".to_owned(),
            Self::Unknown => "We know no way to avoid".to_owned(),
        }
    }
}

/// The advice of the worst findings that have such a sentence.
pub(crate) fn sentences(
    heading: &str,
    assessment: &Assessment,
    given: &Given,
    of: fn(&Notes) -> Option<&'static str>,
) -> String {
    let mut all = IndexMap::new();
    for finding in likely(assessment, given) {
        if let Some(text) = of(&finding.notes) {
            all.entry(text).or_insert(finding.name);
        }
    }
    let lines: String = all.iter().take(MOST).flat_map(|(text, name)| ["  ", text, " [", name, "]\n"]).collect();
    if lines.is_empty() { lines } else { format!("{heading}:\n{lines}") }
}

/// The losses without such a sentence, by what avoids them.
pub(crate) fn other_losses(assessment: &Assessment, given: &Given) -> String {
    let mut groups = IndexMap::<_, Vec<_>>::new();
    for Finding { name, notes, .. } in likely(assessment, given) {
        if notes.harm == "loss" && notes.in_outage.or(notes.at_any_time).is_none() {
            groups.entry(Remedy::of(notes)).or_default().push(*name);
        }
    }
    groups.sort_keys();
    let sentence = |(remedy, names): &(Remedy, Vec<&str>)| format!("{}: {}.", remedy.heading(), some(names));
    let groups = Vec::from_iter(groups);
    let mut out = String::from(if groups.is_empty() { "" } else { "Other bugs that lose acknowledged records:\n" });
    for alike in groups.chunk_by(|(one, _), (other, _)| discriminant(one) == discriminant(other)) {
        let _ = writeln!(out, "  {}", alike.iter().map(sentence).collect::<Vec<_>>().join(" "));
    }
    out
}

/// The findings that are not ruled out, by rank. Those that the user is not known to be exposed to come last.
fn likely(assessment: &Assessment, given: &Given) -> impl Iterator<Item = &'static Finding> {
    let mut entries: Vec<_> = assessment.entries.iter().filter(|entry| entry.applies() || entry.is_unknown()).collect();
    entries.sort_by_key(|entry| {
        let is_off = entry.checks.iter().any(|check| check.effect == Effect::RulesOut && check.is_met_by_default);
        (entry.is_unknown(), is_off)
    });
    entries.into_iter().filter_map(Entry::finding).filter(|one| !given.lacks_feature_of(one, assessment.release))
}

#[cfg(test)]
mod tests {
    use fencepost_fixtures::variants::KafkaRelease;

    use super::*;
    use crate::bugs::Known;
    use crate::settings::Setting;

    /// All advice, if this were the only finding.
    fn advice(finding: &Finding, release: &str, given: &Given) -> String {
        let release = KafkaRelease::named(release).expect("a release");
        let own = Assessment::new([release; 2], given, &|bug: Known| bug.name() == finding.name);
        sentences("", &own, given, |notes| notes.in_outage.or(notes.at_any_time)) + &other_losses(&own, given)
    }

    #[test]
    fn every_loss_gets_advice_and_is_unavoidable_only_if_its_data_knows_no_way() {
        for finding @ Finding { name, notes, .. } in Finding::all().filter(|finding| finding.notes.harm == "loss") {
            let text = advice(finding, "latest", &Given::default());
            assert!(text.contains(name) && !text.contains("replication.factor is 1"), "{name}: {text}");
            let has_setting = notes.ruled_out_by.iter().any(|one| !one.starts_with("replication.factor"));
            let is_avoidable = has_setting || notes.workaround.is_some() || notes.needs.ends_with(" unclean");
            assert!(!(is_avoidable && text.contains("no way")), "{text}");
        }
    }

    #[test]
    fn a_feature_that_is_off_gets_no_advice_in_any_release() {
        for (feature, key, value) in [
            ("KIP-405", "remote.log.storage.system.enable", "false"),
            ("KIP-950", "remote.log.storage.system.enable", "false"),
            ("KIP-848", "group.coordinator.rebalance.protocols", "classic"),
            ("KIP-966", "eligible.leader.replicas.version", "0"),
        ] {
            let mut given = Given::default();
            given.settings.set(Setting::named(key).expect("a setting"), value.to_owned());
            let findings: Vec<_> = Finding::all().filter(|one| one.notes.features.contains(&feature)).collect();
            assert!(!findings.is_empty(), "{feature}");
            for (finding, release) in findings.iter().flat_map(|one| ["3.7.1", "4.0", "4.4"].map(|name| (one, name))) {
                assert_eq!(advice(finding, release, &given), "", "{key} in {release}");
            }
        }
    }
}
