//! The page of one entry of a review: the same steps in the two designs. It starts with the harm.

use fencepost_engine::path::Indices;
use fencepost_engine::timeline::{Timeline, Violation};
use minijinja::value::Serde;
use minijinja::{Value, context};
use serde::Deserialize;

use super::address;
use super::catalogue::Sides;
use super::results::{Harm, Standing};
use crate::cause::Mistake;
use crate::check::path::{Judgement, first_violations};
use crate::render::scenario;
use fencepost_registry::ModelInstance;

pub(crate) struct ReviewPage {
    /// The name in URLs and file names.
    pub(crate) slug: String,
    pub(super) title: String,
    /// What happens, and what the other design does.
    pub(super) text: String,
    pub(super) standing: Standing,
    pub(crate) harm: Harm,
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
    timeline: Timeline,
    /// The verdict on its whole path, and the caveats of each step.
    results: Vec<String>,
    caveats: Vec<String>,
    /// The faulty step, if the run has a known bug.
    mistake: Option<Mistake>,
    /// Its configuration, if this program has the design.
    pub(super) configuration: Option<String>,
    /// Its address in Stateright's explorer, on the same condition.
    explorer: Option<String>,
    /// The command that prints it.
    pub(super) command: Option<String>,
}

impl DesignRun {
    pub(super) fn of(instance: &dyn ModelInstance, path: &Indices, judgement: Judgement) -> Self {
        Self {
            results: judgement.sentences(),
            caveats: judgement.caveats_by_step(),
            mistake: judgement.blame.map(|blame| blame.mistake),
            timeline: judgement.timeline,
            configuration: Some(instance.name().to_owned()),
            explorer: Some(format!("{}#/steps/{path}", address::of_configuration(instance.name()))),
            command: Some(format!("{}{path}", scenario::command(instance))),
        }
    }

    /// A run that a report has as data. `None` if that is `null`.
    pub(super) fn stored(data: &serde_json::Value) -> Result<Option<Self>, String> {
        // A timeline borrows its names for the life of the process.
        let data: &'static serde_json::Value = Box::leak(Box::new(data.clone()));
        let timeline = Option::<Timeline>::deserialize(data).map_err(|error| format!("an entry's `runs`: {error}"))?;
        let Some(timeline) = timeline else { return Ok(None) };
        if !is_consistent(&timeline, data) {
            return Err("an entry's `runs` refer to a step, a lane or a message that they lack".to_owned());
        }
        let texts = |key: &str| Vec::<String>::deserialize(&data[key]).unwrap_or_default();
        let mut caveats = texts("caveats");
        caveats.resize(timeline.frames.len(), String::new());
        let results = texts("results");
        Ok(Some(Self { timeline, results, caveats, mistake: None, configuration: None, explorer: None, command: None }))
    }

    fn context(&self, is_fixed: bool, harms: &[Value], sheet: Value) -> Value {
        let Self { results, caveats, explorer, command, .. } = self;
        context! { is_fixed, harms, sheet, results, caveats, explorer, command }
    }
}

impl ReviewPage {
    fn sides(&self) -> Sides {
        let [with, without] = ["with the change", "without the change"];
        if self.is_of_baseline { Sides { own: without, other: with } } else { Sides { own: with, other: without } }
    }

    /// The words that start a sentence on the other design.
    fn lead(&self) -> String {
        self.sides().other.replacen('w', "W", 1)
    }

    /// The other run, if its steps have the same numbers.
    fn aligned(&self) -> Option<&Timeline> {
        self.other.as_ref().map(|run| &run.timeline).filter(|other| other.steps() == self.own.timeline.steps())
    }

    /// The faulty step of a known bug, or else the step from which the two runs differ, with its heading and its explanation.
    fn faulty_step(&self) -> Option<(usize, String, String)> {
        if let Some(mistake) = &self.own.mistake {
            let mut why = format!("{} {}", mistake.why, mistake.instead.as_deref().unwrap_or_default());
            if let Some(fix) = &mistake.fix {
                why = format!("{why} \"The fix\" is not the change: it means the design {}.", fix.design);
            }
            return Some((mistake.step, mistake.heading(), why));
        }
        let own = &self.own.timeline;
        let other = self.aligned()?;
        let contrast = |step| own.contrast(other, &self.lead(), step);
        let step = match self.harm.property() {
            Some(property) => own.fork(other, property)?,
            None => (1..=own.steps()).find(|step| contrast(*step).is_some())?,
        };
        Some((step, format!("The change acts at step {step}."), contrast(step)?))
    }

    /// What the other design does at the step of a violation.
    fn instead(&self, violation: &Violation) -> String {
        let Some(other) = &self.other else { return String::new() };
        let lead = self.lead();
        let result = match other.timeline.verdict(violation.id) {
            Some(_) => format!("{lead}, these steps violate {} too.", violation.name),
            None => format!("{lead}, these steps do not violate {}.", violation.name),
        };
        let is_told = self.faulty_step().is_some_and(|(step, ..)| step == violation.since);
        let contrast = self.aligned().and_then(|other| self.own.timeline.contrast(other, &lead, violation.since));
        match contrast {
            Some(contrast) if !is_told => format!("{contrast} {result}"),
            _ => result,
        }
    }

    /// The own run, but with the last state of the other one. Comparing the two marks what the ending lacks.
    fn with_other_ending(&self) -> Option<Timeline> {
        let mut timeline = self.own.timeline.clone();
        let ending = &self.other.as_ref()?.timeline.frames.last()?.scene;
        let scene = &mut timeline.frames.last_mut()?.scene;
        scene.rows.clone_from(&ending.rows);
        scene.columns.clone_from(&ending.columns);
        Some(timeline)
    }

    /// The values in which the first differing row of the two last states differs.
    fn ending(&self) -> Option<String> {
        let rows = |run: &DesignRun| run.timeline.frames[run.timeline.steps()].scene.rows.clone();
        for (own, other) in rows(&self.own).iter().zip(&rows(self.other.as_ref()?)) {
            let only = |facts: &[(&str, String)], others: &[(&str, String)]| {
                let facts = facts.iter().filter(|fact| !others.contains(fact));
                facts.map(|(name, value)| format!("{name} {value}")).collect::<Vec<_>>().join(", ")
            };
            let here = only(&own.facts, &other.facts);
            let there = only(&other.facts, &own.facts);
            if !here.is_empty() && !there.is_empty() {
                return Some(format!("It has {here}. {}, the same events end with {there}.", self.lead()));
            }
        }
        None
    }

    /// The values of `web/review.html`.
    pub(super) fn context(&self) -> Value {
        let own = &self.own.timeline;
        let focus = self.harm.property().unwrap_or_default();
        let violation = own.verdict(focus);
        let faulty_step = self.faulty_step();
        let opening = violation.map_or(own.steps(), |one| one.since);
        let harm = match (&self.harm, violation) {
            (_, Some(one)) => Some(context! {
                step => one.since,
                statement => one.statement,
                text => own.explain(one.since, one),
                instead => self.instead(one),
            }),
            (Harm::Ending(text), _) => {
                Some(context! { step => opening, text, ending => self.ending().unwrap_or_default() })
            }
            _ => None,
        };
        let other_ending = self.with_other_ending().filter(|_| matches!(self.harm, Harm::Ending(_)));
        let is_compared = |step| step == opening || faulty_step.as_ref().is_some_and(|(own, ..)| *own == step);
        let sheet = own.sheet(focus, other_ending.as_ref().or(self.aligned()), &is_compared);
        let harms = Vec::from_iter(violation.map(|one| context! { step => one.since, name => one.name }));
        let mut runs = vec![self.own.context(false, &harms, Serde(sheet).into())];
        let sides = self.sides();
        if let Some(other) = &self.other {
            let violations = first_violations(&other.timeline).into_keys().filter_map(|id| other.timeline.verdict(id));
            let explained = |one: &Violation| {
                context! { step => one.since, name => one.name, why => sides.relation(one, own, focus) }
            };
            let sheet = other.timeline.sheet(focus, self.aligned().map(|_| own), &|_| true);
            runs.push(other.context(true, &violations.map(explained).collect::<Vec<_>>(), Serde(sheet).into()));
        }
        context! {
            title => &self.title,
            text => &self.text,
            standing => Serde(&self.standing),
            headings => Serde(&self.headings),
            sides => Serde(sides),
            property => violation.map(|one| one.name),
            mistake => faulty_step.map(|(step, heading, why)| context! { step, heading, why }),
            fixed => self.other.as_ref().map(|_| context! { design => sides.other }),
            runs, harm, opening,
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
