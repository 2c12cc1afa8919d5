//! The flags that change a configuration, shared by `check`, `hunt`, `show`, `explore` and `simulate`.

use std::cell::OnceCell;
use std::path::{Path, PathBuf};

use clap::{Arg, Args};
use fencepost_engine::keys::text;
use fencepost_engine::protocol::Walks;
use fencepost_registry::Registry;
use fencepost_registry::config::ComparedConfig;
use fencepost_registry::config::{Question, ResolvedConfig, key_and_value};

use super::question_files::{self, files_of, is_question_file};
use super::wording;
use crate::check::idle_bounds::{blocked_faults, without_effect};
use crate::error::CliError;
use crate::question::{Expected, FailOn, Request};
use crate::question_file::ConfigFile;
use crate::render::scenario::quoted;
use crate::route::{question_named, with_meant_keys};
use crate::story::{Story, Timing};
use crate::terminal::warn;

pub(super) const NEEDS_STORY: &str = "--timing needs a story, which is a question file with `steps`";

#[derive(Debug, Default, Args)]
pub(crate) struct Overrides {
    /// Change a bound; `check CONFIG --print-config` lists the keys
    #[arg(long, value_name = "KEY=VALUE", value_parser = key_and_value)]
    pub(crate) set: Vec<(String, String)>,
    /// Change one of the variant's rules, or a fix, as in KIP-279=undone
    #[arg(long, value_name = "KEY=VALUE", value_parser = key_and_value)]
    pub(super) rule: Vec<(String, String)>,
    /// Check every property in every state, even after an event that it excludes, such as an unclean election
    #[arg(long)]
    unconditional: bool,
    /// Replace a story's `timing`
    #[arg(long, value_enum)]
    pub(super) timing: Option<Timing>,
    /// Read the configuration from a YAML file, or from each one in a folder; --set and --rule override it
    #[arg(long = "config", value_name = "FILE")]
    pub(crate) files: Vec<PathBuf>,
    /// The name and the title of the one configuration in `files`. A pipe can be read only once.
    #[arg(skip)]
    resolved: OnceCell<(String, Option<String>)>,
}

/// Lets `--config FILE` stand in for a required name, which is then empty.
pub(crate) fn optional_with_file(name: Arg) -> Arg {
    name.required(false).required_unless_present("files").default_value("").hide_default_value(true)
}

impl Overrides {
    pub(crate) fn change_keys(&self) -> bool {
        !self.set.is_empty() || !self.rule.is_empty() || self.unconditional || self.timing.is_some()
    }

    pub(crate) fn is_empty(&self) -> bool {
        !self.change_keys() && self.files.is_empty()
    }

    pub(crate) fn applied_to(&self, mut question: Question, walks: Option<Walks>) -> Question {
        question.bounds.extend_from_slice(&self.set);
        question.rules.extend_from_slice(&self.rule);
        question.walks = walks.or(question.walks);
        question.unconditional |= self.unconditional;
        question
    }

    /// False if the configuration with this name is the same with the flags.
    pub(crate) fn change(&self, name: &str, walks: Option<Walks>, registry: &Registry) -> bool {
        let full_name = |question: &Question| Some(registry.configure(question).ok()?.instance.name().to_owned());
        Question::parse(name).ok().is_none_or(|own| full_name(&own) != full_name(&self.applied_to(own.clone(), walks)))
    }

    /// Applies the flags to the named configurations and to those in the files.
    pub(crate) fn checks(
        &self,
        names: &[&str],
        walks: Option<Walks>,
        registry: &Registry,
    ) -> Result<Vec<Request>, CliError> {
        let mut checks = Vec::new();
        for name in names {
            let given = self.applied_to(question_named(name, registry)?, walks);
            let config = registry.configure(&given).map_err(|error| with_meant_keys(error, &given, registry))?;
            warn_of_conflicts(&[Question::parse(name)?.bounds, self.set.clone()].concat(), &config.compared());
            warn_of_idle_rules(&self.rule, &question_named(name, registry)?, registry);
            let is_renamed = name.split(':').next() != Some(&config.question().base);
            let mut request = Request {
                asked: is_renamed.then(|| asked(name, &config, registry)),
                design: wording::with_changes(name, self.changes()),
                note: wording::meaning_of(name, registry),
                ..Request::new(given, config, Expected::default(), registry)
            };
            // The name of a bug asks whether the design still has that bug.
            if !name.split(':').next().unwrap_or(name).contains('/') {
                request.policy.fail_on = Some(FailOn::Any);
            }
            checks.push(request);
        }
        for path in &files_of(&self.files)? {
            let file = question_files::read(path)?;
            let check = self.applied_to_file(&file, path, walks, registry)?;
            for warning in file.warnings(&check.config, registry) {
                warn(&format!("{}: {warning}", path.display()));
            }
            warn_of_conflicts(&self.set, &check.config.compared());
            checks.push(check);
        }
        for check in &mut checks {
            if self.timing.is_some() && check.story.is_none() {
                return Err(CliError::Usage(NEEDS_STORY));
            }
            let idle = without_effect(&check.config, &|key| check.changes(key));
            check.config.warnings.extend(idle);
        }
        Ok(checks)
    }

    pub(crate) fn applied_to_file(
        &self,
        file: &ConfigFile,
        path: &Path,
        walks: Option<Walks>,
        registry: &Registry,
    ) -> Result<Request, CliError> {
        let in_file = |error| CliError::in_file(path, error);
        let given = self.applied_to(file.question(registry).map_err(in_file)?, walks);
        let built = file.build(given.clone(), self.timing, registry);
        let (story, config) = built.map_err(|error| in_file(with_meant_keys(error, &given, registry)))?;
        let expected = file.expected(&config, registry).map_err(in_file)?;
        let asked = story.is_none().then(|| asked(&file.configuration, &config, registry));
        // Another command cannot read a pipe again, and takes no --walks.
        let can_repeat = story.is_some() || path.is_file() && walks.is_none();
        Ok(Request {
            file: Some(path.to_owned()),
            title: file.title(),
            asked,
            design: wording::design(&given, &config, &self.set, registry),
            note: wording::meaning_of(&file.configuration, registry),
            story,
            arguments: if can_repeat { self.after(&path.display().to_string()) } else { String::new() },
            ..Request::new(given, config, expected, registry)
        })
    }

    fn changes(&self) -> impl Iterator<Item = String> {
        let keys = self.rule.iter().chain(&self.set).map(wording::change);
        keys.chain(self.unconditional.then(|| "--unconditional".to_owned()))
    }

    /// The flags that change a configuration, as the arguments of a child process.
    pub(crate) fn flags(&self) -> Vec<String> {
        let mut flags = Vec::new();
        for (flag, pairs) in [("--set", &self.set), ("--rule", &self.rule)] {
            flags.extend(pairs.iter().map(|(key, value)| format!("{flag}={key}={value}")));
        }
        flags.extend(self.unconditional.then(|| "--unconditional".to_owned()));
        flags
    }

    /// An argument with these flags, as another command takes them.
    pub(crate) fn after(&self, argument: &str) -> String {
        let mut words = vec![quoted(argument)];
        for (flag, pairs) in [("--set", &self.set), ("--rule", &self.rule)] {
            words.extend(pairs.iter().map(|(key, value)| format!("{flag} {}", quoted(&format!("{key}={value}")))));
        }
        words.extend(self.unconditional.then(|| "--unconditional".to_owned()));
        words.extend(self.timing.map(|timing| format!("--timing {timing}")));
        words.join(" ")
    }

    /// Treats a question file in place of a name like the value of `--config`.
    pub(crate) fn take_file(&mut self, name: &mut String) {
        if is_question_file(name) {
            self.files.push(std::mem::take(name).into());
        }
    }

    /// The story in the one question file, if it has one.
    pub(crate) fn story(&self, given: &str, registry: &Registry) -> Result<Option<(Request, Story)>, CliError> {
        if self.files.is_empty() || !given.is_empty() {
            return Ok(None);
        }
        let mut check = self.only(given, registry)?;
        self.resolved.get_or_init(|| (check.config.instance.name().to_owned(), check.title.clone()));
        Ok(check.story.take().map(|story| (check, story)))
    }

    /// The title of the question file that [`Self::story`] has read.
    pub(crate) fn title(&self) -> Option<String> {
        self.resolved.get()?.1.clone()
    }

    /// The one configuration that `given` and the flags describe, after its warnings.
    fn only(&self, given: &str, registry: &Registry) -> Result<Request, CliError> {
        let names = Some(given).filter(|name| !name.is_empty());
        let Ok([check]) = <[_; 1]>::try_from(self.checks(names.as_slice(), None, registry)?) else {
            return Err(CliError::Usage("give exactly one configuration: a name, or --config FILE"));
        };
        let blocked = blocked_faults(&check.config, &|key| check.changes(key));
        check.config.warnings.iter().chain(&blocked).chain(&check.config.assumptions).for_each(|one| warn(one));
        Ok(check)
    }

    /// The full name of the one configuration that `given` and the flags describe. Without flags it is `given`.
    pub(crate) fn name(&self, given: &str, registry: &Registry) -> Result<String, CliError> {
        if self.is_empty() && !given.contains(':') {
            let config = Question::parse(given).and_then(|question| registry.configure(&question));
            config.ok().and_then(|config| config.assumptions).inspect(|assumptions| warn(assumptions));
            return Ok(given.to_owned());
        }
        if let Some((name, _)) = self.resolved.get() {
            return Ok(name.clone());
        }
        match self.only(given, registry)? {
            Request { story: None, config, .. } => Ok(config.instance.name().to_owned()),
            _ => Err(CliError::Usage("this command cannot follow the `steps` of a story; use check, show or explore")),
        }
    }
}

/// Warns about each bound that a later one replaces with another value.
pub(crate) fn warn_of_conflicts(bounds: &[(String, String)], config: &ComparedConfig) {
    for key in &config.bounds {
        let mut given = bounds.iter().filter(|(name, _)| key.is_named(name));
        let Some((last, wins)) = given.next_back() else { continue };
        for (name, value) in given.filter(|(name, value)| key.translated(name, value) != key.translated(last, wins)) {
            warn(&format!("{last}={wins} overrides {name}={value}"));
        }
    }
}

/// Warns of each rule that `question` already has with that value. The registry does the same for the name of a fix.
pub(crate) fn warn_of_idle_rules(rules: &[(String, String)], question: &Question, registry: &Registry) {
    let Ok(own) = registry.configure(question) else { return };
    let is_own =
        |(name, value): &&(String, String)| own.rules.iter().any(|key| key.name == *name && text(&key.value) == *value);
    // After another rule, this one can restore the value.
    for (name, value) in rules.iter().take_while(is_own) {
        warn(&format!("{name}={value} has no effect, because the design already has that value"));
    }
}

/// The configuration under the name that the user typed, and the keys in which the question differs from it.
fn asked(name: &str, config: &ResolvedConfig, registry: &Registry) -> String {
    let typed = name.split(':').next().unwrap_or(name);
    let base = question_named(typed, registry).unwrap_or_default().base;
    let start = registry.configure(&Question { base: base.clone(), ..Question::default() }).ok();
    let bounds = config
        .bounds
        .iter()
        .filter(|key| start.as_ref().is_none_or(|start| start.bound(&key.name).as_ref() != Some(&key.value)));
    let changes = bounds.map(|key| (key.name.clone(), text(&key.value))).chain(config.changed_rules.clone());
    let changes: Vec<_> = changes.map(|(key, value)| format!("{key}={value}")).collect();
    let name = if typed == base { base } else { format!("{typed} ({base})") };
    if changes.is_empty() { name } else { format!("{name} with {}", changes.join(" ")) }
}
