"""A business gets its invoice and confirms promises by email and in the chat, without staff.  Each is on the ledger once."""
import portaling
from receivables import same
from routine import has
from sending import invoice, sender, text_of

PDF = b"%PDF-1.4\n%%EOF\n"


def promises(m, *numbers):
    return [sum(row.get("type") == "PROMISE_TO_PAY" for row in m.ask("case", "history", f"INV-{number}")) for number in numbers]


def in_the_chat(m, portal):
    page = portal.sign_in("INV-6001").get("/ask").submit("Send", message="When is invoice INV-6002 due?")
    page.has("INV-6002 was due on May 25, 2070").lacks("INV-6001 was due")
    page = page.submit("Send", message="Can I get a statement?").has("See your statement").lacks("proof")
    page = page.submit("Send", message="We will pay both invoices on June 30").has("$1,100.00 for INV-6001, INV-6002 by June 30, 2070")
    same((promises(m, 6001, 6002), [row["suggested"] for row in m.ask("send", "replies")]), ([0, 0], ["promise"]), "before the yes")
    form = page.form("Yes")
    form.send()
    same(form.send().text.count("We noted that you will pay"), 1, "answers after a double click")
    same((promises(m, 6001, 6002), m.ask("send", "replies")), ([1, 1], []), "after the yes")

    page = portal.sign_in("INV-7001").get("/ask").submit("Send", message="Ya pagamos la factura ayer.").has("Nos envió $70.00")
    page.form("Sí")
    page.submit("No").has("A person will read your message").lacks("Sí No")
    reply, = m.ask("send", "replies")
    has(m.tally("send", "show", reply["id"]), "misunderstood", "Wait 7 days for the payment of INV-7001")


def business_replies(build, rng):
    with sender(build) as m:
        m.set("portal: https://pay.example.com")
        m.load([invoice(5001, 1, "1200.00"), invoice(5002, 1, "340.50"), invoice(6001, 2, "500.00"), invoice(6002, 2, "600.00"),
                invoice(7001, 3, "70.00")])
        (m.home / "5002.pdf").write_bytes(PDF)
        m.tally("invoice", "change", "INV-5002", "--pdf", "5002.pdf")
        reminder = next(one for one in m.send() if one.recipients == ["ap1@example.com"])

        m.reply(reminder, "We never got 5002. Could you resend it?\n\nPat Doe\nAccounts Payable\n(512) 555-0101")
        answer, = m.send()
        same([(one.get_filename(), one.get_content()) for one in answer.parsed.iter_attachments()], [("INV-5002.pdf", PDF)], "attachments")
        same((answer.recipients, answer.parsed["Auto-Submitted"]), (reminder.recipients, "auto-replied"), "the answer's headers")

        m.go(0, 11)
        m.reply(answer, "Got it, thanks. We will pay both on the 29th.")
        answer, = m.send()
        has(text_of(answer), "automated answer", "$1,540.50 for INV-5001, INV-5002 by June 29, 2070", "reply YES")
        same(promises(m, 5001, 5002), [0, 0], "promises before the yes")
        m.reply(answer, "Correct.\n\nPat Doe\nAccounts Payable\n(512) 555-0101")
        answer, = m.send()
        has(text_of(answer), "We noted that you will pay")
        same((m.send(), m.ask("send", "replies"), promises(m, 5001, 5002)), ([], [], [1, 1]), "a second pass, what waits, and the promises")
        with portaling.Portal(m.node) as portal:
            in_the_chat(m, portal)
        same(m.ask("report", "violations"), [], "violations")
