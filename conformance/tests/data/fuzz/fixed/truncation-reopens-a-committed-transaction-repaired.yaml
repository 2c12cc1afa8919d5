schema: 0
id: compaction/fuzz/truncation-reopens-a-committed-transaction-repaired
title: 'With the fix: a truncation after the last producer expires does not reopen a committed transaction'
protocol: compaction
variant: delete-horizon-repaired
holds_for: [delete-horizon-repaired]
origin: {written: {source: docs/compaction.md}}
rests_on: [UnifiedLog#rebuildProducerState]
decisive: 11
configure: {now_ms: 5000, delete_retention_ms: 100, map_entries: 10, index_interval_bytes: 0, transaction_protocol: 2, producer_expiration_ms: 100}
setup: []
start: {log: []}
steps:
- do: {append: {producer: p, transactional: true, records: [{key: a, value: v}]}}
  answer: {first: 0, last: 0}
- do: {roll: {}}
- do: {end_transaction: {producer: p, result: commit}}
  answer: {first: 1, last: 1}
- do: {append: {records: [{key: b, value: v}]}}
  answer: {first: 2, last: 2}
- do: {high_watermark: 3}
- do: {append: {records: [{key: c, value: v}]}}
  answer: {first: 3, last: 3}
- do: {clock_ms: 5100}
- do: {expire_producers: {}}
- do: {truncate: 3}
- do: {high_watermark: 3}
- do: {read: {isolation: read_committed, from: 0}}
  answer: {records: [[0, a, v], [2, b, v]]}
  state: {last_stable: 3}
