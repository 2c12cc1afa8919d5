//! Tests of the protocol models.

mod compaction_findings;
mod compaction_states;
mod consumer_budgets;
mod consumer_rows;
mod consumer_states;
mod fencing_rows;
mod fencing_states;
mod findings;
mod matrix;
mod mutants;
mod parity;
mod replication_moves;
mod replication_rows;
mod replication_states;
mod replication_tables;
mod tla_parity;
mod written_traces;
