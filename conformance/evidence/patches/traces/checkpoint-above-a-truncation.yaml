schema: 1
id: compaction/fixed/checkpoint-above-a-truncation
title: 'With the fix: a truncation under cleanup.policy=delete does not bring a deleted key back'
protocol: compaction
variant: repaired-n8
holds_for: [repaired-n8, delete-horizon-repaired]
origin: {written: {source: docs/findings/checkpoint-above-a-truncation.md}}
rests_on: [LogCleanerManager#maybeTruncateCheckpoint]
decisive: 31
configure: {now_ms: 5000, delete_retention_ms: 100, map_entries: 10, index_interval_bytes: 0, transaction_protocol: 2}
setup: []
start: {log: []}
steps:
- do: {append: {records: [{key: k, value: v}]}}
  answer: {first: 0, last: 0}
- do: {append: {records: [{key: a, value: '1'}]}}
  answer: {first: 1, last: 1}
- do: {append: {records: [{key: b, value: '1'}]}}
  answer: {first: 2, last: 2}
- do: {roll: {}}
- do: {high_watermark: 3}
- do: {clean: {}}
  answer: {from: 0, bound: 3, cleaned_to: 3, map_entries: 3}
- do: {alter: {cleanup_policy: [delete]}}
- do: {truncate: 1}
  state: {log_end: 1}
- do: {append: {records: [{key: k, value: null}]}}
  answer: {first: 1, last: 1}
- do: {append: {records: [{key: c, value: '1'}]}}
  answer: {first: 2, last: 2}
- do: {append: {records: [{key: d, value: '1'}]}}
  answer: {first: 3, last: 3}
- do: {alter: {cleanup_policy: [compact]}}
- do: {roll: {}}
- do: {high_watermark: 4}
- do: {clean: {}}
  answer: {from: 0, bound: 4, cleaned_to: 4, map_entries: 3}
  note: The truncation lowered the checkpoint, so the round maps the tombstone.
- do: {clock_ms: 5100}
- do: {append: {records: [{key: "y", value: '1'}]}}
  answer: {first: 4, last: 4}
- do: {roll: {}}
- do: {high_watermark: 5}
- do: {clean: {}}
  answer: {from: 4, bound: 5, cleaned_to: 5, map_entries: 1}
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
  answer: {records: [[2, c, '1'], [3, d, '1'], [4, "y", '1'], [6, z, v]]}
  note: k stays deleted.
