"""Runs a large mesh on loopback, with many whole nodes in each of a few JVMs."""

import asyncio
import contextlib
import os
import random
import shutil
import subprocess
from collections.abc import AsyncIterator
from pathlib import Path

from mesh_nodes import LAUNCHER, SETTINGS, Node

ROOT = LAUNCHER.parent
HEAP_MIB_PER_NODE = 48
HOME = os.environ.get("JAVA_HOME")
JAVA = f"{HOME}/bin/java" if HOME else shutil.which("java") or "java"


class Host:
    """One JVM with its nodes."""

    def __init__(
        self, process: asyncio.subprocess.Process, nodes: list[Node], log: Path
    ) -> None:
        self.process, self.nodes, self.log = process, nodes, log

    async def start(self, node: Node) -> None:
        assert self.process.stdin
        node.folder.mkdir(mode=0o700)
        words = [f"--mesh.data-dir={node.folder}", f"--mesh.realm=many-{os.getpid()}"]
        words += [f"--mesh.gateway.{it}" for it in SETTINGS]
        self.process.stdin.write("\t".join(words).encode() + b"\n")
        answering = asyncio.create_task(node.until_linked(0))
        ending = asyncio.create_task(self.process.wait())
        await asyncio.wait([answering, ending], return_when=asyncio.FIRST_COMPLETED)
        ending.cancel()
        if not answering.done() or answering.exception():
            answering.cancel()
            raise OSError(f"a node has not started:\n{self.log.read_text()[-2000:]}")

    def cpu_seconds(self) -> float:
        fields = Path(f"/proc/{self.process.pid}/stat").read_text().split()
        return (int(fields[13]) + int(fields[14])) / os.sysconf("SC_CLK_TCK")

    async def kill(self) -> None:
        with contextlib.suppress(ProcessLookupError):
            self.process.kill()
        await self.process.wait()


def unpack(folder: Path) -> Path:
    """Returns the node's jar in a form that can be put on a class path."""
    jar = max((ROOT / "node/target").glob("*-exec.jar"), key=os.path.getmtime)
    words = ["-Djarmode=tools", "-jar", str(jar), "extract", "--destination"]
    subprocess.run([JAVA, *words, str(folder)], check=True)
    return folder / jar.name


async def launch(jar: Path, nodes: list[Node], log: Path) -> Host:
    files = ["access-options", "default-options", "compiler-options"]
    words = ["-XX:+UnlockDiagnosticVMOptions"]
    words += [f"@{ROOT / 'docker' / it}" for it in files]
    # The manifest of the node's jar opens these packages only for "java -jar".
    opened = ["com.sun.crypto.provider", "sun.nio.ch"]
    words += [f"--add-opens=java.base/{it}=ALL-UNNAMED" for it in opened]
    # Each node would otherwise collect the garbage of the whole JVM once a minute.
    words += ["-XX:+DisableExplicitGC", f"-Xmx{512 + HEAP_MIB_PER_NODE * len(nodes)}m"]
    words += ["-cp", str(jar), str(Path(__file__).with_name("NodeHost.java"))]
    with log.open("w") as out:
        process = await asyncio.create_subprocess_exec(
            JAVA, *words, stdin=subprocess.PIPE, stdout=out, stderr=out
        )
    return Host(process, nodes, log)


@contextlib.asynccontextmanager
async def hosted_mesh(folder: Path, size: int, count: int) -> AsyncIterator[list[Host]]:
    """Yields that many JVMs, once each of their nodes has accepted the invitation of an earlier node."""
    jar = unpack(folder / "program")
    nodes = [Node(folder / str(number)) for number in range(size)]
    hosts: list[Host] = []
    started: list[Node] = []
    choice = random.Random(1)

    async def fill(host: Host) -> None:
        for node in host.nodes:
            await host.start(node)
            inviter = choice.choice(started) if started else None
            started.append(node)
            if inviter:
                invitation = await inviter.call("POST", "invitations")
                body = {"uri": invitation["uri"]}
                await node.call("POST", "invitations/accept", body)

    try:
        for number in range(count):
            log = folder / f"host-{number}.log"
            hosts.append(await launch(jar, nodes[number::count], log))
        await asyncio.gather(*map(fill, hosts))
        yield hosts
    finally:
        for host in hosts:
            await host.kill()
