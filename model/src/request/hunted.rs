//! The designs that the arguments of `hunt` name: a variant, or each distinct design among some question files.

use std::path::PathBuf;

use fencepost_engine::limits::Limits;
use fencepost_fixtures::program::printable;
use fencepost_registry::Registry;
use fencepost_registry::config::{Question, ResolvedConfig};
use fencepost_registry::names::Name;
use fencepost_registry::release::Release;
use indexmap::IndexMap;

use super::advice;
use super::expectations::with_causes;
use super::overrides::{Overrides, refuse_unsafe_fixes, warn_of_idle_rules};
use super::wording::own_rules;
use crate::check::own::{Accepted, OwnCheck};
use crate::error::CliError;
use crate::hunt::{Label, more_events};
use crate::render::text::first_of;
use crate::route::question_named;

type Changes = [(String, String)];

#[derive(Clone)]
pub(crate) struct Hunted {
    pub(crate) label: Label,
    /// Its bounds are the pins.
    pub(crate) question: Question,
    /// The harms that its files expect or accept.
    pub(crate) accepted: Vec<Accepted>,
    /// True if one of its files is unconditional, and so refuses the losses that its own settings permit.
    pub(crate) refuses_losses: bool,
    /// The keys that need have no effect: those that its files list, and those that the user has not set.
    pub(crate) untested: Vec<String>,
    /// The pins with which a second hunt of the design follows.
    pub(crate) further_events: Vec<(String, String)>,
}

impl Hunted {
    /// `set` and `rule` are the flags.
    pub(crate) fn all(
        names: &[String],
        files: &[PathBuf],
        [set, rule]: [&Changes; 2],
        registry: &Registry,
    ) -> Result<Vec<Self>, CliError> {
        refuse_unsafe_fixes(rule)?;
        let mut all = IndexMap::<_, Self>::new();
        let checks = Overrides::of_files(files.to_vec()).checks(&[], None, registry)?;
        let variants = names.iter().map(|name| (Self::named(name, registry), &[][..]));
        let of_files = checks.iter().map(|check| (Self::of_file(check, registry), &check.given.bounds[..]));
        for (hunted, in_file) in variants.chain(of_files) {
            let mut hunted = hunted?;
            warn_of_idle_rules(rule, &hunted.question, registry);
            hunted.question.bounds.extend_from_slice(set);
            hunted.question.rules.extend_from_slice(rule);
            hunted.keep_settings(in_file, registry)?;
            let is_named = hunted.label.name == hunted.label.design;
            hunted.label.design += &(flags("set", set) + &flags("rule", rule));
            if is_named {
                hunted.label.name.clone_from(&hunted.label.design);
            }
            let first = all.entry(hunted.identity(registry)?).or_insert_with(|| hunted.clone());
            if first.label.name != hunted.label.name {
                first.label.ignored.push(format!("{} has the same design.", hunted.label.name));
                first.label.ignored.extend(hunted.label.ignored);
                first.accepted.extend(hunted.accepted);
                first.untested.extend(hunted.untested);
                first.refuses_losses |= hunted.refuses_losses;
            }
        }
        Ok(all.into_values().collect())
    }

    fn named(design: &str, registry: &Registry) -> Result<Self, CliError> {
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
        let missing =
            Release::of(registry.model_of(protocol), variant).as_ref().map_or_default(Release::missing_bounds);
        question.bounds.splice(..0, missing);
        Ok(Self {
            label: Label::of(design),
            question,
            accepted: Vec::new(),
            refuses_losses: false,
            untested: Vec::new(),
            further_events: Vec::new(),
        })
    }

    /// A file's other bounds are small so that its search ends. As pins, they would only hide violations.
    fn of_file(check: &OwnCheck, registry: &Registry) -> Result<Self, CliError> {
        let OwnCheck { given, config, file, .. } = check;
        let (variant, bounds) = given.base.rsplit_once('/').unwrap_or((&given.base, ""));
        let mut hunted = Self::named(variant, registry)?;
        let is_setting = |name: &str| config.bounds.iter().any(|key| key.has_kafka_name(name));
        let settings: Vec<_> = given.bounds.iter().filter(|(name, _)| is_setting(name)).cloned().collect();
        hunted.label.design += &(flags("set", &settings) + &flags("rule", &own_rules(given, registry)));
        hunted.label.file.clone_from(file);
        hunted.label.name = file.iter().map(|file| printable(&file.display().to_string())).collect();
        hunted.question.bounds.extend(settings);
        hunted.question.rules.clone_from(&given.rules);
        hunted.accepted = with_causes(check, registry, &Limits::default()).1;
        hunted.untested = check.untested_in_a_hunt(registry);
        hunted.refuses_losses = given.unconditional;

        let start = registry.configure(&Question { base: given.base.clone(), ..Question::default() })?;
        let is_changed = |name: &str, value: &_| start.bound(name).as_ref() != Some(value);
        // If the file has a key under two names, only the last one counts.
        let keys = config.bounds.iter().filter(|key| {
            let in_rules = given.rules.iter().filter(|(name, _)| key.has_kafka_name(name));
            let last = given.bounds.iter().filter(|(name, _)| key.is_named(name)).chain(in_rules).next_back();
            last.is_some_and(|(name, _)| !is_setting(name))
        });
        let keys: Vec<_> = keys.filter(|key| is_changed(&key.name, &key.value)).collect();
        let mut ignored =
            vec![if check.story.is_some() { "`steps`".to_owned() } else { format!("the bounds `{bounds}`") }];
        ignored.extend(first_of(
            &keys.iter().map(|key| format!("`{}`", key.name)).collect::<Vec<_>>(),
            8,
            "other keys",
        ));
        ignored.extend((config.instance.walks() != start.instance.walks()).then(|| "`walks`".to_owned()));
        let hints =
            keys.iter().filter_map(|key| Some(format!(" To keep `{}`, write `{}`.", key.name, key.kafka_name?.0)));
        let sentence =
            format!("Ignored in {}: {}.{}", hunted.label.name, ignored.join(", "), hints.collect::<String>());
        hunted.label.ignored.push(sentence);
        Ok(hunted)
    }

    /// A setting under Kafka's name keeps its value in the whole run, unless the user has named the bound for its changes.
    fn keep_settings(&mut self, in_file: &Changes, registry: &Registry) -> Result<(), CliError> {
        let general = self.general(registry)?;
        for key in &general.bounds {
            let Some(setting) = key.changes else { continue };
            let bound = &key.name;
            let given = || self.question.bounds.iter().chain(&self.question.rules).chain(in_file);
            let is_given = |name: &str| given().any(|(own, _)| own.eq_ignore_ascii_case(name));
            if is_given(setting) && !is_given(bound) {
                self.question.bounds.push((bound.clone(), key.off().to_owned()));
                self.label.ignored.push(format!("{setting} keeps its value. To let it change, set `{bound}`."));
            }
        }
        Ok(())
    }

    /// The design without its pins.
    fn general(&self, registry: &Registry) -> Result<ResolvedConfig, CliError> {
        let Question { base, rules, .. } = self.question.clone();
        let general = registry.configure(&Question { base: base.clone(), ..Question::default() })?;
        // A pin among the rules may be valid only in a larger size.
        let is_rule = |(name, _): &(String, String)| !general.bounds.iter().any(|key| key.has_kafka_name(name));
        let rules = rules.into_iter().filter(is_rule).collect();
        Ok(registry.configure(&Question { base, rules, ..Question::default() })?)
    }

    /// The value of each pinned key.
    fn pins(&self, general: &ResolvedConfig) -> Vec<(String, String)> {
        let Question { bounds, rules, .. } = &self.question;
        let pin = |key: &fencepost_engine::keys::About| {
            let in_rules = rules.iter().rfind(|(name, _)| key.has_kafka_name(name));
            let (name, value) = in_rules.or_else(|| bounds.iter().rfind(|(name, _)| key.is_named(name)))?;
            Some((key.name.clone(), key.translated(name, value)))
        };
        general.bounds.iter().filter_map(pin).collect()
    }

    /// Equal for two spellings of one design. The variant matters by itself, because it decides which causes are new.
    fn identity(&self, registry: &Registry) -> Result<String, CliError> {
        let base = registry.resolve(&self.question.base)?;
        let general = self.general(registry)?;
        Ok(format!("{} {:?} {:?}", base.name(), general.changed_rules, self.pins(&general)))
    }

    /// The same design with the events that are otherwise off, unless its own keys decide those. Returns `None` if there are none.
    pub(crate) fn with_more_events(&mut self, registry: &Registry) -> Result<Option<Self>, CliError> {
        let general = self.general(registry)?;
        let (mut events, pins) = (more_events(general.protocol), self.pins(&general));
        events.retain(|(key, _)| pins.iter().all(|(pinned, _)| pinned != key));
        let mut more = self.clone();
        more.label.design += &flags("set", &events);
        more.label.name = if self.label.name == self.label.design {
            more.label.design.clone()
        } else {
            format!("{}, more events", self.label.name)
        };
        more.label.ignored.clear();
        // The file has not asked for these events.
        more.refuses_losses = false;
        // The first hunt has required the effects.
        more.untested =
            [&self.question.rules, &pins, &events].into_iter().flatten().map(|(key, _)| key.clone()).collect();
        more.question.bounds.extend_from_slice(&events);
        self.further_events = events;
        Ok((!self.further_events.is_empty()).then_some(more))
    }
}

fn flags(flag: &str, changes: &Changes) -> String {
    changes.iter().flat_map(|(key, value)| [" --", flag, " ", key, "=", value]).collect()
}
