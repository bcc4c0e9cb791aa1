#!/usr/bin/env python3
"""Copies ledger/ and contracts/ with one more field in each record of the state.

usage: newer_fields.py SOURCE OUT

The copy knows one more version of the rules.  The field `newer` is there since that version and 7 where it is
not written: what docs/internals/contributing.md says of adding a field, done to all of them at once.  Files that stay the same
are left alone, so that a build stays short.
"""
import pathlib
import re
import sys

RECORDS = ("CASE CLOCK PAID DEBT SPAN STANDING DEAL_PART DEAL_PARTS ACCOUNT INVENTORY COMING_POLICY COMING LICENCE "
           "LICENCES SEGMENT CREDIT STATEMENT OPEN_DISPUTE RULE_USE PHONED CONSENT_END DEBTOR LETTER LEAVE MISSED TIMED "
           "FACET MOTION VAULT VAULT_ATTESTED KEY_WORD EPOCH_MARK").split()
NEWEST = re.compile(r"(#define TL_RULES_NEWEST +)(\d+)")


def grown(text, name, rules):
    """The text with the field behind the last row of that record's table, or None."""
    table = re.compile(rf"(#define TL_{name}_FIELDS\(FIELD, T\)(?:[^\n]*\\\n)*)([^\n]*[^\\\n])\n")
    found = table.search(text)
    if not found:
        return None
    row = f"{found[1]}{found[2]} \\\n    FIELD(T, U32, newer, UINT32_MAX, NULL, {rules}, 7)\n"
    return text[:found.start()] + row + text[found.end():]


def main():
    source, out = pathlib.Path(sys.argv[1]), pathlib.Path(sys.argv[2])
    rules = int(NEWEST.search((source / "ledger/include/tl/entry.h").read_text())[2]) + 1
    left = set(RECORDS)
    for room in "ledger", "contracts":
        for path in sorted((source / room).rglob("*.[chd]*")):
            text = NEWEST.sub(rf"\g<1>{rules}", path.read_text())
            for name in sorted(left):
                longer = grown(text, name, rules)
                if longer:
                    text = longer
                    left.discard(name)
            copy = out / path.relative_to(source)
            if not copy.exists() or copy.read_text() != text:
                copy.parent.mkdir(parents=True, exist_ok=True)
                copy.write_text(text)
    if left:
        sys.exit(f"newer_fields: no table of {', '.join(sorted(left))}")


main()
