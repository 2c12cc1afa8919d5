//! The directory that `export` writes to, which may also hold the user's own files.
//!
//! A manifest lists each file that `export` wrote, with a hash of its contents. Only a file that still has that hash may
//! be removed or overwritten. Symbolic links below the directory are never followed.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{fs, io};

use fencepost_fixtures::program::{check_writable, write_file};
use twox_hash::XxHash3_128;

use super::ExportError;

const MANIFEST: &str = ".fencepost-manifest";

pub(super) struct Directory<'a> {
    root: &'a Path,
    /// The hash of each exported file, by its path relative to the root.
    manifest: BTreeMap<PathBuf, u128>,
}

impl<'a> Directory<'a> {
    /// Creates the directory if necessary, and reads its manifest.
    pub(super) fn open(root: &'a Path) -> Result<Self, ExportError> {
        fs::create_dir_all(root).map_err(at(root))?;
        let mut directory = Self { root, manifest: BTreeMap::new() };
        let path = root.join(MANIFEST);
        directory.check(&path)?;
        for (index, line) in String::from_utf8_lossy(&read(&path)?.unwrap_or_default()).lines().enumerate() {
            let entry =
                line.split_once("  ").and_then(|(hash, name)| Some((name, u128::from_str_radix(hash, 16).ok()?)));
            let Some((name, hash)) = entry else {
                let message =
                    format!("line {} is not a hash and a path; delete the file to start a new manifest", index + 1);
                return Err(ExportError::Syntax { path, message });
            };
            directory.manifest.insert(name.into(), hash);
        }
        Ok(directory)
    }

    /// Checks that `path` can be written without following a link.
    pub(super) fn check(&self, path: &Path) -> Result<(), ExportError> {
        let parts = || path.ancestors().take_while(|part| *part != self.root);
        if let Some(link) = parts().find(|part| part.is_symlink()) {
            return Err(at(link)(io::Error::other("export does not write through a symbolic link")));
        }
        let first_missing = parts().filter(|part| !part.exists()).last();
        check_writable(first_missing.unwrap_or(path)).map_err(at(path))
    }

    /// Writes a trace, and describes the change if there is one.
    pub(super) fn write(&mut self, path: &Path, text: &str) -> Result<Option<String>, ExportError> {
        self.check(path)?;
        let mut note = String::new();
        if let Some(old) = read(path)?.filter(|old| old != text.as_bytes() && !self.wrote(path, old)) {
            let mut backup = path.to_owned();
            while backup.symlink_metadata().is_ok() {
                backup.as_mut_os_string().push(".orig");
            }
            write_file(&backup, old).map_err(at(&backup))?;
            note = format!(" (previous contents saved as {})", backup.display());
        }
        let change = update(path, text)?;
        self.manifest.insert(self.relative(path).to_owned(), XxHash3_128::oneshot(text.as_bytes()));
        Ok(change.map(|change| change + &note))
    }

    /// Removes a file if `export` wrote it and it is unchanged. Returns whether it did.
    pub(super) fn remove(&mut self, path: &Path) -> Result<bool, ExportError> {
        let listed = self.manifest.contains_key(self.relative(path)) && !path.is_symlink() && path.is_file();
        let ours = listed && read(path)?.is_some_and(|contents| self.wrote(path, &contents));
        if ours {
            fs::remove_file(path).map_err(at(path))?;
        }
        self.manifest.remove(self.relative(path));
        Ok(ours)
    }

    pub(super) fn save_manifest(&self) -> Result<(), ExportError> {
        let mut text = String::new();
        for (name, hash) in self.manifest.iter().filter(|(name, _)| self.root.join(name).exists()) {
            let _ = writeln!(text, "{hash:032x}  {}", name.display());
        }
        update(&self.root.join(MANIFEST), &text).map(drop)
    }

    fn wrote(&self, path: &Path, contents: &[u8]) -> bool {
        self.manifest.get(self.relative(path)) == Some(&XxHash3_128::oneshot(contents))
    }

    fn relative<'p>(&self, path: &'p Path) -> &'p Path {
        path.strip_prefix(self.root).expect("traces are below the export directory")
    }
}

/// Adds the path to an I/O error.
pub(super) fn at(path: &Path) -> impl Fn(io::Error) -> ExportError {
    move |source| ExportError::File { path: path.to_owned(), source }
}

/// Reads a file that may not exist.
pub(super) fn read(path: &Path) -> Result<Option<Vec<u8>>, ExportError> {
    match fs::read(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        contents => contents.map(Some).map_err(at(path)),
    }
}

/// Replaces a file unless it already has this text, and describes the change.
pub(super) fn update(path: &Path, text: &str) -> Result<Option<String>, ExportError> {
    let old = read(path)?;
    if old.as_deref() == Some(text.as_bytes()) {
        return Ok(None);
    }
    fs::create_dir_all(path.parent().unwrap_or(path)).and_then(|()| write_file(path, text)).map_err(at(path))?;
    Ok(Some(format!("{}: {}", if old.is_some() { "changed" } else { "new" }, path.display())))
}

/// Lists everything below a directory except directories. Links are listed and not followed.
pub(super) fn files(directory: &Path) -> Result<BTreeSet<PathBuf>, ExportError> {
    let mut found = BTreeSet::new();
    let mut pending = vec![directory.to_owned()];
    while let Some(path) = pending.pop() {
        match path.symlink_metadata() {
            Ok(metadata) if metadata.is_dir() => {
                for entry in fs::read_dir(&path).map_err(at(&path))? {
                    pending.push(entry.map_err(at(&path))?.path());
                }
            }
            Ok(_) => drop(found.insert(path)),
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            Err(error) => return Err(at(&path)(error)),
        }
    }
    Ok(found)
}
