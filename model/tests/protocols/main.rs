//! Tests of the protocol models.

mod catalogue;
mod compaction_bounds;
mod compaction_findings;
mod consumer_budgets;
mod consumer_corners;
mod fencing_rows;
mod findings;
mod forgetting;
mod matrix;
mod models;
mod mutants;
mod observers;
mod own_bounds;
mod parity;
mod promises;
mod random_bounds;
mod registry;
mod replication_bounds;
mod replication_moves;
mod replication_tables;
#[expect(dead_code, reason = "this program only takes samples")]
#[path = "../engine/seeded.rs"]
mod seeded;
mod shortcuts;
mod states;
mod tla_parity;
mod wasted_steps;
mod written_traces;
