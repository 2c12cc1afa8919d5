# README.md describes the format.

harms:
  stale read: [no-zombie-read]
  false alarm: [no-false-truncation, no-false-out-of-range]
  missed truncation: [truncation-reported, no-record-skipped]
  loss: [consumed-record-kept, committed-stays-committed, no-hanging-transaction]
  client: [validated-position-exists, truncation-throws, epoch-errors-hidden, fetch-needs-position, validation-ends,
    poll-returns-fetched, position-follows-calls, consumer-keeps-fetching]
  broker: [response-matches-log]

unrelated:
  # Validation notices a recreated topic only by accident, when the new topic's epoch is lower.
  KAFKA-7747: [Recreation]

# Kafka's client ignores the validation of a position that it has left (KAFKA-8429), so no limit begins with that.
except: [LateValidation + ValidationUndefined|ValidationHolds|ValidationBelow|ValidationOtherEpoch]

limits:
- cause: A late ListOffsets response from the deleted topic raises the last seen epoch, so the new topic's metadata looks stale.
  harm: stale read
  trigger: [FromDeletedTopic + ResetDone < MetadataPassedOver]

- cause: The consumer takes its position from a ListOffsets response of the deleted topic.
  harm: missed truncation
  trigger: [FromDeletedTopic + ResetDone]

- cause: The consumer accepts a late fetch response from the deleted topic.
  harm: missed truncation
  trigger: [Recreation < FromDeletedTopic + HandedOut]
  fix: late_fetch=by-leader-epoch

- cause: After a clean election, the consumer accepts a late fetch response from the old leader. Its records are committed.
  harm: stale read
  trigger: [CleanElection < LateFetch|NotFromLeader + !FromDeletedTopic + HandedOut]
  fix: late_fetch=by-leader-epoch

- cause: A committed or stored position has no topic id.
  harm: missed truncation
  trigger: ["Recreation, StoredPosition"]
  report:
    name: stored-offset-outlives-topic
    impact: A consumer that resumes on a recreated topic silently skips records
    harm: wrong data
    advice: >-
      Stop a topic's consumers and discard their stored offsets before you create it again. They then need auto.offset.reset=earliest, because
      the default skips the records that the new topic already has.

- cause: An offset that the application seeks to has no topic id.
  harm: missed truncation
  trigger: ["Recreation, GivenPosition"]

- cause: Before KIP-516, the client cannot tell a recreated topic from the deleted one.
  name: limit-no-topic-ids
  harm: missed truncation
  trigger: [Recreation]
  fix: topic=topic-id-of-metadata

- cause: Topic ids have no order, so the client accepts the metadata of the deleted topic again.
  harm: stale read
  trigger: [StaleMetadata + MetadataOtherTopic]

- cause: The consumer keeps its position when the topic is recreated.
  harm: missed truncation
  trigger: [Recreation]
  fix: topic=topic-id
  report:
    name: position-outlives-topic
    impact: A running consumer silently skips records of a recreated topic
    harm: wrong data
    advice: Stop a topic's consumers before you delete it and create it again.

- cause: The position has no leader epoch, or brokers cannot be asked about it, so it is not validated.
  harm: missed truncation
  trigger: ["UncleanElection < NoEpochToValidate|NotValidated, LogsDiverge"]

- cause: A reset gives a position without a leader epoch, so the records that the application read earlier are not validated.
  harm: missed truncation
  trigger: ["UncleanElection, LogsDiverge, ResetDone + PositionWithoutEpoch"]

- cause: A pending seek to the log's start or end hides that the topic was recreated.
  harm: missed truncation
  trigger: ["SeeksEdge < ResetDone, Recreation < ResetDone"]

- cause: Requests to old brokers carry no leader epoch.
  harm: stale read
  trigger: ["CleanElection|UncleanElection, OldBroker"]

- cause: A deposed old broker cannot fence a fetch, and calls a valid position out of range.
  harm: false alarm
  trigger: [CleanElection < OldBroker + OutOfRange]

- cause: Without a leader epoch in its requests, the consumer reads records that a replica is about to truncate.
  harm: missed truncation
  trigger: [UncleanElection < OldBroker]

- cause: After several elections, one epoch and offset cannot locate the divergence. The consumer resumes at a guess.
  harm: missed truncation
  trigger: ["UncleanElection, LogsDiverge, OtherEpoch + ValidationBelow|ValidationOtherEpoch"]

- cause: A guessed divergence offset is committed, and the application resumes there without having read the record before it.
  harm: false alarm
  trigger: [UncleanElection < ValidationBelow|ValidationOtherEpoch < Commits < StoredPosition]

- cause: A seek replaces a position before its validation has found the truncation.
  harm: missed truncation
  trigger: ["UncleanElection, LogsDiverge, SeekDuringValidation"]

- cause: An unclean election loses a transaction marker (KAFKA-20716).
  harm: loss
  trigger: ["Marker, UncleanElection, LogsDiverge"]

- cause: The application starts from a record that was not yet replicated.
  harm: loss
  trigger: [UnreplicatedStart < CleanElection]
