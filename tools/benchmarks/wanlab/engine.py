#!/usr/bin/python3
"""Measures the CPU time of one fetch among five nodes, beside nginx and curl over as many TLS hops.

Each launcher gets its own nodes and lines, and the launchers take turns. Each result is appended to a file, and a
Markdown table of the whole file is printed at the end. Needs Linux, root, Python 3.11, cc, iproute2, nginx, curl and openssl.
"""

import argparse
import json
import os
import signal
import statistics
import sys
import time
from collections import defaultdict
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path

import crowd_lines
from crowd_mesh import MeshCrowd
from engine_nginx import RECEIVER, NginxChain
from lines import Lines
from results import median_and_worst, record

PACED, UNPACED = ["40:40:3:0"] * RECEIVER, ["10000:10000:0:0"] * RECEIVER
# The nodes link and measure each other's rates in this time.
SETTLE_SECONDS = 65
PAUSE_SECONDS = 1
COLUMNS = [
    "fetch",
    "system",
    "seconds",
    "CPU s per GB",
    "÷ nginx",
    "thousands of sleeps per GB",
]


@dataclass(frozen=True)
class Case:
    name: str
    lines: list[str]
    megabytes: int
    direct: bool = False


# The order matters, because the unpaced fetch warms the nodes up for the last case.
CASES = [
    Case("paced, first", PACED, 30),
    Case("paced, direct", PACED, 30, direct=True),
    Case("unpaced", UNPACED, 300),
    Case("paced, warm", PACED, 30),
]


def usage(lines: Lines, programs: str) -> tuple[float, int]:
    """Returns the CPU seconds of the programs with this name, and how often their threads have gone to sleep."""
    pids = [
        pid
        for pid in crowd_lines.processes(lines)
        if crowd_lines.name_of(pid) == programs
    ]
    return crowd_lines.cpu_seconds_of(pids), crowd_lines.sleeps_of(pids)


def since(lines: Lines, programs: str, before: tuple[float, int]) -> dict:
    cpu_seconds, sleeps = usage(lines, programs)
    return {"cpu_seconds": cpu_seconds - before[0], "sleeps": sleeps - before[1]}


def fetch_with_mesh(mesh: MeshCrowd, case: Case, content: bytes) -> dict:
    mesh.direct = case.direct
    mesh.publish(f"engine-{os.urandom(8).hex()}", content, [RECEIVER], proved=False)
    time.sleep(PAUSE_SECONDS)
    before = usage(mesh.lines, "java")
    seconds = mesh.fetch([RECEIVER])
    figures = since(mesh.lines, "java", before)
    if not seconds or mesh.content(RECEIVER) != content:
        raise OSError(f"the fetch failed with {mesh.launcher}")
    return figures | {"seconds": seconds[RECEIVER]}


def fetch_with_nginx(chain: NginxChain, case: Case, content: bytes) -> dict:
    chain.publish(content)
    before = usage(chain.lines, "nginx")
    seconds, curl_seconds = chain.fetch(case.direct)
    figures = since(chain.lines, "nginx", before)
    chain.verify()
    return {"seconds": seconds, "cpu_seconds": figures["cpu_seconds"] + curl_seconds}


def measure(options: argparse.Namespace, stack: ExitStack) -> None:
    meshes = {}
    for launcher in options.mesh:
        lines = stack.enter_context(Lines())
        lines.build(PACED, "cubic")
        meshes[str(launcher)] = MeshCrowd(lines, launcher.resolve(), settle_seconds=0)
    chain = NginxChain(lines)
    time.sleep(SETTLE_SECONDS)
    for case in CASES:
        for mesh in meshes.values():
            mesh.lines.change(case.lines)
        content = os.urandom(case.megabytes * 1_000_000)
        result = {"fetch": case.name, "size": len(content)}
        for name, mesh in meshes.items():
            figures = fetch_with_mesh(mesh, case, content)
            record(options.results, result | {"system": name} | figures)
        figures = fetch_with_nginx(chain, case, content)
        record(options.results, result | {"system": "nginx"} | figures)


def per_gigabyte(runs: list[dict], figure: str) -> list[float]:
    return [1e9 * run[figure] / run["size"] for run in runs if figure in run]


def print_table(file: Path) -> None:
    cases: dict[str, dict[str, list[dict]]] = defaultdict(lambda: defaultdict(list))
    for run in map(json.loads, file.read_text().splitlines()):
        cases[run["fetch"]][run["system"]].append(run)
    print("Each cell shows the median of all runs, and the worst in brackets.\n")
    print(f"| {' | '.join(COLUMNS)} |\n{'|---' * len(COLUMNS)}|")
    for case, systems in cases.items():
        theirs = per_gigabyte(systems.get("nginx", []), "cpu_seconds")
        for system, runs in systems.items():
            cpu = per_gigabyte(runs, "cpu_seconds")
            cells = [
                median_and_worst([run["seconds"] for run in runs], 1),
                median_and_worst(cpu, 0),
                median_and_worst(
                    [it / statistics.median(theirs) for it in cpu if theirs], 1
                ),
                median_and_worst([it / 1e3 for it in per_gigabyte(runs, "sleeps")], 0),
            ]
            print(f"| {' | '.join([case, system, *cells])} |")


def parse_options() -> argparse.Namespace:
    launcher = os.environ.get("MESH") or Path(__file__).resolve().parents[3] / "mesh"
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("results", type=Path, help="the file of results; the table covers all of it")
    add("--mesh", type=Path, nargs="+", help="built launchers; or set $MESH")
    add("--runs", type=int, default=3, help="starts of new nodes; 0 prints the table")
    parser.set_defaults(mesh=[Path(launcher)])
    options = parser.parse_args()
    try:
        options.results.open("a" if options.runs > 0 else "r").close()
    except OSError as failure:
        parser.error(f"the file of results cannot be opened: {failure}")
    return options


def main() -> None:
    options = parse_options()
    # An exit unwinds, so the lines are removed.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    for _ in range(options.runs):
        with ExitStack() as stack:
            measure(options, stack)
    print_table(options.results)


if __name__ == "__main__":
    main()
