//! Runs replication traces on the reference's brokers and controller.

mod cluster;
mod convert;
mod functions;
mod rules;

use fencepost_fixtures::names::BrokerName;
use fencepost_fixtures::replication::{Configure, Operation, Replication, Setup, State};

pub(crate) use self::cluster::Cluster;
use crate::protocols::adapter::{Adapter, Unavailable};
use crate::targets::{Decision, Fault, Input, Prepared, Question, Reply, Settings};

impl Adapter<Replication> for Cluster {
    fn start(configure: &Configure, settings: Settings<'_>) -> Result<(Self, Prepared), Unavailable> {
        Ok((Self::new(configure, settings)?, Prepared::default()))
    }

    fn setup(&mut self, operation: &Setup) -> Result<Reply<Replication>, Fault> {
        self.set_up(operation)
    }

    fn step(&mut self, operation: &Operation, input: &Input<'_, Replication>) -> Result<Reply<Replication>, Fault> {
        let at = input.broker.ok_or_else(|| Fault::broken("a step has no `broker`"))?;
        self.apply(at, operation, input.message.as_ref())
    }

    fn observe(&mut self, _: Option<&BrokerName>) -> Result<State, Fault> {
        self.state()
    }

    fn decide(question: &Question<'_, Replication>) -> Result<Decision<Replication>, Unavailable> {
        let rules = rules::of(question.settings.variant, question.settings.slip)?;
        Ok(functions::decide(rules, rules.slip, question.given, question.call)?)
    }
}
