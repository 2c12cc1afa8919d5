//! The names of the replication model's steps in stories, and the reasons why one cannot happen.

use crate::bounds::Bounds;
use crate::broker::Broker;
use crate::controller::{Image, NOBODY, Registration, bit, members};
use crate::future_replica::Disk;
use crate::labels::Label;
use crate::log::MAX_BROKERS;
use crate::message::{Damage, Election, Msg, Timer};
use crate::replica_state::Role;
use crate::{Replication, Setting};
use fencepost_engine::verbs::By::{self, Check, Limit, Story};
use fencepost_engine::verbs::{BROKERS, Deviation, Move, Obstacle, Since, Verbs, named, numeral};
use fencepost_engine::world::{Action, ActionOf, Envelope, World, WorldState};

type State = WorldState<Replication>;

pub(in crate::harness) const VERBS: Verbs<Replication> =
    Verbs { name, obstacle, may_retry: |_| false, unlimited, limit, left_undone: |_, _| None };
const CONTROLLER: &str = "controller";
const APPEND: By = Check("Partition#appendRecordsToLeader");
const CANDIDATE: By = Check("PartitionChangeBuilder#isValidNewLeader");
const CLEAN_FIRST: By = Check("PartitionChangeBuilder#electAnyLeader");
const REJOINED: &str = "a leader could add a follower to the ISR that was shutting down or had no ZooKeeper session";
const UNCLEAN_BY_DEFAULT: &str = "unclean elections were on by default";
/// KAFKA-7152.
const LATE_FETCHES: Since =
    Since { release: "2.1", before: "a leader also removed a follower that had every record if its fetches were late" };

fn node(state: &State, id: u8) -> &'static str {
    if id == state.actors.count { CONTROLLER } else { BROKERS[usize::from(id)] }
}

fn name(world: &World<Replication>, state: &State, action: &ActionOf<Replication>) -> Move {
    let (model, controller) = (&world.protocol, &state.actors.controller);
    let mut step = match *action {
        Action::Deliver(sent) | Action::Drop(sent) => {
            Move::delivery(node(state, sent.src), node(state, sent.dst), message(&sent.msg))
        }
        Action::Timeout(id, timer) => local(state, id, timer),
    };
    let leader = match *action {
        Action::Deliver(Envelope {
            src: broker, msg: Msg::Register { broker_epoch, claims_clean_start, .. }, ..
        }) => {
            let registration = Registration { broker, broker_epoch, claims_clean_start };
            step.is_blocked = controller.has_no_room_for(&model.setting, registration);
            controller.leader_after(|trial| trial.handle_registration(&model.setting, registration))
        }
        Action::Timeout(id, timer) if id == state.actors.count => {
            controller.leader_after(|trial| crate::next::controller_starts(trial, &model.setting, timer))
        }
        Action::Timeout(id, Timer::ShrinkIsr) if model.labels(state, action).has(Label::ShrinkNobody) => {
            let has_follower = state.actors.all[usize::from(id)].isr & !bit(id) != 0;
            let idle = Some("no ISR member is behind the log end, or another proposal is pending");
            return Move { idle, deviation: has_follower.then_some(Deviation::Begins(LATE_FETCHES)), ..step };
        }
        _ => return step,
    };
    let before = controller.now;
    if leader == before.leader || leader == NOBODY {
        return step;
    }
    let kind = if (before.isr | before.elr) & bit(leader) == 0 { "unclean" } else { "clean" };
    let election = Move::event(CONTROLLER, "elect", &[node(state, leader), kind]);
    if step.verb == election.verb {
        return election;
    }
    let peers = [before.isr, before.elr].into_iter().find(|set| set & bit(leader) != 0).unwrap_or(0);
    let rivals = peers & !(before.fenced | before.shutting | bit(leader) | bit(before.leader));
    Move { effect: Some(Box::new(Move { rivals, ..election })), ..step }
}

fn message(msg: &Msg) -> &'static str {
    match msg {
        Msg::Fetch { .. } => "fetch",
        Msg::FetchReply { .. } => "fetch_reply",
        Msg::EpochEndRequest { .. } => "offset_for_leader_epoch",
        Msg::EpochEndReply { .. } => "offset_for_leader_epoch_reply",
        Msg::ListOffsets { .. } => "list_offsets",
        Msg::ListOffsetsReply { .. } => "list_offsets_reply",
        Msg::AlterPartition { .. } => "alter_partition",
        Msg::AlterPartitionReply { .. } => "alter_partition_reply",
        Msg::Register { .. } => "register",
        Msg::Metadata { .. } => "metadata",
    }
}

fn local(state: &State, id: u8, timer: Timer) -> Move {
    let (at, broker) = (node(state, id), |id: u8| &state.actors.all[usize::from(id)]);
    let (own, about) = (|verb| Move::event(at, verb, &[at]), |verb, id| Move::event(at, verb, &[node(state, id)]));
    let now = &state.actors.controller.now;
    match timer {
        Timer::Apply(image) => {
            Move { from: CONTROLLER, ..Move::event(at, "metadata", &[at, numeral(image.epoch)]).routine() }
        }
        Timer::Produce => Move::event(at, "produce", &[at, "1"]),
        Timer::ProducePair => Move::event(at, "produce", &[at, "2"]),
        Timer::Poll => own("poll").routine(),
        Timer::Resend => own("resend"),
        Timer::Fail { peer } => own("fail").routine_if(broker(peer).up && is_lost(state, id, peer)),
        // A replica can join the ISR only with another fetch.
        Timer::Expire { place } => {
            let from = broker(id).parked[usize::from(place)].from;
            about("expire", from).routine_if(broker(id).maximal_isr() & bit(from) == 0)
        }
        Timer::RecordFetch(_) => own("finish_fetch").routine(),
        Timer::ShrinkIsr => own("shrink_isr"),
        Timer::Checkpoint => own("checkpoint").routine_if(broker(id).checkpoint != broker(id).high),
        Timer::Crash => own("crash"),
        Timer::Stop => own("stop"),
        Timer::Start { .. } if broker(id).up => own("restart"),
        Timer::Start { keep } if keep < broker(id).log.end => Move::event(at, "start", &[at, numeral(keep), "intact"]),
        Timer::Start { keep } => {
            const WHOLE: [&str; 9] = ["all|0", "all|1", "all|2", "all|3", "all|4", "all|5", "all|6", "all|7", "all|8"];
            Move::event(at, "start", &[at, WHOLE[usize::from(keep.unsigned_abs())], "intact"])
        }
        Timer::StartDamaged(Damage::Empty) => Move::event(at, "start", &[at, "all", "empty"]),
        Timer::StartDamaged(Damage::WithoutNewest) => Move::event(at, "start", &[at, "all", "without_newest"]),
        Timer::StartDamaged(Damage::WithoutOldest) => Move::event(at, "start", &[at, "all", "without_oldest"]),
        // The election's result supplies the arguments.
        Timer::Elect(Election::Preferred | Election::Unclean | Election::Chosen(_)) => {
            Move::event(at, "elect", &["none", "clean"])
        }
        Timer::Fence(id) => about("fence", id).routine_if(!broker(id).up),
        Timer::Unfence(id) => {
            let has_registered = now.broker_epochs[usize::from(id)] == broker(id).broker_epoch;
            about("unfence", id).routine_if(broker(id).up && has_registered)
        }
        Timer::ShutDown(id) => about("shut_down", id),
        Timer::AlterLogDirs => own("alter_log_dirs"),
        Timer::Copy => own("copy").routine(),
        Timer::DiskOffline => own("disk_offline"),
        Timer::DiskOnline => own("disk_online"),
    }
}

/// True if the request of `id` will get no response, because `peer` has crashed with it.
fn is_lost(state: &State, id: u8, peer: u8) -> bool {
    let other = &state.actors.all[usize::from(peer)];
    other.crashes > 0
        && other.parked.iter().all(|fetch| fetch.from != id)
        && state.network.iter().all(|sent| ![(id, peer), (peer, id)].contains(&(sent.src, sent.dst)))
}

fn unlimited(model: &Replication) -> Replication {
    let (fails, fenced) = ([u8::MAX; MAX_BROKERS], (1 << MAX_BROKERS) - 1);
    let epochs = i8::MAX.cast_unsigned();
    let bounds = Bounds { epochs, fences: u8::MAX, unfences: u8::MAX, fails, fenced, ..model.setting.bounds };
    Replication::new(Setting { bounds, ..model.setting })
}

fn epoch_limit(model: &Replication, state: &State) -> Option<String> {
    let last = model.setting.bounds.epochs;
    (state.actors.controller.now.epoch >= last.cast_signed()).then(|| match last {
        6 => "the model stops at leader epoch 6".to_owned(),
        _ => format!("the bound `epochs` ends the elections at leader epoch {last}"),
    })
}

fn limit(model: &Replication, state: &State, step: &Move) -> String {
    let (bounds, [_, _, _, fences, unfences, _]) = (&model.setting.bounds, state.actors.controller.spent);
    let id = named(&BROKERS, &step.arguments).unwrap_or(0);
    let used_up = |what: &str, count: u8, key: &str| {
        format!("{what} {count} times, and the model or its bound `{key}` allows no more")
    };
    match step.verb {
        "fail" => used_up("that broker's requests have timed out", bounds.fails[usize::from(id)], "fails"),
        "fence" if fences >= bounds.fences => used_up("the controller has fenced a broker", fences, "fences"),
        "fence" if bounds.fenced & bit(id) == 0 => "the bound `fenced` leaves that broker out".to_owned(),
        "unfence" if unfences >= bounds.unfences => {
            used_up("the controller has unfenced a broker", unfences, "unfences")
        }
        _ => epoch_limit(model, state).expect("every other blocked step needs a leader epoch"),
    }
}

fn obstacle(model: &Replication, state: &State, verb: &str, arguments: &[&str]) -> Option<Obstacle> {
    let (now, bounds) = (&state.actors.controller.now, &model.setting.bounds);
    let limit = || Some(Obstacle::new(Limit, &epoch_limit(model, state)?));
    let Some(id) = named(&BROKERS, arguments) else { return limit() };
    let broker = state.actors.brokers().get(usize::from(id))?;
    let obstacle = match verb {
        "elect" => of_election(state, bounds, id, arguments.contains(&"unclean")),
        "fence" => Obstacle::first(&[(now.fenced & bit(id) != 0, Story, "is already fenced")]),
        "unfence" => Obstacle::first(&[(now.fenced & bit(id) == 0, Story, "is not fenced")]),
        "shut_down" => Obstacle::first(&[(now.shutting & bit(id) != 0, Story, "is already shutting down")]),
        "start" => of_start(state, bounds, id, arguments),
        "expire" | "fail" if broker.up && now.leader == NOBODY && broker.outstanding == [0; MAX_BROKERS] => {
            let obstacle = Obstacle::new(Story, "has no request in flight");
            let has_candidate = (0..bounds.brokers).any(|other| other != id && now.is_active(other));
            Some(if has_candidate { obstacle.since("0.11", UNCLEAN_BY_DEFAULT) } else { obstacle })
        }
        "expire" => {
            let waits = state.actors.brokers().iter().any(|leader| leader.parked.iter().any(|fetch| fetch.from == id));
            Obstacle::first(&[(!waits, Story, "has no fetch that waits at a leader")])
        }
        "disk_offline" | "disk_online" if !broker.up => {
            Obstacle::only(Limit, "loses and regains a disk in the model only while it runs")
        }
        _ if !broker.up => Obstacle::only(Story, "is down"),
        "produce" | "shrink_isr" => at_leader(state, bounds, id, verb == "produce", arguments.contains(&"2")),
        "metadata" => {
            let fits = |image: &&Image| ["", numeral(image.epoch)].contains(&arguments[1]);
            if state.actors.controller.log.iter().filter(fits).any(|image| image.index > broker.index) {
                Obstacle::only(Limit, "does not apply that metadata in this state of the model")
            } else {
                let absent = Obstacle::new(Story, "has no such metadata to apply");
                // KAFKA-15021.
                let before = "removing a follower from the ISR also raised the leader epoch";
                Some(if arguments[1].is_empty() { absent } else { absent.since("3.6", before) })
            }
        }
        _ => at_broker(broker, verb),
    };
    // The ISR decides who leads, and so who follows.
    let reads_isr =
        broker.up && matches!(verb, "elect" | "produce" | "shrink_isr" | "metadata" | "poll" | "finish_fetch");
    let obstacle = obstacle.map(|one| if reads_isr && one.by != Limit { one.unless_deviated() } else { one });
    let needs_epoch = matches!(verb, "elect" | "fence" | "unfence" | "shut_down");
    obstacle.map(|obstacle| obstacle.of(node(state, id))).or_else(|| limit().filter(|_| needs_epoch))
}

fn of_start(state: &State, bounds: &Bounds, id: u8, arguments: &[&str]) -> Option<Obstacle> {
    let (now, broker) = (&state.actors.controller.now, &state.actors.all[usize::from(id)]);
    let keep = arguments[1].parse().unwrap_or(broker.log.end);
    let (recovery, no_boundary) = (Check("LogSegment#recover"), "has no batch that ends at that offset");
    if !broker.up && keep < broker.log.end && broker.log.base_of(keep) != keep {
        // A follower stores the leader's bytes, so any broker's old format can be in this log.
        return Some(if bounds.old_formats == 0 {
            Obstacle::new(recovery, no_boundary).since("0.11", "each uncompressed record was recovered by itself")
        } else {
            Obstacle::new(Limit, "keeps only whole batches in the model, also in an old message format")
        });
    }
    Obstacle::first(&[
        (
            broker.up && now.shutting & bit(id) != 0,
            Limit,
            "does not stop by itself after `shut_down` in the model; add `stop`",
        ),
        (broker.up, Story, "is running"),
        (keep > broker.log.end, recovery, no_boundary),
        (keep < bounds.flushed.cast_signed(), Limit, "keeps the records below the bound `flushed`"),
        (arguments[2] != "intact", Limit, "starts with a damaged checkpoint only with `keep: all` in the model"),
    ])
}

/// True if the broker may have kept up while it was fenced. Before 2.8, its leader then added it to the ISR again.
fn may_have_rejoined(state: &State, id: u8) -> bool {
    let (controller, broker) = (&state.actors.controller, &state.actors.all[usize::from(id)]);
    let [_, _, _, _, unfences, _] = controller.spent;
    let has_committed = state.actors.brokers().iter().all(|other| other.high <= broker.log.end);
    unfences > 0 && broker.crashes == 0 && controller.now.is_active(id) && has_committed
}

/// The reasons that a running broker's own state shows.
fn at_broker(broker: &Broker, verb: &str) -> Option<Obstacle> {
    let disk = broker.future.disk;
    match verb {
        "resend" => Obstacle::first(&[(!broker.in_flight, Story, "has no AlterPartition request in flight")]),
        "restart" => Obstacle::first(&[
            (broker.role != Role::Follower, Limit, "restarts unnoticed only as a follower; use `crash` and `start`"),
            (broker.in_flight, Limit, "restarts unnoticed only without an AlterPartition request in flight"),
        ]),
        "alter_log_dirs" => Obstacle::first(&[
            (
                broker.role == Role::None,
                Check("ReplicaManager#alterReplicaLogDirs"),
                "has no metadata for the partition",
            ),
            (disk != Disk::None || broker.future.moves > 0, Limit, "can move its replica only once in the model"),
        ]),
        "fail" => Obstacle::first(&[(broker.outstanding == [0; MAX_BROKERS], Story, "has no request in flight")]),
        "poll" => Obstacle::first(&[
            (broker.role != Role::Follower, Story, "is not a follower"),
            (true, Limit, "sends its next request in the model only after a response; use `expire` or `fail`"),
        ]),
        "finish_fetch" => Obstacle::first(&[
            (!broker.leads(), Check("Partition#fetchRecords"), "is not the leader"),
            (true, Limit, "is not in the middle of a fetch, and the model repeats no fetch; use `expire`"),
        ]),
        "copy" | "disk_offline" | "disk_online" => Obstacle::first(&[
            (
                disk == Disk::None && verb != "copy",
                Limit,
                "has no future replica, and no other disk fails in the model; `hold: copy` keeps a move from finishing",
            ),
            (disk == Disk::None, Story, "has no future replica; `hold: copy` keeps a move from finishing"),
            (disk == Disk::Away, Story, "has lost that disk"),
            (verb == "disk_online", Story, "has that disk"),
        ]),
        _ => None,
    }
}

/// The reasons against a write, or else against a smaller ISR.
fn at_leader(state: &State, bounds: &Bounds, id: u8, writes: bool, is_pair: bool) -> Option<Obstacle> {
    let (now, brokers) = (&state.actors.controller.now, state.actors.brokers());
    let broker = &brokers[usize::from(id)];
    if !broker.leads() {
        let by = if writes { APPEND } else { Check("Partition#maybeShrinkIsr") };
        if now.leader == id {
            return Obstacle::only(by, "has not applied the metadata that makes it the leader");
        }
        let (obstacle, may_win) = (Obstacle::new(by, "is not the leader"), now.leader == NOBODY && now.is_active(id));
        return Some(if now.last_leader == id && now.shutting & !now.fenced & bit(id) != 0 {
            // `KafkaController#doControlledShutdown`.
            obstacle.since("2.8", "a leader without a successor kept leading during its controlled shutdown")
        } else if may_win && may_have_rejoined(state, id) {
            obstacle.since("2.8", REJOINED)
        } else if may_win {
            obstacle.since("0.11", UNCLEAN_BY_DEFAULT)
        } else {
            obstacle
        });
    }
    if writes && broker.isr.count_ones() < bounds.effective_min_isr() {
        let obstacle = Obstacle::new(APPEND, "has fewer ISR members than min.insync.replicas");
        let may_rejoin = members(now.fenced | now.shutting).any(|other| brokers[usize::from(other)].up);
        let (release, before) = if may_rejoin { ("2.8", REJOINED) } else { ("0.8.2", "that setting did not exist") };
        return Some(obstacle.since(release, before));
    }
    let is_full = broker.log.end + i8::from(is_pair) >= bounds.offsets.cast_signed();
    Obstacle::first(&[
        (writes && is_full, Limit, "has a full log, and the model has at most 8 offsets"),
        (writes && !is_pair && bounds.pairs & bit(id) != 0, Limit, "writes batches of only one size in the model"),
    ])
}

fn of_election(state: &State, bounds: &Bounds, id: u8, is_unclean: bool) -> Option<Obstacle> {
    let now = &state.actors.controller.now;
    let (is_in_sync, is_electable) = (now.isr & bit(id) != 0, (now.isr | now.elr) & bit(id) != 0);
    let is_second = (0..id).any(|other| now.is_active(other));
    let outside = if bounds.elr {
        "is not in the ISR and not an eligible leader replica, so it can lead only uncleanly or as the last known leader"
    } else if bounds.effective_min_isr() > 1 {
        "is not in the ISR, and eligible leader replicas (`elr`) are off, so only an `unclean` election can choose it"
    } else {
        "is not in the ISR, so only an `unclean` election can choose it"
    };
    if !is_electable && !is_unclean && may_have_rejoined(state, id) {
        return Some(Obstacle::new(CANDIDATE, outside).since("2.8", REJOINED));
    }
    let obstacle = Obstacle::first(&[
        (
            now.leader == id,
            Limit,
            "already leads, and the model has no reassignment, which raises the epoch in that way",
        ),
        (!now.is_active(id) && !state.actors.all[usize::from(id)].up, Story, "is down"),
        (!is_electable && !is_unclean, CANDIDATE, outside),
        (is_electable && is_unclean, CLEAN_FIRST, "is in the ISR or eligible, so its election is clean"),
        (now.fenced & bit(id) != 0, CANDIDATE, "is fenced"),
    ]);
    let before = "the controller refused only a fenced broker";
    let stops = || (!now.is_active(id)).then(|| Obstacle::new(CANDIDATE, "is shutting down").since("3.3", before));
    obstacle.or_else(stops).or_else(|| Obstacle::first(&[
        (!is_in_sync && !is_unclean, CANDIDATE, "is only eligible, so it can lead only when the ISR is empty"),
        (is_unclean && now.leader != NOBODY, CLEAN_FIRST, "can be elected uncleanly only when no ISR member can lead"),
        (
            is_unclean && is_second,
            Limit,
            "comes after another running broker, and the model's partition lists its replicas in alphabetical order",
        ),
    ]))
}
