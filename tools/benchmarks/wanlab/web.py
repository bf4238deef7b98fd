"""The web site, and what a visitor measures of it."""

import contextlib
import os
import socket
import statistics
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from lines import CLIENT, SERVER, Lines

Figures = Iterator[tuple[str, float]]
PORT = 8080
ASSETS = [f"asset{number}" for number in range(30)]
FILES = {"small": os.urandom(200)} | {name: os.urandom(50_000) for name in ASSETS}
CONNECTIONS = 6
RAMP_SECONDS, BULK_SECONDS = 4, 4


class Handler(BaseHTTPRequestHandler):
    protocol_version, disable_nagle_algorithm, wbufsize = "HTTP/1.1", True, 65536

    def do_GET(self) -> None:
        endless = self.path == "/endless"
        body = FILES[ASSETS[0] if endless else self.path[1:]]
        repeats = 1_000_000 if endless else 1
        self.send_response_only(200)
        self.send_header("Content-Length", str(repeats * len(body)))
        self.end_headers()
        for _ in range(repeats):
            self.wfile.write(body)


class Server(ThreadingHTTPServer):
    request_queue_size = 128

    def handle_error(self, request: object, client_address: object) -> None:
        """Visitors break the endless download off."""


def serve(lines: Lines) -> None:
    server = lines.inside(SERVER, lambda: Server(("", PORT), Handler))
    threading.Thread(target=server.serve_forever, daemon=True).start()


def seconds(work: Callable[..., object], *arguments: object) -> float:
    began = time.monotonic()
    work(*arguments)
    return time.monotonic() - began


def get(connection: HTTPConnection, name: str) -> None:
    connection.request("GET", f"/{name}")
    if connection.getresponse().read() != FILES[name]:
        raise OSError(f"{name} came back wrong")


@dataclass
class Visitor:
    host: str
    dial: Callable[[], socket.socket]

    def connect(self) -> contextlib.closing:
        connection = HTTPConnection(self.host)
        connection.sock, connection.auto_open = self.dial(), 0
        return contextlib.closing(connection)

    def visit(self, names: tuple = ("small",)) -> bool:
        with self.connect() as connection:
            for name in names:
                get(connection, name)
        return True

    def page(self) -> None:
        shares = [ASSETS[first::CONNECTIONS] for first in range(CONNECTIONS)]
        with ThreadPoolExecutor(CONNECTIONS) as threads:
            list(threads.map(self.visit, shares))

    def download(self, start: float) -> float:
        """MB/s over BULK_SECONDS from that moment on."""
        counted = 0
        with self.connect() as connection:
            connection.request("GET", "/endless")
            answer = connection.getresponse()
            while piece := answer.read1(1 << 18):
                if time.monotonic() >= start + BULK_SECONDS:
                    return counted / BULK_SECONDS / 1e6
                counted += len(piece) if time.monotonic() >= start else 0
        raise OSError("the download broke off")

    def browse(self) -> Figures:
        yield "first visit, s", seconds(self.visit)
        yield "new connection, s", seconds(self.visit)
        yield "page, s", seconds(self.page)

    def browse_and_download(self) -> Figures:
        yield from self.browse()
        with self.connect() as typing, ThreadPoolExecutor(1) as thread:
            alone = statistics.median(seconds(get, typing, "small") for _ in range(3))
            yield "echo, s", alone
            start = time.monotonic() + RAMP_SECONDS
            rate = thread.submit(self.download, start)
            time.sleep(RAMP_SECONDS)
            beside = [seconds(get, typing, "small")]
            while time.monotonic() + alone < start + BULK_SECONDS:
                beside.append(seconds(get, typing, "small"))
            yield "bulk, MB/s", rate.result()
            yield "echo beside bulk, s", statistics.median(beside)
            yield "echo beside bulk ÷ alone", statistics.median(beside) / alone


def over_socks(
    lines: Lines, proxy: int, host: str, port: int = 80, client: int = CLIENT
) -> Visitor:
    """With a user name of its own, and so on a fresh path."""
    user = os.urandom(4).hex().encode()
    target = bytes([len(host)]) + host.encode() + port.to_bytes(2)

    def dial() -> socket.socket:
        stream = lines.connect(client, proxy)
        for request, expected in (
            (b"\5\1\2", b"\5\2"),
            (b"\1\x08" + user + b"\1x", b"\1\0"),
            (b"\5\1\0\3" + target, b"\5\0"),
        ):
            stream.sendall(request)
            if not (reply := stream.recv(10)).startswith(expected):
                stream.close()
                raise OSError(f"SOCKS answered {reply.hex()}")
        return stream

    return Visitor(host, dial)
