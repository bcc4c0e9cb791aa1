"""A customer for whom money waits gets no reminder, and an erasure reaches the bank register."""
import pathlib

from banks import bank, banker, inbox
from consortium import expect, wait_until
from office import ERASABLE
from receivables import ago, same

SCHEDULE = pathlib.Path(__file__).resolve().parents[2] / "docs" / "examples" / "schedules" / "invoices.yaml"
INVOICES = {"INV-1001": ("C1", 500), "INV-1002": ("C1", 700), "INV-1003": ("C2", 900)}


def reminded(node):
    return {row["number"] for row in node.ask("work")}


def pause(node):
    node.run("day", "close", until=ago(51))
    same(reminded(node), set(INVOICES), "before the money came")
    bank(node, [(50, "ALDER CAFE", 123)])
    same(reminded(node), {"INV-1003"}, "while it waits")
    expect("bank inbox: 1" in node.run("work").stderr, "the work list does not mention the inbox")
    same({row["number"] for row in node.ask("work", "next") if row["waits_for"] == "bank_inbox"}, {"INV-1001", "INV-1002"}, "next steps")
    (letter,) = node.ask("work", "--for", "letters")["letters"]
    same(bank(node, [(50, "ALDER CAFE", 123), (49, letter["payment_reference"], 1)])["entries"][0]["invoices"], "INV-1003",
         "a payment with the letter's reference")
    node.run("bank", "assign", inbox(node)["ALDER CAFE"]["entry"], "C1")
    same(reminded(node), set(INVOICES), "once it is posted")


def erasure(node):
    lines = [(50, "BIRCH TOOLS INV-1003", 900), (50, "ALDER CAFE INV-1001", 500)]
    bank(node, lines)
    bank(node, [(49, "BIRCH TOOLS INV-1003 AGAIN", 77)])
    bank(node, [(48, "RETURNED ITEM BIRCH TOOLS INV-1003 AGAIN", -77)])
    node.run("erasure", "request", "INV-1003", ground="consent")
    wait_until(lambda: "copies" in node.run("erasure", "attest", "--all", json=True, check=False).stdout, 30, "the attestation")
    same(bank(node, lines)["totals"][0]["known_minor"], 140000, "the same file after the erasure")
    same(sorted(entry["text"] for entry in node.ask("bank", "list")), ["", "", "", "ALDER CAFE INV-1001"], "the bank's texts")
    bank(node, [(40, "BIRCH TOOLS", 5)])
    same(inbox(node)["BIRCH TOOLS"]["candidates"], [], "candidates by the erased name")


def bank_people(build, _):
    with banker(build, INVOICES, SCHEDULE.read_text(encoding="utf-8").replace("schedule: invoices", "schedule: us-commercial")) as node:
        pause(node)
    with banker(build, INVOICES, ERASABLE) as node:
        erasure(node)
