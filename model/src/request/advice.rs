//! Leads from a wrong word or file to the command that takes it.

use std::path::Path;

use clap::error::{ContextKind, ErrorKind};
use fencepost_bugs::Bug;
use fencepost_bugs::KafkaRelease;
use fencepost_bugs::PendingChange;
use fencepost_engine::harness::LATEST_STARTER;
use fencepost_engine::program;
use fencepost_fixtures::corpus;
use fencepost_fixtures::yaml;
use fencepost_registry::names::Name;
use fencepost_registry::{GENERAL, Registry, UnknownName, variant_of_release};
use indexmap::{IndexMap, IndexSet};
use serde::de::IgnoredAny;

use super::overrides::Overrides;
use super::question_files;
use super::selection::stored;
use crate::check::CheckError;
use crate::error::CliError;
use crate::question_file::property_advice;
use crate::render::scenario::quoted;
use crate::render::trace::{StoredError, source_of};
use crate::route::question_named;
use crate::story::stories_of;

const OF_THE_REPLAYER: [&str; 6] = ["test", "replay", "serve", "verify-log", "smoke", "fuzz"];

/// For a command that this program lacks.
pub(crate) fn for_command(error: &clap::Error, registry: &Registry) -> Option<String> {
    let word = error.get(ContextKind::InvalidSubcommand).filter(|_| error.kind() == ErrorKind::InvalidSubcommand)?;
    let (word, program) = (word.to_string(), program());
    let is_name = word.contains(['/', '.']) || !crate::route::bugs_named(&word, registry).is_empty();
    match word.as_str() {
        _ if OF_THE_REPLAYER.contains(&word.as_str()) => {
            Some(format!("`{word}` is a command of fencepost-conformance"))
        }
        "list" => Some(format!(
            "`{program} check --list` lists the configurations, and `fencepost-conformance list` the traces"
        )),
        _ if is_name => Some(format!("a command must come first, as in `{program} check {}`", quoted(&word))),
        _ => None,
    }
}

/// For a file that is no question, but has the keys of another kind of file.
pub(crate) fn for_file(path: &Path, text: &str) -> Option<String> {
    if let Some(line) = text.lines().position(|line| line.starts_with("<<<<<<< ")) {
        return Some(format!("line {} has a conflict marker of Git. Resolve the conflict first", line + 1));
    }
    let first = text.split("\n---").next().unwrap_or_default();
    let keys = yaml::from_str::<IndexMap<String, IgnoredAny>>(first).unwrap_or_default();
    let (has, file, program) = (|key: &str| keys.contains_key(key), quoted(&path.display().to_string()), program());
    Some(match () {
        () if has("configuration") => return None,
        () if has("schema") && has("steps") => {
            format!(
                "this is a trace, not a question. Use `fencepost-conformance replay {file}`, or `{program} show {file}`"
            )
        }
        () if has("id") && has("steps") => {
            "this is a group scenario, not a question. `fencepost-conformance serve` plays it".into()
        }
        () if has("services") || has("apiVersion") || keys.is_empty() && first.lines().any(is_setting) => {
            format!("this is not a question file. If it has Kafka's settings, use `{program} findings --config {file}`")
        }
        () => return None,
    })
}

/// True for a line of a properties file, such as `min.insync.replicas=2`.
fn is_setting(line: &str) -> bool {
    let Some((key, _)) = line.split_once('=') else { return false };
    let key = key.trim();
    !key.is_empty() && key.chars().all(|character| character.is_ascii_alphanumeric() || "._-".contains(character))
}

/// The message of an error. An unknown name that means something else is explained instead.
pub(crate) fn message(error: &CliError, registry: &Registry) -> String {
    let meaning = match error {
        CliError::Unknown(UnknownName { what, name, .. })
        | CliError::Check(CheckError::Unknown(UnknownName { what, name, .. }))
            if what.starts_with("configuration") || *what == "counterexample" =>
        {
            meaning(name, registry)
        }
        CliError::Stored(StoredError::Configuration { path, source }) if source.what == "configuration" => {
            meaning(&source.name, registry).map(|advice| format!("{}: {advice}", path.display()))
        }
        _ => None,
    };
    meaning.unwrap_or_else(|| error.to_string())
}

/// Leads from the ticket or the pull request of an unreleased change to its review.
pub(crate) fn pending(word: &str, change: &PendingChange) -> String {
    let (program, model, pull_request) = (program(), &change.protocol, change.pull_request);
    format!(
        "`{word}` is a change that Kafka has not released. Review it with `{program} hunt {model}/latest --rule PR-{pull_request}=applied`"
    )
}

/// What a word is, if it is no configuration.
pub(crate) fn meaning(word: &str, registry: &Registry) -> Option<String> {
    let (program, has_kafka) = (program(), registry.protocols.iter().any(|entry| entry.shipped.is_some()));
    if has_kafka && KafkaRelease::named(word).is_some() {
        let models = registry.protocols.iter().filter(|entry| variant_of_release(entry.model(), word).is_some());
        let model = models.map(|entry| entry.name).max_by_key(|name| *name == "replication")?;
        return Some(format!(
            "`{word}` is a release. Name a model too, as in `{model}/{word}`, or use `{program} findings --release {word}`"
        ));
    }
    if has_kafka && let Some(change) = PendingChange::named(word) {
        return Some(pending(word, change));
    }
    if has_kafka && matches!(word.split('/').next(), Some("stories" | "story")) {
        let stories: IndexSet<_> = Bug::past().flat_map(stories_of).collect();
        let list: String =
            stories.iter().map(|(name, title)| format!("\n  {name:30}  {title}")).collect::<Vec<_>>().concat();
        return Some(format!(
            "`{word}` is not the name of a story. These are built in, and each also with `-fixed` at its end:{list}"
        ));
    }
    if let Ok(general) = registry.least_bounds(word).and_then(|name| registry.resolve(&name)) {
        let bounds = if general.question().parts().bounds == GENERAL { LATEST_STARTER } else { "BOUNDS" };
        return Some(format!(
            "`{word}` is only a design. Add its bounds, as in `{word}/{bounds}`, or use `{program} hunt {word}`"
        ));
    }
    if Path::new(word).is_file() {
        let of_kind = for_file(Path::new(word), &question_files::contents(Path::new(word)).ok()?);
        return Some(format!(
            "{word}: {}",
            of_kind.unwrap_or_else(|| "a question file needs --config, unless it ends in .yaml".into())
        ));
    }
    if corpus::find(word).is_some() {
        return Some(format!(
            "`{word}` is a trace. Use `fencepost-conformance replay {word}`, or `{program} show {word}`"
        ));
    }
    let with = |kind: &str, has: &dyn Fn(Name<'_>) -> bool| {
        let example = registry.instances().find(|instance| has(instance.question().parts()))?.name();
        Some(format!("`{word}` is only {kind}. Give a configuration's full name, such as {example}"))
    };
    let of_property = || {
        let protocol = registry
            .protocols
            .iter()
            .find(|entry| entry.instances.iter().take(1).any(|one| one.find_property(word).is_ok()))?;
        Some(format!(
            "`{word}` is a property of {}. Name a configuration or a KIP, and give it to `show` as --violates {word}",
            protocol.name
        ))
    };
    with("a mutant", &|name| name.mutant == Some(word))
        .or_else(|| with("a variant", &|name| name.variant == word && name.mutant.is_none()))
        .or_else(|| with("the name of some bounds", &|name| name.bounds == word && name.mutant.is_none()))
        .or_else(of_property)
}

/// Adds the command that lists the properties of the model, if the error is about an unknown one.
pub(crate) fn with_properties(error: CliError, name: &str, overrides: &Overrides, registry: &Registry) -> CliError {
    if !matches!(&error, CliError::Unknown(unknown) if unknown.what == "property") {
        return error;
    }
    let of_file = overrides.files.first().and_then(|file| Some(question_files::read(file).ok()?.configuration));
    let trace = stored(name, None, &Overrides::default(), registry).ok().flatten();
    let of_trace = trace.and_then(|trace| Some(source_of(Path::new(name), trace.header()).ok()?.configuration));
    let question = question_named(&of_file.or(of_trace).unwrap_or_else(|| name.to_owned()), registry);
    let base = question.unwrap_or_default().base;
    let protocol = registry.protocols.iter().map(|entry| entry.name).find(|own| base.split('/').next() == Some(own));
    CliError::Invalid(format!("{error}\n{}", property_advice(protocol.unwrap_or("PROTOCOL"))))
}
