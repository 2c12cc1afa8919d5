//! Replays the stored counterexamples in a column of a table, before its search saturates.
//!
//! If they violate every row, the column needs only its shortest counterexamples, and not all of its states.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;

use fencepost_engine::flags::ones;
use fencepost_engine::limits::Limits;
use fencepost_engine::script::Script;
use fencepost_registry::config::Question;
use fencepost_registry::names::Name;
use fencepost_registry::{ModelInstance, Registry};

use crate::embedded::{Model, Record, records};

/// The most paths that are varied for one property. A variation that fails takes about 0.1 seconds.
const MOST_VARIED: usize = 2;

/// A stored path, and the column's design within the bounds of that path.
struct StoredPath {
    script: Script,
    small: Arc<dyn ModelInstance>,
}

/// Those of the `properties` that a stored path, or a variation of one, violates in this column.
#[must_use]
pub fn violated(registry: &Registry, column: &dyn ModelInstance, properties: u64, limits: &Limits) -> u64 {
    let Some(model) = Model::named(column.model()).filter(|_| properties != 0) else { return 0 };
    let replay = || {
        let paths: Vec<_> = records(model).iter().filter_map(|record| load(registry, record, column)).collect();
        let found = ones(properties).filter(|property| violates(&paths, column, *property, limits));
        found.map(|property| 1 << property).sum()
    };
    // An edited handler can break an invariant in a path's own bounds, which says nothing about this column.
    catch_unwind(AssertUnwindSafe(replay)).unwrap_or(0)
}

fn violates(paths: &[StoredPath], column: &dyn ModelInstance, property: usize, limits: &Limits) -> bool {
    if paths.iter().any(|path| column.follow(&path.script, property).is_some()) {
        return true;
    }
    // Larger bounds can need further steps, such as the fetches of a third broker.
    let promising = paths.iter().filter(|path| path.small.follow(&path.script, property).is_some());
    promising.take(MOST_VARIED).any(|path| column.varied(&path.script, property, limits).is_some())
}

/// `None` if an edited model no longer has the path's steps, or if the column's design cannot have its bounds.
fn load(registry: &Registry, record: &Record, column: &dyn ModelInstance) -> Option<StoredPath> {
    let origin = Question::parse(&record.configuration).expect("a built-in name is valid");
    let path = record.path.parse().expect("a stored path is valid");
    let script = registry.configure(&origin).ok()?.instance.stored_script(&path).ok()?;
    let design = column.question();
    let base = Name { bounds: origin.parts().bounds, ..design.parts() }.to_string();
    let small = Question { base, bounds: origin.bounds.clone(), ..design.clone() };
    Some(StoredPath { script, small: registry.configure(&small).ok()?.instance })
}
