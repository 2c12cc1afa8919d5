//! Exports paths as replication traces of format version 1.

mod goals;
mod steps;

use fencepost_fixtures::Document;
use fencepost_fixtures::trace::{Body, Header, Origin, Protocol, Trace};
use fencepost_fixtures::variants::{self, BatchCut, TruncationRule};

pub(super) use self::goals::goals;
use super::configurations::{FIXED, KAFKA};
use crate::engine::protocol::{Exported, Goal, Walk};
use crate::engine::world::World;
use crate::protocols::gaps::Gaps;
use crate::protocols::gaps::cluster::Step;
use crate::protocols::gaps::labels::Label;
use crate::protocols::gaps::setting::{Rules, Setting};
use crate::protocols::gaps::violations::stuck_follower;
use crate::protocols::shared::bugs::Bugs;
use crate::protocols::shared::one_actor::step_of;

/// The variant of replication that has the fixes of this model.
const FIXED_IN_TRACES: &str = "proposal-kept";

impl Exported for Gaps {
    const TRACES: Protocol = Protocol::Replication;

    fn fixed(&self) -> Option<(&'static str, Self)> {
        Some((FIXED, Self::new(FIXED, Setting { rules: Rules::FIXED, bugs: Bugs::default(), ..*self.setting() })))
    }

    fn trace(header: Header, _: Option<&Goal>, world: &World<Self>, walk: &Walk<Self>) -> Result<Document, String> {
        let fixed = if matches!(header.origin, Origin::Twin { .. }) { world.protocol.fixed() } else { None };
        Ok(fixed.as_ref().map_or(&world.protocol, |(_, model)| model).responses_to(header, world, walk))
    }

    fn twin_in(
        fixed: &World<Self>,
        header: Header,
        _: &Goal,
        world: &World<Self>,
        walk: &Walk<Self>,
    ) -> Result<Option<Document>, String> {
        Ok(Some(fixed.protocol.responses_to(header, world, walk)))
    }
}

impl Gaps {
    /// The trace of this design for a path in `world`.
    fn responses_to(&self, mut header: Header, world: &World<Self>, walk: &Walk<Self>) -> Document {
        let mut path: Vec<_> = walk.iter().filter_map(|(_, action)| action.as_ref().map(step_of)).collect();
        // A fetch that changes nothing is no step of the model, but it is what shows that a follower is stuck.
        path.extend(stuck_follower(&walk[walk.len() - 1].0.actors, world.protocol.setting()).map(Step::Fetch));
        let setting = self.setting();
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
        if self.variant == FIXED { FIXED_IN_TRACES } else { KAFKA }.clone_into(&mut header.variant);
        header.mutant = setting.bugs.first().map(|mutant| mutant.to_string());
        header.decisive = Some(written.behaviour.steps.len());
        Document::Replication(Trace { header, body: Body::Behaviour(written.behaviour) })
    }
}
