"""Over a week's vacation, the first admin is warned once before sending stops and told once when it has, with links to the pages."""
import re

import paging
import serving
from consortium import expect
from receivables import same
from routine import ZONE, has
from sending import invoice, sender, text_of

OWNER = "robin@example.com"
SOON, STOPPED = "Sending to customers stops soon", "Sending to customers has stopped"


def alerts(m, day, hour=10):
    """One round; gives the owner's new emails but the summary."""
    before = len(m.server.messages)
    m.go(day, hour)
    m.round()
    mine = [one for one in m.server.messages[before:] if one.recipients == [OWNER]]
    for text in (text_of(one).replace("\r", "") for one in mine):
        expect("tally " not in text and "\\u" not in text, f"an email names a command, or has an escape: {text}")
        expect(re.search(r"(?m)^ *http://\S+$", text), f"no link has a line of its own: {text}")
        expect(all("http://" in line or line == "nothing" for line in re.findall(r"(?m)^- (.*(?:\n  .*)*)", text)), f"a line has no link: {text}")
    return [(one.parsed["Subject"], " ".join(text_of(one).split())) for one in mine if "Collections at" not in one.parsed["Subject"]]


def today(visitor):
    visitor.cookie = ""
    return visitor.get("/sign-in").submit("Sign in", login=OWNER, password=paging.PASSWORD)


def run_stops(build, _):
    with sender(build) as m:
        m.set("max_age: {list: 6}", "daily_cap: 5", "run: {settle_seconds: 0}")
        m.load([invoice(n, n) for n in range(1, 5)])
        server = serving.Server(m.node)
        server.environment = m.environment | {"TZ": ZONE}
        with server:
            owner = paging.Visitor(server)
            link = m.node.ask("staff", "add", OWNER, name="Robin", role="admin")["link"]
            owner.get(link[link.index("/welcome/"):]).submit("Save and sign in", password=paging.PASSWORD, password_again=paging.PASSWORD)
            (subject, text), = alerts(m, 0)
            has(subject + text, SOON, "close to the limit of 5 messages", "/settings/limits")
            has(" ".join(text_of(m.server.messages[-1]).split()), "BEFORE YOU GO AWAY", "stops on Monday, Jun 9")
            same(alerts(m, 3), [], "alerts on Thursday, while the list is fresh")
            same(alerts(m, 4), [], "an email beside Friday's summary")
            has(" ".join(text_of(m.server.messages[-1]).split()), "NEEDS A PERSON", "stops on Monday, Jun 9", "newer list of invoices", "/money")
            today(owner).has("Sending stops on Monday, Jun 9", "Upload a file")
            same(alerts(m, 6), [], "a second warning")
            (subject, text), = alerts(m, 7)
            has(subject + text, STOPPED, "is from Monday, Jun 2")
            same(alerts(m, 8) + alerts(m, 15), [], "alerts on later days")
            m.load([invoice(n, n) for n in range(1, 3)])
            today(owner).lacks("Sending stops")
            m.tally("pay", "INV-1", "40.00")
            has(" ".join(m.tally("run", "--summary").split()), "CAME IN - in the last 7 days: 1 payment, net 40.00 USD",
                "lists show 200.00 USD less")
        m.drop("lists/broken.csv", "no list at all\n")
        same(alerts(m, 15, 11), [], "alerts of a hold that may pass")
        (subject, text), = alerts(m, 15, 14)
        has(subject + text, STOPPED, "a dropped file")
        same(alerts(m, 16), [], "a second alert of that hold")
