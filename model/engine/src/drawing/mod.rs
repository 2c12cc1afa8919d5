//! Draws a path of any protocol, as SVG, as Mermaid, or as the data of a web page.

pub mod canvas;
pub mod diagram;
mod picture;
mod sequence;
mod sheet;
