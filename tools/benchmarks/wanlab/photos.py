"""Measures a folder of 500 camera photos in Chromium, beside the same grid as a plain page from nginx."""

import statistics
import subprocess
import time
from pathlib import Path

from lines import CLIENT
from web_mirror import URL, WebMirror
from webdriver import Browser, json_object

PHOTOS = 500
SCREENS = {
    "phone": {"width": 390, "height": 780, "deviceScaleFactor": 3, "mobile": True},
    "desktop": {"width": 1400, "height": 900, "deviceScaleFactor": 1, "mobile": False},
}
# The promise gives the time at which every tile on the screen has its picture.
WATCH_TILES = """window.filled = () => new Promise(function check(done) {
    const tiles = [...document.querySelectorAll('.grid li')]
        .filter(it => (box = it.getBoundingClientRect()).bottom > 0 && box.top < innerHeight);
    if (tiles.length && tiles.every(it => (img = it.querySelector('img'))?.complete && img.naturalWidth)) {
        requestAnimationFrame(() => done({seconds: performance.now() / 1000, tiles: tiles.length}));
    } else setTimeout(check, 30, done);
});
filled().then(it => window.first = it)"""
PLAIN_PAGE = """<!doctype html><meta name="viewport" content="width=device-width"><body style="margin: 150px 0">
<style>img { display: block; width: 100%; aspect-ratio: 1; object-fit: cover }</style>
<ul class="grid" style="display: grid; grid-template-columns: repeat(3, 1fr); padding: 0; list-style: none">"""


def received_mb(browser: Browser) -> float:
    """Counts what the visitor's line has carried, including the page itself, TLS and TCP."""
    table = browser.lines.run(CLIENT, "cat", "/proc/net/dev")
    return int(table.split("wan:")[1].split()[0]) / 1e6


def first_screen(browser: Browser, screen: str, url: str) -> dict[str, float]:
    browser.devtools("Emulation.setDeviceMetricsOverride", **SCREENS[screen])
    browser.devtools("Page.addScriptToEvaluateOnNewDocument", source=WATCH_TILES)
    # The browser's own start is not measured.
    time.sleep(2)
    before = received_mb(browser)
    browser.call("POST", "/url", {"url": url})
    first = json_object(browser.holds("window.first"))
    return {**first, "MB": received_mb(browser) - before}


def scroll_through(browser: Browser) -> None:
    """Goes down and up twice, which shows whether the memory levels off."""
    for name, step, at_end in 2 * (
        (
            "down",
            "innerHeight",
            "scrollY + innerHeight >= document.body.scrollHeight - 1",
        ),
        ("up again", "-innerHeight", "scrollY === 0"),
    ):
        before, memory = received_mb(browser), []
        while not browser.value(at_end):
            browser.value(f"(scrollBy(0, {step}), filled())")
            memory.append(browser.memory_mib())
        peaks = [
            max(memory[len(memory) * i // 4 : len(memory) * (i + 1) // 4])
            for i in range(4)
        ]
        print(
            f"scrolling {name}: {received_mb(browser) - before:.1f} MB; the browser's peak MiB in each quarter: {peaks}"
        )


def photos(mirror: WebMirror, kind: str) -> None:
    folder = mirror.folder("photos")
    subprocess.run(
        [Path(__file__).with_name("camera.py"), folder, str(PHOTOS)], check=True
    )
    link = mirror.share(folder)
    for screen in SCREENS:
        runs = []
        for run in range(3):
            with Browser(mirror.lines, CLIENT, kind) as browser:
                runs.append(first_screen(browser, screen, link))
                if (screen, run) == ("phone", 0):
                    scroll_through(browser)
        report(f"mesh, {screen}", runs)
        if screen == "phone":
            tiles = int(runs[0]["tiles"])
            report("nginx, phone", [originals(mirror, kind, folder, tiles)])


def originals(
    mirror: WebMirror, kind: str, folder: Path, count: int
) -> dict[str, float]:
    """A server that makes no thumbnails has to send the photos. This page has only those of the first screen."""
    tiles = [f'<li><img src="{it.name}">' for it in sorted(folder.iterdir())[:count]]
    (folder / "index.html").write_text(PLAIN_PAGE + "".join(tiles))
    with Browser(mirror.lines, CLIENT, kind) as browser:
        return first_screen(browser, "phone", f"{URL}/plain/{folder.name}/")


def report(what: str, runs: list[dict[str, float]]) -> None:
    for unit in ("seconds", "MB"):
        values = [it[unit] for it in runs]
        print(
            f"{what}, the first {runs[0]['tiles']} pictures, {unit}:",
            f"median {statistics.median(values):.2f}, {min(values):.2f} to {max(values):.2f}",
        )
