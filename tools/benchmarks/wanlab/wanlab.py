#!/usr/bin/env python3
"""Measures the mesh, Tor and plain TCP at the same time, each on its own copy of emulated wide-area lines.

Prints a Markdown table of medians, with the worst path in parentheses, and each sample to stderr.
With --seed, new nodes start on each of several drawn sets of lines, and a second table has the median and the worst set.
Needs Linux, root, Python 3.11, cc, iproute2 and tor.
"""

import argparse
import multiprocessing
import os
import re
import signal
import statistics
import sys
import time
from collections import defaultdict
from collections.abc import Callable
from functools import partial
from http.client import HTTPException
from pathlib import Path

import web
from family import Family
from lines import CLIENT, FAMILY, PROFILES, SERVER, Lines, address, drawn_profile
from mesh_network import MeshNetwork
from tor_network import TorNetwork

NETWORKS = ["mesh", "tor", "tor-bbr", "tcp", "tcp-bbr"]
# For the queues of a download that was broken off to empty.
PAUSE_SECONDS = 1

# This maps the name of a figure to its values.
Samples = dict[str, list[float]]


def start(network: str, lines: Lines, launcher: Path) -> Callable[[str], dict]:
    """Returns what gives the workloads of a profile."""
    if len(lines.hosts) == len(FAMILY):
        return Family(lines, launcher).workloads
    web.serve(lines)
    if network.startswith("mesh"):
        return MeshNetwork(lines, launcher).workloads
    if network.startswith("tor"):
        return TorNetwork(lines).workloads
    dial = partial(lines.connect, CLIENT, web.PORT, address(SERVER))
    return lambda _: {"direct": web.Visitor("server", dial).browse_and_download}


def sample(workload: Callable[[], web.Figures]) -> web.Figures:
    time.sleep(PAUSE_SECONDS)
    try:
        yield from workload()
    except (OSError, HTTPException) as failure:
        sys.stderr.write(f"{failure!r}\n")
        yield "failed", 1


def profiles_of(options: argparse.Namespace, network: str) -> dict[str, list[str]]:
    if "family" in options.profiles:
        return {"family": FAMILY}
    # In this order, because nodes measure each other only once a day.
    profiles = [it for it in PROFILES if it in (options.profiles or PROFILES)]
    if network != "mesh":
        profiles = list(dict.fromkeys(it.removesuffix("-cubic") for it in profiles))
    return {profile: PROFILES[profile] for profile in profiles}


def measure(
    options: argparse.Namespace, drawn: list[str] | None, network: str
) -> Samples:
    """Starts new nodes, on the drawn lines or else on the named profiles."""
    profiles = {"uneven": drawn} if drawn else profiles_of(options, network)
    first = next(iter(profiles.values()))
    samples = defaultdict(list)
    with Lines() as lines:
        lines.build(first, "bbr" if network.endswith("bbr") else "cubic")
        workloads = start(network, lines, options.mesh.resolve())
        for profile, shape in profiles.items():
            lines.change(shape)
            for name, workload in workloads(profile).items():
                for _ in range(options.paths if re.search(options.only, name) else 0):
                    for figure, value in sample(workload):
                        row = f"{profile}: {name}: {figure}"
                        samples[row].append(value)
                        sys.stderr.write(f"{network}\t{row}\t{value:.3f}\n")
    return samples


def cell(figure: str, values: list[float]) -> str:
    if figure.endswith("failed"):
        return str(len(values))
    if not values:
        return "–"
    worst = min(values) if figure.endswith(("MB/s", "rate")) else max(values)
    return f"{statistics.median(values):.2f} ({worst:.2f})"


def measure_each(work: Callable[[str], object], networks: list[str]) -> list:
    """Each network is measured in a process of its own, and all at the same time."""
    # An exit unwinds, so the lines are removed.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    ignore_interrupt = partial(signal.signal, signal.SIGINT, signal.SIG_IGN)
    fork = multiprocessing.get_context("fork")
    with fork.Pool(len(networks), ignore_interrupt) as processes:
        return processes.map(work, networks)


def print_table(columns: dict[str, Samples]) -> None:
    print(f"| figure | {' | '.join(columns)} |")
    print("|---" * (1 + len(columns)) + "|")
    for figure in dict.fromkeys(it for column in columns.values() for it in column):
        cells = (cell(figure, column.get(figure, [])) for column in columns.values())
        print(f"| {figure} | {' | '.join(cells)} |")
    print(flush=True)


def summarise(sets: list[dict[str, Samples]]) -> dict[str, Samples]:
    """Gives each figure one value for each set: its median there, and the ratio to Tor's. Every failure is kept."""
    columns: dict[str, Samples] = defaultdict(lambda: defaultdict(list))
    for measured in sets:
        for network, samples in measured.items():
            for figure, values in samples.items():
                failed = figure.endswith("failed")
                kept = values if failed else [statistics.median(values)]
                columns[network][figure] += kept
        for figure, values in measured.get("mesh", {}).items():
            theirs = measured.get("tor", {}).get(figure)
            if theirs and not figure.endswith("failed"):
                ratio = statistics.median(values) / statistics.median(theirs)
                columns["mesh ÷ tor"][figure].append(ratio)
    return columns


def measure_set(
    options: argparse.Namespace, drawn: list[str] | None
) -> dict[str, Samples]:
    columns = measure_each(partial(measure, options, drawn), options.networks)
    measured = dict(zip(options.networks, columns, strict=True))
    print_table(measured)
    return measured


def main() -> None:
    launcher = Path(__file__).resolve().parents[3] / "mesh"
    parser = argparse.ArgumentParser(description=__doc__)
    lines = parser.add_mutually_exclusive_group()
    lines.add_argument(
        "--profiles", nargs="+", choices=[*PROFILES, "family"], default=[]
    )
    lines.add_argument("--seed", type=int, help="draws sets of lines with slow relays")
    parser.add_argument("--draws", type=int, default=5, help="sets from the seed")
    parser.add_argument("networks", nargs="+", choices=NETWORKS)
    parser.add_argument("--mesh", type=Path, default=launcher, help="a built launcher")
    parser.add_argument("--paths", type=int, default=10, help="for each workload")
    parser.add_argument("--only", default="", help="workloads, as a regular expression")
    options = parser.parse_args()
    alone = (options.networks, options.profiles) == (["mesh"], ["family"])
    if "family" in options.profiles and not alone:
        parser.error("family has its own hosts; run it as: mesh --profiles family")
    if options.seed is None:
        measure_set(options, None)
    else:
        sets = []
        for number in range(1, options.draws + 1):
            drawn = drawn_profile(options.seed, number)
            print(f"Set {number} has the lines {' '.join(drawn)}.\n", flush=True)
            sets.append(measure_set(options, drawn))
        print("Each cell has the median of all sets, and the worst in parentheses.\n")
        print_table(summarise(sets))
    print(f"{options.paths} paths each; load average {os.getloadavg()[1]:.1f}")


if __name__ == "__main__":
    main()
