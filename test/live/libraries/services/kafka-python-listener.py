"""Logs its partitions in a rebalance listener."""
import logging
import signal
import threading
from itertools import chain

from kafka import ConsumerRebalanceListener, KafkaConsumer, KafkaProducer, errors
from settings import read_settings, servers


class LogPartitions(ConsumerRebalanceListener):
    def on_partitions_assigned(self, assigned):
        logging.info("got %s", assigned)

    def on_partitions_revoked(self, revoked):
        logging.info("gave up %s", revoked)


logging.basicConfig(level=logging.INFO)
stop = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stop.set())

producer = KafkaProducer(**read_settings("PRODUCER_SETTINGS", {
    "bootstrap_servers": servers.split(","),
    "acks": "all",
}))
consumer = KafkaConsumer(**read_settings("CONSUMER_SETTINGS", {
    "bootstrap_servers": servers.split(","),
    "group_id": "billing",
    "auto_offset_reset": "earliest",
    "enable_auto_commit": False,
}))
consumer.subscribe(["orders"], listener=LogPartitions())

while not stop.is_set():
    orders = list(chain(*consumer.poll(timeout_ms=500).values()))
    if not orders:
        continue
    for delivery in [producer.send("invoices", key=order.key, value=order.value) for order in orders]:
        delivery.get()
    try:
        consumer.commit()
    except (errors.CommitFailedError, errors.RebalanceInProgressError, errors.KafkaTimeoutError) as error:
        logging.warning("cannot commit: %r", error)
consumer.close()
producer.close()
