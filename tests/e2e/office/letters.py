"""Thanks, a returned check, the greeting, a bounce that asks for an address, and emails to many customers."""
import datetime

from consortium import expect
from sending import invoice, text_of


def sent_to(emails, name):
    return [one for one in emails if one.recipients == [f"{name}@example.com"]]


def bounce_of(sent):
    return ("From: MAILER-DAEMON@example.net\nTo: billing@example.com\nSubject: Failure\nMIME-Version: 1.0\n"
            "Content-Type: multipart/report; report-type=delivery-status; boundary=b\n\n--b\n\nNo such user.\n--b\n"
            "Content-Type: message/delivery-status\n\nReporting-MTA: dns; example.net\n\n"
            f"Final-Recipient: rfc822; {sent.recipients[0]}\nAction: failed\nStatus: 5.1.1\n\n"
            f"--b\nContent-Type: text/rfc822-headers\n\nMessage-ID: {sent.parsed['Message-ID']}\n\n--b--\n")


def steps(office):
    clerk, admin, tally = office.clerk, office.admin, office.member.tally

    def due(days):
        return {"Due Date": str(office.today + datetime.timedelta(days))}

    office.round()
    office.load("letters", [invoice(5501, 551, "310.00", Customer="Quince Grocers", **due(-2)),
                            invoice(5502, 551, "1250.40", Customer="Quince Grocers", **due(-3)),
                            invoice(5503, 552, "75.00", Customer="Quince Motors", **due(-2)),
                            invoice(5504, 553, "2200.00", Customer="Quince Print", **due(40)),
                            invoice(5505, 553, "95.50", Customer="Quince Print", **due(45))])
    tally("pay", "INV-5501", "310.00", "--method", "check", "--ref", "5501")
    tally("pay", "reverse", "INV-5501", "--ref", "5501", "--reason", "bounced")
    tally("customer", "contact", "K551", "--contact", "1", "--name", "Pat Lee")

    clerk.go("/customers").type("Name or contact", "quince").press("Filter")
    for name in ("Grocers", "Motors", "Print"):
        clerk.choose(f"Choose Quince {name}")
    clerk.tab.select_option("select[name=action]", "remind")
    clerk.press("Continue").sees("For 3 customers").press("Send a reminder")
    clerk.sees("1 of 3 customers", "In the outbox", "nothing is past due").check("letters-done")
    admin.go("/outbox").press("Send thanks").sees("now get thanks")
    tally("pay", "K553", "2250.00")
    sent = office.round()
    [reminder], [lost] = sent_to(sent, "ap551"), sent_to(sent, "ap552")
    words = text_of(reminder)
    expect("Dear Pat Lee," in words and "The check that we received" in words and words.index("INV-5502") < words.index("INV-5501"), words)

    clerk.go("/outbox").sees("waits an hour").open("Thanks to Quince Print").sees("$2,250.00").press("Send now")
    office.member.replies.add(bounce_of(lost))
    [thanks] = sent_to(office.round(), "ap553")
    expect("We received $2,250.00" in text_of(thanks), text_of(thanks))
    admin.go("/outbox").press("Stop sending thanks")

    clerk.go("/").sees("Quince Motors needs a new email address").check("letters-today").open("Enter address Quince Motors")
    clerk.type("Email", "motors@example.com").press("Save contact")
    expect("Quince Motors needs" not in clerk.go("/").tab.inner_text("main"), "Today still asks for the address")
