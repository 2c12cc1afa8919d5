smallest: offsets=2:rolls=1:clock=2
sizes:
- offsets=3:keys=2:rolls=2:clock=2
- offsets=3:producers=1:rolls=2:clock=2
- offsets=2:rolls=2:clock=3:retention=2
large:
- offsets=4:keys=2:rolls=4:clock=3
- offsets=5:producers=1:rolls=2:clock=3
- offsets=6:producers=1:rolls=5:clock=3:retention=1
- offsets=6:keys=2:rolls=4:clock=6:retention=2
- offsets=7:keys=2:producers=1:rolls=6:clock=5:retention=1
- offsets=8:producers=1:plain=false:rolls=7:clock=4:retention=0
- offsets=10:keys=3:deletable=2:producers=2:rolls=6:clock=8:retention=2
- offsets=8:keys=3:deletable=2:pairs=true:rolls=7:clock=3:retention=1
probes:
- offsets=2:producers=1:idempotent=true:clock=2:expiry=2:crashes=true:replays=true
- offsets=2:producers=1:losses=1:lagging=true:reader=read_committed
- offsets=4:deletable=0:plain=false:producers=2:reader=read_committed
- offsets=2:keys=2:deletable=0:pairs=true:producers=1:lagging=true:deletes_records=true:truncations=1:reader=read_uncommitted
- offsets=2:deletable=0:plain=false:producers=1:rolls=1:clock=3:expiry=2:snapshots=true:crashes=true:replays=true:truncations=1
- offsets=3:deletable=0:producers=1:rolls=2:capacity=4:grain=steps:crashes=true:deletes=true:policies=1:round_events=true
- offsets=3:deletable=0:plain=false:producers=1:lagging=true:replicas=2:elects=true
- offsets=3:keys=2:rolls=1:retention=0:map_least=1:map_most=1:replicas=2:follower_cleans=true
- offsets=5:deletable=0:plain=false:producers=1:empty_transactions=true:rolls=3:retention=0:watch=true
# A follower copies two producers' transactions in one response, and the cleaner leaves a gap before an open one.
- offsets=5:deletable=0:plain=false:producers=2:rolls=0:clock=1:replicas=2:elects=true
- offsets=3:deletable=0:plain=false:producers=2:rolls=1:clock=1:reader=read_committed
# The dirty ratio, and then the maximum lag, must make the log eligible. In larger bounds, a known limit comes first.
- offsets=1:rolls=1:clock=3:dirty_percent=50:patience=1
- offsets=2:rolls=2:clock=3:max_lag=1:dirty_percent=50:patience=1
# A tombstone expires in a batch that also has a live value.
- offsets=4:keys=3:deletable=2:pairs=true:rolls=3:retention=0:watch=true
long_probes:
# A tombstone expires while a consumer holds its value (KIP-534). The fixed variant needs three rounds for that.
- offsets=3:keys=2:rolls=1:clock=2:map_least=1:map_most=1:grain=steps:aborts=true:reader=read_committed
shape: [keys, deletable, producers, replicas, retention, altered, expiry, capacity, map_least, map_most, protocol, min_lag, max_lag, dirty_percent, other, patience]
faults:
  a full offset map: ["map_least=1:map_most=1", "map_least=1:map_most=3"]
  a consumer: ["reader=read_committed:retention=2", "reader=read_uncommitted:retention=2"]
  merged segments: [capacity=4, "capacity=4:indexed=false"]
  transaction protocol 1: [protocol=1]
  slow rounds: [grain=steps, "grain=steps:aborts=true"]
  crashes during a round: ["grain=steps:crashes=true"]
  lost producer snapshots: ["crashes=true:replays=true"]
  truncations: [truncations=1, truncations=2]
  events during a round: ["grain=steps:round_events=true"]
  a lost log end: [losses=1]
  changes of cleanup.policy: [policies=2]
  a lagging high watermark: [lagging=true]
  retention: [deletes=true]
  DeleteRecords: [deletes_records=true]
  idempotent producers: ["producers=1:idempotent=true"]
  empty transactions: ["producers=1:empty_transactions=true"]
  producer expiry: ["producers=1:expiry=1:snapshots=true"]
  batches of two: ["keys=2:pairs=true"]
  records without a key: [unkeyed=true]
  client horizons: [client_horizons=true]
  changes of delete.retention.ms: [altered=0]
  a minimum lag: [min_lag=1]
  a maximum lag: ["max_lag=1:patience=1:dirty_percent=50", "max_lag=1:patience=1:dirty_percent=50:other=3"]
  a follower: ["replicas=2:follower_cleans=true", "replicas=2:follower_cleans=true:elects=true"]
  idle rounds: ["watch=true:idempotence=true:rolls=3"]
off:
  forgets: losing the cleaner's checkpoint
more_events: "forgets=1"
fixed: [above_watermark, values, other_writes, idle_at]
permits:
  altered:
    when: after delete.retention.ms was lowered
    property: consumer-sees-deletion
    with: ["reader=read_committed:retention=2:offsets=4:rolls=3:clock=3", "reader=read_committed:retention=4:offsets=4:rolls=3:clock=5"]
prices: {successor_ns: 600, diagram_ns: 80, step_ns: 1600, question_ns: 80000}
