//! `fuzz` finds planted mutants, shrinks them, and saves traces that replay.

use crate::sandbox::{Sandbox, assert_contains};

#[test]
#[ignore = "runs in the release pass"]
fn a_planted_mutant_is_found_shrunk_and_saved() {
    for (mutant, max_steps) in [
        ("abort-commits", 3),
        ("granted-at-once", 4),
        ("aborted-records-kept", 6),
        ("tombstones-dropped-at-once", 5),
        ("truncation-keeps-round", 12),
    ] {
        let sandbox = Sandbox::new();
        sandbox.run(&format!("fencepost-conformance fuzz --variant kafka-4.4 --mutant {mutant}"), 1);
        let trace = sandbox.run("cat fuzz-*.yaml", 0);
        assert!(trace.matches("- do:").count() <= max_steps, "{trace}");
        sandbox.run("fencepost-conformance replay fuzz-*.yaml", 0);
        sandbox.write(
            "planted.yaml",
            &trace.replace("{variant: kafka-4.4}", &format!("{{variant: kafka-4.4, mutants: [{mutant}]}}")),
        );
        sandbox.run("fencepost-conformance replay planted.yaml", 1);
    }
}

#[test]
fn an_edited_trace_is_kept() {
    let sandbox = Sandbox::new();
    let fuzz = "fencepost-conformance fuzz --mutant abort-commits --out new";
    sandbox.run(&format!("{fuzz}; for file in new/*; do echo '# mine' >> $file; done; {fuzz}"), 1);
    assert_eq!(sandbox.run("ls new | grep -c .; cat new/* | grep -c mine", 0), "2\n1\n");
}

#[test]
fn the_report_says_what_was_not_tested() {
    let fuzz = |variant| Sandbox::new().run(&format!("fencepost-conformance fuzz --count 1 --variant {variant}"), 0);
    assert_contains(&fuzz("4.3.1"), "compaction (4.3.1): 1 agreed");
    assert_contains(&fuzz("no-fencing"), "compaction: not tested");
    assert_contains(&fuzz("no-fencing"), "compared with itself");
}

#[test]
fn the_seed_decides_the_sequences() {
    // The time varies.
    let run = |seed| {
        let line = format!("fencepost-conformance fuzz --count 5 --seed {seed} > out && sed 's/[0-9.]* s)$//' out");
        Sandbox::new().run(&line, 0)
    };
    assert_eq!(run(7), run(7));
    assert_ne!(run(7), run(70));
}

#[test]
fn a_run_that_compares_nothing_is_an_error() {
    for (arguments, message) in [
        ("--target 'python3 faulty.py fence' --count 2", "0 agreed, 2 inconclusive"),
        ("--variant kafka-9", "unknown variant"),
        ("--mutant typo", "unknown mutant"),
        ("--out kafka-logs/t-0/new", "cannot write"),
    ] {
        assert_contains(&Sandbox::new().run(&format!("fencepost-conformance fuzz {arguments}"), 2), message);
    }
}
