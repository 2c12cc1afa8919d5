//! The known violations of the fixed variants, from `model/causes`.

use serde_json::Value;

use super::terms;

/// Returns the stated cause of a violation of the property with this name, if one fits the bounds.
pub(super) fn known_limit(
    protocol: &str,
    property: &str,
    bounds: &dyn Fn(&str) -> Option<Value>,
) -> Option<&'static str> {
    let text = match protocol {
        "fencing" => include_str!("../../causes/fencing.txt"),
        "compaction" => include_str!("../../causes/compaction.txt"),
        "replication" => include_str!("../../causes/replication.txt"),
        "consumer" => include_str!("../../causes/consumer.txt"),
        "classic" => include_str!("../../causes/classic.txt"),
        _ => "",
    };
    let mut cause = "";
    for line in text.lines() {
        if let Some(comment) = line.strip_prefix("# ") {
            cause = comment;
        } else if let Some((properties, needs)) = line.split_once(' ')
            && properties.split(',').any(|name| name == property)
            && terms::meet(needs, bounds)
        {
            return Some(cause);
        }
    }
    None
}
