"""A debt with thousands of payments imports, also twice, and no batch that is too large is dropped in silence."""
import json
import os
import pathlib
import random
import subprocess
import time

from consortium import ALONE, Consortium, Node, expect, sized
from one_member import POLICY, written
from test_shared_envelopes import DAY, Program, payment

OWED = 100_000_000
MAPPING = """format: 1
name: %s
case: {column: invoice, salt: many-payments}
date: {column: date}
ref: "{ref}"
event: row
money: minor
calendar: none
events:
  row:
    - %s
"""
OPEN = """entry: AGREEMENT
      body: {debt_class: commercial, jurisdiction: US-XX, currency: 840, policy: plain, due_on: {column: date},
             principal_minor: {column: amount}}"""
PAY = """entry: PAYMENT
      body: {payment: "{ref}", amount_minor: {column: amount}, method: check}"""
STATEMENT_MIB_MAX = 200


def load(node: Node, name: str, entry: str, rows: list[tuple[str, int]]) -> dict[str, int]:
    table = written(node, f"{name}.csv", "ref,invoice,date,amount\n" + "".join(f"{ref},INV-1,{DAY},{minor}\n" for ref, minor in rows))
    began = time.monotonic()
    result: dict[str, int] = node.ask("import", table, map=written(node, f"{name}.yaml", MAPPING % (name, entry)), seconds=1500)
    print(f"{len(rows)} rows of {name}: {result['sent']} sent in {time.monotonic() - began:.1f} s", flush=True)
    return result


def check_statement(node: Node, case: str, payments: int) -> None:
    path = pathlib.Path(node.consortium.base, "statement.json")
    with path.open("w") as out:
        process = subprocess.Popen(node.command("case", "statement", case, json=True), stdout=out, env=node.consortium.environment)
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    expect(process.returncode == 0, f"the statement ends with {process.returncode}")
    postings = json.loads(path.read_text())["postings"]
    print(f"the statement has {len(postings)} postings, and takes {usage.ru_maxrss // 1024} MiB", flush=True)
    expect(len(postings) == 1 + payments, f"{len(postings)} postings for {payments} payments")
    expect(usage.ru_maxrss < STATEMENT_MIB_MAX * 1024, f"the statement takes {usage.ru_maxrss // 1024} MiB")


def many_payments(build: str, rng: random.Random) -> None:
    count = sized(4200, 10_000)
    for rules in (18, 17):
        with Consortium(build, members=ALONE, rules=rules) as consortium:
            consortium.start()
            node = consortium["creditor"]
            node.run("policy", "publish", written(node, "plain.yaml", POLICY))
            load(node, "debts", OPEN, [("debt", OWED)])
            rows = [(f"R{n:05}", rng.randrange(1, 1000)) for n in range(count)]
            if rules == 18:  # older rules rerun the case for each payment that is out of order
                rng.shuffle(rows)
            expect(load(node, "payments", PAY, rows)["sent"] == count, "not every payment was sent once")
            expect(load(node, "payments", PAY, rows)["sent"] == 0, "the same file sends payments again")
            (debt,) = node.ask("query")
            expect(debt["paid_minor"] == sum(minor for _, minor in rows), f"{debt['paid_minor']} is paid")
            expect("envelope-dropped" not in pathlib.Path(node.log).read_text(), "the import sent too much at once")
            check_statement(node, debt["id"], count)

            # A program's writes share envelopes, and under rules 17 these do not fit into a block.
            with Program(build, node) as program:
                (results,) = program.run([[[payment(debt["id"], f"W{n:05}", 1) for n in range(1000)]]])
            expect({result["status"] for result in results} == {"OK"}, f"the last write says: {results[-1]}")
            expect(("envelope-dropped" in pathlib.Path(node.log).read_text()) == (rules == 17), "what the node drops")
            expect(node.ask("query")[0]["paid_minor"] == debt["paid_minor"] + 1000, "a write is lost, or counts twice")
