"""A silent customer, a part payer and one who signed in from a text each get the reminder that fits."""
import re

import paging
import provider
from consortium import expect
from mailserver import MailServer
from portaling import Portal
from receivables import same
from sending import Sender, invoice, text_of
from test_phone_line import URL, phone

SILENT, PAYER, TEXTER, STOPPED = 1, 2, 3, 4


def sign_in(portal, text):
    page = paging.Visitor(portal).get(re.search(r"/l/\w{16}", text.body)[0])
    page.submit("Continue", fact="78701").has("900.00")


def response(build, _):
    with MailServer(None) as server, Sender(build, server, ("--policy", "us-commercial")) as acme, provider.Provider(acme.home) as twilio:
        def configure(order):
            acme.set(f"portal: {URL}", f"reminders: [{order}]", "follow_response: true", "hours: 09:00-20:00", "max_age: {list: 0}",
                     twilio.settings(use="texts"))

        acme.morning(0)
        twilio.now = lambda: acme.now.timestamp()
        configure("text, email")
        acme.load([invoice(n, n, "900.00") for n in (SILENT, PAYER, TEXTER, STOPPED)])
        for n in (TEXTER, STOPPED):
            acme.tally("person", "consent", f"K{n}", phone(n), "texts", "--how", "online")
        acme.send()
        acme.morning(0, 18)
        with Portal(acme.node, f"url: {URL}") as portal:
            for text in list(twilio.texts):
                sign_in(portal, text)
        twilio.text_from(phone(STOPPED), "STOP")
        acme.tally("pay", f"INV-{PAYER}", "300.00")
        acme.send()

        configure("email, text")
        emails, texts = len(server.messages), len(twilio.texts)
        acme.morning(11, 9)  # only a sender that runs every hour waits for a person's own hour
        acme.send()
        acme.morning(11)
        acme.send()
        got = {message.recipients[0]: " ".join(text_of(message).split()) for message in server.messages[emails:]}
        firm, = (words for to, words in got.items() if f"ap{SILENT}@" in to)
        plan, = (words for to, words in got.items() if f"ap{PAYER}@" in to)
        expect("We reminded you earlier" in firm and "payments of" not in firm, firm)
        expect("Thank you for your payment" in plan and "2 payments of about $300.00" in plan and "We reminded" not in plan, plan)
        same((len(got), len(twilio.texts)), (2, texts), "messages in the morning")
        acme.morning(11, 18)
        acme.send()
        same([text.to for text in twilio.texts[texts:]], [phone(TEXTER)], "texts at 6 pm")
        same([f"ap{STOPPED}@" in message.recipients[0] for message in server.messages[emails + 2:]], [True], "emails at 6 pm")
