"""A token has no more than its rights, ends at once, and its reads of personal data are logged."""
import pathlib
import sqlite3

from consortium import expect, wait_until
from receivables import same
from serving import Client, Creditor, Server, today
from test_send_guards import ERASABLE, REMINDER

SAMPLES = {"block": "1", "policy": "us-commercial",
           "case": "INV-1", "customer": "K1", "entry": "abcdef", "reply": "abcdef", "report": "aging", "record": "1", "message": "INV-1", "file": "1",
           "document": "1", "advice": "1", "payment": "abcdef", "guest": "Alder",
           "dispute": "1", "month": "2025-01", "furnisher": "creditor", "tradeline": "INV-1"}


def refused(m, code, text, *words, **options):
    done = m.node.run("token", *words, check=False, **options)
    expect(done.returncode == code and text in " ".join(done.stderr.split()), f"token {words}: {done.returncode} {done.stderr}")


def every_route_needs_one(server):
    stranger = Client(server, None)
    for path, methods in stranger.get("/v1/openapi.json")["paths"].items():
        for method, operation in methods.items():
            if operation.get("security") != []:
                for client in (stranger, Client(server, "tally_" + "0" * 64)):
                    reply = client.send(method.upper(), path.format(**SAMPLES), None if method == "get" else {}, status=401)
                    same(reply.headers["WWW-Authenticate"], "Bearer", path)


def rights(m, server):
    reader, billing, clerk = server.client("reader", "read"), server.client("billing", "read,submit"), server.client("clerk", "read,vault")
    payment = {"case": "INV-1", "amount_minor": 100}
    expect("submit" in reader.post("/v1/payments", 403, **payment)["detail"], "the refusal does not name the right")
    billing.post("/v1/payments", **payment)
    server.client("monitor", "health").get("/v1/cases", 403)
    for path in ("/v1/customers/K1", "/v1/customers/K1/statement", "/v1/cases/INV-1", "/v1/cases/INV-1/history", "/v1/work/next"):
        expect(b"Zebulon" not in billing.send("GET", path, status=200).raw, f"{path} gives a name without a purpose")
    billing.get("/v1/customers/K1", 403, purpose="curious")
    billing.send("PATCH", "/v1/cases/INV-1/person", {"fields": {"name": "X"}}, status=403)
    same(clerk.get("/v1/cases/INV-1/person", 422)["field"], "purpose", "a read without a purpose")
    clerk.get("/v1/cases/INV-1/person", 422, purpose="Ann Able")
    clerk.get("/v1/cases/INV-1/person", purpose="call-back")
    same(clerk.get("/v1/customers/K1", purpose="letter")["name"], "Zebulon Works K1", "the name")
    case = reader.get("/v1/cases/INV-1")["case"]
    same([(row["token"], row["operation"], row["purpose"], row["status"], row.get("case")) for row in m.node.ask("token", "log")],
         [("billing", "get_customer", "curious", 403, None), ("clerk", "get_person", "call-back", 200, case),
          ("clerk", "get_customer", "letter", 200, None)], "the log of tokens")
    same(len(m.node.ask("token", "log", "clerk", since=today(-1))), 2, "the log of one token")
    purposes = {row.get("purpose") for row in m.node.ask("vault", "log")}
    expect({"call-back", "letter"} <= purposes and "curious" not in purposes, f"the vault's log has {purposes}")
    return reader, billing


def the_records(m, reader):
    stored = b"".join(path.read_bytes() for path in pathlib.Path(m.node.dir, "records").iterdir() if path.is_file())
    secret = reader.token.removeprefix("tally_")
    expect(secret.encode() not in stored and bytes.fromhex(secret) not in stored, "the records have a token")
    with sqlite3.connect(f"{m.node.dir}/records/records.db") as records:
        records.execute("UPDATE token SET rights = 15 WHERE name = 'reader'")
    reader.get("/v1/cases", 401)


def endings(m, server, billing):
    refused(m, 6, "already named", "add", "billing")
    refused(m, 2, "--rights", "add", "wide", rights="read,govern")
    refused(m, 2, "expired", "add", "old", expires=today(-1))
    refused(m, 3, "no token is named", "revoke", "nobody")
    billing.get("/v1/cases")
    m.node.run("token", "revoke", "billing")
    expect("revoked" in billing.get("/v1/cases", 401)["detail"], "a revoked token")
    renewed = server.client("billing", "read", expires=today(2))
    renewed.get("/v1/cases")
    same(sorted(row["state"] for row in m.node.ask("token", "list") if row["name"] == "billing"), ["active", "revoked"], "states")
    with sqlite3.connect(f"{m.node.dir}/records/records.db") as records:
        records.execute("UPDATE token SET ends_s = 1 WHERE name = 'billing'")
    expect("expired" in renewed.get("/v1/cases", 401)["detail"], "an expired token")


def a_key_of_its_own(m, server):
    key = f"{m.node.dir}/keys/author-crm.key"
    m.tool("keygen", m.node.dir, "--add-author", "--author", "crm", "--rights", "read,submit")
    refused(m, 5, "not one of the ledger's signing keys", "add", "crm", key=key)
    m.node.run("members", "propose", replace=m.node.dir)
    wait_until(lambda: m.node.run("status", key=key, check=False).returncode == 0, 60, "the new key")
    refused(m, 5, "lacks: vault", "add", "crm", rights="read,vault", key=key)
    crm = server.client("crm", "read,submit", key=key)
    crm.post("/v1/payments", case="INV-1", amount_minor=250)
    same(crm.get("/v1/cases/INV-1")["owed_minor"], 9650, "the balance")
    m.node.run("key", "revoke", key + ".pub")
    wait_until(lambda: crm.send("GET", "/v1/work").status == 401, 60, "the revoked key's token to end")
    api_key = pathlib.Path(m.node.dir, "keys/author-serve.key")
    api_key.rename(m.home / "aside")
    refused(m, 5, "too strong", "add", "boss")
    (m.home / "aside").rename(api_key)


def an_erasure(m, server):
    api = server.client("vendor")
    m.node.run("day", "close")
    asked = {"channel": "email", "purpose": "vendor"}
    expect(b"Zebulon" in api.send("POST", "/v1/work/exports", asked, key="e", status=201).raw, "the export has no name")
    api.post("/v1/payments", case="INV-1", amount_minor=9650)
    m.node.run("erasure", "request", "INV-1", ground="not_needed")
    wait_until(lambda: "copies" in m.node.run("erasure", "attest", "--all", "--json", check=False).stdout, 30, "the attestation")
    expect(b"Zebulon" not in api.send("POST", "/v1/work/exports", asked, key="e").raw, "a stored reply outlives the erasure")


def a_restore(m, server):
    client = server.client("restored", "read")
    m.tool("backup", "keygen", f"{m.base}/backup.key")
    m.tool("backup", "make", m.node.dir, f"{m.base}/acme.backup", "--for", f"{m.base}/backup.key.pub")
    m.node.run("token", "revoke", "restored")
    server.stop()
    m.node.stop()
    pathlib.Path(m.node.dir).rename(m.home / "lost")
    m.tool("restore", f"{m.base}/acme.backup", m.node.dir, "--secret", f"{m.base}/backup.key", "--alone")
    m.start()
    server.start()
    expect("restored" in client.get("/v1/cases", 401)["detail"], "a restore revives a revoked token")
    same(len(server.client("restored", "read").rows("/v1/cases")), 1, "cases after a restore")


def api_tokens(build, _):
    creditor = Creditor(build)
    (creditor.home / "policy.yaml").write_text(ERASABLE + REMINDER)
    creditor.options = ("--policy", str(creditor.home / "policy.yaml"))
    with creditor as m, Server(m.node) as server:
        m.load([("INV-1", "K1", 10, "100.00")])
        every_route_needs_one(server)
        reader, billing = rights(m, server)
        the_records(m, reader)
        endings(m, server, billing)
        a_key_of_its_own(m, server)
        an_erasure(m, server)
        a_restore(m, server)
