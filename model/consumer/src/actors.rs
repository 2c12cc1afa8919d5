//! The two Stateright actors, the cluster and the consumer with its application, and their combined state.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};
use stateright::actor::{Actor as StaterightActor, Id, Out};

use super::Setting;
use super::budget::refund;
use super::client::Client;
use super::cluster::Cluster;
use super::message::{CLUSTER, CONSUMER, Msg, Timer};
use fencepost_engine::world::to;

/// The state of either actor, as Stateright stores it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ActorState {
    /// The state of the brokers and their elections.
    Cluster(Cluster),
    /// The state of the consumer and its application.
    Client(Client),
}

/// The states of both actors, packed into one value for the checker.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Actors {
    /// The brokers and their elections.
    pub cluster: Cluster,
    /// The consumer and its application.
    pub client: Client,
}

/// The Stateright actor type for both the cluster and the consumer. It holds only data that never changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Actor {
    /// True for the consumer, false for the cluster.
    pub reads: bool,
    /// The rules, bugs and bounds of the run.
    pub setting: Setting,
}

/// No handler sets or cancels a timer, because the enabled timers are a pure function of the state.
impl StaterightActor for Actor {
    type Msg = Msg;
    type State = ActorState;
    type Timer = Timer;
    type Random = ();
    type Storage = ();

    fn on_start(&self, _: Id, _: &Option<()>, _: &mut Out<Self>) -> ActorState {
        if self.reads {
            ActorState::Client(Client::new(&self.setting))
        } else {
            ActorState::Cluster(Cluster::new(&self.setting))
        }
    }

    fn on_msg(&self, _: Id, state: &mut Cow<'_, ActorState>, _: Id, msg: Msg, out: &mut Out<Self>) {
        match state.to_mut() {
            ActorState::Cluster(cluster) => {
                let answered = cluster.receive(&self.setting, msg);
                answered.sends.into_iter().for_each(|msg| out.send(to(CONSUMER), msg));
            }
            ActorState::Client(client) => {
                let effect = client.receive(&self.setting, msg);
                effect.sends.into_iter().for_each(|msg| out.send(to(CLUSTER), msg));
            }
        }
    }

    fn on_timeout(&self, _: Id, state: &mut Cow<'_, ActorState>, timer: &Timer, out: &mut Out<Self>) {
        match state.to_mut() {
            ActorState::Cluster(cluster) => {
                let answered = cluster.time_out(&self.setting, *timer);
                answered.sends.into_iter().for_each(|msg| out.send(to(CONSUMER), msg));
            }
            ActorState::Client(client) => {
                let effect = client.time_out(&self.setting, *timer);
                effect.sends.into_iter().for_each(|msg| out.send(to(CLUSTER), msg));
            }
        }
        refund(&self.setting.bounds, state.to_mut(), *timer);
    }
}
