schema: 0
id: compaction/fuzz/replay-merges-a-whole-segment
title: Rebuilding producer state keeps the last batch if a segment starts and ends with the same epoch
protocol: compaction
variant: kafka-4.4
holds_for: [kafka-4.4]
origin: {written: {source: the responses of Apache Kafka 4.4.0}}
rests_on: [UnifiedLog#loadProducersFromRecords]
decisive: 9
configure: {now_ms: 5000, delete_retention_ms: 100, map_entries: 10, index_interval_bytes: 0, transaction_protocol: 2, producer_expiration_ms: 100}
setup: []
start: {log: []}
steps:
- do: {end_transaction: {producer: p, result: commit}}
  answer: {first: 0, last: 0}
- do: {append: {producer: p, transactional: true, records: [{key: a, value: v}]}}
  answer: {first: 1, last: 1}
- do: {roll: {}}
- do: {end_transaction: {producer: p, result: commit}}
  answer: {first: 2, last: 2}
- do: {clock_ms: 5100}
- do: {expire_producers: {}}
- do: {end_transaction: {producer: p, result: commit}}
  answer: {first: 3, last: 3}
- do: {append: {records: [{key: b, value: v}]}}
  answer: {first: 4, last: 4}
- do: {truncate: 4}
  state: {producers: {p: {epoch: 1, last_data: 1, last_sequence: 0}}}
