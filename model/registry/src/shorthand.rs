//! The short names that people type: a finding for its configuration, and a Kafka release for its variant.

use fencepost_bugs::KafkaRelease;

use super::config::{Question, QuestionError};
use super::names::Name;
use super::release::{Release, closest};
use super::shipped::Shipped;
use super::{GENERAL, OWN_MODEL, Registry, UnknownName, matches};
use fencepost_bugs::Bug;
use fencepost_engine::protocol::Tier;

/// The variant with this name, or the one that is closest to this release.
#[must_use]
pub fn variant_of_release(protocol: &str, name: &str) -> Option<&'static str> {
    let variants = (Shipped::named(protocol)?.variants)();
    let named = variants.iter().find(|variant| variant.name == name);
    Some(named.or_else(|| closest(protocol, variants, KafkaRelease::named(name)?))?.name)
}

/// What a glob selects.
#[derive(Default)]
pub struct Expanded {
    /// Globs over the registered configurations.
    pub globs: Vec<String>,
    /// Configurations of a release, which are not registered.
    pub names: Vec<String>,
    /// See [`ResolvedConfig::assumptions`](super::config::ResolvedConfig::assumptions).
    pub assumptions: Vec<String>,
}

impl Registry {
    /// The finding with this name, if its configuration is registered.
    #[must_use]
    pub fn finding(&self, name: &str) -> Option<&'static Bug> {
        let finding = Bug::modelled_finding(name)?;
        self.instances().any(|one| one.name() == finding.configuration && one.model() != OWN_MODEL).then_some(finding)
    }

    /// Replaces the name of a finding by that of its configuration.
    #[must_use]
    pub fn unaliased<'a>(&self, name: &'a str) -> &'a str {
        self.finding(name).map_or(name, |finding| finding.configuration)
    }

    /// Replaces a release, or `fixed`, in a glob by each protocol's variant. Any other glob stays as it is.
    #[must_use]
    pub fn expand(&self, glob: &str) -> Vec<String> {
        let mut parts = glob.splitn(3, '/');
        let (protocols, rules, bounds) = (parts.next().unwrap_or(""), parts.next().unwrap_or(""), parts.next());
        let (variant, mutant) = rules.split_at(rules.find('+').unwrap_or(rules.len()));
        let expanded = self.protocols.iter().filter(|entry| matches(protocols, entry.name)).filter_map(|entry| {
            let fixed = if variant == "fixed" { entry.shipped.map(|shipped| shipped.fixed) } else { None };
            let variant = fixed.or_else(|| variant_of_release(entry.model(), variant))?;
            Some(format!("{}/{variant}{mutant}/{}", entry.name, bounds.unwrap_or("")))
        });
        let selects = |glob: &String| self.instances().any(|instance| matches(glob, instance.name()));
        let mut globs: Vec<_> = expanded.filter(selects).collect();
        // Keep the glob itself if it selects more, or for the error message.
        let is_missed = |name: &str| matches(glob, name) && !globs.iter().any(|other| matches(other, name));
        if globs.is_empty() || self.instances().any(|instance| is_missed(instance.name())) {
            globs.push(glob.to_owned());
        }
        globs
    }

    /// Like [`Self::expand`], but a release that differs from its variant selects its own configurations.
    ///
    /// Those have the bounds that the variant is checked with, and the bounds that show the release's bugs. Of the former,
    /// the large ones need `all`.
    #[must_use]
    pub fn expand_releases(&self, glob: &str, all: bool) -> Expanded {
        let mut parts = glob.splitn(3, '/');
        let [protocols, rules, bounds] = [(); 3].map(|()| parts.next().unwrap_or(""));
        let mut expanded = Expanded { globs: self.expand(glob), ..Expanded::default() };
        for entry in self.protocols.iter().filter(|entry| matches(protocols, entry.name)) {
            let Some(release) = Release::of(entry.model(), rules) else { continue };
            let is_selected = |name: &&str| bounds.is_empty() || matches(bounds, name);
            let registered = entry.instances.iter().map(|instance| (instance.question().parts(), instance.tier()));
            let registered = registered.filter(|(name, _)| name.variant == release.variant && name.mutant.is_none());
            let bugs = release.version.bugs().filter(|bug| bug.protocol == entry.name);
            let of_bugs = bugs.filter_map(|bug| Some((bug.shown_by.as_ref()?[0], Tier::Smoke)));
            let (mut names, mut differs) = (Vec::new(), false);
            for (bounds, tier) in
                registered.map(|(name, tier)| (name.bounds, tier)).chain(of_bugs).filter(|(name, _)| is_selected(name))
            {
                let base = format!("{}/{rules}/{bounds}", entry.name);
                let Ok(config) = Question::parse(&base).and_then(|question| self.configure(&question)) else {
                    continue;
                };
                let of_variant = format!("{}/{}/{bounds}", entry.name, release.variant);
                let is_row = config.equivalent == Some(Question::unchanged(&of_variant))
                    && entry.instance(&of_variant).is_some();
                differs |= !is_row;
                expanded.assumptions.extend(config.assumptions);
                // A row that the release leaves unchanged keeps its name, and so its expected verdicts.
                let name = if is_row { of_variant } else { base };
                if !names.contains(&name) && (all || tier == Tier::Smoke) {
                    names.push(name);
                }
            }
            if differs && !names.is_empty() {
                expanded.globs.retain(|other| other != glob && !other.starts_with(&format!("{}/", entry.name)));
                expanded.names.extend(names);
            }
        }
        expanded.assumptions.dedup();
        expanded
    }

    /// Completes `PROTOCOL/VARIANT[+MUTANT]` with the bounds from which a hunt starts.
    pub fn least_bounds(&self, design: &str) -> Result<String, QuestionError> {
        let Some((protocol, _)) = design.split_once('/').filter(|(_, rest)| !rest.contains('/')) else {
            return Err(QuestionError::Invalid(format!(
                "`{design}` is not PROTOCOL/VARIANT[+MUTANT]; the hunt chooses the bounds"
            )));
        };
        let Some(entry) = self.protocols.iter().find(|entry| entry.name == protocol) else {
            return Err(UnknownName::new(
                "protocol",
                protocol,
                self.protocols.iter().map(|entry| entry.name.to_owned()),
            )
            .into());
        };
        let names = || entry.instances.iter().map(|instance| instance.name());
        if entry.shipped.is_some() && names().any(|name| Name::of(name).bounds == GENERAL) {
            return Ok(format!("{design}/{GENERAL}"));
        }
        let designs = || names().filter_map(|name| Some((name.rsplit_once('/')?.0, name)));
        let unknown = || UnknownName::new("variant", design, designs().map(|(design, _)| design.to_owned())).into();
        designs().find(|(known, _)| *known == design).map(|(_, name)| name.to_owned()).ok_or_else(unknown)
    }
}
