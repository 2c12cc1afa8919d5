"""A group member for `serve --group` on aiokafka. It auto-commits, or with `manual` commits each record."""

import asyncio
from os import environ

from aiokafka import AIOKafkaConsumer  # type: ignore[import-not-found, unused-ignore]
from aiokafka.errors import KafkaError  # type: ignore[import-not-found, unused-ignore]
from member_settings import MANUAL, SETTINGS


async def main() -> None:
    timeout_ms = SETTINGS["max_poll_interval_ms"]
    async with AIOKafkaConsumer(environ["TOPIC"], rebalance_timeout_ms=timeout_ms, **SETTINGS) as consumer:
        order = ""
        while order != "close":
            try:
                record = await consumer.getone()
                print("read", record.partition, record.offset, flush=True)
                order = await asyncio.to_thread(input)
                if MANUAL:
                    await consumer.commit()
            except KafkaError as error:
                print("error", repr(error), flush=True)
                await asyncio.sleep(0.1)


if __name__ == "__main__":
    asyncio.run(main())
