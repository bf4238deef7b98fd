"""A web shop that keeps an SQLite database and its uploads beside its own code."""

import sqlite3
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

# Like Node, the shop resolves the link to its release once.
HOME = Path(__file__).resolve().parent
DATABASE = sqlite3.connect(HOME / "shop.db", isolation_level=None)


class Shop(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        version = (HOME / "version.txt").read_text()
        order = DATABASE.execute("insert into orders values (?)", [version]).lastrowid
        photo = self.rfile.read(int(self.headers["Content-Length"]))
        (HOME / "uploads" / f"{order}.jpg").write_bytes(photo)
        self.do_GET()

    def do_GET(self) -> None:
        version = (HOME / "version.txt").read_text().strip()
        [orders] = DATABASE.execute("select count(*) from orders").fetchone()
        uploads = len(list((HOME / "uploads").iterdir()))
        self.send_response(200)
        self.end_headers()
        self.wfile.write(
            f"version {version} has {orders} orders and {uploads} uploads\n".encode()
        )


DATABASE.execute("pragma journal_mode = wal")
HTTPServer(("127.0.0.1", 8123), Shop).serve_forever()
