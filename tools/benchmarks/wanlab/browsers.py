#!/usr/bin/env python3
"""Links for browsers behind nginx with TLS: checks, real sizes, speed and photos. Needs root; see docs/web.md."""

import argparse
import hashlib
import io
import shutil
import statistics
import subprocess
import time
import zipfile
from functools import cache
from pathlib import Path

from lines import CLIENT, PROFILES, SERVER, Lines, until
from photos import photos
from web_mirror import REPOSITORY, URL, WebMirror, write_noise
from webdriver import KINDS, Browser

# On the second, computing hardly counts, so the time shows the round trips.
LINES_BY_ROUND_TRIP_MILLIS = {60: PROFILES["even"], 600: ["50:50:150:0"] * 9}
NOISE_MIB = 64
MAX_GROWTH_MIB = 400
FETCHED_BYTES = "performance.getEntriesByType('resource').reduce((sum, it) => sum + it.encodedBodySize, 0)"
NOTE_LISTING = """new MutationObserver(() => document.querySelector('li a, pre a') && (window.listed ??= performance.now()))
    .observe(document, {childList: true, subtree: true})"""


@cache
def small_share(mirror: WebMirror) -> str:
    folder = mirror.folder("small")
    write_noise(folder / "noise.bin", NOISE_MIB)
    (folder / "note.txt").write_text("Meet at the lighthouse.")
    shutil.copy(REPOSITORY / "docs/images/page.png", folder)
    # 12 MB, so that a player needs several ranges.
    film = "-v error -f lavfi -i testsrc=d=60:r=4,noise=alls=60:allf=t -c:v libvpx -deadline realtime -g 8 -b:v 2200k"
    subprocess.run(["ffmpeg", *film.split(), folder / "minute.webm"], check=True)
    return mirror.share(folder)


@cache
def large_shares(mirror: WebMirror) -> tuple[str, str]:
    large, many = mirror.folder("large"), mirror.folder("many")
    write_noise(large / "noise.bin", 5 << 10)
    (large / "z.txt").write_text("beyond 4 GiB")
    for i in range(100_000):
        (many / f"{i:05}-{hashlib.sha1(b'%d' % i).hexdigest()}.txt").write_text(str(i))
    return mirror.share(large), mirror.share(many)


@cache
def digest(file: Path | zipfile.Path) -> bytes:
    with file.open("rb") as stream:
        assert isinstance(stream, io.BufferedIOBase)
        return hashlib.file_digest(stream, "sha256").digest()


def verify_download(browser: Browser, original: Path) -> None:
    (saved,) = until("the file", browser.saved, 300)
    if original.is_dir():
        with zipfile.ZipFile(saved) as archive:
            found = {
                it.name: digest(it)
                for it in zipfile.Path(archive, f"{original.name}/").iterdir()
            }
        assert found == {it.name: digest(it) for it in original.iterdir()}
    else:
        assert digest.__wrapped__(saved) == digest(original)
    saved.unlink()


def start_saving(browser: Browser, link: str) -> None:
    browser.open(link)
    browser.click("button.primary")
    browser.holds("document.querySelector('progress').value > 4e6")


def check_views(browser: Browser, link: str) -> None:
    browser.open(link)
    browser.click("a[href$='note.txt']")
    browser.sees("lighthouse")
    browser.click("a.up")
    browser.holds("document.querySelector('.grid img').naturalWidth")
    browser.click("a[href$='page.png']")
    browser.holds("document.querySelector('.original').naturalWidth")
    player = "document.querySelector('video')"
    browser.open(f"{link}/minute.webm")
    browser.holds(f"{player}.duration > 55")
    browser.click(".viewer h1")
    browser.value(
        f"void Object.assign({player}, {{muted: true, currentTime: 50}}).play()"
    )
    browser.holds(f"{player}.currentTime > 51", 30)


def check_faults(mirror: WebMirror, browser: Browser, link: str) -> None:
    start_saving(browser, link)
    mirror.stop_proxy()
    # Browsers stop an idle service worker after 30 s.
    time.sleep(40)
    mirror.start_proxy()
    verify_download(browser, mirror.plain / "small")

    start_saving(browser, f"{link}/noise.bin")
    mirror.stop_proxy()
    mirror.allow("off")
    mirror.start_proxy()
    browser.sees("not saved")
    mirror.allow("200G")
    start_saving(browser, f"{link}/noise.bin")
    browser.click("#download button")
    browser.sees("cancelled")
    start_saving(browser, f"{link}/noise.bin")
    browser.open("about:blank")
    until("no file is left", lambda: not any(browser.downloads.iterdir()), 30)


def checks(mirror: WebMirror, kind: str) -> None:
    link = small_share(mirror)
    with Browser(mirror.lines, CLIENT, kind) as browser:
        check_views(browser, link)
        check_faults(mirror, browser, link)
        print(kind, "passed")


def sizes(mirror: WebMirror, kind: str) -> None:
    large, many = large_shares(mirror)
    with Browser(mirror.lines, SERVER, kind) as browser:
        browser.open(many)
        browser.call(
            "POST", f"{browser.element('input')}/value", {"text": "77777\ue007"}
        )
        browser.sees("77777-")
        print(
            kind, f"two places in 100,000 files: {browser.value(FETCHED_BYTES)} bytes"
        )
        if kind in ("firefox-private", "webkit"):
            browser.open(large)
            browser.sees("can save at most")
            assert browser.value("document.querySelector('button.primary').disabled")
            print(kind, browser.value("document.querySelector('.note').innerText"))
            return
        for path in ("noise.bin", ""):
            start_saving(browser, f"{large}/{path}")
            started, memory = time.monotonic(), []
            while browser.value("!!document.querySelector('progress')"):
                memory.append(browser.memory_mib())
                time.sleep(1)
            browser.sees("verified", 1)
            early, peak = max(memory[: len(memory) // 4]), max(memory)
            seconds = time.monotonic() - started
            print(
                kind,
                path or "ZIP",
                f"{seconds:.0f} s; MiB at first {memory[0]}, in the first quarter {early}, at most {peak}",
            )
            verify_download(browser, mirror.plain / "large" / path)
            assert peak - early < MAX_GROWTH_MIB


def download_rate(browser: Browser, url: str, selector: str, original: Path) -> float:
    browser.open(url)
    browser.element(selector)
    started = time.monotonic()
    browser.click(selector)
    while not browser.saved():
        assert time.monotonic() < started + 120
        time.sleep(0.02)
    rate = original.stat().st_size / (time.monotonic() - started) / 1e6
    verify_download(browser, original)
    return rate


def cold_listing(mirror: WebMirror, url: str) -> float:
    """In milliseconds, with TCP, TLS and all computing."""
    with Browser(mirror.lines, CLIENT, "chromium") as browser:
        browser.devtools("Page.addScriptToEvaluateOnNewDocument", source=NOTE_LISTING)
        # The browser's own start is not measured.
        time.sleep(4)
        browser.call("POST", "/url", {"url": url})
        time.sleep(1)
        return browser.holds("window.listed")


def report(what: str, values: list[float]) -> None:
    print(
        f"{what}: median {statistics.median(values):.2f}, {min(values):.2f} to {max(values):.2f}"
    )


def listings(mirror: WebMirror, urls: dict[str, str]) -> None:
    for millis, profile in LINES_BY_ROUND_TRIP_MILLIS.items():
        mirror.lines.change(profile)
        for name, url in urls.items():
            times = [cold_listing(mirror, url) / millis for _ in range(3)]
            report(f"{name}, a listing in round trips of {millis} ms", times)
    mirror.lines.change(PROFILES["even"])


def speed(mirror: WebMirror, kind: str) -> None:
    link, plain = small_share(mirror), f"{URL}/plain/small/"
    original = mirror.plain / "small/noise.bin"
    with Browser(mirror.lines, CLIENT, kind) as browser:
        for name, url, selector in (
            ("nginx", plain, "a[href='noise.bin']"),
            ("mesh", f"{link}/noise.bin", "button.primary"),
        ):
            report(
                f"{kind}, {name}, MB/s",
                [download_rate(browser, url, selector, original) for _ in range(3)],
            )
    if kind == "chromium":
        listings(mirror, {"nginx": plain, "mesh": link})


if __name__ == "__main__":
    jobs = {job.__name__: job for job in (checks, sizes, speed, photos)}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("job", choices=jobs)
    parser.add_argument("browsers", nargs="+", choices=KINDS)
    arguments = parser.parse_args()
    if arguments.job == "photos" and arguments.browsers != ["chromium"]:
        parser.error("the job photos runs only in chromium")
    with Lines() as lines:
        lines.build(PROFILES["even"], "cubic")
        server = WebMirror(lines)
        for each in arguments.browsers:
            jobs[arguments.job](server, each)
