//! Resolves the arguments of `hunt` into its requests: one per variant, and one per distinct design among the files.

use std::path::{Path, PathBuf};
use std::time::Instant;

use fencepost_engine::keys::About;
use fencepost_engine::limits::Limits;
use fencepost_fixtures::program::printable;
use fencepost_registry::Registry;
use fencepost_registry::config::{Question, ResolvedConfig};
use fencepost_registry::names::Name;
use fencepost_registry::release::Release;
use indexmap::IndexMap;

use super::advice;
use super::expectations::{MOST_STATES, with_causes};
use super::overrides::{NEEDS_STORY, Overrides, warn_of_idle_rules};
use super::question_files::{self, files_of};
use super::wording::own_rules;
use crate::check::plan::Plan;
use crate::check::progress::Nothing;
use crate::check::{Checker, Options};
use crate::error::CliError;
use crate::hunt::{Label, more_events};
use crate::matrix::Matrix;
use crate::question::{Expected, FailOn, Request};
use crate::render::text::first_of;
use crate::route::{question_named, with_meant_keys};
use crate::search_choice::Engine;
use crate::terminal::warn;

type Changes = [(String, String)];

/// The arguments of `hunt` that say what it is asked.
pub(crate) struct AskedHunts<'a> {
    pub(crate) names: &'a [String],
    pub(crate) overrides: &'a Overrides,
    pub(crate) fail_on: Option<FailOn>,
    /// For the searches in a file's own bounds.
    pub(crate) limits: &'a Limits,
    pub(crate) registry: &'a Registry,
}

impl AskedHunts<'_> {
    pub(crate) fn requests(&self) -> Result<Vec<(Request, Label)>, CliError> {
        let mut all = Vec::new();
        for name in self.names {
            if self.overrides.timing.is_some() {
                return Err(CliError::Usage(NEEDS_STORY));
            }
            all.push(self.with_flags(design_named(name, self.registry)?, Label::of(name), &[])?);
        }
        for path in files_of(&self.overrides.files)? {
            all.push(self.of_file(&path)?);
        }
        let mut distinct = IndexMap::<_, (Request, Label)>::new();
        for (request, label) in all {
            let identity = identity(&request, self.registry)?;
            let Some((first, first_label)) = distinct.get_mut(&identity) else {
                distinct.insert(identity, (request, label));
                continue;
            };
            if first_label.name != label.name {
                first_label.ignored.push(format!("{} has the same design.", label.name));
                first_label.ignored.extend(label.ignored);
                first_label.unmet.extend(label.unmet);
                first.policy.merge(request.policy);
            }
        }
        Ok(distinct.into_values().collect())
    }

    /// A setting under Kafka's name keeps its value in the whole run, unless the user has named the bound for its changes.
    /// `in_file` has the bounds that the design's file names.
    fn with_flags(&self, design: Question, mut label: Label, in_file: &Changes) -> Result<(Request, Label), CliError> {
        let Overrides { set, rule, .. } = self.overrides;
        warn_of_idle_rules(rule, &design, self.registry);
        let mut given = self.overrides.applied_to(design, None);
        let general = general(&given, self.registry)?;
        for key in &general.bounds {
            let Some(setting) = key.changes else { continue };
            let bound = &key.name;
            let keys = || given.bounds.iter().chain(&given.rules).chain(in_file);
            let is_given = |name: &str| keys().any(|(own, _)| own.eq_ignore_ascii_case(name));
            if is_given(setting) && !is_given(bound) {
                given.bounds.push((bound.clone(), key.off().to_owned()));
                label.ignored.push(format!("{setting} keeps its value. To let it change, set `{bound}`."));
            }
        }
        label.design += &(flags("set", set) + &flags("rule", rule));
        if label.file.is_none() {
            label.name.clone_from(&label.design);
        }
        Ok((request_of(given, self.fail_on, self.registry)?, label))
    }

    /// A file's other bounds are small so that its search ends. As pins, they would only hide violations.
    fn of_file(&self, path: &Path) -> Result<(Request, Label), CliError> {
        let registry = self.registry;
        let file = question_files::read(path)?;
        let plain = Overrides::default().applied_to_file(&file, path, None, registry)?;
        for warning in file.warnings(&plain.config, registry) {
            warn(&format!("{}: {warning}", path.display()));
        }
        if self.overrides.timing.is_some() && plain.story.is_none() {
            return Err(CliError::Usage(NEEDS_STORY));
        }
        let Request { given, config, .. } = &plain;
        let variant = given.base.rsplit_once('/').map_or(given.base.as_str(), |(variant, _)| variant);
        let settings: Vec<_> = given.bounds.iter().filter(|(name, _)| is_setting(name, config)).cloned().collect();
        let name = printable(&path.display().to_string());
        let label = Label {
            file: Some(path.to_owned()),
            design: format!("{variant}{}{}", flags("set", &settings), flags("rule", &own_rules(given, registry))),
            ignored: vec![ignored_keys(&name, &plain, registry)?],
            unmet: Vec::new(),
            name,
        };
        let mut design = design_named(variant, registry)?;
        design.bounds.extend(settings);
        design.rules.clone_from(&given.rules);
        design.unconditional = given.unconditional;
        let (mut request, mut label) = self.with_flags(design, label, &given.bounds)?;

        // A pin can be valid only in a larger size than the file has.
        let own = self.overrides.applied_to_file(&file, path, None, registry).unwrap_or(plain);
        // What the file expects of a property as a whole holds only within its own bounds.
        request.policy.expected = with_causes(&own, registry, self.limits).1;
        request.policy.untested = own.untested_in_a_hunt(registry, self.limits);
        request.policy.accepted.clone_from(&own.policy.accepted);
        if own.expected.has_results() || own.story.as_ref().is_some_and(|story| !story.events.is_empty()) {
            self.check_expectations(own, &mut label)?;
        }
        Ok((request, label))
    }

    /// Checks the file in its own bounds, if they are small. The hunt itself compares the design with its baseline.
    fn check_expectations(&self, own: Request, label: &mut Label) -> Result<(), CliError> {
        let expected = own.expected.verdicts.clone();
        let mut plan = Plan::default();
        plan.add_question(Request { baseline: None, ..own }, self.registry);
        let limits = Limits { states: Some(MOST_STATES), ..self.limits.clone() };
        let checker = Checker {
            registry: self.registry,
            options: &Options { all: false, threads: 1, bless: false, matrix: PathBuf::new(), limits, spread: None },
            engine: Engine::Auto,
            matrix_of: &|_| Ok(Matrix::default()),
            watcher: &|_| Box::new(Nothing),
            explains: false,
            start: Instant::now(),
        };
        let outcome = checker.run(plan)?;
        let run = &outcome.runs()[0];
        let name = &label.name;
        for verdict in run.violations().into_iter().filter(|one| !one.as_expected && one.path.is_some()) {
            let property = run.instance.find_property(&verdict.property)?;
            if let Some(expected) = expected.get(&property) {
                let title = run.instance.property_title(&verdict.property);
                label.unmet.push(format!("{name}: {title}: expected \"{expected}\", found \"{}\"", verdict.found));
            }
        }
        if outcome.report.cut {
            label.ignored.push(format!("The bounds of {name} are too large for a hunt to check all of its `expect`."));
        } else {
            label.unmet.extend(run.summary().differences.iter().map(|sentence| format!("{name}: {sentence}")));
        }
        Ok(())
    }
}

/// The request to hunt a design whose bounds are its pins. Without `fail_on`, only a design without a change fails for
/// known causes.
pub fn request_of(given: Question, fail_on: Option<FailOn>, registry: &Registry) -> Result<Request, CliError> {
    let config = general(&given, registry)?;
    let mut request = Request::new(given, config, Expected::default(), registry);
    let usual = if request.baseline.is_some() { FailOn::New } else { FailOn::Any };
    request.policy.fail_on = Some(fail_on.unwrap_or(usual));
    Ok(request)
}

/// The same design with the events that are otherwise off, unless its own keys decide those. `None` if there are none.
pub(crate) fn with_more_events(
    first: &Request,
    label: &Label,
    registry: &Registry,
) -> Result<Option<(Request, Label)>, CliError> {
    let pins = pins(first);
    let mut events = more_events(first.config.protocol);
    events.retain(|(key, _)| pins.iter().all(|(pinned, _)| pinned != key));
    if events.is_empty() {
        return Ok(None);
    }
    let design = label.design.clone() + &flags("set", &events);
    let name = if label.file.is_none() { design.clone() } else { format!("{}, more events", label.name) };
    let label = Label { name, file: label.file.clone(), ..Label::of(&design) };

    let mut given = first.given.clone();
    given.bounds.extend_from_slice(&events);
    let mut policy = first.policy.clone();
    // The user's own settings do not permit these losses.
    policy.unconditional &= policy.fail_on == Some(FailOn::Any);
    // The first hunt has required the effects.
    let keys = [&given.rules, &pins, &events].into_iter().flatten().map(|(key, _)| key.as_str());
    policy.untested = keys.chain(given.parts().mutant).map(str::to_owned).collect();
    Ok(Some((Request { policy, ..request_of(given, None, registry)? }, label)))
}

/// A variant in its least bounds, with the suffixes of its name.
fn design_named(design: &str, registry: &Registry) -> Result<Question, CliError> {
    let mut question = Question::parse(design)?;
    if question.walks.is_some() {
        return Err(CliError::Usage("hunt chooses its own walks; remove `walks=`"));
    }
    question.base = registry.least_bounds(&question.base).map_err(|error| {
        // A bug's name has a design, which the user can copy.
        let base = question_named(design, registry).unwrap_or_default().base;
        let variant = base.rsplit_once('/').filter(|(variant, _)| registry.least_bounds(variant).is_ok());
        match (advice::meaning(design, registry), variant) {
            (Some(meaning), _) => CliError::Invalid(meaning),
            (None, Some((variant, _))) => {
                CliError::Invalid(format!("{error}, so name `{variant}`, or a question file"))
            }
            (None, None) => error.into(),
        }
    })?;
    // The hunt must not switch on a feature that the release lacks.
    let Name { protocol, variant, .. } = question.parts();
    let missing = Release::of(registry.model_of(protocol), variant).as_ref().map_or_default(Release::missing_bounds);
    question.bounds.splice(..0, missing);
    Ok(question)
}

/// The sentence about the bounds of a file that a hunt does not take.
fn ignored_keys(name: &str, own: &Request, registry: &Registry) -> Result<String, CliError> {
    let Request { given, config, .. } = own;
    let start = registry.configure(&Question { base: given.base.clone(), ..Question::default() })?;
    // If the file has a key under two names, only the last one counts.
    let is_ignored = |key: &&About| {
        let in_rules = given.rules.iter().filter(|(name, _)| key.has_kafka_name(name));
        let last = given.bounds.iter().filter(|(name, _)| key.is_named(name)).chain(in_rules).next_back();
        last.is_some_and(|(name, _)| !is_setting(name, config)) && start.bound(&key.name).as_ref() != Some(&key.value)
    };
    let keys: Vec<_> = config.bounds.iter().filter(is_ignored).collect();
    let bounds = given.base.rsplit_once('/').map_or("", |(_, bounds)| bounds);
    let mut ignored = vec![if own.story.is_some() { "`steps`".to_owned() } else { format!("the bounds `{bounds}`") }];
    ignored.extend(first_of(&keys.iter().map(|key| format!("`{}`", key.name)).collect::<Vec<_>>(), 8, "other keys"));
    ignored.extend((config.instance.walks() != start.instance.walks()).then(|| "`walks`".to_owned()));
    let hints = keys.iter().filter_map(|key| Some(format!(" To keep `{}`, write `{}`.", key.name, key.kafka_name?.0)));
    Ok(format!("Ignored in {name}: {}.{}", ignored.join(", "), hints.collect::<String>()))
}

fn is_setting(name: &str, config: &ResolvedConfig) -> bool {
    config.bounds.iter().any(|key| key.has_kafka_name(name))
}

/// The design without its pins.
fn general(given: &Question, registry: &Registry) -> Result<ResolvedConfig, CliError> {
    let mut question = Question { base: given.base.clone(), ..Question::default() };
    let unchanged = registry.configure(&question)?;
    // A pin among the rules may be valid only in a larger size.
    question.rules = given.rules.iter().filter(|(name, _)| !is_setting(name, &unchanged)).cloned().collect();
    Ok(registry.configure(&question).map_err(|error| with_meant_keys(error, &question, registry))?)
}

/// The value of each pinned key.
fn pins(request: &Request) -> Vec<(String, String)> {
    let Question { bounds, rules, .. } = &request.given;
    let pin = |key: &About| {
        let in_rules = rules.iter().rfind(|(name, _)| key.has_kafka_name(name));
        let (name, value) = in_rules.or_else(|| bounds.iter().rfind(|(name, _)| key.is_named(name)))?;
        Some((key.name.clone(), key.translated(name, value)))
    };
    request.config.bounds.iter().filter_map(pin).collect()
}

/// Equal for two spellings of one design. The variant matters by itself, because it decides which causes are new.
fn identity(request: &Request, registry: &Registry) -> Result<String, CliError> {
    let base = registry.resolve(&request.given.base)?;
    Ok(format!("{} {:?} {:?}", base.name(), request.config.changed_rules, pins(request)))
}

fn flags(flag: &str, changes: &Changes) -> String {
    changes.iter().flat_map(|(key, value)| [" --", flag, " ", key, "=", value]).collect()
}
