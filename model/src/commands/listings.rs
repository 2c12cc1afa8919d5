//! `fencepost-model properties`, `rules` and `variants`.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::io::IsTerminal;

use clap::Args;
use fencepost_bugs::Bug;
use fencepost_engine::keys::text;
use fencepost_registry::config::Question;
use fencepost_registry::{Entry, GENERAL, Registry, UnknownName};
use serde_json::{Value, json};

use crate::error::CliError;
use crate::matrix::Matrix;
use crate::question_file::with_all_properties;
use crate::render::text::hanging;
use crate::terminal::print;

#[derive(Debug, Args)]
pub(super) struct Arguments {
    /// Only this protocol
    protocol: Option<String>,
    /// Print Markdown tables
    #[arg(long)]
    markdown: bool,
}

#[derive(Debug, Args)]
pub(super) struct PropertyArguments {
    #[command(flatten)]
    listing: Arguments,
    /// Print JSON
    #[arg(long, conflicts_with = "markdown")]
    json: bool,
}

#[derive(Debug, Args)]
pub(super) struct VariantArguments {
    #[command(flatten)]
    listing: Arguments,
    /// List the planted bugs, which a name can add as VARIANT+MUTANT
    #[arg(long)]
    mutants: bool,
}

/// The ids of each protocol's properties that a theorem covers. `model/proofs/run` compares them with the theorems.
const PROVED: &[(&str, &[&str])] = &[
    ("fencing", &["S1", "S3", "S3'", "S7", "S11"]),
    ("replication", &["P1a", "P1b", "P1c", "P1d", "P2a", "P3"]),
    ("compaction", &["S1", "S2", "S3", "S3'"]),
];

pub(super) fn properties(arguments: &PropertyArguments, registry: &Registry) -> Result<u8, CliError> {
    if arguments.json {
        let all: Value = selected(&arguments.listing, registry)?.into_iter().flat_map(properties_as_json).collect();
        print(format!("{all:#}\n"))?;
        return Ok(0);
    }
    list(&arguments.listing, registry, ["Property", "Id", "Kind", "Statement"], &|entry| {
        let Some(instance) = with_all_properties(entry) else { return Vec::new() };
        let rows = instance.properties().into_iter().map(|property| {
            let condition = if property.assumption.is_empty() {
                String::new()
            } else {
                format!(" (condition: {})", property.assumption)
            };
            let is_proved = PROVED.iter().any(|(name, ids)| *name == entry.name && ids.contains(&property.id));
            let mark = if is_proved { " [theorem: docs/protocols/proofs.md]" } else { "" };
            [
                instance.property_name(property.id).to_owned(),
                property.id.to_owned(),
                property.kind.name().to_owned(),
                format!("{}{condition}{mark}", property.statement),
            ]
        });
        rows.collect()
    })
}

fn properties_as_json(entry: &Entry) -> Vec<Value> {
    let Some(instance) = with_all_properties(entry) else { return Vec::new() };
    let objects = instance.properties().into_iter().map(|property| {
        json!({
            "protocol": entry.name,
            "name": instance.property_name(property.id),
            "id": property.id,
            "kind": property.kind,
            "statement": property.statement,
            "condition": Some(property.assumption).filter(|condition| !condition.is_empty()),
        })
    });
    objects.collect()
}

pub(super) fn rules(arguments: &Arguments, registry: &Registry) -> Result<u8, CliError> {
    list(arguments, registry, ["Rule", "Value", "Meaning"], &|entry| {
        let design = |name: &'static str| {
            let question = Question { base: format!("{}/{name}/{GENERAL}", entry.name), ..Question::default() };
            Some((name, registry.configure(&question).ok()?))
        };
        let designs: Vec<_> = ["latest", "fixed"].into_iter().filter_map(design).collect();
        let mut rows = Vec::new();
        for rule in entry.shipped.map_or_default(|shipped| (shipped.rules)()) {
            if !rule.subject.is_empty() {
                rows.push([rule.name.clone(), String::new(), rule.subject]);
            }
            for (value, sentence) in rule.values {
                let users = designs
                    .iter()
                    .filter(|(_, config)| config.rules.iter().any(|key| key.name == rule.name && key.value == value));
                let marks: Vec<_> = users.map(|(name, _)| *name).collect();
                let marks = if marks.is_empty() { String::new() } else { format!(" [{}]", marks.join(", ")) };
                rows.push([rule.name.clone(), text(&value), sentence + &marks]);
            }
        }
        rows
    })
}

pub(super) fn variants(arguments: &VariantArguments, registry: &Registry) -> Result<u8, CliError> {
    list(&arguments.listing, registry, ["Name", "Kafka", "Summary"], &|entry| match entry.shipped {
        Some(shipped) if arguments.mutants => (shipped.mutants)()
            .into_iter()
            .map(|(name, summary)| [name, String::new(), summary.replace('\n', " ")])
            .collect(),
        Some(shipped) => {
            let releases = |kafka: &[&str]| match kafka {
                [first, .., last] => format!("{first} to {last}"),
                _ => kafka.concat(),
            };
            (shipped.variants)()
                .iter()
                .map(|variant| {
                    let limits =
                        (variant.name == shipped.fixed).then(|| limits_of(variant.name, &variant.rules, entry));
                    let summary = variant.summary.to_owned() + &limits.unwrap_or_default();
                    [variant.name.to_owned(), releases(variant.kafka), summary]
                })
                .collect()
        }
        None => {
            let names = entry.instances.iter().map(|instance| instance.question().parts());
            let names: BTreeSet<_> =
                names.filter_map(|name| if arguments.mutants { name.mutant } else { Some(name.variant) }).collect();
            names.into_iter().map(|name| [name.to_owned(), String::new(), String::new()]).collect()
        }
    })
}

/// Says what the fixed variant still violates in the matrix, and which of its rules have a withdrawn patch.
fn limits_of(variant: &str, values: &serde_json::Value, entry: &Entry) -> String {
    let mut rows = Matrix::embedded(entry.model()).rows;
    rows.retain(|row| row.configuration.starts_with(&format!("{}/{variant}/", entry.name)));
    let instance = with_all_properties(entry).expect("a shipped model has configurations");
    let ids = instance.properties().into_iter().map(|property| property.id);
    let violated = ids.filter(|id| rows.iter().any(|row| row.fails.contains_key(*id)));
    let names: Vec<_> = violated.map(|id| instance.property_name(id)).collect();
    let mut summary = String::new();
    if !names.is_empty() {
        let (failing, names) = (rows.iter().filter(|row| !row.fails.is_empty()).count(), names.join(", "));
        let _ = write!(summary, " {failing} of its {} recorded configurations still fail: {names}.", rows.len());
    }
    let rules = Bug::findings().filter(|one| one.patch_withdrawn.is_some()).filter_map(|one| one.rule);
    let own: BTreeSet<_> = rules.filter(|(key, value)| text(&values[key]) == *value).map(|(key, _)| key).collect();
    if !own.is_empty() {
        let _ = write!(summary, " The patches for these rules are withdrawn: {}.", Vec::from_iter(own).join(", "));
    }
    summary
}

/// Wraps a row for a terminal, which would break its words. A pipe gets one line per row.
pub(super) fn row(start: &str, text: &str) -> String {
    if std::io::stdout().is_terminal() { hanging(start, text) } else { format!("{start}{text}\n") }
}

/// The protocol that the arguments name, or else all.
fn selected<'a>(arguments: &Arguments, registry: &'a Registry) -> Result<Vec<&'a Entry>, CliError> {
    let Some(name) = &arguments.protocol else { return Ok(registry.protocols.iter().collect()) };
    let entry = registry.protocols.iter().find(|entry| name.eq_ignore_ascii_case(entry.name));
    let names = registry.protocols.iter().map(|entry| entry.name.to_owned());
    Ok(vec![entry.ok_or_else(|| UnknownName::new("protocol", name, names))?])
}

/// A row starts with a name, and ends with a text.
fn list<const N: usize>(
    arguments: &Arguments,
    registry: &Registry,
    headings: [&str; N],
    rows: &dyn Fn(&Entry) -> Vec<[String; N]>,
) -> Result<u8, CliError> {
    let mut sections = Vec::new();
    for entry in selected(arguments, registry)? {
        let rows = rows(entry);
        let width = |column: usize| rows.iter().map(|row| row[column].len()).max().unwrap_or(0);
        let mut out = if arguments.markdown {
            format!("### {}\n\n| {} |\n| {} |\n", entry.name, headings.join(" | "), ["---"; N].join(" | "))
        } else {
            format!("{}\n", entry.name)
        };
        for cells in &rows {
            if arguments.markdown {
                let _ = writeln!(out, "| `{}` | {} |", cells[0], cells[1..].join(" | "));
            } else {
                let padded: Vec<_> = (0..N - 1).map(|column| format!("{:1$}", cells[column], width(column))).collect();
                out += &row(&format!("  {}  ", padded.join("  ")), &cells[N - 1]);
            }
        }
        sections.push(out);
    }
    print(sections.join("\n"))?;
    Ok(0)
}
