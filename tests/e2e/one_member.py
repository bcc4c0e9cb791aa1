"""A ledger of one member with a few consumer debts, for tests of what commands say."""
import contextlib
import os

from consortium import Consortium, expect

POLICY = "policy: plain\nversion: 1\ntitle: plain\nrules: []\n"
DAY = "2000-01-01"
CASES = [f"{n:032x}" for n in (0xA1, 0xA2)]
PAYMENTS = """format: 1
name: payments
case: {column: case, salt: payments}
date: {column: day}
ref: "{ref}"
event: row
money: minor
calendar: none
events:
  row:
    - entry: PAYMENT
      body: {payment: "{payment}", amount_minor: {column: amount}}
"""


def written(node, name, text):
    path = os.path.join(node.consortium.base, name)
    with open(path, "w", encoding="utf-8") as file:
        file.write(text)
    return path


def fields(**values):
    return [word for name, value in values.items() for word in ("--set", f"{name}={value}")]


def open_case(node, case, **options):
    node.run("submit", "AGREEMENT", *fields(policy="plain", debt_class="consumer", jurisdiction="US-NY", currency="USD",
                                           principal_minor=100000, due_on="2000-02-01"), case=case, date=DAY, **options)


def ends(done, code, *texts):
    """The command ended with `code` and said every one of the texts."""
    said = done.stderr + (done.stdout or "")
    expect(done.returncode == code and all(text in said for text in texts),
           f"{done.args[1:]} should end with {code} and say {texts}; it ended with {done.returncode}: {said}")


@contextlib.contextmanager
def one_member(build):
    with Consortium(build, members=(("creditor", "creditor,bureau,admin"),)) as consortium:
        consortium.start()
        node = consortium["creditor"]
        node.run("policy", "publish", written(node, "plain.yaml", POLICY))
        for case in CASES:
            open_case(node, case)
        yield node
