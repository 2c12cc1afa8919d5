//! Runs consumer traces on the reference's client and its brokers.

mod cluster;
pub(crate) mod convert;
mod functions;
pub(crate) mod rules;

use fencepost_fixtures::consumer::{Configure, Consumer, Operation, Setup, State};
use fencepost_fixtures::names::BrokerName;

pub(crate) use self::cluster::{Cluster, change_broker};
use crate::protocols::adapter::{Adapter, Unavailable};
use crate::targets::{Decision, Fault, Input, Prepared, Question, Reply, Settings};

impl Adapter<Consumer> for Cluster {
    fn start(configure: &Configure, settings: Settings<'_>) -> Result<(Self, Prepared), Unavailable> {
        Ok((Self::new(configure, settings)?, Prepared::default()))
    }

    fn setup(&mut self, operation: &Setup) -> Result<Reply<Consumer>, Fault> {
        self.set_up(operation)
    }

    fn step(&mut self, operation: &Operation, input: &Input<'_, Consumer>) -> Result<Reply<Consumer>, Fault> {
        let at = input.broker.ok_or_else(|| Fault::broken("a step has no `broker`"))?;
        self.apply(at, operation, input.message.as_ref())
    }

    fn observe(&mut self, _: Option<&BrokerName>) -> Result<State, Fault> {
        self.state()
    }

    fn decide(question: &Question<'_, Consumer>) -> Result<Decision<Consumer>, Unavailable> {
        let rules = rules::of(question.settings.variant, question.settings.slip)?;
        Ok(functions::decide(rules, question.given, question.call)?)
    }
}
