//! A broker's address as the subject of a run.

use fencepost_fixtures::trace::Body;
use fencepost_fixtures::{Document, Protocol, Trace};

use super::client::error::Error;
use super::fencing::{Direct, Plan};
use super::hook::Hook;
use super::{Cluster, NEEDS_DRIVER};
use crate::replay::compatibility::Release;
use crate::replay::reason::Reason;
use crate::replay::verdict::{Replay, Verdict};
use crate::subjects::{Account, Subject};
use crate::targets::implementation::Implementation;
use crate::targets::{Abilities, Fault, Feature, Hello, Live, Settings, TargetKind};

/// A test spends most of its time waiting for the broker.
const PARALLEL_TESTS: usize = 32;
/// The `release` rule that follows a target assignment even for an unsubscribed topic (KAFKA-19431). The planner
/// cannot make a broker compute such a target.
const KEEPS_UNSUBSCRIBED: &str = "4.0";

impl Subject for Cluster {
    fn abilities(&self) -> Abilities {
        Abilities { kind: TargetKind::Broker, is_driven: false, runs_consumer: false, changes_rules: false }
    }

    /// Fails if the cluster no longer responds. The instance plays only histories, because each trace has its own session.
    fn launch(&self) -> Result<Box<dyn Implementation + '_>, Fault> {
        match self.namespace.client.cluster() {
            Ok(_) => Ok(Box::new(Direct::new(self))),
            Err(Error::Fault(fault)) => Err(fault),
            Err(other) => Err(Fault::broken(other.to_string())),
        }
    }

    fn parallel_tests(&self) -> Option<usize> {
        Some(PARALLEL_TESTS)
    }

    fn can_play(&self, trace: &Document) -> bool {
        Self::can_run(trace)
    }

    fn play(&self, trace: &Document, _: &Hello, _: &mut dyn Implementation, _: Settings<'_>) -> Replay {
        let played = self.replay(trace);
        match played.verdict {
            Verdict::Inconclusive(Reason::MissingFeature(feature, ..)) => {
                played.void(format!("{NEEDS_DRIVER} with `{feature}`"))
            }
            _ => played,
        }
    }

    fn qualify(&self, trace: &Document, release: Release, judged: Replay) -> Replay {
        if let Some(failure) = judged.failure()
            && release.design(Protocol::Fencing).is_some_and(|it| it.rules["release"] == KEEPS_UNSUBSCRIBED)
            && let Document::Fencing(Trace { body: Body::Behaviour(behaviour), .. }) = trace
            && Plan::new(behaviour).keeps_unsubscribed_at.is_some_and(|at| at <= failure.at)
        {
            return Replay::inconclusive("`range` never assigns a partition of an unsubscribed topic");
        }
        judged
    }

    fn lacks_histories(&self, protocol: Protocol) -> Option<String> {
        if protocol == Protocol::Fencing {
            self.lacks_consumer_protocol()
        } else {
            Some("it needs a driver".to_owned())
        }
    }

    /// Nothing steers the assignor in a history.
    fn hello_in_histories(&self, declared: &Hello) -> Hello {
        let features = [Feature::Timers, Feature::Transactions, Feature::LeaderEpochs].into();
        Hello { protocols: [Protocol::Fencing].into(), features, ..declared.clone() }
    }

    fn live(&self) -> Option<Live> {
        let patience = self.namespace.client.request_timeout() + self.assignment_interval();
        Some(Live { patience, sends_pattern: self.sends_empty_pattern() })
    }

    /// Invalid responses and commands that never worked fail the run, although no trace shows them.
    fn close(self: Box<Self>) -> Account {
        let client = &self.namespace.client;
        let mut errors = client.describe_invalid_versions();
        if client.check_cancelled().is_ok() {
            let hooks = self.histories.move_leader.iter().chain(&self.cleaner.command);
            errors.extend(hooks.filter_map(Hook::failure));
        }
        drop((self.pool, self.topics, self.histories));
        let faults = errors.into_iter().map(Fault::broken).collect();
        Account { faults, leftovers: self.namespace.leftovers(), ..Account::default() }
    }
}
