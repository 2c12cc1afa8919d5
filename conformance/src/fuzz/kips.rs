//! The KIPs that a comparison with the reference can decide. The others are left to `replay`.

use std::collections::BTreeMap;

use fencepost_fixtures::names::{Epoch, MemberName};
use fencepost_fixtures::open::Document;
use fencepost_fixtures::open::fencing::{Commit, Fencing, Operation, TxnCommit};
use fencepost_fixtures::trace::{Behaviour, Body, Trace};

use super::{Campaign, Fuzzer, Subject};
use crate::replay::attribution::Controls;
use crate::replay::bugs::fixes;
use crate::replay::cause::Promise;
use crate::replay::document::replay_annotated;
use crate::replay::observed::View;
use crate::replay::replayer::Verdict;
use crate::report::diagnosis::{KipResult, KipStatus};
use crate::targets::Settings;

const KIP_1251: &str = "KIP-1251";

impl Fuzzer<'_> {
    /// True if the reference fails this sequence without KIP-1251, as far as the target can show.
    pub(super) fn needs_kip_1251(&self, trace: &Document) -> bool {
        let Document::Fencing(Trace { body: Body::Behaviour(behaviour), .. }) = trace else { return false };
        let (hello, variant) = (&self.hello, Some(self.name));
        let view = View { hello, settings: Settings::default(), release: None, variant, is_broker: false };
        accepts_an_older_epoch(behaviour)
            && fixes().iter().any(|fix| fix.name == KIP_1251 && Controls::new(fix, view).can_rule_out(trace, hello))
    }

    /// The KIP that the campaign has decided, if any.
    pub(crate) fn kip(&mut self, campaign: &Campaign) -> Option<KipResult> {
        let Some(difference) = &campaign.difference else {
            let reason = "the target passes a sequence that the reference fails without it";
            return campaign.needs_kip_1251.then(|| KipResult::new(KIP_1251, KipStatus::Kept, reason));
        };
        if self.subject != Subject::Compaction || !matches!(difference.verdict, Verdict::Failed(_)) {
            return None;
        }
        let settings = Settings { variant: Some(&self.design), slip: self.mutant, only: None };
        let promise =
            replay_annotated(&difference.trace, &self.hello, self.target.as_mut(), settings).annotation.promise()?;
        (promise == Promise::RetentionHonoured).then(|| KipResult::new("KIP-534", KipStatus::Broken, promise.breach()))
    }
}

/// True if a commit succeeds with an epoch below that of its member's last heartbeat response. Few sequences have one.
fn accepts_an_older_epoch(behaviour: &Behaviour<Fencing>) -> bool {
    let mut epochs = BTreeMap::<&MemberName, Epoch>::new();
    behaviour.steps.iter().any(|step| match (&step.operation, &step.answer) {
        (Operation::Heartbeat(heartbeat), Some(answer)) => {
            epochs.extend(answer.epoch.map(|epoch| (&heartbeat.member, epoch)));
            false
        }
        (
            Operation::Commit(Commit { member, epoch, .. }) | Operation::TxnCommit(TxnCommit { member, epoch, .. }),
            Some(_),
        ) => epochs.get(&member).is_some_and(|newest| newest > epoch),
        _ => false,
    })
}
