schema: 0
id: compaction/bugs/kafka-4545-twin
title: 'With the fix: KAFKA-4545: A tombstone or marker expires by its segment''s modification time, and goes too early (KIP-534)'
protocol: compaction
variant: kafka-3.9
mutant: high-watermark-ignored
holds_for:
- kafka-4.4
- kafka-4.1
- kafka-3.9
- tombstones-only
- horizon-makes-dirty
- repaired-n1
- repaired-n2
- repaired-n5
- repaired-n6
- repaired-n8
- repaired-replicas
origin:
  twin:
    of: compaction/bugs/kafka-4545
    configuration: compaction/3.0.2/late-first-round:rule.markers=batch-header:rule.tombstones=batch-header
rests_on: [KAFKA-4545]
decisive: 10
configure:
  now_ms: 5000
  delete_retention_ms: 50
  map_entries: 3
  index_interval_bytes: 0
  transaction_protocol: 1
  segment_bytes: 72
setup: []
start: {log: []}
steps:
# 1. append: k=(null) -> offsets 0 to 0
- do: {append: {records: [{key: k, value: null}]}}
  answer: {first: 0, last: 0}
# 2. the segment is rolled
- do: {roll: {}}
# 3. the clock moves to 5050 ms
- do: {clock_ms: 5050}
# 4. append: x=1 -> offsets 1 to 1
- do: {append: {records: [{key: x, value: '1'}]}}
  answer: {first: 1, last: 1}
# 5. the segment is rolled
- do: {roll: {}}
# 6. append: x=2 -> offsets 2 to 2
- do: {append: {records: [{key: x, value: '2'}]}}
  answer: {first: 2, last: 2}
# 7. the high watermark moves to 3
- do: {high_watermark: 3}
# 8. the cleaner runs -> from 0, bound 2, cleaned to 2, keys mapped: 2
- do: {clean: {}}
  answer: {from: 0, bound: 2, cleaned_to: 2, map_entries: 2}
  state:
    log:
    - {first: 0, last: 0, horizon_ms: 5100, records: [[0, k, null]]}
    - {first: 1, last: 1, records: [[1, x, '1']]}
    - {first: 2, last: 2, records: [[2, x, '2']]}
    first_dirty: 2
# 9. the segment is rolled
- do: {roll: {}}
# 10. the cleaner runs -> from 2, bound 3, cleaned to 3, keys mapped: 1
- do: {clean: {}}
  answer: {from: 2, bound: 3, cleaned_to: 3, map_entries: 1}
  state:
    log: [{first: 0, last: 0, horizon_ms: 5100, records: [[0, k, null]]}, {first: 2, last: 2, records: [[2, x, '2']]}]
    first_dirty: 3
# 11. the topic's configuration changes: delete.retention.ms=100
- do: {alter: {delete_retention_ms: 100}}
# 12. append: y=(null) -> offsets 3 to 3
- do: {append: {records: [{key: 'y', value: null}]}}
  answer: {first: 3, last: 3}
# 13. the segment is rolled
- do: {roll: {}}
# 14. the high watermark moves to 4
- do: {high_watermark: 4}
# 15. the cleaner runs -> from 3, bound 4, cleaned to 4, keys mapped: 1
- do: {clean: {}}
  answer: {from: 3, bound: 4, cleaned_to: 4, map_entries: 1}
  state:
    log:
    - {first: 0, last: 0, horizon_ms: 5100, records: [[0, k, null]]}
    - {first: 2, last: 2, records: [[2, x, '2']]}
    - {first: 3, last: 3, horizon_ms: 5150, records: [[3, 'y', null]]}
    first_dirty: 4
# 16. the clock moves to 5100 ms
- do: {clock_ms: 5100}
# 17. append: x=4 -> offsets 4 to 4
- do: {append: {records: [{key: x, value: '4'}]}}
  answer: {first: 4, last: 4}
# 18. the segment is rolled
- do: {roll: {}}
# 19. the high watermark moves to 5
- do: {high_watermark: 5}
# 20. the cleaner runs -> from 4, bound 5, cleaned to 5, keys mapped: 1
- do: {clean: {}}
  answer: {from: 4, bound: 5, cleaned_to: 5, map_entries: 1}
  state:
    log: [{first: 3, last: 3, horizon_ms: 5150, records: [[3, 'y', null]]}, {first: 4, last: 4, records: [[4, x, '4']]}]
    first_dirty: 5
# 21. read_uncommitted read from 0 -> 3 y=(null), 4 x=4
- do: {read: {isolation: read_uncommitted, from: 0}}
  answer: {records: [[3, 'y', null], [4, x, '4']]}
# 22. the clock moves to 5150 ms
- do: {clock_ms: 5150}
# 23. append: x=5 -> offsets 5 to 5
- do: {append: {records: [{key: x, value: '5'}]}}
  answer: {first: 5, last: 5}
# 24. the segment is rolled
- do: {roll: {}}
# 25. the high watermark moves to 6
- do: {high_watermark: 6}
# 26. the cleaner runs -> from 5, bound 6, cleaned to 6, keys mapped: 1
- do: {clean: {}}
  answer: {from: 5, bound: 6, cleaned_to: 6, map_entries: 1}
  state: {log: [{first: 5, last: 5, records: [[5, x, '5']]}], first_dirty: 6}
# 27. read_uncommitted read from 0 -> 5 x=5
- do: {read: {isolation: read_uncommitted, from: 0}}
  answer: {records: [[5, x, '5']]}
