#!/usr/bin/env python3
"""Measures how soon and how many receipts, capsules and operator events reach five nodes on loopback, beside gossipsub.

One node sends through REST. An item has arrived once the event streams of all other nodes have shown it, so it is on their disks.
It needs "./mesh build", npm, and Node.js 22 or newer.

"--only=large" instead measures an open mesh of 100 nodes in three JVMs, before and after one of those JVMs is killed.
It needs no npm, but a JDK 25 in JAVA_HOME and about 5 GB of memory.
"""

import argparse
import asyncio
import contextlib
import itertools
import math
import os
import re
import shutil
import subprocess
import tempfile
import time
from collections.abc import AsyncIterator, Awaitable, Callable
from pathlib import Path
from statistics import median

from mesh_nodes import Connection, Node, mesh
from node_hosts import Host, hosted_mesh

HERE = Path(__file__).resolve().parent
NODES = 5
CLIENTS = 64
ROUNDS = 3
ROUND_SECONDS = 10
ARRIVAL_SECONDS = 120
HOLDER_SECONDS = 30
SETTLED_CORES = 0.6
LARGE_LINKS = 8
LARGE_ITEMS = 10
OVERLOAD_CAPSULES = 100
OVERLOAD_PER_SECOND = 10
FILLING = {f"filling{number}": "x" * 250 for number in range(3)}

# This sends the item with that number, and returns its id.
Send = Callable[[Connection, int], Awaitable[str]]


async def send_event(connection: Connection, number: int) -> str:
    event = {"type": "load", "text": f"{number:250}", "attributes": FILLING}
    return str((await connection.call("POST", "operator-events", event))["eventId"])


async def send_capsule(connection: Connection, number: int) -> str:
    path = f"capsules?name=load&version={number}"
    answer = await connection.call("POST", path, os.urandom(1000))
    return str(answer["capsule"]["capsuleId"])


def receipts_about(capsules: list[str]) -> Send:
    async def send(connection: Connection, number: int) -> str:
        asked = {"capsuleId": capsules[number], "kind": "seeded", "anonymous": False}
        answer = await connection.call("POST", "receipts", asked)
        return str(answer["receipt"]["receiptId"])

    return send


@contextlib.asynccontextmanager
async def listening(nodes: list[Node], kind: str, id_name: str) -> AsyncIterator[None]:
    tasks = [asyncio.create_task(node.listen(kind, id_name)) for node in nodes[1:]]
    await asyncio.sleep(1)
    yield
    for task in tasks:
        task.cancel()


async def arrivals(nodes: list[Node], ids: list[str]) -> list[float]:
    """Returns when each item has reached its last node. That is infinite for an item that is lost."""
    deadline = time.monotonic() + ARRIVAL_SECONDS
    while True:
        times = [max(it.arrivals.get(id, math.inf) for it in nodes[1:]) for id in ids]
        if max(times) < math.inf or time.monotonic() > deadline:
            return times
        await asyncio.sleep(0.2)


async def paced(
    nodes: list[Node], send: Send, count: int, per_second: float
) -> tuple[list[str], str]:
    """Sends at a steady rate, and returns the ids with a summary of their delays."""
    began = time.monotonic()

    async def send_when_due(number: int) -> str:
        await asyncio.sleep(began + number / per_second - time.monotonic())
        connection = await nodes[0].connect()
        with contextlib.closing(connection):
            return await send(connection, number)

    ids = await asyncio.gather(*map(send_when_due, range(count)))
    times = enumerate(await arrivals(nodes, ids))
    delays = sorted(at - began - number / per_second for number, at in times)
    p99 = delays[math.ceil(0.99 * count) - 1]
    return ids, f"{median(delays):.3f} s, p99 {p99:.3f}, at worst {delays[-1]:.3f}"


async def burst(
    nodes: list[Node], send: Send, numbers: range, clients: int = CLIENTS
) -> tuple[list[str], float]:
    """Sends without a pause, and returns the ids with how many have arrived a second."""
    began, waiting = time.monotonic(), iter(numbers)

    async def client() -> list[str]:
        connection = await nodes[0].connect()
        with contextlib.closing(connection):
            return [await send(connection, number) for number in waiting]

    sent = await asyncio.gather(*(client() for _ in range(clients)))
    ids = list(itertools.chain(*sent))
    return ids, len(ids) / (max(await arrivals(nodes, ids)) - began)


async def rates(nodes: list[Node], send: Send, count: int) -> list[float]:
    """The first burst only warms the nodes up."""
    rounds = [range(it * count, (it + 1) * count) for it in range(ROUNDS + 1)]
    return [(await burst(nodes, send, numbers))[1] for numbers in rounds][1:]


async def share_with_holders(node: Node) -> float:
    known: list[bool] = []
    cursor: str | None = ""
    while cursor is not None:
        page = await node.call("GET", f"capsules?limit=200&cursor={cursor}")
        known += [bool(capsule["holders"]) for capsule in page["items"]]
        cursor = page["nextCursor"]
    return sum(known) / len(known)


def gossipsub(folder: Path) -> list[float]:
    for name in "package.json", "gossipsub.mjs":
        shutil.copy(HERE / name, folder)
    subprocess.run(["npm", "install", "--silent"], cwd=folder, check=True)
    command = ["node", str(folder / "gossipsub.mjs"), str(ROUNDS), str(ROUND_SECONDS)]
    done = subprocess.run(command, stdout=subprocess.PIPE, check=True, timeout=300)
    return [float(line) for line in done.stdout.split()]


def row(work: str, figure: str, beside: str = "") -> None:
    print(f"| {work} | {figure} | {beside} |", flush=True)


def rate_row(work: str, ours: list[float], theirs: list[float]) -> None:
    ratio, worst = median(ours) / median(theirs), min(ours) / max(theirs)
    figure = f"{median(ours):.0f} a second, at worst {min(ours):.0f}"
    row(work, figure, f"{ratio:.2f} × gossipsub, at worst {worst:.2f}")


async def open_mesh(folder: Path) -> None:
    async with mesh(folder / "open", NODES, closed=False) as nodes:
        async with listening(nodes, "capsule-learned", "capsuleId"):
            capsules, _ = await paced(nodes, send_capsule, 200, 20)
        async with listening(nodes, "receipt-verified", "receiptId"):
            _, delays = await paced(nodes, receipts_about(capsules), 200, 5)
            row("open mesh: named receipts at 5 a second", delays)
        async with listening(nodes, "capsule-learned", "capsuleId"):
            _, delays = await paced(nodes, send_capsule, 600, 20)
            row("open mesh: capsules at 20 a second", delays)
        async with listening(nodes, "operator-event", "eventId"):
            _, delays = await paced(nodes, send_event, 100, 5)
            row("open mesh: operator events at 5 a second", delays)
        async with listening(nodes, "capsule-learned", "capsuleId"):
            await burst(nodes, send_capsule, range(2_000), clients=4)
        await asyncio.sleep(HOLDER_SECONDS)
        share = min([await share_with_holders(node) for node in nodes[1:]])
        row("open mesh: capsules with a known holder after a burst", f"{share:.1%}")


async def closed_mesh(folder: Path, theirs: list[float]) -> None:
    async with mesh(folder / "closed", NODES, closed=True) as nodes:
        async with listening(nodes, "operator-event", "eventId"):
            ours = await rates(nodes, send_event, 10_000)
            rate_row("closed mesh: operator events of 1 kB", ours, theirs)
        async with listening(nodes, "capsule-learned", "capsuleId"):
            numbers = range((ROUNDS + 1) * 1_000)
            capsules, rate = await burst(nodes, send_capsule, numbers, clients=4)
            rate_row("closed mesh: capsules of 1 kB", [rate], theirs)
        async with listening(nodes, "receipt-verified", "receiptId"):
            ours = await rates(nodes, receipts_about(capsules), 1_000)
            rate_row("closed mesh: named receipts", ours, theirs)


async def seconds_until(condition: Callable[[], Awaitable[bool]]) -> str:
    """Pauses longer after a costly poll, so that the nodes keep the processors."""
    began = time.monotonic()
    async with asyncio.timeout(ARRIVAL_SECONDS):
        while True:
            asked = time.monotonic()
            if await condition():
                return f"{time.monotonic() - began:.1f} s"
            await asyncio.sleep(min(3, 0.05 + 4 * (time.monotonic() - asked)))


async def link_counts(nodes: list[Node]) -> list[int]:
    """Counts only links among these nodes, because a status could still count one to a node that has just been killed."""
    alive = {(await node.call("GET", "status"))["onionAddress"] for node in nodes}
    pages = [await node.call("GET", "peers?limit=200") for node in nodes]
    return [
        sum(it["linked"] and it["onionAddress"] in alive for it in page["items"])
        for page in pages
    ]


@contextlib.asynccontextmanager
async def converging(nodes: list[Node], name: str) -> AsyncIterator[None]:
    """Reports the links and reconciliations of some work, and fails unless all nodes end with one root."""

    async def links() -> str:
        counts = await link_counts(nodes)
        return f"{median(counts):.0f}, at most {max(counts)}"

    async def one_root() -> bool:
        return len({(await node.call("GET", "state"))["root"] for node in nodes}) == 1

    row(f"{name}: links", await links())
    reconciled = await reconciliations(nodes)
    yield
    row(f"{name}: until all have one root", await seconds_until(one_root))
    each = (await reconciliations(nodes) - reconciled) / len(nodes)
    row(f"{name}: reconciliations of each node meanwhile", f"{each:.1f}")
    row(f"{name}: links afterwards", await links())


async def overload(nodes: list[Node], name: str) -> None:
    """Offers capsules much faster than the machine can deliver them to all nodes."""
    async with (
        converging(nodes, name),
        listening(nodes, "capsule-learned", "capsuleId"),
    ):
        _, delays = await paced(
            nodes, send_capsule, OVERLOAD_CAPSULES, OVERLOAD_PER_SECOND
        )
        if "inf" in delays:
            raise OSError(f"{name}: not all capsules have reached every node")
        row(f"{name}: capsules reach all", delays)


async def large_round(nodes: list[Node], name: str, per_second: float) -> None:
    """Fails unless every node gets its links and every item."""

    async def all_linked() -> bool:
        return min(await link_counts(nodes)) >= min(LARGE_LINKS, len(nodes) - 1)

    async def spread(kind: str, event: str, id_name: str, send: Send) -> list[str]:
        async with listening(nodes, event, id_name):
            ids, delays = await paced(nodes, send, LARGE_ITEMS, per_second)
        if "inf" in delays:
            raise OSError(f"{name}: not all {kind} have reached every node")
        row(f"{name}: {kind} reach all", delays)
        return ids

    row(f"{name}: until each has its links", await seconds_until(all_linked))
    async with converging(nodes, name):
        capsules = await spread(
            "capsules", "capsule-learned", "capsuleId", send_capsule
        )
        receipts = receipts_about(capsules)
        await spread("named receipts", "receipt-verified", "receiptId", receipts)
        await spread("operator events", "operator-event", "eventId", send_event)
    row(f"{name}: a fetch of 5 MB", await fetch(nodes[0], nodes[-1]))


async def reconciliations(nodes: list[Node]) -> float:
    """Returns how many reconciliations have ended or failed at all nodes together."""
    pattern = r'(?m)^mesh_state_events_total\{event="reconcile(?:d|-failed)".* (\S+)$'
    counts = [re.findall(pattern, await node.metrics()) for node in nodes]
    return sum(map(float, itertools.chain(*counts)))


async def fetch(publisher: Node, reader: Node) -> str:
    published = await publisher.call(
        "POST", "capsules?name=large&version=1", os.urandom(5_000_000)
    )
    path = f"capsules/{published['capsule']['capsuleId']}"

    async def known() -> bool:
        with contextlib.suppress(OSError):
            return bool((await reader.call("GET", path))["holders"])
        return False

    async def held() -> bool:
        return bool((await reader.call("GET", path))["held"])

    await seconds_until(known)
    await reader.call("POST", f"{path}/fetch")
    return await seconds_until(held)


async def settle(hosts: list[Host], name: str) -> None:
    """New nodes exchange keys and evidence for a while, which keeps a small machine busy."""
    began, cores = time.monotonic(), math.inf
    while cores > SETTLED_CORES and time.monotonic() < began + ARRIVAL_SECONDS:
        before = sum(host.cpu_seconds() for host in hosts)
        await asyncio.sleep(5)
        cores = (sum(host.cpu_seconds() for host in hosts) - before) / 5
    row(f"{name}: CPU after {time.monotonic() - began:.0f} s", f"{cores:.2f} cores")


async def large_mesh(folder: Path, size: int) -> None:
    began = time.monotonic()
    async with hosted_mesh(folder, size, 3) as hosts:
        row(f"{size} nodes: until all run", f"{time.monotonic() - began:.0f} s")
        nodes = [node for host in hosts for node in host.nodes]
        await large_round(nodes, f"{size} new nodes", 2)
        await settle(hosts, f"{size} nodes")
        await large_round(nodes, f"{size} settled nodes", 0.5)
        await overload(nodes, f"{size} overloaded nodes")
        await hosts[-1].kill()
        left = [node for host in hosts[:-1] for node in host.nodes]
        await large_round(left, f"{len(left)} nodes after the kill", 2)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    meshes = ["open", "closed", "large"]
    parser.add_argument("--only", choices=meshes, help="run one mesh")
    parser.add_argument("--nodes", type=int, default=100, help="of the large mesh")
    arguments = parser.parse_args()
    only = arguments.only
    row("work", "median", "beside the alternative's")
    with tempfile.TemporaryDirectory() as folder:
        if only == "large":
            asyncio.run(large_mesh(Path(folder), arguments.nodes))
            return
        if only != "closed":
            asyncio.run(open_mesh(Path(folder)))
        if only != "open":
            theirs = gossipsub(Path(folder))
            row(
                "gossipsub",
                f"{median(theirs):.0f} a second, at worst {min(theirs):.0f}",
            )
            asyncio.run(closed_mesh(Path(folder), theirs))


if __name__ == "__main__":
    main()
