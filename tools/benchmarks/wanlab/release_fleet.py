"""A publisher, two servers and a relay on loopback."""

import contextlib
import json
import os
import subprocess
import time
from functools import partial
from pathlib import Path

from crowd_lines import cpu_seconds_of
from lines import stop, until
from nodes import find

PUBLISHER, SERVERS, RELAY = "publisher", ("one", "two"), "relay"
SETTINGS = [
    "beacon-enabled=false",
    "port-mapping=false",
    "link-port=0",
    "socks-port=0",
    "admin-port=0",
]
# A server deletes an old folder after it has reported, and that work counts too.
TIDYING_SECONDS = 2
# Smaller releases get no compressed copy.
MAX_UNCOMPRESSED_BYTES = 128 << 10


def proc_number(pid: int, file: str, field: str) -> int:
    return int(
        Path(f"/proc/{pid}/{file}").read_text().split(f"\n{field}:")[1].split()[0]
    )


class LoopbackFleet(contextlib.ExitStack):
    """Stops its nodes on exit."""

    def __init__(self, launcher: Path, folder: Path) -> None:
        super().__init__()
        self.launcher, self.folder = launcher, folder
        self.groups: dict[str, int] = {}

    def cli(self, node: str, *words: object) -> str:
        command = [str(self.launcher), *map(str, words), f"--data={self.folder / node}"]
        done = subprocess.run(
            command, capture_output=True, text=True, timeout=900, check=False
        )
        if done.returncode:
            raise OSError(f"mesh {words[0]} failed: {done.stderr or done.stdout}")
        return done.stdout

    def start(self) -> None:
        self.folder.mkdir()
        options = [f"--set=mesh.gateway.{it}" for it in SETTINGS]
        options.append(f"--realm=release-{os.getpid()}-{self.folder.name}")
        for node in PUBLISHER, *SERVERS, RELAY:
            with open(self.folder / f"{node}.log", "w") as log:
                process = subprocess.Popen(
                    [self.launcher, "up", f"--data={self.folder / node}", *options],
                    stdin=subprocess.DEVNULL,
                    stdout=log,
                    stderr=log,
                    start_new_session=True,
                )
            self.callback(self.stop, node, process)
            self.groups[node] = process.pid
        invitations: list[str] = []
        for node in self.groups:
            printed = until("a node", partial(self.cli, node, "invite"), 120)
            for invitation in invitations:
                self.cli(node, "join", invitation)
            invitations.append(find(r"(?m)^[a-z-]*:1:\S+", printed)[0])

    def stop(self, node: str, process: subprocess.Popen) -> None:
        with contextlib.suppress(OSError):
            self.cli(node, "down")
        stop(process)

    def processes(self, node: str) -> list[int]:
        """Returns the node's launcher and all of its descendants, including the process of the kept jobs."""
        found = [self.groups[node]]
        for pid in found:
            for children in Path(f"/proc/{pid}/task").glob("*/children"):
                with contextlib.suppress(OSError):
                    found.extend(map(int, children.read_text().split()))
        return found

    def total(self, nodes: tuple[str, ...], file: str, field: str) -> float:
        """Returns the mean over these nodes."""
        pids = [pid for node in nodes for pid in self.processes(node)]
        return sum(proc_number(pid, file, field) for pid in pids) / len(nodes)

    def cpu_seconds(self) -> float:
        pids = [pid for node in SERVERS for pid in self.processes(node)]
        return cpu_seconds_of(pids) / len(SERVERS)

    def copy(self, tree: Path, server: str) -> Path:
        return self.folder / f"{tree.name}-{server}"

    def publish(self, tree: Path) -> dict:
        words = "capsule", "publish", tree, "--as", f"stable.{tree.name}", "--json"
        return json.loads(self.cli(PUBLISHER, *words))

    def follow(self, tree: Path) -> None:
        link = until("a first release", partial(self.publish, tree), 300)["link"]
        options = ["--atomic", "--report", "--keep"]
        # Release 0.5.0 lacks this option.
        if "--listed" in self.cli(PUBLISHER, "follow", "--help"):
            options.append("--listed")
        for server in SERVERS:
            self.cli(server, "name", "add", tree.name, link)
            output = self.copy(tree, server)
            self.cli(server, "follow", f"stable.{tree.name}", "-o", output, *options)
        self.await_status(tree)

    def unfollow(self, tree: Path) -> None:
        for server in SERVERS:
            self.cli(server, "capsule", "stop", f"stable.{tree.name}")

    def await_status(self, tree: Path) -> None:
        words = "rollout", "status", f"stable.{tree.name}", "--wait"
        self.cli(PUBLISHER, *words, f"--expect={len(SERVERS)}")

    def update(self, tree: Path) -> dict[str, float]:
        """The rename of a server's link sets that link's change time."""
        cpu, written = self.cpu_seconds(), self.total(SERVERS, "io", "write_bytes")
        began = time.time()
        size = self.publish(tree)["capsule"]["length"]
        published = time.time()
        self.await_status(tree)
        confirmed = time.time()
        switched = max(self.copy(tree, it).lstat().st_ctime for it in SERVERS)
        time.sleep(TIDYING_SECONDS)
        return {
            "seconds": switched - began,
            "publish_seconds": published - began,
            "status_seconds": confirmed - switched,
            "cpu_seconds": self.cpu_seconds() - cpu,
            "written": (self.total(SERVERS, "io", "write_bytes") - written) / size,
            "server_mib": self.total(SERVERS, "status", "VmHWM") / 1024,
            "publisher_mib": self.total((PUBLISHER,), "status", "VmHWM") / 1024,
        }

    def await_compression(self, tree: Path) -> None:
        """The publisher compresses a release after its rollout, which would slow the next measurement down."""

        def is_done() -> bool:
            words = "rollout", "history", f"stable.{tree.name}", "--json"
            revisions = json.loads(self.cli(PUBLISHER, *words))["revisions"]
            current = next(it for it in revisions if it["current"])
            cost = current["cost"]
            small = current["bytes"] <= MAX_UNCOMPRESSED_BYTES
            return small or cost["firstDownloadBytes"] < cost["unpatchedBytes"]

        until("the compressed copy", is_done)
