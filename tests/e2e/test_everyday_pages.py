"""Erasure, plans, stops, duplicates, documents and the search, on the pages and in the API, each for the right role or token."""
import base64

from agencies import same
from consortium import expect, wait_until
from debiting import ACH
from paging import sign_in
from serving import Creditor, Server, today
from test_send_guards import ERASABLE, REMINDER

MENU = """menu: {installments: [2, 3], every: [month], smallest: 25_000, first_within_days: 14, grace_days: 5, misses: 2, moves: 1,
       move_days: 7, tries: 1}
"""


def invoice(api, number, customer, name="Zebulon Works", amount=90000):
    return api.post("/v1/invoices", number=number, amount_minor=amount, due_on=today(-9), customer=customer, name=name,
                    email=f"{customer}@example.com".lower(), state="TX")["entries"][0]["case"]


def paid(api, number, customer, name):
    case = invoice(api, number, customer, name)
    api.post("/v1/payments", case=number, amount_minor=90000)
    return case


def search(clerk, viewer, api):
    page = clerk.get("/customers/new").submit("Add customer", name="Café O'Brien", customer="N-1", phone="512-555-0177", city="Waco",
                                              email="ap@brien.example, books@brien.example")
    for text in ("cafe", "obrien+caf", "n-1", "(512)+555-0177", "AP@brien.example", "books@brien.example"):
        same(clerk.get(f"/search?q={text}").has("has no invoice", "Waco").path, page.path, f"the hit for {text}")
        viewer.get(f"/search?q={text}").lacks("Waco", "no invoice")
    for text in ("cafe+smith", "%3F", "N-"):
        clerk.get(f"/search?q={text}").lacks("Waco")
    same([hit["customer"] for hit in api.get("/v1/search", text="brien", purpose="test")["hits"]], ["N-1"], "the API's hits")
    invoice(api, "S-1", "N-1", "Café O'Brien")
    wait_until(lambda: [hit["cases"] for hit in api.get("/v1/search", text="brien", purpose="test")["hits"]] == [1], 30, "one hit")
    clerk.get("/customers/new").submit("Add customer", name="Gone Soon").follow("Remove customer").submit("Remove customer")
    clerk.get("/search?q=gone").lacks("Gone Soon")


def erasure_on_pages(node, admin, clerk, api):
    first, second = paid(api, "E-1", "E", "Quillfeather"), invoice(api, "E-2", "E", "Quillfeather")
    other = paid(api, "O-1", "O", "Other Person")
    clerk.get(f"/customers/{first}").lacks("Erase personal data")
    form = admin.get(f"/customers/{first}").follow("Erase personal data").has("notes, documents", "Amounts, dates", "All 2 of")
    form.submit("Erase for good", 422, ground="consent").has("cannot be undone” is needed")
    form.submit("Erase for good", 422, ground="consent", confirm="true").has("E-2 is still open")
    admin.get(f"/cases/{second}").lacks("Erase personal data")
    admin.post(f"/cases/{second}/erase", 422, ground="consent", confirm="true").has("retention period")
    same(node.ask("erasure", "list"), [], "erasures after the refusals")
    api.post("/v1/payments", case="E-2", amount_minor=90000)
    page = admin.get(form.path).submit("Erase for good", ground="consent", confirm="true").has("is erased", "2 erasures")
    for path in (f"/cases/{first}", f"/cases/{second}", "/search?q=quillf", "/cases?stage=all"):
        admin.get(path).lacks("Quillfeather", "E-1", "Erase personal data")
    admin.get(f"/cases/{other}").has("Other Person")
    page.submit("Confirm for all", 422)
    admin.get(page.path).submit("Confirm for all", confirm="true").has("on record", "None.")
    same(node.ask("erasure", "list", first)[0]["stage"], "erased", "the erasure")


def erasure_by_api(server, admin, api):
    gone, kept = paid(api, "F-1", "F", "Fenwick"), invoice(api, "F-2", "F", "Fenwick")
    api.post("/v1/voids", case="F-2")
    request = {"customer": "F", "ground": "objection", "confirm": True}
    server.client("cashier", "read,submit").post("/v1/erasures", 403, **request)
    same(api.post("/v1/erasures", 422, **request | {"confirm": False})["field"], "confirm", "the refusal's field")
    result = api.post("/v1/erasures", **request)
    same({row["case"]: row["erased"] for row in result["data"]}, {gone: True, kept: False}, "what was erased")
    expect("1 of the customer's 2" in result["warnings"][0], result)
    admin.get(f"/cases/{kept}").has("Fenwick")
    same([row["case"] for row in api.rows("/v1/erasures")], [gone], "the erasures that wait")
    api.post("/v1/erasure-attestations", confirm=True)
    same(api.rows("/v1/erasures"), [], "the erasures that wait afterward")


def plans(node, clerk, api):
    def types(number):
        return [row["type"] for row in api.rows(f"/v1/cases/{number}/history")]

    node.run("debit", "setup", "ach", *ACH)
    case = invoice(api, "P-1", "P")
    invoice(api, "Q-1", "Q")
    clerk.get(f"/cases/{case}").lacks("End the payment plan", "Stop automatic payments")
    for number in ("P-1", "Q-1"):
        node.run("plan", "choose", number, "300", "--first", today(5))
    page = clerk.get(f"/cases/{case}").follow("Move the next installment")
    page.submit("Move installment", 422, due_on=today(90))
    page = clerk.get(page.path).submit("Move installment", due_on=today(7)).has("is moved")
    page = page.follow("Record a debit authorization")
    page.submit("Save authorization", 422, account="12 34")
    page = clerk.get(page.path).submit("Save authorization", account="123456780 5550123").has("is recorded")
    page = page.has("Automatic payments").follow("End the payment plan").submit("End plan").has("is ended").lacks("Move the next")
    page.follow("Stop automatic payments").submit("Stop them").has("are stopped").lacks("Stop automatic payments")
    api.post("/v1/plan-moves", case="Q-1", due_on=today(7))
    api.post("/v1/debit-authorizations", case="Q-1", account="123456780 5550123")
    api.get("/v1/cases/Q-1/plan")
    api.post("/v1/plan-ends", case="Q-1")
    api.post("/v1/automatic-payment-stops", case="Q-1")
    same(types("Q-1"), types("P-1"), "the API's records")
    case = invoice(api, "R-1", "R")
    node.run("plan", "choose", "R-1", "300", "--first", today(5))
    clerk.get(f"/cases/{case}/plan-change").submit("Save plan", amount_minor="450", first_on=today(6)).has("is changed", "$450.00")
    case, other = invoice(api, "J-1", "J"), invoice(api, "J-2", "J")
    clerk.get(f"/cases/{case}/plan?from=customer").has("on J-1 and J-2").submit("Save plan", installments="3", first_on=today(5))
    page = clerk.get(f"/customers/{other}").follow("Change the plan").has("on J-1 and J-2")
    page = page.submit("Save plan", amount_minor="450", first_on=today(6)).has("is changed", "$450.00", "For J-1 and J-2")
    page.follow("End the plan").submit("End plan").has("is ended", "covers J-1 and J-2").lacks("For J-1 and J-2")


def stops(admin, clerk, api):
    case = invoice(api, "T-1", "T")
    clerk.get("/sending").follow("Stop an address").submit("Stop messages", address="t@example.com").has("No more automatic")
    api.post("/v1/consumer-facts", case="T-1", fact="stop-email")
    clerk.get(f"/cases/{case}/unstop", 403)
    form = admin.get(f"/cases/{case}").follow("Allow messages again")
    form.submit("Allow messages", 422, email="u@example.com").has("not on the stop list")
    admin.get(form.path).submit("Allow messages").has("can get messages again")
    expect(api.send("POST", "/v1/consumer-fact-withdrawals", {"case": "T-1", "fact": "stop-email", "reason": "ended"}).status == 404,
           "the opt-out is still on the ledger")
    api.post("/v1/address-stops", address="t@example.com")
    api.post("/v1/address-stop-lifts", 404, case="nobody", address="t@example.com")
    api.post("/v1/address-stop-lifts", case="T-1", address="t@example.com")
    api.post("/v1/address-stop-lifts", 404, case="T-1", address="t@example.com")
    api.post("/v1/sending", on=False)
    clerk.get("/sending").has("paused")
    api.post("/v1/sending", on=True)
    for path in ("/v1/sending", "/v1/sending/unsent", "/v1/messages"):
        api.get(path, purpose="test")
    api.post("/v1/calls", case="T-1", result="talked", inbound=True)


def duplicates(clerk, api):
    invoice(api, "D-1", "D1")
    invoice(api, "D-2", "D2")
    form = clerk.get("/customers").follow("Join duplicates")
    form.submit("Join customers", 422, customer="D1", other="nobody")
    clerk.get(form.path).submit("Join customers", customer="D1", other="D2").has("are joined")
    same(len(api.get("/v1/customers/D1")["invoices"]), 2, "the joined customer's invoices")
    clerk.get(form.path).follow("Separate customers").submit("Separate customers", other="D2")
    same(len(api.get("/v1/customers/D1")["invoices"]), 1, "the invoices afterward")
    api.post("/v1/customer-links", customer="D1", other="D2")
    api.post("/v1/customer-link-removals", other="D2")


def documents(admin, api):
    case = invoice(api, "W-1", "W")
    admin.get(f"/cases/{case}/document-withdrawal").has("has no document")
    for name in ("right", "wrong", "third"):
        api.post("/v1/cases/W-1/documents", name=f"{name}.txt", kind="letter", file=base64.b64encode(name.encode()).decode())
    same(api.send("GET", "/v1/cases/W-1/documents/2?purpose=test", status=200).raw, b"wrong", "the document")
    admin.get(f"/cases/{case}/document-withdrawal").has("wrong.txt").submit("Destroy document", document="2").has("is removed")
    api.post("/v1/document-withdrawals", case="W-1", document=3)
    same([row["state"] for row in api.get("/v1/cases/W-1/documents", purpose="test")["data"]], ["here", "withdrawn", "withdrawn"], "states")


def everyday_pages(build, _):
    creditor = Creditor(build)
    (creditor.home / "policy.yaml").write_text(ERASABLE + REMINDER + MENU)
    creditor.options = ("--policy", str(creditor.home / "policy.yaml"))
    with creditor as acme, Server(acme.node) as server:
        admin, clerk, viewer = (sign_in(server, role) for role in ("admin", "clerk", "viewer"))
        api = server.client()
        search(clerk, viewer, api)
        erasure_on_pages(acme.node, admin, clerk, api)
        erasure_by_api(server, admin, api)
        plans(acme.node, clerk, api)
        stops(admin, clerk, api)
        duplicates(clerk, api)
        documents(admin, api)
        clerk.get("/money").follow("Card payments").has("Nobody has paid")
