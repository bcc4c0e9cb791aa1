#!/usr/bin/env python3
"""Checks the payment model against its targets on public data (docs/internals/learning.md).

Usage: learn_targets.py BUILD_DIR [--ibm FILE] [--size]

FILE is IBM's late-payment sample, WA_Fn-UseC_-Accounts-Receivable.csv.  It has no license, so it is not shipped.
The road traffic fines come from TALLY_SHARED.  --size also trains on 100,000 and 1,000,000 made-up invoices.
Exits with 77 if there is nothing to check.
"""
import argparse
import csv
import datetime
import gzip
import os
import pathlib
import re
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
SHARED = pathlib.Path(os.environ.get("TALLY_SHARED") or ROOT.parent / "shared")
FINES = SHARED / "data/road-traffic-fines/road_fines_events_sample10k.csv.gz"


def bench(build: str, *args: str) -> str:
    said = subprocess.run([f"{build}/tests/bench/bench_learn", *args], stdout=subprocess.PIPE, text=True, check=True).stdout
    print(said)
    return said


def measure(build: str, rows: list[list[str]], *args: str) -> str:
    with tempfile.NamedTemporaryFile("w", suffix=".csv", newline="") as file:
        csv.writer(file).writerows([["customer", "issued", "due", "paid", "amount"], *rows])
        file.flush()
        return bench(build, file.name, *args)


def figures(said: str, start: str) -> list[float]:
    line = next(line for line in said.splitlines() if line.startswith(start))
    return [float(figure) for figure in re.findall(r"[\d.]+", line)]


def check_ibm(build: str, path: str) -> dict[str, bool]:
    with open(path, newline="", encoding="utf-8-sig") as file:
        rows = [[row[name] for name in ("customerID", "InvoiceDate", "DueDate", "SettledDate", "InvoiceAmount")]
                for row in csv.DictReader(file)]
    said = measure(build, rows, "2013-01-07", "2013-12-02", "--shuffle")
    days, _, cash, dates_held, cash_held = figures(said, "model")
    return {"the error is at most 6.3 days": days <= 6.3,
            "the cash error is at most 22%": cash <= 22,
            "the ranges hold 70% to 90% of the time": 70 <= dates_held <= 90 and 70 <= cash_held <= 90,
            "the gate refuses shuffled outcomes": not re.search(r"shuffled.*\[", said)}


def check_fines(build: str) -> dict[str, bool]:
    """A debt starts at the notification and is due 60 days later.  Its first payment closes it."""
    cases: dict[str, dict[str, dict[str, str]]] = {}
    with gzip.open(FINES, "rt", newline="") as file:
        for event in csv.DictReader(file):
            cases.setdefault(event["case_id"], {}).setdefault(event["activity"], event)
    rows = []
    for case, events in cases.items():
        issued = events.get("Insert Fine Notification", {}).get("date")
        paid = events.get("Payment", {}).get("date", "")
        if issued and not "" < paid < issued:
            due = datetime.date.fromisoformat(issued) + datetime.timedelta(60)
            cents = int(events["Create Fine"]["amount_cents"]) + int(events.get("Send Fine", {}).get("expense_cents") or 0)
            rows.append([case, issued, str(due), paid, f"{cents / 100:.2f}"])
    return {"the gate refuses the fines' pay dates": "[pay date]" not in measure(build, rows, "2008-01-07", "2012-12-31")}


def check_size(build: str) -> dict[str, bool]:
    (small, _), (large, memory) = (figures(bench(build, size), "training") for size in ("100000", "1000000"))
    return {"ten times the invoices take at most twelve times as long": large <= 12 * small,
            "training needs under 1 GiB": memory < 1024}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build")
    parser.add_argument("--ibm")
    parser.add_argument("--size", action="store_true")
    args = parser.parse_args()
    targets = check_ibm(args.build, args.ibm) if args.ibm else {}
    targets |= check_fines(args.build) if FINES.exists() else {}
    targets |= check_size(args.build) if args.size else {}
    for target, met in targets.items():
        print("met:" if met else "MISSED:", target)
    return int(not all(targets.values())) if targets else 77


if __name__ == "__main__":
    sys.exit(main())
