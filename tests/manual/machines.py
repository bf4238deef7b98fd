"""Each machine of the examples is a network namespace with a home folder and a shell's state."""

import os
import shutil
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

REPOSITORY = Path(__file__).resolve().parents[2]
TIMEOUT_SECONDS = 240


class Failure(Exception):
    """An example did not do what its page says."""


def until(holds: Callable[[], bool], failure: Callable[[], str]) -> None:
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not holds():
        if time.monotonic() > deadline:
            raise Failure(failure())
        time.sleep(0.5)


def ip(arguments: str) -> None:
    subprocess.run(["ip", *arguments.split()], check=True)


class Machine:
    def __init__(self, name: str, address: str, folder: Path) -> None:
        self.name = name
        self.home = folder / name
        shutil.copytree(REPOSITORY / "examples/site", self.home / "site")
        (self.home / "photos").mkdir()
        for photo in ["page.png", "phone.png"]:
            shutil.copy(REPOSITORY / "docs/images" / photo, self.home / "photos")
        sample = "examples/proof/sample"
        shutil.copytree(REPOSITORY / sample, self.home / sample)
        (self.home / "notes").mkdir()
        (self.home / "notes/todo.txt").write_text("Buy milk.\n")
        self.reset_shell()
        self.environment = {
            "PATH": f"{folder}/bin:{os.environ['PATH']}",
            "HOME": str(self.home),
            "TMPDIR": str(folder),
            "LC_ALL": "C.UTF-8",
            "JAVA_HOME": os.environ.get("JAVA_HOME", ""),
            "MESH_DATA_DIR": str(self.home / ".nonos-mesh"),
            "MESH_JAVA_OPTS": "-XX:TieredStopAtLevel=1",
        }
        ip(f"netns add {name}")
        ip(f"link add {name} up master switch type veth peer eth0 netns {name}")
        ip(f"-n {name} address add {address}/24 dev eth0")
        ip(f"-n {name} link set eth0 up")
        ip(f"-n {name} link set lo up")

    def reset_shell(self) -> None:
        (self.home / ".shell").write_text("cd\n")

    def spawn(self, script: str) -> tuple[subprocess.Popen[bytes], Path]:
        log = self.home.with_name(f"{self.name}-{time.monotonic_ns()}.log")
        # The next command may rewrite the file before a background shell has started.
        state = (self.home / ".shell").read_text("utf-8")
        script = f"hostname {self.name}\n{state}\n{script}"
        shell = ["unshare", "--uts", "bash", "-eo", "pipefail", "-c", script]
        with log.open("wb") as output:
            process = subprocess.Popen(
                ["ip", "netns", "exec", self.name, *shell],
                env=self.environment,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
            )
        return process, log

    def run(self, command: str) -> tuple[int, str]:
        """Exported variables and the working directory last until the next command."""
        save = '{ export -p; printf "cd %q\\n" "$PWD"; } >~/.shell'
        process, log = self.spawn(f"trap '{save}' EXIT\n{command}")
        try:
            return process.wait(TIMEOUT_SECONDS), log.read_text("utf-8")
        except subprocess.TimeoutExpired:
            raise Failure(f"it did not end:\n{log.read_text('utf-8')}") from None

    def await_peers(self, count: int) -> None:
        token = (self.home / ".nonos-mesh/gateway/read-token").read_text().strip()
        status = f"curl -s --oauth2-bearer {token} http://127.0.0.1:8640/api/v1/status"
        until(
            lambda: f'"links":{count},' in self.run(status)[1],
            lambda: f"{self.name} is not connected: {self.run(status)}",
        )

    def start(self, command: str) -> tuple[subprocess.Popen[bytes], Path]:
        """Starts a command that keeps running, and waits for a node's page or a watch's link."""
        process, log = self.spawn(f"exec {command}")
        signs = {"mesh up": "http://127.0.0.1", "mesh share": "mesh:"}
        sign = signs.get(" ".join(command.split()[:2]), "")
        until(
            lambda: process.poll() is not None or sign in log.read_text("utf-8"),
            log.read_text,
        )
        if process.poll() is not None:
            raise Failure(f"it ended:\n{log.read_text('utf-8')}")
        return process, log
