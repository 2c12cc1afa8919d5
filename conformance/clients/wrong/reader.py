"""A correct consumer for `serve`. It assigns itself the partition, and validates its position as KIP-320 says."""

import sys
import time
from os import environ

import consumer_wire as wire
from consumer_wire import Batch, Leader, Position, Record, StoredBatch


class Reader:
    def __init__(self, _protocol: str) -> None:
        self.policy = environ["RESET"]
        self.leader = wire.metadata()
        self.coordinator = wire.find_coordinator()
        self.position = wire.committed(self.coordinator, 0, None, -1, True)[1]
        self.start = self.position
        self.must_validate = self.validates_at_start()

    def validates_at_start(self) -> bool:
        return True

    def run(self) -> None:
        while True:
            try:
                self.poll()
            except ConnectionError:
                time.sleep(0.02)
                self.learn(wire.metadata())

    def learn(self, leader: Leader) -> None:
        if leader.epoch > self.leader.epoch:
            self.leader, self.must_validate = leader, True

    def poll(self) -> None:
        if self.position.offset < 0:
            self.reset()
        if self.must_validate and self.position.epoch >= 0:
            self.validate()
        self.must_validate = False
        result = wire.fetch(self.leader, {0: self.position.offset}, 50)[0]
        if result == wire.OFFSET_OUT_OF_RANGE:
            return self.reset()
        if isinstance(result, int):
            raise ConnectionError(f"Fetch failed with code {result}")
        for batch in result:
            for record in self.unpack(batch):
                if record.offset >= self.position.offset:
                    print("read", record.offset, record.value, flush=True)
                    self.position = record.after()
                    wire.commit(self.coordinator, "", -1, {0: self.to_commit(record)})
            self.position = self.position_after(batch)

    def unpack(self, batch: StoredBatch) -> Batch:
        return batch.data()

    def position_after(self, batch: StoredBatch) -> Position:
        return batch.end

    def to_commit(self, record: Record) -> Position:
        return record.after()

    def epoch_to_validate(self) -> int:
        return self.position.epoch

    def validate(self) -> None:
        end = wire.epoch_end(self.leader, 0, self.epoch_to_validate())
        if 0 <= end.offset < self.position.offset:
            self.truncate(end)

    def truncate(self, end: Position) -> None:
        if self.policy == "none":
            self.give_up("the log was truncated")
        self.position = end

    def reset(self) -> None:
        if self.policy == "none":
            self.give_up("the offset is out of range")
        timestamp = wire.EARLIEST if self.policy == "earliest" else wire.LATEST
        self.position = Position(wire.list_offset(self.leader, 0, timestamp))

    def give_up(self, reason: str) -> None:
        print("error", reason, flush=True)
        sys.stdin.read()
        sys.exit(1)
