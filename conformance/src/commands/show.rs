//! `show`: prints a trace.

use clap::Args;

use super::list::selected;
use crate::exit::Exit;
use crate::replay::bugs::names_bugs;
use crate::report::show::{Form, render};
use crate::runs::output::{fail, finish};

/// Show a trace as numbered steps, a sequence diagram or YAML
///
/// Examples:
///   fencepost-conformance show fencing/late-commit-after-second-revocation
///   fencepost-conformance show my-trace.yaml --format mermaid
#[derive(Debug, Args)]
#[command(verbatim_doc_comment)]
pub(super) struct ShowArgs {
    /// A file, an id, or `-` for standard input
    #[arg(value_name = "FILE|ID")]
    trace: String,
    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    format: Form,
}

pub(super) fn run(arguments: &ShowArgs) -> Exit {
    let fixtures = match selected(std::slice::from_ref(&arguments.trace)) {
        Ok(fixtures) => fixtures,
        Err(exit) => return exit,
    };
    let name = &arguments.trace;
    if arguments.format == Form::Text && fixtures.len() > 1 && names_bugs(name) {
        let advice = format!("`list {name}` names them, and `fencepost-model show {name}` shows the bug");
        return finish(&format!("{name} selects {} traces. {advice}.\n", fixtures.len()), Exit::AsExpected);
    }
    let mut text = String::new();
    for (index, fixture) in fixtures.iter().enumerate() {
        if index > 0 {
            text += if arguments.format == Form::Yaml { "---\n" } else { "\n" };
        }
        match render(&fixture.document, arguments.format) {
            Ok(shown) => text += &shown,
            Err(error) => return fail(error.message),
        }
    }
    finish(&text, Exit::AsExpected)
}
