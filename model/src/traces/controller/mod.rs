//! Exports paths as replication traces of format version 1. Each step of the controller becomes a `control` request.

mod steps;

use fencepost_bugs::Bug;
use fencepost_controller::harness::configurations::{FIXED, KAFKA};
use fencepost_controller::setting::{Mutant, Setting};
use fencepost_controller::{Controller, QUORUM};
use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::protocol::{Goal, Protocol as _, Walk};
use fencepost_engine::world::{Action, World};
use fencepost_fixtures::trace::{Body, Header, Protocol, Trace};
use fencepost_fixtures::variants::controller::{ControllerRules, UncleanRecovery};
use fencepost_fixtures::{Document, variants};
use fencepost_registry::traces::Exported;
use fencepost_registry::traces::no_traces;

/// The replication variant that has the rules of the fixed variant.
const FIXED_IN_TRACES: &str = "proposal-kept";

/// The reference's name for a mutant of the controller.
fn name_in_traces(mutant: Mutant) -> Option<String> {
    let brokers = [Mutant::WatermarkBelowMinimum, Mutant::DeletionAnsweredAtOnce, Mutant::RejectedProposalKept];
    (mutant != Mutant::None && !brokers.contains(&mutant)).then(|| mutant.to_string())
}

/// True for the twin of a finding whose rule the fixed variant lacks, because that does harm.
fn is_twin_without_fix(header: &Header) -> bool {
    let Some(of) = header.counterexample() else { return false };
    let rule = of.as_str().rsplit_once("/finding/").and_then(|(_, name)| Bug::modelled_finding(name)?.rule);
    rule.is_some_and(|(key, _)| serde_json::json!(ControllerRules::FIXED)[key] == false)
}

/// The exporter of this model.
pub(super) struct Traces;

impl Exported<Controller> for Traces {
    const TRACES: Protocol = Protocol::Replication;

    fn unreached(label: &str) -> Option<&'static str> {
        let of_brokers = [
            "acknowledged",
            "under-old-minimum",
            "deletion-answered",
            "fenced-replica-skipped",
            "joins-with-old-start",
            "log-deleted",
        ];
        of_brokers.contains(&label).then_some("the traces have only the controller's steps")
    }

    fn trace(
        mut header: Header,
        _: Option<&Goal>,
        world: &World<Controller>,
        walk: &Walk<Controller>,
    ) -> Result<Document, String> {
        // Neither Kafka nor the reference has an unclean recovery, so nothing could replay the trace.
        if world.protocol.setting.rules.unclean_recovery != UncleanRecovery::LastLeader {
            return Err(no_traces(Controller::NAME));
        }
        let requests = walk.iter().filter_map(|(_, action)| match action {
            Some(Action::Timeout(QUORUM, step)) => Some(*step),
            _ => None,
        });
        let (requests, own): (Vec<_>, _) = (requests.collect(), world.protocol.setting);
        let correct = |rules| Setting { rules, bugs: Bugs::default(), bounds: own.bounds };
        let is_twin = header.counterexample().is_some();
        let setting = if is_twin { correct(ControllerRules::FIXED) } else { own };
        // The reference applies a configuration's changed rules to the variant that its name starts with.
        let is_fixed = is_twin || header.design.base.name() == FIXED;
        let behaviour = steps::behaviour(&setting, &requests);
        if is_twin_without_fix(&header) {
            header.title = header.title.replace("the correct responses", "no harmless fix is known");
        }
        let agrees = |variant: &&variants::Variant| {
            steps::behaviour(&correct(variant.reference.controller), &requests) == behaviour
        };
        header.holds_for =
            variants::of(Protocol::Replication).filter(agrees).map(|variant| variant.name.to_owned()).collect();
        let mutant = setting.bugs.first().and_then(name_in_traces);
        header.design.rename(if is_fixed { FIXED_IN_TRACES } else { KAFKA }, mutant.as_deref());
        header.decisive = Some(behaviour.steps.len());
        Ok(Document::Replication(Trace { header, body: Body::Behaviour(behaviour) }))
    }
}
