//! Violations in words.

use super::{COMMITTED, broker, epochs, offsets, role, segment};
use crate::cluster::{Broker, Cluster};
use crate::epochs::Offset;
use crate::read::read;
use crate::setting::Setting;
use crate::violations::{self, as_leader};
use fencepost_engine::scene::Harm;

/// The subject and the verb for what a replica does, or would do if it were elected.
fn acts(cluster: &Cluster, id: Broker, does: &str, would_do: &str) -> String {
    if id == cluster.leader {
        format!("Leader {} {does}", broker(id))
    } else {
        format!("{} is in the ISR. As the leader, it would {would_do}", broker(id))
    }
}

fn out_of_range(cluster: &Cluster, id: Broker, offset: Offset) -> String {
    format!("{} OFFSET_OUT_OF_RANGE for offset {offset}", acts(cluster, id, "returns", "return"))
}

/// The row from which a replica's response takes the record at `offset`.
fn source(setting: &Setting, cluster: &Cluster, id: Broker, offset: Offset) -> String {
    let view = cluster.remote.latest(setting);
    let log = as_leader(cluster, id, &view, setting);
    let mut responses = (log.start..log.end().min(offset + 1)).filter_map(|from| read(&log, &view, from, setting));
    responses
        .find(|fetched| offset < fetched.next)
        .and_then(|fetched| fetched.source)
        .map_or_else(|| broker(id), segment)
}

pub(in super::super) fn harm(setting: &Setting, cluster: &Cluster, property: &str) -> Option<Harm> {
    Some(match property {
        "T1" => {
            let (id, offset) = violations::unreadable_record(cluster, setting)?;
            Harm::new(format!("{}, a committed record that has not expired.", out_of_range(cluster, id, offset)))
                .mark(broker(id), offset, "unreadable")
                .compare(COMMITTED, offset, "committed")
        }
        "T2" => {
            let (id, start) = violations::unjustified_start(cluster, setting)?;
            let (who, lost) = (acts(cluster, id, "starts", "start"), offsets(cluster.history.removable, start));
            Harm::new(format!(
                "{who} its log at offset {start}, but neither retention nor the operator has released {lost}."
            ))
            .mark_fact(broker(id), "log start")
            .compare(COMMITTED, cluster.history.removable, "must be kept")
        }
        "T3" => {
            let (id, offset) = violations::wrong_record(cluster, setting)?;
            let (who, row) = (acts(cluster, id, "returns", "return"), source(setting, cluster, id, offset));
            Harm::new(format!("{who} the record at offset {offset} from {row}, which is not in the committed log."))
                .mark(row, offset, "not committed")
        }
        "T4" => {
            let (id, offset) = violations::exposed_abort(cluster, setting)?;
            let who = acts(cluster, id, "returns", "return");
            Harm::new(format!("{who} the aborted record at offset {offset} to read_committed consumers."))
                .mark(broker(id), offset, "no abort entry")
                .compare(source(setting, cluster, id, offset), offset, "aborted")
        }
        "T5" => {
            let (id, offset) = violations::unreadable_start(cluster, setting)?;
            let text = "although its log does not start above it. A consumer that resets to the earliest offset gets no further";
            Harm::new(format!("{}, {text}.", out_of_range(cluster, id, offset)))
                .mark(broker(id), offset, "unreadable")
                .mark_fact(broker(id), "log start")
        }
        "T6" => {
            let (id, offset) = violations::wrong_epoch(cluster)?;
            let (cache, epoch) =
                (epochs(&cluster.replica(id).log.epochs), cluster.history.committed[usize::from(offset)].epoch);
            Harm::new(format!(
                "{} is in the ISR, but its epoch cache ({cache}) lacks epoch {epoch} for offset {offset}.",
                broker(id)
            ))
            .mark_fact(broker(id), "epoch cache")
            .compare(COMMITTED, offset, format!("epoch {epoch}"))
        }
        "T12" => {
            let (id, offset) = violations::wrong_isolation(cluster, setting)?;
            let who = acts(cluster, id, "ends", "end");
            Harm::new(format!("{who} a read_committed response on the wrong side of offset {offset}.")).mark(
                broker(id),
                offset,
                "isolation",
            )
        }
        "T7" => {
            let (id, offset) = violations::wrong_producer_state(cluster)?;
            let text = "producer state disagrees with its log on whether the transaction at offset";
            Harm::new(format!("{}'s {text} {offset} is open.", broker(id))).mark(broker(id), offset, "transaction")
        }
        "T8" => {
            let (id, offset) = violations::stuck_follower(cluster, setting)?;
            let text = format!(
                "{} is a {}. It keeps returning to offset {offset}, and never catches up.",
                broker(id),
                role(cluster, id)
            );
            Harm::new(text).mark_fact(broker(id), "role")
        }
        "T9" => {
            let (id, offset) = violations::missing_upload(cluster, setting)?;
            let text = "has nothing left to upload, but the remote tier does not serve offset";
            Harm::new(format!("Leader {} {text} {offset} of its closed segments.", broker(id))).mark(
                broker(id),
                offset,
                "not uploaded",
            )
        }
        "T11" => {
            let (id, offset) = violations::unacknowledged_record(cluster, setting)?;
            let text =
                format!("Every ISR member has offset {offset}, but leader {} never acknowledges it.", broker(id));
            Harm::new(text).mark(broker(id), offset, "not acknowledged")
        }
        _ => {
            let (id, start) = violations::overdue_segment(cluster, setting)?;
            Harm::new(format!(
                "Every remote segment has expired, but leader {} keeps its log start offset at {start}.",
                broker(id)
            ))
            .mark_fact(broker(id), "log start")
        }
    })
}
