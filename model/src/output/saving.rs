//! The question files of `hunt --save`.
//!
//! A file is a regression test: it fails with its bug, and passes with that bug's fix. Its bounds can allow other causes
//! too, so it is checked before it is written, and gets the fixes and the expectations that it needs. It does not get all
//! other fixes, because one of them could remove its own bug.

use std::cell::Cell;
use std::path::{Path, PathBuf};
use std::time::Instant;

use fencepost_engine::limits::{Limits, StopReason};
use fencepost_fixtures::program::printable;
use fencepost_registry::Registry;
use fencepost_registry::config::Question;
use fencepost_run::TestFolder;

use crate::cause::{Diagnoser, Diagnosis, Length, Repair, repaired};
use crate::check::outcome::CheckResult;
use crate::check::plan::Plan;
use crate::check::progress::Nothing;
use crate::check::verdict::Answer;
use crate::check::{self, Options};
use crate::error::CliError;
use crate::hunt::{self, Entry};
use crate::matrix::Matrix;
use crate::question::{Accepted, Expected, ExpectedVerdict, Request};
use crate::question_file;
use crate::request::overrides::Overrides;
use crate::search_choice::Engine;
use crate::terminal::print;

/// The limit of each check. Most need a small part of it.
const MOST_STATES: u64 = 20_000_000;

/// With `--only-failing`, the checks of a hunt's files visit this many states per second of that hunt. That keeps them
/// below a tenth of its time.
const STATES_PER_SECOND: f64 = 40_000.0;

/// Returns for each hunt the limit that has kept one of its files from being checked, unless that is the same on every
/// machine.
pub(crate) fn save(
    outcomes: &[hunt::HuntResult],
    folder: TestFolder<'_>,
    checker: &Checker<'_>,
    only_failing: bool,
) -> Result<Vec<Option<StopReason>>, CliError> {
    let save_hunt = |outcome: &hunt::HuntResult| {
        let origin = format!("# It was saved by a hunt of {}.", printable(&outcome.label.design));
        let mut first_cut = None;
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "an estimate")]
        checker.states_left.set(if only_failing { (outcome.seconds * STATES_PER_SECOND) as u64 } else { u64::MAX });
        for judged in outcome.entries.iter().filter(|judged| !only_failing || judged.ruling.fails) {
            let cut = save_entry(&judged.entry, &origin, folder, checker)?;
            first_cut = first_cut.or(cut.filter(|cut| *cut != StopReason::States));
        }
        Ok(first_cut)
    };
    outcomes.iter().map(save_hunt).collect()
}

/// Returns the limit that has cut the file's checks short.
fn save_entry(
    entry: &Entry,
    origin: &str,
    folder: TestFolder<'_>,
    checker: &Checker<'_>,
) -> Result<Option<StopReason>, CliError> {
    if entry.case.is_stall() {
        print(format!("Not saved: {}, because only a hunt looks for endless work\n", entry.name()))?;
        return Ok(None);
    }
    let (text, flaw) = checker.file_for(entry, origin)?;
    let stem = entry.name().replace(|c: char| !c.is_alphanumeric() && c != '_', "-");
    let file = folder.save(&stem, &text)?;
    let caveat = flaw.map_or_default(|flaw| format!(". {flaw}"));
    print(format!("Saved {}{caveat}\n", file.display()))?;
    Ok(checker.cut.take())
}

/// Runs a file as `check` does.
pub(crate) struct Checker<'a> {
    registry: &'a Registry,
    options: Options,
    /// The limit that has ended a check of the current file.
    cut: Cell<Option<StopReason>>,
    /// What the checks of the current hunt's files may still visit.
    states_left: Cell<u64>,
}

#[derive(Clone)]
struct Draft {
    /// The user's design within the violation's bounds.
    question: Question,
    /// The fixes of other causes.
    fixes: Vec<Repair>,
    expected: Expected,
}

impl<'a> Checker<'a> {
    pub(crate) fn new(registry: &'a Registry, threads: usize, limits: Limits) -> Self {
        let options = Options { all: false, threads, bless: false, matrix: PathBuf::new(), limits, spread: None };
        Self { registry, options, cut: Cell::default(), states_left: Cell::new(u64::MAX) }
    }

    fn limits(&self) -> Limits {
        Limits { states: Some(MOST_STATES.min(self.states_left.get())), ..self.options.limits.clone() }
    }

    /// Returns the file, and why it is no regression test although its cause has a fix.
    fn file_for(&self, entry: &Entry, origin: &str) -> Result<(String, Option<String>), CliError> {
        let (name, fix) = (entry.diagnosis.name_in_file().unwrap_or_else(|| entry.name()), entry.cause().repair());
        // No flag of `check` undoes a patch.
        let fix = fix.filter(|fix| *fix != Repair::Patch && fix.harm().is_none());
        let mut plain = Draft::of(entry);
        // After the fix, this property is the file's evidence. Its least bounds may have none of the model's work.
        plain.expected.verdicts.insert(entry.case.property, ExpectedVerdict::NotViolated);
        // A loss that the settings permit is no failure of `check` either.
        let is_permitted = entry.cause().permitted().is_some() && !entry.is_new();
        let (claim, draft) = match &fix {
            _ if is_permitted => (
                format!("This file expects {name}, and passes, because the settings permit that loss."),
                self.passing(entry, plain.clone(), None),
            ),
            Some(fix) => (
                format!("This file fails because of {name}, and passes {fix}."),
                self.passing(entry, plain.clone(), Some(fix))
                    .and_then(|draft| self.failing(entry, self.trimmed(entry, draft, fix))),
            ),
            None => (
                format!("This file fails because of {name}, for which no single fix is known."),
                self.failing(entry, plain.clone()),
            ),
        };
        // A search that has ended early can have misled any of those steps.
        let cut =
            self.options.limits.stopped().or(self.cut.get().filter(|cut| draft.is_err() || *cut != StopReason::States));
        self.cut.set(cut);
        let draft = cut.map_or(draft, |cut| Err(format!("its check was cut short ({cut})")));
        let flaw = draft.as_ref().err().map(|reason| match &fix {
            Some(fix) => {
                format!("It shows {name}, whose steps stop {fix}. It is no regression test, because {reason}.")
            }
            None => format!("It shows {name}, for which no single fix is known, but {reason}."),
        });
        let draft = draft.unwrap_or(plain);
        let others: Vec<_> = draft.fixes.iter().map(ToString::to_string).collect();
        let lines = [
            Some(flaw.clone().unwrap_or(claim)),
            entry.diagnosis.words(Length::Long),
            (!others.is_empty())
                .then(|| format!("Unlike the hunted design, it runs {}, for other causes.", others.join(" and "))),
        ];
        let comment: String =
            lines.into_iter().flatten().flat_map(|line| ["# ".to_owned(), line, "\n".to_owned()]).collect();
        let question = repaired(&draft.question, &draft.fixes);
        Ok((comment + origin + "\n\n" + &question_file::print(&question, &draft.expected, self.registry)?, flaw))
    }

    /// Adds what the file needs to pass with `fix`, or says why that is not possible.
    fn passing(&self, entry: &Entry, mut draft: Draft, fix: Option<&Repair>) -> Result<Draft, String> {
        loop {
            let (outcome, before) = (self.check(&draft, fix, true)?, draft.size());
            if outcome.conclusion().exit_code() == 0 {
                return Ok(draft);
            }
            let run = &outcome.runs()[0];
            // The fix can prevent a fault, and the least bounds need not reach every rule of the design.
            if !run.judged.idle_keys.is_empty() {
                draft.expected.untested.extend_from_slice(&run.judged.idle_keys);
                continue;
            }
            if run.judged.untested.is_some() {
                let old = draft.expected.verdicts.insert(entry.case.property, ExpectedVerdict::NotExercised);
                if old == Some(ExpectedVerdict::NotExercised) {
                    return Err("it tests nothing with that fix".to_owned());
                }
                continue;
            }
            let unexpected = run.unexpected().filter_map(|verdict| run.causes.get(&*verdict.property));
            for other in unexpected.chain(&run.judged.refused_causes) {
                self.accommodate(entry, &mut draft, other, fix)?;
                // A fix can remove the other violations too.
                if draft.fixes.len() > before.0 {
                    break;
                }
            }
            if draft.size() == before {
                // An expectation does not excuse another cause that the file's rules add.
                let is_new = |pair: &&Accepted| !draft.expected.accepted.contains(pair);
                let added: Vec<_> = run.judged.unaccepted.iter().filter(is_new).cloned().collect();
                if !added.is_empty() {
                    draft.expected.accepted.extend(added);
                    continue;
                }
                return Err("it still fails for a cause that was not identified".to_owned());
            }
        }
    }

    /// Switches another cause off if the file's own bug survives that, and otherwise expects it.
    fn accommodate(
        &self,
        entry: &Entry,
        draft: &mut Draft,
        other: &Diagnosis,
        fix: Option<&Repair>,
    ) -> Result<(), String> {
        let property = entry.case.config.instance.find_property(other.property).expect("the design has its property");
        if fix.is_some() && other.name() == entry.name() {
            return Err("other steps have the same cause even with that fix".to_owned());
        }
        if let Some(repair) = other.cause.repair().filter(|repair| {
            !draft.fixes.contains(repair) && Some(repair) != fix && *repair != Repair::Patch && repair.harm().is_none()
        }) {
            let mut with = draft.clone();
            with.fixes.push(repair);
            if self.has_bug(entry, &with) {
                *draft = with;
                return Ok(());
            }
        }
        draft.expected.verdicts.insert(property, ExpectedVerdict::Fails);
        match other.name_in_file() {
            Some(name) => {
                let names = draft.expected.causes.entry(property).or_default();
                names.extend((!names.contains(&name)).then_some(name));
            }
            None if property == entry.case.property => {
                return Err("it also fails for a cause without a name".to_owned());
            }
            None => drop(draft.expected.causes.remove(&property)),
        }
        Ok(())
    }

    /// Drops each fix that the file does not need.
    fn trimmed(&self, entry: &Entry, mut draft: Draft, fix: &Repair) -> Draft {
        let passes =
            |draft: &Draft| self.check(draft, Some(fix), false).is_ok_and(|one| one.conclusion().exit_code() == 0);
        for index in (0..draft.fixes.len()).rev() {
            let mut without = draft.clone();
            without.fixes.remove(index);
            if self.has_bug(entry, &without) && passes(&without) {
                draft = without;
            }
        }
        draft
    }

    /// Confirms that the file fails, and that it has its own bug.
    fn failing(&self, entry: &Entry, draft: Draft) -> Result<Draft, String> {
        match self.check(&draft, None, false)?.conclusion().exit_code() {
            1 if self.has_bug(entry, &draft) => Ok(draft),
            _ => Err("another cause hides this one".to_owned()),
        }
    }

    /// True if the entry's own steps still fail, or if the property's shortest violation has its cause.
    fn has_bug(&self, entry: &Entry, draft: &Draft) -> bool {
        let (diagnoser, question) = (Diagnoser::quick(self.registry), repaired(&draft.question, &draft.fixes));
        let searched = || diagnoser.searched(question.clone(), entry.case.property, &self.limits());
        let is_own = |case| diagnoser.diagnose(&case).name() == entry.name();
        diagnoser.moved(&entry.case, question.clone()).is_some_and(is_own) || searched().is_some_and(is_own)
    }

    /// Checks the draft's text, with `fix` as a flag would apply it. An error says why there is no result.
    fn check(&self, draft: &Draft, fix: Option<&Repair>, names_causes: bool) -> Result<CheckResult, String> {
        let options = &Options { limits: self.limits(), ..self.options.clone() };
        if let Some(cut) = options.limits.stopped() {
            return Err(self.cut_short(cut));
        }
        let mut plan = Plan::default();
        plan.add_question(self.read(draft, fix).map_err(|error| error.to_string())?, self.registry);
        // The policy needs the causes of a design with a baseline.
        if !names_causes && plan.jobs.len() == 1 {
            plan.jobs[0].explained = 0;
        }
        let checker = check::Checker {
            registry: self.registry,
            options,
            engine: Engine::Auto,
            matrix_of: &|_| Ok(Matrix::default()),
            watcher: &|_| Box::new(Nothing),
            explains: false,
            start: Instant::now(),
        };
        let outcome = checker.run(plan).map_err(|error| error.to_string())?;
        self.states_left.update(|left| left.saturating_sub(outcome.report.unique));
        if !outcome.report.cut {
            return Ok(outcome);
        }
        let mut answers = outcome.report.verdicts.iter().map(|verdict| &verdict.found);
        let cut = answers.find_map(|found| if let Answer::Cut(cut) = found { Some(*cut) } else { None });
        Err(self.cut_short(cut.unwrap_or(StopReason::States)))
    }

    fn cut_short(&self, cut: StopReason) -> String {
        self.cut.set(Some(cut));
        cut.to_string()
    }

    fn read(&self, draft: &Draft, fix: Option<&Repair>) -> Result<Request, CliError> {
        let question = repaired(&draft.question, draft.fixes.iter().chain(fix));
        let text = question_file::print(&question, &draft.expected, self.registry)?;
        let file = fencepost_fixtures::yaml::from_str(&text).expect("a printed file can be read");
        Overrides::default().applied_to_file(&file, Path::new("the saved file"), None, self.registry)
    }
}

impl Draft {
    fn of(entry: &Entry) -> Self {
        let question = Question { walks: None, ..entry.case.question.clone() };
        Self { question, fixes: Vec::new(), expected: Expected::default() }
    }

    /// Each change raises one of these numbers.
    fn size(&self) -> (usize, usize) {
        let failures = self.expected.verdicts.values().filter(|verdict| verdict.is_failure()).count();
        (self.fixes.len(), failures + self.expected.causes.values().map(Vec::len).sum::<usize>())
    }
}
