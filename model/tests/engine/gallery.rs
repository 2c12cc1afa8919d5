//! The pages of the five KIPs in `docs/gallery`, which a visitor opens before any build.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use crate::program::Folder;
use crate::questions::expect;

fn files(folder: &Path) -> BTreeMap<String, String> {
    let entries = fs::read_dir(folder).expect("a folder").map(|entry| entry.expect("an entry"));
    entries
        .map(|entry| (entry.file_name().display().to_string(), fs::read_to_string(entry.path()).expect("text")))
        .collect()
}

/// `FENCEPOST_BLESS=1` writes them.
#[test]
fn the_manual_has_the_current_pages_and_they_need_nothing_else() {
    let (folder, stored) = (Folder::new(), Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/gallery"));
    expect(&folder, "gallery --out pages KIP-101 KIP-279 KIP-320 KIP-534 KIP-1251", 0, &[]);
    let mut current = files(&folder.0.path().join("pages"));
    // The pages have their style and their script inside.
    current.retain(|name, _| Path::new(name).extension().is_some_and(|end| end == "html"));
    for (name, text) in &current {
        for attribute in [" href=\"", " src=\""] {
            for target in text.split(attribute).skip(1).filter_map(|rest| rest.split(['"', '#']).next()) {
                let is_outside =
                    target.starts_with("data:") || attribute.contains("href") && target.starts_with("https:");
                assert!(target.is_empty() || is_outside || current.contains_key(target), "{name} needs {target}");
            }
        }
    }
    if std::env::var_os("FENCEPOST_BLESS").is_some() {
        let _ = fs::remove_dir_all(&stored);
        fs::create_dir(&stored).expect("the manual is writable");
        for (name, text) in &current {
            fs::write(stored.join(name), text).expect("written");
        }
    }
    // A package of this crate alone has no manual.
    assert!(!stored.with_file_name("README.md").exists() || files(&stored) == current, "run fixtures/bless");
}
