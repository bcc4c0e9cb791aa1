"""Emails that go out over several connections: each once, within the limits, and only while nothing speaks against it."""
import collections
import glob
import threading

import paging
import serving
from accounting import accountable, number_in
from consortium import COMMAND_SECONDS, expect, sized
from receivables import same
from routine import has
from sending import invoice, logo_png, sender

CONNECTIONS = 3
WIDE_AFTER = 16  # emails, after which a pass uses three connections


def with_connections(m, *more):
    m.set(*more)
    m.edit("mailbox:", f"connections: {CONNECTIONS}, mailbox:")


def held_in_flight(m, numbers, meanwhile):
    """The server stores the emails that follow the first ones, and answers only after `meanwhile(process, those in flight)`."""
    full, goes_on, held = threading.Event(), threading.Event(), []

    def withhold(stage, to):
        if stage != "stored" or number_in(to) not in numbers[WIDE_AFTER + CONNECTIONS:]:
            return None
        held.append(number_in(to))
        if len(held) == CONNECTIONS:
            full.set()
        return goes_on

    with m.server_fault(withhold):
        process = m.start_tally("send")
        try:
            expect(full.wait(COMMAND_SECONDS), f"only {held} are in flight")
            flying = sorted(held)
            meanwhile(process, flying)
        finally:
            goes_on.set()
        process.communicate(timeout=COMMAND_SECONDS)
    same(len(flying), CONNECTIONS, "emails in flight")
    return flying, process.returncode


def news_while_in_flight(m):
    """The emails right behind those in flight are written already."""
    numbers = m.add(*["email"] * 26, street=False)
    with_connections(m)

    def meanwhile(_process, flying):
        paid, disputed, leaving = range(flying[-1] + 1, flying[-1] + 4)
        m.tally("pay", f"INV-{paid}", f"{9000 - paid}.00")
        m.tally("dispute", f"INV-{disputed}", "--reason", "goods")
        m.tally("send", "opt-out", f"ap{leaving}@example.com")
        m.invoices = [row for row in m.invoices if row["Invoice"] != f"INV-{paid}"]
        m.due.update(dict.fromkeys((paid, disputed, leaving)))

    held_in_flight(m, numbers, meanwhile)
    same(m.settle(), {}, "unclear messages")


def stop_while_in_flight(m):
    numbers = m.add(*["email"] * 26)
    flying, code = held_in_flight(m, numbers, lambda *_: m.tally("send", "stop"))
    same((code, m.unsent()), (8, {number for number in numbers if number > flying[-1]}), "what the switch held")
    m.tally("send", "start")
    same(m.settle(), {}, "unclear messages")


def crash_while_in_flight(m):
    flying, _ = held_in_flight(m, m.add(*["email"] * 26), lambda process, _: process.kill())
    same(sorted(m.settle()), flying, "unclear messages")


def one_connection_only(m):
    m.add(*["email"] * 26)
    m.server.connections_max, before = 1, m.server.connections
    with m.server_fault(lambda stage, _to: 0.01 if stage == "rcpt" else None):
        m.send()
    m.server.connections_max = None
    same((m.unsent(), m.server.connections - before), (set(), 2), "unsent emails, and connections that were tried")


def limits_within_a_batch(m):
    m.add(*["email"] * 50)
    sent = len(m.server.messages)
    with_connections(m, f"daily_cap: {sent + 22}")
    same(len(m.send(code=8)), 22, "emails under the daily cap")
    m.go(0, 13)
    with_connections(m)
    m.edit("mailbox:", "per_minute: 23, mailbox:")
    same(len(m.send(code=None)), 21, "emails in a minute, of which a tenth is kept for answers")
    with_connections(m)
    m.settle()


def two_senders(m):
    """As on two machines with one database."""
    m.add(*["email"] * 60)
    with_connections(m)
    (m.home / "other.yaml").write_text(m.settings.read_text().replace("maildir:replies", f"maildir:{m.dir}/replies"))
    for process in [m.start_tally("send"), m.start_tally("send", "--config", "other.yaml")]:
        _, said = process.communicate(timeout=COMMAND_SECONDS)
        expect(process.returncode in (0, 8), f"a pass beside another exits with {process.returncode}: {said}")
    m.settle()


def a_sample(m):
    m.load([invoice(n, n // 2) for n in range(2, 122)])
    whole = {row["to"]: row for row in m.ask("send", "--dry-run")["messages"]}
    sample = m.ask("send", "--dry-run", "--sample")["messages"]
    same((len(whole), len(sample)), (60, 50), "messages of the day, and of the sample")
    same([(row["debts"], row["total_minor"]) for row in sample], [(2, whole[row["to"]]["total_minor"]) for row in sample], "the sample")
    m.tally("send", "--sample", code=2)
    has(m.said, "--dry-run")


def a_long_list(m):
    """The command and the page show a sample first."""
    m.set(live=False)
    m.tally("run", "--once")
    m.load([invoice(n, n // 2) for n in range(2, 10502)], seconds=600)
    process = m.start_tally("send", "--dry-run")
    has(process.stderr.readline(), "the whole list follows")
    has("".join(process.stdout.readline() for _ in range(51)), "Zebulon Works")
    process.kill()
    process.communicate()
    with serving.Server(m.node) as server:
        page = paging.sign_in(server, "manager").get("/setup/messages")
        same(len(page.rows("Some of the messages")), 50, "rows of the sample")
        page.follow("the message about " + page.rows("Some of the messages")[0][0].split("Invoice ")[1].split()[0]).has("Acme Supply")


def a_statement_with_a_logo(m):
    (m.home / "logo.png").write_bytes(logo_png())
    m.tally("brand", "set", "--logo", "logo.png", "--color", "1a6b54")
    m.load([invoice(1, 1)])
    parts = {part.get_content_type(): part for part in m.send()[0].parsed.walk()}
    statement = parts["application/pdf"].get_content()
    expect(b"/Subtype/Image" in statement and b"Helvetica" in statement, "the statement lacks the logo, or embeds fonts")
    expect(parts["image/png"].get_content().startswith(b"\x89PNG") and "multipart/related" in parts, f"parts: {list(parts)}")
    has(parts["text/html"].get_content(), "cid:" + parts["image/png"]["Content-ID"].strip("<>"))


def names_without_a_font(m):
    folders = "".join(f"<dir>{folder}</dir>" for folder in glob.glob("/usr/share/fonts/truetype/liberation*"))
    (m.home / "fonts.conf").write_text(f"<fontconfig>{folders}<cachedir>{m.home}/fonts</cachedir></fontconfig>")
    m.environment["FONTCONFIG_FILE"] = str(m.home / "fonts.conf")
    m.set("letters: {folder: letters}")
    m.load([invoice(1, 1, Customer="青山 Green Hill"), invoice(2, 2, Street="2 青山 Road"), invoice(3, 3),
            invoice(4, 4, Customer="青山", Email=""), invoice(5, 5, Street="5 青山 Road", Email=""), invoice("青6", 6)])
    sent = {number_in(message.recipients[0]): message.parsed for message in m.send()}
    files = {number: [part.get_filename() for part in email.iter_attachments()] for number, email in sent.items()}
    same((files[1], files[3], files[6]), (["statement.pdf"], ["statement.pdf"], ["statement.txt"]), "attachments")
    has(sent[1].get_body(("plain",)).get_content(), "青山 Green Hill")
    has(next(sent[6].iter_attachments()).get_content(), "INV-青6", "$100.00")
    has(m.said, "were replaced", "plain text")
    same((len(sent), m.result["letters"]), (4, 1), "emails and letters")
    has(m.waiting()["INV-5"], "no installed font")
    m.send()
    altered = collections.Counter(row["number"] for row in m.ask("send", "log") if row.get("detail", "").startswith("altered"))
    expect({"INV-1", "INV-4", "INV-青6"} <= set(altered) and "INV-3" not in altered, f"altered: {altered}")
    has(m.tally("send", "status"), "replaced or left out")


def send_batches(build, _rng):
    with accountable(build) as m:
        for part in (news_while_in_flight, stop_while_in_flight, crash_while_in_flight, one_connection_only, limits_within_a_batch,
                     two_senders):
            part(m)
        m.audit()
    for part in (a_sample, names_without_a_font, a_statement_with_a_logo, *sized((), (a_long_list,))):
        with sender(build) as m:
            part(m)
