//! What a search may forget of the consumer model. `engine/reads/forgetting.rs` has the contract.

use crate::Consumer;
use crate::actors::ActorState;
use crate::bounds::Bounds;
use crate::budget::Budget;
use crate::client::Client;
use crate::cluster::Cluster;
use fencepost_engine::reads::{Needs, Piece};

#[expect(clippy::needless_pass_by_value, reason = "every model's function has this signature")]
pub(super) fn forget(model: &Consumer, needs: Needs, piece: Piece<'_, Consumer>) {
    // A story reads the budgets, to name a step that it cannot take.
    if needs.tells_story {
        return;
    }
    match piece {
        Piece::Actor(_, ActorState::Cluster(cluster)) => in_appends(&model.setting.bounds, cluster),
        Piece::Actor(_, ActorState::Client(client)) => in_stale_metadata(&model.setting.bounds, client),
        _ => {}
    }
}

/// Only a leader reads how often it has appended, so a broker that will never lead again need not know.
fn in_appends(bounds: &Bounds, cluster: &mut Cluster) {
    let [clean, unclean, _] = cluster.spent;
    if clean < bounds.clean || cluster.topic < bounds.recreations {
        return;
    }
    let elected = cluster.elected().leader;
    for id in 0..bounds.brokers {
        let may_be_elected = bounds.elected >> id & 1 == 1 && unclean < bounds.unclean;
        if !(may_be_elected || id == elected || cluster.broker(id).leads) {
            cluster.appended[usize::from(id)] = 0;
        }
    }
}

/// A stale response also counts as a response, so its budget ends with that one.
fn in_stale_metadata(bounds: &Bounds, client: &mut Client) {
    if bounds.metadata > 0 && client.spent[Budget::Metadata as usize] >= bounds.metadata {
        client.spent[Budget::Stale as usize] = bounds.stale;
    }
}
