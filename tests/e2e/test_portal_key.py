"""The portal's key writes only what a debtor can, reports tell its entries from the staff's, and older ledgers get it."""
import pathlib
import shutil

from consortium import Consortium, expect, wait_until
from portaling import Lender
from receivables import same
from serving import today

DEBTS = (("A-1", "C1", "Maya Able", 45, "100.00"), ("B-1", "C2", "Luis Baker", 45, "200.00"))
URL = "https://pay.example.com"


def submit(node, key, kind, number, **fields):
    words = [word for name, value in fields.items() for word in ("--set", f"{name}={value}")]
    return node.run("submit", kind, "--case", number, "--date", today(), *words, key=f"{node.dir}/keys/author-{key}.key", check=False)


def self_service(node):
    for kind, fields in (("ADJUSTMENT", {"amount_minor": -100}), ("CANCEL_DEBT", {}), ("HOLD_RELEASE", {"hold": "manual"}),
                         ("PAYMENT", {"payment": "p0", "amount_minor": 100, "method": "cash"})):
        done = submit(node, "portal", kind, "A-1", **fields)
        same(done.returncode, 5, f"{kind} by the portal's key: {done.stderr}")
    for key, number, minor in (("portal", "A-1", 10000), ("main", "B-1", 20000)):
        for kind, fields in (("PROMISE_TO_PAY", {"pay_by_on": today(3)}), ("PAYMENT", {"payment": "p1", "method": "card"})):
            done = submit(node, key, kind, number, amount_minor=minor, **fields)
            same(done.returncode, 0, f"{kind} by the key {key}: {done.stderr}")
        authors = {event.get("person") for event in node.ask("case", "timeline", number)["events"]}
        same("the customer, on the portal" in authors, key == "portal", f"the portal in the timeline of {number}")
    total = next(row for row in node.ask("report", "portfolio", by="week") if row.get("total"))
    same([total[name] for name in ("resolved", "resolved_without_staff", "without_staff_minor")], [2, 1, 10000], "resolved")
    rows = {row["collector"]: row["promises"] for row in node.ask("report", "portfolio", by="collector")}
    same(rows["(customers, on the portal)"], 1, "promises on the portal")


def opens_no_connection(node):
    for key, refused in (("portal", True), ("main", False)):
        said = node.run("connect", "finish", "books", "http://localhost:8765/?code=1&state=1", key=f"{node.dir}/keys/author-{key}.key", check=False).stderr
        same("cannot get the key of the connections' secrets" in said, refused, f"whether the key {key} is refused: {said}")


def set_up(node):
    portal, sender = pathlib.Path(node.dir, "portal.yaml"), pathlib.Path(node.dir, "send.yaml")
    expect(f'url: "{URL}"' in portal.read_text() and f'portal: "{URL}"' in sender.read_text(), "tally init has not set the address")
    portal.write_text(portal.read_text() + "phone: (518) 555-0199\n")
    before = portal.read_text(), sender.read_text()
    same(node.run("portal", "setup", f"{URL}/path", check=False).returncode, 2, "an address with a path")
    node.run("portal", "setup", "https://help.example.com")
    same((portal.read_text(), sender.read_text()), tuple(text.replace(URL + '"', 'https://help.example.com"') for text in before), "settings")
    expect(node.ask("portal", "link", "A-1")["link"].startswith("https://help.example.com/l/"), "a link has the old address")
    key = pathlib.Path(node.dir, "keys/author-portal.key")
    key.unlink()
    expect("Add the key" in node.run("portal", check=False).stderr, "the portal starts without its key")
    shutil.copy(key.with_name("author-serve.key"), key)
    expect("exactly the rights" in node.run("portal", check=False).stderr, "the portal starts with a stronger key")


def older_ledger(build):
    with Consortium(build, (("acme", "creditor"),), rules=14, seats=1) as ledger:
        node = ledger["acme"]
        expect("start the node" in node.run("portal", "setup", URL, check=False).stderr, "an unknown key is trusted")
        ledger.start()
        expect("not on the ledger yet" in node.run("portal", "setup", URL, check=False).stderr, "rules 14 have the key")
        said = node.run("members", "propose", "--replace", node.dir, "--rules", "15").stderr
        expect("'portal' of acme is left out" in said, f"nobody is told that the key must wait: {said}")
        key = f"{node.dir}/keys/author-portal.key"
        wait_until(lambda: "left out" not in node.run("members", "propose", "--replace", node.dir, check=False).stderr, 60, "rules 15")
        wait_until(lambda: node.run("status", key=key, check=False).returncode == 0, 60, "the key")


def portal_key(build, rng):
    with Lender(build, "--portal", URL) as lender:
        lender.load(DEBTS)
        self_service(lender.node)
        opens_no_connection(lender.node)
        set_up(lender.node)
    older_ledger(build)
