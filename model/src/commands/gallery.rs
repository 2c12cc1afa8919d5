//! `fencepost-model gallery`.

use std::path::{Path, PathBuf};
use std::{fs, io};

use clap::Args;
use fencepost_core::registry::{Registry, UnknownName, matches};
use fencepost_fixtures::program::OutputFolder;

use super::limits::LimitArgs;
use super::overrides::Overrides;
use super::question_files::is_question;
use super::scenario::Scenario;
use super::selection::{Search, modelled, without_stored_results};
use super::{CliError, print, warn};
use crate::explorer::catalogue::{Counterexample, counterexamples, linked_findings, listed_findings};
use crate::explorer::manual;
use crate::explorer::pages::{ASSETS, GENERATOR, Mode, Pages};
use crate::route::{Proposal, bugs_named};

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
    /// Only the KIPs, Jira ids, findings, files, trace ids or configurations that match; any other configuration is searched [default: all]
    #[arg(value_name = "GLOB")]
    globs: Vec<String>,
    #[command(flatten, next_help_heading = "Question")]
    overrides: Overrides,
    #[command(flatten, next_help_heading = "Limits")]
    limits: LimitArgs,
}

impl Arguments {
    pub(super) fn run(mut self, registry: &Registry) -> Result<u8, CliError> {
        let files: Vec<_> = self.globs.extract_if(.., |argument| is_question(argument, registry)).collect();
        self.overrides.files.extend(files.into_iter().map(PathBuf::from));
        self.check_folder().map_err(|source| CliError::File { path: self.out.clone(), source })?;
        let entries = self.select(registry)?;
        let mut folder = OutputFolder::open(&self.out)?;
        let written = self.write(&mut folder, &entries, registry);
        folder.save_manifest()?;
        let pages = match written? {
            1 => "1 page".to_owned(),
            count => format!("{count} pages"),
        };
        print(format!("Wrote {pages}. Open {}\n", self.out.join("index.html").display()))?;
        Ok(0)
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

    fn select(&self, registry: &Registry) -> Result<Vec<Counterexample>, CliError> {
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
        checks
            .iter()
            .flat_map(|check| check.custom.warnings.iter().chain(&check.custom.assumptions))
            .for_each(|one| warn(one));
        let mut own: Vec<_> =
            checks.iter().filter(|check| check.story.is_none()).map(|check| check.custom.subject.clone()).collect();
        if self.globs.is_empty() && self.overrides.is_empty() {
            own = without_stored_results(registry);
        } else if checks.is_empty() && globs.is_empty() {
            return Err(CliError::Usage(NEEDS_NAME));
        } else {
            stored.retain(|entry| selects(entry, &globs));
        }
        let mut entries = Search::start(&self.limits).counterexamples(&own, registry)?;
        for (check, story) in checks.iter().filter_map(|check| Some((check, check.story.as_ref()?))) {
            let scenario = Scenario::of_story(check, story, None, &self.limits)?;
            scenario.problem.iter().for_each(|problem| warn(&format!("{}: {problem}", check.arguments)));
            entries.extend(scenario.page(registry));
        }
        entries.extend(stored);
        Ok(entries)
    }

    /// Returns the number of pages.
    fn write(
        &self,
        folder: &mut OutputFolder<'_>,
        entries: &[Counterexample],
        registry: &Registry,
    ) -> Result<usize, CliError> {
        let page = |entry: &Counterexample| self.out.join(format!("{}.html", entry.slug));
        let pages = Pages::new(Mode::Static, registry);
        let complete = self.globs.is_empty() && self.overrides.is_empty();
        let listed = listed_findings(entries, complete);
        let (index, findings) = (pages.index(entries, &listed, complete), linked_findings(entries, &listed));
        // The index comes first, because it marks the directory as a gallery if the run is interrupted.
        let shared = [("index.html", index.as_str())].into_iter().chain(ASSETS);
        let mut shared: Vec<_> = shared.map(|(name, text)| (self.out.join(name), text.to_owned())).collect();
        shared.extend(
            findings.iter().map(|one| (self.out.join(manual::file(one)), pages.finding(one, &findings, entries))),
        );
        for path in shared.iter().map(|(path, _)| path.clone()).chain(entries.iter().map(page)) {
            folder.check(&path)?;
        }
        let mut write = |path: &Path, text: &str| {
            let change = folder.write(path, text)?;
            change.iter().filter(|change| change.contains(".orig")).for_each(|change| warn(change));
            Ok::<_, CliError>(())
        };
        shared.iter().try_for_each(|(path, text)| write(path, text))?;
        entries.iter().try_for_each(|entry| write(&page(entry), &pages.counterexample(entry)?))?;
        Ok(1 + findings.len() + entries.len())
    }

    fn check_folder(&self) -> io::Result<()> {
        let is_gallery = fs::read_to_string(self.out.join("index.html")).is_ok_and(|text| text.contains(GENERATOR));
        if is_gallery || OutputFolder::is_unused(&self.out)? {
            return Ok(());
        }
        Err(io::Error::other("the directory is not empty and is not a gallery; choose another with --out"))
    }
}
