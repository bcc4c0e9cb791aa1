"""A creditor's quarter of weekly lists and daily bank files, with no entry typed by hand.

No receipt goes to a wrong customer, most post on their morning, letters name true amounts, and money counts once.
Each month's roll-forward ends with its aging, and a closed month stays as it was.
"""
import collections
import csv
import datetime
import pathlib
import subprocess
import sys

from banks import proven
from begin import Ledger
from consortium import COMMAND_SECONDS, expect, shared, sized, wait_until
from receivables import check_bridge, net_of, same
from test_quarter import FIRST, listed, minor


def rows_of(path):
    with open(path, newline="", encoding="utf-8") as file:
        return list(csv.DictReader(file))


class Truth:
    def __init__(self, files):
        self.owed = rows_of(files / "truth" / "owed.csv")
        self.receipts = collections.defaultdict(dict)
        for row in rows_of(files / "truth" / "receipts.csv"):
            self.receipts[row["day"], " ".join(row["text"].split()), int(row["amount_minor"])][row["invoice"]] = int(row["share_minor"])
        self.customer = {row["invoice"]: row["customer"] for row in self.owed}

    def amounts(self, today):
        return {row["invoice"]: {int(row["owed_minor"]), int(row["known_minor"])}
                for row in self.owed if row["morning"] <= str(today)}


def check_letters(ledger, truth, today):
    path = pathlib.Path(ledger.base, "letters.csv")
    with open(path, "w", encoding="utf-8") as file:
        subprocess.run([ledger.tally_path, "work", "--for", "letters", "--csv"], cwd=ledger.base, stdout=file,
                       env=ledger.environment, stderr=subprocess.DEVNULL, timeout=COMMAND_SECONDS, check=True)
    letters, amounts = rows_of(path), truth.amounts(today)
    for letter in letters:
        named = [debt.split()[:2] for key in ("others", "not_yet_due") for debt in letter[key].split("; ") if debt]
        for number, amount in [(letter["number"], letter["owed"]), *named]:
            expect(minor(amount) in amounts[number], f"{today}: a letter names {amount} for {number}, not {amounts[number]}")
    if letters:
        ledger.tally("work", "done", str(path))
    return len(letters)


def check_end(ledger, truth, path, layout):
    cases = ledger.tally("query", "--json")
    same({case["number"]: net_of(case) for case in cases if net_of(case) > 0},
         {number: amount for kind, number, _, amount in listed(path, layout) if kind == "Invoice" and amount > 0}, "at the end")
    customer = {case["number"]: case["customer"] for case in cases}
    customer.update({number: customer[other] for number, own in truth.customer.items() if number not in customer
                     for other in customer if truth.customer.get(other) == own})
    posted = [entry for entry in ledger.tally("bank", "list", "--json") if entry["state"] == "posted"]
    for entry in posted:
        invoices = truth.receipts.get((entry["date"], entry["text"], entry["amount_minor"]))
        expect(invoices, f"{entry} is no customer's money")
        right = {customer.get(number) for number in invoices}
        expect(all(share["customer"] in right for share in entry["shares"]), f"{entry} belongs to {invoices}")
    same(len({(entry["date"], entry["text"], entry["amount_minor"]) for entry in posted}), len(posted), "entries that are posted")
    same(sum(case["paid_minor"] for case in cases), sum(entry["amount_minor"] for entry in posted), "money collected")
    came = collections.Counter()
    for (_, _, amount), shares in truth.receipts.items():
        for number, share in shares.items():  # with any overpayment; a return may be of a payment before the first file
            came[customer.get(number)] += max(share + (amount - sum(shares.values())), 0) if amount > 0 else 0
    for entry in posted:
        came[entry["customer"]] -= max(entry["amount_minor"], 0)
    same({name: over for name, over in came.items() if over < 0}, {}, "customers with more posted than came")
    return {case["number"] for case in cases}


def month_of(ledger, last):
    """A month's payments and roll-forward, which must agree with each other and with the aging."""
    days = ("--since", str(last.replace(day=1)), "--until", str(last), "--json")
    paid, [rolled] = ledger.tally("report", "payments", *days), ledger.tally("report", "roll-forward", *days)
    aged = ledger.tally("report", "aging", "--by", "invoice", "--until", str(last), "--json")
    same(rolled["closing_minor"], sum(row["net_minor"] for row in aged if row["total"]), f"the closing balance of {last}")
    same(sum(value for key, value in rolled.items() if key.endswith("_minor") and key != "closing_minor"),
         rolled["closing_minor"], f"the roll-forward to {last}")
    same(-sum(row["gross_minor"] for row in paid), sum(rolled[key + "_minor"] for key in ("payments", "returns", "refunds")),
         f"the money up to {last}")
    return paid, rolled


def check_months(ledger, closed, today):
    """`closed` has what each month showed when it was closed."""
    last, opening = FIRST, None
    while last < today:
        last = ((last + datetime.timedelta(1)).replace(day=28) + datetime.timedelta(4)).replace(day=1) - datetime.timedelta(1)
        paid, rolled = month_of(ledger, last)
        same((paid, rolled), closed.get(last, (paid, rolled)), f"the closed month to {last}")
        expect(opening in (None, rolled["opening_minor"]), f"the month to {last} does not open with {opening}")
        opening = rolled["closing_minor"]
        print(f"  {last}: {len(paid)} rows, {sum(row['dated'] != row['day'] for row in paid)} late;",
              *(f"{key} {rolled[key]}" for key in rolled if rolled.get(key + "_minor")))
    cases = ledger.tally("query", "--json")
    same(opening, sum(map(net_of, cases)), "the last closing balance")
    same(sum(row["gross_minor"] for row in ledger.tally("report", "payments", "--json")), sum(case["paid_minor"] for case in cases),
         "the payments of all months")


def count(truth, prompt, known):
    """Receipts for invoices that were gone before the first list have no debt to post to."""
    counts = collections.Counter()
    for (day, text, amount), invoices in truth.receipts.items():
        if amount > 0 and "NAME:" in text:
            kind = "name" if text.endswith("PAYABLES") else "number"
            before = day < str(FIRST) and not known & set(invoices)
            counts[kind + (" before the first list" if before else "")] += 1
            counts[kind + " posted"] += (day, text, amount) in prompt
    return counts


def play(build, tool, layout, seed):
    with Ledger(build) as ledger:
        files = pathlib.Path(ledger.base, "quarter")
        subprocess.run([sys.executable, tool, files, "--seed", str(seed), "--layout", layout, "--first", str(FIRST),
                        "--customers", str(sized(24, 60)), "--days", str(sized(28, 91))], check=True, capture_output=True)
        ledger.tally("init", "acme", "--policy", "us-commercial", "--address", f"127.0.0.1:{ledger['acme'].port}",
                     "--first-day", str(FIRST), "--dir", "acme")
        ledger["acme"].start()
        wait_until(ledger["acme"].status, 60, "the node")
        truth, prompt, letters, closed = Truth(files), set(), 0, {}
        for download in sorted((files / "bank").iterdir()):
            today = datetime.date.fromisoformat(download.stem)
            yesterday = today - datetime.timedelta(1)
            if yesterday >= FIRST:
                ledger.tally("day", "close", "--until", str(yesterday))
            if (path := files / "lists" / download.name).exists():
                more = ("--as-of", str(yesterday)) if layout == "flat" else ("--customers", str(files / "customers" / path.name))
                check_bridge(ledger.tally("reconcile", str(path), *more, "--yes", "--json"))
            result = proven(ledger.tally("bank", str(download), "--json"))
            prompt |= {(entry["date"], entry["text"], entry["amount_minor"]) for entry in result["entries"]
                       if entry["state"] == "posted" and entry["new"]}
            letters += check_letters(ledger, truth, today)
            if today.day == 1 and today > FIRST:  # so early that entries come late
                ledger.tally("month", "close", str(yesterday)[:7])
                closed[yesterday] = month_of(ledger, yesterday)
        check_months(ledger, closed, today)
        expect(letters >= 3, f"only {letters} letters went out")
        counts = count(truth, prompt, check_end(ledger, truth, path, layout))
        left = collections.Counter(entry["reason"] for entry in ledger.tally("bank", "inbox", "--json"))
        print(f"seed {seed}, {layout}: {dict(counts)}, {letters} letters, inbox {dict(left)}")
        return counts


def bank_quarter(build, rng):
    tool, counts = shared("tools/quarter.py"), collections.Counter()
    for layout in sized([rng.choice(("flat", "grouped"))], ["flat", "grouped", "flat", "grouped", "flat"]):
        counts.update(play(build, tool, layout, rng.randrange(1 << 20)))
    print(dict(counts))
    # A month of a few customers is too small for the real shares.
    expect(counts["number posted"] >= sized(0.5, 0.95) * counts["number"], f"too few with a number posted at once: {counts}")
    expect(counts["name posted"] >= sized(0, 0.75) * counts["name"], f"too few with a name posted at once: {counts}")
