//! Draws a path as a sequence diagram.
//!
//! A message is an arrow from the step that sent it to the step that received it, so reordered messages cross. Each step
//! has its own band, with its label to the right of the lanes, so labels cannot overlap each other or an arrow.

use super::canvas::{Canvas, LINE, MARGIN, WIDTH, width_of};
use crate::timeline::Timeline;

/// The lanes together take at most this width.
const LANES: usize = 410;
/// The room for a step's number.
const NUMBER: usize = 36;
const PADDING: usize = 4;

pub(super) fn draw(canvas: &mut Canvas, timeline: &Timeline, focus: Option<&str>) {
    let lanes = &timeline.lanes;
    let spacing = (LANES / lanes.len().max(1)).min(84);
    let x = |lane: usize| MARGIN + lane * spacing + spacing / 2;
    let left = MARGIN + lanes.len() * spacing;

    let top = canvas.y + MARGIN;
    // If a name is wider than its lane, the names alternate between two rows.
    let rows = if lanes.iter().all(|name| width_of(name) + PADDING <= spacing) { 1 } else { 2 };
    for (lane, name) in lanes.iter().enumerate() {
        let (width, top) = (width_of(name), top + lane % rows * (LINE + 2 * PADDING + 2));
        let chip = (width + PADDING).max(spacing - 2);
        let start = x(lane).saturating_sub(chip / 2);
        let bottom = canvas.text("strong", (start + (chip - width) / 2, top + PADDING), width, name) + PADDING;
        canvas.rect("chip cell", (start, top), chip, bottom - top);
        canvas.y = canvas.y.max(bottom + 2);
    }

    let violation = timeline.violation(timeline.steps(), focus);
    let harmful = violation.filter(|one| one.since == timeline.steps()).and_then(|one| one.harm.as_ref()?.delivery);
    let verdict =
        if harmful.is_none() { violation.map(|one| (one.since, format!("violates {}", one.name))) } else { None };
    let mut levels = vec![canvas.y];
    let mut arrows = Vec::new();
    for (step, frame) in timeline.frames.iter().enumerate().skip(1) {
        let mut labels = vec![("", frame.action.as_str())];
        labels.extend(frame.scene.events.iter().map(|event| ("note", event.text.as_str())));
        labels.extend(verdict.iter().filter(|(since, _)| *since == step).map(|(_, text)| ("wrong", text.as_str())));
        let class = if step % 2 == 1 { "band step odd" } else { "band step" };
        let ys = band(canvas, class, left, &step.to_string(), &labels);
        levels.push(ys[0]);
        arrows.extend(frame.arrows.iter().map(|(from, to)| ("input", (x(*from), ys[0]), (x(*to), ys[0]))));
        for (event, y) in frame.scene.events.iter().zip(&ys[1..]) {
            arrows.extend(timeline.output(frame, event).map(|(from, to)| ("output", (x(from), *y), (x(to), *y))));
        }
    }

    if let Some((index, result)) = harmful {
        let message = &timeline.messages[index];
        let ys = band(
            canvas,
            "banner",
            left,
            "next",
            &[("wrong", &timeline.arrival(index)), ("wrong", &result.to_uppercase())],
        );
        arrows.push(("harmful", (x(message.src), levels[message.sent]), (x(message.dst), ys[0])));
    }
    for (index, message) in timeline.messages.iter().enumerate() {
        let (from, to) = ((x(message.src), levels[message.sent]), x(message.dst));
        let short = if from.0 < to { to - spacing / 3 } else { to + spacing / 3 };
        match message.ended {
            Some(step) if message.lost => arrows.push(("lost", from, (short, levels[step]))),
            Some(step) => arrows.push(("message", from, (to, levels[step]))),
            None if harmful.is_some_and(|(harmful, _)| harmful == index) => {}
            None => {
                let text = format!("in flight to {}: {}", lanes[message.dst], message.text);
                arrows.push(("flying", from, (short, band(canvas, "band", left, "", &[("quiet", &text)])[0])));
            }
        }
    }

    for lane in 0..lanes.len() {
        canvas.line("rule", (x(lane), levels[0]), (x(lane), canvas.y));
    }
    for (class, from, to) in arrows {
        canvas.arrow(class, from, to);
    }
    for (frame, y) in timeline.frames.iter().zip(levels).skip(1) {
        if frame.message.is_none() && frame.arrows.is_empty() {
            canvas.rect("event", (x(frame.lane) - 4, y - 4), 8, 8);
        }
    }
}

/// Adds one step's horizontal band, with its number and labels (each with a CSS class). Returns the y coordinate of
/// each label's first line.
fn band(canvas: &mut Canvas, class: &str, left: usize, number: &str, labels: &[(&str, &str)]) -> Vec<usize> {
    let (top, mut levels) = (canvas.y, Vec::new());
    let mut y = top + PADDING;
    canvas.text("quiet", (left, y), NUMBER, number);
    for (class, label) in labels {
        levels.push(y + LINE / 2);
        y = canvas.text(class, (left + NUMBER, y), WIDTH - MARGIN - left - NUMBER, label);
    }
    canvas.y = y + PADDING;
    canvas.rect(class, (MARGIN, top), WIDTH - 2 * MARGIN, canvas.y - top);
    levels
}
