"""A group member for `serve --group` on librdkafka. Usage: member_librdkafka.py consumer|cooperative|eager [MODE]

It auto-commits the offsets that it stores after processing. In the mode `manual` it commits each record, and in
`default` the library stores the offsets.
"""

import sys
from os import environ

from confluent_kafka import Consumer, KafkaException  # type: ignore[import-not-found, unused-ignore]

ASSIGNORS = {"cooperative": "cooperative-sticky", "eager": "range"}


def configure(protocol: str, mode: str) -> dict[str, str]:
    config = {
        "bootstrap.servers": environ["BOOTSTRAP"],
        "group.id": environ["GROUP"],
        "auto.offset.reset": "latest",
        "auto.commit.interval.ms": "200",
        # By default, librdkafka may commit a record before the application has processed it.
        "enable.auto.offset.store": str(mode == "default"),
        "enable.auto.commit": str(mode != "manual"),
    }
    if "INSTANCE" in environ:
        config["group.instance.id"] = environ["INSTANCE"]
    if "MAX_POLL_MS" in environ:
        config["max.poll.interval.ms"] = environ["MAX_POLL_MS"]
    if protocol == "consumer":
        return config | {"group.protocol": "consumer"}
    return config | {
        "partition.assignment.strategy": ASSIGNORS[protocol],
        "heartbeat.interval.ms": "200",
        # It must not exceed the poll interval.
        "session.timeout.ms": environ.get("MAX_POLL_MS", "45000"),
    }


def main(protocol: str = "consumer", mode: str = "") -> None:
    consumer = Consumer(configure(protocol, mode))
    consumer.subscribe([environ["TOPIC"]])
    order = ""
    while order != "close":
        record = consumer.poll(0.2)
        if record is not None and record.error():
            print("error", record.error(), flush=True)
        elif record is not None:
            print("read", record.partition(), record.offset(), flush=True)
            order = input()
            try:
                if mode == "manual":
                    consumer.commit(record, asynchronous=False)
                elif mode != "default":
                    consumer.store_offsets(record)
            except KafkaException as error:
                print("error", error, flush=True)
    consumer.close()


if __name__ == "__main__":
    main(*sys.argv[1:])
