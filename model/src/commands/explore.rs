//! `fencepost-model explore`.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use clap::Args;
use fencepost_core::engine::path::Indices;
use fencepost_core::registry::{Registry, RenderError, Subject};

use super::limits::{LimitArgs, Watchdog};
use super::overrides::Overrides;
use super::own_steps::OwnSteps;
use super::scenario::{Request, Scenario};
use super::selection::{self, Search, Selection, without_stored_results};
use super::{CliError, advice, cell, print, warn};
use crate::bugs::Known;
use crate::explorer::catalogue::Counterexample;
use crate::explorer::pages::{Mode, Pages};
use crate::explorer::proxy::View;
use crate::explorer::server::Own;
use crate::explorer::{address, backend, http, server};
use crate::render::steps::{counted, first_violations};
use crate::render::trace;
use crate::route::{Column, NamedBug, Proposal};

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
    /// A KIP, a Jira id, a finding, a story or question file, a trace id or file, or a configuration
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
        self.config.iter_mut().for_each(|name| self.overrides.take_file(name));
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
        if let Some(configuration) = &self.backend {
            // The page can start a search of the whole configuration, which nothing else would limit.
            let _watchdog = Watchdog::start(&self.limits.without_signals(), |_| {});
            backend::serve(registry.resolve(configuration)?.as_ref())?;
            return Ok(0);
        }
        let mut view = None;
        let scenario = self.scenario(registry)?;
        if let Some(chosen @ Scenario { subject, path, property, title, notes, problem, .. }) = &scenario {
            if let Some(message) = chosen.lacks(self.violates.as_deref()) {
                warn(&message);
                return Ok(chosen.problem_code);
            }
            notes.iter().chain(problem).for_each(|note| warn(note));
            view = Some(View {
                subject: subject.clone(),
                path: path.clone(),
                property: property.map(str::to_owned),
                title: title.clone(),
            });
        } else if self.config.is_some() || self.trace.is_some() || self.violates.is_some() || !self.overrides.is_empty()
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
        let is_calm_story = |chosen: &&Scenario| chosen.property.is_none() && !chosen.headings.is_empty();
        let steps = scenario
            .as_ref()
            .filter(is_calm_story)
            .and_then(|chosen| chosen.plain_page(&Pages::new(Mode::Served, registry)));
        let slug = named.as_ref().map(|page| page.slug.clone());
        let own = match &mut view {
            Some(view) if named.is_some() => {
                view.title = named.as_ref().map(|page| page.title.clone());
                // The pages of the other bugs are always served.
                Vec::from_iter(named.filter(|_| matches!(bug, Some(NamedBug { known: Known::Limit(..), .. }))))
            }
            Some(_) if scenario.is_some() => Vec::from_iter(scenario.and_then(|chosen| chosen.page(registry))),
            Some(view) => Vec::from_iter(page_of(view, registry)),
            None => Search::start(&self.limits).counterexamples(&without_stored_results(registry), registry)?,
        };
        let (listener, address) = address::listen(&self.address)?;
        match bug.as_ref().filter(|bug| *bug.shown() != bug.shortest) {
            Some(bug) => {
                let shown = bug.shown().open(registry, &self.limits.without_signals()).map_err(RenderError::Trace)?;
                print_violations(shown.subject.as_ref(), &shown.path)?;
            }
            None => view.iter().try_for_each(|view| print_violations(view.subject.as_ref(), &view.path))?,
        }
        let page = slug.as_deref().or(own.first().map(|page| page.slug.as_str())).filter(|_| view.is_some());
        let url = announce(address, view.as_ref(), page.or(steps.as_ref().map(|_| server::STEPS)), is_named)?;
        let own = steps.map_or(Own::Counterexamples(own), Own::Steps);
        if self.open {
            std::thread::spawn(move || open_browser(&url));
        }
        let server = http::Server::start(listener, &self.address)
            .map_err(|source| address::ServeError::Bind { address, source })?;
        server::serve(&server, registry, view, own, self.limits.memory_limit);
        Ok(0)
    }

    /// Returns `None` if the requested property has no counterexample.
    fn select(&self, registry: &Registry) -> Result<Option<View>, CliError> {
        let Self { overrides, limits, .. } = self;
        let name = self.config.as_deref().unwrap_or("");
        let Selection { subject, path, property, .. } = match &self.trace {
            Some(file) => {
                let configuration = Some(overrides.name(name, registry)?).filter(|name| !name.is_empty());
                Selection::of_trace(file, &trace::read(file)?, configuration.as_deref(), registry)?
            }
            None if name.is_empty() && overrides.is_empty() => {
                return Err(CliError::Usage("name a configuration, or a file with --trace"));
            }
            None => Selection::named(name, self.violates.as_deref(), overrides, &Search::start(limits), registry)?,
        };
        let path = path.or_else(|| property.is_none().then(|| Indices(vec![0])));
        Ok(path.map(|path| View { subject, path, property, title: None }))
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

/// Creates the page of the view's violation, and gives the view its title.
fn page_of(view: &mut View, registry: &Registry) -> Option<Counterexample> {
    let property = view.subject.find_property(view.property.as_ref()?).ok()?;
    let page = Counterexample::own(registry, &view.subject, property, view.path.clone());
    view.title = Some(page.title.clone());
    Some(page)
}

fn print_violations(subject: &dyn Subject, path: &Indices) -> Result<(), CliError> {
    let at_end = subject.violated(path).map_err(RenderError::Path)?;
    let earlier = subject.story(path).as_ref().map(first_violations).unwrap_or_default();
    for claim in subject.properties() {
        let Some(steps) = earlier.get(claim.id).copied().or_else(|| at_end.contains(&claim).then(|| path.steps()))
        else {
            continue;
        };
        let title = subject.property_title(claim.id);
        print(format!("{title} \"{}\" is violated after {}.\n", claim.statement, counted(steps)))?;
    }
    Ok(())
}

/// Prints the URL to open, and returns it: the page with the slug `page`, or else Stateright's explorer.
///
/// The name of a bug or a design gets only that URL. A configuration or a file first gets that of the same run in
/// Stateright's explorer, which scripts read.
fn announce(address: SocketAddr, view: Option<&View>, page: Option<&str>, is_named: bool) -> Result<String, CliError> {
    let explorer = address::page(address, view.map_or(&Indices::default(), |view| &view.path));
    let page = page.map(|slug| format!("{}{slug}.html", explorer.split('#').next().unwrap_or_default()));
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
