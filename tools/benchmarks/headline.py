#!/usr/bin/env python3
"""Measures and rewrites the tables "Speed" in README.md and "Further comparisons" in performance.md, which can take two hours.

It needs an idle machine, "./mesh build", and what each benchmark needs: rsync, zstd, restic, croc, Syncthing, Tor, python3-libtorrent, npm, Node.js 22
and tools/benchmarks/target/benchmarks.jar. It prints their whole tables too. Rows that are not measured keep their figures.
"""

import argparse
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Callable
from functools import partial
from pathlib import Path
from statistics import median

HERE = Path(__file__).resolve().parent
README = HERE.parents[1] / "README.md"
PAGES = [README, README.parent / "docs/internals/performance.md"]
JAR = HERE / "target/benchmarks.jar"
MAX_LOAD = 0.5
# This seed is kept for published figures. Tune on others.
VISITS_SEED = 101
NEED_ROOT = {"crowd", "patches", "rollout", "visits"}

# This maps the label of a row on a page to its name in a benchmark's own table.
Rows = dict[str, str]


class BenchmarkError(Exception):
    """A benchmark has given no usable figure."""


def table_of(*command: str | Path) -> list[list[str]]:
    """Returns the cells of the Markdown table that a benchmark prints, without its header."""
    done = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False)
    print(done.stdout, flush=True)
    if done.returncode:
        raise BenchmarkError(f"{command[0]} ended with status {done.returncode}")
    rows = re.findall(r"^\| (.*) \|$", done.stdout, re.MULTILINE)
    return [row.split(" | ") for row in rows[1:]]


def comparison(work: str, ours: str, peer: str, theirs: str, unit: str = "s") -> str:
    try:
        mesh, other = (float(cell.split()[0]) for cell in (ours, theirs))
    except ValueError:
        raise BenchmarkError(f"the results were {ours} and {theirs}") from None
    ratio = mesh / other
    return (
        f"| {work} | {mesh:.1f} {unit} | {ratio:.{2 if ratio < 1 else 1}f} × {peer} |"
    )


def sharing(case: str, runs: int, wanted: Rows) -> list[str]:
    table = table_of(HERE / "sharing/compare.py", f"--only={case}", f"--runs={runs}")
    rows = {row[0]: row[1:4] for row in table}
    return [comparison(work, *rows[name]) for work, name in wanted.items()]


def crowd(wanted: Rows) -> list[str]:
    with tempfile.TemporaryDirectory() as folder:
        table = table_of(HERE / "wanlab/crowd.py", f"{folder}/results")
    rows = {f"{row[0]}: {row[2]}": row for row in table}
    return [crowd_row(work, rows[name]) for work, name in wanted.items()]


def crowd_row(work: str, cells: list[str]) -> str:
    figures = re.findall(r"\d+\.\d+", f"{cells[4]} {cells[6]}")
    if len(figures) != 4:
        raise BenchmarkError(f"some fetches failed on the {cells[0]} lines")
    seconds, _, ratio, worst = figures
    return f"| {work} | {seconds} s | {ratio} × BitTorrent, at worst {worst} |"


def patches(wanted: Rows) -> list[str]:
    rows = {row[0]: row[1:] for row in table_of(HERE / "wanlab/updates.py")}
    return [
        f"| {work} | | {rows[name][0]} × {name.split(' ÷ ')[1]}, at worst {rows[name][1]} |"
        for work, name in wanted.items()
    ]


def rollout(wanted: Rows) -> list[str]:
    with tempfile.TemporaryDirectory() as folder:
        table = table_of(
            HERE / "wanlab/rollout.py", f"{folder}/results", "--modes", *wanted.values()
        )
    rows = {row[0]: row for row in table}
    return [rollout_row(work, rows[name]) for work, name in wanted.items()]


def rollout_row(work: str, cells: list[str]) -> str:
    figures = re.findall(r"\d+\.\d+", " ".join(cells[3:]))
    if len(figures) != 3:
        raise BenchmarkError("some followers did not get an update")
    seconds, worst, ratio = figures
    return f"| {work} | {seconds} s, at worst {worst} | {ratio} × rsync |"


def visits(wanted: Rows) -> list[str]:
    arguments = ["mesh", "tor", f"--seed={VISITS_SEED}", "--paths=3"]
    # The summary of all sets comes last, so its rows replace those of the single sets.
    rows = {row[0]: row for row in table_of(HERE / "wanlab/wanlab.py", *arguments)}
    if any(name.endswith("failed") for name in rows):
        raise BenchmarkError("some visits failed, which medians would hide")
    return [visit_row(work, rows[name]) for work, name in wanted.items()]


def visit_row(work: str, cells: list[str]) -> str:
    seconds, _, ratio, worst = re.findall(r"\d+\.\d+", f"{cells[1]} {cells[3]}")
    return f"| {work} | {float(seconds):.1f} s | {ratio} × Tor, at worst {worst} |"


def proofs(wanted: Rows) -> list[str]:
    home = os.environ.get("JAVA_HOME")
    table = table_of(f"{home}/bin/java" if home else "java", "-jar", JAR, "bn254")
    rows = {row[0]: (row[1], "snarkjs", row[2], "ms") for row in table}
    return [comparison(work, *rows[name]) for work, name in wanted.items()]


def broadcast(wanted: Rows) -> list[str]:
    table = table_of(HERE / "broadcast/broadcast.py", "--only=closed")
    rows = {row[0]: row for row in table}
    return [
        f"| {work} | {rows[name][1]} | {rows[name][2]} |"
        for work, name in wanted.items()
    ]


def start(wanted: Rows) -> list[str]:
    rounds = table_of(HERE / "node-start", README.parent)
    seconds = median(float(row[1]) for row in rounds)
    mebibytes = median(int(row[3]) + int(row[4]) for row in rounds)
    return [
        f"| {work}, which holds {mebibytes:.0f} MiB with its launcher | {seconds:.1f} s | |"
        for work in wanted
    ]


GROUPS: dict[str, tuple[Callable[[Rows], list[str]], Rows]] = {
    "updates": (
        partial(sharing, "updates", 3),
        {
            "sharing 1 GB in 5,000 files": "5,000 files, 1,000 MB: first `share`",
            "sharing one changed file of those": "5,000 files, 1,000 MB, one changed: `share`",
        },
    ),
    "transfers": (
        partial(sharing, "transfers", 3),
        {
            "sending 400 MB": "400 MB: `share` and `get`",
            "sending 10 kB": "10 kB: `share` and `get`",
        },
    ),
    "no-node": (
        partial(sharing, "no-node", 7),
        {
            "sending 10 kB with no node running at either end": "10 kB, no running node: `share` and `get`"
        },
    ),
    "watch": (
        partial(sharing, "watch", 3),
        {
            "a saved file reaches a live follower": "from saving a file until the follower has it"
        },
    ),
    "crowd": (
        crowd,
        {
            "20 MB reach eight nodes from a slow publisher": "slow-publisher: mesh",
            "20 MB from the slow publisher with `--direct`": "slow-publisher: direct",
            "60 MB reach eight servers of equal speed": "equal: mesh",
            "60 MB among equal speeds with `--direct`": "equal: direct",
            "20 MB reach eight nodes whose upload speeds differ": "scattered: mesh",
            "20 MB among different upload speeds with `--direct`": "scattered: direct",
        },
    ),
    "patches": (
        patches,
        {
            "bytes of a real update": "update ÷ rsync -z",
            "bytes of a first download": "first download ÷ tar.zst",
        },
    ),
    "rollout": (
        rollout,
        {"a change of 50 kB reaches the folders of eight servers": "listed"},
    ),
    "visits": (
        visits,
        {
            "first visit to a hidden service": "uneven: hidden service: first visit, s",
            "a hidden service's page of 30 files": "uneven: hidden service: page, s",
            "first visit over three hops": "uneven: three hops: first visit, s",
            "a page of 30 files over three hops": "uneven: three hops: page, s",
        },
    ),
    "proofs": (
        proofs,
        {"verifying a Groth16 proof under a new key": "under a new key"},
    ),
    "broadcast": (
        broadcast,
        {
            "events of 1 kB that reach five members": "closed mesh: operator events of 1 kB",
            "named receipts that reach five members": "closed mesh: named receipts",
        },
    ),
    "start": (start, {"starting a node without peers": ""}),
}


def label(row: str) -> str:
    return row.split("|")[1].strip().split(", which holds")[0]


def row_named(work: str) -> re.Pattern[str]:
    return re.compile(rf"^\| {re.escape(work)}(?: \||, which holds).*", re.MULTILINE)


def page_with(work: str) -> Path:
    """Each row stands on exactly one page, so the pages decide which rows the README shows."""
    pattern = row_named(work)
    found = [page for page in PAGES for _ in pattern.findall(page.read_text("utf-8"))]
    if len(found) != 1:
        sys.exit(
            f'error: README.md and performance.md must have exactly one row "{work}" between them'
        )
    return found[0]


def write(page: Path, row: str) -> None:
    page.write_text(row_named(label(row)).sub(row, page.read_text("utf-8")), "utf-8")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "--only",
        nargs="+",
        choices=GROUPS,
        default=list(GROUPS),
        help="measure only these groups of rows",
    )
    chosen = parser.parse_args().only
    if os.geteuid() != 0 and NEED_ROOT.intersection(chosen):
        parser.error("the emulated lines need root; run this with sudo")
    if "proofs" in chosen and not JAR.exists():
        parser.error(
            "benchmarks.jar is missing; run mvn -DskipTests -pl tools/benchmarks -am package, and then ./mesh build"
        )
    if (load := os.getloadavg()[0]) > MAX_LOAD:
        parser.error(f"the load is {load:.1f}; stop other work and wait a minute")
    pages = {work: page_with(work) for name in chosen for work in GROUPS[name][1]}
    failed = []
    for name in chosen:
        measure, wanted = GROUPS[name]
        print(f"measuring {name}", file=sys.stderr)
        try:
            for row in measure(wanted):
                write(pages[label(row)], row)
        except (BenchmarkError, OSError) as failure:
            print(f"error: {failure}", file=sys.stderr)
            failed.append(name)
    if failed:
        sys.exit(
            f"error: some rows keep their old figures; repeat them with --only {' '.join(failed)}"
        )


if __name__ == "__main__":
    main()
