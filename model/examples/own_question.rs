//! Asks an invariant and a "can this happen?" of the replication model, without changing the model.
//!
//! ```sh
//! cargo run --release --example own_question -- replication/kafka-4.4/starter-2:fences=0
//! ```

use std::error::Error;
use std::process::ExitCode;

use fencepost_model::engine::limits::Limits;
use fencepost_model::engine::world::WorldState;
use fencepost_model::protocols::replication::Replication;
use fencepost_model::registry::Registry;
use fencepost_model::render::show;

type State = WorldState<Replication>;

/// An invariant: a leader is always in its own ISR.
fn leader_is_in_isr(state: &State) -> bool {
    state.actors.numbered().all(|(id, broker)| !broker.leads() || broker.isr & (1 << id) != 0)
}

/// A step that may be possible: a running broker's high watermark falls.
fn watermark_falls(before: &State, after: &State) -> bool {
    before.actors.brokers().iter().zip(after.actors.brokers()).any(|(old, new)| new.up && new.high < old.high)
}

/// Prints the shortest path to a wanted step, and returns true if there is one.
fn ask(name: &str, question: &str, wanted: fn(&State, &State) -> bool) -> Result<bool, Box<dyn Error>> {
    let limits = Limits { memory_bytes: Some(4_000_000_000), ..Limits::default() };
    let (instance, found) = Registry::shipped().shortest_path(name, &limits, wanted)?;
    match (&found.path, found.cut) {
        (Some(path), _) => {
            println!("{question} Yes, in {}", show::text(instance.as_ref(), path, None)?);
            println!("Save it: fencepost-model show {} --path {path} --format yaml", instance.name());
        }
        (None, Some(cut)) => return Err(format!("cut short ({cut}) after depth {}", found.progress.depth - 1).into()),
        (None, None) => println!("{question} No, in all {} states.", found.progress.unique),
    }
    Ok(found.path.is_some())
}

fn run() -> Result<ExitCode, Box<dyn Error>> {
    let name = std::env::args().nth(1).ok_or("name a configuration, such as replication/kafka-4.4/starter-2")?;
    let is_violated = ask(&name, "Is a leader ever outside its ISR?", |_, after| !leader_is_in_isr(after))?;
    ask(&name, "Can a high watermark fall?", watermark_falls)?;
    Ok(u8::from(is_violated).into())
}

fn main() -> ExitCode {
    run().inspect_err(|error| eprintln!("error: {error}")).unwrap_or(ExitCode::from(2))
}
