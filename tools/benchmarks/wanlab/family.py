"""One home shares to the family's server, and another gets it."""

import socket
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import web
from lines import FAMILY, Lines, address
from nodes import Nodes

MIRROR, OWNER, READER = 1, 2, 3
RELAYED_BYTES, DIRECT_BYTES = 30_000_000, 200_000_000
# What TCP carries of a full packet.
TCP_PAYLOAD_SHARE = 1448 / 1500


def disjoint_seconds(end: int, size: int) -> float:
    """For TCP over the best paths without a common relay. They pair the other homes in the order of their uplinks."""
    homes = [line for host, line in enumerate(FAMILY, 1) if host not in (MIRROR, end)]
    uplinks = sorted((float(line.split(":")[0]) for line in homes), reverse=True)
    return size / (sum(uplinks[1::2]) * 125_000 * TCP_PAYLOAD_SHARE)


class Family(Nodes):
    def __init__(self, lines: Lines, launcher: Path) -> None:
        super().__init__(lines, launcher)
        self.use_mirror(OWNER, MIRROR)
        # For the JIT compilers.
        self.share_and_get(OWNER, READER, RELAYED_BYTES, "--direct")

    def workloads(self, _profile: str) -> dict:
        return {"30 MB over circuits": self.relayed, "200 MB direct": self.direct}

    def relayed(self) -> web.Figures:
        up, down = self.share_and_get(OWNER, READER, RELAYED_BYTES)
        yield "share, s", up
        yield "get, s", down
        yield (
            "share ÷ disjoint paths, rate",
            disjoint_seconds(OWNER, RELAYED_BYTES) / up,
        )
        yield (
            "get ÷ disjoint paths, rate",
            disjoint_seconds(READER, RELAYED_BYTES) / down,
        )

    def direct(self) -> web.Figures:
        up, down = self.share_and_get(OWNER, READER, DIRECT_BYTES, "--direct")
        yield "share, s", up
        yield "get, s", down
        yield "share ÷ TCP, rate", web.seconds(self.send_by_tcp, OWNER, MIRROR) / up
        yield "get ÷ TCP, rate", web.seconds(self.send_by_tcp, MIRROR, READER) / down

    def send_by_tcp(self, source: int, target: int) -> None:
        def send(port: int) -> None:
            with self.lines.connect(source, port, address(target)) as stream:
                stream.sendall(bytes(DIRECT_BYTES))

        listener = self.lines.inside(target, lambda: socket.create_server(("", 0)))
        with listener, ThreadPoolExecutor(1) as thread:
            listener.settimeout(60)
            sent = thread.submit(send, listener.getsockname()[1])
            with listener.accept()[0] as stream:
                while stream.recv(1 << 20):
                    pass
            sent.result()
