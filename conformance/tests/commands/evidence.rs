//! Exit code 0 needs evidence for each protocol and each file that the user named.

use crate::sandbox::{PASSING, Sandbox, TRACE, assert_contains};

const REPORTS: &str = "--junit r.xml --markdown r.md --json r.json";
const PARTIAL: &str = "fencepost-conformance replay --target \"python3 '$CRATE/drivers/python/fencing_functions.py'\"";

#[track_caller]
fn assert_untested(sandbox: &Sandbox, line: &str, message: &str) {
    assert_contains(&sandbox.run(&format!("{line} {REPORTS}"), 2), message);
    for (file, failure) in [("r.xml", "<error "), ("r.md", "**Failed**"), ("r.json", "\"exit\": 2")] {
        assert_contains(&sandbox.read(file), failure);
        assert_contains(&sandbox.read(file), message);
    }
}

#[test]
fn each_named_protocol_needs_a_compared_trace() {
    let sandbox = Sandbox::new();
    let both = format!("{PARTIAL} {PASSING} --protocol fencing,compaction");
    assert_untested(&sandbox, &both, "No compaction trace was compared (the selection has no such trace)");
    assert_untested(&sandbox, &format!("{both} 'compaction/black-box/log-*'"), "does not have compaction");
    let pattern = format!("{PARTIAL} {PASSING} 'compaction/black-box/log-*'");
    assert_untested(&sandbox, &pattern, "Nothing in compaction/black-box/log-");
}

#[test]
#[ignore = "runs in the release pass"]
fn without_a_selection_each_claimed_protocol_needs_one() {
    let sandbox = Sandbox::new();
    let line = format!("fencepost-conformance replay --target 'python3 faulty.py only {PASSING}'");
    let updating = format!("{line} --expect list.yaml --update-expect");
    assert_untested(&sandbox, &updating, "No consumer trace was compared");
    assert!(!sandbox.path("list.yaml").exists());
    sandbox.run(&format!("{line} --protocol fencing"), 0);
}

#[test]
#[ignore = "runs in the release pass"]
fn a_partial_driver_passes_although_it_declines_most_traces() {
    assert_contains(&Sandbox::new().run(&format!("{PARTIAL} --format json"), 0), "\"kind\": \"declined\"");
}

#[test]
fn each_file_of_the_users_needs_a_compared_trace() {
    let sandbox = Sandbox::new();
    sandbox.run(&format!("mkdir mine && fencepost-conformance show {PASSING} --format yaml > mine/function.yaml"), 0);
    sandbox.write("mine/behaviour.yaml", TRACE);
    for files in ["mine", "mine/*.yaml", "'mine/*.yaml'"] {
        assert_untested(&sandbox, &format!("{PARTIAL} {files}"), "Nothing in mine/behaviour.yaml was compared");
    }
    assert_untested(&sandbox, &format!("{PARTIAL} {PASSING} - < my-trace.yaml"), "Nothing in standard input");
    sandbox.run(&format!("(cat mine/function.yaml; echo ---; cat my-trace.yaml) | tee both.yaml | {PARTIAL} -"), 0);
    let own = format!("sed 's/^id: .*/&-mine/' both.yaml > own.yaml && {PARTIAL} own.yaml");
    assert_contains(&sandbox.run(&own, 2), "own.yaml was not played whole");
}

#[test]
fn a_filter_selects_in_a_folder_but_cannot_drop_a_named_file() {
    let sandbox = Sandbox::new();
    sandbox.run("mkdir mine && cp my-trace.yaml \"$CRATE/../fixtures/tests/examples/consumer.yaml\" mine", 0);
    sandbox.run("fencepost-conformance replay mine --protocol fencing", 0);
    let named = "fencepost-conformance replay mine/*.yaml --protocol fencing";
    assert_untested(&sandbox, named, "Nothing in mine/consumer.yaml");
}

#[test]
fn the_built_in_traces_of_a_clone_are_not_the_users_files() {
    let folders = "\"$CRATE\"/../fixtures/written/fencing/epoch-check \"$CRATE\"/../fixtures/written/fencing/leave";
    Sandbox::new().run(&format!("{PARTIAL} --hold-against right {folders}"), 2);
    Sandbox::new().run(&format!("{PARTIAL} --hold-against right \"$CRATE\"/../fixtures/written/fencing"), 0);
}

#[test]
fn a_log_directory_without_a_current_partition_is_not_verified() {
    let sandbox = Sandbox::new();
    let deleted = "logs/t-0.0123456789abcdef0123456789abcdef-delete";
    sandbox.run(&format!("mkdir logs && cp -r kafka-logs/t-0 {deleted} && echo node.id=1 > logs/meta.properties"), 0);
    sandbox.run("fencepost-conformance verify-log logs", 2);
}
