//! The exporters of traces.

use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::parts::partitions::Partitions;
use fencepost_fencing::Setting;
use fencepost_fencing::bounds::Bounds;
use fencepost_fencing::harness::configurations;
use fencepost_fencing::message::{self, Msg};
use fencepost_fixtures::KafkaError;
use fencepost_fixtures::variants::CurrentEpoch;
use fencepost_model::testing::trace::{Naming, configure, setup_operations};
use fencepost_model::traces::fencing::interpreter::Interpreter;
use fencepost_registry::Registry;

#[test]
fn every_built_in_model_writes_a_random_path_unless_it_is_a_port() {
    for entry in Registry::shipped().protocols {
        let trace = fencepost_model::traces::of(entry.instances[0].as_ref()).simulated(0, 0, 8);
        assert_eq!(trace.is_ok(), !entry.name.starts_with("tla-"), "{}: {trace:?}", entry.name);
    }
}

#[test]
fn an_exported_commit_follows_the_rule_current_epoch() -> Result<(), String> {
    let rules = configurations::rules("kafka-4.4").ok_or("no such variant")?;
    let setting = Setting { rules, bugs: Bugs::default(), bounds: Bounds::BASE };
    let mut interpreter = Interpreter::new(&configure(&setting)?, rules, Bugs::default(), false)?;
    for operation in setup_operations(&setting, &mut 0)? {
        interpreter.apply(&operation)?;
    }
    // Member b is behind the target, and commits a partition of member a with its current epoch.
    interpreter.coordinator.assignment_epoch += 1;
    let commit = message::Commit { slot: 1, epoch: 2, partitions: Partitions::one(0), id: 1, grip: 0 };
    for msg in [Msg::Commit(commit), Msg::TxnCommit(commit)] {
        let operation = Naming { setting: &setting }.message(&msg)?.ok_or("no operation")?;
        for (rule, error) in
            [(CurrentEpoch::Trusted, None), (CurrentEpoch::CheckedWhileBehind, Some(KafkaError::StaleMemberEpoch))]
        {
            interpreter.rules.current_epoch = rule;
            assert_eq!(interpreter.apply(&operation)?.error, error, "{rule:?}");
        }
    }
    Ok(())
}
