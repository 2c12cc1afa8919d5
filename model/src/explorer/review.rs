//! The page of one entry of a review: the same steps in the two designs. It needs only their timelines and the entry's texts.

use fencepost_engine::path::Indices;
use fencepost_engine::timeline::Timeline;
use fencepost_registry::ModelInstance;
use minijinja::value::Serde;
use minijinja::{Value, context};
use serde::Deserialize;

use super::address;
use super::catalogue::Sides;
use super::results::Standing;
use crate::render::scenario;
use crate::render::steps::first_violations;

pub(crate) struct ReviewPage {
    /// The name in URLs and file names.
    pub(crate) slug: String,
    pub(super) title: String,
    /// What happens, and what the other design does.
    pub(super) text: String,
    pub(super) standing: Standing,
    /// The id of the violated property. `None` for a harm that no state shows.
    pub(super) property: Option<String>,
    /// True if the harm is the baseline's.
    pub(super) is_of_baseline: bool,
    /// The run with the harm.
    pub(super) own: DesignRun,
    /// `None` if the other design cannot have these bounds.
    pub(super) other: Option<DesignRun>,
    /// The steps of a story, each with the number of the model's steps before it.
    pub(super) headings: Vec<(usize, String)>,
}

pub(super) struct DesignRun {
    pub(super) timeline: Timeline,
    /// Its address in Stateright's explorer, if this program has the design.
    pub(super) explorer: Option<String>,
    /// The command that prints it, on the same condition.
    pub(super) command: Option<String>,
}

impl DesignRun {
    pub(super) fn of(instance: &dyn ModelInstance, path: &Indices, timeline: Timeline) -> Self {
        Self {
            timeline,
            explorer: Some(format!("{}#/steps/{path}", address::of_configuration(instance.name()))),
            command: Some(format!("{}{path}", scenario::command(instance))),
        }
    }

    /// A run that a report has as data. `None` if that is `null`.
    pub(super) fn stored(data: &serde_json::Value) -> Result<Option<Self>, String> {
        // A timeline borrows its names for the life of the process.
        let data: &'static serde_json::Value = Box::leak(Box::new(data.clone()));
        let timeline = Option::<Timeline>::deserialize(data).map_err(|error| format!("an entry's `runs`: {error}"))?;
        if timeline.as_ref().is_some_and(|timeline| !is_consistent(timeline, data)) {
            return Err("an entry's `runs` refer to a step, a lane or a message that they lack".to_owned());
        }
        Ok(timeline.map(|timeline| Self { timeline, explorer: None, command: None }))
    }
}

impl ReviewPage {
    fn sides(&self) -> Sides {
        let [with, without] = ["with the change", "without the change"];
        if self.is_of_baseline { Sides { own: without, other: with } } else { Sides { own: with, other: without } }
    }

    /// The other run, if its steps have the same numbers.
    fn aligned(&self) -> Option<&Timeline> {
        self.other.as_ref().map(|run| &run.timeline).filter(|other| other.steps() == self.own.timeline.steps())
    }

    /// The step from which the two runs differ, and how they differ there.
    fn parting(&self) -> Option<(usize, String)> {
        let (own, other) = (&self.own.timeline, self.aligned()?);
        let lead = self.sides().other.replacen('w', "W", 1);
        let Some(property) = &self.property else {
            return (1..=own.steps()).find_map(|step| Some((step, own.contrast(other, &lead, step)?)));
        };
        let step = own.fork(other, property)?;
        Some((step, own.contrast(other, &lead, step)?))
    }

    /// The values of `web/review.html`.
    pub(super) fn context(&self) -> Value {
        let (own, focus) = (&self.own.timeline, self.property.as_deref().unwrap_or_default());
        let verdict = own.verdict(focus);
        let parting = self.parting();
        let opening = parting.as_ref().map(|(step, _)| *step).or(verdict.map(|one| one.since)).unwrap_or(own.steps());
        let mistake = match parting {
            Some((step, why)) => context! { step, heading => format!("The change acts at step {step}."), why },
            None if verdict.is_some() => {
                context! { step => opening, heading => format!("The property fails at step {opening}."), why => "" }
            }
            None => context! { step => opening, heading => format!("The run ends with step {opening}."), why => "" },
        };
        let mut runs = vec![context! {
            is_fixed => false,
            explorer => &self.own.explorer,
            command => &self.own.command,
            harms => Vec::from_iter(verdict.map(|one| context! { step => one.since, name => one.name })),
            sheet => Serde(own.sheet(focus, self.aligned(), &|step| step == opening)),
        }];
        if let Some(DesignRun { timeline, explorer, command }) = &self.other {
            let violations = first_violations(timeline).into_keys().filter_map(|id| timeline.verdict(id));
            let harms: Vec<_> =
                violations.map(|one| context! { step => one.since, name => one.name, why => "" }).collect();
            let sheet = Serde(timeline.sheet(focus, self.aligned().map(|_| own), &|_| true));
            runs.push(context! { is_fixed => true, explorer, command, harms, sheet });
        }
        let sides = self.sides();
        let fixed = self.other.as_ref().map(|other| {
            context! { design => sides.other, violates => other.timeline.verdict(focus).is_some(), unchecked => () }
        });
        let harm = verdict.map(|one| {
            context! { step => one.since, statement => one.statement, text => own.explain(one.since, one) }
        });
        context! {
            title => &self.title,
            text => &self.text,
            standing => Serde(&self.standing),
            headings => Serde(&self.headings),
            sides => Serde(sides),
            property => verdict.map(|one| one.name),
            mistake, runs, fixed, harm,
        }
    }
}

/// True if the indices in a stored timeline lead somewhere.
fn is_consistent(timeline: &Timeline, data: &serde_json::Value) -> bool {
    let lanes = data["lanes"].as_array().map_or(0, Vec::len);
    let is_lane = |value: &serde_json::Value| value.as_u64().is_some_and(|lane| lane < lanes as u64);
    let list = |key: &str| data[key].as_array().into_iter().flatten();
    let frames = &timeline.frames;
    !frames.is_empty()
        && list("messages").all(|message| is_lane(&message["src"]) && is_lane(&message["dst"]))
        && list("frames").all(|frame| is_lane(&frame["lane"]))
        && frames.iter().all(|frame| frame.message.is_none_or(|index| index < timeline.messages.len()))
        && frames.iter().flat_map(|frame| &frame.violations).all(|violation| violation.since < frames.len())
}
