"""Two creditors publish one policy name without affecting each other, and a third follows a copy."""
from agencies import Agencies, same
from one_member import ends, written
from paging import sign_in
from serving import Server
from test_everyday import MAPPING, POLICY, REMINDER, TERMS, day

MEMBERS = (("acme", "creditor,admin"), ("bolt", "creditor"), ("cove", "creditor"), ("agency", "agency,auditor"))
SCHEDULE = """schedule: invoices
version: 1
debts: commercial
remind_before_due: none
reminders: [5]
call: none
demand: {}
demand_deadline: 14
follow_up_every: 14
minimum_balance: 5.00
handoff: none
charge_off: 180
"""


def publish(k, member, text):
    done = k[member].run("policy", "publish", written(k[member], "p.yaml", text))
    k.level(member, *(other for other, _ in MEMBERS if other != member))
    return done


def open_debt(node, number):
    rows = f"invoice,customer,name,tax,date,due,amount,currency\n{number},C1,Ann Alder,,{day(-160)},{day(-130)},10000,840\n"
    return node.run("import", written(node, "a.csv", rows), map=written(node, "a.yaml", MAPPING))


def current(node):
    return [(row["version"], row["publisher"], row["new_debts"]) for row in node.ask("policy", "show") if row["new_debts"]]


def moves(node):
    return [(row["from"], row["to"], row["moved"]) for row in node.ask("policy", "move", "--yes")["versions"]]


def policies(k):
    acme, bolt, cove = k["acme"], k["bolt"], k["cove"]
    publish(k, "acme", POLICY.format(1, "") + TERMS)
    publish(k, "bolt", POLICY.format(1, "") + TERMS.replace("2000", "3000"))
    publish(k, "agency", POLICY.format(9, "") + TERMS.replace("2000", "9500"))
    same(current(cove), [(1, "acme", "would copy")], "what a member without the policy would get")
    same(["take a copy" in open_debt(node, node.member + "-1").stderr for node in (acme, bolt, cove)], [False, False, True],
         "who is warned of a copy")
    publish(k, "acme", POLICY.format(2, REMINDER) + TERMS)
    same([current(node) for node in (acme, bolt, cove)], [[(2, "acme", "own")], [(1, "bolt", "own")], [(1, "acme", "copied")]],
         "each owner's policy")
    same([moves(node) for node in (acme, bolt)], [[(1, 2, 1)], []], "the moves")
    ends(cove.run("policy", "move"), 0, "copy of version 1", "version 2")
    ends(publish(k, "cove", POLICY.format(1, REMINDER) + TERMS), 0, "instead of version 1")
    same(moves(cove), [(1, 1, 1)], "the move from the copy")


def strategies(node):
    return sorted(row["strategy"] for row in node.ask("report", "productivity", by="strategy"))


def reports(k):
    for member in ("bolt", "cove"):
        k[member].run("placement", "offer", member + "-1", "agency")
        k.level(member, "agency")
    k["agency"].run("placement", "accept", "--all")
    same(strategies(k["bolt"]), ["plain@1"], "an owner's strategies")
    same(strategies(k["agency"]), ["plain@1 (bolt)", "plain@1 (cove)", "plain@2"], "the agency's strategies")


def what_if(k):
    k.run("acme", "day", "close", "--until", day(-99))
    k.level("acme", "agency")
    done = k["agency"].run("policy", "diff", "bolt/plain", "acme/plain@2", "--about", "decisions")
    ends(done, 0, "left as it is: the policy acme/plain", " 1 cases differ in decisions")


def schedules(k):
    publish(k, "acme", SCHEDULE.format(35))
    publish(k, "bolt", SCHEDULE.format(47))
    with Server(k["bolt"]) as server:
        sign_in(server, "admin").get("/settings/schedule?policy=invoices").has("47 days after", "Preview the effect")


def proposal(k):
    """A member sees what a proposed policy does before it approves it."""
    k["acme"].run("policy", "propose", written(k["acme"], "p.yaml", SCHEDULE.format(52).replace("invoices", "shared")))
    k.level("acme", "cove")
    with Server(k["cove"]) as server:
        page = sign_in(server, "admin").get("/approvals").follow("See what it does").has("What shared, version 1, does")
        same([row[2] for row in page.rows("Day by day") if "demand letter" in row[0]], ["52"], "the day of the demand")


def publishers(build, _):
    with Agencies(build, day(-100), MEMBERS, seats=1) as k:
        k.start()
        policies(k)
        reports(k)
        what_if(k)
        schedules(k)
        proposal(k)
