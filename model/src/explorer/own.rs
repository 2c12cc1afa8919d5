//! The pages of a user's own questions and reports.
//!
//! A page's address depends only on its steps and on the name of the file or the design that it belongs to. So other questions never
//! move it, and two questions never share it, even if their runs are equal.

use std::sync::Arc;

use fencepost_engine::path::Indices;
use fencepost_registry::ModelInstance;
use fencepost_registry::names::trace_id_prefix;
use serde::Serialize;

use super::catalogue::Counterexample;
use super::results::{Headline, Standing, Subject};
use super::review::ReviewPage;
use super::search::Search;

/// Steps in which no state violates a property.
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
    /// Sentences on the steps.
    results: Vec<String>,
    /// The result of the question or the hunt that it belongs to.
    pub(super) standing: Option<Standing>,
}

impl PlainRun {
    pub(crate) fn new(
        instance: &Arc<dyn ModelInstance>,
        path: Indices,
        title: Option<String>,
        headings: Vec<(usize, String)>,
        results: Vec<String>,
    ) -> Self {
        let slug = slug_stem(instance.name(), &path.to_string());
        let title = title.unwrap_or_else(|| format!("A scenario in {}", instance.name()));
        Self { slug, title, instance: Arc::clone(instance), path, headings, results, standing: None }
    }
}

/// A slug that starts with the configuration's name, and ends with a hash of its bounds and of `rest`.
pub(super) fn slug_stem(configuration: &str, rest: &str) -> String {
    trace_id_prefix(&format!("{configuration}:{rest}")).replace(|c: char| !c.is_ascii_alphanumeric() && c != '.', "-")
}

/// A question that this process has checked. Its explorer shows that result, and starts no other search.
pub(super) struct Checked {
    pub(super) configuration: String,
    /// The slugs of its pages.
    pub(super) pages: Vec<String>,
    pub(super) search: Search,
}

#[derive(Default)]
pub(crate) struct OwnPages {
    pub(super) checked: Vec<Checked>,
    pub(crate) counterexamples: Vec<Counterexample>,
    pub(crate) plain: Vec<PlainRun>,
    pub(crate) reviews: Vec<ReviewPage>,
    /// How each check or hunt has ended.
    pub(crate) headlines: Vec<Headline>,
    /// Their questions and designs.
    pub(crate) subjects: Vec<Subject>,
    /// The number of their entries for which no time was left.
    pub(crate) left_out: usize,
    /// True if a limit has ended a search that no headline is about.
    pub(crate) is_cut: bool,
}

impl OwnPages {
    pub(super) fn add_counterexample_of(&mut self, subject: &Subject, mut page: Counterexample) -> String {
        let slug = self.slug_in(subject, &page.slug);
        page.slug.clone_from(&slug);
        page.standing = Some(subject.standing());
        self.counterexamples.push(page);
        slug
    }

    pub(super) fn add_run_of(&mut self, subject: &Subject, run: PlainRun) -> String {
        let slug = self.slug_in(subject, &run.slug);
        self.plain.push(PlainRun { slug: slug.clone(), standing: Some(subject.standing()), ..run });
        slug
    }

    pub(super) fn add_review_of(&mut self, subject: &Subject, page: ReviewPage) -> String {
        let slug = self.slug_in(subject, &page.slug);
        self.reviews.push(ReviewPage { slug: slug.clone(), ..page });
        slug
    }

    pub(crate) fn slugs(&self) -> impl Iterator<Item = &str> {
        let counterexamples = self.counterexamples.iter().map(|page| page.slug.as_str());
        let plain = self.plain.iter().map(|run| run.slug.as_str());
        counterexamples.chain(plain).chain(self.reviews.iter().map(|page| page.slug.as_str()))
    }

    /// The result of the question that has this page.
    pub(super) fn result_of(&self, page: &String) -> Option<Search> {
        Some(self.checked.iter().find(|one| one.pages.contains(page))?.search.clone())
    }

    /// The path and the property of the first violation that the results have in this configuration.
    pub(crate) fn first_violation(&self, configuration: &str) -> Option<(Indices, String)> {
        self.subjects.iter().flat_map(|subject| &subject.entries).find_map(|entry| {
            let steps = entry.steps.as_ref().filter(|steps| steps.configuration == configuration)?;
            Some((steps.path.parse().ok()?, entry.harm.property()?.to_owned()))
        })
    }

    /// True if one of the user's questions or pages has this configuration.
    pub(super) fn has_configuration(&self, name: &str) -> bool {
        let mut reviewed = self.reviews.iter().flat_map(|page| [&page.own].into_iter().chain(&page.other));
        self.checked.iter().any(|one| one.configuration == name)
            || self.plain.iter().any(|run| run.instance.name() == name)
            || reviewed.any(|run| run.configuration.as_deref() == Some(name))
    }

    /// The slug of the page that shows a violation of the property with this id.
    pub(crate) fn page_of(&self, property: &str) -> Option<&str> {
        let reviewed =
            || self.reviews.iter().find(|page| !page.is_of_baseline && page.harm.property() == Some(property));
        let own = self.counterexamples.iter().find(|page| page.property_id == property);
        own.map(|page| page.slug.as_str()).or_else(|| Some(&reviewed()?.slug))
    }

    /// The slug gets a number only if two subjects have the same name, design and steps.
    fn slug_in(&self, subject: &Subject, stem: &str) -> String {
        // The hash ignores letter case, which two file names may differ in.
        let identity = format!("{:?} {}", subject.identity.as_bytes(), subject.design);
        let slug = slug_stem(stem, &identity);
        let mut names = [slug.clone()].into_iter().chain((2..usize::MAX).map(|number| format!("{slug}-{number}")));
        names.find(|name| self.slugs().all(|taken| taken != name)).expect("one number is free")
    }
}
