//! What `test` needs to play histories on a driver or a broker.

use std::collections::BTreeSet;
use std::sync::atomic::AtomicBool;
use std::time::Duration;

use fencepost_fixtures::Protocol;

use crate::assessment::promises::BugTest;
use crate::bootstrap::Cluster;
use crate::judges::{Address, Excuses, Mode, Progress, Stage};
use crate::replay::design::TargetDesign;
use crate::targets::implementation::Implementation;
use crate::targets::{Hello, Settings};

/// The target of the histories, apart from its running instance.
#[derive(Clone, Copy)]
pub(super) struct Venue<'a> {
    pub(super) hello: &'a Hello,
    pub(super) cluster: Option<&'a Cluster>,
    pub(super) step_timeout: Duration,
    /// The values of `--allow`.
    pub(super) allowed: &'a [String],
    pub(super) cancelled: &'a AtomicBool,
}

impl<'a> Venue<'a> {
    /// The reason why the judge does not fit the target.
    pub(super) fn lacks(&self, mode: &Mode) -> Option<String> {
        match mode.features.iter().find(|feature| !self.hello.features.contains(feature)) {
            _ if self.cluster.is_some() && mode.protocol() != Protocol::Fencing => Some("it needs a driver".to_owned()),
            _ if !self.hello.protocols.contains(&mode.protocol()) => Some("the target does not have it".to_owned()),
            feature => feature.map(|feature| format!("the target lacks the feature {feature}")),
        }
    }

    /// A stage on which the bugs of `design` are excused. A target that has variants runs that design.
    /// If bugs are `named`, it judges no other.
    pub(super) fn stage(
        &self,
        target: &'a mut dyn Implementation,
        mode: &Mode,
        design: &'a TargetDesign,
        named: Vec<&'static BugTest>,
    ) -> Stage<'a> {
        let Self { hello, cluster, step_timeout, allowed, cancelled } = *self;
        let mut settings = Settings::default();
        if !hello.variants.is_empty() {
            settings = design.settings(target.plays_designs(mode.protocol()), settings);
        }
        let address = cluster.map(|cluster| Address {
            patience: step_timeout + cluster.assignment_interval(),
            sends_pattern: cluster.sends_empty_pattern(),
        });
        let known = mode.bug_tests.iter().map(|test| test.bug).filter(|_| !named.is_empty());
        let unnamed = known.filter(|bug| named.iter().all(|test| test.bug != *bug)).collect();
        let excuses = Excuses { bugs: (mode.bugs)(&design.design), unnamed, ..Excuses::default() };
        Stage { target, hello, settings, excuses, named, allowed, address, cancelled, progress: Progress::default() }
    }
}

pub(super) fn unknown(kind: &str, name: &str, known: BTreeSet<&str>) -> String {
    format!("unknown {kind} `{name}`; choose from {}", Vec::from_iter(known).join(", "))
}

/// Rejects a value of `--allow` that is not among the `known` promises.
pub(super) fn check_allowed(allowed: &[String], known: BTreeSet<&str>) -> Result<(), String> {
    let other = allowed.iter().find(|name| !known.contains(name.as_str()));
    other.map_or(Ok(()), |name| Err(unknown("promise", name, known)))
}
