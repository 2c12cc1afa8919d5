- about: batch-around-start-rejected
  configuration: gaps/gaps-closed+batch-around-start-rejected/copy
  property: G5
  path: 0/1/2/1/1
- about: full-truncation-keeps-high-watermark
  configuration: gaps/gaps-closed+full-truncation-keeps-high-watermark/copy
  property: G6
  path: 0/0/2/1
- about: empty-epoch-kept
  configuration: gaps/gaps-closed+empty-epoch-kept/elections
  property: G5
  path: 0/0/2/2
- about: divergence-by-offset-alone
  configuration: gaps/gaps-closed+divergence-by-offset-alone/elections
  property: G3
  path: 0/0/2/0/1/0
- about: log-start-ignored
  configuration: gaps/gaps-closed+log-start-ignored/start-inside-batch
  property: G5
  path: 0/0/3/1/2
- about: joins-below-epoch-start
  configuration: gaps/gaps-closed+joins-below-epoch-start/late-replica
  property: G1
  path: 0/0/0/0/0/3/3
- about: limit-an-unclean-election-truncates-the-record
  configuration: gaps/gaps-closed/unclean
  property: G2
  path: 0/0/0/0/1/2/0/0
- about: limit-deleted-records-rejoin-a-follower-joins
  configuration: gaps/kafka-4.4/lost-response
  property: G1
  path: 0/0/2/0/1/1/1
- about: limit-a-truncation-inside-a-batch-leaves
  configuration: gaps/gaps-closed/general:writes=1:pairs=2:elections=2:unclean=true:shrinks=1:retentions=1:new_replicas=1
  property: G5
  path: 0/1/3/0/3/3/1/2/2/1
