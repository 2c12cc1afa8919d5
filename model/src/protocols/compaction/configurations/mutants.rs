//! One configuration per mutant.

use super::{List, ORACLE};
use crate::protocols::compaction::mutant::cases;

pub(super) fn slips(list: &mut List) {
    list.add_cases(ORACLE, "small bounds that expose the mutant", cases());
}
