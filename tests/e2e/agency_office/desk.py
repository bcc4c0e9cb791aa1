"""A collector's day: the queue, a callback, a pay link, debits by phone, and letters on request."""
from agencies import after, same
from consortium import expect
from consumers import AGENCY
from routine import has

CARD = "4111 1111 1111 1111"


def callback(office, chris):
    """A conversation bars calls for a week, unless the customer asks for one."""
    chris.go("/search?q=DK-1").open("Record a call").choose("Spoke with the customer").choose("The customer called us").press("Save call")
    chris.open("Set a callback").type("Time", "21:30").press("Set callback").sees("from 8 am to 9 pm")
    chris.type("Time", "15:00").press("Set callback").sees("too recent").check("desk-callback")
    chris.choose("The customer asked").press("Set callback").sees("3:00 pm their time")
    chris.go("/queue").sees("Maya Able", "Callback").press("Next account").sees("Nobody can be called")
    office.later(0, 15)
    office.admin.visitor.get("/next").submit("Next account").has("Nobody can be called")
    chris.go("/").sees("1 callback is due").open("Open your queue").check("desk-queue").press("Next account").sees("Maya Able")
    chris.open("Record a call").choose("Spoke with the customer").press("Save call").sees("The call is recorded")
    expect("Callback" not in chris.text and "broke" not in chris.text, chris.text)


def payments(office, chris):
    chris.open("Add a note").type("Note", f"Visa {CARD}").press("Save note").sees("looks like a card number")
    chris.open("Cancel").open("Send a pay link").check("desk-link")
    chris.choose("Text").press("Send link").sees("goes out in a moment")
    chris.open("Agree on a payment plan").type("Number of installments", "3").type("First one is due on", after(str(office.today), 20))
    chris.press("Save plan").open("Take a debit authorization by phone").sees("3 times: $200.00 on", "(918) 555-0100").check("desk-script")
    chris.type("Routing number and account number", f"123456780 {CARD}").type("Recording of this call", "R-17").choose("I checked")
    chris.press("Save authorization").sees("looks like a card number").type("Routing number and account number", "123456780 5550123")
    chris.choose("I checked").press("Save authorization").sees("The authorization is recorded")
    chris.open("Stop automatic payments").press("Stop them").sees("are stopped").press("Next account")


def letters(office, chris):
    chris.go("/search?q=DK-2").open("Record a dispute").choose("not their debt").choose("came in writing").press("Save dispute")
    chris.open("Add a document").attach("File", ("contract.txt", b"Signed")).press("Add document")
    chris.open("Send a letter").choose("Verification").choose("contract.txt").check("desk-letter").press("Send letter").sees("letters that you print")
    chris.go("/search?q=DK-1").open("Send a letter").choose("A copy of the validation").press("Send letter").sees("joins the next batch")
    office.ledger.round(AGENCY)
    link, = (one for one in office.member.news() if "Here is your link" in one.text)
    same(link.channel, "text", "the pay link's channel")
    has(link.text, "/l/", "debt collector", "STOP")
    has(" ".join(one.text for one in office.round()), "Copy of the notice", "How can you dispute the debt?")
    chris.visitor.get("/outbox").has("letters that you print")  # a vendor cannot enclose documents
    settings = office.member.dir / "send.yaml"
    settings.write_text(settings.read_text().replace("format: csv", "format: pdf"))
    office.ledger.wait(30)  # past the retry, however long the steps above took
    for worker in office.workers:  # that is as long as a session may be idle
        worker.sign_in_again()
    office.ledger.round(AGENCY)
    settings.write_text(settings.read_text().replace("format: pdf", "format: csv"))
    batch = next(row["batch"] for row in office.ask("send", "status") if row["topic"] == "letters")
    chris.go(f"/sending/letters/{batch}").sees("to Luis Able", "contract.txt").check("desk-batch").press("Mark as mailed")
    chris.go("/search?q=DK-2").sees("Verification")
    expect("Disputed since" not in chris.text and "violation" not in chris.text.lower(), chris.text)


def collectors(office, admin):
    login = next(row["login"] for row in office.ask("staff", "list") if row["role"] == "collector")
    office.tally("customer", "assign", "DK-1", "--staff", login)
    admin.go("/settings/staff").open("Assign collectors").sees("No rule assigns").open("Add a rule").type("Team", "nobody").press("Add the rule")
    admin.sees("obody on the staff").check("desk-rule").type("Team", login).type("Owes at least", "100").press("Add the rule")
    admin.sees("owes $100.00 or more").open("Enter an absence").type("Login", login).type("Last day away", after(str(office.today), 5))
    admin.press("Save").sees("Away").check("desk-collectors").open("Remove").press("Remove the rule").sees("No rule assigns")


def steps(office):
    office.place(office.debt("DK-1", "Maya"), office.debt("DK-2", "Luis"))
    office.ledger.consent(AGENCY, [("DK-1", "sms")])
    office.tally("debit", "setup", "ach", "--name", "North Star", "--company-id", "1234567890", "--routing", "123456780", "--bank", "First")
    office.later(2)
    with office.portal():
        office.round()
        callback(office, office.collector)
        payments(office, office.collector)
        letters(office, office.collector)
        collectors(office, office.admin)
