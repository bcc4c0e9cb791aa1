"""The connector for Xero reads and writes an imitation, with Xero's own kinds of money and its shifting pages."""
import datetime
import tempfile

from books import driver, xero
from books.driver import CREDIT, CUSTOMER, INVOICE, PAYMENT, same, shares
from consortium import expect


def cash_counts_once(connector, books, today):
    customer = books.add_customer("Dogwood Paper")
    invoice = books.add_invoice(customer, "C-1", 90000, today, today)
    over = books.add_credit(customer, 7000, today, "Overpayments", "RECEIVE-OVERPAYMENT")
    pre = books.add_credit(customer, 20000, today - datetime.timedelta(400), "Prepayments", "RECEIVE-PREPAYMENT")
    note = books.add_credit(customer, 3000, today)
    for credit, amount in ((over, 1000), (over, 2000), (pre, 5000), (note, 500)):
        books.apply_credit(credit, invoice, amount)
    for credit in (over, note):
        books.pay(credit, 2500, today)
    bad_debt = books.pay(invoice, 4000, today, account=books.bad_debts)
    records, _ = connector.read(today)
    money = {key: (one["open_minor"], shares(one)) for key, one in records.items() if one.get("customer_id") == customer}
    same(money, {(INVOICE, invoice): (77500, {}), (PAYMENT, over): (1500, {invoice: 3000}), (PAYMENT, pre): (15000, {invoice: 5000}),
                 (CREDIT, note): (0, {invoice: 500}), (CREDIT, "noncash:" + bad_debt): (0, {invoice: 4000})}, "the customer's money")
    for key in money:
        same(connector.get(*key), records[key], "the record alone")
    same(connector.get(PAYMENT, bad_debt)["state"], driver.DELETED, "a bad debt as cash")


def suppliers_and_drafts(connector, books, today):
    cursor_s = connector.read(today)[1]["cursor_s"]
    supplier, customer = books.add_customer("Elm Timber"), books.add_customer("Elm Homes")
    bill = books.add_invoice(supplier, "B-1", 5000, today, today, Type="ACCPAY")
    theirs = {supplier, bill, books.pay(bill, 100, today), books.add_credit(supplier, 1, today, kind="ACCPAYCREDIT"),
              books.add_credit(supplier, 1, today, "Overpayments", "SPEND-OVERPAYMENT")}
    draft = books.add_invoice(customer, "D-1", 5000, today, today, Status="DRAFT")
    for since in (0, cursor_s):
        records, _ = connector.read(today, since)
        same(theirs & {one for _, one in records}, set(), "the supplier's records")
    same((records[INVOICE, draft]["state"], connector.whole("document", id=draft)["link"]), (driver.NOT_YET_DUE, ""), "a draft")
    same(connector.get(INVOICE, xero.new_id())["state"], driver.DELETED, "an unknown invoice")
    expect(not connector.call("get", kind=INVOICE, id=draft, address=books.url + "/wrong")["ok"], "a wrong address deletes an invoice")


def contacts(connector, books, today):
    persons = [{"EmailAddress": "ap@fir.example", "IncludeInEmails": True}, {"EmailAddress": "ceo@fir.example", "IncludeInEmails": False}]
    kept, old = books.add_customer("Fir Freight", "info@fir.example", ContactPersons=persons), books.add_customer("Fir")
    books.merge(old, kept)
    records, _ = connector.read(today)
    same((records[CUSTOMER, kept]["email"], records[CUSTOMER, old]["merged_into"]), ("info@fir.example,ap@fir.example", kept), "the contacts")


def pages_shift(connector, books, today):
    customer = books.add_customer("Gum Works")
    invoices = [books.add_invoice(customer, f"P-{n}", 100, today, today) for n in range(7)]
    for turn, paid in enumerate(invoices[:2]):
        books.page_size, later = 2, []

        def is_its_turn(request, turn=turn, later=later):
            later += [request] if request.kind == "next" and request.path.endswith("Invoices") else []
            return len(later) > turn * 2

        books.fault(is_its_turn, lambda paid=paid: books.pay(paid, 100, today))
        records, _ = connector.read(today)
        same(([one for one, owed in books.balances().items() if owed and (INVOICE, one) not in records], books.faults), ([], []), "left out")
    books.page_size = None
    same(connector.read(today, int(books.now()) + 2)[1]["requests"], 6, "the requests of a poll without changes")


def pages_with_ties(connector, books, today):
    customer, later_s = books.add_customer("Gum Yards"), int(books.now()) + 9000
    made = [books.add_credit(customer, 100, today, table, f"RECEIVE-{table[:-1].upper()}") for table in xero.PREFIXES for _ in range(101)]
    for one in made:
        books.row(one)["UpdatedDateUTC"] = later_s
    books.page_size = 60
    same(set(made) - {one for _, one in connector.read(today, later_s)[0]}, set(), "left out among equal times")
    books.page_size, books.counts_pages = None, False
    expect("how many pages" in connector.call("read", day=today, cursor_s=later_s)["why"], "a full page passes for the last one")
    books.counts_pages = True
    for table in xero.PREFIXES:
        books.rows[table] = {guid: row for guid, row in books.rows[table].items() if row["UpdatedDateUTC"] != later_s}


def limit_by_the_minute(connector, books, today):
    customer = books.add_customer("Gum Mills")
    invoice = books.add_invoice(customer, "M-1", 900, today, today)
    books.fault("write", lambda: setattr(books, "busy_calls", 1))
    said = connector.ask("pay", customer=customer, invoice=invoice, account=books.account, day=today, mark="TSMMMMMMMMMMMMMMMMM1", amount=200)
    same((said, books.balances()[invoice], [one.method for one in books.requests[-2:]]), (driver.ACCEPTED, 700, ["PUT", "PUT"]), "after the wait")


def odd_values(connector, books, today):
    invoice = books.add_invoice(books.add_customer("Hazel"), "O-1", 100, today, today)
    row = books.row(invoice)
    usual = len(books.exchanges)
    row["DueDate"] = "/Date(1552302000000+1300)/"
    same(connector.get(INVOICE, invoice)["due_on"], driver.number_of(datetime.date(2019, 3, 12)), "midnight in Auckland")
    row["DueDate"] = today
    for key, value in (("DueDate", "/Date(soon)/"), ("Date", ""), ("AmountDue", 0.5), ("Status", "LOST"), ("CurrencyCode", "???"), ("Type", "")):
        before, row[key] = row[key], value
        found = connector.get(INVOICE, invoice)
        same((found["state"], found["number"]), (driver.UNREADABLE, "O-1"), f"an odd {key}")
        row[key] = before
    payment = books.pay(invoice, 40, today)
    driver.set_aside(connector, today, books.row(payment), {"Amount": 0.5, "Status": "LOST"}, PAYMENT, payment, [invoice])
    books.rows["Payments"].pop(payment)
    # Xero itself would not send these.
    del books.exchanges[usual:]


def refusals(connector, books, today):
    customer = books.add_customer("Ivy GmbH")
    dollars, euros = (books.add_invoice(customer, "R-1", 80000, today, today, currency) for currency in ("USD", "EUR"))
    payment = {"customer": customer, "invoice": dollars, "account": books.account, "day": today, "mark": "TSRRRRRRRRRRRRRRRRR1", "amount": 200}
    for change, wanted in (({"invoice": euros}, driver.OTHER_CURRENCY), ({"invoice": euros, "currency": 978}, driver.OTHER_CURRENCY),
                           ({"account": books.bad_debts}, driver.WRONG_ACCOUNT), ({"account": books.sales}, driver.WRONG_ACCOUNT),
                           ({"invoice": euros, "currency": 978, "account": books.euro_account}, driver.ACCEPTED)):
        same(connector.ask("pay", **payment | change), wanted, f"a payment with {change}")
    expect(not connector.call("pay", **payment)["ok"], "a key that another payment has used passes for a refusal")
    for more in ({"IsReconciled": True}, {"BatchPaymentID": xero.new_id()}):
        same(connector.ask("reverse", id=books.pay(dollars, 1, today, **more), day=today), driver.RECONCILED, f"undoing one with {more}")
    paid = books.pay(dollars, 1, today)
    books.fault("write", lambda: books.lock(today))
    for mark in ("TSRRRRRRRRRRRRRRRRR2", "TSRRRRRRRRRRRRRRRRR3"):
        same(connector.ask("pay", **payment | {"mark": mark}), driver.LOCKED_PERIOD, "a payment on the lock date")
    same(connector.ask("reverse", id=paid, day=today + datetime.timedelta(9)), driver.LOCKED_PERIOD, "undoing one before the lock date")
    company = connector.ask("company")
    same((company["locked_until"], [one["id"] for one in company["accounts"]]), (driver.number_of(today), [books.account, books.euro_account]),
         "the company")
    said = connector.whole("document", id=dollars)
    expect(bytes.fromhex(said["pdf"]).startswith(b"%PDF") and said["link"].endswith(dollars), f"the document: {said}")


def reminding(connector, books, today):
    customer = books.add_customer("Juniper Jars")
    sent, unsent, silent = (books.add_invoice(customer, f"S-{n}", 100, today, today, SentToContact=n == 0) for n in range(3))
    del books.row(silent)["SentToContact"]
    same([connector.get(INVOICE, one).get("unsent", False) for one in (sent, unsent, silent)], [False, True, True], "which are unsent")
    for books.reminds in (True, False):
        same(connector.ask("reminders"), books.reminds, "Xero's own reminders")


def exercise(build, folder):
    """Gives the requests with their answers."""
    with xero.Books(folder) as books:
        connector = driver.Driver(build, books)
        driver.check(connector, books)
        for case in (cash_counts_once, suppliers_and_drafts, contacts, pages_shift, pages_with_ties, limit_by_the_minute, odd_values, reminding,
                     refusals):
            case(connector, books, datetime.date.fromtimestamp(books.now()))
        return books.exchanges


def xero_connector(build, _rng):
    with tempfile.TemporaryDirectory() as folder:
        exercise(build, folder)
