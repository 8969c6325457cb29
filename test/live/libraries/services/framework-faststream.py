import asyncio

from faststream import AckPolicy, FastStream
from faststream.confluent import KafkaBroker, KafkaMessage
from settings import servers

broker = KafkaBroker(servers, acks="all")


# With this policy, an order should be committed only when the handler has returned.
@broker.subscriber("orders", group_id="billing", auto_offset_reset="earliest", ack_policy=AckPolicy.ACK)
async def bill(order: KafkaMessage) -> None:
    await broker.publish(order.body, "invoices", key=order.raw_message.key())


asyncio.run(FastStream(broker).run())
