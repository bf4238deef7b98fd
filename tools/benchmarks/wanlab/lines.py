"""Hosts in network namespaces that reach each other through wire.c, and nothing else."""

import contextlib
import ctypes
import os
import random
import signal
import socket
import subprocess
import tempfile
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import TypeVar

T = TypeVar("T")
HOSTS = range(1, 10)
CLIENT, SERVER = 8, 9
# A host's line: Mbit/s up, Mbit/s down, one-way delay in ms, loss.
USUAL, FAST, HOME = "50:50:15:0", "100:100:10:0", "4:20:25:0"
LOSSY = [USUAL] * 7 + ["10:30:40:0.005", USUAL]
PROFILES = {
    "mixed": [FAST, HOME] * 3 + [FAST, "20:50:15:0", USUAL],
    "even": [USUAL] * 9,
    "lossy": LOSSY,
    # No program can choose BBR.
    "lossy-cubic": LOSSY,
}
# A server and five homes.
FAMILY = ["200:200:5:0"] + [
    f"{rates}:10:0" for rates in ("40:100", "10:100", "10:50", "5:25", "2:16")
]


def drawn_profile(seed: int, number: int) -> list[str]:
    """Two or three of the seven relays have a tenth of the others' uplink, and delays differ up to fivefold."""
    draw = random.Random(f"{seed}.{number}")
    slow = draw.sample(range(1, CLIENT), draw.randint(2, 3))

    def line(host: int) -> str:
        rate = draw.randint(4, 10) if host in slow else draw.randint(40, 100)
        return f"{rate}:{max(rate, 20)}:{draw.randint(5, 25)}:0"

    return [line(host) for host in HOSTS]


def address(host: int) -> str:
    return f"10.{host}.0.2"


def until(what: str, probe: Callable[[], T], seconds: int = 600) -> T:
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        with contextlib.suppress(OSError):
            if result := probe():
                return result
        time.sleep(0.5)
    raise TimeoutError(f"waited {seconds} s for {what}")


def stop(process: subprocess.Popen) -> None:
    if process.poll() is None:
        os.killpg(process.pid, signal.SIGKILL)
        process.wait()


class Lines(contextlib.ExitStack):
    """Removes its namespaces, processes and files on exit."""

    def build(self, profile: list[str], congestion_control: str) -> None:
        folder = tempfile.TemporaryDirectory(prefix="wanlab")
        self.folder = Path(self.enter_context(folder))
        self.hosts = range(1, len(profile) + 1)
        self.names = {host: f"{self.folder.name}-{host}" for host in self.hosts}
        wire = self.folder / "wire"
        source = Path(__file__).with_name("wire.c")
        subprocess.run(["cc", "-O2", source, "-o", wire], check=True)
        for name in self.names.values():
            subprocess.run(["ip", "netns", "add", name], check=True)
            self.callback(subprocess.run, ["ip", "netns", "del", name])
        self.wire = self.start(
            1,
            "wire",
            "nice",
            "-n",
            -15,
            wire,
            self.write(profile),
            *self.names.values(),
        )
        until("the emulator", lambda: "ready" in self.log("wire"), 30)
        for host in self.hosts:
            for words in (
                "link set lo up",
                f"addr add {address(host)}/32 dev wan",
                "link set wan txqueuelen 5000 up",
            ):
                self.run(host, "ip", *words.split())
        self.route(congestion_control)

    def route(self, congestion_control: str) -> None:
        """For connections that are opened from now on."""
        words = f"ip route replace 10.0.0.0/8 dev wan congctl {congestion_control}"
        for host in self.hosts:
            self.run(host, *words.split())

    def write(self, profile: list[str]) -> Path:
        (self.folder / "lines").write_text("\n".join(profile))
        return self.folder / "lines"

    def change(self, profile: list[str]) -> None:
        self.write(profile)
        self.wire.send_signal(signal.SIGHUP)

    def command(self, host: int, words: tuple) -> list[str]:
        return ["nsenter", f"--net=/run/netns/{self.names[host]}", *map(str, words)]

    def run(self, host: int, *words: object) -> str:
        command = self.command(host, words)
        done = subprocess.run(
            command, capture_output=True, text=True, timeout=600, check=False
        )
        if done.returncode:
            raise OSError(f"{words[0]} failed: {done.stderr or done.stdout}")
        return done.stdout

    def start(self, host: int, name: str, *words: object) -> subprocess.Popen:
        with open(self.folder / f"{name}.log", "w") as log:
            process = subprocess.Popen(
                self.command(host, words),
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )
        self.callback(stop, process)
        return process

    def log(self, name: str) -> str:
        return (self.folder / f"{name}.log").read_text()

    def inside(self, host: int, work: Callable[[], T]) -> T:
        """Sockets that the work opens stay in the host's namespace."""

        def enter_and_work() -> T:
            with open(f"/run/netns/{self.names[host]}") as namespace:
                if ctypes.CDLL(None).setns(namespace.fileno(), 0):
                    raise PermissionError("cannot enter a namespace; run as root")
            return work()

        with ThreadPoolExecutor(1) as thread:
            return thread.submit(enter_and_work).result()

    def connect(self, host: int, port: int, to: str = "127.0.0.1") -> socket.socket:
        stream = self.inside(host, lambda: socket.create_connection((to, port), 60))
        stream.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        return stream
