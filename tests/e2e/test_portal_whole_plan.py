"""A plan for three debts reads as one for the debtor and for staff, moves as one, and one card payment pays its installment."""
from carding import hosted, shop
from paging import sign_in
from receivables import same
from serving import Server, today
from test_portal_plans import cents

DEBTS = (("B-1001", "C2", "Luis Baker", 70, "400.00"), ("B-1002", "C2", "Luis Baker", 60, "500.00"),
         ("B-1003", "C2", "Luis Baker", 50, "600.00"))
NUMBERS = [debt[0] for debt in DEBTS]


def plan(s, number):
    return [(row["due_on"], row["open_minor"]) for row in s.node.ask("plan", "show", number)["plan"]]


def reads_as_one(s, luis):
    page = luis.get(luis.debt + "/plan").has("What the plan covers", "1001", "1002", "1003", "Your balance is $1,500.00")
    same(cents(page.lacks("$166.6", "Change your plan").rows("Every payment")), [50000] * 3, "the installments")
    luis.get("/pay").has("Your plan's next payment", "Pay $500.00")
    with Server(s.node) as server:
        staff = sign_in(server, "manager")
        staff.get("/cases/" + s.portal.case("B-1002")).has("3 installments of $500.00 for B-1001, B-1002 and B-1003 together")
        page = staff.get("/customers/" + s.portal.case("B-1002")).has("For B-1001, B-1002 and B-1003")
        same(cents(page.rows("Payment plan")), [50000] * 3, "the installments on the customer's page")


def moves_as_one(s, luis):
    review = luis.get(luis.debt + "/plan").follow("Move your next payment").submit("Review", date=today(9)).has("$500.00")
    review.submit("Move this payment")
    same([plan(s, number)[0] for number in NUMBERS], [(today(9), 50000)] * 3, "the moved installment")


def pays_as_one(s, luis):
    """What was paid on one debt counts for all, and the others get the rest."""
    s.node.run("pay", "B-1001", "200.00")
    luis.get("/account").follow("Pay $300.00").has("Continue to pay $300.00")
    review = luis.get(luis.debt + "/plan").follow("Make a payment").submit("Review payment", pick="next").lacks("1001")
    s.processor.pay(hosted(review, "Continue to pay $300.00"))
    s.owes("B-1003", 46666)
    same([open_minor for _, open_minor in plan(s, "B-1003")], [0, 50000, 50000], "what is open")
    luis.get("/account").follow("Pay $500.00").has("1001", "1002", "1003", "Continue to pay $500.00")


def leaves_out_a_disputed_debt(s, luis):
    """The first debt was paid ahead, which still counts."""
    s.node.run("dispute", "B-1003", reason="amount")
    page = luis.get(luis.debt + "/plan").has("1001", "1002", "disputed or on hold").lacks("1003", "Move your next", "Change your plan")
    same(cents(page.rows("Every payment"))[1], 30000, "the installment of the other two debts")
    luis.get("/account").has("disputed or on hold").follow("Pay $233.34").has("1001", "1002", "Continue to pay $233.34").lacks("1003")


def portal_whole_plan(build, _):
    with shop(build, DEBTS) as s:
        s.node.run("plan", "C2", installments=3, first=today(5))
        luis = s.portal.sign_in("B-1002")
        reads_as_one(s, luis)
        moves_as_one(s, luis)
        pays_as_one(s, luis)
        leaves_out_a_disputed_debt(s, luis)
