# The fixed variant's traces that Kafka 4.4.0 fails as broker A. The list pins nothing, so a new trace can fail a run too.
- trace: replication/known-record/kafka-4.4/violates-p1c-twin
  step: '11'
  message: 'completes w2: expected nothing, got acknowledged at 1; state of A: expected leads epoch 0, partition epoch 1, log 0:r0/e0 1:r1/e0, high watermark 1, ISR {A}, epochs {e0 from 0}, fetcher not failed, got leads epoch 0, partition epoch 1, log 0:r0/e0 1:r1/e0, high watermark 2, ISR {A}, epochs {e0 from 0}, fetcher not failed'
  reason: Metadata with a known partition epoch drops the pending ISR expansion (docs/findings/proposal-dropped.md).
- trace: replication/known-record/kafka-4.4/violates-p4b-twin
  step: '11'
  message: 'completes w2: expected nothing, got acknowledged at 1; state of A: expected leads epoch 0, partition epoch 1, log 0:r0/e0 1:r1/e0, high watermark 1, ISR {A}, epochs {e0 from 0}, fetcher not failed, got leads epoch 0, partition epoch 1, log 0:r0/e0 1:r1/e0, high watermark 2, ISR {A}, epochs {e0 from 0}, fetcher not failed'
  reason: same cause as replication/known-record/kafka-4.4/violates-p1c-twin
- trace: replication/finding-known-record-keeps-proposal
  step: '19'
  message: 'completes w2: expected nothing, got acknowledged at 2; state of A: expected leads epoch 0, log 0:r0/e0 1:r1/e0 2:r2/e0, high watermark 2, ISR {A, C}, got leads epoch 0, log 0:r0/e0 1:r1/e0 2:r2/e0, high watermark 3, ISR {A, C}'
  reason: Metadata with a known partition epoch drops the pending ISR expansion (docs/findings/proposal-dropped.md).
