//! The offset checkpoint files of a `log.dirs` folder. They have a line per partition, so each is parsed only once.

use std::collections::HashMap;
use std::io;
use std::path::{Path, PathBuf};
use std::rc::Rc;

use super::listing::{Stamp, damaged, if_present, open};

pub(super) const CLEANER: &str = "cleaner-offset-checkpoint";
pub(super) const HIGH_WATERMARK: &str = "replication-offset-checkpoint";
pub(super) const LOG_START: &str = "log-start-offset-checkpoint";
pub(super) const RECOVERY_POINT: &str = "recovery-point-offset-checkpoint";

/// The files that a run has parsed. A file that the broker has replaced since then is parsed again.
#[derive(Default)]
pub struct Checkpoints(HashMap<PathBuf, (Stamp, Rc<Checkpoint>)>);

impl Checkpoints {
    /// Returns `None` if the file does not exist.
    pub(super) fn read(&mut self, path: &Path) -> io::Result<Option<Rc<Checkpoint>>> {
        let Some(file) = if_present(open(path))? else { return Ok(None) };
        let stamp = Stamp::of(&file.metadata()?);
        if let Some((_, parsed)) = self.0.get(path).filter(|(old, _)| *old == stamp) {
            return Ok(Some(Rc::clone(parsed)));
        }
        let parsed = Rc::new(Checkpoint::parse(&io::read_to_string(file)?));
        self.0.insert(path.to_owned(), (stamp, Rc::clone(&parsed)));
        Ok(Some(parsed))
    }
}

pub(super) struct Checkpoint {
    has_known_version: bool,
    /// True if the file is empty, or has as many `TOPIC PARTITION OFFSET` lines as its second line says.
    pub(super) is_well_formed: bool,
    /// The rest of each partition's last line, by the name of the partition's directory.
    offsets: HashMap<String, String>,
}

impl Checkpoint {
    fn parse(text: &str) -> Self {
        let is_entry = |line: &str| line.split(' ').skip(1).map(|field| field.parse::<i64>().is_ok()).eq([true; 2]);
        let mut lines = text.lines().skip(1);
        let count = lines.next().and_then(|count| count.parse().ok());
        let entry = |line: &str| {
            let (topic, rest) = line.split_once(' ')?;
            let (partition, offset) = rest.split_once(' ')?;
            Some((format!("{topic}-{}", partition.parse::<u32>().ok()?), offset.to_owned()))
        };
        Self {
            has_known_version: text.lines().next().is_none_or(|version| version == "0"),
            is_well_formed: text.is_empty() || (count == Some(lines.clone().count()) && lines.all(is_entry)),
            offsets: text.lines().filter_map(entry).collect(),
        }
    }

    /// The offset of the partition `TOPIC-N`. Other partitions' lines may be damaged.
    pub(super) fn offset(&self, partition: &str) -> io::Result<Option<i64>> {
        if !self.has_known_version {
            return Err(damaged("the first line is not the version 0"));
        }
        let parse = |offset: &String| offset.parse().map_err(|_| damaged(format!("`{offset}` is not an offset")));
        self.offsets.get(partition).map(parse).transpose()
    }

    pub(super) fn partitions(&self) -> impl Iterator<Item = &str> {
        self.offsets.keys().map(String::as_str)
    }
}
