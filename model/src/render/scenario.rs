//! A path that a user has chosen, and how it can continue. Unlike a counterexample, it can
//! violate nothing, or go on after a violation.

use std::fmt::Write;

use fencepost_engine::path::Indices;
use fencepost_engine::program;
use fencepost_registry::config::Question;
use fencepost_registry::{ModelInstance, RenderError};

use super::steps::paragraph;
use crate::cause::harm_rank;

/// The command that shows a path of this configuration, up to the path's indices.
pub(crate) fn command(instance: &dyn ModelInstance) -> String {
    format!("{} show {} --path ", program(), quoted(instance.name()))
}

/// An argument as a shell needs it.
pub(crate) fn quoted(word: &str) -> String {
    let is_plain = word.chars().all(|c| c.is_ascii_alphanumeric() || "/.,:=+-_".contains(c));
    if is_plain { word.to_owned() } else { format!("'{}'", word.replace('\'', r"'\''")) }
}

/// The id of `preferred` if a state of the path violates it, or else that of the most harmful property that one violates.
pub(crate) fn main_violation(
    instance: &dyn ModelInstance,
    path: &Indices,
    preferred: Option<&str>,
) -> Option<&'static str> {
    let (timeline, protocol) = (instance.timeline(path)?, instance.question().parts().protocol);
    let violated = instance.properties().into_iter().map(|one| one.id).filter(|id| timeline.verdict(id).is_some());
    violated.min_by_key(|id| (Some(*id) != preferred, harm_rank(protocol, id)))
}

/// The actions that can follow `path`, each with its index.
pub(crate) fn next_actions(instance: &dyn ModelInstance, path: &Indices) -> Result<Vec<(usize, String)>, RenderError> {
    let all = instance.next_actions(path)?;
    // Two messages can differ only in what their text leaves out, such as the connection that they belong to.
    let distinct = |(index, action): (usize, &String)| {
        let count = |some: &[String]| some.iter().filter(|other| *other == action).count();
        let which = (count(&all) > 1).then(|| format!(" ({} of {})", count(&all[..=index]), count(&all)));
        (index, format!("{action}{}", which.unwrap_or_default()))
    };
    Ok(all.iter().enumerate().map(distinct).collect())
}

/// Puts each action on a new line.
pub(crate) fn listed(actions: &[(usize, String)]) -> String {
    let mut text = String::new();
    for (index, action) in actions {
        let _ = write!(text, "\n{index:>4}  {}", action.replace('\n', " "));
    }
    text
}

/// What goes wrong for clients after a path that violates no property.
pub(crate) fn outlook(instance: &dyn ModelInstance, path: &Indices) -> String {
    let ending = instance.ending(&instance.settled(&instance.script(path)));
    let mut sentences = Vec::from_iter(ending.has_lost_record.then(|| "An acknowledged record is lost.".to_owned()));
    for outage in ending.outages {
        sentences.push(outage.obstacle);
        if outage.service.is_essential() {
            break;
        }
    }
    if let Some(stall) = instance.stall(path) {
        sentences.push(format!("Even a fair schedule without further faults misses the goal that {}.", stall.goal));
    }
    if sentences.is_empty() {
        return String::new();
    }
    paragraph(&format!("But a harm remains after the routine steps. {}", sentences.join(" ")))
}

/// How the path can continue.
pub(crate) fn ending(instance: &dyn ModelInstance, path: &Indices) -> Result<String, RenderError> {
    let next = match &next_actions(instance, path)?[..] {
        [] => "the bounds allow no further step.".to_owned(),
        actions => format!("the next --step can be:{}", listed(actions)),
    };
    Ok(format!("\nAfter --path {path}, {next}\n"))
}

/// The user's changes as the flags of `show`, each after a space.
pub(crate) fn flags(changes: Option<&Question>) -> String {
    let bounds = changes.iter().flat_map(|all| &all.bounds);
    let bounds = bounds.map(|(key, value)| format!(" --set {}", quoted(&format!("{key}={value}"))));
    bounds.chain(changes.filter(|all| all.unconditional).map(|_| " --unconditional".to_owned())).collect()
}
