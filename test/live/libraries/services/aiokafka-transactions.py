"""Commits the invoices and the offsets of their orders in one transaction."""
import asyncio
import logging

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer
from settings import read_settings, servers


async def bill() -> None:
    writing = {"bootstrap_servers": servers, "transactional_id": "billing"}
    reading = {
        "bootstrap_servers": servers,
        "group_id": "billing",
        "isolation_level": "read_committed",
        "auto_offset_reset": "earliest",
        "enable_auto_commit": False,
    }
    async with (
        AIOKafkaProducer(**read_settings("PRODUCER_SETTINGS", writing)) as producer,
        AIOKafkaConsumer("orders", **read_settings("CONSUMER_SETTINGS", reading)) as consumer,
    ):
        while True:
            if by_partition := await consumer.getmany(timeout_ms=500):
                await write_invoices(producer, by_partition)


async def write_invoices(producer: AIOKafkaProducer, by_partition: dict) -> None:
    offsets = {}
    async with producer.transaction():
        for partition, orders in by_partition.items():
            for order in orders:
                await producer.send("invoices", key=order.key, value=order.value)
                offsets[partition] = order.offset + 1
        await producer.send_offsets_to_transaction(offsets, "billing")


logging.basicConfig(level=logging.INFO)
asyncio.run(bill())
