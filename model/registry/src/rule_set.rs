//! The design that a question's name and rules give together. It is the same within any bounds.

use fencepost_bugs::Bug;
use fencepost_bugs::design::{Changed, Design};
use serde_json::{Value, json};

use super::changes::{about, apply_rules};
use super::config::{Question, QuestionError};
use super::names::Name;
use super::origin::Origin;
use super::release::{self, Assumptions, IdleFix};
use super::rules::options;
use super::tables::Tables;
use fencepost_engine::harness::tunable::Tunable;
use fencepost_engine::keys::{About, Key, text};

pub(super) struct RuleSet<P: Tunable> {
    pub(super) rules: P::Rules,
    pub(super) described: Vec<About>,
    /// The question's rules that are Kafka's names of bounds.
    pub(super) settings: Vec<(String, String)>,
    /// The mutant in the name, unless a fix has replaced it.
    pub(super) mutant: P::Mutant,
    /// The bugs that mutants stand for.
    pub(super) planted: Vec<&'static Bug>,
    /// Those of them that the design had before the question's rules.
    pub(super) kept: Vec<&'static Bug>,
    /// The design's name as a change of the variant that has the same rules, or else of its own.
    pub(super) as_variant: Naming,
    /// Its name as a change of its release, if it has one.
    pub(super) as_release: Option<Naming>,
    /// See the fields of [`ResolvedConfig`](super::config::ResolvedConfig).
    pub(super) changed_rules: Vec<(String, String)>,
    pub(super) notes: Vec<String>,
    pub(super) warnings: Vec<String>,
    pub(super) idle_fixes: Vec<IdleFix>,
    pub(super) assumptions: Option<Assumptions>,
}

/// One way to name a design: as a known configuration with changes.
pub(super) struct Naming {
    /// The name without changes, and the bounds that it has.
    pub(super) base: String,
    pub(super) bounds: Vec<About>,
    /// The changed rules.
    pub(super) rules: Vec<(String, String)>,
    pub(super) variant: &'static str,
    /// The index of the configuration to copy.
    pub(super) template: usize,
}

impl<P: Tunable> RuleSet<P> {
    /// Applies the question's rules, and ignores its bounds. `returned` is a bug that those bounds add to the design.
    pub(super) fn new(
        tables: &Tables<P>,
        origin: &Origin<P>,
        question: &Question,
        returned: Option<&'static Bug>,
    ) -> Result<Self, QuestionError> {
        let (family, variant) = (tables.family(), &tables.variants[origin.variant]);
        let (mut name, mut mutant, mut start) = (question.parts(), origin.mutant, origin.design.clone());
        returned.inspect(|bug| start.plant(bug, true));
        let given = start.clone();
        let Changed { mut design, plain, notes, warnings } =
            family.changed(&start, &question.rules).map_err(QuestionError::Invalid)?;
        // A key that is a Kafka setting is accepted by both `--set` and `--rule`.
        let is_setting = |(name, _): &(String, String)| origin.described.iter().any(|key| key.has_kafka_name(name));
        let (settings, plain): (Vec<_>, Vec<_>) = plain.into_iter().partition(is_setting);
        let with_rules = |changes: &[(String, String)]| {
            let mut rules = variant.rules.clone();
            apply_rules(&question.base, changes, &mut rule_keys(&tables.schema, &mut rules), &origin.described)?;
            Ok::<_, QuestionError>(rules)
        };
        // This only checks the keys and values as the user wrote them. The design also has the rules of fixes.
        with_rules(&plain)?;
        let own = design.rules.clone().into_iter().filter(|(key, value)| text(&variant.rules[key]) != *value);
        let mut rules = with_rules(&own.collect::<Vec<_>>())?;

        let changed_rules = design.changes_from(&start);
        let applied =
            family.own_fixes().filter(|fix| design.has(fix) && !start.has(fix)).filter_map(|fix| fix.as_past());
        let assumptions = origin.release.as_ref().and_then(|release| release.assumptions(&applied.collect::<Vec<_>>()));
        if name.mutant.is_some() && !start.planted.is_empty() {
            // The mutant stands for one of Kafka's bugs. It stays in the name unless a fix changes the design's mutants.
            if design.planted == std::mem::take(&mut start.planted) {
                design.planted.clear();
            } else {
                // The mutant has replaced the release's bugs, which the release's name alone would bring back.
                (name.mutant, mutant, start.release) = (None, tables.mutants[0].0, None);
            }
        }
        release::check_planted(&design.planted, name.mutant).map_err(QuestionError::Invalid)?;
        let (kept, added): (Vec<_>, Vec<_>) =
            design.planted.iter().copied().partition(|bug| start.planted.contains(bug));
        let mut described = about(rule_keys(&tables.schema, &mut rules));
        described
            .extend(start.planted.iter().chain(&added).map(|bug| release::key_of(bug, design.planted.contains(bug))));

        // If the changed rules equal those of a known variant, use that variant's name. A driver needs it to replay the traces.
        let same = std::iter::once(variant).chain(&tables.variants).find(|one| one.rules == rules).unwrap_or(variant);
        let template = tables.template(Name { variant: same.name, ..name })?;
        let as_variant = Naming {
            base: Name { variant: same.name, ..name }.to_string(),
            bounds: about(P::keys(&mut tables.templates[template].protocol.bounds())),
            rules: design.changes_from(&Design { planted: kept.clone(), ..family.starting_from(same, None) }),
            variant: same.name,
            template,
        };
        let as_release = start.release.map(|release| Naming {
            base: Name { variant: &release.to_string(), ..name }.to_string(),
            bounds: with_feature_of(returned, origin.described.clone()),
            rules: design.changes_from(&start),
            variant: variant.name,
            template: origin.template,
        });
        Ok(Self {
            rules: serde_json::from_value(rules).expect("the values come from the rules' schema"),
            idle_fixes: release::idle_fixes(&family, &question.rules, [&given, &design]),
            planted: design.planted,
            described,
            settings,
            mutant,
            kept,
            as_variant,
            as_release,
            changed_rules,
            notes,
            warnings,
            assumptions,
        })
    }
}

/// Switches on the feature whose absence brings the bug back. A name must say that it is off, even where that is the default.
fn with_feature_of(bug: Option<&Bug>, mut bounds: Vec<About>) -> Vec<About> {
    if let Some([switch, _]) = bug.and_then(|bug| bug.returns_without.as_ref()) {
        bounds.iter_mut().filter(|key| key.name == *switch).for_each(|key| key.value = json!(true));
    }
    bounds
}

fn rule_keys<'a>(schema: &Value, rules: &'a mut Value) -> Vec<Key<'a>> {
    let key = |(name, value): (&String, &'a mut Value)| {
        let field = &schema["properties"][name];
        let options = match options(schema, name) {
            Some(options) => options.iter().map(|option| option["const"].clone()).collect(),
            None => vec![json!(true), json!(false)],
        };
        let help = field["description"].as_str().unwrap_or("").trim_end_matches('.');
        Key::choice(name, value, options.into_iter().map(|option| (option.clone(), option)), help)
    };
    rules.as_object_mut().expect("rules are a struct").iter_mut().map(key).collect()
}
