//! The pages of a user's own questions. Two questions never share a page or a row of the index, even if their runs are equal.

use std::path::Path;
use std::sync::Arc;

use fencepost_engine::path::Indices;
use fencepost_fixtures::program::printable;
use fencepost_registry::ModelInstance;
use fencepost_registry::names::trace_id_prefix;
use serde::Serialize;

use super::catalogue::Counterexample;
use super::report::Headline;

/// Steps that violate nothing.
#[derive(Serialize)]
pub(crate) struct PlainRun {
    /// The name in URLs and file names.
    pub(crate) slug: String,
    pub(super) title: String,
    #[serde(skip)]
    pub(super) instance: Arc<dyn ModelInstance>,
    #[serde(skip)]
    pub(super) path: Indices,
    /// The steps of a story, each with the number of the model's steps before it.
    headings: Vec<(usize, String)>,
    /// Sentences on the result.
    results: Vec<String>,
    /// The question file or the report that it comes from.
    file: Option<String>,
}

impl PlainRun {
    pub(crate) fn new(
        instance: &Arc<dyn ModelInstance>,
        path: Indices,
        title: Option<String>,
        headings: Vec<(usize, String)>,
        results: Vec<String>,
    ) -> Self {
        let name = trace_id_prefix(&format!("{}:{path}", instance.name()));
        let slug = name.replace(|c: char| !c.is_ascii_alphanumeric() && c != '.', "-");
        let title = title.unwrap_or_else(|| format!("A scenario in {}", instance.name()));
        Self { slug, title, instance: Arc::clone(instance), path, headings, results, file: None }
    }
}

#[derive(Default)]
pub(crate) struct OwnPages {
    pub(crate) counterexamples: Vec<Counterexample>,
    pub(crate) plain: Vec<PlainRun>,
    /// The results of the reports that were read.
    pub(crate) headlines: Vec<Headline>,
    /// The number of their violations for which no time was left.
    pub(crate) left_out: usize,
}

impl OwnPages {
    /// Adds the violations of one question. Those with the same title share a row.
    pub(crate) fn add(&mut self, file: Option<&Path>, title: Option<&str>, pages: Vec<Counterexample>) {
        let question = self.counterexamples.len();
        for page in pages {
            let mut page = page.titled(title);
            page.bug = format!("{question} {}", title.unwrap_or(&page.bug));
            (page.slug, page.file) = (self.free(&page.slug), file.map(shown));
            self.counterexamples.push(page);
        }
    }

    pub(crate) fn add_plain(&mut self, file: Option<&Path>, run: PlainRun) {
        self.plain.push(PlainRun { slug: self.free(&run.slug), file: file.map(shown), ..run });
    }

    pub(crate) fn slugs(&self) -> impl Iterator<Item = &str> {
        let counterexamples = self.counterexamples.iter().map(|page| page.slug.as_str());
        counterexamples.chain(self.plain.iter().map(|run| run.slug.as_str()))
    }

    /// The slug, with a number if a page has it already. Some file systems ignore letter case.
    fn free(&self, slug: &str) -> String {
        let mut names = [slug.to_owned()].into_iter().chain((2..usize::MAX).map(|number| format!("{slug}-{number}")));
        names.find(|name| self.slugs().all(|taken| !taken.eq_ignore_ascii_case(name))).expect("one number is free")
    }
}

fn shown(file: &Path) -> String {
    printable(&file.display().to_string())
}
