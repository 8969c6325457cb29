#!/usr/bin/env python3
"""kafka-python as a client of kafka-chaos: see ../../guides/clients.md. It needs `pip install kafka-python`."""
import json
import os
import sys
import threading

from kafka import ConsumerRebalanceListener, KafkaConsumer, KafkaProducer

topic = os.environ["KAFKA_TOPIC"]
printing = threading.Lock()


def report(name, **facts):
    with printing:
        print(json.dumps({"name": name, **facts}), flush=True)


def settings():
    """The cluster, and the settings that kafka-python has under the same name."""
    given = json.loads(os.environ["KAFKA_SETTINGS"])
    own = {key.replace(".", "_"): int(value) for key, value in given.items() if value.isdigit()}
    return {
        "bootstrap_servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"].split(","),
        "client_id": os.environ["KAFKA_CLIENT_ID"],
        "security_protocol": os.environ.get("KAFKA_SECURITY_PROTOCOL", "PLAINTEXT"),
        "sasl_mechanism": os.environ.get("KAFKA_SASL_MECHANISM"),
        "sasl_plain_username": os.environ.get("KAFKA_SASL_USERNAME"),
        "sasl_plain_password": os.environ.get("KAFKA_SASL_PASSWORD"),
        "ssl_cafile": os.environ.get("KAFKA_SSL_CA_LOCATION"),
        **own,
    }


def produce():
    acks = os.environ["KAFKA_ACKS"]
    producer = KafkaProducer(acks=acks if acks == "all" else int(acks), **settings())
    producer.partitions_for(topic)
    report("startup_complete")
    for line in sys.stdin:
        record = json.loads(line)
        value = record["value"]

        def succeed(written, value=value):
            report("producer_send_success", partition=written.partition, offset=written.offset, value=value)

        def fail(error, value=value):
            report("producer_send_error", value=value, exception=type(error).__name__, message=str(error))

        try:
            sent = producer.send(topic, value.encode("latin-1"), partition=record["partition"])
            sent.add_callback(succeed).add_errback(fail)
        except Exception as error:
            fail(error)
    os._exit(0)


class Group(ConsumerRebalanceListener):
    def on_partitions_assigned(self, assigned):
        report("partitions_assigned")

    def on_partitions_revoked(self, revoked):
        report("partitions_revoked")


def consume():
    consumer = KafkaConsumer(
        group_id=os.environ["KAFKA_GROUP_ID"],
        isolation_level=os.environ["KAFKA_ISOLATION_LEVEL"],
        auto_offset_reset="earliest",
        **settings(),
    )
    consumer.subscribe([topic], listener=Group())
    report("startup_complete")
    is_stopped = threading.Event()
    threading.Thread(target=lambda: (sys.stdin.read(), is_stopped.set()), daemon=True).start()
    while not is_stopped.is_set():
        for records in consumer.poll(timeout_ms=200).values():
            for record in records:
                value = record.value.decode("latin-1")
                report("record_data", partition=record.partition, offset=record.offset, value=value)
    consumer.close()


produce() if sys.argv[1] == "produce" else consume()
