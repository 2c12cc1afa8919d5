//! Plays a script to the reference's client, to learn what an application experiences under a variant's rules.

use std::collections::VecDeque;
use std::sync::Mutex;

use fencepost_reference::client::message::{Reply, Request};
use fencepost_reference::client::names::{BrokerId, TopicId};
use fencepost_reference::client::reader::{Client, ClientSetup, Input, Returned};
use fencepost_reference::client::rules::Rules;

use super::cluster::Cluster;
use super::exchange::error_of;
use super::experience::Read;
use super::phase::{Leader, node_id};
use super::player::{Application, Play, lock, play};
use super::script::Script;
use crate::protocols::consumer::adapter::rules;
use crate::targets::Fault;

/// A client that needs more requests than this for one phase has stalled.
const REQUESTS_LIMIT: usize = 100;

pub fn simulate(script: &Script, rules: Rules) -> Play {
    let setup = ClientSetup {
        rules,
        policy: rules::policy(script.configure.reset),
        read_committed: script.configure.read_committed,
        old_brokers: false,
    };
    let client = Client::new(setup);
    let mut cluster = Cluster::new(script);
    // The reference's client gets records, and knows no batches.
    cluster.appended.clear();
    let cluster = Mutex::new(cluster);
    let mut simulation = Simulation { cluster: &cluster, client, in_flight: VecDeque::new() };
    play(script, &cluster, &mut simulation).expect("a simulation has no faults")
}

struct Simulation<'a> {
    cluster: &'a Mutex<Cluster>,
    client: Client,
    in_flight: VecDeque<Request>,
}

impl Simulation<'_> {
    fn handle(&mut self, input: Input) {
        let effects = self.client.handle(input);
        self.in_flight.extend(effects.requests);
        let mut cluster = lock(self.cluster);
        match effects.returned {
            Some(Returned::Records(records)) => {
                records.iter().filter_map(Read::of).for_each(|read| cluster.experience.print(read));
                (cluster.committed, cluster.has_committed) = (self.client.committed(), true);
            }
            Some(Returned::Thrown(exception)) => cluster.experience.error = Some(format!("{exception:?}")),
            Some(Returned::Found(_)) | None => {}
        }
    }

    fn refresh_metadata(&mut self) {
        let Leader { broker, epoch } = lock(self.cluster).deliver_metadata();
        self.handle(Input::Metadata { leader: Some(BrokerId(node_id(broker))), epoch, topic: TopicId::FIRST });
    }
}

impl Application for Simulation<'_> {
    fn start(&mut self) -> Result<(), Fault> {
        self.refresh_metadata();
        let committed = lock(self.cluster).deliver_committed();
        self.handle(Input::Assign { committed, history: Vec::new() });
        Ok(())
    }

    fn stop(&mut self) -> Result<(), Fault> {
        self.handle(Input::Restart);
        self.in_flight.clear();
        Ok(())
    }

    fn run_until(&mut self, reached: &dyn Fn(&Cluster) -> bool) -> Result<bool, Fault> {
        for _ in 0..REQUESTS_LIMIT {
            if reached(&lock(self.cluster)) {
                return Ok(true);
            }
            let Some(Request { to, correlation, question }) = self.in_flight.pop_front() else {
                self.handle(Input::Elapse);
                continue;
            };
            let broker = usize::try_from(to.0).expect("node ids are indices");
            let answer = lock(self.cluster).respond(broker, &question).answer;
            if error_of(&answer).is_some() {
                self.refresh_metadata();
            }
            self.handle(Input::Deliver(Reply { from: to, correlation, answer }));
        }
        Ok(false)
    }
}
