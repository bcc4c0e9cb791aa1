"""A quarter is booked in Tryton, and the routine alone follows it, over kill -9 and a restore."""
import collections
import contextlib
import os
import re
import signal

from books import tryton
from books.driver import same
from books.firm import NAME, firm
from consortium import COMMAND_SECONDS, expect
from sending import text_of

DAYS, BACKUP, RESTORE = 91, 50, 53
NAMES = ("Alder", "Birch", "Cedar", "Dogwood", "Elm", "Fir", "Gum", "Hazel")


class Quarter:
    def __init__(self, f, rng):
        self.f, self.books, self.rng = f, f.books, rng
        self.customers = [f.customer(name) for name in NAMES]
        self.customer_of, self.checks, self.cards, self.touched = {}, [], [], set()
        self.counts, self.known = collections.Counter(), set()

    def open_invoice(self, fresh=False):
        """One that the member knows, and that nothing has happened to today; `fresh`: or ever."""
        choices = [(one, amount) for one, amount in self.books.balances().items()
                   if amount > 200 and one in self.known and not (fresh and one in self.touched)]
        if not choices:
            return None, 0
        invoice, amount = self.rng.choice(choices)
        self.known.discard(invoice)
        self.touched.add(invoice)
        return invoice, amount

    def part_of(self, amount):
        return amount if self.rng.random() < 0.6 else self.rng.randint(100, amount - 1)

    def bill(self):
        customer = self.rng.choice(self.customers)
        self.customer_of[self.f.invoice(customer, self.rng.randint(5000, 400000), late=-self.rng.choice((0, 10, 15)))] = customer

    def check_comes(self):
        invoice, amount = self.open_invoice()
        if invoice:
            self.checks.append(self.books.pay(invoice, self.part_of(amount), self.f.date(), ref=str(4000 + sum(self.counts.values()))))

    def check_is_matched_by_hand(self):
        invoice, amount = self.open_invoice(fresh=True)
        if invoice:
            self.books.reconcile([invoice], [self.books.receive(self.customer_of[invoice], amount, self.f.date())])

    def check_bounces(self):
        if self.checks:
            self.books.delete_payment(self.checks.pop())

    def credit_is_given(self):
        invoice, amount = self.open_invoice(fresh=True)
        if invoice:
            self.books.apply_credit(self.books.add_credit(self.customer_of[invoice], amount // 3, self.f.date()), invoice, amount // 3)

    def invoice_is_voided(self):
        invoice, _ = self.open_invoice(fresh=True)
        if invoice:
            self.books.void(invoice)

    def card_is_used(self):
        invoice, amount = self.open_invoice()
        if invoice:
            amount = self.part_of(amount)
            self.cards.append((invoice, amount, self.f.pay_by_card(invoice, amount)))

    def card_is_charged_back(self):
        if self.cards and self.cards[-1][0] in self.known:
            self.f.processor.charge_back(self.cards.pop()[2])

    def business(self, with_cards):
        acts = {self.bill: 5, self.check_comes: 2.2, self.check_is_matched_by_hand: 0.5, self.check_bounces: 0.3, self.credit_is_given: 0.4,
                self.invoice_is_voided: 0.3, self.card_is_used: 2 * with_cards, self.card_is_charged_back: 0.3 * with_cards}
        for act in self.rng.choices(list(acts), list(acts.values()), k=self.rng.randint(1, 3)):
            self.counts[act.__name__] += 1
            act()

    def crash(self):
        """Kills the routine and its commands while Tryton takes a payment, or else at some request."""
        process = self.f.member.begin("--once")
        self.books.fault("write" if self.rng.random() < 0.7 else "other", lambda: self.kill(process))
        process.communicate(timeout=COMMAND_SECONDS)
        self.books.faults.clear()

    def kill(self, process):
        self.counts["kills"] += 1
        with open(f"/proc/{process.pid}/task/{process.pid}/children", encoding="ascii") as children:
            for pid in (process.pid, *map(int, children.read().split())):
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGKILL)

    def day(self, number):
        f = self.f
        f.go(1, 8)
        self.business(with_cards=not BACKUP <= number <= RESTORE)
        if number == BACKUP - 1:
            self.card_is_used()
            f.back_up()
        if number == RESTORE:
            f.restore()
            f.node.run("send", "start")
        if number % 4 == 0:
            self.crash()
        read = len(f.member.server.messages)
        for hour in (10, 11):
            f.go(0, hour)
            f.member.round()
        f.ties(f"on day {number}")
        ours = [(one["invoice"], one["amount"]) for one in self.books.payments() if len(one["mark"] or "") == 20]
        same(sorted(ours), sorted(card[:2] for card in self.cards), f"the portal's payments in Tryton on day {number}")
        self.known = set(self.customer_of)
        self.read_mail(f.member.server.messages[read:])

    def read_mail(self, messages):
        owed = {self.f.numbers[one] for one, amount in self.books.balances().items() if amount}
        for message in messages:
            if re.search("reminder|past due|overdue", message.parsed["Subject"], re.IGNORECASE):
                self.counts["reminders"] += 1
                asked = set(re.findall(r"INV-\d+", text_of(message)))
                expect(asked <= owed, f"a reminder asks for {asked - owed}, which Tryton shows as paid")


def tryton_quarter(build, rng):
    with firm(build, lambda member: tryton.Books(member.home, member.node.environment, tryton.SERIES[0])) as f:
        f.node.run("connect", "write", NAME, account=f.books.account)
        quarter = Quarter(f, rng)
        for number in range(1, DAYS + 1):
            quarter.day(number)
        print(dict(quarter.counts))
        expect(all(quarter.counts[what] for what in ("kills", "reminders", "card_is_used")), "the quarter was too quiet")
