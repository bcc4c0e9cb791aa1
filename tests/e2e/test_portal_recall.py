"""An agency's card payment, its chargeback and its reinstatement reach the ledger after the debt was recalled."""
import portaling
from agencies import Agencies, after, same
from carding import Processor, hosted
from consortium import MEMBERS, wait_until
from serving import today

AGENCY = "agency-a"


def portal_recall(build, rng):
    with Agencies(build, today(-3), MEMBERS[:2]) as ledger, Processor(ledger.base) as p:
        def owes(minor):
            ledger.level(AGENCY, "creditor")
            same(ledger.ask("creditor", "case", "show", "A1")["principal_minor"], minor, f"the balance; {portal.log.read_text()}")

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
            ledger.enter("creditor", "placement", "recall", "A1")
            ledger.level("creditor", AGENCY)
            payment = p.pay(url)
            owes(30000)
            dispute = p.charge_back(payment, 5000)
            owes(35000)
            p.reinstate(dispute)
            owes(30000)
            total, = ledger.ask(AGENCY, "card", "list")["totals"]
            same((total["ledger_minor"], total["waiting_minor"]), (20000, 0), "the agency's totals")
            maya.get(p.session(url)["success_url"].removeprefix(portal.url)).has("We received your payment")
