//! What a KIP's table needs from the search of one column.

use std::collections::BTreeMap;

/// The columns by the full names of their configurations.
pub(crate) type Columns = BTreeMap<String, Rows>;

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Rows {
    /// The properties that the table prints, one bit each. The search ends when all of them have failed.
    pub(crate) shown: u64,
    /// True if the other properties matter unless every row fails, because they can show the bug where no row does.
    pub(crate) has_others: bool,
}

impl Rows {
    /// True if the properties in `failed` include every row.
    pub(crate) fn have_failed(self, failed: u64) -> bool {
        self.shown & !failed == 0
    }
}
