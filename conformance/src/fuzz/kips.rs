//! What a comparison with the reference shows of each KIP. A difference has no diagnosis, so it never breaks one.

use std::collections::BTreeSet;

use fencepost_fixtures::Protocol;
use fencepost_fixtures::open::Document;
use fencepost_fixtures::variants::design::Fix;

use crate::replay::attribution::Controls;
use crate::replay::bugs::{fixes, protocol_of};
use crate::replay::observed::View;
use crate::report::diagnosis::{KipResult, KipStatus};
use crate::report::kips::kips_of;
use crate::targets::{Hello, Settings};

/// Each sequence costs several replays on the reference, so only the first ones are examined.
pub(super) const EXAMINED: u64 = 200;

/// Adds the KIPs' bugs with which the reference fails a sequence that the target has passed.
pub(super) fn rule_out(trace: &Document, hello: &Hello, variant: &str, absent: &mut BTreeSet<&'static str>) {
    let protocol = trace.header().protocol;
    // Replication's workloads are not about truncation.
    if protocol == Protocol::Replication {
        return;
    }
    let view = View { hello, settings: Settings::default(), release: None, variant: Some(variant), is_broker: false };
    for fix in kips_of(&[protocol]).into_iter().flat_map(|kip| Fix::named(fixes(), kip)) {
        if protocol_of(fix) == protocol
            && !absent.contains(fix.name)
            && Controls::new(fix, view).can_rule_out(trace, hello)
        {
            absent.insert(fix.name);
        }
    }
}

/// `absent` has the bugs that were ruled out in the protocols without a difference.
pub(crate) fn results(protocols: &[Protocol], absent: &BTreeSet<&str>) -> Vec<KipResult> {
    let result = |kip| {
        if Fix::named(fixes(), kip).iter().all(|fix| absent.contains(fix.name)) {
            KipResult::new(kip, KipStatus::Kept, "the target passes sequences that the reference fails without it")
        } else {
            KipResult::left_to_replay(kip)
        }
    };
    kips_of(protocols).into_iter().map(result).collect()
}
