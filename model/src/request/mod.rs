//! Resolves the arguments of the commands: names, flags and question files become configurations, paths and plans.

pub(crate) mod advice;
pub(crate) mod assertion;
pub(crate) mod cell;
pub(crate) mod deadline;
pub(crate) mod expectations;
pub(crate) mod hunts;
pub(crate) mod limits;
pub(crate) mod overrides;
pub(crate) mod own_steps;
pub(crate) mod plan;
pub(crate) mod question_files;
pub(crate) mod scenario;
pub(crate) mod selection;
pub(crate) mod watchdog;
pub(crate) mod wording;
