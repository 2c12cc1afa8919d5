//! Replays a trace of any protocol on the matching target of an implementation.

use fencepost_fixtures::open::{Document, Released as _};
use fencepost_fixtures::trace::Origin;

use super::annotation::Annotated;
use super::replayer::{Replay, replay_without};
use crate::protocols::adapter::{REFERENCE_NAME, RULE_PREFIX, base_name};
use crate::protocols::with_trace;
use crate::targets::implementation::Implementation;
use crate::targets::{Hello, Settings, v0};

/// Replays a trace of any protocol on the implementation's target for that protocol.
///
/// The variant and mutant in `settings` apply only if `hello` lists variants. If `settings` has no variant, the trace's
/// own variant and mutant are used.
pub fn replay_document(
    document: &fencepost_fixtures::Document,
    hello: &v0::Hello,
    implementation: &mut dyn Implementation,
    settings: Settings<'_>,
) -> Replay {
    replay_open_document(&document.widen(), &hello.widen(), implementation, settings)
}

/// As [`replay_document`], for a trace of any format version.
pub fn replay_open_document(
    document: &Document,
    hello: &Hello,
    implementation: &mut dyn Implementation,
    settings: Settings<'_>,
) -> Replay {
    replay_annotated(document, hello, implementation, settings).replay
}

pub(crate) fn replay_annotated(
    document: &Document,
    hello: &Hello,
    implementation: &mut dyn Implementation,
    settings: Settings<'_>,
) -> Annotated {
    let header = document.header();
    // Only the reference can change single rules. Other targets get the variant that the rules were changed from.
    let is_reference = hello.name == REFERENCE_NAME;
    let own_variant =
        header.variant.clone() + &if is_reference { changed_rules(&header.origin) } else { String::new() };
    let settable = !hello.variants.is_empty();
    let variant = settable.then_some(settings.variant.unwrap_or(&own_variant));
    if let Some(variant) = variant
        && !hello.variants.iter().any(|known| known == if is_reference { base_name(variant) } else { variant })
    {
        return Replay::inconclusive(format!("the target can't be set to {variant}")).into();
    }
    let own_slip = if settings.variant.is_none() { header.mutant.as_deref() } else { None };
    let slip = if settable { settings.slip.or(own_slip) } else { None };
    let settings = Settings { variant, slip, only: settings.only };
    with_trace!(document, |trace, target, _| match target(implementation) {
        Some(mut target) => replay_without(None, trace, hello, &mut *target, settings),
        None => Replay::inconclusive(format!("the target does not have {}", header.protocol)).into(),
    })
}

/// The user's own rules with which the model made the trace, such as `:rule.commit_check=strict`.
fn changed_rules(origin: &Origin) -> String {
    let configuration = match origin {
        Origin::Counterexample { configuration, .. }
        | Origin::Coverage { configuration, .. }
        | Origin::Simulation { configuration, .. } => configuration.as_str(),
        // A twin has exactly the rules of the fixed variant.
        Origin::Twin { .. } | Origin::Regression { .. } | Origin::Written { .. } => "",
    };
    // The model of classic groups has only rules of the client, and a trace's requests already follow them.
    if configuration.starts_with("classic/") {
        return String::new();
    }
    let changes = configuration.split(RULE_PREFIX).skip(1).filter_map(|rest| rest.split(':').next());
    changes.flat_map(|change| [RULE_PREFIX, change]).collect()
}
