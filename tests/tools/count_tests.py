#!/usr/bin/env python3
"""Counts the tests of CTest runs: cmocka's own where a program has them, else the program as one.

Usage: count_tests.py LOG...          LOG is build/PRESET/Testing/Temporary/LastTest.log
       count_tests.py --failed LOG... what failed, each with its last words

Prints "PASSED FAILED SKIPPED".  A program that ended before it said how a test of it went counts as one
failure.
"""
import pathlib
import re
import sys
from xml.etree import ElementTree


def count(text):
    """(passed, failed, skipped) of one program's part of the log."""
    begun = len(re.findall(r"^\[ RUN      \]", text, re.M))
    kept = len(re.findall(r"^\[       OK \]", text, re.M))
    skipped = sum(int(n) for n in re.findall(r"^\[  SKIPPED \] (\d+) test\(s\)", text, re.M))
    said = re.findall(r"^Test (\w+)\.?", text, re.M)
    whole = said[-1] if said else "Failed"
    if begun == 0:
        return (1, 0, 0) if whole == "Passed" else (0, 1, 0)
    bad = max(0, begun - kept - skipped)
    return kept, bad if whole == "Passed" else max(1, bad), skipped


def parts_of(paths):
    """Each program's part of the logs; its name comes first."""
    for path in paths:
        with open(path, encoding="utf-8", errors="replace") as log:
            yield from re.split(r"^\d+/\d+ Testing: ", log.read(), flags=re.M)[1:]


def skipped_programs(path):
    """The log calls a skipped program passed; the JUnit report that the Makefile asks for beside it does not."""
    report = pathlib.Path(path).with_name("junit.xml")
    if not report.exists():
        return set()
    return {case.get("name") for case in ElementTree.parse(report).iter("testcase")
            if any(mark.get("message", "").startswith("SKIP_") for mark in case.iter("skipped"))}


def counts_of(path):
    skipped = skipped_programs(path)
    return [(0, 0, 1) if part.split(None, 1)[0] in skipped else count(part) for part in parts_of([path])]


def main():
    if sys.argv[1:2] == ["--failed"]:
        for part in parts_of(sys.argv[2:]):
            if count(part)[1] > 0:
                lines = [line for line in part.splitlines() if line.strip()]
                print(f"failed: {lines[0]}", *lines[1:][-30:], sep="\n    ")
        return
    counts = [one for path in sys.argv[1:] for one in counts_of(path)]
    print(*(sum(one[i] for one in counts) for i in range(3)))


main()
