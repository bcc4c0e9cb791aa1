"""What a connection must survive, whatever the vendor.  After each case, every balance and the money collected equal the books'."""
import os

from consortium import COMMAND_SECONDS, Failure, expect
from receivables import net_of

from books import base
from books.driver import same
from books.firm import NAME, firm


def crash_or_race_in_a_refresh(f):
    f.invoice(f.customer("Alder"), 10001)
    f.books.expire_tokens()
    f.books.fault("token", f.kill)
    f.poll(fails=True)
    f.books.expire_tokens()
    for process in [f.start_poll() for _ in range(2)]:
        process.communicate(timeout=COMMAND_SECONDS)
    f.books.expire_tokens()
    f.poll()


def access_is_revoked(f):
    f.invoice(f.customer("Birch"), 20002, late=4)
    expect("birch" not in f.morning(0), "a reminder is early")
    f.books.revoke()
    expect("birch" not in f.morning(2) | f.morning(), "a reminder goes out from stale books")
    expect("reconnect" in f.member.summaries()[-1], f"the summary does not say what to do: {f.member.summaries()[-1]}")
    f.connect()
    expect("birch" in f.morning(), f"reminders do not resume: {f.problems}")


def another_company_is_refused(f):
    f.books.switch_company()
    try:
        f.connect()
    except Failure as refusal:
        expect("another company" in str(refusal), str(refusal))
    else:
        raise Failure("the connection moves to another company")
    f.books.switch_company()
    f.invoice(f.customer("Cedar"), 30003)
    f.poll()


def page_two_fails(f):
    customer = f.customer("Dogwood")
    invoices = [f.invoice(customer, 40000 + n) for n in range(5)]
    f.poll()
    before = {case["case"]: net_of(case) for case in f.cases()}
    f.books.page_size = 2
    for fault in (base.ERROR_IN_200, base.RATE_LIMIT):
        f.books.fault("next", fault)
        f.poll("--full", fails=True)
        same({case["case"]: net_of(case) for case in f.cases()}, before, f"the balances after the {fault}")
    f.books.pay(invoices[4], 40004, f.date())
    f.morning()


def paid_while_paging(f):
    customer = f.customer("Elm")
    for n in range(4):
        f.invoice(customer, 50000 + n)
    f.poll()
    f.books.page_size = 2

    def pay_the_oldest():
        invoice, amount = next((one, amount) for one, amount in f.books.balances().items() if amount)
        f.books.pay(invoice, amount, f.date())

    f.books.fault(lambda request: request.kind == "next" and b"invoice" in (str(request[1:3]).encode() + request.body).lower(), pay_the_oldest)
    owed = sum(net_of(case) > 0 for case in f.cases())
    f.poll("--full")
    expect(not f.books.faults and sum(net_of(case) > 0 for case in f.cases()) >= owed - 1, "another invoice closed")
    f.poll()


def too_many_changes_or_long_offline(f):
    customer = f.customer("Fir")
    invoice = f.invoice(customer, 60006, late=-200)
    f.poll()
    for n in range(1001 if f.books.vendor != "tryton" else 0):
        f.books.add_customer(f"Prospect {n}")
    f.books.pay(invoice, 1006, f.date())
    f.poll()
    f.ties("after 1,001 changes")
    f.books.pay(invoice, 2000, f.date())
    for _ in range(4):  # a node doubts a clock that jumps by two weeks
        f.go(8)
        f.node.run("day", "close", until=str(f.date(-1)))
    expect(f.poll()["connections"][0]["full"], "changes are trusted after 32 days")


def due_date_changes_outside_the_feed(f):
    invoice = f.invoice(f.customer("Gum"), 70007)
    f.books.pay(invoice, 7, f.date())
    f.morning()
    f.go(0, 12)
    f.poll()
    f.books.set_due(invoice, f.date(90), silently=f.books.vendor != "tryton")
    f.morning()
    same(f.case(invoice)["due_on"], str(f.date(89)), "the due date")


def voided_or_deleted(f):
    customer = f.customer("Hazel")
    for act in (f.books.void, f.books.delete):
        invoice = f.invoice(customer, 80008)
        f.poll()
        try:
            act(invoice)
        except base.NotApplicable:
            continue
        f.poll()
        same((f.owed(invoice), f.case(invoice)["paid_minor"]), (0, 0), "owed and collected")


def number_changes_or_repeats(f):
    customer = f.customer("Ivy")
    first = f.invoice(customer, 90009)
    f.poll()
    count, case = len(f.cases()), f.case(first)["case"]
    f.books.renumber(first, "R-77")
    f.numbers[first] = "R-77"
    f.poll()
    same((len(f.cases()), f.case(first)["case"]), (count, case), "the cases after a new number")
    second = f.invoice(customer, 90010, number="R-77")
    f.poll()
    f.books.pay(second, 10, f.date())
    f.poll()
    same(len(f.cases()), count + 1, "the cases after a repeated number")


def customers_are_merged(f):
    held, silent, kept, other = (f.customer(name) for name in ("Juniper", "Kapok", "Larch", "Linden"))
    invoices = [f.invoice(one, 100010 + n, late=3) for n, one in enumerate((held, silent))]
    for one in (kept, other):
        f.invoice(one, 100020)
    f.invoice(f.customer("Lilac"), 100030, late=3)
    f.morning(0)
    f.node.run("hold", f.numbers[invoices[0]])
    f.node.run("person", "report", f.numbers[invoices[1]], "stop-email")
    f.books.merge(held, kept)
    f.books.merge(silent, other)
    reached = set().union(*(f.morning() for _ in range(7)))
    expect("lilac" in reached and not reached & {"juniper", "kapok", "larch", "linden"}, f"emails went to {reached}")


def credit_is_applied_later(f):
    customer = f.customer("Maple")
    invoice, credit = f.invoice(customer, 110011), f.books.add_credit(customer, 11000, f.date())
    total = sum(map(net_of, f.cases()))
    f.poll()
    same(sum(map(net_of, f.cases())) - total, 99011, "what the customer owes with the credit")
    f.go(1)
    f.books.apply_credit(credit, invoice, 11000)
    f.poll()
    same((sum(map(net_of, f.cases())) - total, f.case(invoice)["paid_minor"]), (99011, 0), "owed and collected after it is applied")


def answer_lost_key_expired_backup_restored(f):
    invoice = f.invoice(f.customer("Nutmeg"), 120012)
    f.poll()
    f.pay_by_card(invoice, 20000)
    f.back_up()
    f.books.fault("write", base.LOST_ANSWER)
    f.start_poll().communicate(timeout=COMMAND_SECONDS)
    expect(not f.books.faults, "nothing was written")
    f.books.forget_idempotency_keys()
    f.morning()
    same(f.written(invoice), [20000], "the payments after a lost answer")
    f.restore()
    f.connect()
    f.books.forget_idempotency_keys()
    f.node.run("send", "start")
    f.morning()
    same(f.written(invoice), [20000], "the payments after a restore")


def bookkeeper_and_bank_both_have_it(f):
    customer = f.customer("Oak")
    first, second = f.invoice(customer, 130013), f.invoice(customer, 130014)
    f.poll()
    f.go(1)
    f.books.pay(first, 30013, f.date())
    f.poll()
    f.member.drop("bank/june.csv", "Date,Description,Amount\n" + "".join(
        f"{f.date()},OAK SUPPLY {f.numbers[invoice]},{amount}\n" for invoice, amount in ((first, "300.13"), (second, "200.14"))))
    f.morning()
    same((f.owed(first), f.owed(second)), (100000, 110000), "the balances after the bank file")
    f.books.pay(second, 20014, f.date(-1))
    f.morning()


def the_books_refuse_for_ten_days(f):
    invoice = f.invoice(f.customer("Pine"), 140014, late=3)
    f.poll()
    f.books.lock(f.date())
    f.pay_by_card(invoice, 140014)
    before = len(f.member.server.messages)
    for _ in range(5):
        f.morning(2)
        same((f.owed(invoice), f.written(invoice)), (0, []), "owed and written while the period is locked")
    asked = [one.parsed["Subject"] for one in f.member.server.messages[before:]
             if one.recipients == ["pine@example.com"] and "Thank" not in one.parsed["Subject"]]
    same(asked, [], "the reminders")
    expect("wait" in f.member.summaries()[-1], f"the summary does not tell of it: {f.member.summaries()[-1]}")
    f.books.lock(None)
    f.morning()


def an_overpayment_waits(f):
    invoice = f.invoice(f.customer("Poplar"), 141014)
    f.poll()
    url = f.checkout(invoice, 141014)
    check = f.books.pay(invoice, 100000, f.date(), ref="5521")
    f.processor.pay(url)
    for _ in range(2):
        f.morning(5)
        same(f.owed(invoice), -100000, "the customer's credit")
        expect(sum(f.written(invoice)) <= 141014, f"the books have {f.written(invoice)}")
    f.books.delete_payment(check)
    f.morning()
    f.morning()


def returned_or_deleted_in_the_books(f):
    customer = f.customer("Quince")
    ours, theirs = f.invoice(customer, 150015), f.invoice(customer, 150016)
    f.poll()
    payment = f.pay_by_card(ours, 50000)
    f.morning()
    f.processor.charge_back(payment)
    f.morning()
    f.morning()
    same((f.owed(ours), f.written(ours)), (150015, []), "owed and written after a chargeback")
    check = f.books.pay(theirs, 150016, f.date(), ref="7788")
    f.poll()
    f.books.delete_payment(check)
    f.morning()
    f.morning()
    same([len([row for row in f.node.ask("case", "history", f.numbers[one]) if row["type"] == "PAYMENT_REVERSAL"]) for one in (ours, theirs)],
         [1, 1], "the reversals")


def unsent_or_reminded_by_the_books(f):
    def standing():
        return f.node.ask("connect", "show", NAME)["own_reminders"]

    f.poll()
    if f.books.vendor != "xero":
        same(standing(), "unknown", "the books' own reminders")
        f.node.run("connect", "poll", NAME, "--reminders-checked")
        same(standing(), "checked", "after the answer")
        return
    invoice = f.invoice(f.customer("Rowan"), 155015, late=8, SentToContact=False)
    f.books.reminds = True
    expect("rowan" not in set().union(*(f.morning() for _ in range(3))), "an invoice that was never sent is reminded")
    expect("their own reminders" in f.problems["books"]["text"], f"nobody is told of Xero's reminders: {f.problems}")
    f.node.run("connect", "poll", NAME, "--reminders-checked")
    f.books.row(invoice)["SentToContact"] = True  # which need not count as a change
    expect("rowan" in set().union(*(f.morning() for _ in range(3))), "the sent invoice is not reminded")
    expect("own reminders" not in str(f.problems), "the question comes again")
    f.books.reminds = False
    f.morning()
    same(standing(), "off", "the books' own reminders")


def past_invoices_are_learned_from(f):
    """Their payments are older than the connection, so the money collected no longer ties afterward."""
    customer = f.customer("Redwood")
    for late in (5, 9, 7):
        f.books.pay(f.invoice(customer, 160000 + late, late=400 + late), 160000 + late, f.date(-400))
    number = f.numbers[f.invoice(customer, 160016)]
    f.poll()
    if f.books.vendor == "xero":
        expect("forbid" in f.node.run("learn", connection=NAME, check=False).stderr, "Xero's invoices are read to learn from")
        same(f.node.ask("learn")["paid_debts"], 0, "Xero's debts that train")
        return
    f.node.run("learn", connection=NAME)
    same(f.node.ask("learn", connection=NAME)["loaded"]["added"], 0, "new invoices in a second reading")
    same([(row["open"], row["paid"], row["usual_days"]) for row in f.node.ask("learn", "habits", case=number)], [(1, 3, 7)], "the habit")


CASES = (crash_or_race_in_a_refresh, access_is_revoked, unsent_or_reminded_by_the_books,
         another_company_is_refused, page_two_fails, paid_while_paging,
         too_many_changes_or_long_offline, due_date_changes_outside_the_feed, voided_or_deleted, number_changes_or_repeats,
         customers_are_merged, credit_is_applied_later, answer_lost_key_expired_backup_restored, bookkeeper_and_bank_both_have_it,
         the_books_refuse_for_ten_days, an_overpayment_waits, returned_or_deleted_in_the_books)


def check(build, open_books, not_applicable=()):
    """CASES=NAME,NAME runs only those."""
    chosen = os.environ.get("CASES", "").split(",")
    with firm(build, open_books) as f:
        f.node.run("connect", "write", NAME, account=f.books.account)
        for case in CASES:
            if case in not_applicable or (chosen != [""] and case.__name__ not in chosen):
                continue
            try:
                case(f)
                f.ties("afterward")
            except Failure as failure:
                raise Failure(f"{case.__name__}: {failure}") from failure
            f.books.page_size = None
        if chosen == [""] or past_invoices_are_learned_from.__name__ in chosen:
            past_invoices_are_learned_from(f)
