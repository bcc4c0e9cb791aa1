"""On every route and page, a token without `vault` and a viewer see no name and change no personal data."""
import itertools
import re
import urllib.parse

from consortium import expect
from paging import crawl, sign_in
from receivables import same
from serving import Client, Creditor, Server, segment, today

# Invoice, customer number, name.  A name can look like a number, and a number like a name.
DEBTS = (("INV-1", None, "Rosa O'Quill"), ("INV-2", None, "Rosa O'Quill"), ("INV-3", None, "7-Zebulon"),
         ("INV-4", "ALFKI", "Xavier Yew"), ("INV-5", "C 205", "Xavier Yarrow"))
SECRET = re.compile(rb"quill|zebulon|xavier|larkspur|mailbox9|555.?0142", re.IGNORECASE)
RIGHTS = ("read", "submit", "vault", "health")
PERSONAL_ENTRIES = ("VAULT_PUT", "ERASURE_REQUEST", "ERASURE_ATTESTED", "DOCUMENT_ATTACHED", "DOCUMENT_WITHDRAWN", "PERSON_MATCH")
# These write nothing.
POSTED_LOOKUPS = {"/v1/permits", "/v1/experiment-plans", "/v1/tradeline-searches", "/v1/policy-trials"}


def plant(billing):
    for number, customer, name in DEBTS:
        billing.post("/v1/invoices", number=number, amount_minor=100000, due_on=today(-40), customer=customer, name=name,
                     street="12 Larkspur Lane", city="Austin", state="TX", zip="78701", email="mailbox9@example.com",
                     phone="512-555-0142")
    billing.post("/v1/notes", case="INV-1", text="Ask for Mrs. Quill")
    billing.post("/v1/payments", case="INV-1", amount_minor=700, ref="first")


def people(billing):
    return [billing.get(f"/v1/cases/{number}/person", purpose="test") | {"warnings": []} for number, *_ in DEBTS]


class Walk:
    """Makes requests for each operation of the OpenAPI document out of its schemas."""

    def __init__(self, server, stand_in):
        self.document = Client(server, None).get("/v1/openapi.json")
        self.stand_in = stand_in

    def operations(self):
        for path, methods in self.document["paths"].items():
            for method, operation in methods.items():
                if operation.get("security") != []:
                    yield method.upper(), path, operation

    def schema(self, schema):
        while "$ref" in schema:
            schema = self.document["components"]["schemas"][schema["$ref"].split("/")[-1]]
        return schema

    def values(self, name, schema):
        schema = self.schema(schema)
        kind = schema.get("type", "string")
        kind = kind if isinstance(kind, str) else kind[0]
        if "enum" in schema:
            words = [word for word in schema["enum"] if word is not None]
            return words if name in ("report", "by") else words[:1]
        if kind == "array":
            return [self.values(name, schema["items"])[:1]]
        if kind == "object":
            return [{key: self.values(key, schema["properties"][key])[0] for key in schema.get("required", [])} or {"city": "Waco"}]
        if schema.get("format") == "date":
            return [today(20)]
        named = {"case": ["INV-1"], "customer": [self.stand_in], "entry": ["abcdef"], "reply": ["abcdef"]}
        return named.get(name, [{"integer": max(schema.get("minimum", 0), 1), "boolean": True}.get(kind, "test")])

    def requests(self, method, path, operation):
        """With the required parameters alone, and with each choice of a target and a grouping."""
        schemas = {one["name"]: one["schema"] for one in operation.get("parameters", []) if one.get("in") in ("path", "query")}
        required = [one["name"] for one in operation.get("parameters", []) if one.get("required") and one["name"] in schemas]
        if "requestBody" in operation:
            body = self.schema(operation["requestBody"]["content"]["application/json"]["schema"])
            schemas |= body.get("properties", {})
            required += body.get("required", [])
        for extra in [[]] + [[name] for name in ("case", "customer", "by", "purpose") if name in schemas and name not in required]:
            names = required + extra
            for values in itertools.product(*(self.values(name, schemas[name]) for name in names)):
                args = dict(zip(names, values, strict=True))
                url = re.sub(r"\{(\w+)\}", lambda slot, args=args: segment(str(args.pop(slot[1]))), path)
                yield (url + "?" + urllib.parse.urlencode(args), None) if method == "GET" else (url, args)


def every_route(walk, client):
    done = set()
    for method, path, operation in sorted(walk.operations(), key=lambda one: (one[0] != "GET", "void" in one[1] or "fact" in one[1])):
        for url, body in walk.requests(method, path, operation):
            reply = client.send(method, url, body)
            expect(reply.status < 500 and not SECRET.search(reply.raw), f"{method} {url} {body}: {reply.status} {reply.raw[:1500]}")
            done |= {path} if reply.status < 300 else set()
    expect(len(done) >= 28, f"only these routes did their work: {done}")


def other_rights(walk, server):
    lacking = {right: server.client(f"no-{right}", ",".join(one for one in RIGHTS if one != right)) for right in ("read", "submit", "health")}
    for method, path, operation in walk.operations():
        right = "health" if path == "/metrics" else "read" if method == "GET" or path in POSTED_LOOKUPS else "submit"
        replies = [lacking[right].send(method, url, body) for url, body in itertools.islice(walk.requests(method, path, operation), 2)]
        expect(any(reply.status == 403 for reply in replies) and all(reply.status in (403, 422) for reply in replies),
               f"{method} {path} without {right}: {[reply.raw[:200] for reply in replies]}")


def keys(billing, cashier):
    """Gives the first customer's stand-in."""
    shown = {row["number"]: row["customer"] for row in cashier.rows("/v1/cases", limit=2)}
    same((shown["INV-4"], shown["INV-5"], shown["INV-2"]), ("ALFKI", "C 205", shown["INV-1"]), "the customers of the cases")
    expect(shown["INV-1"].startswith("unnamed-") and shown["INV-3"].startswith("unnamed-") and shown["INV-1"] != shown["INV-3"], str(shown))
    same(billing.get("/v1/cases/INV-1")["customer"], "Rosa O'Quill", "the key for a token with `vault`")
    same(len(cashier.get(f"/v1/customers/{shown['INV-1']}")["invoices"]), 2, "the invoices of a stand-in")
    same(cashier.get("/v1/customers/alfki")["customer"], "ALFKI", "a number in lower case")
    cashier.post("/v1/payments", customer="C 205", amount_minor=100)
    same(cashier.post("/v1/payments", customer=shown["INV-3"], amount_minor=100)["entries"][0]["number"], "INV-3", "a stand-in's payment")
    return shown["INV-1"]


def guesses(cashier):
    def answers(text):
        replies = (cashier.send("GET", f"/v1/customers/{segment(text)}", status=404),
                   cashier.send("POST", "/v1/payments", {"customer": text, "amount_minor": 1}, status=404))
        return [reply.json["detail"].replace(text, "") for reply in replies]

    for name in ("Rosa O'Quill", "ROSA O'QUILL", "acme:Rosa O'Quill", "7-Zebulon"):
        same(answers(name), answers("Nobody Atall"), "the answers to a name")


def raw_entries(cashier):
    put = {"type": "VAULT_PUT", "case": "INV-1", "date": today(), "body": {"version": 2, "commitment": "ab" * 32}}
    expect("vault" in cashier.post("/v1/entries", 403, **put)["detail"], "the refusal does not name the right")
    payment = {"type": "PAYMENT", "case": "INV-1", "date": today(), "ref": "raw", "body": {"amount_minor": 5, "method": "transfer"}}
    results = cashier.send("POST", "/v1/entries", [payment, *(put | {"type": kind} for kind in PERSONAL_ENTRIES)], status=207).json["results"]
    same([result["status"] for result in results], [201] + [403] * len(PERSONAL_ENTRIES), "a list of entries")
    expect(cashier.send("POST", "/v1/entries", put | {"type": "vault_put"}).status >= 400, "another spelling is recorded")


def a_replay(m, server):
    payment = {"case": "INV-2", "amount_minor": 33}
    server.client("twice").post("/v1/payments", key="k", **payment)
    m.node.run("token", "revoke", "twice")
    reply = server.client("twice", "read,submit").send("POST", "/v1/payments", payment, key="k")
    expect(not SECRET.search(reply.raw), f"a replayed answer: {reply.raw}")


def a_viewer(server):
    viewer = sign_in(server, "viewer")
    for page in crawl(viewer, "/cases", "/cases.csv", "/portfolio/cases", "/work", "/search?q=INV-1", each=3):
        expect(not SECRET.search(page.raw), f"{page.path} shows a viewer {SECRET.findall(page.raw)}")
    viewer.get("/search?q=7-Zebulon").has("Nothing was found")
    expect(b"Nothing was found" not in viewer.get("/search?q=ALFKI", None).raw, "a viewer cannot search by customer number")


def api_rights(build, _):
    with Creditor(build) as m, Server(m.node, "limits:\n  requests_per_second: 10000\n") as server:
        billing, cashier = server.client(), server.client("cashier", "read,submit,health")
        plant(billing)
        m.node.run("day", "close", until=today(-1), check=False)
        before = people(billing)
        walk = Walk(server, keys(billing, cashier))
        guesses(cashier)
        raw_entries(cashier)
        a_replay(m, server)
        a_viewer(server)
        other_rights(walk, server)
        every_route(walk, cashier)
        expect(not SECRET.search(cashier.send("GET", "/v1/events?limit=1000", status=200).raw), "an event has a name")
        same(people(billing), before, "the personal data")
