"""A creditor and an agency work consumer debts by `tally run` alone: emails, texts, recorded calls and letters."""
import collections
import re
import zoneinfo

from agencies import after, same
from consortium import expect, sized, wait_until
from consumers import AGENCY, CREDITOR, NAMES, START, Message, routines
from routine import has

# By area: the city, ZIP code, area code and time zone.
PLACES = {"US-TX": ("Austin", "78701", "512", "Chicago"), "US-CA": ("Fresno", "93721", "559", "Los_Angeles"),
          "US-WA": ("Tacoma", "98402", "253", "Los_Angeles"), "US-NY-NY": ("New York", "10001", "212", "New_York"),
          "US-IL": ("Peoria", "61602", "309", "Chicago")}
BARRING = ("US-CA", "US-NY-NY")  # their tables have a time limit, and they require a disclosure
PHONE = ("sms", "autodial")
# What each kind of person consents to.  The agency gets each kind, then the creditor, and so on.
KINDS = {"reads": ("email",), "namesake": ("email",), "bounces": ("email", "sms"), "landline": PHONE, "stops": PHONE,
         "lost": ("email", "sms"), "blocked": ("sms",), "texts": PHONE, "silent": (), "pays": ("email", "autodial"), "replies": ("email",),
         "disputes": ("email", *PHONE), "stops_offline": PHONE, "stops_in_call": PHONE, "presses_9": PHONE, "presses_1": PHONE,
         "dies": ("email", *PHONE), "bankrupt": ("email", *PHONE), "recalled": PHONE}
STEPS = ("notice", "reminder", "predue_reminder", "demand", "settlement_offer", "call", "campaign")
OPTING_OUT = ("stops", "stops_offline", "stops_in_call", "blocked", "presses_9")
FALLBACKS = {"bounces": ("email", "text"), "landline": ("text", "letter"), "lost": ("text", "letter"),
             "blocked": ("text", "letter")}
SENDINGS = ("CONTACT_ATTEMPT", "NOTICE", "VALIDATION_NOTICE", "DEMAND_LETTER")
PREVIEWS = {**dict.fromkeys(("reminder", "predue_reminder"), ("email", "text", "letter")), "call": ("voice",),
            **dict.fromkeys(("validation", "demand", "settlement_offer", "legal_notice", "correction", "notice", "debit_notice"),
                            ("letter",))}
WORDS = {"en": {"collector": "is a debt collector", "email": "reply with the word STOP", "text": "Reply STOP", "voice": "press 9",
                "voicemail": "Please call"},
         "es": {"collector": "es un cobrador de deudas", "email": "la palabra STOP", "text": "Responda STOP", "voice": "oprima el 9",
                "voicemail": "llame a"}}
NUMBER = re.compile(r"\bD\d+-\d\b")


def is_payoff(message):
    return re.search("You owe nothing more on it|No debe nada más por ella", " ".join(message.text.split()))


def dollars(cents):
    return f"${cents // 100:,}.{cents % 100:02}"


def cents(text):
    return int(text.replace(".", ""))


class Person:
    def __init__(self, index, rng, before, shift):
        self.kind = list(KINDS)[index % len(KINDS)]
        self.placed = index // len(KINDS) % 2 == 0
        self.area = before.area if self.kind == "namesake" else list(PLACES)[(index + shift) % len(PLACES)]
        self.area = "US-NY-NY" if self.kind == "lost" else self.area  # two failures must not count as four attempts there
        city, postcode, area_code, zone = PLACES[self.area]
        self.zone = zoneinfo.ZoneInfo(f"America/{zone}")
        self.language = "es" if index % 3 == 1 else "en"
        self.phone, self.email = f"+1{area_code}555{index + 1000}", f"p{index}@example.com"
        self.data = {"customer_number": f"C{index}", "first_name": rng.choice(("Ann", "Bob", "José")), "surname": "Able",
                     "street": f"{index + 1} Elm Street", "city": city, "state": self.area[3:5], "zip": postcode,
                     "phone": f"{area_code}-555-{index + 1000}", "email": self.email, "ssn": f"666-22-{index + 1000}",
                     "born": after("1970-01-01", index), "creditor_name": NAMES[CREDITOR], "place": self.area,
                     "language": "Spanish" if self.language == "es" else ""}
        if self.kind == "namesake":  # a son, at his father's address
            self.data.update(first_name=before.data["first_name"], street=before.data["street"], born="1999-09-09")
        if not self.placed and "email" not in KINDS[self.kind]:  # a creditor needs no consent to email
            self.data["email"] = ""
        self.barred = self.placed and self.area in BARRING
        late = 4000 if self.barred else 200 if self.placed else 1
        self.owed = {f"D{index}-{n}": rng.randrange(10000, 300000) for n in range(rng.randint(1 + ("stop" in self.kind), 3))}
        self.debts = [{**self.data, "number": number, "due": after(str(START), -late), "amount": f"{owed / 100:.2f}",
                       "stage": "internal" if self.placed else "overdue"} for number, owed in self.owed.items()]
        self.joint = index % 5 == 0
        if self.joint:
            self.debts[0].update(joint=f"J{index}", joint_first_name="Kim", joint_surname="Lake", joint_born=after("1971-02-02", index))
        self.first = self.debts[0]["number"]
        self.member = AGENCY if self.placed else CREDITOR  # who has the consents
        self.closed = set()  # (member, channel) by which nothing may come any more
        self.disputed, self.disputed_at = set(), None
        self.has_acted = self.is_protected = self.is_waiting = False
        self.got = []

    def acts(self, *kinds):
        """True once, for a person of such a kind."""
        if self.kind not in kinds or self.has_acted:
            return False
        self.has_acted = True
        return True

    def consents(self, member, channel):
        scope = {"email": "email", "text": "sms", "voice": "autodial"}[channel]
        if (member, channel) == (CREDITOR, "email"):
            return bool(self.data["email"])
        return scope in KINDS[self.kind] and (member == self.member or scope == "autodial")


class Run:
    def __init__(self, ledger, rng):
        self.ledger, self.rng, self.people = ledger, rng, []
        shift = rng.randrange(len(PLACES))
        for index in range(sized(len(KINDS) + 8, 100)):
            self.people.append(Person(index, rng, self.people[-1] if self.people else None, shift))
        self.person = {key: person for person in self.people for key in (*person.owed, person.phone, person.email)}
        self.seen = collections.Counter()
        self.notices = collections.defaultdict(list)
        self.left = set()  # calls whose debts left the agency before their end; the ledger takes no result of those
        self.days = []
        self.called = set()  # debts whose call of this round has no result yet
        self.later = []  # what happens in the next half hour, between two further rounds
        self.offline = []  # who texts STOP while the node is down
        for office in ledger.offices.values():
            office.provider.text_result = self.text_result
            office.provider.call_result = self.call_result

    # ---- every message ----

    def check_words(self, person, message):
        kind = "voicemail" if message.channel == "voice" and message.member != CREDITOR else message.channel
        languages = [language for language, words in WORDS.items()
                     if words.get(kind, "") in message.text
                     and (words["collector"] in message.text or message.member == CREDITOR or message.channel == "voice")]
        expect(languages, f"no disclosure or no way to opt out: {message}")
        # The states' disclosures exist only in English, and a joint debtor has a language of their own.
        if not person.barred and not (person.joint and message.channel == "letter"):
            expect(person.language in languages, f"the language of {message}")
        has(message.text, NAMES[message.member])
        if message.channel == "voice":
            expect(not re.search(r"debt|deuda|\$|Able", message.text), f"a recording reveals the debt: {message}")
        elif person.barred and message.member == AGENCY and not is_payoff(message):
            expect(re.search("sue you|suing you", message.text), f"no word that the debt is time-barred: {message}")

    def check_amounts(self, person, message):
        named = set(NUMBER.findall(message.text))
        same(named - set(person.owed), set(), f"other people's debts in {message}")
        if is_payoff(message):
            expect(named and not any(person.owed[number] for number in named), f"an open debt is confirmed as paid: {message}")
            return
        same({number for number in named if not person.owed[number]} | named & person.disputed, set(),
             f"paid or disputed debts in {message}")
        if message.channel == "text" and message.member == CREDITOR:
            has(message.text, dollars(sum(owed for number, owed in person.owed.items() if number not in person.disputed)))
        elif message.channel in ("email", "letter"):
            expect(named, f"no debt in {message}")
            has(message.text, *(dollars(person.owed[number]) for number in named), dollars(sum(map(person.owed.get, named))))

    def check(self, message):
        person = self.person[message.raw["number"] if message.channel == "letter" else message.to]
        what = f"{self.ledger.now}: {person.kind} in {person.area} got {message}"
        to_survivor = person.kind == "dies" and message.channel == "letter" and message.raw["name"] == "Kim Lake"
        expect((to_survivor or not person.is_protected) and (message.member, message.channel) not in person.closed, what)
        if message.channel == "letter":
            same(message.to, person.data["street"], "a letter's address")
        else:
            there = self.ledger.now.astimezone(person.zone)
            expect(person.consents(message.member, message.channel), f"without consent, {what}")
            expect(9 <= there.hour < 19 and there.weekday() < 5, f"outside the hours, {what}")
            expect(not person.is_waiting, f"while a reply waits, {what}")
        self.check_words(person, message)
        self.check_amounts(person, message)
        if message.member == CREDITOR or not is_payoff(message):  # the agency writes that from its closed file, without an entry
            person.got.append((self.ledger.today, message.member, message.channel))
        self.seen[f"{message.channel} of {message.member}"] += 1
        return person

    def check_notice(self, row, case):
        person = self.person[row["number"]]
        same((cents(row["owed"]), row["dispute_by"]), (case["owed_minor"], case["validation_until_on"]), f"the notice {row}")
        same(cents(row["itemized"]) + cents(row["interest"]) + cents(row["fees"]) - cents(row["paid"]) - cents(row["credits"]),
             person.owed[row["number"]], f"the itemization of {row}")
        self.notices[row["number"]].append(row["name"])

    # ---- what consumers do ----

    def text_result(self, text):
        kind = self.person[text.to].kind
        return ("undelivered", 30006) if kind in ("landline", "lost") else ("undelivered", 21610) if kind == "blocked" else "delivered"

    def call_result(self, call):
        person = self.person[call.to]
        if person.kind in ("stops_in_call", "recalled") and not person.has_acted:
            return "in-progress"
        if person.kind in ("presses_9", "presses_1") and not person.has_acted:
            return "completed", person.kind[-1]
        return self.rng.choice(("completed", "completed", "no-answer", "busy"))

    def stop(self, person, office):
        office.provider.text_from(person.phone, "STOP")
        office.provider.stopped.clear()  # or the provider would hide a text that we must not send
        person.closed |= {(office.member, "text"), (office.member, "voice")}

    def pay(self, person, member, number, amount):
        self.ledger.enter(member, "pay", number, f"{amount / 100:.2f}")
        person.owed[number] -= amount

    def protect(self, person, member):
        if person.kind == "disputes":
            self.ledger.enter(member, "dispute", person.first, "--written")
            person.disputed.add(person.first)
            person.disputed_at = member
        else:
            self.ledger.enter(member, "person", "report", person.first,
                              *(("deceased",) if person.kind == "dies" else ("bankrupt", "--chapter", "13")))
            person.is_protected = True

    def by_phone(self, person, message, office):
        member, call = message.member, message.channel == "voice"
        if person.acts("stops"):
            self.stop(person, office)
        elif person.acts("stops_offline"):
            self.offline.append((person, office))
        elif not call and person.kind in ("landline", "lost", "blocked"):
            person.closed.add((member, "text"))
        elif not call and person.acts("texts"):
            office.provider.text_from(person.phone, "Who is this?")
            person.is_waiting = True
        elif call and person.acts("presses_9"):
            person.closed |= {(member, "text"), (member, "voice"), (member, "call")}
        elif call and person.acts("presses_1"):
            person.is_waiting = True
        elif call and person.acts("stops_in_call", "recalled"):
            if person.kind == "stops_in_call":
                self.stop(person, office)
            for number in person.owed if person.kind == "recalled" and member == AGENCY else ():
                self.ledger.enter(CREDITOR, "placement", "recall", number)
                person.closed |= {(AGENCY, channel) for channel in ("email", "text", "voice", "letter")}
            if person.kind == "recalled" and member == AGENCY:
                self.left.add((person.first, *person.got[-1]))
            self.later.append(lambda: setattr(message.raw, "status", "completed"))

    def react(self, person, message):
        office = self.ledger.offices[message.member]
        if message.channel == "email" and person.acts("bounces", "lost"):
            office.bounce(message.raw)
            person.closed.add((message.member, "email"))
        elif message.channel == "email" and person.acts("replies"):
            office.reply(message.raw, "Please call me.")
            person.is_waiting = True
        elif message.channel != "letter" and person.acts("pays"):
            for number, owed in person.owed.items():
                self.pay(person, message.member, number, owed if number != person.first else 5000)
        elif message.channel != "letter" and person.acts("disputes", "dies", "bankrupt"):
            # Not before the call's result is recorded: the ledger would judge the call by this later fact.
            self.later.append(lambda: self.protect(person, message.member))
        elif message.channel in ("text", "voice"):
            self.by_phone(person, message, office)

    # ---- what staff do ----

    def mail_letters(self, member):
        letters = []
        for row in self.ledger.ask(member, "send", "status"):
            expect(row["topic"] not in ("flagged", "unclear", "held"), f"{self.ledger.today} at {member}: {row}")
            if row["topic"] == "letters":
                letters += self.ledger.offices[member].letters(row["batch"])
                self.ledger.run(member, "send", "mailed", row["batch"])
        notices = [letter.raw for letter in letters if letter.raw["step"] == "validation"]
        cases = {row["number"]: row for row in self.ledger.ask(member, "query")} if notices else {}
        for row in notices:
            self.check_notice(row, cases[row["number"]])
        return letters

    def is_true(self, member, number, reason):
        person = self.person[number]
        channel = reason.partition(": ")[0]
        closed = (member, channel) in person.closed
        truths = {
            # After a death, the step is for the joint debtor.
            "no consent is on record": lambda: closed or not person.consents(member, channel) or (person.joint and person.is_protected),
            "consent in writing": lambda: person.area == "US-NY-NY" and member == AGENCY,
            "no email address": lambda: not person.data["email"],
            "RF-12": lambda: closed or not person.consents(member, channel) or channel == "text",
            "opted out": lambda: closed, "RF-14": lambda: closed, "does not exist": lambda: closed, "was returned": lambda: closed,
            "reply waits": lambda: person.is_waiting,
            "HO-01": lambda: person.is_protected or number in person.disputed,
            "ST-01": lambda: person.area in ("US-WA", "US-NY-NY"),
            "another message today": lambda: self.count(person, 1) > 0,
            "a message in the last 3 days": lambda: self.count(person, 4) > 0,
            "two messages lately": lambda: self.count(person, 14) > 1 and self.count(person, 7) > 0,
            "on a holiday": lambda: str(self.ledger.today) in ("2026-10-12", "2026-11-11", "2026-11-26", "2026-12-25", "2027-01-01"),
            "weekly cap": lambda: self.count(person, 7) >= 3,
            "has no result yet": lambda: self.count(person, 1) > 0,
        }
        return any(words in reason and holds() for words, holds in truths.items())

    def count(self, person, days):
        """The caps take one name at one address for one person."""
        return sum(day > after(self.ledger.today, -days) for other in self.people if other.data["street"] == person.data["street"]
                   for day, *_ in other.got)

    def work(self, member):
        """Whatever is still due is listed with a true reason."""
        ledger = self.ledger
        rows = ledger.ask(member, "work")
        waiting = {(row["number"], row["kind"]): row["reason"] for row in ledger.ask(member, "send", "waiting")}
        for row in rows:
            key = row["number"], row["kind"]
            if row["kind"] in STEPS and not (row["kind"] == "call" and key[0] in self.called):
                expect(key in waiting, f"{ledger.today}: {member} neither sent nor lists {row}")
                for reason in waiting[key].split("; "):
                    expect(self.is_true(member, row["number"], reason),
                           f"{ledger.today}: {member} lists {key} of {self.person[key[0]].kind} with: {waiting[key]}")
        for row in rows:
            person = self.person[row["number"]]
            if row["kind"] == "reply":
                ledger.run(member, "send", "done", row["ref"])
                person.is_waiting = False
                self.seen["reply"] += 1
            elif row["kind"] == "dispute_answer" and self.rng.random() < sized(1, 0.2):
                # Only a collector owes verification (12 CFR 1006.38); the creditor decides a dispute made to it.
                answer = ("verify", row["number"]) if person.disputed_at == AGENCY else ("resolve", row["number"], "rejected", "--told")
                ledger.enter(member, "dispute", *answer)
                person.disputed.clear()
                self.seen[f"answer to a dispute at {person.disputed_at}"] += 1

    # ---- the days ----

    def begin(self):
        ledger = self.ledger
        ledger.load(debt for person in self.people for debt in person.debts)
        for person in self.people:
            if person.placed:
                ledger.enter(CREDITOR, "placement", "offer", person.data["customer_number"], AGENCY)
        ledger.level(CREDITOR, AGENCY)
        placed = sum(len(person.owed) for person in self.people if person.placed)
        wait_until(lambda: sum("number" in row for row in ledger.ask(AGENCY, "query")) == placed, 120, "the agency's data")
        for member in NAMES:
            ledger.consent(member, [(number, scope) for person in self.people if person.member == member
                                    for number in person.owed for scope in KINDS[person.kind]])

    def round(self, member, with_staff):
        same(self.ledger.round(member), [], f"problems of {member} at {self.ledger.now}")
        messages = self.ledger.offices[member].news() + self.mail_letters(member)
        people = [self.check(message) for message in messages]
        self.called = {number for person, message in zip(people, messages) if message.channel == "voice" for number in person.owed}
        if with_staff:
            self.work(member)
        for person, message in zip(people, messages):
            self.react(person, message)

    def outage(self):
        while self.offline:
            office = self.offline[0][1]
            self.ledger[office.member].stop()
            for person, _ in [one for one in self.offline if one[1] is office]:
                self.stop(person, office)
                self.offline.remove((person, office))
            expect(self.ledger.round(office.member, "--timeout", "1"), "a round without its node reports nothing")
            same(office.news(), [], "messages without a node")
            self.ledger.start(office.member)
            self.seen["outage"] += 1

    def day(self, day):
        """It is 7 in the morning on the West Coast at the first round of two."""
        for hour in (9, 12) if day % 7 == 4 else (12,):
            self.ledger.go(day, hour)
            for member in NAMES:
                self.round(member, hour == 12)
                while self.later:
                    later, self.later = self.later, []
                    self.ledger.wait(20)
                    self.round(member, False)
                    for happen in later:
                        happen()
                    self.ledger.wait(20)
                    self.round(member, False)
                self.ledger.level(member, *(other for other in NAMES if other != member))
            self.outage()
        self.days.append(self.ledger.today)

    # ---- the end ----

    def settle(self):
        """After the hours, a round only fetches the last results."""
        self.ledger.go((self.ledger.now.date() - START).days, 22)
        for member in NAMES:
            self.round(member, False)
        self.ledger.level(AGENCY, CREDITOR)

    def check_ledger(self):
        """Each message is on the ledger, no debt has it twice, and the ledger has no other."""
        same(self.ledger.violations(), [], "violations")
        recorded = collections.Counter()
        for number, day, member, kind, body in self.ledger.entries(*SENDINGS):
            if body.get("outcome") != "bounced":
                channel = {"sms": "text"}.get(body.get("channel"), body.get("channel", "letter"))
                recorded[number, day, member, channel, kind, body.get("debtor", 0)] += 1
        same([key for key, count in recorded.items() if count > 1], [], "recorded twice")
        found = {(self.person[key[0]].first, *key[1:4]) for key in recorded}
        sent = {(person.first, *got) for person in self.people for got in person.got} - self.left
        same((sorted(sent - found), sorted(found - sent)), ([], []), "messages that the ledger lacks, and that only it has")
        opted_out = {(self.person[number].first, member) for number, _, member, _, _ in self.ledger.entries("OPT_OUT")}
        same(opted_out, {(person.first, member) for person in self.people for member, channel in person.closed
                         if channel == "text" and person.kind in OPTING_OUT}, "opt-outs")

    def check_notices(self):
        for person in self.people:
            for number in person.owed if person.placed else ():
                names = {f"{person.data['first_name']} Able"} | ({"Kim Lake"} if person.joint and number == person.first else set())
                same(sorted(self.notices[number]), sorted(names), f"who got the notice of {number}")

    def check_other_ways(self):
        """A reminder that comes back goes out by the next channel on the next day, and a landline is still called."""
        for person in self.people:
            got = [(day, channel) for day, member, channel in person.got if member == person.member]
            failed, other = FALLBACKS.get(person.kind, (None, None))
            day = next((day for day, channel in got if channel == failed), None)
            if day and day != self.days[-1]:
                expect({(day, other), (self.days[self.days.index(day) + 1], other)} & set(got), f"{person.kind} got {got}")
                self.seen[f"{other} after {failed}"] += 1
                self.seen["call to a landline"] += person.kind == "landline" and any(on > day for on, way in got if way == "voice")

    def preview(self):
        for person in (person for person in self.people[:2 * len(KINDS)] if person.kind == "reads"):
            holder = self.ledger.ask(CREDITOR, "case", "show", person.first)["holder"]
            for step, ways in PREVIEWS.items():
                for way in ways if (holder, step) != (CREDITOR, "validation") else ():
                    words = ("send", "preview", person.first, "--step", step, "--by", way)
                    if step == "legal_notice" and person.barred:
                        has(self.ledger.run(holder, *words, code=None).stderr, "must not threaten suit")
                        continue
                    message = Message(holder, way, "", self.ledger.ask(holder, *words)["text"], None)
                    self.check_words(person, message)
                    has(message.text, *((dollars(person.owed[person.first]),) if way in ("email", "letter") else ()))


def run_consumers(build, rng):
    """Two members' routines work consumer debts by every channel: no violation, and nothing without consent or after a stop."""
    with routines(build, (*PLACES, "US-NY")) as ledger:
        run = Run(ledger, rng)
        run.begin()
        # A node does not believe a clock that jumps two weeks.
        for day in sized((3, 11, 15, 28, 38, 46, 49), [day for day in range(1, 93) if day % 7 < 5]):
            run.day(day)
        run.settle()
        run.check_ledger()
        run.check_notices()
        run.check_other_ways()
        run.preview()
        wanted = [f"{channel} of {member}" for member in NAMES for channel in ("email", "text", "voice", "letter")
                  if (member, channel) != (CREDITOR, "voice") or sized(False, True)]
        wanted += ["reply", "outage", "text after email", "letter after text", *sized((), ("call to a landline",))]
        same([what for what in wanted if not run.seen[what]], [], "what never happened")
        print(f"{len(run.people)} people, {sum(len(person.owed) for person in run.people)} debts: {dict(run.seen)}")
