"""Rolls out approved releases to three sites and a folder, and tries unapproved ones in between."""

import json
import random
from collections import Counter
from collections.abc import Callable, Iterator
from functools import partial

from lines import until
from soak_nodes import SoakNodes

PUBLISHER, FOLDER = 4, 3
SITES: dict[int, dict] = {1: {"atNode": True}, 2: {}, 5: {"atNode": True}}
FOLLOWERS = [*SITES, FOLDER]
# This site requires nothing. It shows that only the requirement stops an unapproved release.
UNGUARDED = 5
GUARDED = [host for host in FOLLOWERS if host != UNGUARDED]
LABEL = "stable.shop"
FOLLOW, APPROVALS = f"follows/{LABEL}", "stable--approvals"
UNAPPROVED = "unapproved"
# The change is so large that a node which keeps every patch exceeds the allowed growth.
UNCHANGED_BYTES, CHANGED_BYTES = 1_300_000, 700_000
TIMEOUT_SECONDS = 180


class Rollouts:
    """A step raises OSError if it fails, and AssertionError if an unapproved release runs."""

    def __init__(
        self, nodes: SoakNodes, acknowledged: dict[str, Callable[[], bool]]
    ) -> None:
        self.nodes, self.acknowledged = nodes, acknowledged
        self.folder = nodes.lines.folder
        self.site = self.folder / "site"
        # The followed folder lies in the node's home, so that its working files count as stored.
        self.output = nodes.home(FOLDER) / "shop"
        self.keys = [self.folder / f"maintainer{number}.key" for number in range(3)]
        self.patched: Counter[int] = Counter()
        self.refused: Counter[int] = Counter()
        self.policy = self.make_policy()
        self.site.mkdir()
        draw = random.Random(0)
        (self.site / "unchanged.bin").write_bytes(draw.randbytes(UNCHANGED_BYTES))
        self.follow(self.publish_approved(draw, 0))
        self.addresses = {host: nodes.api(host, FOLLOW)["address"] for host in SITES}
        self.patches_seen = {host: nodes.applied_patches(host) for host in FOLLOWERS}

    def as_maintainer(self, *words: object) -> str:
        return self.nodes.lines.run(PUBLISHER, self.nodes.launcher, "approval", *words)

    def make_policy(self) -> str:
        for key in self.keys:
            self.as_maintainer("key", key)
        members = [f"{key}.pub" for key in self.keys]
        return self.as_maintainer(
            "policy", "--threshold=2", *members, "-o", self.folder / "policy"
        ).strip()

    def follow(self, link: str) -> None:
        for host, options in SITES.items():
            required = [self.policy] if host in GUARDED else []
            follow = {"action": "start", "link": link, "require": required}
            self.nodes.call(host, "PUT", FOLLOW, follow | options)
        self.nodes.cli(FOLDER, "name", "add", "shop", link)
        for host in FOLLOWERS:
            until("the first version", partial(self.runs_at_least, host, 0))

    def roll_out(self, draw: random.Random, number: int) -> None:
        try:
            if number % 3 == 1:
                self.try_unapproved(draw)
        except OSError as failure:
            print(f"The unapproved release was not judged everywhere: {failure}")
        self.publish_approved(draw, number)
        checks = {
            f"version {number} on node {host}": partial(
                self.runs_at_least, host, number
            )
            for host in FOLLOWERS
        }
        self.acknowledged.update(checks)
        for host, (name, check) in zip(FOLLOWERS, checks.items(), strict=True):
            until(name, check, TIMEOUT_SECONDS)
            # A restart resets the node's counter, so only a rise counts.
            applied = self.nodes.applied_patches(host)
            self.patched[host] += applied > self.patches_seen[host]
            self.patches_seen[host] = applied

    def build(self, draw: random.Random, page: str) -> None:
        (self.site / "index.html").write_text(page)
        (self.site / "changed.bin").write_bytes(draw.randbytes(CHANGED_BYTES))

    def await_publisher(self) -> None:
        until("the publisher", lambda: self.nodes.victim != PUBLISHER)
        # A publisher that has just come back would end with status 75 without a link.
        until("a link", lambda: self.nodes.api(PUBLISHER, "status").get("links"))

    def publish(self, *options: object) -> dict:
        self.await_publisher()
        words = "capsule", "publish", self.site, "--as", LABEL, "--retain=2", "--json"
        return json.loads(self.nodes.cli(PUBLISHER, *words, *options))

    def publish_approved(self, draw: random.Random, number: int) -> str:
        self.build(draw, f"version {number}")
        self.await_publisher()
        request = self.folder / "request"
        self.nodes.cli(
            PUBLISHER,
            *("approval", "request", self.site, "--as", LABEL, "-o", request),
            *("--policy", self.folder / "policy", "--version-label", number),
        )
        options = []
        for key in draw.sample(self.keys, 2):
            approval = key.with_suffix(".approval")
            self.as_maintainer("sign", request, self.site, "--key", key, "-o", approval)
            options.append(f"--approval={approval}")
        return self.publish(*options)["link"]

    def try_unapproved(self, draw: random.Random) -> None:
        """Moves the label to a new release, and leaves the previous approvals beside it."""
        self.build(draw, UNAPPROVED)
        self.await_publisher()
        approvals = self.nodes.ask(PUBLISHER, "GET", "zones/shop")["labels"].get(
            APPROVALS
        )
        label = f"zones/shop/labels/{APPROVALS}"
        self.nodes.call(PUBLISHER, "DELETE", label)
        capsule = self.publish("--version-label", UNAPPROVED)["capsule"]["capsuleId"]
        self.nodes.call(PUBLISHER, "PUT", label, {"target": approvals})
        until(
            f"the unapproved release on node {UNGUARDED}",
            lambda: self.version(UNGUARDED) == UNAPPROVED,
            TIMEOUT_SECONDS,
        )
        for host in GUARDED:
            refuses = partial(self.refuses, host, capsule)
            until(f"the refusal of node {host}", refuses, TIMEOUT_SECONDS)
            self.refused[host] += 1

    def refuses(self, host: int, capsule: str) -> bool:
        if host == FOLDER:
            refused = "requirement is not met" in self.update_folder()
        else:
            follow = self.nodes.ask(host, "GET", FOLLOW)
            wanted = (follow.get("wanted") or {}).get("capsuleId")
            refused = (wanted, follow.get("problemCode")) == (capsule, "proof-required")
        return self.version(host).isdigit() and refused

    def update_folder(self) -> str:
        """Returns the command's error, which is empty if it has succeeded."""
        until("the folder's node", lambda: self.nodes.victim != FOLDER)
        words = "follow", LABEL, "-o", self.output, "--atomic", "--once"
        try:
            self.nodes.cli(FOLDER, *words, "--require", self.policy)
        except OSError as failure:
            return str(failure)
        return ""

    def version(self, host: int) -> str:
        """Returns what runs. The previous version reveals a switch between two calls."""
        if host == FOLDER:
            page = self.output / "index.html"
            seen = [page.read_text().removeprefix("version ") if page.exists() else ""]
        else:
            follow = self.nodes.ask(host, "GET", FOLLOW)
            seen = [
                (follow.get(which) or {}).get("version", "")
                for which in ("running", "previous")
            ]
        assert host == UNGUARDED or UNAPPROVED not in seen, (
            f"node {host} has run an unapproved release"
        )
        return seen[0]

    def runs_at_least(self, host: int, number: int) -> bool:
        def arrived() -> bool:
            version = self.version(host)
            return version.isdigit() and int(version) >= number

        if host == FOLDER and not arrived():
            self.update_folder()
        return arrived()

    def unused(self) -> Iterator[str]:
        """Prints what each follower has done, and names what the run has failed to show."""
        for host in FOLLOWERS:
            print(
                f"Node {host} used patches for {self.patched[host]} of the updates,",
                f"and refused {self.refused[host]} of the unapproved releases.",
            )
            if not self.patched[host]:
                yield f"node {host} must apply a patch"
            if host in GUARDED and not self.refused[host]:
                yield f"node {host} must refuse an unapproved release"
