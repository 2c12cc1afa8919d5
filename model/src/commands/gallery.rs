//! `fencepost-model gallery`.

use std::path::PathBuf;
use std::{fs, io};

use clap::Args;
use fencepost_fixtures::program::write_file;

use super::{CliError, print};
use crate::explorer::catalogue::{Counterexample, counterexamples};
use crate::explorer::pages::{ASSETS, GENERATOR, Mode, Pages};
use crate::registry::{Registry, UnknownName, matches};

#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  fencepost-model gallery --out gallery lost-ack 'consumer/kip-320/*'")]
pub(super) struct Arguments {
    /// The directory to write; it must be new, empty or an earlier gallery
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
    /// Only the findings, trace ids or configurations that match [default: all]
    #[arg(value_name = "GLOB")]
    globs: Vec<String>,
}

impl Arguments {
    pub(super) fn run(self, registry: &Registry) -> Result<u8, CliError> {
        let mut entries = counterexamples(registry);
        let named =
            |entry: &Counterexample, glob: &str| matches(glob, &entry.name) || matches(glob, &entry.configuration);
        if let Some(glob) = self.globs.iter().find(|glob| !entries.iter().any(|entry| named(entry, glob))) {
            return Err(UnknownName::new("counterexample", glob, entries.into_iter().map(|entry| entry.name)).into());
        }
        entries.retain(|entry| self.globs.is_empty() || self.globs.iter().any(|glob| named(entry, glob)));

        self.prepare().map_err(|source| CliError::File { path: self.out.clone(), source })?;
        let write = |name: &str, text: &str| {
            let path = self.out.join(name);
            write_file(&path, text).map_err(|source| CliError::File { path, source })
        };
        let pages = Pages::new(Mode::Static);
        // The index comes first, because it marks the directory as a gallery if the run is interrupted.
        write("index.html", &pages.index(&entries))?;
        for (name, text) in ASSETS {
            write(name, text)?;
        }
        for entry in &entries {
            write(&format!("{}.html", entry.slug), &pages.counterexample(entry)?)?;
        }
        print(format!("Wrote {} pages. Open {}\n", entries.len() + 1, self.out.join("index.html").display()))?;
        Ok(0)
    }

    fn prepare(&self) -> io::Result<()> {
        fs::create_dir_all(&self.out)?;
        let is_gallery = fs::read_to_string(self.out.join("index.html")).is_ok_and(|text| text.contains(GENERATOR));
        if is_gallery || fs::read_dir(&self.out)?.next().is_none() {
            return Ok(());
        }
        Err(io::Error::other("the directory is not empty and is not a gallery; choose another with --out"))
    }
}
