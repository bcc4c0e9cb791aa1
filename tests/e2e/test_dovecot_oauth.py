"""Dovecot with XOAUTH2 and without keywords is read through refresh, crashes, two programs at once and revocation."""
import itertools
import json
import struct
import tempfile

from consortium import COMMAND_SECONDS, expect
from debiting import STEPS_LEFT
from dovecot import NO_KEYWORDS, Dovecot
from sending import Sender, invoice
from tokenserver import TokenRelay, TokenServer, login, settings


def stored(acme):
    return json.loads((acme.dir / "email.token").read_text())


def expire(acme):
    (acme.dir / "email.token").write_text(json.dumps(stored(acme) | {"expires_s": 0}))


def reply(imap, to, text):
    imap.deliver(f"From: {to.recipients[0]}\r\nTo: billing@example.com\r\nSubject: Re: invoice\r\n"
                 f"Message-ID: <r{imap.delivered}@example.com>\r\nIn-Reply-To: {to.parsed['Message-ID']}\r\n\r\n{text}\r\n".encode(),
                 arrived=to.arrived)


def expiry_in_a_pass(acme, tokens, relay):
    def fault(stage, _):
        if stage == "mail" and len(relay.messages) == 2 and tokens.refreshes == 0:
            tokens.access.clear()
            return "451 4.7.0 Temporary server error. Please try again later"
        return None

    relay.fault = fault
    acme.load([invoice(n, n) for n in range(4)])
    sent = acme.send()
    expect(len({one.recipients[0] for one in sent}) == len(sent) == 4 and tokens.refreshes == 1, f"{len(sent)} were sent")
    for one in sent:
        one.arrived = acme.now.timestamp() + 600
    return sent


def crashes(acme, tokens):
    """Kills at each sync, rename and message, up to the first after the new token has its name."""
    before_rename = 0
    for step in itertools.count(1):
        expire(acme)
        old, refreshes, logins = stored(acme)["refresh"], tokens.refreshes, len(acme.server.logins)
        (acme.home / "killer").write_bytes((acme.home / "clock").read_bytes()[:STEPS_LEFT] + struct.pack("=q", step))
        process = acme.start_tally("send", "check", TALLY_FAULTS=str(acme.home / "killer"))
        process.communicate(timeout=COMMAND_SECONDS)
        expect(process.returncode == -9 and len(acme.server.logins) == logins, "a token was used before it was stored")
        renamed = stored(acme)["refresh"] != old
        before_rename += tokens.refreshes > refreshes and not renamed
        if tokens.refreshes > refreshes:
            expire(acme)
            acme.tally("send", "check")
        if renamed:
            return expect(before_rename > 0, "no kill came between the refresh and the rename")


def two_at_once(acme, tokens):
    expire(acme)
    tokens.strict, tokens.delay, refreshes = True, 1, tokens.refreshes
    for process in [acme.start_tally("send", *words) for words in (("check",), ("check",), ())]:
        said = process.communicate(timeout=COMMAND_SECONDS)[1]
        expect(process.returncode == 0, said)
    expect(tokens.refreshes == refreshes + 1, "each program renewed the token")
    tokens.delay = 0


def dovecot_oauth(build, _):
    with tempfile.TemporaryDirectory() as folder, TokenServer() as tokens, TokenRelay(folder, tokens) as relay, \
            Dovecot(folder, NO_KEYWORDS, introspection_url=f"{tokens.url}/introspect") as imap, \
            Sender(build, relay, ("--policy", "us-commercial")) as acme:
        acme.morning(0)
        acme.settings.write_text(settings(acme, tokens, relay, f"mailbox_ca_file: {imap.ca_file}", mailbox=imap.url))
        for wrong in ({"state": "other"}, {"code_challenge": "other"}):
            expect(login(acme, tokens, **wrong)[0] != 0, f"it signed in with a wrong {wrong}")
        expect(login(acme, tokens)[0] == 0, "it cannot sign in")
        sent = expiry_in_a_pass(acme, tokens, relay)
        crashes(acme, tokens)
        two_at_once(acme, tokens)

        reply(imap, sent[0], "Which order is this for?")
        tokens.access.clear()
        acme.send()
        acme.send()
        expect(len(acme.ask("send", "replies")) == 1, "after a refused token, the reply was not read once")

        tokens.revoke()
        reply(imap, sent[1], "Who is my contact there?")
        acme.load([invoice(n, n) for n in range(5)])
        expect(not acme.send(code=8) and acme.result["letters"] == 0, "a message went out past the unread mailbox")
        for words in (("send", "status"), ("status",)):
            shown = acme.tally(*words, "--json", code=None)
            tokens.shows_no_secret(shown)
            expect("invalid_grant" in shown and "tally send login" in shown, f"{words} does not say how to sign in: {shown}")
        expect(login(acme, tokens)[0] == 0 and len(acme.send()) == 1, "sending did not go on")
        expect(len(acme.ask("send", "replies")) == 2, "the reply of the meantime is lost")

        acme.settings.write_text(f"sender: {{name: Acme}}\nemail: {{from: a@example.com, smtp: 'maildir:out', mailbox: '{imap.url}',"
                                 f" mailbox_user: a, mailbox_password_file: client.secret, mailbox_ca_file: {imap.ca_file}}}\n")
        acme.tally("send", "check", code=None)
        expect("only OAuth" in acme.said, acme.said)
