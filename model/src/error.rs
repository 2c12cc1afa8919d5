//! The errors of all commands, and their exit codes.

use std::path::{Path, PathBuf};

use fencepost_distributed::hosts::HostsError;
use fencepost_distributed::meet::MeetError;
use fencepost_distributed::team::TeamError;
use fencepost_engine::assertion::FailedAssertion;
use fencepost_engine::limits::StopReason;
use fencepost_fixtures::program::FileError;
use fencepost_registry::config::QuestionError;
use fencepost_registry::{RenderError, UnknownName};

use crate::check::CheckError;
use crate::explorer::address::ServeError;
use crate::export::ExportError;
use crate::render::trace::StoredError;

/// Why a command ended without a result.
#[derive(Debug, thiserror::Error)]
pub enum CliError {
    /// `check` failed.
    #[error(transparent)]
    Check(#[from] CheckError),
    /// The hosts file is unreadable or invalid.
    #[error(transparent)]
    Hosts(#[from] HostsError),
    /// `export` failed.
    #[error(transparent)]
    Export(#[from] ExportError),
    /// A configuration, property or other name does not exist.
    #[error(transparent)]
    Unknown(#[from] UnknownName),
    /// A stored trace cannot be read, or is not valid in the model.
    #[error(transparent)]
    Stored(#[from] StoredError),
    /// The explorer cannot listen on its address.
    #[error(transparent)]
    Serve(#[from] ServeError),
    /// A path cannot be converted into a trace.
    #[error(transparent)]
    Render(#[from] RenderError),
    /// The user requested a counterexample, but the property holds.
    #[error("{property} holds in {configuration}: there is no counterexample")]
    Holds {
        /// The requested property.
        property: String,
        /// The configuration's name.
        configuration: String,
    },
    /// The search for a counterexample was cut short.
    #[error("{property} was not decided in {configuration}: {cut}")]
    Undecided {
        /// The requested property.
        property: String,
        /// The configuration's name.
        configuration: String,
        /// The limit that stopped the search.
        cut: StopReason,
    },
    /// An assertion of the model fails.
    #[error("{} has no verdict:\n{}", .0.configuration, .0.to_string().trim_end())]
    Assertion(FailedAssertion),
    /// The time limit was reached during the read of a pipe.
    #[error("{}: cut short (time limit) while waiting for its contents", .0.display())]
    StillReading(PathBuf),
    /// An argument is missing, or the arguments cannot be combined.
    #[error("{0}")]
    Usage(&'static str),
    /// A file could not be written.
    #[error("{}: {source}", path.display())]
    File {
        /// The path of the file.
        path: PathBuf,
        /// The underlying I/O error.
        source: std::io::Error,
    },
    /// Writing to standard output failed.
    #[error("standard output: {0}")]
    Output(#[from] std::io::Error),
    /// Any other problem with a configuration, a YAML file or a trace, as its message.
    #[error("{0}")]
    Invalid(String),
}

impl From<QuestionError> for CliError {
    fn from(error: QuestionError) -> Self {
        match error {
            QuestionError::Unknown(unknown) => Self::Unknown(unknown),
            QuestionError::Invalid(message) => Self::Invalid(message),
        }
    }
}

impl From<FileError> for CliError {
    fn from(FileError { path, source }: FileError) -> Self {
        Self::File { path, source }
    }
}

impl CliError {
    /// A file names a configuration that cannot be built.
    pub(crate) fn in_file(file: &Path, error: QuestionError) -> Self {
        match error {
            QuestionError::Unknown(source) => StoredError::Configuration { path: file.to_owned(), source }.into(),
            QuestionError::Invalid(message) => Self::Invalid(format!("{}: {message}", file.display())),
        }
    }

    /// Returns the exit code: 4 if the run was cut short, 1 if a requested violation does not exist, and otherwise 2.
    #[must_use]
    pub fn exit_code(&self) -> u8 {
        match self {
            Self::Check(
                CheckError::BlessRefused(_)
                | CheckError::Team(TeamError::Fault(_) | TeamError::Meet(MeetError::Interrupted)),
            )
            | Self::Undecided { .. }
            | Self::Assertion(_)
            | Self::StillReading(_) => 4,
            Self::Holds { .. } => 1,
            _ => 2,
        }
    }
}
