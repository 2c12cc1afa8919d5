//! Tests of the checker and its commands, mostly on a toy protocol.

mod added;
mod browser;
mod caching;
mod causes;
mod check;
mod classic;
mod cli;
mod controller;
mod counterexamples;
mod early;
mod evidence;
mod export;
mod faults;
mod findings;
mod hunt;
mod listing;
mod names;
mod path;
mod program;
mod questions;
mod releases;
mod scope;
mod show;
mod starter;
mod toy;
mod world;
