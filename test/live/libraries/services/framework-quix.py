from tempfile import TemporaryDirectory

from quixstreams import Application, State
from settings import servers


def bill(order: dict, state: State) -> dict:
    number = state.get("invoices", 0) + 1
    state.set("invoices", number)
    return order | {"number": number}


# As in a container without a volume, each start restores the state from the changelog topic.
with TemporaryDirectory() as folder:
    app = Application(broker_address=servers, consumer_group="billing", state_dir=folder)
    app.dataframe(app.topic("orders")).apply(bill, stateful=True).to_topic(app.topic("invoices"))
    app.run()
