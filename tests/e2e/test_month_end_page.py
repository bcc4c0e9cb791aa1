"""The command, the API and the page give the same payments and files, and each can close a month."""
import csv
import datetime
import io
import json

import paging
from consortium import expect
from receivables import TODAY, reconcile, same
from serving import Creditor, Server


def month_end_page(build, _):
    last = datetime.datetime.now(datetime.UTC).date().replace(day=1) - datetime.timedelta(1)
    first, month = last.replace(day=1), str(last)[:7]
    days = {"since": str(first), "until": str(last)}
    with Creditor(build, "--policy", "us-commercial", "--first-day", str(first)) as acme, Server(acme.node) as server:
        node, client = acme.node, server.client()
        node.run("invoice", "INV-1", "500.00", date=str(first), due=str(last), customer="K1", name="Alder", email="ap@example.com")
        node.run("pay", "INV-1", "120.50", date=str(last), method="check", ref="CHK-1")
        client.post("/v1/months/close", 422, month=month)
        node.run("day", "close", until=str(last))

        rows = node.ask("report", "payments", **days)
        same([(row["invoice"], row["gross"], row["reference"]) for row in rows], [("INV-1", "120.50", "CHK-1")], "the command")
        reader = server.client("reader", "read")
        same(reader.rows("/v1/reports/payments", **days), rows, "the API")
        xero = node.run("report", "payments", "--for", "xero", **days).stdout.splitlines()
        path = f"/v1/payments/file?for=xero&since={first}&until={last}&purpose=books"
        same(client.send("GET", path, status=200).raw.decode().splitlines(), xero, "the API's file")
        reader.send("GET", path, status=403)
        reader.post("/v1/months/close", 403, month=month)

        page = paging.sign_in(server, "clerk").get("/money").follow("Month end").has("Open", "$120.50", "$379.50")
        same(page.follow("Xero, USD").raw.decode().splitlines(), xero, "the page's file")
        same([row["net"] for row in csv.DictReader(io.StringIO(page.follow("Payments").raw.decode()))], ["120.50"], "the page's payments")
        expect(b"379.50" in page.follow("Roll-forward").raw, "the page's roll-forward")
        page.has("Payment by check", "Entered by hand").lacks("Close it without them")
        bank = acme.home / "bank.csv"
        bank.write_text(f"Date,Description,Amount\n{last},DEPOSIT,77.00\n")
        node.run("bank", str(bank))
        page = page.submit("and earlier months", 422).has("still open", "still wait in the inbox")
        same(node.ask("month"), {"may_close": str(last), "unmatched_since": str(last)}, "the months, with a deposit in the inbox")
        page = page.submit("and earlier months", anyway="yes").has("is closed", "no longer changes").lacks("Reopen")
        node.run("bank", "aside", node.ask("bank", "inbox")[0]["entry"])
        same(client.get("/v1/months")["closed_through"], str(last), "the closed months")

        node.run("pay", "INV-1", "9.00", date=str(first), ref="CHK-2")
        same(node.ask("report", "payments", **days), rows, "the closed month")
        page.visitor.get(f"/money/month-end?until={last + datetime.timedelta(28)}").has("$9.00", "Belongs to")
        page.visitor.get("/money/month-end?since=soon", 422)
        paging.sign_in(server, "manager").get("/money/month-end").submit("Reopen").has("Open", "$370.50")
        expect(str(last) in json.dumps(client.post("/v1/months/close", month=month)), "the API closes it")
        client.post("/v1/months/reopen", 422, month="March")
        client.post("/v1/months/reopen", month=month)
        same(node.ask("month"), {"may_close": str(last)}, "after reopening")

        for day, amount in ((first, "80.00"), (last, "30.00")):
            lines = f"Invoice,L-1,Birch,{first},{last},{amount}\nCredit Memo,CM-1,Birch,{first},{first},-12.00\n"
            reconcile(node, lines, (TODAY - day).days, "--yes", "--source", "books")
        page.visitor.get("/money/month-end").has("Only in your lists", "$50.00", "waits in the inbox").lacks("Unexplained")
        rolled, = node.ask("report", "roll-forward", **days)
        same((rolled["credits_minor"], rolled["unexplained_minor"]), (-1200, -5000), "a list's credit memo")
