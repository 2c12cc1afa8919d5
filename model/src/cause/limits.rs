//! The known violations without a finding, from `model/causes`.

use super::{Repair, terms};
use crate::registry::custom::Custom;
use crate::registry::names::Name;

/// Returns the stated cause of a violation that `repair` removes, or that nothing removes if it is `None`.
pub(super) fn known_limit(custom: &Custom, property: usize, repair: Option<&Repair>) -> Option<&'static str> {
    let text = match custom.protocol {
        "fencing" => include_str!("../../causes/fencing.txt"),
        "compaction" => include_str!("../../causes/compaction.txt"),
        "replication" => include_str!("../../causes/replication.txt"),
        "consumer" => include_str!("../../causes/consumer.txt"),
        "classic" => include_str!("../../causes/classic.txt"),
        _ => "",
    };
    let rule = match repair {
        Some(Repair::Rule { key, value }) => format!("{key}={value}"),
        Some(Repair::Mutant(_)) => return None,
        None => String::new(),
    };
    let subject = &custom.subject;
    let property = subject.property_name(subject.properties()[property].id);
    let base = Name::of(subject.name().split(':').next().unwrap_or_default());
    let value_of = |key: &str| if key == "bounds" { Some(base.bounds.into()) } else { custom.bound(key) };
    let mut cause = "";
    for line in text.lines() {
        let (violation, fix) = line.split_once(" -> ").unwrap_or((line, ""));
        if let Some(comment) = line.strip_prefix("# ") {
            cause = comment;
        } else if let Some((properties, needs)) = violation.split_once(' ')
            && fix == rule
            && properties.split(',').any(|name| name == property)
            && terms::meet(needs, &value_of)
        {
            return Some(cause);
        }
    }
    None
}
