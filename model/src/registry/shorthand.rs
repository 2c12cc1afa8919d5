//! The short names that people type: a finding for its configuration, and a Kafka release for its variant.

use fencepost_fixtures::trace::Protocol;
use fencepost_fixtures::variants;

use super::custom::QuestionError;
use super::names::Name;
use super::shipped::Shipped;
use super::{GENERAL, Registry, UnknownName, matches};
use crate::engine::protocol::Protocol as _;
use crate::findings::Finding;
use crate::protocols::classic::Classic;
use crate::protocols::tunable::{Tunable, Variant};

/// The variant with this name, or the one that behaves like this release.
pub(crate) fn variant_of_release(protocol: &str, name: &str) -> Option<&'static str> {
    // Classic groups have no table in the trace format. Each release that a table lists has the same rules for them.
    if protocol == Classic::NAME {
        return Protocol::ALL.into_iter().find_map(|other| variants::resolve(other, name)).and_then(|variant| {
            let is_listed = |own: &Variant| variant.kafka.iter().any(|release| own.kafka.contains(release));
            Some(Classic::variants().into_iter().find(is_listed)?.name)
        });
    }
    let protocol = Protocol::ALL.into_iter().find(|known| known.name() == protocol)?;
    variants::resolve(protocol, name).map(|variant| variant.name)
}

impl Registry {
    /// The finding with this name, if its configuration is registered.
    pub(crate) fn finding(&self, name: &str) -> Option<&'static Finding> {
        Finding::named(name).filter(|finding| self.subjects().any(|subject| subject.name() == finding.configuration))
    }

    /// Replaces the name of a finding by that of its configuration.
    pub(crate) fn unaliased<'a>(&self, name: &'a str) -> &'a str {
        self.finding(name).map_or(name, |finding| finding.configuration)
    }

    /// Replaces a release, or `fixed`, in a glob by each protocol's variant. Any other glob stays as it is.
    pub(crate) fn expand(&self, glob: &str) -> Vec<String> {
        let mut parts = glob.splitn(3, '/');
        let (protocols, rules, bounds) = (parts.next().unwrap_or(""), parts.next().unwrap_or(""), parts.next());
        let (variant, mutant) = rules.split_at(rules.find('+').unwrap_or(rules.len()));
        let expanded = self.protocols.iter().filter(|entry| matches(protocols, entry.name)).filter_map(|entry| {
            let fixed = Shipped::named(entry.name).filter(|_| variant == "fixed").map(|shipped| shipped.fixed);
            let variant = fixed.or_else(|| variant_of_release(entry.name, variant))?;
            Some(format!("{}/{variant}{mutant}/{}", entry.name, bounds.unwrap_or("")))
        });
        let selects = |glob: &String| self.subjects().any(|subject| matches(glob, subject.name()));
        let mut globs: Vec<_> = expanded.filter(selects).collect();
        // Keep the glob itself if it selects more, or for the error message.
        let is_missed = |name: &str| matches(glob, name) && !globs.iter().any(|other| matches(other, name));
        if globs.is_empty() || self.subjects().any(|subject| is_missed(subject.name())) {
            globs.push(glob.to_owned());
        }
        globs
    }

    /// Completes `PROTOCOL/VARIANT[+MUTANT]` with the bounds from which a hunt starts.
    pub(crate) fn least_bounds(&self, design: &str) -> Result<String, QuestionError> {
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
        let names = || entry.subjects.iter().map(|subject| subject.name());
        if Shipped::named(protocol).is_some() && names().any(|name| Name::of(name).bounds == GENERAL) {
            return Ok(format!("{design}/{GENERAL}"));
        }
        let designs = || names().filter_map(|name| Some((name.rsplit_once('/')?.0, name)));
        let unknown = || UnknownName::new("variant", design, designs().map(|(design, _)| design.to_owned())).into();
        designs().find(|(known, _)| *known == design).map(|(_, name)| name.to_owned()).ok_or_else(unknown)
    }
}
