//! `show` and `gallery` on Kafka's protocols. `tests/browser` covers the pages and the explorer.

use std::fs;
use std::process::Command;

use fencepost_bugs::Bug;
use fencepost_engine::protocol::Catalogue;
use fencepost_engine::simulate::random_path;
use fencepost_model::render::show;
use fencepost_registry::Registry;
use {
    fencepost_compaction as compaction, fencepost_consumer as consumer, fencepost_fencing as fencing,
    fencepost_replication as replication,
};

use crate::answers::{with_files, words};
use crate::questions::expect;

/// Asserts the exit code, and returns standard output followed by standard error.
fn run(code: i32, arguments: &[&str]) -> String {
    let output = Command::new(env!("CARGO_BIN_EXE_fencepost-model")).args(arguments).output().expect("it starts");
    let text = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
    assert_eq!(output.status.code(), Some(code), "{arguments:?}\n{text}");
    text
}

#[test]
fn a_counterexample_shows_changes_and_ends_with_the_harm() {
    let text = run(0, &["show", "lost-ack"]);
    assert!(text.contains("high watermark 0 -> 1"), "{text}");
    assert!(text.ends_with("Offset 0 was acknowledged at step 12; the new leader C does not have it.\n"), "{text}");
    let verbose = run(0, &["show", "lost-ack", "--verbose"]);
    for detail in ["4.3 the high watermark rises", "in flight from"] {
        assert!(verbose.contains(detail) && !text.contains(detail), "{detail}");
    }
}

#[test]
fn a_finding_its_short_id_and_its_trace_are_the_same_counterexample() {
    let searched = run(0, &["show", "consumer/kip-320/replaced-record", "--violates", "P5-told"]);
    for name in ["replaced-record", "s15", "consumer/replaced-record/kip-320/violates-p5-told"] {
        let text = run(0, &["show", name]);
        let title = text.strip_suffix(&searched).unwrap_or_else(|| panic!("{text}"));
        assert_eq!(title.starts_with("replaced-record: A consumer"), !name.contains('/'), "{text}");
    }
    assert!(run(2, &["show", "lost-akc"]).contains("did you mean lost-ack"));
}

#[test]
fn the_story_of_every_finding_ends_with_its_harm() {
    let registry = Registry::shipped();
    for finding in Bug::modelled_findings() {
        let (configuration, path) = finding.story();
        let timeline =
            registry.resolve(configuration).expect("a configuration").timeline(&path.parse().expect("a path"));
        let timeline = timeline.expect("the path fits");
        let verdict = timeline.verdict(finding.properties[0]).expect("a violation");
        assert!(verdict.since == timeline.steps() && verdict.harm.is_some(), "{}", finding.name);
    }
    let text = run(0, &["show", "deleted-replica-elected"]);
    assert!(text.contains("6  the operator cancels the reassignment") && text.contains("Step 8 is the bug."), "{text}");
}

#[test]
fn a_question_is_explained_by_its_own_cause() {
    let explained = |arguments: &[&str], expected: &str| {
        let text = run(0, &[&["show"], arguments].concat()).replace('\n', " ");
        assert!(text.contains(expected), "{text}");
    };
    explained(&["minimum-raised", "--set", "brokers=2"], "Step 5 is the bug. The controller accepts a smaller ISR");
    explained(&["controller/fixed+cancel-keeps-added/one-move", "--violates", "C4"], "The planted bug acts at step 3.");
    explained(&["controller/kafka-4.4/loss-and-cancellation", "--violates", "C9"], "A known finding shows at step 10.");
}

#[test]
fn a_changed_finding_is_searched_again() {
    assert!(run(1, &["show", "replaced-record", "--set", "unclean=0"]).contains("P5-told"));
}

#[test]
fn stored_and_searched_lists_of_violations_agree() {
    let list = |arguments: &[&str], source| {
        let text = run(0, &[&["show", "consumer/kip-320/lost-suffix"], arguments].concat());
        assert!(text.contains(source) && text.contains("(P5-told): 11 steps"), "{text}");
        text.matches(" steps").count()
    };
    assert_eq!(list(&[], "stored results"), list(&["--set", "commits=1"], "within its bounds"));
}

#[test]
fn the_pictures_in_the_manual_are_current() {
    let pictures: Vec<_> = Bug::modelled_findings()
        .filter_map(|finding| {
            Some((finding.name, fs::read_to_string(format!("../docs/images/{}.svg", finding.name)).ok()?))
        })
        .collect();
    assert!(!pictures.is_empty());
    for (name, stored) in pictures {
        assert!(
            run(0, &["show", name, "--format", "svg"]) == stored,
            "run: fencepost-model show {name} --format svg > docs/images/{name}.svg"
        );
    }
}

#[test]
fn gallery_replaces_only_a_gallery() {
    let directory = tempfile::tempdir().expect("a directory");
    let (out, index) = (directory.path().to_str().expect("UTF-8"), directory.path().join("index.html"));
    let arguments = ["gallery", "--out", out, "fencing/slip/pending-partition-renewed/s5"];
    run(0, &arguments);
    run(0, &arguments);
    let page =
        fs::read_to_string(directory.path().join("fencing--slip--pending-partition-renewed--s5.html")).expect("a page");
    assert!(page.contains("&lt;= member epoch"), "text is escaped");
    fs::write(&index, "mine").expect("written");
    assert!(run(2, &arguments).contains("not a gallery"));
    assert_eq!(fs::read_to_string(index).expect("a file"), "mine");
}

/// In the explorer, a user can take any action, even after a violation. So every path must be displayable, not only the
/// stored ones.
#[test]
fn a_random_path_of_every_configuration_can_be_shown() {
    fn check<P: Catalogue>(registry: &Registry) {
        for (seed, configuration) in (0..).zip(P::configurations()) {
            let path = random_path(&configuration.protocol, seed, 0, 30);
            let instance = registry.find(&configuration.name).expect("a configuration");
            let svg = instance.timeline(&path).expect("it fits").svg(None);
            assert_eq!(svg.matches("band step").count(), path.steps(), "{}", configuration.name);
            assert!(show::text(instance.as_ref(), &path, None).expect("it fits").contains("initial state"));
        }
    }
    let registry = Registry::shipped();
    check::<fencing::Fencing>(&registry);
    check::<compaction::Compaction>(&registry);
    check::<replication::Replication>(&registry);
    check::<consumer::Consumer>(&registry);
}

fn story(release: &str, steps: &str, command: &str, code: i32) -> String {
    let folder = with_files(&[("s.yaml", &format!("configuration: compaction/{release}\nsteps: [{steps}]"))]);
    words(&expect(&folder, &format!("{command} s.yaml"), code, &[]))
}

/// Kafka answers such a fetch with `OFFSET_OUT_OF_RANGE`.
#[test]
fn only_a_fetch_below_the_log_start_is_shown_as_a_reset() {
    let reset = "offset 0 is out of range, so the consumer resets to the log start";
    assert!(story("4.4", "append l, append m, delete_records 1, read", "show", 0).contains(reset));
    let compacted = story("4.4", "append l, append l, read", "show", 0);
    assert!(compacted.contains("the consumer skips it") && !compacted.contains(reset), "{compacted}");
}

#[test]
fn a_tombstone_that_waits_for_another_round_is_not_said_to_stay_for_ever() {
    let steps = "{append: [l, tombstone]}, roll, clean, tick, tick, append m, roll, clean";
    let text = story("2.5", steps, "check", 1);
    for part in ["was due to go at time 2, but the next cleaning round needs new writes", "If each round merges"] {
        assert!(text.contains(part), "{text}");
    }
    story("2.5", &format!("{steps}, append m, roll, clean"), "check", 0);
}
