//! The controller's lean search, and budgets that never run out.

use serde_json::Value;

use crate::program::Folder;
use crate::questions::expect;

const TWO: &str = "general:brokers=2:replicas=2:min_isr=1";

/// The summary, and the property and path of each violation.
fn verdicts(question: &str, code: i32) -> (Value, Vec<[Value; 2]>) {
    let folder = Folder::new();
    expect(&folder, &format!("check {question} --json r.json"), code, &[]);
    let report = folder.report();
    let (summary, violations) = report["verdicts"].as_array().and_then(|all| all.split_first()).expect("verdicts");
    (summary.clone(), violations.iter().map(|one| [one["property"].clone(), one["path"].clone()]).collect())
}

#[test]
fn the_lean_search_has_the_results_of_the_full_one_in_fewer_states() {
    for (bounds, code) in [
        (":stops=2:fences=1", 0),
        (":settings=1:stops=2", 1),
        (":down=B:deletions=1:stops=2", 1),
        (":down=B:writes=1:fences=1:stops=1:resends=1", 1),
    ] {
        let question = format!("controller/kafka-4.4/{TWO}{bounds}");
        let ((full, paths), (lean, lean_paths)) =
            (verdicts(&question, code), verdicts(&format!("{question} --engine lean"), code));
        assert_eq!(lean_paths, paths, "{bounds}");
        for key in ["exercised", "not_exercised", "not_checked", "occurred_faults"] {
            assert_eq!(lean[key], full[key], "{bounds}: {key}");
        }
        assert_eq!([&full["engine"], &lean["engine"]], ["fencepost", "lean"]);
        assert!(lean["unique"].as_u64() < full["unique"].as_u64(), "{bounds}");
    }
}

#[test]
fn every_budget_of_a_fault_can_be_any() {
    for bounds in [
        "stops=any:fences=any:crashes=any:shrinks=any:elections=any",
        "reassignments=any:resizes=true:cancellations=any",
        "settings=any:switches=any:deletions=any",
        "replicas=1:disk_failures=any",
        "settings=1:resends=any",
    ] {
        let folder = Folder::new();
        folder.run(&format!("check controller/fixed/{TWO}:{bounds} --json r.json"));
        let summary = &folder.report()["verdicts"][0];
        assert_eq!([&summary["found"], &summary["engine"]], ["holds", "lean"], "{bounds}");
        let key = bounds.rsplit(':').next().and_then(|last| last.strip_suffix("=any")).expect("a key");
        assert_eq!(summary["bounds"][key], "any");
    }
}

#[test]
fn a_violation_under_any_has_its_cause_its_length_and_a_trace() {
    let (folder, bounds) = (Folder::new(), "controller/kafka-4.4/general:brokers=3:down=A,B,C");
    let (_, with_one) = verdicts(&format!("{bounds}:settings=1"), 1);
    let text =
        expect(&folder, &format!("check {bounds}:settings=any"), 1, &["finding minimum-change-strands-partition"]);
    let steps = with_one[0][1].as_str().expect("a path").matches('/').count();
    assert!(text.contains(&format!("leader-elected (C6) fails in {steps} steps")), "{text}");
    let show = format!("show {bounds}:settings=any --violates leader-elected --format yaml");
    expect(&folder, &show, 0, &["settings=any", "control:"]);
}

/// The whole model keeps its epochs, which have one byte each.
#[test]
fn a_very_long_walk_under_any_overflows_nothing() {
    let bounds = "stops=any:fences=any:settings=any:disk_failures=any:rule.lost_disk_leaves_elr=true";
    let (summary, _) =
        verdicts(&format!("controller/kafka-4.4/general:brokers=1:replicas=1:{bounds} --walks 20 --depth 5000"), 1);
    assert_eq!(summary["found"], "holds");
}

#[test]
fn any_is_refused_where_no_search_could_finish() {
    let folder = Folder::new();
    for question in ["gaps/fixed/general:elections=any", "controller/fixed/general:writes=any"] {
        expect(&folder, &format!("check {question}"), 2, &["is not allowed", "of the model `controller`"]);
    }
    let check = format!("check controller/fixed/{TWO}:stops=any");
    expect(&folder, &format!("{check} --workers 2"), 2, &["needs the lean search"]);
    expect(
        &folder,
        &format!("{check} --engine stateright --format summary"),
        0,
        &["only the lean search", "reduced states"],
    );
}

#[test]
fn audit_compares_the_lean_search_under_any_with_the_first_levels_of_the_full_one() {
    let audit = format!("audit controller/kafka-4.4/{TWO}:stops=any:disk_failures=any:resends=any --states 3000");
    expect(&Folder::new(), &audit, 0, &["3000 states"]);
}
