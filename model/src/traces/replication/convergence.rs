//! Exports the traces that judge truncation by its outcome (`docs/reference/promises.md`).
//!
//! A case is the leader's log, the follower's log and the follower's high watermark. Each case within the bounds gets
//! one trace. The model's brokers run its setup and its step under each variant, which gives the expected result and
//! `holds_for`. No controller takes part, so a trace has no path in a configuration.

use std::collections::BTreeSet;
use std::num::NonZeroU16;

use fencepost_engine::parts::bugs::Bugs;
use fencepost_fixtures::names::{BrokerName, RecordName};
use fencepost_fixtures::replication::{
    Acks, Answer, Configure, Follow, LogRecord, Operation, Produce, Replicate, Setup, State,
};
use fencepost_fixtures::trace::{Behaviour, Body, Header, Origin, Step, Trace};
use fencepost_fixtures::{Document, Protocol, TraceId, variants};
use fencepost_replication::Setting;
use fencepost_replication::bounds::{Bounds, led_by};
use fencepost_replication::broker::Broker;
use fencepost_replication::controller::{Controller, Image, NOBODY, bit, members};
use fencepost_replication::harness::configurations::{FIXED, rules};
use fencepost_replication::log::{Epoch, Log, MAX_BROKERS, Offset};
use fencepost_replication::message::{Msg, Timer};
use fencepost_replication::step::Input;

use super::cases::{A, B, Case};

/// The start of each trace's id.
pub const FOLDER: &str = "replication/convergence";
const ROUNDS: u16 = 20;
/// An ISR member that never fetches, and so holds the high watermark at 0.
const C: u8 = 2;

/// The ids of [`traces`].
pub fn ids() -> impl Iterator<Item = TraceId> {
    Case::all().into_iter().map(|case| id(&case))
}

/// One trace for each case.
pub fn traces() -> impl Iterator<Item = Document> {
    Case::all().into_iter().map(|case| trace(&case))
}

fn id(case: &Case) -> TraceId {
    let [leader, follower] = [A, B].map(|broker| match case.epochs(broker).as_slice() {
        [] => "empty".to_owned(),
        epochs => epochs.iter().map(ToString::to_string).collect(),
    });
    let election = if case.is_unclean() { "unclean" } else { "clean" };
    let id = format!("{FOLDER}/{election}/leader-{leader}-follower-{follower}-hw-{}", case.high_watermark);
    id.parse().expect("a valid id")
}

fn trace(case: &Case) -> Document {
    let mut pair = Pair::new(case, FIXED);
    let election = pair.build(case);
    let (setup, leader) = (pair.setup.clone(), pair.broker(A).log);
    let outcome = pair.follow(election);
    assert_eq!(outcome, (leader, case.common_end()), "the fixed variant converges in {case:?}");
    let passes = |variant: &&str| {
        let mut other = Pair::new(case, variant);
        for event in &setup {
            other.set_up(*event);
        }
        other.follow(election) == outcome
    };
    let title = format!(
        "A follower with the epochs {:?} and high watermark {} gets its leader's log {:?}",
        case.epochs(B),
        case.high_watermark,
        case.epochs(A)
    );
    let origin = Origin::Written { source: format!("fencepost-model export '{FOLDER}/*'") };
    let header = Header {
        holds_for: variants::of(Protocol::Replication).map(|it| it.name).filter(passes).map(str::to_owned).collect(),
        rests_on: ["KIP-101", "KIP-279"].map(str::to_owned).into(),
        decisive: Some(1),
        ..Header::new(id(case), title, Protocol::Replication, fencepost_fixtures::Design::variant(FIXED), origin)
    };
    let configure = fencepost_fixtures::replication::Configure {
        spare_brokers: Vec::new(),
        log_directories: None,
        tiered_storage: None,
        convergence_rounds: None,
        brokers: (0..pair.setting.bounds.brokers).map(name).collect(),
        min_isr: 1,
        elr: false,
        unclean_election: case.is_unclean(),
        rules: [].into(),
        old_message_format: BTreeSet::new(),
    };
    let records = leader.iter().map(|(at, it)| LogRecord(at.into(), it.epoch().into(), record_name(it.writer(), at)));
    let answer = Answer { records: Some(records.collect()), kept_below: Some(outcome.1.into()), ..Answer::default() };
    let step = Step {
        at: Some(name(B)),
        operation: Operation::Follow(leadership(election)),
        answer: Some(answer),
        error: None,
        sends: [].into(),
        completes: [].into(),
        state: None,
        refuse: Vec::new(),
        note: None,
    };
    let behaviour = Behaviour {
        configure: Configure { convergence_rounds: NonZeroU16::new(ROUNDS), ..configure },
        setup: setup.into_iter().map(Event::written).collect(),
        start: State::default(),
        steps: vec![step],
    };
    Document::Replication(Trace { header, body: Body::Behaviour(behaviour) })
}

fn name(broker: u8) -> BrokerName {
    char::from(b'A' + broker).to_string().parse().expect("a valid name")
}

fn record_name(writer: u8, offset: Offset) -> RecordName {
    format!("{}{offset}", char::from(b'a' + writer)).parse().expect("a valid name")
}

fn leadership(image: Image) -> Follow {
    Follow {
        leader: name(image.leader),
        leader_epoch: image.epoch.into(),
        isr: members(image.isr).map(name).collect(),
        partition_epoch: image.partition_epoch.into(),
    }
}

fn peer(broker: u8) -> u8 {
    if broker == A { B } else { A }
}

/// A setup operation at a broker.
#[derive(Clone, Copy)]
enum Event {
    Apply(u8, Image),
    Produce(u8, Offset),
    Replicate(u8),
}

impl Event {
    fn written(self) -> Setup {
        let (at, operation) = match self {
            Self::Apply(at, image) => (at, Operation::Metadata(vec![leadership(image).record()])),
            Self::Produce(at, offset) => {
                let record = record_name(at, offset);
                let id = format!("w-{record}").parse().expect("a valid name");
                (at, Operation::Produce(Produce { id, records: vec![record], acks: Acks::Leader }))
            }
            Self::Replicate(to) => return Setup::Replicate(Replicate { from: name(peer(to)), to: vec![name(to)] }),
        };
        Setup::Do { at: vec![name(at)], operation }
    }
}

/// The model's brokers A and B.
struct Pair {
    setting: Setting,
    brokers: [Broker; 2],
    setup: Vec<Event>,
}

impl Pair {
    fn new(case: &Case, variant: &str) -> Self {
        let brokers = if case.high_watermark < case.common_end() { C + 1 } else { C };
        let setting = Setting {
            rules: [rules(variant).expect("every variant has rules"); MAX_BROKERS],
            others: [None; MAX_BROKERS],
            bugs: Bugs::default(),
            bounds: Bounds { brokers, start: led_by(NOBODY, 0, 0), ..Bounds::BASE },
        };
        Self { setting, brokers: [A, B].map(|me| Broker::new(&setting, me)), setup: Vec::new() }
    }

    fn broker(&self, id: u8) -> &Broker {
        &self.brokers[usize::from(id)]
    }

    /// Builds the case, and returns A's election, which B has not applied yet.
    ///
    /// One broker writes the common prefix, and the other copies it. Each then applies only its own elections. So the
    /// setup needs no truncation, and gives every design the same logs.
    fn build(&mut self, case: &Case) -> Image {
        let (prefix, tails) = case.records.split_at(case.common);
        for &(writer, epoch) in prefix {
            self.write(self.election(writer, epoch, false));
        }
        if let Some(&(writer, epoch)) = prefix.last() {
            self.set_up(Event::Apply(peer(writer), self.election(writer, epoch, false)));
            self.set_up(Event::Replicate(peer(writer)));
        }
        for &(writer, epoch) in tails {
            self.write(self.election(writer, epoch, case.is_unclean()));
        }
        if self.broker(B).high < case.high_watermark {
            let next = self.broker(A).leader_epoch.max(self.broker(B).leader_epoch) + 1;
            self.set_up(Event::Apply(B, self.election(B, next, true)));
        }
        assert_eq!(self.broker(B).high, case.high_watermark, "the setup builds {case:?}");
        let epoch = self.broker(A).leader_epoch.max(self.broker(B).leader_epoch + 1);
        let election = self.election(A, epoch, case.is_unclean());
        self.lead(election);
        election
    }

    fn election(&self, leader: u8, epoch: Epoch, is_alone: bool) -> Image {
        let isr = if is_alone { bit(leader) } else { bit(self.setting.bounds.brokers) - 1 };
        let index = epoch.cast_unsigned() + 1;
        Image { index, leader, epoch, partition_epoch: epoch, isr, ..Controller::new(&self.setting).now }
    }

    fn lead(&mut self, election: Image) {
        if self.broker(election.leader).leader_epoch < election.epoch {
            self.set_up(Event::Apply(election.leader, election));
        }
    }

    fn write(&mut self, election: Image) {
        self.lead(election);
        self.set_up(Event::Produce(election.leader, self.broker(election.leader).log.end));
    }

    fn set_up(&mut self, event: Event) {
        self.setup.push(event);
        match event {
            Event::Apply(at, image) => {
                if self.step(at, Input::Timer(Timer::Apply(image))).is_some() {
                    self.step(at, Input::Timer(Timer::Fail { peer: peer(at) }));
                }
            }
            Event::Produce(at, _) => _ = self.step(at, Input::Timer(Timer::Produce)),
            Event::Replicate(to) => _ = self.replicate(to, Timer::Poll),
        }
    }

    /// Returns B's log and its lowest log end offset.
    fn follow(&mut self, election: Image) -> (Log, Offset) {
        let lowest = self.replicate(B, Timer::Apply(election));
        (self.broker(B).log, lowest)
    }

    /// Runs the follower's rounds after the event `first`, and returns its lowest log end offset.
    fn replicate(&mut self, follower: u8, first: Timer) -> Offset {
        let leader = peer(follower);
        let mut request = self.step(follower, Input::Timer(first));
        let mut lowest = self.broker(follower).log.end;
        for _ in 0..ROUNDS {
            let Some(sent) = request.or_else(|| self.step(follower, Input::Timer(Timer::Poll))) else { break };
            let response = self.step(leader, Input::Message(follower, sent));
            let response = response.or_else(|| self.step(leader, Input::Timer(Timer::Expire { place: 0 })));
            request = self.step(follower, Input::Message(leader, response.expect("a fetch is answered or delayed")));
            lowest = lowest.min(self.broker(follower).log.end);
        }
        self.step(follower, Input::Timer(Timer::Fail { peer: leader }));
        lowest
    }

    /// Returns the broker's message to the other one. A message to the controller is lost.
    fn step(&mut self, me: u8, input: Input) -> Option<Msg> {
        let effect = self.brokers[usize::from(me)].step(&self.setting, me, input);
        effect.sends.into_iter().find_map(|(to, message)| (to == peer(me)).then_some(message))
    }
}
