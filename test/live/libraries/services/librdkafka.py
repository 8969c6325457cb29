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
    # The library then commits only the offsets that the service has stored.
    "enable.auto.offset.store": False,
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
    for order in orders:
        try:
            consumer.store_offsets(order)
        except KafkaException as error:
            logging.warning("cannot store an offset: %s", error)
consumer.close()
