//! Tests of the log, its files and its cleaner.

mod clean_times;
mod faults;
mod log;
mod partition;
mod properties;
mod round;
mod tables;
mod varint;
mod vectors;
