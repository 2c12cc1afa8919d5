//! The flags that change a configuration, shared by `check`, `show`, `explore` and `simulate`.

use std::path::PathBuf;

use clap::{Arg, Args};

use super::config_file::{ConfigFile, files_in};
use super::{CliError, warn};
use crate::check::own::{Expected, OwnCheck};
use crate::engine::protocol::Walks;
use crate::registry::Registry;
use crate::registry::custom::{Question, key_and_value};

#[derive(Debug, Default, Args)]
pub(super) struct Overrides {
    /// Change a bound; `check CONFIG --print-config` lists the keys
    #[arg(long, value_name = "KEY=VALUE", value_parser = key_and_value)]
    set: Vec<(String, String)>,
    /// Change one of the variant's rules
    #[arg(long, value_name = "KEY=VALUE", value_parser = key_and_value)]
    rule: Vec<(String, String)>,
    /// Check every property in every state, even after an event that it excludes, such as an unclean election
    #[arg(long)]
    unconditional: bool,
    /// Read the configuration from a YAML file, or from each one in a folder; --set and --rule override it
    #[arg(long = "config", value_name = "FILE")]
    pub(super) files: Vec<PathBuf>,
}

/// Lets `--config FILE` stand in for a required name, which is then empty.
pub(super) fn optional_with_file(name: Arg) -> Arg {
    name.required(false).required_unless_present("files").default_value("").hide_default_value(true)
}

impl Overrides {
    pub(super) fn change_keys(&self) -> bool {
        !self.set.is_empty() || !self.rule.is_empty() || self.unconditional
    }

    pub(super) fn is_empty(&self) -> bool {
        !self.change_keys() && self.files.is_empty()
    }

    /// Applies the flags to the named configurations and to those in the files.
    pub(super) fn checks(
        &self,
        names: &[&str],
        walks: Option<Walks>,
        registry: &Registry,
    ) -> Result<Vec<OwnCheck>, CliError> {
        let customize = |mut question: Question| {
            question.bounds.extend_from_slice(&self.set);
            question.rules.extend_from_slice(&self.rule);
            question.walks = walks.or(question.walks);
            question.unconditional |= self.unconditional;
            registry.customize(&question)
        };
        let mut checks = Vec::new();
        for name in names {
            checks.push(OwnCheck {
                custom: customize(Question::parse(name)?)?,
                expected: Expected::default(),
                file: None,
            });
        }
        for path in self.files.iter().map(|path| files_in(path)).collect::<Result<Vec<_>, _>>()?.iter().flatten() {
            let file = ConfigFile::read(path)?;
            let custom = file.question().and_then(customize).map_err(|error| CliError::in_file(path, error))?;
            let expected = file.expected(&custom, registry).map_err(|error| CliError::in_file(path, error))?;
            for warning in file.warnings(&custom) {
                warn(&format!("{}: {warning}", path.display()));
            }
            checks.push(OwnCheck { custom, expected, file: Some(path.clone()) });
        }
        Ok(checks)
    }

    /// The full name of the one configuration that `given` and the flags describe. Without flags it is `given`.
    pub(super) fn name(&self, given: &str, registry: &Registry) -> Result<String, CliError> {
        if self.is_empty() {
            let custom = Question::parse(given).and_then(|question| registry.customize(&question));
            custom.ok().and_then(|custom| custom.assumptions).inspect(|assumptions| warn(assumptions));
            return Ok(given.to_owned());
        }
        let names = Some(given).filter(|name| !name.is_empty());
        match self.checks(names.as_slice(), None, registry)?.as_slice() {
            [check] => {
                check.custom.assumptions.as_deref().inspect(|assumptions| warn(assumptions));
                Ok(check.custom.subject.name().to_owned())
            }
            _ => Err(CliError::Usage("give exactly one configuration: a name, or --config FILE")),
        }
    }
}
