schema: 1
id: compaction/finding/truncated-commit
title: A COMMIT marker is truncated during a round, and the cleaner deletes the committed value
protocol: compaction
variant: kafka-4.4
holds_for: [kafka-4.4]
origin: {written: {source: docs/findings/truncated-marker.md}}
rests_on: [LogManager#truncateTo, LocalLog#read]
decisive: 9
configure: {now_ms: 5000, delete_retention_ms: 100, map_entries: 3, index_interval_bytes: 0, transaction_protocol: 2}
setup: []
start: {log: []}
steps:
- do: {append: {records: [{key: k, value: committed}]}}
  answer: {first: 0, last: 0}
- do: {roll: {}}
- do: {append: {producer: p, transactional: true, records: [{key: k, value: open}]}}
  answer: {first: 1, last: 1}
- do: {roll: {}}
- do: {end_transaction: {producer: p, result: commit}}
  answer: {first: 2, last: 2}
- do: {high_watermark: 3}
- do: {start_round: {}}
  answer: {from: 0, bound: 2}
- do: {truncate: 2}
- do: {build_map: {}}
  answer: {cleaned_to: 2, map_entries: 1}
- do: {clean_group: {}}
- do: {read: {isolation: read_committed, from: 0}}
  answer: {records: [[1, k, open]]}
  note: The last stable offset still has its position in the second segment, so the whole merged segment is returned.
- do: {high_watermark: 2}
- do: {read: {isolation: read_committed, from: 0}}
  answer: {records: []}
  note: The open transaction is hidden again, and the committed value is gone.
