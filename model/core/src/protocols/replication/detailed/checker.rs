//! Connects the detailed model to the checker. The properties, labels and texts are those of the plain model.

use std::any::Any;
use std::fmt;
use std::sync::LazyLock;

use super::split_fetch::{self, finished_by};
use super::{Detailed, Extra, Local, Node, Packed, Packet, claims_clean_start, on_first_connection, plain};
use crate::engine::comparison::{Outcome, Role};
use crate::engine::condition::Condition;
use crate::engine::events::{Eventful, Events, Fault, Marks, Steps};
use crate::engine::fair::Fairness;
use crate::engine::path::States;
use crate::engine::plot::Verbs;
use crate::engine::protocol::{Claim, Protocol, Walk};
use crate::engine::scene::{Harm, Scene, last_step};
use crate::engine::survey::{Forgetting, Hints, Needs, Piece, Reads, Scope, play};
use crate::engine::world::{Action, ActionOf, Envelope, Network, World, WorldState};
use crate::protocols::replication::checker::events::Event;
use crate::protocols::replication::checker::forget;
use crate::protocols::replication::checker::reads::{BY_ACTORS, View, merge_entries, peers, progress};
use crate::protocols::replication::checker::verbs::{VERBS, name_with};
use crate::protocols::replication::display::{harm, scene, text};
use crate::protocols::replication::labels::Label;
use crate::protocols::replication::leader::ReadFetch;
use crate::protocols::replication::message::{Msg, Timer};
use crate::protocols::replication::properties::{
    CLAIMS, CONDITIONS, FAIRNESS, Observed, STEP_PROPERTIES, is_owed, is_periodic, step_violations,
};
use crate::protocols::replication::step::Input;
use crate::protocols::replication::{Done, Replication};

/// The messages without their connections. They are still sorted.
fn messages(network: &[Envelope<Packet>]) -> Network<Msg> {
    network.iter().map(|sent| Envelope { src: sent.src, dst: sent.dst, msg: sent.msg.msg }).collect()
}

/// The state without the details.
fn whole(state: &WorldState<Detailed>) -> WorldState<Replication> {
    WorldState { actors: state.actors.actors.clone(), network: messages(&state.network), violated: state.violated }
}

fn whole_walk(walk: &Walk<Detailed>) -> States<Replication> {
    walk.iter().map(|(state, action)| (whole(state), action.as_ref().map(plain))).collect()
}

fn has_fetch_in_progress(state: &WorldState<Detailed>) -> bool {
    state.actors.extras.iter().any(|extra| !extra.fetches.is_empty())
}

impl Detailed {
    /// The state as the properties see it.
    pub(crate) fn plain_state(state: &WorldState<Self>) -> WorldState<Replication> {
        whole(state)
    }
}

/// True for a property about quiescent states while a fetch is in progress.
fn is_too_early(claim: &Claim<Replication>, state: &WorldState<Detailed>) -> bool {
    matches!(claim.id, "P7a" | "P7c") && has_fetch_in_progress(state)
}

fn claim<const INDEX: usize>() -> Claim<Detailed> {
    let Claim { id, statement, assumption, .. } = CLAIMS[INDEX];
    Claim {
        id,
        statement,
        assumption,
        holds: |world, state| {
            is_too_early(&CLAIMS[INDEX], state) || (CLAIMS[INDEX].holds)(&world.protocol.whole, &whole(state))
        },
        applies: |world, state| {
            !is_too_early(&CLAIMS[INDEX], state) && (CLAIMS[INDEX].applies)(&world.protocol.whole, &whole(state))
        },
    }
}

fn condition<const INDEX: usize>() -> Condition<Detailed> {
    let is_left =
        |world: &World<Detailed>, state: &_| (CONDITIONS[INDEX].is_left)(&world.protocol.whole, &whole(state));
    Condition { scope: CONDITIONS[INDEX].scope, is_left }
}

/// Lifts each entry of a table. The entries hold function pointers, so each needs its own instance of `$lift`.
/// A search has 64 bits for the properties and conditions together, so no table is longer than this list.
macro_rules! lifted {
    ($lift:ident, $table:ident) => {
        lifted!($lift, $table, 0 8 16 24 32 40 48 56)
    };
    ($lift:ident, $table:ident, $($base:literal)*) => {
        LazyLock::new(|| {
            let all: [fn() -> _; 64] = [$(
                $lift::<$base>, $lift::<{ $base + 1 }>, $lift::<{ $base + 2 }>, $lift::<{ $base + 3 }>,
                $lift::<{ $base + 4 }>, $lift::<{ $base + 5 }>, $lift::<{ $base + 6 }>, $lift::<{ $base + 7 }>,
            )*];
            all[..$table.len()].iter().map(|lift| lift()).collect()
        })
    };
}

static LIFTED_CLAIMS: LazyLock<Vec<Claim<Detailed>>> = lifted!(claim, CLAIMS);
static LIFTED_CONDITIONS: LazyLock<Vec<Condition<Detailed>>> = lifted!(condition, CONDITIONS);

impl Detailed {
    fn done(&self, before: &WorldState<Self>, action: &ActionOf<Self>) -> Done {
        self.actor_state(&before.actors, action.actor()).step(self.model(), action)
    }

    /// The step with the outputs that it has in this model.
    fn observed<'a>(
        &'a self,
        before: &'a WorldState<Self>,
        action: &ActionOf<Self>,
        after: &'a WorldState<Self>,
    ) -> Option<Observed<'a>> {
        let (me, input, output) = (action.actor(), Input::of(&plain(action))?, self.done(before, action));
        let (before, after) = (&before.actors.actors, &after.actors.actors);
        Some(Observed { setting: &self.model().setting, me, before, input, output, after })
    }
}

/// Completes the description of a message.
fn on_connection(packet: &Packet) -> String {
    match packet {
        Packet { claims_clean_start: true, .. } => ", after a clean shutdown".to_owned(),
        Packet { connection: 0, .. } => String::new(),
        Packet { connection, .. } => format!(", on connection {}", connection + 1),
    }
}

impl Protocol for Detailed {
    type Msg = Packet;
    type Timer = Timer;
    type ActorState = Local;
    type Actor = Node;
    type Actors = Packed;

    const NAME: &'static str = Replication::NAME;
    const PROPERTY_NAMES: &'static [(&'static str, &'static str)] = Replication::PROPERTY_NAMES;
    const VERBS: Option<Verbs<Self>> = Some(Verbs {
        name: |world, state, action| {
            name_with(&world.protocol.whole, &whole(state), &plain(action), claims_clean_start(action))
        },
        obstacle: |detailed, state, verb, arguments| (VERBS.obstacle)(detailed.model(), &whole(state), verb, arguments),
        may_retry: |state| (VERBS.may_retry)(&whole(state)),
        unlimited: |detailed| Self::around((VERBS.unlimited)(detailed.model())),
        limit: |detailed, state, step| (VERBS.limit)(detailed.model(), &whole(state), step),
        play,
    });
    const FAIRNESS: Option<Fairness<Self>> = Some(Fairness {
        rounds: FAIRNESS.rounds,
        is_routine: |timer| finished_by(timer).is_some() || (FAIRNESS.is_routine)(timer),
        timeouts: |detailed, state| (FAIRNESS.timeouts)(detailed.model(), &whole(state)),
        has_room: |packed| (FAIRNESS.has_room)(&packed.actors),
        unmet: |detailed, packed| (FAIRNESS.unmet)(detailed.model(), &packed.actors),
    });

    fn actors(&self) -> &[Node] {
        &self.nodes
    }

    fn shared_state(&self) -> Option<&'static str> {
        self.model().shared_state()
    }

    fn pack(&self, states: Vec<Local>) -> Packed {
        let (actors, extras) = states.into_iter().map(|local| (local.actor, local.extra)).unzip();
        Packed { actors: self.model().pack(actors), extras }
    }

    fn actor_state(&self, packed: &Packed, id: u8) -> Local {
        Local { actor: self.model().actor_state(&packed.actors, id), extra: packed.extras[usize::from(id)].clone() }
    }

    fn set_actor_state(&self, packed: &mut Packed, id: u8, state: Local) {
        self.model().set_actor_state(&mut packed.actors, id, state.actor);
        packed.extras[usize::from(id)] = state.extra;
    }

    fn timers(&self, packed: &Packed, id: u8, each: &mut dyn FnMut(Timer)) {
        let extra = &packed.extras[usize::from(id)];
        let mut timers: Vec<_> = split_fetch::timers(&extra.fetches).chain(extra.channel.timer(self.model())).collect();
        self.model().timers(&packed.actors, id, &mut |timer| timers.push(timer));
        let may_restart = timers.contains(&Timer::Crash) && self.model().added.details.unnoticed >> id & 1 == 1;
        timers.extend(may_restart.then(|| packed.actors.all[usize::from(id)].unnoticed_restart()).flatten());
        timers.sort_unstable();
        timers.into_iter().for_each(each);
    }

    fn adopted(actions: &dyn Any) -> Option<Vec<ActionOf<Self>>> {
        Some(actions.downcast_ref::<Vec<ActionOf<Replication>>>()?.iter().map(on_first_connection).collect())
    }

    fn properties(&self) -> &'static [Claim<Self>] {
        &LIFTED_CLAIMS
    }

    fn conditions(&self) -> &'static [Condition<Self>] {
        &LIFTED_CONDITIONS[..self.model().conditions().len()]
    }

    fn without_conditions(&self) -> Self {
        Self::around(self.model().without_conditions())
    }

    fn events(&self) -> Option<&Events<Self>> {
        Some(&self.events)
    }

    fn step_violations(&self, before: &WorldState<Self>, action: &ActionOf<Self>, after: &WorldState<Self>) -> u32 {
        let responses = self.observed(before, action, after).map_or(0, |step| step.violations());
        step_violations(&whole(before), &plain(action), &whole(after)) | responses
    }

    fn is_quiescent(world: &World<Self>, state: &WorldState<Self>) -> bool {
        !has_fetch_in_progress(state) && Replication::is_quiescent(&world.protocol.whole, &whole(state))
    }

    fn role(timer: &Timer) -> Role {
        Replication::role(timer)
    }

    fn outcome(world: &World<Self>, state: &WorldState<Self>) -> Outcome {
        Replication::outcome(&world.protocol.whole, &whole(state))
    }

    fn label_names(&self) -> &'static [&'static str] {
        self.model().label_names()
    }

    fn labels(&self, before: &WorldState<Self>, action: &ActionOf<Self>, _: &WorldState<Self>) -> Vec<u16> {
        self.done(before, action).trail().iter().collect()
    }

    fn describe_state(state: &WorldState<Self>, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        text::state(&whole(state), formatter)?;
        for (id, extra) in (0..).zip(&state.actors.extras) {
            for fetch in &extra.fetches {
                write!(formatter, "\n{} has read the fetch of {}", text::broker(id), describe(fetch))?;
            }
        }
        Ok(())
    }

    fn describe_action(&self, action: &ActionOf<Self>) -> String {
        match *action {
            Action::Timeout(id, timer) if finished_by(timer).is_some() => {
                format!("{} records the position of a fetch that it has read", text::broker(id))
            }
            Action::Timeout(id, _) if self.model().is_resend(&plain(action)) => {
                format!("{} times out, and resends its AlterPartition request", text::broker(id))
            }
            Action::Timeout(..) => self.model().describe_action(&plain(action)),
            Action::Deliver(sent) | Action::Drop(sent) => {
                self.model().describe_action(&plain(action)) + &on_connection(&sent.msg)
            }
        }
    }

    fn describe_step(&self, before: &WorldState<Self>, action: &ActionOf<Self>, after: &WorldState<Self>) -> String {
        let effects = text::effects(self.model(), action.actor(), self.done(before, action), &whole(after));
        self.describe_action(action) + &effects
    }

    fn actor_name(&self, id: u8) -> String {
        self.model().actor_name(id)
    }

    fn describe_sent(&self, src: u8, packet: &Packet) -> String {
        self.model().describe_sent(src, &packet.msg) + &on_connection(packet)
    }

    fn describe_message(&self, packet: &Packet) -> String {
        self.model().describe_message(&packet.msg) + &on_connection(packet)
    }

    fn scene(&self, walk: &Walk<Self>) -> Scene {
        let done = last_step(walk).map(|(before, action, _)| self.done(before, action));
        let mut scene = scene::scene_after(self.model(), &whole_walk(walk), done);
        if let Some((before, action, _)) = last_step(walk)
            && before.actors.extras[usize::from(action.actor())].channel.is_on_closed_connection(action)
        {
            scene.note(format!(
                "the response is lost, because {} has closed that connection",
                text::broker(action.actor())
            ));
        }
        for (id, extra) in (0..).zip(&walk[walk.len() - 1].0.actors.extras) {
            if let Some(row) = scene.rows.iter_mut().find(|row| row.name == text::broker(id)) {
                let all: Vec<_> = extra.fetches.iter().map(describe).collect();
                row.fact_if(!all.is_empty(), "fetch in progress", all.join(" and "));
            }
        }
        scene
    }

    fn harm(&self, walk: &Walk<Self>, property: &str) -> Option<Harm> {
        let (before, action, after) = last_step(walk)?;
        harm::harm(self.model(), &whole_walk(walk), &self.observed(before, action, after)?, property)
    }
}

impl Eventful for Detailed {
    type Event = Event;
    type Label = Label;

    const WORK: &'static [(Event, &'static str)] = Replication::WORK;

    fn faults(&self) -> Vec<Fault> {
        self.model().faults()
    }

    fn in_step(&self, before: &Local, action: &ActionOf<Self>, after: &Local, marks: &mut Marks<Event>) {
        let mut action = plain(action);
        let is_resend = self.model().is_resend(&action);
        marks.add_if(is_resend, Event::Resend);
        // The plain model would take this model's own timers for the timeouts of fetches. `Poll` has no event.
        if let Action::Timeout(_, timer) = &mut action
            && (is_resend || finished_by(*timer).is_some())
        {
            *timer = Timer::Poll;
        }
        self.model().in_step(&before.actor, &action, &after.actor, marks);
    }

    fn on_path(&self, walk: &Walk<Self>, marks: &mut Marks<Event>) {
        // The plain model reads only the last step.
        self.model().on_path(&whole_walk(&walk[walk.len().saturating_sub(2)..]), marks);
    }

    /// These steps start with an empty network, handle each fetch at once and resend nothing. So they need no details.
    fn look_ahead(&self, walk: &Walk<Self>, property: &str) -> Steps<Self> {
        let packet = |Envelope { src, dst, msg }| Envelope { src, dst, msg: Packet::plain(msg) };
        let wrapped = |(action, state): (_, WorldState<Replication>)| {
            let actors = Packed { actors: state.actors, extras: vec![Extra::default(); self.nodes.len()] };
            let network = state.network.into_iter().map(packet).collect();
            (on_first_connection(&action), WorldState { actors, network, violated: state.violated })
        };
        self.model().look_ahead(&whole_walk(walk), property).into_iter().map(wrapped).collect()
    }
}

impl Detailed {
    /// Forgets what the plain model does. The details read none of that.
    fn forget(&self, needs: Needs, piece: Piece<'_, Self>) {
        let forget = |piece: Piece<'_, Replication>| forget::forget(self.model(), needs, piece);
        match piece {
            Piece::Actor(id, local) => forget(Piece::Actor(id, &mut local.actor)),
            Piece::Sent { cause, msg } => forget(Piece::Sent { cause: &plain(cause), msg: &mut msg.msg }),
            Piece::InFlight { envelope: Envelope { src, dst, msg: packet }, sender, receiver } => {
                let envelope = &mut Envelope { src: *src, dst: *dst, msg: packet.msg };
                forget(Piece::InFlight { envelope, sender: &sender.actor, receiver: &receiver.actor });
                packet.msg = envelope.msg;
            }
            Piece::Backlog(..) | Piece::Whole(_) => {}
        }
    }
}

impl Reads for Detailed {
    /// The flag of a broker's view is true if it has a fetch in progress.
    type View = (View, bool);

    fn declared_properties(&self) -> Option<&'static str> {
        self.model().declared_properties()
    }

    fn timers_read(&self, id: u8) -> Option<u8> {
        self.model().timers_read(id)
    }

    fn timer_is_local(&self, timer: &Timer) -> bool {
        self.model().timer_is_local(timer)
    }

    fn step_reads(&self, action: &ActionOf<Self>) -> Scope {
        self.model().step_reads(&plain(action))
    }

    fn actor_view(&self, state: &Local) -> Option<Self::View> {
        Some((self.model().actor_view(&state.actor)?, !state.extra.fetches.is_empty()))
    }

    fn network_view(&self, network: &[Envelope<Packet>]) -> Option<Self::View> {
        Some((self.model().network_view(&messages(network))?, false))
    }

    fn hints(&self) -> Hints<Self> {
        Hints {
            network_views_combine: true,
            is_busy: if self.model().added.details.settles {
                |timer| finished_by(*timer).is_some() || is_owed(*timer)
            } else {
                |timer| finished_by(*timer).is_some() || !is_periodic(*timer)
            },
            progress: |state| progress(&state.actor),
            merge_entries: Some(|to, from| merge_entries(&mut to.actor, &from.actor)),
            peers: peers(&self.model().setting.bounds),
            step_properties: STEP_PROPERTIES,
            by_actors: BY_ACTORS,
            one_by_one: "",
            forgetting: Forgetting { forget: Some(Self::forget), readers: forget::READERS, backlog_readers: None },
        }
    }

    const PRUNES: bool = true;

    fn unneeded(id: u8, state: &Local, last_actor: &Local) -> u32 {
        Replication::unneeded(id, &state.actor, &last_actor.actor)
    }

    fn prune(last_actor: &mut Local, entries: u32) {
        Replication::prune(&mut last_actor.actor, entries);
    }
}

fn describe(fetch: &ReadFetch) -> String {
    let orphan = if fetch.is_orphan { ", for a discarded Replica object" } else { "" };
    format!("{} at offset {} in epoch {}{orphan}", text::broker(fetch.from), fetch.sent.offset, fetch.sent.epoch)
}
