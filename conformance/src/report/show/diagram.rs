//! A trace as a Mermaid sequence diagram, with one lane per broker and client.

use std::fmt::{self, Write as _};

use fencepost_fixtures::names::BrokerName;
use fencepost_fixtures::program::printable;
use fencepost_fixtures::trace::{Behaviour, Body, Step, Trace};

use crate::protocols::replayable::{MessageUse, Replayable};
use crate::replay::relay::Relay;
use crate::replay::replayer::expected_phrase;

/// Renders a trace as a sequence diagram. A function trace is a single note.
#[must_use]
pub(crate) fn mermaid<V: Replayable>(trace: &Trace<V>) -> String {
    let mut diagram = Diagram::default();
    // Writing to a string does not fail.
    let _ = match &trace.body {
        Body::Behaviour(behaviour) => diagram.behaviour(behaviour, trace.header.decisive),
        Body::Function(function) => {
            let outcome = function.outcome.as_ref().map_or_else(ToString::to_string, V::outcome_phrase);
            let (lane, call) = (diagram.place::<V>(None), V::call_phrase(&function.call));
            writeln!(diagram.body, "  Note over p{lane}: {}<br/>{}", label(&call), label(&outcome))
        }
    };
    let mut out = format!("sequenceDiagram\n  %% {}\n", trace.header.id);
    for (number, Lane::Implicit(name) | Lane::Named(name)) in diagram.lanes.iter().enumerate() {
        // A name may be a Mermaid keyword, so it is only ever a label.
        let _ = writeln!(out, "  participant p{number} as {}", label(name));
    }
    out + &diagram.body
}

#[derive(PartialEq)]
enum Lane {
    /// The node that receives the steps without an `at` field, such as `coordinator`. A client may have the same name.
    Implicit(String),
    Named(String),
}

#[derive(Default)]
struct Diagram {
    lanes: Vec<Lane>,
    body: String,
}

impl Diagram {
    fn lane(&mut self, lane: Lane) -> usize {
        self.lanes.iter().position(|known| *known == lane).unwrap_or_else(|| {
            self.lanes.push(lane);
            self.lanes.len() - 1
        })
    }

    fn place<V: Replayable>(&mut self, at: Option<&BrokerName>) -> usize {
        self.lane(at.map_or_else(|| Lane::Implicit(V::place().to_owned()), |at| Lane::Named(at.to_string())))
    }

    fn note(&mut self, lane: usize, text: &str) -> fmt::Result {
        writeln!(self.body, "  Note over p{lane}: {}", label(text))
    }

    fn arrow(&mut self, from: usize, arrow: &str, to: usize, text: &str) -> fmt::Result {
        writeln!(self.body, "  p{from}{arrow}p{to}: {}", label(text))
    }

    fn behaviour<V: Replayable>(&mut self, behaviour: &Behaviour<V>, decisive: Option<usize>) -> fmt::Result {
        let mut places: Vec<_> = behaviour.steps.iter().map(|step| step.at.as_ref()).collect();
        places.sort();
        let last = places.into_iter().map(|at| self.place::<V>(at)).max().unwrap_or_else(|| self.place::<V>(None));
        let span = if last == 0 { "p0".to_owned() } else { format!("p0,p{last}") };
        for line in V::state_phrases(&behaviour.start) {
            writeln!(self.body, "  Note over {span}: {}", label(&line))?;
        }
        let mut relay = Relay::new();
        for (step, number) in behaviour.steps.iter().zip(1..) {
            let lane = self.place::<V>(step.at.as_ref());
            self.step(step, number, lane, &relay)?;
            if let Some(at) = &step.at {
                relay.note(at, step, None);
            }
            if decisive == Some(number) {
                self.note(lane, "decisive")?;
            }
        }
        Ok(())
    }

    fn step<V: Replayable>(&mut self, step: &Step<V>, number: usize, lane: usize, relay: &Relay<V>) -> fmt::Result {
        let doing = format!("{number}. {}", V::operation_phrase(&step.operation));
        let arrives = matches!(V::message_use(&step.operation), Some(MessageUse::Arrives(_)));
        let delivery =
            if arrives { step.at.as_ref().and_then(|at| relay.delivery(at, &step.operation).ok()?) } else { None };
        let client = V::sender(&step.operation).map(|name| self.lane(Lane::Named(name)));
        match delivery.map(|delivery| self.place::<V>(Some(delivery.from))).or(client) {
            Some(from) => self.arrow(from, "->>", lane, &doing)?,
            None => self.note(lane, &doing)?,
        }
        match (client, &step.answer, step.error) {
            (_, None, None) => {}
            (Some(client), Some(answer), _) => self.arrow(lane, "-->>", client, &V::answer_phrase(answer))?,
            (Some(client), None, Some(error)) => self.arrow(lane, "--x", client, &error.to_string())?,
            (None, ..) => self.note(lane, &expected_phrase(step))?,
        }
        for (name, message) in &step.sends {
            self.note(lane, &format!("sends {name} {}", V::message_phrase(message)))?;
        }
        for (name, completion) in &step.completes {
            self.note(lane, &format!("completes {name}: {}", V::completion_phrase(completion)))?;
        }
        Ok(())
    }
}

/// Replaces the characters that Mermaid interprets with its entity codes.
fn label(text: &str) -> String {
    let escape = |character| match character {
        '#' | ';' | '<' | '>' | '&' | '%' | '$' | '`' => format!("#{};", u32::from(character)),
        _ => String::from(character),
    };
    printable(text).chars().map(escape).collect()
}
