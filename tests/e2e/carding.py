"""The portal with the imitation card processor, on a clock that the test moves."""
import contextlib
import datetime
import pathlib
import sys
import time

import portaling
from consortium import expect
from debiting import STEPS_LEFT
from machine import HEAD

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "cli/demo"))
from processor import Processor, Rejected, signature

__all__ = ["Processor", "Rejected", "hosted", "page_for", "shop", "signature"]


def hosted(page, button, /, **values):
    """Presses the button that leaves for the processor, and gives the address of its page."""
    return page.submit(button, 303, **values).headers["Location"]


def page_for(s, **amounts):
    """The processor's page for a payment of these amounts, by account number."""
    visitor = s.portal.sign_in(next(iter(amounts)))
    if len(amounts) == 1:
        review = visitor.get(f"/pay?debt={visitor.debt[7:]}").submit("Review payment", amount=next(iter(amounts.values())))
    else:
        fields = {"amount-" + s.portal.case(number): amount for number, amount in amounts.items()}
        review = visitor.get("/pay").submit("Review payment", **fields)
    return hosted(review, "Continue to pay")


class Shop:
    def __init__(self, lender):
        self.lender, self.node, self.portal, self.processor = lender, lender.node, None, None
        self.seen = 0
        self.clock, self.first, self.ahead, self.day = lender.home / "clock", datetime.datetime.now(datetime.UTC).date(), 0, 0
        self.clock.write_bytes(bytes(STEPS_LEFT + 8))
        self.node.environment = {"LD_PRELOAD": f"{lender.build}/tests/e2e/libtally_faults.so", "TALLY_FAULTS": str(self.clock)}
        lender.environment.update(self.node.environment)
        self.go(0)

    def date(self, day):
        return self.first + datetime.timedelta(day)

    def go(self, day, hour=15):
        """To that hour in UTC.  A node doubts a clock that jumps by two weeks."""
        self.day = day
        self.ahead = datetime.datetime.combine(self.date(day), datetime.time(), datetime.UTC).timestamp() + hour * 3600 - time.time()
        with self.clock.open("r+b") as page:
            page.write(HEAD.pack(int(self.ahead * 1000), 0))

    def restart(self):
        self.portal.stop()
        self.portal.start(self.portal.port)

    def chores(self, number, resend=False):
        """Lets the portal's chores run to their end once: a page waits for their start, and the portal's stop for their end."""
        self.restart()
        visitor = self.portal.sign_in(number)
        self.restart()
        for event in self.processor.events[self.seen:] if resend else ():  # the portal did not listen while it stopped
            self.processor.send(event)
        self.seen = len(self.processor.events)
        return visitor

    def net(self, number):
        """What is owed, or below zero the credit."""
        case = self.node.ask("case", "show", number)
        return sum(case[f"{part}_minor"] for part in ("principal", "interest", "fee")) - case["unapplied_minor"]

    def owes(self, number, minor):
        net = self.net(number)
        expect(net == minor, f"{number} has the balance {net}, not {minor}")

    def entries(self, number, kind):
        return [row for row in self.node.ask("case", "history", number) if row["type"] == kind]

    def cards(self, *words):
        return self.node.ask("card", "list", *words)


@contextlib.contextmanager
def shop(build, debts, created=lambda lender: lender):
    """`created` gives the context in which the lender exists."""
    lender = portaling.Lender(build)
    one = Shop(lender)
    with created(lender), Processor(lender.home) as one.processor:
        lender.load(debts)
        one.processor.now = lambda: time.time() + one.ahead
        with portaling.Portal(lender.node, one.processor.settings()) as one.portal:
            one.processor.endpoint = one.portal.url + "/events/stripe"
            yield one
