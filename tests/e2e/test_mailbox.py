"""Each kind of incoming email becomes the right event, once, from a Maildir and over IMAP."""
import base64
import mailbox as maildirs
import os
import tempfile

from consortium import expect, sized
from imapserver import ARRIVAL, ImapServer
from maildriver import FROM, ID, Driver, same, secret

PAT, DAEMON = "pat@example.org", "MAILER-DAEMON@mx.example.net"
OURS = f"From: {FROM}\nTo: {PAT}\nMessage-ID: <{ID}@example.com>\nSubject: Your account\n\nNo spam. Reply STOP to stop.\n"
RELAYED = f"Message-ID: <1@relay.example.net>\nList-Unsubscribe:\n <mailto:{FROM}?subject=unsubscribe%20{ID}>\n"
HEADING = f"On Mon, Mar 2, 2026 at 9:00 AM Billing <\n{FROM}> wrote:\n"
QUOTE = HEADING + "\n> You owe $20.\n> Reply STOP to stop.\n"
OUTLOOK = f"________________________________\nFrom: {FROM}\nSent: Monday\n\nReply STOP to stop.\n"
LOGIN = ("billing", "hunter2")


def mail(body, kind="text/plain; charset=utf-8", sender=PAT, subject="Re: Your account",
         more=f"In-Reply-To: <{ID}@example.com>\n"):
    head = f"From: Somebody <{sender}>\nTo: {FROM}\nSubject: {subject}\n{more}MIME-Version: 1.0\nContent-Type: {kind}\n\n"
    return head.encode() + (body if isinstance(body, bytes) else body.encode())


def multipart(subtype, *parts, **headers):
    body = "".join(f"--b\nContent-Type: {kind}\n\n{text}\n" for kind, text in parts) + "--b--\n"
    return mail(body, f"multipart/{subtype}; boundary=b", **headers)


def dsn(action, status, diagnostic="", returned=("message/rfc822", OURS), also=""):
    fields = (f"Reporting-MTA: dns; mx.example.net\n\nFinal-Recipient: rfc822; {PAT}\nAction: {action}\n"
              f"Status: {status}\nDiagnostic-Code: smtp; {diagnostic}\n{also}")
    return multipart("report", ("text/plain", "A report."), ("message/delivery-status", fields), returned,
                     sender=DAEMON, subject="Report", more="Auto-Submitted: auto-replied\n")


def prose(subject, text, more=""):
    return mail(f"{text}\n\n--- Below this line is a copy of the message.\n\n{OURS}", sender=DAEMON, subject=subject,
                more="Auto-Submitted: auto-replied\n" + more)


def feedback(kind, returned=OURS):
    return multipart("report", ("text/plain", "A report."), ("message/feedback-report", f"Feedback-Type: {kind}\n"),
                     ("message/rfc822", returned), sender="abuse@example.net", more="")


def event(kind, **fields):
    return {"kind": kind, "id": ID, "address": PAT, **fields}


def reply(text, **fields):
    return event("reply", text=text, **fields)


REPORTS = [
    (dsn("failed", "5.1.1", f"550 <{PAT}>\n  unknown"), event("bounce", detail="5.1.1 the address does not exist")),
    (dsn("failed", "5.0.0", "550 no such\n  user", ("text/rfc822-headers", OURS)), event("bounce")),
    (dsn("failed", "5.1.10", returned=("text/rfc822-headers", RELAYED)), event("bounce")),
    (dsn("failed", "5.2.2"), event("failed", detail="5.2.2 the mailbox is full")),
    (dsn("failed", "5.7.1", "550 user unknown or blocked"), event("failed")),
    (dsn("failed", "4.4.7", "host not found"), event("failed")),
    (dsn("delayed", "4.4.1"), event("automatic")),
    (dsn("delivered", "2.0.0"), event("delivered")),
    (dsn("exploded", "5.1.1"), event("failed")),
    (dsn("failed", "5.1.1", also="\nFinal-Recipient: rfc822; lee@example.org\nAction: failed\nStatus: 5.2.2\n"),
     event("bounce", id=None), event("failed", id=None, address="lee@example.org")),
    (prose("Mail delivery failed", f"  {PAT}\n    Unrouteable address", f"X-Failed-Recipients: {PAT}\n"), event("bounce")),
    (prose("failure notice", f"<{PAT}>:\nno mailbox here by that name (#5.1.1)"), event("bounce")),
    (prose("Undeliverable: Your account", f"{PAT}\nRemote Server returned '550 5.1.10 RecipientNotFound'"), event("bounce")),
    (prose("Delivery Status Notification (Failure)", f"Nothing reached {PAT}. The address couldn't be\nfound."),
     event("bounce")),
    (prose("failure notice", f"<{PAT}>: over quota"), event("failed")),
    (prose("Warning: message 1x delayed 24 hours", f"{PAT}: host not found"), event("automatic")),
    (prose("failure notice", f"<{PAT}>: something odd"), event("failed")),
    (mail("550 5.1.1 user unknown, says my bank", subject="Undeliverable"), event("reply")),
    (feedback("abuse"), event("opt-out", detail="reported as spam")),
    (feedback("abuse", OURS.replace(PAT, "redacted@example.org")), event("opt-out", address=None)),
    (feedback("abuse", "Subject: x\n\n"), event("reply", id=None, address="abuse@example.net")),
    (feedback("not-spam"), event("automatic", address=None)),
    (multipart("report", ("text/plain", "Read"), ("message/disposition-notification",
                                                  f"Original-Message-ID: <{ID}@example.com>\n"), more=""),
     event("reply", source="automatic")),
    (mail("Away", more="Auto-Submitted: auto-replied\n"), event("reply", id=None, source="automatic")),
    (mail("Away", subject="Automatic reply: Your account"), event("reply", source="automatic")),
    (mail("Our client filed for bankruptcy.", more="Auto-Submitted: auto-generated\n"),
     event("reply", id=None, source="program")),
    (mail("Summary", sender=FROM, more="Auto-Submitted: auto-generated\n"),
     event("automatic", id=None, address="unknown@sender.invalid")),
]
# What the words amount to is the library's part: tests/member/test_incoming_mail.c.
REPLIES = [
    (mail("Stop, please.\n\n" + QUOTE), reply(("Stop, please.\n\n" + QUOTE).strip(), source="person")),
    (mail("STOP\n\n" + OUTLOOK, subject=f"unsubscribe {ID}", more=""), event("opt-out")),
    (mail("Ya pagué €5".encode("cp1252"), "text/plain; charset=iso-8859-1"), reply("Ya pagué €5")),
    (mail("Ya pagué\x1b".encode("latin-1")), reply("Ya pagué")),
    (mail("支払いました".encode("iso-2022-jp"), "text/plain; charset=iso-2022-jp"), reply("支払いました")),
    (mail("Pagué", "text/plain; charset=nonsense", subject="=?iso-8859-1?q?Se=F1or?="), reply("Pagué", subject="Señor")),
    (mail(base64.encodebytes("stop".encode("utf-16")), "text/plain; charset=utf-16",
          more=f"Content-Transfer-Encoding: base64\nReferences: <{'a' * 20}@example.com>\n <{ID}@example.com>"
               f" <{'b' * 20}@example.org>\n"), reply("stop")),
    (mail(f'<style>p{{}}</style><!-- x --><p title="a>b">STOP&nbsp;</p><div>{HEADING.replace("<", "&lt;")}</div>'
          '<blockquote type="cite">Reply <b>STOP</b><br>now</blockquote>', "text/html"),
     reply(f"STOP \n{' '.join(HEADING.split())}\n> Reply STOP\n> now")),
    (mail('<blockquote class="gmail_quote">You owe</blockquote>1 < 2 &amp; s&iacute; &#x1F600;<blockquote>mine</blockquote>',
          "text/html"), reply("> You owe\n1 < 2 & sí 😀\nmine")),
    (multipart("alternative", ("text/plain", "Paid"), ("text/html", "<b>Paid</b>")), reply("Paid")),
    (multipart("alternative", ("text/plain", " "), ("text/html", "<b>Paid</b>")), reply("Paid")),
    (multipart("mixed", ("text/plain", "STOP"), ('application/pdf; name="letter.pdf"', "x")),
     reply("STOP", notes="[Attachment: letter.pdf]\n")),
    (mail("No boundary here", "multipart/mixed; boundary=b"), reply("No boundary here")),
    (mail("Hi\nA005 OK done\n" + "é" * 20000), event("reply")),
    (b"\x00\xff no email\n", event("reply", id=None, address="unknown@sender.invalid")),
    (b"", event("reply", id=None, address="unknown@sender.invalid")),
]
LARGE = mail("STOP\n" + ("> " + "x" * 900 + "\n") * 11700)
SAMPLES = [*REPORTS, *REPLIES,
           (LARGE, event("reply", notes="[This email is larger than 10 MiB. Read it in the mailbox.]\n"))]


def check_samples(answer):
    same(answer.get("error"), None, "reading")
    events = iter(answer["events"])
    for raw, *wanted in SAMPLES:
        for fields, got in zip(wanted, events):
            got["text"] = got.get("text", "").strip()
            same({key: got.get(key) for key in fields}, fields, f"the event of {raw[:900]}")
            expect("@" not in got.get("detail", "") and len(got.get("text", "").encode()) <= 128 << 10, f"{got}")
    same(len({got["key"] for got in answer["events"]}), sum(len(sample) - 1 for sample in SAMPLES), "distinct keys")


def subjects(answer):
    return [got["subject"] for got in answer["events"]], answer.get("error")


def passes_only_what_was_taken(driver, add):
    for subject in ("first", "full disk", "last"):
        add(mail("Hello", subject=subject))
    same(subjects(driver.ask("read", failing=True)), (["first"], "the disk is full"), "a failing taker")
    same(subjects(driver.ask("read")), (["full disk", "last"], None), "the next reading")
    same(driver.ask("read"), {"events": []}, "nothing new")


def from_maildir(build, folder):
    box, added = os.path.join(folder, "box"), []

    def add(raw, name=None):
        added.append(raw)
        with open(os.path.join(box, name or f"new/{len(added):04}"), "wb") as file:
            file.write(raw)

    with Driver(build, folder, mailbox="maildir:box") as driver:
        expect("cannot read the mailbox" in driver.ask("read")["error"], "a mailbox that does not exist")
        maildirs.Maildir(box)
        for raw, *_ in SAMPLES:
            add(raw)
        first = driver.ask("read")
        check_samples(first)
        passes_only_what_was_taken(driver, add)
        add(SAMPLES[0][0], "new/copy")
        add(mail("Hello", subject="opened by staff"), "cur/9:2,S")
        again = driver.ask("read")["events"]
        same((again[0]["key"], again[1]["subject"]), (first["events"][0]["key"], "opened by staff"), "a copy, and read mail")
    same(len(maildirs.Maildir(box)), len(added), "the messages that stay in the inbox")


def over_imap(build, folder):
    with ImapServer(folder, LOGIN) as server:
        settings = {"mailbox": server.url, "mailbox_user": LOGIN[0], "mailbox_ca_file": server.ca_file,
                    "mailbox_password_file": secret(folder, LOGIN[1])}
        with Driver(build, folder, **settings) as driver:
            same(driver.ask("read"), {"events": []}, "an empty mailbox")
            for raw, *_ in SAMPLES:
                server.add(raw.replace(b"\n", b"\r\n"))
            answer = driver.ask("read")
            check_samples(answer)
            same({got["time"] for got in answer["events"]}, {ARRIVAL[1]}, "the time of arrival")
            same([m.flags for m in server.folders["INBOX"].mail.values() if m.flags], [], "the flags")
            passes_only_what_was_taken(driver, lambda raw: server.add(raw, "\\Seen"))

            server.withheld = {server.add(mail("Hello", subject="withheld"))}
            server.add(mail("Hello", subject="behind it"))
            found, error = subjects(driver.ask("read"))
            expect(found == ["behind it"] and "did not hand out 1" in error, f"{found}, {error}")
            server.withheld = set()
            for _ in range(20000):
                server.add(b"Date: 1 Jan 1970 00:00:01 +0000\n\nold", arrived=1)
            backlog = [str(number) for number in range(sized(230, 12000))]
            for subject in backlog:
                server.add(mail("Hello", subject=subject))
            same(subjects(driver.ask("read")), (["withheld", *backlog], None), "a backlog, and one far before it")
            server.commands.clear()
            server.add(mail("Hello", subject="new"))
            same(subjects(driver.ask("read")), (["new"], None), "one new message")
            expect(len(server.commands) <= 20, f"a large mailbox took {len(server.commands)} commands")
        for change, words in (({"mailbox_password_file": secret(folder, "hunter3")}, "refused the login"),
                              ({"mailbox": server.url + "/Other"}, "or the folder")):
            with Driver(build, folder, **{**settings, **change}) as driver:
                error = driver.ask("read")["error"]
                expect(words in error and "hunter" not in error, error)


def mailbox(build, _rng):
    with tempfile.TemporaryDirectory() as folder:
        from_maildir(build, folder)
        over_imap(build, folder)
