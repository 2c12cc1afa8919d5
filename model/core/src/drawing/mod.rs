//! Draws a path of any protocol, as SVG or Mermaid.

#[doc(hidden)]
pub mod canvas;
pub mod diagram;
mod picture;
mod sequence;
