"""Runs a connector alone against a set of books, and holds it to what connector.h promises."""
import datetime
import json
import subprocess

from consortium import COMMAND_SECONDS, expect

from books import base

CUSTOMER, INVOICE, CREDIT, PAYMENT = range(4)
POSTED, NOT_YET_DUE, VOID, WRITTEN_OFF, DELETED, UNREADABLE = range(6)
ACCEPTED, LOCKED_PERIOD, MORE_THAN_OWED, OTHER_CURRENCY, WRONG_ACCOUNT, RECONCILED, OTHER_REFUSAL = range(7)
EPOCH = datetime.date(1970, 1, 1)


def number_of(day):
    return (day - EPOCH).days


def shares(record):
    return {share["invoice_id"]: share["amount_minor"] for share in record.get("shares", ())}


class Driver:
    """`books.access()` gives the address, and where they apply the company, the user and a secret or access token."""

    def __init__(self, build, books, environment=None):
        self.program, self.books, self.environment = f"{build}/tests/e2e/books_driver", books, environment
        self.access = {"vendor": books.vendor, **books.access()}
        self.access["company"] = self.ask("companies")[0]["id"]

    def call(self, name, **values):
        values = {key: number_of(value) if isinstance(value, datetime.date) else value for key, value in values.items()}
        done = subprocess.run([self.program], input=json.dumps({"call": name, **self.access, **values}), capture_output=True, text=True,
                              timeout=COMMAND_SECONDS, env=self.environment, check=False)
        expect(done.returncode == 0, f"{name} ends with {done.returncode}: {done.stderr}")
        return json.loads(done.stdout)

    def whole(self, name, **values):
        said = self.call(name, **values)
        expect(said["ok"], f"{name} fails: {said['why']}")
        return said

    def ask(self, name, **values):
        return self.whole(name, **values)["result"]

    def get(self, kind, record):
        return self.ask("get", kind=kind, id=record)

    def read(self, money_from, cursor_s=0):
        """Gives the records by kind and id, and the whole answer."""
        said = self.whole("read", day=money_from, cursor_s=cursor_s)
        return {(record["kind"], record["id"]): record for record in said["result"]}, said


def same(found, wanted, what):
    expect(found == wanted, f"{what}: {found}, not {wanted}")


def set_aside(driver, today, row, odd, kind, record, invoices=()):
    """With each of the odd values in its row, the record is unreadable, in a list and alone, and names its invoices."""
    before, _ = driver.read(today)
    for key, value in odd.items():
        usual, row[key] = row[key], value
        records, said = driver.read(today)
        for found in (records[kind, record], driver.get(kind, record)):
            same((found["state"], found["customer_id"], set(shares(found))), (UNREADABLE, before[kind, record]["customer_id"], set(invoices)), key)
        same({one for one in before if before[one]["state"] == POSTED} - set(records), set(), f"what an odd {key} hides")
        expect("warning" not in said, f"an odd {key} raises an alarm: {said.get('warning')}")
        row[key] = usual


def check_reading(driver, books, today):
    issued, due = today - datetime.timedelta(1), today + datetime.timedelta(20)
    customer = books.add_customer('Birch & "Søn" 1.50', email="ap@birch.example")
    invoices = [books.add_invoice(customer, f"N-{n}", 100010 + n, issued, due, po="PO 7") for n in range(3)]
    payment = books.pay(invoices[0], 30001, today, ref="2041")
    books.page_size = 2
    records, said = driver.read(issued)
    books.page_size = None
    same([records[CUSTOMER, customer][key] for key in ("name", "email")], ['Birch & "Søn" 1.50', "ap@birch.example"], "the customer")
    same([records[INVOICE, invoices[0]][key] for key in ("number", "customer_id", "dated_on", "due_on", "currency", "total_minor", "po_number")],
         ["N-0", customer, number_of(issued), number_of(due), 840, 100010, "PO 7"], "the invoice")
    same([records[INVOICE, one]["open_minor"] for one in invoices], [70009, 100011, 100012], "what is open")
    same((records[PAYMENT, payment]["dated_on"], shares(records[PAYMENT, payment])), (number_of(today), {invoices[0]: 30001}), "the payment")
    same(driver.get(PAYMENT, payment), records[PAYMENT, payment], "the payment alone")

    books.pay(invoices[0], 70009, today)
    books.void(invoices[1])
    credit = books.add_credit(customer, 5000, today)
    records, said = driver.read(issued, said["cursor_s"])
    same((said["was_full"], records[INVOICE, invoices[0]]["open_minor"], records[INVOICE, invoices[1]]["state"]), (False, 0, VOID), "the changes")
    same(records[CREDIT, credit]["open_minor"], 5000, "the new credit")
    books.apply_credit(credit, invoices[2], 5000)
    records, said = driver.read(issued, said["cursor_s"])
    same((records[INVOICE, invoices[2]]["open_minor"], records[CREDIT, credit]["open_minor"]), (95012, 0), "the applied credit")
    same(sum(one["total_minor"] for one in records.values() if one["kind"] == PAYMENT and one["state"] == POSTED), 100010, "the cash")
    for fault in (base.RATE_LIMIT, base.ERROR_IN_200):
        books.fault("list", fault)
        expect(not driver.call("read", day=issued)["ok"], f"a reading passes over this fault: {fault}")


def check_writing(driver, books, today):
    customer = books.add_customer("Cedar Tools")
    invoice = books.add_invoice(customer, "W-1", 50000, today, today)
    expect(books.account in [one["id"] for one in driver.ask("company")["accounts"]], "the company lacks its account")
    payment = {"customer": customer, "invoice": invoice, "account": books.account, "day": today}
    for mark, amount in (("TSAAAAAAAAAAAAAAAAA1", 19999), ("TSAAAAAAAAAAAAAAAAA2", 30001)):
        same(driver.ask("find", mark=mark, amount=amount, **payment), [], "before the payment")
        same(driver.ask("pay", mark=mark, amount=amount, **payment), ACCEPTED, "the payment")
        found = driver.ask("find", mark=mark, amount=amount, **payment)
        same([(one["mark"], one["dated_on"], shares(one)) for one in found], [(mark, number_of(today), {invoice: amount})], "what was written")
    same(books.balances()[invoice], 0, "the paid invoice")
    same(driver.ask("pay", mark="TSAAAAAAAAAAAAAAAAA3", amount=1, **payment), MORE_THAN_OWED, "an overpayment")
    for _ in range(2):
        same(driver.ask("reverse", id=found[0]["id"], day=today), ACCEPTED, "the reversal")
        same(books.balances()[invoice], 30001, "the invoice after it")
    same(driver.ask("find", mark=mark, amount=amount, **payment), [], "after the reversal")
    expect(driver.get(PAYMENT, found[0]["id"])["state"] in (VOID, DELETED), "the reversed payment stands")
    books.fault("write", base.LOST_ANSWER)
    expect(not driver.call("pay", mark="TSAAAAAAAAAAAAAAAAA4", amount=7, **payment)["ok"], "a lost answer counts as one")
    expect(books.balances()[invoice] >= 29994, "a write whose answer was lost is repeated")


def check_denial(driver, books, today):
    def is_about_invoices(request):
        return b"invoice" in (str(request[1:3]).encode() + request.body).lower()

    books.fault(is_about_invoices, base.DENIED)
    said = driver.call("read", day=today)
    expect(not said["ok"] and "denies access to read" in said["why"] and "invoice" in said["why"].lower(), f"a missing right: {said['why']}")
    expect(("key" in said["why"]) == (books.vendor == "stripe"), f"the remedy does not fit the sign-in: {said['why']}")


def check(driver, books):
    today = datetime.date.fromtimestamp(books.now())
    check_reading(driver, books, today)
    check_denial(driver, books, today)
    check_writing(driver, books, today)
