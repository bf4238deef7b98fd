"""Measures the bytes that a node stores although no user has asked it to keep them.

Published capsules, fetched capsules and shares rightly pile up, so their files are left out.
So are the folders of an atomic follow, which keeps up to 100 releases, more than a run makes.
Everything else must level off: releases' capsules, patches, caches, withdrawn shares and records.
The sizes come from the disk, because a node does not report the files that it has forgotten.
"""

import contextlib
import os
import re
from pathlib import Path

ID = re.compile(r"[0-9a-f]{64}")
RELEASE_FOLDER = re.compile(r"\w+\.releases/\d+-[0-9a-f]{8}/")
# A quiet database can take more than an hour to fill its log, which SQLite then reuses.
DATABASE_LOG_BYTES = 8 << 20


def files(folder: Path) -> list[str]:
    return [
        os.path.relpath(f"{parent}/{name}", folder)
        for parent, _, names in os.walk(folder)
        for name in names
    ]


def surplus_bytes(folder: Path, kept_ids: set[str]) -> dict[str, int]:
    """Returns the size of each file whose path names no kept capsule or zone."""
    sizes = {}
    for name in files(folder):
        if kept_ids.isdisjoint(ID.findall(name)) and not RELEASE_FOLDER.match(name):
            allowed = DATABASE_LOG_BYTES if name.endswith("-wal") else 0
            with contextlib.suppress(FileNotFoundError):
                sizes[name] = max(0, (folder / name).lstat().st_size - allowed)
    return sizes
