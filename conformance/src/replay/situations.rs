//! The situations that the plays of a log with its own cleaner count.

pub(crate) const RETRY: &str = "a batch that its producer sends again";
pub(crate) const ABORT: &str = "an aborted transaction";
pub(crate) const OPEN_TRANSACTION: &str = "a cleaning while a transaction is open";
pub(crate) const MARKER_KEPT: &str = "a marker without records within its retention";
pub(crate) const SETTING_CHANGED: &str = "a changed setting";
pub(crate) const RECORDS_DELETED: &str = "a log start that an operator raises";
pub(crate) const TRUNCATION: &str = "a truncation of a cleaned log";
pub(crate) const RESTART: &str = "a restart of a cleaned log";
pub(crate) const RECORDS_LOST: &str = "a crash that loses the newest records";
pub(crate) const RESTART_IN_EVERY_RETENTION: &str = "a restart in every retention";
