"""The file of results that a benchmark appends to, and the cells of its table."""

import json
import statistics
import sys
from pathlib import Path


def record(file: Path, result: dict) -> None:
    line = json.dumps(result) + "\n"
    sys.stderr.write(line)
    with file.open("a") as results:
        results.write(line)


def median_and_worst(values: list[float], digits: int = 2) -> str:
    if not values:
        return "–"
    return f"{statistics.median(values):.{digits}f} ({max(values):.{digits}f})"
