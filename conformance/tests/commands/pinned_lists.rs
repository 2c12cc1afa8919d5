//! `--update-expect` loses nothing, and pins the traces that were compared.

use crate::sandbox::{BUG, PASSING, Sandbox, assert_contains};

const CHECK: &str = "'fencing/epoch-check/*' --expect list.yaml";
const UPDATE: &str = "'fencing/epoch-check/*' --expect list.yaml --update-expect";

/// A sandbox with a current list, and the text of that list.
fn pinned() -> (Sandbox, String) {
    let sandbox = Sandbox::new();
    sandbox.replay("fence", UPDATE, 3);
    let list = format!("# head\n{}", sandbox.read("list.yaml").replace("not explained yet", "\"known\"  # why"));
    sandbox.write("list.yaml", &list);
    (sandbox, list)
}

#[test]
fn an_incomplete_or_unchanged_run_leaves_the_list_alone() {
    let (sandbox, list) = pinned();
    for (mode, exit) in [("fence", 0), ("die newer-epoch", 2), ("skip", 2), ("interrupt newer-epoch", 4)] {
        assert_eq!(sandbox.replay(mode, UPDATE, exit).contains("was not updated"), exit != 0);
        assert_eq!(sandbox.read("list.yaml"), list, "{mode}");
    }
    sandbox.replay("fence", &format!("{PASSING} --expect list.yaml --update-expect"), 0);
    assert_eq!(sandbox.read("list.yaml"), list, "unselected traces keep their entries and pins");
}

#[test]
fn a_pinned_trace_must_be_compared_until_the_list_is_updated() {
    let (sandbox, _) = pinned();
    assert_contains(&sandbox.replay("skip newer-epoch", CHECK, 3), &format!("{PASSING} is pinned but"));
    sandbox.replay("skip newer-epoch", UPDATE, 0);
    sandbox.replay("skip newer-epoch", CHECK, 0);
}

#[test]
fn a_trace_from_a_later_release_fails_like_any_other() {
    let (sandbox, list) = pinned();
    sandbox.write("list.yaml", &list.replace(&format!("{:08x}", crc32c::crc32c(BUG.as_bytes())), "00000000"));
    for (mode, exit) in [("fence", 1), ("die", 2)] {
        sandbox.replay(&format!("{mode} {BUG}"), &format!("{BUG} {CHECK}"), exit);
    }
}

#[test]
fn an_update_takes_a_folder_and_removes_the_entry_of_a_counterexample_beside_its_twin() {
    let sandbox = Sandbox::new();
    let files = "\"$CRATE\"/tests/data/exported-by-0.1.4/replication";
    let replay = format!("fencepost-conformance replay {files} --variant 4.4 --expect list.yaml");
    sandbox.write(
        "list.yaml",
        "- {trace: replication/bugs/kafka-6361, step: '1', message: m, reason: We have the fix.}\n",
    );
    sandbox.run(&replay, 3);
    assert_contains(&sandbox.run(&format!("{replay} --update-expect"), 0), "We have the fix.");
    sandbox.run(&replay, 0);
}

#[test]
fn an_update_keeps_an_edit_that_is_made_during_the_run() {
    let (sandbox, _) = pinned();
    sandbox.write("editing.sh", "perl -pi -e 's/# why/# edited/' list.yaml");
    sandbox.run(
        &format!(
            "fencepost-conformance replay {UPDATE} --target 'sh -c \". ./editing.sh; exec python3 faulty.py fence\"'"
        ),
        0,
    );
    assert_contains(&sandbox.read("list.yaml"), "# edited");
}

#[test]
fn an_update_reports_what_it_removes() {
    let (sandbox, _) = pinned();
    assert_contains(&sandbox.replay("skip newer-epoch", UPDATE, 0), "No longer pinned");
    assert_contains(&sandbox.run(&format!("fencepost-conformance replay {UPDATE}"), 0), "Its reason was: known");
}

#[test]
fn a_list_that_lost_lines_is_refused() {
    let (sandbox, _) = pinned();
    for damage in ["'/known: |/q'", "'/count:/d; /known: |/q'", "'/known: |/,$d'", "'$d'"] {
        sandbox.run(&format!("sed {damage} list.yaml > cut.yaml"), 0);
        assert_contains(&sandbox.replay("fence", &format!("{PASSING} --expect cut.yaml"), 2), "restore the list");
    }
}

#[test]
fn parallel_updates_keep_each_others_entries() {
    let sandbox = Sandbox::new();
    let update = |folder| {
        let flags = "--variant 4.2 --hold-against right --expect list.yaml --update-expect";
        format!("fencepost-conformance replay 'fencing/{folder}/*' {flags} >/dev/null")
    };
    let entries = |separator| {
        sandbox.run(&format!("rm -f list.yaml; {} {separator} {}; wait", update("row"), update("regression")), 0);
        sandbox.read("list.yaml").matches("- trace: ").count()
    };
    let all = entries(";");
    assert!(all > 1);
    assert_eq!([entries("&"), entries("&"), entries("&")], [all; 3]);
}

#[test]
fn an_update_removes_the_entry_of_a_trace_that_no_target_has_to_pass() {
    let sandbox = Sandbox::new();
    let replay = "fencepost-conformance replay --expect list.yaml \
                  --target \"python3 $CRATE/drivers/python/fencing_functions.py\"";
    sandbox.write("list.yaml", &format!("- {{trace: {BUG}, step: '1', message: m, reason: We fence.}}\n"));
    assert_contains(&sandbox.run(replay, 3), "no target has to pass it");
    assert_contains(&sandbox.run(&format!("{replay} --update-expect"), 0), "Its reason was: We fence.");
    assert!(!sandbox.read("list.yaml").contains("We fence."));
    sandbox.run(replay, 0);
}
