#!/usr/bin/env python3
"""A member's book over a full ledger: how long it takes to make, to follow and to ask.

Usage: book.py --build DIR [--cases N] [--json]

Four nodes take N cases (200,000).  Then the creditor's book is made, asked, and kept up while a
last piece is imported.  Each row is one command: seconds, and the most memory it had.
"""
import argparse
import json
import os
import random
import sys
import tempfile
import threading
import time

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(HERE, "..", "e2e"))

import small  # noqa: E402  (the path is set just above)
from consortium import Consortium, Skip  # noqa: E402

PIECE = 20000


def fill(consortium, first, cases):
    path = small.log(consortium, f"full{first}.csv", cases, random.Random(first))
    said = json.loads(small.import_log(consortium, path, json=True).stdout)
    os.unlink(path)
    return said["sent"]


def asked(node, name, *words):
    """One command of tally, its output thrown away."""
    build, out = node.consortium.build, tempfile.TemporaryFile()
    command = [os.path.join(build, "cli", "tally"), *words, "--node", "ipc://" + node.socket, "--genesis",
               node.consortium.genesis, "--key", node.key]
    began = time.monotonic()
    pid = os.posix_spawn(command[0], command, node.consortium.environment,
                         file_actions=[(os.POSIX_SPAWN_DUP2, out.fileno(), fd) for fd in (1, 2)])
    _, status, usage = os.wait4(pid, 0)
    seconds = time.monotonic() - began
    if status != 0:
        out.seek(0)
        raise SystemExit(f"bench: tally {' '.join(words)} ended with {os.waitstatus_to_exitcode(status)}: "
                         f"{out.read()[-500:].decode(errors='replace')}")
    return {"name": name, "seconds": seconds, "memory_mib": usage.ru_maxrss / 1024}


def follow(consortium, cases):
    """Updates one after the other while cases are imported, and the one that finds the end."""
    creditor = consortium["creditor"]
    importing = threading.Thread(target=fill, args=(consortium, cases, PIECE))
    rows = []
    importing.start()
    while importing.is_alive():
        rows.append(asked(creditor, "brought up to date", "book"))
    importing.join()
    return [{**max(rows, key=lambda row: row["seconds"]), "name": f"slowest of {len(rows)} updates in an import"},
            asked(creditor, "the first update after it", "book")]


def book_mib(consortium):
    return sum(os.path.getsize(os.path.join(where, name))
               for where, _, names in os.walk(consortium.base) for name in names if name.startswith("book-")) / 2**20


def measure(build, cases):
    with Consortium(build) as consortium:
        consortium.start()
        small.prepare(consortium)
        entries = sum(fill(consortium, first, min(PIECE, cases - first)) for first in range(0, cases, PIECE))
        creditor = consortium["creditor"]
        rows = [asked(creditor, "the book is made", "book"),
                asked(creditor, "report delinquency", "report", "delinquency"),
                asked(creditor, "query --limit 20", "query", "--limit", "20"),
                asked(creditor, "query --csv, all cases", "query", "--csv"),
                asked(creditor, "work", "work")]
        return {"cases": cases, "entries": entries, "book_mib": book_mib(consortium),
                "rows": rows + follow(consortium, cases)}


def main():
    parser = argparse.ArgumentParser(description="a member's book over a full ledger")
    parser.add_argument("--build", required=True)
    parser.add_argument("--cases", type=int, default=200000)
    parser.add_argument("--json", action="store_true")
    args = parser.parse_args()
    try:
        found = measure(args.build, args.cases)
    except Skip as reason:
        print(f"bench: {reason}", file=sys.stderr)
        return 77
    if args.json:
        json.dump(found, sys.stdout, indent=1)
        print()
        return 0
    print(f"a book of {found['cases']} cases, {found['entries']} entries: {found['book_mib']:.0f} MiB\n")
    print(f"{'':36}{'seconds':>9}{'MiB':>7}")
    for row in found["rows"]:
        print(f"{row['name']:36}{row['seconds']:>9.2f}{row['memory_mib']:>7.0f}")
    return 0


sys.exit(main())
