"""A number that comes back for another customer, source or currency never mixes up two debts or two people."""
from consortium import wait_until
from office import ERASABLE
from one_member import written
from privacy import person_at
from receivables import (
    ago,
    case,
    changes,
    creditor,
    invoices,
    net,
    net_of,
    reconcile,
    same,
    tally,
)

HEAD = "Number,Customer,Date,Due Date,Open Balance,Street,City,State,ZIP,Email\n"
ALDER = "{},{},2020-01-15,2020-02-15,10.00,1 Elm St,Austin,TX,78701,ap@alder.example\n"
BIRCH = "B1,Birch,2020-01-15,2020-02-15,20.00,2 Oak St,Austin,TX,78701,\n"
MAP = """format: 1
name: debts
case: {column: number%s}
date: {text: "2020-01-15", format: "%%Y-%%m-%%d"}
ref: {column: ref}
event: open
money: major
calendar: none
vault: {name: {column: name}, email: {column: email}}
events:
  open:
    - entry: AGREEMENT
      body: {debt_class: commercial, jurisdiction: US, currency: 840, policy: us-commercial,
             due_on: "2020-02-15", principal_minor: "10.00", subject: {column: name}}
"""


def person(node, number):
    found = person_at(node, case(node, number)["id"])
    return [found.get(key) for key in ("name", "street", "email")]


def notes(result):
    return {row["number"]: row["note"] for row in result["changes"]}


def load(node, row, source="", code=0):
    return tally(node, "import", written(node, "debts.csv", f"number,ref,name,email\n{row}\n"), code=code,
                 map=written(node, "debts.yaml", MAP % (source and f", source: {source}")))


def undo_last(node):
    tally(node, "import", "undo", str(node.ask("import", "list")[-1]["run"]), "--yes")


def billed_again(node):
    reconcile(node, ALDER.format("A1", "Alder") + BIRCH, 30, "--yes", head=HEAD, source="a")
    result = reconcile(node, ALDER.format("A1", "Alder LLC") + BIRCH, 29, "--yes", head=HEAD, source="a")
    same(changes(result), {}, "a new name at the same address")
    rows = invoices({"A1": 10, "B1": 20}, "Birch")
    same(notes(reconcile(node, rows, 28, "--yes", source="a", code=8)), {"A1": "blocked: another customer"}, "another customer")
    same(person(node, "A1"), ["Alder LLC", "1 Elm St", "ap@alder.example"], "without consent")
    reconcile(node, rows, 28, "--yes", "--allow-protected", source="a")
    same(person(node, "A1"), ["Birch", "2 Oak St", None], "with consent")
    result = reconcile(node, rows, 27, "--yes", source="a")
    same((result["changes"], result["people"]), ([], 0), "the next list")


def after_undo(node):
    reconcile(node, ALDER.format("C1", "Alder"), 30, "--yes", head=HEAD, source="c")
    undo_last(node)
    reconcile(node, invoices({"C1": 77}, "Cedar"), 30, "--yes", source="c")
    same(person(node, "C1"), ["Cedar", None, None], "the number of an undone list")
    load(node, "D1,r1,Alder,ap@alder.example", "d")
    undo_last(node)
    load(node, "D1,r1,Dogwood,", "d")
    same(person(node, "D1"), ["Dogwood", None, None], "the number of an undone import")


def other_reference(node):
    load(node, "G1,r1,Gum,ap@gum.example", "g")
    load(node, "G1,r2,Hazel,ap@hazel.example", "g", code=8)
    same(person(node, "G1"), ["Gum", None, "ap@gum.example"], "another debtor under another reference")


def other_currency(node):
    load(node, "E1,r1,Elm,", "e")
    head = "Number,Customer,Date,Due Date,Open Balance,Currency\n"
    euros = "E2,Elm,2020-01-15,2020-02-15,10.00,EUR\n"
    same(changes(reconcile(node, euros, 20, "--yes", head=head, source="e")), {"E2": "new"}, "a list in euros")
    both = euros + euros.replace("E2", "E3").replace("EUR", "USD")
    same(changes(reconcile(node, both, 19, "--dry-run", head=head, source="e")), {"E1": "gone", "E3": "new"}, "with dollars")


def other_source(node):
    load(node, "F1,r1,Fir,")
    reconcile(node, invoices({"F1": 10}, "Fir"), 20, "--yes", source="f")
    rows = invoices({"F1": 99, "F2": 5}, "Fir", due="2020-03-15")
    result = reconcile(node, rows, 19, "--yes", code=8)
    same((notes(result)["F1"], net(node, "F1")), ("blocked: another source has it, due 2020-03-15", 1000), "a list without a source")
    reconcile(node, rows, 19, "--yes", "--allow-protected")
    same(changes(reconcile(node, invoices({"F2": 5}, "Fir", due="2020-03-15"), 18, "--dry-run")), {"F1": "gone"}, "once it has moved")


def erased(node):
    other = ALDER.format("H2", "Hemlock")
    reconcile(node, ALDER.format("H1", "Alder") + other, 30, "--yes", head=HEAD, source="h")
    reconcile(node, other, 29, "--yes", head=HEAD, source="h")
    node.run("erasure", "request", "H1", ground="consent")
    wait_until(lambda: "copies" in node.run("erasure", "attest", "--all", json=True, check=False).stdout, 30, "the attestation")
    rows = other + ALDER.format("H1", "Holly").replace("2020", "2021")
    result = reconcile(node, rows, 28, "--yes", head=HEAD, source="h", code=8)
    same([row["blocked"] for row in result["changes"]], [True], "the number of an erased debtor")


def voided(node):
    """What was paid on a voided invoice counts once when lists show it as credit, also just after its refund."""
    def credit():
        return sum(net_of(found) for found in node.ask("query") if found.get("customer") == "Vine")

    other = invoices({"V2": 50}, "Willow")
    row = invoices({"V-CM": -400}, "Vine")
    reconcile(node, invoices({"V1": 1000}, "Vine") + other, 30, "--yes", source="v")
    node.run("pay", "V1", "400", date=ago(29))
    node.run("void", "V1", date=ago(28))
    reconcile(node, row + other, 15, "--yes", source="v")
    same(credit(), -40000, "the credit after the list shows it")
    same("ended with credit" in reconcile(node, other, 14, "--yes", source="v")["said"], True, "a warning when the list lacks it")
    node.run("customer", "refund", "Vine", "400", date=ago(13))
    reconcile(node, row + other, 12, "--yes", source="v")
    same(credit(), 0, "the credit after its refund")


def reused_numbers(build, rng):
    with creditor(build, ERASABLE) as node:
        billed_again(node)
        after_undo(node)
        other_reference(node)
        other_currency(node)
        other_source(node)
        erased(node)
        voided(node)
