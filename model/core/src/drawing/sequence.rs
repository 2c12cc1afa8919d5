//! Draws a path as a sequence diagram.
//!
//! A message is an arrow from the step that sent it to the step that received it, so reordered messages cross. Each step
//! has its own band, with its label to the right of the lanes, so labels cannot overlap each other or an arrow.

use super::canvas::{Canvas, LINE, MARGIN, WIDTH, width_of};
use crate::engine::story::Story;

/// The lanes together take at most this width.
const LANES: usize = 410;
/// The room for a step's number.
const NUMBER: usize = 36;
const PADDING: usize = 4;

pub(super) fn draw(canvas: &mut Canvas, story: &Story, focus: Option<&str>) {
    let (lanes, first_actor) = lanes(story);
    let spacing = (LANES / lanes.len().max(1)).min(84);
    let x = |lane: usize| MARGIN + lane * spacing + spacing / 2;
    let actor = |lane: u8| x(first_actor + usize::from(lane));
    let party = |name: &str| x(lanes.iter().position(|lane| *lane == name).expect("every party has a lane"));
    let left = MARGIN + lanes.len() * spacing;

    let top = canvas.y + MARGIN;
    for (lane, name) in lanes.iter().enumerate() {
        let width = width_of(name).min(spacing - 4);
        let bottom = canvas.text("strong", (x(lane) - width / 2, top + PADDING), width, name) + PADDING;
        canvas.rect("chip cell", (x(lane) - spacing / 2 + 1, top), spacing - 2, bottom - top);
        canvas.y = canvas.y.max(bottom + 2);
    }

    let violation = story.violation(story.steps(), focus);
    let harmful = violation.filter(|one| one.since == story.steps()).and_then(|one| one.harm.as_ref()?.delivery);
    let verdict = violation.filter(|_| harmful.is_none()).map(|one| (one.since, format!("violates {}", one.name)));
    let mut levels = vec![canvas.y];
    let mut arrows = Vec::new();
    for (step, frame) in story.frames.iter().enumerate().skip(1) {
        let mut labels = vec![("", frame.action.as_str())];
        labels.extend(frame.scene.events.iter().map(|event| ("note", event.text.as_str())));
        labels.extend(verdict.iter().filter(|(since, _)| *since == step).map(|(_, text)| ("wrong", text.as_str())));
        let class = if step % 2 == 1 { "band step odd" } else { "band step" };
        let (ys, at) = (band(canvas, class, left, &step.to_string(), &labels), actor(frame.lane));
        levels.push(ys[0]);
        arrows.extend(frame.scene.cause.map(|cause| ("input", (party(cause), ys[0]), (at, ys[0]))));
        for (event, y) in frame.scene.events.iter().zip(&ys[1..]) {
            arrows.extend(event.to.map(|to| ("output", (at, *y), (party(to), *y))));
        }
    }

    if let Some((index, result)) = harmful {
        let message = &story.messages[index];
        let ys = band(
            canvas,
            "banner",
            left,
            "next",
            &[("wrong", &story.arrival(index)), ("wrong", &result.to_uppercase())],
        );
        arrows.push(("harmful", (actor(message.src), levels[message.sent]), (actor(message.dst), ys[0])));
    }
    for (index, message) in story.messages.iter().enumerate() {
        let (from, to) = ((actor(message.src), levels[message.sent]), actor(message.dst));
        let short = if from.0 < to { to - spacing / 3 } else { to + spacing / 3 };
        match message.ended {
            Some(step) if message.lost => arrows.push(("lost", from, (short, levels[step]))),
            Some(step) => arrows.push(("message", from, (to, levels[step]))),
            None if harmful.is_some_and(|(harmful, _)| harmful == index) => {}
            None => {
                let text = format!("in flight to {}: {}", story.lanes[usize::from(message.dst)], message.text);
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
    for (frame, y) in story.frames.iter().zip(levels).skip(1) {
        if frame.message.is_none() && frame.scene.cause.is_none() {
            canvas.rect("event", (actor(frame.lane) - 4, y - 4), 8, 8);
        }
    }
}

/// Returns the names of the diagram's columns, and the index of the first actor's column. An outside party, such as a
/// producer, gets a column left of the actors.
fn lanes(story: &Story) -> (Vec<&str>, usize) {
    let scenes = || story.frames.iter().map(|frame| &frame.scene);
    let mut lanes: Vec<&str> = scenes()
        .filter_map(|scene| scene.cause)
        .filter(|party| story.lanes.iter().all(|lane| lane != party))
        .take(1)
        .collect();
    let first_actor = lanes.len();
    lanes.extend(story.lanes.iter().map(String::as_str));
    for party in scenes().flat_map(|scene| scene.events.iter().filter_map(|event| event.to).chain(scene.cause)) {
        if !lanes.contains(&party) {
            lanes.push(party);
        }
    }
    (lanes, first_actor)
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
