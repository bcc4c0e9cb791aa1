"""A business sees due dates and the reminder's figure, pays a part, and gets an answer to its dispute."""
import re

import paging
import portaling
from consortium import expect
from sending import invoice, sender, text_of
from serving import Server
from test_portal_links import URL
from test_portal_rights import same, send

INVOICES = [invoice(1, 1, "1200.00"), invoice(2, 1, "450.50"), invoice(3, 1, "300.00", **{"Due Date": "2070-07-25"})]
WHY = "Three of the <five> boxes were missing."


def shows_what_is_due(acme, portal):
    acme.settings.write_text(acme.settings.read_text().replace(
        "contact: Pat Lane", 'contact: Pat Lane, pay: "ACH to <First Bank>", pay_url: "https://pay.example.com/?r={reference}"'))
    reminder, = acme.send()
    expect("$1,650.50" in text_of(reminder), text_of(reminder))
    clerk = portal.sign_in("INV-1")
    account = clerk.get("/account").has("Past due since May 25, 2070", "Due on July 25, 2070")
    same([account.figure(label) for label in ("Past due", "Not due yet", "Your open balances together")],
         ["$1,650.50", "$300.00", "$1,950.50"], "the totals")
    reference = acme.ask("case", "statement", "INV-2")["payment_reference"]
    page = clerk.get("/pay?debt=" + portal.case("INV-2")).has("ACH to <First Bank>", reference).lacks("cannot take")
    same(page.find("a", "Pay online").get("href"), "https://pay.example.com/?r=" + reference.replace(" ", ""), "the link for paying")
    clerk.get("/pay").has("ACH to <First Bank>", "Pay online").lacks("Include the reference")
    acme.tally("pay", "INV-2", "50.50")
    page = clerk.get("/debts/" + portal.case("INV-2")).has("Past due since May 25, 2070")
    same([page.figure(label) for label in ("Invoice amount, April 20, 2070", "Payments", "Balance now")],
         ["$450.50", "− $50.50", "$400.00"], "how it adds up")
    acme.tally("pay", "INV-2", "400.00")
    same(clerk.get("/debts/" + portal.case("INV-2")).figure("Payments"), "− $450.50", "the payments of a paid invoice")
    statement = clerk.get("/account").follow("See your statement")
    same([row[1] for row in statement.rows("Open")], ["$1,200.00", "$300.00"], "the open invoices")
    same([row[1] for row in statement.rows("Payments and other changes")][-2:], ["−$50.50", "−$400.00"], "the latest payments")
    clerk.get("/statement?lang=es").has("Vence el 25 de julio de 2070", "Aún no vence")
    clerk.get("/contact?lang=en").has("1 Elm Street", "ap1@example.com")
    return clerk


def staff_read(acme, *texts):
    with Server(acme.node) as server:
        staff = paging.sign_in(server, "manager")
        for reply in acme.ask("send", "replies"):
            staff.get(f"/replies/{reply['id']}").has(*texts).lacks("nothing was recorded")
            acme.tally("send", "done", reply["id"])


def answers(acme, portal, clerk):
    send(clerk, clerk.debt + "/dispute", reason="amount", amount="200.00")
    clerk.get(clerk.debt).follow("Add to your dispute").submit("Review", words="Here is the note").submit("Send")
    same([one["disputed_minor"] for one in acme.ask("case", "show", "INV-1")["disputes"]], [20000], "the open disputes")
    same(clerk.get("/account").figure("In dispute"), "$200.00", "the disputed part")
    send(clerk, "/my-data", words="Send me a copy").has("We will answer by")
    staff_read(acme, "is recorded on the case")
    acme.set("max_age: {list: 0, bank: 0}", "run:\n")
    acme.round()  # from which the Outbox has its settings
    acme.tally("dispute", "resolve", "INV-1", "upheld", "120.00", "--explanation", WHY)
    clerk.get(clerk.debt).has("You disputed $200.00", "about $120.00", "the other $80.00 is correct", WHY)
    same([row["to"] for row in acme.ask("outbox") if row["step"] == "dispute_answer"], ["ap1@example.com"], "answers in the Outbox")
    answer, = acme.send()
    words = re.sub(r"\s+", " ", text_of(answer))
    expect(all(part in words for part in ("$200.00", "about $120.00", "other $80.00", WHY, "$1,080.00")), words)
    same(acme.send(), [], "emails after the answer")
    for outcome, more, count in (("rejected", ("--told",), 0), ("withdrawn", (), 0), ("upheld", (), 1)):
        acme.tally("dispute", "INV-3", "--ref", outcome)
        acme.tally("dispute", "resolve", "INV-3", outcome, *more)
        same(["have canceled it" in text_of(email) for email in acme.send()], [True] * count, f"answers to a dispute that is {outcome}")
    clerk.get("/debts/" + portal.case("INV-3")).has("the amount is correct", "have canceled this debt")


def new_address_ends_other_sessions(acme):
    acme.load([invoice(1, 1, "1080.00"), invoice(4, 4)])
    acme.set(f"portal: {URL}")
    email, = acme.send()
    link = re.search(r"/l/\w+", text_of(email))[0]
    with portaling.Portal(acme.node) as portal:
        phone, laptop = paging.Visitor(portal), paging.Visitor(portal)
        for device in (phone, laptop):
            portaling.answer(device.get(link))
        send(phone, "/contact/email", email="new@example.com", consent="give")
        phone.get("/contact").has("new@example.com")
        same(laptop.get("/account").path.split("?")[0], "/", "the other device's page")
        laptop.get(link).submit("Continue", fact=portaling.ZIP).has("an address that we no longer use").lacks("expired")


def portal_statement(build, rng):
    with sender(build) as acme:
        acme.load(INVOICES)
        with portaling.Portal(acme.node) as portal:
            answers(acme, portal, shows_what_is_due(acme, portal))
        new_address_ends_other_sessions(acme)
