import asyncio
import logging
import signal
from itertools import chain

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer, errors
from settings import read_settings, servers


async def write_invoices(producer: AIOKafkaProducer, orders: list) -> None:
    """The producer gives up after request_timeout_ms, even if the error is retriable."""
    while True:
        try:
            deliveries = [await producer.send("invoices", key=each.key, value=each.value) for each in orders]
            await asyncio.gather(*deliveries)
            return
        except errors.KafkaError as error:
            if not error.retriable:
                raise
            logging.warning("cannot write: %r", error)


async def bill() -> None:
    stop = asyncio.Event()
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, stop.set)
    producer = AIOKafkaProducer(**read_settings("PRODUCER_SETTINGS", {
        "bootstrap_servers": servers,
        "acks": "all",
    }))
    consumer = AIOKafkaConsumer("orders", **read_settings("CONSUMER_SETTINGS", {
        "bootstrap_servers": servers,
        "group_id": "billing",
        "auto_offset_reset": "earliest",
        "enable_auto_commit": False,
    }))
    async with producer, consumer:
        while not stop.is_set():
            by_partition = await consumer.getmany(timeout_ms=500, max_records=200)
            if not by_partition:
                continue
            await write_invoices(producer, list(chain(*by_partition.values())))
            try:
                await consumer.commit()
            except (errors.CommitFailedError, errors.IllegalStateError) as error:
                logging.warning("cannot commit: %r", error)


logging.basicConfig(level=logging.INFO)
asyncio.run(bill())
