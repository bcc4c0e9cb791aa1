"""A creditor's quarter of weekly lists: after each, every invoice and each customer's net balance equal the list."""
import collections
import csv
import datetime
import decimal
import pathlib
import subprocess
import sys

from begin import Ledger
from consortium import expect, shared, sized, wait_until
from receivables import check_bridge, net_of, same

FIRST = datetime.date(2024, 9, 3)


def listed(path, layout):
    """(kind, number, customer, minor units) of each row."""
    with open(path, newline="") as file:
        rows = list(csv.reader(file))
    if layout == "flat":
        found = [(row[0], row[1], row[2], row[12]) for row in rows[1:]]
    else:
        found, customer = [], None
        for row in rows[5:]:
            customer = row[0] or customer
            if row[2]:
                found.append((row[2], row[3], customer, row[5]))
    return [(*row[:3], int(decimal.Decimal(row[3].replace(",", "")) * 100)) for row in found]


def check_list(ledger, path, layout):
    cases = ledger.tally("query", "--json")
    rows = listed(path, layout)
    same({case["number"]: net_of(case) for case in cases if net_of(case) > 0},
         {number: amount for kind, number, _, amount in rows if kind == "Invoice" and amount > 0},
         f"invoices after {path.name}")
    ours, theirs = collections.Counter(), collections.Counter()
    for case in cases:
        ours[case["customer"]] += net_of(case)
    for _, _, customer, amount in rows:
        theirs[customer] += amount
    same({name: net for name, net in ours.items() if net}, {name: net for name, net in theirs.items() if net},
         f"customers after {path.name}")
    expect(not any(case["paid_minor"] for case in cases), "a list counted as money collected")


def play(build, tool, layout, seed):
    with Ledger(build) as ledger:
        files = pathlib.Path(ledger.base, "quarter")
        subprocess.run([sys.executable, tool, files, "--seed", str(seed), "--layout", layout, "--first", str(FIRST),
                        "--customers", str(sized(12, 60))], check=True, capture_output=True)
        ledger.tally("init", "acme", "--policy", "us-commercial", "--address", f"127.0.0.1:{ledger['acme'].port}",
                     "--first-day", str(FIRST), "--dir", "acme")
        ledger["acme"].start()
        wait_until(ledger["acme"].status, 60, "the node")
        for path in sorted((files / "lists").iterdir()):
            yesterday = datetime.date.fromisoformat(path.stem) - datetime.timedelta(1)
            if yesterday >= FIRST:
                ledger.tally("day", "close", "--until", str(yesterday))
            more = ("--as-of", str(yesterday)) if layout == "flat" else ("--customers", str(files / "customers" / path.name))
            check_bridge(ledger.tally("reconcile", str(path), *more, "--yes", "--json"))
            check_list(ledger, path, layout)


def quarter(build, rng):
    tool = shared("tools/quarter.py")
    for layout in ("flat", "grouped"):
        for _ in range(sized(1, 5)):
            play(build, tool, layout, rng.randrange(1 << 20))
