//! The internals that this crate's tests and its tool `examples/record.rs` use. They are not part of the public API.

pub use crate::commands::{Program, command, run};
pub use crate::explorer::address::{ServeError, listen, page};
pub use crate::matrix::{Matrix, Row};
pub use crate::record::main as record;

pub mod check {
    use fencepost_registry::Registry;

    pub use crate::check::progress::Watcher;
    pub use crate::check::schedule::{Item, execute};
    pub use crate::check::verdict::{Answer, Report};
    pub use crate::check::{CheckError, Options};
    use crate::check::{Checker, plan::Plan, progress::Nothing};
    use crate::matrix::Matrix;
    use crate::render::check::summary::Summary;
    use crate::search_choice::Engine;

    /// The result of a check, without times and memory figures, so that it is the same in every run.
    #[derive(Debug)]
    pub struct Checked {
        pub report: Report,
        pub exit_code: u8,
        /// What `--format table` prints.
        pub table: String,
    }

    pub fn check(registry: &Registry, globs: &[String], options: &Options) -> Result<Checked, CheckError> {
        let mut plan = Plan::default();
        plan.add_rows(globs, options.all, registry)?;
        plan.jobs.iter_mut().for_each(|job| job.explained = 0);
        let checker = Checker {
            registry,
            options,
            engine: Engine::Auto,
            matrix_of: &|entry| Matrix::read(&options.matrix, entry.name),
            watcher: &|_| Box::new(Nothing),
            explains: true,
            start: std::time::Instant::now(),
        };
        let mut outcome = checker.run(plan)?;
        (outcome.report.seconds, outcome.report.peak_memory_bytes) = (0.0, 0);
        for verdict in &mut outcome.report.verdicts {
            (verdict.seconds, verdict.memory_bytes) = (0.0, 0);
        }
        let table = anstream::adapter::strip_str(&Summary::new(&outcome, false).table()).to_string();
        Ok(Checked { exit_code: outcome.conclusion().exit_code(), table, report: outcome.report })
    }
}

pub mod export {
    pub use crate::export::verify::{Prove, verify};
    pub use crate::export::{ExportError, Options, Report, export};
}

pub mod report {
    pub use crate::assessment::json::schema as findings_schema;
    pub use crate::report::{rewritten, schema};
}

pub mod trace {
    pub use crate::render::trace::{Source, StoredError, fits, read, source_of, yaml};
}
