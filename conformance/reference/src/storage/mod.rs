//! The reference implementation of a partition's log and of the log cleaner. It follows docs/protocols/compaction.md,
//! and the numbers below are that page's sections.
//!
//! | Subject | Module |
//! | --- | --- |
//! | types for offsets, times and producers | [`names`] |
//! | 1.1, 1.2 batch header and attributes | [`batch`], [`batch_builder`] |
//! | 1.3 records | [`record`], [`varint`] |
//! | 1.2 compression codecs | [`compression`] |
//! | 1.4 control records | [`control`] |
//! | 1.5 decoding errors | [`error`] |
//! | splitting a buffer into batches | [`batch_reader`] |
//! | message formats v0 and v1 | [`legacy`] |
//! | 0.1, 5.1, 5.3 differences between releases, and mutants | [`rules`], [`mutant`] |
//! | 1.7, 1.8 writing the retained records | [`rebuild`] |
//! | 2.6 cleaning one batch | [`filter`] |
//! | 2.3 to 2.7 a cleaning round | [`round`], `chunks` |
//! | 2.4 the offset map | [`offset_map`], `mapping` |
//! | 2.5 grouping segments | [`grouping`] |
//! | 2.6 retention rules | [`retention`] |
//! | 3.1 the transaction tracker | [`transaction_tracker`] |
//!
//! The modules above do no I/O. The following ones implement the log on disk:
//!
//! | Subject | Module |
//! | --- | --- |
//! | files and simulated power cuts | [`fs`], [`memory_fs`], [`segment_files`] |
//! | segment indexes | [`offset_index`], [`time_index`], [`transaction_index`] |
//! | segments | [`segment`], [`segment_batches`], [`segment_recovery`] |
//! | 3.4 producer state | [`producer_entry`], [`producer_append`], [`producer_state`], [`producer_snapshot`] |
//! | duplicates, first sequences and transaction verification | `producer_admission` |
//! | 2.7 checkpoints | [`checkpoint`], [`leader_epoch_checkpoint`], [`epoch_cache`] |
//! | append, read, roll, truncate | [`log`], [`log_append`], [`log_read`], [`log_lookup`], [`log_truncate`] |
//! | 2.7 segment swap, 2.8 crash recovery | [`swap`], [`recovery`] |
//! | 2.1, 2.2 selecting the log and range to clean | [`cleaner_manager`] |
//! | 2.3 to 2.7 a cleaning round on files | [`cleaner`] |
//! | a log with its cleaner and checkpoints | [`partition`] |
//! | 3.5 reading committed data | [`reader`] |
//! | 4.4 checkpointed cleaning times, a rejected design | [`clean_times`] |
//! | invariants | `log_invariants` |
//! | configuration and errors | [`log_config`], [`log_error`] |
//!
//! These modules use no clock, randomness or threads. Callers pass in the current time.

pub mod batch;
pub mod batch_builder;
pub mod batch_reader;
mod chunks;
pub mod compression;
pub mod control;
pub mod epoch_cache;
pub mod error;
pub mod filter;
pub mod grouping;
pub mod legacy;
mod mapping;
pub mod mutant;
pub mod names;
pub mod offset_map;
pub mod rebuild;
pub mod record;
pub mod record_view;
pub mod retention;
pub mod round;
pub mod rules;
pub mod transaction_tracker;
pub(crate) mod varint;

// The log on disk.
pub mod checkpoint;
pub mod clean_times;
pub mod cleaner;
pub mod cleaner_manager;
pub mod comparison;
pub mod fs;
pub mod leader_epoch_checkpoint;
pub mod log;
pub mod log_append;
mod log_bounds;
pub mod log_config;
pub mod log_error;
mod log_invariants;
mod log_lookup;
pub mod log_read;
pub mod log_tier;
mod log_truncate;
pub mod memory_fs;
pub mod offset_index;
pub mod partition;
pub mod producer_admission;
pub mod producer_append;
pub mod producer_entry;
mod producer_rebuild;
pub mod producer_snapshot;
mod producer_state;
pub mod reader;
pub mod recovery;
pub mod segment;
mod segment_batches;
pub mod segment_files;
mod segment_recovery;
mod swap;
pub mod time_index;
pub mod transaction_index;
