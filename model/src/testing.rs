//! The internals that this crate's tests and its tool `examples/record.rs` use. They are not part of the public API.

pub use crate::commands::{Program, command, run};
pub use crate::explorer::address::{ServeError, listen, page};
pub use crate::explorer::http::is_foreign;
pub use crate::matrix::{Matrix, Row};
pub use crate::record::main as record;

pub mod check {
    use fencepost_registry::Registry;

    pub use crate::check::progress::{Periodic, Tally, Watcher};
    pub use crate::check::schedule::{Item, execute};
    pub use crate::check::stored::violated as violated_by_stored_paths;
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
    pub use crate::traces::fencing::naming::{Naming, configure, setup_operations};
}

pub mod assessment {
    pub use crate::assessment::actions::report as actions_report;
    pub use crate::assessment::json::report as json_report;
    pub use crate::assessment::lookup::report as lookup_report;
    pub use crate::assessment::text::report as text_report;
    pub use crate::assessment::upgrade::KNOWN;
    pub use crate::assessment::{Assessment, Given};

    pub mod advice {
        pub use crate::assessment::advice::{Heading, of_finding, report};
    }
}

pub mod bugs {
    pub use crate::bugs::claims::{checked_on, claims_of, key, unused_feature};
    pub use crate::bugs::presence::{Presence, model_shows};
    pub use crate::bugs::{in_words, is_modelled, lines};
    pub use crate::demos::{DemoResult, runs};
    pub use crate::text_search::{Match, search};
}

pub mod cause {
    pub use crate::cause::case::{Case, Diagnoser, between};
    pub use crate::cause::limits::fitting_limits;
    pub use crate::cause::repair::{Repair, repaired};
    pub use crate::cause::trigger::Trigger;
    pub use crate::cause::{Cause, trigger_of};
}

pub mod compare {
    pub use crate::compare::effect::{Compared, Effect, Presence};
    pub use crate::compare::presence::Doubt;
}

pub mod embedded {
    pub use crate::embedded::{Files, MODELS, Model, Record, records};
}

pub mod hunt {
    pub use crate::hunt::boundaries::Boundary;
    pub use crate::hunt::design::raised;
    pub use crate::hunt::enlarged::enlarged;
    pub use crate::hunt::equal_events::Covered;
    pub use crate::hunt::found::Entry;
    pub use crate::hunt::json::HuntVerdict;
    pub use crate::hunt::kind::HarmKind;
    pub use crate::hunt::ladder::{Ladder, Rung};
    pub use crate::hunt::plan::{Change, Permit, Plan};
    pub use crate::hunt::result::{HuntResult, Judged, Label, conclusion};
    pub use crate::hunt::rows::{Row, Verdict, rows};
    pub use crate::hunt::stored::{Stored, idle};
    pub use crate::hunt::{Hunt, Options};
    pub use crate::question::Request;
    pub use crate::question::policy::{FailOn, Policy, Ruling, Standing};
    pub use crate::request::hunts::request_of;
    pub use crate::route::run_code::CodedRun;

    pub mod equal_events {
        pub use crate::hunt::equal_events::ladder::{Ladder, MOST_STATES, Point};
    }

    pub mod report {
        pub use crate::hunt::details::{command, description, endless_steps, stall, title};
        pub use crate::hunt::report::{result, text};
    }
}

pub mod records {
    pub use crate::record::claims::{bounds, checker};
    pub use crate::record::presence::shown;
}

pub mod route {
    pub use crate::route::designs::designs;
    pub use crate::route::kafka_bugs_named;
    pub use crate::route::named::{NamedBug, Violation};
    pub use crate::route::nouns::{inflected, keys_of, meant_keys, nouns_of};
    pub use crate::route::proposal::Proposal;
}

pub mod settings {
    pub use crate::settings::Settings;
    pub use crate::settings::condition::{ASSUMPTION, Check, Effect};
    pub use crate::settings::losses::KINDS;
    pub use crate::settings::table::{Scope, Setting};
    pub use crate::settings::versions::Version;
}

pub mod story {
    pub use crate::story::ending::StoryResult;
    pub use crate::story::vocabulary::{When, vocabularies};
    pub use crate::story::{Demand, EventOutcome, ExpectedEvent, Story, Timing};
}
