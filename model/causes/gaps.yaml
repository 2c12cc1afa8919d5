# README.md describes the format.

- cause: A crash restores the records below an unsaved log start offset, but not their leader epochs.
  properties: [committed-value-kept, replicas-serve-same-values, only-committed-records-served, no-phantom-transaction,
    replicas-rejoin-isr, deleted-records-stay-deleted]
  trigger: [Crash + StartForgotten]
  fix: checkpoints_log_start=true

- cause: An unclean election truncates the record for which the cleaner has already removed an older value.
  properties: [replicas-serve-same-values]
  trigger: ["UncleanElection, BatchThinned"]

- cause: "deleted-records-rejoin: a follower joins the ISR before it has the leader's log start offset."
  properties: [committed-value-kept, replicas-serve-same-values, only-committed-records-served, no-phantom-transaction,
    replicas-rejoin-isr, deleted-records-stay-deleted]
  trigger: [JoinsBelowLogStart]
  fix: isr_needs_log_start=true
