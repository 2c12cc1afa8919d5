//! Exports paths as replication traces of format version 1.
//!
//! A mutant's built-in trace has the responses of the rules that it was planted in, so that an implementation with that bug
//! fails it. Any other trace has the design's own responses if its bugs are those of Kafka's history, because the reference
//! has those too. With another mutant, a random path ends before the bug first acts.

mod steps;

use fencepost_bugs::Bug;
use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::parts::one_actor::step_of;
use fencepost_engine::protocol::{Goal, Walk};
use fencepost_engine::world::World;
use fencepost_fixtures::Document;
use fencepost_fixtures::trace::{Body, Header, Origin, Protocol, Trace};
use fencepost_fixtures::variants::reference::ReferenceRules;
use fencepost_fixtures::variants::{self, TruncationRule};
use fencepost_registry::traces::Exported;
use fencepost_tiering::Tiering;
use fencepost_tiering::harness::configurations::{FIXED, KAFKA};
use fencepost_tiering::harness::goals;
use fencepost_tiering::setting::{Rules, Setting};
use fencepost_tiering::steps::Step;
use fencepost_tiering::violations::{missing_upload, overdue_segment, settle, stuck_follower};

/// The variant of replication that has the fixes of this model.
const FIXED_IN_TRACES: &str = "proposal-kept";

/// The mutant that the header names, if the design has bugs of Kafka's history.
fn first_historic(setting: &Setting) -> Option<String> {
    let is_planted = |name: &&str| setting.bugs.iter().any(|mutant| mutant.to_string() == *name);
    Bug::past().filter_map(|bug| bug.mutant).find(is_planted).map(str::to_owned)
}

/// The exporter of this model.
pub(super) struct Traces;

impl Exported<Tiering> for Traces {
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

    fn trace(
        header: Header,
        _: Option<&Goal>,
        world: &World<Tiering>,
        walk: &Walk<Tiering>,
    ) -> Result<Document, String> {
        Self::responses_to(&world.protocol, header, world, walk).ok_or_else(|| {
            "this path depends on the recovery point in a crash, or on when a cancelled task deletes a segment's files. \
             A trace sets neither"
                .to_owned()
        })
    }

    fn twin_in(
        fixed: &World<Tiering>,
        header: Header,
        _: &Goal,
        world: &World<Tiering>,
        walk: &Walk<Tiering>,
    ) -> Result<Option<Document>, String> {
        Ok(Self::responses_to(&fixed.protocol, header, world, walk))
    }
}

impl Traces {
    /// The trace of this design for a path in `world`.
    fn responses_to(
        model: &Tiering,
        mut header: Header,
        world: &World<Tiering>,
        walk: &Walk<Tiering>,
    ) -> Option<Document> {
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
        let (moves, own) = (steps::moves(searched, &path), model.setting());
        let write = |rules| steps::write(&Setting { rules, bugs: Bugs::default(), ..*own }, &moves);
        let is_twin = header.counterexample().is_some();
        let mutant = first_historic(own).filter(|_| !is_twin && !goals::is_built_in(&header.id));
        let steps::Written { mut behaviour, is_cut } = match mutant {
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
        let variant = if is_twin || model.variant == FIXED { FIXED_IN_TRACES } else { KAFKA };
        header.design.rename(variant, mutant.as_deref());
        header.decisive = Some(decisive);
        Some(Document::Replication(Trace { header, body: Body::Behaviour(behaviour) }))
    }
}
