"""Email goes out with an OAuth sign-in, within the server's limits, and is held with a remedy when the sign-in ends."""
import http.client
import socket
import tempfile
import urllib.parse

from consortium import expect
from receivables import same
from routine import STAFF, has
from sending import Sender, invoice, text_of
from tokenserver import TokenRelay, TokenServer, login, settings


def browser(address):
    """Like a real one, it opens a connection that it does not use, and asks for an icon."""
    parts = urllib.parse.urlsplit(address)
    with socket.create_connection(("127.0.0.1", parts.port)):
        for path, code in (("/favicon.ico", 404), (f"/?{parts.query}", 200)):
            connection = http.client.HTTPConnection("127.0.0.1", parts.port)
            connection.request("GET", path)
            expect(connection.getresponse().status == code, f"the browser gets no {code}")
            connection.close()


def refused(acme, tokens, words):
    acme.tally("send", "check", code=None)
    tokens.shows_no_secret(acme.said)
    expect(words in acme.said, f"no '{words}' in: {acme.said}")


def signing_in(acme, tokens, relay):
    refused(acme, tokens, "tally send login")
    for wrong, words in (({"state": "other"}, "wrong state"), ({"code_challenge": "other"}, "invalid_grant")):
        code, said = login(acme, tokens, **wrong)
        expect(code != 0 and words in said and not (acme.dir / "email.token").exists(), said)
    expect(login(acme, tokens, browser)[0] == 0 and (acme.dir / "email.token").stat().st_mode & 0o77 == 0, "no private token")
    acme.tally("send", "check")
    expect(tokens.refreshes == 0, "a fresh token was renewed")
    tokens.access.clear()
    tokens.outages = 1
    acme.tally("send", "check")
    expect(tokens.refreshes == 1, "a refused token was not renewed once")
    relay.logins.clear()
    relay.refusal = "535 5.7.3 Authentication unsuccessful"
    refused(acme, tokens, "refused the login")
    expect(len(relay.logins) == 2, "a refused login is not tried exactly once more")
    relay.refusal = "535 5.7.139 Authentication unsuccessful, SmtpClientAuthentication is disabled for the Tenant."
    refused(acme, tokens, "Authenticated SMTP")
    relay.refusal = None


def limits(acme):
    """Steps get nine tenths of 10 a minute and of 22 a day; two checks, the alert of the stop and the summary count too."""
    acme.go(0, 13)
    acme.load([invoice(n, n) for n in range(21)])
    expect(len(acme.send()) == 9 and not acme.send(), "the limit of a minute does not hold across passes")
    expect("12 steps were not sent: it waits for room" in str(acme.ask("send", "status", code=None)), "the status does not say so")
    acme.go(0, 14)
    acme.round()
    recipients = [message.recipients[0] for message in acme.server.messages]
    same([to == STAFF for to in recipients], [True] * 2 + [False] * 18 + [True] * 2, f"which of {recipients} are staff")
    alert, summary = acme.server.messages[-2:]
    same(alert.parsed["Subject"], "Sending to customers has stopped", "the alert")
    has(" ".join(text_of(alert).split()), "reached the limit of 22 emails in 24 hours", "/settings/channels")
    has(summary.parsed["Subject"], "Collections at")
    acme.morning(1, 11)
    expect(not acme.send() and acme.result["letters"] == 0, "midnight ended the 24 hours, or email became letters")
    expect(all("24 hours" in reason for reason in acme.waiting().values()) and len(acme.waiting()) == 3, acme.waiting())


def revocation(acme, tokens):
    tokens.revoke()
    acme.go(1, 15)
    acme.round()
    for words in (("send", "status"), ("status",)):
        shown = acme.tally(*words, "--json", code=None)
        tokens.shows_no_secret(shown + acme.log)
        expect("invalid_grant" in shown and "tally send login" in shown, f"{words} does not say how to sign in: {shown}")
    expect(login(acme, tokens)[0] == 0, "a pasted address does not sign in")
    expect(len(acme.send()) == 3 and acme.result["letters"] == 0, f"what waited did not go out: {acme.result}")


def oauth(build, _):
    with tempfile.TemporaryDirectory() as folder, TokenServer() as tokens, TokenRelay(folder, tokens) as relay, \
            Sender(build, relay, ("--policy", "us-commercial")) as acme:
        acme.morning(0, 12)
        text = settings(acme, tokens, relay, "per_minute: 10", "per_day: 22") + "run: {staff: [owner@example.com]}\n"
        acme.settings.write_text(text)
        signing_in(acme, tokens, relay)
        limits(acme)
        revocation(acme, tokens)
        acme.settings.write_text(f"sender: {{name: Acme}}\nemail: {{from: a@example.com, smtp: '{relay.url}', user: a,"
                                 f" password_file: client.secret, ca_file: {relay.ca_file}}}\n")
        refused(acme, tokens, "only OAuth")
