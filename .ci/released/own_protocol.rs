//! A user's model checker, written against the release. `toy.rs` comes from the release's own tests.

mod toy;

use clap::Parser;
use fencepost_model::cli::{Cli, run};
use fencepost_model::registry::Registry;

fn main() -> std::process::ExitCode {
    run(&Cli::parse(), &Registry::default().with::<toy::Toy>()).expect("the command runs").into()
}
