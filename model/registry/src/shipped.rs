//! The one list of the protocols that fencepost ships.

use std::sync::LazyLock;

use super::Registry;
use super::config::{self, Question, QuestionError, ResolvedConfig};
use super::registration::Registration;
use super::rules::Rule;
use super::tables::Tables;
use fencepost_classic::Classic;
use fencepost_compaction::Compaction;
use fencepost_consumer::Consumer;
use fencepost_controller::Controller;
use fencepost_engine::harness::tunable::{Tunable, Variant};
use fencepost_fencing::Fencing;
use fencepost_gaps::Gaps;
use fencepost_replication::Replication;
use fencepost_tiering::Tiering;
use fencepost_tla::{self as tla, Tla, async_isr::AsyncIsr};

/// A built-in protocol.
pub struct Shipped {
    pub name: &'static str,
    pub fixed: &'static str,
    pub variants: fn() -> &'static [Variant],
    /// Returns the name and summary of each of the protocol's mutants (planted bugs).
    pub mutants: fn() -> Vec<(String, &'static str)>,
    pub rules: fn() -> Vec<Rule>,
    pub(super) register: fn(Registry) -> Registry,
    pub(super) configure: fn(&Question) -> Result<ResolvedConfig, QuestionError>,
}

macro_rules! shipped {
    ($name:literal, $protocol:ty, $compiled:expr) => {
        Shipped {
            name: $name,
            fixed: <$protocol>::FIXED,
            variants: || {
                static VARIANTS: LazyLock<Vec<Variant>> = LazyLock::new(<$protocol>::variants);
                &VARIANTS
            },
            mutants: || <$protocol>::mutants().into_iter().skip(1).map(|(_, name, summary)| (name, summary)).collect(),
            rules: || {
                let schema = schemars::schema_for!(<$protocol as Tunable>::Rules).to_value();
                <$protocol>::variants().first().map_or_default(|variant| Rule::all(&schema, &variant.rules))
            },
            register: |registry| registry.with_registration::<$protocol>(&Registration::built_in(&$compiled)),
            configure: |question| {
                static TABLES: LazyLock<Tables<$protocol>> = LazyLock::new(Tables::new);
                config::build(question, &TABLES, Registration::built_in(&$compiled))
            },
        }
    };
}

static SHIPPED: [Shipped; 10] = [
    shipped!("fencing", Fencing, fencepost_fencing::harness::COMPILED),
    shipped!("compaction", Compaction, fencepost_compaction::harness::COMPILED),
    shipped!("replication", Replication, fencepost_replication::harness::COMPILED),
    shipped!("consumer", Consumer, fencepost_consumer::harness::COMPILED),
    shipped!("tla-parity", Tla<tla::variants::Replication>, tla::harness::REPLICATION),
    shipped!("tla-parity-async-isr", Tla<AsyncIsr>, tla::harness::ASYNC_ISR),
    shipped!("classic", Classic, fencepost_classic::harness::COMPILED),
    shipped!("gaps", Gaps, fencepost_gaps::harness::COMPILED),
    shipped!("controller", Controller, fencepost_controller::harness::COMPILED),
    shipped!("tiering", Tiering, fencepost_tiering::harness::COMPILED),
];

impl Shipped {
    /// In the order of the report.
    #[must_use]
    pub fn all() -> &'static [Self] {
        &SHIPPED
    }

    /// `model` is the result of `ModelInstance::model`, or a name in a built-in data file.
    #[must_use]
    pub fn named(model: &str) -> Option<&'static Self> {
        Self::all().iter().find(|shipped| shipped.name == model)
    }
}
