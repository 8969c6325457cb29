"""Stores an invoice in PostgreSQL for each order, which Confluent's Protobuf deserializer reads."""

import os

import psycopg2
from confluent_kafka import Consumer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer
from confluent_kafka.serialization import MessageField, SerializationContext
from shop_pb2 import Order

database = psycopg2.connect(os.environ["DATABASE_URL"])
deserialize = ProtobufDeserializer(Order)
consumer = Consumer(
    {
        "bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
        "group.id": "billing",
        "auto.offset.reset": "earliest",
        "enable.auto.offset.store": False,
        "session.timeout.ms": 10_000,
    }
)
consumer.subscribe(["orders"])
while True:
    message = consumer.poll(1)
    if message is None or message.error():
        continue
    order = deserialize(message.value(), SerializationContext("orders", MessageField.VALUE))
    with database, database.cursor() as cursor:
        row = (order.order_id, order.placed.ToDatetime(), dict(message.headers())["tenant"].decode())
        cursor.execute("insert into invoices values (%s, %s, %s) on conflict do nothing", row)
    consumer.store_offsets(message)
