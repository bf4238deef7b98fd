#!/usr/bin/env python3
"""Measures how the time of two simultaneous fetches grows when a capsule is ten times as large.

A publisher and two fetchers run on loopback with the default heap. The temporary folder needs room for six times the size.
"""

import argparse
import contextlib
import filecmp
import json
import os
import re
import signal
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from processes import Word, background, run, until

PUBLISHER, FETCHERS = 1, (2, 3)
MEGABYTE = 1_000_000


class Trio:
    def __init__(self, launcher: Path, stack: contextlib.ExitStack) -> None:
        self.launcher = launcher
        self.home = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        for node in PUBLISHER, *FETCHERS:
            up = self.words(
                node,
                "up",
                "--realm=large-capsule",
                "--set=mesh.gateway.loopback=true",
                "--set=mesh.gateway.link-port=0",
                "--set=mesh.gateway.socks-port=0",
                f"--set=mesh.gateway.admin-port={27660 + node}",
            )
            stack.enter_context(background(self.home / f"{node}.log", *up))
        for node in FETCHERS:
            until(f"node {node} has two links", partial(self.has_both_links, node), 2)

    def words(self, node: int, *words: Word) -> list[Word]:
        return [self.launcher, *words, f"--data={self.home / str(node)}"]

    def has_both_links(self, node: int) -> bool:
        with contextlib.suppress(SystemExit):
            peers = run(*self.words(node, "peers", "--json"))
            return len(re.findall(r'"linked" *: *true', peers)) == 2
        return False

    def capsule(self, node: int, *words: Word) -> dict:
        return json.loads(run(*self.words(node, "capsule", *words, "--json")))

    def measure(self, name: str, megabytes: int) -> float:
        """Returns the time from the first start to the last end in the nodes, which leaves out the start of the commands."""
        file, copy = self.home / name, self.home / "copy"
        with file.open("wb") as out:
            for _ in range(megabytes):
                out.write(os.urandom(MEGABYTE))
        capsule = self.capsule(PUBLISHER, "publish", file)["capsule"]["capsuleId"]
        os.sync()
        with ThreadPoolExecutor(len(FETCHERS)) as threads:
            both = [
                threads.submit(self.capsule, it, "fetch", capsule) for it in FETCHERS
            ]
        began = min(it.result()["startedAtMillis"] for it in both)
        took = (max(it.result()["endedAtMillis"] for it in both) - began) / 1e3
        for node in FETCHERS:
            self.capsule(node, "fetch", capsule, "-o", copy)
            if not filecmp.cmp(file, copy, shallow=False):
                raise SystemExit(f"node {node} has fetched the wrong bytes")
            copy.unlink()
        file.unlink()
        print(f"| {name} | {megabytes} | {took:.1f} |", flush=True)
        return took


def main() -> None:
    launcher = Path(__file__).resolve().parents[3] / "mesh"
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--mesh", type=Path, default=launcher, help="a built launcher")
    parser.add_argument("--megabytes", type=int, default=2000, help="the larger size")
    options = parser.parse_args()
    size = options.megabytes
    if size < 10 or size % 10:
        parser.error("--megabytes must be a positive multiple of 10")
    # An exit unwinds the stack, which stops the nodes.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    with contextlib.ExitStack() as stack:
        nodes = Trio(options.mesh.resolve(), stack)
        print("| capsule | size, MB | both have it after, s |\n|---|---|---|")
        nodes.measure("warm-up", size // 10)
        large = nodes.measure("large", size)
        # The small capsule comes last, so that a cold JVM cannot flatter the ratio.
        small = nodes.measure("small", size // 10)
    print(f"\nTen times the size took {large / small:.1f} times as long.")


if __name__ == "__main__":
    main()
