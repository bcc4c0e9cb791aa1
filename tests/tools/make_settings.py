#!/usr/bin/env python3
"""Writes docs/reference/settings.md from the rows of cli/outreach/office_settings/setting_list.c.

Usage: make_settings.py [--check] ROOT
"""
import pathlib
import re
import sys
from collections.abc import Iterator

from generated_page import STRING, Fault, main, source, table, value

INTRODUCTION = """\
These files are in the member's directory, where relative paths start. `email.from` means `from` under `email`. A required
key is required only if its section is present, and an unknown key is an error. A section or list with nothing under it
counts as left out."""
FILES = {
    "send.yaml": ("", """\
This file configures [sending](../guides/sending.md) and [the routine](../guides/routine.md). It needs no restart; check edits
with `tally run --check`."""),
    "serve.yaml": ("serve.yaml:", "Restart [the server](services.md#the-server) after an edit."),
    "portal.yaml": ("portal.yaml:", "The routine passes edits on to [the portal](services.md#the-portal); `listen` needs a restart."),
}

SECTIONS = {
    "sender": "What messages say about you.",
    "max_age": ("Messages are held when the newest file of a kind is more than this many days old; 0 never holds. While some list"
        " is current, an old list holds only its own source's debts. A default applies after the first such file, and a "
        "number that you set applies at once."),
    "email": "Your [mail server and mailbox](../guides/email.md).",
    "letters": "[Printed letters](../guides/printing.md).",
    "statements": "[Monthly statements](staff-pages.md#statements).",
    "provider": "Your provider of [texts and calls](../guides/texts.md).",
    "whatsapp": "Your provider of [WhatsApp reminders](messages.md#whatsapp).",
    "crm": "Your [CRM](connectors.md#crm).",
    "push": "Your provider of [push notifications](messages.md#push-notifications).",
    "run": "[The routine](../guides/routine.md). Hours are 0 to 23, in `time_zone`.",
    "run.metro2": "With this section, the routine writes monthly [Metro 2 files](metro2.md).",
    "run.metro2.sftp": "A server that gets each file. `sftp2` and `sftp3` have the same keys.",
    "run.backup": "The routine makes daily [backups](../operate/backup.md), also without this section.",
    "run.backup.ship": "With this section, the routine [ships backups and changes](../operate/backup.md#ship-the-backups-off-the-machine).",
    "run.backup.ship.sftp": "A server that gets them.",
    "serve.yaml:single_sign_on": "[An identity provider](services.md#set-up-single-sign-on) for the staff.",
    "assistant": "[The assistant](../guides/assistant.md) answers with links, so it needs `portal`.",
    "serve.yaml:limits": "Limits on clients.",
    "serve.yaml:webhooks": "A list of up to 16 [webhooks](../integrate/events.md), each with these keys.",
    "portal.yaml:limits": "Limits on clients, with the keys of [serve.yaml](#limits).",
    "portal.yaml:cards": "Your processor of [card payments](../guides/cards.md). Its key and secrets are read at each use.",
    "portal.yaml:calls": "[Calls that come in](../guides/texts.md#answer-calls-that-come-in). They need `url`.",
}
LIST = "cli/outreach/office_settings/setting_list.c"
# These rows are not settings of the three files, or repeat those of run.metro2.sftp.
ELSEWHERE = re.compile(r"(menu|ach|sepa):|run\.metro2\.sftp\d")
SHARED_PRESETS = {"LANGUAGES": "en", "TLS": "auto"}

Rows = dict[str, tuple[str, str]]


def attribute(row: str, name: str) -> str | None:
    found = re.search(rf"\.{name} = ((?:{STRING}\s*)+)", row)
    return value(found[1]) if found else None


def default_of(row: str) -> str:
    preset = attribute(row, "preset") or next((text for macro, text in SHARED_PRESETS.items() if re.search(rf", {macro}\b", row)), None)
    if preset is None or preset.isdigit():
        return attribute(row, "otherwise") or preset or "none"
    return attribute(row, "otherwise") or (f"`[{preset}]`" if ".list = true" in row else f"`{preset}`")


def read_rows(root: pathlib.Path) -> Rows:
    """The default and the meaning of each key."""
    rows = {}
    for key, row in re.findall(r'\{"([\w.:]+)", TL_ENTER_(.*?)\},\n', source(root / LIST), re.DOTALL):
        if key in SECTIONS or ELSEWHERE.match(key):
            continue
        if (meaning := attribute(row, "meaning")) is None:
            raise Fault(f"the setting {key} needs a .meaning in {LIST}")
        if "." in key.split(":")[-1] and key.rpartition(".")[0] not in SECTIONS:
            raise Fault(f"the section of {key} needs a line in SECTIONS")
        rows[key] = (default_of(row), meaning)
    return rows


def section(rows: Rows, prefix: str) -> Iterator[str]:
    """A table of the map's values with the required ones first, and then its sections."""
    def is_inside(key: str) -> bool:
        return key.startswith(prefix) and re.fullmatch(r"\w+", key.removeprefix(prefix)) is not None

    if keys := sorted(filter(is_inside, rows), key=lambda key: (rows[key][0] != "required", key)):
        yield table(("key", "default", "meaning"), [(f"`{key.split(':')[-1]}`", *rows[key]) for key in keys])
    for key in filter(is_inside, SECTIONS):
        yield f"### `{key.split(':')[-1]}`"
        yield SECTIONS[key]
        yield from section(rows, f"{key}.")


def page(root: pathlib.Path) -> list[str]:
    rows = read_rows(root)
    out = ["# Settings files", INTRODUCTION]
    for file, (prefix, introduction) in FILES.items():
        out += [f"## {file}", introduction, *section(rows, prefix)]
    return out


if __name__ == "__main__":
    sys.exit(main("docs/reference/settings.md", page))
