"""Writes an invoice for each order, at least once."""
import json
import os
import signal
import sys
import threading
from pathlib import Path

from confluent_kafka import Consumer, KafkaException, Message, Producer

CONNECTION = ["bootstrap.servers", "security.protocol", "ssl.ca.location", "sasl.mechanism", "sasl.username", "sasl.password"]


def read_settings(role: str) -> dict[str, str]:
    """Returns the settings of the "producer" or the "consumer", from client.properties and the environment."""
    settings = {}
    for line in Path(__file__).with_name("client.properties").read_text().splitlines():
        name, _, value = line.removeprefix(f"{role}.").partition("=")
        if value and not name.startswith(("#", "producer.", "consumer.")):
            settings[name] = value
    for name in CONNECTION:
        if value := os.environ.get("KAFKA_" + name.upper().replace(".", "_")):
            settings[name] = value
    return settings


def write_invoices(producer: Producer, orders: list[Message]) -> None:
    """Returns when Kafka has acknowledged every invoice, and raises KafkaException if one has failed."""
    results = []
    for message in orders:
        try:
            order = json.loads(message.value())
            invoice = json.dumps({"order": order["id"], "cents": order["cents"]})
        except (ValueError, KeyError, TypeError) as error:
            print(f"skipping the invalid order at offset {message.offset()}: {error}", file=sys.stderr)
            continue
        producer.produce("invoices", invoice, message.key(), on_delivery=lambda error, _: results.append(error))
    producer.flush()
    for error in results:
        if error:
            raise KafkaException(error)


def main() -> None:
    stopping = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stopping.set())
    producer = Producer(read_settings("producer"))
    consumer = Consumer({
        **read_settings("consumer"),
        "group.id": "invoices",
        "auto.offset.reset": "earliest",
        # Offsets are committed in the background, but only those that the loop below has stored.
        "enable.auto.offset.store": False,
    })
    consumer.subscribe(["orders"])
    while not stopping.is_set():
        orders = []
        for message in consumer.consume(500, 0.1):
            if message.error():
                print(message.error(), file=sys.stderr)
            else:
                orders.append(message)
        write_invoices(producer, orders)
        try:
            for order in orders:
                consumer.store_offsets(order)
        except KafkaException as error:
            # The partition was revoked. Its next consumer repeats these orders.
            print(error, file=sys.stderr)
    consumer.close()


if __name__ == "__main__":
    main()
