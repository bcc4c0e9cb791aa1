"""Versions of rules and policies begin at a height the members agreed on; older blocks are replayed by older ones."""
import json
import os
import re

import governance
import small
from consortium import Consortium, expect, wait_until

POLICY = os.path.join(small.EXAMPLES, "policies", "fines-conservative.yaml")
OTHERS = ("agency-a", "agency-b")
# What the second version does more, to every case.
SEEN = """rules:
  - id: fines.seen
    citation: somebody looks at every new fine
    stages: all
    when: {since: opened_on, days: 1}
    do: alert
"""


def refused(node, *words, because, **options):
    done = node.run(*words, check=False, **options)
    expect(done.returncode != 0 and because in done.stderr, f"not refused for \"{because}\": {done.stderr}")


def newer_rules(consortium):
    creditor = consortium["creditor"]
    height = creditor.status()["height"] + 3
    share = ["submit", "PAYMENT_SHARE", "--set", "amount_minor=1"]
    refused(creditor, *share, because="", case=creditor.ask("query")[0]["case"], date="2000-01-01")
    refused(creditor, "members", "propose", because="does not know rules 99", rules=99)
    consortium["bureau"].stop()
    refused(creditor, "members", "propose", because="bureau does not answer", rules=13)
    expect(creditor.ask("members", "changes") == [], "what was refused is proposed all the same")
    consortium.start("bureau")
    wait_until(lambda: all(row["up"] for row in creditor.ask("members")), 30, "all members to be heard")
    governance.change(consortium, creditor, [consortium[m] for m in OTHERS], rules=13, from_height=height)
    history = creditor.ask("members", "history")
    expect([e["rules"] for e in history] == [12, 13], f"not the epochs' rules: {history}")
    expect(history[1]["from"] == height + 1, f"rules in force before their height: {history}")
    refused(creditor, "members", "propose", because="never goes back", rules=12)


def daily_limit(consortium, rng):
    """Rules 14 are taken up, and limit what a member adds in a day."""
    creditor = consortium["creditor"]
    others = [consortium[m] for m in OTHERS]
    refused(creditor, "members", "propose", because="raise the rules first", member_day_mib=1)
    governance.change(consortium, creditor, others, rules=14)
    governance.change(consortium, creditor, others, member_day_mib=1)
    done = small.try_import(consortium, small.log(consortium, "much.csv", 4000, rng))
    expect(done.returncode != 0 and "consortium's daily limit of 1 MiB" in done.stderr,
           f"a member added more than its day's bytes: {done.returncode} {done.stdout[-300:]} {done.stderr[-300:]}")
    consortium["agency-a"].run("submit", "AUDIT_ACCESS", "--set", "who=x", date="2000-01-01")


def second_version(consortium):
    path = os.path.join(consortium.base, "second.yaml")
    with open(POLICY) as file, open(path, "w") as copy:
        copy.write(re.sub(r"(?m)^rules:\n", SEEN, re.sub(r"(?m)^version: 1$", "version: 2", file.read())))
    return path


def tried(node, first, second):
    """What only one of two policies decides: which, and about which cases."""
    rows = node.ask("policy", "diff", first, second, about="decisions")
    return {(row["only"], row["type"]) for row in rows}, {row["case"] for row in rows}


def one_alert_more(found, every_case):
    """The second policy alerts in each case; a restatement names the rules that fired before, so it may differ too."""
    decisions, about = found
    return {row for row in decisions if row[1] != "RESTATEMENT"} == {("b", "ALERT")} and about == set(every_case)


def newer_policy(consortium, rng):
    creditor = consortium["creditor"]
    path = second_version(consortium)
    height = creditor.status()["height"] + 6
    change = creditor.ask("policy", "propose", path, from_height=height)
    change = change[0] if isinstance(change, list) else change
    found = consortium["bureau"].ask("policy", "changes")
    expect([c["change"] for c in found] == [change["change"]], f"not what is proposed: {found}")
    found = tried(consortium["agency-a"], "fines", "fines@2")
    before = cases(creditor)
    expect(one_alert_more(found, before), f"what is proposed cannot be tried before it is approved: {found}")
    for member in OTHERS:
        consortium[member].run("policy", "approve", change["change"])
    expect(creditor.ask("policy", "changes") == [], "an adopted policy is still open")
    refused(creditor, "policy", "publish", path, because="adopt that policy together")
    small.import_log(consortium, small.log(consortium, "until.csv", 3, rng))
    wait_until(lambda: creditor.status()["height"] > height or nudge(creditor), 60, "the policy's height")
    small.import_log(consortium, small.log(consortium, "after.csv", 8, rng))
    after = cases(creditor)
    expect(all(after[case] == policy for case, policy in before.items()), "a case changed its policy")
    expect(len(set(after.values())) == 2, f"no case follows the newer policy: {after}")
    found = tried(creditor, "fines@1", "fines")
    expect(one_alert_more(found, after), f"an adopted policy is not tried on every case: {found}")
    with open(path) as file, open(path + ".stranger", "w") as copy:
        copy.write(file.read().replace("agency-b: 1", "agency-z: 1"))
    refused(creditor, "policy", "diff", "fines", path + ".stranger", because="'agency-z', which is not a member")
    expect(tried(creditor, "fines", path) == (set(), set()), "the policy that was adopted differs from itself")


def nudge(node):
    """A block: nothing but an entry makes one soon."""
    node.run("submit", "AUDIT_ACCESS", "--set", "who=x", date="2000-01-01")
    return False


def cases(node):
    return {case["case"]: node.ask("case", "show", case["case"])["policy"] for case in node.ask("query")}


def versions(build, rng):
    with Consortium(build, rules=12) as consortium:
        consortium.start()
        small.fill(consortium, 6, rng)
        newer_rules(consortium)
        newer_policy(consortium, rng)
        daily_limit(consortium, rng)
        last = consortium.agree(120)
        export = os.path.join(consortium.base, "ledger.export")
        small.export(consortium, export)
        consortium.tool("audit", export, "--genesis", consortium.genesis)
        again = json.loads(consortium.tool("audit", "replay", export, "--json").stdout)
        expect(again["state_root"] == last["state_root"], f"replayed to another state: {again} {last}")
        receipt = os.path.join(consortium.base, "last.receipt")
        consortium["creditor"].run("receipt", "get", str(last["log_size"] - 1), out=receipt)
        governance.second_opinion(consortium, "receipt", receipt)
        consortium["agency-a"].stop()
        consortium["agency-a"].start()
        expect(consortium.agree()["state_root"] == last["state_root"], "a node comes back to another state")
        print(f"rules 12 to 14, two versions of a policy, {last['height']} blocks")


__all__ = ["versions"]
