#!/usr/bin/python3
"""Measures how a new file reaches eight fetchers, with the mesh and with libtorrent on the same emulated lines.

Each result is appended to a file, and a Markdown table of the whole file is printed at the end.
Needs Linux, root, Python 3.11, cc, iproute2 and Debian's python3-libtorrent. --nat needs iptables.
"""

import argparse
import json
import os
import statistics
import sys
import time
from collections import defaultdict
from collections.abc import Iterator, Sequence
from functools import partial
from itertools import groupby
from pathlib import Path

import crowd_lines
from crowd_lines import FETCHERS, PUBLISHER, SETS, SETS_WITH_HOMES
from crowd_mesh import MeshCrowd
from crowd_torrent import TorrentCrowd
from lines import Lines
from wanlab import measure_each

SYSTEMS = ["mesh", "libtorrent", "super-seeding"]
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
    before = crowd_lines.sent_bytes(crowd.lines, PUBLISHER)
    seconds = crowd.fetch(fetchers)
    sent = crowd_lines.sent_bytes(crowd.lines, PUBLISHER) - before
    verified = [took for it, took in seconds.items() if crowd.content(it) == content]
    return {
        "attempts": len(fetchers),
        "seconds": [round(took, 2) for took in verified],
        "copies": round(sent / len(content), 4),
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


def start(options: argparse.Namespace, system: str, lines: Lines) -> Crowd:
    behind_nat = FETCHERS[len(FETCHERS) - options.nat :]
    for host in behind_nat:
        crowd_lines.refuse_incoming(lines, host)
    if system == "mesh":
        return MeshCrowd(lines, options.mesh.resolve(), behind_nat, options.verbose)
    return TorrentCrowd(lines, system == "super-seeding")


def measure(options: argparse.Namespace, system: str) -> None:
    shapes = crowd_lines.draw_sets(options.seed)
    size = options.megabytes * 1_000_000
    # Nodes measure each other only once a day, so the sets with slow homes get new nodes.
    for _, group in groupby(sorted(options.sets), lambda it: it in SETS_WITH_HOMES):
        numbers = list(group)
        with Lines() as lines:
            lines.build(shapes[numbers[0]], "cubic")
            crowd = start(options, system, lines)
            for number in numbers:
                lines.change(shapes[number])
                case = {"system": system, "lines": label(options, number)}
                case |= {"shape": shapes[number], "size": size}
                # Super-seeding waits for pieces to spread, so it is not meant for one fetcher.
                alone = not (number or options.crowd_only or system == "super-seeding")
                for work, figures in workloads(crowd, size, alone):
                    record(options.results, case | {"work": work} | figures)


def label(options: argparse.Namespace, number: int) -> str:
    return (
        (f"seed {options.seed}.{number}" if number else "fixed")
        + (", slow homes" if number in SETS_WITH_HOMES else "")
        + (f", {options.nat} behind NAT" if options.nat else "")
    )


def record(file: Path, result: dict) -> None:
    line = json.dumps(result) + "\n"
    sys.stderr.write(line)
    with file.open("a") as results:
        results.write(line)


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


def row(results: list[dict]) -> list[str]:
    case = results[0]
    columns = [[it for it in results if it["system"] == name] for name in SYSTEMS]
    bound = partial(crowd_lines.bound_seconds, case["shape"], case["size"])
    mesh, *others = map(last_seconds, columns)
    return [
        case["lines"],
        f"{case['work']}, {case['size'] // 1_000_000} MB",
        f"{bound(True):.1f} ({bound(False):.1f})" if case["work"] == "crowd" else "–",
        *map(cell, columns),
        *(f"{mesh / other:.2f}" if mesh and other else "–" for other in others),
    ]


def print_table(file: Path) -> None:
    cases = defaultdict(list)
    for result in map(json.loads, file.read_text().splitlines()):
        cases[result["lines"], result["size"], result["work"]].append(result)
    ratios = [f"mesh ÷ {other}" for other in SYSTEMS[1:]]
    head = ["lines", "work", "bound over three hops (direct), s", *SYSTEMS, *ratios]
    for cells in head, ["---"] * len(head), *(row(cases[it]) for it in sorted(cases)):
        print(f"| {' | '.join(cells)} |")


def parse_options() -> argparse.Namespace:
    launcher = Path(__file__).resolve().parents[3] / "mesh"
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("results", type=Path, help="the file of results; repeated runs give medians")
    add("--systems", nargs="*", choices=SYSTEMS, help="name none for the table alone")
    add("--sets", nargs="+", type=int, choices=SETS, help="0 is fixed, others drawn")
    add("--seed", type=int, default=1, help="draws the sets 1 to 5")
    add("--nat", type=int, choices=range(9), default=0, help="fetchers behind NAT")
    add("--megabytes", type=int, default=20, help="the size of the file")
    add("--crowd-only", action="store_true", help="omit the lone fetch and the update")
    add("--mesh", type=Path, default=launcher, help="a built launcher")
    add("--verbose", action="store_true", help="print each transfer of the mesh")
    parser.set_defaults(systems=SYSTEMS, sets=SETS)
    options = parser.parse_args()
    if options.megabytes < 1:
        parser.error("--megabytes must be at least 1")
    try:
        options.results.open("a" if options.systems else "r").close()
    except OSError as failure:
        parser.error(f"the file of results cannot be opened: {failure}")
    return options


def main() -> None:
    options = parse_options()
    if options.systems:
        measure_each(partial(measure, options), options.systems)
    print_table(options.results)


if __name__ == "__main__":
    main()
