"""`tally reconcile` shows a list's differences, records each as what it is, and only with consent."""
import os
import time

from consortium import expect
from one_member import ends, fields, written
from privacy import person_at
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
         ["commercial", "US", 840, "2020-01-15", "Alder Cafe"], "the terms")


def requests(node):
    """How many requests about cases the node has logged.  The feed is asked once, whatever the list's length."""
    return sum(row["method"] not in ("FEED", "VAULTS", "VAULT_LOG") for row in node.ask("vault", "log"))


def unexplained(node):
    return sum(row["unexplained_decrease_minor"] for row in node.ask("report", "collected"))


def paid_before(node):
    before = unexplained(node)
    rows = "Invoice,H1,Hazel,2020-01-15,2020-02-15,90.00,{}\nPayment,PMT-121,Hazel,2020-01-20,,-5.00,-5.00\n"
    head = "Type,Number,Customer,Date,Due Date,Amount,Open Balance\n"
    for days, left, wanted in ((9, "60.00", 0), (8, "50.00", 1000)):
        run(node, rows.format(left), days, "--yes", head=head, source="hazel")
        same(unexplained(node) - before, wanted, "decreases since the first list")
    statement = node.ask("customer", "statement", "Hazel")
    for part in ("lines", "open_items"):
        same({row["number"] for row in statement[part] if "number" in row}, {"H1", "PMT-121"}, "numbers in a statement")


def differences(node):
    rows = invoices({"A2": 150, "A3": 350, "A5": 500, "A6": 600, "A7": 70, "CM1": -25}) + invoices({"A4": 400}, due="2020-03-01")
    result = run(node, rows, 23, "--yes")
    same(changes(result), {"A1": "gone", "A2": "lower", "A3": "higher", "A4": "due date", "A7": "new", "CM1": "new"}, "changes")
    same(unexplained(node), 15000, "decreases, without the credit memo")
    expect(result["remembered"], "the layout was not remembered")
    same([net(node, number) for number in ("A1", "A2", "A3")], [0, 15000, 35000], "balances")
    same((case(node, "A1")["paid_minor"], case(node, "A4")["due_on"]), (0, "2020-03-01"), "collected, and the due date")
    expect("Due on Mar 1, 2020." in node.run("case", "timeline", "A4").stdout, "the timeline lacks the new due date")
    before, reads = leaves(node), requests(node)
    same(run(node, rows, 22)["changes"], [], "an unchanged list")
    same((leaves(node), requests(node)), (before, reads), "what an unchanged list cost")
    return rows


def payments(node, rows):
    node.run("submit", "PAYMENT", *fields(amount_minor=50000), case="A5", date=ago(21), ref="p5")
    result = run(node, rows, 20, "--yes")
    expect(net(node, "A5") == 0 and "not on the list yet" in str(result["bridge"]), "a lagging list reopened an invoice")
    rows = rows.replace(invoices({"A5": 500}), "")
    same(changes(run(node, rows, 19, "--yes")), {"A5": "caught up"}, "a list that caught up")
    node.run("submit", "PAYMENT", *fields(amount_minor=5000), case="A2", date=ago(25), ref="p2")
    same((net(node, "A5"), net(node, "A2")), (0, 15000), "payments that the list shows too")


def statuses(node):
    head = "Number,Customer,Date,Due Date,Amount,Open Balance,Status\n"

    def rows(*words):
        return "".join(f"S{i},Birch,2020-01-15,2020-02-15,90.00,90.00,{word}\n" for i, word in enumerate(words))

    run(node, rows(*["open"] * 4), 9, "--yes", head=head, source="billing")
    result = run(node, rows("open", "void", "paid", "written off"), 8, "--yes", head=head, source="billing")
    same(changes(result), {"S1": "void", "S2": "marked paid", "S3": "written off"}, "marked rows")
    same((case(node, "S1")["stage"], case(node, "S3")["charged_off_minor"], net(node, "S3")), ("cancelled", 9000, 0), "their cases")
    result = run(node, rows("open", "open", "paid", "written off").replace("S1,Birch,2020-01-15,2020-02-15,90.00,90", "S1,Birch,2020-01-15,2020-02-15,90.00,80"),
                 7, "--yes", head=head, source="billing", code=8)
    same(changes(result), {"S1": "not recorded"}, "a row for a void invoice")


def newer(node):
    postdated = f"Invoice,P1,Pine,{ago(1)},{ago(0)},5.00\n"
    run(node, postdated + invoices({"P2": 6}, "Pine"), 9, "--yes", source="ahead")
    same(changes(run(node, invoices({"P2": 6}, "Pine"), 8, "--yes", source="ahead")), {"P1": "gone"}, "a postdated invoice")
    run(node, postdated + invoices({"P2": 6}, "Pine"), 0, "--yes", source="ahead")
    run(node, invoices({"P2": 6}, "Pine"), 5, "--yes", "--allow-older", source="ahead")
    same(net(node, "P1"), 500, "an invoice that is newer than the list")


def addresses(node):
    def week(day, numbers, street=None):
        more = {"customers": written(node, "customers.csv", f"Customer,Street,City,State,ZIP\nCedar,{street}\n")} if street else {}
        run(node, invoices(dict.fromkeys(numbers, 10), "Cedar"), day, "--yes", source="shop", **more)
        return [person_at(node, case(node, number)["id"]) for number in numbers]

    first = week(9, ["C1", "C2"], "1 Elm St,Austin,Texas,78701")
    same([(p["name"], p["street"]) for p in first], [("Cedar", "1 Elm St")] * 2, "the first address")
    moved = week(8, ["C1", "C2"], "2 Oak St,Denver,CO,")
    same([(p["street"], p.get("zip", "")) for p in moved], [("2 Oak St", "")] * 2, "the new address")
    same(week(7, ["C1", "C2", "C3"])[2]["street"], "2 Oak St", "the address of a new invoice, without the file")
    same(case(node, "C1")["jurisdiction"], "US-TX", "the jurisdiction")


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
        payments(node, differences(node))
        statuses(node)
        paid_before(node)
        newer(node)
        addresses(node)
        questions(node)
