//! What the name `PROTOCOL/VARIANT[+MUTANT]/BOUNDS` selects, before a question changes any rule or bound.

use fencepost_bugs::KafkaRelease;
use fencepost_bugs::design::Design;

use super::UnknownName;
use super::changes::{about, apply_bounds};
use super::config::QuestionError;
use super::names::Name;
use super::release::{self, Release};
use super::tables::Tables;
use fencepost_engine::harness::tunable::{Tunable, Variant};
use fencepost_engine::keys::About;

pub(super) struct Origin<P: Tunable> {
    pub(super) design: Design,
    pub(super) release: Option<Release>,
    /// The index of the design's variant.
    pub(super) variant: usize,
    pub(super) mutant: P::Mutant,
    /// The index of the template whose bounds the name selects.
    pub(super) template: usize,
    /// Those bounds, without the features that the release lacks.
    pub(super) bounds: P::Bounds,
    pub(super) described: Vec<About>,
}

impl<P: Tunable> Origin<P> {
    /// The error says which part of the name is unknown.
    pub(super) fn new(tables: &Tables<P>, base: &str) -> Result<Self, QuestionError> {
        let name = Name::of(base);
        let design = release::start(&tables.family(), name.variant, name.mutant)
            .ok_or_else(|| unknown_variant(P::NAME, &tables.variants, name.variant))?;
        let variant = tables.variants.iter().position(|one| one.name == design.variant).expect("it is a variant");
        let mutant = name.mutant.map_or(Ok(tables.mutants[0].0), |mutant| tables.mutant(mutant))?;
        let template = tables.template(Name { variant: design.variant, ..name })?;
        let (mut bounds, release) = (tables.templates[template].protocol.bounds(), Release::new(P::NAME, &design));
        let missing = release.as_ref().map_or_default(Release::missing_bounds);
        apply_bounds(base, &missing, &mut P::keys(&mut bounds), &[])?;
        let described = about(P::keys(&mut bounds));
        Ok(Self { design, release, variant, mutant, template, bounds, described })
    }
}

impl<P: Tunable> Tables<P> {
    pub(super) fn mutant(&self, name: &str) -> Result<P::Mutant, UnknownName> {
        let mutants = || self.mutants[1..].iter();
        let unknown = || UnknownName::new("mutant", name, mutants().map(|mutant| mutant.1.clone()));
        mutants().find(|mutant| mutant.1 == name).map(|mutant| mutant.0).ok_or_else(unknown)
    }

    /// Returns the index of the template from which to copy the bounds in `name`.
    pub(super) fn template(&self, name: Name<'_>) -> Result<usize, UnknownName> {
        most_similar(&self.templates.iter().map(|template| Name::of(&template.name)).collect::<Vec<_>>(), name)
    }
}

/// The index of the name that has the bounds of `name`. If several have them, the one most similar to `name` wins.
fn most_similar(registered: &[Name<'_>], name: Name<'_>) -> Result<usize, UnknownName> {
    let same_bounds = registered.iter().enumerate().filter(|(_, other)| other.bounds == name.bounds);
    let closest = same_bounds
        .min_by_key(|(_, other)| (other.mutant != name.mutant, other.mutant.is_some(), other.variant != name.variant));
    closest.map(|(at, _)| at).ok_or_else(|| {
        let mut unknown =
            UnknownName::new("configuration", name.bounds, registered.iter().map(|other| other.bounds.to_owned()));
        for bounds in unknown.nearest.iter_mut().chain([&mut unknown.name]) {
            *bounds = Name { bounds, ..name }.to_string();
        }
        unknown
    })
}

fn unknown_variant(protocol: &str, variants: &[Variant], name: &str) -> QuestionError {
    let oldest = variants.iter().flat_map(|variant| variant.kafka).filter_map(|name| KafkaRelease::named(name)).min();
    match KafkaRelease::named(name).zip(oldest) {
        Some((release, oldest)) => QuestionError::Invalid(format!(
            "there is no variant `{name}`: the {protocol} model starts with Kafka {}, and does not cover {release}",
            oldest.minor()
        )),
        None => UnknownName::new("variant", name, variants.iter().map(|variant| variant.name.to_owned())).into(),
    }
}
