#!/usr/bin/env python3
"""Measures the table under "Speed" in README.md and writes it there, in about a quarter of an hour.

Needs an idle machine, "./mesh build", and what compare.py and wanlab.py need. It prints their whole tables too.
"""

import argparse
import os
import re
import subprocess
import sys
from pathlib import Path
from statistics import median

HERE = Path(__file__).resolve().parent
README = HERE.parents[1] / "README.md"
MAX_LOAD = 0.5
SHARING = {
    "5,000 files, 1,000 MB: first `share`": "sharing 1 GB in 5,000 files",
    "5,000 files, 1,000 MB, one changed: `share`": "sharing one changed file of those",
    "400 MB: `share` and `get`": "sending 400 MB",
    "10 kB: `share` and `get`": "sending 10 kB",
    "from saving a file until the follower has it": "a saved file reaches a live follower",
}
WIDE_AREA = {
    "even: hidden service: first visit, s": "first visit to a hidden service",
    "even: hidden service: page, s": "its page of 30 files",
    "even: three hops: first visit, s": "first visit over three hops",
    "even: three hops: page, s": "its page of 30 files",
}


def table_of(script: str, *arguments: str) -> list[list[str]]:
    """The cells of the Markdown table that a benchmark prints, without its header."""
    print(f"running {script}", file=sys.stderr)
    done = subprocess.run(
        [HERE / script, *arguments], stdout=subprocess.PIPE, text=True, check=False
    )
    print(done.stdout, flush=True)
    if done.returncode:
        sys.exit(f"error: {script} failed, so README.md is unchanged")
    rows = re.findall(r"^\| (.*) \|$", done.stdout, re.MULTILINE)
    return [row.split(" | ") for row in rows[1:]]


def comparison(work: str, ours: str, peer: str, theirs: str) -> str:
    mesh, other = (float(cell.split()[0]) for cell in (ours, theirs))
    return f"| {work} | {mesh:.1f} s | {mesh / other:.1f} × {peer} |"


def sharing() -> list[str]:
    rows = {row[0]: row[1:4] for row in table_of("sharing/compare.py")}
    return [comparison(work, *rows[name]) for name, work in SHARING.items()]


def wide_area() -> list[str]:
    arguments = ["mesh", "tor", "--profiles", "even", "--only", "hops|hidden"]
    rows = {row[0]: row[1:] for row in table_of("wanlab/wanlab.py", *arguments)}
    if any(name.endswith("failed") for name in rows):
        sys.exit("error: some visits failed, which medians would hide")
    return [
        comparison(work, rows[name][0], "Tor", rows[name][1])
        for name, work in WIDE_AREA.items()
    ]


def start() -> list[str]:
    rounds = table_of("node-start", str(README.parent))
    seconds = median(float(row[1]) for row in rounds)
    mebibytes = median(int(row[3]) + int(row[4]) for row in rounds)
    work = f"starting a node without peers, which holds {mebibytes:.0f} MiB with its launcher"
    return [f"| {work} | {seconds:.1f} s | |"]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.parse_args()
    if os.geteuid() != 0:
        parser.error("the emulated lines need root; run this with sudo")
    if (load := os.getloadavg()[0]) > MAX_LOAD:
        parser.error(f"the load is {load:.1f}; stop other work and wait a minute")
    header = ["| work | time | beside the alternative's |", "|---|---|---|"]
    table = "\n".join(header + sharing() + wide_area() + start()) + "\n"
    text, found = re.subn(
        r"(?<=## Speed\n\n)(\|.*\n)+", lambda _: table, README.read_text("utf-8")
    )
    print(table)
    if not found:
        sys.exit('error: README.md has no table under "## Speed"')
    README.write_text(text, "utf-8")


if __name__ == "__main__":
    main()
