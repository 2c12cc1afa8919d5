//! What a broker would do next. A read, and a fetch or a task without an effect, are no steps of the model, so a picture
//! shows their results beside the state.

use super::offsets;
use crate::cluster::{Broker, Cluster};
use crate::fetch::Stage;
use crate::read::read;
use crate::setting::Setting;
use crate::steps::Step;
use fencepost_engine::scene::Row;

pub(super) fn add(row: &mut Row, setting: &Setting, cluster: &Cluster, id: Broker) {
    let (replica, view) = (cluster.replica(id), cluster.remote.latest(setting));
    let effect = |step: Step| {
        let mut next = cluster.clone();
        if cluster.steps(setting).contains(&step) {
            next.take(setting, step);
        }
        if next == *cluster { "does nothing" } else { "makes progress" }
    };
    if id != cluster.leader {
        let waits = setting.bounds.last_tiered && !replica.in_isr && matches!(replica.fetcher.stage, Stage::Fetching);
        row.input_if(waits, "next fetch", effect(Step::Fetch(id)));
        return;
    }
    let has_expired = view.finished().any(|segment| cluster.history.is_expired(&view.segment(segment).records));
    row.input_if(has_expired && cluster.expiration_task.chosen.is_empty(), "next expiration", effect(Step::Expire));
    let log = &replica.log;
    let response = |from| match read(log, &view, from, setting) {
        Some(fetched) => format!("at {from} returns {}", offsets(from, fetched.next)),
        None => format!("at {from} fails"),
    };
    let reads: Vec<_> = (log.start..log.base().min(log.end())).map(response).collect();
    row.input_if(!reads.is_empty(), "a remote read", reads.join(", "));
}
