"""A group member for `serve --group` on kafka-python. It auto-commits, or with `manual` commits each batch."""

from os import environ

from kafka import KafkaConsumer  # type: ignore[import-not-found, import-untyped, unused-ignore]
from kafka.errors import KafkaError  # type: ignore[import-not-found, import-untyped, unused-ignore]
from member_settings import MANUAL, SETTINGS


def main() -> None:
    consumer = KafkaConsumer(environ["TOPIC"], **SETTINGS)
    closing = False
    while not closing:
        try:
            batch = consumer.poll(200)
            for records in batch.values():
                for record in records:
                    print("read", record.partition, record.offset, flush=True)
                    closing |= input() == "close"
            if MANUAL and batch:
                consumer.commit()
        # An empty control batch raises RuntimeError.
        except (KafkaError, RuntimeError) as error:
            print("error", repr(error), flush=True)
    consumer.close()


if __name__ == "__main__":
    main()
