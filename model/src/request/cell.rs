//! The cell of a table that `--violates` and `--column` select in `show` and `explore`.

use fencepost_registry::Registry;
use fencepost_registry::config::Question;

use super::limits::LimitArgs;
use super::overrides::Overrides;
use super::selection::{Search, known, modelled};
use crate::error::CliError;
use crate::route::{Column, Comparison};
use crate::terminal::warn;

/// The configuration of the cell that a bug's name and a property select in the table of `check`. Without a column, that is
/// the first one in which the property fails. Without a property, it is that column of the first table.
pub(crate) fn configuration(
    name: &str,
    (violates, column): (Option<&str>, Option<Column>),
    overrides: &Overrides,
    limits: &LimitArgs,
    registry: &Registry,
) -> Result<Option<String>, CliError> {
    let is_bug = (violates.is_some() || column.is_some()) && !known(name, registry).is_empty();
    let kip = if is_bug { Comparison::of_kip(name, &Question::default(), false, registry)? } else { None };
    let Some(kip) = kip else {
        let Some(column) = column else { return Ok(None) };
        let design = of_bug(name, column, registry)?;
        if violates.is_none() {
            warn(&format!("--column {column} of {name} is {design}"));
        }
        return Ok(Some(design));
    };
    let instance_of = |table: usize, column| &kip.tables[table].column(column).expect("a KIP has it").instance;
    let name_of = |table, column| instance_of(table, column).name().to_owned();
    if let (None, Some(column)) = (violates, column) {
        let design = name_of(0, column);
        warn(&format!("--column {column} of {} is {design}", kip.name));
        return Ok(Some(design));
    }
    let mut rows = Vec::new();
    let rows_of = |table: usize| kip.tables[table].wording.into_iter().flat_map(|wording| &wording.properties);
    for (table, instance) in kip.tables.iter().map(|table| &table.before().instance).enumerate() {
        let index = violates.and_then(|property| instance.find_property(property).ok());
        let is_row = |index: &usize| rows_of(table).any(|row| instance.find_property(row) == Ok(*index));
        rows.extend(index.map(|index| (!is_row(&index), table, index)));
    }
    let found = rows.into_iter().min();
    let Some((_, table, property)) = found.filter(|(is_other, table, _)| !is_other || *table > 0 || column.is_some())
    else {
        if found.is_some() {
            return Ok(None);
        }
        let rows: String = (0..kip.tables.len()).flat_map(rows_of).flat_map(|name| ["\n  ", name]).collect();
        let problem = format!("there is no property `{}`", violates.unwrap_or_default());
        return Err(CliError::Invalid(format!("{problem}; the table of {} has these rows:{rows}", kip.name)));
    };
    let changes = overrides.applied_to(Question::default(), None);
    let fails = |column: &Column| {
        let question = overrides.applied_to(instance_of(table, *column).question().clone(), None);
        registry.configure(&question).is_ok_and(|config| {
            let (counted, _) = Search::start(limits).count(config.instance.as_ref(), Some(property));
            counted.cut.is_some() || counted.failed >> property & 1 == 1
        })
    };
    // With the KIP's own bounds, every row fails before it. A rule always changes that design.
    let may_differ = column.is_none() && overrides.change_keys() && changes.rules.is_empty();
    let first = [Column::Before, Column::With, Column::Latest].into_iter().filter(|_| may_differ).find(fails);
    if let Some(later) = first.filter(|column| *column != Column::Before) {
        warn(&format!("the property does not fail before {}, so this is --column {later}", kip.name));
    }
    Ok(Some(name_of(table, column.or(first).unwrap_or(Column::Before))))
}

/// The configuration in a column of the table of a bug that is no KIP with a comparison.
fn of_bug(name: &str, column: Column, registry: &Registry) -> Result<String, CliError> {
    let bug = modelled(name, known(name, registry), registry)?.into_iter().next();
    let bug = bug.ok_or(CliError::Usage("--column needs the name of a KIP, a Jira issue or a finding"))?;
    let tables = Comparison::of_bug(bug, name, &Question::default(), registry)?.tables;
    let why = if column == Column::With { "no rule of its model fixes it" } else { "that model lacks its bounds" };
    let design = tables[0].column(column).map(|config| config.instance.name().to_owned());
    design.ok_or_else(|| CliError::Invalid(format!("{name} has no column `{column}`: {why}")))
}
