"""The programs that are compared. Each has its defaults, except that it stays on loopback and that both watchers wait equally long."""

import contextlib
import re
import secrets
import socket
import tempfile
from collections.abc import Iterator
from pathlib import Path
from xml.sax.saxutils import quoteattr

from processes import TIMEOUT_SECONDS, Word, background, run, until

OWNER, READER = 1, 2
CROC_PORTS = range(9009, 9014)
# This is the delay of "mesh share --watch". Syncthing's default is ten seconds.
WATCHER_DELAY_SECONDS = 1


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


class Mesh:
    """Two running nodes; the owner serves its files itself."""

    def __init__(self, launcher: Path, home: Path, stack: contextlib.ExitStack) -> None:
        self.launcher = launcher
        self.home = home
        self.links: dict[Path, str] = {}
        for node in OWNER, READER:
            settings = [
                "loopback=true",
                "link-port=0",
                "socks-port=0",
                f"admin-port={27650 + node}",
            ]
            options = [f"--set=mesh.gateway.{it}" for it in settings]
            stack.enter_context(
                background(home / f"node-{node}.log", *self.words(node, "up", *options))
            )
        until(
            "the nodes are linked",
            lambda: self.is_linked(OWNER) and self.is_linked(READER),
            1,
        )

    def words(self, node: int, *words: Word) -> list[Word]:
        return [self.launcher, *words, f"--data={self.home}/node-{node}"]

    def is_linked(self, node: int) -> bool:
        try:
            return bool(
                re.search(
                    r'"linked" *: *true', run(*self.words(node, "peers", "--json"))
                )
            )
        except SystemExit:
            return False

    def share(self, folder: Path) -> None:
        self.links[folder] = run(
            *self.words(OWNER, "share", folder, "--as", folder.name)
        )

    def follow(self, folder: Path, copy: Path) -> None:
        run(*self.words(READER, "follow", self.links[folder], "--once", "-o", copy))

    def send(self, file: Path, folder: Path) -> None:
        link = run(*self.words(OWNER, "share", file))
        run(*self.words(READER, "get", link, "-o", folder))

    @contextlib.contextmanager
    def syncing(self, folder: Path, copy: Path) -> Iterator[None]:
        self.share(folder)
        watch = self.words(OWNER, "share", folder, "--as", folder.name, "--watch")
        follow = self.words(READER, "follow", self.links[folder], "-o", copy)
        with (
            background(self.home / "watch.log", *watch),
            background(self.home / "follow.log", *follow),
        ):
            yield


class MeshWithoutNodes:
    """Only the mirror runs, as in the README's example. Each command starts and stops a node of its own."""

    def __init__(self, launcher: Path, home: Path, stack: contextlib.ExitStack) -> None:
        self.launcher = launcher
        self.home = Path(tempfile.mkdtemp(dir=home))
        self.variables = {
            "MESH_GATEWAY_LOOPBACK": "true",
            "MESH_GATEWAY_BEACONENABLED": "false",
        }
        log = self.home / "mirror.log"
        ports = [f"--set=mesh.gateway.{it}-port=0" for it in ("link", "socks", "admin")]
        up = ["up", f"--data={self.home}/mirror", *ports]
        stack.enter_context(background(log, self.launcher, *up, **self.variables))
        until("the mirror is ready", lambda: b"\npage" in log.read_bytes(), 0.1)
        ticket = self.mesh("mirror", "mirror", "invite", "--quota=1G")
        self.mesh("alice", "mirror", "use", ticket)

    def mesh(self, user: str, *words: Word) -> str:
        data = f"--data={self.home / user}"
        return run(self.launcher, *words, data, **self.variables)

    def send(self, file: Path, folder: Path) -> None:
        self.mesh("bob", "get", self.mesh("alice", "share", file), "-o", folder)

    def list_zones(self) -> None:
        self.mesh("alice", "zone", "list")


class Restic:
    """A new local repository."""

    def __init__(self, home: Path) -> None:
        self.variables = {
            "RESTIC_REPOSITORY": str(home / "repository"),
            "RESTIC_CACHE_DIR": str(home / "cache"),
            "RESTIC_PASSWORD": secrets.token_hex(),
        }
        run("restic", "init", **self.variables)

    def backup(self, folder: Path) -> None:
        run("restic", "backup", folder, **self.variables)


class Croc:
    """A relay of its own."""

    def __init__(self, home: Path, stack: contextlib.ExitStack) -> None:
        self.home = home
        self.variables = {
            "CROC_CONFIG_DIR": str(home / "croc"),
            "CROC_RELAY": f"127.0.0.1:{CROC_PORTS[0]}",
        }
        stack.enter_context(
            background(
                home / "relay.log",
                "croc",
                "relay",
                "--host",
                "127.0.0.1",
                **self.variables,
            )
        )
        until("croc's relay listens", lambda: all(map(is_listening, CROC_PORTS)))

    def send(self, file: Path, folder: Path) -> None:
        croc = [
            "croc",
            "--yes",
            "--no-compress",
            "--ignore-stdin",
            "--disable-clipboard",
        ]
        variables = self.variables | {"CROC_SECRET": secrets.token_hex(8)}
        log = self.home / "croc.log"
        with background(log, *croc, "send", "--no-local", file, **variables) as sender:
            until("croc has printed its code", lambda: b"Code is" in log.read_bytes())
            run(*croc, "--out", folder, **variables)
            sender.wait(TIMEOUT_SECONDS)


class Syncthing:
    """Two devices that know each other's address."""

    DISABLED = (
        "globalAnnounceEnabled",
        "localAnnounceEnabled",
        "relaysEnabled",
        "natEnabled",
        "crashReportingEnabled",
    )

    def __init__(self, home: Path) -> None:
        self.homes = {port: home / f"syncthing-{port}" for port in (22001, 22002)}
        self.ids = {}
        for port, own in self.homes.items():
            run("syncthing", "generate", "--home", own)
            self.ids[port] = run("syncthing", "device-id", "--home", own)

    def configuration(self, port: int, folder: Path) -> str:
        generated = (self.homes[port] / "config.xml").read_text()
        members = "".join(f'<device id="{it}"/>' for it in self.ids.values())
        devices = "".join(
            f'<device id="{it}"><address>tcp://127.0.0.1:{at}</address></device>'
            for at, it in self.ids.items()
        )
        disabled = "".join(f"<{it}>false</{it}>" for it in self.DISABLED)
        return f"""{generated.splitlines()[0]}
            <folder id="benchmark" path={quoteattr(str(folder))} fsWatcherDelayS="{WATCHER_DELAY_SECONDS}">{members}</folder>
            {devices}<gui enabled="false"/>
            <options>
              <listenAddress>tcp://127.0.0.1:{port}</listenAddress>
              <urAccepted>-1</urAccepted>{disabled}
            </options></configuration>"""

    @contextlib.contextmanager
    def syncing(self, folder: Path, copy: Path) -> Iterator[None]:
        with contextlib.ExitStack() as stack:
            for (port, home), path in zip(
                self.homes.items(), (folder, copy), strict=True
            ):
                (home / "config.xml").write_text(self.configuration(port, path))
                stack.enter_context(
                    background(
                        home / "log",
                        "syncthing",
                        "serve",
                        "--no-browser",
                        "--no-upgrade",
                        "--no-restart",
                        "--home",
                        home,
                    )
                )
            yield
