//! Writes the results that `fencepost-model` embeds: `cargo run --release --example record -- --help`.

fn main() -> std::process::ExitCode {
    fencepost_model::testing::record(env!("CARGO_MANIFEST_DIR").as_ref())
}
