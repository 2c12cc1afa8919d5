//! Tests of the distributed check: it gives the same results as a local check, and any failure stops all its processes.

mod children;
mod equal;
mod faults;
mod meeting;
mod protocols;
mod puzzle;
#[expect(dead_code, reason = "this program only takes samples")]
#[path = "../engine/seeded.rs"]
mod seeded;
