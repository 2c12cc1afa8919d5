//! The test suite for Rust targets fails if it compares nothing. It reads the command line, so it needs its own process.

use std::collections::BTreeSet;
use std::process::Command;

use fencepost_conformance::implementation::Reference;
use fencepost_conformance::reference_target::ReferenceTarget;
use fencepost_conformance::suite;
use fencepost_conformance::target::{Fault, Hello, Input, Ready, Reply, Reset, Target};
use fencepost_fixtures::fencing::Fencing;
use libtest_mimic::Failed;

const CHILD: &str = "FENCEPOST_TEST_SUITE";

struct WithoutKinds(ReferenceTarget);

impl Target<Fencing> for WithoutKinds {
    fn hello(&mut self) -> Result<Hello, Fault> {
        Ok(Hello { kinds: BTreeSet::new(), ..self.0.hello()? })
    }

    fn reset(&mut self, reset: &Reset<'_, Fencing>) -> Result<Ready, Fault> {
        self.0.reset(reset)
    }

    fn step(&mut self, input: &Input<'_, Fencing>) -> Result<Reply<Fencing>, Fault> {
        self.0.step(input)
    }
}

pub(super) fn run_if_child() {
    match std::env::var(CHILD).as_deref() {
        Ok("compaction") => suite::compaction(|| Reference::default().log).exit(),
        Ok("replication") => suite::replication(|| Reference::default().cluster).exit(),
        Ok("consumer") => suite::consumer(|| Reference::default().client).exit(),
        Ok(_) => suite::fencing(|| WithoutKinds(ReferenceTarget::new())).exit(),
        Err(_) => {}
    }
}

pub(super) fn runs_each_protocol() -> Result<(), Failed> {
    for (protocol, kip) in [("compaction", "KIP-534"), ("replication", "KIP-279"), ("consumer", "KIP-320")] {
        let output = Command::new(std::env::current_exe()?).env(CHILD, protocol).output()?;
        let text = String::from_utf8_lossy(&output.stdout);
        super::check(output.status.success() && text.contains(&format!("test {protocol}/")), text)?;
        let kips = String::from_utf8_lossy(&output.stderr);
        super::check(kips.contains(&format!("{kip} is kept")), kips)?;
    }
    Ok(())
}

pub(super) fn fails_without_comparisons() -> Result<(), Failed> {
    let output = Command::new(std::env::current_exe()?).env(CHILD, "1").output()?;
    let error = String::from_utf8_lossy(&output.stderr);
    super::check(error.contains("KIP-1251 is not tested"), &error)?;
    super::check(!output.status.success() && error.contains("every trace was inconclusive"), (output.status, error))
}
