//! Runs consumer traces on the reference's client and its brokers.

mod cluster;
pub(crate) mod convert;
mod functions;
pub(crate) mod rules;

pub(crate) use self::cluster::{Cluster, change_broker};
