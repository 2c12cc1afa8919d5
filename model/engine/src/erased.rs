//! A [`World`] with its protocol's type hidden, for Stateright's checkers and its explorer.
//!
//! They are generic and large. With one model type for all protocols, they are compiled once instead of once per protocol.
//! The price is one allocation per action and one per state.

use std::any::Any;
use std::fmt::{self, Debug};
use std::hash::{Hash, Hasher};
use std::net::SocketAddr;

use stateright::{Expectation, Model, Path, Property};

use super::protocol::Protocol;
use super::world::{ActionOf, STATE_HASHER, World};

/// A state or an action of any protocol.
pub struct Opaque(Box<dyn Value>);

trait Value: Any + Debug + Send + Sync {
    fn fingerprint(&self) -> u64;
    fn equals(&self, other: &Opaque) -> bool;
    fn duplicate(&self) -> Opaque;
}

impl<T: Any + Clone + Debug + Eq + Hash + Send + Sync> Value for T {
    fn fingerprint(&self) -> u64 {
        STATE_HASHER.hash_one(self)
    }

    fn equals(&self, other: &Opaque) -> bool {
        self == other.get::<T>()
    }

    fn duplicate(&self) -> Opaque {
        Opaque::new(self.clone())
    }
}

impl Opaque {
    fn new(value: impl Value) -> Self {
        Self(Box::new(value))
    }

    fn get<T: Any>(&self) -> &T {
        (&*self.0 as &dyn Any).downcast_ref().expect("a model gets only its own states and actions")
    }
}

impl Clone for Opaque {
    fn clone(&self) -> Self {
        self.0.duplicate()
    }
}

impl PartialEq for Opaque {
    fn eq(&self, other: &Self) -> bool {
        self.0.equals(other)
    }
}

impl Hash for Opaque {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        hasher.write_u64(self.0.fingerprint());
    }
}

impl Debug for Opaque {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

/// The methods of Stateright's [`Model`], in a form that allows a trait object.
trait AnyWorld: Send + Sync {
    fn start(&self) -> Opaque;
    fn list(&self, state: &Opaque, actions: &mut Vec<Opaque>);
    fn take(&self, state: &Opaque, action: &Opaque) -> Option<Opaque>;
    fn is_within_boundary(&self, state: &Opaque) -> bool;
    /// The kind and the name of the property with this index.
    fn describe_property(&self, index: usize) -> Option<(Expectation, &'static str)>;
    fn meets_condition(&self, property: usize, state: &Opaque) -> bool;
    fn describe_action(&self, action: &Opaque) -> String;
    fn describe_step(&self, state: &Opaque, action: &Opaque) -> Option<String>;
    fn draw(&self, path: &[(Opaque, Option<Opaque>)]) -> Option<String>;
}

impl<P: Protocol> AnyWorld for World<P> {
    fn start(&self) -> Opaque {
        Opaque::new(self.initial())
    }

    fn list(&self, state: &Opaque, actions: &mut Vec<Opaque>) {
        let mut own = Vec::with_capacity(16);
        self.actions(state.get(), &mut own);
        actions.extend(own.into_iter().map(Opaque::new));
    }

    fn take(&self, state: &Opaque, action: &Opaque) -> Option<Opaque> {
        self.next_state(state.get(), *action.get()).map(Opaque::new)
    }

    fn is_within_boundary(&self, state: &Opaque) -> bool {
        self.within_boundary(state.get())
    }

    fn describe_property(&self, index: usize) -> Option<(Expectation, &'static str)> {
        self.properties.get(index).map(|property| (property.expectation.clone(), property.name))
    }

    fn meets_condition(&self, property: usize, state: &Opaque) -> bool {
        (self.properties[property].condition)(self, state.get())
    }

    fn describe_action(&self, action: &Opaque) -> String {
        self.format_action(action.get())
    }

    fn describe_step(&self, state: &Opaque, action: &Opaque) -> Option<String> {
        self.format_step(state.get(), *action.get())
    }

    fn draw(&self, path: &[(Opaque, Option<Opaque>)]) -> Option<String> {
        let action = |action: &Opaque| *action.get::<ActionOf<P>>();
        let walk = path.iter().map(|(state, next)| (Clone::clone(state.get()), next.as_ref().map(action)));
        (self.draw)(&self.protocol, &walk.collect::<Vec<_>>())
    }
}

/// A Stateright model with the states, actions and properties of a [`World`].
pub struct ErasedWorld(Box<dyn AnyWorld>);

impl ErasedWorld {
    pub(crate) fn new<P: Protocol>(world: World<P>) -> Self {
        assert!(world.properties.len() <= u64::BITS as usize, "each property has a bit");
        Self(Box::new(world))
    }

    /// Serves Stateright's explorer, and blocks while it runs.
    #[inline] // The caller's crate then compiles the server, without optimisation.
    pub fn serve(self, address: SocketAddr) {
        self.checker().serve(address);
    }
}

type Condition = fn(&ErasedWorld, &Opaque) -> bool;

/// Stateright's conditions cannot capture an index, so each index has its own function.
const CONDITIONS: [[Condition; 8]; 8] =
    [row::<0>(), row::<1>(), row::<2>(), row::<3>(), row::<4>(), row::<5>(), row::<6>(), row::<7>()];

const fn row<const R: usize>() -> [Condition; 8] {
    fn at<const ROW: usize, const COLUMN: usize>(model: &ErasedWorld, state: &Opaque) -> bool {
        model.0.meets_condition(8 * ROW + COLUMN, state)
    }
    [at::<R, 0>, at::<R, 1>, at::<R, 2>, at::<R, 3>, at::<R, 4>, at::<R, 5>, at::<R, 6>, at::<R, 7>]
}

impl Model for ErasedWorld {
    type State = Opaque;
    type Action = Opaque;

    fn init_states(&self) -> Vec<Opaque> {
        vec![self.0.start()]
    }

    fn actions(&self, state: &Opaque, actions: &mut Vec<Opaque>) {
        self.0.list(state, actions);
    }

    fn next_state(&self, state: &Opaque, action: Opaque) -> Option<Opaque> {
        self.0.take(state, &action)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        let property = |(index, &condition)| {
            self.0.describe_property(index).map(|(expectation, name)| Property { expectation, name, condition })
        };
        CONDITIONS.as_flattened().iter().enumerate().map_while(property).collect()
    }

    fn within_boundary(&self, state: &Opaque) -> bool {
        self.0.is_within_boundary(state)
    }

    fn format_action(&self, action: &Opaque) -> String {
        self.0.describe_action(action)
    }

    fn format_step(&self, state: &Opaque, action: Opaque) -> Option<String> {
        self.0.describe_step(state, &action)
    }

    fn as_svg(&self, path: Path<Opaque, Opaque>) -> Option<String> {
        self.0.draw(&path.into_vec())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::counters::Counters;

    #[test]
    fn each_property_keeps_its_own_condition() {
        let world = World::new(Counters);
        for chosen in 0..u64::BITS {
            let property = |index| Property::always("", if index == chosen { |_, _| true } else { |_, _| false });
            let model = ErasedWorld::new(World { properties: (0..u64::BITS).map(property).collect(), ..world.clone() });
            let state = model.init_states().remove(0);
            let met = (0..).zip(model.properties()).filter(|(_, property)| (property.condition)(&model, &state));
            assert_eq!(met.map(|(index, _)| index).collect::<Vec<u32>>(), [chosen]);
        }
    }
}
