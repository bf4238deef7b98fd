#!/usr/bin/env python3
"""Times sharing beside restic, croc and Syncthing, which must be on the path, and compares every copy.

Linux. It runs in a network namespace of its own that has only loopback, and needs 8 GB in TMPDIR.
"""

import argparse
import contextlib
import os
import shutil
import sys
import tempfile
import time
from pathlib import Path
from statistics import median

from processes import run, seconds, until
from programs import Croc, Mesh, MeshWithoutNodes, Restic, Syncthing

FILES = 5_000
CHANGED_BYTES = 200_000
PEERS = {
    "transfers": "croc",
    "no-node": "croc",
    "updates": "restic",
    "watch": "syncthing",
}


def row(work: str, ours: list[float], peer: str, theirs: list[float]) -> None:
    mesh, other = median(ours), median(theirs)
    print(
        f"| {work} | {mesh:.2f} s | {peer} | {other:.2f} s | {mesh / other:.2f} |",
        f"{max(ours):.2f} s | {max(theirs):.2f} s |",
        flush=True,
    )


def updates(mesh: Mesh, megabytes: int, runs: int) -> None:
    folder = mesh.home / f"folder-{megabytes}"
    copy = mesh.home / f"copy-{megabytes}"
    files = [folder / f"album-{i // 100}" / f"photo-{i}" for i in range(FILES)]
    for file in files:
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(os.urandom(megabytes * 1_000_000 // FILES))
    restic = Restic(mesh.home / f"restic-{megabytes}")
    what = f"{FILES:,} files, {megabytes:,} MB"
    row(
        f"{what}: first `share`",
        [seconds(mesh.share, folder)],
        "restic",
        [seconds(restic.backup, folder)],
    )
    mesh.follow(folder, copy)
    shares, follows, backups = [], [], []
    for file in files[FILES // 2 :][:runs]:
        file.write_bytes(os.urandom(CHANGED_BYTES))
        shares.append(seconds(mesh.share, folder))
        follows.append(seconds(mesh.follow, folder, copy))
        backups.append(seconds(restic.backup, folder))
    run("diff", "-r", folder, copy)
    row(f"{what}, one changed: `share`", shares, "restic", backups)
    row(f"{what}, one changed: `follow --once`", follows, "restic", backups)


def transfers(
    mesh: Mesh | MeshWithoutNodes, croc: Croc, what: str, size: int, runs: int
) -> None:
    file = mesh.home / "sent"
    file.write_bytes(os.urandom(size))
    times: dict[Croc | Mesh | MeshWithoutNodes, list[float]] = {croc: [], mesh: []}
    for _ in range(runs):
        for program, taken in times.items():
            with tempfile.TemporaryDirectory(dir=mesh.home) as received:
                taken.append(seconds(program.send, file, Path(received)))
                run("cmp", file, Path(received) / file.name)
    row(f"{what}: `share` and `get`", times[mesh], "croc", times[croc])


def without_nodes(options: argparse.Namespace, home: Path) -> None:
    with contextlib.ExitStack() as stack:
        mesh = MeshWithoutNodes(options.launcher, home, stack)
        transfers(
            mesh, Croc(home, stack), "10 kB, no running node", 10_000, options.runs
        )
        if options.baseline:
            earlier = MeshWithoutNodes(options.baseline.resolve() / "mesh", home, stack)
            earlier.mesh("alice", "share", mesh.home / "sent")
            ours, theirs = [], []
            for _ in range(options.runs):
                ours.append(seconds(mesh.list_zones))
                theirs.append(seconds(earlier.list_zones))
            row("no running node: `zone list`", ours, "baseline", theirs)


def delays(program: Mesh | Syncthing, folder: Path, runs: int) -> list[float]:
    copy = folder.with_name(folder.name + "-copy")

    def save() -> None:
        content = os.urandom(10_000)
        (folder / "notes").write_bytes(content)
        until("the file has arrived", lambda: has(copy / "notes", content))

    folder.mkdir()
    (folder / "notes").write_text("first")
    taken = []
    with program.syncing(folder, copy):
        until("the folder has arrived", lambda: has(copy / "notes", b"first"))
        for _ in range(runs):
            time.sleep(3)
            taken.append(seconds(save))
    return taken


def has(file: Path, content: bytes) -> bool:
    try:
        return file.read_bytes() == content
    except FileNotFoundError:
        return False


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", nargs="+", choices=PEERS, default=list(PEERS))
    parser.add_argument(
        "--megabytes",
        type=int,
        default=1_000,
        help="of the larger folder; the large file has 40 %% of it",
    )
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument(
        "--checkout",
        type=Path,
        default=Path(__file__).resolve().parents[3],
        help="a built checkout; the variable MESH overrides its launcher",
    )
    parser.add_argument(
        "--baseline",
        type=Path,
        help="another built checkout, beside which no-node times mesh zone list",
    )
    parser.add_argument("--isolated", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    options.launcher = Path(os.environ.get("MESH", options.checkout / "mesh")).resolve()
    if options.runs < 1 or options.megabytes < 10:
        parser.error("--runs takes at least 1, and --megabytes at least 10")
    for name in options.only:
        if not shutil.which(PEERS[name]):
            parser.error(f"{PEERS[name]} is not on the path; conda-forge has it")
    return options


def main() -> None:
    options = parse()
    if not options.isolated:
        os.execvp(
            "unshare",
            [
                "unshare",
                "--net",
                "--map-root-user",
                sys.executable,
                "-B",
                *sys.argv,
                "--isolated",
            ],
        )
    run("ip", "link", "set", "lo", "up")
    with contextlib.ExitStack() as stack:
        home = Path(
            stack.enter_context(tempfile.TemporaryDirectory(prefix="mesh-benchmark-"))
        )
        print("| work | mesh | peer | its time | ratio | our worst | its worst |")
        print("|---" * 7 + "|")
        if "no-node" in options.only:
            without_nodes(options, home)
        if set(options.only) == {"no-node"}:
            return
        mesh = Mesh(options.launcher, home, stack)
        if "updates" in options.only:
            updates(mesh, options.megabytes // 10, options.runs)
            updates(mesh, options.megabytes, options.runs)
        if "transfers" in options.only:
            croc = Croc(home, stack)
            large = options.megabytes * 4 // 10
            transfers(mesh, croc, f"{large} MB", large * 1_000_000, options.runs)
            transfers(mesh, croc, "10 kB", 10_000, options.runs)
        if "watch" in options.only:
            theirs = delays(Syncthing(home), home / "synced", options.runs)
            row(
                "from saving a file until the follower has it",
                delays(mesh, home / "watched", options.runs),
                "Syncthing",
                theirs,
            )


if __name__ == "__main__":
    main()
