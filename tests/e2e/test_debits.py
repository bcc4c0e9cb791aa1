"""Installments go into debit files once, on banking days, after their notices, and never for more than is owed."""
import json
import os
import pathlib
import shutil
import subprocess

from alone import make_key
from consortium import expect, sized, wait_until
from debiting import (
    ACH,
    IBAN,
    ROUTING,
    SEPA,
    account_of,
    date,
    office,
    read_order,
    returns,
)
from one_member import fields, written
from paging import sign_in
from receivables import same
from serving import Server


def set_up(o):
    o.debit(code=2, says=("not set up",))
    o.tally("debit", "setup", "ach", *ACH[:4], code=2, says=("'routing', 'bank'",))
    o.tally("debit", "setup", "ach", *ACH, "--iban", IBAN, code=2, says=("no setting",))
    o.tally("debit", "setup", "sepa", *SEPA[:2], "--creditor-id", "DE97ZZZ09999999999", code=2, says=("check digits",))
    o.tally("debit", "setup", "ach", *ACH, "--description", "LOAN", "--retries", "1", "--origin", ROUTING)
    o.tally("debit", "setup", "sepa", *SEPA, "--bic", "cobadeff", "--notice-days", "10", "--lead-days", "2")


def authorize(o):
    o.debts({"A": 25000, "HOLD": 20000, "STAY": 20000, "PAID": 20000, "STOP": 20000, "LOAN": 18000})
    o.debts({"B1": 20000, "B2": 6000}, kind="commercial", customer="SHOP")
    o.debts({"E": 20000}, currency="EUR")
    o.authorize("A", code=6, says=("no installment",))
    o.tally("submit", "PLAN_OFFER", "--case", "A", "--date", o.today,
            *fields(amount_minor=10000, parts=3, step="month", grace_days=30, first_on="2070-06-19"))
    o.tally("submit", "PLAN_ACCEPT", "--case", "A", "--date", o.today)
    for number in ("HOLD", "STAY", "PAID", "STOP", "SHOP", "E"):
        o.plan(number, 2, "06-19")
    rows = [{"due_on": "2070-06-19", "principal_minor": 9000, "interest_minor": 1000, "fee_minor": 0},
            {"due_on": "2070-07-19", "principal_minor": 9000, "interest_minor": 1000, "fee_minor": 0}]
    entry = {"type": "SCHEDULE", "case": "LOAN", "date": str(o.today), "body": {"rows": rows}}
    o.tally("submit", "--file", written(o.node, "schedule.json", json.dumps(entry)))
    for typed, cause in (("123456789 5550123", "check digit"), (f"{ROUTING} XXXX0123", "masked"), ("", "no bank account")):
        o.authorize("A", stdin=typed, code=2, says=(cause,))
        expect("0123" not in o.said, "a message repeats the account number")
    o.authorize("A", "--type", "ccd", code=2, says=("consumer",))
    o.authorize("E", "--mandate", "M-1", stdin=IBAN[:-1] + "1", code=2, says=("check digits",))
    o.authorize("E", stdin=IBAN, code=2, says=("mandate",))
    o.authorize("E", "--mandate", "M-1", "--date", "2070-05-30", stdin="\ufeffnl91 abna 0417 1643 00\r\n")
    o.authorize("A", "--type", "tel", code=2, says=("recording",))
    o.authorize("A", "--recording", "R-1", code=2, says=("recording",))
    o.authorize("A", "--type", "tel", "--recording", "R-1", stdin=f"{ROUTING} 4111111111111111", code=2, says=("card number",))
    o.authorize("SHOP", "--type", "tel", "--recording", "R-1", code=2, says=("only a consumer",))
    o.authorize("A", "--savings", "--holder", "Zoë Łaska", "--type", "web")
    same(o.tally("debit", "authorize", "A", "--keep-account")["entries"][0]["outcome"], "unchanged", "a repeat")
    o.authorize("SHOP", "--invoice", code=3)
    o.authorize("SHOP", "--currency", "EUR", code=2)
    o.authorize("SHOP", "--customer", "--varies", "--first", "2070-06-10", "--book", "own.db")
    for number in ("HOLD", "STAY", "PAID", "STOP"):
        o.authorize(number)
    o.authorize("LOAN", "--type", "tel", "--recording", "R-2")


def unrecorded_files(o):
    """Four debits are due, and a file that may have their payments holds them."""
    settings, dropped = o.base / "send.yaml", o.base / "drop/failed/bank/a.csv"
    before = set(o.outbox.iterdir())
    dropped.parent.mkdir(parents=True)
    dropped.write_text("junk")
    for text, cause in (("run: {in: drop}", "a dropped file has failed"), ("run: {in: [", "send.yaml")):
        settings.write_text(text)
        o.debit(code=8, says=("debits are on hold", cause))
        same(len(o.debit("--dry-run", says=("debits are on hold",))["debits"]), 4, "a dry run on hold")
    same(set(o.outbox.iterdir()), before, "the files")
    settings.write_text("run: {in: drop}")
    settings.chmod(0)
    plain = ["setpriv", "--bounding-set=-dac_override,-dac_read_search"] if os.geteuid() == 0 else []
    done = subprocess.run(plain + o.node.command("bank", "debit", "--dry-run"), env=o.node.consortium.environment,
                          capture_output=True, text=True, check=False)
    # The records tell that colleague what the last look at the folder found.
    expect(done.returncode == 0 and "cannot check for dropped files" in done.stderr and "a dropped file has failed" in done.stderr,
           f"a colleague who may not read the settings: {done}")
    settings.chmod(0o600)
    dropped.unlink()


def first_month(o):
    o.tally("dispute", "HOLD")
    o.tally("submit", "BANKRUPTCY_FILED", "--case", "STAY", "--date", o.today, *fields(chapter=7))
    o.tally("pay", "PAID", "160.00")
    o.tally("debit", "revoke", "STOP", "--customer", code=3)
    o.tally("debit", "revoke", "STOP", "--invoice", "--date", o.today, "--book", "own.db")
    same(o.notices("06-03"), {}, "notices before their time")
    o.collect("06-05", {}, waiting={"E": "notice"})
    same(o.notices("06-05"), {"E": ("100.00", "06-19")}, "the pre-notification")
    same(o.notices("06-06"), {}, "a second notice")
    euro = o.collect("06-17", {"E": 10000})["E"]  # Juneteenth closes only the Federal Reserve
    same((euro.day, euro.account, euro.trace, euro.kind, euro.name), ("06-19", IBAN, "M-1", "CORE", "Payer E Muller"), "SEPA")
    o.go("06-18")
    same(len(o.debit("--dry-run")["debits"]), 4, "a dry run")
    unrecorded_files(o)
    new = o.collect("06-18", {"A": 10000, "B1": 13000, "B2": 13000, "LOAN": 10000}, waiting={"HOLD": "disputed", "STAY": ""})
    same(new["A"][:3] + new["A"][7:] + (new["A"].name,), ("37", ROUTING, account_of("A"), "WEB", "LOAN", "06-20", "Zoe Laska"), "A")
    same((new["B1"].kind, new["LOAN"].kind, new["LOAN"].code), ("CCD", "TEL", "27"), "the other types")
    same(new["B1"].id, new["B2"].id, "one debit for the plan of two invoices")
    o.collect("06-18", {})
    file, = o.debit()["files"]
    copy, = o.tally("bank", "debit", "--file", file["file"], "--out", "copies", says=("copy",))["files"]
    same(pathlib.Path(copy["path"]).read_bytes(), pathlib.Path(file["path"]).read_bytes(), "the copy")
    expect(not file["new"] and pathlib.Path(file["path"]).stat().st_mode & 0o077 == 0, "others can read the file")
    o.collect("06-19", {})
    o.owed(A=25000, E=10000)
    o.collect("06-20", {})
    o.owed(A=15000, B1=10000, B2=3000, PAID=4000, STOP=20000)


def later_months(o):
    """PAID owes less than the authorized amount, and gets its notice late.  One file never reaches the bank."""
    o.tally("debit", "setup", "ach", "--offset-account", "5550001")
    same(o.notices("07-14"), {"PAID": ("40.00", "07-24"), "E": ("100.00", "07-24")}, "late notices")
    due = {"A": 10000, "B1": 13000, "B2": 13000, "LOAN": 10000}
    o.collect("07-18", due)
    o.collect("07-22", {"E": 10000})
    o.owed(A=5000, B1=0)
    file = o.tally("debit", "list", "A")["debits"][-1]["file"]
    o.tally("staff", "seats", "--add", 2)
    with Server(o.node) as server:
        form = sign_in(server, "clerk").get("/money/debit-files").follow("All debits").has("Posted", "100.00 EUR")
        form = form.visitor.get(next(link for link in form.links if "debit-cancel" in link))
        form.submit("Save", 422, id="none")
        form.visitor.get(form.path).submit("Save", id=file).has("recorded as not made", "Canceled")
        expect(file in {row.get("file") for row in server.client().rows("/v1/debits", key="debits")}, "the API lacks the file")
    o.owed(A=15000, B1=10000)
    o.collect("07-22", due)
    o.collect("07-23", {"PAID": 4000})
    o.tally("debit", "revoke", "PAID", says=("already in a file",))
    o.go("07-24")
    o.debit(code=8, says=("flagged",))
    o.collect("08-18", {}, waiting={"A": "notice"})
    same(o.notices("08-18"), {"A": ("50.00", "08-28")}, "the notice of the last installment")
    o.collect("08-26", {})
    o.collect("08-27", {"A": 5000})
    o.collect("08-28", {})
    o.owed(A=0, B1=0, B2=0, E=0, PAID=0)
    listed = o.tally("debit", "list", "--since", date("07-01"))
    same(sorted(row["state"] for row in listed["debits"]), ["canceled"] * 4 + ["posted"] * 7, "the states")
    same([row["rule"] for row in o.tally("decisions", "--type", "VIOLATION", "--rule", "US-05")], ["US-05"], "the debit after its revocation")


def check_secrecy(o):
    secrets = [IBAN.encode(), account_of("A").encode(), b"Laska"]
    for path in o.base.rglob("*"):
        if path.is_file() and not path.name.startswith("debits-"):
            data = path.read_bytes()
            expect(not any(secret in data for secret in secrets), f"{path} has a debtor's account")


def other_terms(o):
    """A plan with interest and a settlement end with nothing owed and nothing to refund."""
    o.debts({"INT": 30000, "SET": 30000}, kind="commercial")
    o.tally("submit", "PLAN_OFFER_INTEREST", "--case", "INT", "--date", o.today, *fields(
        principal_minor=30000, rate_bp=1800, parts=2, step="week", grace_days=5, first_on="2070-09-03", clause="c1"))
    o.tally("submit", "PLAN_ACCEPT", "--case", "INT", "--date", o.today)
    body = {"amount_minor": 20001, "days": [{"due_on": "2070-09-03"}, {"due_on": "2070-09-10"}]}
    entry = {"type": "SETTLEMENT_OFFER_PARTS", "case": "SET", "date": str(o.today), "body": body}
    o.tally("submit", "--file", written(o.node, "offer.json", json.dumps(entry)))
    o.tally("submit", "SETTLEMENT_ACCEPT", "--case", "SET", "--date", o.today)
    for number in ("INT", "SET"):
        o.authorize(number, "--varies")
    for day, expected in (("09-02", {"INT": 15078, "SET": 10001}), ("09-03", {}), ("09-09", {"INT": 15078, "SET": 10000}),
                          ("09-10", {})):
        o.go(day, close=True)
        o.collect(day, expected)
    o.owed(INT=0, SET=0)


def restore(o):
    """The backup has the debits up to its day.  It lacks a later file, so nothing goes without a person's word."""
    consortium, backup = o.node.consortium, str(o.base / "backup")
    o.debts({"R": 5000}, kind="commercial")
    o.plan("R", 1, "09-11")
    o.authorize("R")
    listed, key = o.tally("debit", "list"), make_key(consortium)
    consortium.tool("backup", "make", o.node.dir, backup, "--for", key + ".pub")
    o.collect("09-10", {"R": 5000})
    consortium.stop()
    shutil.rmtree(o.node.dir)
    consortium.tool("restore", backup, o.node.dir, "--secret", key, "--alone")
    consortium.start()
    same(o.tally("debit", "list"), listed, "the restored debits")
    o.collect("09-10", {}, waiting={"R": "restored"})
    same([row["number"] for row in o.debit("--after-restore")["debits"]], ["R"], "the debits on a person's word")


def erase(o):
    file = o.tally("debit", "list", "B1")["debits"][0]["file"]
    o.tally("erasure", "request", "B1", "--ground", "not_needed")
    wait_until(lambda: o.node.run("vault", "get", "B1", purpose="test", check=False).returncode != 0, 30, "the erasure")
    o.debit("--file", file, code=6, says=("has changed",))


def last_debit_returns(o):
    o.bank(returns(o.today, (read_order(max(o.outbox.iterdir(), key=os.path.getmtime))[0], "R02")))
    o.owed(A=5000)


def collect_plans(o):
    for part in (set_up, authorize, first_month, later_months):
        part(o)
    return sorted(o.outbox.iterdir())


def debits(build, rng):
    with office(build) as o:
        same(sum(len(read_order(path)) for path in collect_plans(o)), 13, "the debits in all files")
        check_secrecy(o)
        last_debit_returns(o)
        for part in sized((), (other_terms, restore, erase)):
            part(o)
