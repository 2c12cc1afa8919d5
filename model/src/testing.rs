//! The internals that this crate's tests and its tool `examples/record.rs` use. They are not part of the public API.

pub use crate::commands::parser::{Program, command, run};
pub use crate::explorer::address::{ServeError, free_address, page};
pub use crate::matrix::{Matrix, Row};
pub use crate::record::main as record;

pub mod check {
    pub use crate::check::plan::{Item, execute};
    pub use crate::check::progress::{Nothing, Watcher};
    pub use crate::check::verdict::{Answer, Report};
    pub use crate::check::{CheckError, Options, check};
    pub use crate::render::check::table::text;
}

pub mod export {
    pub use crate::export::verify::{Prove, verify};
    pub use crate::export::{ExportError, Options, Report, export};
}

pub mod trace {
    pub use crate::render::trace::{Source, StoredError, fits, read, source_of, yaml};
}
