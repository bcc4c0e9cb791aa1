"""A letter's reference, disclosure and creditor are those of the debts that it asks for, and a wrong letter is corrected."""
import contextlib
import csv
import io
import pathlib
import sqlite3

from mailserver import MailServer
from receivables import same
from routine import has
from sending import Sender, invoice, sender, text_of
from test_history import AS_0_2_0

LAW = pathlib.Path(__file__).resolve().parents[2] / "docs/examples/law"


def mail(m):
    """Exports the letters that are due, and records them as sent."""
    text = m.tally("work", "--for", "letters", "--csv")
    (m.home / "letters.csv").write_text(text)
    m.tally("work", "done", "letters.csv")
    return {row["number"]: row for row in csv.DictReader(io.StringIO(text))}


def corrections(m):
    return [row["number"] for row in m.ask("work") if row.get("rule") == "engine.correction"]


def late_beside_coming(m):
    invoices = [invoice(1, 1), invoice(2, 1, "900.00", **{"Due Date": "2070-06-12"})]
    m.load(invoices)
    m.tally("vault", "put", "INV-2", "--add", "--field", "joint_name=Joe Guarantor")
    reference = mail(m)["INV-1"]["payment_reference"]
    m.morning(4)
    m.load(invoices)
    same([row["kind"] for row in m.ask("work")], ["predue_reminder"], "what is due")
    text, = map(text_of, m.send())
    has(text, "$100.00", reference)
    same("Guarantor" in text, False, "the other invoice's joint debtor")


def backdated_payment(m):
    m.load([invoice(1, 1)])
    mail(m)
    m.morning(2)
    m.tally("pay", "INV-1", "30", "--date", "2070-06-02")
    same(corrections(m), ["INV-1"], "after the payment")
    for path in m.dir.glob("records/book-*.db"):
        with contextlib.closing(sqlite3.connect(path)) as book:
            book.executescript("UPDATE action SET done_leaf = 1 WHERE rule = 'engine.correction'; " + AS_0_2_0)
    same(corrections(m), ["INV-1"], "after an upgrade")
    m.tally("vault", "put", "INV-1", "--add", "--field", "creditor_name=Maple Clinic", "--field", "customer_number=K9")
    has(" ".join(m.said.split()), "keep the case's imported")
    row = mail(m)["INV-1"]
    same([row[key] for key in ("kind", "owed", "creditor", "customer")], ["notice", "70.00", "Maple Clinic", "K1"], "the letter")
    same(corrections(m), [], "after the letter")


def old(number, customer, year, state, postcode):
    return invoice(number, customer, State=state, ZIP=postcode, **{"Invoice Date": f"{year}-01-01", "Due Date": f"{year}-02-01"})


def disclosures(m):
    m.tally("law", "propose", LAW / "us-ca.yaml", LAW / "us-wv.yaml")
    m.tally("letterhead", "--name", "Acme Supply")
    m.load([old(1, 1, 2065, "CA", "93701"), old(2, 1, 2059, "CA", "93701"),
            old(3, 2, 2055, "WV", "25301"), old(4, 2, 2055, "WV", "25301")])
    m.tally("vault", "put", "INV-4", "--add", "--field", "creditor_name=Maple Clinic")
    m.morning(1)
    rows = mail(m) | mail(m)
    for number, words in (("INV-1", "may report it"), ("INV-2", "will not report it"), ("INV-3", "Acme Supply cannot sue"),
                          ("INV-4", "Maple Clinic cannot sue")):
        has(rows[number]["time_barred_disclosure"], words)
        same((rows[number]["time_barred"], rows[number]["together"]), (f"{number} 100.00 USD", "100.00"), "what it covers")


def letter_facts(build, rng):
    """Day 0 is Monday, June 2."""
    for part in (late_beside_coming, backdated_payment):
        with sender(build) as m:
            part(m)
    with MailServer(None) as server, Sender(build, server, ("--policy", "us-consumer")) as m:
        m.morning(0)
        disclosures(m)
