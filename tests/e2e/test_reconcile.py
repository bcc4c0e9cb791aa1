"""`tally reconcile` shows a list's differences, records each as what it is, and only with consent."""
import os
import time

from consortium import expect
from one_member import ends, written
from receivables import (
    HEAD,
    POLICY,
    ago,
    at_terminal,
    case,
    changes,
    creditor,
    invoices,
    leaves,
    net,
    same,
    tally,
)
from receivables import reconcile as run

FIRST = {"A1": 100, "A2": 200, "A3": 300, "A4": 400, "A5": 500, "A6": 600}


def consent(node):
    before = leaves(node)
    result = run(node, invoices(FIRST), 30, code=2)
    expect(not result["recorded"] and "--yes" in result["said"], f"without consent: {result}")
    same(changes(run(node, invoices(FIRST), 30, "--dry-run")), dict.fromkeys(FIRST, "new"), "a dry run")
    path = written(node, "list.csv", HEAD + invoices(FIRST))
    ends(node.run("reconcile", path, "--yes", "--dry-run", check=False), 2, "--yes")
    same(at_terminal(node, "n\n", "reconcile", path)[0], 2, "the exit code after no")
    same((leaves(node), node.ask("import", "list")), (before, []), "what was recorded without consent")
    code, output, _ = at_terminal(node, "y\n", "reconcile", path, as_of=ago(30))
    expect(code == 0 and "2,100.00 USD" in output and "open_amount = Open Balance" in output, f"{code}: {output}")
    expect(max(map(len, output.splitlines())) <= 80, f"wider than 80 columns: {output}")
    found = case(node, "A1")
    same([found[key] for key in ("debt_class", "jurisdiction", "currency", "opened_on", "customer")],
         ["commercial", "US", "USD", "2020-01-15", "Alder Cafe"], "the terms")


def next_list_and_its_undo(node):
    def owed():
        return [net(node, number) for number in ("A1", "A2", "A3")]

    result = run(node, invoices({**FIRST, "A2": 150, "A3": 350}), 23, "--yes")
    same((changes(result), owed()), ({"A2": "lower", "A3": "higher"}, [10000, 15000, 35000]), "the next list")
    same(at_terminal(node, "y\n", "import", "undo", str(result["run"]))[0], 0, "the exit code of an undo")
    same(owed(), [10000, 20000, 30000], "after the undo")


def questions(node):
    node.run("policy", "publish", written(node, "other.yaml", POLICY.replace("us-commercial-plain", "other")))
    path = written(node, "euro.csv", "Number,Customer,Date,Due Date,Open Balance\nE1,Fir,01/02/2020,03/04/2020,5.00\n")
    saved = time.time() - 3 * 86400
    os.utime(path, (saved, saved))
    ends(node.run("reconcile", path, "--yes", source="eu", check=False), 2, "--policy", "other")
    ends(node.run("reconcile", path, "--yes", source="eu", policy="other", check=False), 2, "--class")
    ends(node.run("reconcile", path, "--yes", "--class", "public", source="eu", policy="other", currency="EUR", check=False),
         2, "--answer 'dates=")
    code, _, said = at_terminal(node, "other\n2\ndmy\ny\n", "reconcile", path, source="eu", currency="EUR")
    found = case(node, "E1") if code == 0 else said
    same([found[key] for key in ("policy_name", "debt_class", "due_on", "jurisdiction")], ["other", "consumer", "2020-04-03", ""], "answers")
    result = tally(node, "reconcile", path, source="eu")
    same((result["changes"], result["as_of"]), ([], time.strftime("%Y-%m-%d", time.localtime(saved))), "the next time")


def reconcile(build, rng):
    with creditor(build) as node:
        consent(node)
        next_list_and_its_undo(node)
        questions(node)
