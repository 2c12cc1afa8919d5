//! Two laws of `test`, on the example drivers with planted flaws. `catch.py` and `listed.py` in `clients/wrong` have them for `serve`.
//!
//! Each flaw turns a green run red. And a list that accepts one flaw never accepts a second one that changes a response.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::sandbox::{Sandbox, assert_contains};
use crate::seeded::sample;
use crate::test_command::{COORDINATOR, LOG, REPLICAS, TEST};

/// A piece of an example's code, and its replacement.
type Flaw = (&'static str, &'static str);

struct Example {
    code: &'static str,
    /// The number of seeds within which every flaw shows.
    count: u32,
    flaws: &'static [Flaw],
}

const COORDINATORS: Example = Example {
    code: COORDINATOR,
    count: 6,
    flaws: &[
        ("<= member.epoch:", "== member.epoch:"),
        ("self.offsets |= request[\"offsets\"]", "self.offsets |= {k: v + 1 for k, v in request[\"offsets\"].items()}"),
        ("self.members.pop(request[\"member\"], None)", "pass"),
        ("if partition in {*share, *owned}}", "if partition in share}"),
        (
            "        for partition in request[",
            "        request['epoch'] = min(request['epoch'], member.epoch)\n        for partition in request[",
        ),
    ],
};

const FUNCTIONS: Example = Example {
    code: include_str!("../../drivers/python/fencing_functions.py"),
    count: 1,
    flaws: &[
        ("if epoch > member[\"epoch\"]:  # row 2", "if epoch >= member[\"epoch\"]:"),
        ("if member is None:  # row 3", "if member is None: return accepted\n    if False:"),
        ("and version < 9:", "and version < 8:"),
    ],
};

const REPLICA_SETS: Example = Example {
    code: REPLICAS,
    count: 6,
    flaws: &[
        ("if epoch < last_epoch or end < len(self.log):", "if end < len(self.log):"),
        ("min(self.high_watermark, offset)", "self.high_watermark"),
        ("min([len(self.log), *self.positions.values()])", "len(self.log)"),
        ("self.truncate(min(end, self.end_of(epoch)[1]))", "self.truncate(0)"),
    ],
};

const LOGS: Example = Example {
    code: LOG,
    count: 2,
    flaws: &[
        ("\"at-once\" in TRAITS", "True"),
        ("\"shows-aborted\" in TRAITS", "True"),
        ("\"immortal\" in TRAITS", "True"),
        ("\"loses-times\" in TRAITS", "True"),
        ("\"aborted-replaces\" in TRAITS", "True"),
        ("\"open-replaces\" in TRAITS", "True"),
        ("\"reuses-offsets\" in TRAITS", "True"),
        ("\"restart-expires\" in TRAITS", "True"),
        ("\"empty-deletes\" in TRAITS", "True"),
        ("\"by-record-time\" in TRAITS", "True"),
    ],
};

/// A log that decides about a tombstone without its horizon never runs the code of the flaws in that horizon.
fn disables(flaw: Flaw, other: Flaw) -> bool {
    let is_one_of = |flaw: Flaw, names: &[&str]| names.iter().any(|name| flaw.0.contains(&format!("\"{name}\"")));
    is_one_of(flaw, &["at-once", "immortal"]) && is_one_of(other, &["restart-expires", "by-record-time"])
        || is_one_of(flaw, &["immortal"]) && is_one_of(other, &["at-once", "empty-deletes"])
}

impl Example {
    /// Returns the exit code, and the harms of the failures.
    fn test(&self, sandbox: &Sandbox, flaws: &[Flaw], options: &str) -> (i64, BTreeSet<String>) {
        let apply = |code: String, (old, new): &Flaw| {
            assert_contains(&code, old);
            code.replace(old, new)
        };
        sandbox.write("driver.py", &flaws.iter().fold(self.code.to_owned(), apply));
        let line = format!("{TEST} --target 'python3 driver.py' --count {} --format json {options}", self.count);
        let report: Value = serde_json::from_slice(&sandbox.command(&line).output().unwrap().stdout).unwrap();
        let failed = report["traces"].as_array().unwrap().iter().filter(|it| it["verdict"] == "failed");
        let harms = failed.map(|it| format!("{} {} {}", it["id"], it["why"]["message"], it["why"]["further"]));
        (report["exit"].as_i64().unwrap(), harms.collect())
    }

    /// Writes `known.yaml`, which accepts this flaw.
    fn accept(&self, sandbox: &Sandbox, flaw: Flaw) {
        self.test(sandbox, &[flaw], "--expect known.yaml --update-expect");
        sandbox.write("known.yaml", &sandbox.read("known.yaml").replace("not explained yet", "It is known."));
    }

    /// Checks both laws. A list accepts each of the `accepted` flaws in turn.
    fn assert_laws(&self, accepted: impl IntoIterator<Item = Flaw>) {
        assert_eq!(self.test(&Sandbox::new(), &[], ""), (0, BTreeSet::new()));
        for flaw in self.flaws {
            assert_eq!(self.test(&Sandbox::new(), &[*flaw], "").0, 1, "{flaw:?}");
        }
        let mut combined = 0;
        let mut hidden = Vec::new();
        for flaw in accepted {
            let sandbox = Sandbox::new();
            self.accept(&sandbox, flaw);
            assert_ne!(self.test(&sandbox, &[flaw], "--expect known.yaml").0, 1, "{flaw:?}");
            for &other in self.flaws.iter().filter(|other| **other != flaw) {
                if !disables(flaw, other) && self.test(&sandbox, &[flaw, other], "--expect known.yaml").0 == 0 {
                    hidden.push(format!("{flaw:?} hides {other:?}"));
                }
                combined += 1;
            }
        }
        assert!(combined > 0 && hidden.is_empty(), "{hidden:#?}");
    }
}

#[test]
fn a_coordinators_accepted_flaw_hides_no_other() {
    Example { count: 2, flaws: &COORDINATORS.flaws[..2], ..COORDINATORS }.assert_laws([COORDINATORS.flaws[0]]);
}

#[test]
fn an_aborted_record_in_a_read_hides_no_lost_record() {
    let flaws = [("\"shows-aborted\" in TRAITS", "True"), ("\"aborted-replaces\" in TRAITS", "True")];
    let (_, harms) = LOGS.test(&Sandbox::new(), &flaws, "compaction/slip/aborted-data-mapped/s1/repaired");
    assert_contains(&Vec::from_iter(harms).concat(), "0 k=v stays, because no committed record has replaced it");
}

#[test]
fn a_report_shows_the_harm_that_the_list_lacks() {
    let refusal = "        for partition in request[\"offsets\"]:";
    let stores_refused =
        (refusal, "        self.offsets |= request[\"offsets\"]\n        for partition in request[\"offsets\"]:");
    let loses_commits = (
        "self.members.pop(request[\"member\"], None)",
        "[self.offsets.pop(p, None) for p in self.members.pop(request[\"member\"], Member()).granted]",
    );
    let sandbox = Sandbox::new();
    COORDINATORS.accept(&sandbox, stores_refused);
    assert_eq!(COORDINATORS.test(&sandbox, &[stores_refused], "--expect known.yaml").0, 0);
    let (exit, harms) = COORDINATORS.test(&sandbox, &[stores_refused, loses_commits], "--expect known.yaml");
    assert_eq!(exit, 1);
    let line = format!("{TEST} --target 'python3 driver.py' --count 6 --expect known.yaml");
    assert!(sandbox.run(&line, 1).lines().next().is_some_and(|first| first.contains("returns no offset")), "{harms:?}");
}

#[test]
fn an_update_gives_a_new_harm_no_old_reason() {
    let refuses_revoking = (
        "if partition not in member.granted or",
        "if partition not in self.share(member) or partition not in member.granted or",
    );
    let sandbox = Sandbox::new();
    COORDINATORS.accept(&sandbox, COORDINATORS.flaws[0]);
    assert_eq!(COORDINATORS.test(&sandbox, &[refuses_revoking], "--expect known.yaml --update-expect").0, 3);
    assert_contains(&sandbox.read("known.yaml"), "not explained yet");
}

#[test]
fn a_listed_harm_hides_no_other_cause() {
    let checks_one = ("for partition in request[\"offsets\"]:", "for partition in list(request[\"offsets\"])[:1]:");
    let ignores_epochs = ("member.granted[partition] <= ", "0 <= ");
    let sandbox = Sandbox::new();
    COORDINATORS.accept(&sandbox, checks_one);
    assert_eq!(COORDINATORS.test(&sandbox, &[checks_one], "--expect known.yaml").0, 0);
    assert_eq!(COORDINATORS.test(&sandbox, &[checks_one, ignores_epochs], "--expect known.yaml").0, 1);
}

#[test]
fn a_list_is_stale_once_the_driver_declares_or_skips_something_else() {
    let sandbox = Sandbox::new();
    COORDINATORS.accept(&sandbox, COORDINATORS.flaws[0]);
    for change in [("\"timers\"", ""), ("\"expire\", ", "")] {
        assert_ne!(COORDINATORS.test(&sandbox, &[COORDINATORS.flaws[0], change], "--expect known.yaml").0, 0);
    }
    let sandbox = Sandbox::new();
    assert_eq!(COORDINATORS.test(&sandbox, &[], "--expect known.yaml --update-expect").0, 0);
    assert_eq!(COORDINATORS.test(&sandbox, &[("\"timers\"", "")], "--expect known.yaml").0, 3);
}

#[test]
#[ignore = "runs in the release pass"]
fn every_flaw_of_every_example_is_red_and_hides_no_other() {
    for example in [COORDINATORS, FUNCTIONS, REPLICA_SETS, LOGS] {
        example.assert_laws(sample(example.flaws, 1).copied());
    }
}
