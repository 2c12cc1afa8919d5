//! A user's own steps and questions. `tests/browser` replays such steps on the reference.

use fencepost_engine::limits::{Limits, Silent, StopReason};
use fencepost_fencing::Fencing;
use fencepost_registry::Registry;
use fencepost_replication::Replication;

use crate::program::Folder;
use crate::questions::{expect, read};

const THREE: &str = "replication/kafka-4.4/starter-3-brokers";
/// A is the only ISR member. It acknowledges a record, and B then leads without it.
const UNCLEAN: &str = "show replication/kafka-4.4/general:start.isr=A:writes=1,0:fences=1:fenced=A:unclean=1 \
    --step 'A appends' --step 'fences A' --step uncleanly --step 'B applies metadata: B leads'";

#[test]
fn words_must_select_exactly_one_action() {
    let folder = Folder::new();
    expect(&folder, &format!("show {THREE} --step 'ELECTS  b'"), 0, &["elects B", "violates no property", "B applies"]);
    let several = expect(&folder, &format!("show {THREE} --step elects"), 2, &["2 actions", "elects B", "elects C"]);
    assert!(!several.contains("fences"), "{several}");
    for words in ["'elects D'", "lects", "''", "99"] {
        expect(&folder, &format!("show {THREE} --step {words}"), 2, &["step 1", "no action", "elects B", "fences A"]);
    }
    expect(&folder, &format!("show {THREE} --path 0/99"), 2, &["step 1 takes action 99"]);
}

#[test]
fn a_delivery_is_selected_by_either_wording_or_by_its_index() {
    let show = |steps: &str| {
        expect(&Folder::new(), &format!("show {THREE} --step 'B runs' {steps}"), 0, &["A receives from B"])
    };
    for steps in ["--step 'B -> A'", "--step 'A receives from B'"] {
        assert_eq!(show(steps), show("--step 0"));
    }
}

#[test]
fn a_path_names_the_properties_that_it_violates_or_switches_off() {
    let folder = Folder::new();
    expect(&folder, UNCLEAN, 0, &["violates no property", "Not checked after an unclean election"]);
    expect(&folder, &format!("{UNCLEAN} --violates P1d"), 1, &["do not violate no-acked-record-lost"]);
    let violations = ["Step 3 also violates isr-has-committed", "no-acked-record-lost (P1d) \"a live leader"];
    expect(&folder, &format!("{UNCLEAN} --unconditional"), 0, &violations);
    let violations =
        ["Step 3 violates isr-has-committed", "Step 4 violates leader-has-committed (P1b), no-acked-record-lost"];
    expect(&folder, &format!("{UNCLEAN} --unconditional --format html"), 0, &violations);
    expect(&folder, &format!("{UNCLEAN} --unconditional --format html"), 0, &["</b> also violates the property"]);
    expect(&folder, &format!("{UNCLEAN} --unconditional --violates P1d --format yaml"), 0, &["property: P1d"]);
}

#[test]
fn each_path_has_its_own_trace_id_and_its_trace_opens_again() {
    let folder = Folder::new();
    let ids = ["elects B", "elects C"].map(|step| {
        expect(&folder, &format!("show {THREE} --step '{step}' --format yaml > t.yaml"), 0, &[]);
        expect(&folder, "show t.yaml", 0, &[step]);
        read(&folder, "t.yaml").lines().find(|line| line.starts_with("id:")).expect("an id").to_owned()
    });
    assert_ne!(ids[0], ids[1]);
}

#[test]
fn an_own_invariant_gets_the_path_of_the_property_that_it_restates() {
    let (registry, limits) = (Registry::shipped(), Limits::default());
    // The second configuration runs in a private model.
    for change in ["", ":split_fetches=true"] {
        let name = format!("replication/4.4/starter-2:unclean=1{change}");
        let found = registry.shortest_path::<Replication>(&name, &limits, |_, state| {
            let [a, b] = state.actors.brokers() else { panic!("there are two brokers") };
            a.acked != 0 && b.leads() && b.log.end == 0
        });
        let (instance, found) = found.expect("a configuration");
        let built_in = instance.shortest(instance.find_property("P1d").expect("a property"), &limits, &Silent);
        assert_eq!(found.path, Some(built_in.path.expect("an unclean election loses a record")));
    }
}

#[test]
fn an_own_question_covers_the_initial_state_and_reports_a_limit_or_another_model() {
    let (registry, limits) = (Registry::shipped(), Limits { states: Some(10), ..Limits::default() });
    let ask = |answer| registry.shortest_path::<Replication>(THREE, &limits, |_, _| answer).expect("a configuration").1;
    assert_eq!(ask(true).path.map(|path| path.steps()), Some(0));
    assert_eq!(ask(false).cut, Some(StopReason::States));
    let other = registry.shortest_path::<Fencing>(THREE, &limits, |_, _| false);
    assert!(other.is_err_and(|error| error.contains("not a configuration of the model")));
}
