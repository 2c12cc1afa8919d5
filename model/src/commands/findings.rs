//! `fencepost-model findings`.

use std::fs::File;
use std::io::{self, IsTerminal};
use std::path::{Path, PathBuf};

use clap::Args;
use fencepost_bugs::Bug;
use fencepost_bugs::KafkaRelease;
use fencepost_bugs::PendingChange;
use fencepost_bugs::Status;
use fencepost_bugs::names::is_id;
use fencepost_engine::keys::About;
use fencepost_fixtures::program::{Encoding, decode, printable, read_bytes};
use fencepost_registry::config::{Question, key_and_value};
use fencepost_registry::terms;
use fencepost_registry::{GENERAL, Registry, UnknownName};
use fencepost_run::{Outputs, UNFINISHED, write_interim_report, write_report};

use crate::assessment::{Assessment, Bound, Given, actions, jira, json, lookup, text};
use crate::embedded::Model;
use crate::error::CliError;
use crate::render::unmodelled::mentions;
use crate::request::advice;
use crate::request::limits::CUT_SHORT;
use crate::route::kafka_bugs_named;
use crate::settings::{Setting, Version};
use crate::terminal::{print, warn};
use crate::text_search::{self, GUIDE, Match, NO_MATCH};

/// The output of `kafka-configs.sh --describe --all` has about 5 kB per topic.
const MAX_FILE_MIB: u64 = 256;
/// A key of `--set` that is this similar to a known one gets a warning.
const SIMILAR: f64 = 0.85;

#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  fencepost-model findings --release 3.9.1
  fencepost-model findings --release 3.9.1 --config server.properties --config consumer.properties
  fencepost-model findings --set cleanup.policy=delete --set unclean.leader.election.enable=false
  fencepost-model findings --release 3.7.1 --release latest
  fencepost-model findings 'existed in isrMembers, but not in the topics map'
  fencepost-model findings lost-ack --format report")]
pub(super) struct Arguments {
    /// A bug's name, a ticket's address or title, a release, a setting, or a log line, exception or metric; `-` reads them from standard input
    #[arg(value_name = "WORD")]
    words: Vec<String>,
    /// A Kafka release, such as 3.9.1; give two to see what an upgrade changes [default: that of the files, or latest]
    #[arg(long)]
    release: Vec<String>,
    /// Read settings from a broker's or client's properties, from the output of `kafka-configs.sh --describe`, or
    /// from YAML for Docker Compose, a ConfigMap or Strimzi; repeatable, and `-` is standard input
    #[arg(long, value_name = "FILE")]
    #[expect(clippy::doc_markdown, reason = "the comment is the help")]
    config: Vec<PathBuf>,
    /// A Kafka setting, or a bound of a model; it overrides the files
    #[arg(long, value_name = "KEY=VALUE", value_parser = key_and_value)]
    set: Vec<(String, String)>,
    /// Output format [default: actions on a terminal, otherwise full]
    #[arg(long, value_enum)]
    format: Option<Format>,
    /// Write the report as JSON to this file
    #[arg(long, value_name = "FILE")]
    json: Option<PathBuf>,
    /// Print a Markdown table of all findings
    #[arg(long, conflicts_with_all = ["words", "release", "set", "config", "format", "json"])]
    markdown: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, clap::ValueEnum)]
enum Format {
    /// What to set, and what to avoid
    Actions,
    /// One line per bug, on one screen
    Summary,
    /// Each bug's conditions, settings and workaround
    Full,
    /// One finding as an issue for Kafka's Jira, or a request for a backport
    Report,
}

/// What the words ask for.
struct Query {
    /// `None` stands for all bugs.
    text: Option<String>,
    /// The name of a release.
    release: Option<String>,
}

impl Arguments {
    pub(super) fn run(&self, registry: &Registry) -> Result<u8, CliError> {
        if Bug::findings().all(|finding| registry.finding(finding.name).is_none()) {
            return Err(CliError::Usage("this program has no findings"));
        }
        if self.markdown {
            print(text::markdown())?;
            return Ok(0);
        }
        let in_json = |source| CliError::File { path: self.json.clone().unwrap_or_default(), source };
        if let Some(path) = &self.json {
            Outputs::reading(&self.config).claim_report(path).map_err(in_json)?;
            write_interim_report(path, &json::failure(UNFINISHED, CUT_SHORT)).map_err(in_json)?;
        }
        let save = |text: String| self.json.as_ref().map_or(Ok(()), |path| write_report(path, &text));
        let read = || {
            let query = self.query()?;
            let named = self.releases(query.release.as_ref())?;
            let mut given = self.given(registry)?;
            let releases = given.choose_releases(named).map_err(CliError::Invalid)?;
            given.settings.warnings.extend(releases.iter().filter_map(|release| unseen_patch(*release)));
            Ok::<_, CliError>((releases, given, self.matches(&query, registry)?, query))
        };
        let (releases, given, (matches, mentioned), query) = read().inspect_err(|error| {
            // The error itself is reported, so a second one adds nothing.
            let _ = save(json::failure(&error.to_string(), error.exit_code()));
        })?;
        given.settings.warnings.iter().for_each(|warning| warn(warning));
        let is_wanted =
            |bug: &'static Bug| query.text.is_none() || matches.iter().any(|found| found.bug.name == bug.name);
        let assess = |release: &KafkaRelease| Assessment::new([*release, releases[0]], &given, &is_wanted);
        let assessments: Vec<_> = releases.iter().map(assess).collect();
        let saved = if self.json.is_some() { save(json::report(&assessments, &given)) } else { Ok(()) };
        let usual = if io::stdout().is_terminal() { Format::Actions } else { Format::Full };
        let text = match (self.format.unwrap_or(usual), &matches[..]) {
            (Format::Report, [Match { bug, .. }]) if bug.status == Status::Finding => jira::report(bug),
            (Format::Report, [Match { bug, .. }]) => jira::backport(bug),
            (Format::Report, _) => unreachable!("`matches` has checked that"),
            (_, []) if query.text.is_some() => mentioned,
            (Format::Actions, []) => actions::report(&assessments, &given),
            (format, []) => text::report(&assessments, &given, format == Format::Summary),
            (_, _) => {
                let has_release = !self.release.is_empty() || query.release.is_some();
                let asked = if has_release || !given.is_empty { &assessments[..] } else { &[] };
                let bugs = lookup::report(&matches, asked, self.format == Some(Format::Full));
                [actions::basis(asked, &given), bugs, mentioned].concat()
            }
        };
        // A file's name or a topic's may have control characters.
        print(text.lines().flat_map(|line| [printable(line), "\n".to_owned()]).collect::<String>())?;
        saved.map_err(in_json)?;
        Ok(0)
    }

    fn query(&self) -> Result<Query, CliError> {
        let mut text = self.words.join(" ");
        if text == "-" {
            let input = read(Path::new("-")).and_then(|bytes| decode(&bytes, Encoding::Unicode));
            text = input.map_err(|source| CliError::File { path: "-".into(), source })?;
        }
        if let Some(release) = KafkaRelease::named(&text) {
            return Ok(Query { text: None, release: Some(release.to_string()) });
        }
        let release = text_search::release_in(&text).map(|release| release.to_string());
        let release = release.or_else(|| text_search::version_after_kafka(&text));
        let is_only_a_release = release.is_some() && text_search::BUGS.is_blank(&text);
        if self.words.is_empty() || is_only_a_release {
            return Ok(Query { text: None, release });
        }
        Ok(Query { text: Some(text_search::ticket_at(&text).unwrap_or(text)), release })
    }

    /// The bugs that the words select, and what else mentions them if they are an id that no bug has.
    fn matches(&self, query: &Query, registry: &Registry) -> Result<(Vec<Match>, String), CliError> {
        let (mut matches, mut mentioned) = (Vec::new(), None);
        if let Some(text) = &query.text {
            if Bug::named(text).is_none() && Path::new(text).is_file() {
                return Err(CliError::Invalid(format!(
                    "`{text}` is a file; give Kafka's settings to --config, and a question or a story to `check`"
                )));
            }
            matches = lookup::matches(text);
            if kafka_bugs_named(text).is_empty() {
                mentioned = mentions(text, registry);
            }
            if matches.is_empty() && mentioned.is_none() {
                return Err(CliError::Invalid(no_match(text)));
            }
        }
        let has_report = match matches[..] {
            [Match { bug, .. }] => bug.status == Status::Finding || !bug.backport_request.is_empty(),
            _ => false,
        };
        if self.format == Some(Format::Report) && !has_report {
            return Err(CliError::Usage("--format report needs the name of one finding, such as lost-ack"));
        }
        Ok((matches, mentioned.unwrap_or_default()))
    }

    /// `in_words` is a release that the words name. It counts unless the flag names one.
    fn releases(&self, in_words: Option<&String>) -> Result<Vec<Version>, CliError> {
        let latest = KafkaRelease::latest();
        let named = |name: &String| {
            if let Some(release) = KafkaRelease::of_vendor(name) {
                warn(&format!(
                    "{name} is read as Apache Kafka {release}; its vendor may have later fixes and other defaults"
                ));
            }
            let hint = match KafkaRelease::of_confluent(name) {
                Some(release) => {
                    format!("Confluent Platform {name} has Kafka {}, so use --release {release}", release.minor())
                }
                None => "for Amazon MSK or Confluent Platform, give the version of Apache Kafka".to_owned(),
            };
            let unknown = format!(
                "`{name}` is not a Kafka release that fencepost knows; the latest is {}\n{hint}",
                latest.minor()
            );
            Version::named(name).ok_or(CliError::Invalid(unknown))
        };
        match self.release.len() {
            0 => in_words.into_iter().map(named).collect(),
            1 | 2 => self.release.iter().map(named).collect(),
            _ => Err(CliError::Usage("--release takes one release, or two to compare")),
        }
    }

    fn given(&self, registry: &Registry) -> Result<Given, CliError> {
        let mut given = Given { is_empty: self.config.is_empty() && self.set.is_empty(), ..Given::default() };
        for path in &self.config {
            let bytes = read(path).map_err(|source| CliError::File { path: path.clone(), source })?;
            let name = if path == Path::new("-") { "standard input".to_owned() } else { path.display().to_string() };
            given.settings.read(&name, &bytes).map_err(CliError::Invalid)?;
        }
        if self.release.first().is_some_and(|name| name.trim().to_ascii_lowercase().ends_with("kraft")) {
            given.settings.mode.state_kraft();
        }
        if self.set.is_empty() {
            return Ok(given);
        }
        let general = |protocol| {
            registry.configure(&Question { base: format!("{protocol}/fixed/{GENERAL}"), ..Question::default() })
        };
        let models: Vec<_> = registry.protocols.iter().filter_map(|entry| general(entry.name).ok()).collect();
        let keys: Vec<_> =
            models.iter().flat_map(|model| model.bounds.iter().map(|key| (model.protocol, key))).collect();
        for (name, value) in &self.set {
            set(&mut given, name, value, &keys)?;
        }
        Ok(given)
    }
}

fn no_match(text: &str) -> String {
    if let Some(change) = PendingChange::named(text) {
        return advice::pending(text, change);
    }
    let is_name = !text.is_empty() && !text.contains(char::is_whitespace);
    let reason = if is_id(text) {
        format!("no known bug is {text}")
    } else if is_name {
        UnknownName::new("finding", text, Bug::all().map(|bug| bug.name.to_owned())).to_string()
    } else {
        "no known bug has these words or this symptom".to_owned()
    };
    format!("{reason}\n{NO_MATCH}: {GUIDE}")
}

/// The warning for a patch release that came after the catalogue.
fn unseen_patch(release: KafkaRelease) -> Option<String> {
    let last = release.unseen_after()?;
    Some(format!(
        "fencepost knows Kafka {} only up to {last}, so it cannot tell which of that release's bugs {release} has fixed; \
         `--release {last}` lists them",
        release.minor()
    ))
}

fn read(path: &Path) -> io::Result<Vec<u8>> {
    if path == Path::new("-") {
        read_bytes(io::stdin(), MAX_FILE_MIB)
    } else {
        read_bytes(File::open(path)?, MAX_FILE_MIB)
    }
}

/// Handles one `--set`. `keys` are the bounds of all models, with their protocols.
fn set(given: &mut Given, name: &str, value: &str, keys: &[(&'static str, &About)]) -> Result<(), CliError> {
    if given.settings.mode.set(name, value) {
        return Ok(());
    }
    let invalid = |allowed: &str| Err(CliError::Invalid(format!("{name}={value} is not allowed; allowed: {allowed}")));
    let bounds: Vec<_> = keys.iter().filter(|(_, key)| key.is_named(name)).collect();
    let fits_a_bound = bounds.iter().any(|(_, key)| is_plausible(key, &key.translated(name, value)));
    match Setting::named(&name.to_ascii_lowercase()).map(|setting| (setting, setting.parse(value))) {
        Some((setting, Ok(value))) => given.settings.set(setting, value),
        _ if fits_a_bound => {
            let own = |(protocol, key): &&(&'static str, &About)| Bound {
                protocol,
                key: key.name.clone(),
                value: key.translated(name, value),
            };
            let own: Vec<_> = bounds.iter().map(own).collect();
            given.settings.warnings.extend(idle_switch(name, value, &own));
            given.bounds.extend(own);
        }
        Some((_, Err(allowed))) => return invalid(&allowed),
        None if !bounds.is_empty() => return invalid(&bounds[0].1.allowed()),
        None => {
            let of_models =
                keys.iter().flat_map(|(_, key)| [Some(key.name.as_str()), key.kafka_name.map(|(name, _)| name)]);
            let names = of_models.flatten().map(str::to_owned).chain(Setting::names().map(str::to_owned));
            let unknown = UnknownName::new("setting", name, names);
            let nearest = unknown.nearest.first().map_or("", String::as_str);
            // Kafka's names have dots. Anything else, and the start of a known name, is a typing error.
            if !name.contains('.') || nearest.starts_with(name) {
                return Err(CliError::Invalid(format!(
                    "no finding depends on it, as far as fencepost knows: {unknown}"
                )));
            }
            if strsim::normalized_damerau_levenshtein(name, nearest) >= SIMILAR {
                given.settings.warnings.push(format!("no finding depends on `{name}`; did you mean {nearest}?"));
            }
            given.settings.ignored += 1;
        }
    }
    Ok(())
}

/// A warning if the user has switched one of Kafka's features off, and its findings all stay in the report.
fn idle_switch(name: &str, value: &str, bounds: &[Bound]) -> Option<String> {
    let rules_out = |bound: &Bound| {
        let value_of = |key: &str| (key == bound.key).then(|| bound.value.clone());
        Bug::findings().any(|one| one.protocol == bound.protocol && !terms::meet(one.needs, &value_of))
    };
    let switch = Model::named(bounds.first()?.protocol)?.off_if.first();
    let hint = switch.map_or_default(|switch| format!("; that model's findings are ruled out if {switch}"));
    (name.contains('.') && value.eq_ignore_ascii_case("false") && !bounds.iter().any(rules_out))
        .then(|| format!("{name}={value} rules out no finding of the model {}{hint}", bounds[0].protocol))
}

/// Real settings exceed the models' ranges, so any number will do where a number does.
fn is_plausible(key: &About, value: &str) -> bool {
    let allowed = key.allowed();
    let words = allowed.split([' ', ',']);
    let is_number = |text: &str| text.parse::<u64>().is_ok();
    value.split(',').all(|item| {
        item == "none" && !key.value.is_boolean() && !key.value.is_number()
            || words.clone().any(|word| word.eq_ignore_ascii_case(item) || is_number(word) && is_number(item))
    })
}
