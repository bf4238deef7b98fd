"""Reads the examples of a page, and writes their real output back into it."""

import re
from dataclasses import dataclass
from pathlib import Path

PROMPT = re.compile(r"([a-z]*)\$ (.+)")
HIDDEN = re.compile(r"<!-- ([a-z]*)\$ (.+) -->")
MORE = "…"
# A command prints these lines only if it has to wait.
PROGRESS = re.compile(r"(?m)^.*(?:\[[#.]{10,}\]|; waiting up to ).*\n")


@dataclass
class Example:
    machine: str
    command: str
    output_line: int
    shown: list[str]

    def expected_status(self) -> int:
        stated = re.search(r"# .*status (\d+)", self.command)
        return int(stated[1]) if stated else 0

    def keeps_running(self) -> bool:
        return "until Ctrl-C" in self.command


def read(page: Path) -> list[Example]:
    examples: list[Example] = []
    in_console = False
    for number, line in enumerate(page.read_text("utf-8").splitlines(), 1):
        if line.startswith("```"):
            in_console = line == "```console"
        elif found := (PROMPT if in_console else HIDDEN).fullmatch(line):
            examples.append(Example(found[1] or "you", found[2], number, []))
        elif in_console and examples[-1].command.endswith("\\"):
            examples[-1].command += "\n" + line
            examples[-1].output_line = number
        elif in_console:
            examples[-1].shown.append(line)
    return examples


def update(page: Path, results: list[tuple[Example, str]]) -> None:
    """An example without output stays so, and one that ends in an ellipsis keeps its length."""
    lines = page.read_text("utf-8").splitlines()
    for example, output in reversed(results):
        if not example.shown or example.keeps_running():
            continue
        without_progress = PROGRESS.sub("", output)
        new = shorten(without_progress).splitlines()
        if example.shown[-1] == MORE and len(new) >= len(example.shown):
            new = new[: len(example.shown) - 1] + [MORE]
        start = example.output_line
        lines[start : start + len(example.shown)] = [line.rstrip() for line in new]
    page.write_text("\n".join(lines) + "\n", "utf-8")


def shorten(output: str) -> str:
    """Cuts ids, keys and links, and aligns the tables that contained them again."""
    cut = re.sub(r"\b(\w{8})\w{24,}(?:[-+\w]|\.(?!mesh|localhost)\w)*", r"\1…", output)
    return re.sub(r"(?m)^[A-Z ]+  [A-Z ]+\n(?:.*\S  +\S.*\n)+", align, cut)


def align(table: re.Match[str]) -> str:
    rows = [re.split(r"  +", line.rstrip()) for line in table[0].splitlines()]
    widths = [
        max(len(row[column]) for row in rows if column < len(row))
        for column in range(max(map(len, rows)))
    ]
    return "".join("  ".join(map(str.ljust, row, widths)) + "\n" for row in rows)
