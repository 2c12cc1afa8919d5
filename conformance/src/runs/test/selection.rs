//! Reads what the user has named: bugs, built-in traces, and saved histories and traces, each of which gets its own id.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use fencepost_fixtures::program::is_same_file;
use fencepost_fixtures::reader::{Reader, find};
use fencepost_fixtures::{Document, Fixture, TraceId};

use crate::assessment::Requirements;
use crate::judges::Mode;
use crate::judges::file::{Saved, is_history};
use crate::replay::bugs::{bugs_of, exported_for, names_bugs, require_traces, similar_name};
use crate::replay::built_in::is_built_in;
use crate::replay::plan::{Selected, Selector};
use crate::replay::selection::{checked, names_built_in_traces, select};

/// The most characters of a file's name in an id.
const STEM_LIMIT: usize = 90;

#[derive(Default)]
pub(super) struct Selection {
    /// Each with the argument that has led to it.
    histories: Vec<(String, Saved)>,
    traces: Vec<(String, Fixture)>,
    /// Each name of a bug, id or pattern, with the built-in traces that it selects.
    pub(super) names: Vec<(String, Vec<Document>)>,
}

impl Selection {
    /// Returns every error. `list` is the expectation list, which may lie in one of the folders.
    pub(super) fn read(arguments: &[PathBuf], list: Option<&Path>) -> Result<Self, Vec<String>> {
        let (mut paths, mut errors, mut files) = (Vec::new(), Vec::new(), Self::default());
        for argument in arguments {
            let name = argument.to_string_lossy().into_owned();
            if names_bugs(&name)
                || names_built_in_traces(&name)
                || (exported_for(&name).is_some() && !argument.exists())
            {
                let has_histories = bugs_of(&name).iter().any(|fix| super::plan::history_test(fix).is_some());
                errors.extend(require_traces(&name).err().filter(|_| !has_histories));
                let traces = select(std::slice::from_ref(&name)).unwrap_or_default();
                files.names.push((name, traces.into_iter().map(|fixture| fixture.document).collect()));
                continue;
            }
            match find(&name) {
                Err(_) if !argument.exists() => errors.push(format!(
                    "`{name}` is no file, folder, bug or built-in trace. `fencepost-conformance list` names the traces{}", similar_name(&name).unwrap_or_default()
                )),
                Err(error) => errors.push(error.to_string()),
                Ok(mut found) => {
                    found.retain(|file| file == argument || !list.is_some_and(|list| is_same_file(file, list)));
                    if found.is_empty() {
                        errors.push(format!("{name} has no YAML file"));
                    }
                    paths.extend(found.into_iter().map(|path| (name.clone(), path)));
                }
            }
        }
        let mut seen = BTreeSet::new();
        for (name, path) in &paths {
            if !seen.insert(path.canonicalize().unwrap_or_else(|_| path.clone())) {
                continue;
            }
            if is_history(path) {
                errors.extend(
                    Saved::read(path, &Mode::all()).map(|saved| files.histories.push((name.clone(), saved))).err(),
                );
                continue;
            }
            // Two runs can save different traces under one id, so each file has its own reader.
            match Reader::new().file(path) {
                Err(error) => errors.push(error.to_string()),
                Ok(stream) => {
                    for trace in stream.map(checked) {
                        match trace {
                            Ok(trace) => files.traces.push((name.clone(), trace)),
                            Err(error) => errors.push(error.to_string()),
                        }
                    }
                }
            }
        }
        if errors.is_empty() { Ok(files) } else { Err(errors) }
    }

    /// Adds the traces of the files to the `selected` ones, and returns the histories. Each gets an id of its own.
    pub(super) fn add_files(
        self,
        selected: &mut Vec<Selected>,
        requirements: &mut Requirements,
    ) -> Vec<(TraceId, Saved)> {
        let mut ids: BTreeSet<_> = selected.iter().map(|it| it.trace.header().id.clone()).collect();
        let mut unique = |id: &str| {
            let numbered = (2..).map(|number| format!("{}-{number}", &id[..id.len().min(TraceId::LIMIT - 8)]));
            let mut candidates =
                [id.to_owned()].into_iter().chain(numbered).map(|id| id.parse::<TraceId>().expect("a valid id"));
            candidates.find(|id| ids.insert(id.clone())).expect("the numbers do not end")
        };
        for (argument, Fixture { document: mut trace, source, .. }) in self.traces {
            let by = vec![Selector::File(argument.clone()).of(&source)];
            let own = requirements.arguments.entry(argument).or_default();
            // A built-in trace is played once, however many copies of it there are.
            let earlier = selected.iter().find(|it| it.trace.header().id == trace.header().id);
            if earlier.is_some_and(|it| is_built_in(&it.trace)) && is_built_in(&trace) {
                own.push(trace.header().id.clone());
                continue;
            }
            trace.header_mut().id = unique(trace.header().id.as_str());
            own.push(trace.header().id.clone());
            selected.push(Selected { trace, by });
        }
        let mut histories = Vec::new();
        for (argument, saved) in self.histories {
            let stem = saved.path.file_stem().unwrap_or_default().to_string_lossy().to_ascii_lowercase();
            let word = stem.chars().map(|it| if it.is_ascii_alphanumeric() { it } else { '-' }).take(STEM_LIMIT);
            let id = unique(&format!("{}/saved/{}", saved.mode.protocol(), word.collect::<String>()));
            requirements.arguments.entry(argument).and_modify(|own| own.push(id.clone()));
            histories.push((id, saved));
        }
        histories
    }
}
