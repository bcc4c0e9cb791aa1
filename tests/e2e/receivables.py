"""A creditor with lists of open items, for the tests of reconcile and undo."""
import contextlib
import datetime
import json
import os
import pty
import subprocess

from consortium import Consortium, expect
from one_member import written

POLICY = "policy: us-commercial-plain\nversion: 1\ntitle: plain\nrules: []\n"
HEAD = "Type,Number,Customer,Date,Due Date,Open Balance\n"
TODAY = datetime.date.today()


def ago(days):
    return (TODAY - datetime.timedelta(days)).isoformat()


def invoices(amounts, customer="Alder Cafe", due="2020-02-15"):
    """Rows under HEAD, for a dictionary of numbers and amounts."""
    return "".join(f"{'Invoice' if amount > 0 else 'Credit Memo'},{number},{customer},2020-01-15,{due},{amount:.2f}\n"
                   for number, amount in amounts.items())


@contextlib.contextmanager
def creditor(build, policy=POLICY, members=(("creditor", "creditor,admin"),), **options):
    with Consortium(build, members=members, **options) as consortium:
        node = consortium.start()["creditor"]
        node.run("policy", "publish", written(node, "policy.yaml", policy))
        yield node


def tally(node, *words, code=0, **options):
    """The command's JSON, with what it said to people under "said"."""
    done = node.run(*words, json=True, check=False, **options)
    expect(done.returncode == code, f"{words} ended with {done.returncode}, not {code}: {done.stderr} {done.stdout[:2000]}")
    return {**json.loads(done.stdout), "said": done.stderr}


def check_bridge(result):
    for currency in {step["currency"] for step in result["bridge"]}:
        *steps, last = (step["amount_minor"] for step in result["bridge"] if step["currency"] == currency)
        expect(sum(steps) == last, f"the bridge does not add up: {result['bridge']}")


def reconcile(node, rows, day, *words, head=HEAD, code=0, **options):
    result = tally(node, "reconcile", written(node, "list.csv", head + rows), *words, code=code, as_of=ago(day), **options)
    if "bridge" in result:
        check_bridge(result)
    return result


def changes(result):
    return {row["number"]: row["change"] for row in result["changes"]}


def case(node, number):
    return node.ask("case", "show", number)


def net(node, number):
    return net_of(case(node, number))


def net_of(found):
    buckets = sum(found[f"{bucket}_minor"] for bucket in ("principal", "interest", "fee", "cost", "tax"))
    return buckets - found["unapplied_minor"] - found["credit_minor"]


def leaves(node):
    return node.status()["log_size"]


def same(found, wanted, what):
    expect(found == wanted, f"{what}: {found}, not {wanted}")


def at_terminal(node, typed, *words, **options):
    """Runs a command whose input and messages are a terminal; gives its exit code, output and messages."""
    ours, theirs = pty.openpty()
    with subprocess.Popen(node.command(*words, **options), stdin=theirs, stderr=theirs, stdout=subprocess.PIPE, text=True,
                          env={**node.consortium.environment, "COLUMNS": "80"}) as process:
        os.close(theirs)
        os.write(ours, typed.encode())
        said = b""
        with contextlib.suppress(OSError):
            while part := os.read(ours, 4096):
                said += part
        os.close(ours)
        output = process.stdout.read()
    return process.returncode, output, said.decode()
