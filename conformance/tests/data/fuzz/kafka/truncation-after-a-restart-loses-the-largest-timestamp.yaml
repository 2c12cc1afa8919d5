schema: 0
id: compaction/fuzz/truncation-after-a-restart-loses-the-largest-timestamp
title: After a restart, a truncation that empties a segment's time index restarts the segment's retention
protocol: compaction
variant: kafka-4.4
holds_for: [kafka-4.4]
origin: {written: {source: the responses of Apache Kafka 4.4.0}}
rests_on: [LogSegment#truncateTo]
decisive: 8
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
- do: {truncate: 1}
- do: {roll: {}}
- do: {high_watermark: 1}
- do: {delete_segments: {}}
  state: {segments: [0, 1], log_start: 0}
