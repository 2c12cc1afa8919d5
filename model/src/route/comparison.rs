//! The designs that the name of a KIP or a bug compares. Each column derives from its table's first, so all have equal bounds.

use fencepost_bugs::KafkaRelease;
use fencepost_bugs::Status;
use fencepost_bugs::names::normalized;
use fencepost_engine::keys::text;
use fencepost_registry::config::{Question, QuestionError, ResolvedConfig};
use fencepost_registry::names::Name;
use fencepost_registry::{GENERAL, Registry};

use super::designs::{Kip, Wording};
use super::nouns::meant_keys;
use super::{NamedBug, Proposal, designs, in_release, kafka_bugs_named, release_of, with_meant_keys};
use crate::cause::repaired;

/// A column of the table of a KIP or a bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum, strum::Display)]
#[strum(serialize_all = "lowercase")]
pub(crate) enum Column {
    /// The design before the KIP or the fix
    Before,
    /// That design with the KIP or the fix
    With,
    /// That one with the user's rules too.
    #[value(skip)]
    Change,
    /// The latest release of Kafka
    Latest,
}

/// Several designs within the same bounds.
#[derive(Clone)]
pub(crate) struct Table {
    /// The first is [`Column::Before`]. The latest release is missing if it is that design, or lacks its bounds.
    pub(crate) columns: Vec<(Column, ResolvedConfig)>,
    /// The bounds in words and the rows of a KIP's table. A bug's rows follow from its violations.
    pub(crate) wording: Option<&'static Wording>,
    /// The user's bounds, conditions and walks, if they change this table. Their `base` means nothing.
    pub(crate) changes: Option<Question>,
}

/// What the name of a KIP or of one bug runs.
#[derive(Clone, Default)]
pub(crate) struct Comparison {
    pub(crate) name: String,
    pub(crate) kip: Option<&'static Kip>,
    /// Each bug with the tables of which one must show it in its first column. A KIP need not print such a table.
    pub(crate) bugs: Vec<(NamedBug, Vec<Table>)>,
    pub(crate) tables: Vec<Table>,
    /// Each list has a base, and then that base with each alternative's rules. Empty unless the user has asked for them.
    pub(crate) alternatives: Vec<Vec<ResolvedConfig>>,
    /// Empty unless the user has asked for them.
    pub(crate) rejected: Vec<Rejected>,
}

/// A design that a KIP did not take, in the bounds that show its flaw.
#[derive(Clone)]
pub(crate) struct Rejected {
    pub(crate) name: &'static str,
    pub(crate) config: ResolvedConfig,
    /// The design that was taken instead, within the same bounds.
    pub(crate) taken: ResolvedConfig,
    pub(crate) proposal: &'static Proposal,
    pub(crate) changes: Option<Question>,
}

impl Table {
    pub(crate) fn column(&self, wanted: Column) -> Option<&ResolvedConfig> {
        let is_latest = |config: &&ResolvedConfig| wanted == Column::Latest && is_today(config);
        let own = self.columns.iter().find(|(column, _)| *column == wanted).map(|(_, config)| config);
        own.or_else(|| Some(self.before()).filter(is_latest))
    }

    pub(crate) fn before(&self) -> &ResolvedConfig {
        &self.columns[0].1
    }
}

fn is_today(config: &ResolvedConfig) -> bool {
    release_of(config.instance.as_ref()) == Some(KafkaRelease::latest())
}

/// What the user has typed: a name, and the rules, bounds, conditions and walks that change its tables.
struct Asked<'a> {
    name: &'a str,
    changes: &'a Question,
    registry: &'a Registry,
}

impl Comparison {
    /// The table of one bug. `name` is what the user typed.
    pub(crate) fn of_bug(
        bug: NamedBug,
        name: &str,
        changes: &Question,
        registry: &Registry,
    ) -> Result<Self, QuestionError> {
        let asked = Asked { name, changes, registry };
        let mut tables = vec![asked.table_of(&bug)?];
        asked.add_rules(&mut tables)?;
        Ok(Self { name: bug.name(), bugs: vec![(bug, tables.clone())], tables, ..Self::default() })
    }

    /// Returns `None` unless the name is that of a KIP with a comparison.
    pub(crate) fn of_kip(
        name: &str,
        changes: &Question,
        with_alternatives: bool,
        registry: &Registry,
    ) -> Result<Option<Self>, QuestionError> {
        let Some((name, kip)) = designs().kips.get_key_value(&normalized(name).to_uppercase()) else { return Ok(None) };
        let (asked, mut all) =
            (Asked { name, changes, registry }, Self { name: name.clone(), kip: Some(kip), ..Self::default() });
        for (before, wording) in &kip.promises {
            let applied = |mut question: Question| {
                question.rules.push((name.clone(), "applied".to_owned()));
                Some(question)
            };
            all.tables.push(Table { wording: Some(wording), ..asked.table(before, &applied)? });
        }
        asked.add_rules(&mut all.tables)?;
        for bug in kafka_bugs_named(name).into_iter().filter_map(NamedBug::of) {
            // Within the user's bounds, the KIP's tables themselves must show the bug.
            let mut tables = all.tables.clone();
            tables.retain(|table| table.before().protocol == Name::of(&bug.shortest.configuration).protocol);
            if tables.iter().all(|table| table.changes.is_none()) {
                let changes = if tables.is_empty() { changes } else { &Question::default() };
                tables = vec![Asked { changes, ..asked }.table_of(&bug)?];
            }
            all.bugs.push((bug, tables));
        }
        for name in kip.rejected.iter().filter(|_| with_alternatives) {
            let proposal = &designs().proposals[name];
            let (question, changes) = asked.changed(&proposal.configuration)?;
            let taken = registry.configure(&proposal.taken(&question))?;
            all.rejected.push(Rejected { name, config: registry.configure(&question)?, taken, proposal, changes });
        }
        // The other designs have bounds of their own, so they do not answer a question about the user's.
        if !with_alternatives || all.tables.iter().any(|table| table.changes.is_some()) {
            return Ok(Some(all));
        }
        let with_rules = |base: &str, rules: &str| {
            let parts: Vec<_> = [base].into_iter().chain(rules.split_whitespace()).collect();
            registry.configure(&Question::parse(&parts.join(":rule."))?)
        };
        for (base, alternatives) in &kip.alternatives {
            let rules = [""].into_iter().chain(alternatives.iter().map(String::as_str));
            all.alternatives.push(rules.map(|rules| with_rules(base, rules)).collect::<Result<_, _>>()?);
        }
        Ok(Some(all))
    }
}

impl Asked<'_> {
    fn table_of(&self, bug: &NamedBug) -> Result<Table, QuestionError> {
        self.table(&bug.shortest.configuration, &|question| Some(repaired(&question, [bug.safe_fix()?])))
    }

    fn table(
        &self,
        configuration: &str,
        with_fix: &dyn Fn(Question) -> Option<Question>,
    ) -> Result<Table, QuestionError> {
        let (registry, (question, changes)) = (self.registry, self.changed(configuration)?);
        let before = registry.configure(&question)?;
        let with = with_fix(before.instance.question().clone()).map(|with| registry.configure(&with)).transpose()?;
        // The latest release has the name of its row in the matrix, if it equals one.
        let today = || {
            let release = registry.configure(&in_release(before.question(), KafkaRelease::latest(), registry)?)?;
            registry.configure(release.row())
        };
        let latest = if is_today(&before) { None } else { today().ok() };
        let columns = [(Column::Before, Some(before)), (Column::With, with), (Column::Latest, latest)];
        let columns = columns.into_iter().filter_map(|(column, config)| Some((column, config?))).collect();
        Ok(Table { columns, wording: None, changes })
    }

    /// Adds the user's rules on top of the fix, in each table whose model has them.
    fn add_rules(&self, tables: &mut [Table]) -> Result<(), QuestionError> {
        let add = |table: &mut Table| {
            let mut question = table.column(Column::With).unwrap_or(table.before()).instance.question().clone();
            question.rules.extend_from_slice(&self.changes.rules);
            let at = table.columns.iter().filter(|(column, _)| *column != Column::Latest).count();
            table.columns.insert(at, (Column::Change, self.registry.configure(&question)?));
            Ok(())
        };
        let results: Vec<_> = tables.iter_mut().filter(|_| !self.changes.rules.is_empty()).map(add).collect();
        results.into_iter().reduce(|first, second| second.or(first)).unwrap_or(Ok(()))
    }

    /// `configuration` with the user's bounds, conditions and walks, and those changes if they have an effect.
    ///
    /// The bugs of the name can belong to several models. A bound then applies to those that it fits best.
    fn changed(&self, configuration: &str) -> Result<(Question, Option<Question>), QuestionError> {
        let Self { name, changes, registry } = *self;
        // A model can have the key for such a value, only the key, only a word like it, or nothing.
        let fit = |protocol: &str, (key, value): &(String, String)| {
            let general = Question { base: format!("{protocol}/fixed/{GENERAL}"), ..Question::default() };
            let config = registry.configure(&general).ok()?;
            let is_number = |text: &str| text.trim_start_matches('[').starts_with(|first: char| first.is_ascii_digit());
            let own = config.bounds.iter().find(|own| own.is_named(key));
            let own = own.map(|own| is_number(&text(&own.value)) == is_number(&own.translated(key, value)));
            Some((own, meant_keys(&config, key).is_some() || own.is_some()))
        };
        let (mut question, mut changes) =
            (Question::parse(configuration)?, Question { rules: Vec::new(), ..changes.clone() });
        let unchanged = registry.configure(&question)?;
        changes.bounds.retain(|bound| {
            let own = fit(unchanged.protocol, bound);
            !kafka_bugs_named(name).iter().any(|bug| bug.status == Status::Past && fit(bug.protocol, bound) > own)
        });
        question.bounds.extend_from_slice(&changes.bounds);
        question.walks = changes.walks.or(question.walks);
        question.unconditional |= changes.unconditional;
        let config =
            registry.configure(&question).map_err(|error| match with_meant_keys(error, &question, registry) {
                QuestionError::Invalid(message) => {
                    QuestionError::Invalid(format!("{name} in {}: {message}", question.base))
                }
                other @ QuestionError::Unknown(_) => other,
            })?;
        Ok((question, (config.instance.name() != unchanged.instance.name()).then_some(changes)))
    }
}
