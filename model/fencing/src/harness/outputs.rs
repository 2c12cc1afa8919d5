//! What the applications see of a step, for the comparison of two designs.

use fencepost_engine::outcome::Output;
use fencepost_engine::protocol::Protocol;
use fencepost_engine::world::{ActionOf, Envelope, WorldState};
use fencepost_terms::KafkaError;

use crate::Fencing;
use crate::message::Msg;

/// A change of the partitions that a member consumes, or else the responses that the step sends.
pub(super) fn of_step(
    model: &Fencing,
    before: &WorldState<Fencing>,
    action: &ActionOf<Fencing>,
    after: &WorldState<Fencing>,
) -> Option<Output> {
    let mut members = before.actors.consumers.iter().zip(&after.actors.consumers);
    if let Some((_, new)) = members.find(|(old, new)| old.owned != new.owned) {
        let member = model.actor_name(action.actor());
        let text = format!("member {member} now consumes {}", model.setting.bounds.topics.words(new.owned));
        return Some(Output::new("an assignment", "applied", text).about(format!("the assignment of {member}")));
    }
    let copies =
        |state: &WorldState<Fencing>, sent: &Envelope<Msg>| state.network.iter().filter(|other| *other == sent).count();
    let sent = after.network.iter().filter(|sent| copies(after, sent) > copies(before, sent));
    // The coordinator sends several responses together if they have waited for the same write.
    sent.filter_map(|sent| of_response(model, sent))
        .reduce(|first, next| Output { text: format!("{}, and {}", first.text, next.text), ..first })
}

fn of_response(model: &Fencing, sent: &Envelope<Msg>) -> Option<Output> {
    let client = || model.actor_name(sent.dst);
    Some(match sent.msg {
        Msg::CommitAnswer { id, error } => response("a commit", format!("commit {id} of member {}", client()), error),
        Msg::TxnAnswer { id, error } => {
            response("a transactional commit", format!("the producer's commit {id}"), error)
        }
        Msg::HeartbeatRefusal { error, .. } => {
            response("a heartbeat", format!("a heartbeat of member {}", client()), Some(error))
        }
        Msg::FetchAnswer { id, error, .. } => {
            let mut output = response("an offset fetch", format!("an offset fetch of member {}", client()), error);
            if error.is_none() {
                let offset = if id == 0 { "no offset".to_owned() } else { format!("the offset of commit {id}") };
                output.text = format!("{}, and returns {offset}", output.text);
            }
            output
        }
        _ => return None,
    })
}

fn response(noun: &str, request: String, error: Option<KafkaError>) -> Output {
    let output = match error {
        None => Output::new(noun, "accepted", format!("the coordinator accepts {request}")),
        Some(error) => Output::new(noun, "rejected", format!("the coordinator rejects {request} with {error}")),
    };
    output.about(request)
}
