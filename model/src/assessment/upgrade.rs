//! Chooses the release that advice to upgrade names. Every such advice gets it from [`target`].
//!
//! A later release can lack a fix: 4.2.2 has that of KAFKA-20634, and 4.3.0 does not.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use fencepost_bugs::Bug;
use fencepost_bugs::KafkaRelease;
use fencepost_bugs::history::{Change, release_table};

use crate::bugs::{lines, runs};
use crate::settings::Mode;

/// For each bug and each change in Kafka, the first release of each branch that has the new code.
static FIXES: LazyLock<Vec<Vec<KafkaRelease>>> = LazyLock::new(|| {
    let changes = release_table().changes.iter().map(Change::first_releases);
    Bug::all().map(|bug| bug.fixed_in.clone()).chain(changes).collect()
});

/// The releases that start or end a line, have a fix, or have run a demo.
pub static KNOWN: LazyLock<BTreeSet<KafkaRelease>> = LazyLock::new(|| {
    let surveyed = Bug::findings().flat_map(|finding| runs(finding.name)).map(|(ran, _)| ran);
    lines()
        .into_iter()
        .chain(FIXES.iter().flatten().chain(&release_table().last_patches).copied())
        .chain(surveyed)
        .collect()
});

/// False if the report on this release starts by telling its users to leave it.
fn is_advisable(release: KafkaRelease) -> bool {
    release.bugs().all(|bug| bug.backport_request.is_empty())
}

/// The newest known patch of the first line that is wanted, advisable, and has every fix of both given releases.
/// `release` is the subject of the report, and `installed` is the release that the cluster runs today.
pub(super) fn target(
    [release, installed]: [KafkaRelease; 2],
    is_wanted: impl Fn(KafkaRelease) -> bool,
) -> Option<KafkaRelease> {
    let is_newest = |one: KafkaRelease| KNOWN.range(one..).nth(1).is_none_or(|next| !next.shares_branch(one));
    let present: Vec<_> = FIXES.iter().filter(|fixed| release.has_fix(fixed) || installed.has_fix(fixed)).collect();
    let mut later = KNOWN.iter().copied().filter(|one| *one > release && is_newest(*one));
    later.find(|one| is_wanted(*one) && is_advisable(*one) && present.iter().all(|fixed| one.has_fix(fixed)))
}

/// The advice for a cluster without ELR, if it needs another release before the advice `switch`.
pub(super) fn for_elr(releases @ [release, installed]: [KafkaRelease; 2], mode: &Mode, switch: &str) -> Option<String> {
    let has_elr = |one: KafkaRelease| one.has("KIP-966");
    if has_elr(release) && is_advisable(release) {
        return None;
    }
    let uses_zookeeper = mode.zookeeper().is_some() || !installed.has("KIP-500");
    let start = if uses_zookeeper { "Migrate to KRaft, upgrade" } else { "Upgrade" };
    let target = target(releases, has_elr)?;
    Some(format!(
        "{start} to {target}, and switch ELR on as follows. {switch} \
         Both add bugs of their own, which --release {installed} --release {target} lists."
    ))
}
