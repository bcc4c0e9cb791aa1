"""From one member to two and to three, each by one invitation, one command and one approval per member; then both get placements."""
import contextlib
import json
import os
import pathlib
import re
import signal
import sqlite3
import subprocess

import paging
from agencies import same
from consortium import COMMAND_SECONDS, Consortium, Node, expect, free_ports, wait_until
from guesting import invited
from one_member import ends, fields, written
from serving import Server
from test_everyday import day
from test_rules_alone import INVOICES

FINGERPRINT = re.compile(r"(?:[0-9a-f]{4}-){5}[0-9a-f]{4}")
IN_COLLECTION = f"""    - entry: TAKEN_OVER
      body: {{owed_minor: {{column: amount}}, stage: internal, step_on: {day(-45)}, demand_until_on: {day(-31)}}}
"""
SCHEDULE = ("version: 1\ndebts: commercial\nremind_before_due: 7\nreminders: [5, 15]\ncall: 25\nfollow_up_every: 14\n"
            "minimum_balance: 5.00\nhandoff: none\n")
DEAD = "wrong, used, withdrawn or expired"


class Ledger(Consortium):
    """A creditor made by `tally init`, and whatever joins it."""

    def __init__(self, build):
        super().__init__(build, (("acme", "creditor,servicer"),))
        self.environment |= {"XDG_CONFIG_HOME": os.path.join(self.base, "config"), "TZ": "UTC"}
        self.genesis = os.path.join(self.base, "acme", "genesis.tally")
        self.children, self.joined = [], []

    def create(self):
        acme = self["acme"]
        self.tool("init", "acme", "--policy", "us-commercial", "--dir", acme.dir, "--address", f"127.0.0.1:{acme.port}",
                  "--first-day", day(-4))
        settings = pathlib.Path(acme.dir, "send.yaml")
        settings.write_text(re.sub(r"(?m)^( *)#? *close_days: true", r"\1close_days: false", settings.read_text()))

    def __exit__(self, kind, error, trace):
        for child in self.children:
            child.kill()
            child.wait()
        for node in self.joined:  # `tally join` leaves their nodes running
            with contextlib.suppress(OSError):
                os.kill(int(pathlib.Path(node.dir, "data", "LOCK.tally").read_text()), signal.SIGKILL)
        super().__exit__(kind, error, trace)

    def newcomer(self, name):
        self.joined.append(Node(self, name, "agency", free_ports(1)[0]))
        return self.joined[-1]

    def background(self, name, argv):
        log = pathlib.Path(self.base, f"{name}.log")
        with log.open("w") as errors:
            self.children.append(subprocess.Popen(argv, env=self.environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                                  stderr=errors, text=True))
        return self.children[-1], log


def join_words(node, code, *more):
    return ["join", code, "--address", f"127.0.0.1:{node.port}", "--dir", node.dir, "--tallyd", node.program, *more]


def arrive(ledger, node, code, *more):
    """Starts `tally join`, and gives its process and the fingerprint that it shows."""
    process, log = ledger.background(f"join-{node.member}", [ledger.tally_path, *join_words(node, code, "--json", *more)])
    wait_until(lambda: FINGERPRINT.search(log.read_text()) or process.poll() is not None, 30, "a fingerprint")
    expect(process.poll() is None, log.read_text())
    return process, FINGERPRINT.search(log.read_text())[0]


def finished(ledger, process, name):
    said = process.communicate(timeout=COMMAND_SECONDS)[0]
    expect(process.returncode == 0, said + pathlib.Path(ledger.base, f"{name}.log").read_text())
    return json.loads(said)


def row_of(node, name):
    return next((row for row in node.ask("members", "joining") if row["member"] == name), {})


def voters(node):
    last = node.ask("members", "history")[-1]
    return last["members"], last["quorum"]


def shown(admin, text):
    wait_until(lambda: text in admin.get("/settings/joining").text, 30, f"the page to say {text!r}")
    return admin.get("/settings/joining")


def load(acme):
    rows = "".join(f"I{n},C{n},Shop {n},,{day(-100)},{day(-80)},{n}00000,840\n" for n in range(1, 25))
    acme.run("import", written(acme, "a.csv", "invoice,customer,name,tax,date,due,amount,currency\n" + rows),
             map=written(acme, "a.yaml", INVOICES + IN_COLLECTION), take_over=day(-4))


def refusals(acme, address):
    for words, said in ((("north", "--commission", "25"), "no other machine can reach"),
                        (("North", "--commission", "25", "--address", address), "lowercase"),
                        (("acme", "--commission", "25", "--address", address), "has or had a member"),
                        (("north", "--address", address), "enter the commission"),
                        (("north", "--commission", "0.25", "--address", address), "25 for a quarter"),
                        (("north", "--commission", "25", "--share", "10001", "--address", address), "0 to 10000"),
                        (("north", "--commission", "25", "--roles", "bureau", "--address", address), "leave both empty"),
                        (("north", "--commission", "25", "--days", "31", "--address", address), "1 to 30"),
                        (("north", "--commission", "25", "--address", "nowhere"), "a host and a port")):
        ends(acme.run("members", "invite", *words, "--no-wait", check=False), 2, said)


def dead_invitations(ledger, code, address, port):
    """While one invitation is open, none of the others gets an answer or leaves a directory."""
    acme, other = ledger["acme"], ledger.newcomer("other")
    codes = {name: acme.ask("members", "invite", name, "--no-wait", share=0, address=address, port=port)["invitation"]
             for name in ("late", "dropped")}
    acme.run("members", "withdraw", "dropped")
    late = pathlib.Path(acme.dir, "invitations", "late.json")
    late.write_text(json.dumps(json.loads(late.read_text()) | {"expires_s": 1}))
    # The server opens the port a moment after the first invitation is made.
    wait_until(lambda: ledger.tool(*join_words(other, codes["late"]), check=False).returncode != 12, COMMAND_SECONDS,
               "the inviter's port")
    for dead in (*codes.values(), code[:-64] + "0" * 32 + code[-32:]):
        ends(ledger.tool(*join_words(other, dead), check=False), 5, DEAD)
    expect("another ledger" in ledger.tool(*join_words(other, code[:-32] + "0" * 32), check=False).stderr, "the ledger is not pinned")
    ends(ledger.tool(*join_words(other, code[:-1]), check=False), 2, "not a whole invitation")
    expect(not os.path.exists(other.dir), "a refused invitation left a directory")
    same(row_of(acme, "late")["text"], "It has expired.", "an old invitation")
    return other


def second_by_pages(ledger, admin):
    acme, north = ledger["acme"], ledger.newcomer("north")
    new_port, port = free_ports(2)
    address = f"127.0.0.1:{new_port}"
    refusals(acme, address)
    form = {"member": "north", "commission": "25", "share": "3", "port": str(port)}
    admin.get("/settings").follow("Work with a partner").submit("Make the invitation", 422, **form).has("No other machine can reach")
    code = re.search(r"'(tally:\S+)'", admin.get("/settings/joining").submit("Make the invitation", address=address, **form).text)[1]
    admin.get("/settings/joining").has("not used yet").lacks(code[-64:-32])
    other = dead_invitations(ledger, code, address, port)

    process, fingerprint = arrive(ledger, north, code)
    process.kill()
    ends(ledger.tool(*join_words(other, code), check=False), 5, DEAD)
    ends(ledger.tool(*join_words(north, code, "--wait", "1"), check=False), 12, fingerprint, "commission of 25%", "run the same command")
    page = shown(admin, "north asks to join").has(fingerprint, "all debts", "every member's clients", "2 of 2 members", "share of 3", address)
    admin.get("/").has("north asks to join")
    page.submit("Approve north", 422).has("ompare the fingerprint")
    admin.post("/settings/joining", 422, step="approve", member="north", fingerprint="0" * 24, compared="yes")
    same(voters(acme), ("acme", 1), "the ledger before the approval")
    page.submit("Approve north", compared="yes")

    # The machine is away, and the ledger goes on.
    shown(admin, "The ledger runs without it")
    load(acme)
    same(voters(acme), ("acme, north (suspended)", 1), "the ledger while the machine is away")
    process, again = arrive(ledger, north, code)
    done = finished(ledger, process, "join-north")
    same((again, done["voters"], done["quorum"], "sign_in_link" in done), (fingerprint, 2, 2, True), "the second member")
    shown(admin, "It has joined").has("offers debts to north", "24 open debts moved")
    expect(f"address {address}\n" in pathlib.Path(acme.dir, "member.txt").read_text(), "the inviter's file has its old address")
    expect("sign_in_link" not in json.loads(ledger.tool(*join_words(north, code, "--json")).stdout), "a repeat made another admin")
    admin.get("/settings/schedule").has("Offer to an agency")
    return north, port


def third_by_commands(ledger, north, port):
    """North has no routine, so its command does the work."""
    acme, south = ledger["acme"], ledger.newcomer("south")
    code = acme.ask("members", "invite", "south", commission="30", share=3, port=port, days=1)["invitation"]
    process, fingerprint = arrive(ledger, south, code, "--listen", f"127.0.0.1:{south.port}")
    same(north.ask("members", "joining"), [], "what others see before the inviter approves")
    expect("nobody with that name" in acme.run("members", "admit", "south", "0" * 24, check=False).stderr, "a wrong fingerprint passed")
    acme.run("members", "admit", "south", fingerprint.upper(), "--no-wait")
    wait_until(lambda: row_of(north, "south"), 30, "the request to reach north")
    ends(north.run("members", "joining"), 0, fingerprint, "3 of 3", "clients")
    with Server(north) as server:
        paging.sign_in(server).get("/").follow("Review the request").has(fingerprint, "Approved by acme", "3 of 3").lacks("30%")
    same(voters(acme), ("acme, north", 2), "the ledger with one of two approvals")
    north.run("members", "admit", "south", fingerprint)
    same(finished(ledger, process, "join-south")["quorum"], 3, "the quorum of three")
    wait_until(lambda: row_of(acme, "south")["state"] == "joined", 30, "the policy to have south")
    same(north.ask("members", "joining", "--wait")[0]["state"], "joined", "north's approval")
    return south


def placements(acme, agencies):
    ends(acme.run("policy", "place", "south", "--commission", "30", "--share", "3"), 0, "Version", "offers debts to south")
    same(len(acme.ask("policy", "show")), 3, "versions of the policy after a repeat")
    acme.run("day", "close", "--until", day(-2))
    accepted = [len(agency.ask("placement", "accept", "--all")["entries"]) for agency in agencies]
    expect(sum(accepted) == 24 and min(accepted) > 0, f"the agencies got {accepted}")


def sights(acme, north):
    """The founder's keys shared one reporting database.  Now only the one with `audit` has other members' own records."""
    north.run("submit", "EXPERIMENT_END", *fields(entry_leaf=1), date=day(-1), check=False)
    server = os.path.join(acme.dir, "keys", "author-serve.key")
    wait_until(lambda: acme.status()["log_size"] == north.ask("status")["log_size"], 30, "the nodes to agree")
    for key in (acme.key, server, acme.key):
        acme.run("book", "check", key=key)
    seen = []
    for path in pathlib.Path(acme.dir, "records").glob("book-*.db"):
        with contextlib.closing(sqlite3.connect(path)) as db:
            seen += db.execute("SELECT count(*) > 0 FROM leaf WHERE type = 'EXPERIMENT_END'").fetchone()
    same(sorted(seen), [0, 1], "the founder's reporting databases that have the agency's own entry")


def for_guests(build):
    """For a guest with a share, the rule alone is added, on a day that fits the member's own steps."""
    with Ledger(build) as ledger:
        acme = ledger.start()["acme"]
        for name, steps in (("slow", "demand: 70\ndemand_deadline: 14\ncharge_off: 120\n"), ("kind", "demand: none\ndemand_deadline: none\ncharge_off: none\n")):
            acme.run("policy", "publish", written(acme, "s.yaml", f"schedule: {name}\n{SCHEDULE}{steps}"))
        load(acme)
        with Server(acme) as server:
            ends(acme.run("guest", "invite", "South Law", "law_firm", commission=30, share=1), 0, "once the daily routine runs")
            guest = invited(server, "North Recovery", "agency", "20", "--share", "1").accept()
            acme.run("run", "--once", check=False)
            acme.run("day", "close", "--until", day(-2))
            same(acme.ask("case", "show", "I1")["holder"], guest.id, "the holder of a debt that was open before")
            versions, said = acme.ask("policy", "show"), acme.ask("policy", "place")["text"]
            expect("policy slow offers debts" in said and "us-commercial offers debts" in said and "kind is unchanged" in said, said)
            same(acme.ask("policy", "show"), versions, "the policies after a repeat")
            page = paging.sign_in(server).get("/settings/schedule?policy=slow")
            same(next(one.get("value") for one in page.main.all("input") if one.get("name") == "handoff"), "85", "the day of the offer")
            button = next(next(form for form in page.main.all("form") if "Smallest debt" in form.text).all("button")).text
            page.submit(button, handoff="90").has("Day 90")


def behind_a_router(build):
    """The node that runs takes `listen` from its settings when it gets an address that is not this machine's."""
    with Ledger(build) as ledger:
        acme = ledger.start()["acme"]
        outer, inner = (f"127.0.0.1:{port}" for port in free_ports(2))
        public = pathlib.Path(acme.dir, "member.txt")
        public.write_text(public.read_text().replace(f"127.0.0.1:{acme.port}", outer))
        pathlib.Path(acme.dir, "tallyd.conf").write_text(f"listen: {inner}\n")
        acme.run("members", "propose", replace=acme.dir)
        wait_until(lambda: f"address={inner}" in pathlib.Path(acme.log).read_text(), 30, "the node to listen where its settings say")


def joining(build, _):
    for_guests(build)
    behind_a_router(build)
    with Ledger(build) as ledger:
        acme = ledger.start()["acme"]
        ledger.background("run", acme.command("run"))
        with Server(acme) as server:
            admin = paging.sign_in(server)
            paging.sign_in(server, "manager").post("/settings/joining", 403)
            wait_until(lambda: "is not running" not in admin.get("/settings").text, 30, "the routine")
            north, port = second_by_pages(ledger, admin)
            south = third_by_commands(ledger, north, port)
        placements(acme, (north, south))
        sights(acme, north)
