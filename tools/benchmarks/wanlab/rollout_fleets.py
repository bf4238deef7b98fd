"""Hosts keep a copy of the publisher's site, either as followers in the mesh or with rsync."""

import contextlib
import json
import shlex
import shutil
import subprocess
import sys
import time
from collections.abc import Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from http.client import HTTPException
from pathlib import Path

import web
from crowd_lines import PUBLISHER, TIMEOUT_SECONDS, sent_bytes
from lines import Lines, address, stop, until
from mesh_network import SOCKS_PORT
from nodes import Nodes

FOLLOWERS = range(2, 10)
CHANGED_PAGE = "changed.html"


def same_files(release: Path, copy: Path) -> bool:
    """The copy is a folder, also if the release is a single file."""
    words = "diff", "-rq", "--exclude=.mesh-follow*", release, copy
    return subprocess.run(words, stdout=sys.stderr, check=False).returncode == 0


class RelayingNodes(Nodes):
    """Every node has the default settings, so the followers also relay for each other."""

    def settings(self, host: int) -> list[str]:
        return [self.advertisement(host)]


def publish(nodes: Nodes, release: Path) -> dict:
    """The release's zone is named after its file or folder."""
    words = "capsule", "publish", release, "--as", f"stable.{release.name}", "--json"
    return json.loads(nodes.cli(PUBLISHER, *words))


class FolderFleet:
    """Each follower runs "mesh follow -o", whose hook records when a release was installed."""

    def __init__(
        self,
        nodes: Nodes,
        hosts: Sequence[int] = FOLLOWERS,
        options: Sequence[str] = (),
    ) -> None:
        self.nodes, self.lines, self.hosts = nodes, nodes.lines, hosts
        self.options = options
        # The publisher has sent this many bytes for the first downloads, and one such download costs that many.
        self.first_sent_bytes, self.first_download_bytes = 0, 0
        # These two describe the latest release.
        self.capsule_id, self.publish_seconds = "", 0.0

    def copy(self, release: Path, host: int) -> Path:
        return self.lines.folder / f"followed-{release.name}-{host}"

    def publish(self, release: Path) -> dict:
        began = time.time()
        published = publish(self.nodes, release)
        self.publish_seconds = time.time() - began
        self.capsule_id = published["capsule"]["capsuleId"]
        return published

    @contextlib.contextmanager
    def following(self, release: Path) -> Iterator[None]:
        published = self.publish(release)
        before = sent_bytes(self.lines, PUBLISHER)
        with contextlib.ExitStack() as stack:
            for host in self.hosts:
                self.nodes.cli(host, "name", "add", release.name, published["link"])
            for host in self.hosts:
                stack.callback(stop, self.start(release, host))
            if len(self.await_switches(published, time.time())) < len(self.hosts):
                raise TimeoutError("the first version did not reach every follower")
            self.first_sent_bytes = sent_bytes(self.lines, PUBLISHER) - before
            self.first_download_bytes = published["cost"]["firstDownloadBytes"]
            yield

    def start(self, release: Path, host: int) -> subprocess.Popen:
        hook = f"touch {shlex.quote(str(self.lines.folder))}/$MESH_CAPSULE_ID-{host}"
        label = f"stable.{release.name}"
        words = "follow", label, "-o", self.copy(release, host), "--exec", hook
        data = f"--data={self.nodes.home(host)}"
        return self.lines.start(
            host, f"follow{host}", self.nodes.launcher, *words, *self.options, data
        )

    def update(self, release: Path) -> dict[int, float]:
        began = time.time()
        return self.await_switches(self.publish(release), began)

    def await_switches(self, published: dict, began: float) -> dict[int, float]:
        seconds = {}
        for host in self.hosts:
            mark = self.lines.folder / f"{published['capsule']['capsuleId']}-{host}"
            while not mark.exists() and time.time() < began + TIMEOUT_SECONDS:
                time.sleep(0.1)
            if mark.exists():
                seconds[host] = mark.stat().st_mtime - began
            else:
                sys.stderr.write(f"node {host}: {self.lines.log(f'follow{host}')}\n")
        return seconds

    def verified(self, release: Path, hosts: Iterable[int]) -> list[int]:
        return [host for host in hosts if same_files(release, self.copy(release, host))]


class SiteFleet:
    """Each follower's node serves the site."""

    def __init__(self, nodes: Nodes, public: bool) -> None:
        self.nodes, self.lines, self.public = nodes, nodes.lines, public

    @contextlib.contextmanager
    def following(self, site: Path) -> Iterator[None]:
        self.follow = f"follows/stable.{site.name}"
        published = publish(self.nodes, site)
        entry = {"action": "start", "link": published["link"], "atNode": self.public}
        for host in FOLLOWERS:
            follow = partial(self.nodes.call, host, "PUT", self.follow, entry)
            until(f"node {host} to find the zone", follow, TIMEOUT_SECONDS)
        if len(self.await_switches(published, time.time())) < len(FOLLOWERS):
            raise TimeoutError("the first version did not reach every follower")
        yield
        for host in FOLLOWERS:
            self.nodes.call(host, "DELETE", self.follow)

    def update(self, site: Path) -> dict[int, float]:
        began = time.time()
        return self.await_switches(publish(self.nodes, site), began)

    def await_switches(self, published: dict, began: float) -> dict[int, float]:
        seconds = {}
        for host in FOLLOWERS:
            while True:
                follow = self.nodes.api(host, self.follow)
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
        name = self.nodes.api(host, self.follow)["address"]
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
        # Each version goes into a new folder with this number.
        self.number = 0
        self.served.mkdir()
        config = lines.folder / "rsyncd.conf"
        config.write_text(
            f"reverse lookup = no\nlisten backlog = 32\n[sites]\npath = {self.served}\n"
        )
        daemon = "rsync", "--daemon", "--no-detach", f"--config={config}"
        lines.start(PUBLISHER, "rsync", *daemon)
        until("rsync", partial(lines.run, FOLLOWERS[0], "rsync", self.url), 30)

    def copy(self, site: Path, host: int) -> Path:
        return self.lines.folder / f"{site.name}-{host}-{self.number}"

    def install(self, site: Path) -> None:
        self.number = 0
        for host in FOLLOWERS:
            shutil.copytree(site, self.copy(site, host))

    def update(self, site: Path) -> dict[int, float]:
        earlier = {host: self.copy(site, host) for host in FOLLOWERS}
        self.number += 1
        began = time.time()

        def pull(host: int) -> float:
            source = f"{self.url}/{site.name}/"
            options = "-rt", "--fsync", f"--link-dest={earlier[host]}"
            self.lines.run(host, "rsync", *options, source, self.copy(site, host))
            return time.time() - began

        with ThreadPoolExecutor(len(FOLLOWERS)) as threads:
            return dict(zip(FOLLOWERS, threads.map(pull, FOLLOWERS)))

    def verified(self, site: Path, hosts: Iterable[int]) -> list[int]:
        expected = (site / CHANGED_PAGE).read_bytes()
        pages = {host: self.copy(site, host) / CHANGED_PAGE for host in hosts}
        return [host for host, page in pages.items() if page.read_bytes() == expected]
