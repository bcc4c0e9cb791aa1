"""A business's own text stays as it wrote it, and its sidebar tells a slow node from one that is down.  walk_business reads the rest."""
import glob
import signal

import paging
import serving
from consortium import COMMAND_SECONDS, expect, wait_until
from sending import invoice, sender
from test_pages_today import served

NAME, NOTE = "Case Tractors of Ledger Road", "One case of wine for the agency was broken."


def fill(m):
    m.set("max_age: {list: 0}")
    m.load([invoice(1, 1, Customer=NAME), invoice(2, 1, Customer=NAME), invoice(3, 3, "1234567.89"), invoice(4, 4),
            invoice(5, 5, Email="", Street="", Phone=""), invoice(6, 6)])
    m.reply(m.send(code=None)[0], "Which invoice is this?")
    m.send("--unattended", code=None)
    for words in (("write-off", "INV-2"), ("pay", "INV-4", "100.00"), ("hold", "INV-3"), ("dispute", "INV-6", "--reason", "goods"),
                  ("complaint", "INV-6")):
        m.tally(*words)


def written_off(admin):
    for page in (admin.get("/cases?stage=all"), admin.get("/search?q=K1")):
        row = next(row for row in page.main.all("tr") if "INV-2" in row.text)
        expect("Written off" in row.text and "Paid" not in row.text, f"{page.path}: {row.text}")
    row = next(row for row in admin.get("/cases?stage=all").main.all("tr") if "INV-4" in row.text)
    expect("Paid" in row.text, row.text)


def sidebar(m, admin):
    """A node that is only slow still records entries."""
    def until(text):
        wait_until(lambda: text in status(), COMMAND_SECONDS, f"{text!r} in the sidebar")

    def status():
        page = admin.get("/help")
        page.find("a", "Customers")
        expect(m.node.process.poll() is not None or "is down" not in page.root.text, "a node that runs is said to be down")
        return next(page.root.all("header")).text

    until("Up to date")
    m.node.process.send_signal(signal.SIGSTOP)
    try:
        until("Slow to answer")
    finally:
        m.node.process.send_signal(signal.SIGCONT)
    until("Up to date")
    m.node.process.kill()
    m.node.process.wait()
    until("The system is down")


def under_faketime(build):
    """That library ends a wait by the monotonic clock at once."""
    libraries = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")
    if not libraries:
        print("faketime is not installed, so the pages were not tried under it")
        return
    acme = serving.Creditor(build)
    acme.node.environment = {"LD_PRELOAD": libraries[0], "FAKETIME": "+40d", "FAKETIME_DONT_FAKE_MONOTONIC": "1", "NO_FAKE_STAT": "1"}
    acme.environment.update(acme.node.environment)
    with acme, serving.Server(acme.node) as server:
        admin = paging.sign_in(server)
        wait_until(lambda: "Up to date" in admin.get("/account").root.text, COMMAND_SECONDS, "a sound node in the sidebar")


def pages_words(build, _rng):
    under_faketime(build)
    with sender(build) as m:
        fill(m)
        with served(m) as server:
            admin = paging.sign_in(server)
            cases = [admin.get(f"/search?q=INV-{n}") for n in range(1, 7)]
            cases[0].submit("Save note", text=NOTE).has(NOTE, NAME, "Full record")
            cases[0].follow("Record a payment").submit("Save payment", 422, amount_minor="a case").has("a case")
            admin.get(cases[3].path + "/hold").has("This invoice is closed")
            expect([one.text for one in cases[2].main.all("bdi")].count("$1,234,567.89") >= 2, "amounts are not kept on one line")
            written_off(admin)
            sidebar(m, admin)
