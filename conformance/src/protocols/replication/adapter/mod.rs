//! Runs replication traces on the reference's brokers and controller.

mod cluster;
mod control;
mod controller;
mod convert;
mod follow;
mod functions;
mod gaps;
mod network;
pub(crate) mod rules;
mod tiering;
mod waiting;

pub(crate) use self::cluster::Cluster;
