//! With `resends=N`, a leader's `AlterPartition` request can time out (`docs/protocols/replication-leader.md` 4.5; Kafka's
//! `NodeToControllerRequestThread#handleResponse`).
//!
//! The leader then closes its connection, and sends the same request on a new one. The earlier copy can still reach the
//! controller, before or after the new one, but its response is lost.

use super::broker::Handler;
use super::message::Msg;

impl Handler<'_> {
    /// Sends a proposal on the open connection, and keeps it as long as the budget allows another timeout.
    pub(super) fn send_to_controller(&mut self, mut request: Msg) {
        assert!(self.broker.request.is_none(), "a broker has one AlterPartition request in flight");
        if let Msg::AlterPartition { connection, .. } = &mut request {
            *connection = self.broker.connection;
        }
        self.broker.request = (self.broker.connection < self.setting.bounds.resends).then_some(request);
        self.send(self.controller(), request);
    }

    /// Kafka resends the request even if metadata has made it obsolete, because the channel knows nothing of partitions.
    pub(crate) fn resend(&mut self) {
        let request = self.broker.request.take().expect("only a request that waits can time out");
        self.broker.connection += 1;
        self.send_to_controller(request);
    }
}
