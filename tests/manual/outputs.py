"""Compares the output that a page shows with the real output of its command."""

import re

import pages

# These parts differ from one run to the next. Everything else in a line must be equal.
VARYING = [
    (r"\d{4}-\d\d-\d\d(?: \d\d:\d\d UTC|T[\d:.]+Z)", "DATE"),
    (r"\b\d[\d.]* (?:[kMG]?B)\b", "SIZE"),
    (r"^[\w .]+ ago$", "AGE"),
    # A nearly full disk of the host adds a warning.
    (r"^The node (?:is healthy|works), but (?:anonymity|\d+ thing).*", "WORKS"),
    (r"\b127\.0\.0\.1:\d{5}\b", "PORT"),
    (r"\w{8}…|\b[0-9a-f]{8,16}\b", "ID"),
    (r"\b\d+ dialled\b", "COUNT dialled"),
    (r"\brebuilt \d+ of them\b", "rebuilt COUNT of them"),
    # An invitation also lists the addresses at which peers have seen the node, which may include IPv6.
    (r"(?<= )\[fe80:[0-9a-f:]+\]:40511 | \[fe80:[0-9a-f:]+\]:40511$", ""),
    (r"at (?:this|the other) node's request, with \S+", "LINK"),
]
# The cells of these columns depend on keys, on who has dialled first, or on the pages that ran before.
VARYING_COLUMNS = {"NODE", "LINK", "RTT", "HEARD BY", "HOLDERS", "ZONES", "COPIES"}
TABLE_HEAD = re.compile(r"[A-Z ]+  [A-Z ]+")


def missing_lines(shown: list[str], output: str) -> list[str]:
    """Returns the shown lines that the command has not printed. A page may leave lines out."""
    printed = comparable(pages.shorten(output).splitlines())
    return [
        line
        for line, wanted in zip(shown, comparable(shown), strict=True)
        if line != pages.MORE and wanted not in printed
    ]


def comparable(lines: list[str]) -> list[list[str]]:
    rows: list[list[str]] = []
    columns: list[str] = []
    for line in lines:
        cells = [masked(cell) for cell in re.split(r"  +", line.strip())]
        if TABLE_HEAD.fullmatch(line):
            columns = cells
        elif len(cells) == 1:
            columns = []
        else:
            for index, column in enumerate(columns[: len(cells)]):
                if column in VARYING_COLUMNS:
                    cells[index] = column
        rows.append(cells)
    return rows


def masked(text: str) -> str:
    for pattern, word in VARYING:
        text = re.sub(pattern, word, text)
    return text
