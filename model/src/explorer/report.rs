//! Gives the entries of a report their pages. A check that `gallery` or `explore` runs itself takes the same way.

use std::error::Error;
use std::path::Path;
use std::sync::Arc;

use fencepost_engine::limits::Limits;
use fencepost_engine::path::Indices;
use fencepost_fixtures::program::{printable, read_text};
use fencepost_registry::{ModelInstance, Registry};

use super::catalogue::Counterexample;
use super::own::{Checked, OwnPages, PlainRun, slug_stem};
use super::results::{Entry, Harm, Headline, Review, Steps, Subject, subjects};
use super::review::{DesignRun, ReviewPage};
use super::search::Search;
use crate::cause::{Cause, Diagnoser, Diagnosis};
use crate::check::outcome::{CheckResult, Run};
use crate::check::path::{Focus, judge, judge_repeated};
use crate::render::check::summary::Summary;
use crate::render::saved::Chosen;
use crate::report::Report;

type Failure = Box<dyn Error>;

const MAX_MIB: u64 = 64;

/// True for a report, and for a JSON file that cannot be read, so that the user learns why. A trace or a question can be
/// written in JSON too.
pub(crate) fn is_report(argument: &str) -> bool {
    let file = Path::new(argument);
    let is_json = file.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("json"));
    if !file.is_file() {
        return is_json && !file.exists();
    }
    let Ok(text) = read_text(file, MAX_MIB) else { return is_json };
    text.trim_start().starts_with('{') && ["\"verdicts\"", "\"generator\""].iter().any(|key| text.contains(key))
}

/// Adds the results and the pages of reports.
pub(crate) struct Reader<'a> {
    pub(crate) pages: &'a mut OwnPages,
    /// After these, the remaining entries of a file get no page.
    pub(crate) limits: &'a Limits,
    pub(crate) registry: &'a Registry,
}

/// Steps that fit their model.
struct Opened {
    instance: Arc<dyn ModelInstance>,
    path: Indices,
    headings: Vec<(usize, String)>,
}

impl Reader<'_> {
    pub(crate) fn read(&mut self, file: &Path) -> Result<(), Failure> {
        let report = match serde_json::from_str(&read_text(file, MAX_MIB)?) {
            Ok(report) => report,
            Err(error) if error.is_eof() => return Err(format!("the report looks truncated: {error}").into()),
            Err(error) => return Err(error.into()),
        };
        self.pages.headlines.push(Headline::of(&report, Some(printable(&file.display().to_string()))));
        subjects(&report).into_iter().try_for_each(|subject| self.add(subject, None))
    }

    /// Adds a check of the user's questions.
    pub(crate) fn add_check(&mut self, outcome: &CheckResult) -> Result<(), Failure> {
        let report = Report::of_check(outcome);
        self.pages.headlines.push(Headline::of(&report, None));
        let questions = Summary::new(outcome, false).questions();
        for ((subject, run), question) in subjects(&report).into_iter().zip(outcome.runs()).zip(questions) {
            self.add(subject, Some(run))?;
            let subject = self.pages.subjects.last().expect("it was just added");
            let pages = subject.entries.iter().filter_map(|entry| entry.page.clone()).chain(subject.page.clone());
            let search = Search::finished(run, &question);
            self.pages.checked.push(Checked { configuration: question.configuration, pages: pages.collect(), search });
        }
        Ok(())
    }

    /// Adds the violations of configurations for which nobody has said what to expect.
    pub(crate) fn add_unjudged(&mut self, outcome: &CheckResult) -> Result<(), Failure> {
        for (mut subject, run) in subjects(&Report::of_check(outcome)).into_iter().zip(outcome.runs()) {
            subject.unjudged();
            self.add(subject, Some(run))?;
        }
        Ok(())
    }

    /// `run` has the subject's causes if this process has checked it.
    fn add(&mut self, mut subject: Subject, run: Option<&Run>) -> Result<(), Failure> {
        for index in 0..subject.entries.len() {
            let entry = &subject.entries[index];
            let Some(steps) = &entry.steps else { continue };
            if run.is_none() && self.limits.stopped().is_some() {
                self.pages.left_out += 1;
                continue;
            }
            let slug = match &entry.review {
                Some(review) => {
                    let page = self.review_page(&subject, entry, review, steps)?;
                    self.pages.add_review_of(&subject, page)
                }
                None => self.add_entry(&subject, entry, self.open(steps, entry.harm.property())?, run)?,
            };
            subject.entries[index].page = Some(slug);
        }
        if let Some(steps) = subject.run.as_ref().filter(|_| subject.entries.iter().all(|one| one.steps.is_none())) {
            let Opened { instance, path, headings } = self.open(steps, None)?;
            let mut results = Vec::new();
            if !headings.is_empty() {
                results = judge(instance.as_ref(), &path, None).map_or_default(|judgement| judgement.sentences());
                results.extend(subject.caveats.iter().cloned());
            }
            let page = PlainRun::new(&instance, path, Some(subject.title.clone()), headings, results);
            subject.page = Some(self.pages.add_run_of(&subject, page));
        }
        self.pages.subjects.push(subject);
        Ok(())
    }

    /// Fails unless the steps still exist, and still violate `property`.
    fn open(&self, steps: &Steps, property: Option<&str>) -> Result<Opened, Failure> {
        let instance = self.registry.resolve(&steps.configuration)?;
        let path = steps.path.parse()?;
        instance.violated(&path)?;
        if let Some(property) = property {
            let (id, name) = (instance.properties()[instance.find_property(property)?].id, instance.name());
            if instance.timeline(&path).is_none_or(|timeline| timeline.verdict(id).is_none()) {
                return Err(format!("its path no longer violates {id} in {name}; write the report again").into());
            }
        }
        Ok(Opened { instance, path, headings: steps.headings.clone() })
    }

    /// Adds an entry that has no baseline, and returns the slug of its page.
    fn add_entry(
        &mut self,
        subject: &Subject,
        entry: &Entry,
        steps: Opened,
        run: Option<&Run>,
    ) -> Result<String, Failure> {
        let Some(property) = entry.harm.property() else {
            let Opened { instance, path, headings } = steps;
            let page = PlainRun::new(&instance, path, Some(entry.title.clone()), headings, vec![entry.text.clone()]);
            return Ok(self.pages.add_run_of(subject, page));
        };
        let property = steps.instance.find_property(property)?;
        let page = self.counterexample(subject, entry, property, steps, run);
        Ok(self.pages.add_counterexample_of(subject, page))
    }

    fn review_page(
        &self,
        subject: &Subject,
        entry: &Entry,
        review: &Review,
        steps: &Steps,
    ) -> Result<ReviewPage, Failure> {
        let (own, other) = match &review.runs {
            Some(runs) => {
                let mut own = DesignRun::stored(&runs.own)?.ok_or("an entry's `runs` lack its own")?;
                own.command.clone_from(&entry.command);
                (own, DesignRun::stored(&runs.other)?)
            }
            None => self.repeated(entry, review, &self.open(steps, entry.harm.property())?)?,
        };
        let property = entry.harm.property().unwrap_or(&entry.title);
        Ok(ReviewPage {
            slug: slug_stem(&steps.configuration, &format!("{} {property} {}", steps.path, review.is_of_baseline)),
            title: entry.title.clone(),
            text: entry.text.clone(),
            standing: subject.standing(),
            harm: entry.harm.clone(),
            is_of_baseline: review.is_of_baseline,
            own,
            other,
            headings: steps.headings.clone(),
        })
    }

    /// The steps in their own design, and in the other one.
    fn repeated(
        &self,
        entry: &Entry,
        review: &Review,
        steps: &Opened,
    ) -> Result<(DesignRun, Option<DesignRun>), Failure> {
        let (instance, path) = (steps.instance.as_ref(), &steps.path);
        // The baseline's bug is explained by the change, and a cause without a name by the step at which the change acts.
        let property = entry.harm.property().filter(|_| !review.is_of_baseline);
        let cause = property.and_then(|id| self.reported_cause(entry, instance, path, id));
        let cause = cause.filter(|cause| cause.known().is_some());
        let focus = property.zip(cause.as_ref());
        let focus = focus.map(|(property, cause)| Focus { property, cause: Some(cause), registry: self.registry });
        let judgement = judge(instance, path, focus).ok_or("the steps of an entry do not fit their model")?;
        let own = DesignRun::of(instance, path, judgement);
        let Some(other) = &review.other else { return Ok((own, None)) };
        let other = self.registry.resolve(other)?;
        if other.model() != instance.model() {
            return Err(format!("{} has another model than {}", other.name(), instance.name()).into());
        }
        let script = instance.script(path);
        let repeated = other.replayed(&script);
        // The other design may need further steps before it is at rest.
        let settled = matches!(entry.harm, Harm::Ending(_)).then(|| other.settled(&script));
        let other = match settled.filter(|settled| *settled != repeated) {
            Some(path) => {
                DesignRun::of(other.as_ref(), &path, judge(other.as_ref(), &path, None).expect("its own path"))
            }
            None => DesignRun::of(other.as_ref(), &repeated, judge_repeated(other.as_ref(), instance, path)),
        };
        Ok((own, Some(other)))
    }

    fn counterexample(
        &self,
        subject: &Subject,
        entry: &Entry,
        property: usize,
        steps: Opened,
        run: Option<&Run>,
    ) -> Counterexample {
        let Opened { instance, path, headings } = steps;
        let id = instance.properties()[property].id;
        let cause = match run {
            Some(run) => run.causes.get(id).cloned(),
            None => self.reported_cause(entry, instance.as_ref(), &path, id),
        };
        // A hunt's entry has a title of its own.
        let title = if subject.run.is_some() { subject.own_title() } else { Some(entry.title.as_str()) };
        let mut page = if entry.is_shortest {
            Counterexample::own(&instance, property, path, cause).titled(title)
        } else {
            let known: Option<&Cause> = cause.as_ref().and_then(Diagnosis::known);
            let chosen = Chosen { instance: instance.as_ref(), path: &path, property: Some(id), title };
            let trace = chosen.saved(known, self.registry);
            Counterexample::of_steps(&instance, &path, id, title, cause).chosen(
                trace,
                headings,
                subject.caveats.clone(),
            )
        };
        if page.explanation.is_none() && !entry.text.is_empty() {
            page.explanation = Some(entry.text.clone());
        }
        page
    }

    /// A page needs the cause's fix, which a report does not have. Only the cause that the report names is taken.
    fn reported_cause(
        &self,
        entry: &Entry,
        instance: &dyn ModelInstance,
        path: &Indices,
        id: &str,
    ) -> Option<Diagnosis> {
        let found = Diagnoser::quick(self.registry).diagnose_path(instance, path, id)?;
        entry.cause.as_ref().is_none_or(|name| *name == found.name()).then_some(found)
    }
}
