# The mutants that by_address.py passes over, because no client could notice them. A language model labelled the start
# of the seeded order, before any of its mutants ran. The harmless and out-of-scope survivors are passed over too.
Cleaner.buildOffsetMapForSegment:759:1:drop: A round with a full offset map ends earlier, and the next one continues there.
Cleaner.cleanSegments:236:1:boundary: It concerns old message formats, which no client can write to Kafka 4.4.
