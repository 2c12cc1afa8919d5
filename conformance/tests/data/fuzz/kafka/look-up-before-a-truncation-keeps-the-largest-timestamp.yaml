schema: 0
id: compaction/fuzz/look-up-before-a-truncation-keeps-the-largest-timestamp
title: A segment keeps its largest timestamp if a lookup reads it between a restart and a truncation
protocol: compaction
variant: kafka-4.4
holds_for: [kafka-4.4]
origin: {written: {source: the responses of Apache Kafka 4.4.0}}
rests_on: [LogSegment#truncateTo]
decisive: 10
configure: {now_ms: 5000, delete_retention_ms: 100, map_entries: 10, index_interval_bytes: 4096, transaction_protocol: 2, cleanup_policy: [compact, delete], retention_ms: 100}
setup: []
start: {log: []}
steps:
- do: {append: {records: [{key: a, value: v}]}}
  answer: {first: 0, last: 0}
- do: {clock_ms: 5101}
- do: {append: {records: [{key: b, value: v}]}}
  answer: {first: 1, last: 1}
- do: {restart: {}}
- do: {high_watermark: 2}
- do: {look_up_ms: 5000}
  answer: {first: 0, timestamp_ms: 5000}
- do: {truncate: 1}
- do: {roll: {}}
- do: {high_watermark: 1}
- do: {delete_segments: {}}
  state: {segments: [1], log_start: 1}
