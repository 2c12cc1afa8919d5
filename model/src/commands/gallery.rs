//! `fencepost-model gallery`.

use std::path::{Path, PathBuf};
use std::{fs, io};

use clap::Args;
use fencepost_fixtures::program::counted;
use fencepost_registry::{Registry, UnknownName, matches};
use fencepost_run::OutputFolder;
use fencepost_run::ledger::{Cause, Ledger};

use super::questions::Questions;
use crate::error::CliError;
use crate::explorer::annotations::annotations;
use crate::explorer::catalogue::{Counterexample, counterexamples, linked_findings, listed_findings};
use crate::explorer::manual;
use crate::explorer::own::OwnPages;
use crate::explorer::pages::{GENERATOR, Mode, Pages};
use crate::explorer::report::is_report;
use crate::request::limits::{CUT_SHORT, LimitArgs};
use crate::request::overrides::Overrides;
use crate::request::question_files::is_question;
use crate::request::selection::modelled;
use crate::route::{Proposal, bugs_named};
use crate::terminal::{print, warn};

const ANNOTATIONS: &str = "annotations.txt";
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
    /// Also write DIR/annotations.txt, with the GitHub workflow commands that mark each failing question file
    #[arg(long, help_heading = "Reports")]
    annotations: bool,
    /// Also exit with 1 or 3 if a check or a hunt has, so that one exit code stands for all reports
    #[arg(long, help_heading = "Reports")]
    strict: bool,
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
        let (names, stored) = self.select(is_whole, registry)?;
        let mut questions = Questions::new(limits.clone(), registry);
        questions.check(&names, &self.overrides)?;
        if is_whole {
            questions.search_own_protocols()?;
        }
        reports.iter().try_for_each(|report| questions.read(Path::new(report)))?;
        let mut own = questions.pages;
        let pages = Pages::new(Mode::Static, registry);
        // The index links to each of the user's own pages. The stored ones get the time that is left.
        let mut entries = std::mem::take(&mut own.counterexamples);
        let mut texts = entries.iter().map(|entry| pages.counterexample(entry)).collect::<Result<Vec<_>, _>>()?;
        for entry in stored {
            if limits.stopped().is_some() {
                own.left_out += 1;
                continue;
            }
            texts.push(pages.counterexample(&entry)?);
            entries.push(entry);
        }
        let complete = is_whole && own.left_out == 0;
        let listed = listed_findings(&entries, complete);
        let findings = linked_findings(&entries, &listed);
        // The index comes first, because it marks the directory as a gallery if the run is interrupted.
        let mut files = vec![("index.html".to_owned(), pages.index(&entries, &own, &listed, complete, None))];
        files.extend(findings.iter().map(|one| (manual::file(one), pages.finding(one, &findings, &entries))));
        files.extend(entries.iter().map(|entry| format!("{}.html", entry.slug)).zip(texts));
        files.extend(own.plain.iter().filter_map(|run| Some((format!("{}.html", run.slug), pages.plain(run)?))));
        files.extend(own.reviews.iter().map(|page| (format!("{}.html", page.slug), pages.review(page))));
        let count = counted(files.len(), "page", "pages");
        if self.annotations {
            files.push((ANNOTATIONS.to_owned(), annotations(&own.subjects)));
        }
        let mut folder = OutputFolder::open(&self.out)?;
        let written = self.write(&mut folder, &files);
        folder.save_manifest()?;
        written?;
        for subject in &own.subjects {
            subject.failure_line().map(print).transpose()?;
        }
        print(format!("Wrote {count}. Open {}\n", self.out.join("index.html").display()))?;
        Ok(self.exit_code(&own))
    }

    /// The pages of a run that ended with an error, or was cut short, may lack violations.
    fn exit_code(&self, own: &OwnPages) -> u8 {
        let mut ledger = Ledger::default();
        ledger.require("the gallery", true, String::new);
        if own.left_out > 0 {
            warn(&format!("the time limit left out {}", counted(own.left_out, "counterexample", "counterexamples")));
        }
        if own.left_out > 0 || own.is_cut {
            ledger.mark(Cause::CutShort);
        }
        for headline in &own.headlines {
            match headline.exit_code {
                1 if self.strict => ledger.mark(Cause::Unexpected),
                3 if self.strict => ledger.mark(Cause::Stale),
                0 | 1 | 3 => {}
                4 => ledger.mark(Cause::CutShort),
                _ => ledger.mark(Cause::Error),
            }
        }
        if ledger.has(Cause::Error) {
            warn("a check or a hunt has ended with an error, or did not test all that it was given");
        } else if own.is_cut || own.headlines.iter().any(|headline| headline.exit_code == CUT_SHORT) {
            warn("a check or a hunt was cut short, or is undecided");
        }
        ledger.close().exit_code()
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

    /// Returns the configurations to check, and the stored counterexamples that the arguments name.
    fn select(&self, is_whole: bool, registry: &Registry) -> Result<(Vec<String>, Vec<Counterexample>), CliError> {
        let mut stored = if is_whole || !self.globs.is_empty() { counterexamples(registry) } else { Vec::new() };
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
                names.push(glob.clone());
            } else if is_stored {
                return Err(CliError::Usage(NEEDS_NAME));
            } else {
                return Err(UnknownName::new("counterexample", glob, stored.into_iter().map(|entry| entry.name)).into());
            }
        }
        if names.is_empty() && self.overrides.files.is_empty() && !self.overrides.is_empty() {
            return Err(CliError::Usage(NEEDS_NAME));
        }
        if !is_whole {
            stored.retain(|entry| selects(entry, &globs));
        }
        Ok((names, stored))
    }

    /// Writes each file's text under its name, unless one of them cannot be written. Then removes the earlier pages.
    fn write(&self, folder: &mut OutputFolder<'_>, files: &[(String, String)]) -> Result<(), CliError> {
        files.iter().try_for_each(|(name, _)| folder.check(&self.out.join(name)))?;
        for (name, text) in files {
            let change = folder.write(&self.out.join(name), text)?;
            change.iter().filter(|change| change.contains(".orig")).for_each(|change| warn(change));
        }
        for edited in folder.remove_untouched(is_page)? {
            warn(&format!("{} is no longer part of the gallery, but was kept because it was edited", edited.display()));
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

/// True for the kinds of file that a gallery has. The manifest of an earlier release can also list a hunt's tests.
fn is_page(name: &Path) -> bool {
    name.extension().is_some_and(|extension| extension == "html") || name == Path::new(ANNOTATIONS)
}
