"""Runs nodes of two releases, kills them, cuts them off, and samples their resources."""

import json
import os
import random
import re
import subprocess
import threading
from functools import partial
from pathlib import Path

import web
from lines import USUAL, Lines, stop, until
from nodes import ADMIN_PORT, Nodes
from soak_storage import files, surplus_bytes

CURRENT, EARLIER = [1, 2, 3, 4, 5], [6, 7, 8]
HOSTS = CURRENT + EARLIER
# These nodes are cut off but never killed, because a restart would hide a leak.
SAMPLED = [1, 2]
DEAD_LINE = "50:50:15:1"
# These caches are full within the first quarter of an hour. The first has room for two releases.
CACHES = [
    "--set=mesh.state.storage.cache-bytes=5MB",
    "--set=mesh.gateway.zones.cache-bytes=2MB",
]
APPLIED_PATCHES = re.compile(r'(?m)^mesh_state_events_total.*"patch-applied".* (\S+)$')
TEMPORARY = re.compile(r"\b(tmp|temp|part|partial|new|staging|drafts?|incoming)\b")


class SoakNodes(Nodes):
    def __init__(self, lines: Lines, launcher: Path, earlier: Path) -> None:
        self.launchers = {h: earlier if h in EARLIER else launcher for h in HOSTS}
        self.processes: dict[int, subprocess.Popen] = {}
        self.faults: list[str] = []
        self.victim = 0
        super().__init__(lines, launcher)

    def temporary(self, host: int) -> Path:
        return self.lines.folder / f"scratch{host}"

    def up(self, host: int) -> None:
        self.temporary(host).mkdir(exist_ok=True)
        # The optimising compilers of eight JVMs would keep a small machine busy.
        options = f"-XX:TieredStopAtLevel=1 -Djava.io.tmpdir={self.temporary(host)}"
        self.processes[host] = self.lines.start(
            host,
            f"node{host}-{len(self.faults)}",
            *("env", f"JAVA_TOOL_OPTIONS={options}", self.launchers[host], "up"),
            *("--data", self.home(host), "--realm=soak", self.advertisement(host)),
            *(CACHES if host in CURRENT else []),
        )

    def cli(self, host: int, *words: object) -> str:
        """Names the node by its URL, so that no command starts a killed node."""
        token = self.home(host) / "gateway/admin-token"
        node = f"--url=http://127.0.0.1:{ADMIN_PORT}", f"--token-file={token}"
        return self.lines.run(host, self.launchers[host], *words, *node).strip()

    def ask(self, host: int, method: str, path: str, body: bytes | dict = b"") -> dict:
        return json.loads(self.call(host, method, path, body))

    def disturb(self, draw: random.Random, over: threading.Event) -> None:
        """Takes one node away at a time, and brings it back before it returns."""
        while not over.wait(draw.uniform(45, 105)):
            host, seconds = draw.choice(HOSTS), draw.uniform(15, 75)
            kill = draw.random() < 2 / 3 and host not in SAMPLED
            self.victim = host
            self.faults.append("killed" if kill else "cut off")
            print(f"Node {host} is {self.faults[-1]} for {seconds:.0f} s.")
            if kill:
                stop(self.processes[host])
                over.wait(seconds)
                self.up(host)
                until(f"node {host}", partial(self.api, host, "capsules"))
            else:
                self.lines.change([DEAD_LINE if h == host else USUAL for h in HOSTS])
                over.wait(seconds)
                self.lines.change([USUAL] * len(HOSTS))
            self.victim = 0

    def resources(self, host: int) -> dict[str, float]:
        pid = (self.home(host) / "gateway/lock").read_text().strip()
        jcmd = Path(f"/proc/{pid}/exe").resolve().with_name("jcmd")
        histogram = self.lines.run(host, jcmd, pid, "GC.class_histogram")
        with open(self.lines.folder / f"heap{host}.log", "a") as log:
            log.write("\n".join(histogram.splitlines()[:60]) + "\n")
        unfinished = [f for f in files(self.home(host)) if TEMPORARY.search(f)]
        return {
            "live heap in MB": int(histogram.split()[-1]) / 1e6,
            "threads": len(os.listdir(f"/proc/{pid}/task")),
            "open files": len(os.listdir(f"/proc/{pid}/fd")),
            "temporary files": len(files(self.temporary(host)) + unfinished),
        }

    def stored_megabytes(self, host: int, kept_ids: set[str]) -> float:
        """Also lists the counted files in a log, where a failed run shows what has grown."""
        sizes = surplus_bytes(self.home(host), kept_ids)
        listing = "".join(f"{sizes[name]} {name}\n" for name in sorted(sizes))
        (self.lines.folder / f"stored{host}.log").write_text(listing)
        return sum(sizes.values()) / 1e6

    def applied_patches(self, host: int) -> float:
        admin = web.Visitor("127.0.0.1", partial(self.lines.connect, host, ADMIN_PORT))
        with admin.connect() as connection:
            connection.request("GET", "/actuator/prometheus")
            metrics = connection.getresponse().read().decode()
        return sum(map(float, APPLIED_PATCHES.findall(metrics)))
