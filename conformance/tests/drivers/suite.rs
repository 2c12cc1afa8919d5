//! The test suite for Rust targets. It reads the command line, so each run needs its own process.

use std::collections::BTreeSet;
use std::process::Command;

use fencepost_conformance::implementation::Implementation as _;
use fencepost_conformance::suite;
use fencepost_conformance::target::{Decision, Fault, Feature, Hello, Input, Question, Ready, Reply, Reset, Target};
use fencepost_conformance::testing::Reference;
use fencepost_fixtures::compaction::Compaction;
use fencepost_fixtures::consumer::Consumer;
use fencepost_fixtures::fencing::Fencing;
use fencepost_fixtures::replication::Replication;
use libtest_mimic::Failed;

const CHILD: &str = "FENCEPOST_TEST_SUITE";
const CONVERGENCE: &str = "test replication/convergence/";

/// A user's target, with the behaviour of the reference. The function edits its `hello`.
struct RustTarget(Reference, fn(&mut Hello));

macro_rules! targets {
    ($($protocol:ident $method:ident),*) => {$(
        impl Target<$protocol> for RustTarget {
            fn hello(&mut self) -> Result<Hello, Fault> {
                let mut hello = self.0.$method().expect("a target").hello()?;
                self.1(&mut hello);
                Ok(hello)
            }

            fn reset(&mut self, reset: &Reset<'_, $protocol>) -> Result<Ready, Fault> {
                self.0.$method().expect("a target").reset(reset)
            }

            fn step(&mut self, input: &Input<'_, $protocol>) -> Result<Reply<$protocol>, Fault> {
                self.0.$method().expect("a target").step(input)
            }

            fn call(&mut self, question: &Question<'_, $protocol>) -> Result<Decision<$protocol>, Fault> {
                self.0.$method().expect("a target").call(question)
            }
        }
    )*};
}
targets!(Fencing fencing, Compaction compaction, Replication replication, Consumer consumer);

pub(super) fn run_if_child() {
    let target = |edit: fn(&mut Hello)| move || RustTarget(Reference::default(), edit);
    let complete = target(|hello| hello.features = Feature::ALL.iter().copied().collect());
    match std::env::var(CHILD).as_deref() {
        Ok("fencing") => suite::fencing(complete).exit(),
        Ok("compaction") => suite::compaction(complete).exit(),
        Ok("replication") => suite::replication(complete).exit(),
        Ok("consumer") => suite::consumer(complete).exit(),
        Ok("no-convergence") => {
            suite::replication(target(|hello| hello.features.retain(|it| *it != Feature::Convergence))).exit()
        }
        Ok(_) => suite::fencing(target(|hello| hello.kinds = BTreeSet::new())).exit(),
        Err(_) => {}
    }
}

pub(super) fn runs_every_trace_with_all_features() -> Result<(), Failed> {
    let kips =
        [("fencing", "KIP-1251"), ("compaction", "KIP-534"), ("replication", "KIP-279"), ("consumer", "KIP-320")];
    for (protocol, kip) in kips {
        let output = Command::new(std::env::current_exe()?).env(CHILD, protocol).output()?;
        let text = String::from_utf8_lossy(&output.stdout);
        let others: Vec<_> = text.lines().filter(|line| !line.ends_with("... ok")).collect();
        super::check(output.status.success() && text.contains(" 0 ignored;"), others)?;
        super::check(text.contains(CONVERGENCE) == (protocol == "replication"), &text)?;
        let kips = String::from_utf8_lossy(&output.stderr);
        super::check(kips.contains(&format!("bug of {kip} is absent")), kips)?;
    }
    Ok(())
}

pub(super) fn ignores_the_traces_of_a_missing_feature() -> Result<(), Failed> {
    let output = Command::new(std::env::current_exe()?).env(CHILD, "no-convergence").arg("/convergence/").output()?;
    let text = String::from_utf8_lossy(&output.stdout);
    super::check(text.contains(CONVERGENCE) && text.contains(" 0 passed; 0 failed;"), text)
}

pub(super) fn fails_without_comparisons() -> Result<(), Failed> {
    let output = Command::new(std::env::current_exe()?).env(CHILD, "1").output()?;
    let error = String::from_utf8_lossy(&output.stderr);
    super::check(error.contains("KIP-1251 is not tested"), &error)?;
    super::check(!output.status.success() && error.contains("every trace was inconclusive"), (output.status, error))
}
