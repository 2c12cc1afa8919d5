//! `serve`: plays consumer traces or group scenarios to an unmodified client.

use std::collections::BTreeSet;
use std::path::Path;

use fencepost_fixtures::{Document, Protocol};

use super::spinner::Spinner;
use crate::assessment::diagnosis::{Diagnosis, KipResult, Weight};
use crate::assessment::{Assessment, Requirements};
use crate::replay::design::Choice;
use crate::scenarios;
use crate::serve::group::Plan;
use crate::serve::{self, DEFAULT_TRACES, Options, PLAIN_TRUNCATION, Served, batch_by_batch};
use crate::targets::Abilities;

pub(crate) struct Request<'a> {
    /// The arguments that select traces or scenarios.
    pub(crate) names: &'a [String],
    pub(crate) options: Options<'a>,
    /// True with `--compatible-with`.
    pub(crate) accepts_release: bool,
    /// The expectation list, which may lie in one of the folders.
    pub(crate) list: Option<&'a Path>,
    /// The flags with which a play gets the same verdict again.
    pub(crate) flags: String,
}

impl Request<'_> {
    fn assess(&self, served: Served, requirements: Requirements, kip: KipResult, is_filtered: bool) -> Assessment {
        Assessment {
            command: ["serve".to_owned(), self.flags.clone()],
            is_filtered,
            accepts_release: self.accepts_release,
            requirements,
            diagnosis: Diagnosis { bugs: Vec::new(), kips: vec![kip] },
            notes: served.notes,
            ..Assessment::new(served.run, Abilities::CLIENT)
        }
    }
}

pub(crate) fn play_scenarios(request: &Request<'_>, plan: Plan) -> Result<Assessment, Vec<String>> {
    let scenarios = scenarios::select(request.names, request.list)?;
    let spinner = Spinner::start("Scenarios");
    spinner.counted_phase("Scenarios", scenarios.len() as u64);
    let served = serve::group::run(&scenarios, &request.options, plan, &|| spinner.advance());
    let reason = "it changes only the coordinator, which `fencepost-conformance test` judges".to_owned();
    let kip = KipResult::decide("KIP-1251", [(Weight::Nothing, reason)], Vec::new());
    let requirements = Requirements::of_scenarios(request.names, &scenarios, request.list);
    Ok(request.assess(served, requirements, kip, !request.names.is_empty()))
}

pub(crate) fn play_traces(request: &Request<'_>) -> Result<Assessment, Vec<String>> {
    let options = &request.options;
    let has_command = !options.command.is_empty();
    Choice::new(Some(options.variant), &[]).design(Protocol::Consumer).map_err(|why| vec![why])?;
    let defaults = DEFAULT_TRACES.map(str::to_owned).to_vec();
    let names = match request.names {
        [] if has_command => defaults.clone(),
        [] => vec![PLAIN_TRUNCATION.to_owned()],
        names => names.to_vec(),
    };
    let mut requirements = Requirements::default();
    // Without a command, the user would have to start the client again for a second play.
    let selected = batch_by_batch::select(&names, has_command, request.list, &mut requirements);
    if request.names.is_empty() {
        requirements.arguments.clear();
    }
    let fixtures = selected.map_err(|errors| {
        let hint = (!has_command).then(|| "if that is your consumer, put `--` before it".to_owned());
        errors.iter().map(ToString::to_string).chain(hint).collect::<Vec<_>>()
    })?;
    let mut seen = BTreeSet::new();
    let documents = fixtures.iter().map(|fixture| &fixture.document);
    let traces: Vec<&Document> = documents.filter(|trace| seen.insert(&trace.header().id)).collect();
    // Without a command, the terminal tells the user what to do.
    let spinner = has_command.then(|| Spinner::start("Plays"));
    if let Some(spinner) = &spinner {
        spinner.counted_phase("Plays", traces.len() as u64);
    }
    let served = serve::run(&traces, options, &|| spinner.iter().for_each(Spinner::advance));
    let kip = KipResult::of_plays(served.signs.iter().map(|(id, sign)| (id, *sign)).collect());
    Ok(request.assess(served, requirements, kip, names != defaults))
}
