"""Writes an invoice and an audit record for each order, with Quix Streams, Avro and a schema registry."""

import os

from quixstreams import Application
from quixstreams.models import SchemaRegistryClientConfig
from quixstreams.models.serializers.avro import AvroDeserializer, AvroSerializer

INVOICE = {
    "type": "record",
    "name": "Invoice",
    "fields": [{"name": "year", "type": "int"}, {"name": "order", "type": "long"}],
}

registry = SchemaRegistryClientConfig(url=os.environ["REGISTRY_URL"])
app = Application(os.environ["KAFKA_BOOTSTRAP_SERVERS"], consumer_group="billing", auto_offset_reset="earliest")
orders = app.topic("orders", value_deserializer=AvroDeserializer(schema_registry_client_config=registry))
invoices = app.dataframe(orders).apply(lambda order: {"year": order["placed"].year, "order": order["id"]})
# Without headers, only the Avro value says to which order an invoice belongs.
invoices = invoices.set_headers(lambda *_: [])
invoices.to_topic(app.topic("invoices", value_serializer=AvroSerializer(INVOICE, schema_registry_client_config=registry)))
invoices.to_topic(app.topic("audit", value_serializer="json"))
app.run()
