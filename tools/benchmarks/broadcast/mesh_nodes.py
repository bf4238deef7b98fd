"""Starts nodes on loopback, and talks to them with as little processor time as possible."""

import asyncio
import contextlib
import json
import os
import re
import subprocess
import time
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any

LAUNCHER = Path(__file__).resolve().parents[3] / "mesh"
SETTINGS = ["loopback=true", "beacon-enabled=false", "port-mapping=false"]
SETTINGS += ["link-port=0", "socks-port=0", "admin-port=0"]
START_SECONDS = 120


class Connection:
    """One HTTP connection to a node's admin API."""

    def __init__(
        self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter, token: str
    ) -> None:
        self.reader, self.writer, self.token = reader, writer, token

    def close(self) -> None:
        self.writer.close()

    async def request(self, method: str, path: str, body: object = None) -> bytes:
        """Sends a request, and returns the header of its answer."""
        kind = "octet-stream" if isinstance(body, bytes) else "json"
        text = b"" if body is None else json.dumps(body, default=str).encode()
        data = body if isinstance(body, bytes) else text
        head = (
            f"{method} /api/v1/{path} HTTP/1.1\r\nHost: 127.0.0.1\r\n"
            f"Authorization: Bearer {self.token}\r\n"
            f"Content-Type: application/{kind}\r\nContent-Length: {len(data)}\r\n\r\n"
        )
        self.writer.write(head.encode() + data)
        return await self.reader.readuntil(b"\r\n\r\n")

    async def call(self, method: str, path: str, body: object = None) -> dict[str, Any]:
        """Returns the answer's JSON. A request that the node asks to repeat is repeated."""
        while True:
            head = await self.request(method, path, body)
            length = re.search(rb"(?i)content-length: (\d+)", head)
            answer = await self.reader.readexactly(int(length[1]) if length else 0)
            if head[9:10] == b"2":
                return json.loads(answer or "{}")
            wait = re.search(rb"(?i)retry-after: (\d+)", head)
            if not wait:
                raise OSError(f"{method} {path} failed: {answer.decode()}")
            # The node closes a connection whose body it has refused.
            address = self.writer.get_extra_info("peername")
            self.writer.close()
            await asyncio.sleep(int(wait[1]))
            self.reader, self.writer = await asyncio.open_connection(*address)


class Node:
    def __init__(self, folder: Path) -> None:
        self.folder = folder
        # This maps each id that the stream has shown to the time of its arrival.
        self.arrivals: dict[str, float] = {}

    async def connect(self) -> Connection:
        url = (self.folder / "gateway/admin-url").read_text().strip()
        token = (self.folder / "gateway/admin-token").read_text().strip()
        port = int(url.rstrip("/").rsplit(":", 1)[1])
        return Connection(*await asyncio.open_connection("127.0.0.1", port), token)

    async def call(self, method: str, path: str, body: object = None) -> dict[str, Any]:
        connection = await self.connect()
        with contextlib.closing(connection):
            return await connection.call(method, path, body)

    async def metrics(self) -> str:
        connection = await self.connect()
        with contextlib.closing(connection):
            connection.writer.write(
                b"GET /actuator/prometheus HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n"
            )
            return (await connection.reader.read()).decode()

    async def until_linked(self, peers: int) -> None:
        async with asyncio.timeout(START_SECONDS):
            while True:
                with contextlib.suppress(OSError):
                    await self.call("GET", "state")
                    known = (await self.call("GET", "peers"))["items"]
                    if sum(peer["linked"] for peer in known) >= peers:
                        return
                await asyncio.sleep(0.2)

    async def listen(self, event_type: str, attribute: str) -> None:
        """Notes when each event of that type arrives. A chunk of the stream never splits an event's line."""
        connection = await self.connect()
        pattern = re.compile(rf'"{attribute}":"([0-9a-f]{{64}})"'.encode())
        with contextlib.closing(connection):
            await connection.request("GET", f"events?type={event_type}")
            rest = b""
            while chunk := await connection.reader.read(1 << 18):
                lines, _, rest = (rest + chunk).rpartition(b"\n")
                now = time.monotonic()
                for found in pattern.findall(lines):
                    self.arrivals.setdefault(found.decode(), now)


@contextlib.asynccontextmanager
async def mesh(folder: Path, size: int, closed: bool) -> AsyncIterator[list[Node]]:
    """Yields new nodes with default settings, once each is linked to all others."""
    folder.mkdir()
    options = [f"--set=mesh.gateway.{it}" for it in SETTINGS]
    options.append(f"--realm=broadcast-{os.getpid()}")
    if closed:
        creation = [f"--data={folder / 'keys'}", "--new-realm-key"]
        init = await asyncio.create_subprocess_exec(
            LAUNCHER, "init", *creation, stdout=subprocess.DEVNULL
        )
        if await init.wait():
            raise OSError("mesh init failed")
        options.append(f"--set=mesh.realm-key-file={folder / 'keys/realm-key'}")
    nodes = [Node(folder / str(number)) for number in range(size)]
    processes = []
    try:
        for earlier, node in enumerate(nodes):
            joins = [
                f"--join={(await it.call('POST', 'invitations'))['uri']}"
                for it in nodes[: min(earlier, 1)]
            ]
            with (folder / f"{earlier}.log").open("w") as log:
                words = ["up", f"--data={node.folder}", *options, *joins]
                processes.append(
                    await asyncio.create_subprocess_exec(
                        LAUNCHER,
                        *words,
                        stdin=subprocess.DEVNULL,
                        stdout=log,
                        stderr=log,
                    )
                )
            await node.until_linked(min(earlier, 1))
        for node in nodes:
            await node.until_linked(size - 1)
        yield nodes
    finally:
        for process in processes:
            with contextlib.suppress(ProcessLookupError):
                process.terminate()
        for process in processes:
            await process.wait()
