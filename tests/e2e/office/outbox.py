"""The outbox: an edit, a skip, approval, an email of the clerk's own, and an answer in the thread of a reply."""
import datetime
import email.message

from consortium import expect
from sending import invoice, text_of

PDF = b"%PDF-1.4 signed for"


def sent_to(emails, customer):
    return [one for one in emails if one.recipients == [f"ap{customer}@example.com"]]


def files_of(message):
    return {part.get_filename(): part.get_payload(decode=True) for part in message.parsed.walk() if part.get_filename()}


def steps(office):
    clerk, admin = office.clerk, office.admin
    late = {"Due Date": str(office.today - datetime.timedelta(8))}
    office.round()
    admin.go("/outbox").choose("All, except").press("Save").sees("Every message now waits")
    office.load("outbox", [invoice(4401, 41, "310.00", Customer="Fern Bakery", **late),
                           invoice(4402, 42, "12045.50", Customer="Grove Hardware & Garden", **late),
                           invoice(4403, 43, "75.00", Customer="Holly Inn", **{"Due Date": str(office.today + datetime.timedelta(7))})])
    expect(not office.round(), "something went out without approval")
    clerk.go("/").sees("in the outbox").check("today-outbox").open("Open the outbox").sees("Needs approval", "Holly Inn")
    clerk.open("to Grove Hardware").press("Skip this message").sees("will not go out")
    clerk.open("to Fern Bakery").sees("$310.00", "once a manager has approved").type("Your words", "Hi Fern,\n\nas promised, the list.")
    clerk.press("Save words").sees("as promised, the list.").check("outbox-message")
    admin.go("/outbox").check("outbox-admin").press("Approve the message to Fern Bakery").sees("is approved")
    admin.choose("None").press("Save")
    [first] = sent_to(office.round(), 41)
    expect("as promised, the list." in text_of(first) and "$310.00" in text_of(first), text_of(first))
    clerk.go("/search?q=INV-4402").sees("Skipped: reminder", "Chris Clerk")

    clerk.open("Write an email").type("Subject", "Your delivery").type("Your message", "Dear Grove,\n\nhere it is.")
    clerk.choose("A statement").attach("A file from", ("delivery.pdf", PDF)).check("outbox-write").press("Send email").sees("Your email")

    reply = email.message.EmailMessage()
    reply["From"], reply["To"], reply["Subject"] = "ap41@example.com", "billing@example.com", "Re: two crates"
    reply["Message-ID"], reply["In-Reply-To"] = "<fern-1@example.com>", first.parsed["Message-ID"]
    reply.set_content("Could you look at the photo?")
    reply.add_attachment(b"\x89PNG", maintype="image", subtype="png", filename="crate.png")
    office.member.replies.add(reply)
    [own] = sent_to(office.round(), 42)
    expect(files_of(own)["delivery.pdf"] == PDF and files_of(own)["statement.pdf"].startswith(b"%PDF"), "the attachments")

    clerk.go("/replies").use("link", "Could you look").check("outbox-reply")
    expect(clerk.download("crate.png") == b"\x89PNG", "the reply's attachment")
    clerk.type("Your answer", "Hi Fern,\n\nwe will replace them.").press("Send answer").sees("goes out in a moment")
    [answer] = sent_to(office.round(), 41)
    headers = [" ".join(answer.parsed[name].split()) for name in ("Subject", "In-Reply-To", "References")]
    expect(headers == ["Re: two crates", "<fern-1@example.com>", f"{first.parsed['Message-ID']} <fern-1@example.com>"], headers)
    clerk.go("/search?q=INV-4401").sees("Email sent to the customer", "Chris Clerk")
