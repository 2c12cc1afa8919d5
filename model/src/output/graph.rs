//! `fencepost-model audit --print-graph`, which feeds the links in `model/proofs`. The format is not stable.
//!
//! Each line is a JSON value. The first has the configuration's bounds and rules. After it, an object is a state, and an
//! array `[FROM, TO, ACTION, EVENTS]` is a step between earlier states. States are numbered from 0, the initial state.
//! For replication, the rules include `other_variants`: the variant of each broker that does not follow them.

use std::io::{self, BufWriter, StdoutLock, Write};

use fencepost_compaction::Compaction;
use fencepost_engine::events::Eventful;
use fencepost_engine::keys::About;
use fencepost_engine::path::{Indices, States, walk};
use fencepost_engine::protocol::Configuration;
use fencepost_engine::simulate::random_path;
use fencepost_engine::world::{ActionOf, World, WorldState};
use fencepost_fencing::Fencing;
use fencepost_registry::config::{Question, ResolvedConfig, configure};
use fencepost_replication::Replication;
use fencepost_run::ignore_closed_pipe;
use indexmap::IndexSet;
use serde::Serialize;
use serde_json::{Map, Value, json};
use stateright::Model;
use strum::VariantArray;

use crate::error::CliError;

/// Prints the steps of `path`, then those of the next `states` states in breadth-first order, and then those of the
/// random walks that `name` asks for.
pub(crate) fn run(name: &str, states: usize, path: &Indices) -> Result<u8, CliError> {
    let question = Question::parse(name)?;
    match question.parts().protocol {
        "fencing" => print(configure::<Fencing>(&question)?, &[], &question, states, path),
        "compaction" => print(configure::<Compaction>(&question)?, &[], &question, states, path),
        "replication" => {
            let config = configure::<Replication>(&question)?;
            if config.instance.protocol.setting.bounds.has_further_steps() {
                return Err(CliError::Usage("no proof is linked to the model with split_fetches or resends"));
            }
            let others = json!(config.instance.protocol.setting.others);
            print(config, &[("other_variants", others)], &question, states, path)
        }
        _ => Err(CliError::Usage("only fencing, replication and compaction have a proof")),
    }
}

fn print<P: Eventful>(
    config: ResolvedConfig<Configuration<P>>,
    more_rules: &[(&str, Value)],
    question: &Question,
    states: usize,
    path: &Indices,
) -> Result<u8, CliError> {
    let values = |keys: &[About]| keys.iter().map(|key| (key.name.clone(), key.value.clone())).collect::<Map<_, _>>();
    let mut header = json!({ "bounds": values(&config.bounds), "rules": values(&config.rules) });
    for (name, value) in more_rules {
        header["rules"][name] = value.clone();
    }
    let world = World::new(config.instance.protocol);
    let random = question.walks.iter().flat_map(|walks| {
        let steps = usize::try_from(walks.steps).unwrap_or(usize::MAX);
        let protocol = &world.protocol;
        (0..walks.number).map(move |number| random_path(protocol, walks.seed, number, steps))
    });
    let mut walks = Vec::new();
    for path in std::iter::once(path.clone()).chain(random) {
        walks.push(walk(&world, &path).map_err(|error| CliError::Invalid(error.to_string()))?);
    }
    let mut printer = Printer { world: &world, known: IndexSet::default(), out: BufWriter::new(io::stdout().lock()) };
    ignore_closed_pipe(line(&mut printer.out, &header).and_then(|()| printer.graph(states, walks)))?;
    Ok(0)
}

fn line(out: &mut BufWriter<StdoutLock<'_>>, value: &impl Serialize) -> io::Result<()> {
    serde_json::to_writer(&mut *out, value)?;
    out.write_all(b"\n")
}

struct Printer<'a, P: Eventful> {
    world: &'a World<P>,
    known: IndexSet<WorldState<P>, foldhash::fast::FixedState>,
    out: BufWriter<StdoutLock<'a>>,
}

impl<P: Eventful> Printer<'_, P> {
    /// Only the first of `walks` continues with a search.
    fn graph(&mut self, states: usize, walks: Vec<States<P>>) -> io::Result<()> {
        self.number(self.world.init_states().remove(0))?;
        for (number, walk) in walks.into_iter().enumerate() {
            let mut at = 0;
            for action in walk.into_iter().filter_map(|(_, action)| action) {
                at = self.step(at, action)?;
            }
            let end = if number == 0 { at.saturating_add(states) } else { at };
            while at < end.min(self.known.len()) {
                self.expand(at)?;
                at += 1;
            }
        }
        self.out.flush()
    }

    /// Returns the state's number, and prints the state if it is new.
    fn number(&mut self, state: WorldState<P>) -> io::Result<usize> {
        let (number, is_new) = self.known.insert_full(state);
        if is_new {
            line(&mut self.out, &self.known[number])?;
        }
        Ok(number)
    }

    fn expand(&mut self, from: usize) -> io::Result<()> {
        let mut actions = Vec::new();
        self.world.actions(&self.known[from], &mut actions);
        actions.into_iter().try_for_each(|action| self.step(from, action).map(drop))
    }

    /// Prints a step, and returns the number of the state after it.
    fn step(&mut self, from: usize, action: ActionOf<P>) -> io::Result<usize> {
        let (model, before) = (&self.world.protocol, &self.known[from]);
        let Some(after) = self.world.next_state(before, action) else { return Ok(from) };
        let [old, new] = [before, &after].map(|state| model.actor_state(&state.actors, action.actor()));
        let bits = model.events().map_or(0, |events| events.of_step(model, &old, &action, &new));
        let occurred = P::Event::VARIANTS.iter().enumerate().filter(|(bit, _)| bits >> bit & 1 == 1);
        let events: Vec<&str> = occurred.map(|(_, event)| (*event).into()).collect();
        let to = self.number(after)?;
        line(&mut self.out, &(from, to, action, events))?;
        Ok(to)
    }
}
