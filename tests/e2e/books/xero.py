"""An imitation of Xero's Accounting API, after its OpenAPI document and its guides.

It keeps Xero's habits: numbered pages in the order of last change, changes that leave UpdatedDateUTC alone, deleted rows that
stay, suppliers' rows in every collection, idempotency keys that last six minutes, and 1,000 requests a day."""
import collections
import datetime
import decimal
import json
import re
import urllib.parse
import uuid

from books import base
from books.base import Answer

ROOT = "/api.xro/2.0/"
SCOPES = {"Contacts": "contacts", "Invoices": "invoices", "CreditNotes": "invoices", "Overpayments": "payments", "Prepayments": "payments",
          "Payments": "payments", "Organisation": "settings", "Accounts": "settings", "InvoiceReminders": "settings"}
GRANTABLE = {"offline_access", *(f"accounting.{scope}{read}" for scope in SCOPES.values() for read in ("", ".read"))}
TABLES = ("Contacts", "Invoices", "CreditNotes", "Overpayments", "Prepayments", "Payments")
FILTERS = {"Contacts": (), "Invoices": ("Type", "Status", "Date"), "CreditNotes": ("Type", "Status", "Date"), "Overpayments": ("Status", "Date"),
           "Prepayments": ("Status", "Date"), "Payments": ("PaymentType", "Status", "Date", "Reference")}
PREFIXES = {"Overpayments": "overpayment:", "Prepayments": "prepayment:"}
NOT_FOUND = Answer(404, b"The resource you're looking for cannot be found", {"Content-Type": "text/html"})
EPOCH = datetime.date(1970, 1, 1)
BILLING_ADDRESS = {"AddressType": "POBOX", "AddressLine1": "1 Main St", "City": "Austin", "Region": "TX", "PostalCode": "78701", "Country": "USA"}


class Refused(Exception):
    def __init__(self, message, kind="ValidationException", number=10):
        self.answer = Answer(400, {"ErrorNumber": number, "Type": kind, "Message": message,
                                   **({"Elements": [{"ValidationErrors": [{"Message": message}]}]} if number == 10 else {})})


def new_id():
    return str(uuid.uuid4())


def key_of(table):
    return table[:-1] + "ID"


def shown(key, value):
    """Amounts are kept in minor units, and days as dates."""
    if isinstance(value, dict):
        return {name: shown(name, one) for name, one in value.items()}
    if isinstance(value, list):
        return [shown(key, one) for one in value]
    if isinstance(value, datetime.date):
        return f"/Date({(value - EPOCH).days * 86400000}+0000)/"
    if key == "UpdatedDateUTC":
        return f"/Date({int(value * 1000)}+0000)/"
    return value / 100 if key in ("Total", "Amount", "AmountDue", "RemainingCredit") else value


class Books(base.Books):
    vendor = "xero"
    account, euro_account, bad_debts, sales = (str(uuid.UUID(int=n)) for n in range(1, 5))
    calls_a_day = 1000
    counts_pages = True
    reminds = False
    busy_calls = 0  # so many of the next requests meet the limit by the minute

    def __init__(self, folder):
        super().__init__(folder)
        self.grants = base.Grants(self, lifetime=1800, grace=1800)
        self.tenant, self.other_tenant = new_id(), new_id()
        self.next_tenant, self.scopes, self.locks = self.tenant, GRANTABLE, {}
        self.rows, self.keys, self.calls, self.exchanges = {table: {} for table in TABLES}, {}, collections.Counter(), []
        self.accounts = {one["AccountID"]: one | {"Status": "ACTIVE"} for one in (
            {"AccountID": self.account, "Name": "Card clearing", "Type": "CURRENT", "Class": "ASSET", "EnablePaymentsToAccount": True},
            {"AccountID": self.euro_account, "Name": "Euros", "Type": "BANK", "Class": "ASSET", "CurrencyCode": "EUR"},
            {"AccountID": self.bad_debts, "Name": "Bad debts", "Type": "OVERHEADS", "Class": "EXPENSE", "EnablePaymentsToAccount": True},
            {"AccountID": self.sales, "Name": "Sales", "Type": "REVENUE", "Class": "REVENUE", "EnablePaymentsToAccount": False})}

    # The vendor's side.
    def kind_of(self, request):
        if request.path == "/connect/token":
            return "token"
        if request.method != "GET":
            return "write"
        return {None: "other", "1": "list"}.get(dict(request.query).get("page"), "next")

    def dumps(self, value):
        return json.dumps(value).replace("/", "\\/")

    def rate_limit(self):
        return Answer(429, b"", {"Retry-After": 3600, "X-Rate-Limit-Problem": "day"})

    def answer(self, request):
        if request.kind == "token":
            return self.grants.grant(request)
        try:
            answer = self.signed_in(request)
        except Refused as refusal:
            answer = refusal.answer
        self.exchanges.append((request, answer))
        return answer

    def signed_in(self, request):
        tenant = self.grants.company_of(request)
        if tenant is None:
            return Answer(401, {"Title": "Unauthorized", "Status": 401, "Detail": "TokenExpired"})
        if request.path == "/connections":
            return Answer(200, [{"id": new_id(), "tenantId": new_id(), "tenantType": "PRACTICEMANAGER", "tenantName": "A practice"},
                                {"id": new_id(), "tenantId": tenant, "tenantType": "ORGANISATION", "tenantName": self.name_of(tenant)}])
        table, *rest = request.path.removeprefix(ROOT).split("/")
        if not request.path.startswith(ROOT) or table not in SCOPES:
            return NOT_FOUND
        if request.headers.get("xero-tenant-id") != tenant:
            return Answer(403, {"Title": "Forbidden", "Status": 403, "Detail": "AuthenticationUnsuccessful"})
        scope = f"accounting.{SCOPES[table]}"
        if scope not in self.scopes and (request.method != "GET" or scope + ".read" not in self.scopes):
            return Answer(401, {"Title": "Unauthorized", "Status": 401, "Detail": "AuthorizationUnsuccessful"})
        if self.busy_calls:
            self.busy_calls -= 1
            return Answer(429, b"oauth_problem=rate limit exceeded", {"Retry-After": 1, "X-Rate-Limit-Problem": "minute"})
        self.calls[self.now() // 86400] += 1
        if self.calls[self.now() // 86400] > self.calls_a_day:
            return self.rate_limit()
        if request.headers.get("Accept") == "application/pdf" and (request.method, table, len(rest)) == ("GET", "Invoices", 1):
            pdf = b"%PDF-1.4\n" + rest[0].encode() + b"\n%%EOF\n"
            return Answer(200, pdf, {"Content-Type": "application/pdf"}) if rest[0] in self.rows[table] else NOT_FOUND
        if request.headers.get("Accept") != "application/json" and rest[1:] != ["pdf"]:
            return Answer(200, b"<Response/>", {"Content-Type": "text/xml"})
        if request.method != "GET":
            return self.once(request, table, rest)
        if table in TABLES and not rest:
            return self.listing(request, table)
        if request.query:
            raise Refused("Unknown parameter", "QueryParseException", 16)
        return self.single(tenant, table, rest)

    def name_of(self, tenant):
        return "Acme" if tenant == self.tenant else "Another firm"

    def wrapped(self, table, rows, **more):
        return Answer(200, {"Id": new_id(), "Status": "OK", "ProviderName": "Tallystick", "DateTimeUTC": f"/Date({int(self.now() * 1000)})/",
                            **more, table: [shown("", row) for row in rows]})

    def single(self, tenant, table, rest):
        if table == "Organisation":
            return self.wrapped("Organisations", [{"OrganisationID": tenant, "Name": self.name_of(tenant), "BaseCurrency": "USD",
                                                   "Timezone": "PACIFICSTANDARDTIME", **self.locks}])
        if table == "InvoiceReminders":
            return self.wrapped(table, [{"Enabled": self.reminds}]) if rest == ["Settings"] else NOT_FOUND
        if table == "Accounts":
            return self.wrapped(table, self.accounts.values())
        row = self.rows[table].get(rest[0])
        if row is not None and not rest[1:]:
            return self.wrapped(table, [row])
        if row is not None and (table, rest[1:]) == ("Invoices", ["OnlineInvoice"]):
            if row["Status"] == "DRAFT":
                raise Refused("A draft has no online invoice")
            return self.wrapped("OnlineInvoices", [{"OnlineInvoiceUrl": f"https://in.xero.example/{row['InvoiceID']}"}])
        return NOT_FOUND

    def clause(self, table, text):
        """Only what Xero has optimized, because it refuses the rest in a large company."""
        if (match := re.fullmatch(r'(\w+)=="([^"]*)"', text)) and match[1] in FILTERS[table]:
            return lambda row: row.get(match[1]) == match[2]
        if (match := re.fullmatch(r"Date>=DateTime\((\d+), ?(\d+), ?(\d+)\)", text)) and "Date" in FILTERS[table]:
            return lambda row: row["Date"] >= datetime.date(*map(int, match.groups()))
        raise Refused(f"Cannot filter by {text}", "QueryParseException", 16)

    def listing(self, request, table):
        query, by_id = dict(request.query), f"UpdatedDateUTC ASC,{key_of(table)} ASC"
        if (set(query) - {"page", "pageSize", "order", "where", *(["includeArchived"] if table == "Contacts" else [])}
                or query.get("order", "UpdatedDateUTC ASC") not in ("UpdatedDateUTC ASC", by_id)):
            raise Refused("Unknown parameter", "QueryParseException", 16)
        tests = [self.clause(table, text) for text in query["where"].split(" AND ")] if "where" in query else []
        if since := request.headers.get("If-Modified-Since"):
            since_s = datetime.datetime.fromisoformat(since).replace(tzinfo=datetime.UTC).timestamp()
            tests.append(lambda row: row["UpdatedDateUTC"] >= since_s)
        if query.get("includeArchived") != "true":
            tests.append(lambda row: row.get("ContactStatus") != "ARCHIVED")
        # Overpayments and prepayments that changed together have no order of their own.
        shuffles = table in PREFIXES and query.get("order") != by_id
        rows = sorted((row for row in self.rows[table].values() if all(test(row) for test in tests)),
                      key=lambda row: (row["UpdatedDateUTC"], new_id() if shuffles else row[key_of(table)]))
        if "page" not in query:
            return self.wrapped(table, rows)
        page, size = int(query["page"]), min(int(query.get("pageSize", 100)), self.page_size or 1000)
        if not self.counts_pages:
            return self.wrapped(table, rows[(page - 1) * 100:page * 100])
        return self.wrapped(table, rows[(page - 1) * size:page * size],
                            pagination={"page": page, "pageSize": size, "pageCount": -(-len(rows) // size), "itemCount": len(rows)})

    def once(self, request, table, rest):
        """A key's first answer is repeated for six minutes, even if it was a refusal."""
        key, asked = request.headers.get("Idempotency-Key"), (request.method, request.path, request.body)
        ends, first, answer = self.keys.get(key, (0, None, None))
        if key and ends > self.now():
            if first != asked:
                raise Refused("The idempotency key was used with a different request", "IdempotencyException", 0)
            return answer
        try:
            answer = self.write(request, table, rest)
        except Refused as refusal:
            answer = refusal.answer
        self.keys[key] = (self.now() + 360, asked, answer)
        return answer

    def write(self, request, table, rest):
        body = json.loads(request.body, parse_float=decimal.Decimal)
        if (request.method, table, rest, list(body), request.query) == ("PUT", "Payments", [], ["Payments"], []):
            return self.wrapped(table, [self.rows[table][self.payment_put(one)] for one in body["Payments"]])
        if (request.method, table, len(rest), body) != ("POST", "Payments", 1, {"Status": "DELETED"}):
            raise Refused("Invalid data", "PostDataInvalidException", 14)
        row = self.rows[table].get(rest[0])
        if row is None:
            return NOT_FOUND
        if row["IsReconciled"]:
            raise Refused("This payment has been reconciled and cannot be deleted")
        if "BatchPaymentID" in row or row["Status"] == "DELETED":
            raise Refused("This payment cannot be deleted")
        self.lock_check(row["Date"])
        self.delete_payment(rest[0])
        return self.wrapped(table, [row])

    def lock_check(self, day):
        if any(day <= until for until in self.locks.values()):
            raise Refused("The document date cannot be before the period lock date")

    def payment_put(self, asked):
        if set(asked) - {"Reference"} != {"Invoice", "Account", "Date", "Amount"} or not isinstance(asked["Amount"], int | decimal.Decimal):
            raise Refused("Invalid data", "PostDataInvalidException", 14)
        invoice, account = self.rows["Invoices"].get(asked["Invoice"]["InvoiceID"], {}), self.accounts.get(asked["Account"]["AccountID"], {})
        amount, day = int(asked["Amount"] * 100), datetime.date.fromisoformat(asked["Date"])
        if account.get("Type") != "BANK" and not account.get("EnablePaymentsToAccount"):
            raise Refused("Account type is invalid for making a payment to/from")
        if invoice.get("Status") != "AUTHORISED":
            raise Refused("Payments can only be made against Authorised documents")
        if not 0 < amount <= invoice["AmountDue"]:
            raise Refused("Payment amount exceeds the amount outstanding on this document")
        self.lock_check(day)
        return self.pay(invoice["InvoiceID"], amount, day, asked.get("Reference", ""), account["AccountID"])

    # The bookkeeper's side.
    def access(self):
        token = self.grants.new_secret()
        self.grants.access[token] = (self.tenant, float("inf"))
        return {"address": self.url, "secret": token}

    def connect(self, run, name):
        link = run("connect", "xero", name, "--client-id", base.CLIENT, "--address", self.url, "--authorize-url", self.url + "/connect/authorize",
                   "--token-url", self.url + "/connect/token")["link"]
        asked = dict(urllib.parse.parse_qsl(urllib.parse.urlsplit(link).query))
        self.scopes = set(asked["scope"].split())
        assert "offline_access" in self.scopes and self.scopes <= GRANTABLE and asked["code_challenge_method"] == "S256", link
        return run("connect", "finish", name, self.grants.consent(link, self.next_tenant))

    def add(self, table, **row):
        row[key_of(table)] = new_id()
        self.rows[table][row[key_of(table)]] = row
        self.change(row)
        return PREFIXES.get(table, "") + row[key_of(table)]

    def row(self, record):
        guid = record.split(":")[-1]
        return next(rows[guid] for rows in self.rows.values() if guid in rows)

    def change(self, row, **values):
        row.update(values, UpdatedDateUTC=self.now())

    def lower(self, row, amount):
        key = "AmountDue" if "AmountDue" in row else "RemainingCredit"
        assert row["Status"] in ("AUTHORISED", "PAID") and amount <= row[key], row
        self.change(row, **{key: row[key] - amount}, Status="PAID" if amount == row[key] else "AUTHORISED")

    def add_customer(self, name, email="", **more):
        return self.add("Contacts", **{"Name": name, "EmailAddress": email, "ContactStatus": "ACTIVE", "IsCustomer": False, "IsSupplier": False,
                                       "Addresses": [{"AddressType": "STREET"}, BILLING_ADDRESS],
                                       "Phones": [{"PhoneType": "DEFAULT", "PhoneNumber": ""}], "ContactPersons": []} | more)

    def add_document(self, table, customer, amount, day, currency="USD", **more):
        contact = {"ContactID": customer, "Name": self.row(customer)["Name"]}
        return self.add(table, **{"Contact": contact, "Date": day, "Status": "AUTHORISED", "CurrencyCode": currency, "Total": amount} | more)

    def add_invoice(self, customer, number, amount, issued, due, currency="USD", po="", **more):
        self.row(customer)["IsSupplier" if more.get("Type") == "ACCPAY" else "IsCustomer"] = True
        return self.add_document("Invoices", customer, amount, issued, currency, **{
            "Type": "ACCREC", "InvoiceNumber": number, "Reference": po, "DueDate": due, "AmountDue": amount,
            "LineItems": [{"Description": "Goods"}], "SentToContact": True} | more)

    def add_credit(self, customer, amount, day, table="CreditNotes", kind="ACCRECCREDIT"):
        return self.add_document(table, customer, amount, day, Type=kind, RemainingCredit=amount, Allocations=[])

    def pay(self, invoice, amount, day, ref="", account=None, **more):
        """Also refunds a credit note, an overpayment or a prepayment."""
        row = self.row(invoice)
        kind, payment = {"ACCREC": ("ACCREC", "ACCRECPAYMENT"), "ACCPAY": ("ACCPAY", "ACCPAYPAYMENT"),
                         "ACCRECCREDIT": ("ACCRECCREDIT", "ARCREDITPAYMENT"), "RECEIVE-OVERPAYMENT": ("AROVERPAYMENT", "AROVERPAYMENTPAYMENT"),
                         "RECEIVE-PREPAYMENT": ("ARPREPAYMENT", "ARPREPAYMENTPAYMENT")}[row["Type"]]
        self.lower(row, amount)
        return self.add("Payments", **{
            "PaymentType": payment, "Status": "AUTHORISED", "Date": day, "Amount": amount, "Reference": ref, "IsReconciled": False,
            "Account": {"AccountID": account or self.account},
            "Invoice": {"Type": kind, "InvoiceID": invoice.split(":")[-1], "Contact": row["Contact"], "CurrencyCode": row["CurrencyCode"]}} | more)

    def delete_payment(self, payment):
        row = self.row(payment)
        self.lower(self.row(row["Invoice"]["InvoiceID"]), -row["Amount"])
        self.change(row, Status="DELETED")

    def apply_credit(self, credit, invoice, amount):
        self.row(credit)["Allocations"].append({"Amount": amount, "Date": self.row(credit)["Date"], "Invoice": {"InvoiceID": invoice}})
        for one in (credit, invoice):
            self.lower(self.row(one), amount)

    def void(self, invoice):
        self.change(self.row(invoice), Status="VOIDED", AmountDue=0)

    def renumber(self, invoice, number):
        self.change(self.row(invoice), InvoiceNumber=number)

    def set_due(self, invoice, day, silently=False):
        row = self.row(invoice)
        row["DueDate"] = day
        if not silently and row["AmountDue"] == row["Total"]:
            self.change(row)

    def merge(self, customer, into):
        """Xero does not promise that the moved documents count as changed."""
        self.change(self.row(customer), ContactStatus="ARCHIVED", MergedToContactID=into)
        for row in (row for rows in self.rows.values() for row in rows.values()):
            if row.get("Contact", {}).get("ContactID") == customer:
                row["Contact"].update(ContactID=into, Name=self.row(into)["Name"])

    def lock(self, until):
        self.locks = {"PeriodLockDate": until} if until else {}

    def balances(self):
        return {one: row["AmountDue"] for one, row in self.rows["Invoices"].items()
                if row["Type"] == "ACCREC" and row["Status"] in ("AUTHORISED", "PAID")}

    def payments(self):
        return [{"id": one, "invoice": row["Invoice"]["InvoiceID"], "amount": row["Amount"], "day": row["Date"], "mark": row["Reference"]}
                for one, row in self.rows["Payments"].items()
                if (row["PaymentType"], row["Status"]) == ("ACCRECPAYMENT", "AUTHORISED") and row["Account"]["AccountID"] != self.bad_debts]

    def revoke(self):
        self.grants.revoke()

    def switch_company(self):
        self.next_tenant = self.other_tenant if self.next_tenant == self.tenant else self.tenant

    def expire_tokens(self):
        self.grants.access.clear()

    def forget_idempotency_keys(self):
        self.keys.clear()
