#!/usr/bin/env python3
"""Runs eight nodes of two releases under mixed work, while nodes are killed and cut off.

The run passes if nothing acknowledged is lost, all roots agree, no node is distrusted, and
the nodes' resources and stored bytes level off. Each follower must have applied a patch, and
those that require approvals must have refused a release without them.
It needs root, npm, and JAVA_HOME with a JDK.
"""

import argparse
import io
import random
import shutil
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from http.client import HTTPException
from pathlib import Path
from statistics import median

from lines import USUAL, Lines, until
from soak_nodes import CURRENT, HOSTS, SAMPLED, SoakNodes
from soak_work import Work

ROOT = Path(__file__).resolve().parents[3]
RESULTS = ROOT / "target/soak"
MEAN_PAUSE_SECONDS = {"crowd": 45, "proof": 90, "rollout": 90, "share": 30, "visit": 8}
SAMPLES = 40
# From the second quarter of the run to the last, a median may grow by this share and amount.
MAX_GROWTH, SLACK = 0.15, 5
RECOVERY_SECONDS = 300


def repeat(work: Work, kind: str, seed: int, over: threading.Event) -> list[bool]:
    draw = random.Random(f"{seed} {kind}")
    outcomes: list[bool] = []
    while not over.wait(draw.uniform(0.5, 1.5) * MEAN_PAUSE_SECONDS[kind]):
        try:
            getattr(work, kind)(random.Random(draw.random()), len(outcomes) + 1)
            outcomes.append(True)
        except (OSError, HTTPException) as failure:
            outcomes.append(False)
            print(f"At {time.strftime('%T')}, {kind} {len(outcomes)} failed: {failure}")
    return outcomes


def take_sample(work: Work) -> dict[str, float]:
    resources = {
        f"{name} of node {host}": value
        for host in SAMPLED
        for name, value in work.nodes.resources(host).items()
    }
    return resources | {
        f"stored MB of node {host}": work.nodes.stored_megabytes(host, work.kept_ids)
        for host in CURRENT
    }


def run(work: Work, minutes: float, seed: int) -> list[dict[str, float]]:
    """Prints how many attempts succeeded, and returns the samples of the resources."""
    nodes, over, samples = work.nodes, threading.Event(), []
    began = time.monotonic()
    with ThreadPoolExecutor(len(MEAN_PAUSE_SECONDS) + 1) as threads:
        faults = threads.submit(nodes.disturb, random.Random(seed), over)
        users = {
            kind: threads.submit(repeat, work, kind, seed, over)
            for kind in MEAN_PAUSE_SECONDS
        }
        tasks: list[Future] = [faults, *users.values()]
        try:
            for number in range(1, SAMPLES + 1):
                minute = number * minutes / SAMPLES
                time.sleep(max(0, began + 60 * minute - time.monotonic()))
                for task in tasks:
                    if task.done():
                        task.result()
                samples.append(take_sample(work))
                print(f"Minute {minute:.1f}:", *map(round, samples[-1].values()))
        finally:
            over.set()
    faults.result()
    for kind, user in users.items():
        print(
            f"{kind}: {sum(user.result())} of {len(user.result())} attempts succeeded."
        )
        assert any(user.result()), f"no {kind} succeeded, so the run shows nothing"
    for fault in ("killed", "cut off"):
        print(f"Nodes were {fault} {nodes.faults.count(fault)} times.")
    return samples


def growing(samples: list[dict[str, float]]) -> Iterator[str]:
    size = SAMPLES // 4
    for name in samples[0]:
        quarters = [
            median(sample[name] for sample in samples[first : first + size])
            for first in range(0, SAMPLES, size)
        ]
        print(f"{name}, by quarter:", *(f"{value:.1f}" for value in quarters))
        if quarters[3] > quarters[1] * (1 + MAX_GROWTH) + SLACK:
            yield f"{name} must level off"


def roots_agree(nodes: SoakNodes) -> bool:
    """Leaves out the root of running capsules, because each node runs different ones."""
    states = [nodes.ask(host, "GET", "state") for host in HOSTS]
    return len({(it["manifestsRoot"], it["receiptsRoot"]) for it in states}) == 1


def nobody_is_distrusted(nodes: SoakNodes) -> bool:
    scores = [it for h in HOSTS for it in nodes.ask(h, "GET", "trust")["items"]]
    return bool(scores) and all(it["verdict"] != "distrusted" for it in scores)


def unmet(checks: dict[str, Callable[[], bool]]) -> Iterator[str]:
    deadline = time.monotonic() + RECOVERY_SECONDS
    for name, check in checks.items():
        try:
            until(name, check, max(5, int(deadline - time.monotonic())))
        except TimeoutError:
            yield name


def keep_logs(folder: Path) -> None:
    shutil.rmtree(RESULTS / "logs", ignore_errors=True)
    (RESULTS / "logs").mkdir()
    for log in folder.glob("*.log"):
        shutil.copy(log, RESULTS / "logs")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "earlier", type=Path, help="the mesh command of the last release"
    )
    parser.add_argument(
        "--mesh", type=Path, default=ROOT / "mesh", help="the mesh command to test"
    )
    parser.add_argument("--minutes", type=float, default=60)
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(line_buffering=True)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    launchers = options.mesh.resolve(), options.earlier.resolve()
    for launcher in launchers:
        subprocess.run([launcher, "prepare"], check=True)
    if not (RESULTS / "proved").exists():
        subprocess.run(
            [ROOT / "tests/kubernetes/sites", RESULTS / "proved", "1000"], check=True
        )
    print("The nodes are starting, which takes about three minutes.")
    with Lines() as lines:
        lines.build([USUAL] * len(HOSTS), "cubic")
        lines.callback(keep_logs, lines.folder)
        nodes = SoakNodes(lines, *launchers)
        work = Work(nodes, RESULTS / "proved")
        print("Each sample shows:", ", ".join(take_sample(work)))
        samples = run(work, options.minutes, options.seed)
        checks = {
            "no node may be distrusted": lambda: nobody_is_distrusted(nodes),
            "the roots must agree": lambda: roots_agree(nodes),
        }
        failed = [
            *growing(samples),
            *work.rollouts.unused(),
            *unmet(checks | work.acknowledged),
        ]
    if failed:
        sys.exit("\n".join([f"These checks failed; {RESULTS} has the logs:", *failed]))
    print(
        f"The run passed, and all {len(work.acknowledged)} acknowledged results are there."
    )


if __name__ == "__main__":
    main()
