schema: 0
id: compaction/fuzz/replay-takes-a-snapshot-at-the-active-segment
title: Rebuilding producer state writes a snapshot at the base offset of each of the last two segments
protocol: compaction
variant: kafka-4.4
holds_for: [kafka-4.4]
origin: {written: {source: the responses of Apache Kafka 4.4.0}}
rests_on: [UnifiedLog#rebuildProducerState]
decisive: 9
configure: {now_ms: 5000, delete_retention_ms: 100, map_entries: 10, index_interval_bytes: 0, transaction_protocol: 2, producer_expiration_ms: 100}
setup: []
start: {log: []}
steps:
- do: {append: {producer: p, transactional: true, records: [{key: a, value: v}]}}
  answer: {first: 0, last: 0}
- do: {end_transaction: {producer: p, result: commit}}
  answer: {first: 1, last: 1}
- do: {roll: {}}
- do: {append: {records: [{key: b, value: v}]}}
  answer: {first: 2, last: 2}
- do: {append: {records: [{key: c, value: v}]}}
  answer: {first: 3, last: 3}
- do: {roll: {}}
- do: {crash: {loses_snapshots: true}}
- do: {clock_ms: 5100}
- do: {truncate: 3}
  state: {producers: {}}
