//! `hunt --against`, `--export` and what clients see differently. The experiment `patches` builds really patched programs.

use std::fs;
use std::os::unix::fs::PermissionsExt;

use fencepost_engine::script::NamedScript;
use fencepost_registry::Registry;
use serde_json::Value;

use crate::answers::words;
use crate::program::Folder;
use crate::questions::{expect, read};
use crate::result_pages::assert_pages_agree;

const HUNT: &str = "--effort 0.2 --threads 1 --json r.json";

fn with_script(text: &str) -> Folder {
    let folder = Folder::new();
    let path = folder.0.path().join("baseline");
    fs::write(&path, format!("#!/bin/sh\n{text}\n")).expect("a file");
    fs::set_permissions(path, fs::Permissions::from_mode(0o755)).expect("a mode");
    folder
}

#[test]
fn a_program_against_itself_has_no_difference() {
    let folder = Folder::new();
    expect(&folder, &format!("hunt gaps/4.4 --against fencepost-model {HUNT}"), 0, &["found no difference"]);
    let report = folder.report();
    let entries = report["verdicts"].as_array().expect("a list");
    assert!(entries.len() > 1, "{report}");
    for entry in entries {
        assert_eq!(entry["change"], "unchanged");
        assert_eq!(entry["runs"]["own"]["frames"], entry["runs"]["other"]["frames"]);
        assert!(entry["runs"]["own"]["frames"].is_array());
    }
    // The pages of a patch come from these runs alone, because no other program has its configurations.
    let mut added = report.clone();
    added["verdicts"][0]["change"] = "added".into();
    added["verdicts"][0]["configuration"] = "patched/model/bounds".into();
    fs::write(folder.0.path().join("r.json"), added.to_string()).expect("written");
    assert!(assert_pages_agree(&folder).contains("added"));
    added["verdicts"][0]["runs"]["own"]["lanes"] = serde_json::json!([]);
    fs::write(folder.0.path().join("r.json"), added.to_string()).expect("written");
    expect(&folder, "gallery --out g r.json", 2, &["a lane or a message that they lack"]);
}

#[test]
fn a_baseline_that_cannot_serve_or_that_dies_is_an_error_in_every_report() {
    for (script, error) in [
        ("exit 0", "cannot serve as the baseline: it is no fencepost-model"),
        ("echo fencepost baseline protocol 0", "cannot serve as the baseline: it has another version"),
        ("dd bs=1 count=4000 2>/dev/null | fencepost-model \"$@\"", "failed during the review"),
    ] {
        let folder = with_script(script);
        let text = expect(&folder, &format!("hunt gaps/4.4 --against ./baseline {HUNT} --junit j"), 2, &[error]);
        assert!(!text.contains("PASS") && read(&folder, "j").contains(error), "{text}");
    }
    expect(&Folder::new(), "hunt gaps/4.4 --against ./missing", 2, &["./missing cannot serve as the baseline"]);
}

#[test]
fn a_repeated_review_reads_the_baselines_results_and_reports_the_same() {
    let folder = Folder::new();
    let review = || {
        let against = env!("CARGO_BIN_EXE_fencepost-model");
        expect(&folder, &format!("hunt gaps/4.4 --rule checkpoints_log_start=true --against {against} {HUNT}"), 0, &[]);
        let report = folder.report();
        (report["verdicts"].clone(), report["coverage"].clone())
    };
    let first = review();
    let mut files = fs::read_dir(folder.0.path().join(".cache/fencepost/baselines")).expect("a folder");
    let path = files.next().expect("a file").expect("an entry").path();
    let kept = fs::read(&path).expect("results");
    assert_eq!(review(), first);
    assert!(fs::read(&path).expect("results") == kept, "the baseline has repeated a call");

    fs::write(&path, &kept[..kept.len() / 2]).expect("written");
    assert_eq!(review(), first);
}

#[test]
#[cfg(target_os = "linux")]
fn the_watchdog_ends_a_review_whose_baseline_is_silent_and_ends_that_baseline() {
    let folder = with_script("echo $$ >pid; echo fencepost baseline protocol 1; exec sleep 200");
    expect(&folder, "hunt gaps/4.4 --against ./baseline --time-limit 1", 4, &["the baseline's program may be stuck"]);
    let status = fs::read_to_string(format!("/proc/{}/status", read(&folder, "pid").trim())).unwrap_or_default();
    assert!(!status.contains("sleeping"), "{status}");
}

/// Applies `edit` to the fields of each step, as a patch to the model's types would.
fn edited(named: &NamedScript, edit: &dyn Fn(&str) -> String, keeps_words: bool) -> NamedScript {
    let mut data = serde_json::to_value(named).expect("plain data");
    for step in data["steps"].as_array_mut().expect("a list") {
        step["fields"] = edit(step["fields"].as_str().expect("text")).into();
        if !keeps_words {
            step["words"] = Value::from("other words");
        }
    }
    serde_json::from_value(data).expect("a script")
}

#[test]
fn a_path_crosses_to_a_program_with_another_field_or_other_names() {
    let registry = Registry::shipped();
    let instance = registry.resolve("replication/kafka-4.4/starter").expect("a configuration");
    let mut changed = 0;
    for number in 0..20 {
        let path = instance.random_path(1, number, 25);
        let named = instance.named(&instance.script(&path));
        let renamed = edited(&named, &|fields| fields.replace("\"Fetch", "\"Pull").replace("Produce", "Write"), true);
        let without_field = edited(&named, &|fields| fields.replace("\"broker_epoch\":1,", ""), false);
        changed += usize::from(
            format!("{without_field:?}").len() < format!("{:?}", edited(&named, &str::to_owned, false)).len(),
        );
        for other in [named, renamed, without_field] {
            assert_eq!(instance.replayed(&instance.read(&other)), path);
        }
    }
    assert!(changed > 10);
}

#[test]
fn a_review_shows_what_clients_see_and_exports_what_it_adds() {
    let folder = Folder::new();
    let text = expect(
        &folder,
        &format!("hunt fencing/4.4 --rule commit_check=strict --export out --verbose {HUNT}"),
        1,
        &["Exported out/"],
    );
    assert!(assert_pages_agree(&folder).contains("added"));
    assert!(words(&text).contains("Also differs: a commit that is accepted in Kafka 4.4.0 is now rejected"), "{text}");
    let report = folder.report();
    let differences = report["differences"].as_array().expect("a list");
    assert!((1..=3).contains(&differences.len()) && differences.iter().all(|one| one["events"].is_array()), "{report}");
    let configuration = differences[0]["configuration"].as_str().expect("a name");
    assert!(configuration.starts_with("fencing/") && text.contains(&format!("state of {configuration}\n")), "{text}");
    let trace = read(&folder, crate::questions::saved_path(&text, "out/rule-commit-check-owner-commit-accepted-"));
    assert!(trace.contains("release: '4.4.0'") && !trace.contains("STALE_MEMBER_EPOCH\n  }"), "{trace}");
}
