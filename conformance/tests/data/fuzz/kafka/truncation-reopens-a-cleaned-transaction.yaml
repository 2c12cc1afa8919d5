schema: 0
id: compaction/fuzz/truncation-reopens-a-cleaned-transaction
title: A truncation reopens a transaction whose marker the cleaner has emptied, and consumers stall
protocol: compaction
variant: kafka-4.4
holds_for: [kafka-4.4]
origin: {written: {source: the responses of Apache Kafka 4.4.0}}
rests_on: [UnifiedLog#rebuildProducerState]
decisive: 18
configure: {now_ms: 5000, delete_retention_ms: 100, map_entries: 10, index_interval_bytes: 0, transaction_protocol: 2}
setup: []
start: {log: []}
steps:
- do: {append: {producer: p, transactional: true, records: [{key: a, value: v}]}}
  answer: {first: 0, last: 0}
- do: {restart: {}}
- do: {end_transaction: {producer: p, result: abort}}
  answer: {first: 1, last: 1}
- do: {roll: {}}
- do: {high_watermark: 2}
- do: {clean: {}}
  answer: {from: 0, bound: 2, cleaned_to: 2, map_entries: 0}
- do: {append: {records: [{key: b, value: v}]}}
  answer: {first: 2, last: 2}
- do: {roll: {}}
- do: {high_watermark: 3}
- do: {clean: {}}
  answer: {from: 2, bound: 3, cleaned_to: 3, map_entries: 1}
- do: {clock_ms: 5100}
- do: {append: {records: [{key: c, value: v}]}}
  answer: {first: 3, last: 3}
- do: {roll: {}}
- do: {high_watermark: 4}
- do: {clean: {}}
  answer: {from: 3, bound: 4, cleaned_to: 4, map_entries: 1}
- do: {truncate: 3}
- do: {high_watermark: 3}
- do: {read: {isolation: read_committed, from: 0}}
  answer: {records: []}
  state: {last_stable: 1}
