"""An agency's card payment, its chargeback and its reinstatement reach the ledger after the debt was recalled.
An overpayment on it shows, and can be refunded."""
import portaling
from agencies import Agencies, after, same
from carding import Processor, hosted
from consortium import MEMBERS, wait_until
from serving import today

AGENCY = "agency-a"


def overpaid(amount):
    """The agency keeps it in trust, and so can read the debt again."""
    return f"{amount} USD was more than was owed; refund it, or apply the credit"


def portal_recall(build, rng):
    with Agencies(build, today(-3), MEMBERS[:2], seats=1) as ledger, Processor(ledger.base) as p:
        def owes(minor):
            ledger.level(AGENCY, "creditor")
            same(ledger.ask("creditor", "case", "show", "A1")["principal_minor"], minor, f"the balance; {portal.log.read_text()}")

        def notes():
            return [row["note"] for row in ledger.ask(AGENCY, "card", "list", "--waiting")["payments"]]

        ledger.environment["TZ"] = "UTC"
        ledger.begin("US-TX")
        ledger.load([{"number": "A1", "customer_number": "C1", "first_name": "Maya", "surname": "Able", "street": "1 Elm St", "city": "Austin",
                      "state": "TX", "zip": portaling.ZIP, "ssn": "900-11-0001", "place": "US-TX", "amount": "500.00",
                      "due": after(ledger.today, -120)}])
        ledger.enter("creditor", "placement", "offer", "A1", AGENCY)
        ledger.level("creditor", AGENCY)
        ledger.enter(AGENCY, "placement", "accept", "--all")
        wait_until(lambda: ledger.run(AGENCY, "vault", "get", "A1", "--purpose", "test", code=None).returncode == 0, 60, "the consumer's data")
        with portaling.Portal(ledger[AGENCY], p.settings()) as portal:
            p.endpoint = portal.url + "/events/stripe"
            maya = portal.sign_in("A1")
            url = hosted(maya.get("/pay").submit("Review payment", amount="200"), "Continue to pay")
            more = hosted(maya.get("/pay").submit("Review payment", amount="500"), "Continue to pay")
            ledger.enter("creditor", "placement", "recall", "A1")
            ledger.level("creditor", AGENCY)
            payment = p.pay(url, faster=True)
            owes(30000)
            dispute = p.charge_back(payment, 5000)
            owes(35000)
            p.reinstate(dispute)
            owes(30000)
            total, = ledger.ask(AGENCY, "card", "list")["totals"]
            same((total["ledger_minor"], total["waiting_minor"]), (20000, 0), "the agency's totals")
            maya.get(p.session(url)["success_url"].removeprefix(portal.url)).has("We received your payment")

            payment, name = p.pay(more, faster=True), p.session(more)["client_reference_id"]
            same(notes(), [overpaid("200.00")], "the notes")
            maya.get("/account").has("credit of $200.00")
            ledger.run(AGENCY, "card", "refund", name, "50")
            for _ in range(2):  # the portal's stop waits for its chores
                portal.stop()
                portal.start(portal.port)
                maya.get("/account")
            wait_until(lambda: notes() == [overpaid("150.00")], 60, "the refund")
            p.refund(payment, 5000)
            same(notes(), [overpaid("100.00")], "the notes after a refund at the processor")
            ledger.level(AGENCY, "creditor")
            ledger.enter("creditor", "customer", "refund", "A1", "100")
            ledger.level("creditor", AGENCY)
            p.refund(payment, 10000)
            same(notes(), ["100.00 USD was refunded, and is owed again"], "the notes when the owner has refunded it too")
            owes(10000)
