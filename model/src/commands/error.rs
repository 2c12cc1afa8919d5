//! The errors of all commands, and their exit codes.

use std::path::{Path, PathBuf};

use fencepost_fixtures::program::FileError;

use crate::check::CheckError;
use crate::engine::distributed::hosts::HostsError;
use crate::engine::distributed::meet::MeetError;
use crate::engine::distributed::team::TeamError;
use crate::engine::limits::Cut;
use crate::explorer::address::ServeError;
use crate::export::ExportError;
use crate::measure::MeasureError;
use crate::registry::custom::QuestionError;
use crate::registry::{RenderError, UnknownName};
use crate::render::show::StoredError;

/// Why a command ended without a result.
#[derive(Debug, thiserror::Error)]
pub enum CliError {
    /// Of `check`.
    #[error(transparent)]
    Check(#[from] CheckError),
    /// Of a hosts file.
    #[error(transparent)]
    Hosts(#[from] HostsError),
    /// Of `export`.
    #[error(transparent)]
    Export(#[from] ExportError),
    /// A name that nothing has.
    #[error(transparent)]
    Unknown(#[from] UnknownName),
    /// A trace that can't be followed.
    #[error(transparent)]
    Stored(#[from] StoredError),
    /// The explorer can't serve.
    #[error(transparent)]
    Serve(#[from] ServeError),
    /// A path has no trace.
    #[error(transparent)]
    Render(#[from] RenderError),
    /// A property was to be violated, and holds.
    #[error("{property} holds in {configuration}: there is no counterexample")]
    Holds {
        /// The property.
        property: String,
        /// The configuration.
        configuration: String,
    },
    /// A search was cut short.
    #[error("{property} was not decided in {configuration}: {cut}")]
    Undecided {
        /// The property.
        property: String,
        /// The configuration.
        configuration: String,
        /// Why.
        cut: Cut,
    },
    /// Of the table of measurements.
    #[error(transparent)]
    Measure(#[from] MeasureError),
    /// Something was left out that is needed here.
    #[error("{0}")]
    Usage(&'static str),
    /// A file could not be written.
    #[error("{}: {source}", path.display())]
    File {
        /// The file.
        path: PathBuf,
        /// What the system said.
        source: std::io::Error,
    },
    /// Standard output is closed.
    #[error("standard output: {0}")]
    Output(#[from] std::io::Error),
    /// Any other problem with a configuration, a YAML file or a trace, as its message.
    #[error("{0}")]
    Yaml(String),
}

impl From<QuestionError> for CliError {
    fn from(error: QuestionError) -> Self {
        match error {
            QuestionError::Unknown(unknown) => Self::Unknown(unknown),
            QuestionError::Invalid(message) => Self::invalid(message),
        }
    }
}

impl From<FileError> for CliError {
    fn from(FileError { path, source }: FileError) -> Self {
        Self::File { path, source }
    }
}

impl CliError {
    /// Invalid input. This enum cannot gain a variant, so the one that holds a message serves.
    pub(crate) fn invalid(message: String) -> Self {
        Self::Yaml(message)
    }

    /// A file names a configuration that cannot be built.
    pub(crate) fn in_file(file: &Path, error: QuestionError) -> Self {
        match error {
            QuestionError::Unknown(source) => StoredError::Configuration { path: file.to_owned(), source }.into(),
            QuestionError::Invalid(message) => Self::invalid(format!("{}: {message}", file.display())),
        }
    }

    /// The exit code.
    #[must_use]
    pub fn exit_code(&self) -> u8 {
        match self {
            Self::Check(
                CheckError::BlessRefused(_)
                | CheckError::Team(TeamError::Fault(_) | TeamError::Meet(MeetError::Interrupted)),
            )
            | Self::Undecided { .. } => 4,
            Self::Holds { .. } => 1,
            _ => 2,
        }
    }
}
