"""A former holder keeps its file, sees nothing later, and holds an erasure up until the retention period is over."""
import datetime
import json
import pathlib
import re

from consortium import expect, wait_until
from consumers import AGENCY, CREDITOR

SHIPPED = pathlib.Path(__file__).parents[3] / "docs/examples/policies/us-consumer.yaml"
ERASE = '  - {id: erase, citation: our own rule, stages: [paid], when: asked, if: ["balance <= 0"], do: permit_erasure}\n'
ERASABLE = re.sub(r"(?m)^policy: .*", "policy: erasable", SHIPPED.read_text()).replace("\nrules:\n", "\nrules:\n" + ERASE)
ERASABLE = re.sub(r"(?m)^version: .*", "version: 1", re.sub(r"  agency-b: .*\n", "", ERASABLE))
OLD = "f11e0000000000000000000000000001"


def arrives(office, case, word):
    wait_until(lambda: word in office.tally("vault", "get", case, "--purpose", "check", code=None).stdout, 60, f"the agency to get {word}")


def whole(office, case):
    return json.dumps(office.ask("file", "show", case, "--purpose", "complaint"))


def paid(office):
    ledger, admin = office.ledger, office.admin
    office.tally("vault", "attach", "FL-1", ledger.write("reply.txt", "Her letter"), "--kind", "letter")
    office.tally("note", "FL-1", "Asked us to call after lunch")
    office.tally("pay", "FL-1", "600.00")
    admin.go("/search?q=able+félicia").sees("Closed files", "Felicia Able").check("file-search")
    admin.open("Felicia Able").sees("call after lunch", "felicia@example.com", "Payment of $600.00", "Kept until")
    admin.open("Record a complaint").choose("The CFPB").press("Save complaint").sees("Answer by").check("file-closed")
    expect(admin.download("reply.txt") == b"Her letter", "the agency's own document")
    expect(admin.download("Save the receipt"), "a proof")
    text = admin.download("Download the file").decode()
    expect(all(word in text for word in ("call after lunch", "Elm Street", "reply.txt", "cfpb")), text)
    admin.open("Record the answer").press("Save answer").sees("Answered on")
    admin.go("/cases").open("Closed files").sees("FL-1").check("file-list")
    expect("lunch" not in office.tally("file", "show", "FL-1", "--json", "--book", office.member.dir / "afresh.db").stdout, "a note without a purpose")
    office.tally("case", "timeline", "FL-1")
    found = office.ask("file", "list", "--find", "felicia@example.com", "--purpose", "complaint")["files"]
    expect([row["name"] for row in found] == ["Felicia Able"] and not office.ask("file", "list", "--find", "FL-1", "--skip", "1")["files"], found)
    copy = office.member.dir / "FL-1.copy"
    office.tally("file", "export", "FL-1", "--document", "1", "--out", copy, "--purpose", "complaint")
    expect(copy.read_text() == "Her letter", "the command's copy of a document")


def placed_twice(office):
    def creditor(*words):
        office.ledger.run(CREDITOR, *words)

    office.tally("note", "FL-2", "First time")
    creditor("placement", "recall", "FL-2")
    creditor("note", "FL-2", "In between")
    creditor("pay", "FL-2", "123.45")
    creditor("vault", "put", "FL-2", "--add", "--field", "street=9 Later Lane")
    creditor("placement", "offer", "FL-2", AGENCY)
    arrives(office, "FL-2", "Later Lane")
    office.tally("note", "FL-2", "Second time")
    file = whole(office, "FL-2")
    expect("First time" in file and not any(word in file for word in ("In between", "123.45", "Later Lane", "Second time")), file)
    creditor("placement", "recall", "FL-2")
    file = whole(office, "FL-2")
    expect(all(word in file for word in ("First time", "Second time", "Later Lane")) and "In between" not in file and "123.45" not in file, file)


def erased(office):
    ledger, today = office.ledger, str(office.today)
    until = office.today + datetime.timedelta(1)
    acted = str(until.replace(year=until.year - 3))

    def submit(member, kind, day, /, **fields):
        ledger.run(member, "submit", kind, "--case", OLD, "--date", day, *(f"--set={name}={value}" for name, value in fields.items()))

    ledger.run(CREDITOR, "policy", "publish", ledger.write("erasable.yaml", ERASABLE))
    submit(CREDITOR, "AGREEMENT", today, policy="erasable", debt_class="consumer", jurisdiction="US-IL", currency="USD", principal_minor=100,
           opened_on="2022-01-03", due_on="2022-02-03")
    ledger.run(CREDITOR, "vault", "put", OLD, "--field", "name=Gone Person")
    ledger.run(CREDITOR, "placement", "offer", OLD, AGENCY)
    arrives(office, OLD, "Gone Person")
    office.tally("case", "timeline", OLD)  # work on the debt copies the person
    submit(AGENCY, "NOTICE", acted, kind="reminder", channel="letter")
    submit(CREDITOR, "PAYMENT", today, amount_minor=100)
    ledger.run(CREDITOR, "erasure", "request", OLD, "--ground", "consent")
    wait_until(lambda: "copies" in ledger.run(CREDITOR, "erasure", "attest", "--all", "--json", code=None).stdout, 30, "the attestation")
    expect(str(until) in office.tally("erasure", "attest", "--all").stderr, "the attestation says until when it waits")
    expect([row["kept_until"] for row in ledger.ask(CREDITOR, "erasure", "list")] == [str(until)], "the creditor learns until when")
    expect("Gone Person" in whole(office, OLD), "the file during its retention period")
    office.admin.go(f"/cases/{OLD}").sees("has ordered an erasure")
    office.later(2)
    office.round()
    expect(ledger.ask(CREDITOR, "erasure", "list") == [], f"the erasure completes by itself: {office.problems}")
    office.tally("file", "show", OLD, code=3)


def recorded_later(office):
    today, before = office.today, office.ask("file", "show", "FL-2")
    office.tally("submit", "NOTICE", "--case", "FL-2", "--date", today, "--set=kind=reminder", "--set=channel=letter", code=None)
    file = office.ask("file", "show", "FL-2")
    expect(before["kept_until"] < file["kept_until"] == str(today.replace(year=today.year + 3)), f"a late letter extends the period: {file}")
    office.tally("submit", "CEASE_COMMUNICATION", "--case", "FL-2", "--date", today)
    later = [event["type"] for event in office.ask("file", "show", "FL-2")["events"] if event["date"] == str(today)]
    expect(sorted(later) == ["CEASE_COMMUNICATION", "NOTICE"], f"the agency's own entries, without their decisions: {later}")


def payoff_confirmed(office):
    office.later(14)  # for the payment to clear
    letters = [message for message in office.round() if "Felicia Able" in message.text]
    expect(len(letters) == 1 and "paid in full" in " ".join(letters[0].text.split()), f"the payoff letter: {letters} {office.problems}")


def steps(office):
    office.round()  # nothing from before the sender's first pass is confirmed
    office.place(office.debt("FL-1", "Felicia"), office.debt("FL-2", "Fritz"))
    paid(office)
    placed_twice(office)
    erased(office)
    recorded_later(office)
    payoff_confirmed(office)
