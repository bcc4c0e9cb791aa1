#!/usr/bin/env python3
"""Writes docs/reference/state-wording.md from the shipped rows.

Usage: make_state_wording.py [--check] ROOT
"""
import json
import pathlib
import re
import sys

from generated_page import Fault, main, table

ROWS = "docs/examples/law/wording/states.yaml"
KEYS = (
    ("`when`", ("any of `first` (a collector's first notice, and every message of a creditor), `every`, `confirmation` (of an "
               "agreement), `moved`, `overdue` (over 30 days), `charged_off` (its first notice), "
               "`barred` (time-barred) and `obsolete` (also too old to report)")),
    ("`binds`", "`collectors`, `agencies` (collectors of unsold debts), `buyers` (of bought debts), `creditors` or `everybody`"),
    ("`product`", "only a debt whose product is `medical`, or names a `hospital`"),
    ("`channels`", "any of `letter`, `email`, `text`, `portal` and `call`; default: the first two, and `text` for a time-barred debt"),
    ("`place`, `points`, `bold`", "`front` for the first page; the least type size; bold type"),
    ("`text`, `text_es`", "the words. Without them, messages wait. The shipped Spanish is model-translated"),
    ("`licensed`", "the words claim a license, so one must be in force"),
    ("`bilingual`", "the Spanish is always printed"),
    ("`exported`", "`no`: exported lists omit the row"),
    ("`off`", "the row is not used"))
BLANKS = ("The blanks are `{collector}`, `{creditor}`, `{license}`, `{office}`, `{office_phone}`, `{address}`, `{phone}`, `{hours}`, "
          "`{contact}` and `{email}`. The last five default to the sender's. The debt's are `{account}`, `{balance}`, "
          "`{original_creditor}`, `{consumer}`, `{employee}` and those in `ny-charge-off`.")
BASES = {"statute": "Rows that rest on the text of a statute or rule", "summary": "Rows that rest on a summary or a quotation"}


def read_rows(root: pathlib.Path) -> list[dict[str, str]]:
    rows = []
    for item in (root / ROWS).read_text(encoding="utf-8").split("\n  - ")[1:]:
        fields = re.findall(r"^    (\w+): (.*(?:\n(?:      .*|$))*)", "    " + item, re.MULTILINE)
        rows.append({key: json.loads(value) if value[0] == '"' else " ".join(value.removeprefix(">-").split()) for key, value in fields})
    return rows


def cells(row: dict[str, str]) -> list[str]:
    source = f"[{row['source']}]({row['url']})" if "url" in row else row["source"]
    when = ", ".join([*row["when"].split(), *row.get("product", "").split()])
    remarks = ("No words are shipped." if "text" not in row else "Off." if row.get("off") == "yes" else "", row.get("note", ""))
    return [f"`{row['id']}`", when, row["binds"], source, row["read"], " ".join(remarks).strip()]


def page(root: pathlib.Path) -> list[str]:
    rows = read_rows(root)
    if unknown := [row["id"] for row in rows if row["basis"] not in BASES]:
        raise Fault(f"{', '.join(unknown)} must have the basis statute or summary")
    parts = ["# State wording",
             ("These rows are [built in](../examples/law/wording/states.yaml), and [you can change them](../guides/state-rules.md). No "
             "lawyer has reviewed them. Most other states were not searched, so their absence means nothing.")]
    for basis, heading in BASES.items():
        parts += [f"## {heading}", table(("row", "when", "binds", "source", "read", "remarks"), (cells(row) for row in rows if row["basis"] == basis))]
    return [*parts, "## Keys of a row", table(("key", "meaning"), KEYS), BLANKS]


if __name__ == "__main__":
    sys.exit(main("docs/reference/state-wording.md", page))
