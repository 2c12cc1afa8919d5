schema: 1
id: compaction/fixed/crash-before-the-checkpoint
title: 'With the fix: a crash before the cleaner writes its checkpoint does not bring a deleted key back'
protocol: compaction
variant: repaired-n2
holds_for: [repaired-n2, delete-horizon-repaired]
origin: {written: {source: docs/findings/crash-before-the-checkpoint.md}}
rests_on: [Cleaner#buildOffsetMap]
decisive: 34
configure: {now_ms: 5000, delete_retention_ms: 100, map_entries: 1000, index_interval_bytes: 0, transaction_protocol: 1}
setup: []
start: {log: []}
steps:
- do: {append: {producer: p, transactional: true, records: [{key: k, value: v}]}}
  answer: {first: 0, last: 0}
- do: {high_watermark: 1}
- do: {end_transaction: {producer: p, result: abort}}
  answer: {first: 1, last: 1}
- do: {high_watermark: 2}
- do: {roll: {}}
- do: {append: {records: [{key: k, value: v}]}}
  answer: {first: 2, last: 2}
- do: {high_watermark: 3}
- do: {clean: {}}
  answer: {from: 0, bound: 2, cleaned_to: 2, map_entries: 0}
- do: {roll: {}}
- do: {append: {producer: p, transactional: true, records: [{key: k, value: null}]}}
  answer: {first: 3, last: 3}
- do: {high_watermark: 4}
- do: {roll: {}}
- do: {start_round: {}}
  answer: {from: 2, bound: 3}
- do: {build_map: {}}
  answer: {cleaned_to: 3, map_entries: 1}
- do: {clean_group: {}}
- do: {crash: {}}
- do: {high_watermark: 4}
- do: {end_transaction: {producer: p, result: commit}}
  answer: {first: 4, last: 4}
- do: {high_watermark: 5}
- do: {clean: {}}
  answer: {from: 2, bound: 4, cleaned_to: 4, map_entries: 1}
- do: {roll: {}}
- do: {clock_ms: 5100}
- do: {clean: {}}
  answer: {from: 4, bound: 5, cleaned_to: 5, map_entries: 0}
- do: {clock_ms: 5200}
  note: Two more rounds remove the tombstone, whichever round set its delete horizon.
- do: {append: {records: [{key: z, value: v}]}}
  answer: {first: 5, last: 5}
- do: {roll: {}}
- do: {high_watermark: 6}
- do: {clean: {}}
  answer: {from: 5, bound: 6, cleaned_to: 6, map_entries: 1}
- do: {clock_ms: 5300}
- do: {append: {records: [{key: z, value: v}]}}
  answer: {first: 6, last: 6}
- do: {roll: {}}
- do: {high_watermark: 7}
- do: {clean: {}}
  answer: {from: 6, bound: 7, cleaned_to: 7, map_entries: 1}
- do: {read: {isolation: read_committed, from: 0}}
  answer: {records: [[6, z, v]]}
  note: k stays deleted.
