"""The connector for Tryton reads and writes a real server, however its bookkeeper settles invoices."""
import contextlib
import datetime
import os
import sqlite3
import tempfile
import time

from books import driver, tryton
from books.driver import CREDIT, CUSTOMER, INVOICE, PAYMENT, same, shares
from consortium import expect


def settled_by_hand(connector, books, today):
    customer = books.add_customer("Dogwood Paper")
    first, second, third = (books.add_invoice(customer, f"H-{n}", 10000, today, today) for n in range(3))
    own, loose = books.pay(second, 4000, today), books.receive(customer, 16000, today, "from Dora Dogwood")
    record = connector.get(PAYMENT, loose)
    same((record["open_minor"], shares(record), record.get("number")), (16000, {}, None), "money on no invoice")
    books.reconcile([first, second], [loose])
    same(shares(connector.get(PAYMENT, loose)), {first: 10000, second: 6000}, "one check for two invoices")
    same(connector.ask("reverse", id=own, day=today), driver.RECONCILED, "undoing what the bookkeeper has matched")
    books.pay(third, 2500, today)
    books.reconcile([third], write_off_on=today)
    records, _ = connector.read(today)
    same([records[INVOICE, third][key] for key in ("state", "open_minor")], [driver.WRITTEN_OFF, 7500], "a write-off")
    same([one for one in records.values() if one["kind"] == CREDIT and one.get("customer_id") == customer], [], "credits beside it")
    same(connector.get(INVOICE, "99999")["state"], driver.DELETED, "an unknown invoice")
    same(records[CUSTOMER, customer]["region"], "TX", "the state")
    site = books.new("party.address", party=int(customer), street="9 Oak Road", city="Waco", country=books.country, subdivision=books.texas)
    record = connector.get(INVOICE, books.add_invoice(customer, "H-3", 10000, today, today, address=site))
    same([record[key] for key in ("street", "city", "region")], ["9 Oak Road", "Waco", "TX"], "the invoice's own address")


def returned_beside_a_credit(connector, books, today):
    customer = books.add_customer("Gum Glass")
    invoice = books.add_invoice(customer, "R-1", 10000, today, today)
    books.apply_credit(books.add_credit(customer, 1000, today), invoice, 1000)
    same(connector.ask("reverse", id=books.pay(invoice, 9000, today), day=today), driver.ACCEPTED, "the reversal")
    same(books.balances()[invoice], 9000, "the invoice after it")
    same(connector.ask("pay", customer=customer, invoice=invoice, account=books.account, day=today, mark="TSRRRRRRRRRRRRRRRRR1", amount=9000),
         driver.ACCEPTED, "paying it again")


def undone_by_hand(connector, books, today):
    customer = books.add_customer("Dogwood Mills")
    canceled, moved, hopeless = (books.add_invoice(customer, f"U-{n}", 10000, today, today) for n in range(3))
    paid = books.pay(canceled, 2500, today)
    books.void(canceled)
    same((connector.get(INVOICE, canceled)["total_minor"], connector.get(PAYMENT, paid)["open_minor"]), (0, 2500), "canceled when partly paid")
    books.delete_payment(books.one("account.invoice", moved, "lines_to_pay")["lines_to_pay"][0])
    same(connector.get(INVOICE, moved)["state"], driver.VOID, "an invoice whose move is canceled")
    books.reconcile([hopeless], write_off_on=today)
    line = books.find("account.move.line", [["party", "=", int(customer)], ["move.journal.type", "=", "write-off"]])[0]["id"]
    books.wizard("account.move.unreconcile_lines", {}, "unreconcile", "account.move.line", [line])
    same(connector.get(CREDIT, f"line-{line}")["open_minor"], 10000, "a loose write-off")
    books.delete_payment(line)
    records, _ = connector.read(today, int(books.now()) - 600)
    same((records[CREDIT, f"line-{line}"]["state"], records[INVOICE, hopeless]["open_minor"]), (driver.DELETED, 10000), "a canceled write-off")


def money_goes_back(connector, books, today):
    customer = books.add_customer("Dogwood Yards")
    invoice, note = books.add_invoice(customer, "B-1", 10000, today, today), books.add_credit(customer, 5000, today)
    paid, refund = books.receive(customer, 13000, today, "17"), books.receive(customer, -3000, today)
    books.reconcile([invoice], [paid, refund])
    record = connector.get(PAYMENT, paid)
    same((shares(record), record["open_minor"], record["number"]), ({invoice: 10000}, 0, "17"), "an overpayment that was refunded")
    part = books.pay(note, -2000, today)
    same([connector.get(*one)["open_minor"] for one in ((CREDIT, note), (INVOICE, f"line-{part}"))], [3000, 0], "a partly refunded credit note")
    # The statement module is not installed, so this gives the journal its type.
    with contextlib.closing(sqlite3.connect(books.folder / "books.sqlite", isolation_level=None)) as database:
        database.execute("UPDATE account_journal SET type = 'statement' WHERE type = 'cash'")
        record = connector.get(PAYMENT, paid)
        database.execute("UPDATE account_journal SET type = 'cash' WHERE type = 'statement'")
    same((shares(record), record.get("number")), ({invoice: 10000}, None), "line 17 of a statement")


def other_currency(connector, books, today):
    customer = books.add_customer("Eiche GmbH")
    invoice = books.add_invoice(customer, "E-1", 80000, today, today, currency="EUR")
    payment = {"customer": customer, "invoice": invoice, "account": books.account, "day": today, "mark": "TSEEEEEEEEEEEEEEEEE1", "amount": 20000}
    same(connector.ask("pay", **payment), driver.OTHER_CURRENCY, "dollars for euros")
    same(connector.ask("pay", **payment, currency=978), driver.ACCEPTED, "euros")
    same([(one["currency"], shares(one)) for one in connector.ask("find", **payment)], [(978, {invoice: 20000})], "the euros")
    same(connector.get(INVOICE, invoice)["open_minor"], 60000, "the rest")


def odd_currency(connector, books, today):
    invoice = books.add_invoice(books.add_customer("Hasel AG"), "H-1", 900, today, today, currency="EUR")
    payment = books.pay(invoice, 400, today)
    books.write("currency.currency", books.currencies["EUR"], code="ZZZ")
    records, _ = connector.read(today)
    for found in ((records[INVOICE, invoice], records[PAYMENT, payment]), (connector.get(INVOICE, invoice), connector.get(PAYMENT, payment))):
        same([(one["state"], set(shares(one))) for one in found], [(driver.UNREADABLE, set()), (driver.UNREADABLE, {invoice})], "what is set aside")
    books.write("currency.currency", books.currencies["EUR"], code="EUR")


def right_is_missing(connector, books, today):
    said = connector.call("companies", address=books.url + "/nobody")
    expect(not said["ok"] and "no such database" in said["why"], f"a wrong database: {said}")
    if books.version > 8:
        same(len(connector.ask("companies", address=books.url + "/books/rpc")), 1, "the companies at the whole address")
        invoice = books.add_invoice(books.add_customer("Ilex Inks"), "A-1", 10000, today, today)
        paid = books.pay(invoice, 10000, today)
        books.allow_reversals(False)
        said = connector.whole("reverse", id=paid, day=today)
        same((said["result"], "Unreconcile Lines" in said["warning"], books.balances()[invoice]), (driver.OTHER_REFUSAL, True, 0), "no right")
        books.allow_reversals(True)


def closed_period(connector, books, today):
    old = today.replace(month=1, day=15)
    customer = books.add_customer("Fir Freight")
    invoice = books.add_invoice(customer, "L-1", 10000, today, today)
    paid = books.pay(invoice, 10000, old)
    books.lock(old)
    same(connector.ask("company")["locked_until"], driver.number_of(old.replace(day=31)), "the lock")
    same(connector.ask("reverse", id=paid, day=today), driver.ACCEPTED, "a return after the month was closed")
    same(books.balances()[invoice], 10000, "the invoice after it")
    same(connector.ask("pay", customer=customer, invoice=invoice, account=books.account, day=old, mark="TSLLLLLLLLLLLLLLLLL1", amount=1),
         driver.LOCKED_PERIOD, "a payment in that month")


def check(build, series):
    with tempfile.TemporaryDirectory() as folder:
        environment, shift_s = tryton.clock(build, folder, datetime.datetime(2070, 6, 10, 12, tzinfo=datetime.UTC))
        books = tryton.Books(folder, environment, series)
        books.now = lambda: time.time() + shift_s
        with books:
            connector = driver.Driver(build, books, os.environ | environment)
            today = datetime.date(2070, 6, 10)
            driver.check(connector, books)
            for case in (settled_by_hand, returned_beside_a_credit, undone_by_hand, money_goes_back, other_currency, odd_currency,
                         right_is_missing, closed_period):
                case(connector, books, today)
            said = connector.call("get", kind=INVOICE, id="1", company="1-1-000000")
            expect(not said["ok"] and "current company" in said["why"], f"another database's company is read: {said}")


def tryton_connector(build, _rng):
    for series in tryton.SERIES:
        print(f"Tryton {series}", flush=True)
        check(build, series)
