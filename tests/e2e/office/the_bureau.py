"""A bureau finds tradelines, disputes them with a letter, and reads each of the four outcomes; the furnisher answers from Today.

It needs two members, so it has a ledger of its own.  The bureau's clerk works on a phone."""
import types
from typing import Any

import reporting_pair
from browsing import NARROW, WIDE
from consortium import expect, wait_until
from reporting_pair import CONSUMERS, LETTER
from test_office_browser import Worker

# What the consumer says, what the furnisher chooses, and what the bureau then reads.
DISPUTES = (("It is paid", "Verified: it is right", "says that the tradeline is right as reported"),
            ("The amount is wrong", "Modified: it needs", "The furnisher corrected the tradeline"),
            ("The account is not theirs", "Delete it: it is wrong", "asks you to delete the tradeline"),
            ("It comes from identity theft", "Delete it as fraud", "the debt comes from fraud"))


def open_dispute(clerk: Any, pair: reporting_pair.Pair, place: int) -> None:
    _, first, last, born = CONSUMERS[place]
    clerk.go("/").open("Find a tradeline")
    if place % 2 == 0:
        clerk.type("Account number", pair.numbers[last]).press("Find the account")
    else:
        clerk.type("Name", f"{first} {last}").type("Date of birth", born).press("Find the consumer")
    if place == 0:
        clerk.check("bureau-search")
    clerk.open(last.upper()).sees("Kind of account", "$900.00", f"{place + 1} MILL ROAD")
    if place == 0:
        clerk.check("bureau-tradeline")
    clerk.open("Open a dispute").choose(DISPUTES[place][0]).type("The consumer’s own words", f"{first} writes that this is wrong.")
    clerk.attach("Letter or other document", LETTER)
    if place == 0:
        clerk.check("bureau-dispute-form")
    clerk.press("Open the dispute").sees("The dispute is open", "days left", LETTER[0])


def answer(manager: Any, place: int) -> None:
    _, first, last, _ = CONSUMERS[place]
    manager.go("/").open(f"Open {first} {last}")
    wait_until(lambda: f"{first} writes that this is wrong." in manager.go(manager.tab.url).text and LETTER[0] in manager.text,
               60, "the consumer's words at the furnisher")
    expect(manager.download(LETTER[0]) == LETTER[1], "the furnisher gets another letter")
    manager.choose(DISPUTES[place][1])
    if place == 1:
        manager.tab.get_by_text("correct reported fields").click()
        manager.type("If it is modified: lower the balance by", "25.00").type("City", "Waco").check("furnisher-dispute")
    manager.press("Send the answer").sees("The bureau has your answer")


def read_outcomes(clerk: Any, pair: reporting_pair.Pair) -> None:
    clerk.go("/").sees("Verified", "Modified", "Deleted", "Deleted as fraud").check("bureau-today")
    for place, (_, _, meaning) in enumerate(DISPUTES):
        clerk.open("Dispute ").sees(meaning, CONSUMERS[place][2].upper())
        if place == 1:
            wait_until(lambda: "waco" in clerk.go(clerk.tab.url).text.lower(), 60, "the corrections at the bureau")
            clerk.check("bureau-dispute")
        clerk.press("Mark as passed on")
        pair.consortium.agree()
    clerk.sees("No consumer waits for a result")


def steps(office: Any) -> None:
    with reporting_pair.reported(office.member.node.consortium.build) as pair:
        at_bureau, at_furnisher = (types.SimpleNamespace(chromium=office.chromium, server=server) for server in (pair.bureau, pair.furnisher))
        clerk = Worker(at_bureau, "manager", "Bureau Manager", NARROW)
        manager = Worker(at_furnisher, "manager", "Credit Manager", WIDE)

        clerk.go("/").sees("5 to answer").open("creditor,").check("bureau-file")
        expect(clerk.download("Download the file") == pair.file, "the bureau's file is not what the creditor wrote")
        clerk.press("Accept the rest").sees("Tradelines accepted: 5")
        for place in range(len(DISPUTES)):
            open_dispute(clerk, pair, place)
        pair.consortium.agree()
        for place in range(len(DISPUTES)):
            answer(manager, place)
        pair.consortium.agree()
        read_outcomes(clerk, pair)
        clerk.menu("Furnishers").open("creditor").sees("75.0%", "3 of 4").check("bureau-furnisher")
        manager.go("/compliance/bureaus").open("Deleted").sees("P-3", "P-4").check("furnisher-deleted")
        for worker in (clerk, manager):
            worker.tab.context.close()
