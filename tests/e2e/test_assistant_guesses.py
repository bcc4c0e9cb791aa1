"""A guess records nothing: the portal asks the debtor, and staff accept it on the page or by the API."""
import paging
import portaling
from mailserver import MailServer
from receivables import same
from routine import has
from sending import invoice, text_of
from serving import Server
from test_assistant_answers import MANUAL, PORTAL, Desk, lacks

GUESS = "This amount seems odd to me"
QUESTION = "Did you want to dispute this?"


def disputes(m, *numbers):
    return [len(m.entries(number, "DISPUTE_OPENED")) for number in numbers]


def the_portal_asks(m, portal):
    page = m.visit(portal, 1).get("/ask").submit("Send", message=GUESS).has(QUESTION).lacks("written dispute", "Add details")
    same((disputes(m, 1), m.queue()[1]["suggested"]), ([0], "dispute"), "what a guess does")
    other = m.visit(portal, 2, "es").get("/ask").submit("Enviar", message=GUESS).has(QUESTION)
    other.submit("Yes", 422, reply=m.queue()[1]["id"]).has("ya no está abierta")
    other.visitor.get("/ask").submit("Enviar", message="No").has("Usted dijo que no").lacks(QUESTION)
    page.submit("Yes").has("written dispute, received on June 2, 2070").lacks(QUESTION)
    same((disputes(m, 1, 2), sorted(row["number"] for row in m.ask("send", "replies"))), ([1, 0], ["INV-1", "INV-2"]), "disputes, and who reaches a person")
    has(m.tally("send", "show", m.queue()[2]["id"]), "The debtor said no")


def staff_accept(m, server):
    m.write(3, GUESS)
    m.write(4, "I want to kill myself", sender="neighbor@example.net")
    sent = m.answers()
    same((list(sent), disputes(m, 3, 103), m.holds(4)), ([3], [0, 0], 0), "what guesses do by email")
    lacks(text_of(sent[3]), "dispute")
    queue = {number % 100: row["id"] for number, row in m.queue().items()}
    staff = paging.sign_in(server, "clerk")
    page = staff.get(f"/replies/{queue[3]}").has("The assistant suggests", "INV-103")
    page.submit("Open a written dispute", 422, invoice=None).has("hoose the invoices")
    page = staff.get(page.path).submit("Open a written dispute", invoice=m.ask("case", "show", "INV-103")["case"])
    page.has("opened a written dispute on 1 debt").lacks("The assistant suggests").submit("Undo").has("your staff undid that")
    same(disputes(m, 3, 103), [0, 1], "disputes after one click")

    api = server.client()
    same({row["id"]: row.get("suggested") for row in api.rows("/v1/replies", purpose="replies")}[queue[4]], "self_harm", "the API's list")
    api.post(f"/v1/replies/{queue[4]}/accept", purpose="replies", intent="self_harm")
    same(m.holds(4), MANUAL, "an accepted suggestion")


def one_click_acts_and_answers(m, server):
    m.write(5, GUESS)
    m.tally("run", "--once", code=None)
    page = paging.sign_in(server, "clerk").get(f"/replies/{m.queue()[5]['id']}")
    page.submit("Open a written dispute, and answer")
    same(disputes(m, 5), [1], "disputes after one click")
    paging.sign_in(server, "clerk").get("/outbox").has("INV-5")


def assistant_guesses(build, rng):
    with MailServer(None) as mail, Desk(build, mail, ("--policy", "us-consumer")) as m:
        m.morning(0)
        m.set(PORTAL)
        m.load([invoice(n, n, "1248.00") for n in range(1, 6)] + [invoice(103, 3)])
        m.first = m.answers()
        with portaling.Portal(m.node) as portal:
            the_portal_asks(m, portal)
        with Server(m.node) as server:
            staff_accept(m, server)
            one_click_acts_and_answers(m, server)
