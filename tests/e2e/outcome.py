"""Final is not accepted: what the contract denied or found at fault is told by line and reason, and ends with 8."""
import json
import os
import subprocess

import one_member
from consortium import Consortium, expect

MAP = """format: 1
name: outcome
case: {{column: id, salt: outcome}}
date: {{column: day}}
ref: "{{ref}}"
event: row
money: major
events:
  row:
    - entry: {entry}
      body: {body}
"""
AGREEMENT = ("{debt_class: commercial, product: trade, jurisdiction: US-NY, currency: 840, policy: \"{policy}\", "
             "opened_on: {column: day}, due_on: {column: day}, principal_minor: {column: amount}}")
PAYMENT = "{payment: \"{ref}\", amount_minor: {column: amount}, method: check}"
MEMBERS = (("creditor", "creditor,servicer"), ("rival", "creditor,debt_buyer"), ("agency-a", "agency"), ("bureau", "bureau,processor"))
POLICY = "policy: known\nversion: 1\ntitle: known\nrules: []\n"


def written(consortium, name, text):
    path = os.path.join(consortium.base, name)
    with open(path, "w", encoding="utf-8") as file:
        file.write(text)
    return path


def imported(consortium, name, entry, body, rows, code, **options):
    """What an import answers that has to end with `code`."""
    mapping = written(consortium, name + ".yaml", MAP.format(entry=entry, body=body))
    path = written(consortium, name + ".csv", "id,ref,day,amount,policy\n" + "".join(row + "\n" for row in rows))
    done = consortium["creditor"].run("import", path, map=mapping, json=True, check=False,
                                      quarantine=path + ".quarantine", **options)
    expect(done.returncode == code, f"{name} ended with {done.returncode}, not {code}: {done.stdout}{done.stderr}")
    answer = json.loads(done.stdout)
    parts = sum(answer.get(k, 0) for k in ("known", "repeated", "sent", "denied", "violations"))
    expect(parts == answer["entries"], f"{name}: {parts} of {answer['entries']} entries are accounted for: {answer}")
    return answer


def fault(answer, about, verdict, lines):
    found = [f for f in answer["faults"] if (f["about"], f["verdict"], f["lines"]) == (about, verdict, lines)]
    expect(len(found) == 1 and found[0]["why"], f"no {about} {verdict} of lines {lines} in {answer['faults']}")


def imports(consortium, **options):
    name = "-".join(options) or "main"
    rows = [f"{name}1,{name}1,2000-01-01,10.00,known", f"{name}2,{name}2,2000-01-01,10.00,unknown",
            f"{name}3,{name}3,2000-01-01,10.00,unknown"]
    answer = imported(consortium, name + "-debts", "AGREEMENT", AGREEMENT, rows, 8, **options)
    expect((answer["sent"], answer["denied"]) == (1, 2), f"of three debts, two under no policy: {answer}")
    fault(answer, "AGREEMENT", "denied", [3, 4])
    rows = [f"{name}1,p1,2000-01-02,4.00,", f"{name}9,p2,2000-01-02,4.00,"]
    answer = imported(consortium, name + "-payments", "PAYMENT", PAYMENT, rows, 8, **options)
    expect((answer["sent"], answer["denied"]) == (1, 1), f"a payment of no case: {answer}")
    fault(answer, "PAYMENT", "denied", [3])
    answer = imported(consortium, name + "-payments", "PAYMENT", PAYMENT, rows[:1], 0, **options)
    expect(answer["known"] == 1 and "faults" not in answer, f"a second import of what was taken: {answer}")


def second_tries(consortium):
    """What was refused is out of the way of the command that mends it."""
    creditor = consortium["creditor"]
    grant = ["key", "grant", "reader", "--dir", creditor.dir, "--rights"]
    done = creditor.run(*grant, "read,submit", check=False)
    expect(done.returncode != 0, f"a granted key may write: {done}")
    creditor.run(*grant, "read")
    done = creditor.run(*grant, "read", check=False)
    expect(done.returncode != 0, f"a name that is taken is granted again: {done}")
    creditor.run("status", key=os.path.join(creditor.dir, "keys", "author-reader.key"))
    done = creditor.run("submit", "PAYMENT", "--set", "amount_minor=12.00", case="1" * 32, date="2000-01-03", check=False)
    expect(done.returncode == 2 and "cents" in done.stderr, f"12.00 is no number of cents: {done}")
    done = creditor.run("submit", "DISPUTE_OPENED", case="1" * 32, date="2000-01-03", check=False)
    expect(done.returncode == 2 and "dispute" in done.stderr, f"a dispute about nothing: {done}")


def listens(consortium):
    """--check-config knows where a node can listen."""
    path = written(consortium, "listen.conf", "")
    places = {"nonsense": False, "http://host:7001": False, "0.0.0.0:7001": True, "[::]:7001": True,
              "host.example:7001": True}
    for place, good in places.items():
        written(consortium, "listen.conf", f"listen: \"{place}\"\n")
        done = subprocess.run([consortium.tallyd, consortium["creditor"].dir, "--config", path, "--check-config"],
                              capture_output=True, text=True, check=False, timeout=20)
        expect((done.returncode == 0) == good, f"listen: {place}: {done}")


def others(consortium):
    """Commands that write several entries, or one, say the same."""
    creditor, bureau = consortium["creditor"], consortium["bureau"]
    case = creditor.ask("query")[0]["case"]
    done = creditor.run("submit", "PAYMENT_REVERSAL", "--set", "payment=none", "--set", "reason=bounced", case=case,
                        date="2000-01-03", check=False)
    expect(done.returncode == 8 and "violation" in done.stderr, f"a payment nobody made bounces: {done}")
    answers = written(consortium, "answers.csv", f"case,cycle,code\n{'0' * 31}1,200001,\n")
    done = bureau.run("metro2", "answers", answers, date="2000-01-03", check=False)
    expect(done.returncode == 8 and "no such case" in done.stderr, f"an answer about no case: {done}")
    done = creditor.run("day", "close", until="2000-01-05", json=True)
    expect(json.loads(done.stdout)["business_date"] == "2000-01-05", f"days closed: {done.stdout}")


def unknown_case(creditor):
    for command, action, *more in (("erasure", "request", "--ground", "consent"), ("vault", "put", "--field", "name=Ann Able")):
        done = creditor.run(command, action, "0" * 31 + "2", *more, check=False)
        expect(done.returncode == 6 and "no such case" in done.stderr and not done.stdout, f"{command} {action} of no case: {done}")


def anothers_case(consortium):
    """A fact without effect is no repeat the second time, and a clerk who cannot read the case learns of a refusal."""
    rival = consortium["rival"]
    case = consortium["creditor"].ask("query")[0]["case"]
    for _ in range(2):
        done = rival.run("submit", "VERIFICATION_SENT", "--set", "dispute=d1", case=case, date="2000-01-06", ref="early", check=False)
        expect(done.returncode == 6 and "not this member's" in done.stderr, f"a fact about another member's case: {done}")
    done = rival.run("erasure", "request", case, ground="consent", key=os.path.join(rival.dir, "keys", "author-clerk.key"), check=False)
    expect(done.returncode == 6 and "not this member's" in done.stderr, f"an erasure of another member's case: {done}")


def reversal_without_effect(consortium):
    """A reversal that came before its payment does not keep the right one from being sent."""
    creditor, case = consortium["creditor"], consortium["creditor"].ask("query")[0]["case"]
    owed = creditor.ask("case", "show", case)["principal_minor"]
    creditor.run("submit", "PAYMENT_REVERSAL", "--set", "payment=late", case=case, date="2000-01-06", ref="early", check=False)
    creditor.run("pay", case, "1.00", ref="late", date="2000-01-06")
    creditor.run("pay", "reverse", case, ref="late", reason="bounced", date="2000-01-06")
    expect(creditor.ask("case", "show", case)["principal_minor"] == owed, "the returned payment still counts")


def other_roles(consortium):
    """A debt buyer is a collector, and a processor collects for the owner."""
    buyer, case = consortium["rival"], "b" * 32
    buyer.run("policy", "publish", written(consortium, "plain.yaml", one_member.POLICY))
    one_member.open_case(buyer, case)
    buyer.run("dispute", case, "--written", date="2000-01-06")
    regimes = [row["body"]["regime"] for row in buyer.ask("case", "history", case) if row["type"] == "DISPUTE_OPENED"]
    expect(regimes == ["fdcpa"], f"the regimes of a buyer's disputes: {regimes}")
    buyer.run("engage", "bureau")
    consortium.agree()
    consortium["bureau"].run("submit", "PAYMENT", *one_member.fields(payment="p", amount_minor=700), case=case, date="2000-01-06")
    consortium.agree()
    weeks = buyer.ask("report", "portfolio", by="week", since="2000-01-01", until="2000-01-06")
    expect([row["collected_minor"] for row in weeks if row.get("total")] == [700], f"collected: {weeks}")


def with_clerk(consortium):
    """A key without the right to audit sees only its own cases, and is told the same."""
    for member in ("creditor", "rival"):
        consortium.tool("keygen", consortium[member].dir, "--add-author", "--author", "clerk", "--rights", "submit,read")


def outcome(build, _rng):
    """Denied entries and violations are reported by line."""
    with Consortium(build, members=MEMBERS, after_keys=with_clerk) as consortium:
        creditor = consortium["creditor"]
        consortium.start()
        creditor.run("policy", "publish", written(consortium, "known.yaml", POLICY))
        imports(consortium)
        imports(consortium, key=os.path.join(creditor.dir, "keys", "author-clerk.key"))
        others(consortium)
        unknown_case(creditor)
        anothers_case(consortium)
        reversal_without_effect(consortium)
        other_roles(consortium)
        second_tries(consortium)
        listens(consortium)
