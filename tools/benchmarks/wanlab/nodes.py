"""A node on each host."""

import filecmp
import json
import os
import re
import time
from functools import partial
from pathlib import Path

import web
from lines import CLIENT, Lines, address, until

ADMIN_PORT, LINK_PORT = 8640, 40511
# For the nodes to link, measure each other and publish that.
SETTLE_SECONDS = 100


def find(pattern: str, printed: str) -> re.Match[str]:
    match = re.search(pattern, printed)
    if match is None:
        raise ValueError(f"the command printed nothing that matches {pattern}")
    return match


class Nodes:
    def __init__(
        self, lines: Lines, launcher: Path, settle_seconds: int = SETTLE_SECONDS
    ) -> None:
        self.lines, self.launcher = lines, launcher
        for host in lines.hosts:
            self.up(host)
        for host in lines.hosts:
            until(f"node {host}", partial(self.api, host, "capsules"))
        invitation = find(
            r"(?m)^[a-z-]*:1:\S+",
            until("an invitation", partial(self.cli, 1, "invite")),
        )[0]
        for host in lines.hosts[1:]:
            until("a link", partial(self.cli, host, "join", invitation))
        time.sleep(settle_seconds)

    def advertisement(self, host: int) -> str:
        return f"--set=mesh.gateway.advertised-endpoints={address(host)}:{LINK_PORT}"

    def settings(self, host: int) -> list[str]:
        settings = [self.advertisement(host)]
        if host == CLIENT:
            # Like Tor's client, it relays for nobody.
            offers = "store,gossip,verify-chaum-pedersen"
            settings.append(f"--set=mesh.discovery.capabilities={offers}")
            # Otherwise a fetch would reuse the circuits of the one before.
            settings.append("--set=mesh.routing.limits.idle-per-destination=0")
        return settings

    def up(self, host: int) -> None:
        settings = self.settings(host)
        words = ["up", "--data", self.home(host), "--realm=wanlab", *settings]
        self.lines.start(host, f"node{host}", self.launcher, *words)

    def home(self, host: int) -> Path:
        return self.lines.folder / f"node{host}"

    def cli(self, host: int, *words: object) -> str:
        return self.lines.run(host, self.launcher, *words, "--data", self.home(host))

    def api(self, host: int, path: str, method: str = "GET") -> dict:
        status, answer = self.request(host, method, path)
        return json.loads(answer) if status == 200 else {}

    def request(
        self, host: int, method: str, path: str, body: bytes | dict = b""
    ) -> tuple[int, bytes]:
        token = (self.home(host) / "gateway/admin-token").read_text().strip()
        admin = web.Visitor("127.0.0.1", partial(self.lines.connect, host, ADMIN_PORT))
        with admin.connect() as connection:
            headers = {"Authorization": f"Bearer {token}"}
            if isinstance(body, dict):
                headers["Content-Type"] = "application/json"
                body = json.dumps(body).encode()
            elif body:
                headers["Content-Type"] = "application/octet-stream"
            connection.request(method, f"/api/v1/{path}", body or None, headers)
            answer = connection.getresponse()
            return answer.status, answer.read()

    def call(
        self, host: int, method: str, path: str, body: bytes | dict = b""
    ) -> bytes:
        status, answer = self.request(host, method, path, body)
        if status >= 300:
            raise OSError(f"{method} {path} failed on node {host}: {answer.decode()}")
        return answer

    def use_mirror(self, owner: int, mirror: int) -> None:
        ticket = self.cli(mirror, "mirror", "invite", "--quota", "20G")
        self.cli(owner, "mirror", "use", ticket.strip())

    def share_and_get(
        self, owner: int, reader: int, size: int, *flags: str
    ) -> tuple[float, float]:
        """The seconds of both whole commands, for a new file."""
        file, copy = self.lines.folder / "shared", self.lines.folder / "copy"
        file.write_bytes(os.urandom(size))
        began = time.monotonic()
        link = self.cli(owner, "share", file, *flags).strip()
        up = time.monotonic() - began
        down = web.seconds(self.cli, reader, "get", link, "-o", copy, *flags)
        if not filecmp.cmp(file, copy, shallow=False):
            raise OSError("the file came back wrong")
        copy.unlink()
        return up, down
