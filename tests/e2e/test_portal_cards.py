"""Card payments: repeated, late, reordered, altered and stale events leave exactly the right payments."""
import contextlib
import copy
import json

import portaling
from carding import hosted, shop, signature
from consortium import expect, sized, wait_until
from one_member import ends
from paging import sign_in
from receivables import same
from serving import Server

DEBTS = (("A-1", "C1", "Maya Able", 45, "1248.00"), ("B-1", "C2", "Luis Baker", 70, "300.00"), ("B-2", "C2", "Luis Baker", 20, "100.00"),
         ("C-1", "C3", "Ann Cole", 30, "80.00"), ("D-1", "C4", "Bo Dunn", 30, "9000.00"), ("E-1", "C5", "Eve East", 30, "512.34"),
         ("F-1", "C6", "Flo Ford", 30, "70.00"), ("G-1", "C7", "Gil Gray", 30, "450.67"), ("H-1", "C8", "Hal Holt", 30, "60.00"),
         ("I-1", "C9", "Ida Ito", 30, "250.00"), ("I-2", "C9", "Ida Ito", 30, "99.99"),
         ("J-1", "C10", "Jo Judd", 30, "200.00"))
LOANS = {"affirm", "afterpay_clearpay", "alma", "billie", "klarna", "scalapay", "sequra", "sunbit", "zip"}


def page_for(visitor, amount):
    return hosted(visitor.get("/pay").submit("Review payment", amount=amount), "Continue to pay")


def back(s, visitor, url, status=200):
    return visitor.get(s.processor.session(url)["success_url"].removeprefix(s.portal.url), status)


@contextlib.contextmanager
def held_back(processor):
    """Gives the events that happen meanwhile, afterward."""
    endpoint, processor.endpoint, start, events = processor.endpoint, None, len(processor.events), []
    yield events
    processor.endpoint = endpoint
    events += processor.events[start:]


def notes(s):
    return {row["id"]: row["note"] for row in s.cards("--waiting")["payments"]}


def pays_once(s, build):
    maya, p = s.portal.sign_in("A-1"), s.processor
    form = maya.get("/pay")
    for typed, says in (("", "Choose how much"), ("12,5", "like 25"), ("1.005", "like 25"), ("-5", "like 25"), ("0.49", "between 0.50"),
                        ("1248.01", "no more than")):
        form.submit("Review payment", 422, amount=typed).has(says)
    form.submit("Review payment", 422, pick="all", amount="5").has("clear the amount")
    review = form.submit("Review payment", amount="$248").has("$248.00")
    expect(p.url in review.headers["Content-Security-Policy"], "a browser would not follow the redirect")
    confirm = review.form("Continue to pay")
    url = confirm.send(303).headers["Location"]
    s.restart()
    expect(confirm.send(303).headers["Location"] == url and len(p.all("checkout.session")) == 1, "a repeat opened another page")
    expect(not any(word in str(p.requests) for word in ("Maya", "A-1", maya.debt[7:], "Hollis")), f"the processor learns {p.requests}")
    back(s, maya, url).has("waiting for confirmation")
    back(s, s.portal.sign_in("C-1"), url, 404)

    offered = set(p.session(url)["allowed_payment_method_types"])
    expect({"card", "us_bank_account"} <= offered and not offered & LOANS, f"the page offers {offered}")
    with held_back(p) as events:
        p.pay(url, wallet="apple_pay")
    body = json.dumps(events[-1]).encode()
    for sent, header in ((body.replace(b"24800", b"94800"), signature(body, p.now())), (body, signature(body, p.now() - 3600)),
                         (body, signature(body, p.now(), "whsec_other")), (body, ""), (b"{", None)):
        expect(p.send(sent, header) == 400, f"an event is taken with the signature {header}")
    expect(p.send(events[-1] | {"livemode": True}) == 200, "an event of the other mode is to be ignored")
    s.owes("A-1", 124800)
    expect([p.send(event) for event in events * 2] == [200] * 4, "an event is refused")
    s.owes("A-1", 100000)
    expect(len(s.entries("A-1", "PAYMENT")) == 1, "it is on the ledger twice")
    receipt = back(s, maya, url).has("We received your payment", "$248.00", "$1,000.00")
    said, = portaling.verified(receipt, build, s.lender.home)
    expect(f"{s.entries('A-1', 'PAYMENT')[0]['leaf']}" in said, f"the proof is not of the payment: {said}")
    s.restart()
    expect(confirm.send().path == receipt.path, "Back and resend does not lead to the receipt")
    return maya


def waits_for_the_bank(s, maya):
    for paid, left in ((False, 100000), (True, 95000)):
        url = page_for(maya, "50")
        payment = s.processor.pay(url, by_bank=True)
        back(s, maya, url).has("Your bank is sending")
        for path in ("/pay", "/account", maya.debt):
            maya.get(path).has("$50.00 is on its way")
        s.owes("A-1", 100000)
        s.processor.clear(payment, paid)
        back(s, maya, url).has("We received" if paid else "did not go through")
        s.owes("A-1", left)
        maya.get("/account").lacks("on its way")


def keeps_another_amount_apart(s, maya):
    with held_back(s.processor) as events:
        url = page_for(maya, "10")
        s.processor.session(url)["amount_total"] = 1100
        s.processor.pay(url)
    stranger = copy.deepcopy(events[-1])
    stranger["data"]["object"].update(client_reference_id="order-7", payment_intent="pi_other")
    expect([s.processor.send(event) for event in (*events, stranger)] == [200] * 3, "an event is refused")
    (name, note), = notes(s).items()
    expect("11.00 USD is not posted" in note, note)
    expect([reply["number"] for reply in s.node.ask("send", "replies")] == ["A-1"], "nobody is asked")
    for command in ("refund", "close"):
        ends(s.node.run("card", command, name, to="agency-a", check=False), 2, "is for another member")
        expect(notes(s) == {name: note}, f"card {command} failed, but changed the payment")
    ends(s.node.run("card", "close", name, check=False), 6, "11.00 USD of this payment is on no debt", "--handled")
    expect(notes(s) == {name: note}, "the note is closed while its money waits")
    s.node.run("card", "close", name[:8], "--handled", book=str(s.lender.home / "b.db"))
    expect(not notes(s), "it still waits")
    s.owes("A-1", 95000)


def refunds_a_second_payment(s):
    ann, p = s.portal.sign_in("C-1"), s.processor
    urls = [hosted(ann.get("/pay").submit("Review payment", pick="all"), "Continue to pay") for _ in range(2)]
    late = ann.get("/pay").submit("Review payment", pick="all")
    for url in urls:
        p.pay(url, faster=True)
    late.submit("Continue to pay").has("Nothing to pay")
    s.owes("C-1", -8000)
    ann.get(ann.debt).has("Fees + $0.00", "Payments − $160.00", "Your credit now − $80.00")
    name = p.session(urls[1])["client_reference_id"]
    expect("only 80.00 USD" in s.node.run("card", "refund", name, "80.01", check=False).stderr, "more than the credit is refunded")
    p.faults.append("lost")
    with Server(s.node) as server:
        form = sign_in(server, "clerk").get("/money/cards").follow("Refund to the card")
        form.submit("Send refund", 422, amount_minor="80.01").has("80.00")
        form.visitor.get(form.path).submit("Send refund", amount_minor="30").has("$30.00 is being refunded")
        api = server.client()
        expect(name in [row["id"] for row in api.rows("/v1/card-payments", key="payments")], "the API lacks the payment")
        api.post("/v1/card-payments/0000000000/close", 404)
    s.chores("C-1")
    wait_until(lambda: s.net("C-1") == -5000, 60, "the refund")
    s.chores("C-1")  # while the portal posts, its list does not tie out
    expect(not any("refunding_minor" in row for row in s.cards()["payments"]), "the refund is still on its way")
    expect([refund["amount"] for refund in p.all("refund")] == [3000], f"the refunds are {p.all('refund')}")
    s.owes("C-1", -5000)
    p.refund(p.things[p.all("refund")[0]["payment_intent"]])  # the page offers both payments, in the order of their ids
    wait_until(lambda: s.net("C-1") == 0, 60, "the second refund")
    expect(len(s.entries("C-1", "REFUND_PAID")) == 2 and not notes(s), "a refund of credit is a reversal")


def holds_a_disputed_share(s):
    luis, first, second = s.portal.sign_in("B-1"), *map(s.portal.case, ("B-1", "B-2"))
    luis.get("/pay").submit("Pay them all").has("$400.00")
    url = hosted(luis.get("/pay").submit("Review payment", **{f"amount-{first}": "20", f"amount-{second}": "70"}), "Continue to pay")
    s.node.run("dispute", "B-2")
    s.processor.pay(url)
    s.owes("B-1", 28000)
    s.owes("B-2", 10000)
    same(list(notes(s).values()), ["70.00 USD is not posted: one of its debts is disputed"], "the notes")
    for path in ("/account", f"/debts/{second}"):
        luis.get(path).has("holding $70.00 that you paid")
    luis.get(f"/debts/{first}").lacks("holding")
    s.node.run("dispute", "resolve", "B-2", "withdrawn")
    s.go(1)
    s.chores("B-1").get("/account").lacks("holding")
    s.owes("B-2", 3000)
    same(notes(s), {}, "the notes")


def pays_the_undisputed_part(s):
    eve = s.portal.sign_in("E-1")
    whole = page_for(eve, "112.34")
    s.node.run("dispute", "E-1", "112.34")
    eve.get("/account").has("You dispute $112.34", "The other $400.00", "Pay the undisputed part").lacks("Make a payment")
    form = eve.get("/pay")
    form.submit("Review payment", 422, amount="400.01").has("no more than the undisputed part")
    payment = s.processor.pay(hosted(form.submit("Review payment", pick="all"), "Continue to pay"))
    s.owes("E-1", 11234)
    eve.get("/pay").has("Nothing to pay")
    rest = s.processor.pay(whole, faster=True)
    eve.get("/account").has("Paid in full", "We are looking into your dispute")
    return payment, rest


def shows_what_went_back(s, payment, rest):
    """Two days after the payments."""
    s.processor.refund(payment, 2000)
    s.processor.refund(rest)
    s.processor.charge_back(payment, 500)
    s.owes("E-1", 13734)
    eve = s.portal.sign_in("E-1")
    then, now = (f"{day:%B} {day.day}, {day.year}" for day in (s.date(0), s.date(2)))
    found = [" ".join(cell.text for cell in (*row.all("th"), *row.all("td"))) for row in eve.get(eve.debt + "/history").main.all("tr")][2:]
    wanted = [("Payment", then, "−$400.00"), ("Payment", then, "−$112.34"), ("Refund to you", now, "$20.00"),
              ("Refund to you", now, "$112.34"), ("Returned payment", now, "$5.00")]
    expect(len(found) == len(wanted) and all(part in row for row, parts in zip(found, wanted, strict=True) for part in parts), found)


def lists(s, **amounts):
    """The open debts as the ledger has them, but for `amounts`.  MEMO is a row of Ida's, and JO one of Jo's."""
    rows = [(*row[:4], amounts.get(row[0].replace("-", "")) or f"{s.net(row[0]) / 100:.2f}") for row in DEBTS]
    rows.append(("M-1", "C9", "Ida Ito", 0, amounts.get("MEMO", "0.00")))
    rows.append(("M-2", "C10", "Jo Judd", 0, amounts.get("JO", "0.00")))
    s.lender.load([row for row in rows if row[4] != "0.00"], "--as-of", str(s.date(s.day)), "--lag", "1", "--allow-closing")


def pays_twice(s, number, amount):
    """Gives the ids of both payments."""
    visitor = s.portal.sign_in(number)
    urls = [hosted(visitor.get(f"/pay?debt={visitor.debt[7:]}").submit("Review payment", amount=amount), "Continue to pay") for _ in range(2)]
    for url in urls:
        s.processor.pay(url, faster=True)
    return [s.processor.session(url)["client_reference_id"] for url in urls]


def refunds(s, number, name, *amount):
    before = len(s.processor.all("refund"))
    s.node.run("card", "refund", name, *amount)
    s.chores(number)
    wait_until(lambda: len(s.processor.all("refund")) > before and not any("refunding_minor" in row for row in s.cards()["payments"]),
               60, "the refund")
    s.chores(number)


def net_of(s, customer):
    return sum(row["net_minor"] for row in s.node.ask("customer", "list") if row["customer"] == customer)


def keeps_refunds_that_a_list_lacks(s):
    """The lag covers the refunds, and no longer the payments."""
    p = s.processor
    part, whole = (p.pay(page_for(s.portal.sign_in(number), amount)) for number, amount in (("G-1", "450.67"), ("H-1", "60")))
    _, flo = pays_twice(s, "F-1", "70")
    s.go(s.day + 1)
    p.refund(part, 5067)
    p.refund(whole)
    refunds(s, "F-1", flo, "30")
    lists(s, F1="-70.00", G1="0.00", H1="0.00")
    for number, minor in (("F-1", -4000), ("G-1", 5067), ("H-1", 6000)):
        s.owes(number, minor)
    expect(net_of(s, "C6") == -4000, "the list brought back credit that was refunded")
    refunds(s, "F-1", flo)
    expect(net_of(s, "C6") == 0, "credit that a list shows cannot be refunded")


def refunds_credit_that_a_list_moved(s):
    """Ida overpaid 250.00, which the list has in one row with 10.00 of other credit.  The 250.00 stays on her debt."""
    waiting = notes(s)
    first, second = pays_twice(s, "I-1", "250")
    s.go(s.day + 1)
    lists(s, I1="0.00", MEMO="-260.00")
    s.owes("I-1", -25000)
    same(net_of(s, "C9"), 9999 - 26000, "Ida's balance")
    ida = s.portal.sign_in("I-1")
    ida.get(ida.debt).has("Your credit now − $250.00", "Fees + $0.00", "Payments − $500.00").lacks("moved elsewhere")
    ida.get("/account").has("credit of $260.00", "It covers what you owe", "credit on your account").lacks("Make a payment")
    ida.get("/pay").has("credit of $260.00")
    expect("only 250.00 USD" in s.node.run("card", "refund", second, "250.01", check=False).stderr, "more than the credit is refunded")
    refunds(s, "I-1", second, "100")
    same(net_of(s, "C9"), 9999 - 16000, "Ida's balance")
    s.go(s.day + 1)
    refunds(s, "I-1", second)
    for name in (first, second):
        expect("only 0.00 USD" in s.node.run("card", "refund", name, check=False).stderr, "the credit is refunded twice")
    lists(s, MEMO="-260.00")
    s.owes("I-1", 0)
    same((net_of(s, "C9"), notes(s)), (9999 - 1000, waiting), "Ida's balance, and the notes")
    ida = s.portal.sign_in("I-1")
    ida.get(ida.debt).has("We are checking this")  # the list should have had the first refund
    lists(s, MEMO="-160.00")
    s.owes("I-1", 0)
    same(net_of(s, "C9"), 9999 - 1000, "Ida's balance once the list has the first refund")
    ida.get(ida.debt).has("Paid in full", "Payments − $250.00").lacks("You paid more")
    ida.get(ida.debt + "/history").has("Refund to you")


def takes_refunds_of_moved_credit(s):
    """Jo overpaid 200.00, which a list has in a row with 10.00 of other credit.  Staff refund it at the processor."""
    def jo(debt, net):
        s.node.run("run", once=True, check=False)
        s.owes("J-1", debt)
        same(net_of(s, "C10"), net, "Jo's balance")

    visitor, p, waiting = s.portal.sign_in("J-1"), s.processor, notes(s)
    first, second = [p.pay(url, faster=True) for url in [page_for(visitor, "200") for _ in range(2)]]
    s.go(s.day + 1)
    lists(s, J1="0.00", JO="-210.00")
    s.go(s.day + 1)
    jo(-20000, -21000)
    p.refund(second, 8000)
    s.owes("J-1", -12000)
    jo(-12000, -13000)
    p.refund(second, 12000)
    s.owes("J-1", 0)
    jo(0, -1000)
    same(notes(s), waiting, "the notes")
    p.refund(first, 5000)  # this paid the debt, and the other credit is not the processor's
    s.owes("J-1", 5000)
    jo(5000, 4000)
    wait_until(lambda: any("50.00 USD was refunded, and is owed again" in note for note in notes(s).values()), 60, "the note")


def takes_any_order(s, rng):
    bo, p, before = s.portal.sign_in("D-1"), s.processor, s.processor.held()
    with held_back(p) as events:
        for url in [page_for(bo, "600") for _ in range(sized(2, 12))]:
            payment = p.pay(url, faster=True)
            p.refund(payment, rng.randrange(1, 10000))
            p.fail_refund(p.refund(payment, rng.randrange(1, 10000)))
            p.charge_back(payment, rng.randrange(1, 10000))
            p.reinstate(p.charge_back(payment, 20000), rng.choice((5000, 20000)))
    events += rng.sample(events, len(events) // 3)
    rng.shuffle(events)
    expect({p.send(event) for event in events} == {200}, "an event is refused")
    wait_until(lambda: s.net("D-1") == 900000 - (p.held() - before), 60, "the balance that the events add up to")
    return bo


def catches_up(s, bo):
    p, owed = s.processor, s.net("D-1")
    urls = [page_for(bo, amount) for amount in ("1", "2")]
    s.node.stop()
    with held_back(p) as events:
        p.pay(urls[0], faster=True)
    expect(p.send(events[-1]) == 200, "an event is refused while the node is down")
    back(s, bo, urls[0]).has("does not show it yet")
    s.lender.start()
    with held_back(p):
        p.pay(urls[1], faster=True)
        for _ in range(120):  # more than one page of events
            p.tell("checkout.session.expired", {"id": "cs_other"})
    s.go(2)
    s.chores("D-1")
    s.owes("D-1", owed - 300)
    expect({row["date"] for row in s.entries("D-1", "PAYMENT")} == {str(s.date(1))}, "a payment is dated the day of posting")


def changes_the_secret(s):
    old = s.lender.home / "old.secret"
    (s.lender.home / "card.secret").rename(old)
    (s.lender.home / "card.secret").touch(0o600)
    (s.lender.home / "card.secret").write_text("whsec_new\n")
    event = s.processor.events[0]
    expect(s.processor.send(event) == 400, "the old secret still works")
    s.portal.settings.write_text(s.portal.settings.read_text() + f"  old_secret_file: {old}\n")
    s.restart()
    for s.processor.secret in ("whsec_madeup", "whsec_new"):
        expect(s.processor.send(event) == 200, f"{s.processor.secret} does not work")


def counts_nothing_twice(s):
    """The payout and a later list show card money again.  Maya's own transfer of a like amount is new."""
    s.processor.pay_out(24800)
    lines = "".join(f"<STMTTRN><TRNTYPE>CREDIT<DTPOSTED>{s.date(0):%Y%m%d}<TRNAMT>248.00<FITID>{n}<NAME>{name}<MEMO>{text}</STMTTRN>"
                    for n, (name, text) in enumerate((("STRIPE", "TRANSFER ST-1"), ("Maya Able", "invoice A-1"))))
    statement = s.lender.home / "bank.ofx"
    statement.write_text("OFXHEADER:100\nDATA:OFXSGML\n\n<OFX><BANKMSGSRSV1><STMTTRNRS><STMTRS><CURDEF>USD<BANKACCTFROM><BANKID>1<ACCTID>77"
                         f"</BANKACCTFROM><BANKTRANLIST>{lines}</BANKTRANLIST></STMTRS></STMTTRNRS></BANKMSGSRSV1></OFX>")
    said = s.node.run("bank", str(statement), check=False).stdout
    inbox = s.node.ask("bank", "inbox")
    expect("processor's payout" in said and len(inbox) == 1 and "payment on the ledger" not in str(inbox), f"{said}{inbox}")
    rest = [(*row[:4], f"{s.net(row[0]) / 100:.2f}") for row in DEBTS if row[0] != "C-1"]
    s.lender.load(rest)
    s.owes("A-1", 95000)
    s.owes("B-2", 3000)


def ties_out(s):
    total, = s.cards("--since", str(s.date(0)))["totals"]
    expect(total["ledger_minor"] + total["closed_minor"] == s.processor.held() and total["difference_minor"] == 0, total)
    expect(not s.cards("--since", str(s.date(s.day + 2)))["payments"][len(notes(s)):], "--since lists earlier payments")
    ends(s.node.run("pay", "reverse", "B-1", "--reason", "error", check=False), 6, "was paid on the portal")
    s.node.run("pay", "reverse", "B-1", "--reason", "error", "--again")
    luis = s.portal.sign_in("B-1")
    luis.get(luis.debt + "/history").lacks("Refund")
    expect(s.node.run("card", "list", check=False).returncode == 8, "a reversal by hand goes unnoticed")


def pays_what_a_loan_lacks(s):
    s.node.run("invoice", "L-1", "1200.00", "--date", str(s.date(-30)), "--due", str(s.date(s.day + 1)), "--customer", "C20", "--name", "Lee Lund",
               "--street", "1 Oak Street", "--city", "Austin", "--state", "TX", "--zip", portaling.ZIP)
    s.node.run("loan", "L-1", "--rate", "0", "--installments", "12", "--first", str(s.date(s.day + 1)), "--every", "week")
    s.portal.sign_in("L-1").get("/account").has("$1,200.00").lacks("past due")
    s.go(s.day + 10)
    s.node.run("day", "close", "--until", str(s.date(s.day - 1)))
    lee = s.portal.sign_in("L-1")
    lee.get("/account").has("$1,200.00", "Of that, $200.00 is past due")
    lee.get("/pay").has("What is past due").submit("Review payment", pick="next").has("$200.00")


def refuses_a_test_key(s):
    """Only an imitation has an address without TLS.  The portal goes on without cards."""
    s.portal.stop()
    real = s.portal.settings.read_text().replace("http://127.0.0.1", "https://127.0.0.1")
    s.portal.settings.write_text(real)
    s.portal.start().sign_in("A-1").get("/pay").has("How to pay").lacks("Review payment")
    s.portal.stop()
    s.portal.settings.write_text(real.replace("processor: stripe", "processor: stripe\n  trial_ledger: true"))
    s.portal.start().sign_in("A-1").get("/pay").has("Review payment")


def portal_cards(build, rng):
    with shop(build, DEBTS) as s:
        maya = pays_once(s, build)
        waits_for_the_bank(s, maya)
        keeps_another_amount_apart(s, maya)
        refunds_a_second_payment(s)
        paid = pays_the_undisputed_part(s)
        holds_a_disputed_share(s)
        catches_up(s, takes_any_order(s, rng))
        shows_what_went_back(s, *paid)
        changes_the_secret(s)
        counts_nothing_twice(s)
        keeps_refunds_that_a_list_lacks(s)
        refunds_credit_that_a_list_moved(s)
        takes_refunds_of_moved_credit(s)
        ties_out(s)
        pays_what_a_loan_lacks(s)
        refuses_a_test_key(s)
        s.portal.stop()
        s.portal.settings.write_text(portaling.SETTINGS)
        s.portal.start().sign_in("A-1", "es").get("/pay").has("Cómo pagar", "(518) 555-0100", "12 Mill Road")
