//! Exports paths as replication traces of format version 1.
//!
//! A mutant's built-in trace has the responses of the rules that it was planted in, so that an implementation with that bug
//! fails it. Any other trace has the design's own responses if its bugs are those of Kafka's history, because the reference
//! has those too. With another mutant, a random path ends before the bug first acts.

mod goals;
mod steps;

use fencepost_fixtures::Document;
use fencepost_fixtures::trace::{Body, Header, Origin, Protocol, Trace};
use fencepost_fixtures::variants::history::history;
use fencepost_fixtures::variants::reference::ReferenceRules;
use fencepost_fixtures::variants::{self, TruncationRule};

pub(super) use self::goals::goals;
use super::configurations::{FIXED, KAFKA};
use crate::engine::protocol::{Exported, Goal, Walk};
use crate::engine::world::World;
use crate::protocols::shared::bugs::Bugs;
use crate::protocols::shared::one_actor::step_of;
use crate::protocols::tiering::Tiering;
use crate::protocols::tiering::setting::{Rules, Setting};
use crate::protocols::tiering::steps::Step;
use crate::protocols::tiering::violations::{missing_upload, overdue_segment, settle, stuck_follower};

/// The variant of replication that has the fixes of this model.
const FIXED_IN_TRACES: &str = "proposal-kept";

/// The mutant that the header names, if the design has bugs of Kafka's history.
fn first_historic(setting: &Setting) -> Option<String> {
    let is_planted = |name: &String| setting.bugs.iter().any(|mutant| mutant.to_string() == *name);
    history().bugs.iter().filter_map(|bug| bug.mutant.clone()).find(is_planted)
}

impl Exported for Tiering {
    const TRACES: Protocol = Protocol::Replication;

    fn unreached(label: &str) -> Option<&'static str> {
        match label {
            "bootstrap-crashes" => Some("a trace has a whole bootstrap in one step"),
            "nothing-to-skip" | "all-uploaded" => {
                Some("the fetch that stalls follows the path, so only its trace has it")
            }
            _ => None,
        }
    }

    fn fixed(&self) -> Option<(&'static str, Self)> {
        Some((FIXED, Self::new(FIXED, Setting { rules: Rules::FIXED, bugs: Bugs::default(), ..*self.setting() })))
    }

    fn trace(header: Header, _: Option<&Goal>, world: &World<Self>, walk: &Walk<Self>) -> Result<Document, String> {
        world.protocol.responses_to(header, world, walk).ok_or_else(|| {
            "this path depends on the recovery point in a crash, or on when a cancelled task deletes a segment's files. \
             A trace sets neither"
                .to_owned()
        })
    }

    fn twin_in(
        fixed: &World<Self>,
        header: Header,
        _: &Goal,
        world: &World<Self>,
        walk: &Walk<Self>,
    ) -> Result<Option<Document>, String> {
        Ok(fixed.protocol.responses_to(header, world, walk))
    }
}

impl Tiering {
    /// The trace of this design for a path in `world`.
    fn responses_to(&self, mut header: Header, world: &World<Self>, walk: &Walk<Self>) -> Option<Document> {
        let (searched, last) = (world.protocol.setting(), &walk.last()?.0.actors);
        let mut path: Vec<_> = walk.iter().filter_map(|(_, action)| action.as_ref().map(step_of)).collect();
        // A property about the end of faults shows only in the routine steps that follow, and then in one that does nothing.
        let idle = [
            stuck_follower(last, searched).map(|(follower, _)| Step::Fetch(follower)),
            missing_upload(last, searched).map(|_| Step::StartCopy),
            overdue_segment(last, searched).map(|_| Step::Expire),
        ];
        if idle.iter().any(Option::is_some) {
            settle(last, searched, |step| path.push(step));
            path.extend(idle.into_iter().flatten());
        }
        let (moves, own) = (steps::moves(searched, &path), self.setting());
        let write = |rules| steps::write(&Setting { rules, bugs: Bugs::default(), ..*own }, &moves);
        let is_twin = matches!(header.origin, Origin::Twin { .. });
        header.mutant = first_historic(own).filter(|_| !is_twin && !goals::is_built_in(&header.id));
        let steps::Written { mut behaviour, is_cut } = match header.mutant {
            Some(_) => steps::write(own, &moves),
            None => write(if is_twin { Rules::FIXED } else { own.rules }),
        };
        let (buggy, mut decisive) = (steps::write(own, &moves).behaviour, behaviour.steps.len());
        let shared = behaviour.steps.iter().zip(&buggy.steps).take_while(|(one, other)| one == other).count();
        match header.origin.clone() {
            Origin::Simulation { .. } => {
                behaviour.steps.truncate(shared);
                decisive = shared;
            }
            // The beginning of a random path is one too, but any other path needs its end.
            _ if is_cut => return None,
            Origin::Counterexample { property, configuration, path } if shared < decisive => {
                (header.origin, decisive) = (Origin::Coverage { goal: property, configuration, path }, shared + 1);
            }
            _ => {}
        }
        let passes = |variant: &&variants::Variant| {
            let ReferenceRules { tiering, gaps, .. } = variant.reference;
            matches!(variant.rules, variants::Rules::Replication(rules) if rules.truncation == TruncationRule::OnFetch)
                && write(Rules::of(tiering, gaps)).behaviour.steps.starts_with(&behaviour.steps)
        };
        header.holds_for = variants::of(Protocol::Replication).filter(passes).map(|one| one.name.to_owned()).collect();
        if is_twin || self.variant == FIXED { FIXED_IN_TRACES } else { KAFKA }.clone_into(&mut header.variant);
        header.decisive = Some(decisive);
        Some(Document::Replication(Trace { header, body: Body::Behaviour(behaviour) }))
    }
}
