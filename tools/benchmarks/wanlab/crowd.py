#!/usr/bin/python3
"""Measures how a new file reaches eight fetchers, with the mesh and with libtorrent on the same emulated lines.

Each result is appended to a file, and a Markdown table of the whole file is printed at the end.
Needs Linux, root, Python 3.11, cc, iproute2 and Debian's python3-libtorrent. --nat needs iptables.
"""

import argparse
import json
import math
import os
import signal
import statistics
import sys
import time
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import ExitStack
from itertools import product
from pathlib import Path

import crowd_lines
from crowd_lines import FAMILIES, FETCHERS, PUBLISHER
from crowd_mesh import MeshCrowd
from crowd_torrent import TorrentCrowd
from lines import Lines
from nodes import SETTLE_SECONDS
from results import median_and_worst, record

# The systems of one group take turns on the same running programs.
GROUPS = [["mesh", "direct"], ["libtorrent"], ["super-seeding"]]
SYSTEMS = [system for group in GROUPS for system in group]
COLUMNS = [
    "lines",
    "work",
    "system",
    "fetched",
    "last, s",
    "÷ bound",
    "÷ libtorrent",
    "publisher's copies",
    "CPU s per GB sent",
    "idle cores",
]
# These sets are kept for published figures. Tune on others.
SETS = [101, 102, 103, 104, 105]
CPU_BOUND_IDLE_SHARE = 0.2
INSERTED_BYTES = 100_000
# The queues of the previous measurement empty during this pause.
PAUSE_SECONDS = 2

Crowd = MeshCrowd | TorrentCrowd


def distribute(
    crowd: Crowd, name: str, content: bytes, fetchers: Sequence[int]
) -> dict:
    """A fetch has a time only if it ended with the published bytes."""
    crowd.publish(name, content, fetchers)
    time.sleep(PAUSE_SECONDS)
    lines = crowd.lines
    before = {host: crowd_lines.sent_bytes(lines, host) for host in lines.hosts}
    cpu_before = crowd_lines.cpu_seconds(lines)
    idle_before, began = crowd_lines.idle_seconds(), time.monotonic()
    seconds = crowd.fetch(fetchers)
    idle = (crowd_lines.idle_seconds() - idle_before) / (time.monotonic() - began)
    cpu_seconds = crowd_lines.cpu_seconds(lines) - cpu_before
    sent = {it: crowd_lines.sent_bytes(lines, it) - before[it] for it in lines.hosts}
    verified = [took for it, took in seconds.items() if crowd.content(it) == content]
    return {
        "attempts": len(fetchers),
        "seconds": [round(took, 2) for took in verified],
        "copies": round(sent[PUBLISHER] / len(content), 4),
        "sent_bytes": list(sent.values()),
        "cpu_seconds": round(cpu_seconds, 1),
        "idle": round(idle, 2),
        "load": round(os.getloadavg()[0], 1),
    }


def workloads(crowd: Crowd, size: int, alone: bool) -> Iterator[tuple[str, dict]]:
    """Only the update has the name of an earlier file, so nothing else can reuse one."""
    name = os.urandom(8).hex()
    yield "crowd", distribute(crowd, f"crowd-{name}", os.urandom(size), FETCHERS)
    if alone:
        first = os.urandom(size)
        yield "one fetch", distribute(crowd, name, first, FETCHERS[-1:])
        second = first[: size // 2] + os.urandom(INSERTED_BYTES) + first[size // 2 :]
        yield "update", distribute(crowd, name, second, FETCHERS[-1:])


def start(
    options: argparse.Namespace, shape: list[str], system: str, stack: ExitStack
) -> dict[str, Crowd]:
    """Starts the programs of one group, each on lines of its own, and returns them by what their results add to the system's name."""
    behind_nat = FETCHERS[len(FETCHERS) - options.nat :]

    def new_lines() -> Lines:
        lines = stack.enter_context(Lines())
        lines.build(shape, "cubic")
        for host in behind_nat:
            crowd_lines.refuse_incoming(lines, host)
        return lines

    if system not in GROUPS[0]:
        return {"": TorrentCrowd(new_lines(), system == "super-seeding")}
    launchers = {"": options.mesh} | {f" of {it}": it for it in options.beside}
    meshes = {
        suffix: MeshCrowd(new_lines(), it.resolve(), behind_nat, options.verbose, 0)
        for suffix, it in launchers.items()
    }
    time.sleep(SETTLE_SECONDS)
    for mesh in meshes.values():
        mesh.warm_up()
    return dict(meshes)


def measure(
    options: argparse.Namespace, family: str, number: int, systems: list[str]
) -> None:
    """Starts new programs on one set of lines, so that they know nothing from another set."""
    megabytes = options.megabytes or FAMILIES[family]
    name = family + (f", {options.nat} behind NAT" if options.nat else "")
    drawn = crowd_lines.draw_lines(family, number)
    with ExitStack() as stack:
        crowds = start(options, drawn, systems[0], stack)
        for divisor in options.divisors:
            shape = crowd_lines.slowed(drawn, divisor)
            size = megabytes * 1_000_000 // divisor
            label = name + (f", rates ÷ {divisor}" if divisor > 1 else "")
            for system, (suffix, crowd) in product(systems, crowds.items()):
                crowd.lines.change(shape)
                if isinstance(crowd, MeshCrowd):
                    crowd.direct = system == "direct"
                case = {"lines": label, "shape": shape, "size": size}
                case["system"] = system + suffix
                # Super-seeding waits for pieces to spread, so it is not meant for one fetcher.
                alone = options.alone and system != "super-seeding"
                for work, figures in workloads(crowd, size, alone):
                    record(options.results, case | {"work": work} | figures)


def last_seconds(runs: list[dict]) -> float | None:
    """Returns the median time of the last fetcher, unless any fetch has failed."""
    if runs and all(len(run["seconds"]) == run["attempts"] for run in runs):
        return statistics.median(max(run["seconds"]) for run in runs)
    return None


def cell(runs: list[dict]) -> str:
    if not runs:
        return "–"
    copies = f"{statistics.median(run['copies'] for run in runs):#.3g} copies"
    if seconds := last_seconds(runs):
        return f"{seconds:.1f} s, {copies}"
    fetched = sum(len(run["seconds"]) for run in runs)
    return f"only {fetched} of {sum(run['attempts'] for run in runs)} fetched, {copies}"


def duration(run: dict) -> float:
    """A crowd in which a fetch has failed counts as infinitely slow."""
    return last_seconds([run]) or math.inf


def idle_share(runs: list[dict]) -> str:
    shares = [run["idle"] for run in runs if "idle" in run]
    if not shares:
        return "–"
    share = statistics.median(shares)
    return f"{share:.0%}" + (", CPU-bound" if share < CPU_BOUND_IDLE_SHARE else "")


def figures_of(runs: list[dict], torrents: list[dict]) -> list[str]:
    """Each run is compared with libtorrent's median on the same lines."""
    to_bound, to_torrent = [], []
    for run in runs:
        shape, relayed = run["shape"], run["system"].startswith("mesh")
        if run["work"] == "crowd":
            bound = crowd_lines.bound_seconds(shape, run["size"], relayed)
            to_bound.append(duration(run) / bound)
        theirs = last_seconds([it for it in torrents if it["shape"] == shape])
        if theirs and run["system"] != "libtorrent":
            to_torrent.append(duration(run) / theirs)
    fetched = sum(len(run["seconds"]) for run in runs)
    cpu = [1e9 * run["cpu_seconds"] / sum(run["sent_bytes"]) for run in runs]
    return [
        f"{fetched} of {sum(run['attempts'] for run in runs)}",
        median_and_worst([duration(run) for run in runs], 1),
        median_and_worst(to_bound),
        median_and_worst(to_torrent),
        median_and_worst([run["copies"] for run in runs]),
        median_and_worst(cpu, 0),
        idle_share(runs),
    ]


def print_table(file: Path) -> None:
    cases: dict[tuple[str, str], dict[str, list[dict]]]
    cases = defaultdict(lambda: defaultdict(list))
    for run in map(json.loads, file.read_text().splitlines()):
        work = f"{run['work']}, {run['size'] // 1_000_000} MB"
        cases[run["lines"], work][run["system"]].append(run)
    print("Each cell shows the median of all runs, and the worst in brackets.\n")
    print(f"| {' | '.join(COLUMNS)} |\n{'|---' * len(COLUMNS)}|")
    for case, runs in sorted(cases.items()):
        for system in sorted(runs, key=lambda it: SYSTEMS.index(it.split()[0])):
            figures = figures_of(runs[system], runs.get("libtorrent", []))
            print(f"| {' | '.join([*case, system, *figures])} |")


def parse_options() -> argparse.Namespace:
    launcher = os.environ.get("MESH") or Path(__file__).resolve().parents[3] / "mesh"
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("results", type=Path, help="the file of results; the table covers all of it")
    add("--systems", nargs="*", choices=SYSTEMS, help="name none for the table alone")
    add("--families", nargs="+", choices=FAMILIES, help="the kinds of lines")
    add("--sets", nargs="+", type=int, help="each number draws one set of lines")
    add("--nat", type=int, choices=range(9), default=0, help="fetchers behind NAT")
    add("--megabytes", type=int, help="the size of the file, instead of the family's")
    add("--divisors", nargs="+", type=int, default=[1], help="divide rates and size")
    add("--alone", action="store_true", help="add a lone fetch and its update")
    add("--mesh", type=Path, default=launcher, help="a built launcher; or set $MESH")
    add("--beside", type=Path, nargs="+", default=[], help="launchers that take turns")
    add("--verbose", action="store_true", help="print each transfer of the mesh")
    parser.set_defaults(systems=SYSTEMS[:3], families=list(FAMILIES), sets=SETS)
    options = parser.parse_args()
    if options.megabytes is not None and options.megabytes < 1:
        parser.error("--megabytes must be at least 1")
    if min(options.divisors) < 1:
        parser.error("--divisors must be at least 1")
    try:
        options.results.open("a" if options.systems else "r").close()
    except OSError as failure:
        parser.error(f"the file of results cannot be opened: {failure}")
    return options


def main() -> None:
    options = parse_options()
    # An exit unwinds, so the lines are removed.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    for family, number, group in product(options.families, options.sets, GROUPS):
        if systems := [it for it in group if it in options.systems]:
            measure(options, family, number, systems)
    print_table(options.results)


if __name__ == "__main__":
    main()
