//! Follows the actions of a path under other bounds or rules, where some of them may differ or not exist.

mod named;

use std::any::Any;
use std::borrow::Cow;
use std::mem::discriminant;
use std::sync::Arc;

use stateright::Model;

pub use self::named::NamedScript;
use crate::assertion::with_steps;
use crate::fair;
use crate::path::{Indices, PathError, walk};
use crate::protocol::{Catalogue, Protocol};
use crate::repeat::same_kind;
use crate::world::{Action, ActionOf, World};

/// The actions of a path. Unlike its indices, they keep their meaning in other configurations of the protocol.
#[derive(Clone)]
pub enum Script {
    Own {
        actions: Arc<dyn Any + Send + Sync>,
        /// The name of each actor. Its index depends on the bounds: the controller comes after the last broker.
        roles: Arc<[String]>,
    },
    Foreign(Arc<dyn ForeignScript>),
}

/// The actions of a path in another program, whose model can have other types.
pub trait ForeignScript: Any + Send + Sync {
    /// The same actions in this program's model.
    fn translated(&self) -> &Script;
}

/// How closely an enabled action resembles one of a script, the closest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Likeness {
    /// It is the same action, or makes the same choice.
    Same,
    /// The same actor has a timer of the same kind, with other arguments.
    Similar,
    /// It is a timer or a message of the same kind, at another actor.
    Elsewhere,
    /// They have nothing in common.
    Unlike,
}

/// Chooses the next step of a path, or ends it. It gets the number of enabled actions, and a function that compares the
/// enabled action with one index to the script's action with another.
pub type Steering<'a> = dyn FnMut(usize, &dyn Fn(usize, usize) -> Likeness) -> Option<usize> + 'a;

/// The index of an actor that the bounds do not have.
const ABSENT: u8 = u8::MAX;

fn roles<P: Protocol>(protocol: &P) -> Arc<[String]> {
    (0..=u8::MAX).take(protocol.actors().len()).map(|id| protocol.actor_name(id)).collect()
}

impl Script {
    pub(crate) fn of<P: Protocol>(world: &World<P>, path: &Indices) -> Result<Self, PathError> {
        let actions: Vec<_> = walk(world, path)?.into_iter().filter_map(|(_, action)| action).collect();
        Ok(Self::Own { actions: Arc::new(actions), roles: roles(&world.protocol) })
    }

    /// The actions, each at the actor of `protocol` that has the same role.
    pub fn actions<P: Protocol>(&self, protocol: &P) -> Cow<'_, [ActionOf<P>]> {
        let (own, own_roles) = match self {
            Self::Own { actions, roles } => (actions.downcast_ref::<Vec<ActionOf<P>>>().map(Cow::from), roles),
            Self::Foreign(script) => return script.translated().actions(protocol),
        };
        let mut actions = own.expect("the script comes from this protocol");
        let roles = roles(protocol);
        if roles == *own_roles {
            return actions;
        }
        let moved = |id: u8| {
            if id == ABSENT {
                return id;
            }
            // Actors with one name keep their order.
            let (earlier, rest) = own_roles.split_at(id.into());
            let mut same = (0..ABSENT).zip(&*roles).filter(|(_, role)| **role == rest[0]);
            same.nth(earlier.iter().filter(|role| **role == rest[0]).count()).map_or(ABSENT, |(id, _)| id)
        };
        for action in actions.to_mut() {
            match action {
                Action::Timeout(id, _) => *id = moved(*id),
                Action::Deliver(sent) | Action::Drop(sent) => (sent.src, sent.dst) = (moved(sent.src), moved(sent.dst)),
            }
        }
        actions
    }

    /// Returns the path up to the first violation of the property with this index, if the actions lead to one.
    pub(crate) fn follow<P: Catalogue>(&self, world: &World<P>, property: usize) -> Option<Indices> {
        follow(world, &self.actions(&world.protocol), property).map(|(_, path)| path)
    }

    /// Like [`Self::follow`], but `steering` chooses each step.
    pub(crate) fn steer<P: Catalogue>(
        &self,
        world: &World<P>,
        property: usize,
        steering: &mut Steering<'_>,
    ) -> Option<Indices> {
        let (claim, actions) = (world.protocol.properties().get(property)?, self.actions(&world.protocol));
        let (mut state, mut path, mut enabled) = (world.initial(), Indices(vec![0]), Vec::new());
        with_steps(&world.protocol, |taken| {
            while (claim.holds)(world, &state) {
                crate::effort::spend(1, |prices| prices.step_ns);
                enabled.clear();
                world.actions(&state, &mut enabled);
                let index = steering(enabled.len(), &|index, step| likeness::<P>(&actions[step], &enabled[index]))?;
                taken.push(enabled[index]);
                state = world.next_state(&state, enabled[index])?;
                path.0.push(index);
            }
            Some(path)
        })
    }

    /// Leaves out every action that the violation does not need.
    pub(crate) fn shortened<P: Catalogue>(&self, world: &World<P>, property: usize) -> Self {
        let (mut actions, mut improved) = (self.actions(&world.protocol).into_owned(), true);
        while std::mem::take(&mut improved) {
            for length in [8, 3, 1] {
                let mut end = actions.len();
                while end >= length {
                    match follow(world, &[&actions[..end - length], &actions[end..]].concat(), property) {
                        Some((shorter, _)) => {
                            (end, actions, improved) = (shorter.len().min(end - length), shorter, true);
                        }
                        None => end -= 1,
                    }
                }
            }
        }
        Self::Own { actions: Arc::new(actions), roles: roles(&world.protocol) }
    }
}

/// Takes the enabled action that is most like each of `actions`, and skips those without one.
fn follow<P: Catalogue>(
    world: &World<P>,
    actions: &[ActionOf<P>],
    property: usize,
) -> Option<(Vec<ActionOf<P>>, Indices)> {
    // Under other bounds, an optional property may be missing. A fair run is slow, so it starts only after the last action.
    let claim = if property == fair::PROPERTY { None } else { Some(world.protocol.properties().get(property)?) };
    let (mut state, mut path, mut enabled) = (world.initial(), Indices(vec![0]), Vec::new());
    let mut actions = actions.iter();
    with_steps(&world.protocol, |taken| {
        while claim.is_none_or(|claim| (claim.holds)(world, &state)) {
            crate::effort::spend(1, |prices| prices.step_ns);
            enabled.clear();
            world.actions(&state, &mut enabled);
            let index = actions.find_map(|action| {
                let same = enabled.iter().position(|other| other == action);
                let same = same.or_else(|| enabled.iter().position(|other| P::same_choice(action, other)));
                same.or_else(|| enabled.iter().rposition(|other| similar(action, other)))
            });
            let index = match index {
                None if claim.is_none() && fair::stalls(world, &state) => break,
                index => index?,
            };
            taken.push(enabled[index]);
            state = world.next_state(&state, enabled[index])?;
            path.0.push(index);
        }
        Some((std::mem::take(taken), path))
    })
}

fn likeness<P: Catalogue>(wanted: &ActionOf<P>, enabled: &ActionOf<P>) -> Likeness {
    let is_same_kind = match (wanted, enabled) {
        (Action::Timeout(_, one), Action::Timeout(_, other)) => discriminant(one) == discriminant(other),
        (Action::Deliver(one), Action::Deliver(other)) | (Action::Drop(one), Action::Drop(other)) => {
            discriminant(&one.msg) == discriminant(&other.msg)
        }
        _ => false,
    };
    if wanted == enabled || P::same_choice(wanted, enabled) {
        Likeness::Same
    } else if similar(wanted, enabled) {
        Likeness::Similar
    } else if is_same_kind {
        Likeness::Elsewhere
    } else {
        Likeness::Unlike
    }
}

fn similar<M, T: PartialEq>(one: &Action<M, T>, other: &Action<M, T>) -> bool {
    match (one, other) {
        (Action::Timeout(id, timer), Action::Timeout(other_id, other_timer)) => {
            id == other_id && discriminant(timer) == discriminant(other_timer)
        }
        _ => same_kind(one, other),
    }
}
