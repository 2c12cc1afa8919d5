//! Completes the stored counterexamples in `model/data/hunt/paths`.

use fencepost_engine::limits::Limits;
use fencepost_engine::path::Indices;
use fencepost_engine::simulate::Random;
use fencepost_fixtures::yaml;
use fencepost_registry::Registry;
use fencepost_registry::config::Question;

use crate::cause::fitting_limits;
use crate::cause::{Case, Diagnoser};
use crate::embedded::Record;

const STATES: u64 = 1_000_000;
const SAMPLES: u64 = 5000;
const SAMPLE_STEPS: usize = 1000;

/// Searches for the missing and the stale paths of one file. Returns its new text, and the entries that have no path.
pub(super) fn completed(text: &str, registry: &Registry) -> Result<(String, Vec<String>), String> {
    let mut records: Vec<Record> = yaml::from_str(text).map_err(|error| error.message)?;
    let (diagnoser, mut missing) = (Diagnoser::quick(registry), Vec::new());
    for Record { about, configuration, property, path } in &mut records {
        let question = Question::parse(configuration).map_err(|error| error.to_string())?;
        let instance = registry.configure(&question).map_err(|error| error.to_string())?.instance;
        let index = instance.find_property(property).map_err(|error| error.to_string())?;
        let violated = path.parse().ok().and_then(|path| instance.violated(&path).ok()).unwrap_or_default();
        if violated.iter().all(|one| one.id != instance.properties()[index].id) {
            match search(&diagnoser, about, &question, index) {
                Some(case) => (*property, *path) = (case.property_id().to_owned(), case.path.to_string()),
                None => missing.push(format!("no path for {about} was found in {configuration}")),
            }
        }
    }
    Ok((yaml::to_string(&records).expect("plain data"), missing))
}

/// A shorter violation can hide a known limit from a search, but not from random walks. Those may show it by
/// another property.
fn search(diagnoser: &Diagnoser<'_>, about: &str, question: &Question, property: usize) -> Option<Case> {
    let instance = diagnoser.registry.configure(question).ok()?.instance;
    let is_limit = about.starts_with("limit-");
    let sample =
        |seed| instance.sample(&Indices(vec![0]), &mut Random::new(0, seed), SAMPLE_STEPS, 0, &diagnoser.limits);
    let violations =
        (0..SAMPLES).flat_map(|seed| sample(seed).violations).filter(|(own, _)| is_limit || *own == property);
    let walked = violations.filter_map(|(own, path)| {
        diagnoser.case(question.clone(), own, &instance.shortened(&instance.script(&path), own))
    });
    let shortest =
        diagnoser.searched(question.clone(), property, &Limits { states: Some(STATES), ..Limits::default() });
    let fits = |case: &Case| !is_limit || fitting_limits(case).any(|limit| limit.cause_name() == about);
    shortest.into_iter().chain(walked).find(fits)
}
