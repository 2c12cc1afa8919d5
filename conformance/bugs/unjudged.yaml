# The bugs that break no promise of `test`, or for a consumer none of `serve`, each with the reason (model-labelled).
# Every other bug that the reference can have must break one. No history has tiered storage, a controller's requests,
# a replicated log with gaps or a classic group.

# A coordinator
KAFKA-20601: It needs a static member and a full group.
KAFKA-20442: It changes only an epoch that no member sees, and needs a static member.
KAFKA-20634: It needs a write of the coordinator that waits for its replicas, and a history's writes take effect at once.
KAFKA-15449: It needs the transaction coordinator's verification.
PR 9958: It needs a classic group.
static-return: It needs a static member.
late-heartbeat-takes-the-revocation-with-it: Its fix changes the client's requests, so no coordinator can avoid it.

# A replica
KAFKA-7128: The leader decides when a follower joins the ISR, and a driver's replicas only learn of that.
KAFKA-7152: The leader decides when a follower leaves the ISR, and a driver's replicas only learn of that.
KAFKA-13916: The controller decides whether a follower may join the ISR.
KIP-903: The controller decides whether a follower may join the ISR.
proposal-dropped: It needs a leader's own proposal of an ISR.
proposal-taken-back: It needs a leader's own proposal of an ISR.
resent-proposal: It needs a leader's own proposal of an ISR.
KAFKA-15583: It needs min.insync.replicas above 1, which a design without an ISR lacks.
KAFKA-15510: An empty response has just shown that the logs agree. They can diverge only in a later leader epoch, whose metadata restores the last fetched epoch.
KAFKA-15608: It needs a move between log directories.
stale-future-replica: It needs a move between log directories.
KIP-207: It needs a consumer's request for the latest offset, and a driver shows only a high watermark.

# A log
KIP-890: It needs the transaction coordinator's verification.
KIP-1228: It needs a marker with an outdated epoch, which only Kafka's exact responses test.
KAFKA-20090: It needs a marker with the highest epoch, which only Kafka's exact responses test.
follower-hides-abort: It needs a follower that copies a cleaned log.
length-of-the-round: It needs time to pass during a cleaning round, and a history's round is one step.
truncated-marker: It needs a truncation during a cleaning round, and a history's round is one step.
KAFKA-8335: It only wastes disk space, which no client sees.
KAFKA-8764: It only keeps the cleaner busy, which no client sees.
KAFKA-9826: It only keeps the cleaner busy, which no client sees.

# A consumer. `test NAME` finds each of these on a driver, by Kafka's exact requests.
late-answer: It needs a response that arrives after a metadata update, and `serve` cannot order those inside a client.
late-out-of-range: It needs a response that arrives after a metadata update, and `serve` cannot order those inside a client.
committed-epoch-before-metadata: The fixed variant has it too, so no consumer is blamed for it.
KAFKA-9724: It needs brokers older than 2.3, and those of `serve` are new.
KAFKA-10113: Its mutant only throws another exception, and any error counts as the report of a truncation.
