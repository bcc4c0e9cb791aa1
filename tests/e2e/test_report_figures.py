"""Figures of invoices whose history is not plain: voids, credit memos, new due dates, undone imports, other members."""
import os
import sqlite3

from one_member import fields
from receivables import ago, creditor, reconcile, same
from test_history import AS_0_2_0

HEAD = "Type,Number,Customer,Date,Due Date,Amount,Open Balance,Status\n"


class Lists:
    """One accounting system. An invoice's customer is the first letter of its number."""

    def __init__(self, node, source):
        self.node, self.source, self.rows = node, source, {}

    def row(self, number, amount=100, left=None, kind="Invoice", status="Open", dated=60, due=50):
        left = amount if left is None else left
        self.rows[number] = f"{kind},{number},{number[0]},{ago(dated)},{ago(due)},{amount:.2f},{left:.2f},{status}\n"

    def send(self, day):
        result = reconcile(self.node, "".join(self.rows.values()), day, "--yes", "--allow-closing", head=HEAD, source=self.source)
        return str(result["run"])


def enter(node, line, day):
    node.run(*line.split(), date=ago(day))


def submit(node, kind, number, day, ref, **body):
    """The policy has no compliance rules, so a fee is recorded and flagged."""
    done = node.run("submit", kind, *fields(**body), case=number, date=ago(day), ref=ref, check=False)
    same(done.returncode in (0, 8), True, f"{kind}: {done.stderr}")


def fee(node, number, day):
    submit(node, "CHARGE", number, day, "fee", bucket="fee", amount_minor=2500, clause="7")


def sales(node, since=70):
    return sum(row["sales_minor"] for row in node.ask("report", "dso", since=ago(since), until=ago(0)))


def lines(node, customer):
    return [(row["kind"], row["amount_minor"]) for row in node.ask("customer", "statement", customer)["lines"][1:-1]]


def aged(node, day, key):
    return {row["number"]: row.get(key) for row in node.ask("report", "aging", by="invoice", until=ago(day)) if not row["total"]}


def undone_import(node):
    books = Lists(node, "undone")
    books.row("U1", 10000, dated=120, due=100)
    books.row("U2", 5000, dated=120, due=100)
    node.run("day", "close", until=ago(60))
    run = books.send(59)
    node.run("day", "close", until=ago(55))
    node.run("import", "undo", run, "--yes")
    node.run("day", "close", until=ago(53))
    del books.rows["U2"]
    books.row("U1", 100, dated=100, due=90)
    books.send(52)
    node.run("day", "close", until=ago(50))
    for source in ({}, {"height": node.status()["height"]}):
        same(node.ask("report", "delinquency", until=ago(57), **source), [], f"the aging before the undo {source}")
        same([row["owed_minor"] for row in node.ask("report", "delinquency", until=ago(51), **source)], [10000], "the new agreement")
    same(node.ask("report", "portfolio", by="move", since=ago(56), until=ago(50)), [], "moves")
    same(node.ask("report", "roll-rates", since=ago(58), until=ago(56)), [], "roll rates")


def same_business_day(node, books):
    books.row("A1", left=0, status="Voided")
    node.run("import", "undo", books.send(44), "--yes")
    books.send(42)
    same(lines(node, "A"), [("invoice", 10000), ("void", -10000)], "a void, its undo and a void")
    same(aged(node, 43, "net_minor")["A1"], 10000, "between the voids")
    submit(node, "DISPUTE_OPENED", "B1", 41, "open", dispute="d1", disputed_minor=3000)
    for ref in ("answer", "again"):
        submit(node, "DISPUTE_RESOLVED", "B1", 40, ref, dispute="d1", outcome="upheld_part", corrected_minor=3000)
    enter(node, "void B1", 39)
    same(lines(node, "B"), [("invoice", 10000), ("dispute", -3000), ("void", -7000)], "a dispute and a void")
    del books.rows["A1"], books.rows["B1"]


def memos(node, books):
    before = sales(node)
    books.row("C-memo", -50, kind="Credit Memo", dated=40)
    books.row("C-old", -7, kind="Credit Memo", dated=200)
    books.row("C-check", -20, kind="Payment", dated=40)
    books.send(38)
    same(sales(node), before - 5000, "sales with a list's credits")
    del books.rows["C-memo"]
    books.row("C1", left=50)
    books.send(36)
    same(sales(node), before - 5000, "sales after the memo was applied")
    enter(node, "credit C1 50 --in-list", 36)
    same(sales(node), before - 5000, "sales after the memo was recorded too")


def due_dates(node, books):
    enter(node, f"due D1 {ago(10)}", 34)
    enter(node, f"due D1 {ago(50)}", 30)
    for due, day in ((12, 34), (5, 30)):
        books.row("E1", due=due)
        run = books.send(day)
    for day, wanted in ((35, (50, 50)), (32, (10, 12)), (29, (50, 5))):
        due = aged(node, day, "due_on")
        same((due["D1"], due["E1"]), tuple(map(ago, wanted)), f"due dates {day} days ago")
    node.run("import", "undo", run, "--yes")
    fee(node, "E1", 9)
    enter(node, "pay E1 125", 3)
    submit(node, "CHARGE", "E1", 2, "later", bucket="fee", amount_minor=100, clause="7", due_on=ago(1))
    same([row["average_days"] for row in node.ask("report", "collection-time", since=ago(3))], [9], "days to pay")


def voids(node):
    before = sales(node)
    for number in ("F1", "G1"):
        fee(node, number, 20)
    submit(node, "CANCEL_DEBT", "F1", 18, "void", reason="error")
    same(sales(node), before - 10000, "the void of an invoice with a fee")
    submit(node, "UNDO", "F1", 17, "undo", about=11050, entry_ref="void", entry_on=ago(18))
    same((sales(node), sales(node, 19)), (before, 0), "its undo")
    enter(node, "pay G1 40", 19)
    enter(node, "void G1", 18)
    same(sales(node), before - 10000, "the void of a partly paid one")
    submit(node, "CHARGE", "F1", 16, "tax", bucket="tax", amount_minor=800)
    submit(node, "ADJUSTMENT", "F1", 15, "less", bucket="tax", amount_minor=-300, reason="goodwill")
    same(sales(node), before - 9500, "a credit on tax")


def resolved(node):
    enter(node, "pay H1 50", 6)
    enter(node, "pay H1 50", 25)
    for since, until, wanted in ((25, 25, 0), (6, 6, 1)):
        total, = (row for row in node.ask("report", "portfolio", since=ago(since), until=ago(until)) if row["total"])
        same(total["resolved"], wanted, f"resolved {since} days ago")


def two_blocks(node):
    """A long list can end a block between an invoice's two entries."""
    case, day = "c0ffee" + "0" * 26, ago(1)
    submit(node, "AGREEMENT", case, 1, f"list/{day}/0", debt_class="commercial", jurisdiction="US", currency=840,
           policy="us-commercial-plain", opened_on=day, due_on=day, principal_minor=10000)
    submit(node, "LISTED", case, 1, f"list/{day}/1", open_minor=6000)
    same(aged(node, 0, "net_minor")[case], 6000, "what the list brought")
    same(node.ask("report", "collected", since=day), [], "what was paid before the list")


def upgraded(node):
    """A database of 0.2.0 gets the due dates and postings of a new one."""
    path = os.path.join(node.consortium.base, "old.db")
    found = []
    for _ in range(2):
        node.run("book", book=path)
        base = sqlite3.connect(path)
        found.append([base.execute(f"SELECT * FROM {name} ORDER BY 1, 2, 3").fetchall() for name in ("due_date", "posting")])
        base.executescript(AS_0_2_0)
        base.close()
    same(found[1], found[0], "after the upgrade")


def of_others(other):
    """Its key has the audit right."""
    other.consortium.agree()
    same(len(other.ask("report", "delinquency")) > 0, True, "the key sees the cases")
    for words in (("report", "dso"), ("report", "aging", "--by", "customer"), ("customer", "list")):
        same(other.ask(*words), [], f"{words} of a member without cases")


def histories(node):
    undone_import(node)
    books = Lists(node, "books")
    for letter in "ABCDEFGH":
        books.row(f"{letter}1")
    books.send(45)
    same_business_day(node, books)
    memos(node, books)
    due_dates(node, books)
    voids(node)
    resolved(node)
    two_blocks(node)


def report_figures(build, _rng):
    with creditor(build, members=(("creditor", "creditor,admin"), ("agency-a", "agency"))) as node:
        histories(node)
        upgraded(node)
        of_others(node.consortium["agency-a"])
