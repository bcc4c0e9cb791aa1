"""Bank debits follow a plan from the menu when a payment is moved, one is missed, and the plan is changed or ended."""
from debiting import ACH, POLICY, date, office
from one_member import written
from receivables import same

MENU = "menu: {installments: [12], every: [fortnight, month], moves: 2, misses: 2}\n"


def plan_debits(build, rng):
    with office(build) as o:
        o.tally("policy", "publish", written(o.node, "menu.yaml", MENU + POLICY.replace("version: 1", "version: 2")))
        o.tally("debit", "setup", "ach", *ACH)
        o.debts({"MOVE": 25000, "MISS": 25000, "CHANGE": 25000, "END": 25000}, kind="commercial")
        o.tally("plan", "choose", "MOVE", "20", "--first", date("06-10"), code=6, says=("smaller than the menu allows",))
        for number in ("MOVE", "MISS", "CHANGE", "END"):
            o.tally("plan", "choose", number, "100", "--first", date("06-10"))
        for number in ("MOVE", "CHANGE", "END"):
            o.authorize(number)
        o.tally("plan", "move", "MOVE", date("06-25"), code=6, says=("2070-06-11 to 2070-06-24",))
        o.tally("plan", "move", "MOVE", date("06-13"))
        o.tally("plan", "change", "CHANGE", "60", "--every", "two-weeks", "--first", date("06-12"))
        o.tally("plan", "end", "END")
        o.collect("06-09", {})
        o.collect("06-11", {"CHANGE": 6000})
        o.collect("06-12", {"MOVE": 10000})
        o.go("06-20", close=True)
        o.authorize("MISS")
        same([(row["due_on"][5:], row["amount_minor"], row["state"]) for row in o.tally("plan", "show", "MISS")["payments"]],
             [("06-10", 10000, "deferred"), ("07-10", 10000, "coming"), ("08-10", 10000, "coming"), ("09-10", 5000, "coming")],
             "the plan after a miss")
        o.collect("06-25", {"CHANGE": 6000})
        o.collect("07-09", {"MOVE": 10000, "MISS": 10000, "CHANGE": 6000})
