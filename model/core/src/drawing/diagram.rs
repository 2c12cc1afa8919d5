//! A path as an SVG image or as Mermaid text.

use std::fmt::Write;

use super::canvas::Canvas;
use super::{picture, sequence};
use crate::engine::protocol::{Protocol, Walk};
use crate::engine::story::{Message, Story};

/// The last state above the sequence diagram, as SVG. Returns `None` if there is neither a step nor a picture.
pub fn svg<P: Protocol>(protocol: &P, walk: &Walk<P>) -> Option<String> {
    let story = Story::new(protocol, walk);
    (walk.len() > 1 || walk.len() == 1 && story.has_pictures()).then(|| story.svg(None))
}

/// The sequence diagram as Mermaid text. Mermaid has no slanted arrows, so a delayed message says when it was sent.
pub fn mermaid<P: Protocol>(protocol: &P, walk: &Walk<P>) -> String {
    Story::new(protocol, walk).mermaid()
}

/// Where a state violates several properties, these images explain `focus`.
impl Story {
    #[doc(hidden)]
    #[must_use]
    pub fn svg(&self, focus: Option<&str>) -> String {
        let mut canvas = Canvas::default();
        picture::draw(&mut canvas, self, self.steps(), focus, None);
        if self.steps() > 0 {
            sequence::draw(&mut canvas, self, focus);
        }
        canvas.finish("The last state and the steps that lead to it")
    }

    #[doc(hidden)]
    #[must_use]
    pub fn state_svg(&self, step: usize, focus: Option<&str>, other: Option<&Self>) -> String {
        let mut canvas = Canvas::default();
        picture::draw(&mut canvas, self, step, focus, other);
        canvas.finish(&format!("The state after step {step}"))
    }

    #[doc(hidden)]
    #[must_use]
    pub fn sequence_svg(&self, focus: Option<&str>) -> String {
        let mut canvas = Canvas::default();
        sequence::draw(&mut canvas, self, focus);
        canvas.finish("Sequence diagram")
    }

    fn mermaid(&self) -> String {
        let mut out = "sequenceDiagram\n    autonumber\n".to_owned();
        for (id, name) in self.lanes.iter().enumerate() {
            let _ = writeln!(out, "    participant p{id} as {}", plain(name));
        }
        for (step, frame) in self.frames.iter().enumerate().skip(1) {
            let lane = frame.lane;
            let _ = match frame.message.map(|index| &self.messages[index]) {
                None => writeln!(out, "    p{lane}->>p{lane}: {}", plain(&frame.action)),
                Some(Message { src, dst, text, sent, lost, .. }) => {
                    let since = if sent + 1 == step { String::new() } else { format!(" (sent at {sent})") };
                    let (arrow, lost) = if *lost { ("-x", ", lost") } else { ("->>", "") };
                    writeln!(out, "    p{src}{arrow}p{dst}: {}{since}{lost}", plain(text))
                }
            };
            for event in &frame.scene.events {
                let _ = writeln!(out, "    Note over p{lane}: {}", plain(&event.text));
            }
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
}

/// Mermaid ends a text at `;`, `#` and a line break, and reads `<` as the start of an HTML tag.
fn plain(text: &str) -> String {
    text.replace(';', ",").replace('#', "no. ").replace('<', "#lt;").replace(char::is_control, " ")
}
