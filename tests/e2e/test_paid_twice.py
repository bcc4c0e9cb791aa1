"""An overpayment by any route is on Today, and goes back once.  A payer who goes back or comes late gets no second payment and no sign-in."""
from carding import hosted, shop
from consortium import expect
from paging import Visitor, sign_in
from receivables import same
from serving import Server

DEBTS = [(f"{letter}-1", f"K{letter}", f"Pat {name}", 45, "300.00") for letter, name in zip("ABCD", ("Able", "Baker", "Cole", "Dunn"), strict=True)]


def overpaid(s, *words):
    return {row["number"]: (row["overpaid_minor"], row["refund"]) for row in s.node.ask("overpaid", *words)}


def refunds(s, server):
    p = s.processor
    url = hosted(s.portal.sign_in("A-1").get("/pay").submit("Review payment", pick="all"), "Continue to pay")
    pending = p.pay(url, by_bank=True)
    s.node.run("pay", "A-1", "280", ref="CHK-1")
    p.clear(pending)
    for number in ("B-1", "C-1"):
        s.node.run("pay", number, "350")
    same(overpaid(s), {"A-1": (28000, "card"), "B-1": (5000, "other"), "C-1": (5000, "other")}, "overpayments")
    expect("more than was owed" in s.cards("--waiting")["payments"][0]["note"], "the card payment does not wait")
    sign_in(server, "viewer").get("/overpayments").has("paid $280.00 too much").lacks("Refund $280.00")

    today = sign_in(server, "clerk").get("/").follow("paid twice or too much")
    s.portal.stop()
    today.submit("Refund $280.00").has("on its way to the card")
    same(s.node.ask("overpaid", "refund", "A-1", book=str(s.lender.home / "b.db"))["refund"], "refunding", "a second request")
    p.faults.append("lost")
    s.portal.start(s.portal.port)
    for _ in range(2):
        s.chores("A-1", resend=True)
    same([refund["amount"] for refund in p.all("refund")], [28000], "refunds at the processor")
    today.visitor.get("/overpayments").lacks("$280.00")
    expect("no overpayment" in s.node.run("overpaid", "refund", "A-1", check=False).stderr, "it is refunded again")

    expect("is now 50.00 USD" in s.node.run("overpaid", "refund", "B-1", "40", check=False).stderr, "another amount is refunded")
    expect(s.node.run("overpaid", "refund", "B-1", to="agency-a", check=False).returncode == 2, "another member refunds it")
    client = server.client()
    client.post("/v1/overpayments/refund", case="B-1", amount_minor=5000)
    same([s.net(number) for number in ("A-1", "B-1")], [0, 0], "balances")
    same(str(client.get("/v1/overpayments")).count("overpaid_minor"), 1, "overpayments in the API")


def goes_back(s):
    dee = s.portal.sign_in("D-1", "es")
    review = dee.get("/pay").submit("Revisar el pago", amount="200")
    url = hosted(review, "Continuar")
    same(hosted(dee.get(review.path), "Continuar"), url, "the processor's page after Back")
    back = s.processor.session(url)["success_url"].removeprefix(s.portal.url)
    Visitor(s.portal).get(back).has("waiting for confirmation").lacks("Your account")
    s.processor.pay(url)
    dee.get(review.path).has("Ya envió este pago").follow("Ver este pago").has("Recibimos su pago", "$100.00")
    dee.get(review.path.replace("-20000", "-20001")).has("Su cuenta cambió")

    s.go(0, 16)
    late = dee.get(back).has("Recibimos su pago", "$200.00").lacks("$100.00", "Dunn", "D-1")
    expect(not any(link.startswith(("/receipts", "/debts", "/account")) for link in late.links), f"the receipt leads on: {late.links}")
    same(dee.get("/account").path, "/?signed-out=1", "the account, after a late return")
    same(dee.get("/pay/back/" + "0" * 20).path, "/?signed-out=1", "another payment")
    s.go(8)
    same(dee.get(back).path, "/?signed-out=1", "the receipt after a week")


def paid_twice(build, rng):
    with shop(build, DEBTS) as s:
        with Server(s.node) as server:
            refunds(s, server)
        goes_back(s)
        same(overpaid(s, "--all"), {"C-1": (5000, "other")}, "what is left")
