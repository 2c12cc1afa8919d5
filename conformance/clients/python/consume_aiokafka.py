"""An example consumer on aiokafka. It assigns itself the partition."""

import asyncio
from os import environ

import aiokafka  # type: ignore[import-not-found, import-untyped, unused-ignore]


async def main() -> None:
    async with aiokafka.AIOKafkaConsumer(
        bootstrap_servers=environ["BOOTSTRAP"],
        group_id=environ["GROUP"],
        auto_offset_reset=environ["RESET"],
        isolation_level=environ["ISOLATION"],
        enable_auto_commit=False,
    ) as consumer:
        consumer.assign([aiokafka.TopicPartition(environ["TOPIC"], 0)])
        try:
            async for record in consumer:
                print("read", record.offset, "null" if record.value is None else record.value.decode(), flush=True)
                await consumer.commit()
        except aiokafka.errors.KafkaError as error:
            print("error", error, flush=True)


if __name__ == "__main__":
    asyncio.run(main())
