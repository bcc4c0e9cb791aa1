"""A real Tryton server, which `.ci/setup tryton` installs, behind a relay that adds the faults."""
import base64
import contextlib
import datetime
import decimal
import itertools
import json
import os
import pathlib
import shutil
import socket
import sqlite3
import subprocess
import time
import urllib.error
import urllib.request

from consortium import Failure, Skip
from debiting import STEPS_LEFT
from machine import HEAD

from books import base

INSTALLED = pathlib.Path(__file__).parents[3] / "build/tryton"
SERIES = os.environ.get("TALLY_TRYTON", "6.0 7.0 8.2").split()  # as in .ci/setup
USER, PASSWORD = "tallystick", "s3cret &=+QXZ"
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def encode(value):
    if isinstance(value, decimal.Decimal):
        return {"__class__": "Decimal", "decimal": str(value)}
    return {"__class__": "date", "year": value.year, "month": value.month, "day": value.day}


def decode(value):
    if value.get("__class__") == "Decimal":
        return decimal.Decimal(value["decimal"])
    if value.get("__class__") == "date":
        return datetime.date(value["year"], value["month"], value["day"])
    return value


def dollars(minor):
    return decimal.Decimal(minor).scaleb(-2)


def clock(build, folder, moment):
    """Gives the environment of programs whose clock starts at that moment, and how many seconds it is ahead."""
    shift_s, page = moment.timestamp() - time.time(), pathlib.Path(folder) / "clock"
    page.write_bytes(HEAD.pack(int(shift_s * 1000), 0).ljust(STEPS_LEFT + 8, b"\0"))
    return {"LD_PRELOAD": f"{build}/tests/e2e/libtally_faults.so", "TALLY_FAULTS": str(page)}, shift_s


class Books(base.Books):
    vendor = "tryton"

    def __init__(self, folder, environment=None, series=SERIES[-1]):
        """`environment` can give the server the clock of a test."""
        self.installed, self.version = INSTALLED / series, float(series)
        if not (self.installed / "empty.sqlite").exists():
            raise Skip(f"Tryton {series} is not installed; run `make connections`")
        super().__init__(folder)
        self.environment, self.context, self.headers = environment or {}, {}, {"Content-Type": "application/json"}
        self.database, self.inside, self.process, self.currencies = "books", "", None, {}

    def __enter__(self):
        with socket.socket() as free:
            free.bind(("127.0.0.1", 0))
            port = free.getsockname()[1]
        shutil.copy(self.installed / "empty.sqlite", self.folder / "books.sqlite")
        (self.folder / "tryton.conf").write_text(
            f"[database]\nuri = sqlite://\npath = {self.folder}\n[web]\nlisten = 127.0.0.1:{port}\n"
            "[session]\nmax_age = 99999999\ntimeout = 99999999\nmax_attempt = 100\n"
            f"[password]\npasslib = {self.folder}/hashes.ini\n")
        (self.folder / "hashes.ini").write_text("[passlib]\nschemes = pbkdf2_sha512, scrypt\npbkdf2_sha512__rounds = 1\n")
        with (self.folder / "tryton.log").open("w") as log:
            self.process = subprocess.Popen(
                [self.installed / "bin/trytond", "-c", self.folder / "tryton.conf", "-d", "books"], stdout=log, stderr=log,
                env={"PATH": os.environ["PATH"], **self.environment})
        self.inside = f"http://127.0.0.1:{port}"
        try:
            self.log_in()
            self.found_company()
        except BaseException:
            self.process.kill()
            raise
        return super().__enter__()

    def __exit__(self, *_):
        super().__exit__()
        self.process.kill()
        self.process.wait()

    # The relay.
    def kind_of(self, request):
        call = json.loads(request.body)
        if call["method"].endswith(".execute"):
            return "write"
        after = [clause[2] for clause in call["params"][0] if clause[:2] == ["id", ">"]] if call["method"].endswith(".search_read") else []
        return "other" if not after else "next" if after[0] else "list"

    def answer(self, request):
        call = json.loads(request.body)
        if self.page_size and request.kind in ("list", "next"):
            call["params"][2] = self.page_size
        headers = {name: request.headers[name] for name in ("Content-Type", "Authorization") if name in request.headers}
        try:
            with OPENER.open(urllib.request.Request(self.inside + request.path, json.dumps(call).encode(), headers)) as answer:
                return base.Answer(answer.status, answer.read())
        except urllib.error.HTTPError as error:
            return base.Answer(error.code, error.read())

    def error_in_200(self, _request):
        return base.Answer(200, {"id": 1, "error": ["database is locked", "Traceback (most recent call last)"]})

    # The bookkeeper's own session.
    def raw(self, method, *params):
        body = json.dumps({"id": 1, "method": method, "params": params}, default=encode).encode()
        with OPENER.open(urllib.request.Request(f"{self.inside}/books/{'rpc/' if self.version > 8 else ''}", body, self.headers)) as answer:
            said = json.load(answer, object_hook=decode)
        if "error" in said and said["error"][0] == "UserWarning":  # a question, to which the bookkeeper says yes
            self.new("res.user.warning", user=self.admin, name=said["error"][1][0], always=True)
            return self.raw(method, *params)
        if "error" in said:
            raise Failure(f"Tryton refuses {method}: {str(said['error'])[-900:]}")
        return said["result"]

    def call(self, method, *params, **more):
        return self.raw(method, *params, self.context | more)

    def new(self, model, **values):
        return self.call(f"model.{model}.create", [values])[0]

    def write(self, model, record, **values):
        self.call(f"model.{model}.write", [int(record)], values)

    def find(self, model, domain, *fields):
        return self.call(f"model.{model}.search_read", domain, 0, None, [["id", "ASC"]], ["id", *fields])

    def one(self, model, record, *fields):
        return self.find(model, [["id", "=", int(record)]], *fields)[0]

    def wizard(self, name, data, state, model=None, records=()):
        where = {"active_model": model, "active_id": records[0], "active_ids": records} if model else {}
        return self.call(f"wizard.{name}.execute", self.call(f"wizard.{name}.create", **where)[0], data, state, **where)

    def log_in(self):
        while True:
            try:
                self.admin, key = self.raw("common.db.login", "admin", {"password": (self.installed / "password").read_text().strip()})[:2]
                break
            except urllib.error.URLError as error:
                if self.process.poll() is not None or isinstance(error, urllib.error.HTTPError):
                    raise Failure("Tryton does not start: " + (self.folder / "tryton.log").read_text()[-900:]) from error
                time.sleep(0.1)
        self.headers["Authorization"] = "Session " + base64.b64encode(f"admin:{self.admin}:{key}".encode()).decode()

    def found_company(self):
        for code in ("USD", "EUR"):
            self.currencies[code] = self.new("currency.currency", name=code, code=code, symbol=code, rates=[["create", [
                {"date": datetime.date(2000, 1, 1), "rate": decimal.Decimal(1 if code == "USD" else "0.8")}]]])
        self.company = self.new("company.company", party=self.new("party.party", name="Acme Supply"), currency=self.currencies["USD"],
                                cancel_invoice_out=True)
        member = {"companies": [["add", [self.company]]], "company": self.company}
        self.write("res.user", self.admin, **member)
        self.context["company"] = self.company
        self.user = self.new("res.user", name="Tallystick", login=USER, password=PASSWORD, **member,
                             groups=[["add", [self.find("res.group", [["name", "in", ["Account", "Accounting"]]])[0]["id"]]]])
        if self.version > 8:
            self.allow_reversals(True)
        template = self.find("account.account.template", [["parent", "=", None]])[0]["id"]
        self.wizard("account.create_chart", {"account": {"company": self.company, "account_template": template}}, "create_account")
        self.accounts = {name: self.find("account.account", [clause, ["closed", "!=", True]])[0]["id"] for name, clause in (
            ("receivable", ["type.receivable", "=", True]), ("revenue", ["type.revenue", "=", True]),
            ("expense", ["type.expense", "=", True]), ("cash", ["name", "in", ["Main Cash", "Cash and Cash Equivalents"]]))}
        self.journals = {row["type"]: row["id"] for row in self.find("account.journal", [], "type")}
        self.account = str(self.new("account.invoice.payment.method", name="Clearing", company=self.company, journal=self.journals["cash"],
                                    credit_account=self.accounts["cash"], debit_account=self.accounts["cash"]))
        self.country = self.new("country.country", name="United States", code="US")
        self.texas = self.new("country.subdivision", name="Texas", code="US-TX", type="state", country=self.country)
        self.open_year(datetime.date.fromtimestamp(self.now()).year)

    def allow_reversals(self, allowed):
        """The manual's step for version 8.2, where at first only administrators have those actions."""
        group = self.find("res.group", [["name", "=", "Accounting"]])[0]["id"]
        for action in self.find("ir.action.wizard", [["wiz_name", "in", ["account.move.unreconcile_lines", "account.move.cancel"]]]):
            self.write("ir.action.wizard", action["id"], groups=[["add" if allowed else "remove", [group]]])

    def open_year(self, year):
        def kind(name):
            return self.find("ir.sequence.type", [["name", "=", name]])[0]["id"]

        if self.find("account.fiscalyear", [["name", "=", str(year)]]):
            return
        strict = self.new("ir.sequence.strict", name="Invoices", sequence_type=kind("Invoice"), company=self.company, prefix="T-")
        key, model = ("move_sequence", "ir.sequence.strict") if self.version > 8 else ("post_move_sequence", "ir.sequence")
        fiscal = self.new(
            "account.fiscalyear", name=str(year), company=self.company, start_date=datetime.date(year, 1, 1), end_date=datetime.date(year, 12, 31),
            **{key: self.new(model, name="Moves", sequence_type=kind("Account Move"), company=self.company)},
            invoice_sequences=[["create", [{"company": self.company, **{
                f"{way}_{paper}_sequence": strict for way in ("in", "out") for paper in ("invoice", "credit_note")}}]]])
        starts = [datetime.date(year + month // 12, month % 12 + 1, 1) for month in range(13)]
        self.call("model.account.period.create", [
            {"name": str(start), "fiscalyear": fiscal, "start_date": start, "end_date": end - datetime.timedelta(1), "type": "standard"}
            for start, end in itertools.pairwise(starts)])

    def connect(self, run, name):
        if not self.call("model.res.user.read", [self.user], ["active"])[0]["active"]:
            self.write("res.user", self.user, active=True)
        return run("connect", "tryton", name, "--address", f"{self.url}/{self.database}", "--user", USER,
                   "--secret-file", self.secret_file(PASSWORD))

    def access(self):
        return {"address": f"{self.url}/books", "user": USER, "secret": PASSWORD}

    def revoke(self):
        self.write("res.user", self.user, active=False)

    def switch_company(self):
        """The next sign-in reaches a database whose company 1 is another."""
        if self.database != "books":
            self.database = "books"
            return
        with (contextlib.closing(sqlite3.connect(self.folder / "books.sqlite")) as books,
              contextlib.closing(sqlite3.connect(self.folder / "other.sqlite", isolation_level=None)) as other):
            books.backup(other)
            other.execute("UPDATE company_company SET create_date = '2020-01-02 03:04:05'")
        self.database = "other"

    def add_customer(self, name, email=None, **_):
        address = {"street": "12 Elm Street", "city": "Austin", "postal_code": "78701", "country": self.country, "subdivision": self.texas}
        return str(self.new("party.party", name=name, addresses=[["create", [address]]],
                            contact_mechanisms=[["create", [{"type": "email", "value": email}] if email else []]]))

    def add_invoice(self, customer, number, amount, issued, due, currency="USD", po=None, address=None):
        self.open_year(issued.year)
        shared = {"company": self.company, "currency": self.currencies[currency]}
        invoice = self.new(
            "account.invoice", type="out", party=int(customer), reference=po, account=self.accounts["receivable"], **shared,
            invoice_address=address or self.find("party.address", [["party", "=", int(customer)]])[0]["id"], journal=self.journals["revenue"],
            invoice_date=issued, payment_term_date=due, lines=[["create", [{
                "type": "line", **shared, "account": self.accounts["revenue"], "description": "Goods", "quantity": 1 if amount > 0 else -1,
                "unit_price": dollars(abs(amount))}]]])
        # Since version 8, no client may choose a number.
        with contextlib.closing(sqlite3.connect(self.folder / "books.sqlite", isolation_level=None)) as database:
            database.execute("UPDATE account_invoice SET number = ? WHERE id = ?", (number, invoice))
        self.call("model.account.invoice.post", [invoice])
        return str(invoice)

    def pay(self, invoice, amount, day, ref=""):
        linked = self.one("account.invoice", invoice, "payment_lines.reconciliation")["payment_lines."]
        if canceled := [line["id"] for line in linked if line["reconciliation"]]:
            self.write("account.invoice", invoice, payment_lines=[["remove", canceled]])
        start = {"amount": dollars(amount), "currency": self.one("account.invoice", invoice, "currency")["currency"],
                 "payment_method": int(self.account), "date": day, "description": ref}
        if self.version >= 7:
            start["payee"] = self.one("account.invoice", invoice, "party")["party"]
        self.wizard("account.invoice.pay", {"start": start, "ask": {"type": "partial"}}, "pay", "account.invoice", [int(invoice)])
        return str(max(self.one("account.invoice", invoice, "payment_lines")["payment_lines"]))

    def receive(self, customer, amount, day, ref=""):
        """Money that is booked as a plain move, on no invoice.  Below zero, it goes back to the customer."""
        cash, receivable = ("debit", "credit") if amount > 0 else ("credit", "debit")
        move = self.new("account.move", journal=self.journals["cash"], date=day, description=ref, company=self.company,
                        period=self.find("account.period", [["start_date", "<=", day], ["end_date", ">=", day]])[0]["id"], lines=[["create", [
                            {"account": self.accounts["cash"], cash: dollars(abs(amount))},
                            {"account": self.accounts["receivable"], receivable: dollars(abs(amount)), "party": int(customer)}]]])
        self.call("model.account.move.post", [move])
        return str(self.find("account.move.line", [["move", "=", move], ["party", "!=", None]])[0]["id"])

    def reconcile(self, invoices, payments=(), write_off_on=None):
        """Settles the invoices with these payments and their own, and writes off the rest."""
        rows = [self.one("account.invoice", invoice, "lines_to_pay", "payment_lines") for invoice in invoices]
        ids = [line for row in rows for line in row["lines_to_pay"] + row["payment_lines"]] + [int(one) for one in payments]
        lines = [row["id"] for row in self.find("account.move.line", [["id", "in", ids], ["reconciliation", "=", None]])]
        data = {"writeoff": {"writeoff": self.write_off_method() if write_off_on else None, "date": write_off_on, "description": None}}
        self.wizard("account.move.reconcile_lines", data, "reconcile", "account.move.line", lines)

    def write_off_method(self):
        if "write-off" not in self.journals:
            sequences = self.find("ir.sequence", [["sequence_type.name", "=", "Account Journal"]])
            self.journals["write-off"] = self.new("account.journal", name="Losses", type="write-off",
                                                  **({"sequence": sequences[0]["id"]} if sequences else {}))
        return self.new("account.move.reconcile.write_off", name="Loss", company=self.company, journal=self.journals["write-off"],
                        credit_account=self.accounts["expense"], debit_account=self.accounts["expense"])

    def delete_payment(self, payment):
        line = self.one("account.move.line", payment, "move", "reconciliation")
        if line["reconciliation"]:
            self.wizard("account.move.unreconcile_lines", {}, "unreconcile", "account.move.line", [line["id"]])
        self.wizard("account.move.cancel", {"default": {"description": None, **({"reversal": False} if self.version >= 7 else {})}},
                    "cancel", "account.move", [line["move"]])

    def add_credit(self, customer, amount, day):
        return self.add_invoice(customer, None, -amount, day, day)

    def apply_credit(self, credit, invoice, amount):
        """Tryton applies a credit note only as a whole."""
        note = self.one("account.invoice", credit, "lines_to_pay", "total_amount")
        if note["total_amount"] != -dollars(amount):
            raise base.NotApplicable
        if self.one("account.invoice", invoice, "amount_to_pay")["amount_to_pay"] == dollars(amount):
            self.reconcile([invoice, credit])
        else:
            self.write("account.invoice", invoice, payment_lines=[["add", note["lines_to_pay"]]])

    def void(self, invoice):
        self.call("model.account.invoice.cancel", [int(invoice)])

    def set_due(self, invoice, day, silently=False):
        if silently:
            raise base.NotApplicable
        self.write("account.move.line", self.one("account.invoice", invoice, "lines_to_pay")["lines_to_pay"][0], maturity_date=day)

    def merge(self, customer, into):
        self.wizard("party.replace", {"ask": {"source": int(customer), "destination": int(into)}}, "replace")

    def lock(self, until):
        """None opens all periods again."""
        if until is None:
            for model in ("account.period", "account.journal.period"):
                self.call(f"model.{model}.reopen", [row["id"] for row in self.find(model, [["state", "in", ["close", "closed"]]])])
            return
        self.call("model.account.move.post", [row["id"] for row in self.find("account.move", [["state", "=", "draft"]])])
        self.call("model.account.period.close", [row["id"] for row in self.find("account.period", [["start_date", "<=", until]])])

    def balances(self):
        rows = self.find("account.invoice", [["state", "in", ["posted", "paid"]], ["total_amount", ">", 0]], "amount_to_pay")
        return {str(row["id"]): int(row["amount_to_pay"] * 100) for row in rows}

    def payments(self):
        lines = self.find("account.move.line", [["account", "=", self.accounts["receivable"]], ["move.journal.type", "=", "cash"]],
                          "credit", "origin", "date", "move.description", "move_origin", "amount_second_currency")
        canceled = {row["origin"] for row in lines}
        return [{"id": str(row["id"]), "invoice": (row["move_origin"] or ",").split(",")[1], "day": row["date"], "mark": row["move."]["description"],
                 "amount": int(abs(row["amount_second_currency"] or row["credit"]) * 100)}
                for row in lines if row["credit"] > 0 and f"account.move.line,{row['id']}" not in canceled]
