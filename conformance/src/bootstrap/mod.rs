//! `replay --bootstrap`: replays traces on a broker that is known only by its address (docs/testing-a-broker.md).
//!
//! This file reads each trace and reduces it to what a client can observe. The sessions in `fencing`, `compaction` and
//! `leader_epochs` send the requests. Like every target, they never see an expected response.

mod admin;
mod client;
mod compaction;
mod fencing;
mod leader_epochs;
mod partition;
mod producer;
mod resources;
mod target;

use std::sync::{Arc, Mutex};
use std::time::Duration;

use fencepost_fixtures::consumer::{CONSUMER, Consumer, Operation};
use fencepost_fixtures::open::Document;
use fencepost_fixtures::open::compaction::{self as log, Compaction};
use fencepost_fixtures::trace::{Behaviour, Body, Header};
use fencepost_fixtures::{Protocol, Trace};

use crate::protocols::reference::ReferenceConsumer;
use crate::replay::annotation::Annotated;
use crate::replay::compatibility::Release;
use crate::replay::fingerprint::oracle;
use crate::replay::reason::Reason;
use crate::replay::replayer::{Replay, Verdict, replay_without};
use crate::targets::implementation::{Implementation, Launcher};
use crate::targets::{Fault, Feature, Hello, Kind, Settings, v0};
use client::error::Error;
pub(crate) use client::{Client, Security};
use compaction::{CompactedTopic, is_black_box};
use fencing::{Group, Plan, Pool};
use leader_epochs::{Brokers, Histories};
use resources::Namespace;
use target::BrokerTarget;

const FEATURES: [Feature; 11] = [
    Feature::IsolatedLookUp,
    Feature::LateCommits,
    Feature::RequestValidation,
    Feature::Targets,
    Feature::Timers,
    Feature::StaticMembers,
    Feature::Transactions,
    Feature::LeaderEpochs,
    Feature::ConsumerBrokers,
    Feature::MaxMessageBytes,
    Feature::TransactionVerification,
];
const NEEDS_DRIVER: &str = "the trace needs a driver";

/// The cluster under test, for the duration of one run.
pub(crate) struct Cluster {
    namespace: Arc<Namespace>,
    hello: Hello,
    pool: Mutex<Pool>,
    histories: Histories,
    clean_timeout: Duration,
}

impl Cluster {
    pub(crate) fn new(client: Client, clean_timeout: Duration) -> Self {
        let hello = Hello {
            protocols: [Protocol::Fencing, Protocol::Compaction, Protocol::Consumer].into(),
            kinds: [Kind::Wire].into(),
            features: FEATURES.into(),
            ..Hello::named(&format!("broker at {}", client.bootstrap()))
        };
        let namespace = Arc::new(Namespace::new(client));
        Self {
            hello,
            pool: Mutex::new(Pool::new(&namespace)),
            histories: Histories::new(&namespace),
            namespace,
            clean_timeout,
        }
    }

    /// False for the traces that test only internals or only a client.
    pub(crate) fn can_run(document: &Document) -> bool {
        match document {
            Document::Fencing(Trace { body: Body::Behaviour(_), .. }) => true,
            Document::Compaction(Trace { body: Body::Behaviour(behaviour), .. }) => is_black_box(behaviour),
            Document::Consumer(Trace { body: Body::Behaviour(behaviour), .. }) => last_request(behaviour).is_some(),
            _ => false,
        }
    }

    pub(crate) fn judge(&self, document: &Document, release: Option<Release>) -> Annotated {
        // Ignore `release` for consumer traces. Their variants differ only in the client, and this command tests the
        // broker.
        let mut judged = match release.filter(|_| document.header().protocol != Protocol::Consumer) {
            Some(release) => {
                release.judge(document, &self.hello, Settings::default(), &mut |trace, _| self.replay(trace))
            }
            None => self.replay(document),
        };
        if let Some(Reason::MissingFeature(feature, _)) = judged.annotation.reason {
            judged.replay.verdict = Verdict::Inconclusive(format!("{NEEDS_DRIVER} with `{feature}`"));
            judged.annotation.reason = None;
        }
        judged
    }

    fn replay(&self, document: &Document) -> Annotated {
        match Some(document).filter(|document| Self::can_run(document)) {
            Some(Document::Fencing(trace @ Trace { body: Body::Behaviour(behaviour), .. })) => {
                let plan = Plan::new(behaviour);
                let start = |configure: &_| Group::start(&self.namespace, &self.pool, &plan, configure);
                BrokerTarget::new(&self.hello, &start).replay(None, trace)
            }
            Some(Document::Compaction(Trace { header, body: Body::Behaviour(behaviour) })) => {
                self.compaction(header.clone(), behaviour.clone())
            }
            Some(Document::Consumer(Trace { header, body: Body::Behaviour(behaviour) })) => {
                self.leader_epochs(header.clone(), behaviour.clone())
            }
            _ => Replay::inconclusive(NEEDS_DRIVER).into(),
        }
    }

    fn compaction(&self, header: Header, mut behaviour: Behaviour<Compaction>) -> Annotated {
        for (step, number) in behaviour.steps.iter_mut().zip(1..) {
            if matches!(step.operation, log::Operation::Clean(_)) {
                if header.decisive == Some(number) {
                    return Replay::inconclusive("a client cannot see the result of `clean`, the decisive step").into();
                }
                step.answer = None;
            }
        }
        let trace = Trace { header, body: Body::Behaviour(behaviour) };
        let start = |configure: &_| CompactedTopic::start(&self.namespace, configure, self.clean_timeout);
        BrokerTarget::new(&self.hello, &start).replay(None, &trace)
    }

    /// Compares only the responses to the consumer's requests. The trace passes if all of them match.
    fn leader_epochs(&self, mut header: Header, mut behaviour: Behaviour<Consumer>) -> Annotated {
        header.decisive = last_request(&behaviour);
        let mut hello = self.hello.clone();
        hello.features.extend([Feature::TopicsChange, Feature::Restart]);
        let mut trace = Trace { header, body: Body::Behaviour(behaviour.clone()) };
        let Annotated { replay: on_reference, .. } =
            replay_without(Some(CONSUMER), &trace, &hello, &mut ReferenceConsumer::new(), Settings::default());
        let claims_correct =
            trace.header.holds_for.iter().any(|name| Some(name.as_str()) == oracle(Protocol::Consumer));
        if !claims_correct && matches!(on_reference.verdict, Verdict::Failed(_)) {
            return Replay::inconclusive("the trace records a broker with a mutant or a rejected design").into();
        }
        for step in &mut behaviour.steps {
            (step.answer, step.error, step.refuse) = (None, None, Vec::new());
        }
        trace.body = Body::Behaviour(behaviour);
        let start = |configure: &_| Brokers::start(&self.histories, configure);
        BrokerTarget::new(&hello, &start).replay(Some(CONSUMER), &trace)
    }

    /// Removes the shared topics and settings. Returns a warning if anything of this run is left.
    pub(crate) fn close(self) -> Option<String> {
        drop((self.pool, self.histories));
        let (prefix, error) = (&self.namespace.prefix, self.namespace.cleanup_error.get()?);
        Some(format!("Topics, groups or transactions named {prefix}* may be left on the cluster: {error}."))
    }
}

/// The number of the last step in which a broker receives a request.
fn last_request(behaviour: &Behaviour<Consumer>) -> Option<usize> {
    let index = behaviour.steps.iter().rposition(|step| {
        matches!(step.operation, Operation::Deliver(_)) && step.at.as_ref().is_some_and(|at| at.as_str() != CONSUMER)
    });
    index.map(|index| index + 1)
}

/// The runner launches again after each fault, and gives up if the cluster no longer responds.
impl Launcher for Cluster {
    fn launch(&self) -> Result<Box<dyn Implementation>, Fault> {
        match self.namespace.client.cluster() {
            Ok(_) => Ok(Box::new(Reachable(self.hello.clone()))),
            Err(Error::Fault(fault)) => Err(fault),
            Err(other) => Err(Fault::broken(other.to_string())),
        }
    }
}

/// Shows the runner that the cluster responds. It has no targets, because [`Cluster::judge`] creates one for each
/// trace.
struct Reachable(Hello);

impl Implementation for Reachable {
    fn hello(&mut self) -> Result<v0::Hello, Fault> {
        Ok(self.0.released())
    }

    fn open_hello(&mut self) -> Result<Hello, Fault> {
        Ok(self.0.clone())
    }
}
