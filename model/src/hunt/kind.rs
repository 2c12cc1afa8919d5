//! Says which kind of harm a change adds. The kind explains a harm, and never decides whether it fails.

#![expect(clippy::similar_names, reason = "a case has a cause")]

use std::collections::BTreeSet;

use fencepost_bugs::limits::KnownLimits;
use fencepost_bugs::{Bug, Status};
use fencepost_engine::comparison::Harm;
use fencepost_fixtures::service::Service;
use fencepost_registry::config::Question;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Entry;
use super::design::PinnedDesign;
use super::equal_events::Cost;
use crate::bugs::Presence;
use crate::bugs::presence::model_shows;
use crate::cause::{Case, Cause};
use crate::compare::{Causes, Side, has_fix_of, takes_faulty_step};
use crate::question::harm_name;
use crate::route::release_of;

/// The kind of harm in a model's known limits that is an outage.
const STALL: &str = "stall";

/// What an added harm is to the baseline.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum HarmKind {
    /// The baseline lacks that bug.
    Introduced,
    /// It is an outage that takes the place of a loss.
    TradeOff,
    /// The baseline has that bug under other events.
    Sooner,
}

/// What is known about the baseline's own harms.
pub(super) struct Kinds<'k> {
    baseline: &'k PinnedDesign<'k>,
    of_baseline: &'k [Entry],
    /// The names of the outages in which the design ends after the steps with which the baseline loses a record.
    instead_of_losses: BTreeSet<&'static str>,
}

impl<'k> Kinds<'k> {
    /// `avoided` has the baseline's violations whose steps are harmless in the design.
    pub(super) fn new(baseline: &'k PinnedDesign<'k>, of_baseline: &'k [Entry], avoided: &[Entry]) -> Self {
        let losses = avoided.iter().filter(|entry| is_loss(entry.cause()));
        Self { baseline, of_baseline, instead_of_losses: losses.flat_map(outages_in_design).collect() }
    }

    pub(super) fn of_violation(&self, entry: &Entry) -> HarmKind {
        if entry.diagnosis.known().is_some_and(|cause| self.has_bug(cause, entry)) {
            return HarmKind::Sooner;
        }
        let is_trade = !entry.loses() && self.instead_of_losses.contains(entry.case.property_name());
        if is_trade { HarmKind::TradeOff } else { HarmKind::Introduced }
    }

    pub(super) fn of_cost(&self, cost: &Cost) -> HarmKind {
        let has_run = |cause: &Cause| self.of_baseline.iter().any(|entry| entry.name() == cause.name(""));
        if cost.known.as_ref().is_some_and(|cause| self.is_in_release(cause) || has_run(cause)) {
            return HarmKind::Sooner;
        }
        let outage = cost.outage.as_ref().map(|outage| harm_name(Harm::Lacks(outage.service)));
        let is_trade = outage.is_some_and(|name| self.instead_of_losses.contains(name));
        if is_trade { HarmKind::TradeOff } else { HarmKind::Introduced }
    }

    fn has_bug(&self, cause: &Cause, entry: &Entry) -> bool {
        let side = self.baseline.searched(self.of_baseline);
        if self.is_in_release(cause) || side.elsewhere(cause, &entry.case).is_some() {
            return true;
        }
        !has_fix_of(&side, cause, &entry.case) && (self.makes_mistake(cause, &entry.case) || self.finds(entry))
    }

    /// True if the baseline makes the bug's mistake on the same steps. Another bug then only hides the harm there.
    fn makes_mistake(&self, cause: &Cause, case: &Case) -> bool {
        let Some(fix) = cause.repair().filter(|fix| fix.keeps_change(&case.config)) else { return false };
        takes_faulty_step(&self.baseline.own(&case.question), case, &fix, self.baseline.diagnoser.registry)
    }

    /// Searches the baseline for a bug whose fix it lacks: in the bounds of that bug's stored paths, and then in those of
    /// the design's violation with one more event.
    fn finds(&self, entry: &Entry) -> bool {
        let side = self.baseline.searched(self.of_baseline);
        let (case, name) = (&entry.case, entry.name());
        let mut places = Vec::new();
        for stored in self.baseline.stored.iter().filter(|stored| stored.about == name && !stored.is_boundary) {
            let bounds = self.baseline.bounds_of(&stored.bounds, &stored.config);
            places.extend(bounds.into_iter().map(|(question, _)| (question, stored.property)));
        }
        for raised in side.raised_budgets(&case.config) {
            let mut larger = side.own(&case.question);
            larger.bounds.push(raised);
            places.push((larger, case.property));
        }
        let diagnoser = &self.baseline.diagnoser;
        let is_own = |other: &Case| diagnoser.diagnose(other).name() == name;
        places.into_iter().any(|(question, property)| {
            let search = |question: &Question| side.violation(question, property, &diagnoser.limits);
            let Ok(Some(first)) = search(&question) else { return false };
            let causes = Causes::behind(first, diagnoser, &search, &|diagnosis, _| diagnosis.name() != name);
            let found = causes.found.iter().filter(|(diagnosis, _)| diagnosis.name() == name);
            found.filter_map(|(_, case)| diagnoser.moved(case, question.clone())).any(|case| is_own(&case))
        })
    }

    /// True if the baseline is a release that the catalogue or a recorded run gives this bug.
    fn is_in_release(&self, cause: &Cause) -> bool {
        let Some(release) = release_of(self.baseline.general.instance.as_ref()) else { return false };
        let has = |bug: &Bug| match bug.status {
            Status::Past => bug.is_played_in(release),
            Status::Finding => matches!(Presence::of(bug, release), Presence::Present(_)),
            Status::Limit => model_shows(bug.name, release),
        };
        cause.bug().into_iter().chain(cause.reported_finding()).any(has)
    }
}

/// True if a violation of the property with this name is an outage.
pub(super) fn is_outage(model: &str, property: &str) -> bool {
    let stalls = KnownLimits::of(model).and_then(|file| file.scope.harms.get(STALL));
    stalls.is_some_and(|all| all.iter().any(|stall| stall == property))
}

fn is_loss(cause: &Cause) -> bool {
    let bug = cause.reported_finding().or(cause.bug());
    cause.permitted().is_some() || bug.is_some_and(|bug| bug.harm == fencepost_bugs::Harm::Loss)
}

/// Repeats a violation of the baseline in the design, and then lets the routine steps run.
fn outages_in_design(entry: &Entry) -> Vec<&'static str> {
    let config = entry.compared.as_ref().and_then(|compared| compared.other.as_ref());
    let Some(design) = config.and_then(|config| config.instance.local()) else { return Vec::new() };
    let path = design.settled(&entry.case.config.instance.script(&entry.case.path));
    let lacking: Vec<Service> = design.ending(&path).outages.iter().map(|outage| outage.service).collect();
    let mut names: Vec<_> = lacking.into_iter().map(|service| harm_name(Harm::Lacks(service))).collect();
    for property in design.violated(&path).expect("the design has taken these steps") {
        let name = design.property_name(property.id);
        if is_outage(design.model(), name) {
            names.push(name);
        }
    }
    names
}
