//! Checks each claim about a setting on its bug's own configuration.

use std::collections::{BTreeMap, HashMap};

use fencepost_bugs::KafkaRelease;
use fencepost_engine::keys::{is_on, text};
use fencepost_engine::limits::{Limits, Silent};
use fencepost_engine::survey::{Request, SearchResult, Strategy};
use fencepost_registry::Registry;
use fencepost_registry::config::Question;
use serde_json::Value;

use super::presence::shown;
use crate::bugs::claims::claims_of;
use crate::bugs::claims::{Searched, key};
use crate::bugs::{counterexample, is_modelled, lines};
use crate::cause::{Case, Diagnoser, repaired};
use crate::embedded::Model;
use crate::settings::Effect;
use fencepost_bugs::{Bug, Status};

const STATES: u64 = 3_000_000;

/// The bounds that stand for a condition in a model.
pub fn bounds(protocol: &str, condition: &str) -> Option<&'static str> {
    Model::named(protocol)?.conditions.iter().find(|(own, _)| *own == condition).map(|(_, bounds)| *bounds)
}

fn follows_a_change(case: &Case, condition: &str) -> bool {
    let mut enabled = case.config.bounds.iter().filter(|key| is_on(&key.value));
    enabled.any(|key| key.changes.is_some_and(|setting| condition.starts_with(setting)))
}

/// The case's question under the condition.
fn question_with(case: &Case, condition: &str) -> Option<Question> {
    let changes =
        Question::parse(format!(":{}", bounds(case.config.protocol, condition)?).trim_end_matches(':')).ok()?;
    let mut question = case.question.clone();
    if changes.bounds.iter().any(|(key, value)| key == "brokers" && value == "1") {
        // The one broker gets the faults and the work of all.
        for (name, items) in case.config.bounds.iter().filter_map(|key| Some((&key.name, key.value.as_array()?))) {
            let most = items.iter().filter_map(Value::as_u64).max().map(|most| format!("{most},0,0,0"));
            question
                .bounds
                .extend(most.or_else(|| items.first().map(|_| "A".to_owned())).map(|one| (name.clone(), one)));
        }
    }
    question.bounds.extend(changes.bounds);
    Some(question)
}

pub struct Checker<'a> {
    diagnoser: Diagnoser<'a>,
    /// Many releases have the same rules.
    is_clean: HashMap<(String, usize), Option<bool>>,
}

impl Checker<'_> {
    /// The bug's counterexample in the release, without the release's other mutants.
    pub fn case(&self, bug: &'static Bug, release: KafkaRelease) -> Option<Case> {
        match bug.status {
            Status::Finding => shown(bug, release, self.diagnoser.registry),
            Status::Past if bug.affects(release) && is_modelled(bug.protocol, release) => {
                let (name, property) = counterexample(bug, Some(release))?;
                let index = self.diagnoser.registry.resolve(&name).ok()?.find_property(property).ok()?;
                self.diagnoser.searched(Question::parse(&name).ok()?, index, &self.diagnoser.limits)
            }
            _ => None,
        }
    }

    /// True if a finished search finds no violation, and `None` if it does not finish.
    fn is_clean(&mut self, question: &Question, property: usize) -> Option<bool> {
        let config = self
            .diagnoser
            .registry
            .configure(&Question { walks: Some(Question::EXHAUSTIVE), ..question.clone() })
            .ok()?;
        let keys = config.bounds.iter().chain(&config.rules).filter(|key| key.value != "fixed");
        let values: Vec<_> = keys.map(|key| format!("{}={}", key.name, text(&key.value))).collect();
        let mutant = question.base.split(['+', '/']).nth(2).unwrap_or_default();
        *self.is_clean.entry((format!("{mutant} {}", values.join(":")), property)).or_insert_with(|| {
            let enough = |survey: &SearchResult| survey.violation(property).is_some();
            let request = Request::new(&self.diagnoser.limits, &Silent);
            let request =
                Request { properties: 1 << property, enough: &enough, strategy: Strategy::Beyond(STATES), ..request };
            let survey = config.instance.state_space()?.survey(&request);
            if enough(&survey) { Some(false) } else { survey.counted().cut.is_none().then_some(true) }
        })
    }

    pub fn confirms(&mut self, bug: &'static Bug, case: &Case, condition: &str, effect: Effect) -> bool {
        let is_own = |diagnoser: &Diagnoser<'_>, other: &Case| {
            let found = diagnoser.diagnose(other).cause;
            let name = found.reported_finding().map(|finding| finding.name).or(found.kafka_bug().map(|bug| bug.name));
            (name.is_none_or(|name| name == bug.name), found.repair())
        };
        let Some(mut question) = question_with(case, condition) else { return false };
        if effect == Effect::None {
            return self.diagnoser.moved(case, question).is_some();
        }
        if follows_a_change(case, condition) {
            return false;
        }
        // Another bug can violate the property too. Its fix is applied, and the search repeated.
        while let Some(false) = self.is_clean(&question, case.property) {
            let other =
                self.diagnoser.searched(question.clone(), case.property, &self.diagnoser.limits).expect("a violation");
            let (false, Some(repair)) = is_own(&self.diagnoser, &other) else { return false };
            question = repaired(&question, [&repair]);
        }
        self.is_clean(&question, case.property) == Some(true)
    }

    fn results(&mut self, bug: &'static Bug, releases: &[KafkaRelease]) -> BTreeMap<String, String> {
        let claims: Vec<_> = claims_of(bug).into_iter().filter(|(_, effect)| *effect != Effect::MakesRarer).collect();
        let mut confirmed = BTreeMap::<String, Vec<String>>::new();
        if claims.is_empty() {
            return BTreeMap::new();
        }
        for line in releases {
            let first = bug.stated_since.filter(|since| since.shares_branch(*line)).unwrap_or(*line);
            let Some(case) = self.case(bug, first) else { continue };
            for (condition, effect) in &claims {
                if self.confirms(bug, &case, condition, *effect) {
                    confirmed.entry(key(condition, *effect)).or_default().push(line.minor());
                }
            }
        }
        confirmed.into_iter().map(|(claim, lines)| (claim, lines.join(" "))).collect()
    }
}

pub fn checker(registry: &Registry) -> Checker<'_> {
    let limits = Limits { states: Some(STATES), ..Limits::default() };
    Checker { diagnoser: Diagnoser { limits, ..Diagnoser::quick(registry) }, is_clean: HashMap::new() }
}

pub(super) fn results(registry: &Registry) -> Searched {
    let mut checker = checker(registry);
    let all = Bug::all().map(|bug| (bug.name.to_owned(), checker.results(bug, &lines())));
    all.filter(|(_, claims)| !claims.is_empty()).collect()
}
