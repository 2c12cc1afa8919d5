//! Tests of successive cleaning rounds on an in-memory log (docs/protocols/compaction.md 2 to 5).

mod findings;
mod history;
mod log;
mod map;
mod markers;
mod mutants;
mod properties;
mod recopy;
mod transactions;
mod walks;
