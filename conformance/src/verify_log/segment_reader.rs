//! Reads the batches of a segment file one by one, even while a broker appends to it.

use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom};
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
    file: File,
    /// The file's length when it was opened. Later appends are not read.
    length: u64,
    position: u64,
    /// `buffer[start..end]` holds the bytes from `position` on. Batches are parsed in place.
    buffer: Vec<u8>,
    start: usize,
    end: usize,
}

impl SegmentReader {
    pub(super) fn open(path: &Path) -> io::Result<Self> {
        let file = open(path)?;
        let length = file.metadata()?.len();
        Ok(Self { file, length, position: 0, buffer: vec![0; BUFFER_BYTES], start: 0, end: 0 })
    }

    /// Returns the next item and its position. Only a batch can be followed by another item.
    pub(super) fn read(&mut self) -> io::Result<(u64, Item<'_>)> {
        let (position, left) = (self.position, self.length - self.position);
        let mut size = self.fill(usize::try_from(left).map_or(LOG_OVERHEAD, |left| left.min(LOG_OVERHEAD)))?;
        let header = &self.buffer[self.start..self.start + size];
        if size == 0 {
            return Ok((position, Item::End));
        }
        let (is_zeros, declared) = (header == [0; LOG_OVERHEAD], BatchReader::new(header).tail().batch_bytes);
        if is_zeros && self.is_unwritten()? {
            return Ok((position, Item::Zeros));
        }
        // A damaged length must not claim more memory than the file has bytes.
        if let Some(declared) = declared
            && declared as u64 <= left
        {
            size = self.fill(declared)?;
        }
        let bytes = &self.buffer[self.start..self.start + size];
        self.start += size;
        self.position += size as u64;
        Ok(match BatchReader::new(bytes).next() {
            Some(Ok(batch)) => (position, Item::Batch(batch)),
            Some(Err(error)) => (position + error.position as u64, Item::Malformed(error.fault.to_string())),
            None => (position, Item::Incomplete(left)),
        })
    }

    /// Buffers the next `bytes` bytes, and returns how many of them the file has.
    fn fill(&mut self, bytes: usize) -> io::Result<usize> {
        while self.end - self.start < bytes {
            self.buffer.copy_within(self.start..self.end, 0);
            (self.start, self.end) = (0, self.end - self.start);
            if self.buffer.len() < bytes {
                self.buffer = [&self.buffer[..self.end], &vec![0; bytes - self.end]].concat();
            }
            match self.file.read(&mut self.buffer[self.end..]) {
                Ok(0) => return Ok(self.end),
                Ok(read) => self.end += read,
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                Err(error) => return Err(error),
            }
        }
        Ok(bytes)
    }

    /// After a header of zeros: true unless the zeros are a hole with data behind it.
    fn is_unwritten(&mut self) -> io::Result<bool> {
        let (zeros, mut chunk) = (vec![0; BUFFER_BYTES], vec![0; BUFFER_BYTES]);
        self.file.seek(SeekFrom::Start(self.position))?;
        loop {
            match self.file.read(&mut chunk)? {
                0 => return Ok(true),
                length if zeros.starts_with(&chunk[..length]) => {}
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
