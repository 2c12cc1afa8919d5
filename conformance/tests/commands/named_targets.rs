//! `replay` with the name of a bug, on each kind of driver. `bootstrap_quirks` has the tests by address.

use serde_json::{Value, json};

use crate::reference_driver::target;
use crate::sandbox::{Sandbox, assert_contains};

#[track_caller]
fn replay(arguments: &str, design: &'static str, hello: &Value, exit: i32) -> String {
    Sandbox::new().run(&format!("fencepost-conformance replay {arguments} {}", target(design, hello)), exit)
}

/// The kinds of a driver.
type Kinds = &'static [&'static str];

const FUNCTIONS: Kinds = &["function"];
const WIRE: Kinds = &["wire"];
const WIRE_AND_STATE: Kinds = &["wire", "state"];

/// A KIP in one protocol, with a design that keeps it and designs that break it.
struct Kip {
    name: &'static str,
    protocol: &'static str,
    right: &'static str,
    wrong: &'static [&'static str],
}

const KIP_101: Kip = Kip { name: "KIP-101", protocol: "replication", right: "kafka-4.4", wrong: &["high-watermark"] };
const KIP_279: Kip = Kip { name: "KIP-279", wrong: &["kip-101", "kafka-4.4+own-epochs-ignored"], ..KIP_101 };
const KIP_320_BROKER: Kip = Kip { name: "KIP-320", wrong: &["kafka-4.4+requests-not-fenced"], ..KIP_101 };
const KIP_320_CONSUMER: Kip = Kip { name: "KIP-320", protocol: "consumer", right: "kip-320", wrong: &["no-epoch"] };
const KIP_534: Kip = Kip {
    name: "KIP-534",
    protocol: "compaction",
    right: "kafka-4.4",
    wrong: &["kafka-4.4+tombstone-ignores-horizon"],
};
const KIP_1251: Kip = Kip { name: "KIP-1251", protocol: "fencing", right: "kafka-4.4", wrong: &["kafka-4.2"] };

#[track_caller]
fn assert_decided(kip: &Kip, kinds: Kinds) {
    let Kip { name, protocol, right, wrong } = *kip;
    let hello = json!({ "kinds": kinds, "protocols": [protocol] });
    assert_contains(&replay(name, right, &hello, 0), &format!("bug of {name} is absent"));
    for design in wrong {
        assert_contains(&replay(name, design, &hello, 1), &format!("bug of {name} is present"));
    }
}

#[test]
fn kip_101_is_decided() {
    assert_decided(&KIP_101, WIRE);
}

#[test]
fn kip_279_is_decided() {
    assert_decided(&KIP_279, FUNCTIONS);
}

#[test]
fn kip_320_is_decided_for_a_broker() {
    assert_decided(&KIP_320_BROKER, FUNCTIONS);
}

#[test]
fn kip_320_is_decided_for_a_consumer() {
    assert_decided(&KIP_320_CONSUMER, FUNCTIONS);
}

#[test]
fn kip_534_is_decided() {
    assert_decided(&KIP_534, WIRE);
}

#[test]
fn kip_1251_is_decided() {
    for kinds in [FUNCTIONS, WIRE, WIRE_AND_STATE] {
        assert_decided(&KIP_1251, kinds);
    }
}

#[test]
#[ignore = "runs in the release pass"]
fn the_other_kinds_of_driver_decide_each_kip() {
    for kip in [KIP_279, KIP_320_BROKER, KIP_320_CONSUMER] {
        assert_decided(&kip, WIRE);
        assert_decided(&kip, WIRE_AND_STATE);
    }
    for kip in [KIP_101, KIP_534] {
        assert_decided(&kip, WIRE_AND_STATE);
        // No function truncates to the high watermark, or renews a horizon.
        let hello = json!({ "kinds": FUNCTIONS, "protocols": [kip.protocol] });
        assert_contains(&replay(kip.name, kip.right, &hello, 2), "could decide it");
    }
    for kinds in [WIRE, WIRE_AND_STATE] {
        for name in ["KAFKA-4545", "KAFKA-8522"] {
            replay(name, "segment-mtime", &json!({ "kinds": kinds, "protocols": ["compaction"] }), 1);
        }
    }
}

#[test]
fn a_finding_is_decided() {
    let hello = json!({ "protocols": ["fencing"] });
    replay("zombie-commit", "assignment-epoch-owned", &hello, 0);
    replay("zombie-commit", "kafka-4.4", &hello, 1);
    replay("zombie-commit --compatible-with 4.4", "kafka-4.4", &hello, 0);
}

#[test]
fn a_finding_that_the_fixed_variant_has_needs_its_own_fix() {
    let hello = json!({ "protocols": ["fencing"] });
    assert_contains(&replay("static-return", "assignment-epoch-owned", &hello, 1), "static-return is present");
    replay("static-return", "assignment-epoch-owned:rule.static_leave=keeps-epochs", &hello, 0);
}

#[test]
fn a_consumers_empty_response_equals_none() {
    let target = target("kip-320", &json!({ "features": [] })).replace("exec cat", "exec python3 -u empty.py");
    let filter = r#"for line in open(0): print(line.replace("\"answer\":null", "\"answer\":{}"), end="")"#;
    let replay = "fencepost-conformance replay 'consumer/commit/*' --compatible-with kafka-4.4";
    Sandbox::new().run(&format!("printf %s '{filter}' >empty.py && {replay} {target}"), 0);
}

#[test]
#[ignore = "runs in the release pass"]
fn kip_320_is_decided_by_responses_alone() {
    for (protocol, features, right, wrong) in [
        ("replication", &["cluster"][..], "kafka-4.4", "kafka-4.4+requests-not-fenced"),
        ("consumer", &[], "kip-320", "no-epoch"),
    ] {
        let hello = json!({ "kinds": ["wire"], "protocols": [protocol], "features": features });
        assert_contains(&replay("KIP-320", right, &hello, 0), "bug of KIP-320 is absent");
        assert_contains(&replay("KIP-320", wrong, &hello, 1), "bug of KIP-320 is present");
    }
}

#[test]
fn an_accepted_commit_fails_kip_1251_without_a_diagnosis() {
    let report = replay("KIP-1251", "kafka-4.4+newer-epoch-accepted", &json!({}), 2);
    assert_contains(&report, "The bug of KIP-1251 is undecided");
    assert!(report.contains("FAIL") && !report.contains("is that of"), "{report}");
}

#[test]
fn a_plain_run_reports_its_kips_in_every_format_and_keeps_its_exit_code() {
    let functions = json!({ "kinds": ["function"] });
    let no_features = json!({ "kinds": ["wire"], "features": [] });
    for (design, hello, result, line) in [
        ("kafka-4.4", &functions, "kept", "The bug of KIP-1251 is absent: the traces rule it out."),
        ("kafka-4.2", &functions, "broken", "The bug of KIP-1251 is present: the traces show it."),
        ("kafka-4.2", &no_features, "not_tested", "KIP-1251 is not tested: a driver with the "),
    ] {
        let (sandbox, target) = (Sandbox::new(), target(design, hello));
        let flags = format!("--protocol fencing --compatible-with {design} --json r.json --markdown r.md");
        let report = sandbox.run(&format!("fencepost-conformance replay {flags} {target}"), 0);
        assert_contains(&report, line);
        assert_contains(&sandbox.read("r.md"), line);
        let json: Value = serde_json::from_str(&sandbox.read("r.json")).unwrap();
        assert_eq!(json["kips"][0]["result"], result);
    }
}

#[test]
fn a_likeness_needs_equal_responses() {
    let target = target("kafka-4.2", &json!({ "kinds": ["function"] }));
    let report = |target: &str| {
        let filter = r#"for line in open(0): print(line.replace("STALE_MEMBER", "FENCED_MEMBER") if "/no-fencing" in line else line, end="")"#;
        let sandbox = Sandbox::new();
        sandbox.write("code.py", filter);
        sandbox.run(&format!("fencepost-conformance replay --protocol fencing {target}"), 1)
    };
    assert_contains(&report(&target), "Its fencing behaves like Kafka 4.2 in the compared traces.");
    // The same traces fail, but one fails with another error.
    assert!(!report(&target.replace("exec cat", "exec python3 -u code.py")).contains("behaves like"));
}

#[test]
#[ignore = "runs in the release pass"]
fn another_bug_fails_a_name_without_blame() {
    for (name, protocol, design) in [
        ("KIP-279", "replication", "kafka-4.4+reply-has-raised-high-watermark"),
        ("KIP-279", "replication", "kafka-4.4+epoch-not-marked"),
        ("KIP-279", "replication", "kip-320"),
        ("KIP-534", "compaction", "kafka-4.4+sequence-gap-accepted"),
    ] {
        let target = target(design, &json!({ "protocols": [protocol] }));
        let report = Sandbox::new().run(&format!("! fencepost-conformance replay {name} {target}"), 0);
        assert!(report.contains("FAIL") && !report.contains("is present"), "{report}");
    }
}

#[test]
fn an_undecided_bug_names_what_the_target_lacks() {
    let hello = json!({ "kinds": ["wire"], "features": ["cluster"], "protocols": ["replication"] });
    let report = replay("KAFKA-20732", "kafka-4.4", &hello, 2);
    assert_contains(&report, "KAFKA-20732 is undecided: a driver with ");
    assert_contains(&report, "the feature `tiered_storage` could decide it.");
}

#[test]
fn the_bugs_of_other_protocols_are_named_and_not_counted() {
    let report = replay("KIP-320", "kip-320", &json!({ "protocols": ["consumer"], "kinds": ["function"] }), 0);
    assert_contains(&report, "KIP-320 was not tested, because the target does not have the protocol replication.");
    let report = replay("KIP-320 --protocol consumer", "kip-320", &json!({ "kinds": ["function"] }), 0);
    assert_contains(&report, "KIP-320 was not tested, because --protocol leaves out replication.");
}

#[test]
fn a_failed_setup_names_no_variant() {
    let sandbox = Sandbox::new();
    let trace = sandbox.run("fencepost-conformance show compaction/black-box/tombstone-expires --format yaml", 0);
    sandbox.write("setup.yaml", &trace.replace("setup: []", "setup: [{append: {records: [{key: null, value: v}]}}]"));
    let report =
        sandbox.run(&format!("fencepost-conformance replay setup.yaml {}", target("kafka-4.4", &json!({}))), 1);
    assert!(report.contains("Covered: nothing") && !report.contains("behaves like"), "{report}");
}
