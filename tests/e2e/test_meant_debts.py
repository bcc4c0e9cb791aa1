"""An everyday entry has the effect that was meant, where it meets a settlement, interest, an offer, a currency or a used reference."""
from agencies import same
from consortium import Consortium, wait_until
from one_member import ends, written
from paging import sign_in
from serving import Server
from test_everyday import POLICY, TERMS, Clerk, day

DEBTS = [("S1", "C11", 100000), ("S2", "C11", 30000), ("R1", "C12", 10000), ("R2", "C12", 10000), ("R3", "C12", 10000, 978),
         ("P1", "C13", 90000), ("P2", "C14", 90000), ("V1", "C15", 100000), ("A1", "C16", 10000), ("A2", "C16", 10000),
         ("D1", "C17", 10000), ("D2", "C17", 10000, 978), ("L1", "C18", 10000), ("L2", "C18", 10000)]


def owed(result):
    return {row["number"]: row["balance_minor"] for row in result["entries"]}


def refused(c, line, code, *texts):
    ends(c.node.run(*line.split(), check=False), code, *texts)


def settled(c):
    c.does(f"settle S1 420 {day(5)}")
    same(owed(c.node.ask("pay", "C11", "700")), {"S1": 0, "S2": 2000}, "a payment of a settlement and another invoice")


def reversals(c, manager):
    for line in (f"pay R1 100 --ref 1001 --date {day(-20)}", "pay R2 100 --ref 1001", "pay R3 100"):
        c.node.run(*line.split())
    refused(c, "pay reverse C12 --ref 1001 --currency USD --reason bounced", 2, day(-20), day(0))
    manager.get(f"/cases/{c.case('R2')['case']}/reversal").submit("Reverse payment", reason="bounced").has("still stands on R1")
    same([c.case(number)["owed_minor"] for number in ("R1", "R2")], [0, 10000], "the balances after one of two checks bounced")
    refused(c, f"pay reverse C12 --paid-on {day(0)} --reason bounced", 2, "several currencies")


def plans(c, agency):
    c.node.run("pay", "P2", "300", date=day(-2))
    refused(c, f"plan P2 --installments 3 --first {day(-2)} --date {day(-4)}", 2, "payment after that day")
    c.does("placement offer P1 agency")
    wait_until(lambda: agency.height() >= c.node.height(), 30, "the offer")
    case = agency.ask("placement", "accept", "--all")["entries"][0]["case"]
    c.node.run("submit", "PLAN_OFFER", *f"--set amount_minor=45000 --set parts=2 --set step=month --set first_on={day(1)}".split(),
               case="P1", date=day(0))
    wait_until(lambda: agency.height() >= c.node.height(), 30, "the older plan")
    ends(agency.run("plan", case, installments=9, first=day(9), check=False), 6, "no gate")
    c.does(f"plan P1 --installments 3 --first {day(9)}")
    same([c.case("P1")[key] for key in ("deal", "deal_minor")], ["plan", 30000], "the plan in place of the older offer")


def voids(c):
    c.node.run("submit", "AGREEMENT_AMEND", *f"--set rate_bp=3650 --set daycount=ACT/365F --set from_on={day(-20)}".split(),
               case="V1", date=day(-20))
    c.node.run("pay", "V1", "100", date=day(-10))
    refused(c, f"void V1 --date {day(-15)}", 2, "interest")
    same(owed(c.node.ask("void", "V1")), {"V1": -10000}, "the credit after a void")


def references(c):
    for line in ("credit C16 50 --ref CM1", "customer apply C16 A1 --amount 25 --ref T1", "dispute A2", "dispute resolve A2 rejected --ref T1",
                 "hold A1 --ref T1"):
        c.node.run(*line.split())
    refused(c, "void CM1", 6, "not an invoice")
    refused(c, "customer apply C16 A2 --amount 25 --ref T1", 6, "applied to 'A1'")
    refused(c, "dispute resolve A2 upheld --ref T1", 6, "another outcome")
    refused(c, "dispute resolve A2 rejected --ref T1", 0, "nothing changed")
    c.node.run("hold", "C16", ref="T1")
    c.load(("A3", "C16", 100))
    same(c.held("C16"), ["A1", "A2", "A3"], "the invoices on hold")
    c.node.run("hold", "release", "C16")
    refused(c, "hold C16 --ref T1", 6, "already used")


def another_members_payment(c, agency):
    c.node.run("pay", "P1", "10", ref="ours")
    wait_until(lambda: agency.height() >= c.node.height(), 30, "the payment")
    ends(agency.run("pay", "reverse", c.case("P1")["case"], ref="ours", reason="bounced", check=False), 6, "another member's")


def lawyers(c):
    """One for all of a customer's debts has ended, so the next is only for the invoice that it names."""
    for line in ("person report C18 attorney", "person undo C18 attorney ended", "person report L1 attorney"):
        c.node.run(*line.split())
    c.load(("L3", "C18", 100))
    same(c.held("C18"), ["L1"], "the invoices with a lawyer")


def currencies(c, manager):
    path = f"/cases/{c.case('D1')['case']}"
    manager.get(path + "/plan").submit("Save plan", installments="2", first_on=day(3), scope="customer").has("in other currencies")
    manager.get(path + "/dispute").submit("Save dispute", reason="not_mine", scope="customer")
    same([c.case(number)["disputes_opened"] for number in ("D1", "D2")], [1, 1], "the disputes")


def meant_debts(build, _):
    with Consortium(build, members=(("creditor", "creditor,bureau,admin"), ("agency", "agency")), seats=1) as consortium:
        consortium.start()
        c = Clerk(consortium["creditor"])
        c.node.run("policy", "publish", written(c.node, "plain.yaml", POLICY.format(1, "") + TERMS))
        c.load(*DEBTS)
        c.node.run("day", "close", until=day(-3))
        settled(c)
        plans(c, consortium["agency"])
        another_members_payment(c, consortium["agency"])
        lawyers(c)
        voids(c)
        references(c)
        with Server(c.node) as server:
            manager = sign_in(server, "manager")
            reversals(c, manager)
            currencies(c, manager)
