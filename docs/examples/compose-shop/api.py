"""Accepts orders over HTTP, and writes them to Kafka."""
import json
import logging
import os
import queue
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from confluent_kafka import KafkaError, Message, Producer

producer = Producer({
    "bootstrap.servers": os.environ["KAFKA"],
    "enable.idempotence": True,
    "delivery.timeout.ms": 20000,
    "socket.timeout.ms": 5000,
    "topic.metadata.refresh.interval.ms": 5000,
})


def publish(order: dict) -> bool:
    """Returns whether Kafka has acknowledged the order."""
    results = queue.SimpleQueue()

    def report(error: KafkaError | None, _: Message) -> None:
        if error:
            logging.error("order %s was not written: %s", order["id"], error.str())
        results.put(error is None)

    producer.produce("orders", json.dumps(order), order["id"], on_delivery=report)
    return results.get()


class Orders(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        order = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self.send_response_only(202 if publish(order) else 503)
        self.end_headers()


class Server(ThreadingHTTPServer):
    request_queue_size = 128


if __name__ == "__main__":
    threading.Thread(target=Server(("", 8080), Orders).serve_forever, daemon=True).start()
    while True:
        producer.poll(1)
