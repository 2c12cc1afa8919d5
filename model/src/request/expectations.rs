//! The expectations that `--print-config` writes. Each expected failure names its causes.

use fencepost_engine::limits::Limits;
use fencepost_registry::Registry;
use fencepost_registry::config::Question;
use indexmap::IndexSet;

use crate::cause::{Case, Diagnosis, Length};
use crate::compare::Causes;
use crate::matrix::Matrix;
use crate::question::{Accepted, Expected, ExpectedVerdict, Request};
use crate::story::Story;
use crate::terminal::warn;

/// The limit of each search without `--state-limit`. Printing or hunting a file should not take as long as a large check.
pub(super) const MOST_STATES: u64 = 1_000_000;

/// A file keeps its expectations. A built-in configuration expects those violations of its row that have known causes.
/// Also returns each of those properties with all causes that were found for it, even if the file cannot have them.
pub(crate) fn with_causes(check: &Request, registry: &Registry, limits: &Limits) -> (Expected, Vec<Accepted>) {
    let (instance, mut expected) = (check.config.instance.as_ref(), check.expected.clone());
    let pair = |index: usize, cause: String| Accepted {
        harm: instance.property_name(instance.properties()[index].id).to_owned(),
        cause,
    };
    let mut all = expected.accepted.clone();
    for (index, causes) in &expected.causes {
        all.extend(causes.iter().map(|cause| pair(*index, cause.clone())));
    }
    let question = instance.question().clone();
    let diagnoser = Story::diagnoser(check.story.as_ref(), registry);
    let limits = Limits { states: limits.states.or(Some(MOST_STATES)), ..limits.clone() };
    let matrix = Matrix::embedded(check.config.model());
    let row = matrix.row(&check.config.row().to_string()).filter(|_| check.file.is_none());
    for (index, property) in instance.properties().iter().enumerate() {
        let is_asked = expected.verdicts.get(&index).is_some_and(|verdict| verdict.is_failure());
        let is_recorded = row.is_some_and(|row| row.fails.contains_key(property.id));
        if !(is_asked || is_recorded) || expected.causes.contains_key(&index) {
            continue;
        }
        let has_name = |one: &Diagnosis, _: &Case| !one.cause.is_new() || is_asked && one.cause.repair().is_some();
        let search = |question: &Question| check.violation(&diagnoser, question, index, &limits);
        let Causes { found, cut, .. } = match search(&question) {
            Ok(Some(first)) => Causes::behind(first, &diagnoser, &search, &has_name),
            other => Causes::none(other.err()),
        };
        let is_named = !found.is_empty() && found.iter().all(|(one, violation)| has_name(one, violation));
        let names: Option<IndexSet<_>> = found.iter().map(|(one, _)| one.name_in_file()).collect();
        if is_named {
            all.extend(found.iter().map(|(one, _)| pair(index, one.name_in_file().unwrap_or_else(|| one.name()))));
            expected.verdicts.entry(index).or_insert(ExpectedVerdict::Fails);
        }
        let title = instance.property_title(property.id);
        match (cut, names.filter(|_| is_named)) {
            (Some(cut), _) if !expected.verdicts.contains_key(&index) => warn(&format!(
                "the search for {title} was cut short ({cut}), so the file does not expect it to fail, and its full check will fail"
            )),
            // An incomplete list could fail a file that passes now.
            (Some(cut), _) => {
                warn(&format!("the search for the causes of {title} was cut short ({cut}), so the file names none"));
            }
            (None, Some(names)) => drop(expected.causes.insert(index, names.into_iter().collect())),
            (None, None) if is_named || is_asked && !found.is_empty() => {
                let later = found.iter().find(|(one, _)| one.came_later).and_then(|(one, _)| one.words(Length::Short));
                let cause = later.as_deref().unwrap_or("a cause without a name");
                warn(&format!("{title} fails for {cause}, so the file accepts any cause"));
            }
            (None, None) => {}
        }
    }
    (expected, all)
}
