//! Decides whether a change has fixed a violation of its baseline.
//!
//! A change often only makes a bug need one more event. So the cause must be absent from the baseline's least bounds, and
//! also with each of their budgets raised by one.

#![expect(clippy::similar_names, reason = "a case has a cause")]

use fencepost_engine::keys::text;
use fencepost_engine::limits::Limits;
use fencepost_registry::config::{Question, ResolvedConfig};
use serde_json::Value;

use super::Hunt;
use super::baseline::{Doubt, Presence};
use crate::cause::{Case, Cause};

/// The value after one budget in it has risen by one, for each budget that exceeds its `least` value.
fn raised(value: &Value, least: &Value) -> Vec<Value> {
    match (value, least) {
        (Value::Array(items), Value::Array(least)) => {
            let with_item = |(index, (item, least)): (usize, (&Value, &Value))| {
                let mut items = items.clone();
                items[index] = raised(item, least).pop()?;
                Some(Value::Array(items))
            };
            items.iter().zip(least).enumerate().filter_map(with_item).collect()
        }
        _ => match (value.as_u64(), least.as_u64()) {
            (Some(number), Some(least)) if number > least => vec![(number + 1).into()],
            _ => Vec::new(),
        },
    }
}

impl Hunt<'_> {
    /// Searches for the cause with each budget of `question` in turn raised by one. Its own bounds lack the cause.
    pub(super) fn presence_beyond(
        &self,
        cause: &Cause,
        case: &Case,
        (question, config): &(Question, ResolvedConfig),
        limits: &Limits,
    ) -> Presence {
        let mut searched = Vec::new();
        let mut doubt = None;
        for (key, value) in self.raised_budgets(config) {
            let mut larger = question.clone();
            larger.bounds.push((key.clone(), value.clone()));
            // The model has no more of it.
            if self.diagnoser.registry.configure(&larger).is_err() {
                continue;
            }
            match self.sought(cause, case, larger, limits) {
                Ok(Some(found)) => return Presence::Same(found),
                Ok(None) => searched.push(format!("{key}={value}")),
                Err(why) => doubt = doubt.or(Some(Doubt::Beyond(format!("{key}={value}"), Box::new(why)))),
            }
        }
        doubt.map_or(Presence::Absent { raised: searched }, Presence::Undecided)
    }

    /// Each budget that the bounds use and that the user has not pinned, with its next value.
    fn raised_budgets(&self, config: &ResolvedConfig) -> Vec<(String, String)> {
        let mut all = Vec::new();
        for (key, least) in config.bounds.iter().zip(&self.general.bounds) {
            if self.plan.is_budget(&key.name) && !self.diagnoser.pinned.contains(&key.name) {
                all.extend(raised(&key.value, &least.value).iter().map(|value| (key.name.clone(), text(value))));
            }
        }
        all
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::raised;

    #[test]
    fn each_budget_that_is_in_use_rises_by_itself() {
        assert_eq!(raised(&json!(2), &json!(0)), [json!(3)]);
        assert_eq!(raised(&json!([2, 0, 1]), &json!([0, 0, 0])), [json!([3, 0, 1]), json!([2, 0, 2])]);
        assert!(raised(&json!(0), &json!(0)).is_empty() && raised(&json!(["A", "B"]), &json!(["A"])).is_empty());
    }
}
