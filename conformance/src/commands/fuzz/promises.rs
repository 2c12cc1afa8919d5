//! `fuzz --promises`: chooses the judges, runs them, and reports each promise.

use std::collections::BTreeSet;
use std::path::Path;
use std::time::Duration;

use fencepost_fixtures::program::ledger::{Cause, Ledger};
use fencepost_fixtures::program::{Outputs, interruption_flag, write_new_file};
use fencepost_fixtures::yaml::{self, YamlError};
use indicatif::ProgressBar;

use super::{FuzzArgs, design_of, mutants, print_kips, unknown};
use crate::bootstrap::Direct;
use crate::commands::output::{cannot_write, enter_error, print, print_or_enter};
use crate::commands::target::launcher;
use crate::fuzz::Subject;
use crate::fuzz::promises::coordinator::Coordinator;
use crate::fuzz::promises::replicas::Replicas;
use crate::fuzz::promises::{Example, Judge, Promise, Stage, Tally, file};
use crate::report::diagnosis::KipResult;
use crate::report::{printable_lines, printable_path};
use crate::targets::implementation::Implementation;
use crate::targets::{Feature, Settings};

/// The default of `--count` for a broker, on which a history takes far longer.
const BROKER_HISTORIES: u64 = 100;

/// One line per protocol that has a judge.
fn modes() -> Vec<Mode> {
    vec![
        Mode::of::<Coordinator>(Subject::Fencing, &[]),
        Mode::of::<Replicas>(Subject::Controller, &[Feature::Convergence, Feature::Cluster]),
    ]
}

/// A judge, without the type of its steps.
struct Mode {
    subject: Subject,
    features: &'static [Feature],
    promises: &'static [Promise],
    /// Parses a saved history, and returns its length.
    parse: fn(&str) -> Result<usize, YamlError>,
    run: fn(&mut Report<'_>, &mut Stage<'_>) -> Vec<KipResult>,
}

impl Mode {
    fn of<J: Judge>(subject: Subject, features: &'static [Feature]) -> Self {
        let parse = |text: &str| yaml::from_str::<Vec<J::Step>>(text).map(|steps| steps.len());
        Self { subject, features, promises: J::PROMISES, parse, run: |report, stage| report.run::<J>(stage) }
    }
}

pub(super) fn fuzz(arguments: &FuzzArgs, ledger: &mut Ledger) -> Result<(), String> {
    let mut modes = modes();
    let known: BTreeSet<_> = modes.iter().flat_map(|mode| mode.promises).map(|promise| promise.name).collect();
    if let Some(name) = arguments.allow.iter().find(|name| !known.contains(name.as_str())) {
        return Err(unknown("promise", name, known));
    }
    let judged: Vec<_> = modes.iter().map(|mode| mode.subject.name()).collect();
    modes.retain(|mode| arguments.selects(mode.subject));
    if modes.is_empty() {
        return Err(format!("--promises judges only {}; remove it to test this protocol", judged.join(" and ")));
    }
    if let Some(mutant) = &arguments.mutant {
        let known = modes.iter().flat_map(|mode| mutants(mode.subject)).collect();
        modes.retain(|mode| mutants(mode.subject).contains(&mutant.as_str()));
        if modes.is_empty() {
            return Err(unknown("mutant", mutant, known));
        }
    }
    let saved = arguments.repeat.as_deref().map(|path| read_history(path, &mut modes)).transpose()?;
    if saved.is_none() {
        Outputs::default().claim_folder(&arguments.out).map_err(|error| cannot_write(&arguments.out, &error))?;
    }
    let kips = if arguments.broker.is_set() {
        let cluster = arguments.broker.connect(&arguments.target)?;
        let kips = judge(arguments, &mut Direct::new(&cluster), &modes, saved.as_deref(), ledger);
        for error in cluster.errors() {
            enter_error(ledger, error);
        }
        if let Some(leftovers) = cluster.close() {
            print(&printable_lines(&(leftovers + "\n")))?;
        }
        kips
    } else {
        let launched = launcher(&arguments.target, &interruption_flag())?.launch();
        let mut target = launched.map_err(|fault| fault.with_standard_error())?;
        judge(arguments, target.as_mut(), &modes, saved.as_deref(), ledger)
    };
    print_kips(&kips?)
}

/// Returns the file's text, and keeps only the protocol whose steps it has.
fn read_history(path: &Path, modes: &mut Vec<Mode>) -> Result<String, String> {
    let text = file::read(path)?;
    let mut errors = Vec::new();
    modes.retain(|mode| (mode.parse)(&text).map_err(|error| errors.push(error)).is_ok_and(|steps| steps > 0));
    // The protocol that has read the most is the one that was meant.
    let position = |error: &YamlError| error.place.map_or((1, 1), |place| (place.line, place.column));
    match errors.into_iter().rev().max_by_key(position) {
        _ if !modes.is_empty() => Ok(text),
        Some(error) => {
            let form =
                "A history is a YAML list with one step per line: `- VERB: ARGUMENT`, or `- VERB: {}` without one.";
            Err(format!("{}:{}: {error}\n{form}", path.display(), position(&error).0))
        }
        None => Err(format!("{} has no steps", path.display())),
    }
}

fn judge(
    arguments: &FuzzArgs,
    target: &mut dyn Implementation,
    modes: &[Mode],
    saved: Option<&str>,
    ledger: &mut Ledger,
) -> Result<Vec<KipResult>, String> {
    let hello = target.open_hello().map_err(|fault| fault.with_standard_error())?;
    if arguments.mutant.is_some() && hello.variants.is_empty() {
        return Err(format!("{} has no mutants; remove --mutant", hello.title()));
    }
    let (mut notes, mut kips, cancelled) = (Vec::new(), Vec::new(), interruption_flag());
    for &Mode { subject, features, run, .. } in modes {
        let design = match features.iter().find(|feature| !hello.features.contains(feature)) {
            _ if arguments.broker.is_set() && subject != Subject::Fencing => Err("it needs a driver".to_owned()),
            _ if !hello.protocols.contains(&subject.protocol()) => Err("the target does not have it".to_owned()),
            Some(feature) => Err(format!("the target lacks the feature {feature}")),
            None if ledger.has(Cause::Broken) => Err("the target has failed".to_owned()),
            None => design_of(subject, &arguments.variant),
        };
        let design = match design {
            Ok(design) => design,
            Err(why) => {
                notes.push(format!("{subject}: not tested, because {why}"));
                continue;
            }
        };
        let mut settings = Settings::default();
        if !hello.variants.is_empty() {
            settings = design.settings(target.plays_designs(subject.protocol()), settings);
            settings.slip = arguments.mutant.as_deref().or(settings.slip);
        }
        let (target, allowed) = (&mut *target, &arguments.allow);
        let patience = if arguments.broker.is_set() { arguments.target.step_timeout } else { Duration::ZERO };
        let mut stage =
            Stage { target, hello: &hello, settings, design: &design, allowed, patience, cancelled: &cancelled };
        kips.extend(run(&mut Report { arguments, subject, saved, ledger }, &mut stage));
    }
    let _ = target.bye();
    if notes.len() == modes.len() {
        return Err(notes.join("\n"));
    }
    notes.into_iter().try_for_each(|note| print(&printable_lines(&(note + "\n"))))?;
    Ok(arguments.all_kips(&hello, kips))
}

/// The report of one protocol.
struct Report<'a> {
    arguments: &'a FuzzArgs,
    subject: Subject,
    /// The text of `--repeat`.
    saved: Option<&'a str>,
    ledger: &'a mut Ledger,
}

impl Report<'_> {
    fn run<J: Judge>(&mut self, stage: &mut Stage<'_>) -> Vec<KipResult> {
        let mut tally = if let Some(text) = self.saved {
            stage.run::<J>([(0, yaml::from_str(text).expect("it was parsed before"))].into_iter())
        } else {
            let default = if self.arguments.broker.is_set() { BROKER_HISTORIES } else { J::COUNT };
            let (count, hello) = (self.arguments.count.unwrap_or(default), stage.hello);
            let bar = ProgressBar::new(count);
            let tally =
                stage.run::<J>(bar.wrap_iter(self.arguments.seeds(count)).map(|seed| (seed, J::generate(seed, hello))));
            bar.finish_and_clear();
            tally
        };
        if let Some(example) = &tally.fault {
            self.ledger.mark(Cause::Broken);
            self.example(
                if self.arguments.broker.is_set() { "BROKER BROKEN" } else { "DRIVER BROKEN" },
                "broken",
                example,
            );
        }
        for (promise, (_, example)) in &mut tally.broken {
            if stage.allows(promise) {
                continue;
            }
            self.ledger.mark(Cause::Unexpected);
            if !self.ledger.has(Cause::Broken) {
                let shrunk = if self.saved.is_some() { Ok(()) } else { stage.shrink::<J>(promise, example) };
                if let Err(fault) = shrunk.and_then(|()| J::abridge(promise, example, stage)) {
                    self.ledger.add(Cause::Broken, format!("shrinking stopped: {}", fault.with_standard_error()));
                }
            }
            self.example(&format!("FAIL {promise}"), promise, example);
        }
        self.summary(J::PROMISES, &tally, stage);
        J::kips(&tally)
    }

    fn example(&mut self, headline: &str, name: &str, example: &Example<impl serde::Serialize>) {
        let Example { seed, history, breach } = example;
        let mut lines = vec![format!("{headline}: {}", breach.message)];
        lines.extend(breach.requests.iter().map(|request| format!("  {request}")));
        if self.saved.is_none() {
            let path = self.arguments.out.join(format!("history-{}-{name}-{seed}.yaml", self.subject));
            let (variant, steps) = (&self.arguments.variant, file::write(history));
            let text = format!("# fencepost-conformance fuzz --promises --variant {variant} --repeat FILE\n{steps}");
            match write_new_file(&path, &text) {
                Ok(saved) => lines.push(format!("To play it again, use --repeat {}", printable_path(&saved))),
                Err(error) => enter_error(self.ledger, cannot_write(&path, &error)),
            }
        }
        print_or_enter(self.ledger, &printable_lines(&(lines.join("\n") + "\n\n")));
    }

    fn summary<S>(&mut self, promises: &[Promise], tally: &Tally<S>, stage: &Stage<'_>) {
        let subject = self.subject;
        let histories = |count: u64| format!("{count} {}", if count == 1 { "history" } else { "histories" });
        let mut lines = vec![format!("{subject}: {}, {} operations", histories(tally.histories), tally.operations)];
        let width = promises.iter().map(|promise| promise.name.len()).max().unwrap_or_default();
        let mut has_evidence = false;
        for &Promise { name, needs, is_optional } in promises {
            let (count, broken) = (tally.count(name), tally.broken.get(name));
            let tests = if count == 1 { "tested once".to_owned() } else { format!("tested {count} times") };
            let result = match broken {
                Some((broken, _)) if *broken > count => format!("broken in {}", histories(*broken)),
                Some((count, _)) => format!("broken in {}, {tests}", histories(*count)),
                None if count == 0 => format!("not tested: it needs {needs}"),
                None => format!("kept, {tests}"),
            };
            let (is_allowed, is_tested) = (stage.allows(name), count > 0 || broken.is_some());
            lines.push(format!("  {name:width$}  {result}{}", if is_allowed { " (allowed to fail)" } else { "" }));
            has_evidence |= is_tested && !is_allowed;
            // A saved history is about one promise. A breach can end every history before it tests the other promises.
            let has_failed = tally.fault.is_some() || tally.broken.keys().any(|promise| !stage.allows(promise));
            if !(is_allowed || is_optional || has_failed || self.saved.is_some()) {
                self.ledger.require(name, is_tested, || {
                    format!("{name} was not tested; raise --count, extend the driver, or add --allow {name}")
                });
            }
        }
        self.ledger.require(subject.name(), has_evidence, || format!("no promise of {subject} was judged"));
        if self.saved.is_some() && tally.broken.is_empty() && stage.allowed.is_empty() {
            let advice = || "the target skipped a part of the history, so the run proves no repair".to_owned();
            self.ledger.require("the history", tally.skipped.is_empty(), advice);
        }
        lines.extend(tally.skipped.iter().map(|what| format!("The target skipped {what}")));
        lines.extend(tally.excused.iter().map(|(finding, count)| {
            let variant = &self.arguments.variant;
            format!("Found {finding} in {}. {variant} has it too; --variant fixed fails it.", histories(*count))
        }));
        print_or_enter(self.ledger, &printable_lines(&(lines.join("\n") + "\n")));
    }
}
