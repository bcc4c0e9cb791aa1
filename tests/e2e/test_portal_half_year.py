"""Half a year of consumer debts through the real programs, with scripted debtors.  Staff handle only what their lists show."""
import collections
import pathlib

import scripted_debtors
from agencies import after, same
from consortium import expect, sized, wait_until
from consumers import CREDITOR, START
from scripted_debtors import STATES, Debtor
from self_service import AGENCIES, members

DAYS = 182
ARRIVALS = (0, 28, 56)  # days on which the creditor loads debts


def working_days():
    """Mondays and Thursdays."""
    return [day for day in range(DAYS + 1) if day % 7 in (0, 3)]


class HalfYear:
    def __init__(self, ledger, rng):
        self.ledger, self.offices, self.rng = ledger, ledger.offices, rng
        self.seen, self.by_bank = collections.Counter(), collections.Counter()
        self.later, self.cards, self.disputed, self.consented, self.last_file = [], {}, set(), set(), {}
        self.needed = collections.defaultdict(set)  # by account number, why a person had to act
        self.people, self.arriving, wanted = [], collections.defaultdict(list), sized(44, 1000)
        for index, kind in enumerate(scripted_debtors.kinds(len(scripted_debtors.KINDS), rng) + scripted_debtors.kinds(wanted, rng)):
            day = ARRIVALS[index % len(ARRIVALS)] if index >= 2 * len(scripted_debtors.KINDS) else 0
            self.arrival = after(str(START), day)
            # The first 20 begin with the creditor, the next 20 go to an agency at once, and later one in three does.
            late = 100 if index // len(scripted_debtors.KINDS) == 1 or (index >= 40 and rng.random() < 1 / 3) else 1
            person = Debtor(index, kind, after(self.arrival, -late), rng, self)
            if wanted < len(person.owed):
                continue
            wanted -= len(person.owed)
            self.people.append(person)
            self.arriving[day].append(person)
        self.person = {key: person for person in self.people for key in (*person.owed, person.email)}

    @property
    def today(self):
        return str(self.ledger.now.date())

    def soon(self, days, action):
        self.later.append((after(self.today, days), action))

    # ---- what staff do ----

    def by_hand(self, number, why):
        for one in self.person[number].owed:
            self.needed[one].add(why)

    def work(self, member):
        """Calls are left undone, so the policy goes on without them."""
        ledger = self.ledger
        for row in ledger.ask(member, "work"):
            kind, number = row["kind"], row.get("number")
            if kind in ("reply", "dispute_answer", "bureau_dispute"):
                self.by_hand(number, kind)
            if kind == "reply":
                ledger.run(member, "send", "done", row["ref"])
            elif kind == "dispute_answer":
                expect(row.get("deadline_on", self.today) >= self.today, f"listed after its deadline: {row}")
                ledger.enter(member, "dispute", *(("resolve", number, "rejected", "--told") if member == CREDITOR else ("verify", number)))
                self.disputed.discard(number)
            elif kind == "bureau_dispute":
                ledger.enter(member, "metro2", "acdv", "answer", number, "--control", row["ref"], "--outcome", "verified")

    def pass_consents(self, member):
        """The creditor tells its agency who has agreed to email."""
        rows = []

        def has_numbers():
            rows[:] = [row for row in self.ledger.ask(member, "query") if row["holder"] == member]
            return all("number" in row for row in rows)

        wait_until(has_numbers, 300, f"the account numbers at {member}")
        new = {row["number"] for row in rows if self.person[row["number"]].reads_email} - self.consented
        self.consented |= new
        if new:
            self.ledger.consent(member, [(number, "email") for number in sorted(new)])

    def report(self, agency):
        ledger, path = self.ledger, pathlib.Path(self.ledger.base, f"{agency}-{self.today}.txt")
        previous = ("--previous", self.last_file[agency]) if agency in self.last_file else ()
        ledger.run(agency, "metro2", "export", str(path), "--profile", f"{agency}.yaml", "--vault", "--record", *previous, code=None)
        if not path.exists():
            return
        ledger.tool("metro2", "check", str(path), *previous)
        self.last_file[agency] = str(path)
        ledger.level(agency, CREDITOR, "bureau")
        cases = {row["case"][:30].upper(): row for row in ledger.ask(CREDITOR, "query")}
        for line in path.read_text(encoding="ascii").split("\n"):
            case = cases[line[42:72]] if line[4:5] == "1" else None
            self.seen["tradeline"] += case is not None
            if case and case["holder"] == agency and self.person[case["number"]].kind == "disputes_at_bureau" and case["number"] not in self.needed:
                ledger.enter("bureau", "metro2", "acdv", "ask", case["case"], "--control", f"K{case['number']}")
                self.by_hand(case["number"], "bureau_dispute")

    # ---- the days ----

    def round(self, member):
        office = self.offices[member]
        office.drop_bank_file()
        same(self.ledger.round(member), [], f"problems of {member} on {self.today}")
        for message in office.emails() + office.letters():
            self.person[message.raw["number"] if message.channel == "letter" else message.to].read(message)
        self.work(member)
        self.ledger.level(member, *self.offices)

    def charges(self):
        """From the processors' side, which knows nothing of the ledger."""
        return [(self.cards[form["customer"]], int(form["amount"])) for office in self.offices.values()
                for form, _ in list(office.processor.answers.values()) if "payment_method" in form and "amount" in form]

    def await_automatic_payments(self):
        """The clock has jumped over days on which the portals would have charged, so they get a moment to catch up."""
        wanted = sum(day <= self.today for person in self.cards.values() for day in person.due_days)
        wait_until(lambda: len(self.charges()) >= wanted, 300, f"{wanted} automatic payments by {self.today}")
        same(len(self.charges()), wanted, f"automatic payments by {self.today}")

    def day(self, day):
        ledger, month = self.ledger, self.today[:7]
        ledger.go(day, 12)
        ledger.today = self.today
        if day in self.arriving:
            ledger.load(debt for person in self.arriving[day] for debt in person.debts)
            for place, person in enumerate(person for person in self.arriving[day] if person.debts[0]["stage"] == "internal"):
                ledger.enter(CREDITOR, "placement", "offer", person.debts[0]["customer_number"], AGENCIES[place % 2])
        self.await_automatic_payments()
        due, self.later = [one for one in self.later if one[0] <= self.today], [one for one in self.later if one[0] > self.today]
        for _, happen in due:
            happen()
        self.round(CREDITOR)
        for agency in AGENCIES:
            if self.today[:7] != month:
                self.report(agency)
            self.pass_consents(agency)
            self.round(agency)

    # ---- the end ----

    def tie_out(self):
        ledger = self.ledger
        ledger.go(DAYS + 1, 22)
        for member, office in self.offices.items():
            office.drop_bank_file()
            ledger.round(member)
            ledger.level(member, CREDITOR)
            same(ledger.ask(member, "bank", "inbox"), [], f"receipts that wait at {member}")
        for person, minor in self.charges():
            person.paid += minor
            self.seen["automatic payment"] += 1
        cases = {row["number"]: row for row in ledger.ask(CREDITOR, "query")}
        for person in self.people:
            theirs = [cases[number] for number in person.owed]
            same((sum(case["paid_minor"] for case in theirs), sum(case["owed_minor"] for case in theirs)),
                 (person.paid, max(0, sum(person.owed.values()) - person.paid - person.forgiven)), f"{person.first}, who {person.kind}")
            if person.kind in ("keeps_a_plan", "misses_once", "pays_automatically") and person.paid and person in self.arriving[0]:
                same(theirs[0]["owed_minor"], 0, f"what is left of the plan of {person.first}, who {person.kind}")
            if person.paid > sum(person.owed.values()):
                self.by_hand(person.first, "refund")
        received = sum(office.processor.held() for office in self.offices.values()) + sum(self.by_bank.values())
        same(sum(case["paid_minor"] for case in cases.values()), received, "the ledger's payments, against processors and banks")
        for agency in AGENCIES:
            collected = 0
            for month in sorted({after(str(START), day)[:7] for day in range(DAYS + 1)}):
                statements = ledger.ask(agency, "remittance", "--month", month)["statements"]
                same(ledger.ask(CREDITOR, "remittance", "--month", month, "--with", agency)["statements"], statements, f"{agency} in {month}")
                collected += sum(row["collected_minor"] for row in statements)
            same(collected, self.offices[agency].processor.held() + self.by_bank[agency], f"what {agency} remits on")
        return cases, received


def by_kind(run):
    """Rare kinds are too frequent in a small run, so each counts by its share of the debts of a large one."""
    debts = {kind: weight * (4 / 3 if kind in scripted_debtors.WITH_SEVERAL else 1) for kind, weight in scripted_debtors.KINDS.items()}
    for kind, weight in debts.items():
        numbers = [number for person in run.people if person.kind == kind for number in person.owed]
        needed = [number for number in numbers if number in run.needed]
        if needed:
            yield kind, weight / sum(debts.values()) * len(needed) / len(numbers), sorted(set().union(*map(run.needed.get, needed)))


def portal_half_year(build, rng):
    """No violation, the money ties out, and the audit passes.  It prints what share of the debts needed a person."""
    with members(build, [f"US-{state}" for state in STATES]) as ledger:
        run = HalfYear(ledger, rng)
        for day in working_days():
            run.day(day)
            print(f"{run.today}: {dict(run.seen)}", flush=True)
        cases, received = run.tie_out()
        ledger.agree()
        same(ledger.violations(), [], "violations")
        same(run.disputed, set(), "disputes that never reached the staff's list")
        bureau = ledger["bureau"]
        same(bureau.stop(), 0, "the exit status of the bureau's node")
        ledger.tool("audit", bureau.dir, "--genesis", f"{bureau.dir}/genesis.tally", seconds=600)
        wanted = ("email", "letter", "answer", "card payment", "automatic payment", "plan", "settlement", "promise", "chargeback",
                  "receipt checked", "tradeline")
        same([what for what in wanted if not run.seen[what]], [], "what never happened")
        closed = [number for number, case in cases.items() if case["owed_minor"] == 0]
        print(f"{len(cases)} debts of {len(run.people)} people; {len(closed)} closed; ${received / 100:,.2f} received")
        print(f"needed a person: {len(run.needed) / len(cases):.1%} of all debts, and "
              f"{sum(number in run.needed for number in closed) / len(closed):.1%} of the closed ones; "
              f"{dict(collections.Counter(why for whys in run.needed.values() for why in whys))}")
        for kind, share, causes in by_kind(run):
            print(f"{share:.1%} of a large run: {kind} ({', '.join(causes)})")
