//! An SVG image of fixed width that is filled from top to bottom.
//!
//! All text is monospaced, so its width is known without a browser, and the layouts can keep labels apart.

use std::fmt::Write;

use fencepost_terms::text::wrap;

/// Sizes in pixels.
pub(super) const WIDTH: usize = 840;
pub(super) const MARGIN: usize = 12;
pub(super) const LINE: usize = 16;
/// An upper bound for the width of a character at the font size of `picture.css`.
const CHARACTER: usize = 7;

pub(super) type Point = (usize, usize);

#[derive(Default)]
pub(super) struct Canvas {
    shapes: String,
    /// The SVG text elements. They are written after all shapes, so that no shape hides a label.
    labels: String,
    /// The y coordinate below everything drawn so far, in pixels.
    pub(super) y: usize,
}

impl Canvas {
    pub(super) fn rect(&mut self, class: &str, (x, y): Point, width: usize, height: usize) {
        let _ = writeln!(
            self.shapes,
            r#"<rect class="{class}" x="{x}" y="{y}" width="{width}" height="{height}" rx="4"/>"#
        );
    }

    pub(super) fn line(&mut self, class: &str, (x1, y1): Point, (x2, y2): Point) {
        let _ = writeln!(self.shapes, r#"<path class="{class}" d="M{x1} {y1}L{x2} {y2}"/>"#);
    }

    /// Draws a line that ends in a level arrowhead.
    pub(super) fn arrow(&mut self, class: &str, (x1, y1): Point, (x2, y2): Point) {
        let (back, bend) = if x1 < x2 { (-7, x2.saturating_sub(14)) } else { (7, x2 + 14) };
        let _ = writeln!(
            self.shapes,
            r#"<path class="{class}" d="M{x1} {y1}L{bend} {y2}H{x2}l{back} -4M{x2} {y2}l{back} 4"/>"#
        );
    }

    /// Writes wrapped text below and to the right of a point. Returns the bottom of its last line.
    pub(super) fn text(&mut self, class: &str, (x, mut y): Point, width: usize, text: &str) -> usize {
        for line in wrap(text, width / CHARACTER) {
            y += LINE;
            let _ = writeln!(self.labels, r#"<text class="{class}" x="{x}" y="{}">{}</text>"#, y - 4, escape(&line));
        }
        y
    }

    /// Returns the image, with `title` as its accessible name.
    pub(super) fn finish(self, title: &str) -> String {
        let (height, title, style) = (self.y + MARGIN, escape(title), include_str!("picture.css"));
        format!(
            r#"<svg xmlns="http://www.w3.org/2000/svg" class="fp" width="{WIDTH}" height="{height}" viewBox="0 0 {WIDTH} {height}" role="img" aria-label="{title}">
<style>{style}</style>
<rect width="{WIDTH}" height="{height}" fill="white"/>
{}{}</svg>
"#,
            self.shapes, self.labels
        )
    }
}

pub(super) fn width_of(text: &str) -> usize {
    text.chars().count() * CHARACTER
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}
