contained:
  replication/gaps/cleaner/batch-removed: replication/gaps/cleaner/gap-copied
