//! A position in a trace.

use std::fmt;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A position in a trace: a setup operation, the start state, a step, or one of a step's refusals.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Place {
    /// The step's number, from 1. Step 0 is the setup and the start state.
    pub step: usize,
    /// The number of the setup operation (in step 0) or of the refusal (in other steps), from 1.
    pub within: Option<usize>,
}

impl Place {
    /// The state after the setup.
    pub const START: Self = Self { step: 0, within: None };

    /// The position of the step with this number.
    #[must_use]
    pub fn step(step: usize) -> Self {
        Self { step, within: None }
    }

    /// The position of refusal `within` of `step`, or of setup operation `within` if `step` is 0. Both count from 1.
    #[must_use]
    pub fn within(step: usize, within: usize) -> Self {
        Self { step, within: Some(within) }
    }
}

impl fmt::Display for Place {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.step, self.within) {
            (0, None) => formatter.write_str("start"),
            (0, Some(operation)) => write!(formatter, "operation {operation} of the setup"),
            (step, None) => write!(formatter, "step {step}"),
            (step, Some(refusal)) => write!(formatter, "step {step}, refusal {refusal}"),
        }
    }
}

impl Serialize for Place {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self.within {
            None => [self.step].serialize(serializer),
            Some(within) => [self.step, within].serialize(serializer),
        }
    }
}

impl<'de> Deserialize<'de> for Place {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        match Vec::<usize>::deserialize(deserializer)?.as_slice() {
            [step] => Ok(Self::step(*step)),
            [step, within] => Ok(Self::within(*step, *within)),
            _ => Err(serde::de::Error::custom("`at` must be [step] or [step, refusal]")),
        }
    }
}

impl JsonSchema for Place {
    fn schema_name() -> std::borrow::Cow<'static, str> {
        "Place".into()
    }

    fn json_schema(_: &mut schemars::SchemaGenerator) -> schemars::Schema {
        schemars::json_schema!({
            "description": "A position in a trace: [n] is step n, [0] the state after the setup, [0, k] setup operation k, and [n, r] refusal r of step n.",
            "type": "array",
            "items": { "type": "integer", "minimum": 0 },
            "minItems": 1,
            "maxItems": 2
        })
    }
}
