"""Waits for its invoices with flush, instead of waiting for each one."""
import logging
import signal
import threading
from itertools import chain

from kafka import KafkaConsumer, KafkaProducer, errors
from settings import read_settings, servers

logging.basicConfig(level=logging.INFO)
stop = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stop.set())

producer = KafkaProducer(**read_settings("PRODUCER_SETTINGS", {
    "bootstrap_servers": servers.split(","),
    "acks": "all",
}))
consumer = KafkaConsumer("orders", **read_settings("CONSUMER_SETTINGS", {
    "bootstrap_servers": servers.split(","),
    "group_id": "billing",
    "auto_offset_reset": "earliest",
    "enable_auto_commit": False,
}))

while not stop.is_set():
    orders = list(chain(*consumer.poll(timeout_ms=500).values()))
    if not orders:
        continue
    for order in orders:
        producer.send("invoices", key=order.key, value=order.value)
    producer.flush()
    try:
        consumer.commit()
    except (errors.CommitFailedError, errors.RebalanceInProgressError, errors.KafkaTimeoutError) as error:
        logging.warning("cannot commit: %r", error)
consumer.close()
producer.close()
