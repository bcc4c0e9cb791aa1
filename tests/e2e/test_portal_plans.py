"""Debtors choose, move and change plans, settle and promise on the portal; the ledger has each once, as it was shown."""
import datetime
import re

import portaling
from consortium import expect
from receivables import same

START = datetime.datetime.now(datetime.UTC).date()  # every date leaves a day of room, should midnight pass
DEBTS = (("A-0418", "C1", "Maya Able", 45, "1248.00"), ("S-1", "C2", "Luis Baker", 120, "1000.01"),
         ("P-1", "C3", "Ida Cole", 45, "20.00"))


def today(days):
    return str(START + datetime.timedelta(days))


def entries(node, number):
    return [(leaf["type"], leaf["body"]) for leaf in node.ask("case", "history", number)
            if leaf["type"].startswith(("PLAN_", "SETTLEMENT_", "PROMISE_", "DENIED"))]


def cents(rows):
    return [int(re.sub(r"\D", "", row[1].split()[0])) for row in rows]


def long_date(days):
    day = datetime.date.fromisoformat(today(days))
    return f"{day:%B} {day.day}, {day.year}"


def choose(portal, maya, build):
    menu = maya.get(maya.debt + "/plan?amount=100").has("$52.00 a month", "$104.00 a month", "Closest to the $100.00")
    menu.lacks("Settle for less").submit("Review this plan", 422, date=today(5)).has("Choose how")
    menu.submit("Review this plan", 422, plan="12", date=today(40)).has("Choose a date from")
    review = menu.submit("Review this plan", plan="12", date=today(5)).has(long_date(5), "moves to the end")
    same(cents(review.rows("Every payment")), [10400] * 12 + [124800], "the payments under review")
    same(entries(portal.node, "A-0418"), [], "the ledger before the agreement")
    form = review.form("Agree to this plan")
    receipt = form.send().has("Your plan is set up", "$104.00")
    same(form.send().path, receipt.path, "a double click")
    portal.stop()
    portal.start(portal.port)
    same(form.send().path, receipt.path, "the same form after a restart")
    expect(f"/pay?debt={maya.debt[7:]}" in receipt.links, receipt.links)
    expect(maya.debt + "/autopay" not in receipt.links, "automatic payments are offered, though the member takes no cards or debits")
    same(len(portaling.verified(receipt, build, portal.node.consortium.home)), 1, "the proofs")
    same(maya.get(review.path).path, maya.debt + "/plan", "where Back leads")
    same(entries(portal.node, "A-0418"),
         [("PLAN_CHOSEN", {"total_minor": 124800, "part_minor": 10400, "step": "month", "first_on": today(5)})], "the ledger")


def move_and_change(portal, maya):
    move = maya.get(maya.debt + "/plan").follow("Move your next payment")
    move.submit("Review", 422, date=today(20))
    move.submit("Review", date=today(19)).submit("Move this payment").has(long_date(19))
    portal.node.run("pay", "A-0418", "48.00")
    running = maya.get(maya.debt + "/plan").has(f"Next payment, due {long_date(19)} $56.00").lacks("Move your next")
    own = running.follow("Change your plan").submit("Review this plan", plan="own", date=today(3))
    own.submit("Review this plan", 422, every="week", amount="lots").has("Enter an amount")
    own.submit("Review this plan", every="week", amount="5").has("You asked for $5.00", "$25.00")
    review = own.submit("Review this plan", every="fortnight", amount="$70")
    same(cents(review.rows("Every payment")), [7000] * 17 + [1000, 120000], "the changed payments")
    portal.node.run("pay", "A-0418", "10.00")
    review.submit("Agree to this plan").has("we saved nothing")
    maya.get(review.path).submit("Agree to this plan").has("$1,190.00")
    same([kind for kind, _ in entries(portal.node, "A-0418")], ["PLAN_CHOSEN", "PLAN_MOVE", "PLAN_CHANGE"], "the ledger")
    shown = portal.node.ask("plan", "show", "A-0418")["payments"]
    same([row["amount_minor"] for row in shown], [7000] * 17, "what staff see")
    portal.node.run("plan", "end", "A-0418")
    portal.node.run("invoice", "TINY", "4.00", customer="T1", name="Tiny Tim", due=today(-1), date=today(-9))
    expect("too small" in portal.node.run("plan", "show", "TINY").stderr, "a small debt has no offers and no reason")
    review = maya.get(maya.debt + "/plan").submit("Review this plan", plan="6", date=today(3))
    portal.node.run("dispute", "A-0418")
    same(review.submit("Agree to this plan").path, maya.debt, "where a disputed debt's form leads")
    same(entries(portal.node, "A-0418")[-1][0], "PLAN_END", "the last entry")


def settle(portal, luis):
    review = luis.get(luis.debt + "/plan").submit("Revisar este plan", plan="settle", date=today(9)).has("$750.01", "$250.00")
    review.submit("Aceptar este acuerdo").has("Su acuerdo está aceptado")
    luis.get(luis.debt + "/plan").has("Su acuerdo", "$750.01")
    portal.node.run("pay", "S-1", "750.01")
    same(entries(portal.node, "S-1")[-1],
         ("SETTLEMENT_COMPLETED", {"amount_minor": 75001, "paid_minor": 75001, "forgiven_minor": 25000}), "the end")
    luis.get(luis.debt).has("Liquidada")


def promise(portal, ida):
    form = ida.get(ida.debt + "/plan").has("no plan to offer").follow("Pay on a later day")
    form.submit("Review", 422, amount="20.01", date=today(7)).has("more than your balance")
    ida.post(ida.debt + "/promise", minor="2000", date=today(60)).has("we saved nothing")
    portal.node.run("automation", "stop")
    form.submit("Review", amount="15", date=today(6)).submit("Promise to pay").has("nothing is agreed yet", "to our staff")
    wish = portal.node.ask("send", "show", portal.node.ask("send", "replies")[0]["id"])
    expect("15.00" in str(wish) and today(6) in str(wish), wish)
    portal.node.run("automation", "start")
    form.submit("Review", amount="20", date=today(7)).submit("Promise to pay").has(long_date(7))
    ida.get(ida.debt + "/promise").has("You promised to pay")
    same(entries(portal.node, "P-1"), [("PROMISE_TO_PAY", {"amount_minor": 2000, "pay_by_on": today(7)})], "the ledger")


def portal_plans(build, rng):
    with portaling.portal(build, DEBTS) as portal:
        maya = portal.sign_in("A-0418")
        choose(portal, maya, build)
        move_and_change(portal, maya)
        settle(portal, portal.sign_in("S-1", "es"))
        promise(portal, portal.sign_in("P-1"))
