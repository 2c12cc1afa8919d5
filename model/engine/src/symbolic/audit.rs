//! Checks a protocol's [`Hints`](crate::reads::Hints) by visiting the states of the symbolic search one by one.

use super::judge::Judged;
use super::shortest::Breadth;
use super::{Kind, Search, Stop, Symbolic};
use crate::flags::PropertyFlags;
use crate::limits::{Limits, Silent};

impl Symbolic {
    /// `within` has the explicit search's number of states within each depth. Returns the first difference in those depths.
    pub(crate) fn audit(&self, within: &[u64]) -> Result<(), String> {
        let (limits, found) = (Limits::default(), &mut |_, _, _| false);
        let mut search = Search::new(self.values(Kind::default()), &limits, &Silent, found);
        let Ok(difference) = search.first_difference(within) else { unreachable!("the audit has no limits") };
        difference.map_or(Ok(()), Err)
    }
}

impl Search<'_> {
    fn first_difference(&mut self, within: &[u64]) -> Result<Option<String>, Stop> {
        let (mut breadth, mut judged, mut counts_agree) = (Breadth::new(None, self.focus), Judged::default(), true);
        for (depth, expected) in within.iter().enumerate() {
            let (layer, states) = self.next_layer(&mut breadth)?;
            if counts_agree && states != *expected {
                return Ok(Some(format!(
                    "the symbolic search has {states} states within {depth} steps instead of {expected}; check \
                     `Hints::merge_entries`"
                )));
            }
            if let Some(states) = self.misjudged(layer, &mut judged)? {
                return Ok(Some(states));
            }
            // The states after such a violation do not record it, so there are fewer.
            counts_agree = counts_agree && self.wide_violations(layer, u64::MAX)?.is_empty();
        }
        Ok(None)
    }

    /// Describes a state whose property results differ from those of the state that stands for it.
    fn misjudged(&mut self, states: super::Node, judged: &mut Judged) -> Result<Option<String>, Stop> {
        const ALL: PropertyFlags = PropertyFlags { failed: u64::MAX, applied: u64::MAX };
        let (representatives, mut difference) = (judged.representatives(&mut self.values), None);
        self.select(states, &mut |values, tuple| {
            let other: Vec<_> = tuple.iter().map(|value| representatives[*value as usize]).collect();
            if difference.is_none() && other != tuple && !values.reads_everything(&other) {
                let [one, other] = [tuple, &other].map(|tuple| values.decode(tuple));
                if values.actors.flags(&one, ALL) != values.actors.flags(&other, ALL) {
                    let [one, other] = [one, other].map(|state| values.actors.describe(&state));
                    difference = Some(format!(
                        "the properties tell these states apart, but the symbolic search does not; check \
                         `Hints::is_busy` and `Hints::network_views_combine`:\n{one}\nand\n{other}"
                    ));
                }
            }
            false
        })?;
        Ok(difference)
    }
}
