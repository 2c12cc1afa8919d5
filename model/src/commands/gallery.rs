//! `fencepost-model gallery`.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Instant;
use std::{fs, io};

use clap::Args;
use fencepost_engine::flags::ones;
use fencepost_engine::limits::Limits;
use fencepost_engine::path::Indices;
use fencepost_fixtures::program::counted;
use fencepost_registry::{ModelInstance, Registry, UnknownName, matches};
use fencepost_run::OutputFolder;

use crate::cause::{Diagnoser, harm_rank};
use crate::check::own::OwnCheck;
use crate::check::scope::Unviolated;
use crate::error::CliError;
use crate::explorer::catalogue::{Counterexample, counterexamples, linked_findings, listed_findings};
use crate::explorer::manual;
use crate::explorer::own::{OwnPages, PlainRun};
use crate::explorer::pages::{ASSETS, GENERATOR, Mode, Pages};
use crate::explorer::report::{Reader, is_report};
use crate::render::check::scope;
use crate::request::limits::{CUT_SHORT, LimitArgs};
use crate::request::overrides::Overrides;
use crate::request::question_files::is_question;
use crate::request::scenario::Scenario;
use crate::request::selection::{Search, modelled, without_stored_results};
use crate::route::{Proposal, bugs_named};
use crate::story::Story;
use crate::terminal::{print, warn};

const ERROR: u8 = 2;
const NEEDS_NAME: &str = "--set, --rule and --unconditional need a configuration or a finding, and not a glob";

#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  fencepost-model gallery --out gallery lost-ack 'consumer/kip-320/*'
  fencepost-model gallery --out gallery late-answer --set elapses=3")]
pub(super) struct Arguments {
    /// The directory to write; it must be new, empty or an earlier gallery
    #[arg(long, value_name = "DIR", help_heading = "Reports")]
    out: PathBuf,
    /// Only the KIPs, Jira ids, findings, files, JSON reports, trace ids or configurations that match; any other configuration is searched [default: all]
    #[arg(value_name = "GLOB")]
    globs: Vec<String>,
    #[command(flatten, next_help_heading = "Question")]
    overrides: Overrides,
    #[command(flatten, next_help_heading = "Limits")]
    limits: LimitArgs,
}

impl Arguments {
    pub(super) fn run(mut self, registry: &Registry) -> Result<u8, CliError> {
        let reports: Vec<_> = self.globs.extract_if(.., |argument| is_report(argument)).collect();
        let files: Vec<_> = self.globs.extract_if(.., |argument| is_question(argument)).collect();
        self.overrides.files.extend(files.into_iter().map(PathBuf::from));
        let is_whole = self.globs.is_empty() && self.overrides.is_empty() && reports.is_empty();
        self.check_folder().map_err(|source| CliError::File { path: self.out.clone(), source })?;
        let limits = self.limits.without_signals();
        let (mut questions, stored) = self.select(is_whole, limits.clone(), registry)?;
        // Each question gets its pages, because its search may have used up the time. The others get what is left.
        let answered = questions.pages.counterexamples.len();
        reports.iter().try_for_each(|report| questions.read(Path::new(report)))?;
        let Questions { pages: own, mut is_cut, .. } = questions;
        let pages = Pages::new(Mode::Static, registry);
        let wanted = own.counterexamples.len() + own.left_out + stored.len();
        let mut entries = Vec::new();
        let mut texts = Vec::new();
        for entry in own.counterexamples.into_iter().chain(stored) {
            if entries.len() >= answered && limits.stopped().is_some() {
                break;
            }
            texts.push(pages.counterexample(&entry)?);
            entries.push(entry);
        }
        if entries.len() < wanted {
            warn(&format!("the time limit left out {} of {wanted} counterexamples", wanted - entries.len()));
            is_cut = true;
        }
        let complete = is_whole && entries.len() == wanted;
        let listed = listed_findings(&entries, complete);
        let findings = linked_findings(&entries, &listed);
        // The index comes first, because it marks the directory as a gallery if the run is interrupted.
        let index = pages.index((&entries, &own.plain), &own.headlines, &listed, complete, None);
        let mut files = vec![("index.html".to_owned(), index)];
        files.extend(findings.iter().map(|one| (manual::file(one), pages.finding(one, &findings, &entries))));
        files.extend(entries.iter().map(|entry| format!("{}.html", entry.slug)).zip(texts));
        files.extend(own.plain.iter().filter_map(|run| Some((format!("{}.html", run.slug), pages.plain(run)?))));
        let count = counted(files.len(), "page", "pages");
        files.extend(ASSETS.map(|(name, text)| (name.to_owned(), text.to_owned())));
        let mut folder = OutputFolder::open(&self.out)?;
        let written = self.write(&mut folder, &files);
        folder.save_manifest()?;
        written?;
        print(format!("Wrote {count}. Open {}\n", self.out.join("index.html").display()))?;
        // The pages of a run that ended with an error, or was cut short, may lack violations.
        let has_exit_code = |code| own.headlines.iter().any(|headline| headline.exit_code == code);
        if has_exit_code(ERROR) {
            warn("a report's run has ended with an error, or did not test all that it was given");
            return Ok(ERROR);
        }
        if has_exit_code(CUT_SHORT) {
            warn("a report's run was cut short");
            is_cut = true;
        }
        Ok(if is_cut { CUT_SHORT } else { 0 })
    }

    /// The arguments, with each bug under its own name, or under its configuration's if the flags change that. A known
    /// limit has a page only if it is named, so that page is added to `stored`.
    fn arguments(&self, stored: &mut Vec<Counterexample>, registry: &Registry) -> Result<Vec<String>, CliError> {
        let mut all = Vec::new();
        for argument in &self.globs {
            let bugs = modelled(argument, bugs_named(argument, registry), registry)?;
            if bugs.is_empty() {
                all.push(Proposal::named(argument).map_or(argument, |(_, one)| &one.configuration).clone());
            }
            for bug in bugs {
                if stored.iter().all(|entry| entry.name != bug.name()) {
                    stored.extend(Counterexample::named(&bug, registry));
                }
                all.push(if self.overrides.change_keys() { bug.shortest.configuration } else { bug.name() });
            }
        }
        Ok(all)
    }

    /// Returns the pages of the user's questions, and the stored counterexamples that the arguments name.
    fn select<'a>(
        &self,
        is_whole: bool,
        limits: Limits,
        registry: &'a Registry,
    ) -> Result<(Questions<'a>, Vec<Counterexample>), CliError> {
        let mut stored = counterexamples(registry);
        let selects = |entry: &Counterexample, globs: &[String]| {
            globs.iter().any(|glob| matches(glob, &entry.name) || matches(glob, &entry.configuration))
        };
        let (mut globs, mut names) = (Vec::new(), Vec::new());
        let arguments = self.arguments(&mut stored, registry)?;
        for glob in &arguments {
            let expanded = registry.expand(glob);
            let is_stored = stored.iter().any(|entry| selects(entry, &expanded));
            if is_stored && !self.overrides.change_keys() {
                globs.extend(expanded);
            } else if glob.contains(':') || registry.resolve(glob).is_ok() {
                names.push(glob.as_str());
            } else if is_stored {
                return Err(CliError::Usage(NEEDS_NAME));
            } else {
                return Err(UnknownName::new("counterexample", glob, stored.into_iter().map(|entry| entry.name)).into());
            }
        }
        let checks = self.overrides.checks(&names, None, registry)?;
        let mut defaults = Vec::new();
        if is_whole {
            defaults = without_stored_results(registry);
        } else if checks.is_empty() && globs.is_empty() && !self.overrides.is_empty() {
            return Err(CliError::Usage(NEEDS_NAME));
        } else {
            stored.retain(|entry| selects(entry, &globs));
        }
        Ok((Questions::answer(&checks, &defaults, limits, registry)?, stored))
    }

    /// Writes each file's text under its name, unless one of them cannot be written.
    fn write(&self, folder: &mut OutputFolder<'_>, files: &[(String, String)]) -> Result<(), CliError> {
        files.iter().try_for_each(|(name, _)| folder.check(&self.out.join(name)))?;
        for (name, text) in files {
            let change = folder.write(&self.out.join(name), text)?;
            change.iter().filter(|change| change.contains(".orig")).for_each(|change| warn(change));
        }
        Ok(())
    }

    fn check_folder(&self) -> io::Result<()> {
        let is_gallery = fs::read_to_string(self.out.join("index.html")).is_ok_and(|text| text.contains(GENERATOR));
        if is_gallery || OutputFolder::is_unused(&self.out)? {
            return Ok(());
        }
        Err(io::Error::other("the directory is not empty and is not a gallery; choose another with --out"))
    }
}

/// The pages of a user's questions. Each question gets at least one, whatever its result.
pub(super) struct Questions<'a> {
    pub(super) pages: OwnPages,
    /// True if a limit has ended a search.
    is_cut: bool,
    /// All questions share the time limit.
    limits: Limits,
    registry: &'a Registry,
}

impl<'a> Questions<'a> {
    /// Plays the stories first, because a search can use up the time. `defaults` are further configurations to search.
    pub(super) fn answer(
        checks: &[OwnCheck],
        defaults: &[Arc<dyn ModelInstance>],
        limits: Limits,
        registry: &'a Registry,
    ) -> Result<Self, CliError> {
        let mut all = Self { pages: OwnPages::default(), is_cut: false, limits, registry };
        for check in checks {
            check.config.warnings.iter().chain(&check.config.assumptions).for_each(|one| warn(one));
            check.story.iter().try_for_each(|story| all.play(check, story))?;
        }
        for check in checks.iter().filter(|check| check.story.is_none()) {
            all.search(&check.config.instance, Some(check));
        }
        for instance in defaults {
            all.search(instance, None);
        }
        Ok(all)
    }

    /// Adds the violations of a JSON report.
    pub(super) fn read(&mut self, report: &Path) -> Result<(), CliError> {
        // Naming the causes must leave time to write their pages.
        let now = Instant::now();
        let deadline = self.limits.deadline.map(|end| now + end.saturating_duration_since(now) / 2);
        let limits = &Limits { deadline, ..self.limits.clone() };
        let read = Reader { pages: &mut self.pages, file: report, limits, registry: self.registry }.read();
        read.map_err(|error| CliError::Invalid(format!("{}: {error}", report.display())))
    }

    fn play(&mut self, check: &OwnCheck, story: &Story) -> Result<(), CliError> {
        let told = Scenario::of_story(check, story, None, &Search::within(self.limits.clone()));
        let scenario = match told {
            Err(undecided @ CliError::Undecided { .. }) => {
                self.is_cut = true;
                self.without_steps(&check.config.instance, Some(check), undecided.to_string());
                return Ok(());
            }
            other => other?,
        };
        scenario.problem.iter().for_each(|problem| warn(&format!("{}: {problem}", check.arguments)));
        self.is_cut |= scenario.problem.is_some() && self.limits.stopped().is_some();
        match scenario.page(self.registry) {
            Some(page) => self.pages.add(check.file.as_deref(), check.title.as_deref(), vec![page]),
            None => self.pages.add_plain(check.file.as_deref(), scenario.plain_run()),
        }
        Ok(())
    }

    /// Adds the violations of a configuration, the most harmful first. Those that were found before a limit count too.
    fn search(&mut self, shared: &Arc<dyn ModelInstance>, check: Option<&OwnCheck>) {
        let (instance, search) = (shared.as_ref(), Search::within(self.limits.clone()));
        let ((counted, survey), properties, name) =
            (search.count(instance, None), instance.properties(), instance.name());
        let shortest = |index| Some((index, search.shortest(instance, survey.as_ref(), index).path?));
        let mut violated: Vec<_> = ones(counted.failed).filter_map(shortest).collect();
        let cut = counted.cut.or(self.limits.stopped().filter(|_| violated.len() < ones(counted.failed).count()));
        drop((search, survey));
        violated.sort_by_key(|(index, _)| harm_rank(instance.model(), properties[*index].id));
        self.is_cut |= cut.is_some();
        let undecided =
            cut.map(|cut| format!("The search of {name} was cut short ({cut}), so it may have missed violations."));
        let rest = Unviolated::of(instance, &counted);
        if violated.is_empty() {
            let passed = rest.map(|rest| {
                let how = if rest.sampled { " on random walks, which prove nothing" } else { "" };
                format!("{name} has no counterexample{how}.\n{}", scope::open_points(instance, &rest))
            });
            return self.without_steps(shared, check, undecided.or(passed).expect("a search is complete or cut short"));
        }
        let warnings =
            rest.iter().flat_map(|rest| rest.warnings(&|_| true)).map(|warning| format!("{name}: {warning}"));
        warnings.chain(undecided.clone()).for_each(|warning| warn(&warning));
        let page = |(index, path): (usize, Indices)| {
            let has_time = self.limits.stopped().is_none();
            let cause =
                has_time.then(|| Diagnoser::quick(self.registry).diagnose_path(instance, &path, properties[index].id));
            let mut page = Counterexample::own(shared, index, path, cause.flatten());
            page.notes.extend(undecided.clone());
            page.notes.extend((!has_time).then(|| "No time was left to name the cause.".to_owned()));
            page
        };
        let pages = violated.into_iter().map(page).collect();
        self.pages.add(file_of(check), check.and_then(|check| check.title.as_deref()), pages);
    }

    /// Prints the result of a question that has no steps to show, and gives it a page with its initial state.
    fn without_steps(&mut self, instance: &Arc<dyn ModelInstance>, check: Option<&OwnCheck>, result: String) {
        warn(&result);
        let title = check.and_then(|check| check.title.clone()).unwrap_or_else(|| instance.name().to_owned());
        self.pages.add_plain(
            file_of(check),
            PlainRun::new(instance, Indices(vec![0]), Some(title), Vec::new(), vec![result]),
        );
    }
}

fn file_of(check: Option<&OwnCheck>) -> Option<&Path> {
    check?.file.as_deref()
}
