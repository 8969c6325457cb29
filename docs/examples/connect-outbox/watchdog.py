"""Restarts a failed connector or task, which Connect never does. Strimzi has autoRestart for this."""
import json
import logging
import time
from http.client import HTTPException
from urllib.request import Request, urlopen

CONNECTOR = "http://connect:8083/connectors/outbox"


def has_failed() -> bool:
    with urlopen(f"{CONNECTOR}/status", timeout=10) as response:
        status = json.load(response)
    return any(each["state"] == "FAILED" for each in [status["connector"], *status["tasks"]])


def restart_failed() -> None:
    url = f"{CONNECTOR}/restart?includeTasks=true&onlyFailed=true"
    urlopen(Request(url, headers={"Content-Type": "application/json"}, method="POST"), timeout=10).close()
    logging.warning("requested a restart of the connector or its task")


if __name__ == "__main__":
    while True:
        time.sleep(5)
        try:
            if has_failed():
                restart_failed()
        except (OSError, HTTPException) as error:
            # The worker is starting or rebalancing, or the connector is not registered yet.
            logging.info("Connect is not ready: %s", error)
