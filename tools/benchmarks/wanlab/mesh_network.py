"""The mesh's workloads."""

import os
import time
from functools import partial
from pathlib import Path
from urllib.parse import urlsplit

import web
from lines import CLIENT, SERVER, Lines, until
from nodes import Nodes, find

SOCKS_PORT = 40513
OWNER, GET_BYTES = 1, 10_000_000
RELINK_SECONDS = 30


WARM_UP_PATHS = 3


class MeshNetwork(Nodes):
    def __init__(self, lines: Lines, launcher: Path) -> None:
        super().__init__(lines, launcher)
        self.site = lines.folder / "site"
        self.site.mkdir()
        for name, content in web.FILES.items():
            (self.site / name).write_bytes(content)
        (self.site / "index.html").write_text("<title>Lab</title>")
        self.public = self.service("expose", web.PORT, "--public")
        self.hidden = self.service("expose", web.PORT, "--reduced-anonymity")
        self.hosted = self.service("capsule", "start", self.publish(self.site))
        # The JIT compilers of nine nodes would otherwise take the first paths' CPU.
        for _ in range(WARM_UP_PATHS):
            list(self.hidden().browse_and_download())

    def linked(self, host: int) -> list[str]:
        peers = self.api(host, "peers").get("items", [])
        return [peer["onionAddress"] for peer in peers if peer["linked"]]

    def deny_bbr(self) -> None:
        """On the client's links, which are the lossy ones."""
        self.lines.route("lock cubic")
        peers = self.linked(CLIENT)
        for peer in peers:
            self.api(CLIENT, f"peers/{peer}/link", "DELETE")
        time.sleep(RELINK_SECONDS)
        until("new links", lambda: len(self.linked(CLIENT)) > len(peers) / 2)

    def workloads(self, profile: str) -> dict:
        chosen = {"three hops": lambda: self.public().browse_and_download()}
        if profile == "lossy-cubic":
            self.deny_bbr()
            self.use_mirror(OWNER, SERVER)
            return chosen | {"get of 10 MB": self.get}
        chosen["hidden service"] = lambda: self.hidden().browse_and_download()
        if profile == "even":
            chosen["zone"] = self.zone
            chosen["hosted site"] = lambda: self.hosted().browse()
            chosen["fetch of 10 kB"] = partial(self.fetch, 10_000)
            chosen["fetch of 40 MB"] = partial(self.fetch, 40_000_000)
        return chosen

    def service(self, *words: object) -> partial:
        name = find(r"[a-z2-7]{56}\.mesh", self.cli(SERVER, *words))[0]
        visitor = partial(web.over_socks, self.lines, SOCKS_PORT, name)
        until("a service", lambda: visitor().visit())
        return visitor

    def publish(self, path: Path) -> str:
        printed = self.cli(SERVER, "capsule", "publish", path)
        return find(r"(?m)^capsule\s+(\w+)", printed)[1]

    def zone(self) -> web.Figures:
        """A new zone, served by its owner's hidden service."""
        name = f"site{os.urandom(4).hex()}"
        link = self.cli(SERVER, "share", self.site, "--as", name).strip()
        began = time.monotonic()
        origin = urlsplit(self.cli(CLIENT, "open", "--print", link).strip()).netloc
        visitor = web.Visitor(origin, partial(self.lines.connect, CLIENT, SOCKS_PORT))
        visitor.visit()
        yield "first visit, s", time.monotonic() - began
        yield "page, s", web.seconds(visitor.page)
        yield "page again, s", web.seconds(visitor.page)

    def get(self) -> web.Figures:
        _, seconds = self.share_and_get(OWNER, CLIENT, GET_BYTES)
        yield "whole command, MB/s", GET_BYTES / seconds / 1e6

    def fetch(self, size: int) -> web.Figures:
        # Under one name, each fetch would first search the capsule before it.
        file = self.lines.folder / f"capsule-{os.urandom(8).hex()}"
        file.write_bytes(content := os.urandom(size))
        capsule = self.publish(file)
        file.unlink()
        until("the manifest", lambda: self.api(CLIENT, f"capsules/{capsule}"))
        fetch = ("capsule", "fetch", capsule, "--listed", "-o", file)
        took = web.seconds(self.cli, CLIENT, *fetch)
        if file.read_bytes() != content:
            raise OSError("the capsule came back wrong")
        yield "whole command, s", took
        transfer = self.api(CLIENT, "transfers")["items"][0]
        yield (
            "in the node, s",
            (transfer["endedAtMillis"] - transfer["startedAtMillis"]) / 1e3,
        )
