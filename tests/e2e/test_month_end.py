"""Month end with everyday keys: both sides get one statement, either records it, and the creditor compares agencies."""
import csv
import io
import os
import pathlib

import privacy
from consortium import MEMBERS, Consortium, expect, sized

POLICY = """
policy: private
title: commission of 25 percent
version: 1
law:
  - {rules: [JU-01], area: IT, from: 1993-01-01, reviewed: "Policy of the test"}
commissions:
  - {name: kept, rate_bp: 2500, remit: net, tail_days: 60}
  - {name: billed, rate_bp: 2000, remit: gross}
agencies:
  agency-a: {weight: 1, commission: kept}
  agency-b: {weight: 1, commission: billed}
rules: []
"""
MAPPING = """
format: 1
name: pages
case: {column: item, salt: of-this-test-only}
date: {column: date, format: "%Y-%m-%d"}
ref: "r{seq}"
event: {column: event}
calendar: none
events:
  open:
    - entry: AGREEMENT
      body: {debt_class: public, product: fine, jurisdiction: IT, currency: 978, policy: private, opened_on: {column: date},
             due_on: {column: date}, principal_minor: 25000}
    - {entry: PLACEMENT_OFFER, body: {agency: agency-a}}
  accept: [{entry: PLACEMENT_ACCEPT}]
  pay: [{entry: PAYMENT, body: {amount_minor: 4, method: transfer}}]
"""
A1, A2, B1 = (f"c0ffee{n:026x}" for n in (1, 2, 3))
FIGURES = ("collected_minor", "direct_minor", "commission_minor", "costs_minor")


class Clerk:
    """A member's key with the rights read, submit and vault."""

    def __init__(self, node):
        self.node, self.key = node, privacy.clerk(node)

    def ask(self, *words):
        return self.node.ask(*words, key=self.key)

    def run(self, *words):
        return self.node.run(*words, key=self.key, check=False)

    def refused(self, code, text, *words):
        done = self.run(*words)
        expect(done.returncode == code and text in " ".join(done.stderr.split()), f"{words}: {done.returncode} {done.stderr}")

    def submit(self, kind, case, date, *fields, **options):
        sets = [word for field in fields for word in ("--set", field)]
        self.node.run("submit", kind, *sets, key=self.key, case=case, date=date, **options)


def begin(consortium, placements):
    path = os.path.join(consortium.base, "private.yaml")
    with open(path, "w", encoding="utf-8") as out:
        out.write(POLICY)
    consortium["creditor"].run("policy", "publish", path)
    clerks = {node.member: Clerk(node) for node in consortium.nodes}
    for case, agency in placements:
        privacy.agreement(consortium, case, "2000-01-01")
        clerks["creditor"].submit("PLACEMENT_OFFER", case, "2000-01-01", f"agency={agency}")
        clerks[agency].submit("PLACEMENT_ACCEPT", case, "2000-01-01")
    return clerks.values()


def pay(clerk, case, date, minor, ref):
    clerk.submit("PAYMENT", case, date, f"amount_minor={minor}", "method=transfer", ref=ref)


def close(consortium, day):
    consortium["creditor"].run("day", "close", until=day)
    consortium.agree()


def figures(rows):
    return [tuple(row[name] for name in FIGURES) for row in rows]


def statement(creditor, agency):
    """January of agency-a has a direct payment that came after the recall, on a case it can no longer read."""
    own = agency.ask("remittance")
    theirs = creditor.ask("remittance", "--with", "agency-a", "--currency", "EUR", "--month", "2000-01")
    expect(own == theirs, f"the sides differ: {own} {theirs}")
    expect(figures(own["statements"]) == [(10001, 4000, 3500, 0)], f"the totals: {own['statements']}")
    expect(own["statements"][0]["remitted_minor"] == 6501 and own["statements"][0]["state"] == "due", f"{own['statements']}")
    expect([(row["case"], row["kind"]) for row in own["payments"]] ==
           [(A1, "payment"), (A2, "payment"), (A2, "reversal"), (A2, "payment")], f"the payments: {own['payments']}")
    expect(figures(own["payments"]) == [(10001, 0, 2500, 0), (2000, 0, 500, 0), (-2000, 0, -500, 0), (0, 4000, 1000, 0)],
           f"the payments: {own['payments']}")
    book = os.path.join(agency.node.consortium.base, "month.db")
    rows = list(csv.DictReader(io.StringIO(agency.run("remittance", "--csv", "--book", book).stdout)))
    expect([row["collected_minor"] for row in rows] == ["10001", "2000", "-2000", "0"] and os.path.exists(book), f"CSV: {rows}")
    expect([row["agency"] for row in agency.ask("report", "remittances")] == ["agency-a"], "an agency sees its rival's month")
    expect(len(creditor.ask("report", "remittances")) == 2, "the creditor lacks a month")


def record(consortium, creditor, north, south):
    """The agency records one month first, and the creditor the other."""
    creditor.refused(2, "--with", "remittance", "--record")
    south.refused(6, "--record", "remittance", "--invoice-paid", "1.00")
    for clerk, words, state, received in (
            (north, ("--bank-ref", "W-1"), "settled", False), (north, (), "settled", False),
            (creditor, ("--with", "agency-a"), "settled", True), (creditor, ("--with", "agency-a"), "settled", True),
            (creditor, ("--with", "agency-b"), "invoice open", True), (south, (), "invoice open", True)):
        consortium.agree()
        row = clerk.ask("remittance", "--record", *words)["statements"][0]
        expect((row["state"], row["received"]) == (state, received), f"{clerk.node.member} {words}: {row}")
    south.refused(6, "only 10.00 EUR", "remittance", "--invoice-paid", "10.01")
    south.refused(2, "2 decimals", "remittance", "--invoice-paid", "1.001")
    creditor.refused(3, "the agency records", "remittance", "--with", "agency-b", "--invoice-paid", "1.00")
    for total, left in (("4.00", 600), ("4.00", 600), ("3", 700), ("10.00", 0)):
        row = south.ask("remittance", "--invoice-paid", total)["statements"][0]
        expect(row["open_minor"] == left, f"after {total}: {row}")
    consortium.agree()
    for row in consortium["creditor"].ask("report", "trial-balance", memory=64):
        if row["account"] in ("trust", "due_from", "payable", "agency_due"):
            expect(row["debit_minor"] == row["credit_minor"], f"left between members: {row}")


def compare(creditor):
    names = ("agency", "placed", "returned", "held", "worked_minor", "contacts", "payments", "recovered_minor", "recovery_bp",
             "violations")
    rows = [tuple(row[name] for name in names) for row in creditor.ask("report", "agencies")]
    expect(rows == [("agency-a", 2, 1, 1, 50000, 1, 1, 10001, 2000, 0), ("agency-b", 1, 0, 1, 25000, 0, 1, 5000, 2000, 1)],
           f"agencies: {rows}")
    rows = [tuple(row[name] for name in names) for row in creditor.ask("report", "agencies", "--since", "2000-02-01")]
    expect(rows == [(agency, 0, 0, 1, 25000, 0, 0, 0, 0, 0) for agency in ("agency-a", "agency-b")], f"February: {rows}")


def refund_under_gross(consortium, creditor, south):
    """A refund is in the net row and a returned payment in the gross one, so the invoice has two parts."""
    pay(south, B1, "2000-02-01", 20000, "p5")
    pay(creditor, B1, "2000-02-01", 2000, "p6")  # an excess that is not in the agency's trust
    close(consortium, "2000-02-29")
    south.submit("REFUND_PAID", B1, "2000-03-01", "amount_minor=2000", ref="r1")
    south.submit("PAYMENT_REVERSAL", B1, "2000-03-01", "payment=p3", "reason=bounced")
    close(consortium, "2000-03-31")
    rows = south.ask("remittance", "--record")["statements"]
    expect(sorted(row["open_minor"] for row in rows) == [2000, 4000], f"the invoice: {rows}")
    south.refused(6, "only 60.00 EUR", "remittance", "--invoice-paid", "60.01")
    for total, left in (("55.00", 500), ("55.00", 500), ("2.00", 5800), ("60.00", 0)):
        rows = south.ask("remittance", "--invoice-paid", total)["statements"]
        expect(sum(row["open_minor"] for row in rows) == left, f"after {total}: {rows}")


def before_rules_15(build):
    with Consortium(build, members=MEMBERS[:3], after_keys=privacy.with_clerks, rules=14) as consortium:
        consortium.start()
        creditor, agency, _ = begin(consortium, [(A1, "agency-a")])
        pay(agency, A1, "2000-01-01", 10000, "p1")
        close(consortium, "2000-01-31")
        creditor.refused(6, "members propose --rules", "remittance", "--record")
        month = agency.ask("remittance", "--record")
        expect(month["statements"][0]["state"] == "settled" and month["payments"][0]["kind"] == "unlisted", f"{month}")
        expect(figures(month["payments"]) == figures(month["statements"]) == [(10000, 0, 2500, 0)], f"{month}")


def several_pages(build):
    """A node lists 4,096 payments at a time."""
    with Consortium(build, members=MEMBERS[:3], after_keys=privacy.with_clerks) as consortium:
        consortium.start()
        creditor, agency, _ = begin(consortium, [])
        rows, mapping = pathlib.Path(consortium.base, "rows.csv"), pathlib.Path(consortium.base, "rows.yaml")
        mapping.write_text(MAPPING)
        for clerk, events in ((creditor, ["open"] * 2), (agency, ["accept"] * 2 + ["pay"] * 4200)):
            rows.write_text("item,seq,event,date\n" + "".join(f"N{n % 2},{n},{event},2000-01-01\n" for n, event in enumerate(events)))
            clerk.node.run("import", str(rows), map=mapping, key=clerk.key)
            consortium.agree()
        close(consortium, "2000-01-31")
        month = agency.ask("remittance")
        expect(len({row["leaf"] for row in month["payments"]}) == len(month["payments"]) == 4200, "payments are lost or repeated")
        expect(figures(month["statements"]) == [(16800, 0, 4200, 0)] == figures(creditor.ask("remittance")["statements"]),
               f"the totals: {month['statements']}")


def month_end(build, _rng):
    """Two agencies' January, from the payments to the paid invoice."""
    with Consortium(build, members=MEMBERS[:3], after_keys=privacy.with_clerks) as consortium:
        consortium.start()
        creditor, north, south = begin(consortium, [(A1, "agency-a"), (A2, "agency-a"), (B1, "agency-b")])
        close(consortium, "2000-01-09")
        north.submit("CONTACT_ATTEMPT", A1, "2000-01-10", "channel=call", "outcome=no_answer")
        pay(north, A1, "2000-01-10", 10001, "p1")
        pay(north, A2, "2000-01-10", 2000, "p2")
        north.submit("PAYMENT_REVERSAL", A2, "2000-01-10", "payment=p2", "reason=bounced")
        pay(south, B1, "2000-01-10", 5000, "p3")
        south.submit("PAYMENT_REVERSAL", B1, "2000-01-10", "payment=unknown", "reason=bounced")
        creditor.submit("PLACEMENT_RECALL", A2, "2000-01-10")
        close(consortium, "2000-01-14")
        pay(creditor, A2, "2000-01-15", 4000, "p4")
        north.refused(6, "not over", "remittance", "--month", "2000-01", "--record")
        close(consortium, "2000-01-31")
        statement(creditor, north)
        record(consortium, creditor, north, south)
        compare(creditor)
        warned = ["left you" in " ".join(clerk.run("report", "agencies").stderr.split()) for clerk in (creditor, north, south)]
        expect(warned == [False, True, False], f"only the agency that lost an account lacks records: {warned}")
        expect("left you" in " ".join(north.run("report", "portfolio").stderr.split()), "the portfolio report does not warn")
        refund_under_gross(consortium, creditor, south)
    if sized(False, True):
        before_rules_15(build)
        several_pages(build)
