import ast
import os

servers = os.environ["KAFKA_BOOTSTRAP_SERVERS"]


def read_settings(variable: str, own: dict) -> dict:
    """Overrides `own` with the variable, which has the form "name=value;name=value"."""
    pairs = (pair.split("=", 1) for pair in os.environ.get(variable, "").split(";") if pair)
    return own | {name: parse_value(value) for name, value in pairs}


def parse_value(text: str) -> object:
    try:
        return ast.literal_eval(text)
    except (ValueError, SyntaxError):
        return text
