//! The flags of `test` and `replay` for a broker's address.

use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::Args;
use fencepost_run::{interruption_flag, limit_shutdown};

use super::target::{TargetArgs, seconds};
use crate::assessment::causes::quoted;
use crate::bootstrap::{Administration, Client, Cluster, Security, VersionCap};
use crate::replay::compatibility::Release;
use crate::runs::output::refuse_text;
use crate::subjects::Subject;

/// The time allowed for shutdown after a signal. It is long because the run must delete its topics and groups.
const SHUTDOWN_SECONDS: u64 = 60;

#[derive(Debug, Args)]
pub(super) struct BootstrapArgs {
    /// Test a running broker through the Kafka protocol (see docs/guide/test-a-broker.md)
    #[arg(long, visible_alias = "bootstrap-server", value_name = "HOST:PORT", value_delimiter = ',')]
    #[arg(conflicts_with = "target")]
    bootstrap: Vec<String>,
    /// Kafka client properties for TLS (PEM) and SASL (PLAIN, SCRAM)
    #[arg(long, value_name = "FILE", requires = "bootstrap", help_heading = "Broker")]
    command_config: Option<PathBuf>,
    /// Time limit for the broker to compact a topic
    #[arg(long, value_name = "SECONDS", default_value = "60", value_parser = seconds, requires = "bootstrap", help_heading = "Broker")]
    clean_timeout: Duration,
    /// The highest version of an API to use, such as `Fetch=11`, or `off` to do without the API (repeatable)
    #[arg(long, value_name = "API=VERSION", value_delimiter = ',', requires = "bootstrap", help_heading = "Broker")]
    max_version: Vec<VersionCap>,
    /// Shell command that makes `$NEW_LEADER` the leader of `$TOPIC` [default: a reassignment and an election]
    #[arg(long, value_name = "COMMAND", requires = "bootstrap", help_heading = "Broker")]
    move_leader: Option<String>,
    /// Shell command that starts a compaction of `$TOPIC` [default: wait for the broker's cleaner]
    #[arg(long, value_name = "COMMAND", requires = "bootstrap", help_heading = "Broker")]
    compact: Option<String>,
}

impl BootstrapArgs {
    pub(super) fn is_set(&self) -> bool {
        !self.bootstrap.is_empty()
    }

    pub(super) fn name_or(&self, target: &TargetArgs) -> &'static str {
        if self.is_set() { "broker" } else { target.name() }
    }

    pub(super) fn command_config(&self) -> Option<&Path> {
        self.command_config.as_deref()
    }

    /// The flags that name the target and its release in a printed command. A command line may have a secret.
    pub(super) fn placeholder(&self, target: &TargetArgs, release: Option<Release>) -> Vec<String> {
        let own = self.is_set().then(|| "--bootstrap ADDRESS".to_owned()).or(target.placeholder());
        let release = release.map(|release| format!("--compatible-with {release}"));
        let properties = self.command_config().map(|it| format!("--command-config {}", quoted(&it.to_string_lossy())));
        let hooks = [("--move-leader", &self.move_leader), ("--compact", &self.compact)];
        let hooks =
            hooks.into_iter().filter(|(_, command)| command.is_some()).map(|(flag, _)| format!("{flag} COMMAND"));
        let caps = self.max_version.iter().map(|cap| format!("--max-version {cap}"));
        release.into_iter().chain(properties).chain(caps).chain(hooks).chain(own).collect()
    }

    /// The subject that the flags name: this broker, or else the `target`.
    pub(super) fn open_or(&self, target: &TargetArgs, has_list: bool) -> Result<Box<dyn Subject>, String> {
        if !self.is_set() {
            return target.open();
        }
        target.refuse_transcript()?;
        Ok(Box::new(self.connect(target, has_list)?))
    }

    /// With `has_list`, an invalid response breaks each trace that gets it, so that an expectation list can name them.
    fn connect(&self, target: &TargetArgs, has_list: bool) -> Result<Cluster, String> {
        let addresses = self.bootstrap.iter().map(|text| address(text)).collect::<Option<Vec<_>>>();
        // The error does not quote the argument, because a URL may contain a password.
        let addresses = addresses.ok_or("--bootstrap expects HOST:PORT, such as localhost:9092")?;
        self.command_config().map_or(Ok(()), |path| refuse_text("--command-config", path))?;
        let security = self.command_config().map(Security::read).transpose()?.unwrap_or_default();
        let client = Client::connect(
            &addresses,
            security,
            &self.max_version,
            target.step_timeout,
            target.start_timeout,
            interruption_flag(),
        )?;
        let client = if has_list { client } else { client.avoiding_invalid_versions() };
        limit_shutdown(SHUTDOWN_SECONDS);
        let (compact, move_leader) = (self.compact.clone(), self.move_leader.clone());
        Ok(Cluster::new(client, Administration { clean_timeout: self.clean_timeout, compact, move_leader }))
    }
}

/// Like Kafka's clients, ignores a listener name such as `PLAINTEXT://`.
fn address(text: &str) -> Option<String> {
    let text = text.split_once("://").map_or(text, |(_, rest)| rest).trim();
    let (host, port) = text.rsplit_once(':')?;
    (!host.is_empty() && !host.contains('@') && port.parse::<u16>().is_ok()).then(|| text.to_owned())
}
