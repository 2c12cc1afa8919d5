//! `export` without `--check`: searches for the goals, and writes their traces.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

use fencepost_fixtures::yaml;
use fencepost_registry::{Entry, Registry};
use fencepost_run::{OutputFolder, Outputs, update_file};

use super::directory::at;
use super::report::KEPT;
use super::{
    Contained, ExportError, Made, Options, Report, chosen, chosen_cases, contained, file, files_of, gaps, known,
    seek_all, selects, to_yaml, with_covering_traces,
};
use crate::traces;

/// Writes the traces of the goals. Without a filter, also removes its own files that no goal produces any more.
///
/// A run that is cut short writes no file.
pub fn export(registry: &Registry, options: &Options) -> Result<Report, ExportError> {
    known(registry, &options.globs)?;
    let options = &with_covering_traces(registry, options, |file| !file.exists())?;
    let mut directory = open(registry, options)?;
    let mut report = Report::default();
    let mut output = Output::default();
    for entry in &registry.protocols {
        export_protocol(entry, options, &mut output, &mut report)?;
        if report.cut || options.limits.reached(0).is_some() {
            return Ok(Report { cut: true, ..Report::default() });
        }
    }
    let written = output
        .traces
        .iter()
        .try_for_each(|(path, text)| directory.write(path, text).map(|change| report.changes.extend(change)));
    // After a failed write, the manifest must still list the files that were written.
    directory.save_manifest()?;
    written?;
    for (path, text) in &output.goal_records {
        report.changes.extend(update_file(path, text)?);
    }
    // Remove obsolete files only after a complete, successful export. Otherwise a trace that failed to regenerate would
    // look obsolete.
    if options.globs.is_empty() && report.faults.is_empty() {
        for path in files_of(&options.directory, registry)?.iter().filter(|path| !output.traces.contains_key(*path)) {
            let action = if directory.remove(path)? { "removed" } else { KEPT };
            report.changes.push(format!("{action}: {}", path.display()));
        }
        directory.save_manifest()?;
        report.gaps = gaps::gaps(registry, &output.made, &options.directory);
    }
    Ok(report)
}

/// Checks every output path before the searches start.
fn open<'a>(registry: &Registry, options: &'a Options) -> Result<OutputFolder<'a>, ExportError> {
    let directory = OutputFolder::open(&options.directory)?;
    for entry in &registry.protocols {
        let (goals, cases) = (chosen(entry, &options.globs)?, traces::case_ids(entry));
        let cases = cases.iter().filter(|id| selects(&options.globs, id));
        for id in goals.iter().flat_map(|(goal, _)| goal.trace_ids()).chain(cases) {
            directory.check(&file(&options.directory, id))?;
        }
        let record = Contained::file(options, entry.name);
        if options.goals == options.directory {
            directory.check(&record)?;
        } else if options.globs.is_empty() {
            Outputs::default().claim_update(&record).map_err(at(&record))?;
        }
    }
    Ok(directory)
}

/// The files of an export, held back until all searches have finished.
#[derive(Default)]
struct Output {
    traces: BTreeMap<PathBuf, String>,
    goal_records: BTreeMap<PathBuf, String>,
    made: Vec<Made>,
}

fn export_protocol(
    entry: &Entry,
    options: &Options,
    output: &mut Output,
    report: &mut Report,
) -> Result<(), ExportError> {
    let goals = chosen(entry, &options.globs)?;
    let whole = options.globs.is_empty();
    let sought = seek_all(entry.name, &goals, options.threads, &options.limits)?;
    if sought.cut.is_some() {
        report.cut = true;
        return Ok(());
    }
    let recorded = Contained::read(options, entry)?.contained;
    let contained = if whole { contained(&goals, &sought.paths) } else { BTreeMap::new() };
    for (index, ((goal, instance), path)) in goals.iter().zip(&sought.paths).enumerate() {
        let Some(path) = path else {
            report.faults.push(format!("{}: the goal is unreachable in {}", goal.id, instance.name()));
            continue;
        };
        // Skip a trace that is a prefix of another. A filtered export does not have all paths, so it uses the stored
        // list of such traces.
        if contained.contains_key(&index) || (!whole && recorded.contains_key(goal.id.as_str())) {
            report.contained += 1;
            continue;
        }
        let mut documents =
            vec![(traces::of(instance.as_ref()).trace(goal, path), Some((Arc::clone(instance), path.clone())))];
        if goal.twin.is_some() {
            documents.push((traces::of(instance.as_ref()).twin(goal, path), None));
        }
        for (document, from) in documents {
            match document {
                Ok(document) => {
                    let path = file(&options.directory, &document.header().id);
                    let text = to_yaml(&document)?;
                    // Parse the text back, so that no invalid trace is written.
                    match fencepost_fixtures::reader::document(&text) {
                        Ok(read) if read == document => {}
                        Ok(_) => report.faults.push(format!("{}: it does not read back as it was written", goal.id)),
                        Err(error) => {
                            report.faults.push(format!("{}: invalid trace: {error}", goal.id));
                            continue;
                        }
                    }
                    output.traces.insert(path, text);
                    output.made.push(Made { document, from });
                    report.traces += 1;
                }
                Err(error) => report.faults.push(format!("{}: {error}", goal.id)),
            }
        }
    }
    for case in chosen_cases(entry, &options.globs) {
        output.traces.insert(file(&options.directory, &case.header().id), to_yaml(&case)?);
        report.traces += 1;
    }
    if whole {
        let names = |index: &usize| goals[*index].0.id.to_string();
        let contained = contained.iter().map(|(index, other)| (names(index), names(other))).collect();
        let path = Contained::file(options, entry.name);
        let text = yaml::to_string(&Contained { contained })
            .map_err(|error| ExportError::Syntax { path: path.clone(), message: error.message })?;
        output.goal_records.insert(path, text);
    }
    Ok(())
}
