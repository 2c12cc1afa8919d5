//! The ports of TLA+ modules, which have no traces.

use fencepost_engine::protocol::{Catalogue, Goal, Walk};
use fencepost_engine::world::World;
use fencepost_fixtures::Document;
use fencepost_fixtures::trace::Header;
use fencepost_registry::traces::Exported;

const NO_TRACE: &str = "a TLA+ module has atomic steps, without any message that a target could be sent; its paths can \
                        be checked, explored and shown, but they are no traces";

pub(super) struct Traces;

impl<P: Catalogue> Exported<P> for Traces {
    fn trace(_: Header, _: Option<&Goal>, _: &World<P>, _: &Walk<P>) -> Result<Document, String> {
        Err(NO_TRACE.to_owned())
    }
}
