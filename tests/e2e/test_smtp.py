"""Email is well formed whatever its texts are, leaves at most once, and each failure gets the right verdict."""
import email
import email.policy
import mailbox
import os
import re
import socket
import subprocess
import tempfile

from consortium import expect, sized
from maildriver import FROM, ID, Driver, command, same, secret
from mailserver import MailServer, certificate

PIECES = ["Pat", "O'Neil", "Muñoz", "李", "😀", " ", " ", ", ", '"', "\\", "<a@example.net>", "(x)", ";", ":", ".", "_", "=",
          "\r\nBcc: x@example.net\r\n", "\n", "\t", "\x1b", "\u2028", "=?utf-8?q?x?=", "=?utf-8?b?QQ==?=", "?=", "x" * 90,
          "\n.\n", "\nFrom ", " \n"]
LOGIN = ("billing", "hunter2")


def one_line(text):
    return re.sub("[\x00-\x20\u2028]+", " ", text).strip()


def parse(raw):
    expect(raw.isascii() and not re.search(rb"[^\r]\n|\r[^\n]", raw), "not 7-bit with CRLF")
    expect(max(map(len, raw.split(b"\r\n"))) <= 998, "a line is too long")
    message = email.message_from_bytes(raw, policy=email.policy.default)
    for part in message.walk():
        same([*part.defects, *(d for value in part.values() for d in value.defects)], [], f"defects of {raw[:900]}")
    return message


def texts_stay_text(build, folder, rng):
    path = os.path.join(folder, "attachment")
    with MailServer(folder) as server, Driver(build, folder, smtp=server.url, from_name='Peña, "Hijos" & Co.',
                                              reply_to="help+a&b@example.com",
                                              unsubscribe_url="https://pay.example.com/u/{id}") as driver:
        for turn in range(sized(60, 3000)):
            name, subject, text, file_name = ("".join(rng.choices(PIECES, k=rng.randint(1, 8))) for _ in range(4))
            if turn == 0:
                name, subject, text = "Peña and " * 300, "ñ" * 3000, "y" * 5000
            content = rng.randbytes(rng.choice([0, 1, 57, 70000]))
            with open(path, "wb") as file:
                file.write(content)
            answer = driver.ask("send", to_name=name, subject=subject, text=text, html=f"<p>{text}</p>", language="es",
                                file=path, file_name=f"a{file_name[:150]}.pdf", file_type="application/pdf")
            same(answer, {"kind": "taken", "detail": "", "tracking": f"Q{turn + 1}"}, "the handoff")
            message = parse(server.messages[-1].raw)
            same([(to.display_name, to.addr_spec) for to in message["to"].addresses],
                 [(one_line(name), "pat@example.org")], "To")
            same(message["subject"], one_line(subject), "Subject")
            for kind, wanted in (("plain", text), ("html", f"<p>{text}</p>")):
                same(message.get_body((kind,)).get_content(), re.sub("\r?\n", "\r\n", wanted), kind)
            attachment, = message.iter_attachments()
            same(attachment.get_content(), content, "the attachment")
            same(attachment.get_filename(), re.sub(r'[\x00-\x1f/\\:*?"<>|]', "_", f"a{file_name[:150]}.pdf"), "its name")
            expect("bcc" not in message and message["date"].datetime, "a header too many, or no date")
        same(message["from"].addresses[0].display_name, 'Peña, "Hijos" & Co.', "From")
        same([message[key] for key in ("message-id", "reply-to", "auto-submitted", "content-language",
                                       "list-unsubscribe", "list-unsubscribe-post")],
             [f"<{ID}@example.com>", "help+a&b@example.com", "auto-generated", "es",
              f"<https://pay.example.com/u/{ID}>, <mailto:help%2Ba%26b@example.com?subject=unsubscribe%20{ID}>",
              "List-Unsubscribe=One-Click"], "the headers")
        same((server.connections, server.messages[0].greeting, server.messages[0].sender), (1, "example.com", FROM),
             "connections, EHLO and sender")
        expect("list-unsubscribe" not in parse(driver.ask("write", to_staff=True)["message"].encode()), "staff")
        for to in ("a@example.org\r\nRCPT TO:<b@example.org>", "a@example.org, b@example.org", "a b@example.org", "a@",
                   "a..b@example.org", "Pat <a@example.org>", "ñ@example.org"):
            expect("not one plain" in driver.ask("send", to=to)["error"], f"{to!r} passed for an address")


VERDICTS = [
    ("rcpt", "550 5.1.1 <spam.login@example.org>: User unknown in relay recipient table", "refused"),
    ("rcpt", "550-5.1.1 The account\r\n550 5.1.1 is not here", "refused"),
    ("rcpt", "550 No such user here", "refused"),
    ("rcpt", "556 5.1.10 null MX", "refused"),
    ("rcpt", "450 4.1.1 User unknown", "later"),
    ("rcpt", "450 Domain not found", "later"),
    ("rcpt", "552 5.2.2 over quota", "later"),
    ("rcpt", "550 5.7.1 blocked, see 5.1.1.9", "later"),
    ("rcpt", "550 5.4.1 Recipient address rejected: Access denied", "refused"),
    ("rcpt", "550 mailbox unavailable", "later"),
    ("rcpt", "554 5.7.1 <spam.login@example.org>: Relay access denied", "down"),
    ("rcpt", "550 5.1.1 <billing@example.com>: Sender address rejected: User unknown", "down"),
    ("rcpt", "550-Unrouteable address\r\n550 Sender verify failed", "down"),
    ("rcpt", "530 5.7.0 Authentication required", "down"),
    ("rcpt", "421 4.3.2 shutting down", "down"),
    ("rcpt", "drop", "later"),
    ("mail", "550 5.1.1 no such user", "down"),
    ("mail", "552 5.3.4 too large", "later"),
    ("mail", "drop", "down"),
    ("data", "451 4.3.0 try again", "later"),
    ("data", "550 5.1.1 no such user", "later"),
    ("data", "drop", "unclear"),
    ("stored", "drop", "unclear"),
    ("stored", "354 what", "unclear"),
    ("stored", 1.6, "unclear"),
]


def verdicts(build, folder, tls):
    """Each fault meets a kept connection, where libcurl is inclined to try again."""
    with MailServer(folder, tls=tls) as server, Driver(build, folder, smtp=server.url, ca_file=server.ca_file,
                                                       timeout_seconds=1 if tls is False else 60) as driver:
        for stage, fault, wanted in VERDICTS if tls is False else [row for row in VERDICTS if row[1] == "drop"]:
            seen = []
            server.fault = lambda *_: None
            same(driver.ask("send")["kind"], "taken", f"the message before {fault}")
            server.fault = lambda at, _, s=stage, f=fault, seen=seen: seen.append(at) or (f if at == s else None)
            before = server.count
            answer = driver.ask("send", to="spam.login@example.org")
            same(answer["kind"], wanted, f"{fault} at {stage}: {answer['detail']}")
            same((seen.count("data"), server.count - before), (stage in ("data", "stored"), stage == "stored"),
                 f"transfers and stored messages after {fault} at {stage}")
            expect("@" not in answer["detail"], "the detail holds an address")
            expect(not str(fault).startswith(("4", "5")) or f" {fault[:3]} " in answer["detail"], answer["detail"])
        server.fault = lambda *_: None
        for last_words in (None, None, "421 4.4.2 idle too long", None):
            before = server.count
            same((driver.ask("send")["kind"], server.count - before), ("taken", 1), "after an idle connection closed")
            server.hang_up(last_words)
        server.fault = lambda stage, _: "drop" if stage == "rcpt" else None
        same([driver.ask("send")["kind"] for _ in range(3)], ["later", "later", "down"], "a server that always drops")


def security(build, folder):
    def outcome(server, **settings):
        with Driver(build, folder, smtp=server.url, **settings) as driver:
            checked, answer = driver.ask("check"), driver.ask("send")
        same("error" in checked, answer["kind"] != "taken", f"the check {checked}, beside {answer}")
        expect("hunter" not in f"{checked}{answer}", "a message holds the password")
        return answer["kind"]

    login = {"user": LOGIN[0], "password_file": secret(folder, LOGIN[1])}
    other, _ = certificate(os.path.join(folder, "other"))
    for tls in (True, "smtps"):
        with MailServer(folder, tls=tls, login=LOGIN) as server:
            same((outcome(server, ca_file=other, **login), server.logins), ("down", []), "an unknown certificate")
            same(outcome(server, ca_file=server.ca_file, user=LOGIN[0], password_file=secret(folder, "hunter3")),
                 "down", "a wrong password")
            same((outcome(server, ca_file=server.ca_file, **login), server.count), ("taken", 1), "TLS and a login")
    with MailServer(folder, login=LOGIN) as server:
        same((outcome(server, **login), server.logins), ("down", []), "a login without TLS")
    with MailServer(folder) as server:
        same((outcome(server, tls="required"), server.count), ("down", 0), "a server without STARTTLS")
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        with Driver(build, folder, smtp=f"smtp://127.0.0.1:{closed.getsockname()[1]}") as driver:
            same(driver.ask("send")["kind"], "down", "no server")


def settings_are_checked(build, folder):
    for settings, words in (({"from": "Pat <a@example.com>"}, "one address"), ({"smtp": None}, "smtp"),
                            ({"smtp": "smtp://a:hunter2@mail.example.com"}, "without a user"),
                            ({"smtp": "https://example.com"}, "smtp://HOST"), ({"user": "a"}, "password_file"),
                            ({"user": "a", "password_file": "p", "tls": "none"}, "never travels"),
                            ({"mailbox": "imaps://mail.example.com"}, "mailbox_user"),
                            ({"mailbox": "maildir:sent"}, "another folder"),
                            ({"unsubscribe_url": "https://example.com/u"}, "{id}")):
        done = subprocess.run(command(build, folder, settings), input="", capture_output=True, text=True, check=False)
        expect(done.returncode == 1 and words in done.stderr and "hunter2" not in done.stderr, f"{settings}: {done}")


def smtp(build, rng):
    with tempfile.TemporaryDirectory() as folder:
        texts_stay_text(build, folder, rng)
        for tls in (False, True):
            verdicts(build, folder, tls)
        security(build, folder)
        settings_are_checked(build, folder)
        with Driver(build, folder) as driver:
            same([driver.ask("send")["kind"] for _ in range(2)], ["taken"] * 2, "delivery into a Maildir")
        same([(m["delivered-to"], m.get_payload()) for m in mailbox.Maildir(os.path.join(folder, "sent"))],
             [("pat@example.org", "Hello\n")] * 2, "the Maildir")
