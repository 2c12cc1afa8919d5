schema: 0
id: compaction/fuzz/truncation-renews-an-emptied-segment
title: The retention of a segment that a truncation emptied counts from that truncation
protocol: compaction
variant: kafka-4.4
holds_for: [kafka-4.4]
origin: {written: {source: the responses of Apache Kafka 4.4.0}}
rests_on: [LogSegment#largestTimestamp]
decisive: 6
configure: {now_ms: 5000, delete_retention_ms: 100, map_entries: 10, index_interval_bytes: 0, transaction_protocol: 2, cleanup_policy: [compact, delete], retention_ms: 100}
setup: []
start: {log: []}
steps:
- do: {append: {records: [{key: a, value: v}, {key: b, value: v}]}}
  answer: {first: 0, last: 1}
- do: {clock_ms: 5101}
- do: {truncate: 1}
- do: {roll: {}}
- do: {high_watermark: 1}
- do: {delete_segments: {}}
  state: {segments: [0, 1], log_start: 0}
