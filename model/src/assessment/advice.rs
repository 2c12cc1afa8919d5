//! What an operator can do about the findings that apply. All of it comes from their data.

use std::fmt::Write;
use std::mem::discriminant;

use indexmap::IndexMap;

use super::actions::{MOST, some};
use super::{Assessment, Entry, is_switch};
use crate::findings::{Finding, Notes};
use crate::settings::{Effect, Loss};

/// A heading, and a finding's sentence of advice under it.
type Occasion = (&'static str, fn(&Notes) -> Option<&'static str>);

pub(super) const OCCASIONS: [Occasion; 2] =
    [("During an outage", |notes| notes.in_outage), ("At any time", |notes| notes.at_any_time)];

pub(super) const IMPOSSIBLE: &str = "Impossible if";

/// What avoids a loss that no printed sentence names. The more specific ones come first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Remedy {
    Setting(&'static str),
    CleanElections,
    Workaround,
    Sentence(&'static str),
    FeatureOff(&'static str),
    Unknown,
}

impl Remedy {
    fn of(notes: &Notes) -> Self {
        let safe = notes.ruled_out_by.iter().filter(|condition| !Loss::is_permitted_by(condition));
        let settings = safe.map(|one| if is_switch(one) { Self::FeatureOff(one) } else { Self::Setting(one) });
        let clean = notes.takes.contains(&"an unclean election").then_some(Self::CleanElections);
        let others = [
            clean,
            notes.workaround.map(|_| Self::Workaround),
            notes.in_outage.or(notes.at_any_time).map(Self::Sentence),
        ];
        settings.chain(others.into_iter().flatten()).min().unwrap_or(Self::Unknown)
    }

    fn heading(self) -> String {
        match self {
            Self::Setting(condition) | Self::FeatureOff(condition) => format!("{IMPOSSIBLE} {condition}"),
            Self::CleanElections => "Only after an unclean election".to_owned(),
            Self::Workaround => "`findings NAME` has a workaround for".to_owned(),
            Self::Sentence(text) => text.trim_end_matches('.').to_owned(),
            Self::Unknown => "We know no way to avoid".to_owned(),
        }
    }
}

/// The advice of the worst findings for each occasion, and then every loss that it does not name.
pub(super) fn report(assessment: &Assessment, occasions: &[Occasion]) -> String {
    let (findings, mut advised, mut out) = (likely(assessment), Vec::new(), String::new());
    for (heading, sentence_of) in occasions {
        let mut sentences = IndexMap::<_, Vec<_>>::new();
        for Finding { name, notes, .. } in &findings {
            let Some(text) = sentence_of(notes) else { continue };
            let names = sentences.entry(text).or_default();
            if names.is_empty() || notes.harm == "loss" {
                names.push(*name);
            }
        }
        out.extend((!sentences.is_empty()).then(|| format!("{heading}:\n")));
        for (text, names) in sentences.into_iter().take(MOST) {
            let _ = writeln!(out, "  {text} [{}]", names.join(", "));
            advised.extend(names);
        }
    }
    out + &other_losses(findings.into_iter().filter(|one| one.notes.harm == "loss" && !advised.contains(&one.name)))
}

/// These losses, by what avoids them.
fn other_losses(losses: impl Iterator<Item = &'static Finding>) -> String {
    let mut groups = IndexMap::<_, Vec<_>>::new();
    for Finding { name, notes, .. } in losses {
        groups.entry(Remedy::of(notes)).or_default().push(*name);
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
fn likely(assessment: &Assessment) -> Vec<&'static Finding> {
    let mut entries: Vec<_> = assessment.entries.iter().filter(|entry| entry.applies() || entry.is_unknown()).collect();
    entries.sort_by_key(|entry| {
        let is_off = entry.checks.iter().any(|check| check.effect == Effect::RulesOut && check.is_met_by_default);
        (entry.is_unknown(), is_off)
    });
    entries.into_iter().filter_map(Entry::finding).collect()
}

#[cfg(test)]
mod tests {
    use fencepost_fixtures::variants::KafkaRelease;

    use super::*;
    use crate::assessment::Given;
    use crate::bugs::Known;
    use crate::settings::Setting;

    /// All advice, if this were the only finding.
    fn advice(finding: &Finding, release: &str, given: &Given) -> String {
        let release = KafkaRelease::named(release).expect("a release");
        let own = Assessment::new([release; 2], given, &|bug: Known| bug.name() == finding.name);
        report(&own, &OCCASIONS)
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
    fn tiered_storage_that_is_off_gets_no_advice_in_any_release() {
        let mut given = Given::default();
        given.settings.set(Setting::named("remote.log.storage.system.enable").expect("a setting"), "false".to_owned());
        let findings: Vec<_> = Finding::all().filter(|one| one.notes.protocol == "tiering").collect();
        assert!(!findings.is_empty());
        for (finding, release) in findings.iter().flat_map(|one| ["3.7.1", "4.0", "4.4"].map(|name| (one, name))) {
            assert_eq!(advice(finding, release, &given), "", "{} in {release}", finding.name);
        }
    }
}
