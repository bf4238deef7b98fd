#!/usr/bin/env python3
"""Installs the capsules that one trusted node orders, and polls nothing.

Usage: manager.py NODE_DATA_FOLDER TRUSTED_ADDRESS OWN_FOLDER
"""

import http.client
import json
import re
import shutil
import sqlite3
import sys
import time
import urllib.error
import urllib.request
from pathlib import Path
from typing import Any

STREAM = "events?type=capsule-learned,transfer-done,transfer-failed&topic=install"
# The node sends a comment every 15 s, so a longer silence is a broken connection.
SILENCE_SECONDS = 30
SCHEMA = """
create table if not exists position (only integer primary key, id integer);
insert or ignore into position values (0, 0);
create table if not exists orders (event_id text, capsule text);
"""


class Manager:
    def __init__(self, node: Path, trusted: str, folder: Path) -> None:
        self.gateway, self.trusted, self.folder = node / "gateway", trusted, folder
        folder.mkdir(parents=True, exist_ok=True)
        self.db = sqlite3.connect(folder / "manager.db")
        self.db.executescript(SCHEMA)
        self.opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def call(
        self, method: str, path: str, headers: dict[str, str]
    ) -> http.client.HTTPResponse:
        """Reads the address and the token each time, because a restart can change them."""
        url = (self.gateway / "admin-url").read_text().strip() + "api/v1/" + path
        token = (self.gateway / "admin-token").read_text().strip()
        headers = headers | {"Authorization": f"Bearer {token}"}
        request = urllib.request.Request(url, method=method, headers=headers)
        return self.opener.open(request, timeout=SILENCE_SECONDS)

    def follow(self) -> None:
        (last_id,) = self.db.execute("select id from position").fetchone()
        with self.call("GET", STREAM, {"Last-Event-ID": str(last_id)}) as stream:
            self.advance_all()
            for line in stream:
                if line.startswith(b"data:") and line.endswith(b"\n"):
                    self.take(json.loads(line[5:]))

    def take(self, event: dict[str, Any]) -> None:
        order = event["operatorEvent"]
        capsule = (order or event)["attributes"].get("capsuleId", "").lower()
        # The order and the position share a transaction, so a kill neither loses nor repeats an order.
        with self.db:
            if order and order["issuer"] == self.trusted:
                row = (order["eventId"], capsule)
                self.db.execute("insert into orders values (?, ?)", row)
            self.db.execute("update position set id = ?", (event["id"],))
        if event["type"] == "gap":
            print("Events are missing:", event["attributes"]["types"], flush=True)
            self.advance_all()
        elif event["type"] == "transfer-failed":
            print(capsule, event["attributes"]["failure"], flush=True)
        elif self.db.execute(
            "select 1 from orders where capsule = ?", (capsule,)
        ).fetchone():
            self.advance(capsule)

    def advance_all(self) -> None:
        for (capsule,) in self.db.execute("select distinct capsule from orders"):
            self.advance(capsule)

    def advance(self, capsule: str) -> None:
        """Takes the next step that is possible now. A later event leads to the one after it."""
        if (
            not re.fullmatch("[0-9a-f]{64}", capsule)
            or (self.folder / capsule).exists()
        ):
            return
        try:
            with self.call("GET", f"capsules/{capsule}", {}) as answer:
                held = json.load(answer)["held"]
            if held:
                self.install(capsule)
            else:
                self.call("POST", f"capsules/{capsule}/fetch", {}).close()
        except urllib.error.HTTPError as refusal:
            # An unknown capsule will bring capsule-learned, and a fetch that has just ended will bring transfer-done.
            if refusal.code not in (404, 409):
                raise

    def install(self, capsule: str) -> None:
        part = self.folder / "download.part"
        with self.call("GET", f"capsules/{capsule}/content", {}) as content:
            with part.open("wb") as out:
                shutil.copyfileobj(content, out)
            if content.length:
                raise OSError("the node has sent only a part of the content")
        part.rename(self.folder / capsule)
        print("Installed", capsule, flush=True)


def main() -> None:
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    manager = Manager(Path(sys.argv[1]), sys.argv[2], Path(sys.argv[3]))
    while True:
        try:
            manager.follow()
        except (OSError, http.client.HTTPException) as failure:
            print("Connecting again:", failure, flush=True)
        time.sleep(1)


if __name__ == "__main__":
    main()
