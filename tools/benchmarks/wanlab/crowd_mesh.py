"""A node with default settings on each host of the crowd."""

import json
import os
import sys
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from crowd_lines import FETCHERS, PUBLISHER, TIMEOUT_SECONDS
from crowd_proof import proof_options
from lines import Lines, until
from nodes import SETTLE_SECONDS, Nodes

WARM_UP_BYTES = 20_000_000


class MeshCrowd(Nodes):
    """Fetches start over REST, because eight starting commands would take the nodes' CPU."""

    def __init__(
        self,
        lines: Lines,
        launcher: Path,
        behind_nat: Sequence[int] = (),
        verbose: bool = False,
        settle_seconds: int = SETTLE_SECONDS,
    ) -> None:
        self.behind_nat, self.verbose = behind_nat, verbose
        self.version = 0
        self.direct = False
        super().__init__(lines, launcher, settle_seconds)

    def warm_up(self) -> None:
        """The JIT compilers of nine nodes would otherwise slow down the first set."""
        self.publish("warm-up", os.urandom(WARM_UP_BYTES), FETCHERS)
        self.fetch(FETCHERS)

    def settings(self, host: int) -> list[str]:
        return [] if host in self.behind_nat else [self.advertisement(host)]

    def publish(
        self, name: str, content: bytes, fetchers: Sequence[int], proved: bool = True
    ) -> None:
        self.version += 1
        file = self.lines.folder / "content"
        file.write_bytes(content)
        proof = proof_options(file) if proved else []
        words = ["capsule", "publish", file, "--json", *proof]
        naming = [f"--name={name}", f"--version-label={self.version}"]
        published = json.loads(self.cli(PUBLISHER, *words, *naming))
        self.capsule = f"capsules/{published['capsule']['capsuleId']}"
        for host in fetchers:
            until("the announcement", partial(self.knows_holder, host))

    def knows_holder(self, host: int) -> bool:
        return bool(self.api(host, self.capsule).get("holders"))

    def fetch(self, fetchers: Sequence[int]) -> dict[int, float]:
        began = time.time()
        with ThreadPoolExecutor(len(fetchers)) as threads:
            transfers = list(threads.map(self.begin, fetchers))
        seconds = {}
        for host, path in zip(fetchers, transfers):
            transfer = self.await_end(host, path, began + TIMEOUT_SECONDS)
            if transfer["state"] == "done":
                seconds[host] = transfer["endedAtMillis"] / 1e3 - began
            if self.verbose or host not in seconds:
                sys.stderr.write(f"node {host}: {json.dumps(transfer)}\n")
        return seconds

    def begin(self, host: int) -> str:
        query = "?direct=true" if self.direct else ""
        transfer = json.loads(self.call(host, "POST", f"{self.capsule}/fetch{query}"))
        return f"transfers/{transfer['transferId']}"

    def await_end(self, host: int, path: str, deadline: float) -> dict:
        while True:
            transfer = json.loads(self.call(host, "GET", path))
            if transfer["state"] != "running":
                return transfer
            if time.time() > deadline:
                self.request(host, "DELETE", f"{self.capsule}/fetch")
                return transfer
            time.sleep(1)

    def content(self, host: int) -> bytes:
        return self.call(host, "GET", f"{self.capsule}/content")
