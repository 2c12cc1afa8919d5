//! The constants of the TLA+ modules that users can change.

use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::json;

use crate::async_isr::AsyncIsr;
use crate::base::Constants;
use crate::module::Tla;
use crate::state::ROOM;
use crate::variants::{self, Mutant, Replication};
use fencepost_engine::harness::tunable::{Tunable, Variant};
use fencepost_engine::keys::Key;

/// An empty set of rules: unlike the other models, a TLA+ module has no rules that users can change separately.
#[derive(Clone, Deserialize, JsonSchema)]
pub struct NoRules {}

fn module(name: &'static str) -> Variant {
    Variant { name, summary: "A port of the TLA+ module for this design.", kafka: &[], rules: json!({}) }
}

impl Tunable for Tla<Replication> {
    type Bounds = Constants;
    type Mutant = Mutant;
    type Rules = NoRules;

    const FIXED: &'static str = variants::Variant::Kip320.name();

    fn variants() -> Vec<Variant> {
        variants::Variant::ALL.map(|variant| module(variant.name())).into()
    }

    fn mutants() -> Vec<(Mutant, String, &'static str)> {
        let mutants = [
            (Mutant::None, ""),
            (Mutant::UnfencedTruncation, "For kip-320: a follower truncates without checking the leader's epoch."),
            (Mutant::EarlyExpansion, "For kip-320: the ISR grows before the high watermark is in the leader's epoch."),
            (Mutant::ClampedTruncation, "For kip-101: the truncation offset is limited to the log end, as in Kafka."),
        ];
        mutants.map(|(mutant, summary)| (mutant, mutant.name().trim_start_matches('+').to_owned(), summary)).into()
    }

    fn bounds(&self) -> Constants {
        self.module().constants
    }

    fn keys(constants: &mut Constants) -> Vec<Key<'_>> {
        vec![
            Key::number("replicas", &mut constants.replicas, 1..=ROOM, "Replicas"),
            Key::number("log_size", &mut constants.log_size, 0..=ROOM, "Records per log"),
            Key::number("max_records", &mut constants.max_records, 0..=ROOM, "Records that are written"),
            Key::number("max_leader_epoch", &mut constants.max_leader_epoch, 0..=ROOM - 1, "The last leader epoch"),
        ]
    }

    fn rebuilt(&self, name: &'static str, _: NoRules, mutants: &[Mutant], constants: Constants) -> Self {
        let &[mutant] = mutants else { unreachable!("no release has a bug of a TLA+ module") };
        let variant = variants::Variant::ALL.into_iter().find(|variant| variant.name() == name);
        Self::new(Replication { variant: variant.expect("the name is a variant's"), mutant, constants })
    }
}

impl Tunable for Tla<AsyncIsr> {
    type Bounds = AsyncIsr;
    type Mutant = ();
    type Rules = NoRules;

    const FIXED: &'static str = "async-isr";

    fn variants() -> Vec<Variant> {
        vec![module(Self::FIXED)]
    }

    fn mutants() -> Vec<((), String, &'static str)> {
        vec![((), String::new(), "")]
    }

    fn bounds(&self) -> AsyncIsr {
        *self.module()
    }

    fn keys(constants: &mut AsyncIsr) -> Vec<Key<'_>> {
        vec![
            Key::number("replicas", &mut constants.replicas, 1..=ROOM, "Replicas"),
            Key::number("max_offset", &mut constants.max_offset, 0..=254, "The highest log end offset"),
            Key::number("max_version", &mut constants.max_version, 0..=ROOM - 1, "ISR changes"),
        ]
    }

    fn rebuilt(&self, _: &'static str, _: NoRules, _: &[()], constants: AsyncIsr) -> Self {
        Self::new(constants)
    }
}
