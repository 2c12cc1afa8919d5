//! The pages of a JSON report of `hunt` or `check`: its result, and then each harm that it has, adds or fixes.

use std::error::Error;
use std::path::Path;

use fencepost_engine::limits::Limits;
use fencepost_engine::path::Indices;
use fencepost_fixtures::program::{printable, read_text};
use fencepost_registry::Registry;
use serde::Serialize;

use super::catalogue::{Counterexample, Sides};
use super::own::{OwnPages, PlainRun};
use crate::cause::Diagnoser;
use crate::check::verdict;
use crate::compare::Effect;
use crate::hunt::json::{HuntReport, HuntVerdict, ReportedCost};
use crate::report::{Body, Found, Report};

const MAX_MIB: u64 = 64;

/// True for a report, and for a JSON file that cannot be read, so that the user learns why. A trace or a question can be
/// written in JSON too.
pub(crate) fn is_report(argument: &str) -> bool {
    let file = Path::new(argument);
    let is_json = file.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("json"));
    if !file.is_file() {
        return is_json && !file.exists();
    }
    let Ok(text) = read_text(file, MAX_MIB) else { return is_json };
    text.trim_start().starts_with('{') && ["\"verdicts\"", "\"generator\""].iter().any(|key| text.contains(key))
}

/// How a report's run ended, for the top of the index.
#[derive(Clone, Serialize)]
pub(crate) struct Headline {
    file: String,
    /// PASS, FAIL or ERROR.
    word: &'static str,
    text: String,
    #[serde(skip)]
    pub(crate) exit_code: u8,
}

/// What a page needs to know about a violation.
struct Violation<'a> {
    configuration: &'a str,
    property: &'a str,
    path: &'a str,
    /// Its comparison and its endless work, if a hunt has found it.
    hunted: Option<&'a HuntVerdict>,
}

impl<'a> Violation<'a> {
    fn of_hunt(one: &'a HuntVerdict) -> Self {
        Self { configuration: &one.configuration, property: &one.property, path: &one.path, hunted: Some(one) }
    }

    fn of_check(one: &'a verdict::Verdict) -> Option<Self> {
        let path = one.path.as_ref()?;
        Some(Self { configuration: &one.configuration, property: &one.property, path, hunted: None })
    }

    fn found(found: &'a Found) -> Self {
        match found {
            Found::ByHunt(one) => Self::of_hunt(one),
            Found::ByCheck(one) => {
                Self { configuration: &one.configuration, property: &one.property, path: &one.path, hunted: None }
            }
        }
    }

    fn change(&self) -> Option<Effect> {
        self.hunted?.change
    }
}

/// Adds the pages of one report.
pub(crate) struct Reader<'a> {
    pub(crate) pages: &'a mut OwnPages,
    pub(crate) file: &'a Path,
    /// After these, the remaining violations get no page.
    pub(crate) limits: &'a Limits,
    pub(crate) registry: &'a Registry,
}

impl Reader<'_> {
    pub(crate) fn read(&mut self) -> Result<(), Box<dyn Error>> {
        match serde_json::from_str(&read_text(self.file, MAX_MIB)?) {
            Ok(report) => self.add(&report),
            Err(error) if error.is_eof() => Err(format!("the report looks truncated: {error}").into()),
            Err(error) => Err(error.into()),
        }
    }

    fn add(&mut self, report: &Report) -> Result<(), Box<dyn Error>> {
        if let Some(text) = headline(report) {
            let word = ["PASS", "FAIL"].get(usize::from(report.exit_code)).unwrap_or(&"ERROR");
            let file = printable(&self.file.display().to_string());
            self.pages.headlines.push(Headline { file, word, text: printable(&text), exit_code: report.exit_code });
        }
        let mut violations: Vec<_> = match &report.body {
            Body::Hunts(all) => return all.hunts.iter().try_for_each(|hunt| self.add(hunt)),
            Body::Check(check) => check.verdicts.iter().filter_map(Violation::of_check).collect(),
            Body::Unfinished(unfinished) => unfinished.verdicts.iter().map(Violation::found).collect(),
            Body::Hunt(hunt) => {
                // The reports of 0.2.0 have only one cost.
                let costs = if hunt.costs.is_empty() { hunt.cost.as_slice() } else { &hunt.costs };
                costs.iter().try_for_each(|cost| self.add_cost(cost))?;
                hunt.verdicts.iter().chain(&hunt.fixed).map(Violation::of_hunt).collect()
            }
        };
        violations.retain(|one| one.change() != Some(Effect::Unchanged));
        violations.sort_by_key(|one| one.change() != Some(Effect::Added));
        for violation in &violations {
            if self.limits.stopped().is_some() {
                self.pages.left_out += 1;
            } else {
                self.add_violation(violation)?;
            }
        }
        Ok(())
    }

    fn add_cost(&mut self, cost: &ReportedCost) -> Result<(), Box<dyn Error>> {
        let instance = self.registry.resolve(&cost.configuration)?;
        // The reports of 0.2.0 have only the events.
        let path = if cost.path.is_empty() { Indices(vec![0]) } else { cost.path.parse()? };
        instance.violated(&path)?;
        let events = vec![format!("The events: {}.", cost.events.join("; "))];
        self.pages
            .add_plain(Some(self.file), PlainRun::new(&instance, path, Some(cost.harm.clone()), Vec::new(), events));
        Ok(())
    }

    /// A fixed or an added violation is compared with the other design.
    fn add_violation(&mut self, violation: &Violation<'_>) -> Result<(), Box<dyn Error>> {
        let instance = self.registry.resolve(violation.configuration)?;
        let path = violation.path.parse()?;
        instance.violated(&path)?;
        let (lead, sides) = match violation.change() {
            Some(Effect::Fixed) => ("Fixed: ", Some(Sides { own: "without the change", other: "with the change" })),
            Some(Effect::Added) => ("Added: ", Some(Sides { own: "with the change", other: "without the change" })),
            Some(_) => ("Undecided: ", None),
            None => ("", None),
        };
        if violation.hunted.is_some_and(|one| one.stall.is_some()) {
            let result = vec!["After these steps, a fair run never finishes its work.".to_owned()];
            let run = PlainRun::new(&instance, path, Some(format!("{lead}Endless work")), Vec::new(), result);
            self.pages.add_plain(Some(self.file), run);
            return Ok(());
        }
        let id = instance.properties()[instance.find_property(violation.property)?].id;
        if instance.timeline(&path).is_none_or(|timeline| timeline.verdict(id).is_none()) {
            return Err(
                format!("its path no longer violates {id} in {}; write the report again", instance.name()).into()
            );
        }
        let cause = Diagnoser::quick(self.registry).diagnose_path(instance.as_ref(), &path, id);
        let mut page = Counterexample::of_steps(&instance, &path, id, None, cause);
        if let Some(other) = violation.hunted.and_then(|one| one.other_configuration.as_ref())
            && let Some(sides) = sides
        {
            let other = self.registry.resolve(other)?;
            if other.model() != instance.model() {
                return Err(format!("{} has another model than {}", other.name(), instance.name()).into());
            }
            page.compared = Some((other, sides));
        }
        let title = format!("{lead}{}", page.title);
        self.pages.add(Some(self.file), Some(&title), vec![page]);
        Ok(())
    }
}

/// `None` for several hunts, because each has its own.
fn headline(report: &Report) -> Option<String> {
    if let Some(error) = &report.error {
        return Some(error.clone());
    }
    match &report.body {
        Body::Hunt(hunt) => Some(hunt_in_words(hunt)),
        Body::Hunts(_) | Body::Unfinished(_) => None,
        Body::Check(_) => {
            let sentence = match report.exit_code {
                0 => "All results of the check are as expected.",
                1 => "Some results of the check are not as expected.",
                2 => "The check did not test all that it was given.",
                3 => "The matrix is stale.",
                _ => "The check was cut short, so it may have missed violations.",
            };
            Some(sentence.to_owned())
        }
    }
}

fn hunt_in_words(hunt: &HuntReport) -> String {
    let mut sentences = vec![format!("The hunt of {}.", hunt.design), hunt.summary.clone()];
    if hunt.cut {
        let reason = hunt.cut_by.as_ref().map_or_default(|reason| format!(": {reason}"));
        sentences.push(format!("It was cut short{reason}."));
    }
    sentences.extend(hunt.untested.clone());
    sentences.join(" ")
}
