//! The JSON report of `check` and `hunt`. Its writers and its readers share these types, and `model/report.schema.json`
//! is generated from them.
//!
//! A report of an earlier release lacks some keys, so each has a default. The comments of the fields are the descriptions
//! in the schema.

use schemars::JsonSchema;
use schemars::generate::SchemaSettings;
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::{Map, Value, from_value};

use crate::check::outcome::CheckResult;
use crate::check::verdict::{self, Answer};
use crate::hunt::json::{HuntReport, HuntVerdict};
use crate::hunt::{self, HuntResult};
use crate::render::check::question::QuestionResult;
use crate::render::check::summary::Summary;

/// The JSON report of `fencepost-model check` and `fencepost-model hunt`.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub(crate) struct Report {
    /// The release that wrote it.
    #[serde(default)]
    version: String,
    /// The exit code of the run. Among `hunts`, it is that of one hunt.
    #[serde(default)]
    pub(crate) exit_code: u8,
    /// The error that has ended the run, or a note that the run has not finished.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) error: Option<String>,
    /// The last line of a check, after its first word.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) conclusion: Option<String>,
    /// A check's result for each question, in words, and in the order of `verdicts`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) questions: Vec<QuestionResult>,
    #[serde(flatten)]
    pub(crate) body: Body,
}

#[derive(Clone, Serialize, JsonSchema)]
#[serde(untagged)]
pub(crate) enum Body {
    Check(verdict::Report),
    Hunt(Box<HuntReport>),
    Hunts(Several),
    Unfinished(Unfinished),
}

/// The results of several hunts.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub(crate) struct Several {
    pub(crate) hunts: Vec<Report>,
    /// The `verdicts` of all of them.
    verdicts: Vec<HuntVerdict>,
    /// The `fixed` violations of all of them.
    #[serde(default)]
    fixed: Vec<HuntVerdict>,
}

/// A run without a result.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub(crate) struct Unfinished {
    /// The violations that it has found so far.
    pub(crate) verdicts: Vec<Found>,
}

#[derive(Clone, Serialize, Deserialize, JsonSchema)]
#[serde(untagged)]
pub(crate) enum Found {
    ByCheck(Unjudged),
    ByHunt(Box<HuntVerdict>),
}

/// A violation that a check has found, and has not judged yet.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Unjudged {
    pub(crate) configuration: String,
    /// The id of the violated property.
    pub(crate) property: String,
    /// That property's name.
    pub(crate) name: String,
    /// That property in a sentence.
    pub(crate) statement: String,
    pub(crate) found: Answer,
    /// The path to the violation as action indices, such as `0/0/3`.
    pub(crate) path: String,
    /// Those steps in words.
    pub(crate) steps: Vec<String>,
    /// False if only a random walk found it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) shortest: Option<bool>,
}

impl Found {
    /// The configuration's name and the property's id.
    pub(crate) fn subject(&self) -> [&str; 2] {
        match self {
            Self::ByCheck(one) => [&one.configuration, &one.property],
            Self::ByHunt(one) => [&one.configuration, &one.property],
        }
    }
}

impl Report {
    fn new(exit_code: u8, body: Body) -> Self {
        Self {
            version: env!("CARGO_PKG_VERSION").to_owned(),
            exit_code,
            error: None,
            conclusion: None,
            questions: Vec::new(),
            body,
        }
    }

    pub(crate) fn of_check(outcome: &CheckResult) -> Self {
        let summary = Summary::new(outcome, false);
        Self {
            conclusion: Some(summary.conclusion()),
            questions: summary.questions(),
            ..Self::new(outcome.conclusion().exit_code(), Body::Check(outcome.detailed_report()))
        }
    }

    pub(crate) fn of_hunts(outcomes: &[HuntResult]) -> Self {
        let of_one = |outcome: &HuntResult, report| Self::new(outcome.conclusion().exit_code(), Body::Hunt(report));
        let reports: Vec<_> = outcomes.iter().map(HuntReport::of).collect();
        let verdicts = reports.iter().flat_map(|report| report.verdicts.clone()).collect();
        let fixed = reports.iter().flat_map(|report| report.fixed.clone()).collect();
        let mut hunts: Vec<_> = outcomes.iter().zip(reports).map(|(one, report)| of_one(one, report.into())).collect();
        if hunts.len() == 1 {
            return hunts.remove(0);
        }
        Self::new(hunt::conclusion(outcomes).exit_code(), Body::Hunts(Several { hunts, verdicts, fixed }))
    }

    pub(crate) fn unfinished(error: &str, exit_code: u8, verdicts: Vec<Found>) -> Self {
        Self { error: Some(error.to_owned()), ..Self::new(exit_code, Body::Unfinished(Unfinished { verdicts })) }
    }
}

impl<'de> Deserialize<'de> for Body {
    // This is not derived, because serde would take the first kind that fits, and all keys have defaults.
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let keys = Map::deserialize(deserializer)?;
        let has = |key| keys.contains_key(key);
        let read: fn(Value) -> serde_json::Result<Self> = if !has("verdicts") {
            return Err(D::Error::custom("it has no `verdicts`, so it is no report of `check` or `hunt`"));
        } else if has("hunts") {
            |keys| from_value(keys).map(Self::Hunts)
        } else if has("coverage") {
            |keys| from_value(keys).map(Self::Hunt)
        } else if has("stale") {
            |keys| from_value(keys).map(Self::Check)
        } else {
            |keys| from_value(keys).map(Self::Unfinished)
        };
        read(Value::Object(keys)).map_err(D::Error::custom)
    }
}

/// The JSON Schema of the reports that this release writes.
#[must_use]
pub fn schema() -> Value {
    SchemaSettings::draft2020_12().for_serialize().into_generator().into_root_schema_for::<Report>().to_value()
}

/// Reads a report, and writes it again. A test checks that this loses no key.
pub fn rewritten(text: &str) -> serde_json::Result<Value> {
    serde_json::to_value(serde_json::from_str::<Report>(text)?)
}
