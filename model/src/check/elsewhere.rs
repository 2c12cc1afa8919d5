//! The findings that break a property in a release, although it holds within the bounds of one run.

use fencepost_bugs::Bug;
use fencepost_bugs::KafkaRelease;

use super::outcome::Run;
use crate::bugs::Presence;
use crate::route::release_of;

impl Run {
    /// The findings that violate the property with this id in the release, by rank. Empty unless it holds in this run.
    pub(crate) fn findings_against(&self, id: &str, release: KafkaRelease) -> Vec<&'static str> {
        if !self.unviolated.as_ref().is_some_and(|rest| rest.throughout().any(|holds| holds == id)) {
            return Vec::new();
        }
        let breaks = |finding: &&Bug| {
            finding.protocol == self.instance.model()
                && finding.properties.contains(&id)
                && matches!(Presence::of(finding, release), Presence::Present(_))
        };
        Bug::findings().filter(breaks).map(|finding| finding.name).collect()
    }

    /// If the user has named a release: the id of each property that holds only within these bounds, with its findings.
    pub(crate) fn broken_elsewhere(&self) -> Vec<(&'static str, Vec<&'static str>)> {
        let Some(release) = release_of(self.instance.as_ref()).filter(|_| self.job.is_named) else { return Vec::new() };
        let all = self.instance.properties().into_iter().map(|one| (one.id, self.findings_against(one.id, release)));
        all.filter(|(_, findings)| !findings.is_empty()).collect()
    }
}
