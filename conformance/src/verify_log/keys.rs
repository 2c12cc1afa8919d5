//! Finds duplicate keys in the cleaned part of a log, for the property `clean-keys-unique` (S13).

use fencepost_reference::storage::comparison;

/// A set of record keys, each with its newest offset. It takes about 20 bytes per key.
#[derive(Debug, Default)]
pub struct Keys(comparison::Keys);

impl Keys {
    /// Adds a committed record, and returns the newest other offset of its key. Records may come in any order, because
    /// those of a transaction count only when its marker is read.
    pub fn take(&mut self, key: &[u8], offset: i64) -> Option<i64> {
        self.0.take(key, offset)
    }

    /// The number of distinct keys.
    #[must_use]
    pub fn count(&self) -> usize {
        self.0.count()
    }
}

/// Formats a key for a report: escaped, and shortened to 40 characters.
#[must_use]
pub(super) fn shown(key: &[u8]) -> String {
    const SHOWN: usize = 40;
    let text: String = String::from_utf8_lossy(key).chars().take(SHOWN).flat_map(char::escape_default).collect();
    if key.len() > SHOWN { format!("`{text}...` ({} B)", key.len()) } else { format!("`{text}`") }
}
