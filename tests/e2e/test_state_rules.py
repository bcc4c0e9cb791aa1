"""A blocked placement is on Today and in the summary, and two members lift it on their pages."""
import contextlib
import pathlib
import re

import paging
from consortium import Consortium, expect
from one_member import written
from serving import Server
from small import EXAMPLES
from test_everyday import day

CASE = "1".zfill(32)
PAGE = "/settings/state-rules"


def block(creditor, agency):
    policy = pathlib.Path(EXAMPLES, "policies", "us-consumer-third-party.yaml").read_text(encoding="utf-8")
    policy = re.sub(r", agency-b: 1|(?m:^waiting:.*|^ +wait: false.*)", "", policy)  # no step waits for a letter
    creditor.run("policy", "publish", written(creditor, "third.yaml", policy))
    creditor.run("day", "close", "--until", day(-61))
    agency.run("submit", "PLACEMENT_STANDING", "--date", day(-60), "--set", "accepts=true")
    terms = ("policy=us-consumer-third-party", "jurisdiction=US-NY", "debt_class=consumer", "currency=USD", "principal_minor=90000",
             f"opened_on={day(-60)}", f"due_on={day(-60)}")
    creditor.run("submit", "AGREEMENT", "--case", CASE, "--date", day(-60), *(f"--set={term}" for term in terms))
    creditor.run("day", "close", "--until", day(-5))


def state_rules(build, _):
    with Consortium(build, (("creditor", "creditor,servicer"), ("agency-a", "agency")), seats=1) as ledger, contextlib.ExitStack() as servers:
        ledger.start()
        creditor, agency = ledger["creditor"], ledger["agency-a"]
        block(creditor, agency)
        settings = {node: written(node, f"{node.member}/send.yaml", "run:\n  close_days: false\n") for node in (creditor, agency)}
        summary = " ".join(creditor.run("run", "--summary", config=settings[creditor]).stdout.split())
        expect("1 debt for 900.00 USD is blocked: placement waits" in summary and PAGE in summary, summary)

        ours, theirs = (paging.sign_in(servers.enter_context(Server(node)), "admin") for node in (creditor, agency))
        page = ours.get("/").has("900.00", "Adopt the state rule tables.").follow("is blocked").has("No lawyer has reviewed", "1 debt blocked")
        page.submit("Adopt all 52 tables", 422)
        page.submit("Adopt all 52 tables", accept="yes")
        creditor.run("run", "--once", config=settings[creditor], check=False)
        ours.get(PAGE).has("1 of 2 approvals", "You have approved")
        ledger.agree()
        theirs.get(PAGE).has("You may not collect: no table").submit("Approve", accept="yes")
        agency.run("run", "--once", config=settings[agency], check=False)
        theirs.get(PAGE).has("until you enter your license").lacks("Proposed:", "Adopt all")
        ledger.agree()
        creditor.run("day", "close", "--until", day(-4))
        expect(creditor.ask("case", "show", CASE)["stage"] == "placed", "the debt is not placed")
