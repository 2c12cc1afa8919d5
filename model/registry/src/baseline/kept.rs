//! A baseline's results from earlier reviews. It does not change between two edits, and its work is counted, so equal calls
//! have equal results.
//!
//! Each build of a baseline has one file, named by its hash. The file has three frames per call: the call, its [`Receipt`] and
//! its result.

use std::collections::HashMap;
use std::fs::{self, File};
use std::io::{self, BufReader, Read, Seek, Write};
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, SystemTime};

use serde::{Deserialize, Serialize};

use super::wire::{digest, encoded, read_frame, write_frame};

/// No file grows beyond this size.
const FILE_BYTES: u64 = 256 << 20;
/// The files of the other baselines keep at most this much, the latest used first.
const OTHER_FILES_BYTES: u64 = 256 << 20;

pub(super) struct Kept {
    file: File,
    /// False while another review writes the file.
    is_writable: bool,
    /// By the digest of their call.
    results: Mutex<HashMap<u128, Vec<Place>>>,
}

#[derive(Clone, Copy, Serialize, Deserialize)]
struct Receipt {
    allowed: Duration,
    cost: Duration,
    result_digest: u128,
}

#[derive(Clone, Copy)]
struct Place {
    receipt: Receipt,
    start: u64,
    length: u64,
}

impl Kept {
    /// `None` without a folder for caches, and for a script, which can run another program each time.
    pub(super) fn of(program: &Path) -> Option<Self> {
        let bytes = fs::read(program).ok()?;
        if bytes.starts_with(b"#!") {
            return None;
        }
        let folder = folder()?;
        fs::create_dir_all(&folder).ok()?;
        let path = folder.join(format!("{:032x}", digest(&bytes)));
        remove_oldest(&folder, &path);
        Self::open(&path).ok()
    }

    fn open(path: &Path) -> io::Result<Self> {
        let file = File::options().read(true).append(true).create(true).open(path)?;
        let is_writable = file.try_lock().is_ok();
        let size = file.metadata()?.len();
        let mut reader = BufReader::new(&file);
        let mut results: HashMap<_, Vec<_>> = HashMap::new();
        let mut end = 0;
        while let Some((call, place)) = next_entry(&mut reader, size) {
            results.entry(digest(&call)).or_default().push(place);
            end = place.start + place.length;
        }
        if is_writable {
            // An interrupted review can leave half an entry.
            file.set_len(end)?;
            file.set_modified(SystemTime::now())?;
        }
        Ok(Self { file, is_writable, results: Mutex::new(results) })
    }

    /// A result and its cost. One that stayed within its allowance is the same for every allowance above its cost.
    pub(super) fn get(&self, call: &[u8], allowed: Duration) -> Option<(Vec<u8>, Duration)> {
        let fits =
            |Place { receipt, .. }: &&Place| receipt.allowed == allowed || receipt.cost < receipt.allowed.min(allowed);
        let results = self.results.lock().unwrap_or_else(PoisonError::into_inner);
        let place = *results.get(&digest(call))?.iter().rfind(fits)?;
        drop(results);
        let mut result = vec![0; usize::try_from(place.length).ok()?];
        self.file.read_exact_at(&mut result, place.start).ok()?;
        (digest(&result) == place.receipt.result_digest).then_some((result, place.receipt.cost))
    }

    pub(super) fn add(&self, call: &[u8], allowed: Duration, cost: Duration, result: &[u8]) -> io::Result<()> {
        if !self.is_writable {
            return Ok(());
        }
        let receipt = Receipt { allowed, cost, result_digest: digest(result) };
        let mut entry = Vec::new();
        for frame in [call, &encoded(&receipt), result] {
            write_frame(&mut entry, frame)?;
        }
        let mut results = self.results.lock().unwrap_or_else(PoisonError::into_inner);
        let end = self.file.metadata()?.len() + entry.len() as u64;
        if end <= FILE_BYTES {
            (&self.file).write_all(&entry)?;
            let length = result.len() as u64;
            results.entry(digest(call)).or_default().push(Place { receipt, start: end - length, length });
        }
        Ok(())
    }
}

fn folder() -> Option<PathBuf> {
    let named = std::env::var_os("XDG_CACHE_HOME").map(PathBuf::from).filter(|folder| folder.is_absolute());
    let caches = named.or_else(|| Some(std::env::home_dir()?.join(".cache")))?;
    Some(caches.join("fencepost/baselines"))
}

fn remove_oldest(folder: &Path, own: &Path) {
    let mut others = Vec::new();
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        if let Ok(metadata) = entry.metadata()
            && entry.path() != own
        {
            others.push((metadata.modified().ok(), metadata.len(), entry.path()));
        }
    }
    others.sort();
    let mut total = 0;
    for (_, size, path) in others.iter().rev() {
        total += size;
        if total > OTHER_FILES_BYTES {
            let _ = fs::remove_file(path);
        }
    }
}

fn next_entry(reader: &mut BufReader<&File>, size: u64) -> Option<(Vec<u8>, Place)> {
    let call = read_frame(reader, size).ok()?;
    let receipt = postcard::from_bytes(&read_frame(reader, size).ok()?).ok()?;
    let mut length = [0; 8];
    reader.read_exact(&mut length).ok()?;
    let length = u64::from_le_bytes(length);
    let start = reader.stream_position().ok()?;
    if start.checked_add(length)? > size {
        return None;
    }
    reader.seek_relative(length.try_into().ok()?).ok()?;
    Some((call, Place { receipt, start, length }))
}
