//! The pages of a user's questions and reports, for `gallery` and `explore`. A question gets the check that `check` runs.

use std::path::{Path, PathBuf};
use std::time::Instant;

use fencepost_engine::limits::{Limits, Observer, Progress};
use fencepost_registry::Registry;

use crate::check::outcome::CheckResult;
use crate::check::plan::Plan;
use crate::check::progress::Watcher;
use crate::check::schedule::Item;
use crate::check::{Checker, Options};
use crate::error::CliError;
use crate::explorer::own::OwnPages;
use crate::explorer::report::Reader;
use crate::matrix::Matrix;
use crate::request::limits::threads;
use crate::request::overrides::Overrides;
use crate::request::plan::Asked;
use crate::request::selection::{Search, without_stored_results};
use crate::search_choice::Engine;

pub(super) struct Questions<'a> {
    pub(super) pages: OwnPages,
    /// All questions and reports share the time limit.
    limits: Limits,
    registry: &'a Registry,
}

impl<'a> Questions<'a> {
    pub(super) fn new(limits: Limits, registry: &'a Registry) -> Self {
        Self { pages: OwnPages::default(), limits, registry }
    }

    /// Checks these configurations and the files of `overrides`. Each gets at least one page, whatever its result.
    pub(super) fn check(&mut self, names: &[String], overrides: &Overrides) -> Result<(), CliError> {
        if names.is_empty() && overrides.files.is_empty() {
            return Ok(());
        }
        let request = Asked {
            arguments: names,
            overrides,
            walks: None,
            all: false,
            alternatives: false,
            registry: self.registry,
        };
        let outcome = self.run(request.plan()?)?;
        self.reader().add_check(&outcome).map_err(|error| CliError::Invalid(error.to_string()))
    }

    /// Searches the default configurations of the protocols that have no stored counterexamples.
    pub(super) fn search_own_protocols(&mut self) -> Result<(), CliError> {
        let instances = without_stored_results(self.registry);
        let names: Vec<_> = instances.iter().map(|instance| instance.name()).collect();
        if names.is_empty() {
            return Ok(());
        }
        let mut plan = Plan::default();
        for question in Overrides::default().checks(&names, None, self.registry)? {
            plan.add_question(question, self.registry);
        }
        let outcome = self.run(plan)?;
        self.pages.is_cut |= outcome.report.cut;
        self.reader().add_unjudged(&outcome).map_err(|error| CliError::Invalid(error.to_string()))
    }

    pub(super) fn read(&mut self, report: &Path) -> Result<(), CliError> {
        // Naming the causes must leave time to write their pages.
        let now = Instant::now();
        let deadline = self.limits.deadline.map(|end| now + end.saturating_duration_since(now) / 2);
        let limits = &Limits { deadline, ..self.limits.clone() };
        let read = Reader { limits, ..self.reader() }.read(report);
        read.map_err(|error| CliError::Invalid(format!("{}: {error}", report.display())))
    }

    fn reader(&mut self) -> Reader<'_> {
        Reader { pages: &mut self.pages, limits: &self.limits, registry: self.registry }
    }

    fn run(&self, plan: Plan) -> Result<CheckResult, CliError> {
        let start = Instant::now();
        let options = &options(self.limits.clone());
        let checker = Checker {
            registry: self.registry,
            options,
            engine: Engine::Auto,
            matrix_of: &|entry| Ok(Matrix::embedded(entry.model())),
            watcher: &|_| Box::new(Search::within(self.limits.clone())),
            explains: false,
            start,
        };
        Ok(checker.run(plan)?)
    }
}

/// The options of a plain `check`.
pub(super) fn options(limits: Limits) -> Options {
    Options { all: false, threads: threads(None), bless: false, matrix: PathBuf::new(), limits, spread: None }
}

/// A search shows its progress, and ends the process if it is stuck.
impl Watcher for Search {
    fn begin(&self, _: &[Item]) {}

    fn progress(&self, _: usize, _: &Item, progress: Progress) {
        Observer::progress(&self.progress, progress);
    }

    fn finished(&self, _: &Item) {}

    fn end(&self) {}
}
