"""Threads that share envelopes (queue_user.c) each get their own result, and each entry takes effect once."""
import collections
import json
import os
import pathlib
import subprocess

from consortium import Consortium, expect, sized, wait_until
from deferred import busy_policy
from one_member import POLICY, written
from privacy import clerk, with_clerks

DEBTS = 12
OWED = 1_000_000
DAY = "2000-03-01"
MAPPING = """format: 1
name: invoices
case: {column: invoice, salt: shared-envelopes}
date: {column: date}
ref: {column: invoice}
event: open
money: minor
calendar: none
vault: {name: {column: name}, customer_number: {column: customer}}
events:
  open:
    - entry: AGREEMENT
      body: {debt_class: commercial, jurisdiction: US-XX, currency: 840, policy: plain, due_on: {column: due},
             principal_minor: {column: amount}}
"""


class Program:
    def __init__(self, build, node, timeout_ms=60_000, key=None):
        self.errors = pathlib.Path(node.consortium.base, f"queue-{node.member}-{timeout_ms}.log")
        with self.errors.open("w") as errors:
            self.process = subprocess.Popen(
                [os.path.join(build, "tests", "e2e", "queue_user"), "ipc://" + node.socket, node.consortium.genesis,
                 key or node.key, os.path.join(node.consortium.base, "program"), str(timeout_ms)],
                stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=errors, text=True)

    def __enter__(self):
        return self

    def __exit__(self, kind, *_):
        if kind:
            self.process.kill()
        self.process.stdin.close()
        code, said = self.process.wait(60), self.errors.read_text()
        expect(kind or (code == 0 and not said), f"the program exited with {code} and printed: {said[:6000]}")

    def start(self, threads):
        print(json.dumps(threads), file=self.process.stdin, flush=True)

    def results(self):
        line = self.process.stdout.readline()
        expect(line, f"the program ended: {self.errors.read_text()[:6000]}")
        return json.loads(line)

    def run(self, threads):
        self.start(threads)
        return self.results()


def fill(node):
    rows = [(f"INV-{n}", f"C{n}", 1 + n, OWED) for n in range(DEBTS)]
    rows += [(f"SMALL-{n}", "MANY", 1 + n, 100) for n in range(8)]
    node.run("policy", "publish", written(node, "plain.yaml", POLICY))
    text = "".join(f"{invoice},{customer},Shop {customer},2000-01-01,2000-02-{due:02},{amount}\n"
                   for invoice, customer, due, amount in rows)
    node.run("import", written(node, "debts.csv", "invoice,customer,name,date,due,amount\n" + text),
             map=written(node, "debts.yaml", MAPPING))


def payment(case, ref, amount):
    return {"type": "PAYMENT", "case": case, "date": DAY, "ref": ref, "body": {"amount_minor": amount}}


def records(node, start=0):
    found = {}
    while (page := node.ask("feed", **{"from": start}))["leaves"]:
        found.update((leaf["leaf"], leaf) for leaf in page["leaves"])
        start = page["next"]
    return found


def an_entry(rng, ref):
    """An entry, and the status that it must get.  None: it competes for its reference."""
    case = f"INV-{rng.randrange(DEBTS)}"
    good = payment(case, ref, rng.randint(1, 99))
    contested = rng.randrange(6)
    return rng.choice([
        *[(good, "OK")] * 8,
        *[(payment(f"INV-{contested}", f"both-{contested}", rng.choice((7, 7, 8))), None)] * 3,
        ({**good, "date": "2100-01-01"}, "ERR_REFUSED"),
        ({**good, "case": "INV-none"}, "ERR_USAGE"),
        ({**good, "body": {"amount_minor": "1.5"}}, "ERR_USAGE"),
        ({**good, "ref": "pat@example.com"}, "ERR_REFUSED"),
        # The node refuses any envelope with this: the member is no agency.
        ({"type": "PLACEMENT_ACCEPT", "case": case, "date": DAY, "ref": ref}, "ERR_DENIED")])


def check_own(entry, result, ledger):
    answer = result["answer"]
    leaf = ledger[answer["leaf"]]
    expect((leaf["ref"], leaf["body"]["amount_minor"]) == (entry["ref"], entry["body"]["amount_minor"]),
           f"{entry} was told of {leaf}")
    expect(answer["decisions"] and all(answer["leaf"] in one["inputs"] for one in answer["decisions"]),
           f"{entry} got the decisions {answer}")
    expect(("denied" in "".join(result["said"])) == (result["status"] == "ERR_REFUSED"), f"{entry} was told {result}")


def check_contest(ref, outcomes):
    first = [(entry, result) for entry, result in outcomes if result["status"] == "OK" and not result["answer"]["repeated"]]
    expect(len(first) == 1, f"{ref} was new {len(first)} times")
    for entry, result in outcomes:
        if entry["body"] != first[0][0]["body"]:
            expect(result["status"] == "ERR_CONFLICT" and "amount_minor was" in result["error"], f"{entry}: {result}")
        elif result is not first[0][1]:
            expect(result["answer"]["original"] == first[0][1]["answer"]["leaf"], f"{entry} repeats {first}: {result}")


def check_paid(node, paid):
    for case, total in paid.items():
        expect(node.ask("case", "show", case)["paid_minor"] == total, f"{case} was not paid {total}")


def mixed(program, node, rng, paid):
    """Good, denied, malformed, refused, repeated and conflicting entries; `tally` writes with the same key meanwhile."""
    plan = [[[an_entry(rng, f"t{t}-{c}-{k}") for k in range(rng.choice((1, 1, 1, 5)))] for c in range(sized(6, 40))]
            for t in range(16)]
    plan[0].append([(payment("INV-9", "pair", amount), None) for amount in (5, 6, 5)])
    program.start([[[entry for entry, _ in call] for call in calls] for calls in plan])
    node.run("pay", "INV-11", "0.05", ref="by-hand")
    paid["INV-11"] += 5
    results, ledger, contests, envelopes = program.results(), records(node), collections.defaultdict(list), []
    for calls, answers in zip(plan, results, strict=True):
        leaves = [result["answer"]["leaf"] for result in answers if "answer" in result]
        expect(leaves == sorted(leaves), f"a thread's entries are out of order: {leaves}")
        envelopes += [ledger[leaf]["envelope"] for leaf in leaves]
        for (entry, status), result in zip((pair for call in calls for pair in call), answers, strict=True):
            expect(status in (None, result["status"]), f"{entry} should be {status}: {result}")
            if status is None:
                contests[entry["ref"]].append((entry, result))
            if "answer" in result:
                check_own(entry, result, ledger)
            if result["status"] == "OK" and not result["answer"]["repeated"]:
                paid[entry["case"]] += entry["body"]["amount_minor"]
    for ref, outcomes in contests.items():
        check_contest(ref, outcomes)
    expect(len(set(envelopes)) < len(envelopes), "no envelope was shared")
    print(f"{len(envelopes)} entries in {len(set(envelopes))} envelopes")


def one_customer(program, node):
    """Equal payments without references: each must see those before it."""
    results = [r for thread in program.run([[{"pay": "MANY", "minor": 70}] * 2] * 5) for r in thread]
    expect(all(r["status"] == "OK" for r in results), f"a payment failed: {results}")
    after = sorted(r["answer"]["customer"][0]["balance_minor"] for r in results)
    expect(after == list(range(100, 800, 70)), f"the balances after each payment are {after}")
    check_paid(node, {f"SMALL-{n}": 100 if n < 7 else 0 for n in range(8)})


def killed(build, node, rng, paid):
    """What was acknowledged is there, and sending everything again adds only the rest."""
    plan = [[[payment(f"INV-{rng.randrange(DEBTS)}", f"k{t}-{c}", 1 + c)] for c in range(12)] for t in range(8)]
    height = node.height()
    with Program(build, node, timeout_ms=500) as program:
        program.run([calls[:1] for calls in plan])
        program.start(plan)
        wait_until(lambda: node.height() > height, 60, "a block")
        node.kill()
        node.consortium.start(node.member)
        before = program.results()
        node.kill()
        lost = [result["status"] for (result,) in program.run([calls[:1] for calls in plan])]
        expect(set(lost) <= {"ERR_TIMEOUT", "ERR_UNREACHABLE"}, f"without a node, writes end with {lost}")
    node.consortium.start(node.member)
    with Program(build, node) as program:
        after = program.run(plan)
        # The other node may still hold an envelope of the first program, which then takes a sequence number.
        if any(result["status"] == "ERR_SEQUENCE" for results in after for result in results):
            after = program.run(plan)
    for calls, firsts, seconds in zip(plan, before, after, strict=True):
        for (entry,), first, second in zip(calls, firsts, seconds, strict=True):
            expect(second["status"] == "OK", f"{entry} fails the second time: {second}")
            if first["status"] == "OK":
                leaf = first["answer"].get("original", first["answer"]["leaf"])
                expect(second["answer"].get("original") == leaf, f"{entry} was acknowledged as {first}, then {second}")
            paid[entry["case"]] += entry["body"]["amount_minor"]


def deferred(program, node):
    """After a long day close, other cases' timers lie between the entries, and fill the envelope."""
    path = os.path.join(node.consortium.base, "busy.yaml")
    busy_policy(path)
    node.run("policy", "publish", path)
    body = {"policy": "fines", "debt_class": "commercial", "jurisdiction": "US-XX", "currency": 840,
            "principal_minor": 100, "due_on": "2000-01-02"}
    cases = [f"{0xB00 + n:032x}" for n in range(80)]
    opening = [{"type": "AGREEMENT", "case": case, "date": "2000-01-01", "body": body} for case in cases]
    closing = {"type": "DAY_CLOSE", "date": "2000-05-01", "body": {"date": "2000-05-01"}}
    (results,) = program.run([[opening, [closing, *(payment(case, "late", 10) for case in cases)]]])
    results = results[-len(cases):]
    for case, result in zip(cases, results, strict=True):
        made = [(one["type"], one["case"]) for one in result["answer"]["decisions"]]
        expect(result["status"] == "OK" and made[0] == ("ALLOCATION", case) and all(other == case for _, other in made),
               f"{case} got {made[:5]}: {result['said']}")
        expect(not result["answer"]["repeated"], f"{case} was paid twice")
    expect(results[0]["answer"]["height"] < results[-1]["answer"]["height"], "nothing was deferred")
    check_paid(node, {cases[-1]: 10})


def outsider(build, consortium):
    """An agency's entries on cases that it cannot see do not disturb the results of their neighbors."""
    creditor, agency = consortium["creditor"], consortium["agency"]
    theirs = creditor.ask("case", "show", "INV-0")["case"]
    entries = [payment(theirs if n % 3 == 1 else f"{0xC00 + n:032x}", f"out-{n}", 1 + n) for n in range(7)]
    entries[4] = {"type": "PLACEMENT_ACCEPT", "case": theirs, "date": DAY}
    with Program(build, agency, key=clerk(agency)) as program:
        (results,) = program.run([[entries]])
    consortium.agree()
    ledger = records(creditor, results[0]["answer"]["leaf"])
    for entry, result in zip(entries, results, strict=True):
        if entry["case"] == theirs:
            expect(result["status"] == "ERR_REFUSED" and "not this member's" in result["said"][0], f"{entry}: {result}")
            expect([one["type"] for one in result["answer"]["decisions"]] == ["DENIED"], f"an outsider is told {result}")
        else:
            check_own(entry, result, ledger)


def shared_envelopes(build, rng):
    """Threads that share envelopes each get their own result, and each entry takes effect once."""
    paid = collections.Counter()
    members = (("creditor", "creditor,bureau,admin"), ("agency", "agency"))
    with Consortium(build, members=members, after_keys=with_clerks) as consortium:
        node = consortium.start()["creditor"]
        fill(node)
        with Program(build, node) as program:
            mixed(program, node, rng, paid)
            one_customer(program, node)
        outsider(build, consortium)
        killed(build, node, rng, paid)
        check_paid(node, paid)
        if sized(False, True):  # 40,000 timers
            with Program(build, node) as program:
                deferred(program, node)
