//! A failed assertion of a handler is reported with its steps.

use std::panic::{AssertUnwindSafe, catch_unwind};

use clap::Parser;
use fencepost_engine::assertion::FailedAssertion;
use fencepost_engine::limits::Limits;
use fencepost_engine::path::Indices;
use fencepost_engine::simulate::Random;
use fencepost_model::testing::{Program, run};

use crate::program::Folder;
use crate::toy::{Rule, WRONG_DESK, registry};

#[test]
fn a_check_reports_the_shortest_steps() {
    WRONG_DESK.set(Rule::Naive);
    for name in ["toy/careless/one-ask", "toy/careless/walks"] {
        let folder = Folder::new();
        let report = format!("--json={}", folder.0.path().join("r.json").display());
        let cli = Program::try_parse_from(["toy", "check", name, &report]).expect("a command");
        assert_eq!(run(cli, &registry()).expect("it runs"), 4, "{name}");
        let failed = folder.report()["verdicts"][0]["failed_assertion"].take();
        assert_eq!(failed["message"], "nobody asks while the ticket is out", "{name}");
        // Both clients ask, and both requests arrive.
        assert_eq!(failed["steps"].as_array().map(Vec::len), Some(4), "{name}");
    }
}

#[test]
fn the_panic_of_a_walk_has_its_configuration_and_its_steps() {
    WRONG_DESK.set(Rule::Naive);
    let instance = registry().resolve("toy/careless/one-ask").expect("a configuration");
    let walks = || instance.sample(&Indices(vec![0]), &mut Random::new(0, 0), 1000, 0, &Limits::default()).walks;
    let failed = FailedAssertion::of(&*catch_unwind(AssertUnwindSafe(walks)).expect_err("the assertion fails"));
    assert_eq!(failed.configuration, instance.name());
    assert!(failed.steps.len() >= 4 && failed.steps[failed.steps.len() - 1].starts_with("Ask of"), "{failed}");
}
