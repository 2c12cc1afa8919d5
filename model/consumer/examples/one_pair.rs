//! Compares the ways in which a consumer can resume if one offset and epoch cannot locate the log divergence
//! (`docs/protocols/consumers.md` 7).
//!
//! For each variant with the bounds `several-truncations`, it prints the most records missed and the most read twice,
//! each with a path.
//!
//! ```console
//! $ cargo run --release -p fencepost-consumer --example one_pair
//! ```

use fencepost_consumer::Consumer;
use fencepost_engine::limits::Limits;
use fencepost_engine::protocol::Catalogue;
use fencepost_engine::search::{Number, Visit, search};
use fencepost_engine::world::{World, WorldState};

/// The highest counts of records read twice and missed, each with the first state that has it.
#[derive(Default)]
struct Most {
    twice: (u8, Option<Number>),
    missed: (u8, Option<Number>),
}

impl Visit<Consumer> for Most {
    fn state(&mut self, _: &World<Consumer>, state: &WorldState<Consumer>, number: Number) {
        let [twice, missed] = state.actors.client.counts;
        for (most, found) in [(&mut self.twice, twice), (&mut self.missed, missed)] {
            if found > most.0 {
                *most = (found, Some(number));
            }
        }
    }

    fn done(&self) -> bool {
        false
    }
}

fn main() {
    println!("| rules | records missed | path | records read twice | path |");
    println!("|---|---:|---|---:|---|");
    for configuration in Consumer::configurations() {
        if !configuration.name.ends_with("/several-truncations") {
            continue;
        }
        let mut most = Most::default();
        let world = World::new(configuration.protocol);
        let searched = search(&world, usize::MAX, &Limits::default(), &mut most);
        let path =
            |number: Option<Number>| number.map_or_else(String::new, |number| searched.tree.path(number).to_string());
        let Most { twice, missed } = most;
        println!("| {} | {} | {} | {} | {} |", configuration.name, missed.0, path(missed.1), twice.0, path(twice.1));
    }
}
