"""`tally send` from a list to the ledger: who gets what, and all that stops it."""
import pathlib

from consortium import expect
from office import holding
from receivables import same
from routine import has
from sending import invoice, recipients, sender, text_of

LETTERS = "letters: {folder: letters}"
BOOK = [invoice(1, 1, "1200.50"), invoice(2, 1, "80.00"), invoice(3, 2, Customer="Ann <b>&\r\nBcc: x@example.com"),
        invoice(4, 3, Email=""), invoice(5, 4), invoice(6, 5), invoice(7, 6), invoice(8, 7),
        invoice(9, 8, State="CA", City="Fresno", ZIP="93721", Phone="559-555-0100")]


def entries(m, number, kind):
    return [row for row in m.ask("case", "history", number) if row.get("type") == kind]


def before_it_is_live(m):
    m.set(LETTERS, live=False)
    m.load(BOOK)
    same(m.send(), [], "emails before it is live")
    same({row["number"]: (row["channel"], row["total_minor"]) for row in m.result["messages"]},
         {"INV-1": ("email", 128050), "INV-4": ("letter", 10000), **{f"INV-{n}": ("email", 10000) for n in (3, 5, 6, 7, 8, 9)}},
         "what would go out")
    expect(not (m.dir / "letters").exists() and not m.ask("send", "log"), "a list leaves something behind")
    has(m.tally("send", "preview", "INV-1", "--level", 3), "$1,280.50", "INV-2")
    has(m.tally("send", "preview", "INV-1", "--language", "es", "--step", "demand", "--out", "demand.pdf"), "Factura")
    expect((m.home / "demand.pdf").read_bytes().startswith(b"%PDF"), "the preview is not a PDF")
    m.set(LETTERS, "test_address: tester@example.com")
    m.go(0, 12)
    same(m.send("--dry-run"), [], "emails of a dry run")
    same(recipients(m.send("--unattended")), ["tester"] * 8, "recipients in test mode")
    same(m.send("--unattended"), [], "a second test on one day")
    same(len(m.ask("work", "--kind", "reminder")), 9, "steps that are still due after a test")


def the_first_morning(m):
    m.set(LETTERS)
    m.morning(1, 8)
    same(m.send("--unattended"), [], "emails before the hours")
    m.go(1, 10)
    m.tally("send", "stop")
    same(m.send("--unattended", code=8), [], "emails while it is stopped")
    has(m.waiting()["INV-1"], "stopped")
    m.tally("send", "start")
    sent = {message.recipients[0][:3]: message for message in m.send("--unattended")}
    same(sorted(sent), ["ap1", "ap2", "ap4", "ap5", "ap6", "ap7"], "recipients at 9 in all of Texas")
    has(text_of(sent["ap1"]), "INV-1", "$1,200.50", "INV-2", "$80.00", "$1,280.50", "STOP")
    expect(sent["ap2"].parsed["Bcc"] is None and "Ann &lt;b&gt;&amp;" in sent["ap2"].parsed.get_body(("html",)).get_content(), "a name is not text")
    for message in sent.values():
        same([part.defects for part in message.parsed.walk() if part.defects], [], "defects")
        same([part.get_filename() for part in message.parsed.iter_attachments()], ["statement.pdf"], "attachments")
    has(m.waiting()["INV-9"], "hours")
    m.go(1, 11)
    same(recipients(m.send("--unattended")), ["ap8"], "recipients at 9 in California")
    same(m.send(), [], "a further pass")
    same([row["number"] for row in m.ask("work", "--kind", "reminder")], ["INV-4"], "steps that are still due")
    return sent


def proof(m):
    row = next(row for row in m.ask("send", "log", "INV-2") if row["state"] == "sent")
    shown = m.ask("send", "show", row["id"][:8], "--out", "words.txt")
    contact, = entries(m, "INV-2", "CONTACT_ATTEMPT")
    m.tally("receipt", "get", contact["leaf"], "--out", "contact.receipt")
    m.tally("vault", "verify", "words.txt", "--salt", shown["salt"], "--receipt", "contact.receipt")
    has((m.home / "words.txt").read_text(), "ap1@example.com", "$1,280.50")
    same(holding(m.dir / "records", [b"ap1@example.com", b"Zebulon"]), [], "files with personal data in the clear")


def letters(m):
    batch, = (m.dir / "letters").iterdir()
    has(m.tally("send", "status"), batch.stem, "1 letter")
    m.tally("send", "mailed", batch, "--discarded")
    batch.unlink()
    m.send("--unattended")
    batch, = (m.dir / "letters").iterdir()
    m.tally("send", "mailed", batch, "--date", "2070-06-01", code=2)
    m.tally("send", "mailed", batch)
    m.tally("send", "mailed", batch, code=3)
    same(len(entries(m, "INV-4", "NOTICE")), 1, "letters on the ledger")


def what_comes_back(m, sent):
    m.go(1, 15)
    m.reply(sent["ap1"], "The second invoice is wrong.")
    m.reply(sent["ap4"], "Stop.")
    # A relay replaced our Message-ID for ap5, and staff wrote to ap2 themselves.
    m.bounce(sent["ap5"], returned=f"Message-ID: <1@relay.example.net>\nSubject: [EXT] {sent['ap5'].parsed['Subject']}")
    m.bounce(sent["ap2"], returned=f"Message-ID: <2@relay.example.net>\nSubject: Re: {sent['ap2'].parsed['Subject']}")
    m.bounce(sent["ap6"], "5.2.2")
    m.node.stop()
    m.send("--timeout", 1, code=None)
    m.tally("send", "opt-out", "AP7@example.com", "--timeout", 1)
    has(m.tally("send", "status"), "1 reply waits", "2 opt-outs")
    m.start()
    m.set()
    same(m.send(), [], "emails after bounces")
    has(m.waiting()["INV-6"], "returned")
    same([len(entries(m, number, "OPT_OUT")) for number in ("INV-5", "INV-8")], [1, 1], "opt-outs on the ledger")
    same(len(entries(m, "INV-1", "CONTACT_INBOUND")), 1, "replies on the ledger")
    reply, = m.ask("work", "--kind", "reply")
    same(reply["number"], "INV-1", "the reply's case")
    has(m.tally("send", "show", reply["ref"]), "The second invoice is wrong.")
    return reply["ref"]


def the_second_reminder(m, reply):
    m.morning(11, 12)
    same(m.send(code=8), [], "emails on an old list")
    has(m.result["held"], "list of open items")
    m.load([row for row in BOOK if row["Invoice"] != "INV-9"] + [invoice(10, 9, Email="ap4@example.com")])
    sent = m.send()
    same(recipients(sent), ["ap2", "ap6"], "recipients of the next reminder")
    waiting = m.waiting()
    has(waiting["INV-1"], "reply")
    has(waiting["INV-10"], "opted out")
    m.tally("work", "--for", "letters")
    has(m.said, "left out: 2, the customer's reply waits")
    m.tally("send", "done", reply)
    same(m.send("--unattended"), [], "emails before the hour of the reply")
    m.go(11, 15)
    second, = m.send("--unattended")
    first = next(message for message in m.server.messages if message.recipients == second.recipients)
    expect(second.parsed["Subject"] != first.parsed["Subject"], "the second reminder is the first again")
    same(m.ask("report", "violations"), [], "violations")


def send(build, _rng):
    """It lists, tests and sends; replies, opt-outs, bounces, old lists and the switch stop it."""
    with sender(build) as m:
        before_it_is_live(m)
        sent = the_first_morning(m)
        proof(m)
        letters(m)
        the_second_reminder(m, what_comes_back(m, sent))
        same(list(pathlib.Path(m.dir, "letters").glob("*.part")), [], "unfinished batches")
