//! Presents one trace's session on the broker to the replayer as a [`Target`].

use fencepost_fixtures::Trace;
use fencepost_fixtures::open::Terms;

use super::client::error::{Error, Result};
use crate::protocols::playable::Playable;
use crate::replay::annotation::Annotated;
use crate::replay::reason::Reason;
use crate::replay::replayer::replay_without;
use crate::targets::{Fault, Hello, Input, Prepared, Ready, Reply, Reset, Settings, Target, v0};

/// The topics and groups of one trace on the broker.
pub(super) trait Session<V: Terms> {
    fn step(&mut self, input: &Input<'_, V>) -> Result<Reply<V>>;
}

pub(super) struct BrokerTarget<'a, V: Terms, S> {
    hello: &'a Hello,
    start: &'a dyn Fn(&V::Configure) -> Result<S>,
    session: Option<S>,
    /// The API whose absence made the last call fail.
    missing_api: Option<String>,
}

impl<'a, V: Playable, S> BrokerTarget<'a, V, S> {
    pub(super) fn new(hello: &'a Hello, start: &'a dyn Fn(&V::Configure) -> Result<S>) -> Self {
        Self { hello, start, session: None, missing_api: None }
    }

    /// Replays `trace` without the steps of the node `undriven`.
    pub(super) fn replay(mut self, undriven: Option<&str>, trace: &Trace<V>) -> Annotated
    where
        S: Session<V>,
    {
        let mut annotated = replay_without(undriven, trace, self.hello, &mut self, Settings::default());
        if matches!(annotated.annotation.reason, Some(Reason::Skipped(..))) {
            annotated.annotation.unlocked_by = self.missing_api;
        }
        annotated
    }

    fn note<T>(&mut self, result: Result<T>) -> Result<T> {
        self.missing_api = if let Err(Error::MissingApi(api)) = &result { Some(api.clone()) } else { None };
        result
    }
}

impl<V: Playable, S: Session<V>> Target<V> for BrokerTarget<'_, V, S> {
    fn hello(&mut self) -> std::result::Result<v0::Hello, Fault> {
        Ok(self.hello.released())
    }

    fn reset(&mut self, reset: &Reset<'_, V>) -> std::result::Result<Ready, Fault> {
        match self.note((self.start)(reset.configure)) {
            Ok(session) => {
                self.session = Some(session);
                Ok(Ready::Ok(Prepared::default()))
            }
            Err(Error::Fault(fault)) => Err(fault),
            Err(reason) => Ok(Ready::Skipped(reason.to_string())),
        }
    }

    fn step(&mut self, input: &Input<'_, V>) -> std::result::Result<Reply<V>, Fault> {
        let result = self.session.as_mut().expect("reset comes first").step(input);
        self.note(result).or_else(Error::into_reply)
    }
}
