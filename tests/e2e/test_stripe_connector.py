"""The connector for Stripe Billing reads and writes an imitation, with refunds, disputes and automatic charges."""
import datetime
import os
import tempfile

from books import base, driver, stripe
from books.driver import CREDIT, CUSTOMER, INVOICE, PAYMENT, same, shares
from consortium import expect

TODAY = datetime.date(2070, 6, 10)
LONG_AGO = TODAY - datetime.timedelta(700)


def standing(records, kind, record):
    return records[kind, record]["state"], records[kind, record]["open_minor"]


def money_goes_back(connector, books, customer):
    invoices = [books.add_invoice(customer, f"B-{n}", 10000, LONG_AGO, LONG_AGO) for n in range(4)]
    refunded, lost, undecided = (books.charge(one, 10000, LONG_AGO) for one in invoices[:3])
    recent = books.charge(invoices[3], 10000, TODAY)
    books.objects["event"].clear()
    records, said = connector.read(TODAY)
    same([one for one in (refunded, recent) if (PAYMENT, one) in records], [recent], "the payments of old invoices")
    books.refund(refunded, 2500)
    books.dispute(lost, "lost")
    books.dispute(undecided, "needs_response")
    books.refund(books.charge(None, 777, TODAY), 77)  # of our portal
    for cursor_s in (said["cursor_s"], 0):
        records, _ = connector.read(TODAY, cursor_s)
        same((shares(records[PAYMENT, refunded]), records[PAYMENT, refunded]["method"], records[PAYMENT, lost]["state"]),
             ({invoices[0]: 7500}, "card", driver.VOID), "the payments")
        same([records[INVOICE, one]["open_minor"] for one in invoices[:2]], [0, 10000], "owed after a refund and a lost dispute")
        expect(all(one["total_minor"] not in (700, 777) for one in records.values()), "the portal's charge is read")
    same(connector.get(INVOICE, invoices[2])["open_minor"], 0, "owed during a dispute")
    same(connector.ask("reverse", id=undecided, day=TODAY), driver.RECONCILED, "undoing Stripe's own payment")
    books.credit_note(invoices[1], 1000)
    books.credit_note(invoices[1], 4000, out_of_band=True)
    same((connector.get(INVOICE, invoices[1])["open_minor"], connector.get(CREDIT, f"balance:{customer}")["open_minor"]), (6000, 1000),
         "owed and credited after credit notes")


def settled_without_a_charge(connector, books, customer):
    outside, credited, overpaid, hopeless = (books.add_invoice(customer, f"S-{n}", 10000, TODAY, TODAY) for n in range(4))
    books.mark_paid(outside, TODAY)
    uncounted = books.add_invoice(customer, "S-4", 10000, TODAY, TODAY)
    books.mark_paid(uncounted, TODAY, counted=False)
    tiny = books.add_invoice(customer, "S-5", 30, TODAY, TODAY, status="paid", ending_balance=30)
    note = books.credit_note(credited, 10000)
    first, second = books.pay(overpaid, 6000, TODAY, ref="2041"), books.pay(overpaid, 6000, TODAY)
    books.pay(hopeless, 1000, TODAY)
    books.write_off(hopeless)
    records, _ = connector.read(TODAY)
    same(shares(records[PAYMENT, f"outside:{outside}"]), {outside: 10000}, "paid out of band")
    same((shares(records[PAYMENT, f"outside:{uncounted}"]), (PAYMENT, f"outside:{tiny}") in records), ({uncounted: 10000}, False),
         "paid invoices that show nothing as paid")
    same((shares(records[CREDIT, note]), (PAYMENT, f"outside:{credited}") in records), ({credited: 10000}, False), "a credit note")
    same([(shares(records[PAYMENT, one]), records[PAYMENT, one]["open_minor"]) for one in (first, second)],
         [({overpaid: 6000}, 0), ({overpaid: 4000}, 0)], "an overpayment")
    same((records[CREDIT, f"balance:{customer}"]["open_minor"], records[PAYMENT, first]["number"]), (2000, "2041"), "its credit, and the check")
    same(standing(records, INVOICE, hopeless), (driver.WRITTEN_OFF, 9000), "an uncollectible invoice")
    books.delete_payment(first)
    books.delete_customer(customer)
    same([connector.get(*one)["state"] for one in ((PAYMENT, first), (INVOICE, "in_0"), (CUSTOMER, customer), (CREDIT, "cn_0"))],
         [driver.DELETED] * 4, "what is gone")


def charged_automatically(connector, books, customer):
    retried = books.add_invoice(customer, "A-1", 5000, TODAY, None, next_payment_attempt=int(books.now()) + 9999)
    debited, failed = (books.add_invoice(customer, f"A-{n}", 5000, TODAY, None) for n in (2, 3))
    books.start_debit(debited)
    records, _ = connector.read(TODAY)
    same([standing(records, INVOICE, one) for one in (retried, debited, failed)], [(driver.NOT_YET_DUE, 0)] * 2 + [(driver.POSTED, 5000)],
         "while Stripe tries, and afterward")
    same(records[INVOICE, failed]["due_on"], driver.number_of(TODAY), "its due date")
    sent = books.add_invoice(customer, "A-5", 5000, TODAY, TODAY)
    since = int(books.now())
    books.tell("payment_intent.processing", books.start_debit(sent))
    same([(one["open_minor"], one["on_way_minor"]) for one in (connector.read(TODAY, *at)[0][INVOICE, sent] for at in ((), (since,)))],
         [(5000, 5000)] * 2, "a sent invoice whose debit is processing, in a full reading and by its event")
    signups = [books.add_invoice(customer, "A-4", 5000, day, None, billing_reason="subscription_create")
               for day in (TODAY, datetime.date(2020, 1, 1))]
    same([connector.get(INVOICE, one)["state"] for one in signups], [driver.NOT_YET_DUE, driver.POSTED], "a signup, and one that stayed open")


def currencies(connector, books, customer):
    for code, number, units, minor in (("JPY", 392, 5000, 5000), ("ISK", 352, 500000, 5000), ("MGA", 969, 5000, 500000), ("KWD", 414, 5000, 5000)):
        invoice = books.add_invoice(customer, code, units, TODAY, TODAY, currency=code)
        payment = {"customer": customer, "invoice": invoice, "account": books.account, "day": TODAY, "mark": f"TS{code}", "amount": minor // 5}
        same(connector.ask("pay", **payment, currency=number), driver.ACCEPTED, code)
        same((connector.get(INVOICE, invoice)["open_minor"], books.balances()[invoice]), (minor * 4 // 5, units * 4 // 5), code)
    same(connector.ask("pay", **payment), driver.OTHER_CURRENCY, "dollars for dinars")
    same(connector.ask("pay", **payment | {"account": "1200"}), driver.WRONG_ACCOUNT, "another account")


def paid_again_after_a_reversal(connector, books, customer):
    invoice = books.add_invoice(customer, "R-1", 10000, TODAY, TODAY)
    payment = {"customer": customer, "invoice": invoice, "account": books.account, "day": TODAY - datetime.timedelta(3)}
    document = connector.whole("document", id=invoice)
    same((bytes.fromhex(document["pdf"]), invoice in document["link"]), (stripe.PDF, True), "the document")
    count = len(books.objects["payment_record"])
    books.fault("write", base.LOST_ANSWER)
    expect(not connector.call("pay", mark="TSR1", amount=4000, **payment)["ok"], "a lost answer counts as one")
    books.forget_idempotency_keys()
    connector.ask("pay", mark="TSR1", amount=4000, **payment)
    (found,) = connector.ask("find", mark="TSR1", **payment)
    same((len(books.objects["payment_record"]) - count, found["dated_on"]), (1, driver.number_of(payment["day"])), "the records, and the day")
    connector.ask("reverse", id=found["id"], day=TODAY)
    same((connector.get(INVOICE, invoice)["open_minor"], connector.whole("document", id=invoice)["link"]), (10000, ""), "after the reversal")
    same(connector.ask("pay", mark="TSR2", amount=10000, **payment), driver.ACCEPTED, "the second payment")
    found = connector.ask("find", mark="TSR2", **payment)
    same(([one["total_minor"] for one in found], connector.get(INVOICE, invoice)["open_minor"], books.objects["customer"][customer]["balance"]),
         ([6000, 4000], 0, 0), "its parts, what is owed, and the customer's balance")
    for one in found:
        connector.ask("reverse", id=one["id"], day=TODAY)
    same(connector.read(TODAY + datetime.timedelta(300))[0][INVOICE, invoice]["open_minor"], 10000, "owed, though Stripe calls it paid")


def keys_and_costs(connector, books, _customer):
    said = connector.read(TODAY, int(books.now()) + 1)[1]
    same((said["requests"], said["was_full"]), (1, False), "a poll without changes")
    books.switch_company()
    same([one["id"] for access in ({}, books.access()) for one in connector.ask("companies", **access)], ["acct_1", "acct_1-test"], "the modes")
    books.denied = {"invoice_payments"}
    expect("read /v1/invoice_payments; give the key" in connector.call("read", day=TODAY)["why"], "a key that cannot read payments passes")
    books.denied = set()


def odd_values(connector, books, customer):
    invoice = books.add_invoice(customer, "H-1", 900, TODAY, TODAY)
    payment = books.charge(invoice, 400, TODAY)
    row = books.objects["invoice"][invoice]
    driver.set_aside(connector, TODAY, row, {"status": "lost", "currency": "???", "amount_due": None}, INVOICE, invoice)
    driver.set_aside(connector, TODAY, books.objects["invoice_payment"][payment], {"amount_paid": 0.5}, PAYMENT, payment, [invoice])
    row["amount_paid"] = None
    same(connector.get(PAYMENT, payment)["state"], driver.UNREADABLE, "a payment that an odd invoice hides")


def exercise(build, books):
    books.now = lambda: stripe.moment(TODAY, 15)
    connector = driver.Driver(build, books, os.environ | {"TZ": "America/Chicago"})
    driver.check(connector, books)
    for case in (money_goes_back, settled_without_a_charge, charged_automatically, currencies, paid_again_after_a_reversal, keys_and_costs):
        case(connector, books, books.add_customer(case.__name__))


def stripe_connector(build, _rng):
    with tempfile.TemporaryDirectory() as folder, stripe.Books(folder) as books:
        exercise(build, books)
    with tempfile.TemporaryDirectory() as folder, stripe.Books(folder) as books:  # no schema allows these
        books.now = lambda: stripe.moment(TODAY, 15)
        odd_values(driver.Driver(build, books), books, books.add_customer("Hazel"))
