//! The command line of `fencepost-model`, for programs that run it with their own protocols.

pub use crate::commands::check::CheckArgs;
pub use crate::commands::error::CliError;
pub use crate::commands::explore::ExploreArgs;
pub use crate::commands::export::ExportArgs;
pub use crate::commands::limits::LimitArgs;
pub use crate::commands::measure::MeasureArgs;
pub use crate::commands::parser::{command, main};
pub use crate::commands::show::ShowArgs;
pub use crate::commands::simulate::SimulateArgs;
pub use crate::commands::{Cli, Command, PROGRAM, run};
