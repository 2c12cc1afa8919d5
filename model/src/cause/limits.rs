//! The known violations without a finding, from `model/causes`.

use super::{Repair, terms};
use crate::registry::custom::Custom;
use crate::registry::names::Name;

pub(crate) struct Limit {
    pub(crate) cause: &'static str,
    /// The names of the violated properties, separated by commas.
    properties: &'static str,
}

/// Returns the stated cause of a violation that `repair` removes, or that nothing removes if it is `None`.
pub(super) fn known_limit(custom: &Custom, property: usize, repair: Option<&Repair>) -> Option<&'static str> {
    let property = custom.subject.property_name(custom.subject.properties()[property].id);
    let limit = possible_limits(custom, repair).find(|limit| limit.properties.split(',').any(|name| name == property));
    limit.map(|limit| limit.cause)
}

/// The limits that these bounds allow and that `repair` removes, or that nothing removes if it is `None`.
pub(crate) fn possible_limits(custom: &Custom, repair: Option<&Repair>) -> impl Iterator<Item = Limit> {
    let text = match custom.protocol {
        "fencing" => include_str!("../../causes/fencing.txt"),
        "compaction" => include_str!("../../causes/compaction.txt"),
        "replication" => include_str!("../../causes/replication.txt"),
        "consumer" => include_str!("../../causes/consumer.txt"),
        "classic" => include_str!("../../causes/classic.txt"),
        _ => "",
    };
    let rule = match repair {
        Some(Repair::Rule { key, value }) => Some(format!("{key}={value}")),
        Some(Repair::Mutant(_)) => None,
        None => Some(String::new()),
    };
    let base = Name::of(custom.subject.name().split(':').next().unwrap_or_default());
    let value_of = move |key: &str| if key == "bounds" { Some(base.bounds.into()) } else { custom.bound(key) };
    let mut cause = "";
    text.lines().filter_map(move |line| {
        if let Some(comment) = line.strip_prefix("# ") {
            cause = comment;
            return None;
        }
        let (violation, fix) = line.split_once(" -> ").unwrap_or((line, ""));
        let (properties, needs) = violation.split_once(' ')?;
        (Some(fix) == rule.as_deref() && terms::meet(needs, &value_of)).then_some(Limit { cause, properties })
    })
}
