"""The lines of a publisher and eight fetchers, and the best time that they allow."""

import os
import random
import subprocess
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

from lines import HOSTS, Lines

PUBLISHER, FETCHERS = HOSTS[0], HOSTS[1:]
# This maps each family of lines to the megabytes that its crowd fetches.
FAMILIES = {"slow-publisher": 20, "equal": 60, "scattered": 20}
TIMEOUT_SECONDS = 300


def draw_lines(family: str, number: int) -> list[str]:
    """Returns the lines of one set of a family. The same number always gives the same lines."""
    if family == "equal":
        return ["40:40:3:0"] * len(HOSTS)
    draw = random.Random(f"{family} {number}")
    if family == "scattered":
        publisher = draw.randint(15, 25)
        ups = [round(publisher * 4 ** draw.uniform(-1, 1)) for _ in FETCHERS]
    else:
        publisher = draw.randint(8, 20)
        ups = [draw.randint(40, 100) for _ in FETCHERS]
    return [f"{up}:100:{draw.randint(5, 25)}:0" for up in (publisher, *ups)]


def slowed(shape: list[str], divisor: int) -> list[str]:
    """Slower lines keep the nodes within the CPU of a small machine, so that only their scheduling is measured."""
    lines = (line.split(":", 2) for line in shape)
    return [
        f"{float(up) / divisor:g}:{float(down) / divisor:g}:{rest}"
        for up, down, rest in lines
    ]


def bound_seconds(shape: list[str], size: int, relayed: bool) -> float:
    """One copy must pass the publisher's uplink and each downlink, and all uplinks together carry every hop."""
    # TCP/IP adds 3.6 % to the content. Proofs, cells and TLS raise that to 7 %.
    hops, framing = (3, 1.07) if relayed else (1, 1.036)
    ups = [float(line.split(":")[0]) for line in shape]
    downs = [float(line.split(":")[1]) for line in shape[1:]]
    mbit = min(ups[0], *downs, sum(ups) / (hops * len(downs)))
    return framing * size / (125_000 * mbit)


def refuse_incoming(lines: Lines, host: int) -> None:
    """Like a NAT without port mapping, the host then only accepts replies."""
    rule = "iptables -A INPUT -i wan -m conntrack --ctstate NEW -j DROP"
    lines.run(host, *rule.split())


def sent_bytes(lines: Lines, host: int) -> int:
    """The count includes packets that the emulated queue has dropped afterwards."""
    counters = lines.run(host, "cat", "/proc/net/dev").split("wan:")[1].split()
    return int(counters[8])


def processes(lines: Lines) -> set[int]:
    """Returns the ids of all programs on the hosts, except the emulator."""
    pids: set[int] = set()
    for name in lines.names.values():
        listed = subprocess.check_output(["ip", "netns", "pids", name])
        pids.update(map(int, listed.split()))
    return pids - {lines.wire.pid}


def name_of(pid: int) -> str:
    with suppress(OSError):
        return Path(f"/proc/{pid}/comm").read_text().strip()
    return ""


def cpu_seconds(lines: Lines) -> float:
    """Returns the CPU time of the programs on the hosts, and of this process, which runs libtorrent."""
    return cpu_seconds_of(processes(lines) | {os.getpid()})


def cpu_seconds_of(pids: Iterable[int]) -> float:
    ticks = 0
    for pid in pids:
        with suppress(OSError):
            fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
            ticks += int(fields[11]) + int(fields[12])
    return ticks / os.sysconf("SC_CLK_TCK")


def sleeps_of(pids: Iterable[int]) -> int:
    """Counts how often the living threads of these programs have waited for something."""
    sleeps = 0
    for pid in pids:
        for status in Path(f"/proc/{pid}/task").glob("*/status"):
            with suppress(OSError):
                after = status.read_text().partition("\nvoluntary_ctxt_switches:")[2]
                sleeps += int(after.split()[0])
    return sleeps


def idle_seconds() -> float:
    """Returns how long an average core of this machine has been idle."""
    ticks = Path("/proc/stat").read_text().split()[4:6]
    return sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK") / (os.cpu_count() or 1)
