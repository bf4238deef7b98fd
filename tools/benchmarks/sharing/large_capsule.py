#!/usr/bin/env python3
"""Measures how the time of two simultaneous fetches grows when a capsule is ten times as large.

A publisher and two fetchers run on loopback with the default heap. The temporary folder needs room for six times the size.

With --resume, one capsule crosses between two nodes instead, and the fetcher is killed halfway. The content is streamed, so the
temporary folder needs room for twice the size. This mode reads the nodes' memory from /proc.
"""

import argparse
import contextlib
import filecmp
import hashlib
import io
import json
import os
import re
import signal
import subprocess
import sys
import tempfile
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from processes import Word, background, run, until

PUBLISHER, FETCHERS = 1, (2, 3)
MEGABYTE = 1_000_000
ADMIN_PORT, LINK_PORT = 27660, 27670
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))


class Nodes:
    def __init__(self, launcher: Path, count: int, stack: contextlib.ExitStack) -> None:
        self.launcher = launcher
        self.stack = stack
        self.home = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self.commands: dict[int, subprocess.Popen] = {}
        for node in range(1, count + 1):
            self.start(node)
        for node in self.commands:
            until(f"node {node} has its links", partial(self.is_linked, node), 2)

    def start(self, node: int) -> None:
        up = self.words(
            node,
            "up",
            "--realm=large-capsule",
            "--set=mesh.gateway.loopback=true",
            "--set=mesh.gateway.beacon-enabled=false",
            f"--set=mesh.gateway.link-port={LINK_PORT + node}",
            "--set=mesh.gateway.socks-port=0",
            f"--set=mesh.gateway.admin-port={ADMIN_PORT + node}",
        )
        if node != PUBLISHER and node not in self.commands:
            until("the publisher is ready", partial(self.is_linked, PUBLISHER, 0), 2)
            up.append("--join=" + self.api(PUBLISHER, "invitations", "POST")["uri"])
        log = self.home / f"{node}.log"
        self.commands[node] = self.stack.enter_context(background(log, *up))

    def words(self, node: int, *words: Word) -> list[Word]:
        return [self.launcher, *words, f"--data={self.home / str(node)}"]

    def api(self, node: int, path: str, method: str = "GET") -> dict:
        token = (self.home / str(node) / "gateway/admin-token").read_text().strip()
        request = urllib.request.Request(
            f"http://127.0.0.1:{ADMIN_PORT + node}/api/v1/{path}",
            headers={"Authorization": f"Bearer {token}"},
            method=method,
        )
        with HTTP.open(request, timeout=60) as answer:
            return json.load(answer)

    def is_linked(self, node: int, links: int | None = None) -> bool:
        with contextlib.suppress(OSError):
            linked = sum(it["linked"] for it in self.api(node, "peers")["items"])
            return linked >= (len(self.commands) - 1 if links is None else links)
        return False

    def pid(self, node: int) -> int:
        """Returns the node's JVM, which is the child of `mesh up` or has replaced it."""
        command = self.commands[node].pid
        lists = Path(f"/proc/{command}/task").glob("*/children")
        return next((int(it) for at in lists for it in at.read_text().split()), command)

    def peak_mebibytes(self, node: int) -> int:
        status = Path(f"/proc/{self.pid(node)}/status").read_text()
        return int(re.findall(r"VmHWM:\s*(\d+)", status)[0]) // 1024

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
                threads.submit(self.capsule, it, "fetch", capsule, "--listed")
                for it in FETCHERS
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


class ResumedFetch:
    def __init__(self, nodes: Nodes, megabytes: int) -> None:
        self.nodes = nodes
        self.megabytes = megabytes
        self.fetcher = FETCHERS[0]
        self.began = time.monotonic()

    def measure(self, direct: bool) -> None:
        print("| step | s | publisher's peak, MiB | fetcher's peak, MiB |")
        print("|---|---|---|---|")
        capsule, digest = self.publish()
        self.report(f"publish {self.megabytes} MB")
        transfer = self.start_fetch(capsule, direct)
        half = self.await_bytes(transfer, self.megabytes * MEGABYTE // 2)
        self.report(f"fetch {half['doneBytes'] // MEGABYTE} MB")
        os.kill(self.nodes.pid(self.fetcher), signal.SIGKILL)
        self.nodes.commands[self.fetcher].wait()
        self.nodes.start(self.fetcher)
        self.await_bytes(transfer, half["doneBytes"])
        self.report("restart after kill -9, and check the stored part")
        rest = self.await_bytes(transfer, sys.maxsize)
        fetched = rest["verifiedChunks"] * 65_536
        if not 0 < fetched < rest["totalBytes"] - half["doneBytes"] + MEGABYTE:
            raise SystemExit(f"the fetch has not resumed halfway: {rest}")
        self.report(f"fetch the other {fetched // MEGABYTE} MB ({rest['anonymity']})")
        if self.read_digest(capsule) != digest:
            raise SystemExit("the fetcher has the wrong bytes")
        self.report("read it with mesh get; the SHA-256 is the same")

    def report(self, step: str) -> None:
        took, self.began = time.monotonic() - self.began, time.monotonic()
        peaks = [self.nodes.peak_mebibytes(it) for it in (PUBLISHER, self.fetcher)]
        print(f"| {step} | {took:.0f} | {peaks[0]} | {peaks[1]} |", flush=True)

    def publish(self) -> tuple[str, bytes]:
        words = self.nodes.words(PUBLISHER, "capsule", "publish", "-", "--json")
        digest = hashlib.sha256()
        # Each megabyte begins at another place in the pool, so misplaced chunks change the hash.
        pool = memoryview(os.urandom(2 * MEGABYTE))
        pipe = subprocess.PIPE
        with subprocess.Popen(words, stdin=pipe, stdout=pipe) as command:
            assert command.stdin is not None
            for number in range(self.megabytes):
                block = pool[number % MEGABYTE :][:MEGABYTE]
                digest.update(block)
                command.stdin.write(block)
            answer, _ = command.communicate()
        if command.returncode:
            raise SystemExit("the capsule could not be published")
        return json.loads(answer)["capsule"]["capsuleId"], digest.digest()

    def start_fetch(self, capsule: str, direct: bool) -> str:
        def is_known() -> bool:
            with contextlib.suppress(OSError):
                return bool(self.nodes.api(self.fetcher, f"capsules/{capsule}"))
            return False

        until("the fetcher knows the capsule", is_known, 1)
        path = f"capsules/{capsule}/fetch?direct={json.dumps(direct)}"
        return self.nodes.api(self.fetcher, path, "POST")["transferId"]

    def await_bytes(self, transfer: str, least: int) -> dict:
        """Returns the transfer once it has so many bytes or is done. Like a follow, it allows five minutes without progress."""
        progress, progress_at = None, time.monotonic()
        while time.monotonic() - progress_at < 300:
            with contextlib.suppress(OSError):
                now = self.nodes.api(self.fetcher, f"transfers/{transfer}")
                if now["state"] == "failed":
                    raise SystemExit(now["failure"])
                if now["state"] == "done" or now["doneBytes"] >= least:
                    return now
                if progress != (now["doneBytes"], now["checkedBytes"]):
                    progress = now["doneBytes"], now["checkedBytes"]
                    progress_at = time.monotonic()
            time.sleep(min(2, self.megabytes / 1000))
        raise SystemExit("the fetch has made no progress for five minutes")

    def read_digest(self, capsule: str) -> bytes:
        words = self.nodes.words(self.fetcher, "get", capsule, "-o", "-")
        with subprocess.Popen(words, stdout=subprocess.PIPE) as command:
            assert isinstance(command.stdout, io.BufferedReader)
            digest = hashlib.file_digest(command.stdout, "sha256").digest()
        if command.returncode:
            raise SystemExit("the capsule could not be read")
        return digest


def main() -> None:
    launcher = Path(__file__).resolve().parents[3] / "mesh"
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--mesh", type=Path, default=launcher, help="a built launcher")
    parser.add_argument("--megabytes", type=int, default=2000, help="the larger size")
    parser.add_argument("--resume", action="store_true", help="kill one fetch halfway")
    parser.add_argument("--direct", action="store_true", help="make that fetch direct")
    options = parser.parse_args()
    size = options.megabytes
    if size < 10 or size % 10:
        parser.error("--megabytes must be a positive multiple of 10")
    # An exit unwinds the stack, which stops the nodes.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    with contextlib.ExitStack() as stack:
        nodes = Nodes(options.mesh.resolve(), 2 if options.resume else 3, stack)
        if options.resume:
            ResumedFetch(nodes, size).measure(options.direct)
            return
        print("| capsule | size, MB | both have it after, s |\n|---|---|---|")
        nodes.measure("warm-up", size // 10)
        large = nodes.measure("large", size)
        # The small capsule comes last, so that a cold JVM cannot flatter the ratio.
        small = nodes.measure("small", size // 10)
    print(f"\nTen times the size took {large / small:.1f} times as long.")


if __name__ == "__main__":
    main()
