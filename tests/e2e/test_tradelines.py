"""Tradelines stay right when payments come back, numbers get lost, a file is made twice, or a dispute ends in a deletion."""
import json
import re

from consortium import Consortium, expect, wait_until
from one_member import ends
from test_furnisher import EXAMPLES, MAP, Office, own_keys

MEMBERS = (("creditor", "creditor,servicer"), ("agency-a", "agency"), ("bureau", "bureau,debt_buyer"))
PLACED = ("RECALLED", "PAID", "LOST", "FRAUD", "CLEARED", "USER", "BOUNCED", "RESTORED", "CREDITED")
OWN = ("DROPPED", "KEPT", "CLOSED", "SOLD", "FIRST", "SECOND", "LATE")
HEAD = "number,first,last,street,city,state,zip,born,product,day,due,original_amount,person,joint,joint_born\n"
FIELDS = {"payment": (114, 123), "status": (123, 125), "march": (126, 127), "code": (152, 154), "as_of": (181, 189), "closed": (197, 205),
          "paid_on": (205, 213), "joint": (429, 434), "joint_ecoa": (522, 523), "joint_indicator": (523, 524)}


class File:
    """An export, with its records by account number and its skipped accounts by client account number."""

    def __init__(self, office, node, name, numbers, more="", **options):
        self.path = office.base / name
        side = office.write("side.csv", "case,segment,ConsumerAccountNumber,ConsumerInformationIndicator,HistoryCorrections\n"
                            + "".join(f"{case},base,{number},,\n" for case, number in numbers.items()) + more)
        profile = EXAMPLES / "metro2" / "agency.yaml" if node is office.agency else office.base / "own.yaml"
        done = node.run("metro2", "export", self.path, profile=profile, vault=True, side=side, map=office.map, json=True,
                        check=False, **options)
        expect(done.returncode in (0, 8), f"{name}: {done.stdout}{done.stderr}")
        self.lines = [line for line in self.path.read_text().split("\n") if line[4:5] == "1"]
        self.skipped = {row.get("number"): row["left_out"] for row in json.loads(done.stdout) if "left_out" in row}
        self.doubts = {row["number"]: row["check_history"] for row in json.loads(done.stdout) if "check_history" in row}
        self.said = done.stderr

    def has(self, number, **wanted):
        found = [{name: line[slice(*FIELDS[name])] for name in wanted} for line in self.lines if line[42:72].strip() == number]
        expect(found == [wanted], f"{self.path.name}: {number} has {found}, not {wanted}; {self.skipped.get(number)}")

    def skips(self, name, words):
        expect(words in self.skipped.get(name, ""), f"{self.path.name} does not skip {name} for {words!r}: {self.skipped.get(name)}")


def numbers_of(names, **others):
    return {name: name for name in names} | others


def load(office, name, mapping, names):
    rows = "".join(f"{n},Ann,Able,{i + 1} {name} Street,Tulsa,OK,74103,1960-01-{i + 10},telecom,2024-12-01,2025-01-01,700.00,{n},"
                   f"{'Baker,1961-01-01' if n == 'USER' else ','}\n" for i, n in enumerate(names))
    office.owner.run("import", office.write(f"{name}.csv", HEAD + rows), map=office.write(f"{name}.yaml", mapping), take_over="2026-03-01")


def march(office):
    policy = (EXAMPLES / "policies" / "us-consumer-third-party.yaml").read_text()
    policy = re.sub(r", agency-b: 1|\n  agency-b:.*", "", policy)
    law_alone = re.sub(r"\nrules:\n.*?\n(?=[a-z_]+:)", "\nrules: []\n", policy, count=1, flags=re.DOTALL)
    for text in (policy, law_alone.replace("policy: us-consumer-third-party", "policy: plain")):
        office.owner.run("policy", "publish", office.write("policy.yaml", text))
    office.write("own.yaml", (EXAMPLES / "metro2" / "creditor.yaml").read_text().replace("report: eligible", "report: all"))
    office.agency.run("submit", "PLACEMENT_STANDING", "--set", "accepts=true", date="2026-02-27")
    office.close("2026-02-28")
    paid_before = MAP.replace("principal_minor: {column: original_amount}", "principal_minor: 900").replace("stage: internal", "stage: internal, paid_minor: 200")
    load(office, "Elm", paid_before, PLACED)
    own = MAP.split("    - entry: PLACEMENT_OFFER")[0].replace("us-consumer-third-party", "plain").replace("stage: internal", "stage: overdue")
    load(office, "Oak", own, OWN)
    office.post(office.owner, "JOINT_DEBTOR", "USER", "2026-03-01", "ecoa=3")
    office.close("2026-03-02")
    for name in PLACED:
        wait_until(lambda n=name: office.reads(n, "look"), 60, f"the person of {name}")
    office.agency.run("work", "done", office.write("letters.csv", office.agency.run("work", "--for", "letters", "--csv").stdout))
    for name in ("BOUNCED", "RESTORED", "CREDITED"):
        office.post(office.agency, "PAYMENT", name, "2026-03-03", "payment=p", "amount_minor=10000")
    office.close("2026-03-25")
    placed = File(office, office.agency, "march.txt", numbers_of(PLACED), record=True)
    placed.has("PAID", status="93", payment="000000000")
    placed.has("BOUNCED", payment="000000100")
    placed.has("USER", joint="BAKER", joint_ecoa="3")
    own = File(office, office.owner, "own-march.txt", numbers_of(OWN), only="SOLD", record=True)
    own.has("SOLD", status="84")
    File(office, office.owner, "late-march.txt", numbers_of(OWN), only="LATE", record=True)
    File(office, office.owner, "dropped-march.txt", numbers_of(OWN), only="DROPPED", record=True)
    return placed.path, File(office, office.owner, "all-march.txt", numbers_of(OWN)).path


def answer(office, node, name, control, outcome):
    return node.run("metro2", "acdv", "answer", name, map=office.map, control=control, outcome=outcome, date="2026-04-02", check=False)


def april(office):
    agency, owner, day = office.agency, office.owner, "2026-04-02"
    office.post(agency, "PAYMENT", "USER", "2026-03-26", "payment=p", "amount_minor=3000")
    office.close("2026-04-01")
    office.post(agency, "PAYMENT", "PAID", day, "payment=p", "amount_minor=70000")
    for name in ("BOUNCED", "RESTORED"):
        agency.run("submit", "PAYMENT_REVERSAL", "--set", "payment=p", case=name, map=office.map, date=day, ref="r")
    office.post(agency, "PAYMENT", "BOUNCED", day, "payment=q", "amount_minor=4000")
    office.post(agency, "UNDO", "RESTORED", day, "about=3030", "entry_ref=r", "payment=p", f"entry_on={day}")
    office.post(owner, "ADJUSTMENT", "CREDITED", day, "bucket=principal", "amount_minor=-60000")
    office.post(agency, "IDTHEFT_REPORT", "CLEARED", day)
    office.post(agency, "PROTECTION_ENDED", "CLEARED", day, "protection=identity_theft", "reason=error")
    for name in ("RECALLED", "LOST", "FRAUD", "CLEARED"):
        office.post(owner, "PLACEMENT_RECALL", name, day)
    office.post(owner, "PAYMENT", "LATE", "2026-03-20", "payment=p", "amount_minor=3000")
    office.post(owner, "ACCOUNT_CLOSED", "CLOSED", day)
    office.post(owner, "DEBT_SALE", "SOLD", day, "buyer=bureau")
    office.post(office.bureau, "DEBT_SALE_ACCEPT", "SOLD", day)
    for name in ("FRAUD", "DROPPED"):
        office.bureau.run("metro2", "acdv", "ask", name, map=office.map, control="C-1", date=day)
    office.all.agree()
    ends(answer(office, agency, "FRAUD", "C-1", "delete_fraud"), 0)
    ends(answer(office, owner, "DROPPED", "C-1", "delete"), 0)
    ends(answer(office, owner, "DROPPED", "C-1", "delete"), 0)
    ends(answer(office, owner, "KEPT", "C-1", "delete"), 6, "no open dispute")
    office.close("2026-04-03")


def agency_files(office, previous):
    numbers = numbers_of(set(PLACED) - {"LOST"})
    first = File(office, office.agency, "april.txt", numbers, "USER,J1,,A,\n", previous=previous, record=True)
    first.has("USER", payment="000000030", joint="BAKER", joint_ecoa="3", joint_indicator="A")
    first.has("BOUNCED", payment="000000040")
    first.has("RESTORED", payment="000000000")
    first.has("CREDITED", status="62", as_of="04022026", closed="04022026", paid_on="03032026")
    first.has("FRAUD", status="DF")
    first.has("CLEARED", status="DA")
    first.skips("LOST", "account number")
    office.all.agree()
    again = File(office, office.agency, "again.txt", numbers_of(PLACED), previous=previous)
    for name in ("RECALLED", "PAID"):
        again.skips(name, "already recorded")
    again.has("LOST", status="DA")


def own_files(office, previous):
    file = File(office, office.owner, "own-april.txt", numbers_of(OWN, SECOND="FIRST"), previous=previous)
    file.has("DROPPED", status="DA")
    file.has("KEPT", status="84")
    file.has("CLOSED", code="XA")
    for name in ("FIRST", "SECOND"):
        file.skips(name, "same account number")
    file.has("LATE", march="D")
    expect(file.doubts == {"LATE": "202603"} and "backdated" in file.said, f"doubtful histories: {file.doubts}, {file.said}")
    rows = "LATE,base,LATE,,202603=0\nKEPT,base,KEPT,,202603=0\nCLOSED,base,CLOSED,,\n"
    file = File(office, office.owner, "corrected.txt", numbers_of(set(OWN) - {"LATE"}), rows, previous=previous)
    file.has("LATE", march="0")
    file.has("CLOSED", march="6")
    file.skips("KEPT", "two base rows")
    expect(not file.doubts, f"doubtful histories after the correction: {file.doubts}")
    File(office, office.owner, "dropped.txt", numbers_of(OWN), only="DROPPED", record=True).has("DROPPED", status="DA")
    file = File(office, office.owner, "own-may.txt", numbers_of(OWN))
    file.skips("DROPPED", "deleted it, and it is not certified")
    file.has("SOLD", status="84")


def tradelines(build, _rng):
    with Consortium(build, members=MEMBERS, after_keys=own_keys, genesis_options=("--first-date", "2026-02-26", "--accept-weak-quorum")) as consortium:
        office = Office(consortium.start())
        placed, own = march(office)
        april(office)
        agency_files(office, placed)
        own_files(office, own)
