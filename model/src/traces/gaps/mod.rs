//! Exports paths as replication traces of format version 1.

mod steps;

use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::parts::one_actor::step_of;
use fencepost_engine::protocol::{Catalogue, Goal, Walk};
use fencepost_engine::world::World;
use fencepost_fixtures::Document;
use fencepost_fixtures::trace::{Body, Header, Protocol, Trace};
use fencepost_fixtures::variants::{self, BatchCut, TruncationRule};
use fencepost_gaps::Gaps;
use fencepost_gaps::cluster::Step;
use fencepost_gaps::harness::configurations::{FIXED, KAFKA};
use fencepost_gaps::labels::Label;
use fencepost_gaps::setting::Setting;
use fencepost_gaps::violations::stuck_follower;
use fencepost_registry::traces::Exported;

/// The variant of replication that has the fixes of this model.
const FIXED_IN_TRACES: &str = "proposal-kept";

/// The exporter of this model.
pub(super) struct Traces;

impl Exported<Gaps> for Traces {
    const TRACES: Protocol = Protocol::Replication;

    fn trace(header: Header, _: Option<&Goal>, world: &World<Gaps>, walk: &Walk<Gaps>) -> Result<Document, String> {
        let fixed = if header.counterexample().is_some() { world.protocol.fixed() } else { None };
        Ok(Self::responses_to(fixed.as_ref().map_or(&world.protocol, |(_, model)| model), header, world, walk))
    }

    fn twin_in(
        fixed: &World<Gaps>,
        header: Header,
        _: &Goal,
        world: &World<Gaps>,
        walk: &Walk<Gaps>,
    ) -> Result<Option<Document>, String> {
        Ok(Some(Self::responses_to(&fixed.protocol, header, world, walk)))
    }
}

impl Traces {
    /// The trace of this design for a path in `world`.
    fn responses_to(model: &Gaps, mut header: Header, world: &World<Gaps>, walk: &Walk<Gaps>) -> Document {
        let mut path: Vec<_> = walk.iter().filter_map(|(_, action)| action.as_ref().map(step_of)).collect();
        // A fetch that changes nothing is no step of the model, but it is what shows that a follower is stuck.
        path.extend(stuck_follower(&walk[walk.len() - 1].0.actors, world.protocol.setting()).map(Step::Fetch));
        let setting = model.setting();
        let path = steps::enabled(setting, &path);
        let written = steps::write(setting, &path);
        let passes = |variant: &&variants::Variant| {
            let variants::Rules::Replication(rules) = variant.rules else { return false };
            let gaps = variant.reference.gaps;
            let theirs = &Setting { rules: gaps, bugs: Bugs::default(), ..*setting };
            rules.truncation == TruncationRule::OnFetch
                && (rules.batch_cut == BatchCut::Target || !written.labels.has(Label::TruncatesInsideBatch))
                && steps::write(theirs, &steps::enabled(theirs, &path)).behaviour == written.behaviour
        };
        header.holds_for = variants::of(Protocol::Replication).filter(passes).map(|one| one.name.to_owned()).collect();
        let mutant = setting.bugs.first().map(|mutant| mutant.to_string());
        header.design.rename(if model.variant == FIXED { FIXED_IN_TRACES } else { KAFKA }, mutant.as_deref());
        header.decisive = Some(written.behaviour.steps.len());
        Document::Replication(Trace { header, body: Body::Behaviour(written.behaviour) })
    }
}
