"""Nine hosts keep a copy of the publisher's site, either as followers in the mesh or with rsync."""

import contextlib
import json
import shutil
import sys
import time
from collections.abc import Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from http.client import HTTPException
from pathlib import Path

import web
from crowd_lines import PUBLISHER, TIMEOUT_SECONDS
from lines import Lines, address, until
from mesh_network import SOCKS_PORT
from nodes import Nodes

FOLLOWERS = range(2, 11)
CHANGED_PAGE = "page200.html"
MODES = {"public": {"atNode": True}, "hidden": {}}


class MeshFleet(Nodes):
    """Each site has a zone of its own, which is named after its folder."""

    def settings(self, host: int) -> list[str]:
        return [self.advertisement(host)]

    def publish(self, site: Path) -> dict:
        words = "capsule", "publish", site, "--as", f"stable.{site.name}", "--json"
        return json.loads(self.cli(PUBLISHER, *words))

    @contextlib.contextmanager
    def following(self, site: Path, options: dict) -> Iterator[None]:
        self.follow = f"follows/stable.{site.name}"
        published = self.publish(site)
        entry = {"action": "start", "link": published["link"]} | options
        for host in FOLLOWERS:
            self.call(host, "PUT", self.follow, entry)
        if len(self.await_switches(published, time.time())) < len(FOLLOWERS):
            raise TimeoutError("the first version did not reach every follower")
        yield
        for host in FOLLOWERS:
            self.call(host, "DELETE", self.follow)

    def update(self, site: Path) -> dict[int, float]:
        began = time.time()
        return self.await_switches(self.publish(site), began)

    def await_switches(self, published: dict, began: float) -> dict[int, float]:
        seconds = {}
        for host in FOLLOWERS:
            while True:
                follow = self.api(host, self.follow)
                running = follow.get("running") or {}
                if running.get("capsuleId") == published["capsule"]["capsuleId"]:
                    seconds[host] = follow["switchedAtMillis"] / 1e3 - began
                    break
                if time.time() > began + TIMEOUT_SECONDS:
                    sys.stderr.write(f"node {host}: {json.dumps(follow)}\n")
                    break
                time.sleep(0.25)
        return seconds

    def verified(self, site: Path, hosts: Iterable[int]) -> list[int]:
        expected = (site / CHANGED_PAGE).read_bytes()
        with ThreadPoolExecutor(len(FOLLOWERS)) as threads:
            pages = zip(hosts, threads.map(self.visit, hosts))
            return [host for host, page in pages if page == expected]

    def visit(self, host: int) -> bytes | None:
        name = self.api(host, self.follow)["address"]
        visitor = web.over_socks(self.lines, SOCKS_PORT, name, client=PUBLISHER)
        try:
            with visitor.connect() as connection:
                connection.request("GET", f"/{CHANGED_PAGE}")
                return connection.getresponse().read()
        except (OSError, HTTPException) as failure:
            sys.stderr.write(f"the visit to node {host} failed: {failure}\n")
            return None


class RsyncFleet:
    """All hosts pull from the publisher's daemon at once, directly and without encryption."""

    def __init__(self, lines: Lines) -> None:
        self.lines, self.served = lines, lines.folder / "sites"
        self.url = f"rsync://{address(PUBLISHER)}/sites"
        self.served.mkdir()
        config = lines.folder / "rsyncd.conf"
        config.write_text(
            f"reverse lookup = no\nlisten backlog = 32\n[sites]\npath = {self.served}\n"
        )
        daemon = "rsync", "--daemon", "--no-detach", f"--config={config}"
        lines.start(PUBLISHER, "rsync", *daemon)
        until("rsync", partial(lines.run, FOLLOWERS[0], "rsync", self.url), 30)

    def copy(self, site: Path, host: int) -> Path:
        return self.lines.folder / f"{site.name}-{host}"

    def install(self, site: Path) -> None:
        for host in FOLLOWERS:
            shutil.copytree(site, self.copy(site, host))

    def update(self, site: Path) -> dict[int, float]:
        began = time.time()

        def pull(host: int) -> float:
            source = f"{self.url}/{site.name}/"
            self.lines.run(host, "rsync", "-rt", source, self.copy(site, host))
            return time.time() - began

        with ThreadPoolExecutor(len(FOLLOWERS)) as threads:
            return dict(zip(FOLLOWERS, threads.map(pull, FOLLOWERS)))

    def verified(self, site: Path, hosts: Iterable[int]) -> list[int]:
        expected = (site / CHANGED_PAGE).read_bytes()
        pages = {host: self.copy(site, host) / CHANGED_PAGE for host in hosts}
        return [host for host, page in pages.items() if page.read_bytes() == expected]
