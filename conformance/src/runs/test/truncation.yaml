# Shows whether a log can be truncated, although its driver does not declare the feature `followers`.
schema: 0
id: compaction/probe/truncation
title: A log can be truncated below its high watermark
protocol: compaction
variant: delete-horizon-repaired
holds_for: [delete-horizon-repaired]
origin: {written: {source: the replayer}}
rests_on: []
decisive: 4
configure: {now_ms: 5000, delete_retention_ms: 100, map_entries: 100, index_interval_bytes: 0, transaction_protocol: 2}
setup:
- append: {records: [{key: a, value: v}]}
- append: {records: [{key: b, value: v}]}
- roll: {}
- high_watermark: 2
start: {}
steps:
- do: {truncate: 1}
- do: {append: {records: [{key: c, value: v}]}}
  answer: {first: 1, last: 1}
- do: {high_watermark: 2}
- do: {read: {isolation: read_uncommitted, from: 0}}
  answer: {records: [[0, a, v], [1, c, v]]}
