"""An example consumer on librdkafka, through confluent-kafka. It joins the group."""

from os import environ

from confluent_kafka import Consumer  # type: ignore[import-not-found, unused-ignore]


def main() -> None:
    consumer = Consumer(
        {
            "bootstrap.servers": environ["BOOTSTRAP"],
            "group.id": environ["GROUP"],
            "auto.offset.reset": environ["RESET"].replace("none", "error"),
            "isolation.level": environ["ISOLATION"],
            "enable.auto.commit": False,
        }
    )
    consumer.subscribe([environ["TOPIC"]])
    while True:
        for record in consumer.consume(timeout=1):
            if record.error():
                print("error", record.error(), flush=True)
            else:
                value = record.value()
                print("read", record.offset(), "null" if value is None else value.decode(), flush=True)
                consumer.commit(message=record, asynchronous=False)


if __name__ == "__main__":
    main()
