"""Our requests and the imitation's answers fit Xero's OpenAPI document, and its published examples are read correctly.

TALLY_SPECS names a folder that has xero/xero_accounting.yaml and xero/xero-identity.yaml."""
import contextlib
import datetime
import json
import os
import pathlib
import re
import tempfile

from books import base, driver, xero
from books.driver import CREDIT, CUSTOMER, INVOICE, PAYMENT, same, shares
from consortium import Failure, Skip, expect
from test_xero_connector import exercise

# Each published example has these, and the schemas do not.
ENVELOPE = ("Id", "Status", "ProviderName", "DateTimeUTC")
TRANSPORT = {"host", "authorization", "accept", "accept-encoding", "content-type", "content-length", "user-agent"}


def closed(schema):
    """Makes every object refuse the fields that it does not declare."""
    if isinstance(schema, dict):
        for one in list(schema.values()):
            closed(one)
        if isinstance(schema.get("properties"), dict):
            schema["additionalProperties"] = False


class Spec:
    def __init__(self):
        folder = pathlib.Path(os.environ.get("TALLY_SPECS", "")) / "xero"
        if "TALLY_SPECS" not in os.environ or not (folder / "xero_accounting.yaml").exists():
            raise Skip("TALLY_SPECS lacks Xero's OpenAPI document")
        import libraries  # noqa: F401, I001
        import jsonschema
        import yaml
        self.jsonschema, self.formats = jsonschema, jsonschema.FormatChecker(["uuid"])
        self.formats.checks("date-time")(lambda text: re.fullmatch(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)", text))
        self.accounting, self.identity = (yaml.load((folder / name).read_text(), yaml.CSafeLoader)
                                          for name in ("xero_accounting.yaml", "xero-identity.yaml"))
        for document in (self.accounting, self.identity):
            closed(document["components"]["schemas"])

    def resolved(self, value):
        return self.accounting["components"][value["$ref"].split("/")[-2]][value["$ref"].split("/")[-1]] if "$ref" in value else value

    def operation(self, request):
        """Gives the document, the operation, its parameters, and the values in the path."""
        if request.path == "/connections":
            return self.identity, self.identity["paths"]["/Connections"]["get"], [], {}
        for key, item in self.accounting["paths"].items():
            operation = item.get(request.method.lower(), {})
            # Two operations at one path differ in what they answer with, and one of them has a made-up key.
            path, kinds = operation.get("x-path", key), operation.get("responses", {}).get("200", {}).get("content", ())
            match = re.fullmatch(re.sub(r"\{(\w+)\}", r"(?P<\1>[^/]+)", xero.ROOT + path[1:]), request.path)
            if match and request.headers["Accept"] in kinds:
                parameters = [self.resolved(one) for one in item.get("parameters", []) + operation.get("parameters", [])]
                return self.accounting, operation, parameters, match.groupdict()
        raise AssertionError(f"Xero has no {request.method} {request.path} that answers with {request.headers['Accept']}")

    def faults(self, document, schema, value):
        validator = self.jsonschema.Draft4Validator({"allOf": [schema], "components": document["components"]}, format_checker=self.formats)
        return [f"{list(error.absolute_path)}: {error.message}" for error in validator.iter_errors(value)]

    def request_faults(self, request):
        document, operation, parameters, in_path = self.operation(request)
        given = {"path": in_path, "query": dict(request.query),
                 "header": {name.lower(): value for name, value in request.headers.items() if name.lower() not in TRANSPORT}}
        faults = []
        for one in parameters:
            text = given[one["in"]].pop(one["name"].lower() if one["in"] == "header" else one["name"], None)
            if text is not None:
                faults += self.faults(document, one["schema"], text if one["schema"]["type"] == "string" else json.loads(text))
            elif one.get("required"):
                faults.append(f"{one['name']} is missing")
        faults += [f"{name} is unknown" for values in given.values() for name in values]
        if "requestBody" in operation:
            faults += self.faults(document, operation["requestBody"]["content"][request.headers["Content-Type"]]["schema"], json.loads(request.body))
        return faults

    def answer_faults(self, request, answer):
        document, operation, _, _ = self.operation(request)
        if isinstance(answer.body, bytes):
            return []
        response = operation["responses"]["200"] if answer.code == 200 else self.accounting["components"]["responses"]["400Error"]
        body = {key: one for key, one in answer.body.items() if key not in ENVELOPE} if isinstance(answer.body, dict) else answer.body
        return self.faults(document, response["content"]["application/json"]["schema"], body)


class Examples(xero.Books):
    """Answers each request with the example of its operation."""

    def __init__(self, folder, spec):
        super().__init__(folder)
        self.spec, self.instead = spec, {}

    def answer(self, request):
        if request.headers["Accept"] == "application/pdf":
            return base.Answer(200, b"%PDF-")
        request = request._replace(path=self.instead.get(request.path, request.path))
        example = self.spec.operation(request)[1]["responses"]["200"]["content"]["application/json"]["example"]
        body = json.loads(example if isinstance(example, str) else json.dumps(example, default=str))
        if request.path.endswith("/Invoices") and self.instead:
            body["Invoices"] = [one for one in body["Invoices"] if one["Status"] == "AUTHORISED"]
        return base.Answer(200, body)


def day(text):
    return driver.number_of(datetime.date.fromisoformat(text))


def has(record, **wanted):
    same({key: shares(record) if key == "shares" else record.get(key) for key in wanted}, wanted, f"the example {record['id']}")


def listings_are_read(connector):
    records, _ = connector.read(datetime.date(2018, 1, 1))
    short = {(kind, one.split("-")[0]): record for (kind, one), record in records.items()}
    has(short.pop((CUSTOMER, "5cc8cf28")), name="Katherine Warren", email="kat.warren@clampett.com", city="Palo Alto", region="CA",
        postcode="94020", phone="(626) 847-1294")
    has(short.pop((CUSTOMER, "3ec601ad")), name="Lisa Parker")
    has(short.pop((INVOICE, "d4956132")), state=driver.VOID)
    has(short.pop((INVOICE, "046d8a6d")), state=driver.POSTED, total_minor=4600, open_minor=0, po_number="Red Fish, Blue Fish")
    has(short.pop((INVOICE, "7ef31b20")), number="INV-0003", open_minor=11500, currency=554, dated_on=day("2018-11-02"), due_on=day("2018-11-07"))
    has(short.pop((CREDIT, "249f15fa")), number="CN-0005", total_minor=3450, open_minor=3250, shares={})
    has(short.pop((PAYMENT, "99ea7f6b")), dated_on=day("2018-11-29"), shares={"046d8a6d-1ae1-4b4d-9340-5601bdf41b87": 4600},
        customer_id="a3675fc4-f8dd-4f03-ba5b-f1870566bcd7")
    has(short.pop((PAYMENT, "prepayment:ce0cddef")), open_minor=345000, dated_on=day("2019-03-13"))
    for one in ("2a8bda49", "0859adbc", "687b877f"):
        has(short.pop((PAYMENT, "overpayment:" + one)), total_minor=2000, open_minor=2000)
    same(list(short), [], "refunds and suppliers' records")


def single_records_are_read(connector, books):
    invoice, batched = "a03ffcd2-5d91-4c7e-b483-318584e9e439", "99ea7f6b-c513-4066-bc27-b7c65dcd76c2"
    same(connector.ask("companies"), [{"id": "fe79f7dd-b6d4-4a92-ba7b-538af6289c58", "name": "Demo Company (NZ)"}], "the companies")
    same(connector.ask("reminders"), False, "its own reminders")
    company = connector.ask("company")
    same((company["currency"], company["locked_until"], [one["name"] for one in company["accounts"]]),
         (554, day("2018-12-31"), ["Business Savings Account"]), "the company")
    has(connector.get(CUSTOMER, "8138a266-fb42-49b2-a104-014b7045753d"), number="1234567", contact="Blake Kohler", street="1234 Fake Street",
        email="bk@krave.co,sue.johnson@krave.com", phone="+1 604 408-0914")
    has(connector.get(INVOICE, invoice), total_minor=14806276, open_minor=0, due_on=day("2019-03-13"))
    has(connector.get(CREDIT, "249f15fa-f2a7-4acc-8769-0984103f2225"), open_minor=3250)
    has(connector.get(PAYMENT, "prepayment:ce0cddef-cf5a-4e59-b638-f225679115a7"), open_minor=344900,
        shares={"c7c37b83-ac95-45ea-88ba-8ad83a5f22fe": 100})
    has(connector.get(PAYMENT, batched), total_minor=4600)
    same(connector.ask("reverse", id=batched, day=day("2019-03-12")), driver.RECONCILED, "undoing a part of a batch")
    same(connector.whole("document", id=invoice)["link"], "https://in.xero.com/bCWCCfytGdTXoJam9HENWlQt07G6zcDaj4gQojHu", "the link")
    # The example of a single invoice is paid, so the list's open one stands in for it.
    books.instead = {f"{xero.ROOT}Invoices/{invoice}": xero.ROOT + "Invoices"}
    same(connector.ask("pay", invoice=invoice, account=company["accounts"][0]["id"], day=day("2019-03-12"), currency=554, amount=100,
                       mark="TSAAAAAAAAAAAAAAAAA1"), driver.MORE_THAN_OWED, "the example's validation error inside a 200")
    same(books.requests[-1].method, "PUT", "the last request")


def xero_spec(build, _rng):
    spec = Spec()
    with tempfile.TemporaryDirectory() as folder:
        exchanges = [one for one in exercise(build, folder) if not one[0].path.startswith("/wrong")]
        for request, answer in exchanges:
            same(spec.request_faults(request) + spec.answer_faults(request, answer), [], f"{request.method} {request.path}")
        put = next(request for request, _ in exchanges if request.method == "PUT")
        for wrong in ({"Amount": "five"}, {"Amount": "5.00"}, {"Sum": 5}, {"Invoice": {"InvoiceID": "7"}}):
            expect(spec.request_faults(put._replace(body=json.dumps({"Payments": [wrong]}))), f"the check accepts {wrong}")
        pdf = next(request for request, _ in exchanges if request.headers["Accept"] == "application/pdf")
        with contextlib.suppress(AssertionError):
            spec.operation(pdf._replace(path=pdf.path + "/pdf"))
            raise Failure("the check takes a key of the document for a path")
        print(f"{len(exchanges)} requests and answers fit the document")
        with Examples(folder, spec) as books:
            connector = driver.Driver(build, books)
            listings_are_read(connector)
            single_records_are_read(connector, books)
