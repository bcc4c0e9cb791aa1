"""Each route of the HTTP API gives what its command gives, and each write has its effect once."""
import concurrent.futures
import sqlite3

from consortium import expect
from receivables import same
from serving import Client, Creditor, Server, segment, today

ODD = "2026/A 7+ü%41"  # an account number that a URL must escape
INVOICES = [(f"INV-{n}", f"K{(n + 1) // 2}", 40 - n, "100.00") for n in range(1, 25)] + [(ODD, "K99", 5, "70.00")]


def owed(api, number):
    return api.get(f"/v1/cases/{segment(number)}")["owed_minor"]


def bare(reply):
    return {key: value for key, value in reply.items() if key not in ("warnings", "next", "next_cursor", "height")}


def lookups(m, api):
    for path, words in (("/v1/cases", ("query",)), ("/v1/customers", ("customer", "list")), ("/v1/work", ("work",)),
                        ("/v1/cases/INV-1/history", ("case", "history", "INV-1")), ("/v1/work/next", ("work", "next"))):
        rows, printed = api.rows(path, limit=7), m.node.ask(*words)
        expect(rows, f"{path} is empty")
        same(rows, [{key: full[key] for key in row} for row, full in zip(rows, printed, strict=True)], path)
    same(bare(api.get(f"/v1/cases/{segment(ODD)}")), bare(m.node.ask("case", "show", ODD)), "a case")
    same(bare(api.get("/v1/customers/K1", purpose="billing")), m.node.ask("customer", "show", "K1"), "a customer")
    same(bare(api.get("/v1/customers/K1/statement", purpose="billing")), m.node.ask("customer", "statement", "K1"), "a statement")
    same(api.rows("/v1/reports/aging", by="invoice", bands="10,20", limit=4),
         m.node.ask("report", "aging", by="invoice", bands="10,20"), "aging")
    same([row["number"] for row in api.rows("/v1/cases", sort="owed", max_owed_minor=9999)], [ODD], "a filter")
    expect("min_owed" in api.get("/v1/cases", 422, minimum=1)["detail"], "an unknown filter does not list the known ones")
    same(api.get("/v1/reports/aging", 422, within=3)["field"], "within", "the parameter without effect")
    for path in ("/v1/cases/INV-404", "/v1/customers/K404", f"/v1/cases/{'0' * 31}1", "/v1/cases/INV-404/history", "/v1/case"):
        same(api.send("GET", path).problem, "not-found", path)


def pages(m, api):
    """Payments between two pages change the order, and no row is missed or repeated."""
    first = api.get("/v1/cases", sort="owed", reverse="true", limit=10)
    api.post("/v1/payments", case=first["data"][0]["number"], amount_minor=9000, ref="P-1")
    second = api.get(first["next"])
    same(api.get(first["next"]), second, "a page that is asked for again")
    same(api.get("/v1/cases", cursor=first["next_cursor"], limit=10)["data"], second["data"], "a page by its cursor alone")
    third = api.get(second["next"])
    same(sorted(row["number"] for page in (first, second, third) for row in page["data"]), sorted(row[0] for row in INVOICES), "pages")
    same(third["next"], None, "the link after the last page")
    api.post("/v1/payment-reversals", case=first["data"][0]["number"], payment="P-1", reason="error")
    api.get("/v1/cases", 422, sort="days", cursor=first["next_cursor"])
    api.get("/v1/customers", 422, cursor=first["next_cursor"])
    api.get("/v1/cases", 422, cursor=first["next_cursor"][:32] + "5")
    Client(api.server, m.node.ask("token", "add", "other")["token"]).get(first["next"], 410)


def money(api):
    paid = api.post("/v1/payments", customer="K1", amount_minor=25000, currency="USD", method="check", ref="CHK-1")
    same([(row["number"], row["amount_minor"]) for row in paid["entries"]], [("INV-1", 10000), ("INV-2", 15000)], "shares")
    same(api.post("/v1/refunds", customer="K1")["customer"][0]["credit_minor"], 0, "credit after a refund")
    api.post("/v1/credits", case="INV-3", amount_minor=1000, reason="returned_goods")
    api.post("/v1/credits", customer="K2", amount_minor=500, ref="CM-1")
    api.post("/v1/credit-applications", customer="K2", invoices=["INV-4"])
    api.post("/v1/voids", case="INV-5")
    api.post("/v1/due-dates", case="INV-6", due_on=today(20))
    api.post("/v1/promises", case="INV-7", amount_minor=4000, pay_by=today(5))
    plan = api.post("/v1/plans", customer="K5", installments=3, first_on=today(7), every="week")
    same((sum(row["amount_minor"] for row in plan["installments"]), [row["due_on"] for row in plan["installments"]]),
         (20000, [today(7), today(14), today(21)]), "installments")
    api.post("/v1/disputes", case="INV-11", amount_minor=3000, reason="goods")
    api.post("/v1/dispute-resolutions", case="INV-11", outcome="upheld")
    same([owed(api, f"INV-{n}") for n in (1, 2, 3, 4, 5, 11)], [0, 0, 9000, 9500, 0, 7000], "balances")
    same({row["number"] for row in api.rows("/v1/cases", stage="cancelled")}, {"INV-5"}, "voided invoices")
    same(api.get("/v1/cases/INV-6")["due_on"], today(20), "the new due date")
    for field, body in (("amount_minor", {"amount_minor": 12.5}), ("amount_minor", {"amount_minor": "1250"}),
                        ("currency", {"amount_minor": 1, "currency": "EUR"}), ("date", {"amount_minor": 1, "date": today(9)}),
                        ("date", {"amount_minor": 1, "date": "12/24/2026"}), ("case", {"amount_minor": 1, "customer": "K2"})):
        same(api.post("/v1/payments", 422, case="INV-3", **body).get("field"), field, f"the field at fault in {body}")
    api.post("/v1/payments", 422, case="INV-3", amount_minor=1, ref="ann.able@example.com")
    same(owed(api, "INV-3"), 9000, "the balance after refused payments")


def stops(api):
    call = {"case": "INV-13", "act": "contact", "channel": "call", "at": f"{today()}T11:00:00.250-06:00"}
    same(api.post("/v1/permits", 200, **call)["answer"], "ALLOW", "permission")
    api.post("/v1/consumer-facts", case="INV-13", fact="bankrupt", chapter=11)
    denial = api.send("POST", "/v1/permits", call, status=422)
    expect(denial.problem == "denied" and any("362" in rule["citation"] for rule in denial.json["rules"]), f"no rule in {denial.json}")
    api.post("/v1/consumer-fact-withdrawals", case="INV-13", fact="bankrupt", reason="error")
    api.post("/v1/permits", 200, **call)
    api.post("/v1/holds", customer="K8")
    same(api.get("/v1/cases/INV-15")["waits_for"], "hold", "a held invoice")
    api.post("/v1/hold-releases", customer="K8")
    expect(api.get("/v1/cases/INV-15").get("waits_for") != "hold", "the hold stays")
    api.post("/v1/complaints", case="INV-15", ref="C-1", **{"from": "cfpb"})
    same([row["number"] for row in api.rows("/v1/work", kind="complaint")], ["INV-15"], "complaints")
    api.post("/v1/complaint-answers", case="INV-15")
    same(api.rows("/v1/work", kind="complaint"), [], "complaints after the answer")


def bank(m, api):
    (m.home / "bank.csv").write_text(f"Date,Description,Amount\n{today()},WIRE FROM QUILL,33.00\n{today()},INTEREST,1.25\n")
    m.node.run("bank", str(m.home / "bank.csv"), "--account", "1234")
    entry = {row["amount_minor"]: row["entry"] for row in api.rows("/v1/bank/inbox", purpose="matching")}
    api.post(f"/v1/bank/entries/{entry[3300]}/assign", purpose="matching",
             targets=[{"number": "INV-17", "amount_minor": 1100}, {"number": "INV-18"}])
    api.post(f"/v1/bank/entries/{entry[125]}/set-aside", purpose="matching")
    same((owed(api, "INV-17"), owed(api, "INV-18"), api.rows("/v1/bank/inbox", purpose="matching")), (8900, 7800, []), "assigned")
    api.post(f"/v1/bank/entries/{entry[3300]}/undo", purpose="matching")
    same((owed(api, "INV-17"), len(api.rows("/v1/bank/entries", purpose="matching"))), (10000, 2), "undone")


def repeats(m, api):
    payment = {"case": "INV-19", "amount_minor": 1000}
    with concurrent.futures.ThreadPoolExecutor(6) as pool:
        replies = list(pool.map(lambda _: api.send("POST", "/v1/payments", payment, key="k-1"), range(6)))
    expect({reply.status for reply in replies} in ({201}, {201, 409}), f"a repeat at the same time: {replies}")
    first = next(reply for reply in replies if reply.status == 201)
    api.server.kill()
    api.server.start()
    again = api.send("POST", "/v1/payments", dict(reversed(payment.items())), key='"k-1"', status=201)
    same((again.raw, again.headers["Idempotent-Replayed"]), (first.raw, "true"), "the repeat's answer")
    for path, body in (("/v1/payments", payment | {"amount_minor": 1001}), ("/v1/payments", payment | {"case": "INV-20"}),
                       ("/v1/credits", payment)):
        same(api.send("POST", path, body, key="k-1", status=422).problem, "key-reused", f"{path} {body}")
    with sqlite3.connect(f"{m.node.dir}/records/records.db") as records:  # as after a crash before the answer was noted
        records.execute("UPDATE token_request SET sealed = NULL")
    same(api.post("/v1/payments", key="k-1", **payment)["entries"][0]["outcome"], "unchanged", "a repeat without an answer")
    same(api.post("/v1/payments", 422, **payment)["field"], "again", "an equal payment without a key")
    api.post("/v1/payments", key="k-2", again=True, **payment)
    api.post("/v1/payments", ref="R-1", **payment)
    api.post("/v1/payments", ref="R-1", **payment)
    api.post("/v1/payments", 422, ref="R-1", **payment | {"amount_minor": 5})
    same((owed(api, "INV-19"), owed(api, "INV-20")), (7000, 10000), "balances after repeats")
    for key, phone in (("k-3", "512-555-0101"), ("k-4", "512-555-0102"), ("k-3", "512-555-0101")):
        api.send("PATCH", "/v1/cases/INV-19/person", {"fields": {"phone": phone}}, key=key, status=200)
    person = {row["name"]: row["value"] for row in api.get("/v1/cases/INV-19/person", purpose="call")["data"]}
    same((person["phone"], person["name"]), ("512-555-0102", "Zebulon Works K10"), "personal data after a late repeat")
    expect("emial" in api.send("PATCH", "/v1/cases/INV-19/person", {"fields": {"emial": "a@example.com"}}).json["warnings"][0], "a typo")
    api.post("/v1/notes", customer="K10", text="Asked for a copy of <b>both</b>")
    same([row["text"] for row in api.rows("/v1/notes", customer="K10", purpose="call")], ["Asked for a copy of <b>both</b>"], "notes")


def alerted(api):
    """An alert that only asks for a check does not make its entry a denied one."""
    api.post("/v1/entries", type="AGREEMENT_AMEND", case="INV-23", date=today(-1),
             body={"rate_bp": 1, "daycount": "ACT/365F", "from_on": today(-1)})
    api.post("/v1/disputes", case="INV-23", amount_minor=1000, date=today(-1))
    api.post("/v1/credits", customer="K12", amount_minor=100)
    api.post("/v1/credit-applications", customer="K12", invoices=["INV-23"])
    row, = api.post("/v1/dispute-resolutions", case="INV-23", outcome="upheld", date=today(-1))["entries"]
    same((row["outcome"], row["balance_minor"], row["reason"][:16]), ("recorded", 8900, "not recalculated"), "a late resolution")


def events(api):
    """A raw entry reaches the ledger again when it is repeated.  One event a page parts it from its decision."""
    start = api.send("GET", "/v1/events?lastEventId=now").headers["Link"][1:].split(">")[0]
    entry = {"type": "PAYMENT", "case": "INV-21", "date": today(), "ref": "E-1", "body": {"payment": "E-1", "amount_minor": 700}}
    same([api.post("/v1/entries", **entry)["repeated"] for _ in range(2)], [False, True], "a repeated entry")
    api.post("/v1/entries", 422, type="PLACEMENT_RECALL", case="INV-21", date=today())
    missing = api.post("/v1/entries", 422, **entry | {"case": "0" * 31 + "7"})
    same([row["rule"] for row in missing["rules"]], ["engine.authority"], "a payment on a missing case")
    for ref, payment, status in (("E-2", "E-0", 207), ("E-3", "E-1", 201), ("E-4", "E-1", 207)):
        api.post("/v1/entries", status, **entry | {"type": "PAYMENT_REVERSAL", "ref": ref, "body": {"payment": payment}})
    for kind, body, words in (("DISPUTE_RESOLVED", {"dispute": "D-0", "outcome": "upheld_full"}, "no dispute"),
                              ("PROMISE_TO_PAY", {"amount_minor": 5, "pay_by_on": today(3)}, "nothing is promised")):
        reply = api.post("/v1/entries", 422, type=kind, case="INV-5", date=today(), body=body)
        expect(words in reply["detail"] and words in reply["warnings"][0], f"an entry without effect gets {reply}")
    whole = api.get(start)
    denied = ("tallystick.no_effect", "denied")
    same([(one["type"], one["data"].get("no_effect")) for one in whole if one["data"]["kind"] == "entry"],
         [("tallystick.payment", None), ("tallystick.no_effect", "duplicate"), denied, denied, denied,
          ("tallystick.payment_reversal", None), denied, denied, denied], "events")
    same([api.get("/v1/events", lastEventId=one["id"], limit=1)[0] for one in whole[:-1]], whole[1:], "events one by one")


def api(build, _):
    with Creditor(build) as m, Server(m.node) as server:
        m.load(INVOICES)
        m.node.run("day", "close")
        client = server.client()
        lookups(m, client)
        pages(m, client)
        money(client)
        stops(client)
        bank(m, client)
        repeats(m, client)
        alerted(client)
        events(client)
        same(server.log.read_text(), "", "the server's log")
