schema: 0
id: compaction/bugs/stale-abort-entry-twin
title: 'With the fix: stale-abort-entry: A deleted key comes back after compaction'
protocol: compaction
variant: repaired-n2
holds_for: [repaired-n2]
origin:
  twin: {of: compaction/bugs/stale-abort-entry, configuration: compaction/repaired-n2/stale-abort-entry}
rests_on: [stale-abort-entry]
decisive: 11
configure: {now_ms: 5000, delete_retention_ms: 100, map_entries: 1, index_interval_bytes: 0, transaction_protocol: 2}
setup: []
start: {log: []}
steps:
# 1. append: k=v -> offsets 0 to 0
- do: {append: {records: [{key: k, value: v}]}}
  answer: {first: 0, last: 0}
# 2. transactional append of p: k=v1 -> offsets 1 to 1
- do: {append: {producer: p, transactional: true, records: [{key: k, value: v1}]}}
  answer: {first: 1, last: 1}
  refuse:
  - do: {append: {producer: p, sequence: 2, transactional: true, records: [{key: k, value: late}]}}
    error: OUT_OF_ORDER_SEQUENCE_NUMBER
# 3. ABORT marker for p -> offsets 2 to 2
- do: {end_transaction: {producer: p, result: abort}}
  answer: {first: 2, last: 2}
  state: {producers: {p: {epoch: 1, last_data: -1, last_sequence: -1}}}
  refuse:
  - do: {append: {producer: p, epoch: 0, sequence: 0, transactional: true, records: [{key: k, value: late}]}}
    error: INVALID_PRODUCER_EPOCH
# 4. transactional append of p: k=(null) -> offsets 3 to 3
- do: {append: {producer: p, transactional: true, records: [{key: k, value: null}]}}
  answer: {first: 3, last: 3}
# 5. COMMIT marker for p -> offsets 4 to 4
- do: {end_transaction: {producer: p, result: commit}}
  answer: {first: 4, last: 4}
  state: {producers: {p: {epoch: 2, last_data: -1, last_sequence: -1}}}
# 6. the segment is rolled
- do: {roll: {}}
# 7. the high watermark moves to 5
- do: {high_watermark: 5}
# 8. the cleaner runs -> from 0, bound 5, cleaned to 3, keys mapped: 1
- do: {clean: {}}
  answer: {from: 0, bound: 5, cleaned_to: 3, map_entries: 1}
  state:
    log:
    - {first: 0, last: 0, records: [[0, k, v]]}
    - {first: 2, last: 2, producer: p, transactional: true, marker: abort, records: []}
    - {first: 3, last: 3, horizon_ms: 5100, producer: p, transactional: true, records: [[3, k, null]]}
    - {first: 4, last: 4, producer: p, transactional: true, marker: commit, records: []}
    aborted: [{producer: p, first: 1, last: 2, last_stable: 3}]
    first_dirty: 3
  note: A tombstone gets its delete horizon although it is above the offset map's range.
# 9. the clock moves to 5100 ms
- do: {clock_ms: 5100}
# 10. the cleaner runs -> from 3, bound 5, cleaned to 5, keys mapped: 1
- do: {clean: {}}
  answer: {from: 3, bound: 5, cleaned_to: 5, map_entries: 1}
  state:
    log:
    - {first: 2, last: 2, horizon_ms: 5200, producer: p, transactional: true, marker: abort, records: []}
    - {first: 4, last: 4, producer: p, transactional: true, marker: commit, records: []}
    aborted: []
    first_dirty: 5
# 11. read_committed read from 0 -> nothing
- do: {read: {isolation: read_committed, from: 0}}
  answer: {records: []}
