//! What each command that judges does with its parsed flags: it plans, runs the judges, and writes the reports.
//!
//! | Subject | Module |
//! |---|---|
//! | one command each | `test`, `replay`, `serve`, `fuzz`, `verify_log` |
//! | the expectation list, the reports and the exit code | `reporting` |
//! | standard output and standard error | `output`, `spinner` |

pub(crate) mod fuzz;
pub(crate) mod output;
pub(crate) mod replay;
pub(crate) mod reporting;
pub(crate) mod serve;
pub(crate) mod spinner;
pub(crate) mod test;
pub(crate) mod verify_log;

use std::collections::BTreeSet;

use self::output::report_fault;
use crate::assessment::Assessment;
use crate::subjects::Subject;

/// Reaches the subject that the flags name. A run first reads its inputs, so that a wrong file costs no connection.
pub(crate) type Open<'a> = &'a dyn Fn() -> Result<Box<dyn Subject>, String>;

/// Closes the subject, and enters what the run has learned about it outside any test.
fn close(subject: Box<dyn Subject>, result: Result<Assessment, String>) -> Result<Assessment, Vec<String>> {
    let account = subject.close();
    for exception in &account.exceptions {
        exception.print();
    }
    match result {
        Ok(mut assessment) => {
            assessment.errors.extend(account.faults.into_iter().map(report_fault));
            assessment.notes.extend(account.leftovers);
            Ok(Assessment { skipped: account.skipped, ..assessment })
        }
        Err(error) => Err(std::iter::once(error).chain(account.leftovers).collect()),
    }
}

fn unknown(kind: &str, name: &str, known: BTreeSet<&str>) -> String {
    format!("unknown {kind} `{name}`; choose from {}", Vec::from_iter(known).join(", "))
}
