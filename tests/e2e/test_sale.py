"""A portfolio is sold and sold again, and each buyer can collect and report the debts from the first day."""
import json
import pathlib
import random
import re
import subprocess
import time
from typing import Any

import paging
import serving
import small
from consortium import Consortium, Node, expect, sized, wait_until
from serving import today

EXAMPLES = pathlib.Path(small.EXAMPLES)
MEMBERS = (("acme", "creditor,servicer,admin"), ("north", "debt_buyer,admin"), ("south", "debt_buyer,bureau"))
POLICY = """policy: {name}
version: 1
title: Cards
law: us-consumer
rules:
  - {{id: overdue, citation: Ours, stages: [current], when: {{since: due_on, days: 1}}, do: {{set_stage: overdue}}}}
  - {{id: report, citation: Ours, stages: open, when: {{since: due_on, days: 60}}, do: furnish_eligible}}
{more}"""
NOTICE = """  - {id: notice, citation: Ours, stages: open, when: {since: opened_on, days: 0}, do: {action_due: notice}}
"""
REMINDER = "  - {id: remind, citation: Ours, stages: open, when: {since: due_on, days: 170, every: 28}, times: 9, do: {action_due: reminder}}\n"
MAP = """format: 1
name: cards
case: {column: number, salt: s1}
date: {column: day, format: "%Y-%m-%d"}
ref: "{number}"
event: open
money: major
calendar: none
vault: {first_name: {column: first}, surname: {column: last}, street: {column: street}, city: {column: city},
  state: {column: state}, zip: {column: zip}, born: {column: born}, creditor_name: {column: creditor}}
events:
  open:
    - entry: AGREEMENT
      body: {debt_class: consumer, product: credit-card, jurisdiction: US-XX, currency: 840, policy: cards,
        opened_on: {column: day}, due_on: {column: due}, principal_minor: {column: amount}}
    - entry: TAKEN_OVER
      body: {owed_minor: {column: amount}, commenced_on: {column: due}, stage: internal}
"""
SPECIAL = ("RICH", "CEASED", "PAID", "STOLEN", "LATER", "KEPT")
type Row = dict[str, Any]


class Office:
    def __init__(self, consortium: Consortium) -> None:
        self.all = consortium
        self.acme, self.north, self.south = (consortium[member] for member, _ in MEMBERS)
        self.plain = [f"A-{n}" for n in range(sized(6, 2100))] + ["BOUNCES"]

    def write(self, name: str, text: str) -> str:
        path = pathlib.Path(self.all.base, name)
        path.write_text(text)
        return str(path)

    def post(self, node: Node, entry: str, number: str, day: int = 0, **fields: object) -> None:
        node.run("submit", entry, *(word for key, value in fields.items() for word in ("--set", f"{key}={value}")), case=number, date=today(day))

    def sale(self, node: Node, *words: str, code: int = 0, **options: object) -> Row:
        self.all.agree()
        done = node.run("sale", *words, json=True, check=False, **options)
        expect(done.returncode == code, f"sale {words} ends with {done.returncode}: {done.stdout[:900]}{done.stderr}")
        result: Row = json.loads(done.stdout)
        return result

    def tasks(self, node: Node) -> str:
        self.all.agree()
        return " ".join(row["text"] for row in node.ask("work", "tasks"))

    def tradeline(self, node: Node, name: str, **options: object) -> str:
        """Of RICH, in the member's next file."""
        self.all.agree()
        profile = (EXAMPLES / "metro2" / ("creditor.yaml" if node is self.acme else "agency.yaml")).read_text()
        profile = re.sub(r"reporter: \S+", f"reporter: {node.member}", profile).replace("names: {}", "names: {north: North Capital}")
        profile = profile.replace('"48"', '"0C"').replace("OriginalCreditorName: Example creditor, ", "")
        profile += "  K1: {OriginalCreditorName: original_creditor}\n" * (node is not self.acme)
        path = pathlib.Path(self.all.base, name)
        done = node.run("metro2", "export", str(path), profile=self.write("profile.yaml", profile), vault=True, only="RICH", record=True,
                        check=False, **options)
        lines = [line for line in path.read_text().split("\n") if line[4:5] == "1"] if path.exists() else []
        expect(len(lines) == 1, f"{name}: {done.stdout}{done.stderr}")
        return lines[0]


def usual_keys(consortium: Consortium) -> None:
    """The first buyer may read only the debts that it is a party to."""
    node = consortium["north"]
    pathlib.Path(node.dir).rename(node.dir + ".all")
    consortium.tool("keygen", node.dir, "--member", "north", "--address", f"127.0.0.1:{node.port}", "--roles", node.roles, "--seats", "2")


def load(o: Office) -> None:
    for node, name in ((o.acme, "cards"), (o.north, "bought"), (o.south, "resold")):
        node.run("policy", "publish", o.write("policy.yaml", POLICY.format(name=name, more=NOTICE if node is o.north else REMINDER)))
    rows = "".join(f"{number},Ann,Able,{i + 1} Elm Street,Tulsa,OK,74103,{1940 + i // 336}-{i // 28 % 12 + 1:02}-{i % 28 + 1:02},"
                   f"{today(-400)},{today(-200)},700.00,Acme Bank\n" for i, number in enumerate((*SPECIAL, *o.plain)))
    o.acme.run("import", o.write("debts.csv", "number,first,last,street,city,state,zip,born,day,due,amount,creditor\n" + rows),
               map=o.write("map.yaml", MAP), take_over=today(-40))
    o.post(o.acme, "AGREEMENT_AMEND", "RICH", -40, rate_bp=3650, from_on=today(-40))
    o.post(o.acme, "CHARGE", "RICH", -40, bucket="fee", amount_minor=3500, clause="7", authority="contract", due_on=today(-40))
    o.acme.run("day", "close", until=today(-31))
    o.post(o.acme, "PAYMENT", "RICH", -30, payment="p1", amount_minor=1000)
    o.post(o.acme, "CEASE_COMMUNICATION", "CEASED", -30, written="true")
    o.post(o.acme, "ATTORNEY_REPRESENTED", "CEASED", -30)
    o.post(o.acme, "PAYMENT", "PAID", -30, payment="p2", amount_minor=70000)
    o.post(o.acme, "PAYMENT", "BOUNCES", -30, payment="p3", amount_minor=2500)
    o.post(o.acme, "IDTHEFT_REPORT", "STOLEN", -30)
    o.acme.run("day", "close", until=today(-3))
    o.acme.run("vault", "attach", "RICH", o.write("contract.txt", "The card agreement"), kind="contract")


def offer(o: Office) -> None:
    numbers = o.write("numbers.txt", "\r\n".join((*SPECIAL, *o.plain, "NOBODY", "RICH")))
    trial = o.sale(o.acme, "offer", "north", file=numbers, sale="spring", dry_run=True, code=8)
    by_stage = o.sale(o.acme, "offer", "north", stage="internal", dry_run=True, code=8)
    expect(by_stage["sales"][0]["debts"] == trial["sales"][0]["debts"], f"by stage: {by_stage}")
    expect(o.acme.ask("sale", "list") == [], "a dry run offers debts")
    for _ in range(2):
        result = o.sale(o.acme, "offer", "north", file=numbers, sale="spring", code=8)
        reasons = {row["debt"]: row["reason"] for row in result["left_out"]}
        expect(set(reasons) == {"PAID", "STOLEN", "NOBODY"} and "paid" in reasons["PAID"] and "hold" in reasons["STOLEN"], f"left out: {reasons}")
        expect([row["debts"] for row in result["sales"] + trial["sales"]] == [len(o.plain) + 4] * 2, f"offered: {result['sales']}")
    expect("another member" in o.sale(o.acme, "offer", "south", "RICH", code=6)["left_out"][0]["reason"], "a debt is offered twice")
    o.sale(o.acme, "withdraw", "spring", "KEPT")
    expect(f"acme offers to sell you {len(o.plain) + 3} debts" in o.tasks(o.north), f"no task shows the offer: {o.tasks(o.north)}")
    o.sale(o.acme, "offer", "south", "KEPT", sale="single")
    expect(o.sale(o.south, "decline")["sales"][0]["state"] == "declined", "the buyer cannot decline")
    o.all.agree()
    expect(o.acme.ask("sale", "show", "single")[0]["state"] == "declined", "the seller does not learn of the refusal")


def accept(o: Office, rng: random.Random) -> None:
    """The first try is killed somewhere on its way."""
    expect("look at it again" in o.sale(o.north, "accept", "spring", debts=2, code=6)["error"]["text"], "more debts are bought than were seen")
    expect("no policy" in o.sale(o.north, "accept", policy="unknown", code=3)["error"]["text"], "a debt is bought that cannot be opened")
    with subprocess.Popen(o.north.command("sale", "accept"), env=o.all.environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as first:
        time.sleep(rng.uniform(0, sized(0.6, 8)))
        first.kill()
    wait_until(lambda: [row["state"] for row in o.sale(o.north, "accept", "spring")["sales"]] == ["bought"], 120, "the personal data")
    mine = [row for row in o.north.ask("query", limit=10000) if row["owner"] == "north"]
    expect(len(mine) == len(o.plain) + 3, f"the buyer has {len(mine)} debts")
    expect("bought" not in o.tasks(o.north) and "offers" not in o.tasks(o.north), "a task stays")


def as_it_was(o: Office, node: Node, before: Row, chain: str) -> None:
    debt = node.ask("case", "show", "RICH")
    same = ("principal_minor", "interest_minor", "fee_minor", "owed_minor", "due_on", "commenced_on", "debt_id")
    expect(debt["owner"] == node.member and all(debt[key] == before[key] for key in same), f"{[(key, debt[key], before[key]) for key in same]}")
    expect(debt["chain_of_title"] == chain, debt["chain_of_title"])
    person = {row["name"]: row["value"] for row in node.ask("vault", "get", "RICH", purpose="test")}
    expect(person["street"] == "1 Elm Street" and person["original_creditor"] == "Acme Bank" and "creditor_name" not in person, f"{person}")
    expect([row["kind"] for row in node.ask("vault", "list", "RICH")] == ["contract"], "the document stays behind")


def collect(o: Office) -> None:
    def denials(node: Node, number: str) -> str:
        return node.run("permit", number, "--set", "channel=letter", "--set", "marks=disclosed", act="contact", check=False).stdout

    expect("RF-08" in denials(o.north, "CEASED") and "RF-10" in denials(o.north, "CEASED"), "a protection stays behind")
    expect("AM-01" in denials(o.acme, "LATER"), "the seller may still collect")
    o.post(o.north, "CONTACT_ATTEMPT", "RICH", -2, channel="call", outcome="conversation")
    o.acme.run("day", "close", until=today(-2))
    o.all.agree()
    notice = next(row for row in o.north.ask("work", "--for", "letters", check=False)["letters"] if row["number"] == "RICH")
    wanted = {"original_creditor": "Acme Bank", "itemised_on": today(-30), "itemised": "732.00", "interest": "20.30", "owed": "752.30"}
    expect(wanted.items() <= notice.items(), f"the validation notice does not go back to the last payment: {notice}")
    working = {row["number"] for row in o.acme.ask("work") if row.get("kind") == "reminder"}
    expect("KEPT" in working and not working & {"RICH", "LATER", *o.plain}, f"the seller reminds {working}")


def report(o: Office, first: str) -> None:
    sold = o.tradeline(o.acme, "sold.txt", previous=pathlib.Path(o.all.base, "first.txt"))
    expect(sold[150:152] == "AH" and int(sold[154:172]) == 0 and "K22NORTH CAPITAL" in sold, f"the creditor reports {sold}")
    own = o.tradeline(o.north, "own.txt")
    expect(own[123:125] == "93" and int(own[154:163]) > 700 and "K1ACME BANK" in own, f"the buyer reports {own}")
    expect(own[189:197] == first[189:197] and own[205:213] == first[205:213], f"the delinquency or the last payment has moved: {own}")


def lists(o: Office) -> None:
    # The buyer's own invoice has the number of a debt that it bought, and its list has none of those.
    head = "Invoice,Customer No,Customer,Invoice Date,Due Date,Balance\n"
    terms = {"policy": "bought", "currency": "USD"}
    o.north.run("reconcile", o.write("list.csv", head + f"A-0,C1,Bea Baker,{today(-9)},{today(5)},55.00\n"), "--yes", "--class", "consumer", **terms)
    owed = sorted(row["owed_minor"] for row in o.north.ask("query", limit=10000) if row["owner"] == "north" and row["number"] in ("A-0", "A-1"))
    expect(owed == [5500, 70000, 70000], f"the buyer's list changes what it bought: {owed}")
    rows = f"A-0,C1,Bea Baker,{today(-9)},{today(5)},55.00\nA-1,C2,Ann Able,{today(-400)},{today(-200)},650.00\n"
    o.north.run("reconcile", o.write("list.csv", head + rows), "--yes", "--class", "consumer", **terms)
    owed = sorted(row["owed_minor"] for row in o.north.ask("query", limit=10000) if row["owner"] == "north" and row["number"] in ("A-0", "A-1", "A-2"))
    expect(owed == [5500, 65000, 70000, 70000], f"a row of the buyer's list does not find the debt that it bought: {owed}")
    rows = "".join(f"{number},C-{number},Ann Able,{today(-400)},{today(-200)},700.00\n" for number in ("A-1", "KEPT", "STOLEN"))
    o.acme.run("reconcile", o.write("list.csv", head + rows), "--yes", "--class", "consumer", check=False, **terms | {"policy": "cards"})
    expect([row["stage"] for row in o.acme.ask("query", limit=10000) if row.get("number") == "A-1" and row["owner"] == "acme"] == ["sold"],
           "the seller's list opens the debt again")


def paid_to_the_seller(o: Office) -> None:
    def owed() -> int:
        o.all.agree()
        o.north.run("work", "--for", "letters", "--csv", check=False)
        return int(o.north.ask("case", "show", "LATER")["owed_minor"])

    o.acme.run("pay", "LATER", "120.00", ref="c1")
    o.acme.run("pay", "LATER", "30.00", ref="c2")
    expect([owed(), owed()] == [55000, 55000], "a payment to the seller does not lower the debt exactly once")
    o.post(o.acme, "PAYMENT_REVERSAL", "LATER", payment="c2", reason="bounced")
    expect(owed() == 58000, "a check that came back still counts")
    expect("you hold 120.00 USD" in o.tasks(o.acme) and "too much" not in o.tasks(o.acme), o.tasks(o.acme))
    refund = o.acme.run("customer", "refund", "LATER", "120.00", check=False).stderr
    expect("belongs to its buyer" in refund, f"the seller refunds money that is not its own: {refund}")
    o.sale(o.acme, "forward")
    expect("you hold" not in o.tasks(o.acme) and owed() == 58000, "the money is not passed on")


def money_goes_back(o: Office) -> None:
    """A refund of money that was passed on, and a check from before the sale, both leave the buyer's balance too low."""
    def told() -> list[str]:
        return [" ".join(re.findall(r"(\S+) USD went back", o.tasks(node))) for node in (o.acme, o.north)]

    expect(told() == ["", ""], f"the buyer is asked about what its office follows: {told()}")
    o.acme.run("submit", "REFUND_PAID", "--set", "amount_minor=12000", case="LATER", ref="bank-1", date=today(), check=False)
    o.post(o.acme, "PAYMENT_REVERSAL", "BOUNCES", payment="p3", reason="bounced")
    expect(told() == ["145.00", "145.00"], f"not both are told: {told()}")
    returned = {row["number"]: row["returned_minor"] for row in o.acme.ask("sale", "show", "spring") if row.get("returned_minor")}
    expect(returned == {"LATER": 12000, "BOUNCES": 2500}, f"the debts are not named: {returned}")
    o.post(o.north, "ADJUSTMENT", "BOUNCES", reason="error", bucket="principal", amount_minor=2500)
    expect(told() == ["145.00", "120.00"] and o.north.ask("case", "show", "BOUNCES")["owed_minor"] == 70000, f"after the adjustment: {told()}")
    o.post(o.north, "ADJUSTMENT", "LATER", reason="error", bucket="principal", amount_minor=0)
    expect(told() == ["145.00", ""], f"the buyer cannot say that its balance is right: {told()}")


def paid_to_both(o: Office) -> None:
    """Two equal payments of one day both count, unless the buyer has used the seller's reference."""
    o.north.run("pay", "A-2", "40.00", ref="own")
    o.north.run("pay", "A-2", "15.00", ref="c4")
    before = int(o.north.ask("case", "show", "A-2")["owed_minor"])
    o.acme.run("pay", "A-2", "40.00", ref="c3")
    o.acme.run("pay", "A-2", "15.00", ref="c4")
    o.all.agree()
    said = o.north.run("work", "--for", "letters", "--csv", check=False).stderr
    expect(o.north.ask("case", "show", "A-2")["owed_minor"] == before - 4000, "a payment to the seller is taken for the buyer's own")
    expect("recorded an equal one" in said, f"the buyer is not warned: {said}")
    o.sale(o.acme, "forward")


def by_raw_entries(o: Office) -> None:
    case = o.acme.ask("case", "show", "KEPT")["case"]
    o.post(o.acme, "DEBT_SALE", "KEPT", buyer="north")
    o.all.agree()
    expect([row["answer"] for row in o.north.ask("work", "approvals")] == [f"tally sale accept {today()} {case}"], "the offer is no approval")
    o.post(o.north, "DEBT_SALE_ACCEPT", case)
    expect("must still be opened" in o.tasks(o.north), "no task asks for the debt to be opened")
    wait_until(lambda: o.sale(o.north, "accept", today())["sales"][0]["state"] == "bought", 60, "the personal data")
    expect(o.north.ask("case", "show", "KEPT")["owed_minor"] == 70000, "the debt is not open")


def resell(o: Office) -> None:
    """The buyer offers on its pages, and the next one accepts through the API."""
    before = o.north.ask("case", "show", "RICH")
    with serving.Server(o.north) as north, serving.Server(o.south) as south:
        page = paging.sign_in(north).get("/").follow("Money").follow("Sales of debts").has("spring", "Bought")
        expect(any(link.startswith("/sales/debts.csv") for link in page.links), "no link leads to a sale's debts")
        form = {"buyer": "south", "file": ("numbers.txt", b"RICH\nNOBODY\n"), "sale": "autumn"}
        page.submit("Check the debts", **form).has("Nothing is offered yet", "NOBODY").submit("Offer the debts", **form).has("autumn: 1 debt")
        o.all.agree()
        client = south.client()
        expect(client.get("/v1/sales")["data"][0]["next"] == "accept", "the API does not list the offer")
        client.post("/v1/sale-acceptances", sale="autumn", debts=1)
        o.sale(o.north, "offer", "south", "A-2", sale="small")
        o.sale(o.north, "offer", "south", "A-3", sale="unwanted")
        o.all.agree()
        page.visitor.get("/sales").submit("Withdraw the offer unwanted").has("Withdrawn")
        o.all.agree()
        paging.sign_in(south).get("/sales").submit("Buy 1 debt").has("small: 1 debt").lacks("Buy 1 debt")
        expect(o.south.ask("case", "show", "A-2")["owner"] == "south", "the page buys nothing")
    wait_until(lambda: o.sale(o.south, "accept", "autumn")["sales"][0]["state"] == "bought", 60, "the personal data")
    as_it_was(o, o.south, before, f"acme to north on {today(-2)}; north to south on {today(-1)}")
    expect(o.tradeline(o.north, "deleted.txt", previous=pathlib.Path(o.all.base, "own.txt"))[123:125] == "DA", "a debt buyer keeps its tradeline")
    dossier = pathlib.Path(o.all.base, "dossier.html")
    o.south.run("case", "dossier", "RICH", out=dossier)
    o.south.run("case", "dossier", verify=dossier)
    expect("Not itemi" not in dossier.read_text() and "acme" in dossier.read_text(), "the dossier lacks the balance or the first owner")


def under_rules_17(build: str) -> None:
    """The buyer's only AGREEMENT would open the debt as paid."""
    with Consortium(build, MEMBERS[:1], rules=17) as consortium:
        consortium.start()
        acme = consortium["acme"]
        expect(acme.ask("sale", "list") == [], "sales cannot be listed")
        for words in (("offer", "north", "A-1"), ("accept",)):
            expect("rules 17 are too old" in acme.run("sale", *words, check=False).stderr, f"sale {words[0]} is not refused")


def sale(build: str, rng: random.Random) -> None:
    with Consortium(build, MEMBERS, after_keys=usual_keys, seats=2, genesis_options=("--first-date", today(-41))) as consortium:
        consortium.start()
        o = Office(consortium)
        load(o)
        before = o.acme.ask("case", "show", "RICH")
        first = o.tradeline(o.acme, "first.txt")
        offer(o)
        accept(o, rng)
        as_it_was(o, o.north, before, f"acme to north on {today(-2)}")
        collect(o)
        report(o, first)
        lists(o)
        paid_to_the_seller(o)
        money_goes_back(o)
        paid_to_both(o)
        by_raw_entries(o)
        resell(o)
        for node in consortium.nodes:
            node.run("book", "check")
    under_rules_17(build)
