//! What the name of one bug selects. Every command reads this value, and none looks up a bug's run elsewhere.
//!
//! A finding has its runs in its data file, a known limit in `model/data/hunt/paths`, and a bug of Kafka's history in
//! `fixtures/bugs/history.yaml`. The design of the last kind has only this one bug, so that no other bug takes part.

use std::sync::Arc;

use fencepost_bugs::{Bug, Status};
use fencepost_engine::limits::{Limits, Silent};
use fencepost_engine::path::Indices;
use fencepost_engine::runs::Shortest;
use fencepost_registry::ComparedInstance;
use fencepost_registry::names::Name;
use fencepost_registry::{ModelInstance, Registry, variant_of_release};

use super::designs;
use crate::bugs::counterexample;
use crate::cause::stored_runs;
use crate::cause::{Cause, Diagnosis, Repair};

/// A bug that a model shows. Building it runs no search.
#[derive(Clone, Debug)]
pub struct NamedBug {
    pub(crate) known: &'static Bug,
    /// `None` if no rule of its model fixes it.
    pub(crate) fix: Option<Repair>,
    /// The run that `check` confirms and that the bug's traces start from. It is a shortest violation in its
    /// configuration, unless a path is stored because the shortest one has another cause or does not tell the ticket.
    pub shortest: BugRun,
    longer: Option<BugRun>,
}

/// A violation of one property in one configuration. A report takes the property's name and statement from the same run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BugRun {
    pub(crate) configuration: String,
    /// The id of the violated property.
    pub(crate) property: String,
    /// `None` stands for the path that a search finds.
    pub(crate) path: Option<Indices>,
}

/// A `BugRun` with its model and its path.
#[derive(Clone)]
pub struct Violation {
    pub instance: Arc<dyn ModelInstance>,
    pub path: Indices,
    /// The id of the violated property.
    pub property: &'static str,
}

impl NamedBug {
    /// Returns `None` if no model has a counterexample for the bug.
    pub fn of(known: &'static Bug) -> Option<Self> {
        let (fix, shortest, longer) = match known.status {
            Status::Finding => {
                let property = known.properties.first().filter(|_| !known.path.is_empty())?;
                let (configuration, story) = known.story();
                let shortest = BugRun::new(known.configuration, property, Some(known.path));
                (Repair::of(known), shortest, Some(BugRun::new(configuration, property, Some(story))))
            }
            Status::Past => {
                let told = designs().told.get(known.name);
                let told = told.map(|[configuration, id, path]| BugRun::new(configuration, id, Some(path)));
                (Some(Repair::of(known)?), example(known)?, told)
            }
            Status::Limit => {
                let record = stored_runs(known).next()?;
                let path = Some(record.path.as_str()).filter(|path| !path.is_empty());
                (Repair::of(known), BugRun::new(&record.configuration, &record.property, path), None)
            }
        };
        Some(Self { known, fix, longer: longer.filter(|run| *run != shortest), shortest })
    }

    /// The run that the text and the page show. It is [`Self::shortest`], unless another run shows the harm better.
    pub(crate) fn shown(&self) -> &BugRun {
        self.longer.as_ref().unwrap_or(&self.shortest)
    }

    pub fn name(&self) -> String {
        self.known.name.to_owned()
    }

    /// Its name and its title. A planted bug that only resembles the ticket says so.
    pub(crate) fn heading(&self) -> String {
        format!("{}: {}", self.past().map_or_else(|| self.name(), Bug::run_name), self.known.title)
    }

    /// Its entry in Kafka's history.
    pub fn past(&self) -> Option<&'static Bug> {
        self.known.as_past()
    }

    pub(crate) fn finding(&self) -> Option<&'static Bug> {
        self.known.as_finding()
    }

    /// Its fix, unless that rule adds a worse bug. Such a rule only serves to recognise the cause.
    pub(crate) fn safe_fix(&self) -> Option<&Repair> {
        self.fix.as_ref().filter(|fix| fix.harm().is_none())
    }

    /// True if the diagnosis names this bug.
    pub(crate) fn is_cause(&self, diagnosis: &Diagnosis) -> bool {
        diagnosis.known().is_some_and(|cause| match self.known.status {
            Status::Finding => cause.reported_finding().is_some_and(|other| other.name == self.known.name),
            Status::Past => past_bug_of(cause) == Some(self.known),
            Status::Limit => cause.limit().is_some_and(|other| other.name == self.known.name),
        })
    }
}

/// The bug of Kafka's history that is this cause. One that Kafka has not fixed is a known limit with the same fix.
pub(super) fn past_bug_of(cause: &Cause) -> Option<&'static Bug> {
    let has_its_fix = |bug: &Bug| cause.repair().is_some_and(|repair| Repair::of(bug) == Some(repair));
    cause.kafka_bug().or_else(|| Bug::past().find(|bug| bug.fixed_in.is_empty() && has_its_fix(bug)))
}

fn example(bug: &'static Bug) -> Option<BugRun> {
    if let [design, property, path @ ..] = &bug.example[..] {
        return Some(BugRun::new(&format!("{}/{design}", bug.protocol), property, path.first().copied()));
    }
    let (of_release, property) = counterexample(bug, None)?;
    let name = Name::of(&of_release);
    let design = Name { variant: variant_of_release(name.protocol, name.variant)?, ..name };
    Some(BugRun::new(&design.to_string(), property, None))
}

impl BugRun {
    pub(super) fn new(configuration: &str, property: &str, path: Option<&str>) -> Self {
        let path = path.map(|path| path.parse().expect("a stored path is valid"));
        Self { configuration: configuration.to_owned(), property: property.to_owned(), path }
    }

    /// Builds the model, and searches for the path unless it is stored. The error is a sentence.
    pub fn open(&self, registry: &Registry, limits: &Limits) -> Result<Violation, String> {
        self.search(registry, limits)?.ok_or_else(|| "A limit ended the search for its counterexample.".to_owned())
    }

    /// Like [`Self::open`], but returns `None` if a limit ended the search.
    pub(crate) fn search(&self, registry: &Registry, limits: &Limits) -> Result<Option<Violation>, String> {
        let instance = registry.resolve(&self.configuration).map_err(|error| error.to_string())?;
        let index = instance.find_property(&self.property).map_err(|error| error.to_string())?;
        let path = match self.path.clone().ok_or_else(|| instance.shortest(index, limits, &Silent)) {
            Ok(path) | Err(Shortest { path: Some(path), .. }) => path,
            Err(Shortest { cut: Some(_), .. }) => return Ok(None),
            Err(_) => return Err("The model no longer has its counterexample.".to_owned()),
        };
        Ok(Some(Violation { property: instance.properties()[index].id, instance, path }))
    }

    /// True if `instance` is this run's configuration.
    pub(crate) fn is_in(&self, instance: &dyn ComparedInstance, registry: &Registry) -> bool {
        registry.resolve(&self.configuration).is_ok_and(|own| own.name() == instance.name())
    }
}
