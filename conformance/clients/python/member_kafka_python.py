"""A group member for `serve --group` on kafka-python. It auto-commits."""

from os import environ

from kafka import KafkaConsumer  # type: ignore[import-not-found, import-untyped, unused-ignore]
from kafka.errors import KafkaError  # type: ignore[import-not-found, import-untyped, unused-ignore]
from member_settings import SETTINGS


def main() -> None:
    consumer = KafkaConsumer(environ["TOPIC"], **SETTINGS)
    closing = False
    while not closing:
        try:
            for records in consumer.poll(200).values():
                for record in records:
                    print("read", record.partition, record.offset, flush=True)
                    closing |= input() == "close"
        except KafkaError as error:
            print("error", repr(error), flush=True)
    consumer.close()


if __name__ == "__main__":
    main()
