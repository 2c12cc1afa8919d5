//! Shows a path to people, for `show`, the pages and the explorer.

use std::net::SocketAddr;

use fencepost_engine::drawing::diagram;
use fencepost_engine::outcome::Compared;
use fencepost_engine::path::{Indices, PathError};
use fencepost_engine::protocol::Catalogue;
use fencepost_engine::script::Script;
use fencepost_engine::timeline::{Timeline, words};
use fencepost_engine::world::World;
use fencepost_fixtures::service::Service;
use stateright::Model;

use super::Typed;

pub trait Describe {
    /// Describes each step of a path in one or two lines.
    fn narrate(&self, path: &Indices) -> Result<Vec<String>, PathError>;
    /// A path with the picture of each state. Returns `None` if the path does not fit.
    fn timeline(&self, path: &Indices) -> Option<Timeline>;
    /// Repeats a path's actions in the fixed variant, if the protocol has one.
    fn fixed_timeline(&self, path: &Indices) -> Option<Timeline>;
    /// Repeats a script with the same step numbers.
    fn repeated(&self, script: &Script) -> Timeline;
    /// The actions that can follow a path, in the explorer's words and order.
    fn next_actions(&self, path: &Indices) -> Result<Vec<String>, PathError>;
}

impl<P: Catalogue> Describe for Typed<P> {
    fn narrate(&self, path: &Indices) -> Result<Vec<String>, PathError> {
        let (world, states) = self.walked(path)?;
        let steps = states.windows(2).filter_map(|pair| {
            let (before, action) = &pair[0];
            Some(world.protocol.describe_step(before, action.as_ref()?, &pair[1].0))
        });
        Ok(steps.collect())
    }

    fn timeline(&self, path: &Indices) -> Option<Timeline> {
        Some(Timeline::new(&self.0.protocol, &self.walked(path).ok()?.1))
    }

    fn fixed_timeline(&self, path: &Indices) -> Option<Timeline> {
        Timeline::with_fix(&self.0.protocol, &self.walked(path).ok()?.1)
    }

    fn repeated(&self, script: &Script) -> Timeline {
        Timeline::new(&self.0.protocol, &self.aligned(&self.world(), script))
    }

    fn next_actions(&self, path: &Indices) -> Result<Vec<String>, PathError> {
        let (world, mut actions) = (self.world(), Vec::new());
        world.actions(&(self.1.compiled.walk)(&world, path)?[path.steps()].0, &mut actions);
        Ok(actions.iter().map(|action| world.format_action(action)).collect())
    }
}

/// What the last state of a path means for clients, whatever the properties say.
#[derive(Clone, Debug, Default)]
pub struct Ending {
    pub has_lost_record: bool,
    /// The most essential service comes first.
    pub outages: Vec<Outage>,
}

/// A client's request that fails.
#[derive(Clone, Debug)]
pub struct Outage {
    pub service: Service,
    /// What blocks it, in sentences.
    pub obstacle: String,
}

/// The views that only the program with the model can give.
pub trait Views {
    /// Returns the sequence diagram of a path as Mermaid text.
    fn mermaid(&self, path: &Indices) -> Result<String, PathError>;
    /// For each step of a path, the lines in which a user's phrase is looked for.
    fn words_on(&self, path: &Indices) -> Result<Vec<Vec<String>>, PathError>;
    /// The path must come from this configuration, and should end at rest.
    fn ending(&self, path: &Indices) -> Ending;
    /// Serves Stateright's explorer, and blocks while it runs.
    fn serve(&self, address: SocketAddr);
}

impl<P: Catalogue> Views for Typed<P> {
    fn mermaid(&self, path: &Indices) -> Result<String, PathError> {
        let (world, states) = self.walked(path)?;
        Ok(diagram::mermaid(&world.protocol, &states))
    }

    fn words_on(&self, path: &Indices) -> Result<Vec<Vec<String>>, PathError> {
        let (world, states) = self.walked(path)?;
        let steps = states.windows(2).filter_map(|pair| {
            let (before, action) = &pair[0];
            Some(words(&world.protocol, before, (*action)?, &pair[1].0))
        });
        Ok(steps.collect())
    }

    fn ending(&self, path: &Indices) -> Ending {
        let world = World::new(self.0.protocol.without_conditions());
        let states = (self.1.compiled.walk)(&world, path).expect("the path comes from this configuration");
        let (last, _) = &states[path.steps()];
        let model = world.protocol.compared();
        let impact = model.outcome(&world, last);
        let mut outages = Vec::new();
        for service in [Service::Leader, Service::Writes, Service::Deletion, Service::Reassignment] {
            if impact.services >> service as u8 & 1 == 0 {
                outages.extend(model.obstacle(&world, last, service).map(|obstacle| Outage { service, obstacle }));
            }
        }
        Ending { has_lost_record: impact.lost != 0, outages }
    }

    fn serve(&self, address: SocketAddr) {
        let mut world = World { draw: diagram::svg, ..self.observing_world() };
        world.properties.truncate(self.0.protocol.properties().len());
        (self.1.compiled.erased)(world).serve(address);
    }
}
