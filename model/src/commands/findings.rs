//! `fencepost-model findings`.

use std::fmt::Write;

use clap::Args;
use fencepost_fixtures::variants;
use serde_json::Value;

use super::{CliError, print};
use crate::cause::{Lab, Repair, terms};
use crate::engine::keys::About;
use crate::engine::limits::Limits;
use crate::engine::program;
use crate::findings::{Finding, LATEST_RELEASE};
use crate::registry::custom::{Question, key_and_value};
use crate::registry::names::Name;
use crate::registry::shipped::Shipped;
use crate::registry::{GENERAL, Registry, UnknownName, variant_of_release};
use crate::render::check::paragraph;

/// The settings that only the findings' conditions read, with their values.
const SETTINGS: [(&str, &[&str]); 2] = [
    ("group.protocol", &["classic", "consumer"]),
    ("cleanup.policy", &["delete", "compact", "compact,delete", "delete,compact"]),
];

#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  fencepost-model findings --release 3.9.1
  fencepost-model findings --set cleanup.policy=delete --set unclean.leader.election.enable=false
  fencepost-model findings --release 4.1 --release 4.4")]
pub(super) struct Arguments {
    /// A Kafka release, such as 3.9.1; give two to see what changes between them [default: the latest]
    #[arg(long)]
    release: Vec<String>,
    /// Leave out the findings that this Kafka setting, or this bound of a model, rules out
    #[arg(long, value_name = "KEY=VALUE", value_parser = key_and_value)]
    set: Vec<(String, String)>,
    /// Print a Markdown table of all findings
    #[arg(long, conflicts_with_all = ["release", "set"])]
    markdown: bool,
}

/// The protocol that has the key, the key and its value. A key without a protocol applies to all.
type Setting = (Option<&'static str>, String, String);

/// A Kafka release, as the user typed it and as its major and minor version.
struct Release<'a>(&'a str, &'static str);

impl Arguments {
    pub(super) fn run(&self, registry: &Registry) -> Result<u8, CliError> {
        if Finding::all().all(|finding| registry.finding(finding.name).is_none()) {
            return Err(CliError::Usage("this program has no findings"));
        }
        if self.markdown {
            print(markdown())?;
            return Ok(0);
        }
        let mut releases = self.release.iter().map(|name| Release::named(name)).collect::<Result<Vec<_>, _>>()?;
        if releases.is_empty() {
            releases.push(Release(LATEST_RELEASE, LATEST_RELEASE));
        }
        let settings = self.settings(registry)?;
        let (possible, ruled_out): (Vec<_>, Vec<_>) = Finding::all().partition(|finding| {
            let of_key = |key: &str| {
                settings.iter().rfind(|(protocol, name, _)| {
                    name == key && protocol.is_none_or(|own| own == finding.notes.protocol)
                })
            };
            terms::meet(finding.notes.needs, &|key| of_key(key).map(|(.., value)| Value::from(value.as_str())))
        });
        let mut out = match &releases[..] {
            [release] => list(release, &possible, registry),
            [old, new] => compare(old, new, &possible, registry),
            _ => return Err(CliError::Usage("--release takes one release, or two to compare")),
        };
        if !self.set.is_empty() {
            out += &names("Ruled out by your settings", ruled_out);
        }
        for release in &releases {
            let mut protocols: Vec<_> = Finding::all()
                .map(|finding| finding.notes.protocol)
                .filter(|protocol| release.variant(protocol).is_none())
                .collect();
            protocols.sort_unstable();
            protocols.dedup();
            if !protocols.is_empty() {
                let _ = writeln!(
                    out,
                    "fencepost has no rules for {} in Kafka {}, so it says nothing about that.",
                    protocols.join(" and "),
                    release.0
                );
            }
        }
        print(format!(
            "{out}Other bugs may exist. `{} show NAME` prints the counterexample of a finding with model evidence.\n",
            program()
        ))?;
        Ok(0)
    }

    /// Each setting under the key of every model that has it. Those of [`SETTINGS`] belong to no protocol.
    fn settings(&self, registry: &Registry) -> Result<Vec<Setting>, CliError> {
        let general = |protocol| {
            registry.customize(&Question { base: format!("{protocol}/fixed/{GENERAL}"), ..Question::default() })
        };
        let models: Vec<_> = registry.protocols.iter().filter_map(|entry| general(entry.name).ok()).collect();
        let keys = || models.iter().flat_map(|model| model.bounds.iter().map(|key| (model.protocol, key)));
        let mut settings = Vec::new();
        for (name, value) in &self.set {
            let invalid =
                |allowed: &str| Err(CliError::invalid(format!("{name}={value} is not allowed; allowed: {allowed}")));
            if let Some((setting, values)) = SETTINGS.iter().find(|(setting, _)| setting.eq_ignore_ascii_case(name)) {
                let value = value.replace(['[', ']', ' '], "").to_ascii_lowercase();
                if !values.contains(&value.as_str()) {
                    return invalid(&values.join("; "));
                }
                settings.push((None, (*setting).to_owned(), value));
                continue;
            }
            let known: Vec<_> = keys().filter(|(_, key)| key.is_named(name)).collect();
            let Some((_, first)) = known.first() else {
                let names = keys()
                    .flat_map(|(_, key)| [Some(key.name.as_str()), key.kafka_name.map(|(name, _)| name)])
                    .flatten();
                let unknown =
                    UnknownName::new("setting", name, names.chain(SETTINGS.map(|(name, _)| name)).map(str::to_owned));
                return Err(CliError::invalid(format!(
                    "no finding depends on it, as far as fencepost knows: {unknown}"
                )));
            };
            if !known.iter().any(|(_, key)| is_plausible(key, &key.translated(name, value))) {
                return invalid(&first.allowed);
            }
            settings.extend(
                known.iter().map(|(protocol, key)| (Some(*protocol), key.name.clone(), key.translated(name, value))),
            );
        }
        Ok(settings)
    }
}

/// Real settings exceed the models' ranges, so any number will do where a number does.
fn is_plausible(key: &About, value: &str) -> bool {
    let words = key.allowed.split([' ', ',']);
    let is_number = |text: &str| text.parse::<u64>().is_ok();
    value.split(',').all(|item| {
        item == "none" && !key.value.is_boolean() && !key.value.is_number()
            || words.clone().any(|word| word.eq_ignore_ascii_case(item) || is_number(word) && is_number(item))
    })
}

impl<'a> Release<'a> {
    fn named(name: &'a str) -> Result<Self, CliError> {
        let unknown = || {
            CliError::invalid(format!(
                "`{name}` is not a Kafka release that fencepost knows; the latest is {LATEST_RELEASE}"
            ))
        };
        variants::release(name).map(|minor| Self(name, minor)).ok_or_else(unknown)
    }

    fn variant(&self, protocol: &str) -> Option<&'static str> {
        variant_of_release(protocol, self.0)
    }

    /// What shows the finding in this release. Empty if nothing does.
    fn evidence(&self, finding: &Finding, registry: &Registry) -> Vec<String> {
        let mut evidence = Vec::from_iter(self.model_shows(finding, registry).is_some().then(|| "model".to_owned()));
        for (kind, releases) in [("classes", finding.notes.classes), ("cluster", finding.notes.cluster)] {
            let same = releases.iter().filter(|release| variants::release(release) == Some(self.1));
            evidence.extend(same.map(|release| format!("{kind} ({release})")));
        }
        evidence
    }

    /// Returns `Some` if the release's rules have a counterexample in the finding's bounds that its fix removes.
    fn model_shows(&self, finding: &Finding, registry: &Registry) -> Option<()> {
        let (subject, lab) = (registry.find(finding.configuration).ok()?, Lab::quick(registry));
        let name = Name { variant: self.variant(finding.notes.protocol)?, ..Name::of(finding.configuration) };
        let question = Question { base: name.to_string(), ..Question::default() };
        let property = subject.find_property(finding.properties[0]).ok()?;
        let script = subject.internal()?.script(&finding.path.parse().expect("a finding has a valid path"));
        let case = lab
            .case(question.clone(), property, &script)
            .or_else(|| lab.searched(question, property, &Limits::default()))?;
        Repair::of(finding).is_none_or(|fix| !lab.survives(&case, [&fix])).then_some(())
    }
}

fn entry(finding: &Finding, evidence: &[String]) -> String {
    let notes = &finding.notes;
    let facts = [
        format!("Impact: {}. Evidence: {}.", finding.impact, evidence.join(", ")),
        format!("Conditions: {}", notes.conditions),
        format!("Workaround: {}", notes.workaround.unwrap_or("We know of none.")),
    ];
    format!("{}: {}\n{}\n", finding.name, finding.title, facts.map(|fact| paragraph(&fact)).concat())
}

fn names<'a>(heading: &str, findings: impl IntoIterator<Item = &'a Finding>) -> String {
    let names: Vec<_> = findings.into_iter().map(|finding| finding.name).collect();
    format!("{heading}:\n{}", paragraph(&if names.is_empty() { "none".to_owned() } else { names.join(", ") }))
}

fn list(release: &Release<'_>, findings: &[&'static Finding], registry: &Registry) -> String {
    let all = findings.iter().map(|finding| (*finding, release.evidence(finding, registry)));
    let (shown, rest): (Vec<_>, Vec<_>) = all.partition(|(_, evidence)| !evidence.is_empty());
    let mut out = format!("Findings in Kafka {}, most harmful first: {}\n\n", release.0, shown.len());
    out.extend(shown.iter().map(|(finding, evidence)| entry(finding, evidence)));
    let rest: Vec<_> = rest
        .into_iter()
        .map(|(finding, _)| finding)
        .filter(|finding| release.variant(finding.notes.protocol).is_some())
        .collect();
    if !rest.is_empty() {
        out += &names("No evidence for this release", rest);
    }
    out
}

fn compare(old: &Release<'_>, new: &Release<'_>, findings: &[&'static Finding], registry: &Registry) -> String {
    let evidence: Vec<_> =
        findings.iter().map(|finding| [old, new].map(|release| release.evidence(finding, registry))).collect();
    let all = || findings.iter().copied().zip(&evidence);
    let mut out = String::new();
    for (side, release, other) in [(1, new, old), (0, old, new)] {
        let only: Vec<_> = all().filter(|(_, both)| !both[side].is_empty() && both[1 - side].is_empty()).collect();
        let _ = writeln!(out, "In Kafka {}, but without evidence in {}: {}\n", release.0, other.0, only.len());
        out.extend(only.iter().map(|(finding, both)| entry(finding, &both[side])));
    }
    out +=
        &names("In both", all().filter(|(_, both)| both.iter().all(|one| !one.is_empty())).map(|(finding, _)| finding));
    out += "Rules that change:\n";
    let mut changes = String::new();
    for shipped in registry.protocols.iter().filter_map(|entry| Shipped::named(entry.name)) {
        let variants = (shipped.variants)();
        let [before, after] = [old, new]
            .map(|release| variants.iter().find(|variant| Some(variant.name) == release.variant(shipped.name)));
        if let Some((before, after)) = before.zip(after).filter(|(before, after)| before.name != after.name) {
            changes += &paragraph(&format!("{}, in {}: {}", shipped.name, old.0, before.summary));
            changes += &paragraph(&format!("{}, in {}: {}", shipped.name, new.0, after.summary));
        }
    }
    out + if changes.is_empty() { "  none\n" } else { &changes }
}

/// The table of `docs/findings/README.md`.
fn markdown() -> String {
    let mut out = "| Finding | Impact | Model | Classes | Cluster |\n| --- | --- | --- | --- | --- |\n".to_owned();
    for finding @ Finding { name, title, impact, notes, .. } in Finding::all() {
        let alias = finding.alias.map(|alias| format!(" ({alias})")).unwrap_or_default();
        let model = if finding.configuration.is_empty() { "" } else { "yes" };
        let (classes, cluster) = (notes.classes.join(", "), notes.cluster.join(", "));
        let _ = writeln!(out, "| [{title}]({name}.md){alias} | {impact} | {model} | {classes} | {cluster} |");
    }
    out
}
