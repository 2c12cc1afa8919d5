//! The smoke checks that replay one short built-in trace, which compares only what a client sees.

use fencepost_fixtures::corpus;

use super::{Conversation, Stop};
use crate::replay::document::replay_document;
use crate::replay::verdict::Verdict;
use crate::targets::{Kind, Settings};

pub(super) struct Sample {
    id: &'static str,
    pub(super) claim: &'static str,
    pub(super) to_do: &'static str,
}

pub(super) const COMPACTION: [Sample; 2] = [
    Sample {
        id: "compaction/black-box/appended-records-are-read",
        claim: "appended records are read back",
        to_do: "create an empty log on `reset`; `append` returns `first` and `last`, and `read` returns the `records` below `high_watermark` as [offset, key, value]",
    },
    Sample {
        id: "compaction/black-box/latest-value-survives",
        claim: "`clean` keeps the latest value of a key",
        to_do: "`roll` starts a segment; `clean` compacts the closed segments below the high watermark, and returns `from`, `bound`, `cleaned_to` and `map_entries` (docs/protocols/compaction.md 2), unless hello lists `cleaner` in `unseen`",
    },
];

impl Sample {
    pub(super) fn check(&self, conversation: &mut Conversation<'_>) -> Result<(), Stop> {
        conversation.needs(Kind::Wire)?;
        let Conversation { implementation, hello } = conversation;
        let document = corpus::find(self.id).expect("each sample is a built-in trace");
        match replay_document(&document, hello, implementation.as_mut(), Settings::default()).verdict {
            Verdict::Passed | Verdict::KnownBug { .. } => Ok(()),
            Verdict::Inconclusive(_) | Verdict::NotRun => Err(Stop::LeftOut),
            Verdict::Broken(breakdown) => Err(Stop::Broken(breakdown.fault)),
            Verdict::Failed(failure) => {
                Err(Stop::Wrong(format!("{}, {}: {}\n{}", self.id, failure.at, failure.doing, failure.message())))
            }
        }
    }
}
