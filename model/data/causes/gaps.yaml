# README.md describes the format.

harms:
  stall: [replicas-rejoin-isr, watermark-within-log]
  undeleted records: [deleted-records-stay-deleted]
  wrong values: [committed-value-kept, replicas-serve-same-values, only-committed-records-served, no-phantom-transaction]
  wrong response: [log-follows-requests, open-transaction-hidden]

except: [KeepsOldLogStart]

limits:
- cause: An unclean election truncates the record for which the cleaner has already removed an older value.
  harm: wrong values
  trigger: ["UncleanElection, BatchThinned"]
  finding: unclean-election-after-compaction

- cause: A truncation inside a batch leaves a log that ends in a gap. As the leader, it has no batch to send until the next write.
  harm: stall
  trigger: ["UncleanElection, TruncatesInsideBatch"]

- cause: A follower joins the ISR before it has the leader's log start offset.
  name: limit-deleted-records-rejoin-a-follower-joins
  harm: wrong values
  trigger: [JoinsBelowLogStart + LostResponse, JoinsBelowLogStart < Crash|Restart]
  fix: isr_needs_log_start=true
  finding: deleted-records-rejoin
