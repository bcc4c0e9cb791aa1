"""After a restore, `tally send` has its settings back, and holds messages until a person starts it."""
import pathlib
import shutil
import tempfile

from alone import make_key
from consortium import expect
from mailserver import MailServer
from office import ERASABLE
from receivables import same
from routine import has
from sending import Sender, invoice, recipients, text_of

REMINDER = """  - {id: remind, citation: our own rule, stages: [current], when: {since: due_on, days: 5}, do: {action_due: reminder}}
law:
  - {rules: [JU-01, PM-03, US-06], area: US, from: 2000-01-01, reviewed: our own rule}
"""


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


def send_guards(build, _rng):
    with tempfile.TemporaryDirectory() as folder, MailServer(None) as server:
        policy = pathlib.Path(folder, "erasable.yaml")
        policy.write_text(ERASABLE + REMINDER)
        with Guarded(build, server, ("--policy", str(policy))) as m:
            m.morning(8)
            restore(m)
