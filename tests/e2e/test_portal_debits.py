"""A consumer chooses one plan for several debts and authorizes debits, which follow a prenote and stop together."""
import datetime
import pathlib

import debiting
from carding import hosted, shop
from consortium import expect
from test_portal_plans import cents
from test_portal_rights import same

DEBTS = (("B-1", "C2", "Luis Baker", 70, "400.00"), ("B-2", "C2", "Luis Baker", 60, "500.10"), ("B-3", "C2", "Luis Baker", 50, "60.00"),
         ("M-1", "C3", "Maya Able", 45, "300.00"), ("M-2", "C3", "Maya Able", 45, "600.00"),
         ("N-1", "C4", "Nora Cole", 45, "300.00"), ("N-2", "C4", "Nora Cole", 45, "600.00"),
         ("P-1", "C5", "Pia Dunn", 45, "300.00"), ("P-2", "C5", "Pia Dunn", 45, "600.00"), ("P-3", "C5", "Pia Dunn", 45, "150.00"))
ACCOUNT = {"routing": debiting.ROUTING, "number": "7700-6620", "again": "77006620", "agree": "yes"}


def join(s, visitor, numbers, first):
    menu = visitor.get("/account").follow("One plan for several accounts")
    menu = menu.submit("Show the plans", **{"with": [s.portal.case(number) for number in numbers]})
    form = menu.submit("Review this plan", plan="3", date=str(s.date(first))).form("Agree to this plan")
    done = form.send().has("Your plan is set up", "not a charge")
    same(form.send().path, done.path, "the receipt of a double click")
    same([len(s.entries(number, "PLAN_CHOSEN")) for number in numbers], [1] * len(numbers), "the shares")
    return done


def authorize(done, **values):
    form = done.follow("Set up automatic payments").follow("Use a bank account").has("authorize Hollis Furniture", "revoke")
    for wrong, words in (({"routing": "123456789"}, "routing number"), ({"again": "77006621"}, "differ"), ({"agree": None}, "check the box"),
                         ({"number": "4242424242424242"}, "on your card"), ({"terms": "other"}, "has changed")):
        form.submit("Authorize these debits", 422, **ACCOUNT | wrong).has(words)
    sent = form.form("Authorize these debits", **ACCOUNT | values)
    copy = sent.send().has("your copy", "account ending in 6620", "your whole plan").lacks("77006620")
    same(sent.send().path, copy.path, "the copy after a double click")
    return form


def run(s, day):
    """Writes that day's file, and gives its prenotes and debits."""
    s.go(day)
    s.node.run("day", "close", "--catch-up")
    files = s.node.ask("bank", "debit", out=str(s.lender.home / "outbox"))["files"]
    return [entry for file in files if file["new"] for entry in debiting.read_nacha(pathlib.Path(file["path"]).read_bytes())]


def disputes_one_debt(s):
    """The pages name the debit of the other two debts, and then a check on the disputed one lowers it."""
    pia = s.portal.sign_in("P-1")
    authorize(join(s, pia, ("P-1", "P-2", "P-3"), 32))
    s.node.run("dispute", "P-3", reason="amount")
    pia.get("/account").has("Your plan's next payment", "$300.00 We will take it automatically", "disputed or on hold")
    same(pia.get("/account").text.count("Paid automatically"), 2, "the debts that are debited")
    pia.get(pia.debt + "/plan").has("$300.00 We will take it automatically").lacks("Change your plan")
    pia.get(pia.debt + "/autopay").has("Your next payment is $300.00", "To use another bank account")
    s.node.run("pay", "P-3", "120.00")
    pia.get(pia.debt + "/plan").has("$230.00 We will take it automatically")


def portal_debits(build, rng):
    with shop(build, DEBTS) as s:
        s.node.run("debit", "setup", "ach", *debiting.ACH)
        luis, maya, nora = (s.portal.sign_in(number) for number in ("B-1", "M-1", "N-1"))
        luis.get("/plan").has("3 payments").lacks("6 payments")  # the small debt has no longer plan
        authorize(join(s, luis, ("B-1", "B-2"), 14)).has("$300.04", "3 in all").lacks("pay it yourself")
        same(cents(luis.get(luis.debt + "/plan").has("We will take it automatically").rows("Every payment")), [30004, 30004, 30002], "the plan")
        luis.get("/account").has("Paid automatically from your bank account").lacks("Pay $300.04")
        luis.get(luis.debt).has("from your bank account are on").follow("Make a payment").lacks("Your next payment")
        authorize(join(s, maya, ("M-1", "M-2"), 2), kind="savings").has("$300.00 is due before we can check", "2 in all")
        maya.get("/account").has("Pay $300.00")
        join(s, nora, ("N-1", "N-2"), 2)
        expect("77006620" not in s.portal.log.read_text(), "the log has the account")

        checks = sorted(run(s, 0))
        same([(entry.code, entry.minor, entry.kind, entry.account) for entry in checks],
             [("28", 0, "WEB", "77006620"), ("38", 0, "WEB", "77006620")], "the prenotes")
        (s.lender.home / "returns.ach").write_text(debiting.returns(s.date(0), (checks[1], "R03")))
        s.node.run("bank", str(s.lender.home / "returns.ach"))
        maya.get(maya.debt).has("Your automatic payments have stopped").lacks("are on")
        same(s.node.ask("bank", "inbox"), [], "the bank inbox")

        due = s.date(14)
        debits = [entry for day in range(1, 19) if day == 8 or day > 9 and abs(s.date(day) - due) <= datetime.timedelta(4)
                  for entry in run(s, day)]
        same([(entry.code, entry.minor, entry.name) for entry in debits], [("27", 30004, "Luis Baker")], "the debits")
        same([s.net("B-1"), s.net("B-2")], [26666, 33340], "the balances")

        # Nora missed her first payment, which moves to the end of the whole plan.
        nora = s.portal.sign_in("N-1")
        page = nora.get(nora.debt + "/plan").has("What the plan covers", "Missed, and moved to the end")
        same(cents(page.rows("Every payment")), [30000] * 4, "the plan after a miss")
        s.processor.faults = ["down"] * 10
        nora.get("/account").follow("Pay $300.00").submit("Continue to pay", 503).has("Your card was not charged").lacks("our records")
        s.processor.faults = []
        s.processor.pay(hosted(nora.get("/account").follow("Pay $300.00"), "Continue to pay"))
        same([s.net("N-1"), s.net("N-2")], [20000, 40000], "the balances after one card payment")
        nora.get("/receipts").follow("$300.00").has("What it was for", "$100.00", "$200.00")

        luis = s.portal.sign_in("B-2")
        luis.get(luis.debt + "/autopay").follow("Stop automatic payments").submit("Stop automatic payments")
        same([len(s.entries(number, "AUTOPAY_REVOKE")) for number in ("B-1", "B-2")], [1, 1], "the revocations")
        disputes_one_debt(s)
        same(s.node.ask("report", "violations"), [], "violations")
