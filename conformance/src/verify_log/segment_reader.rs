//! Reads the batches of a segment file one by one, even while a broker appends to it.

use std::fs::File;
use std::io::{self, BufRead, BufReader, Read, Seek, SeekFrom};
use std::path::Path;

use fencepost_reference::storage::batch::LOG_OVERHEAD;
use fencepost_reference::storage::batch_reader::{BatchReader, LogBatch};

use super::listing::open;

const BUFFER_BYTES: usize = 256 << 10;
/// Kafka has no limit on a decompressed batch. The records of a larger one are reported as not checked.
pub(super) const DECOMPRESSED_LIMIT: usize = 512 << 20;

pub(super) enum Item<'a> {
    Batch(LogBatch<'a>),
    End,
    /// The rest of the file is zeros, as with `preallocate=true`.
    Zeros,
    /// The file ends after this many bytes of a batch.
    Incomplete(u64),
    /// The bytes are not a batch, so the next batch cannot be found either.
    Malformed(String),
}

pub(super) struct SegmentReader {
    file: BufReader<File>,
    /// The file's length when it was opened. Later appends are not read.
    length: u64,
    position: u64,
    batch: Vec<u8>,
}

impl SegmentReader {
    pub(super) fn open(path: &Path) -> io::Result<Self> {
        let file = open(path)?;
        let length = file.metadata()?.len();
        Ok(Self { file: BufReader::with_capacity(BUFFER_BYTES, file), length, position: 0, batch: Vec::new() })
    }

    /// Returns the next item and its position. Only a batch can be followed by another item.
    pub(super) fn read(&mut self) -> io::Result<(u64, Item<'_>)> {
        let (position, left) = (self.position, self.length - self.position);
        self.batch.clear();
        self.fill(left.min(LOG_OVERHEAD as u64))?;
        if self.batch.is_empty() {
            return Ok((position, Item::End));
        }
        if self.batch == [0; LOG_OVERHEAD] && self.is_unwritten()? {
            return Ok((position, Item::Zeros));
        }
        // A damaged length must not claim more memory than the file has bytes.
        if let Some(size) = BatchReader::new(&self.batch).tail().batch_bytes.filter(|size| *size as u64 <= left) {
            self.batch.reserve(size);
            self.fill((size - LOG_OVERHEAD) as u64)?;
            self.position += size as u64;
        }
        Ok(match BatchReader::new(&self.batch).next() {
            Some(Ok(batch)) => (position, Item::Batch(batch)),
            Some(Err(error)) => (position + error.position as u64, Item::Malformed(error.fault.to_string())),
            None => (position, Item::Incomplete(left)),
        })
    }

    fn fill(&mut self, bytes: u64) -> io::Result<()> {
        self.file.by_ref().take(bytes).read_to_end(&mut self.batch).map(drop)
    }

    /// After a header of zeros: true unless the zeros are a hole with data behind it.
    fn is_unwritten(&mut self) -> io::Result<bool> {
        let zeros = vec![0; BUFFER_BYTES];
        loop {
            let chunk = self.file.fill_buf()?;
            match chunk.len() {
                0 => return Ok(true),
                length if zeros.starts_with(chunk) => self.file.consume(length),
                _ => break,
            }
        }
        // If a broker has just written that data, it has filled in the header too.
        let mut header = [0; LOG_OVERHEAD];
        self.file.seek(SeekFrom::Start(self.position))?;
        self.file.read_exact(&mut header)?;
        Ok(header != [0; LOG_OVERHEAD])
    }
}

/// Message formats 0 and 1 have no leader epoch, and a batch that was converted from them has -1.
pub(super) fn leader_epoch(batch: &LogBatch<'_>) -> Option<i32> {
    let LogBatch::V2(batch) = batch else { return None };
    Some(batch.leader_epoch().0).filter(|epoch| *epoch != -1)
}
