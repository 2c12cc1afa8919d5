//! What the catalogue knows about Kafka's own changes, and where its knowledge ends.

use fencepost_bugs::Bug;
use fencepost_bugs::history::release_table;

use crate::findings::{entries, folder, statuses};
use crate::program::Folder;
use crate::questions::expect;

#[test]
fn every_ticket_leads_to_its_finding_which_names_the_pull_request() {
    let folder = Folder::new();
    let changes: Vec<_> = Bug::findings().flat_map(|bug| bug.changes.iter().map(move |change| (bug, change))).collect();
    assert!(changes.iter().any(|(bug, change)| bug.name == "interrupted-bootstrap" && change.pull_request == 23569));
    for (bug, change) in changes {
        for ticket in &change.tickets {
            expect(&folder, &format!("findings {ticket}"), 0, &[bug.name, ticket, &change.pull_request.to_string()]);
        }
    }
}

#[test]
fn a_ticket_is_no_rule_unless_our_rule_does_what_its_change_does() {
    let folder = Folder::new();
    let refusal = ["no rule is known to do what Kafka's change for KAFKA-21646 does", "stale-join"];
    expect(&folder, "check fencing/4.4/fetch --rule KAFKA-21646=applied --list", 2, &refusal);
    expect(&folder, "check compaction/4.4/general --rule KAFKA-21410=applied --list", 0, &[]);
}

/// Checks Kafka 4.4.0 in these bounds, which keeps `property`, and then with the changes. Returns true if they keep it too.
fn keeps(property: &str, bounds: &str, changes: &str) -> bool {
    let folder = Folder::new();
    let holds = |changes: &str| {
        let (_, text) = folder.run(&format!("check {bounds} {changes} --json r.json"));
        let report = folder.report();
        let verdicts = report["verdicts"].as_array().unwrap_or_else(|| panic!("{text}"));
        verdicts.iter().all(|verdict| verdict["name"] != property || verdict["found"] == "holds")
    };
    assert!(holds(""), "{bounds}");
    holds(changes)
}

const MOVE: &str = "replication/4.4.0/general:start.leader=B:writes=1,1,0,0:chosen=2:moves=B";
const STALLED_MOVE: &str = "replication/4.4.0/general:writes=1,1,0,0:chosen=2:moves=B:rule.moved_epoch=kept";

#[test]
fn without_the_mark_a_move_between_disks_loses_a_record_unless_the_swap_compares_epochs() {
    let change = "--rule KAFKA-18477=applied";
    assert!(!keeps("no-acked-record-lost", MOVE, change));
    assert!(keeps("no-acked-record-lost", MOVE, &format!("{change} --rule future_swap=end-offset-and-epoch")));
}

#[test]
fn a_patch_release_has_the_changes_of_its_candidate_and_says_that_it_is_unseen() {
    let folder = Folder::new();
    let (_, printed) = folder.run("check tiering/4.4.1/bootstrap --print-config");
    assert!(printed.contains("downloads_first: true"), "{printed}");
    for (release, is_unseen) in [("4.4.0", false), ("4.4.1", true)] {
        let (_, text) = folder.run(&format!("check gaps/{release}/general:writes=1 --verbose"));
        assert_eq!(crate::answers::words(&text).contains("The last known release of this line"), is_unseen, "{text}");
    }
}

#[test]
fn the_name_of_a_pending_change_leads_to_its_review_and_its_finding() {
    for command in ["check", "show"] {
        let (code, text) = Folder::new().run(&format!("{command} PR-24911"));
        assert!(code == 2 && text.contains("hunt controller/latest --rule PR-24911=applied"), "{text}");
    }
    let (code, text) = Folder::new().run("findings PR-24911");
    assert!(code == 0 && text.starts_with("dropped-disk-elected:"), "{text}");
}

#[test]
#[ignore = "runs in the release pass"]
fn a_review_shows_the_loss_of_a_cause_that_also_stalls() {
    let (code, text) = Folder::new().run("hunt replication/4.4 --rule KAFKA-18477=applied --effort 0.2");
    assert_eq!(code, 1, "{text}");
    let is_first = |loss: &str| text.contains(&format!("introduced  {loss}: breaks this promise"));
    assert!(["no-acked-record-lost", "leader-has-committed", "isr-has-committed"].into_iter().any(is_first), "{text}");
}

#[test]
fn without_the_mark_a_move_between_disks_stalls_unless_an_unknown_epoch_is_removed() {
    let change = "--rule KAFKA-18477=applied --rule future_swap=end-offset-and-epoch";
    assert!(!keeps("replicas-catch-up", STALLED_MOVE, change));
    assert!(keeps("replicas-catch-up", STALLED_MOVE, &format!("{change} --rule future_unknown_epoch=removed")));
}

#[test]
fn distrusting_a_broker_without_its_other_disk_loses_a_record() {
    assert!(!keeps("leader-has-acked", "controller/4.4.0/other-disk", "--rule PR-24911=applied"));
    assert!(keeps("leader-has-acked", "controller/4.4.0/other-disk", "--rule offline_replica_leaves_elr=true"));
}

#[test]
fn the_last_member_of_the_isr_does_not_replace_a_leader_that_is_stored_from_an_earlier_outage() {
    // A fails with ELR on, and B leads and fails with ELR off. B returns without its log after ELR is switched on.
    let bounds = "controller/4.4.0/general:brokers=2:replicas=2:down=B:crashes=2:lossy=true:switches=2";
    let path = "0/2/0/0/2/0/2/0/0/2/0/0/0/2/0/1/0/0";
    let (code, trace) =
        Folder::new().run(&format!("show {bounds} --rule KAFKA-21982=applied --path {path} --format yaml"));
    assert_eq!(code, 0, "{trace}");
    let (_, last_state) = trace.rsplit_once("partition: {").expect("the trace has a partition");
    assert!(last_state.starts_with("leader: null") && last_state.contains("last_known_leader: A"), "{last_state}");
}

#[test]
fn a_static_member_fails_if_its_failed_join_survives_a_fail_over() {
    let bounds = "general:statics=a,b:outside=1:fail_overs=1";
    assert!(!keeps("fenced-client-rejoins", &format!("fencing/4.4.0/{bounds}"), "--set surviving_writes=true"));
    assert!(keeps("fenced-client-rejoins", &format!("fencing/4.4.1/{bounds}"), "--set surviving_writes=true"));
}

#[test]
fn a_member_whose_leave_is_reverted_stays_for_good_unless_its_timer_restarts() {
    let bounds = "fencing/4.4.0/general:partitions=1:targets=1:commits=0:leaves=1:sessions=1:fail_overs=1";
    assert!(!keeps("group-converges", bounds, "--set failed_writes=true"));
    assert!(keeps("group-converges", bounds, "--set failed_writes=true --rule KAFKA-21279=applied"));
}

#[test]
fn with_the_assignor_in_the_background_a_rejoin_revives_a_commit_without_an_interval() {
    let bounds = "fencing/4.4.0/general:partitions=1:targets=1:commits=1:leaves=1:returns=1";
    assert!(!keeps("no-zombie-commit", bounds, "--rule KAFKA-20292=applied"));
    let owned = "--rule commit_check=assignment-epoch-owned";
    assert!(keeps("no-zombie-commit", bounds, &format!("--rule KAFKA-20292=applied {owned}")));
}

#[test]
fn a_follower_that_fetches_its_recovered_tail_again_hides_a_divergence() {
    let bounds = "replication/4.4.0/general:elr=false:writes=1,0,0,0:crashes=1,0,0,0";
    assert!(!keeps("follower-log-is-prefix", bounds, "--rule PR-24497=applied"));
}

#[test]
fn every_pending_change_is_a_rule_under_each_of_its_names_and_has_a_review() {
    let folder = Folder::new();
    let page = std::fs::read_to_string("../docs/findings/pending-changes.md").expect("the page exists");
    for change in &release_table().pending {
        assert!(page.contains(&change.pull_request.to_string()), "{}", change.pull_request);
        let [key, without, with] = &change.rules[0];
        let start = format!("check {}/4.4.0/general --print-config", change.protocol);
        expect(&folder, &start, 0, &[&format!("{key}: {without}")]);
        for name in change.names() {
            expect(
                &folder,
                &format!("check {}/4.4.0/general --rule {name}=applied --list", change.protocol),
                0,
                &[&format!("{key}={with}")],
            );
        }
    }
}

#[test]
fn no_finding_is_present_in_a_patch_after_the_last_known_one() {
    let folder = Folder::new();
    let present = |release: &str| {
        let entries = entries(&folder, &format!("--release {release}"));
        entries.iter().filter(|entry| entry["presence"] == "present" && entry["changes"].is_array()).count()
    };
    for last in release_table().replayed.iter().filter(|release| release.unseen_after().is_none()) {
        expect(&folder, &format!("findings --release {}.77", last.minor()), 0, &["only up to"]);
        assert_eq!(present(&format!("{}.77", last.minor())), 0, "after {last}");
    }
    assert!(present("4.4.0") > 0);
}

#[test]
fn a_file_of_an_unknown_kind_keeps_the_other_files_from_ruling_a_bug_out() {
    let classic = "bootstrap.servers=localhost:9092\ngroup.id=audit\ngroup.protocol=classic\n";
    let spring = "spring.kafka.consumer.group-id=billing\nspring.kafka.consumer.properties.group.protocol=consumer\n";
    let folder = folder(&[("audit.properties", classic), ("spring.properties", spring)]);
    statuses(&folder, "--config audit.properties", &[("early-auto-commit", "ruled-out")]);
    statuses(&folder, "--config audit.properties --config spring.properties", &[("early-auto-commit", "applies")]);
}

#[test]
fn a_release_that_names_kraft_outweighs_a_leftover_key_of_zookeeper() {
    let folder = folder(&[("msk.properties", "min.insync.replicas=2\nzookeeper.session.timeout.ms=18000\n")]);
    statuses(&folder, "--release 3.9.x --config msk.properties", &[("KIP-903", "applies")]);
    statuses(&folder, "--release 3.9.x.kraft --config msk.properties", &[("KIP-903", "")]);
}

#[test]
fn a_quoted_string_may_continue_at_any_column() {
    let compose = |indent: usize| {
        let rest = " ".repeat(indent);
        format!(
            "services:\n  kafka:\n    image: apache/kafka:4.1.1\n    command:\n      - \"sleep 5 &&\n\n{rest}echo a &&\n\
             {rest}echo b\"\n    environment:\n      KAFKA_NODE_ID: 1\n      KAFKA_MIN_INSYNC_REPLICAS: 2\n"
        )
    };
    let read = |indent| entries(&folder(&[("compose.yaml", &compose(indent))]), "--config compose.yaml");
    let clean = read(10);
    for indent in [0, 4, 7] {
        assert_eq!(read(indent), clean, "with {indent} spaces");
    }
}

#[test]
fn a_commit_with_an_unknown_epoch_is_tried_without_any_fault() {
    let folder = Folder::new();
    let (code, text) = folder.run("check fencing/4.4+newer-epoch-accepted/general:commits=1");
    assert!(code == 1 && text.contains("former-owner-fenced (S21) fails in 1 step"), "{text}");
    assert_eq!(folder.run("check fencing/4.4/general:commits=1").0, 0);
}
