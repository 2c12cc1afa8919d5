//! `smoke`: runs basic checks on a new driver.

use std::fmt::Write as _;

use clap::Args;
use fencepost_fixtures::program::ledger::{Cause, Conclusion, Ledger};
use fencepost_fixtures::program::{interruption_flag, printable};

use super::output::{color, conclude, enter_error, print_or_enter};
use super::target::{TargetArgs, launcher};
use crate::replay::smoke::{Check, Checked, smoke};
use crate::report::printable_lines;
use crate::report::terminal::Style;

/// Run basic checks on a new driver
///
/// The checks cover each protocol in the driver's `hello`, and the first failure comes with advice.
/// See docs/writing-a-driver.md.
///
/// Example:
///   fencepost-conformance smoke --target 'python3 driver.py'
#[derive(Debug, Args)]
#[command(verbatim_doc_comment)]
pub struct SmokeArgs {
    #[command(flatten)]
    target: TargetArgs,
}

pub(super) fn run(arguments: &SmokeArgs) -> Conclusion {
    let (cancelled, mut ledger) = (interruption_flag(), Ledger::default());
    let launcher = match launcher(&arguments.target, &cancelled) {
        Ok(launcher) => launcher,
        Err(message) => {
            enter_error(&mut ledger, message);
            return conclude(ledger);
        }
    };
    let checks = smoke(launcher.as_ref());
    ledger.require("the driver", checks.iter().any(Check::is_evidence), || {
        "The driver skipped every check of its protocols. Implement one of them.".to_owned()
    });
    if cancelled.load(std::sync::atomic::Ordering::Relaxed) {
        ledger.mark(Cause::CutShort);
    }
    if !checks.iter().all(|check| matches!(check.result, Checked::Right | Checked::LeftOut(_))) {
        ledger.mark(Cause::Unexpected);
    }
    print_or_enter(&mut ledger, &render(&checks, Style { color: color(), verbose: false }));
    conclude(ledger)
}

/// Lists the results. Only the first failure gets advice, because later failures may have the same cause.
#[must_use]
fn render(checks: &[Check], style: Style) -> String {
    let mut text = String::new();
    let mut advice = true;
    // Writing to a string does not fail.
    for (check, number) in checks.iter().zip(1..) {
        let Check { claim, to_do, result } = check;
        let _ = match result {
            Checked::Right => writeln!(text, "{number:>2}  {}  {claim}", style.good("pass    ")),
            Checked::LeftOut(reason) => {
                writeln!(text, "{number:>2}  {}  {claim}: {}", style.weak("skipped "), printable(reason))
            }
            Checked::NotReached => writeln!(text, "{number:>2}  {}  {claim}", style.weak("not run ")),
            Checked::Wrong(reason) => {
                let reason = printable_lines(reason).replace('\n', "\n              ");
                let _ = writeln!(text, "{number:>2}  {}  {claim}\n              {reason}", style.bad("FAIL    "));
                if advice {
                    let _ = writeln!(text, "              To fix: {to_do}.");
                }
                advice = false;
                Ok(())
            }
        };
    }
    let right = checks.iter().filter(|check| check.result == Checked::Right).count();
    let left_out = checks.iter().filter(|check| matches!(check.result, Checked::LeftOut(_))).count();
    let _ = writeln!(text, "{right} of {} passed, {left_out} skipped.", checks.len());
    if right + left_out == checks.len() && checks.iter().any(Check::is_evidence) {
        let _ = writeln!(text, "Next: fencepost-conformance test --target '...'");
    }
    text
}
