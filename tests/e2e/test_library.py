"""The library in a long-running program (library_user.c), against `tally` on the same ledger."""
import datetime
import json
import os
import pathlib
import subprocess

from consortium import Consortium, expect, sized
from one_member import written

DEBTS = 24
ROUNDS = 10
FIRST = datetime.date(2000, 1, 1)
TODAY = datetime.date(2000, 3, 1)
POLICY = """policy: plain
version: 1
title: plain
rules:
  - {id: late, citation: ours, stages: [current], when: {since: due_on, days: 1}, do: {set_stage: overdue}}
  - {id: remind, citation: ours, stages: [overdue], when: {since: due_on, days: 5}, do: {action_due: reminder}}
"""
# These replay the whole ledger, so a round has only one.
REPLAYS = [({"op": "statement", "case": "INV-2"}, ["case", "statement", "INV-2", "--memory", "64"]),
           *(({"op": "report", "name": name, "memory": 64}, ["report", name, "--memory", "64"])
             for name in ("trial-balance", "roll-rates"))]
MAPPING = """format: 1
name: invoices
case: {column: invoice, salt: library-test}
date: {column: date}
ref: {column: invoice}
event: open
money: minor
calendar: none
vault: {name: {column: name}, street: {column: street}}
events:
  open:
    - entry: AGREEMENT
      body: {debt_class: commercial, jurisdiction: US-XX, currency: {column: currency}, policy: plain,
             due_on: {column: due}, principal_minor: {column: amount}}
"""


def fill(node):
    rows = [f"INV-{n},Example Works {n},{n} Mill Road,{FIRST},{FIRST + datetime.timedelta(3 * n + 1)},"
            f"{(840, 392, 414)[n % 3]},{1_000_000 + n}\n" for n in range(DEBTS)]
    node.run("policy", "publish", written(node, "plain.yaml", POLICY))
    node.run("import", written(node, "debts.csv", "invoice,name,street,date,due,currency,amount\n" + "".join(rows)),
             map=written(node, "debts.yaml", MAPPING))
    node.run("day", "close", until=TODAY - datetime.timedelta(1))


def days(date):
    return (date - datetime.date(1970, 1, 1)).days


def a_query(rng):
    owed, limit = rng.randrange(1_000_030), rng.randint(1, 4)
    stage, sort = rng.choice(("current", "overdue", "paid")), rng.choice(("case", "owed", "days", "opened"))
    return ({"op": "query", "owed_min": owed, "limit": limit, "stage": stage, "sort": sort},
            ["query", "--owed-min", str(owed), "--limit", str(limit), "--stage", stage, "--sort", sort])


def probes(rng):
    """Operations that change nothing, each with the command that must give the same."""
    case, leaf = f"INV-{rng.randrange(DEBTS)}", rng.randrange(100)
    since = FIRST + datetime.timedelta(rng.randrange(50))
    found = [({"op": op, "case": case}, ["case", op, case]) for op in ("show", "history", "why")]
    found += [({"op": "report", "name": name}, ["report", name])
              for name in ("delinquency", "productivity", "timers", "promises")]
    return [*found, a_query(rng), a_query(rng),
            ({"op": "show", "case": "no such number"}, ["case", "show", "no such number"]),
            ({"op": "report", "name": "productivity", "since": days(since)}, ["report", "productivity", "--since", str(since)]),
            ({"op": "report", "name": "delinquency", "until": days(since)}, ["report", "delinquency", "--until", str(since)]),
            ({"op": "feed", "from": leaf}, ["feed", "--from", str(leaf), "--limit", "3"]),
            ({"op": "decisions"}, ["decisions", "--limit", "5"]),
            ({"op": "totals"}, ["totals"]),
            ({"op": "work"}, ["work"]),
            ({"op": "permit", "case": case, "act": "placement"}, ["permit", case, "--act", "placement"]),
            ({"op": "person", "case": case}, ["vault", "get", case, "--purpose", "test"])]


def payment(case, ref, amount):
    return {"op": "post", "entry": {"type": "PAYMENT", "case": case, "date": str(TODAY), "ref": ref,
                                    "body": {"payment": ref, "amount_minor": amount, "method": "check"}}}


class Program:
    def __init__(self, build, node, handles):
        self.errors = pathlib.Path(node.consortium.base, "program.log")
        with self.errors.open("w") as errors:
            self.process = subprocess.Popen(
                [os.path.join(build, "tests", "e2e", "library_user"), "ipc://" + node.socket, node.consortium.genesis,
                 node.key, os.path.join(node.consortium.base, f"program-{handles}"), str(handles)],
                stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=errors, text=True)
        self.count, self.heap = 0, 0

    def run(self, ops):
        print(json.dumps(ops), file=self.process.stdin, flush=True)
        lines = [self.process.stdout.readline() for _ in range(len(ops) + 1)]
        if not lines[-1]:
            self.end()
        self.count += len(ops)
        self.heap = int(lines[-1])
        return [json.loads(line) for line in lines[:-1]]

    def end(self):
        self.process.stdin.close()
        code = self.process.wait(60)
        said = self.errors.read_text()
        expect(code == 0 and not said, f"the program exited with {code} and printed: {said[:6000]}")


def write_and_read(program, rng, count, paid):
    """Payments between queries that are each asked once; and an email address, which must be refused."""
    ops = [a_query(rng)[0] for _ in range(count - 1)]
    for at in range(0, len(ops), 8):
        case, amount = f"INV-{rng.randrange(DEBTS)}", rng.randint(1, 99)
        ops[at] = payment(case, f"p{len(paid)}", amount)
        paid.append((case, amount))
    *results, refused = program.run([*ops, payment("INV-1", "pat@example.com", 1)])
    expect(all(result["exit"] == 0 for result in results), f"failures: {[r for r in results if r['exit'] != 0][:3]}")
    expect(refused["exit"] != 0 and "mail address" in refused["error"], f"an email address was not refused: {refused}")


def coded(value):
    """The library's rows have a currency's number, where the command prints its code."""
    if isinstance(value, list):
        return [coded(item) for item in value]
    if not isinstance(value, dict):
        return value
    codes = {840: "USD", 392: "JPY", 414: "KWD"}
    return {key: item if key == "body" else codes.get(item, item) if key == "currency" else coded(item) for key, item in value.items()}


def compare(program, node, rng, count):
    asked = probes(rng)
    picked = [*asked, *rng.choices(asked, k=count - len(asked) - 1), rng.choice(REPLAYS)]
    rng.shuffle(picked)
    right = {}
    for (op, words), result in zip(picked, program.run([op for op, _ in picked])):
        if tuple(words) not in right:
            done = node.run(*words, json=True, check=False)
            right[tuple(words)] = done.returncode, json.loads(done.stdout)
        code, answer = right[tuple(words)]
        got = coded(result["answer"]) if "answer" in result else result["error"]
        wanted = answer["error"]["text"] if "error" in answer else answer
        expect((result["exit"], got) == (code, wanted), f"{op}: the library gives {result}, tally {code} and {answer}")
        expect("error" not in answer or op.get("case") == "no such number", f"{op} fails in both: {answer}")


def library(build, rng):
    """Mixed operations on one handle, and on four in threads, answer as `tally` does, with flat memory."""
    each_round = sized(600, 10_000) // ROUNDS
    paid = []
    consortium = Consortium(build, members=(("creditor", "creditor,bureau,admin"),))
    # Answers name their height, so no empty block may come between two of them.
    consortium.genesis_options = ("--config", written(consortium["creditor"], "plan.yaml", "heartbeat_ms: 3600000\n"))
    with consortium:
        node = consortium.start()["creditor"]
        fill(node)
        for handles in (1, 4):
            program, heaps = Program(build, node, handles), []
            for _ in range(sized(4, ROUNDS)):
                write_and_read(program, rng, each_round // 5, paid)
                compare(program, node, rng, each_round - each_round // 5)
                heaps.append(program.heap)
            program.end()
            print(f"{handles} handles: {program.count} operations; heap in KiB after each round: {[h >> 10 for h in heaps]}")
            # Each handle's database caches are still filling in the first rounds.
            expect(heaps[-1] - heaps[len(heaps) // 2] < handles * (1 << 20), "memory grows")
        for n in range(DEBTS):
            total = sum(amount for case, amount in paid if case == f"INV-{n}")
            expect(node.ask("case", "show", f"INV-{n}")["paid_minor"] == total, f"INV-{n} was not paid {total}")
