schema: 1
id: replication/tiering/overlap-never-expires
title: A segment expires if its epochs start where the epoch cache does
protocol: replication
variant: proposal-kept
mutant: overlap-never-expires
holds_for: []
origin: {regression: {report: KAFKA-16511}}
rests_on: [KAFKA-16511]
decisive: 22
configure: {brokers: [A, B], min_isr: 1, tiered_storage: {enabled: true}}
setup: []
start: {}
steps:
- {at: A, do: {tiering: {lead: {leader_epoch: 0, isr: [A, B]}}}}
- {at: A, do: {tiering: {append: {id: record-0e0}}}}
- {at: A, do: {tiering: {roll: {}}}}
- {at: A, do: {tiering: {start_task: {}}}}
- {at: B, do: {tiering: {fetch: {}}}}
- {at: A, do: {tiering: {append: {id: record-1e0}}}}
- {at: B, do: {tiering: {fetch: {}}}}
- {at: A, do: {tiering: {start_copy: {}}}}
- {at: B, do: {tiering: {roll: {}}}}
- {at: A, do: {tiering: {finish_copy: {}}}}
- {at: B, do: {tiering: {start_task: {}}}}
- {at: A, do: {tiering: {delete_local: 1}}}
- {at: A, do: {tiering: {start_expiration: {below: 1}}}}
- {at: B, do: {tiering: {fetch: {}}}}
- {at: A, do: {tiering: {continue_expiration: {calls: 1}}}}
- {at: A, do: {tiering: {continue_expiration: {calls: 1}}}}
- {at: B, do: {tiering: {lead: {leader_epoch: 1, isr: [A, B]}}}}
- {at: A, do: {tiering: {fetch: {}}}}
- {at: B, do: {tiering: {start_task: {}}}}
- {at: B, do: {tiering: {start_copy: {}}}}
- {at: B, do: {tiering: {finish_copy: {}}}}
- at: B
  do: {tiering: {start_expiration: {below: 2}}}
  state:
    tiered storage:
      B: {log_start: 2, local_start: 2, log_end: 2, high_watermark: 2, highest_remote_offset: 1, segments: [0, 2], epochs: [[1, 2]], open_transactions: [], remote_segments: [[0, 1, copied]]}
