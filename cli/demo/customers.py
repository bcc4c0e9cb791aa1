"""Scripted customers, and the accounting system and the bank that see their money.

Customers act only on messages that they got, and take the invoices and the amount from the text.
"""
import csv
import dataclasses
import datetime
import email.message
import email.utils
import enum
import io
import itertools
import mailbox
import random
import re
from collections.abc import Iterable, Sequence

from creditor import BILLING
from member import DemoError
from portal import Portal

DAY = datetime.timedelta(1)
TERMS = 30 * DAY
SHORT_CENTS = 5000
PLACES = ("Alder", "Birch", "Cedar", "Elm", "Hazel", "Juniper", "Linden", "Maple", "Rowan", "Willow")
TRADES = ("Bakery", "Dental", "Garage", "Printing", "Roofing", "Tools")
HEADING = ("Invoice", "Customer No", "Customer", "Email", "Phone", "Street", "City", "State", "ZIP", "Invoice Date", "Due Date",
           "Balance")


class Habit(enum.Enum):
    """The value is what the index page says."""

    FIRST = "pays after the first message"
    SECOND = "pays after the second message"
    THIRD = "pays after the third message"
    SHORT = "pays $50 too little, and the rest when reminded"
    DISPUTES = "disputes the invoice by reply"
    ASKS = "asks a question by reply, and pays"
    PROMISES = "promises by reply, confirms what the assistant understood, and pays"
    STOPS = "replies STOP, and pays after a letter"
    BOUNCES = "has a dead address, and pays after a letter"
    NO_EMAIL = "has no email, and pays after a letter"
    SILENT = "never answers"


# The first of these get the oldest invoices, so that their stories have time to unfold.
SPECIAL = (Habit.SILENT, Habit.DISPUTES, Habit.SHORT, Habit.STOPS, Habit.BOUNCES, Habit.NO_EMAIL, Habit.ASKS)
USUAL = (Habit.PROMISES, Habit.SECOND) + (Habit.FIRST, Habit.SECOND) * 3 + (Habit.THIRD, Habit.FIRST, Habit.SECOND, Habit.SILENT)
PAYS_AT = {Habit.FIRST: 1, Habit.SECOND: 2, Habit.THIRD: 3, Habit.SHORT: 1, Habit.ASKS: 1}
REPLIES = {Habit.DISPUTES: "We dispute this invoice. Half of the order never arrived.", Habit.STOPS: "STOP",
           Habit.ASKS: "We will pay this week. Could you send us your W-9?",
           Habit.PROMISES: "Sorry, this slipped past us. We will pay in 10 days."}
CONFIRMATION = "Yes, that is right."


@dataclasses.dataclass
class Invoice:
    number: str
    due: datetime.date
    cents: int


@dataclasses.dataclass
class Customer:
    number: int
    name: str
    habit: Habit
    invoices: list[Invoice]
    messages: int = 0
    paying: bool = False

    @property
    def address(self) -> str:
        return "" if self.habit is Habit.NO_EMAIL else self.name.lower().replace(" ", ".") + "@example.com"


@dataclasses.dataclass
class Payment:
    day: datetime.date
    customer: Customer
    numbers: list[str]
    cents: int


def make_customers(count: int, start: datetime.date, days: int) -> list[Customer]:
    """The last invoice falls due three weeks before the end."""
    rng = random.Random(1)
    names = [" ".join(words) for words in itertools.product(PLACES, TRADES)]
    rng.shuffle(names)
    numbers = itertools.count(1001)
    customers = []
    for n, habit in zip(range(count), itertools.chain(SPECIAL, itertools.cycle(USUAL)), strict=False):
        due = start + (n * max(days - 15, 0) // count - 7) * DAY
        invoices = [Invoice(f"INV-{next(numbers)}", due, rng.randrange(12000, 480000, 25)) for _ in range(1 + (n % 5 == 2))]
        customers.append(Customer(101 + n, names[n], habit, invoices))
    return customers


def decimal(cents: int) -> str:
    return f"{cents / 100:.2f}"


def table(rows: Iterable[Sequence[object]]) -> str:
    text = io.StringIO()
    csv.writer(text).writerows(rows)
    return text.getvalue()


def bounce(message: email.message.EmailMessage, address: str, now: datetime.datetime) -> str:
    return (f"From: MAILER-DAEMON@example.com\nTo: {BILLING}\nSubject: Undelivered mail\n"
            f"Date: {email.utils.format_datetime(now)}\nMIME-Version: 1.0\n"
            'Content-Type: multipart/report; report-type=delivery-status; boundary="part"\n\n'
            f"--part\n\nThere is no mailbox {address}.\n"
            "--part\nContent-Type: message/delivery-status\n\nReporting-MTA: dns; mail.example.com\n\n"
            f"Final-Recipient: rfc822; {address}\nAction: failed\nStatus: 5.1.1\n"
            f"--part\nContent-Type: text/rfc822-headers\n\nMessage-ID: {message['Message-ID']}\n\n--part--\n")


def reply(message: email.message.EmailMessage, text: str, now: datetime.datetime) -> email.message.EmailMessage:
    answer = email.message.EmailMessage()
    answer["From"], answer["To"], answer["Date"] = message["To"], BILLING, now
    answer["Subject"], answer["In-Reply-To"] = f"Re: {message['Subject']}", message["Message-ID"]
    answer.set_content(text)
    return answer


def text_of(message: email.message.EmailMessage) -> str:
    return next(str(part.get_content()) for part in message.walk() if part.get_content_type() == "text/plain")


class Town:
    def __init__(self, customers: list[Customer], replies: mailbox.Maildir) -> None:
        self.customers, self.replies = customers, replies
        self.payments: list[Payment] = []
        self.booked: list[Payment] = []
        self.balance_cents = 8_000_000
        self.rng = random.Random(2)
        self.portal: Portal | None = None

    def read_email(self, message: email.message.EmailMessage, now: datetime.datetime) -> None:
        customer = next(c for c in self.customers if c.address == message["Delivered-To"])
        if "This is an automated answer" in text_of(message):  # it asks for no payment
            if "reply YES" in " ".join(text_of(message).split()):
                self.replies.add(reply(message, CONFIRMATION, now))
            return
        customer.messages += 1
        if customer.habit is Habit.BOUNCES:
            self.replies.add(bounce(message, customer.address, now))
        if customer.habit in REPLIES and customer.messages == 1:
            self.replies.add(reply(message, REPLIES[customer.habit], now))
        if customer.habit is Habit.PROMISES:
            self.pay(customer, text_of(message), now.date() + 7 * DAY)
        if customer.habit in PAYS_AT and customer.messages >= PAYS_AT[customer.habit]:
            day = now.date() + self.rng.randint(1, 3) * DAY
            if self.portal is None or not self.pays_online(self.portal, customer, text_of(message), now.date()):
                self.pay(customer, text_of(message), day)

    def pays_online(self, portal: Portal, customer: Customer, text: str, today: datetime.date) -> bool:
        """A third of those who pay use a card.  The slowest of the others take a plan, and pay it off early."""
        if customer.paying or customer.habit in SPECIAL:
            return False
        if customer.number % 3 == 2:
            portal.pay(text)
            self.book(Payment(today, customer, [i.number for i in customer.invoices], sum(i.cents for i in customer.invoices)))
            return True
        if customer.habit is Habit.THIRD:
            portal.agree(text)
        elif customer.number % 3 == 0:
            portal.sign_in(text)
        return False

    def read_letter(self, text: str, today: datetime.date) -> None:
        customer = next((c for c in self.customers if c.name in text), None)  # or one of the agencies' old debts
        if customer is not None and customer.habit in (Habit.STOPS, Habit.BOUNCES, Habit.NO_EMAIL):
            self.pay(customer, text, today + 6 * DAY)

    def pay(self, customer: Customer, text: str, day: datetime.date) -> None:
        total = re.search(r"Total\s+\$([\d,]+)\.(\d\d)", text)
        if total is None:
            raise DemoError(f"a message to {customer.name} has no total:\n{text}")
        if customer.paying:
            return
        customer.paying = True
        short = SHORT_CENTS if customer.habit is Habit.SHORT and customer.messages == 1 else 0
        self.payments.append(Payment(day, customer, sorted(set(re.findall(r"INV-\d+", text))),
                                     int(total[1].replace(",", "") + total[2]) - short))

    def bank_file(self, day: datetime.date) -> str:
        """Books the payments that have arrived.  Every day also has a purchase, so no file is empty."""
        entries = [("CARD PURCHASE FUEL", -self.rng.randrange(3000, 9000))]
        for payment in [p for p in self.payments if p.day <= day]:
            self.payments.remove(payment)
            self.book(dataclasses.replace(payment, day=day))
            entries.append((f"ACH CREDIT {payment.customer.name.upper()} {' '.join(payment.numbers)}", payment.cents))
        rows: list[Sequence[object]] = [("Date", "Description", "Amount", "Balance")]
        for text, cents in entries:
            self.balance_cents += cents
            rows.append((day, text, decimal(cents), decimal(self.balance_cents)))
        return table(rows)

    def book(self, payment: Payment) -> None:
        self.booked.append(payment)
        left, payment.customer.paying = payment.cents, False
        for invoice in payment.customer.invoices:
            part = min(left, invoice.cents) if invoice.number in payment.numbers else 0
            invoice.cents -= part
            left -= part

    def open_invoices(self, day: datetime.date) -> str:
        rows = [(i.number, f"C{c.number}", c.name, c.address, f"518-555-0{c.number}", f"{c.number} Sample Street",
                 "Albany", "NY", "12207", i.due - TERMS, i.due, decimal(i.cents))
                for c in self.customers for i in c.invoices if i.cents and i.due - TERMS <= day]
        return table([(f"Open invoices as of {day}",), HEADING, *rows])
