"""A creditor's quarter of weekly lists, played morning by morning.

After each list, every invoice and each customer's net balance equal it.  Letters go out, and none names an amount that
the last list does not have.
"""
import collections
import csv
import datetime
import decimal
import pathlib
import subprocess
import sys

from begin import Ledger
from consortium import COMMAND_SECONDS, expect, shared, sized, wait_until
from receivables import check_bridge, net_of, same

FIRST = datetime.date(2024, 9, 3)


def minor(text):
    return int(decimal.Decimal(text.replace(",", "")) * 100)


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
    return [(*row[:3], minor(row[3])) for row in found]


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


def check_letter(letter, rows, today):
    invoices = {number: amount for _, number, customer, amount in rows if customer == letter["customer"] and amount > 0}
    credit = -sum(amount for _, _, customer, amount in rows if customer == letter["customer"] and amount < 0)
    others, coming = ({number: minor(amount) for number, amount, _ in (debt.split() for debt in letter[key].split("; ") if debt)}
                      for key in ("others", "not_yet_due"))
    asked = {letter["number"]: minor(letter["asked"]), **others}
    what = f"{today}: the letter {letter}"
    same(asked | coming, {number: invoices.get(number) for number in asked | coming}, what)
    expect(minor(letter["owed"]) == invoices[letter["number"]], f"{what} has another balance than the list")
    expect(minor(letter["customer_credit"]) == credit, f"{what} does not deduct a credit of {credit}")
    expect(0 < minor(letter["together"]) == sum(asked.values()) - credit, f"{what} has a wrong total")


def send_letters(ledger, rows, today):
    """Returns their kinds."""
    path = pathlib.Path(ledger.base, "letters.csv")
    with open(path, "w", encoding="utf-8") as file:
        run = subprocess.run([ledger.tally_path, "work", "--for", "letters", "--csv"], cwd=ledger.base, stdout=file,
                             env=ledger.environment, stderr=subprocess.PIPE, text=True, timeout=COMMAND_SECONDS, check=False)
    expect(run.returncode == 0 and "in the vault" not in run.stderr, f"{today}: the export says {run.stderr}")
    with open(path, newline="", encoding="utf-8") as file:
        letters = list(csv.DictReader(file))
    expect(len({letter["customer"] for letter in letters}) == len(letters), f"{today}: two letters for one customer")
    for letter in letters:
        check_letter(letter, rows, today)
    if letters:
        ledger.tally("work", "done", str(path))
    return [letter["kind"] for letter in letters]


def play(build, tool, layout, seed):
    with Ledger(build) as ledger:
        files = pathlib.Path(ledger.base, "quarter")
        subprocess.run([sys.executable, tool, files, "--seed", str(seed), "--layout", layout, "--first", str(FIRST),
                        "--customers", str(sized(12, 60))], check=True, capture_output=True)
        ledger.tally("init", "acme", "--policy", "us-commercial", "--address", f"127.0.0.1:{ledger['acme'].port}",
                     "--first-day", str(FIRST), "--dir", "acme")
        ledger["acme"].start()
        wait_until(ledger["acme"].status, 60, "the node")
        lists = {datetime.date.fromisoformat(path.stem): path for path in (files / "lists").iterdir()}
        rows, sent = [], collections.Counter()
        for today in (FIRST + datetime.timedelta(days) for days in range((max(lists) - FIRST).days + 1)):
            if today not in lists and today.weekday() not in sized((), range(5)):
                continue
            yesterday = today - datetime.timedelta(1)
            if yesterday >= FIRST:
                ledger.tally("day", "close", "--until", str(yesterday))  # what --catch-up does on that morning
            if path := lists.get(today):
                more = ("--as-of", str(yesterday)) if layout == "flat" else ("--customers", str(files / "customers" / path.name))
                credits, rows = sum(row[3] < 0 for row in rows), listed(path, layout)
                if credits >= 3 and all(row[3] >= 0 for row in rows):  # it looks filtered, so the clerk must confirm it
                    more += ("--allow-closing",)
                check_bridge(ledger.tally("reconcile", str(path), *more, "--yes", "--json"))
                check_list(ledger, path, layout)
            sent.update(send_letters(ledger, rows, today))
        expect(sent["reminder"] >= 5, f"too few letters went out: {sent}")
        same({row["number"]: bool(row.get("next_step") or row.get("waits_for")) for row in ledger.tally("work", "next", "--json")},
             {number: True for _, number, _, amount in rows if amount > 0}, "debts with a next step or a reason to wait")


def quarter(build, rng):
    tool = shared("tools/quarter.py")
    for layout in ("flat", "grouped"):
        for _ in range(sized(1, 5)):
            play(build, tool, layout, rng.randrange(1 << 20))
