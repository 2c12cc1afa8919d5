//! Presents one trace's session on the broker to the replayer as a [`Target`].

use fencepost_fixtures::open::Terms;

use super::client::error::{Error, Result};
use crate::targets::{Fault, Hello, Input, Prepared, Ready, Reply, Reset, Target, v0};

/// The topics and groups of one trace on the broker.
pub(super) trait Session<V: Terms> {
    fn step(&mut self, input: &Input<'_, V>) -> Result<Reply<V>>;
}

pub(super) struct BrokerTarget<'a, V: Terms, S> {
    hello: &'a Hello,
    start: &'a dyn Fn(&V::Configure) -> Result<S>,
    session: Option<S>,
}

impl<'a, V: Terms, S> BrokerTarget<'a, V, S> {
    pub(super) fn new(hello: &'a Hello, start: &'a dyn Fn(&V::Configure) -> Result<S>) -> Self {
        Self { hello, start, session: None }
    }
}

impl<V: Terms, S: Session<V>> Target<V> for BrokerTarget<'_, V, S> {
    fn hello(&mut self) -> std::result::Result<v0::Hello, Fault> {
        Ok(self.hello.released())
    }

    fn reset(&mut self, reset: &Reset<'_, V>) -> std::result::Result<Ready, Fault> {
        match (self.start)(reset.configure) {
            Ok(session) => {
                self.session = Some(session);
                Ok(Ready::Ok(Prepared::default()))
            }
            Err(Error::Fault(fault)) => Err(fault),
            Err(reason) => Ok(Ready::Skipped(reason.to_string())),
        }
    }

    fn step(&mut self, input: &Input<'_, V>) -> std::result::Result<Reply<V>, Fault> {
        self.session.as_mut().expect("reset comes first").step(input).or_else(Error::into_reply)
    }
}
