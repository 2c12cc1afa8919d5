//! The flags with which a user gives `show` a path: action indices from the explorer, and steps in words.

use clap::Args;
use fencepost_engine::keys::{About, text};
use fencepost_engine::path::Indices;
use fencepost_engine::timeline::Phrase;
use fencepost_registry::config::Question;
use fencepost_registry::{ModelInstance, Registry, RenderError};
use serde_json::Value;

use crate::error::CliError;
use crate::render::scenario::{listed, next_actions};
use crate::route::run_code::CodedRun;

/// The most values that are tried for one bound.
const MOST_OPTIONS: usize = 8;

#[derive(Debug, Default, Args)]
pub(crate) struct OwnSteps {
    /// Take these actions, as the explorer's URL lists them; 0 is the initial state
    #[arg(long, value_name = "INDICES")]
    path: Option<Indices>,
    /// With PROTOCOL/VARIANT: take the bounds and the actions from this code, which a hunt has printed
    #[arg(long, value_name = "CODE", conflicts_with = "path")]
    run: Option<String>,
    /// Take the action with these words or this number, as in "elects B"; repeat it for each step after --path or a file
    #[arg(long = "step", value_name = "WORDS")]
    steps: Vec<String>,
}

impl OwnSteps {
    pub(crate) fn is_empty(&self) -> bool {
        self.path.is_none() && self.steps.is_empty()
    }

    /// Replaces `--run` by what it stands for: the configuration's name, the property and the path.
    pub(crate) fn expand_run(
        &mut self,
        name: &mut String,
        violates: &mut Option<String>,
        registry: &Registry,
    ) -> Result<(), CliError> {
        let Some(code) = self.run.take() else { return Ok(()) };
        let wrong_name =
            |error| CliError::Invalid(format!("--run needs the design that the hunt has printed: {error}"));
        let base = registry.least_bounds(name).map_err(wrong_name)?;
        registry.resolve(&base)?;
        let run = CodedRun::read(&code, &base, registry).ok_or_else(|| {
            CliError::Invalid(format!(
                "--run {code} is no run of {name}. It is incomplete, or comes from another model or version; repeat the hunt"
            ))
        })?;
        *name = Question { base, bounds: run.bounds, ..Question::default() }.to_string();
        *violates = violates.take().or(run.property);
        self.path = Some(run.path);
        Ok(())
    }

    pub(crate) fn has_path(&self) -> bool {
        self.path.is_some()
    }

    /// Takes the steps after `--path`, or else after `start`.
    pub(crate) fn after(
        &self,
        start: &Indices,
        instance: &dyn ModelInstance,
        registry: &Registry,
    ) -> Result<Indices, CliError> {
        let mut path = self.path.as_ref().unwrap_or(start).clone();
        instance.violated(&path).map_err(RenderError::Path)?;
        for words in &self.steps {
            path.0.push(choose(instance, &path, words, registry)?);
        }
        Ok(path)
    }
}

/// Returns the index of the one action after `path` that `words` describe.
fn choose(instance: &dyn ModelInstance, path: &Indices, words: &str, registry: &Registry) -> Result<usize, CliError> {
    let (actions, step) = (next_actions(instance, path)?, path.steps() + 1);
    let extended = |index: usize| Indices([&path.0[..], &[index]].concat());
    // The explorer and `show` word a delivery differently, and a user can copy from either.
    let wordings = |(index, action): &(usize, String)| {
        let mut all = vec![action.clone()];
        if let Some(timeline) = instance.timeline(&extended(*index)) {
            all.extend([timeline.frames[step].action.clone(), timeline.headline(step)]);
        }
        all
    };
    let (wanted, mut matching) = (Phrase::new(words), actions.clone());
    let number = wanted.as_str().parse::<usize>().ok();
    if let Some(number) = number {
        matching.retain(|(index, _)| *index == number);
    } else {
        matching.retain(|action| wanted.is_among(&wordings(action)));
        // One action's whole text can be a part of another's.
        let is_whole = |action: &(usize, String)| wordings(action).iter().any(|text| Phrase::new(text) == wanted);
        if matching.len() > 1 && matching.iter().any(is_whole) {
            matching.retain(is_whole);
        }
        // The words may be those of a step's effect.
        if matching.is_empty() {
            let has_effect = |(index, _): &&(usize, String)| {
                instance.words_on(&extended(*index)).is_ok_and(|steps| wanted.is_among(&steps[step - 1]))
            };
            matching = actions.iter().filter(has_effect).cloned().collect();
        }
    }
    let problem = match &matching[..] {
        [(index, _)] => return Ok(*index),
        [] if actions.is_empty() => "matches no action, because the bounds allow no further step".to_owned(),
        [] => format!("matches no action. These are possible:{}", listed(&actions)),
        _ => format!("matches {} actions. Add words, or give the number:{}", matching.len(), listed(&matching)),
    };
    let advice = || {
        let bounds = allowing_bounds(instance, path, &wanted, registry)
            .map(|flags| format!("\nIt needs other bounds: add{flags}"));
        bounds.or_else(|| Some(format!("\nNote that {}.", instance.limit_after(path)?)))
    };
    let advice = if matching.is_empty() && number.is_none() { advice() } else { None };
    Err(CliError::Invalid(format!("step {step}, \"{words}\", {problem}{}", advice.unwrap_or_default())))
}

/// The flags for one or two bounds with which the same steps run, and an action with these words can follow.
fn allowing_bounds(
    instance: &dyn ModelInstance,
    path: &Indices,
    wanted: &Phrase,
    registry: &Registry,
) -> Option<String> {
    let (question, script) = (instance.question().clone(), instance.script(path));
    let keys = registry.configure(&question).ok()?.bounds;
    let raised: Vec<_> =
        keys.iter().flat_map(|key| wider(key).into_iter().map(|value| (key.name.clone(), value))).collect();
    let singles = raised.iter().map(|one| vec![one.clone()]);
    let pairs = (0..raised.len()).flat_map(|second| (0..second).map(move |first| [first, second]));
    let pairs =
        pairs.map(|both| both.map(|index| raised[index].clone()).to_vec()).filter(|both| both[0].0 != both[1].0);
    singles.chain(pairs).find_map(|changes| {
        let bounds = [&question.bounds[..], &changes].concat();
        let other = registry.configure(&Question { bounds, ..question.clone() }).ok()?.instance;
        let repeated = Some(other.replayed(&script)).filter(|own| own.steps() == path.steps())?;
        let actions = other.next_actions(&repeated).ok()?;
        actions.iter().find(|action| wanted.is_in(&format!("the {action}")))?;
        Some(changes.iter().flat_map(|(key, value)| [" --set ", key, "=", value]).collect())
    })
}

/// The values of a key that allow a little more.
fn wider(key: &About) -> Vec<String> {
    let schema = key.schema();
    let raise = |value: &Value| Value::from(value.as_u64().unwrap_or(0) + 1);
    let values: Vec<Value> = match &key.value {
        // Another initial state would give the earlier steps another meaning.
        _ if key.name.starts_with("start.") => Vec::new(),
        Value::Array(counts) if counts.first().is_some_and(Value::is_u64) => (0..counts.len())
            .map(|at| [&counts[..at], &[raise(&counts[at])], &counts[at + 1..]].concat().into())
            .collect(),
        Value::Array(members) => {
            // Of a long list of positions, the named ones come last.
            let all = schema["items"]["enum"].as_array().into_iter().flatten().rev().take(MOST_OPTIONS);
            all.map(|new| members.iter().chain([new]).cloned().collect()).collect()
        }
        number => match schema["enum"].as_array() {
            Some(options) => options.iter().take(MOST_OPTIONS).cloned().collect(),
            None => vec![raise(number)],
        },
    };
    values.iter().filter(|value| **value != key.value).map(text).collect()
}
