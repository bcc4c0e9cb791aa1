"""A list of open items is taken over: what is announced for the first week happens, and nothing else."""
import csv
import datetime
import json
import os
import pathlib
import re
from collections import Counter

from consortium import MEMBERS, Consortium, expect, sized
from one_member import written
from small import EXAMPLES

DAY = datetime.date(2001, 3, 1)
LAST = DAY + datetime.timedelta(days=6)
COLUMNS = ("Invoice", "Invoice date", "Due date", "Amount", "Open amount", "Last reminder", "Dunning level", "Dispute")
DISPUTE = """    - entry: DISPUTE_OPENED
      when: {Dispute: yes}
      body: {dispute: {column: Invoice}, regime: commercial, reason: amount}
"""
SEEN = {"FEE_ASSESSED": "late charge", "PLACEMENT_OFFERED": "offer to an agency", "CHARGED_OFF": "charge-off"}


# What does not fit together is kept back: it would be a debt without its past.
WRONG = (("X1", "2001-01-01", "2001-01-31", "50.00", "60.00", "", 0, ""),
         ("X2", "2001-01-01", "2001-01-31", "50.00", "50.00", "2001-03-02", 1, ""),
         ("X3", "2001-01-01", "2001-01-31", "50.00", "50.00", "2000-12-31", 1, ""))


def row(rng, number):
    late = rng.choice((-20, -3, 2, 8, 17, 30, 45, 60, 120, 400))
    due = DAY - datetime.timedelta(days=late)
    amount = rng.randrange(5000, 500000)
    left = rng.choice((amount,) * 8 + (amount // 2, 0))
    level = 0 if late < 10 else min(3, 1 + late // 20)
    reminded = DAY - datetime.timedelta(days=rng.randint(1, 9)) if level else ""
    disputed = "yes" if left and rng.random() < 0.05 else ""
    return (f"RE-{number:05}", due - datetime.timedelta(days=30), due, f"{amount / 100:.2f}", f"{left / 100:.2f}",
            reminded, level, disputed)


def announced(told):
    return Counter({(row["date"], row["what"], row["rule"]): row["cases"] for row in told["next"]})


def happened(creditor):
    """What rules of the policy did, but for stages."""
    found = Counter()
    for kind in ("ACTION_DUE", *SEEN):
        for one in creditor.ask("decisions", type=kind):
            expect(one["date"] >= DAY.isoformat(), f"derived for a day before the take-over: {one}")
            if not one["rule"].startswith("engine."):
                found[one["date"], SEEN.get(kind) or one["body"]["kind"], one["rule"]] += 1
    return found


def openitems(build, rng):
    """Converted open items take the steps that were announced."""
    with Consortium(build, members=MEMBERS[:2]) as consortium:
        creditor = consortium.start()["creditor"]
        path = os.path.join(consortium.base, "open-items")
        with open(path + ".csv", "w", encoding="utf-8", newline="") as file:
            rows = [row(rng, number) for number in range(sized(200, 2000))]
            csv.writer(file).writerows((COLUMNS, *rows, *WRONG))
        policy = pathlib.Path(EXAMPLES, "policies", "us-commercial.yaml").read_text(encoding="utf-8")
        creditor.run("policy", "publish", written(creditor, "policy.yaml", re.sub(r"\n  agency-b:.*", "", policy)))
        creditor.run("day", "close", until=DAY - datetime.timedelta(days=1))
        consortium.tool("import", path + ".csv", "--suggest-map", "--policy", "us-commercial", "--currency", "USD",
                        "--out", path + ".yaml")
        with open(path + ".yaml", "a", encoding="utf-8") as file:
            file.write(DISPUTE)
        options = {"map": path + ".yaml", "take_over": DAY, "json": True, "quarantine": path + ".refused"}
        told, done = (json.loads(creditor.run("import", path + ".csv", check=False, **options, **more).stdout)
                      for more in ({"dry_run": True}, {}))
        expect(done["rejected"] == len(WRONG) and not done.get("denied"), f"not taken: {done}")
        expect(announced(told) and announced(told) == announced(done), "a dry run announces something else")
        cases = creditor.ask("query")
        owed = sum(round(float(one[4]) * 100) for one in rows)
        expect((len(cases), sum(case["owed_minor"] for case in cases)) == (len(rows), owed), "the list says otherwise")
        creditor.run("day", "close", until=LAST)
        found = happened(creditor)
        expect(found == announced(done), f"announced {announced(done) - found}, happened {found - announced(done)}")
        print(f"{len(rows)} debts, {sum(found.values())} steps in the first week")
