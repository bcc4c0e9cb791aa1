"""Sending where features meet: two sources, one firm with two customer numbers, stray stops, and news about a printed letter."""
import struct

from consortium import COMMAND_SECONDS, expect
from debiting import STEPS_LEFT
from receivables import same
from routine import has
from sending import invoice, recipients, sender

TWIN = {"Customer": "Twin Co", "Street": "5 Elm Street"}
CREDITED, REFUSING, EXTENDED, MOVED, WAIVED, KEPT = range(21, 27)
BOOK = [*(invoice(n, n) for n in (1, 2, 3, 4)), invoice(5, 5, "200.00", **TWIN), invoice(6, 6, **TWIN),
        invoice(7, 7, **{"Due Date": "2070-05-30"}), invoice(8, 7, **{"Due Date": "2070-05-30"}),
        invoice(9, 9, **{"Due Date": "2070-05-30"}), invoice(10, 10), invoice(11, 11, **{"Due Date": "2070-09-02"}),
        *(invoice(n, n, Email="") for n in range(CREDITED, KEPT + 1))]
EAST = "Invoice,Customer,Email,Invoice Date,Due Date,Balance\nINV-1,Eastern Ltd,east@example.com,2070-04-20,2070-05-25,55.00\n"


def interrupted_list(m):
    """A later list of another source does not end the hold."""
    (m.home / "east.csv").write_text(EAST)
    words = ("reconcile", "east.csv", "--yes", "--source", "east", "--as-of", m.now.date())
    for step in range(1, 100):
        (m.home / "killer").write_bytes((m.home / "clock").read_bytes()[:STEPS_LEFT] + struct.pack("=q", step))
        m.start_tally(*words, TALLY_FAULTS=str(m.home / "killer")).communicate(timeout=COMMAND_SECONDS)
        if states := [run["state"] for run in m.ask("import", "list")]:
            break
    same(states, ["unfinished"], "runs after the kill")
    m.load(BOOK)
    same(m.send(code=8), [], "emails while a list is partly recorded")
    has(m.result["held"], "partly recorded")
    m.tally(*words)


def own_invoices(sent):
    files = {name: [part.get_filename() for part in sent[name].parsed.iter_attachments()] for name in ("ap1", "east", "ap2")}
    same(files, {"ap1": ["statement.pdf"], "east": ["statement.pdf"], "ap2": ["INV-2.pdf"]}, "attachments")


def printed_letters(m):
    batch, = (row["batch"] for row in m.ask("send", "status") if row["topic"] == "letters")
    m.tally("credit", f"K{CREDITED}", "40.00", "--ref", "CM-1")
    m.tally("person", "report", f"INV-{REFUSING}", "stop-letters")
    m.tally("due", f"INV-{EXTENDED}", "2070-08-01")
    for number, act in ((WAIVED, "reminder"), (KEPT, "call")):
        m.tally("submit", "RECORD", "--case", f"INV-{number}", "--date", m.now.date(), "--set", f"act={act}")
    m.load([{**row, "Street": "9 Oak Road"} if row["Invoice"] == f"INV-{MOVED}" else row for row in BOOK])
    same({row["number"]: row["reason"] for row in m.ask("send", "pull", batch)},
         {f"INV-{CREDITED}": "a payment or credit came", f"INV-{REFUSING}": "the customer refuses letters",
          f"INV-{EXTENDED}": "a debt is no longer past due", f"INV-{WAIVED}": "a step was waived",
          f"INV-{MOVED}": "the name, the address or other personal data changed"}, "letters to pull")


def replies(m, sent):
    m.replies.add("From: jane@example.com\nSubject: Re: Invoice INV-2\n\nSTOP\n")
    m.replies.add("From: law@example.org\nSubject: Clients\n\nWe dispute INV-7, INV-8 and INV-3.\n")
    m.reply(sent["ap4"], "We dispute this.", sender="boss@example.com")
    m.reply(sent["ap5"], "We dispute INV-6.")
    m.tally("send", "opt-out", "typo@example.com")
    has(m.said, "no automatic message has gone to that address")
    m.send()
    same(sorted((row["customer"], row["from"]) for row in m.ask("send", "replies")),
         [("K2", "jane@example.com"), ("K3", "law@example.org"), ("K4", "boss@example.com"), ("K5", "ap5@example.com"),
          ("K7", "law@example.org")], "replies")
    m.tally("customer", "link", "K11", "K4")
    m.morning(14)
    same(recipients(m.send()), ["ap1", "ap10", "ap9", "east"], "recipients while the replies wait")
    waiting = m.waiting()
    expect(all("reply waits" in waiting[f"INV-{n}"] for n in range(2, 9)), f"not every debt is paused: {waiting}")
    exported = m.tally("work", "--for", "letters", "--csv")
    same([n for n in range(2, 9) if f"INV-{n}," in exported], [], "paused debts in an export")


def rest_after_link(m):
    """The day's message to the second customer counts under the first number too."""
    m.tally("customer", "link", "K30", "K10")
    same(m.send(), [], "a second message on one day")
    has(m.waiting()["INV-30"], "another message today")


def send_crossings(build, _rng):
    with sender(build) as m:
        (m.dir / "pdf").mkdir()
        for number in (1, 2):
            (m.dir / f"pdf/INV-{number}.pdf").write_bytes(b"%PDF-1.4\n")
        m.set("letters: {folder: letters, format: csv, mailed: confirm}", "max_age: {list: 0}", "invoices: pdf")
        m.edit("timeout_seconds", "attach: invoices, timeout_seconds")
        interrupted_list(m)
        sent = {message.recipients[0].split("@")[0]: message for message in m.send()}
        own_invoices(sent)
        printed_letters(m)
        replies(m, sent)
        m.load([*BOOK, invoice(30, 30, "300.00", **{"Due Date": "2070-06-08"})])
        rest_after_link(m)
