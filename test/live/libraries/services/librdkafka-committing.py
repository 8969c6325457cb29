"""Commits after each batch, instead of automatically."""
import logging
import signal
import threading

from confluent_kafka import Consumer, KafkaException, Producer
from settings import read_settings, servers

stop = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stop.set())

producer = Producer(read_settings("PRODUCER_SETTINGS", {"bootstrap.servers": servers}))
consumer = Consumer(read_settings("CONSUMER_SETTINGS", {
    "bootstrap.servers": servers,
    "group.id": "billing",
    "auto.offset.reset": "earliest",
    "enable.auto.commit": False,
}))


def require_delivery(error, _invoice) -> None:
    if error:
        raise KafkaException(error)


def read_orders():
    for message in consumer.consume(500, timeout=0.1):
        if not message.error():
            yield message
        elif message.error().fatal():
            raise KafkaException(message.error())
        else:
            logging.warning("cannot read: %s", message.error())


consumer.subscribe(["orders"])
while not stop.is_set():
    orders = list(read_orders())
    for order in orders:
        producer.produce("invoices", key=order.key(), value=order.value(), on_delivery=require_delivery)
    producer.flush()
    if orders:
        try:
            consumer.commit(asynchronous=False)
        except KafkaException as error:
            logging.warning("cannot commit: %s", error)
consumer.close()
