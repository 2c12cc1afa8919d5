schema: 0
id: compaction/fuzz/reopened-transaction-starts-in-a-gap-repaired
title: 'With the fix: the last stable offset is the first offset of a transaction that a truncation reopens'
protocol: compaction
variant: delete-horizon-repaired
holds_for: [delete-horizon-repaired]
origin: {written: {source: docs/compaction.md}}
rests_on: [UnifiedLog#maybeIncrementFirstUnstableOffset]
decisive: 8
configure: {now_ms: 5000, delete_retention_ms: 100, map_entries: 10, index_interval_bytes: 0, transaction_protocol: 2}
setup: []
start: {log: []}
steps:
- do: {append: {producer: p, transactional: true, records: [{key: a, value: v}]}}
  answer: {first: 0, last: 0}
- do: {append: {records: [{key: a, value: v}]}}
  answer: {first: 1, last: 1}
- do: {restart: {}}
- do: {end_transaction: {producer: p, result: commit}}
  answer: {first: 2, last: 2}
- do: {roll: {}}
- do: {high_watermark: 3}
- do: {clean: {}}
  answer: {from: 0, bound: 3, cleaned_to: 3, map_entries: 1}
- do: {truncate: 2}
  state: {last_stable: 0}
