#!/usr/bin/python3
"""Measures how a changed page of a site with 24 MB of real files reaches eight followers, beside rsync on the same emulated lines.

Each result is appended to a file, and a Markdown table of the whole file is printed at the end.
Needs Linux, root, Python 3.11, cc, iproute2, npm, rsync and, like crowd.py, python3-libtorrent.
"""

import argparse
import json
import os
import signal
import sys
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path
from statistics import median

from crowd import PAUSE_SECONDS, last_seconds
from crowd_lines import PUBLISHER, sent_bytes
from lines import Lines
from results import median_and_worst, record
from rollout_fleets import (
    CHANGED_PAGE,
    FOLLOWERS,
    FolderFleet,
    RelayingNodes,
    RsyncFleet,
    SiteFleet,
)
from version_pairs import npm_tree

PACKAGES, PAGE_BYTES = ["typescript@5.9.3"], 50_000
AS_SERVER = "--atomic", "--report"
MODES: dict[str, Callable[[RelayingNodes], FolderFleet | SiteFleet]] = {
    "hidden": partial(SiteFleet, public=False),
    "folder": partial(FolderFleet, options=AS_SERVER),
    "listed": partial(FolderFleet, options=(*AS_SERVER, "--listed")),
    "public": partial(SiteFleet, public=True),
}
SERVER_LINE = "100:100:15:0"
MEASURED_LINES = ["10:100:15:0"] + [SERVER_LINE] * len(FOLLOWERS)
# The first version is not measured, so the publisher has a fast line for it.
SETUP_LINES = [SERVER_LINE] * len(MEASURED_LINES)


def write_site(site: Path) -> None:
    npm_tree(site, PACKAGES)
    (site / "index.html").write_text("<title>Shop</title>")
    (site / CHANGED_PAGE).write_bytes(os.urandom(PAGE_BYTES))


def change_page(site: Path) -> None:
    """The page grows, which shifts the rest of the capsule."""
    page = site / CHANGED_PAGE
    page.write_bytes(os.urandom(page.stat().st_size + 1000))


def update(fleet: SiteFleet | FolderFleet | RsyncFleet, site: Path) -> dict:
    """A follower has a time only if it then delivers the new page."""
    size = sum(it.stat().st_size for it in site.rglob("*") if it.is_file())
    time.sleep(PAUSE_SECONDS)
    before = sent_bytes(fleet.lines, PUBLISHER)
    seconds = fleet.update(site)
    sent = sent_bytes(fleet.lines, PUBLISHER) - before
    return {
        "attempts": len(FOLLOWERS),
        "seconds": [round(seconds[it], 2) for it in fleet.verified(site, seconds)],
        "copies": round(sent / size, 4),
        "load": round(os.getloadavg()[0], 1),
    }


def measure(options: argparse.Namespace) -> None:
    with Lines() as lines:
        lines.build(MEASURED_LINES, "cubic")
        nodes, rsync = RelayingNodes(lines, options.mesh.resolve()), RsyncFleet(lines)
        for mode in dict.fromkeys(options.modes):
            mesh, site = MODES[mode](nodes), rsync.served / mode
            write_site(site)
            lines.change(SETUP_LINES)
            rsync.install(site)
            with mesh.following(site):
                if isinstance(mesh, FolderFleet):
                    copies = mesh.first_sent_bytes / mesh.first_download_bytes
                    record(options.results, {"system": "first", mode: round(copies, 2)})
                lines.change(MEASURED_LINES)
                for _ in range(options.updates):
                    time.sleep(options.quiet_seconds)
                    change_page(site)
                    for system, fleet in (mode, mesh), ("rsync", rsync):
                        record(
                            options.results, {"system": system} | update(fleet, site)
                        )


def cells(runs: list[dict], rsync_seconds: float | None) -> str:
    seconds = last_seconds(runs)
    if not seconds:
        return "some followers failed | – | –"
    copies = [run["copies"] for run in runs]
    worst = max(max(run["seconds"]) for run in runs)
    ratio = f"{seconds / rsync_seconds:.1f}" if rsync_seconds else "–"
    return f"{median(copies):.3f} ({max(copies):.3f}) | {seconds:.1f} ({worst:.1f}) | {ratio}"


def print_table(file: Path) -> None:
    results = [json.loads(line) for line in file.read_text().splitlines()]
    rsync = last_seconds([it for it in results if it["system"] == "rsync"])
    print("| followers | updates | copies, median (worst) | seconds | time ÷ rsync |")
    print("|---" * 5 + "|")
    for system in *MODES, "rsync":
        if runs := [it for it in results if it["system"] == system]:
            print(f"| {system} | {len(runs)} | {cells(runs, rsync)} |")
    for mode in MODES:
        if copies := [it[mode] for it in results if mode in it]:
            sent = median_and_worst(copies)
            print(
                f"For the first downloads of {mode}, the publisher sent {sent} copies."
            )


def main() -> None:
    launcher = os.environ.get("MESH", Path(__file__).resolve().parents[3] / "mesh")
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("results", type=Path, help="the file of results; repeated runs give medians")
    add("--modes", nargs="*", choices=MODES, help="name none for the table alone")
    add("--updates", type=int, default=5, help="the number of versions in each mode")
    add(
        "--quiet-seconds",
        type=int,
        default=15,
        help="the pause before each update; after 660, only a signal wakes the followers",
    )
    add("--mesh", type=Path, default=launcher, help="a built launcher, or set MESH")
    parser.set_defaults(modes=list(MODES))
    options = parser.parse_args()
    try:
        options.results.open("a" if options.modes else "r").close()
    except OSError as failure:
        parser.error(f"the file of results cannot be opened: {failure}")
    # An exit unwinds, so the lines are removed.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    if options.modes:
        measure(options)
    print_table(options.results)


if __name__ == "__main__":
    main()
