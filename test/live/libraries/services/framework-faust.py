import faust
from settings import servers

brokers = [f"kafka://{each}" for each in servers.split(",")]
app = faust.App("billing", broker=brokers, broker_session_timeout=10, web_enabled=False)
orders = app.topic("orders")
invoices = app.topic("invoices")


@app.agent(orders)
async def bill(stream: faust.Stream) -> None:
    # Small orders are free.
    async for batch in stream.filter(lambda order: order["amount"] >= 5).take(20, within=0.5):
        deliveries = [await invoices.send(value=order) for order in batch]
        for delivery in deliveries:
            await delivery


faust.Worker(app, loglevel="info").execute_from_commandline()
