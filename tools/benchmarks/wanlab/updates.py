#!/usr/bin/python3
"""Counts the bytes that one hidden follower receives for real releases, beside rsync -z and tar.zst.

All counts are taken at the follower's network interface, so they include TCP/IP, and ours include lookups and gossip.
It needs Linux, root, Python 3.11, cc, iproute2, rsync, zstd, Maven and npm, and takes about five minutes.
"""

import argparse
import os
import shutil
import signal
import sys
import tempfile
import zipfile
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


class NodesWithClient(Nodes):
    """The follower relays for nobody, so that it receives only its own traffic."""

    def settings(self, host: int) -> list[str]:
        client = [
            "--set=mesh.discovery.capabilities=store,gossip,verify-chaum-pedersen"
        ]
        return [self.advertisement(host), *(client if host == FOLLOWER else [])]


@dataclass
class Received:
    first_bytes: int
    update_bytes: int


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


def with_rsync(rsync: RsyncFleet, old: Path, new: Path) -> Received:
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
    return Received(pull(rsync, None, tar), min(updates))


def with_mesh(fleet: FolderFleet, old: Path, new: Path) -> Received:
    def received_since(before: int, release: Path) -> int:
        count = received_bytes(fleet.lines) - before
        if not fleet.verified(release, [FOLLOWER]):
            raise OSError(f"the follower's copy of {release} differs")
        return count

    before = received_bytes(fleet.lines)
    with fleet.following(old):
        first = received_since(before, old)
        before = received_bytes(fleet.lines)
        fleet.update(new)
        return Received(first, received_since(before, new))


def comparison(ours: int, theirs: int) -> str:
    return f"{ours / 1e6:.2f} | {theirs / 1e6:.2f} | {ours / theirs:.2f}"


def measure(lines: Lines, launcher: Path, pairs: dict[str, list[Path]]) -> None:
    # rsync runs before the nodes start, so that their traffic does not count against it.
    rsync = RsyncFleet(lines)
    others = {name: with_rsync(rsync, *pair) for name, pair in pairs.items()}
    fleet = FolderFleet(NodesWithClient(lines, launcher), [FOLLOWER])
    print(
        "| software | update, MB | rsync -z | ratio | first download, MB | tar.zst | ratio | publishing the update, s |"
    )
    print("|---" * 8 + "|")
    updates, firsts, seconds = [], [], []
    for name, theirs in others.items():
        ours = with_mesh(fleet, *pairs[name])
        updates.append(ours.update_bytes / theirs.update_bytes)
        firsts.append(ours.first_bytes / theirs.first_bytes)
        seconds.append(fleet.publish_seconds[-1])
        update = comparison(ours.update_bytes, theirs.update_bytes)
        first = comparison(ours.first_bytes, theirs.first_bytes)
        print(f"| {name} | {update} | {first} | {seconds[-1]:.1f} |", flush=True)
    print("\n| figure | median | worst |\n|---|---|---|")
    for figure, values in (
        ("publishing, s", seconds),
        ("update ÷ rsync -z", updates),
        ("first download ÷ tar.zst", firsts),
    ):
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
