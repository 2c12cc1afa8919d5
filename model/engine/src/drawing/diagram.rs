//! A path as an SVG image or as Mermaid text.

use std::fmt::Write;

use super::canvas::Canvas;
use super::{picture, sequence};
use crate::protocol::{Protocol, Walk};
use crate::timeline::{Message, Timeline};

/// The last state above the sequence diagram, as SVG. Returns `None` if there is neither a step nor a picture.
pub fn svg<P: Protocol>(protocol: &P, walk: &Walk<P>) -> Option<String> {
    let timeline = Timeline::new(protocol, walk);
    (walk.len() > 1 || walk.len() == 1 && timeline.has_pictures()).then(|| timeline.svg(None))
}

/// The sequence diagram as Mermaid text. Mermaid has no slanted arrows, so a delayed message says when it was sent.
pub fn mermaid<P: Protocol>(protocol: &P, walk: &Walk<P>) -> String {
    Timeline::new(protocol, walk).mermaid()
}

/// Where a state violates several properties, these images explain `focus`.
impl Timeline {
    #[must_use]
    pub fn svg(&self, focus: Option<&str>) -> String {
        let mut canvas = Canvas::default();
        picture::draw(&mut canvas, self, self.steps(), focus);
        if self.steps() > 0 {
            sequence::draw(&mut canvas, self, focus);
        }
        canvas.finish("The last state and the steps that lead to it")
    }

    fn mermaid(&self) -> String {
        let mut out = "sequenceDiagram\n    autonumber\n".to_owned();
        for (id, name) in self.lanes.iter().enumerate() {
            let _ = writeln!(out, "    participant p{id} as {}", plain(name));
        }
        self.note_statuses(&mut out, 0);
        for (step, frame) in self.frames.iter().enumerate().skip(1) {
            let lane = frame.lane;
            let _ = match frame.message.map(|index| &self.messages[index]) {
                None => {
                    let (from, to) = frame.arrows.first().copied().unwrap_or((lane, lane));
                    writeln!(out, "    p{from}->>p{to}: {}", plain(&frame.action))
                }
                Some(Message { src, dst, text, sent, lost, .. }) => {
                    let since = if sent + 1 == step { String::new() } else { format!(" (sent at {sent})") };
                    let (arrow, lost) = if *lost { ("-x", ", lost") } else { ("->>", "") };
                    writeln!(out, "    p{src}{arrow}p{dst}: {}{since}{lost}", plain(text))
                }
            };
            if let [_, others @ ..] = &frame.arrows[..]
                && !others.is_empty()
            {
                // These arrows belong to the same step, so they get no numbers.
                out += "    autonumber off\n";
                for (from, to) in others {
                    let _ = writeln!(out, "    p{from}->>p{to}: the same");
                }
                let _ = writeln!(out, "    autonumber {}", step + 1);
            }
            for event in &frame.scene.events {
                let over =
                    self.output(frame, event).map_or_else(|| format!("p{lane}"), |(from, to)| format!("p{from},p{to}"));
                let _ = writeln!(out, "    Note over {over}: {}", plain(&event.text));
            }
            self.note_statuses(&mut out, step);
        }
        for Message { src, dst, text, sent, .. } in self.messages.iter().filter(|message| message.ended.is_none()) {
            let _ = writeln!(out, "    Note over p{src},p{dst}: in flight since {sent}: {}", plain(text));
        }
        for violation in self.frames.last().iter().flat_map(|frame| &frame.violations) {
            let last = self.lanes.len().saturating_sub(1);
            let _ =
                writeln!(out, "    Note over p0,p{last}: violates {}: {}", violation.name, plain(violation.statement));
        }
        out
    }

    /// Adds a note for each lane whose status changes in this step.
    fn note_statuses(&self, out: &mut String, step: usize) {
        let before = step.checked_sub(1).map_or_default(|step| self.statuses(step));
        for (lane, status) in self.statuses(step).into_iter().enumerate() {
            if status != before.get(lane).copied().unwrap_or_default() {
                let _ = writeln!(out, "    Note over p{lane}: {}", <&str>::from(status));
            }
        }
    }
}

/// Mermaid ends a text at `;`, `#` and a line break, and reads `<` as the start of an HTML tag.
fn plain(text: &str) -> String {
    text.replace(';', ",").replace('#', "no. ").replace('<', "#lt;").replace(char::is_control, " ")
}
