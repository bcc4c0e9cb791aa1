"""The guards of `tally send`: each holds messages, says why, and lets them go once its cause is gone."""
import pathlib
import shutil
import tempfile

from alone import make_key
from consortium import expect, wait_until
from mailserver import MailServer
from office import ERASABLE
from receivables import same
from routine import has
from sending import Sender, invoice, recipients, text_of

REMINDER = """  - {id: remind, citation: our own rule, stages: [current], when: {since: due_on, days: 5}, do: {action_due: reminder}}
law:
  - {rules: [JU-01, PM-03, US-06], area: US, from: 2000-01-01, reviewed: our own rule}
"""
BANK = "Details,Posting Date,Description,Amount,Balance\nDEBIT,{day:%m/%d/%Y},PAYROLL,-100.00,{balance}.00\n"


class Guarded(Sender):
    book = ()

    def add(self, *numbers):
        self.book = [*self.book, *(invoice(n, n) for n in numbers)]
        self.load(self.book)

    def held(self, reason, *words):
        same(self.send(*words, code=8), [], f"emails although {reason}")
        has(self.result["held"], reason)
        has(" ".join(row["text"] for row in self.ask("send", "status") if row["needs_person"]), reason)
        expect(any(reason in why for why in self.waiting().values()), f"no step waits because {reason}")

    def bank(self, balance):
        (self.home / "bank.csv").write_text(BANK.format(day=self.now, balance=balance))
        self.tally("bank", "bank.csv")


def daily_cap(m):
    m.set("daily_cap: 2")
    m.add(1, 2, 3)
    m.bank(900)
    m.morning(1)
    same(len(m.send(code=8)), 2, "emails under the cap")
    m.held("the daily cap of 2")
    m.morning(2)
    m.send()
    same(recipients(m.server.messages), ["ap1", "ap2", "ap3"], "recipients of two days")


def weekend(m):
    m.set()
    m.add(4)
    m.morning(5)
    same(m.send(), [], "emails on a Saturday")
    has(m.waiting()["INV-4"], "day of the week")
    m.set("days: [sat]")
    same(recipients(m.send()), ["ap4"], "recipients when Saturday is allowed")


def old_bank_file(m):
    m.set()
    m.add(5)
    m.morning(7)
    m.held("the bank files end on 2070-06-02")
    m.bank(800)


def dropped_files(m):
    """A pass by hand keeps the rule of the routine.  The files that are left hold none of the later parts."""
    inbox = m.dir / "in"
    for name, reason in (("bank/a.csv", "waits"), (".taking/bank/a.csv", "waits"), ("failed/bank/a.csv", "has failed")):
        (inbox / name).parent.mkdir(parents=True, exist_ok=True)
        (inbox / name).write_text("junk")
        m.held(f"a dropped file {reason}")
        (inbox / name).unlink()
    for name in ("failed/bank/a.csv.why.txt", "customers/c.csv", "bank/next.csv.part"):
        (inbox / name).parent.mkdir(exist_ok=True)
        (inbox / name).write_text("no payments")


def unreadable_mailbox(m):
    (m.dir / "replies").rename(m.dir / "away")
    m.held("replies")
    (m.dir / "away").rename(m.dir / "replies")


def invoices(m):
    """The statement stands in for an invoice whose file is missing."""
    (m.dir / "pdf").mkdir()
    for number in (5, 6):
        (m.dir / f"pdf/INV-{number}.pdf").write_bytes(b"%%PDF-1.4\r\n\xff invoice %d\n" % number)
    m.book = [*m.book, invoice(7, 6)]
    m.add(6)
    m.set("invoices: pdf")
    m.edit("timeout_seconds", "attach: invoices, timeout_seconds")
    m.morning(8)
    files = {message.recipients[0][:3]: {part.get_filename(): part.get_content() for part in message.parsed.iter_attachments()}
             for message in m.send()}
    same(files["ap5"], {"INV-5.pdf": (m.dir / "pdf/INV-5.pdf").read_bytes()}, "the attached invoice")
    same(sorted(files["ap6"]), ["INV-6.pdf", "statement.pdf"], "attachments when an invoice is missing")
    m.set()


def erasure(m):
    m.reply(next(message for message in m.server.messages if message.recipients == ["ap1@example.com"]), "Forget me.")
    m.send()
    (reply,), (message,), (other,) = m.ask("send", "replies"), m.ask("send", "log", "INV-1"), m.ask("send", "log", "INV-2")
    has(m.tally("send", "show", message["id"]), "Zebulon Works 1")
    has(m.tally("send", "show", reply["id"]), "Forget me.")
    m.book = [row for row in m.book if row["Invoice"] != "INV-1"]
    m.tally("pay", "INV-1", "100.00")
    m.tally("erasure", "request", "INV-1", "--ground", "not_needed")
    wait_until(lambda: "copies" in m.tally("erasure", "attest", "--all", "--json", code=None), 30, "the attestation")
    for row in (message, reply):
        same(m.tally("send", "show", row["id"], code=3), "", "words after the erasure")
        has(m.said, "erased")
    expect("ap1@" not in m.tally("send", "replies", "--json"), "the list of replies has the erased address")
    has(m.tally("send", "show", other["id"]), "Zebulon Works 2")


def own_settings(m):
    """Gives the files that a backup must have."""
    m.tally("send", "templates", m.dir / "my/words")
    for name in ("en/reminder_1.txt", "es/reminder_1.txt"):
        path = m.dir / "my/words" / name
        path.write_text(path.read_text().replace("\n\n", "\n\nOur own words.\n\n", 1))
    (m.dir / "person.key").write_text("a secret of ours\n")
    (m.home / "elsewhere.yaml").write_text("case: {salt_file: our.salt}\n")
    m.set("templates: ./my/words", f"run: {{person_key: {m.dir}/person.key, imports: {{a: ../elsewhere.yaml, b: person.key}}}}")
    others = [m.dir / name for name in ("person.key", "serve.yaml", "webhooks/billing.secret", "policies/ours.yaml", "our.salt", "crm.secret")]
    for path in others[1:]:
        path.parent.mkdir(exist_ok=True)
        path.write_text(f"# {path.name}\n")
    (m.dir / "serve.yaml").write_text("webhooks: [{name: crm, secret_file: crm.secret}]\n")
    return {path: path.read_bytes() for path in (m.settings, *others, *m.dir.glob("my/**/*.*"))}


def restore(m):
    """Customer 10 has had a message that the backup knows of, and customer 8 has not."""
    files = own_settings(m)
    m.add(10)
    m.morning(9)
    same(recipients(m.send()), ["ap10"], "recipients before the backup")
    m.add(8)
    m.morning(10)
    m.tally("send", "start")
    key = make_key(m)
    m.tally("backup", "make", m.dir, "backup", "--for", key + ".pub")
    has(" ".join(m.said.split()), "lacks", "elsewhere.yaml", "outside")
    expect(b"a secret of ours" not in (m.home / "backup").read_bytes(), "the backup has a secret in the clear")
    m.stop()
    m.dir.rename(m.home / "lost")
    m.earlier("restore", "backup", m.dir, "--secret", key, "--alone")
    same({path: path.read_bytes() for path in files}, files, "the restored settings")
    same({path.stat().st_mode & 0o777 for path in files}, {0o600}, "their modes")
    shutil.copytree(m.home / "lost/replies", m.dir / "replies")
    m.start()
    m.held("records were restored")
    m.earlier("send", "start")
    message, = m.send()
    same(message.recipients, ["ap8@example.com"], "recipients once a person has started it")
    has(text_of(message), "Our own words.")
    m.set()


def volume(m):
    """A day of up to 100 messages is never unusual.  Steps count until they are tried, so most need no address."""
    m.book = [*m.book, *(invoice(n, n, Email="") for n in range(100, 200))]
    m.add(9)
    m.morning(11)
    m.held("messages are due today, and the busiest of the last 35 days had 2")
    same(recipients(m.send("--accept-volume")), ["ap9"], "recipients once the volume is accepted")


def send_guards(build, _rng):
    with tempfile.TemporaryDirectory() as folder, MailServer(None) as server:
        policy = pathlib.Path(folder, "erasable.yaml")
        policy.write_text(ERASABLE + REMINDER)
        with Guarded(build, server, ("--policy", str(policy))) as m:
            m.morning(0)
            for part in (daily_cap, weekend, old_bank_file, dropped_files, unreadable_mailbox, invoices, erasure, restore, volume):
                part(m)
