"""Only produces: it copies the lines of a log file, and keeps its position in a second file."""
import os
import sys
import time
from pathlib import Path

from confluent_kafka import KafkaException, Producer
from settings import servers

log, saved, draft = Path("orders.log"), Path("position"), Path("position.new")
producer = Producer({"bootstrap.servers": servers, "enable.idempotence": True})


def require_delivery(error, _invoice) -> None:
    if error:
        raise KafkaException(error)


log.touch()
position = int(saved.read_text()) if saved.exists() else 0
while True:
    lines = [line for line in log.read_bytes()[position:].splitlines(keepends=True) if line.endswith(b"\n")]
    for line in lines:
        producer.produce("invoices", value=line.strip(), on_delivery=require_delivery)
        position += len(line)
    if "skips-flush" in sys.argv:
        producer.poll(0)
    else:
        producer.flush()
    draft.write_text(str(position))
    os.replace(draft, saved)
    time.sleep(0.1)
