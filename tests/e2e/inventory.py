"""What is placed between two members: shown by the ledger, stated by both, and every difference found."""
import csv
import json
import os

import small
from consortium import Consortium, expect
from fines import case_id

PLACED = {"S1": 10000, "S2": 20050, "S3": 30000}  # with agency-a, in cents
OTHERS = {"S4": 40000}  # with agency-b


def place(consortium, agency, debts):
    for name, cents in debts.items():
        fields = ("debt_class=public", "product=fine", "jurisdiction=IT", "currency=978", "policy=fines",
                  "opened_on=2000-01-02", "due_on=2000-01-02", f"principal_minor={cents}")
        consortium["creditor"].run("submit", "AGREEMENT", *[word for field in fields for word in ("--set", field)],
                                   case=case_id(name), date="2000-01-02")
        consortium["creditor"].run("submit", "PLACEMENT_OFFER", "--set", f"agency={agency}", case=case_id(name),
                                   date="2000-01-02")


def write(consortium, rows, name="own.csv"):
    """A list as another system writes it: its own case numbers, amounts in euros."""
    path = os.path.join(consortium.base, name)
    with open(path, "w", newline="") as out:
        writer = csv.writer(out)
        writer.writerow(("account", "balance", "case"))
        writer.writerows((f"A{i}", f"{cents // 100}.{cents % 100:02}", case) for i, (case, cents) in enumerate(rows.items()))
    return path


def state(node, other, path, code, *says, **options):
    """States a list, says whether what the ledger answers is that; the differences that are listed."""
    done = node.run("inventory", "state", path, check=False, json=True, **{"with": other}, **options)
    expect(done.returncode == code, f"{node.member}, {path}: {done.returncode}, not {code}: {done.stdout}")
    said = json.loads(done.stdout)
    told = tuple(said.get(key) for key in ("cases", "different", "peer"))
    expect(told == says, f"{node.member}, {path}: {told}, not {says}")
    return [(r["case"], r["what"], r.get("stated_minor"), r.get("ledger_minor")) for r in said["differences"]]


def compared(node):
    return [decision["body"] for decision in node.ask("decisions", type="INVENTORY_COMPARED")]


def shown(consortium):
    """Both see the same cases, and nobody another's."""
    creditor, agency = consortium["creditor"], consortium["agency-a"]
    rows = creditor.ask("inventory", "show", **{"with": "agency-a"})
    expect({r["case"]: r["owed_minor"] for r in rows} == {case_id(n): c for n, c in PLACED.items()}, f"not what is placed: {rows}")
    expect(agency.ask("inventory", "show") == rows, "the agency is shown another list")
    expect(len(creditor.ask("inventory", "show")) == len(PLACED) + len(OTHERS), "not all that is placed with anybody")
    expect("not a credit bureau's job" in consortium["bureau"].run("inventory", "show", check=False).stderr, "a bureau holds nothing")
    path = os.path.join(consortium.base, "shown.csv")
    with open(path, "w", newline="") as out:
        out.write(creditor.run("inventory", "show", csv=True, **{"with": "agency-a"}).stdout)
    return path


def found(consortium, agency):
    """One balance, one case that is not the agency's, one that it has forgotten."""
    wrong = write(consortium, {"S1": 10000, "S2": 20000, "S4": 40000}, "wrong.csv")
    wanted = sorted([(case_id("S2"), "another balance", 20000, 20050), (case_id("S4"), "not placed between you", 40000, None),
                     (case_id("S3"), "not in the file", None, 30000)])
    consortium.agree()
    before = len(compared(agency))
    expect(state(agency, "creditor", wrong, 8, 3, None, None, map=small.MAP, dry_run=True) == wanted, "a dry run finds something else")
    expect(len(compared(agency)) == before, "a dry run is on record")
    rows = state(agency, "creditor", wrong, 8, 3, 2, "differs", map=small.MAP)
    expect(rows == wanted, f"differences: {rows}, not {wanted}")
    told = {m["case_id"]: m["ledger_minor"] for m in compared(agency)[-1]["mismatches"]}
    expect(told == {case_id("S2"): 20050, case_id("S4"): 0}, f"the ledger found something else: {told}")


def inventory(build, _rng):
    """Inventory reconciliation finds every difference."""
    with Consortium(build) as consortium:
        consortium.start()
        small.prepare(consortium)
        place(consortium, "agency-a", PLACED)
        place(consortium, "agency-b", OTHERS)
        consortium.agree()
        creditor, agency = consortium["creditor"], consortium["agency-a"]
        path = shown(consortium)
        own = write(consortium, PLACED)
        expect(state(creditor, "agency-a", path, 0, 3, 0, "silent") == [], "the ledger's own list differs")
        expect(state(agency, "creditor", own, 0, 3, 0, "same", map=small.MAP) == [], "equal lists differ")
        found(consortium, agency)
        rows = state(creditor, "agency-a", path, 8, 3, 0, "differs")
        expect(rows == [], f"the creditor's list is as the ledger has it: {rows}")
        many = write(consortium, {**PLACED, **{f"X{i}": 1 for i in range(600)}}, "many.csv")
        consortium.agree()
        before = len(compared(agency))
        rows = state(agency, "creditor", many, 8, 603, 600, "differs", map=small.MAP)
        expect(len(rows) == 600, f"{len(rows)} of 600 differences are listed")
        parts = compared(agency)[before:]
        expect([p["compared"] for p in parts] == [512, 91], f"a long list is stated in other parts: {parts}")
        consortium.agree()
        print(f"{len(PLACED)} cases stated by both, {len(compared(agency))} comparisons on record")


__all__ = ["inventory"]
