//! Plays the same events with and without a fix, and finds where the fix is worse (`conformance/evidence/patches/README.md`).
//!
//! A fix changes which messages exist, so the two sides cannot take the same steps. They share only the *events*: faults,
//! restarts and requests. Between two events, each side takes its own steps in every order. The fix does harm if it can
//! reach a bad state that the release reaches under no order.

mod graph;
mod side;
mod walk;

use foldhash::fast::RandomState;
use indexmap::IndexMap;
use strum::VariantArray;

pub use self::graph::Graph;
#[cfg(test)]
pub(crate) use self::graph::at_rest;
use self::side::{Phase, Side, Successors};
pub(crate) use self::walk::graph_of;
use super::outcome::Service;

/// When an event can occur. A race in the release can hide a harm that needs none, so a fix must pass with both.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::Display)]
pub enum Timing {
    /// Only while the system is at rest.
    #[strum(serialize = "without a race")]
    AtRest,
    /// At any time.
    #[strum(serialize = "in a race")]
    Any,
}

/// How a fix is worse than the release. All but the first count only while the release violates no property.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Harm {
    #[error("loses a record that the release keeps")]
    Loses,
    #[error("ends without {0}")]
    Lacks(Service),
    #[error("refuses a request")]
    Refuses,
    #[error("violates {0}")]
    Violates(&'static str),
}

/// A harm, with the fewest events that lead to it.
#[derive(Clone, Debug, thiserror::Error)]
#[error("{harm} {timing}, after these events: {}", events.join("; "))]
pub struct Harmful {
    pub harm: Harm,
    pub timing: Timing,
    pub events: Vec<String>,
}

/// What can have gone wrong in the release so far.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
struct Failures {
    lost: u8,
    has_violation: bool,
}

/// The phases of both sides after the same events.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
struct Pair {
    release: usize,
    fixed: usize,
    earlier: Failures,
    /// The services that the fix has [`gained`] in an earlier phase.
    gained: u8,
}

/// Compares the graphs of two configurations that differ only in their rules.
pub fn compare(release: &Graph, fixed: &Graph) -> Result<(), Harmful> {
    assert_eq!(release.properties, fixed.properties, "both sides have the same model and bounds");
    [Timing::AtRest, Timing::Any].into_iter().try_for_each(|timing| search(release, fixed, timing))
}

fn search(release: &Graph, fixed: &Graph, timing: Timing) -> Result<(), Harmful> {
    let in_release: Vec<_> =
        fixed.events.iter().map(|event| release.events.iter().position(|other| other.key == event.key)).collect();
    let (mut without, mut with) = (Side::new(release, timing), Side::new(fixed, timing));
    // Each pair has the index of its predecessor, and the event between them.
    let mut pairs = IndexMap::<_, Option<(usize, usize)>, RandomState>::default();
    pairs.insert(Pair::default(), None);
    let mut index = 0;
    while let Some((&pair, &arrival)) = pairs.get_index(index) {
        let (old, new) = (&without.phases[pair.release], &with.phases[pair.fixed]);
        let failures = Failures {
            lost: pair.earlier.lost | old.lost,
            has_violation: pair.earlier.has_violation || old.violated != 0,
        };
        if let Some(harm) = harm(old, new, failures, &fixed.properties) {
            let path = std::iter::successors(arrival, |(before, _)| pairs[*before]);
            let mut events: Vec<_> = path.map(|(_, event)| fixed.events[event].text.clone()).collect();
            events.reverse();
            return Err(Harmful { harm, timing, events });
        }
        // Once the fix has ended an outage that can last in the release, a later fault would hit only one running system.
        // So the path ends in a state that has gained a service. The steps up to that state were judged above.
        let (gained, is_undefined) = (pair.gained | gained(old, new), old.is_undefined);
        // A race can also decide on both sides whether the outage ends.
        let ends_path = gained | new.lasting & !old.certain & 1 << Service::Leader as u8;
        let next = if is_undefined { Successors::default() } else { without.successors(pair.release, 0) };
        for (&event, &fixed) in with.successors(pair.fixed, ends_path).iter() {
            if let Some(&release) = in_release[event].and_then(|event| next.get(&event)) {
                pairs.entry(Pair { release, fixed, earlier: failures, gained }).or_insert(Some((index, event)));
            }
        }
        index += 1;
    }
    Ok(())
}

/// The services that only the fix can provide, or that only the fix is sure to provide.
fn gained(release: &Phase, fixed: &Phase) -> u8 {
    fixed.possible & !release.possible | fixed.certain & !release.certain
}

fn harm(release: &Phase, fixed: &Phase, failures: Failures, properties: &[&'static str]) -> Option<Harm> {
    // An outage can be ended later, but a loss is final. So no bug of the release excuses it.
    if fixed.lost & release.acknowledged & !failures.lost != 0 {
        return Some(Harm::Loses);
    }
    // Where the release goes wrong, a fix may have to wait or to refuse.
    if failures.has_violation {
        return None;
    }
    let lacking = release.certain & !fixed.certain;
    if let Some(service) = Service::VARIANTS.iter().find(|service| lacking >> **service as u8 & 1 == 1) {
        return Some(Harm::Lacks(*service));
    }
    if fixed.refuses && !release.refuses {
        return Some(Harm::Refuses);
    }
    // A system that runs again also meets the release's other bugs.
    if gained(release, fixed) != 0 {
        return None;
    }
    (0..).zip(properties).find(|(bit, _)| fixed.violated >> bit & 1 == 1).map(|(_, name)| Harm::Violates(name))
}
