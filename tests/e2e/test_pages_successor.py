"""One agency held, worked and lost a case, and a second holds it: neither sees the other's work, fee or results."""
import csv
import re

from agencies import after
from consortium import MEMBERS, expect, wait_until
from paging import crawl, sign_in
from receivables import same
from serving import Server
from test_agency_day import debt
from test_api_rivals import Rivals
from test_pages_guards import routes

NUMBER = "TWICE-1"
REPORTS = ("vintage", "agencies", "collected", "promises", "violations", "productivity", "productivity --by agency",
           "portfolio --by agency", "portfolio --by placement", "portfolio --by collector", "trial-balance", "remittances")
# The first agency's id and its fee of 25%.  Its payment and its note are facts of the debt, which go with the case.
OF_FIRST = ("agency-a", "194.44", "19444")
OF_SECOND = ("agency-b", "marrowbone", "421.87", "42187", "105.47", "10547", "3,800.36", "380036")


def work(ledger, agency, amount, note):
    """The call at 3 in the night is a violation."""
    ledger.enter("creditor", "placement", "offer", NUMBER, agency)
    ledger.level("creditor", agency)
    ledger.enter(agency, "placement", "accept", "--all")
    wait_until(lambda: ledger.run(agency, "vault", "get", NUMBER, "--purpose", "test", code=None).returncode == 0, 60, "the consumer's data")
    ledger.enter(agency, "note", NUMBER, note)
    ledger.enter(agency, "pay", NUMBER, amount, "--ref", f"check-{note}")
    ledger.run(agency, "submit", "CONTACT_ATTEMPT", "--case", NUMBER, "--at", f"{ledger.today}T03:00-06:00",
               "--set", "channel=call", "--set", "outcome=no_answer", code=8)
    ledger.level(agency, "creditor")
    ledger.morning(after(ledger.today, 1))


def lists_members(path):
    """The explorer names every member in its filters, as a block's signer and so on, but not where it tells of a case."""
    return path.startswith("/ledger") and not re.search(r"^/ledger/cases[/.]|\.csv.*case=", path)


def sees_none(ledger, admin, case, secrets, signed_records=()):
    """The members themselves are no secret."""
    member = admin.server.node.member
    for report in REPORTS:
        text = ledger.run(member, "report", *report.split()).stdout
        expect(not any(secret in text for secret in secrets), f"report {report} at {member}: {text}")
    for page in crawl(admin, *routes("GET", case), f"/cases/{case}?show=everything", "/compliance/violations?format=csv"):
        text = re.sub(rb"[0-9a-f]{12,}", b"", page.raw).decode(errors="replace")
        found = [secret for secret in secrets if secret in text and not (secret.startswith("agency-") and lists_members(page.path))]
        expect(not found or page.path in ("/node", "/settings/members") or any(part in page.path for part in signed_records),
               f"{page.path} at {member} shows {found}")
    records = [row for row in csv.DictReader(admin.get("/ledger/records.csv").raw.decode("utf-8-sig").splitlines()) if row["case"]]
    expect(records and not any(secrets[0] in str(row) for row in records), f"the case's records at {member}: {records}")
    same({row["member"] for row in csv.DictReader(admin.get("/compliance/violations?format=csv").raw.decode("utf-8-sig").splitlines())},
         {member}, "whose violations are listed")


def names(ledger, owner, case):
    owner.get("/portfolio").has("agency-a", "agency-b")
    same([row["value"] for row in ledger.ask("creditor", "person", "export", NUMBER, "--purpose", "test")
          if row["what"] == "recipient of the details"], ["creditor", "agency-a", "agency-b"], "the recipients in the owner's export")
    owner.get("/settings/members").submit("Save agency-a", name="North <Recovery>").has("The name is saved")
    owner.get("/settings/members").submit("Save agency-b", 422, name="north <recovery>").has("already stands for")
    ledger.run("creditor", "members", "name", "--member", "agency-c", "--name", "Nobody", code=2)
    ledger.run("creditor", "members", "name", "--member", "agency-b", "--name", "River Collections")
    for path in ("/portfolio", f"/cases/{case}?show=everything"):
        owner.get(path).has("North <Recovery>", "River Collections").lacks("agency-a", "agency-b")
    owner.get(f"/cases/{case}?show=everything").has("Commission of $194.44 for North", "Why is this account with River Collections?")
    owner.get("/cases").has("River Collections")
    owner.get("/settings/members").submit("Save agency-b", name="").has("The name is removed")
    owner.get("/cases").has("agency-b")
    owner.get("/settings/members").submit("Save creditor", name="Hollis Furniture")
    expect(b'"sender">Hollis Furniture<' in owner.get(f"/cases/{case}/statement").raw, "the statement lacks the member's name")


def pages_successor(build, _):
    with Rivals(build, "2026-03-02", MEMBERS[:3], seats=1) as ledger:
        ledger.begin("US-TX")
        ledger.load([debt(NUMBER, "Ann", "TX", "2025-08-01", amount="5000.00")])
        case = ledger.ask("creditor", "query")[0]["case"]
        work(ledger, "agency-a", "777.77", "quillfeather")
        ledger.enter("agency-a", "placement", "return", NUMBER, "request")
        ledger.level("agency-a", "creditor")
        work(ledger, "agency-b", "421.87", "marrowbone")
        for report in ("vintage", "agencies"):
            for member, seen in (("creditor", ["agency-a", "agency-b"]), ("agency-a", ["agency-a"]), ("agency-b", ["agency-b"])):
                same([row["agency"] for row in ledger.ask(member, "report", report)], seen, f"report {report} at {member}")
        with Server(ledger["agency-a"]) as first, Server(ledger["agency-b"]) as second, Server(ledger["creditor"]) as creditor:
            sees_none(ledger, sign_in(first), case, OF_SECOND)
            admin = sign_in(second)
            sees_none(ledger, admin, case, OF_FIRST, ("/dossier", "/proof/"))
            admin.get(f"/cases/{case}?show=everything").has("Payment of $777.77 By another agency", "Commission of $105.47", "quillfeather")
            admin.get("/portfolio").has("$421.87").lacks("777.77", "1,199.64")
            names(ledger, sign_in(creditor), case)
