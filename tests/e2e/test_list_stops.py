"""A doubtful list is stopped, a protected debt is blocked, and a list closes only the invoices of its own source."""
from consortium import expect
from one_member import fields, written
from receivables import (
    HEAD,
    ago,
    case,
    changes,
    creditor,
    invoices,
    leaves,
    net,
    reconcile,
    same,
)

TEN = {f"N{i}": 100 for i in range(10)}
MEMBERS = (("creditor", "creditor,admin"), ("agency", "agency"))
POLICY = """policy: us-commercial-plain
version: 1
title: plain
agencies:
  agency: {weight: 1}
rules: []
holds: {regulator: [charge_off]}
law:
  - {rules: [JU-01, US-06], area: US, from: 1978-03-20, reviewed: test}
"""
MAP = """format: 1
name: debts
case: {column: number, salt: old}
date: {text: "2020-01-15", format: "%Y-%m-%d"}
ref: {column: number}
event: open
money: major
calendar: none
events:
  open:
    - entry: AGREEMENT
      body: {debt_class: {column: class}, jurisdiction: US, currency: 840, policy: us-commercial-plain,
             due_on: "2020-02-15", principal_minor: {column: amount}}
"""


def stopped(node, check, rows, day, **options):
    before = leaves(node)
    others = [f"--allow-{other}" for other in ("closing", "older", "totals", "duplicates", "protected") if other != check]
    result = reconcile(node, rows, day, "--yes", *others, code=6, **options)
    same([stop["check"] for stop in result["stops"] if not stop["allowed"]], [check], "the stops")
    expect(f"--allow-{check}" in result["said"] and leaves(node) == before, f"a stopped list: {result}")
    return reconcile(node, rows, day, "--yes", f"--allow-{check}", **options)


def imported(node):
    rows = "number,class,amount\nN0,commercial,100.00\nOLD,commercial,5.00\nLOAN,consumer,900.00\n"
    node.run("import", written(node, "debts.csv", rows), map=written(node, "debts.yaml", MAP))
    result = reconcile(node, invoices(TEN), 30, "--yes")
    same(changes(result), {**dict.fromkeys(list(TEN)[1:], "new"), "OLD": "gone"}, "after an import")
    same((result["outside"], net(node, "LOAN")), (1, 90000), "a consumer debt")


def stops(node):
    stopped(node, "closing", invoices(dict(list(TEN.items())[:4])), 29)
    same(net(node, "N9"), 0, "an allowed closing")
    stopped(node, "older", invoices(TEN), 31)
    same(net(node, "N9"), 10000, "an older list that replaced the last")


def sources(node):
    reconcile(node, invoices({"B1": 7, "B2": 8}, "Birch"), 27, "--yes", source="second")
    same(changes(reconcile(node, invoices({"B3": 9}, "Birch"), 26, "--yes", source="second")),
         {"B1": "gone", "B2": "gone", "B3": "new"}, "a source of two invoices")
    same(net(node, "N1"), 10000, "an invoice of the other source")
    stopped(node, "duplicates", invoices({"B3": 9}, "Birch"), 25, source="secnod")
    other = invoices({**TEN, "N5": 1}).replace("N5,Alder Cafe,2020-01-15,2020-02-15", "N5,Elm,2020-05-15,2020-06-15")
    expect(reconcile(node, other, 25, "--yes", code=8)["changes"][0]["blocked"], "another invoice with a known number")
    same((net(node, "N5"), case(node, "N5")["customer"]), (10000, "Alder Cafe"), "the invoice that has the number")


def protected(node):
    node.run("submit", "DISPUTE_OPENED", *fields(regime="commercial"), case="N1", date=ago(24))
    node.run("submit", "PLACEMENT_OFFER", *fields(agency="agency"), case="N2", date=ago(24))
    node.run("submit", "PAYMENT", *fields(amount_minor=100), case="N3", date=ago(24), ref="p")
    node.run("submit", "PAYMENT_REVERSAL", *fields(payment="p", reason="error", fee_minor=2500, clause="7"), case="N3", date=ago(24))
    rows = invoices({**TEN, "N1": 60, "N2": 60, "N3": 60, "N4": 60})
    result = reconcile(node, rows, 20, "--yes", code=8)
    same({row["number"]: row["note"] for row in result["changes"]},
         {"N1": "blocked: disputed", "N2": "blocked: placed", "N3": "blocked: own charges", "N4": ""}, "blocked rows")
    same([net(node, f"N{i}") for i in (1, 2, 3, 4)], [10000, 10000, 12500, 6000], "without consent")
    reconcile(node, rows, 20, "--yes", "--allow-protected")
    same([net(node, f"N{i}") for i in (1, 2, 3)], [6000, 6000, 8500], "with consent")


def denied(node):
    head = HEAD.replace("\n", ",Status\n")
    row = "Invoice,W1,Fir,2020-01-15,2020-02-15,50.00,{}\nInvoice,W2,Fir,2020-01-15,2020-02-15,50.00,open\n"
    reconcile(node, row.format("open"), 9, "--yes", head=head, source="third")
    node.run("submit", "HOLD_SET", *fields(hold="regulator"), case="W1", date=ago(9))
    result = reconcile(node, row.format("written off"), 8, "--yes", head=head, source="third", code=8)
    expect("a hold forbids" in result["changes"][0]["note"] and "denied" in result["said"], f"a denial: {result}")


def list_stops(build, rng):
    with creditor(build, POLICY, MEMBERS) as node:
        imported(node)
        stops(node)
        sources(node)
        protected(node)
        denied(node)
        stopped(node, "totals", invoices({"T1": 5, "T2": 6}, "Teak") + "TOTAL,,,,,12.00\n", 5, source="fourth")
