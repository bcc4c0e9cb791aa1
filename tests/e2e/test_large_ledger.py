"""On a large ledger, totals survive a restart and say their age, and long work shows its progress."""
import concurrent.futures
import contextlib
import pathlib
import re
import socket
import sqlite3
import tempfile

from consortium import expect, wait_until
from page_ledger import Ledger
from page_requests import counted
from paging import Visitor, awaited, sign_in
from receivables import same
from serving import Server, today

CASES = 400
LISTS = ("/customers", "/customers?sort=balance&page=2", "/customers?sort=name&days=31")


def in_book(ledger, sql):
    rows = []
    for path in pathlib.Path(ledger.node.dir, "records").glob("book-*.db"):
        with contextlib.closing(sqlite3.connect(path, timeout=60)) as db, db:
            rows += db.execute(sql).fetchall()
    return rows


def beside(visitor, server):
    other = Visitor(server)
    other.cookie = visitor.cookie
    return other


def figures(admin, path):
    """The page without the note about its age, and whether it has one."""
    text = wait_until(lambda: counted(admin.get(path)), 60, path).text
    plain = re.sub(r" Totals and counts are as of .*", "", text)
    return plain, plain != text


def kept_are_as_counted(ledger, rng, admin, fresh):
    """Kept figures are those of a moment, and only the present ones come without their age."""
    seen = {path: {figures(fresh, path)[0]} for path in LISTS}
    for step in range(4):
        for path in LISTS:
            now, (kept, aged) = figures(fresh, path)[0], figures(admin, path)
            seen[path].add(now)
            expect(kept == now or (aged and kept in seen[path]), f"{path} has other figures than any count: {kept}\n{now}")
        ledger.node.run(rng.choice(("pay", "credit")), f"INV-{40 * step + rng.randrange(1, 40)}", f"{rng.randrange(1, 99)}.00")
        if rng.random() < 0.5:
            admin.server.stop()
            admin.server.start()


def survives_a_restart(ledger, admin, fresh):
    """A count as slow as a large ledger's is shown from the book, and then renewed."""
    before = figures(admin, "/customers")[0]
    admin.server.stop()
    in_book(ledger, "UPDATE stored_figure SET took_ms = 5000")
    stored = in_book(ledger, "SELECT 1 FROM stored_figure WHERE name LIKE 'customers %' AND value IS NOT NULL")
    ledger.node.run("pay", "INV-333", "7.00")
    admin.server.start()
    after, aged = figures(admin, "/customers")
    now = figures(fresh, "/customers")[0]
    expect(not stored or (aged and after != now), f"the stored figures were not shown: {before}\n{after}")
    wait_until(lambda: figures(admin, "/customers")[0] == now, 60, "the renewed figures")
    for spoiled in ("value = substr(value, 1, 40)", "day = day - 1"):
        admin.server.stop()
        ledger.node.run("pay", "INV-334", f"{len(spoiled)}.00")
        in_book(ledger, f"UPDATE stored_figure SET {spoiled}")
        admin.server.start()
        same(figures(admin, "/customers")[0], figures(fresh, "/customers")[0], f"figures after {spoiled}")


def a_file_is_not_old(ledger, admin, fresh):
    """A download cannot say that its figures are those of before the restart."""
    figures(admin, "/customers")
    admin.server.stop()
    in_book(ledger, "UPDATE stored_figure SET took_ms = 5000, began_s = began_s - 600")
    ledger.node.run("pay", "INV-336", "7.00")
    admin.server.start()
    same(admin.get("/customers.csv").raw, fresh.get("/customers.csv").raw, "the list of customers after a restart")


def shows_progress(admin, fresh):
    entry = next(link for link in admin.get("/money/inbox").links if link.startswith("/money/entries/"))
    hasty, stranger = beside(admin, admin.server), sign_in(admin.server)
    hasty.waits = False
    hasty.post(f"{entry}/aside", **{"as": "other"}).has("is set aside")  # it reads few debts, so it is no long work
    admin.post(f"{entry}/aside", 422, **{"as": "other"}).has("decided about this entry already")

    month = today(-62)[:7]
    address = awaited(hasty.post("/money/month-end/close", 202, month=month).has("Do not send the form again").headers)
    stranger.get(address, 404).has("no longer here")
    elsewhere = beside(admin, fresh.server)
    elsewhere.waits = False
    same(awaited(elsewhere.get(address, 202).headers), address + "&missed=1", "where another server leads")
    elsewhere.get(address + "&missed=20", 404).has("may have been saved")
    admin.get(address + "&missed=1").has("The month is closed")
    admin.get(address, 404)
    same(admin.server.node.ask("month")["closed_through"][:7], month, "the month that the job closed")

    address = awaited(hasty.get("/customers?find=bakery", 202).headers)
    same(figures(admin, address)[0], figures(admin, "/customers?find=bakery")[0], "a job's page")
    expect(beside(admin, fresh.server).get(address).has("Bakery").status == 200, "another server does a GET itself")
    address = awaited(hasty.get("/scrub").submit("Download CSV", 202).headers)
    hasty.send("HEAD", address, status=None)
    answer = admin.get(address)
    expect(answer.headers["Content-Disposition"], f"the job's file did not come: {answer.text}")


def follows_a_payment(ledger, admin):
    """The form does not wait for the inbox, which then hears of the payment all the same."""
    (ledger.home / "late.csv").write_text(f"Date,Description,Amount\n{today()},DEPOSIT,61.17\n")
    ledger.command("bank", str(ledger.home / "late.csv"))
    before = admin.get("/money/inbox").text
    form = admin.get(admin.get("/search?q=INV-335").path + "/payment")
    form.submit(next(form.main.all("button")).text, amount_minor="61.17")
    wait_until(lambda: admin.get("/money/inbox").text != before, 60, "the inbox to hear of the payment")


def follows_a_decision(ledger, admin):
    """The payer of one receipt is remembered, and its other receipt is then posted behind the answer."""
    (ledger.home / "payer.csv").write_text("Date,Payer,Description,Amount\n" + "".join(
        f"{today()},Quimby Holdings,TRANSFER,{amount}\n" for amount in ("442.50", "443.50")))
    ledger.command("bank", str(ledger.home / "payer.csv"))

    def waiting():
        return {row["amount_minor"]: row["entry"] for row in ledger.node.ask("bank", "list")
                if row["state"] == "waiting" and row["amount_minor"] in (44250, 44350)}
    same(len(waiting()), 2, "the payer's receipts in the inbox")
    admin.post(f"/money/entries/{waiting()[44250]}/assign", to1="INV-342")
    wait_until(lambda: not waiting(), 60, "the payer's other receipt")


def uploads_wait_in_line(server):
    """One that would not fit beside another is read once that has ended, and other requests go on meanwhile."""
    client = server.client()
    with concurrent.futures.ThreadPoolExecutor() as pool, socket.create_connection(("127.0.0.1", server.port)) as first:
        first.sendall(f"PATCH /v1/invoices/INV-1 HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer {client.token}\r\n"
                      f"Content-Length: {60 << 20}\r\nExpect: 100-continue\r\n\r\n".encode())
        expect(b" 100 " in first.recv(100), "the first upload is not admitted")
        second = pool.submit(client.send, "PATCH", "/v1/invoices/INV-2", {"pdf": "A" * (8 << 20)})
        client.get("/v1/openapi.json")
        expect(not concurrent.futures.wait([second], 1).done, "the second upload did not wait")
        first.close()
        expect("PDF" in str(second.result(60).raw), "the second upload is not read")


def large_ledger(build, rng):
    """Beside a server that counts everything anew, one for a large ledger is never silently behind."""
    with tempfile.TemporaryDirectory(prefix="tally-") as folder, Ledger(build, folder, CASES) as ledger:
        large = Server(ledger.node)
        large.settings = ledger.home / "large.yaml"
        large.settings.write_text("large_from: 100\n")
        with large, Server(ledger.node) as small:
            admin = sign_in(large)
            fresh = beside(admin, small)
            kept_are_as_counted(ledger, rng, admin, fresh)
            survives_a_restart(ledger, admin, fresh)
            a_file_is_not_old(ledger, admin, fresh)
            shows_progress(admin, fresh)
            follows_a_payment(ledger, admin)
            follows_a_decision(ledger, admin)
            uploads_wait_in_line(small)
