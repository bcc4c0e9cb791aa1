#!/usr/bin/env python3
"""Writes docs/reference/settings.md from the tables in the files *_keys.def, which also give the readers their keys.

Usage: make_settings.py [--check] ROOT
"""
import pathlib
import re
import sys
from collections.abc import Iterator

from generated_page import Fault, main, rows, source, table

INTRODUCTION = """\
These files are in the member's directory, where relative paths start. `email.from` means `from` under `email`. A required
key is required only if its section is present, and an unknown key is an error."""
FILES = {
    "send.yaml": ("TL_SEND_KEYS", """\
This file configures [sending](../guides/sending.md) and [the routine](../guides/routine.md). It needs no restart; check edits
with `tally run --check`."""),
    "serve.yaml": ("TL_SERVE_KEYS", "Restart [the server](../operate/server.md) after an edit."),
    "portal.yaml": ("TL_PORTAL_KEYS", "Restart [the portal](../operate/portal.md) after an edit."),
}

Tables = dict[str, list[list[str]]]


def read_tables(root: pathlib.Path) -> Tables:
    return {name: rows(body, "KEY") for path in (root / "cli").rglob("*_keys.def")
            for name, body in re.findall(r"^#define (\w+)\(KEY\)(.*)$", source(path), re.MULTILINE)}


def check_use(root: pathlib.Path, tables: Tables) -> None:
    """Each table belongs to a file of settings, and gives a reader its keys."""
    shown = {name for name, _ in FILES.values()} | {default for keys in tables.values() for _, default, _ in keys}
    read = {name for path in (root / "cli").rglob("*.c")
            for name in re.findall(r"TL_FIELD_KEYS\((\w+)\)", path.read_text(encoding="utf-8"))}
    for name in sorted(tables.keys() | read | {name for name in shown if name.startswith("TL_")}):
        if name not in tables:
            raise Fault(f"no file *_keys.def defines {name}")
        if name not in shown:
            raise Fault(f"{name} is not a section of any file of settings")
        if name not in read:
            raise Fault(f"no reader takes its keys from TL_FIELD_KEYS({name})")


def section(tables: Tables, name: str, prefix: str) -> Iterator[str]:
    """A table of the map's values with the required ones first, and then its sections."""
    keys = sorted(tables[name], key=lambda key: key[1] != "required")
    yield table(("key", "default", "meaning"),
                [(f"`{prefix}{key}`", default, meaning) for key, default, meaning in keys if default not in tables])
    for key, default, meaning in keys:
        if default in tables:
            yield f"### `{prefix}{key}`"
            yield meaning
            yield from section(tables, default, f"{prefix}{key}.")


def page(root: pathlib.Path) -> list[str]:
    tables = read_tables(root)
    check_use(root, tables)
    out = ["# Settings files", INTRODUCTION]
    for file, (name, introduction) in FILES.items():
        out += [f"## {file}", introduction, *section(tables, name, "")]
    return out


if __name__ == "__main__":
    sys.exit(main("docs/reference/settings.md", page))
