//! The internals that this crate's test binaries use. They are not part of the public API.
//!
//! The library has no tests of its own, because they would compile it a second time.

pub use crate::commands::Cli;
pub use crate::protocols::reference::Reference;
pub use crate::replay::bugs::fixed_variant;
pub use crate::replay::planted::{PlantedBug, failing_traces, planted_bugs};
pub use crate::report::failure::failure;
pub use crate::schemas::schemas;

pub mod assessment {
    pub use crate::assessment::kips::KIP_1251;
    pub use crate::assessment::requirements::Requirements;
    pub use crate::assessment::scope::SCOPES;
}

pub mod bootstrap {
    pub use crate::bootstrap::client::error::trace_error;
    pub use crate::bootstrap::client::jaas::option;
    pub use crate::bootstrap::fencing::plan::{Identity, Plan};
    pub use crate::bootstrap::leader_epochs::epochs::Epochs;
}

pub mod codec {
    pub use crate::codec::{
        CodecError, SIZE_BYTES, decode, decode_request_header, decode_response, encode_request, encode_response,
        read_frame,
    };
}

pub mod commands {
    pub use crate::commands::list::Row;
}

pub mod compaction {
    pub use crate::protocols::compaction::adapter::rules::{DEFAULT, of as rules_of};
}

pub mod consumer {
    pub use crate::protocols::consumer::adapter::rules::of as rules_of;
}

pub mod fencing {
    pub use crate::protocols::fencing::adapter::rules::of as rules_of;
}

pub mod fuzz {
    pub use crate::fuzz::{Fuzzer, Workload};
}

pub mod judges {
    pub use crate::judges::coordinator::findings::{
        FENCED_IN_REVOCATION, FENCED_REJOIN, REJOIN, SECOND_REVOCATION, SMALLER_SUBSCRIPTION, bugs, cause,
    };
    pub use crate::judges::coordinator::history::{Partition, Topic};
    pub use crate::judges::coordinator::members::Known;
    pub use crate::judges::planted::first_broken_promise;
    pub use crate::judges::sequences::judged;
    pub use crate::judges::traces::runner::{Judge, Options, run_with_stream};
}

pub mod pool {
    pub use crate::pool::in_order;
}

pub mod protocols {
    pub use crate::protocols::panics::plant_panic;
    pub use crate::protocols::replayable::Replayable;
}

pub mod replay {
    pub use crate::replay::abridge::{CONTEXT, differing_parts};
    pub use crate::replay::bugs::fixes;
    pub use crate::replay::cause::{Cause, Mismatch, changes};
    pub use crate::replay::compatibility::Release;
    pub use crate::replay::design::design_named;
    pub use crate::replay::expectations::{Checked, Expectations};
    pub use crate::replay::fingerprint::{Fingerprint, fingerprints};
    pub use crate::replay::forms::mutants;
    pub use crate::replay::harms::Harms;
    pub use crate::replay::presence::{Presence, Sign, decide};
    pub use crate::replay::recording::record;
    pub use crate::replay::result::{Run, Source, Totals, TraceResult};
    pub use crate::replay::second_plays::built_in;
    pub use crate::replay::selection::{in_files, select};
}

pub mod replication {
    pub use crate::protocols::replication::adapter::rules::{DEFAULT, of as rules_of};
}

pub mod runs {
    pub use crate::runs::spinner::{Spinner, log_lines};
}

pub mod scenarios {
    pub use crate::scenarios::Partition;
    pub use crate::scenarios::built_in::{WRITTEN, built_in, candidates};
    pub use crate::scenarios::reading::parse;
}

pub mod serve {
    pub use crate::serve::batch::{Batch, Response, of_trace};
    pub use crate::serve::batch_by_batch::select as select_batch_by_batch;
    pub use crate::serve::cluster::Cluster;
    pub use crate::serve::coordinator::call::{Call, Reply};
    pub use crate::serve::coordinator::{GROUP, TOPIC, TOPIC_ID};
    pub use crate::serve::exchange::error_of;
    pub use crate::serve::group::ledger::Ledger;
    pub use crate::serve::group::rules::Harm;
    pub use crate::serve::outcome::PlayResult;
    pub use crate::serve::phase::Leader;
    pub use crate::serve::player::Play;
    pub use crate::serve::script::{Script, Unplayable};
    pub use crate::serve::server::apis::{APIS, respond};
    pub use crate::serve::server::scripted::Scripted;
    pub use crate::serve::server::sessions::fetch;
    pub use crate::serve::server::{Backend, FRAME_LIMIT, Node, Server};
    pub use crate::serve::simulation::simulate;
    pub use crate::serve::verdict::judge;
    pub use crate::serve::{DEFAULT_TRACES, FIXED_VARIANT};
}

pub mod subjects {
    pub use crate::subjects::{BuiltIn, Subject};
}

pub mod targets {
    pub use crate::targets::driver::journal::Journal;
}

pub mod verify_log {
    pub use crate::verify_log::VerifyError;
    pub use crate::verify_log::checkpoints::Checkpoints;
    pub use crate::verify_log::inspection::Inspection;
    pub use crate::verify_log::keys::Keys;
    pub use crate::verify_log::listing::Listing;
    pub use crate::verify_log::problems::Check;
    pub use crate::verify_log::scan::scan;
    pub use crate::verify_log::transactions::Transactions;
}
