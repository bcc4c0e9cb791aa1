"""A creditor's quarter by `tally run --once` alone: the test drops files, moves the clock, and plays customers and staff.

What a message should say comes from the generator's files, and what it says from the mail server and the printed letters.
"""
import collections
import csv
import datetime
import html
import random
import re
import shutil
import subprocess
import sys
import zoneinfo
from dataclasses import dataclass

from consortium import Skip, expect, shared, sized
from receivables import same
from routine import STAFF, START, has
from sending import sender, text_of
from test_bank_quarter import Truth, rows_of
from test_quarter import minor
from test_run_stops import SOON, STOPPED

WEEKLY_CAP = 2
ZONES = {"TX": "America/Chicago", "OK": "America/Chicago", "CO": "America/Denver", "NY": "America/New_York"}
LEVELS = {"Please send your payment": 1, "We reminded you earlier": 2, "Despite our earlier reminders": 3}
ROLES = ("reply", "stop", "dispute", "bounce", None, None, None, None)
MONEY = r"\$([\d,]+\.\d\d)"
DAY = datetime.timedelta(1)
SECOND_REMINDER = 15 * DAY
HOLIDAYS = [START + days * DAY for days in (17, 32, 91)]  # Juneteenth, July 4 and Labor Day
FIRST_REMINDER = 6 * DAY  # the policy asks for it when the fifth day after the due date is closed


@dataclass
class Words:
    """The table of a message."""
    asked: dict
    coming: dict
    credit: int
    total: int
    others: dict  # late, and left out of a demand


def words_of(text):
    def rows(part):
        return {number: (datetime.datetime.strptime(due, "%b %d, %Y").date(), minor(amount)) for number, due, amount in
                re.findall(r"(INV-\d+)\W+(?:Due\W+)?(\w{3} \d+, \d{4})[^$]{1,12}" + MONEY, part)}
    now, _, soon = " ".join(text.split()).partition("Due soon, and not part of this total")
    now, _, others = now.partition("Also unpaid, and not part of this total")
    credit, total = (re.search(label + r"[^$\w]+" + MONEY, now) for label in ("Your credit", "Total"))
    expect(total and rows(now), f"no table in: {text}")
    return Words(rows(now), rows(soon), minor(credit[1]) if credit else 0, minor(total[1]), rows(others))


def us_date(text):
    return datetime.datetime.strptime(text, "%m/%d/%Y").date()


def pdf_text(content):
    return subprocess.run(["pdftotext", "-layout", "-", "-"], input=content, capture_output=True, check=True).stdout.decode()


@dataclass
class Heard:
    day: datetime.date
    level: int  # 0: no reminder
    late: set
    named: set
    beside: set  # late, and listed beside a demand, which carries their reminders


class Customer:
    def __init__(self, number, row):
        self.number, self.name, self.email = number, row["Customer"], row["Email"]
        self.zone = zoneinfo.ZoneInfo(ZONES[row["State"]])
        self.role, self.heard, self.replied, self.emailed = None, [], False, False
        self.unreachable, self.bounce_unread = False, False  # by email
        self.waits = None  # the day of a reply that staff have not dealt with

    def within(self, today, days):
        return sum(heard.day > today - days * DAY for heard in self.heard)


class Quarter:
    def __init__(self, m, files, layout, rng):
        self.m, self.files, self.layout, self.rng, self.truth = m, files, layout, rng, Truth(files)
        self.customers, self.due_on, self.credits, self.disputes = {}, {}, {}, {}
        self.unmailed, self.dropped, self.read = {}, [], 0
        self.banked_on = datetime.date.min
        self.announced = set()
        self.moved = set()  # invoices whose steps a dispute put off
        self.counts, self.unreported, self.reasons = collections.Counter(), collections.Counter(), collections.Counter()
        self.summary_days, self.amounts, self.listed_on, self.replies_before = [], {}, START, 0

    @property
    def today(self):
        return self.m.now.date()

    def owner(self, number):
        return self.customers[self.truth.customer[number]]

    # ---- files ----

    def learn(self, path):
        flat = self.layout == "flat"
        for row in rows_of(path if flat else self.files / "customers" / path.name):
            number = re.search(r"c\d+", row["Email"])[0].upper()
            self.customers.setdefault(number, Customer(number, row))
        self.credits, self.listed_on, name = collections.Counter(), self.today, None
        for cells in csv.reader(path.read_text().splitlines()):
            if not flat and cells and cells[0]:
                name = cells[0]
            kind, number, due = (cells[0], cells[1], cells[10]) if flat else (cells[2:5] if len(cells) == 6 else [""] * 3)
            if kind == "Invoice":
                self.due_on[number] = us_date(due)
            elif kind in ("Credit Memo", "Payment"):
                self.credits[cells[3] if flat else name] -= minor(cells[-1])

    def drop(self):
        for folder in ("customers", "lists", "bank"):
            if (path := self.files / folder / f"{self.today}.csv").exists():
                self.m.drop(f"{folder}/{path.name}", path.read_text())
                self.dropped += [f"{folder}/{path.name}"] * (folder != "customers")
                self.counts[folder + " files"] += 1
                if folder == "lists":
                    self.learn(path)
                for row in rows_of(path) if folder == "bank" else ():
                    self.banked_on = max(self.banked_on, us_date(row["Posting Date"]))
        self.amounts = collections.defaultdict(lambda: {0}, self.truth.amounts(self.today))

    # ---- what goes out ----

    def overpaid(self, customer):
        """What the bank showed, and the last list may not have had yet."""
        return sum(amount - sum(shares.values()) for (day, _, amount), shares in self.truth.receipts.items()
                   if str(self.listed_on - 5 * DAY) <= day < str(self.today) and self.truth.customer.get(min(shares)) == customer.number)

    def check_amounts(self, customer, words):
        for number, (due_on, amount) in {**words.asked, **words.coming, **words.others}.items():
            expect(self.owner(number) is customer and due_on == self.due_on[number], f"{number} has another customer or due date")
            expect(amount > 0 and amount in self.amounts[number], f"{number} is not one of {self.amounts[number]}")
            expect(number not in self.disputes, f"{number} is disputed")
            self.counts["amounts"] += 1
        expect(all(due_on >= self.today for due_on, _ in words.coming.values()), "a late invoice is due soon")
        credit = self.credits[customer.name]
        # Credit goes against the oldest invoices, also if the message leaves them out.
        oldest = min(due_on for due_on, _ in words.asked.values())
        spent = words.credit < credit and any(due_on < oldest and self.owner(number) is customer and self.amounts[number] != {0}
                                              for number, due_on in self.due_on.items())
        expect(spent or words.credit in range(credit, credit + self.overpaid(customer) + 1, 10000), f"the list has a credit of {credit}")
        same(words.total, sum(amount for _, amount in words.asked.values()) - words.credit, "the total")

    def check_tone(self, customer, heard):
        earlier = [old for old in customer.heard if old.level and old.late & heard.late]
        if not heard.level:
            return
        self.counts[f"level {heard.level}"] += 1
        expect(heard.level == 1 or any(old.named & heard.late for old in customer.heard), "it speaks of a reminder that never came")
        if earlier and earlier[-1].late <= heard.late:
            expect(heard.level >= earlier[-1].level, f"it is milder than the reminder of {earlier[-1].day}")
        # Only an invoice's own steps raise the tone, however often it was named beside others.
        expect(heard.level == 1 or any(number in self.moved or self.due_on[number] + SECOND_REMINDER <= self.today for number in heard.late),
               "it is sharper before any invoice's second reminder")

    def check_message(self, customer, text):
        words, flat = words_of(text), " ".join(text.split())
        self.check_amounts(customer, words)
        stated = {words.total, words.credit, *(amount for _, amount in (*words.asked.values(), *words.coming.values(), *words.others.values()))}
        same({minor(amount) for amount in re.findall(MONEY, text)} - stated, set(), "amounts that the table lacks")
        expect(self.today.weekday() < 5 and self.today not in HOLIDAYS, "it is the weekend, or a holiday")
        expect(customer.waits is None, "the customer's reply waits")
        expect(not customer.within(self.today, 1), "it is the second of the day")
        expect(customer.within(self.today, 7) < WEEKLY_CAP, "it is above the weekly cap")
        heard = Heard(self.today, next((level for phrase, level in LEVELS.items() if phrase in flat), 0),
                      {number for number, (due_on, _) in words.asked.items() if due_on < self.today}, {*words.asked, *words.coming, *words.others},
                      set(words.others))
        self.check_tone(customer, heard)
        customer.heard.append(heard)
        return words

    def check_email(self, message):
        customer, = (c for c in self.customers.values() if [c.email] == message.recipients)
        local = self.m.now.astimezone(customer.zone)
        expect(9 <= local.hour < 19, f"it arrives at {local}")
        expect(not customer.unreachable, "the address opted out or bounced")
        has(text_of(message), f"Dear {customer.name},", "STOP")
        words = self.check_message(customer, text_of(message))
        statement, = message.parsed.iter_attachments()
        same(words_of(pdf_text(statement.get_content())), words, "the statement")
        same(words_of(html.unescape(re.sub(r"<[^>]*>", " ", message.parsed.get_body(("html",)).get_content()))), words, "the HTML")
        self.count("email")
        self.counts[f"emails to {customer.zone}"] += 1
        self.answer(customer, message, words)

    def check_batch(self, path):
        letters = re.split(r"(?=Dear )", pdf_text(path.read_bytes()))[1:]
        self.unmailed[path] = set()
        for text in letters:
            customer, = (c for c in self.customers.values() if text.startswith(f"Dear {c.name},"))
            self.judge(text, self.check_message, customer, text)
            self.unmailed[path].add(customer)
            self.count("letter")

    def count(self, what):
        self.counts[what + "s"] += 1
        self.unreported[what] += 1

    def check_summary(self, message):
        text = " ".join(text_of(message).split())

        def figure(pattern):
            return sum(map(int, re.findall(pattern, text)))

        self.summary_days.append(self.today)
        has(message.parsed["Subject"], str(self.today))
        has(text, *self.dropped, *(path.stem for path in self.unmailed))
        expect("FAILED" not in text and not any(c.name in text or c.email in text for c in self.customers.values()),
               "it reports a failure, or names a customer")
        same((figure(r"last summary: (\d+) email"), figure(r"last summary:(?: \d+ emails?,)? (\d+) letter")),
             (self.unreported["email"], self.unreported["letter"]), "emails and letters since the last summary")
        same(figure(r"has (\d+) letters? to print"), sum(map(len, self.unmailed.values())), "letters to mail")
        same(figure(r"(\d+) repl(?:y|ies) waits? for a person, and"), self.replies_before, "replies that wait")
        same(figure(r"wait in the inbox: (\d+)"), len(self.m.ask("bank", "inbox")), "bank entries that wait")
        expect("which your staff make" not in text, "it lists the calls twice")
        self.unreported.clear()
        self.dropped.clear()

    def stops(self):
        """What staff must know by now, as (subject, kind of file, day of the stop, day of the last file)."""
        for kind, newest, days in (("list of invoices", self.listed_on, 10), ("bank file", self.banked_on, 5)):
            if newest == datetime.date.min:
                continue
            stop_on, age = newest + (days + 1) * DAY, (self.today - newest).days
            working_days = sum((self.today + n * DAY).weekday() < 5 for n in range(1, days + 1 - age))
            if age > days:
                yield STOPPED, kind, stop_on, newest
            elif working_days < 2 and 2 * age > days:
                yield SOON, kind, stop_on, newest

    def check_alert(self, message):
        text = " ".join(text_of(message).split())
        new = [stop for stop in set(self.stops()) - self.announced if stop[0] == message.parsed["Subject"] and stop[1] in text]
        expect(new, "it announces a stop that is not due, or a second time")
        _, _, stop_on, newest = new[0]
        has(text, f"on {stop_on:%A, %b} {stop_on.day},", f"is from {newest:%A, %b} {newest.day}", "/money")
        self.announced.add(new[0])
        self.counts["alerts"] += 1

    def judge(self, text, check, *what):
        try:
            check(*what)
        except Exception:
            print(f"at {self.m.now}, in:\n{text}", file=sys.stderr)
            raise

    def round(self):
        self.replies_before = sum(c.waits is not None for c in self.customers.values())
        for customer in self.customers.values():
            customer.bounce_unread = False
        problems = self.m.round()
        same([row for row in problems.values() if row["failed"]], [], f"failures at {self.m.now}")
        self.counts["rounds"] += 1
        for path in sorted(set(self.m.dir.glob("letters/*.pdf")) - set(self.unmailed)):
            self.check_batch(path)
        new, self.read = self.m.server.messages[self.read:], len(self.m.server.messages)
        for message in new:
            same([defect for part in message.parsed.walk() for defect in
                  (*part.defects, *(d for value in part.values() for d in value.defects))], [], "defects")
            for_staff = self.check_alert if message.parsed["Subject"] in (SOON, STOPPED) else self.check_summary
            self.judge(text_of(message), for_staff if message.recipients == [STAFF] else self.check_email, message)
        same(set(self.stops()) - self.announced, set(), f"stops that staff were not told of at {self.m.now}")

    # ---- what does not go out ----

    def is_true(self, row):
        customer = self.owner(row["number"])
        hour = self.m.now.astimezone(customer.zone).hour
        facts = {"a call, which your staff make": row["kind"] == "call",
                 "the customer's reply waits": customer.waits is not None,
                 "another message today": customer.within(self.today, 1),
                 "a message in the last 3 days": customer.within(self.today, 4),
                 "10 days after the first reminder": row["kind"] == "demand" and not any(
                     heard.level and row["number"] in heard.late and (self.today - heard.day).days > 14 for heard in customer.heard),
                 "the deadline of a demand": any(not heard.level and heard.late and (self.today - heard.day).days <= 14
                                                 for heard in customer.heard),
                 "weekly cap": customer.within(self.today, 7) >= WEEKLY_CAP,
                 "two messages lately": customer.within(self.today, 14) > 1 and customer.within(self.today, 7),
                 "on a holiday": self.today in HOLIDAYS,
                 "day of the week": self.today.weekday() >= 5,
                 "sending hours are over": hour >= 19,
                 "the hour at which the person last replied": customer.replied,
                 "the customer's credit covers": self.credits[customer.name] + self.overpaid(customer) > 0,
                 f"the bank files end on {self.banked_on}": self.banked_on + 5 * DAY < self.today,
                 "no result yet": any(customer in batch for batch in self.unmailed.values())}
        return any(phrase in row["reason"] and fact for phrase, fact in facts.items())

    def check_waiting(self):
        waiting = self.m.ask("send", "waiting")
        for row in waiting:
            expect(self.is_true(row), f"{self.m.now}: the reason is not true: {row}")
            self.reasons[row["reason"]] += 1
        steps = {(row["number"], row["kind"]) for row in self.m.ask("work")
                 if row["kind"] in ("predue_reminder", "reminder", "demand", "notice", "call")
                 and not any(self.owner(row["number"]) in batch for batch in self.unmailed.values())}
        same(steps - {(row["number"], row["kind"]) for row in waiting}, set(), f"{self.m.now}: due steps without a reason")
        silent = {number for number, due_on in self.due_on.items()
                  if due_on + FIRST_REMINDER <= self.today and min(self.amounts[number]) >= 500 and number not in self.moved
                  and not self.owner(number).bounce_unread
                  and not any(number in heard.late | heard.beside for heard in self.owner(number).heard)}
        silent -= {row["number"] for row in waiting}
        if self.listed_on == START:  # the first list does not say which receipts of the days before it are in it
            silent -= {number for (day, _, _), shares in self.truth.receipts.items() if day < str(START) for number in shares}
        if silent:
            coming = [row for row in self.m.ask("work", "next") if row["number"] in silent]
            paused = {row["number"] for row in coming if row.get("waits_for") == "bank_inbox"}
            returns = [entry for entry in self.m.ask("bank", "inbox") if entry["amount_minor"] < 0]  # these staff decide none
            paused |= set(re.findall(r"INV-\d+", str(returns)))
            self.counts["invoice days paused by the bank inbox"] += len(silent & paused)
            same(silent - paused, set(), f"{self.m.now}: late invoices that no message named (next: {coming})")

    # ---- people ----

    def answer(self, customer, message, words):
        if not customer.emailed:
            customer.emailed, customer.role = True, ROLES[self.counts["customers emailed"] % len(ROLES)]
            self.counts["customers emailed"] += 1
        elif self.rng.random() > 0.15:
            return
        self.counts[f"{customer.role or 'no'} answers"] += 1
        if customer.role == "stop":
            self.m.reply(message, "STOP")
        elif customer.role == "bounce":
            self.m.bounce(message)
            customer.heard.pop()
            customer.bounce_unread = True
        elif customer.role == "dispute":
            self.m.reply(message, f"We dispute {min(words.asked)}: the goods never came.")
        elif customer.role == "reply":
            self.m.reply(message, "Who signed for this order?")
        customer.unreachable = customer.role in ("stop", "bounce")
        if customer.role in ("reply", "dispute"):
            customer.waits, customer.replied = self.today, True

    def staff(self):
        """They mail the letters at once, take three days over a reply, and ten over a dispute."""
        for path in self.unmailed:
            self.m.tally("send", "mailed", path)
            path.unlink()
        self.unmailed.clear()
        if any(c.waits and c.waits + 3 * DAY <= self.today for c in self.customers.values()):
            for reply in self.m.ask("send", "replies"):
                self.deal_with(reply)
        for number in [number for number, day in self.disputes.items() if day + 10 * DAY <= self.today]:
            self.m.tally("dispute", "resolve", number, "rejected", "--told", code=0 if min(self.amounts[number]) else None)
            del self.disputes[number]

    def deal_with(self, reply):
        customer = self.owner(reply["number"])
        same(reply["from"], customer.email, "who replied")
        if customer.waits + 3 * DAY > self.today:
            return
        for number in re.findall(r"dispute (INV-\d+)", reply["begins"]):
            if min(self.amounts[number]):
                self.m.tally("dispute", number, "--reason", "goods")
                self.disputes[number] = self.today
                self.moved.add(number)
                self.counts["disputes"] += 1
        self.m.tally("send", "done", reply["id"])
        customer.waits = None

    def live(self, day):
        """At 8:05 only New York's hours have begun.  On some days the machine is off until 18:05, when they are over."""
        weekend = (START + day * DAY).weekday() >= 5
        hours = [11] if weekend else [18] if day % 9 == 4 else [8, 10] if day % 3 == 0 else [10]
        self.m.go(day, hours[0])
        if not weekend:
            self.staff()
        self.drop()
        for hour in hours:
            self.m.go(day, hour)
            self.round()
        self.check_waiting()


def play(build, rng, layout):
    days, seed = sized(11, 91), rng.randrange(1 << 20)
    tool = shared("tools/quarter.py")
    with sender(build) as m:
        m.set("letters: {folder: letters}", f"weekly_cap: {WEEKLY_CAP}", f"run: {{staff: [{STAFF}], settle_seconds: 0}}")
        subprocess.run([sys.executable, tool, m.home / "quarter", "--seed", str(seed), "--layout", layout, "--first", str(START),
                        "--customers", str(sized(12, 60)), "--days", str(max(days, 28))], check=True, capture_output=True)
        q = Quarter(m, m.home / "quarter", layout, rng)
        for day in range(days + 1):
            q.live(day)
        print(f"seed {seed}, {layout}: {dict(sorted(q.counts.items()))}; step days of waiting: {dict(q.reasons)}")
        same(q.summary_days, [START + day * DAY for day in range(days + 1)], "the days of the summaries")
        same(m.ask("report", "violations"), [], "violations")
        same(m.files("failed"), [], "files that failed")
        for what in ("emails", "letters", "reply answers", "stop answers", "bounce answers", "disputes", *sized((), ("level 2", "level 3"))):
            expect(q.counts[what], f"the quarter has no {what}")


def run_quarter(build, _rng):
    if shutil.which("pdftotext") is None:
        raise Skip("pdftotext is not installed (poppler-utils)")
    # Fixed seeds, so that every kind of answer and every level of reminder occurs.
    play(build, *sized((random.Random(2), "grouped"), (random.Random(1), "flat")))
