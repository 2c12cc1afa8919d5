# The fixed variant's traces that Kafka 4.4.0 fails as broker B. The list pins nothing, so a new trace can fail a run too.
- trace: replication/acknowledged-record-lost-after-skipped-epoch-twin
  step: '12'
  message: 'completes f3: expected nothing, got to C: fetch reply: error FENCED_LEADER_EPOCH; completes w1: expected nothing, got acknowledged at 0; state of B: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {B, C}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 1, ISR {B, C}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: A leader that skipped an epoch keeps its follower positions (docs/findings/lost-ack.md).
- trace: replication/skipped-epoch/kafka-4.4/violates-p1c-twin
  step: '12'
  message: 'completes f3: expected nothing, got to C: fetch reply: error FENCED_LEADER_EPOCH; completes w1: expected nothing, got acknowledged at 0; state of B: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {B, C}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 1, ISR {B, C}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: same cause as replication/acknowledged-record-lost-after-skipped-epoch-twin
- trace: replication/skipped-epoch-then-failure/kafka-4.4/violates-p1d-twin
  step: '12'
  message: 'completes f3: expected nothing, got to C: fetch reply: error FENCED_LEADER_EPOCH; completes w1: expected nothing, got acknowledged at 0; state of B: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {B, C}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 1, ISR {B, C}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: same cause as replication/acknowledged-record-lost-after-skipped-epoch-twin
