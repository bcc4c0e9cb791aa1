#!/usr/bin/env python3
"""Writes the commands into docs/man/tally.1.scd and docs/reference/commands.md, from what `tally help --json` says.

Usage: make_commands.py TALLY ROOT            writes them between their marks
       make_commands.py --check TALLY ROOT    exits 1 unless they say just that, every page of help fits 80 columns,
                                              and every example has options that its command takes
"""
import json
import pathlib
import re
import shlex
import subprocess
import sys
import textwrap

COLUMNS = 80


def said(tally, *words):
    return subprocess.run([tally, *words], capture_output=True, text=True, timeout=60)


def commands(table):
    return [command for subject in table["subjects"] for command in subject["commands"]]


# ---- the man page ----

def plain(text):
    """Text in which scdoc sees no marks of its own."""
    return re.sub(r"([\\*_`])", r"\\\1", text)


def filled(text, tabs):
    for line in textwrap.wrap(" ".join(text.split()), 110, break_long_words=False, break_on_hyphens=False):
        yield "\t" * tabs + re.sub(r"^([-.#;|\[\]])", r"\\\1", plain(line))


def paragraphs(text, tabs):
    """Lines that begin with a blank stay as they are, like in --help."""
    for literal, lines in runs(text.splitlines()):
        if literal:
            yield from ["\t" * tabs + "```", *("\t" * tabs + line.strip() for line in lines), "\t" * tabs + "```"]
        else:
            yield from filled("\n".join(lines), tabs)


def runs(lines):
    group = []
    for line in lines:
        if group and (not line or line.startswith(" ") != group[0].startswith(" ")):
            yield group[0].startswith(" "), group
            group = []
        if line:
            group.append(line)
    if group:
        yield group[0].startswith(" "), group


def of_command(command):
    yield f'*tally {command["name"]}* {plain(command["usage"])}'.rstrip()
    yield from filled(command["summary"][0].upper() + command["summary"][1:] + ".", 1)
    if "more" in command:
        yield ""
        yield from paragraphs(command["more"], 1)
    yield ""


def manual(table):
    yield from ["# COMMANDS", "", "*tally* _COMMAND_ --help lists that command's options and examples.", ""]
    for subject in table["subjects"]:
        yield from [f'## {subject["title"].upper()}', ""]
        for command in subject["commands"]:
            yield from of_command(command)
    yield from ["# OPTIONS OF EVERY COMMAND", ""]
    for option in table["options"]:
        value = f' _{option["value"]}_' if "value" in option else ""
        yield from [f'*--{option["name"]}*{value}', *filled(option["help"], 1), ""]
    yield from ["# EXIT STATUS", ""]
    for code in table["exit_codes"]:
        yield from [f'*{code["code"]}*', *filled(code["meaning"], 1), ""]


# ---- docs/reference/commands.md ----

def page(table):
    for subject in table["subjects"]:
        yield from [f'| {subject["title"]} | |', "|---|---|"]
        yield from (f'| `{command["name"]}` | {command["summary"]} |' for command in subject["commands"])
        yield ""


# ---- both ----

def written(path, lines, begin, end):
    """The file's text with these lines between its marks."""
    text = path.read_text()
    before, rest = text.split(begin, 1)
    return before + begin + "\n" + "\n".join(lines).rstrip("\n") + "\n" + end + rest.split(end, 1)[1]


def faults(tally, table):
    for command in commands(table):
        name = command["name"]
        text = said(tally, *name.split(), "--help").stdout
        yield from (f"tally {name} --help: wider than {COLUMNS} columns: {line}"
                    for line in text.splitlines() if len(line) > COLUMNS)
        for line in command.get("example", "").replace("\\\n", " ").splitlines():
            answer = said(tally, *shlex.split(line.split(" >")[0])[1:], "--help")
            if not answer.stdout.startswith(f"usage: tally {name}"):
                yield f"its example does not work: {line}: {answer.stderr.strip()}"


def main():
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    tally, root = sys.argv[-2], pathlib.Path(sys.argv[-1])
    table = json.loads(said(tally, "help", "--json").stdout)
    files = {root / "docs/man/tally.1.scd": (manual(table), "; commands: begin", "; commands: end"),
             root / "docs/reference/commands.md": (page(table), "<!-- commands: begin -->", "<!-- commands: end -->")}
    wrong = list(faults(tally, table))
    for path, (lines, begin, end) in files.items():
        text = written(path, lines, begin, end)
        if sys.argv[1] != "--check":
            path.write_text(text)
        elif path.read_text() != text:
            wrong.append(f"{path} says something else: make it again with tests/tools/make_commands.py TALLY ROOT")
    print("\n".join(wrong), end="\n" if wrong else "")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
