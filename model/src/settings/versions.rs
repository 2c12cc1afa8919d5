//! The releases that a version may mean. `3.9.1` is one release, but `3.9` and a vendor's version name only a line, and a
//! later patch of a line can add a bug as well as fix one.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use fencepost_bugs::Bug;
use fencepost_bugs::KafkaRelease;
use fencepost_bugs::history::release_table;

use crate::demos::runs;

/// Every release at which some bug starts or ends, or on which a demo has run.
static DISTINCT: LazyLock<BTreeSet<KafkaRelease>> = LazyLock::new(|| {
    let history = release_table();
    let findings = Bug::findings().flat_map(|finding| {
        let since = finding.stated_since;
        runs(finding.name).map(|(ran, _)| ran).chain(since).chain(finding.fixed_in.iter().copied())
    });
    let starts = Bug::past().map(|bug| bug.since).chain(history.features.iter().map(|feature| feature.since));
    let fixes = Bug::past().flat_map(|bug| bug.fixed_in.clone());
    findings.chain(starts).chain(fixes).chain(history.last_patches.clone()).collect()
});

/// What one version says about a release.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Version {
    /// The oldest release that it may mean.
    pub first: KafkaRelease,
    /// The other ones that can differ from it, in ascending order.
    pub(crate) later: Vec<KafkaRelease>,
}

impl Version {
    /// Accepts what [`KafkaRelease::named`] accepts.
    pub fn named(name: &str) -> Option<Self> {
        let first = KafkaRelease::named(name)?;
        let full = first.to_string();
        let (without_patch, _) = full.rsplit_once('.').expect("a release has a patch number");
        // Before 1.0, both `0.10` and `0.10.2` lack the patch.
        let is_minor = !name.contains(without_patch) && KafkaRelease::named(&first.minor()) == Some(first);
        let line = if is_minor { first.minor() } else { without_patch.to_owned() } + ".";
        let is_meant = |other: &KafkaRelease| *other > first && other.to_string().starts_with(&line);
        let later = if name.contains(&full) { Vec::new() } else { DISTINCT.iter().copied().filter(is_meant).collect() };
        Some(Self { first, later })
    }

    pub(crate) fn exactly(release: KafkaRelease) -> Self {
        Self { first: release, later: Vec::new() }
    }

    pub fn releases(&self) -> impl Iterator<Item = KafkaRelease> {
        std::iter::once(self.first).chain(self.later.iter().copied())
    }
}

/// A version in a file.
pub(crate) struct Mention {
    pub(crate) version: Version,
    /// The file and the line.
    pub(crate) place: String,
    /// True for the output of `kafka-features.sh`, which repeats the line of some node. Any other mention is of a node.
    pub(super) is_of_features: bool,
}

/// The patches that the nodes of the oldest line may run, and the first place that names that line.
pub(crate) fn oldest_line(mentions: &[Mention]) -> Option<(Version, &str)> {
    let oldest = mentions.iter().map(|mention| mention.version.first).min()?;
    let mut own: Vec<_> = mentions.iter().filter(|mention| mention.version.first.shares_branch(oldest)).collect();
    if own.iter().any(|mention| !mention.is_of_features) {
        own.retain(|mention| !mention.is_of_features);
    }
    let mut all: BTreeSet<_> = own.iter().flat_map(|mention| mention.version.releases()).collect();
    let first = all.pop_first()?;
    let place = &own.iter().find(|mention| mention.version.first == first)?.place;
    Some((Version { first, later: all.into_iter().collect() }, place))
}
