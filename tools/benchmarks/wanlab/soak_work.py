"""Does the work of users, and remembers a check for everything that a node acknowledges."""

import json
import random
from collections.abc import Callable
from functools import partial
from hashlib import sha256
from pathlib import Path

import web
from lines import until
from mesh_network import SOCKS_PORT
from soak_nodes import CURRENT, HOSTS, SoakNodes
from soak_rollouts import SITES, TIMEOUT_SECONDS, UNAPPROVED, UNGUARDED, Rollouts

MIRRORS, OWNERS = [2, 3, 6], [1, 4, 5, 7, 8]


class Work:
    """Each kind of work raises OSError if it fails, and AssertionError for wrong bytes."""

    def __init__(self, nodes: SoakNodes, proved: Path) -> None:
        self.nodes, self.proved, self.folder = nodes, proved, nodes.lines.folder
        self.acknowledged: dict[str, Callable[[], bool]] = {}
        # Users have asked the nodes to keep these capsules and zones.
        self.kept_ids: set[str] = set()
        for owner in OWNERS:
            for mirror in MIRRORS:
                until("a ticket", partial(self.invite, owner, mirror))
        self.rollouts = Rollouts(nodes, self.acknowledged)

    def invite(self, owner: int, mirror: int) -> bool:
        self.nodes.use_mirror(owner, mirror)
        return True

    def online(self, draw: random.Random, hosts: list[int], count: int) -> list[int]:
        """Users begin work only at nodes that are up, but a fault may come at any time."""
        order = draw.sample(hosts, len(hosts))
        return [host for host in order if host != self.nodes.victim][:count]

    def crowd(self, draw: random.Random, number: int) -> None:
        publisher, *fetchers = self.online(draw, HOSTS, 6)
        content = draw.randbytes(draw.randint(600_000, 3_000_000))
        path = f"capsules?name=crowd&version={number}"
        self.spread(
            self.nodes.ask(publisher, "POST", path, content),
            content,
            publisher,
            fetchers,
        )

    def proof(self, draw: random.Random, number: int) -> None:
        publisher, *fetchers = self.online(draw, CURRENT, 3)
        folder = self.proved / draw.choice(["first", "good", "broken"])
        key = folder / "verification_key.json", "--hash-inputs=1,2"
        name = self.nodes.lines.run(publisher, self.nodes.launcher, "proof", "id", *key)
        published = self.nodes.cli(
            publisher,
            *("capsule", "publish", folder / "site.zip", "--json", "--key", *key),
            *("--proof", folder / "proof.json", "--inputs", folder / "public.json"),
            *("--name=proved", "--version-label", number),
        )
        content = (folder / "site.zip").read_bytes()
        self.spread(
            json.loads(published),
            content,
            publisher,
            fetchers,
            f"?require={name.strip()}",
        )

    def spread(
        self,
        published: dict,
        content: bytes,
        publisher: int,
        fetchers: list[int],
        query: str = "",
    ) -> None:
        self.kept_ids.add(published["capsule"]["capsuleId"])
        capsule = f"capsules/{published['capsule']['capsuleId']}"
        holds = partial(self.holds, capsule, sha256(content).digest())
        self.acknowledged[f"{capsule} on node {publisher}"] = partial(holds, publisher)
        for host in fetchers:
            until(
                f"the manifest on node {host}",
                partial(self.nodes.api, host, capsule),
                TIMEOUT_SECONDS,
            )
        begun = {
            h: self.nodes.ask(h, "POST", f"{capsule}/fetch{query}") for h in fetchers
        }
        for host, transfer in begun.items():
            path = f"transfers/{transfer['transferId']}"
            ended = until(
                f"the fetch on node {host}",
                partial(self.ended, host, path),
                TIMEOUT_SECONDS,
            )
            if ended["state"] != "done":
                raise OSError(
                    f"the fetch on node {host} failed: {ended.get('failure')}"
                )
            self.acknowledged[f"{capsule} on node {host}"] = partial(holds, host)

    def ended(self, host: int, path: str) -> dict:
        transfer = self.nodes.ask(host, "GET", path)
        return {} if transfer["state"] == "running" else transfer

    def holds(self, capsule: str, digest: bytes, host: int) -> bool:
        return (
            sha256(self.nodes.call(host, "GET", f"{capsule}/content")).digest()
            == digest
        )

    def rollout(self, draw: random.Random, number: int) -> None:
        self.rollouts.roll_out(draw, number)

    def visit(self, draw: random.Random, _: int) -> None:
        (site,) = self.online(draw, list(SITES), 1)
        (host,) = self.online(draw, [h for h in HOSTS if h != site], 1)
        address = self.rollouts.addresses[site]
        try:
            with web.over_socks(
                self.nodes.lines, SOCKS_PORT, address, client=host
            ).connect() as connection:
                connection.request("GET", "/")
                page = connection.getresponse().read()
        except OSError as failure:
            raise OSError(
                f"node {host} did not reach node {site}: {failure}"
            ) from failure
        excused = site == UNGUARDED and page == UNAPPROVED.encode()
        assert excused or page.startswith(b"version "), (
            f"node {site} served {page[:200]!r}"
        )

    def share(self, draw: random.Random, number: int) -> None:
        owner, reader = self.online(draw, OWNERS, 2)
        file = self.folder / f"shared-{number}"
        file.write_bytes(draw.randbytes(draw.randint(1_000, 1_000_000)))
        shared = json.loads(self.nodes.cli(owner, "share", file, "--json"))
        link, zone = shared["link"], shared["zoneId"].removeprefix("zone:")
        self.kept_ids.add(zone)
        name = f"share {number} of node {owner}"
        self.acknowledged[name] = partial(self.reads, draw.choice(OWNERS), link, file)
        assert self.reads(reader, link, file), f"{name} came back wrong"
        if draw.random() < 1 / 4:
            del self.acknowledged[name]
            self.nodes.cli(owner, "withdraw", link)
            self.kept_ids.remove(zone)
            self.acknowledged[f"the withdrawal of {name}"] = partial(
                self.is_withdrawn, reader, link
            )

    def reads(self, host: int, link: str, file: Path) -> bool:
        read = self.nodes.ask(host, "POST", "reads", {"target": link})
        return (
            self.nodes.call(host, "GET", f"reads/{read['readId']}/content")
            == file.read_bytes()
        )

    def is_withdrawn(self, host: int, link: str) -> bool:
        status, answer = self.nodes.request(host, "POST", "reads", {"target": link})
        return status >= 400 and b"withdrawn" in answer
