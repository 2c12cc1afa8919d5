//! `fencepost-model explore`.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use clap::Args;
use fencepost_engine::limits::StopReason;
use fencepost_engine::path::Indices;
use fencepost_fixtures::program::{printable, read_text};
use fencepost_registry::{ModelInstance, Registry, RenderError};

use super::questions::{Questions, options};
use crate::cause::Diagnoser;
use crate::check::path::judge;
use crate::check::plan::Plan;
use crate::error::CliError;
use crate::explorer::catalogue::Counterexample;
use crate::explorer::own::OwnPages;
use crate::explorer::proxy::View;
use crate::explorer::report::is_report;
use crate::explorer::{address, backend, search, server};
use crate::render::steps::counted;
use crate::render::trace;
use crate::request::deadline::read_in_time;
use crate::request::limits::LimitArgs;
use crate::request::overrides::Overrides;
use crate::request::own_steps::OwnSteps;
use crate::request::question_files::{self, files_of};
use crate::request::scenario::{Request, Scenario};
use crate::request::selection::{self, Search, Selection};
use crate::request::watchdog::{self, Stage};
use crate::request::{advice, cell};
use crate::route::{Column, Proposal};
use crate::terminal::{print, warn};

/// Arguments of `explore`.
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  fencepost-model explore
  fencepost-model explore lost-ack
  fencepost-model explore KIP-1251 --column with
  fencepost-model explore fencing/kafka-4.3/two-members-two-targets --violates S3
  fencepost-model show lost-ack --format yaml > lost-ack.yaml
  fencepost-model explore --trace lost-ack.yaml")]
pub(super) struct Arguments {
    /// A KIP, a Jira id, a finding, a story or question file, a folder of those, a JSON report, a trace id or file, or a configuration
    #[arg(value_name = "NAME")]
    config: Option<String>,
    /// Open at the shortest violation of this property
    #[arg(long, value_name = "PROPERTY", conflicts_with = "trace", help_heading = "Question")]
    violates: Option<String>,
    /// Open at the end of this trace's path
    #[arg(long, value_name = "FILE", help_heading = "Question")]
    trace: Option<PathBuf>,
    /// Address to listen on; port 0 picks a free port
    #[arg(long, value_name = "HOST:PORT", default_value = "127.0.0.1:3000")]
    address: String,
    /// Open the page in $BROWSER, or else in the default browser
    #[arg(long)]
    open: bool,
    /// Serve this configuration for a parent process
    #[arg(long, hide = true)]
    backend: Option<String>,
    /// Search this configuration for a parent process
    #[arg(long, hide = true)]
    search: Option<String>,
    /// With a bug's name: the column of its table [default: the first one in which --violates fails]
    #[arg(long, value_enum, help_heading = "Question")]
    column: Option<Column>,
    #[command(flatten, next_help_heading = "Question")]
    overrides: Overrides,
    #[command(flatten, next_help_heading = "Question")]
    steps: OwnSteps,
    #[command(flatten, next_help_heading = "Limits")]
    limits: LimitArgs,
}

impl Arguments {
    pub(super) fn run(mut self, registry: &Registry) -> Result<u8, CliError> {
        self.serve(registry).map_err(|error| {
            advice::with_properties(error, self.config.as_deref().unwrap_or_default(), &self.overrides, registry)
        })
    }

    fn serve(&mut self, registry: &Registry) -> Result<u8, CliError> {
        if let Some(configuration) = &self.backend {
            watchdog::enter(Stage::Waiting);
            backend::serve(registry.resolve(configuration)?.as_ref())?;
            return Ok(0);
        }
        if let Some(configuration) = &self.search {
            let limits = self.limits.without_signals();
            let watched = limits.clone();
            watchdog::before_exit(move |_| search::report_stuck(&watched));
            search::run(plan_of(configuration, &self.overrides, registry)?, &options(limits), registry)?;
            return Ok(0);
        }
        let typed = self
            .config
            .clone()
            .or_else(|| Some(self.overrides.files.first()?.display().to_string()))
            .unwrap_or_default();
        let folder = self.config.take_if(|name| Path::new(name).is_dir());
        self.overrides.files.extend(folder.map(PathBuf::from));
        self.config.iter_mut().for_each(|name| self.overrides.take_file(name));
        let report = self.config.take_if(|name| is_report(name));
        if report.is_some() && (self.trace.is_some() || self.violates.is_some() || !self.overrides.is_empty()) {
            return Err(CliError::Usage("a report has its own questions, so it takes no flag that changes one"));
        }
        let (name, violates) = (self.config.as_deref().unwrap_or_default(), self.violates.as_deref());
        let is_named = !selection::known(name, registry).is_empty() || Proposal::named(name).is_some();
        if let Some(cell) = cell::configuration(name, (violates, self.column), &self.overrides, &self.limits, registry)?
        {
            self.config = Some(cell);
        }
        let mut bug = None;
        if let Some(name) = self.config.as_ref().filter(|name| !name.is_empty())
            && let [first, others @ ..] = &selection::modelled(name, selection::known(name, registry), registry)?[..]
        {
            selection::mention_others(name, others.iter().map(|other| other.known), "explore");
            (self.config, bug) = (Some(first.name()), Some(first.clone()));
        }
        let (mut view, has_several) = (None, self.has_several_questions()?);
        let scenario = if has_several { None } else { self.scenario(registry)? };
        if let Some(chosen @ Scenario { instance, path, property, title, notes, problem, .. }) = &scenario {
            if let Some(message) = chosen.lacks(self.violates.as_deref()) {
                warn(&message);
                return Ok(chosen.problem_code);
            }
            notes.iter().chain(problem).for_each(|note| warn(note));
            view = Some(View {
                property: property.map(str::to_owned),
                title: title.clone().or_else(|| self.overrides.title()),
                ..View::new(instance.clone(), path.clone())
            });
        } else if !has_several
            && (self.config.is_some() || self.trace.is_some() || self.violates.is_some() || !self.overrides.is_empty())
        {
            view = self.select(registry)?;
            if view.is_none() {
                return Ok(1);
            }
        }
        let is_unchanged =
            self.violates.is_none() && self.trace.is_none() && self.overrides.is_empty() && scenario.is_none();
        let bug = bug.filter(|_| is_unchanged);
        let named = bug.as_ref().and_then(|bug| Counterexample::named(bug, registry));
        let mut own = OwnPages::default();
        match (&mut view, &named) {
            // The page of a bug is always served.
            (Some(view), Some(page)) => view.title = Some(page.title.clone()),
            (Some(view), None) => own = self.pages_of(view, scenario.as_ref(), registry)?,
            (None, _) => own = self.results(has_several, report.as_deref(), registry)?,
        }
        let (listener, address) = address::listen(&self.address)?;
        match bug.as_ref().filter(|bug| *bug.shown() != bug.shortest) {
            Some(bug) => {
                let shown = bug.shown().open(registry, &self.limits.without_signals()).map_err(RenderError::Trace)?;
                print_violations(shown.instance.as_ref(), &shown.path)?;
            }
            None => view.iter().try_for_each(|view| print_violations(view.instance.as_ref(), &view.path))?,
        }
        for subject in &own.subjects {
            subject.failure_line().map(print).transpose()?;
        }
        let page = view.as_ref().and_then(|view| {
            let violation = view.property.as_deref().and_then(|property| own.page_of(property));
            named.as_ref().map(|page| page.slug.as_str()).or(violation).or(own.slugs().next())
        });
        let url = announce(address, view.as_ref(), page, is_named)?;
        if let Some(view) = &mut view {
            view.page = page.map(str::to_owned);
            // A configuration's name has the model's own rules, which can read as the opposite of the user's.
            if view.title.is_none() && !self.overrides.is_empty() {
                view.title = Some(printable(&self.overrides.after(&typed)));
            }
        }
        if self.open {
            std::thread::spawn(move || open_browser(&url));
        }
        watchdog::enter(Stage::Waiting);
        server::serve((listener, &self.address), registry, view, own, self.limit_flags())
            .map_err(|source| address::ServeError::Bind { address, source })?;
        Ok(0)
    }

    /// The pages of the run that the explorer opens with.
    fn pages_of(
        &self,
        view: &mut View,
        scenario: Option<&Scenario>,
        registry: &Registry,
    ) -> Result<OwnPages, CliError> {
        let mut own = OwnPages::default();
        // A file that no flag continues has a result. A pipe cannot be read a second time.
        let file = files_of(&self.overrides.files)?.into_iter().find(|file| file.is_file());
        if let Some(file) = file.filter(|_| self.steps.is_empty() && self.trace.is_none()) {
            own = self.results(true, None, registry)?;
            view.name_file(
                &read_text(&file, question_files::MAX_MIB).map_err(|source| CliError::File { path: file, source })?,
            );
            if view.property.is_none()
                && let Some((path, property)) = own.first_violation(view.instance.name())
            {
                view.path = path;
                view.property = Some(property);
            }
            return Ok(own);
        }
        match scenario {
            Some(chosen) => match chosen.page(registry) {
                Some(page) => own.counterexamples.push(page.titled(view.title.as_deref())),
                None if chosen.headings.is_empty() => {}
                None => own.plain.push(chosen.plain_run()),
            },
            None => own.counterexamples.extend(page_of(view, registry)),
        }
        Ok(own)
    }

    /// The results of the question files, or of a report, or else of the user's own protocols.
    fn results(&self, has_files: bool, report: Option<&str>, registry: &Registry) -> Result<OwnPages, CliError> {
        let mut questions = Questions::new(self.limits.without_signals(), registry);
        match report {
            Some(report) => questions.read(Path::new(report))?,
            None if has_files => questions.check(&[], &self.overrides)?,
            None => questions.search_own_protocols()?,
        }
        Ok(questions.pages)
    }

    /// The limits of "Run to completion".
    fn limit_flags(&self) -> search::LimitFlags {
        let LimitArgs { time_limit, state_limit, memory_limit, .. } = self.limits;
        let limits = [
            (StopReason::Time, "time", time_limit),
            (StopReason::States, "state", state_limit),
            (StopReason::Memory, "memory", Some(memory_limit)),
        ];
        limits.into_iter().filter_map(|(cut, name, value)| Some((cut, format!("--{name}-limit={}", value?)))).collect()
    }

    /// Returns `None` if the requested property has no counterexample.
    fn select(&self, registry: &Registry) -> Result<Option<View>, CliError> {
        let Self { overrides, limits, .. } = self;
        let name = self.config.as_deref().unwrap_or("");
        let Selection { instance, path, property, .. } = match &self.trace {
            Some(file) => {
                let configuration = Some(overrides.name(name, registry)?).filter(|name| !name.is_empty());
                Selection::of_trace(file, &read_in_time(file, trace::read)??, configuration.as_deref(), registry)?
            }
            None if name.is_empty() && overrides.is_empty() => {
                return Err(CliError::Usage("name a configuration, or a file with --trace"));
            }
            None => Selection::named(name, self.violates.as_deref(), overrides, &Search::start(limits), registry)?,
        };
        let path = path.or_else(|| property.is_none().then(|| Indices(vec![0])));
        let Some(path) = path else { return Ok(None) };
        let mut view = View { property, title: overrides.title(), ..View::new(instance, path) };
        // The search gets the flags as they were typed, so that its result names the rules as `check` does.
        let is_changed = overrides.change_keys() && overrides.files.is_empty() && self.trace.is_none();
        if is_changed && overrides.name(name, registry).is_ok_and(|own| own == view.instance.name()) {
            view.search = [vec![format!("--search={name}")], overrides.flags()].concat();
        }
        Ok(Some(view))
    }

    /// True if the arguments are several question files, and no flag needs a single one.
    fn has_several_questions(&self) -> Result<bool, CliError> {
        let files = files_of(&self.overrides.files)?;
        let needs_one = self.violates.is_some() || self.trace.is_some() || !self.steps.is_empty();
        Ok(files.len() > 1 && !needs_one && self.config.as_ref().is_none_or(String::is_empty))
    }

    fn scenario(&self, registry: &Registry) -> Result<Option<Scenario>, CliError> {
        let Self { config, trace, violates, steps, overrides, limits, .. } = self;
        let name = match (config, trace) {
            (_, None) => config.clone().unwrap_or_default(),
            (None, Some(file)) if overrides.files.is_empty() => file.display().to_string(),
            _ if steps.is_empty() => return Ok(None),
            _ => return Err(CliError::Usage("--step and --path take either a configuration or a trace")),
        };
        Scenario::requested(Request { name: &name, violates: violates.as_deref(), steps, overrides, limits }, registry)
    }
}

/// The check that "Run to completion" runs: that of the configuration's row in the matrix, or else of a question.
fn plan_of(configuration: &str, overrides: &Overrides, registry: &Registry) -> Result<Plan, CliError> {
    let mut plan = Plan::default();
    let mut shipped = registry.protocols.iter().filter(|entry| entry.shipped.is_some());
    if overrides.is_empty() && shipped.any(|entry| entry.instance(configuration).is_some()) {
        plan.add_rows(&[configuration.to_owned()], true, registry)?;
    } else {
        for question in overrides.checks(&[configuration], None, registry)? {
            plan.add_question(question, registry);
        }
    }
    Ok(plan)
}

/// Creates the page of the view's violation, and gives the view its title.
fn page_of(view: &mut View, registry: &Registry) -> Option<Counterexample> {
    let property = view.instance.find_property(view.property.as_ref()?).ok()?;
    let cause = Diagnoser::quick(registry).diagnose_path(view.instance.as_ref(), &view.path, view.property.as_ref()?);
    let page = Counterexample::own(&view.instance, property, view.path.clone(), cause).titled(view.title.as_deref());
    view.title = Some(page.title.clone());
    Some(page)
}

fn print_violations(instance: &dyn ModelInstance, path: &Indices) -> Result<(), CliError> {
    instance.violated(path).map_err(RenderError::Path)?;
    let violated = judge(instance, path, None).map_or_default(|judgement| judgement.violated);
    for claim in instance.properties() {
        if let Some(one) = violated.iter().find(|one| one.id == claim.id) {
            print(format!("{} \"{}\" is violated after {}.\n", one.title, claim.statement, counted(one.step)))?;
        }
    }
    Ok(())
}

/// Prints the URL to open, and returns it: the page with the slug `page`, or else Stateright's explorer.
///
/// The name of a bug or a design gets only that URL. A configuration or a file first gets that of the same run in
/// Stateright's explorer, which scripts read.
fn announce(address: SocketAddr, view: Option<&View>, page: Option<&str>, is_named: bool) -> Result<String, CliError> {
    let root = format!("http://{address}/");
    let query = view.filter(|_| !is_named).map_or_default(|view| address::query_of_page(&view.name, &view.path));
    let page = page.map(|slug| format!("{root}{slug}.html{query}"));
    let explorer = view.map_or(root, |view| address::page(address, &view.name, &view.path));
    let links = match &page {
        Some(page) if is_named => page.clone(),
        Some(page) => format!("{explorer}\nStep by step, on one page: {page}"),
        None => explorer.clone(),
    };
    print(format!("{links}\nPress Ctrl-C to stop.\n"))?;
    Ok(page.unwrap_or(explorer))
}

fn open_browser(url: &str) {
    let default = if cfg!(target_os = "macos") { "open" } else { "xdg-open" };
    let browser = std::env::var("BROWSER").ok().filter(|name| !name.is_empty()).unwrap_or_else(|| default.to_owned());
    if !Command::new(&browser).arg(url).stdin(Stdio::null()).status().is_ok_and(|status| status.success()) {
        warn(&format!("`{browser}` could not open the page; paste the URL into a browser"));
    }
}
