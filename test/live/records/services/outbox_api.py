"""An order API that knows nothing of Kafka. It answers when the order is in its outbox table."""

import os
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer

import psycopg2

database = psycopg2.connect(os.environ["DATABASE_URL"])


class Orders(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        order = self.rfile.read(int(self.headers["content-length"])).decode()
        with database, database.cursor() as cursor:
            cursor.execute("insert into outbox values (gen_random_uuid(), 'order', md5(%s), %s)", (order, order))
        self.send_response(201)
        self.end_headers()

    def log_request(self, *_: object) -> None:
        pass


HTTPServer(("127.0.0.1", int(sys.argv[1])), Orders).serve_forever()
