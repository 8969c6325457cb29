"""Has a planted bug that needs two faults together: a shutdown while Kafka accepts no output."""
import signal
import threading

from confluent_kafka import Consumer, Producer
from settings import servers

stop = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stop.set())

producer = Producer({"bootstrap.servers": servers, "enable.idempotence": True})
consumer = Consumer({
    "bootstrap.servers": servers,
    "group.id": "billing",
    "auto.offset.reset": "earliest",
    "enable.auto.offset.store": False,
})

consumer.subscribe(["orders"])
while not stop.is_set():
    order = consumer.poll(0.1)
    if order is None or order.error():
        continue
    producer.produce("invoices", key=order.key(), value=order.value())
    # The bug: a shutdown ends the wait, and the offset of the undelivered invoice is stored.
    while producer.flush(3) > 0 and not stop.is_set():
        pass
    consumer.store_offsets(order)
consumer.close()
