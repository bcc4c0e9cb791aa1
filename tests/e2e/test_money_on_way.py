"""Money on its way: open pages are expired before they can be paid twice, and a payment that was started in time keeps its deadline."""
import subprocess

from carding import Rejected, page_for, shop
from consortium import Failure, expect
from test_portal_card_charges import authorize

OWED, AGREED = 80000, 60000


def debts(*numbers):
    return [(number, f"K{number}", f"Pat Doe{'abcdefghij'[int(number[1:]) % 10] * 2}{number[0].lower()}", 20, "800.00") for number in numbers]


def weekday(s, day):
    """The first day from that one on which is a Tuesday to Thursday."""
    while s.date(day).weekday() not in (1, 2, 3):
        day += 1
    return day


def morning(s, day):
    s.go(day)
    s.node.run("day", "close", "--catch-up")


def status(s, url):
    return s.processor.session(url)["status"]


def is_open(s, url):
    return status(s, url) == "open" and s.processor.now() < s.processor.session(url)["expires_at"]


def by_debit(s, number):
    subprocess.run(s.node.command("debit", "authorize", number), input="123456780 5550123\n", env=s.lender.environment,
                   capture_output=True, text=True, check=True)


def set_up_debits(s):
    s.node.run("debit", "setup", "ach", name="Hollis", company_id="1234567890", routing="123456780", bank="First")


def listed(s):
    return {row["number"] for row in s.node.ask("work") if row["kind"] in ("reminder", "call", "demand")}


def pages_are_expired(s):
    first = page_for(s, A1="800")
    expect("A1" not in listed(s) and "A2" in listed(s), "an open page for all that is due holds no reminder, or another's")
    second = page_for(s, A1="800")
    expect((status(s, first), status(s, second)) == ("expired", "open"), "two pages are open for one debt")
    s.chores("A1")
    expect(status(s, second) == "open", "a page is expired for no reason")
    s.node.run("pay", "A1", "10")
    s.chores("A1")
    expect(status(s, second) == "expired", "a page outlives the balance for which it was opened")
    expect("A1" in listed(s), "an expired page holds a reminder")

    due = s.day + 1
    for number in ("A2", "A3"):
        s.node.run("settle", number, "600", str(s.date(due)))
        authorize(s, number)
    s.chores("A1")
    s.go(due, 10.1)  # the charges are looked at hourly, and the day has begun everywhere at 11
    s.chores("A1")
    s.go(due, 10.5)
    slow, fast = page_for(s, A2="600"), page_for(s, A3="600")
    s.processor.before_expiry = lambda session: session["url"] == fast and session["status"] == "open" and s.processor.pay(fast)
    s.go(due, 11.2)
    s.chores("A1", resend=True)
    s.chores("A1", resend=True)
    s.processor.before_expiry = lambda session: None
    expect((status(s, slow), status(s, fast)) == ("expired", "complete"), "the charge did not ask to expire the pages")
    expect(s.processor.held() == 2 * AGREED, f"{s.processor.held()} was taken for two settlements")
    for number in ("A2", "A3"):
        s.owes(number, 0)


def a_debit_waits_for_the_page_to_expire(s):
    set_up_debits(s)
    due = weekday(s, s.day + 3)
    s.node.run("plan", "A4", installments=4, first=str(s.date(due)), grace=21)
    by_debit(s, "A4")
    s.go(due)
    url = page_for(s, A4="200")
    result = s.node.ask("bank", "debit", out=str(s.lender.home))
    expect(len(result["debits"]) == 1 and status(s, url) == "expired", f"the page is {status(s, url)} after the debit: {result}")


def a_bank_payment_keeps_its_deadline(s):
    """B2's fails.  The ledger never hears that B4's was started, as under older rules."""
    p, started, due = s.processor, s.day, weekday(s, s.day + 1)
    for number in ("B1", "B2", "B4"):
        s.node.run("settle", number, "600", str(s.date(due)))
    payments = {number: p.pay(page_for(s, **{number: "800" if number == "B3" else "600"}), by_bank=True) for number in ("B1", "B2", "B3")}
    url, tell, p.tell = page_for(s, B4="600"), p.tell, lambda kind, thing: thing
    payments["B4"], p.tell = p.pay(url, by_bank=True), tell
    s.portal.sign_in("B4").get("/pay").submit("Review payment", amount="600").submit("Continue to pay", 422).has("may have gone through")
    morning(s, due + 6)
    expect("B3" not in listed(s), "a debt whose bank payment is pending is reminded")
    expect(not s.entries("B1", "SETTLEMENT_VOID") + s.entries("B2", "SETTLEMENT_VOID"), "a settlement did not wait")
    for number, payment in payments.items():
        p.clear(payment, paid=number != "B2")
    morning(s, due + 7)
    for number in payments:
        s.owes(number, OWED if number == "B2" else 0)
    expect(s.entries("B2", "SETTLEMENT_VOID"), "a failed payment keeps a settlement")
    days = [s.entries(number, "PAYMENT")[0]["date"] for number in ("B1", "B3", "B4")]
    expect(days == [str(s.date(day)) for day in (due + 6, due + 6, started)], f"the payments are dated {days}")


def a_receipt_in_the_inbox_keeps_its_deadline(s):
    due = weekday(s, s.day + 1)
    s.node.run("plan", "C1", installments=4, first=str(s.date(due)), grace=0)
    s.node.run("plan", "C2", installments=4, first=str(s.date(due)), grace=0)
    statement = s.lender.home / "statement.csv"
    statement.write_text(f"Date,Description,Amount\n{s.date(s.day)},PAT DOE,200.00\n")
    s.node.run("bank", str(statement), check=False)
    (entry,) = s.node.ask("bank", "inbox")
    morning(s, due + 5)
    expect(not s.entries("C1", "PLAN_BROKEN") + s.entries("C2", "PLAN_BROKEN"), "a plan broke while its receipt was in the inbox")
    s.node.run("bank", "assign", entry["entry"], "C1")
    morning(s, due + 6)
    expect(not s.entries("C1", "PLAN_BROKEN") and s.entries("C2", "PLAN_BROKEN"), "the receipt did not keep just its own plan")


class Debtor:
    def __init__(self, number):
        self.number, self.page, self.pending, self.in_time = number, None, [], False

    def is_paying(self, day):
        return any(started < day < ends for _, started, ends in self.pending)


def pay_on_page(s, rng, debtor, by_bank, due):
    try:
        payment = s.processor.pay(debtor.page, by_bank)
    except Rejected:  # the page has expired
        return
    if by_bank:
        debtor.pending.append((payment, s.day, s.day + rng.randint(1, 6)))
    debtor.in_time |= not by_bank and s.day <= due


def act(s, rng, debtor, due):
    """The portal's chores run meanwhile, so a charge can come between any two steps."""
    choice = rng.choice(["open", "open", "card", "card", "bank", "bank", "check", "nothing"])
    if debtor.page and choice in ("card", "bank"):
        pay_on_page(s, rng, debtor, choice == "bank", due)
        debtor.page = None
    elif choice == "nothing" or s.net(debtor.number) < AGREED:
        return
    elif choice == "check":
        s.node.run("pay", debtor.number, "600", "--again")
        debtor.in_time |= s.day <= due
    else:
        try:
            debtor.page = page_for(s, **{debtor.number: "600"})
        except Failure:
            expect(s.net(debtor.number) < AGREED, f"{debtor.number} cannot pay")


def debit(s, debtors):
    before = {row["id"] for row in s.node.ask("debit", "list")["debits"]}
    taken = {row["number"] for row in s.node.ask("bank", "debit", out=str(s.lender.home))["debits"] if row["id"] not in before}
    for debtor in debtors:
        expect(debtor.number not in taken or not (debtor.is_paying(s.day) or (debtor.page and is_open(s, debtor.page))),
               f"{debtor.number} is debited while paying on the portal")


def any_order(s, rng, numbers):
    """Each debt has a settlement, which a card, a debit or only the debtor is to pay."""
    debtors = [Debtor(number) for number in numbers]
    due, holders, charged_twice = weekday(s, s.day + 2), {}, []
    for debtor in debtors:
        s.node.run("settle", debtor.number, "600", str(s.date(due)))
        if card := rng.choice([authorize, by_debit, lambda *_: None])(s, debtor.number):
            holders[card["customer"]] = debtor
    declined = {customer: rng.random() < 0.3 for customer in holders}

    def declines(payment):
        customer = next(form["customer"] for _, form in s.processor.requests if form.get("metadata[tallystick]") == payment["metadata"]["tallystick"])
        if holders[customer].is_paying(s.day):
            charged_twice.append(holders[customer].number)
        return declined[customer]

    s.processor.declines = declines
    for day in range(due - 2, due + 9):
        morning(s, max(day, s.day))
        steps = [lambda one=one: act(s, rng, one, due) for one in debtors * 2 if day <= due + 1]
        steps += [lambda: s.chores(numbers[0], resend=True), lambda: debit(s, debtors)]
        rng.shuffle(steps)
        for step in steps:
            step()
        for debtor in debtors:
            for payment, started, on in debtor.pending:
                if on == day:
                    paid = rng.random() < 0.7
                    s.processor.clear(payment, paid)
                    debtor.in_time |= paid and started <= due
    s.chores(numbers[0], resend=True)
    expect(not charged_twice, f"{charged_twice} were charged while their bank payments were pending")
    told = {row["number"] for row in s.node.ask("overpaid")}
    for debtor in debtors:
        case = s.node.ask("case", "show", debtor.number)
        expect(s.net(debtor.number) >= 0 or debtor.number in told, f"{debtor.number} has paid too much, and nobody is told")
        expect(not debtor.in_time or (s.net(debtor.number) <= 0 and not s.entries(debtor.number, "SETTLEMENT_VOID")),
               f"{debtor.number} started a payment in time, and is at stage {case['stage']}")


def money_on_way(build, rng):
    random = [f"R{i}" for i in range(8)]
    twins = [(number, f"K{number}", "Pat Doe", 20, "800.00") for number in ("C1", "C2")]
    with shop(build, debts("A1", "A2", "A3", "A4", "B1", "B2", "B3", "B4", *random) + twins) as s:
        pages_are_expired(s)
        a_debit_waits_for_the_page_to_expire(s)
        a_bank_payment_keeps_its_deadline(s)
        a_receipt_in_the_inbox_keeps_its_deadline(s)
        any_order(s, rng, random)
