"""A browser with a new profile on a host of the lab."""

import contextlib
import http.client
import itertools
import json
import os
import re
import shutil
import signal
import time
from pathlib import Path

from lines import Lines, stop, until

PORTS = itertools.count(4400, 2)
KINDS = ["chromium", "firefox", "webkit", "firefox-private"]


def json_object(value: object) -> dict:
    if not isinstance(value, dict):
        raise TypeError(f"the browser answered {value!r} instead of an object")
    return value


def driver_of(kind: str, downloads: Path, port: int) -> tuple[list[str], dict]:
    if kind == "chromium":
        flags = (
            "headless no-sandbox disable-gpu ignore-certificate-errors no-proxy-server"
        )
        # Pages of the browser's own toolbar would compete for the processor.
        flags += " disable-features=InitialWebUI,PreloadTopChromeWebUI,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup,WebUIOmniboxPopup,WebUIReloadButton"
        options = {
            "args": flags.split(),
            "prefs": {"download.default_directory": str(downloads)},
        }
        return ["chromedriver"], {"goog:chromeOptions": options}
    if kind == "webkit":
        window = Path(__file__).with_name("webkit_window.py")
        options = {"binary": str(window), "args": [str(downloads)]}
        return ["xvfb-run", "-a", "WebKitWebDriver"], {
            "webkitgtk:browserOptions": options
        }
    preferences = {
        "browser.download.folderList": 2,
        "browser.download.dir": str(downloads),
        "browser.download.alwaysOpenPanel": False,
        "browser.privatebrowsing.autostart": kind == "firefox-private",
        # As in the web views of some apps.
        "dom.serviceWorkers.enabled": kind != "firefox-private",
    }
    options = {"args": ["-headless"], "prefs": preferences}
    return ["geckodriver", f"--websocket-port={port + 1}"], {
        "moz:firefoxOptions": options
    }


class Browser(contextlib.AbstractContextManager):
    def __init__(self, lines: Lines, host: int, kind: str) -> None:
        self.lines, self.host, self.port = lines, host, next(PORTS)
        self.home = lines.folder / f"browser{self.port}"
        self.downloads = self.home / "downloads"
        self.downloads.mkdir(parents=True)
        command, options = driver_of(kind, self.downloads, self.port)
        environment = ["env", f"HOME={self.home}", f"TMPDIR={self.home}"]
        self.driver = lines.start(
            host, kind, *environment, *command, f"--port={self.port}"
        )
        self.session = ""
        until("the driver", lambda: self.call("GET", "/status"), 60)
        wanted = {"alwaysMatch": {"acceptInsecureCerts": True, **options}}
        started = self.call("POST", "/session", {"capabilities": wanted})
        self.session = f"/session/{json_object(started)['sessionId']}"

    def __exit__(self, *_: object) -> None:
        # Xvfb removes its lock only after this signal.
        os.killpg(self.driver.pid, signal.SIGTERM)
        time.sleep(1)
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.driver.pid, signal.SIGKILL)
        stop(self.driver)
        shutil.rmtree(self.home, ignore_errors=True)

    def call(self, method: str, path: str, body: dict | None = None) -> object:
        with contextlib.closing(
            http.client.HTTPConnection("127.0.0.1", self.port)
        ) as driver:
            driver.sock = self.lines.connect(self.host, self.port)
            driver.request(
                method, self.session + path, None if body is None else json.dumps(body)
            )
            response = driver.getresponse()
            value = json.load(response)["value"]
        if response.status != 200:
            raise OSError(value["message"])
        return value

    def devtools(self, command: str, **parameters: object) -> None:
        """Only Chromium takes these commands."""
        self.call("POST", "/goog/cdp/execute", {"cmd": command, "params": parameters})

    def open(self, url: str) -> None:
        for each in ("about:blank", url):
            self.call("POST", "/url", {"url": each})

    def value(self, expression: str) -> object:
        return self.call(
            "POST", "/execute/sync", {"script": f"return {expression}", "args": []}
        )

    def holds(self, expression: str, seconds: int = 90) -> object:
        try:
            return until(expression, lambda: self.value(expression), seconds)
        except TimeoutError as late:
            raise AssertionError(
                f"{late}: {self.value('document.body.innerText')}"
            ) from late

    def sees(self, pattern: str, seconds: int = 90) -> None:
        self.holds(f"/{pattern}/.test(document.body.innerText)", seconds)

    def element(self, selector: str) -> str:
        found = self.holds(f"document.querySelector({json.dumps(selector)})")
        return f"/element/{next(iter(json_object(found).values()))}"

    def click(self, selector: str) -> None:
        self.call("POST", f"{self.element(selector)}/click", {})

    def saved(self) -> list[Path]:
        """The downloads that look complete."""
        partial = (".crdownload", ".part", ".wkdownload")
        files = list(self.downloads.iterdir())
        if any(it.suffix in partial or it.name.startswith(".") for it in files):
            return []
        return [it for it in files if it.stat().st_size]

    def memory_mib(self) -> int:
        """What all its processes have allocated, without mapped files."""
        total = 0
        for process in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                if os.getsid(int(process.name)) == self.driver.pid:
                    status = (process / "status").read_text()
                    total += sum(
                        map(int, re.findall(r"Rss(?:Anon|Shmem):\s*(\d+)", status))
                    )
        return total >> 10
