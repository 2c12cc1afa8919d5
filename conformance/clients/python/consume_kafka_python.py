"""An example consumer on kafka-python. It assigns itself the partition."""

from os import environ

import kafka  # type: ignore[import-not-found, import-untyped, unused-ignore]


def main() -> None:
    consumer = kafka.KafkaConsumer(
        bootstrap_servers=environ["BOOTSTRAP"],
        group_id=environ["GROUP"],
        auto_offset_reset=environ["RESET"],
        isolation_level=environ["ISOLATION"],
        enable_auto_commit=False,
    )
    partition = kafka.TopicPartition(environ["TOPIC"], 0)
    consumer.assign([partition])
    try:
        while True:
            if batch := consumer.poll(timeout_ms=200).get(partition):
                for record in batch:
                    print("read", record.offset, "null" if record.value is None else record.value.decode(), flush=True)
                consumer.commit()
    # An empty control batch raises RuntimeError.
    except (kafka.errors.KafkaError, RuntimeError) as error:
        print("error", error, flush=True)


if __name__ == "__main__":
    main()
