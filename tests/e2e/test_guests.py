"""From one link each, a client places accounts with an agency, and an agency works a creditor's, to the month's end and beyond."""
import base64
import concurrent.futures
import pathlib

from consortium import expect, wait_until
from guesting import (
    FIRST_DAY,
    MONTH,
    NEXT_MONTH,
    Guest,
    Host,
    accounts,
    invited,
    path_of,
    secret_on,
)
from paging import PASSWORD, Visitor, sign_in
from receivables import same
from serving import Client, Server

SUMS = ("collected_minor", "direct_minor", "commission_minor", "remitted_minor")


def refused(node, text, *words):
    done = node.run("guest", *words, check=False)
    expect(done.returncode != 0 and text in " ".join(done.stderr.split()), f"guest {words}: {done.returncode} {done.stderr}")


def statements_agree(m, guest, api, wanted):
    [theirs] = api.get(f"/v1/guest/statements/{MONTH}")["statements"]
    [ours] = m.node.ask("remittance", "--month", MONTH, "--with", guest.id)["statements"]
    same([[row[key] for key in (*SUMS, "state")] for row in (theirs, ours)], [[*wanted, "settled"]] * 2, "both sides' statements")


def verifies(m, page):
    path = m.home / "guest.jsonl"
    path.write_bytes(page.raw)
    m.tool("receipt", "verify", str(path), "--genesis", m.genesis)


def invitation(m, server, staff):
    form = staff.get("/settings/guests").has("invited nobody yet").follow("Invite a client").has("every voting member")
    form.submit("Invite and show the link", 422, name="Alder Dental", commission="lots").has("percent from 0 to 100")
    first = secret_on(form.submit("Invite and show the link", name="Alder Dental", commission="20", settle_percent="80", sues="no",
                                  clearing_days="0").has("Invited"))
    refused(m.node, "already have a client or agency named", "invite", "alder  dental", "creditor", "--commission", "5")
    refused(m.node, "only an owner of debts", "invite", "Other", "agency", "--commission", "5")
    refused(m.node, "no share", "invite", "Other", "creditor", "--commission", "5", "--share", "1")
    refused(m.node, "no guest of that name", "link", "Nobody")
    link = secret_on(staff.get("/settings/guests").follow("Alder Dental").follow("Make a new link").submit("Show the link"))
    Visitor(server).get(path_of(first), 404)
    Visitor(server).get(path_of(link).removeprefix("/guest"), 404)

    alder = Guest(server, link)
    alder.invitation.has("20%", "For 80% of the balance", "can act in your name", "Every voting member of its ledger sees all debts")
    alder.invitation.has("Reports debtors to credit bureaus No", "Lowers a balance that is wrong Yes", "to an attorney No")
    typed = {"name": "Pat Admin", "login": "pat", "password": PASSWORD, "password_again": PASSWORD}
    alder.invitation.submit("Accept and sign in", 422, **typed).has("Check the box")
    m.node.run("guest", "terms", "Alder Dental", "--commission", "25")
    alder.invitation = alder.invitation.submit("Accept and sign in", 422, accept="on", **typed).has("no longer on offer", "25%")
    same(m.entries("GUEST"), [], "the ledger before the guest accepts")

    # As if the server died after the entry: the records are as they were before it.
    before = m.records("SELECT offer FROM guest")[0][0]
    alder.invitation.submit("Accept and sign in", 422, accept="on", **typed | {"password": "short", "password_again": "short"})
    m.records("UPDATE guest SET state = 0, accepted_s = 0, offer = ?", before)
    alder.accept()
    same((len(m.entries("GUEST")), len(m.entries("MANDATE"))), (1, 2), "entries after a crash")
    [terms] = m.node.ask("mandate")["mandates"]
    same([terms[key] for key in ("state", "settle_percent", "corrects", "refunds", "reports", "sues")],
         ["agreed", 80, True, True, False, False], "the mandate that the invitation began")
    alder.get(path_of(link), 404)
    return alder


def own_staff(server, alder):
    link = secret_on(alder.get("/guest/settings/staff").lacks("Compliance").submit("Add and show the link", name="Vi", login="vi", role="viewer"))
    viewer = Visitor(server)
    viewer.get(path_of(link)).submit("Save and sign in", password=PASSWORD, password_again=PASSWORD).has("Overview")
    viewer.get("/guest/accounts/A-1").has("Ada Works").lacks("Record a payment")
    for path in ("/guest/accounts/A-1/payment", "/guest/accounts/A-1/recall", "/guest/settings/staff", "/guest/settings/terms"):
        viewer.post(path, 403)
    alder.get("/guest/settings/staff").follow("Pat Admin").submit("Remove this account", 422, sure="on").has("last admin")
    alder.get("/guest/settings/staff").follow("Vi").submit("Remove this account", sure="on")
    same(viewer.get("/guest/accounts").path.split("?")[0], "/guest/sign-in", "a removed user's page")
    reader = alder.token("reader", ["read"])
    reader.post("/v1/guest/payments", 403, case="A-1", amount_minor=1)
    alder.get("/guest/settings/tokens").submit("Revoke reader")
    reader.get("/v1/guest/summary", 401)


def client_works(m, staff, alder):
    upload = alder.get("/guest/").has("No accounts yet").follow("Place accounts")
    file = accounts(("A-1", "Ada Works", "1000.00"), ("A-2", "Bo Tools", "600.00"), ("A-3", "Cy Mills", "soon"))
    upload.submit("Only check the file", file=file, debts="commercial").has("Nothing is recorded yet", "A-3")
    alder.get("/guest/accounts").has("0 accounts")
    upload.submit("Place the accounts", file=file, debts="commercial").has("2 rows placed")
    api = alder.token()
    ids = {row["number"]: row["case"] for row in api.get("/v1/guest/accounts")["accounts"]}
    alder.account("A-1").follow("Add a document").submit("Add document", file=("contract.txt", b"signed")).has("contract.txt")
    same(alder.account("A-1").follow("contract.txt").raw, b"signed", "the document")
    m.node.run("pay", ids["A-1"], "400.00", "--ref", "CHK-1")
    alder.account("A-1").follow("Record a payment").submit("Save payment", amount_minor="100", ref="CHK-2").has("$500.00")
    staff.get(f"/cases/{ids['A-1']}").has("Alder Dental", "Payment of $100.00")

    host = staff.server.client("host")
    [route] = [path for path, methods in host.get("/v1/openapi.json")["paths"].items() if methods.get("post", {}).get("operationId") == "ask_client"]
    host.post(route, case=ids["A-1"], kind="settlement", amount_minor=20000, until="2026-09-30")
    alder.get("/guest/").follow("200.00").submit("Decline").has("Your answer is recorded", "Declined").lacks("Approve")
    staff.get(f"/cases/{ids['A-1']}").has("Declined: a settlement for $200.00")
    staff.get("/").has("Declined: a settlement for $200.00", "paid $100.00 directly to Alder Dental").follow("Read").submit("Seen").lacks("Declined")
    alder.account("A-2").follow("Recall the account").submit("Recall account").has("Recalled", "Place the account again")
    staff.get("/").has("was recalled by Alder Dental")
    return api


def new_terms(m, staff, alder):
    terms = staff.get("/settings/guests").follow("Alder Dental").follow("Terms")
    terms.has("25%").follow("Propose terms").submit("Propose these terms", commission="22.5")
    staff.get(terms.path).has("22.5% Changed Until now: 25%", "Proposed")
    same((len(m.entries("GUEST")), m.node.ask("guest", "list")[0]["commission_bp"]), (1, 2500), "before the guest accepts new terms")
    alder.get("/guest/").follow("Read them").has("22.5%", "25%").submit("Accept these terms").lacks("25%")
    same((len(m.entries("GUEST")), m.node.ask("guest", "list")[0]["commission_bp"]), (2, 2250), "afterward")


def without_a_mandate(m, staff, birch):
    """Its invitation gave no power.  A payoff bounces, and a proposal changes only what was typed."""
    birch.invitation.has("Reports debtors to credit bureaus Yes")
    birch.accept().place(("B-1", "Ed Elm", "300.00"))
    case = birch.token().get("/v1/guest/accounts/B-1")["case"]
    staff.get(f"/cases/{case}").lacks("Correct the balance")
    m.node.run("pay", case, "300.00", "--ref", "CHK-7")
    birch.account("B-1").lacks("Reverse a payment")
    staff.get(f"/cases/{case}").follow("Reverse").submit("Reverse the payment", reason="bounced").has("$300.00 is reversed")
    birch.get("/guest/").has("is owed, but not in collection")
    staff.get("/forms/mandate").submit("Propose these terms", party="Birch Supply", corrects="yes")
    terms = birch.get("/guest/settings").has("Yes Changed Until now: No")
    same(terms.text.count("Until now"), 1, "the terms that the proposal changes")


def erasure(m, guest, api):
    """The stored answer to a repeated request names the account, so it must go too."""
    case = api.post("/v1/guest/payments", key="paid", case="D-2", amount_minor=45000, ref="CHK-9")["entries"][0]["case"]
    same(m.records("SELECT count(*) FROM token_request WHERE sealed IS NOT NULL"), [(1,)], "stored answers")
    m.node.run("erasure", "request", case, "--ground", "not_needed")
    wait_until(lambda: "copies" in m.node.run("erasure", "attest", "--all", "--json", check=False).stdout, 30, "the attestation")
    same(m.records("SELECT count(*) FROM token_request WHERE sealed IS NOT NULL"), [(0,)], "answers after an erasure")
    for page in (guest.get("/guest/accounts"), guest.get("/guest/export"), guest.get(f"/guest/accounts/{case}")):
        expect(b"Bo Tools" not in page.raw, f"{page.path} has an erased name")


def restore(m, server, alder, api):
    """A guest that joins after the backup comes back from the ledger, under its id."""
    m.tool("backup", "keygen", f"{m.base}/backup.key")
    m.tool("backup", "make", m.node.dir, f"{m.base}/acme.backup", "--for", f"{m.base}/backup.key.pub")
    server.stop()
    m.node.stop()
    pathlib.Path(m.node.dir).rename(m.home / "lost")
    m.tool("restore", f"{m.base}/acme.backup", m.node.dir, "--secret", f"{m.base}/backup.key", "--alone")
    m.start()
    m.records("DELETE FROM guest WHERE name = 'Late'")
    server.start()
    api.get("/v1/guest/summary", 401)
    alder.sign_in(422)
    same(sorted((row["name"][:6], row["state"], row["commission_bp"]) for row in m.node.ask("guest", "list")),
         [("Alder ", "active", 2250), ("guest_", "active", 700)], "guests after a restore")
    alder.get(path_of(m.node.ask("guest", "link", "Alder Dental", "pat")["link"])) \
        .submit("Save and sign in", password=PASSWORD, password_again=PASSWORD)
    alder.account("A-1").has("Ada Works", "$500.00")


def an_agency_hosts(build):
    with Host(build, "agency,admin") as m, Server(m.node) as server:
        staff = sign_in(server, "admin")
        alder = invitation(m, server, staff)
        api = client_works(m, staff, alder)
        own_staff(server, alder)
        new_terms(m, staff, alder)
        staff.get("/compliance/reads").has("Pat Admin")
        expired = invited(server, "Late", "debt_buyer", "7")

        m.go(NEXT_MONTH)
        Visitor(server).get(expired.invitation.path, 404)
        same(m.node.ask("guest", "list", "late")[0]["state"], "expired", "an old invitation")
        Guest(server, m.node.ask("guest", "link", "Late")["link"]).accept()
        statement = alder.sign_in().follow("Check the statement")
        verifies(m, statement.follow("Download the proof"))
        statement.follow("We have received $275.00").has("only once the money is in your bank").submit("We have received $275.00").has("Settled")
        # 25% of 500.00: the new terms are for later placements.
        statements_agree(m, alder, api, (40000, 10000, 12500, 27500))
        restore(m, server, alder, api)

        staff = sign_in(server, "manager")
        without_a_mandate(m, staff, invited(server, "Birch Supply", "creditor", "20", "--settle-percent", "70"))

        same(m.node.ask("guest", "end", "Alder Dental", "--days", "10")["recalled"], 1, "returned accounts")
        alder.account("A-1").has("Returned")
        alder.get("/guest/upload").submit("Place the accounts", 422, file=accounts(("A-9", "Di Dunn", "9.00"))).has("no more accounts")


def twice_at_once(m, server):
    guest = invited(server, "North Recovery", "agency", "20", "--settle-percent", "70", "--share", "3", "--remit", "gross",
                    "--tail-days", "30", "--contact", "Pat", "--url", "https://pages.example")
    form = guest.invitation.form("Accept and sign in", name="Pat Admin", login="pat", password=PASSWORD, password_again=PASSWORD, accept="on")
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        list(pool.map(lambda _: form.send(None), range(2)))
    same([len(m.entries(kind)) for kind in ("GUEST", "PLACEMENT_STANDING")], [1, 1], "entries after a double click")
    guest.id = m.node.ask("guest", "list")[0]["guest"]
    return guest


def agency_works(m, north):
    north.get("/guest/").follow("Enter a license").submit("Save license", state="Texas", number="TX-77", **{"from": "2026-01-01"}) \
        .has("Texas", "TX-77")
    for number, name, amount in (("D-1", "Ada Works", "9000.00"), ("D-2", "Bo Tools", "500.00"), ("D-3", "Cy Mills", "300.00")):
        m.invoice(number, name, amount)
        m.node.run("placement", "offer", number, north.id)
    work = north.get("/guest/").follow("Export your work").raw
    expect(work.count(b"512-555-0142") == 3, f"the export: {work}")
    north.account("D-1").follow("Record a contact").submit("Save contact", result="talked").has("The contact is recorded")
    north.account("D-1").follow("Record a payment").submit("Save payment", amount_minor="1,200", ref="1001") \
        .has("The payment of $1,200.00 is recorded", "now $7,800.00")
    north.account("D-1").follow("Record a settlement").submit("Save settlement", 422, amount_minor="100", pay_by="2026-06-30") \
        .has("floor for settlements").submit("Save settlement", amount_minor="1000").has("creditor is asked")
    api = north.token()
    file = base64.b64encode(f"Account,Date,Amount,Check No\nD-2,{FIRST_DAY},50.00,1002\n".encode()).decode()
    same(api.post("/v1/guest/payment-files", name="paid.csv", file=file)["recorded"], 1, "uploaded payments")
    north.account("D-3").follow("Return the account").submit("Return account").has("Returned").lacks("512-555-0142")
    m.node.run("placement", "recall", "D-2")
    north.get("/guest/").has("was recalled")
    api.post("/v1/guest/recalls", 403, case="D-1")
    return api


def leaving(m, server, north, api):
    host, staff = server.client("host"), sign_in(server, "manager")
    waiting = host.post("/v1/guests", name="South Law", kind="law_firm", commission="30")
    same(host.post(f"/v1/guests/{waiting['guest']}/end")["state"], "ended", "a withdrawn invitation")
    Visitor(server).get(path_of(waiting["link"]), 404)
    staff.get("/settings/guests").follow("North Recovery").follow("End").submit("End the engagement", days="5").has("Placements ended now: 1")
    refused(m.node, "its terms stay", "terms", "North Recovery", "--commission", "1")
    same(m.node.ask("case", "show", "D-1").get("holder"), "acme", "the holder after the end")
    north.get("/guest/").has("has ended your engagement").follow("your last statement").follow("Jun 2026") \
        .follow("We have sent $1,250.00").submit("We have sent $1,250.00").follow("Record payment of your invoice").submit("Save payment", invoice_paid="250.00")
    statements_agree(m, north, api, (125000, 0, 25000, 125000))
    verifies(m, north.get("/guest/settings").follow("Download your file"))

    m.go("2026-07-08")
    api.get("/v1/guest/summary", 401)
    staff = sign_in(server, "manager")
    wait_until(lambda: "Ended" in staff.get(f"/settings/guests/{north.id}").text, 60, "the guest's end")
    north.sign_in(422)
    expect('"active":false' in m.entries("GUEST")[-1], "the ledger does not know of the end")
    verifies(m, staff.get(f"/settings/guests/{north.id}").follow("Download its file"))
    refused(m.node, "has ended", "link", north.id)
    Client(server, None).get("/v1/guest/summary", 401)


def a_creditor_hosts(build):
    with Host(build, "creditor,servicer") as m, Server(m.node) as server:
        north = twice_at_once(m, server)
        api = agency_works(m, north)
        m.go(NEXT_MONTH)
        north.sign_in()
        erasure(m, north, api)
        leaving(m, server, north, api)


def guests(build, _):
    an_agency_hosts(build)
    a_creditor_hosts(build)
