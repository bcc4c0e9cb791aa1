#!/usr/bin/env python3
"""A mapping is found for lists as offices and banks send them (tests/cli/lists) and for the shipped examples.

Usage: test_suggest.py TALLY [LIST...]

A file counts as found when all its columns, the order of day and month, the decimal point, the delimiter and the
line with the names are what its .expect says, and nothing is found that is not there.  Nine in ten have to be.
"""
import glob
import json
import os
import subprocess
import sys

HERE = os.path.dirname(os.path.abspath(__file__))
EXAMPLES = os.path.join(HERE, "..", "..", "docs", "examples")
SHARE = 0.9
SHIPPED = {
    "portfolio.csv.gz": {"delimiter": "comma", "header_line": "1", "date_order": "ymd", "decimal": "point",
                         "column.reference": "case_id", "column.issued_on": "date", "column.due_on": "due_date",
                         "column.amount": "amount_cents"},
    "portfolio-sales.csv": {"delimiter": "comma", "header_line": "1", "date_order": "ymd", "decimal": "point",
                            "column.reference": "case_id", "column.issued_on": "date"},
}
ALL_OF = ("delimiter", "header_line", "date_order", "decimal")  # what a file is, beside its columns
ADDRESS = ("street", "postcode", "zip", "city")  # the .expect files say nothing of these


def expected(path):
    with open(path, encoding="utf-8") as lines:
        pairs = [line.rstrip("\n").split(": ", 1) for line in lines if ": " in line]
    return dict(pairs)


def suggested(tally, path):
    done = subprocess.run([tally, "import", "--suggest-map", path, "--json"], env=os.environ | {"TALLY_ENCODING": "Windows-1252"},
                          capture_output=True, check=False, encoding="utf-8")
    if done.returncode != 0:
        return {"error": done.stdout + done.stderr}
    answer = json.loads(done.stdout)
    found = {key: str(answer[key]) for key in ALL_OF if key in answer}
    found.update({f"column.{role}": name for role, name in answer["columns"].items()
                  if role not in ADDRESS})
    return found


def missed(expect, found):
    wanted = {key: value for key, value in expect.items() if key in ALL_OF or key.startswith("column.")}
    return [f"{key}: {found.get(key, 'nothing')!r} instead of {wanted.get(key, 'nothing')!r}"
            for key in sorted(wanted.keys() | found.keys()) if found.get(key) != wanted.get(key)]


def main():
    tally, only = sys.argv[1], sys.argv[2:]
    files = {path[:-len("expect")] + "csv": expected(path)
             for path in sorted(glob.glob(os.path.join(HERE, "lists", "*.expect")))}
    files.update({os.path.join(EXAMPLES, name): expect for name, expect in SHIPPED.items()})
    if len(files) < 20:
        sys.exit(f"only {len(files)} lists are there")
    whole = 0
    for path, expect in files.items():
        if only and not any(word in path for word in only):
            continue
        faults = missed(expect, suggested(tally, path))
        whole += not faults
        print(f"{os.path.basename(path)}: {'found' if not faults else ''}")
        for fault in faults:
            print("   ", fault)
    print(f"{whole} of {len(files)} lists are found whole")
    sys.exit(0 if whole >= SHARE * len(files) or only else 1)


if __name__ == "__main__":
    main()
