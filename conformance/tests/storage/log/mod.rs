//! Tests of the log on disk: file formats, appending, rolling, reading, truncation and crash recovery.

mod append;
mod crash;
mod files;
mod read;
mod recovery;
mod support;
