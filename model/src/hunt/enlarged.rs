//! Carries a violation into larger bounds, in which its own steps no longer lead there.
//!
//! A further partition changes the assignor's choices, a further broker must fetch too, and a larger budget must be spent
//! before the system is at rest. So the path is followed only loosely.

use fencepost_engine::keys::{About, text};
use fencepost_registry::config::{ComparedConfig, Question};

use crate::cause::{Case, Diagnoser};

/// The amounts by which a budget may rise. The first valid one is taken.
const MORE_ROOM: [u8; 3] = [6, 2, 1];
/// The key with which a model checks convergence although a budget is left. Spending that could end the violation.
const SETTLES: &str = "settles";

/// The same violation under `question`, if that lowers none of its bounds and a variation of its steps leads there.
///
/// It may raise the budgets that are not pinned: a longer retention needs more time, and a further replica more outages.
pub fn enlarged(diagnoser: &Diagnoser<'_>, small: &Case, question: &Question) -> Option<Case> {
    let large = diagnoser.registry.compared(question).ok()?;
    let is_lower =
        |(old, new): (&About, &About)| numbers(old).into_iter().zip(numbers(new)).any(|(old, new)| new < old);
    if small.config.bounds.iter().zip(&large.bounds).any(is_lower) {
        return None;
    }
    varied(diagnoser, small, question)
        .or_else(|| varied(diagnoser, small, &with_more_room(diagnoser, small, question, &large)))
}

/// The numbers in a key's value. A key of another kind has none.
fn numbers(key: &About) -> Vec<u8> {
    text(&key.value).split(',').map_while(|part| part.parse().ok()).collect()
}

/// Raises each key that the path uses, if it is no setting of Kafka, and the path's own violation does not depend on it.
fn with_more_room(diagnoser: &Diagnoser<'_>, small: &Case, question: &Question, large: &ComparedConfig) -> Question {
    let mut roomy = question.clone();
    for (key, now) in small.config.bounds.iter().zip(&large.bounds) {
        let is_free = key.value == now.value && key.kafka_name.is_none() && !diagnoser.pinned.contains(&key.name);
        if !is_free || numbers(key).iter().all(|number| *number == 0) {
            continue;
        }
        let raised = |question: &Question, more: u8| {
            let parts: Vec<_> = numbers(key).iter().map(|number| number.saturating_add(more).to_string()).collect();
            let bounds = [&question.bounds[..], &[(key.name.clone(), parts.join(","))]].concat();
            Question { bounds, ..question.clone() }
        };
        let is_harmless = |more: &u8| {
            diagnoser.registry.compared(&raised(&roomy, *more)).is_ok()
                && diagnoser.moved(small, raised(&small.question, *more)).is_some()
        };
        if let Some(more) = MORE_ROOM.into_iter().find(is_harmless) {
            roomy = raised(&roomy, more);
        }
    }
    roomy
}

fn varied(diagnoser: &Diagnoser<'_>, small: &Case, question: &Question) -> Option<Case> {
    let mut settled = question.clone();
    if small.config.bound(SETTLES).is_some() && diagnoser.pinned.iter().all(|key| key != SETTLES) {
        settled.bounds.push((SETTLES.to_owned(), true.to_string()));
    }
    let config = diagnoser.registry.compared(&settled).ok()?;
    let (model, property) = (&config.instance, config.instance.find_property(small.property_id()).ok()?);
    let path = model.varied(&small.config.instance.script(&small.path), property, &diagnoser.limits)?;
    let script = model.shortened(&model.script(&path), property);
    diagnoser.case(question.clone(), property, &script).or_else(|| diagnoser.case(settled, property, &script))
}
