# README.md describes the format.

- cause: A late ListOffsets response from the deleted topic raises the last seen epoch, so the new topic's metadata looks stale.
  properties: [no-zombie-read]
  trigger: [FromDeletedTopic + ResetDone < MetadataPassedOver]

- cause: The consumer takes its position from a ListOffsets response of the deleted topic.
  properties: [truncation-reported, no-record-skipped, no-false-out-of-range]
  trigger: [FromDeletedTopic + ResetDone]

- cause: The consumer accepts a late fetch response from the deleted topic.
  properties: [truncation-reported, no-record-skipped, no-zombie-read]
  trigger: [Recreation < FromDeletedTopic + HandedOut]
  fix: late_fetch=by-leader-epoch

- cause: A committed or stored position has no topic id.
  properties: [truncation-reported, no-record-skipped]
  trigger: [Recreation < StoredPosition, Restart + StoredPosition < Recreation]

- cause: An offset that the application seeks to has no topic id.
  properties: [truncation-reported, no-record-skipped]
  trigger: [Recreation < GivenPosition]

- cause: Topic ids have no order, so the client accepts the metadata of the deleted topic again.
  properties: [no-zombie-read]
  trigger: [StaleMetadata + MetadataOtherTopic]

- cause: The consumer keeps its position when the topic is recreated.
  properties: [truncation-reported, no-record-skipped, no-zombie-read, no-false-truncation]
  trigger: [Recreation]
  fix: topic=topic-id

- cause: The position has no leader epoch, or brokers cannot be asked about it, so it is not validated.
  properties: [truncation-reported, no-record-skipped, no-false-out-of-range]
  trigger: [UncleanElection < NoEpochToValidate|NotValidated]

- cause: A reset gives a position without a leader epoch, so the records that the application read earlier are not validated.
  properties: [truncation-reported, no-record-skipped, no-false-out-of-range]
  trigger: ["UncleanElection, ResetDone + PositionWithoutEpoch"]

- cause: A pending seek to the log's start or end hides that the topic was recreated.
  properties: [truncation-reported]
  trigger: ["SeeksEdge < ResetDone, Recreation < ResetDone"]

- cause: Requests to old brokers carry no leader epoch.
  properties: [no-zombie-read]
  trigger: ["CleanElection|UncleanElection, OldBroker"]

- cause: Without a leader epoch in its requests, the consumer reads records that a replica is about to truncate.
  properties: [truncation-reported, no-record-skipped]
  trigger: [UncleanElection < OldBroker]

- cause: After several elections, one epoch and offset cannot locate the divergence. The consumer resumes at a guess.
  properties: [no-record-skipped]
  trigger: ["UncleanElection, OtherEpoch + ValidationBelow|ValidationOtherEpoch"]

- cause: A guessed divergence offset is committed, and the application resumes there without having read the record before it.
  properties: [no-false-truncation, no-false-out-of-range]
  trigger: [UncleanElection < ValidationBelow|ValidationOtherEpoch < Commits < StoredPosition]

- cause: A seek replaces a position before its validation has found the truncation.
  properties: [truncation-reported]
  trigger: ["UncleanElection, SeekDuringValidation"]

- cause: An unclean election loses a transaction marker (KAFKA-20716).
  properties: [no-hanging-transaction, committed-stays-committed]
  trigger: ["Marker, UncleanElection"]

- cause: The application starts from a record that was not yet replicated.
  properties: [consumed-record-kept]
  trigger: [UnreplicatedStart < CleanElection]
