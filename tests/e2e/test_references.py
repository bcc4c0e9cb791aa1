"""A known reference with other content is an error on every path and names what differs; a repeat is harmless."""
import contextlib
import json
import sqlite3

from consortium import expect
from one_member import (
    CASES,
    DAY,
    PAYMENTS,
    ends,
    fields,
    one_member,
    open_case,
    written,
)

A, B = CASES
AMOUNT = "amount_minor was 100 and is now 9900"


def pay(node, ref, payment, amount, **options):
    options = {"case": A, "date": DAY, **options}
    return node.run("submit", "PAYMENT", *fields(payment=payment, amount_minor=amount), ref=ref, check=False, **options)


def paid(node, case, **options):
    return node.ask("case", "show", case, **options)["paid_minor"]


def submits(node):
    ends(pay(node, "bank/17", "17", 100), 0)
    ends(pay(node, "bank/17", "17", 100), 0, "DUPLICATE")
    for _ in range(2):  # the first attempt stays in the log, and must not pass for the original
        ends(pay(node, "bank/17", "17", 9900), 6, "other content", AMOUNT)
    ends(pay(node, "bank/17", "17", 100), 0)
    ends(pay(node, "bank/17", "17", 100, date="2000-01-02"), 6, "date was 2000-01-01 and is now 2000-01-02")
    ends(pay(node, "bank/17", "18", 100), 6, 'payment was "17" and is now "18"')
    ends(pay(node, "bank/18", "17", 100), 0, "DUPLICATE")
    ends(pay(node, "bank/19", "17", 9900), 6, AMOUNT)
    ends(pay(node, "bank/19", "19", 9900), 6, "use a new reference")
    entry = {"type": "PAYMENT", "case": A, "date": DAY, "ref": "bank/17", "body": {"payment": "17", "amount_minor": 9900}}
    ends(node.run("submit", file=written(node, "entry.json", json.dumps(entry)), json=True, check=False), 6,
         "ERR_CONFLICT", AMOUNT)
    expect(paid(node, A) == 100, "only the first payment counts")


def imports(node):
    mapping = written(node, "payments.yaml", PAYMENTS)
    open_case(node, "7", map=mapping)

    def load(rows, code, *texts):
        path = written(node, "payments.csv", "case,day,ref,payment,amount\n" + "".join(f"7,{DAY},{r}\n" for r in rows))
        done = node.run("import", path, map=mapping, json=True, check=False)
        ends(done, code, *texts)
        answer = json.loads(done.stdout)
        return [answer.get(key, 0) for key in ("sent", "known", "repeated", "changed")]

    expect(load(["r1,p1,100", "r1,p1,100"], 0) == [1, 0, 1, 0], "a row twice")
    expect(load(["r2,p2,100", "r2,p2,9900"], 8, AMOUNT) == [1, 0, 1, 1], "a reference twice in a file")
    expect(load(["r3,p3,100", "r4,p3,9900"], 8, AMOUNT) == [1, 1, 0, 1], "a payment id twice in a file")
    expect(load(["r3,p3,100", "r4,p3,9900"], 8, AMOUNT) == [0, 2, 0, 1], "that file again")
    expect(load(["r5,p1,100"], 0) == [0, 1, 0, 0], "the same payment under a new reference")
    ends(pay(node, "r1", "p1", 9900, case="7", map=mapping), 6, AMOUNT)
    expect(load(["r1,p1,9900"], 8, AMOUNT) == [0, 1, 0, 1], "what submit was refused")
    expect(paid(node, "7", map=mapping) == 300, "three payments count")


def splits(node):
    def split(ref, amount):
        return node.run("payment", "split", B, A, amount=amount, date=DAY, ref=ref, json=True, check=False)

    before = paid(node, A) + paid(node, B)
    ends(split("check/1", 500), 0)
    ends(split("check/1", 500), 6, "ERR_DUPLICATE")
    ends(split("check/1", 700), 6, "ERR_CONFLICT", "total_minor was 500 and is now 700")
    ends(split("17", 150000), 6, "type was PAYMENT and is now PAYMENT_SHARE")
    expect(paid(node, A) + paid(node, B) == before + 500, "no share of a refused split is recorded")


def bureau(node):
    def ask(reason, day=DAY, **options):
        return node.run("metro2", "acdv", "ask", B, control="990017", reason=reason, date=day, check=False, **options)

    def answers(code, day):
        path = written(node, "answers.csv", f"case,cycle,code\n{B},200001,{code}\n")
        return node.run("metro2", "answers", path, date=day, check=False)

    node.run("submit", "FURNISHED", *fields(cycle=200001, account_status=11), case=B, date=DAY)  # a dispute needs a tradeline
    ends(ask("paid"), 0)
    ends(ask("paid"), 0)
    ends(ask("amount"), 6, "reason was paid and is now amount")
    ends(ask("paid", "2000-01-02"), 6, "date was 2000-01-01")
    ends(ask("paid", furnisher="creditor"), 0)
    ends(ask("paid", furnisher="other"), 6, "furnisher was creditor and is now other")
    answers("E-17", DAY)
    ends(answers("E-17", "2000-01-02"), 0)
    ends(answers("E-18", DAY), 8, B, 'code was "E-17" and is now "E-18"')


def after_pruning(node):
    for n in range(12):
        pay(node, f"later/{n}", f"later{n}", 1, case=B)
    node.stop()
    node.consortium.tool("prune", node.dir, "--without-archive", "--where", "nobody", "--keep", "2")
    node.consortium.start()
    ends(pay(node, "bank/17", "17", 9900), 9, "pruned the earlier entry")
    path = written(node, "payments.csv", f"case,day,ref,payment,amount\n7,{DAY},r1,p1,100\n7,{DAY},r9,p9,5\n")
    mapping = written(node, "payments.yaml", PAYMENTS)
    with contextlib.closing(sqlite3.connect(f"{node.dir}/records/records.db")) as records, records:
        records.execute("DELETE FROM entry_note")  # as if another program had recorded the payment
    ends(node.run("import", path, map=mapping, check=False), 8, "line 2", "pruned the earlier entry")
    expect(paid(node, "7", map=mapping) == 305, "the new row is recorded all the same")


def references(build, _rng):
    with one_member(build) as node:
        for part in (submits, imports, splits, bureau, after_pruning):
            part(node)
