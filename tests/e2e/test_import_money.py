"""An amount is posted in its debt's currency and decimals or not at all, and a suggested mapping hides account numbers."""
import contextlib
import json
import os
import sqlite3

from consortium import expect
from office import Clerk, Office, day

INVOICES = "Invoice No,Customer No,Customer Name,Invoice Date,Due Date,Amount\n"
BANK = "Posting Date,Description,Amount,Transaction ID\n"
POSTING = """format: 1
case: {column: invoice}
date: {column: date}
ref: {column: id}
event: post
money: major
events:
  post:
    - entry: CHARGE
      body: {bucket: fee, amount_minor: {column: amount}, due_on: {column: date}}
"""


def suggest(clerk, name, text, *options):
    (clerk.home / f"{name}.csv").write_text(text)
    found = clerk.ask("import", f"{name}.csv", "--suggest-map", "--out", f"{name}.yaml", *options)
    return found, clerk.home / f"{name}.yaml"


def load(clerk, name, mapping=None, code=0):
    return clerk.ask("import", f"{name}.csv", "--map", f"{mapping or name}.yaml", code=code)


def debts(clerk, name, currency, numbers, amount, policy="us-commercial"):
    rows = "".join(f"INV-{n},C{n},Example Works,{day(-25)},{day(5)},{amount}\n" for n in numbers)
    return suggest(clerk, name, INVOICES + rows, "--policy", policy, "--currency", currency)[1]


def owed(clerk, number):
    return clerk.ask("case", "show", f"INV-{number}")["owed_minor"]


def decimals(ann):
    debts(ann, "yen", "JPY", (6001, 6002), 900000)
    debts(ann, "usd", "USD", (5001, 5002), "900.50")
    expect("INV-6001" in ann.run("import", "yen.csv", "--map", "yen.yaml", "--dry-run"), "the examples name no debt")
    load(ann, "yen")
    load(ann, "usd")
    found, mapping = suggest(ann, "p", BANK + f"{day(-3)},WIRE INV-6002,5000,T5\n{day(-3)},WIRE INV-6002,700,T6\n", "--map", "yen.yaml")
    expect(found["kind"] == "payments" and "decimals: 0" in mapping.read_text(), f"yen that only come in: {found}")
    (ann.home / "cents.yaml").write_text(mapping.read_text().replace("decimals: 0", "decimals: 2"))
    expect(ann.ask("import", "p.csv", "--map", "cents.yaml", "--dry-run", code=8)["rejected"] == 2, "a dry run takes cents of yen")
    expect(load(ann, "p", "cents", 8)["rejected"] == 2 and "JPY, which has 0 decimals" in ann.said, f"cents of yen: {ann.said}")
    load(ann, "p")
    expect(owed(ann, 6002) == 894300, "the yen are not posted as yen")
    (ann.home / "fee.yaml").write_text(POSTING)
    (ann.home / "fee.csv").write_text(f"invoice,date,id,amount\nINV-6001,{day(-3)},F1,40\nINV-5002,{day(-3)},F2,40\n")
    expect(load(ann, "fee", code=8)["rejected"] == 1 and owed(ann, 6001) == 900000, "a charge in cents of yen")
    wrong = debts(ann, "wrong", "JPY", (6003,), 1000)
    wrong.write_text(wrong.read_text().replace("decimals: 0", "decimals: 2"))
    expect(load(ann, "wrong", code=8)["rejected"] == 1, "a debt in cents of yen")


def currencies(ann):
    rows = (("5001", "100.50", "USD"), ("5001", "500.00", "EUR"), ("6001", "1000.00", "USD"))
    suggest(ann, "mixed", "Posting Date,Description,Amount,Currency,Transaction ID\n" + "".join(
        f"{day(-2)},WIRE INV-{n},{amount},{code},M{i}\n" for i, (n, amount, code) in enumerate(rows)), "--map", "usd.yaml")
    expect(load(ann, "mixed", code=8)["rejected"] == 2, "a payment in another currency")
    expect((owed(ann, 5001), owed(ann, 6001)) == (80000, 900000), "the balances after the mixed file")
    suggest(ann, "mix", INVOICES.replace("\n", ",Currency\n") + f"INV-7001,C1,Example Works,{day(-25)},{day(5)},10.50,USD\n"
            f"INV-7002,C2,Example Mills,{day(-25)},{day(5)},1500,JPY\n", "--policy", "us-commercial", "--currency", "USD")
    expect(load(ann, "mix", code=8)["rejected"] == 1, "--currency overrides the column")
    (ann.home / "sign.csv").write_text(INVOICES + f"INV-7003,C3,Example Works,{day(-25)},{day(5)},¥1500\n")
    ann.run("import", "sign.csv", "--map", "usd.yaml", "--dry-run")
    expect("JPY" in ann.said, f"no warning of the yen sign: {ann.said}")


def both_ways(ann, name, mapping):
    """`clear` is the mapping as earlier releases suggested it."""
    (ann.home / "clear.yaml").write_text(mapping.read_text().replace("hide_number: true", ""))
    load(ann, name, "clear")
    again = load(ann, name)
    expect(again["sent"] == 0 and again["known"] == again["entries"], f"{name} after the older mapping: {again}")


def references(ann):
    both_ways(ann, "old", debts(ann, "old", "USD", (8001,), "10.00"))
    expect(load(ann, "usd", "clear")["sent"] == 0, "the older mapping after the newer one")
    paid = BANK + f"{day(-2)},PAID INV-%d,1.00,INV-%d\n"
    both_ways(ann, "q", suggest(ann, "q", paid % (8001, 8001), "--map", "usd.yaml")[1])
    (ann.home / "q.csv").write_text(paid % (5001, 5001))
    expect(load(ann, "q")["sent"] == 1 and owed(ann, 8001) == 900, "a payment that is named for its invoice")
    expect("INV-5001" not in json.dumps(ann.ask("case", "history", "INV-5001")), "the account number is on the ledger")


def cut_off(ann):
    """A download that stopped in the last amount must not open a debt of 62.00."""
    rows = "".join(f"INV-{n},C{n},Example Works,{day(-25)},{day(5)},6250.75\n" for n in (9101, 9102, 9103))
    (ann.home / "cut.csv").write_text(INVOICES + rows[:-6])
    expect(load(ann, "cut", "usd", code=8)["rejected"] == 1, "the cut row is not quarantined")
    (ann.home / "cut.csv").write_text(INVOICES + rows[:-1])
    load(ann, "cut", "usd")
    expect(owed(ann, 9103) == 625075, "the whole file, without its last line end")


def lost_numbers(office, ann):
    """The records as a backup from before the import has them."""
    case = ann.ask("case", "show", "INV-5002")["case"]
    with contextlib.closing(sqlite3.connect(os.path.join(office["acme"].dir, "records", "records.db"))) as base, base:
        expect(base.execute("DELETE FROM label WHERE case_id = ?", (case,)).rowcount == 1, "no label to lose")
    expect(ann.ask("case", "show", "INV-5002")["case"] == case, "the member's salt does not find the case")
    ann.run("case", "show", "INV-5999", code=2)


def import_money(build, rng):
    with Office(build) as office:
        office.start()
        ann = Clerk(office, "ann")
        decimals(ann)
        currencies(ann)
        references(ann)
        cut_off(ann)
        lost_numbers(office, ann)
        debts(ann, "own", "USD", (1,), "1.00", "acme-trade")
        expect("consumer debts" in ann.said, "the class is assumed without a warning")
        ann.run("submit", "ADJUSTMENT", "--case", "INV-5001", "--date", day(-1), "--set", "bucket=principal", "--set",
                "amount_minor=-99999999", code=None)
        ann.more["COLUMNS"] = "80"
        expect("decisions" in ann.run("decisions", "--count").splitlines()[0], "the table drops its counts")
        for words in (("query",), ("case", "show", "INV-6001")):
            head = ann.run(*words, "--csv").splitlines()[0].split(",")
            expect(head.count("currency") == 1, f"the columns of {words}: {head}")
