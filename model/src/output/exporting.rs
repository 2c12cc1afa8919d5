//! The traces of `hunt --export`.
//!
//! Each has the steps of an added harm, with the baseline's responses. So the baseline passes it, and it needs no rule that
//! a released replayer lacks. It is written only if the changed design responds otherwise.

use fencepost_engine::path::Indices;
use fencepost_engine::protocol::{Aim, Goal};
use fencepost_fixtures::program::printable;
use fencepost_fixtures::trace::Role;
use fencepost_fixtures::{Document, reader};
use fencepost_registry::ComparedInstance;
use fencepost_registry::ModelInstance;
use fencepost_registry::baseline::Unpatched;
use fencepost_run::TestFolder;

use crate::error::CliError;
use crate::hunt::HuntResult;
use crate::terminal::print;
use crate::traces;

/// An added harm.
struct Harm<'a> {
    name: String,
    title: String,
    changed: &'a dyn ComparedInstance,
    baseline: &'a dyn ComparedInstance,
    /// A path of `changed`.
    path: &'a Indices,
}

pub(crate) fn export(outcomes: &[HuntResult], folder: TestFolder<'_>) -> Result<(), CliError> {
    for harm in outcomes.iter().flat_map(added) {
        match harm.trace() {
            Ok(trace) => {
                let file = folder.save_trace(&harm.name, &trace)?;
                print(format!("Exported {}\n", printable(&file.display().to_string())))?;
            }
            Err(why) => print(format!("Not exported: {}, because {why}\n", harm.name))?,
        }
    }
    Ok(())
}

fn added(outcome: &HuntResult) -> Vec<Harm<'_>> {
    let name = |cause: &str, harm: &str| {
        let name = if cause == harm { harm.to_owned() } else { format!("{cause}-{harm}") };
        name.to_lowercase().replace(|c: char| !c.is_ascii_alphanumeric(), "-")
    };
    let mut all = Vec::new();
    for entry in outcome.entries.iter().map(|judged| &judged.entry).filter(|entry| entry.is_added()) {
        let Some(baseline) = entry.compared.as_ref().and_then(|compared| compared.other.as_ref()) else { continue };
        all.push(Harm {
            name: name(&entry.name(), entry.case.property_name()),
            title: format!("The steps with which a change violates {}", entry.case.property_name()),
            changed: entry.case.config.instance.as_ref(),
            baseline: baseline.instance.as_ref(),
            path: &entry.case.path,
        });
    }
    for cost in &outcome.costs {
        all.push(Harm {
            name: name(&cost.cause, cost.name()),
            title: format!("The steps with which a change {}", cost.harmful.harm),
            changed: cost.sides.changed.instance.as_ref(),
            baseline: cost.sides.baseline.instance.as_ref(),
            path: &cost.harmful.path,
        });
    }
    all
}

impl Harm<'_> {
    /// The error completes "not exported, because".
    fn trace(&self) -> Result<Document, String> {
        // A property can judge a request that is still in flight, so both sides go on until they are at rest.
        let path = self.changed.settled(&self.changed.script(self.path));
        let repetition = self.baseline.settled(&self.changed.script(&path));
        let text = match self.baseline.local() {
            Some(baseline) => yaml(baseline, &repetition)?,
            None => Unpatched::of(self.baseline).expect("another program runs it").trace(&repetition)?,
        };
        let mut trace =
            reader::document(&text).map_err(|error| format!("the baseline's trace is unreadable: {error}"))?;
        let header = trace.header_mut();
        header.id = format!("{}/review/{}", header.protocol, self.name).parse()?;
        header.title.clone_from(&self.title);
        header.role = Role::Test;
        if self.passes(&trace, &path)? {
            return Err("the change alters no response or state that a trace of those steps has".to_owned());
        }
        Ok(trace)
    }

    /// True if the changed design gives the trace's responses. `path` has its own run of those steps.
    fn passes(&self, trace: &Document, path: &Indices) -> Result<bool, String> {
        let changed = self.changed.local().expect("this program has the change");
        if let Some(passes) = traces::of(changed).passes_trace(trace) {
            return Ok(passes);
        }
        let mut own = document(changed, path)?;
        own.header_mut().clone_from(trace.header());
        Ok(own == *trace)
    }
}

fn document(instance: &dyn ModelInstance, path: &Indices) -> Result<Document, String> {
    let goal = Goal {
        id: "review/steps".parse()?,
        title: "The steps of a review".to_owned(),
        configuration: instance.name().to_owned(),
        aim: Aim::Label(Vec::new()),
        rests_on: Vec::new(),
        twin: None,
    };
    traces::of(instance).trace(&goal, path).map_err(|error| format!("no trace has those steps: {error}"))
}

/// Any path as a trace.
pub(crate) fn yaml(instance: &dyn ModelInstance, path: &Indices) -> Result<String, String> {
    document(instance, path)?.to_yaml().map_err(|error| error.message)
}
