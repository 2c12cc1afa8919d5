//! `fencepost-model show`.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::sync::Arc;

use clap::{Args, ValueEnum};
use fencepost_engine::flags::PropertyFlags;
use fencepost_engine::limits::Limits;
use fencepost_engine::path::Indices;
use fencepost_engine::program;
use fencepost_registry::{ModelInstance, Registry, RenderError};

use crate::cause::{Diagnoser, Length};
use crate::check::length;
use crate::check::path::{Focus, Judgement, judge};
use crate::check::scope::Unviolated;
use crate::error::CliError;
use crate::explorer::catalogue::Counterexample;
use crate::explorer::pages::{Mode, Pages};
use crate::matrix::{Matrix, Row};
use crate::render::bug::{description, run_or_read};
use crate::render::check::scope;
use crate::render::scenario;
use crate::render::steps::{self, Claim, Detail, counted, paragraph};
use crate::render::text;
use crate::render::trace;
use crate::render::unmodelled::without_steps;
use crate::request::assertion::Attempt;
use crate::request::limits::LimitArgs;
use crate::request::overrides::{Overrides, optional_with_file};
use crate::request::own_steps::OwnSteps;
use crate::request::scenario::{Request, Scenario};
use crate::request::selection::{self, Search, Selection};
use crate::request::{advice, cell};
use crate::route::{Column, NamedBug, Proposal, Violation, why_untraced};
use crate::story::{Story, stories_of};
use crate::terminal::{print, warn};
use fencepost_bugs::Bug;

const NO_PICTURES: CliError = CliError::Usage("this configuration has no pictures");
const NEEDS_PROPERTY: CliError = CliError::Usage("name the violated property with --violates PROPERTY");

/// Arguments of `show`.
#[derive(Debug, Args)]
#[command(
    mut_arg("what", optional_with_file),
    mut_arg("files", |files| files.help("Read the configuration from a YAML file; --set and --rule override it")),
    after_help = "\
Examples:
  fencepost-model show KIP-279
  fencepost-model show KIP-279 --violates isr-has-committed --column with
  fencepost-model show stories/kip-279 --rule KIP-279=applied
  fencepost-model show lost-ack
  fencepost-model show lost-ack --format svg > lost-ack.svg
  fencepost-model show replication/kafka-4.4/skipped-epoch
  fencepost-model show replication/kafka-4.4/fast-fail-over --step 'A appends' --step 'elects B'
  fencepost-model show fencing/kafka-4.3/two-members-two-targets --violates S3 --format yaml > late-commit.yaml
  fencepost-model show late-commit.yaml --format mermaid"
)]
pub(super) struct Arguments {
    /// A KIP, a Jira id, a finding, a story or question file, a trace id or file, or a configuration
    #[arg(value_name = "NAME|FILE")]
    what: String,
    /// Show the shortest violation of this property; without it, a configuration's violations are listed
    #[arg(long, value_name = "PROPERTY", help_heading = "Question")]
    violates: Option<String>,
    /// With a bug's name: the column of its table [default: the first one in which --violates fails]
    #[arg(long, value_enum, help_heading = "Question")]
    column: Option<Column>,
    /// Output format
    #[arg(long, value_enum, default_value = "text", help_heading = "Reports")]
    format: Format,
    /// Print the whole state after each step, and the rules that applied
    #[arg(short, long, help_heading = "Reports")]
    verbose: bool,
    #[command(flatten, next_help_heading = "Question")]
    steps: OwnSteps,
    #[command(flatten, next_help_heading = "Question")]
    overrides: Overrides,
    #[command(flatten, next_help_heading = "Limits")]
    limits: LimitArgs,
}

/// The output formats of `show`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Format {
    /// Numbered steps with their changes
    Text,
    /// A sequence diagram, as Mermaid text
    Mermaid,
    /// A trace
    Yaml,
    /// A picture of the last state, above a sequence diagram
    Svg,
    /// A page that steps through the states
    Html,
}

impl Arguments {
    pub(super) fn run(mut self, registry: &Registry) -> Result<u8, CliError> {
        self.steps.expand_run(&mut self.what, &mut self.violates, registry)?;
        let attempt = Attempt::of(|| self.show_all(registry));
        if !attempt.has_panicked() {
            let shown = attempt.explained(None, &Limits::default());
            return shown.map_err(|error| advice::with_properties(error, &self.what, &self.overrides, registry));
        }
        let instance = self.overrides.name(&self.what, registry).ok().and_then(|name| registry.resolve(&name).ok());
        attempt.explained(instance.as_deref(), &self.limits.without_signals())
    }

    fn show_all(&mut self, registry: &Registry) -> Result<u8, CliError> {
        self.overrides.take_file(&mut self.what);
        let name = self.what.split(':').next().unwrap_or_default();
        let named = selection::known(name, registry).into_iter().filter_map(NamedBug::of);
        let mut named: Vec<_> = named.filter_map(|bug| bug.past()).collect();
        named.truncate(if Bug::named(name).is_some() { 1 } else { named.len() });
        // A bug's own steps have this sentence below their title, and a page has it too.
        let has_title = self.what == name && self.is_plain() && self.steps.is_empty() && self.column.is_none();
        let code = self.show_named(registry)?;
        for bug in named {
            match self.format {
                Format::Text if !has_title => print(paragraph(&format!("{}: {}", bug.name, run_or_read(bug))))?,
                Format::Mermaid | Format::Svg if bug.is_withdrawn() => warn(&run_or_read(bug)),
                _ => {}
            }
        }
        Ok(code)
    }

    fn show_named(&mut self, registry: &Registry) -> Result<u8, CliError> {
        let wanted = (self.violates.as_deref(), self.column);
        if let Some(configuration) = cell::configuration(&self.what, wanted, &self.overrides, &self.limits, registry)? {
            self.what = configuration;
        }
        let Self { what, violates, steps, overrides, limits, .. } = &self;
        let request = Request { name: what, violates: violates.as_deref(), steps, overrides, limits };
        if let Some(scenario) = Scenario::requested(request, registry)? {
            return self.show_scenario(&scenario, registry);
        }
        let mut bugs = selection::known(&self.what, registry);
        if bugs.is_empty() {
            return match selection::described(&self.what, registry) {
                Some(text) => self.describe(&text, text.clone()),
                None => self.show(&self.what, registry),
            };
        }
        if self.needs_steps() {
            bugs = selection::modelled(&self.what, bugs, registry)?.iter().map(|bug| bug.known).collect();
        }
        // A picture holds one bug.
        let shows_all = matches!(self.format, Format::Text | Format::Yaml) && Bug::named(&self.what).is_none();
        let ((shown, others), mut code) = (bugs.split_at(if shows_all { bugs.len() } else { 1 }), 0);
        for (index, bug) in shown.iter().enumerate() {
            if index > 0 {
                print(if self.format == Format::Yaml { "---\n" } else { "\n" })?;
            }
            code = code.max(match NamedBug::of(bug) {
                Some(bug) if self.is_plain() => self.show_bug(&bug, registry)?,
                Some(bug) => self.show(&bug.name(), registry)?,
                None => {
                    self.describe(&(description(bug) + "No model has stored steps for it.\n"), without_steps(bug))?
                }
            });
        }
        selection::mention_others(&self.what, others.iter().copied(), "show");
        Ok(code)
    }

    fn show(&self, name: &str, registry: &Registry) -> Result<u8, CliError> {
        let violates = self.violates.as_deref();
        // This also works for a trace that has no path in the model.
        if self.format == Format::Yaml
            && let Some(document) = selection::stored(name, violates, &self.overrides, registry)?
        {
            print(document.to_yaml().map_err(|error| CliError::Invalid(error.message))?)?;
            return Ok(0);
        }
        let search = Search::start(&self.limits);
        let selected = Selection::named(name, violates, &self.overrides, &search, registry)?;
        let text = match (self.format, &selected.path, &selected.property) {
            (_, None, Some(_)) => return Ok(1),
            (Format::Text, None, None) => violations(selected.instance.as_ref(), &search, registry)?,
            (_, Some(path), property) => {
                let is_shortest =
                    self.format == Format::Text && selected.shortest_length(registry) == Some(path.steps());
                let claim = property.as_deref().map(|id| Claim { id, is_shortest });
                self.formatted(&selected.instance, path, claim, registry)?
            }
            (_, None, None) => return Err(NEEDS_PROPERTY),
        };
        let proposal = Proposal::named(name).filter(|_| self.format == Format::Text && self.overrides.is_empty());
        let heading = proposal.map(|(ours, proposal)| {
            let reason = proposal.reason().map_or_default(|reason| text::paragraph(&reason));
            format!("The design {ours}\n{reason}In our model, {}:\n", selected.instance.name())
        });
        // The search is over. Stop enforcing its limits, so that a slow reader of the output cannot trigger the time
        // limit.
        drop(search);
        print(heading.unwrap_or_default() + &text)?;
        Ok(0)
    }

    /// A bug's trace has its shortest run, and every other format has the run that shows its harm.
    fn show_bug(&self, bug: &NamedBug, registry: &Registry) -> Result<u8, CliError> {
        if self.format == Format::Html {
            let entry = Counterexample::named(bug, registry).ok_or(NO_PICTURES)?;
            print(Pages::new(Mode::Alone, registry).counterexample(&entry)?)?;
            return Ok(0);
        }
        let (run, search) =
            (if self.format == Format::Yaml { &bug.shortest } else { bug.shown() }, Search::start(&self.limits));
        let selected = Selection::of_run(run, None, &self.overrides, &search, registry)?;
        drop(search);
        let Selection { instance, path: Some(path), .. } = &selected else { return Ok(1) };
        let id = instance.properties()[instance.find_property(&run.property)?].id;
        print(match self.format {
            Format::Yaml => {
                why_untraced(&bug.name()).inspect(|why| warn(why));
                let shortest = Violation { instance: Arc::clone(instance), path: path.clone(), property: id };
                trace::bug_yaml(bug, &shortest, registry)?
            }
            Format::Text => self.bug_text(bug, &selected, (path, id), registry)?,
            _ => self.formatted(instance, path, Some(Claim { id, is_shortest: false }), registry)?,
        })?;
        Ok(0)
    }

    /// The title and the steps of the shown run. If `check` reports another length, the text says so first.
    fn bug_text(
        &self,
        bug: &NamedBug,
        shown: &Selection,
        (path, id): (&Indices, &str),
        registry: &Registry,
    ) -> Result<String, CliError> {
        let (checked, property) = (registry.resolve(&bug.shortest.configuration)?, &bug.shortest.property);
        let own = shown.shortest_length(registry);
        let is_checked = checked.name() == shown.instance.name() && id == property;
        let shortest = if is_checked { own } else { length::shortest(checked.as_ref(), property, registry) };
        let is_shortest = [own, shortest] == [Some(path.steps()); 2];
        let property = checked.property_name(checked.properties()[checked.find_property(property)?].id);
        let mut text = text::hanging("", &bug.heading());
        text.extend(bug.past().map(|past| text::paragraph(&run_or_read(past))));
        if let Some(steps) = shortest.filter(|steps| *steps != path.steps()) {
            text += &text::paragraph(&format!(
                "This run takes {} to show the bug. `check {}` reports the shortest violation of {property}, which takes {steps}:",
                counted(path.steps()),
                bug.name()
            ));
            let _ = writeln!(text, "    {} show {} --violates {property}", program(), scenario::quoted(checked.name()));
        }
        let _ = writeln!(text, "In {}:", shown.instance.name());
        text += &self.formatted(&shown.instance, path, Some(Claim { id, is_shortest }), registry)?;
        for (name, title) in bug.past().map_or_default(stories_of) {
            let _ =
                writeln!(text, "{}  {} show {name}", paragraph(&format!("The KIP's own story: {title}.")), program());
        }
        Ok(text)
    }

    /// One path in the chosen format.
    fn formatted(
        &self,
        shared: &Arc<dyn ModelInstance>,
        path: &Indices,
        claim: Option<Claim<'_>>,
        registry: &Registry,
    ) -> Result<String, CliError> {
        let (instance, property) = (shared.as_ref(), claim.map(|claim| claim.id));
        Ok(match self.format {
            Format::Text => {
                let judgement = judged(&Diagnoser::quick(registry), instance, path, property)?;
                steps::text(instance, path, claim, self.detail(), &judgement, &[]).map_err(RenderError::Path)?
            }
            Format::Mermaid => instance.mermaid(path).map_err(RenderError::Path)?,
            Format::Svg => {
                let timeline = instance.timeline(path).ok_or(NO_PICTURES)?;
                let is_past =
                    property.and_then(|id| timeline.verdict(id)).is_some_and(|one| one.since < timeline.steps());
                if is_past { timeline.with_lasting_violations() } else { timeline }.svg(property)
            }
            Format::Html => {
                let mut chosen = Scenario::new(Arc::clone(shared), path.clone());
                chosen.property = scenario::main_violation(instance, path, property);
                chosen.title = self.overrides.title();
                page(&chosen, registry)?
            }
            Format::Yaml => trace::yaml(instance, path, property.ok_or(NEEDS_PROPERTY)?)?,
        })
    }

    /// True if no flag changes the property or the configuration.
    fn is_plain(&self) -> bool {
        self.violates.is_none() && self.overrides.is_empty()
    }

    /// True if the flags ask for more than a description can give.
    fn needs_steps(&self) -> bool {
        self.format != Format::Text || !self.is_plain()
    }

    fn show_scenario(&self, chosen: &Scenario, registry: &Registry) -> Result<u8, CliError> {
        let Scenario { instance, path, property, title, headings, notes, problem, problem_code, .. } = chosen;
        let (instance, property) = (instance.as_ref(), *property);
        let timeline = instance.timeline(path).ok_or(NO_PICTURES)?;
        // A trace of the first steps could be taken for the whole, unless they violate a property.
        let is_trace = self.format == Format::Yaml;
        let refusal =
            chosen.lacks(self.violates.as_deref()).or(problem.clone().filter(|_| is_trace && property.is_none()));
        if let Some(refusal) = refusal {
            warn(&refusal);
            return Ok(*problem_code);
        }
        print(match self.format {
            Format::Text => {
                let diagnoser = Story::diagnoser(chosen.story.as_ref(), registry);
                let judgement = judged(&diagnoser, instance, path, property)?;
                let mut text = title.as_ref().map_or_default(|title| format!("{title}\n"));
                // In a story, and in the steps that the user has typed, the length is that of the told run.
                let is_told = !self.steps.has_path() && (chosen.story.is_some() || !self.steps.is_empty());
                let is_shortest = |id| is_told || length::shortest(instance, id, registry) == Some(path.steps());
                let claim = property.map(|id| Claim { id, is_shortest: is_shortest(id) });
                text += &steps::text(instance, path, claim, self.detail(), &judgement, headings)
                    .map_err(RenderError::Path)?;
                if property.is_none() && self.steps.has_path() {
                    text += &scenario::outlook(instance, path);
                }
                text.extend(notes.iter().map(|note| paragraph(note)));
                if self.steps.is_empty() || problem.is_some() {
                    text
                } else {
                    text + &scenario::ending(instance, path)?
                }
            }
            Format::Mermaid => instance.mermaid(path).map_err(RenderError::Path)?,
            Format::Yaml => {
                let saved = chosen.saved(chosen.cause(registry).as_ref(), registry)?;
                saved.notes.iter().for_each(|note| warn(note));
                saved.yaml
            }
            Format::Svg => timeline.with_lasting_violations().svg(property),
            Format::Html => page(chosen, registry)?,
        })?;
        Ok(problem.as_deref().inspect(|problem| warn(problem)).filter(|_| !is_trace).map_or(0, |_| *problem_code))
    }

    fn detail(&self) -> Detail {
        if self.verbose { Detail::Full } else { Detail::Changes }
    }

    /// Prints `text` in place of steps, unless the flags need steps.
    fn describe(&self, text: &str, error: String) -> Result<u8, CliError> {
        if self.needs_steps() {
            return Err(CliError::Invalid(error));
        }
        print(text)?;
        Ok(0)
    }
}

/// One file with the page that the gallery has for a violation, or else with the plain steps.
fn page(chosen: &Scenario, registry: &Registry) -> Result<String, CliError> {
    let pages = Pages::new(Mode::Alone, registry);
    if let Some(entry) = chosen.page(registry) {
        return Ok(pages.counterexample(&entry)?);
    }
    pages.plain(&chosen.plain_run()).ok_or(NO_PICTURES)
}

/// Judges a path, and explains its violation of `property` if the model has the pictures for that.
fn judged(
    diagnoser: &Diagnoser<'_>,
    instance: &dyn ModelInstance,
    path: &Indices,
    property: Option<&str>,
) -> Result<Judgement, RenderError> {
    instance.violated(path)?;
    let has_pictures = instance.timeline(&Indices(vec![0])).is_some_and(|start| start.has_pictures());
    let property = property.filter(|_| has_pictures);
    let cause = property.and_then(|property| diagnoser.diagnose_path(instance, path, property));
    let focus = property.map(|property| Focus { property, cause: cause.as_ref(), registry: diagnoser.registry });
    Ok(judge(instance, path, focus).expect("the path fits"))
}

/// Lists the properties that fail in a configuration. Only one without a row in the matrix is searched.
fn violations(instance: &dyn ModelInstance, search: &Search, registry: &Registry) -> Result<String, CliError> {
    let name = instance.name();
    let config = registry.configure(instance.question()).ok();
    let row_name = &config.as_ref().map_or(instance.question(), |config| config.row()).to_string();
    let entry = registry.protocols.iter().find(|entry| entry.instance(row_name).is_some());
    let row = entry.and_then(|entry| Matrix::embedded(entry.model()).row(row_name).cloned());
    let source = match (instance.walks(), &row) {
        (Some(_), _) => "on random walks, which prove nothing about other paths",
        (None, Some(_)) => "according to the stored results",
        (None, None) => "within its bounds",
    };
    let (fails, notes) = match row {
        Some(row) => (row.fails.clone(), stored_scope(instance, &row)),
        None => find_all(instance, search)?,
    };
    let failing: Vec<_> =
        instance.properties().into_iter().filter(|property| fails.contains_key(property.id)).collect();
    let Some(first) = failing.first() else { return Ok(format!("{name} violates no property {source}.\n{notes}")) };
    let mut text = format!("{name} violates these properties {source}:\n");
    let diagnoser = Diagnoser::quick(registry);
    for property in &failing {
        // A violation that a short search does not reach gets its cause from `--violates`.
        let found = diagnoser
            .shortest(instance.question(), instance.find_property(property.id)?, &diagnoser.limits)
            .ok()
            .flatten();
        let cause = found.and_then(|violation| diagnoser.diagnose(&violation).words(Length::Short));
        let cause = cause.map_or_default(|words| format!(", {words}"));
        let _ = writeln!(text, "  {}: {} steps{cause}", instance.property_title(property.id), fails[property.id]);
        let _ = writeln!(text, "      {}", property.statement);
    }
    let _ = writeln!(
        text,
        "{notes}\nTo see one: {} show {name} --violates {}",
        program(),
        instance.property_name(first.id)
    );
    Ok(text)
}

/// A row of the matrix records neither the faults that occurred nor the conditions that its run left.
fn stored_scope(instance: &dyn ModelInstance, row: &Row) -> String {
    let mut flags = PropertyFlags::default();
    for (index, property) in instance.properties().iter().enumerate() {
        flags.failed |= u64::from(row.fails.contains_key(property.id)) << index;
        flags.applied |= u64::from(!row.vacuous.iter().any(|id| id == property.id)) << index;
    }
    let rest = Unviolated::new(instance, flags, instance.walks().is_some());
    let (program, name) = (program(), instance.name());
    scope::gaps(instance, &rest)
        + &format!(
            "  For the faults that occur and the properties that they switch off: {program} check {name} --format summary\n"
        )
}

/// The length of the shortest counterexample of each violated property, and what is known about the others.
fn find_all(instance: &dyn ModelInstance, search: &Search) -> Result<(BTreeMap<String, u64>, String), CliError> {
    let undecided = |cut| {
        Err(CliError::Undecided {
            property: "the list of violations".to_owned(),
            configuration: instance.name().to_owned(),
            cut,
        })
    };
    let (counted, survey) = search.count(instance, None);
    counted.cut.map_or(Ok(()), undecided)?;
    let mut fails = BTreeMap::new();
    for (index, property) in
        instance.properties().iter().enumerate().filter(|(index, _)| counted.failed >> index & 1 == 1)
    {
        let found = search.shortest(instance, survey.as_ref(), index);
        found.cut.map_or(Ok(()), undecided)?;
        fails.extend(found.path.map(|path| (property.id.to_owned(), path.steps() as u64)));
    }
    let rest = Unviolated::of(instance, &counted).expect("the run was not cut short");
    Ok((fails, scope::open_points(instance, &rest)))
}
