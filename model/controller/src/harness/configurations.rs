//! The variants, the named bounds, and the keys that users can set.

use fencepost_terms::variants::controller::ControllerRules;
use serde_json::json;

use super::display::NAMES;
use super::events::Event;
use crate::Controller;
use crate::enabled::MOST_MINIMUM;
use crate::message::Step;
use crate::metadata::Set;
use crate::resend::MOST_COPIES;
use crate::setting::{Bounds, Mutant, Setting};
use fencepost_engine::harness::scenario::Scenarios;
use fencepost_engine::harness::tunable::{Tunable, Variant, mutants};
use fencepost_engine::keys::{Key, only_existing_brokers, positive, within};
use fencepost_engine::nouns::Noun;
use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::protocol::Tier::{Full, Smoke};
use fencepost_engine::protocol::{Catalogue, Configuration, Goal};
use fencepost_engine::repeat::same_kind;
use fencepost_engine::world::{Action, ActionOf};

pub const KAFKA: &str = "kafka-4.4";
pub const FIXED: &str = "fixed";

type List = Scenarios<Mutant, Bounds>;

/// The idle bounds with changes, which are written as in a configuration's name.
fn with(changes: &str) -> Bounds {
    let mut bounds = Bounds::idle();
    for (name, value) in changes.split(':').map(|change| change.split_once('=').expect("a key and a value")) {
        let mut keys = Controller::keys(&mut bounds);
        let key = keys.iter_mut().find(|key| key.about.name == name).expect("a known key");
        (key.store)(value).expect("an allowed value");
    }
    bounds
}

/// The name, the bounds and the purpose of each scenario that shows a finding. Both variants run them. The fixed one still has
/// the findings whose only fix does harm.
#[rustfmt::skip]
const FINDINGS: &[(&str, &str, &str)] = &[
    ("cancel-and-repeat", "down=B,C:reassignments=2:cancellations=1:stops=1", "a removed replica is added again during an outage"),
    ("dropped-disk", "down=C:disk_failures=1:stops=1", "an eligible replica restarts without its failed disk"),
    ("switched-off", "down=B,C:switches=1:settings=1:writes=1:stops=1", "ELR is switched off, and the minimum is lowered"),
    ("late-minimum", "replicas=2:min_isr=1:late=A:settings=1:writes=1:shrinks=1:crashes=1", "the leader shrinks the ISR under an old minimum"),
    ("late-minimum-and-fence", "replicas=2:min_isr=1:late=A:settings=1:writes=1:fences=2", "a new minimum and a smaller ISR arrive together"),
    ("outage-minimum", "down=A,B,C:settings=1", "the minimum changes while all replicas are down"),
    ("outage-switch-off", "down=A,B,C:switches=1", "ELR is switched off while all replicas are down"),
    ("outage-switch-on", "elr=false:down=B,C:crashes=1:switches=1", "ELR is switched on after the last replica has crashed"),
    ("outage-disk", "down=A,B,C:disk_failures=1", "a disk fails while its broker is fenced"),
    ("outage-resize", "brokers=3:down=A,B,C:reassignments=1:resizes=true", "replicas are removed while all are down"),
    ("deleted-after-minimum", "down=B,C:crashes=1:settings=1:topic_deletion=true", "a topic is deleted after its ELR was cleared"),
    ("deleted-in-outage", "down=A,B,C:topic_deletion=true:disk_failures=1", "a topic without an ISR is deleted, and a disk fails"),
    ("changed-target", "replicas=2:reassignments=2:cancellations=1", "a reassignment gets a new target"),
    ("delete-records", "down=B,C:deletions=1:stops=1", "records are deleted while an eligible replica is down"),
    ("offline-replica", "brokers=2:replicas=1:min_isr=1:reassignments=1:disk_failures=1:crashes=1", "a new replica's disk fails while it is proposed for the ISR"),
    ("proposed-replica", "brokers=2:replicas=1:min_isr=1:reassignments=1:fences=1:deletions=1", "records are deleted while a proposed replica is fenced"),
    ("rejoin", "replicas=2:min_isr=1:down=B:deletions=1:stops=1", "a follower rejoins after DeleteRecords"),
];

/// Like [`FINDINGS`], for the violations that the fixed variant has too.
#[rustfmt::skip]
const IN_BOTH_VARIANTS: &[(&str, &str, &str)] = &[
    ("resent-proposal", "brokers=2:replicas=2:min_isr=1:down=B:writes=1:fences=1:stops=1:resends=1", "a rejected proposal has a late copy"),
    ("resent-reassignment", "brokers=3:replicas=2:reassignments=1:cancellations=1:resends=1", "a cancelled reassignment has a late copy"),
    ("loss-and-crash", "brokers=2:replicas=2:crashes=2:lossy=true:acked_records_survive=true", "both replicas crash, and one loses its records"),
    ("loss-and-minimum", "brokers=2:replicas=2:down=B:settings=1:crashes=1:lossy=true:acked_records_survive=true", "the minimum is set, and the last ISR member loses its records"),
    ("loss-and-cancellation", "replicas=2:down=B,D:writes=1:reassignments=1:cancellations=1:crashes=1:lossy=true:acked_records_survive=true", "a reassignment is cancelled, and the last ISR member loses its records"),
];

fn designs(list: &mut List) {
    for (name, changes, reason) in FINDINGS {
        list.add(Smoke, name, with(changes)).about(reason).under(&[KAFKA]);
        list.add(Full, name, with(changes)).about(reason).under(&[FIXED]);
    }
    let mut add = |name, changes, reason| {
        list.add(Smoke, name, with(changes)).about(reason).under(&[KAFKA]);
    };
    add(
        "restart",
        "crashes=1:lossy=true:writes=1:elections=1",
        "a replica crashes during a write, and may lose its records",
    );
    add("last-replica", "down=B,C:crashes=2:lossy=true", "the last replicas crash");
    add("late-leader", "late=A:fences=1:shrinks=1", "a leader with late metadata proposes an ISR");
    add(
        "new-replica",
        "replicas=1:brokers=2:min_isr=1:reassignments=1:disk_failures=1",
        "a new replica's disk fails before it is reported",
    );
    add(
        "other-disk",
        "brokers=2:replicas=2:down=B:crashes=1:lossy=true:drops_disks=true",
        "an eligible replica returns without its other disk, and the leader loses its records",
    );
    for (name, changes, reason) in IN_BOTH_VARIANTS {
        list.add(Full, name, with(changes)).about(reason).under(&[KAFKA, FIXED]);
    }
    let all = "brokers=5:writes=2:late=A,B,C,D,E:stops=2:fences=2:crashes=2:lossy=true:disk_failures=2:shrinks=2:elections=1:\
               reassignments=3:resizes=true:cancellations=1:settings=3:switches=2:deletions=2";
    let walks = fencepost_engine::protocol::Walks { seed: 0, number: 20_000, steps: 120 };
    list.add(Full, "everything", with(all)).about("every event on five brokers").under(&[FIXED]).sampled(walks);
}

fn planted(list: &mut List) {
    let mut case = |mutant, name, changes, properties| {
        list.case(mutant, (name, with(changes))).violates(properties);
    };
    case(Mutant::MinimumKeepsElr, "lowered-minimum", "down=B,C:settings=1:writes=1", &["C2"]);
    case(Mutant::RegistersUnfenced, "quick-restart", "elr=false:crashes=1:lossy=true", &["C1"]);
    case(Mutant::CompletionNeedsAll, "one-move", "down=C:reassignments=1:cancellations=1", &["C8"]);
    case(Mutant::CancelKeepsAdded, "one-move", "down=C:reassignments=1:cancellations=1", &["C4"]);
    case(
        Mutant::PartitionEpochIgnored,
        "stale-proposal",
        "brokers=3:min_isr=1:late=A:writes=1:shrinks=1:fences=1",
        &["C2"],
    );
    case(Mutant::ElrNotElected, "outage", "down=A,B,C", &["C6"]);
    case(Mutant::DeletionKeepsElrIndex, "deleted-topic", "down=B,C:crashes=1:topic_deletion=true", &["C5"]);
    // The controller's responses do not show the brokers' mutants, so those have no trace.
    list.case(Mutant::WatermarkBelowMinimum, ("below-minimum", with("down=B,C:writes=1")));
    list.case(Mutant::DeletionAnsweredAtOnce, ("one-deletion", with("deletions=1:stops=1")));
    list.case(Mutant::RejectedProposalKept, ("rejected-proposal", with("down=C:fences=1")));
    // The traces of dropped-disk-elected already show this one.
    list.add(Full, "new-disk", with("brokers=3:down=A,B,C:disk_failures=1:replaces_disks=true"))
        .about("the last leader returns first from an outage, with a new disk")
        .mutant(FIXED, Mutant::DirectoryClearsElr);
}

pub(super) fn scenarios() -> List {
    let starter = with("down=C:writes=1:crashes=1:lossy=true:stops=1");
    List::of(FIXED, &[designs, planted]).with_general(Bounds::idle()).with_starters(KAFKA, [starter; 2])
}

impl Catalogue for Controller {
    fn configurations() -> Vec<Configuration<Self>> {
        scenarios().configurations(|variant, mutant, scenario| {
            let rules = if variant == FIXED { ControllerRules::FIXED } else { ControllerRules::KAFKA };
            Some(Self::new(Setting { rules, bugs: Bugs::of(&[mutant]), bounds: scenario.bounds }))
        })
    }

    fn goals() -> Vec<Goal> {
        super::goals::goals()
    }

    fn fixed(&self) -> Option<(&'static str, Self)> {
        Some((
            FIXED,
            Self::new(Setting { rules: ControllerRules::FIXED, bugs: Bugs::default(), bounds: self.setting.bounds }),
        ))
    }

    /// A proposal's epochs depend on the rules.
    fn same_choice(one: &ActionOf<Self>, other: &ActionOf<Self>) -> bool {
        match (one, other) {
            (Action::Timeout(_, Step::AlterPartition(one)), Action::Timeout(_, Step::AlterPartition(other))) => {
                one.leader == other.leader
            }
            (Action::Timeout(id, Step::Resent(one)), Action::Timeout(_, Step::Resent(other)))
            | (Action::Timeout(id, Step::Abandoned(one)), Action::Timeout(_, Step::Abandoned(other))) => {
                Self::same_choice(&Action::Timeout(*id, one.first_step()), &Action::Timeout(*id, other.first_step()))
            }
            // A broker has one disk in bounds without disk failures.
            (
                Action::Timeout(_, Step::Register { broker, clean, disks }),
                Action::Timeout(_, Step::Register { broker: other, clean: other_clean, disks: other_disks }),
            ) => (broker, clean) == (other, other_clean) && disks.has(0) && other_disks.has(0),
            _ => same_kind(one, other),
        }
    }
}

impl Tunable for Controller {
    type Bounds = Bounds;
    type Mutant = Mutant;
    type Rules = ControllerRules;

    const FIXED: &'static str = FIXED;

    fn variants() -> Vec<Variant> {
        vec![
            Variant {
                name: KAFKA,
                summary: "The KRaft controller with eligible leader replicas (KIP-966).",
                kafka: &["4.1", "4.2", "4.3", "4.4"],
                rules: json!(ControllerRules::KAFKA),
            },
            Variant {
                name: FIXED,
                summary: "The fixed variant: Kafka 4.4 with our proposed rules for this model.",
                kafka: &[],
                rules: json!(ControllerRules::FIXED),
            },
        ]
    }

    fn mutants() -> Vec<(Mutant, String, &'static str)> {
        mutants()
    }

    fn bounds(&self) -> Bounds {
        self.setting.bounds
    }

    fn keys(bounds: &mut Bounds) -> Vec<Key<'_>> {
        let (controller, cluster) = (&mut bounds.controller, &mut bounds.cluster);
        let (reassigns, crashes) = (controller.reassignments > 0, cluster.crashes > 0);
        vec![
            Key::number("brokers", &mut bounds.brokers, 1..=5, "Brokers in the cluster").counts(Noun::Broker),
            Key::number("replicas", &mut bounds.replicas, 1..=5, "Replicas at the start; A leads")
                .counts(Noun::Replica)
                .kafka("replication.factor"),
            Key::number("min_isr", &mut bounds.min_isr, 1..=MOST_MINIMUM, "The minimum ISR at the start")
                .kafka("min.insync.replicas"),
            Key::flag("elr", &mut bounds.elr, "Eligible leader replicas are on at the start")
                .kafka_as("eligible.leader.replicas.version", positive),
            Key::number("records", &mut bounds.records, 0..=3, "Acknowledged records at the start")
                .limits(&[Noun::Record]),
            Key::set(
                "down",
                &mut bounds.down.0,
                NAMES,
                "The brokers that have shut down at the start, from the last to A",
            ),
            Key::number("writes", &mut cluster.writes, 0..=4, "Records written with acks=all").counts(Noun::Record),
            Key::set("late", &mut bounds.late.0, NAMES, "The brokers that can apply metadata and settings late")
                .fault(Event::LateMetadata, "late metadata")
                .needs(true, "a change that concerns one of these brokers"),
            Key::budget("stops", &mut controller.stops, 6, "Controlled shutdowns; a broker can always restart")
                .fault(Event::Stop, "controlled shutdowns"),
            Key::budget("fences", &mut controller.fences, 6, "Session timeouts of running brokers")
                .counts(Noun::Fence)
                .fault(Event::Fence, "fencing"),
            Key::budget("crashes", &mut cluster.crashes, 6, "Broker crashes")
                .counts(Noun::Crash)
                .fault(Event::Crash, "broker crashes"),
            Key::flag("lossy", &mut bounds.lossy, "A crash can lose the broker's records")
                .fault(Event::LossyCrash, "crashes that lose records")
                .needs(crashes, "crashes"),
            Key::budget("disk_failures", &mut cluster.disk_failures, 4, "Failures of one of a broker's two disks")
                .fault(Event::DiskFailure, "disk failures"),
            Key::flag(
                "replaces_disks",
                &mut bounds.replaces_disks,
                "A failed disk is always replaced before a restart",
            )
            .only_with("disk_failures"),
            Key::budget("shrinks", &mut cluster.shrinks, 6, "Proposals to remove lagging followers from the ISR")
                .fault(Event::Shrink, "ISR shrinks"),
            Key::budget("elections", &mut controller.elections, 6, "Preferred elections that replace a leader")
                .counts(Noun::Election)
                .fault(Event::Election, "preferred elections")
                .needs(true, "a preferred replica that is in the ISR but does not lead"),
            Key::budget(
                "reassignments",
                &mut controller.reassignments,
                6,
                "Requests that start or change a reassignment",
            )
            .fault(Event::Reassign, "reassignments")
            .needs(true, "a broker without a replica, or resizes=true"),
            Key::flag("resizes", &mut bounds.resizes, "A reassignment can change the number of replicas")
                .only_with("reassignments")
                .changes("replication.factor")
                .fault(Event::Resize, "changes of the replication factor")
                .needs(reassigns, "reassignments"),
            Key::budget("cancellations", &mut controller.cancellations, 6, "Cancellations of a reassignment")
                .fault(Event::Cancel, "cancelled reassignments")
                .needs(reassigns, "a reassignment in progress"),
            Key::budget(
                "settings",
                &mut controller.settings,
                6,
                "Requests that set the minimum ISR higher, lower or the same",
            )
            .changes("min.insync.replicas")
            .fault(Event::SetMinimum, "changes of the minimum ISR"),
            Key::budget("switches", &mut controller.switches, 6, "Requests that switch ELR off or on")
                .changes("eligible.leader.replicas.version")
                .fault(Event::Switch, "switches of the feature ELR"),
            Key::budget("deletions", &mut cluster.deletions, 4, "DeleteRecords requests")
                .fault(Event::DeleteRecords, "DeleteRecords requests")
                .needs(true, "an acknowledged record"),
            Key::flag("topic_deletion", &mut bounds.topic_deletion, "The operator can delete the topic")
                .fault(Event::DeleteTopic, "topic deletion"),
            Key::budget("resends", &mut controller.resends, MOST_COPIES, "Requests that reach the controller twice")
                .fault(Event::Resend, "resent requests")
                .needs(true, "a request of a broker or of the operator"),
            Key::flag(
                "acked_records_survive",
                &mut bounds.acked_records_survive,
                "Also check the property of this name",
            ),
            Key::flag("drops_disks", &mut bounds.drops_disks, "A broker can restart without its other, empty disk")
                .fault(Event::DropDisk, "removals of a broker's other disk")
                .needs(true, "a broker that restarts"),
        ]
    }

    fn validate(bounds: &Bounds, _: Mutant) -> Result<(), String> {
        within("replicas", bounds.replicas, 1..=bounds.brokers)?;
        // A set of all names stands for every broker that exists.
        let sets = [("down", bounds.down), ("late", bounds.late)].map(|(key, Set(brokers))| (key, brokers));
        only_existing_brokers(NAMES, bounds.brokers, &sets, &[])
    }

    fn rebuilt(&self, _: &'static str, rules: ControllerRules, mutants: &[Mutant], bounds: Bounds) -> Self {
        Self::new(Setting { rules, bugs: Bugs::of(mutants), bounds })
    }

    fn blind_spot(bounds: &Bounds) -> Option<&'static str> {
        (bounds.cluster.deletions > 0 && bounds.cluster.crashes > 0).then_some(
            "The controller model assumes that a crash keeps the log start offset, and deleted-stays-deleted depends on that. \
             Kafka can forget it; the gaps model shows this as crash-forgets-log-start.",
        )
    }
}
