//! What a protocol provides so that users can combine its variants, mutants and bounds freely.

use fencepost_terms::Protocol as TraceProtocol;
pub use fencepost_terms::variants::values::Variant;
use schemars::JsonSchema;
use serde::de::DeserializeOwned;

use crate::events::Fault;
use crate::keys::Key;
use crate::protocol::{Catalogue, Configuration};

pub trait Tunable: Catalogue {
    type Bounds: Clone + Send + Sync;
    type Mutant: Copy + Send + Sync;
    /// The protocol's rules, as a struct of flags and enums. Its JSON schema defines the names that `--rule` accepts.
    type Rules: Clone + DeserializeOwned + JsonSchema + Send + Sync;

    /// The fixed variant.
    const FIXED: &'static str;

    /// Returns the protocol's variants. By default, they are those that the trace format defines for the protocol of
    /// the same name.
    #[must_use]
    fn variants() -> Vec<Variant> {
        let protocol = TraceProtocol::ALL.into_iter().find(|protocol| protocol.name() == Self::NAME);
        Variant::of(protocol.expect("the protocol has traces"))
    }
    /// The configurations whose bounds a name can select.
    #[must_use]
    fn templates() -> Vec<Configuration<Self>> {
        Self::configurations()
    }
    /// Returns each planted bug (mutant) with its name and summary. The first entry stands for no bug.
    fn mutants() -> Vec<(Self::Mutant, String, &'static str)>;
    fn bounds(&self) -> Self::Bounds;
    /// Returns the fields of `bounds` that users can set by name. Each allows only values that fit the model's packed
    /// state.
    fn keys(bounds: &mut Self::Bounds) -> Vec<Key<'_>>;
    /// Checks the limits that involve several bounds at once.
    fn validate(_: &Self::Bounds, _: Self::Mutant) -> Result<(), String> {
        Ok(())
    }
    /// What a report must say if the model cannot see a known bug within these bounds.
    #[must_use]
    fn blind_spot(_: &Self::Bounds) -> Option<&'static str> {
        None
    }
    /// Returns a copy of this configuration with the given variant, rules, mutants and bounds. A trace's header names the
    /// first mutant.
    #[must_use]
    fn rebuilt(
        &self,
        variant: &'static str,
        rules: Self::Rules,
        mutants: &[Self::Mutant],
        bounds: Self::Bounds,
    ) -> Self;
}

/// The faults on a configuration's keys.
pub fn faults_of<P: Tunable>(model: &P) -> Vec<Fault> {
    P::keys(&mut model.bounds()).into_iter().flat_map(|key| key.about.faults).collect()
}

pub fn mutants<M: Copy + ToString + strum::VariantArray + strum::EnumMessage>() -> Vec<(M, String, &'static str)> {
    M::VARIANTS.iter().map(|mutant| (*mutant, mutant.to_string(), mutant.get_documentation().unwrap_or(""))).collect()
}
