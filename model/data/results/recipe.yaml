classic:
  harmless:
    changes: 3
    effort: 1
    wrong: []
  history:
    changes: 1
    effort: 1
    wrong: []
  mutants:
    changes: 10
    effort: 1
    wrong: []
  rules:
    changes: 2
    effort: 1
    wrong: []
compaction:
  harmless:
    changes: 13
    effort: 1
    wrong: []
  history:
    changes: 12
    effort: 1
    wrong: []
  mutants:
    changes: 31
    effort: 1
    wrong: []
  rules:
    changes: 15
    effort: 1
    wrong: []
consumer:
  harmless:
    changes: 4
    effort: 1
    wrong: []
  history:
    changes: 1
    effort: 1
    wrong: []
  mutants:
    changes: 10
    effort: 1
    wrong: []
  rules:
    changes: 9
    effort: 1
    wrong: []
controller:
  harmless:
    changes: 7
    effort: 1
    wrong: []
  history:
    changes: 2
    effort: 1
    wrong: []
  mutants:
    changes: 11
    effort: 1
    wrong: []
  rules:
    changes: 9
    effort: 1
    wrong: []
fencing:
  harmless:
    changes: 3
    effort: 1
    wrong: []
  history:
    changes: 5
    effort: 1
    wrong: []
  mutants:
    changes: 36
    effort: 1
    wrong: []
  rules:
    changes: 5
    effort: 1
    wrong: []
gaps:
  harmless:
    changes: 7
    effort: 1
    wrong: []
  history:
    changes: 0
    effort: 1
    wrong: []
  mutants:
    changes: 6
    effort: 1
    wrong: []
  rules:
    changes: 5
    effort: 1
    wrong: []
replication:
  harmless:
    changes: 5
    effort: 1
    wrong: []
  history:
    changes: 15
    effort: 1
    wrong: []
  mutants:
    changes: 22
    effort: 1
    wrong: []
  rules:
    changes: 10
    effort: 1
    wrong: []
tiering:
  harmless:
    changes: 20
    effort: 1
    wrong: []
  history:
    changes: 12
    effort: 1
    wrong: []
  mutants:
    changes: 15
    effort: 1
    wrong: []
  rules:
    changes: 19
    effort: 1
    wrong: [forgets_deleted_uploads=false, truncates_uploaded_offset=false]
