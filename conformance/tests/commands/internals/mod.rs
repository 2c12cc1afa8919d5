//! Tests that call the parts of the library directly. Each file is named after the module that it tests.

mod assessment_scope;
mod bootstrap_client_error;
mod bootstrap_client_jaas;
mod bootstrap_fencing_plan;
mod bootstrap_leader_epochs_epochs;
mod codec;
mod commands_list;
mod compaction;
mod compaction_rules;
mod consumer;
mod consumer_rules;
mod fencing;
mod fencing_rules;
mod fuzz_workload;
mod judges_coordinator_findings;
mod judges_traces_runner;
mod pool;
mod replay_abridge;
mod replay_cause;
mod replay_expectations;
mod replay_fingerprint;
mod replay_forms;
mod replay_harms;
mod replay_presence;
mod replay_selection;
mod replication;
mod replication_rules;
mod runs_spinner;
mod scenarios_built_in;
mod scenarios_reading;
mod schemas;
mod serve;
mod serve_group_ledger;
mod serve_server;
mod targets_driver_journal;
mod verify_log;
mod verify_log_keys;
mod verify_log_transactions;

use std::collections::BTreeSet;

use fencepost_conformance::testing::protocols::Replayable;

/// Asserts that each replacement in the JSON text of a state gives one difference, which its words show.
fn assert_each_change_differs<V: Replayable>(whole: &str, changes: &[(&str, &str)]) {
    let state = |text: &str| serde_json::from_str(text).expect("a state");
    let differences = |other: &str| V::differences(&state(whole), &state(other), &BTreeSet::new());
    assert_eq!(differences(whole), []);
    for (written, changed) in changes {
        let found = differences(&whole.replacen(written, changed, 1));
        assert!(found.len() == 1 && found[0].expected != found[0].got, "{changed}: {found:?}");
    }
}
