#!/usr/bin/env python3
"""Known-wrong variants and the pitfalls of others, held to each other and to docs/internals/simulator-flaws.md.

Usage: flaws_table.py [--write TEST_FLAWS [SEEDS]]

Without arguments: every variant of tests/sim/flaws.h has its row on that page, each
caught; every row of tests/sim/pitfalls.txt names variants and tests that there are, and
stands on that page.  Exits 1 when not.  With --write: runs TEST_FLAWS (test_flaws of
a build) over SEEDS seeds each (default 40) and writes both tables anew.
"""
import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs/internals/simulator-flaws.md"
BEGIN, END = "<!-- variants -->\n", "<!-- end of variants -->\n"


def variants():
    text = (ROOT / "tests/sim/flaws.h").read_text()
    return re.findall(r'X\((\w+),\s*"([^"]*)",\s*"([^"]*)"\)', text.replace("\\\n", ""))


def pitfalls():
    lines = (ROOT / "tests/sim/pitfalls.txt").read_text().splitlines()
    return [[part.strip() for part in line.split("|")] for line in lines if line and line[0] != "#"]


def pitfall_table(known):
    rows = ["| seen in | what | noticed by |", "|---|---|---|"]
    for seen, what, by in pitfalls():
        words = [known[word] if word in known else f"`{word.replace('.c:', ' ')}`" for word in by.split()]
        rows.append(f"| {seen} | {what} | {'; '.join(words)} |")
    return "\n".join(rows) + "\n"


def missing(known):
    """What a row of pitfalls.txt names that is not there."""
    for seen, _, by in pitfalls():
        for word in by.split():
            name, _, test = word.partition(":")
            if not test and word not in known:
                yield f"{seen}: no variant {word} in flaws.h"
            elif test and not any(f"({test})" in path.read_text() for path in (ROOT / "tests").rglob(name)):
                yield f"{seen}: no test {test} in {name}"


def faults():
    known = {name: what for name, what, _ in variants()}
    text = DOCS.read_text()
    yield from missing(known)
    for name, what, seen in variants():
        row = re.search(rf"^\| {re.escape(what)} \| {re.escape(seen or '-')} \| (\d+) \| (\d+) of \d+ \|", text, re.M)
        if row is None:
            yield f"{name} has no row in docs/internals/simulator-flaws.md: run flaws_table.py --write"
        elif (int(row[2]) == 0) != (name == "NONE"):
            yield f"{name}: docs/internals/simulator-flaws.md says that {row[2]} seeds caught it"
    if pitfall_table(known) not in text:
        yield "the pitfalls in docs/internals/simulator-flaws.md differ from pitfalls.txt: run flaws_table.py --write"


def write(program, seeds):
    rows = subprocess.run([program, seeds, "all"], check=True, stdout=subprocess.PIPE, text=True).stdout
    known = {name: what for name, what, _ in variants()}
    before, rest = DOCS.read_text().split(BEGIN)
    after = rest.split(END)[1]
    table = "| variant | seen in | first seed | caught by | how, the first time |\n|---|---|---|---|---|\n" + rows
    DOCS.write_text(before + BEGIN + table + "\n" + pitfall_table(known) + END + after)


def main():
    if sys.argv[1:2] == ["--write"]:
        write(sys.argv[2], sys.argv[3] if len(sys.argv) > 3 else "40")
    found = list(faults())
    for fault in found:
        print(f"flaws_table: {fault}", file=sys.stderr)
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
