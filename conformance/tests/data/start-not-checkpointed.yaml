schema: 1
id: replication/tiering/start-not-checkpointed
title: A log start offset that is not checkpointed does not cut the epoch cache
protocol: replication
variant: proposal-kept
mutant: start-not-checkpointed
holds_for: []
origin: {regression: {report: KAFKA-16146}}
rests_on: [KAFKA-16146]
decisive: 19
configure: {brokers: [A, B], min_isr: 1, tiered_storage: {enabled: true}}
setup: []
start: {}
steps:
- {at: A, do: {tiering: {lead: {leader_epoch: 0, isr: [A]}}}}
- {at: A, do: {tiering: {append: {id: record-0e0}}}}
- {at: A, do: {tiering: {roll: {}}}}
- {at: A, do: {tiering: {start_task: {}}}}
- {at: A, do: {tiering: {start_copy: {}}}}
- {at: A, do: {tiering: {finish_copy: {}}}}
- {at: A, do: {tiering: {append: {id: record-1e0}}}}
- {at: A, do: {tiering: {roll: {}}}}
- {at: A, do: {tiering: {start_copy: {}}}}
- {at: A, do: {tiering: {finish_copy: {}}}}
- {at: A, do: {tiering: {delete_local: 1}}}
- {at: A, do: {delete_records: 1}}
- {at: A, do: {tiering: {delete_local: 2}}}
- {at: B, do: {tiering: {fetch: {}}}}
- {at: B, do: {tiering: {fetch: {}}}}
- {at: A, do: {tiering: {start_expiration: {}}}}
- {at: B, do: {stop: {}}}
- {at: B, do: {start: {}}}
- at: A
  do: {tiering: {lead: {leader_epoch: 0, isr: [A]}}}
  state:
    tiered storage:
      B: {log_start: 0, local_start: 2, log_end: 2, high_watermark: 2, highest_remote_offset: -1, segments: [2], epochs: [[0, 0]], open_transactions: [], remote_segments: [[0, 0, copied], [1, 1, copied]]}
