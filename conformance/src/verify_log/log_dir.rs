//! What only a whole `log.dirs` folder shows: partitions that are gone, and partitions of a deleted topic.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::{Path, PathBuf};

use fencepost_reference::storage::segment_files::FileName;

use super::checkpoints::{Checkpoints, HIGH_WATERMARK, RECOVERY_POINT};
use super::listing::{damaged, if_present, open, topic_partition, without_suffix};
use super::live::{modified, wait_for_writes};

pub(crate) struct LogDir {
    /// All subdirectories, in order.
    pub(crate) directories: Vec<PathBuf>,
    /// The partitions that the checkpoints list, and that have no directory.
    pub(crate) absent: Vec<PathBuf>,
    /// For each topic whose partitions disagree on the topic id, two such partitions.
    pub(crate) topic_id_conflicts: Vec<[PathBuf; 2]>,
}

impl LogDir {
    /// Returns `None` unless `path` is a formatted folder, or holds or lists partitions, and is not one itself.
    pub(crate) fn read(path: &Path, checkpoints: &mut Checkpoints) -> Option<Self> {
        let first = Self::read_once(path, checkpoints)?;
        if first.absent.is_empty() && first.topic_id_conflicts.is_empty() {
            return Some(first);
        }
        // A listing can miss a directory that the broker renames, and a re-created topic replaces its partitions one by one.
        wait_for_writes(modified(path));
        let mut second = Self::read_once(path, checkpoints)?;
        let earlier: BTreeSet<_> = first.absent.iter().collect();
        second.absent.retain(|partition| earlier.contains(partition));
        Some(second)
    }

    fn read_once(path: &Path, checkpoints: &mut Checkpoints) -> Option<Self> {
        // Read the checkpoints before the directories, because a broker creates a partition's directory before it
        // checkpoints it.
        let files = [HIGH_WATERMARK, RECOVERY_POINT].map(|name| checkpoints.read(&path.join(name)).ok().flatten());
        // A broker does not rewrite the high watermarks after it deletes a folder's last partition, so both must agree.
        let listed = files.iter().flatten().map(|file| file.partitions().collect::<BTreeSet<_>>());
        let mut listed = listed.reduce(|one, other| &one & &other).unwrap_or_default();

        let entries: Vec<PathBuf> =
            path.read_dir().ok()?.map(|entry| Some(entry.ok()?.path())).collect::<Option<_>>()?;
        let (files, mut directories): (Vec<_>, Vec<_>) = entries.into_iter().partition(|entry| entry.is_file());
        directories.sort();
        for name in directories.iter().filter_map(|directory| directory.file_name()?.to_str()) {
            // Kafka renames a directory before it updates the checkpoints.
            let renamed = ["-delete", "-stray", "-future"].into_iter().find_map(|suffix| without_suffix(name, suffix));
            listed.remove(renamed.unwrap_or(name));
        }
        let has_segments =
            files.iter().any(|file| file.file_name().and_then(|name| FileName::parse(name.to_str()?)).is_some());
        let is_log_dir = !listed.is_empty()
            || directories.iter().any(|entry| topic_partition(entry).is_some())
            || path.join("meta.properties").is_file();
        let absent = listed.into_iter().map(|name| path.join(name)).collect();
        (is_log_dir && !has_segments).then(|| Self {
            topic_id_conflicts: topic_id_conflicts(&directories),
            directories,
            absent,
        })
    }
}

fn topic_id_conflicts(directories: &[PathBuf]) -> Vec<[PathBuf; 2]> {
    let mut topics: BTreeMap<&str, BTreeMap<String, &PathBuf>> = BTreeMap::new();
    for directory in directories {
        if let (Some((topic, _)), Ok(Some(id))) = (topic_partition(directory), topic_id(directory)) {
            topics.entry(topic).or_default().entry(id).or_insert(directory);
        }
    }
    let first_two = |ids: BTreeMap<_, &PathBuf>| {
        let mut directories = ids.into_values().cloned();
        Some([directories.next()?, directories.next()?])
    };
    topics.into_values().filter_map(first_two).collect()
}

/// The id in `partition.metadata`. Brokers before Kafka 2.8 write no such file.
pub(super) fn topic_id(directory: &Path) -> io::Result<Option<String>> {
    let parse = |text: String| {
        let id = text.lines().find_map(|line| line.strip_prefix("topic_id:")).map(str::trim);
        id.filter(|id| !id.is_empty()).map(str::to_owned).ok_or_else(|| damaged("it has no topic_id"))
    };
    if_present(open(&directory.join("partition.metadata")).and_then(io::read_to_string))?.map(parse).transpose()
}
