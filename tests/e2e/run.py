#!/usr/bin/env python3
"""Runs end-to-end tests: real processes, sockets, disks and signals.

Usage: run.py --build DIR [--large] NAME...   one or more tests; --large: at the size of `make long`
       run.py --list                          each test, with the first line of its docstring
       run.py --build DIR --make-export FILE
Ends with 0 when every promise was kept, 1 when not, 77 when a test cannot run here.
TALLY_KEEP=1 keeps the directory of a failure; TALLY_E2E_SEED=N repeats what was random.
"""
import argparse
import ast
import importlib
import os
import pathlib
import random
import sys
import tempfile
import textwrap
import time

import consortium
from consortium import Failure, Skip

TESTS = {
    "demo": "tour",
    "tour": "tour",
    "life": "tour",
    "fines": "fines",
    "policydiff": "fines",
    "metro2": "bureau",
    "metro2_vault": "bureau",
    "understood": "understood",
    "openitems": "openitems",
    "begin": "begin",
    "reports": "figures",
    "ownreports": "figures",
    "accounts": "account",
    "remittances": "settle",
    "rivals": "settle",
    "allowance": "allowance",
    "heartbeat": "idle",
    "turns": "turns",
    "inventory": "inventory",
    "segments": "segments",
    "skeleton": "segments",
    "acdv": "bureau",
    "reimport": "fines",
    "crash": "crash",
    "powercuts": "crash",
    "minority": "crash",
    "strangers": "strangers",
    "flip": "evidence",
    "replay": "evidence",
    "archive": "evidence",
    "censor": "censor",
    "censorepochs": "censor",
    "join": "join",
    "liars": "join",
    "newcomer": "join",
    "damaged": "join",
    "rejoin": "join",
    "restore": "join",
    "newkeys": "join",
    "pruned": "pruned",
    "prunekill": "pruned",
    "book": "book",
    "booktables": "booktables",
    "postgres": "postgres",
    "work": "work",
    "letters": "work",
    "approvals": "work",
    "collector": "work",
    "bookkill": "bookkill",
    "feed": "feed",
    "feedpast": "feed",
    "follow": "follow",
    "followepochs": "follow",
    "repeated": "follow",
    "access": "privacy",
    "vault": "privacy",
    "removed": "privacy",
    "privacy": "privacy",
    "vaultkeys": "privacy",
    "unmounted": "procedures",
    "lostledger": "procedures",
    "procedures": "procedures",
    "chaos": "chaos",
    "governance": "governance",
    "versions": "versions",
    "upgrade": "upgrade",
    "snapshots": "upgrade",
    "portfolio": "walk",
    "states": "states",
    "witness": "witness",
    "auditor": "auditor",
    "opinions": "opinions",
    "deferred": "deferred",
    "closed": "deferred",
    "outcome": "outcome",
    "owner": "owner",
    "alone": "alone",
    "joined": "alone",
    "busy": "alone",
    "tripwire": "tripwire",
    "twofaced": "twofaced",
    "fork": "fork",
    "released": "released",
}
# A file test_NAME.py holds the test NAME, a function of that name.
TESTS.update({path.stem[5:]: path.stem for path in sorted(pathlib.Path(__file__).parent.glob("test_*.py"))})


def summary(name):
    """The first line of the test's docstring, or of its file's if it has none."""
    module = ast.parse(pathlib.Path(__file__).with_name(TESTS[name] + ".py").read_text(encoding="utf-8"))
    test = next(node for node in module.body if isinstance(node, ast.FunctionDef) and node.name == name)
    return (ast.get_docstring(test) or ast.get_docstring(module) or "").split("\n")[0]


def print_list():
    width = max(map(len, TESTS)) + 2
    for name in sorted(TESTS):
        print(textwrap.fill(name.ljust(width) + summary(name), 80, subsequent_indent=" " * width))


def missing_programs(build):
    return [p for p in ("cli/tally", "node/tallyd") if not os.path.exists(os.path.join(build, p))]


def run(name, build, seed):
    started = time.monotonic()
    test = getattr(importlib.import_module(TESTS[name]), name)
    try:
        test(build, random.Random(seed))
    except Skip as reason:
        print(f"{name}: skipped: {reason}")
        return 77
    except Failure as failure:
        print(f"{name}: FAILED: {failure} (seed {seed})")
        return 1
    print(f"{name}: kept, {time.monotonic() - started:.1f} s (seed {seed})")
    return 0


def main():
    parser = argparse.ArgumentParser(description="end-to-end tests")
    parser.add_argument("--build")
    parser.add_argument("--large", action="store_true")
    parser.add_argument("--list", action="store_true")
    parser.add_argument("--make-export", metavar="FILE")
    parser.add_argument("name", nargs="*")
    args = parser.parse_args()
    if args.list:
        print_list()
        return 0
    if not args.build:
        parser.error("--build DIR is required")
    unknown = [name for name in args.name if name not in TESTS]
    if unknown:
        parser.error(f"no test '{unknown[0]}': see --list")
    consortium.large = args.large
    missing = missing_programs(args.build)
    if missing:
        print(f"skipped: {' and '.join(missing)} not built in {args.build}")
        return 77
    if args.make_export:
        importlib.import_module("evidence").make_export(args.build, args.make_export)
        return 0
    seed = int(os.environ.get("TALLY_E2E_SEED") or random.randrange(1 << 24))
    return max((run(name, args.build, seed) for name in args.name), default=0)


if __name__ == "__main__":
    os.environ["TALLY_CONTEXT"] = ""  # this machine's, and this person's, are not the tests'
    os.environ.pop("COLUMNS", None)  # nor is the width of a person's terminal
    sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
    with tempfile.TemporaryDirectory(prefix="tally-cache-") as cache:
        os.environ["XDG_CACHE_HOME"] = cache  # where verified exports are kept
        sys.exit(main())
