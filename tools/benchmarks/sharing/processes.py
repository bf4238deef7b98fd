"""Running and timing whole commands."""

import contextlib
import os
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path

TIMEOUT_SECONDS = 600

Word = str | Path


def run(*words: Word, **variables: str) -> str:
    """Returns the output; a failure ends the benchmark."""
    done = subprocess.run(
        words,
        env=os.environ | variables,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        timeout=TIMEOUT_SECONDS,
        check=False,
    )
    if done.returncode != 0:
        raise SystemExit(
            f"{words[0]} failed with status {done.returncode}: {done.stderr}"
        )
    return done.stdout.strip()


@contextlib.contextmanager
def background(log: Path, *words: Word, **variables: str) -> Iterator[subprocess.Popen]:
    with log.open("w") as out:
        process = subprocess.Popen(
            words,
            env=os.environ | variables,
            stdin=subprocess.DEVNULL,
            stdout=out,
            stderr=out,
        )
    try:
        yield process
    except SystemExit:
        sys.stderr.write(f"{log.name} ends with:\n{log.read_text()[-2000:]}\n")
        raise
    finally:
        process.terminate()
        process.wait(TIMEOUT_SECONDS)


def until(
    what: str, condition: Callable[[], bool], pause_seconds: float = 0.01
) -> None:
    deadline = time.monotonic() + 120
    while not condition():
        if time.monotonic() > deadline:
            raise SystemExit(f"waited two minutes in vain until {what}")
        time.sleep(pause_seconds)


def seconds(work: Callable[..., object], *arguments: object) -> float:
    """What earlier steps have written is on disk before the clock starts."""
    os.sync()
    start = time.monotonic()
    work(*arguments)
    return time.monotonic() - start
