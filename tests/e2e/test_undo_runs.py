"""`tally import undo` reverses an import or a list, says what stays, and lets the file be imported again."""
from consortium import expect
from one_member import ends, fields, written
from receivables import (
    ago,
    at_terminal,
    case,
    creditor,
    invoices,
    leaves,
    net,
    reconcile,
    same,
    tally,
)

MAP = """format: 1
name: events
case: {column: number}
date: {column: day, format: "%Y-%m-%d"}
ref: {column: ref}
event: {column: what}
money: major
calendar: none
events:
  pay:
    - {entry: PAYMENT, body: {amount_minor: {column: amount}}}
  bounce:
    - {entry: PAYMENT_REVERSAL, body: {payment: e1, reason: bounced}}
  charge:
    - {entry: CHARGE, body: {bucket: fee, clause: "7", amount_minor: {column: amount}}}
  credit:
    - {entry: ADJUSTMENT, body: {reason: goodwill, bucket: principal, amount_minor: {column: amount}}}
  void:
    - {entry: CANCEL_DEBT, body: {reason: error}}
  due:
    - {entry: DUE_DATE, body: {due_on: "2020-09-15"}}
  hold:
    - {entry: HOLD_SET, body: {hold: regulator}}
  dispute:
    - {entry: DISPUTE_OPENED, body: {regime: commercial}}
  charge_off:
    - {entry: CHARGE_OFF, body: {reason: other}}
"""
FIRST = {"U1": 100, "U2": 200, "U3": 300, "U4": 400, "CM": -30}


def state(node):
    keys = ("principal_minor", "fee_minor", "credit_minor", "paid_minor", "due_on", "holds", "disputes", "stage")
    return {found["number"]: [found.get(key) for key in keys] for found in node.ask("query")}


def plain(found):
    """Disputes by their count."""
    return {number: [len(value) if isinstance(value, list) else value for value in values] for number, values in found.items()}


def undo(node, run, *words, code=0):
    return tally(node, "import", "undo", str(run), "--yes", *words, code=code)


def import_events(node, *events, code=0):
    rows = "".join(f"{number},{ago(5)},e{i},{what},{amount}\n" for i, (number, what, amount) in enumerate(events, 1))
    tally(node, "import", written(node, "events.csv", "number,day,ref,what,amount\n" + rows),
          map=written(node, "events.yaml", MAP), code=code)
    return node.ask("import", "list")[-1]["run"]


def of_lists(node):
    addresses = written(node, "customers.csv", "Customer,Street,City,State,ZIP\nAlder Cafe,1 Elm St,Austin,TX,78701\n")
    first = reconcile(node, invoices(FIRST), 30, "--yes", customers=addresses)["run"]
    before = state(node)
    rows = invoices({"U2": 50, "U4": 400}) + invoices({"U3": 300}, due="2020-03-15")
    second = reconcile(node, rows, 20, "--yes")["run"]
    count = leaves(node)
    expect("later list" in str(tally(node, "import", "undo", str(first), "--dry-run")["entries"]), "no word of the later list")
    same(tally(node, "reconcile", "undo", str(second), code=2)["reversed"], 4, "entries to reverse")
    same(leaves(node), count, "records without consent")
    same(at_terminal(node, "y\n", "reconcile", "undo", str(second))[0], 0, "the exit code")
    same(state(node), before, "after the undo of a list")
    same(undo(node, second)["entries"], [], "a second undo")
    same(reconcile(node, invoices(FIRST), 25, "--yes")["changes"], [], "a list older than the undone one")
    undo(node, first)
    expect(all(found["undone"] for found in node.ask("query")), "a case outlived the undo")
    again = reconcile(node, invoices(FIRST), 24, "--yes")["run"]
    same(state(node), before, "after the list came again")
    return again


def of_imports(node):
    before = state(node)
    events = [("U1", "pay", "40.00"), ("U1", "bounce", ""), ("U1", "pay", "100.00"), ("U2", "charge", "9.00"),
              ("U2", "credit", "-20.00"), ("U2", "credit", "5.00"), ("U3", "void", ""), ("U4", "due", ""), ("U4", "hold", ""),
              ("U4", "dispute", "")]
    run = import_events(node, *events, code=8)
    changed = state(node)
    entries = undo(node, run)["entries"]
    expect(len(entries) == len(events) - 1, f"all but the denied entry should be reversed: {[row['type'] for row in entries]}")
    same(state(node), before, "after the undo of an import")
    run = import_events(node, *events, code=8)
    same(plain(state(node)), plain(changed), "imported again")
    third = import_events(node, *events, code=8)
    same(plain(state(node)), plain(changed), "imported a third time")
    undo(node, third)
    undo(node, run)
    same(state(node), before, "after the second undo")
    same([(row["kind"], row["state"]) for row in node.ask("import", "list")[-2:]], [("import", "undone")] * 2, "the runs")


def what_stays(node, opening):
    run = import_events(node, ("U1", "pay", "10.00"), ("U2", "charge_off", ""))
    node.run("submit", "PAYMENT", *fields(amount_minor=100), case="U3", date=ago(1), ref="by-hand")
    result = undo(node, run, code=8)
    same([(row["type"], row["stays"]) for row in result["entries"]], [("CHARGE_OFF", True), ("PAYMENT", False)], "entries")
    result = undo(node, opening, code=8)
    expect("--allow-later" in result["said"] and net(node, "U2") == 20000, f"a case with later entries: {result}")
    result = undo(node, opening, "--allow-later", code=8)
    expect(case(node, "U2")["undone"] and net(node, "U3") == 29900, f"with consent: {result}")
    ends(node.run("import", "undo", "99", "--yes", check=False), 3, "tally import list")


def undo_runs(build, rng):
    with creditor(build) as node:
        opening = of_lists(node)
        of_imports(node)
        what_stays(node, opening)
