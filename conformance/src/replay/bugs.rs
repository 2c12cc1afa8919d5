//! The traces that the name of a bug selects, and the design that `--variant` selects for a trace.
//!
//! `.ci/checks/route.py --bless` writes the files in `conformance/bugs`, because this crate cannot read the models.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::LazyLock;

use fencepost_fixtures::Protocol;
use fencepost_fixtures::open::{Fixture, OPEN_SCHEMA_VERSION, corpus};
use fencepost_fixtures::reader::Reader;
use fencepost_fixtures::trace::{Header, Origin, Trace};
use fencepost_fixtures::variants::bug_names::{cites, is_id, resolve, traces_citing};
use fencepost_fixtures::variants::history::{Bug, history};
use fencepost_fixtures::variants::{self, KafkaRelease};
use serde::Deserialize;

use super::fingerprint::oracle;
use super::recording::record;
use crate::protocols::adapter::base_name;
use crate::protocols::with_trace;

/// The counterexamples of the bugs that have no generated trace. Only a bug's name selects them.
const EXPORTED: &str = include_str!("../../bugs/exported.yaml");

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Entry {
    /// A finding's other names.
    aliases: Vec<String>,
    /// The ids of its built-in traces.
    traces: Vec<String>,
    /// The id of its trace in [`EXPORTED`].
    exported: Option<String>,
}

static INDEX: LazyLock<BTreeMap<String, Entry>> =
    LazyLock::new(|| serde_json::from_str(include_str!("../../bugs/index.json")).expect("the index is valid"));

fn bugs_named(name: &str) -> Vec<&'static str> {
    let findings = INDEX.iter().filter(|(own, _)| !is_id(own));
    resolve(name, findings.map(|(own, entry)| (own.as_str(), entry.aliases.iter().map(String::as_str).collect())))
}

/// True for a finding, a KIP or a Jira id. An existing path takes precedence.
pub(crate) fn names_bugs(argument: &str) -> bool {
    !Path::new(argument).exists() && (is_id(argument) || !bugs_named(argument).is_empty())
}

/// The counterexamples of the named bugs, with their twins. For an id without any, the traces that cite it.
pub(crate) fn traces_of(name: &str) -> Vec<Fixture> {
    let bugs = bugs_named(name);
    let entries = || bugs.iter().filter_map(|bug| INDEX.get(*bug));
    let exported: Vec<_> =
        entries().filter_map(|entry| entry.exported.as_deref()).flat_map(|id| with_twin(id, name)).collect();
    let mut ids: BTreeSet<_> = entries().flat_map(|entry| &entry.traces).map(String::as_str).collect();
    if ids.is_empty() && exported.is_empty() {
        ids.extend(bugs.iter().copied().chain([name]).flat_map(traces_citing));
    }
    // A KIP in a trace's id is its variant, and not its bug.
    let is_named_after = |id: &str| bugs.iter().any(|bug| bug.starts_with("KAFKA-") && cites(id, bug));
    let built_in = corpus::read_where(OPEN_SCHEMA_VERSION, |id| ids.contains(id) || is_named_after(id));
    built_in.map(|fixture| fixture.expect("the built-in traces are valid")).chain(exported).collect()
}

fn exported(id: &str, source: &str) -> Option<Fixture> {
    let text = EXPORTED.split("---\n").find(|text| text.contains(&format!("\nid: {id}\n")))?;
    Reader::new().stream(source, text.as_bytes()).next_up_to(OPEN_SCHEMA_VERSION)?.ok()
}

/// An exported counterexample, and the same inputs with the responses of the fixed variant if those differ.
fn with_twin(id: &str, source: &str) -> Vec<Fixture> {
    let own = exported(id, source).expect("the index names a valid trace");
    let header = own.document.header();
    let fixed = oracle(header.protocol).filter(|fixed| header.holds_for.iter().all(|variant| variant != fixed));
    let twin = fixed.and_then(|fixed| record(&own.document, fixed)).map(|recorded| {
        let header = Header {
            id: format!("{id}-twin").parse().expect("a suffix keeps an id valid"),
            title: format!("With the fix for {source}"),
            origin: Origin::Twin { of: header.id.clone(), configuration: recorded.header().variant.clone() },
            ..recorded.header().clone()
        };
        let document = with_trace!(recorded, |trace, _, wrap| wrap(Trace { header, ..trace }));
        Fixture { document, source: source.to_owned(), line: 1 }
    });
    [own].into_iter().chain(twin).collect()
}

/// Rejects the name of a bug that has no trace, and says what exists instead.
pub(crate) fn require_traces(argument: &str) -> Result<(), String> {
    if !names_bugs(argument) || !traces_of(argument).is_empty() {
        return Ok(());
    }
    let Some(bug) = bugs_named(argument).first().map(|bug| bug.replace(' ', "-")) else {
        return Err(format!("`{argument}` is neither a file nor a known bug, and no trace cites it"));
    };
    let demo = if is_id(&bug) {
        String::new()
    } else {
        format!(", and `conformance/drivers/kafka/finding {bug}` runs it on Kafka")
    };
    Err(format!("no trace shows {bug}. `fencepost-model show {bug}` describes it{demo}"))
}

/// The named bugs, if all `names` are bugs that Kafka has fixed.
fn fixed_bugs(names: &[String]) -> Option<Vec<&'static Bug>> {
    let fixed = |id| history().bugs.iter().find(|bug| bug.id == id && !bug.fixed.is_empty());
    let of_name = |name: &String| bugs_named(name).into_iter().map(fixed).collect::<Option<Vec<&Bug>>>();
    let each = names.iter().map(|name| of_name(name).filter(|bugs| !bugs.is_empty() && names_bugs(name)));
    Some(each.collect::<Option<Vec<_>>>().filter(|each| !each.is_empty())?.concat())
}

/// The patch releases of a line share a variant, so the reference tells them apart only by a mutant or a backport.
fn has_fix_in_reference(bug: &Bug, release: KafkaRelease) -> bool {
    let line_has_it = KafkaRelease::named(&release.minor()).is_some_and(|first| bug.is_fixed_in(first));
    bug.is_fixed_in(release) && (line_has_it || bug.mutant.is_some() || bug.backport.is_some())
}

/// If `variant` is a patch release with the fixes of the named bugs, but its line lacks one, returns what to run instead.
pub(crate) fn stand_in(names: &[String], variant: &str) -> Option<String> {
    let (base, rules) = variant.split_at(base_name(variant).len());
    let own = KafkaRelease::named(base).filter(|_| !is_variant(base))?;
    let other = release_with_fixes(names, Some(variant)).filter(|other| *other != own)?;
    fixed_bugs(names)?.iter().all(|bug| bug.is_fixed_in(own)).then(|| format!("{other}{rules}"))
}

/// If all `names` are bugs that Kafka has fixed, returns a release with their fixes, as close to `variant` as possible.
///
/// A twin has the responses of our fixed variant. A target must not fail it for lacking one of our own rules.
pub(crate) fn release_with_fixes(names: &[String], variant: Option<&str>) -> Option<KafkaRelease> {
    let bugs = fixed_bugs(names)?;
    let has_fixes = |release: &KafkaRelease| bugs.iter().all(|bug| has_fix_in_reference(bug, *release));
    let own = variant.map(base_name).and_then(|name| {
        let mut same = variants::all().filter(|known| known.name == name);
        KafkaRelease::named(same.find_map(|known| known.kafka.last().copied()).unwrap_or(name))
    });
    let lines = variants::all().flat_map(|known| known.kafka).filter_map(|line| KafkaRelease::named(line));
    let closest = own.and_then(|own| Some(own).filter(has_fixes).or_else(|| lines.filter(has_fixes).min()));
    Some(closest.unwrap_or_else(KafkaRelease::latest))
}

/// A warning for a name that selects no counterexample, but only the traces that cite it.
pub(crate) fn only_cited(name: &str) -> Option<String> {
    let has_own =
        |bug: &&str| INDEX.get(*bug).is_some_and(|entry| entry.exported.is_some() || !entry.traces.is_empty());
    (names_bugs(name) && !bugs_named(name).iter().any(has_own))
        .then(|| format!("{name} has no counterexample. These traces only cite it, so a target without it may pass."))
}

/// The protocol's variant that `name` means, followed by the rules that `name` changes.
pub(crate) fn variant_named(protocol: Protocol, name: &str) -> Option<String> {
    let (base, rules) = name.split_at(base_name(name).len());
    let variant = match base.to_ascii_lowercase().as_str() {
        "fixed" => oracle(protocol)?,
        // A variant's name never means a release, even in a protocol that lacks that variant.
        _ if is_variant(base) => variants::find(protocol, base)?.name,
        other => variants::resolve(protocol, other)?.name,
    };
    Some(format!("{variant}{rules}"))
}

fn is_variant(name: &str) -> bool {
    variants::all().any(|known| known.name == name)
}

/// The mutant of the trace, or of the counterexample whose twin it is, if `name` is a release that has that bug.
pub(crate) fn mutant_in_release(header: &Header, name: &str) -> Option<String> {
    let release = KafkaRelease::named(base_name(name)).filter(|_| !is_variant(base_name(name)))?;
    match &header.origin {
        Origin::Counterexample { configuration, .. } => {
            let mut mutants = release.bugs().filter_map(|bug| bug.mutant.as_ref());
            header.mutant.clone().filter(|_| mutants.any(|mutant| configuration.contains(&format!("+{mutant}/"))))
        }
        Origin::Twin { of, .. } => {
            let counterexample = corpus::find(of.as_str()).or_else(|| Some(exported(of.as_str(), name)?.document))?;
            mutant_in_release(counterexample.header(), name)
        }
        _ => None,
    }
}
