//! Chooses the name of a file to save, so that it replaces none of the user's.

use std::path::{Path, PathBuf};

/// The first of `STEM.yaml`, `STEM-2.yaml` and so on that does not exist in `folder`.
pub(crate) fn free_name(folder: &Path, stem: &str) -> PathBuf {
    let (mut file, mut number) = (folder.join(format!("{stem}.yaml")), 1);
    while file.symlink_metadata().is_ok() {
        number += 1;
        file = folder.join(format!("{stem}-{number}.yaml"));
    }
    file
}
