//! Reads what the user has named: bugs, built-in traces, and saved histories and traces, each of which gets its own id.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use fencepost_fixtures::program::{input_files, is_same_file};
use fencepost_fixtures::reader::Reader;
use fencepost_fixtures::{Document, Fixture, TraceId};

use crate::assessment::Requirements;
use crate::judges::Mode;
use crate::judges::file::{Saved, is_history};
use crate::replay::bugs::{bugs_of, exported_for, names_bugs, require_traces, similar_name};
use crate::replay::selection::{names_built_in_traces, select};

/// The most characters of a file's name in an id.
const STEM_LIMIT: usize = 90;

#[derive(Default)]
pub(super) struct Selection {
    histories: Vec<Saved>,
    traces: Vec<Fixture>,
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
            match input_files(argument) {
                Err(_) if !argument.exists() => errors.push(format!(
                    "`{name}` is no file, folder, bug or built-in trace. `fencepost-conformance list` names the traces{}", similar_name(&name).unwrap_or_default()
                )),
                Err(error) => errors.push(format!("cannot read {error}")),
                Ok(mut found) => {
                    found.retain(|file| file == argument || !list.is_some_and(|list| is_same_file(file, list)));
                    if found.is_empty() {
                        errors.push(format!("{name} has no YAML file"));
                    }
                    paths.extend(found);
                }
            }
        }
        let mut seen = BTreeSet::new();
        for path in paths.iter().filter(|path| seen.insert(path.canonicalize().unwrap_or_else(|_| (*path).clone()))) {
            if is_history(path) {
                errors.extend(Saved::read(path, &Mode::all()).map(|saved| files.histories.push(saved)).err());
                continue;
            }
            // Two runs can save different traces under one id, so each file has its own reader.
            match Reader::new().file(path) {
                Err(error) => errors.push(error.to_string()),
                Ok(stream) => {
                    for trace in stream {
                        errors.extend(trace.map(|trace| files.traces.push(trace)).err().map(|error| error.to_string()));
                    }
                }
            }
        }
        if errors.is_empty() { Ok(files) } else { Err(errors) }
    }

    /// Returns the traces and the histories of the files, with ids that no other trace among the `planned` has.
    pub(super) fn into_files(
        self,
        planned: &[Document],
        requirements: &mut Requirements,
    ) -> (Vec<Document>, Vec<(TraceId, Saved)>) {
        let mut ids: BTreeSet<_> = planned.iter().map(|it| it.header().id.clone()).collect();
        let mut traces = Vec::new();
        let mut unique = |id: &str| {
            let numbered = (2..).map(|number| format!("{}-{number}", &id[..id.len().min(TraceId::LIMIT - 8)]));
            let mut candidates =
                [id.to_owned()].into_iter().chain(numbered).map(|id| id.parse::<TraceId>().expect("a valid id"));
            candidates.find(|id| ids.insert(id.clone())).expect("the numbers do not end")
        };
        for Fixture { mut document, source, .. } in self.traces {
            if planned.contains(&document) {
                requirements.files.entry(source).or_default().push(document.header().id.clone());
                continue;
            }
            document.header_mut().id = unique(document.header().id.as_str());
            requirements.files.entry(source).or_default().push(document.header().id.clone());
            traces.push(document);
        }
        let identify = |saved: Saved| {
            let stem = saved.path.file_stem().unwrap_or_default().to_string_lossy().to_ascii_lowercase();
            let word = stem.chars().map(|it| if it.is_ascii_alphanumeric() { it } else { '-' }).take(STEM_LIMIT);
            (unique(&format!("{}/saved/{}", saved.mode.protocol(), word.collect::<String>())), saved)
        };
        (traces, self.histories.into_iter().map(identify).collect())
    }
}
