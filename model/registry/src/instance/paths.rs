//! Judges a path, and repeats it in other configurations, for naming a cause and for the exporter.

use fencepost_engine::assertion::within;
use fencepost_engine::flags::PropertyFlags;
use fencepost_engine::goals::MissError;
use fencepost_engine::limits::Limits;
use fencepost_engine::path::{Indices, PathError, States};
use fencepost_engine::protocol::{Aim, Catalogue};
use fencepost_engine::repeat::Repetition;
use fencepost_engine::script::{NamedScript, Script};
use fencepost_engine::world::World;
use fencepost_engine::{fair, goals};
use stateright::Model;

use super::{Property, Typed, variation};

pub trait Paths {
    /// Returns the properties that the last state of a path violates.
    fn violated(&self, path: &Indices) -> Result<Vec<Property>, PathError>;
    /// The names of the events in the initial state of a path, and then in each step up to the property's verdict.
    fn events_on(&self, path: &Indices, property: usize) -> Vec<Vec<String>>;
    /// The actions of a stored path, which may not fit an edited model.
    fn stored_script(&self, path: &Indices) -> Result<Script, PathError>;
    /// The actions of a path that this run has found.
    fn script(&self, path: &Indices) -> Script {
        self.stored_script(path).expect("the path comes from this configuration")
    }
    /// The path of a script, up to its first action that does not exist here.
    fn replayed(&self, script: &Script) -> Indices;
    /// See `Script::follow`.
    fn follow(&self, script: &Script, property: usize) -> Option<Indices>;
    /// Like [`Self::follow`], but also tries variations of the steps.
    fn varied(&self, script: &Script, property: usize, limits: &Limits) -> Option<Indices>;
    /// The path of those actions of a script that exist here, and then of the steps that bring the system to rest.
    fn settled(&self, script: &Script) -> Indices;
    /// See `Script::shortened`.
    fn shortened(&self, script: &Script, property: usize) -> Script;
    /// The violations, preconditions and left conditions in the state to which a script leads.
    fn flags_after(&self, script: &Script) -> PropertyFlags;
}

impl<P: Catalogue> Paths for Typed<P> {
    fn violated(&self, path: &Indices) -> Result<Vec<Property>, PathError> {
        let (world, states) = self.walked(path)?;
        let last = states.last().map(|(state, _)| state);
        Ok(last.map_or_else(Vec::new, |state| world.violations(state).map(Property::of).collect()))
    }

    fn events_on(&self, path: &Indices, property: usize) -> Vec<Vec<String>> {
        let states = (self.1.compiled.walk)(&self.world(), path).expect("the path comes from this configuration");
        let model = &self.0.protocol;
        let Some(events) = model.events() else { return Vec::new() };
        let ahead = if property == fair::PROPERTY {
            fair::steps(&self.world(), &states[states.len() - 1].0)
        } else {
            (self.1.compiled.look_ahead)(events, model, &states, model.properties()[property].id)
        };
        events.of_path(model, &states, ahead)
    }

    fn stored_script(&self, path: &Indices) -> Result<Script, PathError> {
        (self.1.compiled.script)(&self.world(), path)
    }

    fn replayed(&self, script: &Script) -> Indices {
        let world = self.world();
        indices(&world, self.aligned(&world, script))
    }

    fn follow(&self, script: &Script, property: usize) -> Option<Indices> {
        within(&self.0.name, || (self.1.compiled.follow)(script, &self.world(), property))
    }

    fn varied(&self, script: &Script, property: usize, limits: &Limits) -> Option<Indices> {
        let world = self.world();
        let length = script.actions(&world.protocol).len();
        within(&self.0.name, || {
            variation::first(length, limits, &|steering| (self.1.compiled.steer)(script, &world, property, steering))
        })
    }

    fn settled(&self, script: &Script) -> Indices {
        let world = self.world();
        let mut repetition = Repetition::of(&world, &self.aligned(&world, script));
        repetition.settle(&|_| false);
        indices(&world, repetition.walk)
    }

    fn shortened(&self, script: &Script, property: usize) -> Script {
        within(&self.0.name, || (self.1.compiled.shortened)(script, &self.world(), property))
    }

    fn flags_after(&self, script: &Script) -> PropertyFlags {
        let world = self.world();
        let states = self.aligned(&world, script);
        PropertyFlags { failed: u64::MAX, applied: u64::MAX }.of(&world, &states[states.len() - 1].0)
    }
}

/// The labels of paths, and the names with which two programs exchange scripts.
pub trait Labelled {
    /// Returns the number of steps after which `path` first reaches the violation or step `aim`, or `None` if it never
    /// does.
    fn met_at(&self, aim: &Aim, path: &Indices) -> Result<Option<usize>, MissError>;
    /// Returns the names of the labels of all steps of a path.
    fn labels_on(&self, path: &Indices) -> Result<Vec<&'static str>, PathError>;
    /// The script in the form that another program reads.
    fn named(&self, script: &Script) -> NamedScript;
    /// The script that another program has named.
    fn read(&self, named: &NamedScript) -> Script;
}

impl<P: Catalogue> Labelled for Typed<P> {
    fn met_at(&self, aim: &Aim, path: &Indices) -> Result<Option<usize>, MissError> {
        goals::met_at(&self.0.protocol, aim, path)
    }

    fn labels_on(&self, path: &Indices) -> Result<Vec<&'static str>, PathError> {
        let names = self.0.protocol.label_names();
        let labels = goals::labels_on(&self.0.protocol, path)?;
        Ok(labels.into_iter().filter_map(|label| names.get(usize::from(label)).copied()).collect())
    }

    fn named(&self, script: &Script) -> NamedScript {
        NamedScript::of(script, &self.0.protocol)
    }

    fn read(&self, named: &NamedScript) -> Script {
        named.read(&self.world())
    }
}

/// The path of these states, up to the first that has no action.
fn indices<P: Catalogue>(world: &World<P>, states: States<P>) -> Indices {
    let index = |(state, action): (_, Option<_>)| {
        let mut enabled = Vec::new();
        world.actions(&state, &mut enabled);
        enabled.iter().position(|other| Some(*other) == action)
    };
    Indices([0].into_iter().chain(states.into_iter().map_while(index)).collect())
}
