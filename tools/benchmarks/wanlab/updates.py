#!/usr/bin/python3
"""Counts the bytes that one hidden follower receives for real releases, beside rsync -z and tar.zst.

Bytes are counted at the follower's network interface, so they include TCP/IP, and ours include lookups and gossip.
The padded answers are the part that the fetch asks for; they are calculated from the follower's record of it.
It needs Linux, root, Python 3.11, cc, iproute2, rsync, zstd, Maven and npm, and takes about five minutes.
"""

import argparse
import math
import os
import shutil
import signal
import sys
import tempfile
import zipfile
from collections import defaultdict
from dataclasses import dataclass
from pathlib import Path
from statistics import median

from crowd_lines import PUBLISHER
from lines import Lines
from nodes import Nodes
from rollout_fleets import FolderFleet, RsyncFleet, same_files
from version_pairs import PAIRS, download

FOLLOWER = 5
LINES = ["100:100:5:0"] * FOLLOWER
CHUNK_BYTES, ANSWER_BYTES, CLASSES_PER_OCTAVE = 65_536, 66_560, 7
FIRST, UPDATE = "first download ÷ tar.zst", "update ÷ rsync -z"


class NodesWithClient(Nodes):
    """The follower relays for nobody, so that it receives only its own traffic."""

    def settings(self, host: int) -> list[str]:
        client = [
            "--set=mesh.discovery.capabilities=store,gossip,verify-chaum-pedersen"
        ]
        return [self.advertisement(host), *(client if host == FOLLOWER else [])]


@dataclass
class Received:
    interface_bytes: int
    answer_bytes: int
    publish_seconds: float


def received_bytes(lines: Lines) -> int:
    return int(lines.run(FOLLOWER, "cat", "/proc/net/dev").split("wan:")[1].split()[0])


def pull(rsync: RsyncFleet, old: Path | None, new: Path) -> int:
    """Checksums decide what has changed, because npm gives all files the same time."""
    with tempfile.TemporaryDirectory(dir=rsync.lines.folder) as scratch:
        served, copy = rsync.served / Path(scratch).name, Path(scratch) / "copy"
        place = shutil.copytree if new.is_dir() else shutil.copy
        place(new, served)
        if old:
            place(old, copy)
        source = f"{rsync.url}/{served.name}{'/' if new.is_dir() else ''}"
        before = received_bytes(rsync.lines)
        rsync.lines.run(FOLLOWER, "rsync", "-rzc", "--delete", source, copy)
        if not same_files(new, copy):
            raise OSError(f"rsync's copy of {new} differs")
        return received_bytes(rsync.lines) - before


def stored_zip(folder: Path, archive: Path) -> Path:
    with zipfile.ZipFile(archive, "w") as out:
        for file in sorted(filter(Path.is_file, folder.rglob("*"))):
            entry = zipfile.ZipInfo(str(file.relative_to(folder)))
            out.writestr(entry, file.read_bytes())
    return archive


def with_rsync(rsync: RsyncFleet, old: Path, new: Path) -> dict[str, int]:
    """A folder is updated both as a tree and as an uncompressed ZIP, and the cheaper way counts."""
    scratch = rsync.lines.folder
    tar = scratch / "release.tar.zst"
    rsync.lines.run(
        PUBLISHER, "tar", "--sort=name", "-caf", tar, "-C", old.parent, old.name
    )
    updates = [pull(rsync, old, new)]
    if old.is_dir():
        archives = stored_zip(old, scratch / "old"), stored_zip(new, scratch / "new")
        updates.append(pull(rsync, *archives))
    return {FIRST: pull(rsync, None, tar), UPDATE: min(updates)}


def padded_bytes(length: int) -> int:
    """This repeats the calculation of SizeClasses and TransferShape."""
    steps = math.ceil(CLASSES_PER_OCTAVE * math.log2(max(1, length / CHUNK_BYTES)))
    return math.ceil(2 ** (steps / CLASSES_PER_OCTAVE)) * ANSWER_BYTES


def received_since(before: int, fleet: FolderFleet, release: Path) -> Received:
    count = received_bytes(fleet.lines) - before
    if not fleet.verified(release, [FOLLOWER]):
        raise OSError(f"the follower's copy of {release} differs")
    transfers = fleet.nodes.api(FOLLOWER, "transfers")["items"]
    # The oldest fetch is the one that did the work.
    fetch = [it for it in transfers if it["capsuleId"] == fleet.capsule_id][-1]
    answers = padded_bytes(fetch.get("patchBytes") or fetch["totalBytes"])
    return Received(count, answers, fleet.publish_seconds)


def with_mesh(fleet: FolderFleet, old: Path, new: Path) -> dict[str, Received]:
    before = received_bytes(fleet.lines)
    with fleet.following(old):
        first = received_since(before, fleet, old)
        before = received_bytes(fleet.lines)
        fleet.update(new)
        return {FIRST: first, UPDATE: received_since(before, fleet, new)}


def measure(lines: Lines, launcher: Path, pairs: dict[str, list[Path]]) -> None:
    # rsync runs before the nodes start, so that their traffic does not count against it.
    rsync = RsyncFleet(lines)
    others = {name: with_rsync(rsync, *pair) for name, pair in pairs.items()}
    fleet = FolderFleet(NodesWithClient(lines, launcher), [FOLLOWER])
    print("| work | padded answers | all bytes | the other tool | publishing |")
    print("|---" * 5 + "|")
    figures = defaultdict(list)
    for name, pair in pairs.items():
        for work, ours in with_mesh(fleet, *pair).items():
            theirs, seconds = others[name][work], ours.publish_seconds
            figures["publishing, s"].append(seconds)
            figures[f"{work}, padded answers"].append(ours.answer_bytes / theirs)
            figures[work].append(ours.interface_bytes / theirs)
            counts = ours.answer_bytes, ours.interface_bytes, theirs
            cells = " | ".join(
                f"{it / 1e6:.2f} MB ({it / theirs:.2f})" for it in counts
            )
            print(f"| {name}: {work} | {cells} | {seconds:.1f} s |", flush=True)
    print("\n| figure | median | worst |\n|---|---|---|")
    for figure, values in figures.items():
        print(f"| {figure} | {median(values):.2f} | {max(values):.2f} |")


def main() -> None:
    root = Path(__file__).resolve().parents[3]
    launcher = os.environ.get("MESH", root / "mesh")
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("--only", nargs="+", choices=PAIRS, default=list(PAIRS))
    add("--cache", type=Path, default=root / "target/pairs", help="keeps the downloads")
    add("--mesh", type=Path, default=launcher, help="a built launcher, or set MESH")
    options = parser.parse_args()
    if os.geteuid() != 0:
        parser.error("the emulated lines need root; run this with sudo")
    pairs = {name: download(name, options.cache.resolve()) for name in options.only}
    # An exit unwinds, so the lines are removed.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    with Lines() as lines:
        lines.build(LINES, "cubic")
        measure(lines, options.mesh.resolve(), pairs)


if __name__ == "__main__":
    main()
