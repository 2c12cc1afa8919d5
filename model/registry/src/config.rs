//! Configurations that users put together.
//!
//! A name says everything about such a configuration, so it can travel in a trace or to another machine:
//! `PROTOCOL/VARIANT[+MUTANT]/BOUNDS[:KEY=VALUE]...[:rule.KEY=VALUE]...[:unconditional=BOOLEAN][:walks=NUMBER,SEED,STEPS]`.

use std::borrow::Cow;
use std::fmt;
use std::sync::Arc;

use fencepost_bugs::Bug;
pub use fencepost_fixtures::program::key_and_value;
use serde_json::Value;

use super::changes::{about, apply_bounds, changed_bounds};
use super::instance::Typed;
use super::names::Name;
use super::origin::Origin;
use super::registration::Registration;
use super::release::{self, Returned};
use super::rule_set::Naming;
use super::tables::Tables;
use super::{ComparedInstance, Entry, GENERAL, ModelInstance, Registry, STARTERS, UnknownName};
use fencepost_engine::harness::tunable::Tunable;
use fencepost_engine::keys::About;
use fencepost_engine::protocol::{Configuration, Tier, Walks};

/// A configuration's name with changes, as a user or an experiment asks for it.
///
/// Its keys and values are text that nothing has checked yet, and a later value replaces an earlier one. Several
/// questions can mean the same configuration, so compare those of their instances: [`ComparedInstance::question`] has one
/// spelling per configuration. Only [`Self::parse`] reads a name, and only `Display` prints one.
#[derive(Clone, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Question {
    pub base: String,
    pub bounds: Vec<(String, String)>,
    pub rules: Vec<(String, String)>,
    /// The random walks to take instead of a search. A count of zero forces an exhaustive search.
    pub walks: Option<Walks>,
    /// True to check every property in every state, even after an event that it excludes, such as an unclean election.
    pub unconditional: bool,
    /// True if the baseline program of [`Registry::against`] runs it. Only a review of a patch asks such questions.
    pub is_unpatched: bool,
}

/// The longest walk. Each step of a counterexample is kept in memory.
pub const MAX_WALK_STEPS: u64 = 100_000;

/// A [`Question`] whose keys and values are valid, with the model instance that it describes.
///
/// Reports read the bounds and rules from here, so they show the values that were searched, including the defaults.
#[derive(Clone)]
pub struct ResolvedConfig<S = Arc<dyn ModelInstance>> {
    pub instance: S,
    pub protocol: &'static str,
    pub bounds: Vec<About>,
    pub rules: Vec<About>,
    /// If the question names a Kafka release, what the model has of it and where it is not faithful.
    pub assumptions: Option<String>,
    /// Those of the assumptions that follow from the question's own rules and bounds, which even a short report states.
    pub notes: Vec<String>,
    /// The plain rules in which the question differs from its configuration.
    pub changed_rules: Vec<(String, String)>,
    /// A sentence for each of the question's rules that has no effect.
    pub warnings: Vec<String>,
    /// If the name has a release that is the same as a variant within these bounds, the question with that variant.
    pub equivalent: Option<Question>,
    /// True if this program runs it as a patch to another.
    pub is_patched: bool,
}

impl<S> ResolvedConfig<S> {
    pub(super) fn without_rules(instance: S, protocol: &'static str, bounds: Vec<About>) -> Self {
        Self {
            instance,
            protocol,
            bounds,
            rules: Vec::new(),
            assumptions: None,
            notes: Vec::new(),
            changed_rules: Vec::new(),
            warnings: Vec::new(),
            equivalent: None,
            is_patched: false,
        }
    }

    pub(crate) fn map<T>(self, convert: impl FnOnce(S) -> T) -> ResolvedConfig<T> {
        let Self {
            instance,
            protocol,
            bounds,
            rules,
            assumptions,
            notes,
            changed_rules,
            warnings,
            equivalent,
            is_patched,
        } = self;
        let instance = convert(instance);
        ResolvedConfig {
            instance,
            protocol,
            bounds,
            rules,
            assumptions,
            notes,
            changed_rules,
            warnings,
            equivalent,
            is_patched,
        }
    }
}

/// A configuration of this program or of a patch's baseline.
pub type ComparedConfig = ResolvedConfig<Arc<dyn ComparedInstance>>;

impl From<ResolvedConfig> for ComparedConfig {
    fn from(config: ResolvedConfig) -> Self {
        config.map(|instance| instance as Arc<dyn ComparedInstance>)
    }
}

impl ResolvedConfig {
    /// A copy for the code that also takes a baseline's configurations.
    #[must_use]
    pub fn compared(&self) -> ComparedConfig {
        self.clone().into()
    }
}

impl<I: ComparedInstance + ?Sized> ResolvedConfig<Arc<I>> {
    /// See [`ComparedInstance::model`].
    #[must_use]
    pub fn model(&self) -> &'static str {
        self.instance.model()
    }

    /// See [`ComparedInstance::question`].
    #[must_use]
    pub fn question(&self) -> &Question {
        self.instance.question()
    }

    /// The question under whose name the matrix would have its results.
    #[must_use]
    pub fn row(&self) -> &Question {
        self.equivalent.as_ref().unwrap_or_else(|| self.question())
    }

    /// The value of the bound with this name.
    #[must_use]
    pub fn bound(&self, name: &str) -> Option<Value> {
        self.bounds.iter().find(|key| key.name == name).map(|key| key.value.clone())
    }
}

#[derive(Debug, thiserror::Error)]
pub enum QuestionError {
    #[error(transparent)]
    Unknown(#[from] UnknownName),
    #[error("{0}")]
    Invalid(String),
}

impl Question {
    /// The walks that force a search.
    pub const EXHAUSTIVE: Walks = Walks { seed: 0, number: 0, steps: 0 };

    /// The question of a name without changes.
    pub(super) fn unchanged(base: &str) -> Self {
        let question = Self { base: base.to_owned(), ..Self::default() };
        Self { unconditional: question.has_starter_bounds(), ..question }
    }

    /// The protocol, the variant, the mutant and the named bounds, without the changes.
    #[must_use]
    pub fn parts(&self) -> Name<'_> {
        Name::of(&self.base)
    }

    pub fn parse(name: &str) -> Result<Self, QuestionError> {
        let mut parts = name.split(':');
        let mut question = Self::unchanged(parts.next().unwrap_or(""));
        for part in parts {
            let (key, value) = key_and_value(part).map_err(QuestionError::Invalid)?;
            if let Some(rule) = key.strip_prefix("rule.") {
                question.rules.push((rule.to_owned(), value));
            } else if key == "walks" {
                let [Ok(number), Ok(seed), Ok(steps)] = value.split(',').map(str::parse).collect::<Vec<_>>()[..] else {
                    return Err(QuestionError::Invalid(format!("`{part}` is not walks=NUMBER,SEED,STEPS")));
                };
                question.walks = Some(Walks { seed, number, steps });
            } else if key == "unconditional" {
                let invalid = |_| QuestionError::Invalid(format!("`{part}` is not unconditional=true or false"));
                question.unconditional = value.parse().map_err(invalid)?;
            } else {
                question.bounds.push((key, value));
            }
        }
        Ok(question)
    }

    /// A name with these bounds is unconditional unless it says otherwise.
    #[must_use]
    pub fn has_starter_bounds(&self) -> bool {
        STARTERS.contains(&Name::of(&self.base).bounds)
    }
}

impl fmt::Display for Question {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.base)?;
        for (key, value) in &self.bounds {
            write!(formatter, ":{key}={value}")?;
        }
        for (key, value) in &self.rules {
            write!(formatter, ":rule.{key}={value}")?;
        }
        if self.unconditional != self.has_starter_bounds() {
            write!(formatter, ":unconditional={}", self.unconditional)?;
        }
        if let Some(Walks { seed, number, steps }) = self.walks {
            write!(formatter, ":walks={number},{seed},{steps}")?;
        }
        if self.is_unpatched {
            formatter.write_str(" without the patch")?;
        }
        Ok(())
    }
}

impl Registry {
    /// The configuration of this name, registered or not.
    pub fn resolve(&self, name: &str) -> Result<Arc<dyn ModelInstance>, QuestionError> {
        match self.instances().find(|instance| instance.name() == self.unaliased(name)) {
            Some(instance) => Ok(Arc::clone(instance)),
            None => Ok(self.configure(&Question::parse(name)?)?.instance),
        }
    }

    /// Like [`Self::configure`], but an [unpatched](Question::is_unpatched) question goes to the baseline's program.
    pub fn compared(&self, question: &Question) -> Result<ComparedConfig, QuestionError> {
        if !question.is_unpatched {
            return Ok(self.configure(question)?.into());
        }
        let twin = self.configure(&Question { is_unpatched: false, ..question.clone() })?;
        self.baseline.as_ref().expect("only a review of a patch asks for its baseline").configure(twin)
    }

    pub fn configure(&self, question: &Question) -> Result<ResolvedConfig, QuestionError> {
        if question.is_unpatched {
            return Err(QuestionError::Invalid(format!("only the baseline's program can run {question}")));
        }
        if question.walks.is_some_and(|walks| walks.number > 0 && walks.steps == 0) {
            return Err(QuestionError::Invalid("a walk needs at least 1 step".to_owned()));
        }
        if let Some(Walks { steps, .. }) = question.walks.filter(|walks| walks.steps > MAX_WALK_STEPS) {
            return Err(QuestionError::Invalid(format!("a walk has at most {MAX_WALK_STEPS} steps, not {steps}")));
        }
        fencepost_engine::effort::spend(1, |prices| prices.question_ns);
        let mut config = self.with_changes(question)?;
        if question.unconditional && !config.instance.conditions().is_empty() {
            let refused = || QuestionError::Invalid(format!("{} does not support --unconditional", question.base));
            config.instance = config.instance.without_conditions().ok_or_else(refused)?;
            config.equivalent = config.equivalent.map(|other| Question { unconditional: true, ..other });
        }
        if let Some(walks) = question.walks
            && (walks.number > 0).then_some(walks) != config.instance.walks()
        {
            config.instance = config.instance.with_walks(walks);
            config.equivalent = None;
        }
        Ok(ResolvedConfig { is_patched: self.baseline.is_some(), ..config })
    }

    fn with_changes(&self, question: &Question) -> Result<ResolvedConfig, QuestionError> {
        if let Some(finding) = self.finding(&question.base) {
            return self.with_changes(&Question { base: finding.configuration.to_owned(), ..question.clone() });
        }
        let entry = self.entry_of(question.parts());
        if let Some(shipped) = entry.and_then(|entry| entry.shipped) {
            return (shipped.configure)(question);
        }
        let instance = Arc::clone(self.find(&question.base)?);
        let unchanged = Question { base: question.base.clone(), ..Question::default() };
        if !instance.adjusted(&unchanged)?.bounds.is_empty() {
            return instance.adjusted(question);
        }
        if !question.bounds.is_empty() || !question.rules.is_empty() {
            return Err(QuestionError::Invalid(format!("{} has no keys for --set or --rule", question.base)));
        }
        let protocol = entry.expect("a registered configuration has a protocol").name;
        Ok(ResolvedConfig::without_rules(instance, protocol, Vec::new()))
    }

    /// The protocol that has configurations with the first part of this name.
    fn entry_of(&self, name: Name<'_>) -> Option<&Entry> {
        let has = |entry: &Entry, first: usize, variant: Option<&str>| {
            let mut names = entry.instances.iter().take(first).map(|instance| instance.question().parts());
            names.any(|other| other.protocol == name.protocol && variant.is_none_or(|own| own == other.variant))
        };
        // All names of a built-in protocol start alike.
        let fits = |entry: &&Entry| has(entry, if entry.shipped.is_some() { 1 } else { usize::MAX }, None);
        match self.protocols.iter().filter(fits).collect::<Vec<_>>()[..] {
            [] => None,
            [only] => Some(only),
            // The TLA+ modules share a prefix, so the variant decides between them.
            ref all @ [first, ..] => {
                all.iter().copied().find(|entry| has(entry, usize::MAX, Some(name.variant))).or(Some(first))
            }
        }
    }
}

pub(super) fn build<P: Tunable>(
    question: &Question,
    tables: &Tables<P>,
    registration: Registration<P>,
) -> Result<ResolvedConfig, QuestionError> {
    let erased = |Built { configuration, question }| -> Arc<dyn ModelInstance> {
        Arc::new(Typed(configuration, registration, question))
    };
    Ok(configure_from(question, tables)?.map(erased))
}

/// Builds one configuration with its model's own type. For many, [`Registry::configure`] is faster.
pub fn configure<P: Tunable>(question: &Question) -> Result<ResolvedConfig<Configuration<P>>, QuestionError> {
    Ok(configure_from(question, &Tables::new())?.map(|built| built.configuration))
}

/// A configuration, and the question that its name was printed from.
struct Built<P: Tunable> {
    configuration: Configuration<P>,
    question: Question,
}

/// The name and the rules are looked up in `tables`, so that only the bounds cost time.
fn configure_from<P: Tunable>(
    question: &Question,
    tables: &Tables<P>,
) -> Result<ResolvedConfig<Built<P>>, QuestionError> {
    let name = question.parts();
    let origin = tables.origin(&question.base)?;
    let returned = returned(question, tables, &origin);
    // A hunt raises the general bounds later.
    let may_show = |returned: &&Returned| name.mutant.is_none() && (returned.shows || name.bounds == GENERAL);
    let planted =
        returned.as_ref().filter(may_show).filter(|one| origin.release.is_some() && one.bug.protocol == P::NAME);
    let design = tables.rule_set(&origin, question, planted.map(|one| one.bug))?;

    let mut bounds = origin.bounds.clone();
    let mut keys = P::keys(&mut bounds);
    for changes in [&question.bounds, &design.settings] {
        apply_bounds(&question.base, changes, &mut keys, &design.described)?;
    }
    drop(keys);
    P::validate(&bounds, design.mutant).map_err(QuestionError::Invalid)?;
    let described = about(P::keys(&mut bounds));

    let of_release = design.assumptions.as_ref().map(|assumptions| assumptions.within(&described));
    let is_repaired = planted.is_some_and(|one| one.shows && !design.planted.contains(&one.bug));
    let of_bounds = returned.iter().filter(|_| !is_repaired).map(|bug| bug.note(planted.is_some()));
    let of_bounds: Vec<_> = of_bounds.chain(P::blind_spot(&bounds).map(str::to_owned)).collect();
    let assumptions =
        design.notes.iter().chain(&of_release).chain(&of_bounds).cloned().reduce(|all, one| all + " " + &one);

    let mut in_model = Cow::from(&described);
    if let Some(Returned { switch, shows, .. }) = planted {
        // With the bound on, the properties claim what the feature promises. The bug's mutant takes the feature away.
        apply_bounds(&question.base, &[((*switch).to_owned(), shows.to_string())], &mut P::keys(&mut bounds), &[])?;
        in_model = about(P::keys(&mut bounds)).into();
    }
    let bugs = design.planted.iter().filter(|bug| release::has_effect(bug, &in_model));
    let bugs = bugs.filter(|bug| origin.release.as_ref().is_none_or(|release| bug.is_modelled_in(release.version)));
    let bugs = bugs.filter_map(|bug| Some(tables.mutant(bug.mutant.as_ref()?))).collect::<Result<Vec<_>, _>>()?;
    let bugs = if bugs.is_empty() { vec![design.mutant] } else { bugs };
    let idle_fixes = design.idle_fixes.iter().filter_map(|fix| fix.warning(&in_model));
    let warnings = design.warnings.iter().cloned().chain(idle_fixes).collect();

    // A release always keeps its name, because its bugs can take effect when a user or a hunt changes the bounds later.
    let naming = design.as_release.as_ref().unwrap_or(&design.as_variant);
    let has_own_bugs = planted.is_some() || design.kept.iter().any(|bug| release::has_effect(bug, &in_model));
    let is_equivalent = design.as_release.is_some() && !has_own_bugs;
    let equivalent = is_equivalent.then(|| spelled(question, &design.as_variant, &described));
    let Configuration { reason, walks, ref protocol, .. } = tables.templates[naming.template];
    let protocol = protocol.rebuilt(naming.variant, design.rules.clone(), &bugs, bounds);
    let question = spelled(question, naming, &described);
    let configuration = Configuration { name: question.to_string(), tier: Tier::Full, reason, walks, protocol };
    Ok(ResolvedConfig {
        instance: Built { configuration, question },
        protocol: P::NAME,
        bounds: described,
        rules: design.described.clone(),
        assumptions,
        notes: [&design.notes[..], &of_bounds].concat(),
        changed_rules: design.changed_rules.clone(),
        warnings,
        equivalent,
        is_patched: false,
    })
}

/// The question in its one spelling: only the bounds and the rules that differ, under their own names and in their order.
fn spelled(asked: &Question, naming: &Naming, bounds: &[About]) -> Question {
    Question {
        base: naming.base.clone(),
        bounds: changed_bounds(&naming.bounds, bounds),
        rules: naming.rules.clone(),
        walks: None,
        // Any other question becomes unconditional only if its model has conditions.
        unconditional: asked.unconditional && asked.has_starter_bounds(),
        is_unpatched: false,
    }
}

/// The bug that the question's bounds bring back into one of Kafka's designs. Errors in them are left to [`configure`].
fn returned<P: Tunable>(question: &Question, tables: &Tables<P>, origin: &Origin<P>) -> Option<Returned> {
    let switches = Bug::past().filter_map(|bug| bug.returns_without.as_ref());
    let mut keys = switches.filter_map(|[switch, _]| origin.described.iter().find(|key| key.name == *switch));
    let has_switch = keys.any(|key| question.bounds.iter().any(|(name, _)| key.is_named(name)));
    if !has_switch || tables.variants[origin.variant].kafka.is_empty() {
        return None;
    }
    let mut bounds = tables.templates[origin.template].protocol.bounds();
    apply_bounds(&question.base, &question.bounds, &mut P::keys(&mut bounds), &[]).ok()?;
    Returned::in_question(question, &about(P::keys(&mut bounds)))
}
