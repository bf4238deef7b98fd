#!/usr/bin/python3
"""Measures how a change of 50 kB reaches two servers on loopback, beside rsync with --link-dest and --fsync.

Each launcher gets four nodes, and the launchers take turns. The servers use the README's options. Each result is appended
to a file, and a Markdown table of the whole file is printed at the end. Needs Linux, Python 3.11, npm and rsync 3.2.4.
"""

import argparse
import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

from release_fleet import SERVERS, LoopbackFleet
from results import median_and_worst, record
from rollout_fleets import same_files
from version_pairs import npm_tree

PACKAGES = [
    "date-fns@4.1.0",
    "rxjs@7.8.1",
    "core-js@3.39.0",
    "lodash@4.17.21",
    "typescript@5.9.3",
]
# This maps each tree to the number of copies of the packages that it has.
TREES = {"two-files": 0, "real": 1, "tenfold": 10}
CHANGED_BYTES = 50_000
# A publish waits until its files are this old, which would burden only the first launcher.
QUIET_SECONDS = 0.5
# The first releases warm the programs up.
UNMEASURED_RELEASES = 3
COLUMNS = {
    "seconds": "seconds",
    "ratio": "÷ rsync",
    "status_seconds": "status after the switch, s",
    "cpu_seconds": "a server's CPU, s",
    "written": "written ÷ size",
    "server_mib": "a server's peak, MiB",
    "publisher_mib": "the publisher's peak, MiB",
}


def write_tree(tree: Path, packages: Path, copies: int) -> None:
    tree.mkdir()
    (tree / "version.txt").write_text("1\n")
    for number in range(copies):
        shutil.copytree(packages, tree / f"part{number}")


def change(tree: Path, number: int) -> None:
    """The file comes first in the capsule and grows, which shifts all the others."""
    (tree / "changed.bin").write_bytes(os.urandom(CHANGED_BYTES + number))


def with_rsync(tree: Path, number: int) -> float:
    """Returns the time until both servers have switched their links to new folders."""

    def install(server: str) -> None:
        link = tree.with_name(f"{tree.name}-rsync-{server}")
        folder = link.with_name(f"{link.name}-{number}")
        earlier = [f"--link-dest={link.resolve()}"] if link.exists() else []
        words = "rsync", "-rlpt", "--fsync", *earlier, f"{tree}/", str(folder)
        subprocess.run(words, check=True)
        link.with_suffix(".next").symlink_to(folder)
        link.with_suffix(".next").replace(link)

    began = time.monotonic()
    with ThreadPoolExecutor(len(SERVERS)) as threads:
        list(threads.map(install, SERVERS))
    return time.monotonic() - began


def update(fleet: LoopbackFleet, tree: Path) -> dict:
    figures = fleet.update(tree)
    if not all(same_files(tree, fleet.copy(tree, it)) for it in SERVERS):
        raise OSError(f"a server of {fleet.launcher} has other files than the release")
    return figures


def measure(
    options: argparse.Namespace, fleets: list[LoopbackFleet], tree: Path
) -> None:
    for number in range(UNMEASURED_RELEASES + options.updates):
        change(tree, number)
        os.sync()
        time.sleep(QUIET_SECONDS)
        rsync_seconds = with_rsync(tree, number)
        for fleet in fleets:
            if number == 0:
                fleet.follow(tree)
            elif number < UNMEASURED_RELEASES:
                fleet.update(tree)
            else:
                figures = update(fleet, tree)
                names = {"tree": tree.name, "system": str(fleet.launcher)}
                ratio = figures["seconds"] / rsync_seconds
                record(options.results, names | figures | {"ratio": ratio})
            if number >= UNMEASURED_RELEASES - 1:
                fleet.await_compression(tree)
    for fleet in fleets:
        fleet.unfollow(tree)


def print_table(file: Path) -> None:
    runs = defaultdict(list)
    for line in file.read_text().splitlines():
        result = json.loads(line)
        runs[result["tree"], result["system"]].append(result)
    print(f"| tree | system | {' | '.join(COLUMNS.values())} |")
    print("|---" * (2 + len(COLUMNS)) + "|")
    for (tree, system), results in runs.items():
        cells = (median_and_worst([it[key] for it in results]) for key in COLUMNS)
        print(f"| {tree} | {system} | {' | '.join(cells)} |")


def main() -> None:
    launcher = Path(__file__).resolve().parents[3] / "mesh"
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("results", type=Path, help="the file of results; repeated runs give medians")
    add("--mesh", type=Path, nargs="+", default=[launcher], help="built launchers")
    add("--trees", nargs="*", choices=TREES, default=["two-files", "real"])
    add("--updates", type=int, default=5, help="the number of measured releases")
    options = parser.parse_args()
    options.results.open("a").close()
    # An exit unwinds, so the nodes are stopped.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    if options.trees:
        with ExitStack() as stack:
            folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
            packages = npm_tree(folder / "packages", PACKAGES)
            fleets = [
                stack.enter_context(LoopbackFleet(it.resolve(), folder / str(number)))
                for number, it in enumerate(options.mesh)
            ]
            for fleet in fleets:
                fleet.start()
            for name in options.trees:
                write_tree(folder / name, packages, TREES[name])
                measure(options, fleets, folder / name)
    print_table(options.results)


if __name__ == "__main__":
    main()
