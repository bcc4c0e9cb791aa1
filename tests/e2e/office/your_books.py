"""The owner connects Xero and Stripe on the pages, sees the totals, writes payments, reconnects and removes.  It runs last."""
import datetime
import time
import urllib.parse

from books import base, stripe, xero
from consortium import expect

PAGE = "/settings/connections"
SHOW = PAGE + "/show?name=xero"


class TwoCompanies(xero.Books):
    def answer(self, request):
        answer = super().answer(request)
        if request.path == "/connections" and answer.code == 200:
            answer.body.append(answer.body[-1] | {"tenantId": self.other_tenant, "tenantName": "Acme <Holdings>"})
        return answer


def link_of(page):
    return page.find("a", "Sign in to Xero").get("href")


def connect(office, books):
    admin = office.admin
    admin.go(PAGE).sees("Connect your books", "SimpleFIN").check("connections-empty")
    admin.open("Connect Xero").check("connections-form")
    admin.tab.get_by_text("More options").click()
    for label, text in (("Client ID", base.CLIENT), ("Address of the API", books.url), ("Sign-in address", books.url + "/connect/authorize"),
                        ("Token address", books.url + "/connect/token"), ("Redirect address", office.server.url + PAGE + "/return")):
        admin.type(label, text)
    admin.press("Continue").sees("brings you back").check("connections-link")
    page = admin.visitor.get(PAGE + "/finish?name=xero")
    page.submit("Finish connecting", 422, ended_on="http://localhost:8765/?code=1&state=2")
    admin.go(books.grants.consent(link_of(page), books.tenant)).check("connections-return")
    admin.press("Finish connecting").sees("Which company?", "Acme <Holdings>").check("connections-company")
    admin.tab.get_by_role("radio").first.check()
    admin.press("Finish connecting").sees("Xero is connected", "Not read yet", "after the first read")


def read(office):
    office.admin.visitor.get(SHOW).submit("Read now").has("It is read next")
    office.round()


def use(office, books):
    admin, day = office.admin, datetime.timedelta(1)
    customer = books.add_customer("Quill Press", email="quill@example.com")
    for number, amount in (("X-1", 50000), ("X-2", 12500)):
        books.add_invoice(customer, number, amount, office.today - 5 * day, office.today + 60 * day)
    office.round()
    admin.go(SHOW).sees("Working", "$625.00", "None").check("connection-healthy")
    admin.go("/money").sees("Your books are connected").check("money-connected")
    admin.visitor.get("/money/month-end").has("import files are left out")
    admin.visitor.get("/setup").has("Your books are connected").lacks("Upload a newer list")
    admin.go(SHOW).open("Choose accounts").check("connection-accounts").tab.get_by_label("typed in here").select_option(label="Card clearing")
    admin.press("Save the accounts").sees("No payment waits")
    office.member.node.run("pay", "X-1", "100.00", "--ref", "CHK-9")
    books.lock(office.today)
    read(office)
    admin.go(SHOW).sees("$525.00", "waits to be written", "period is locked").check("connection-waiting")
    books.lock(None)
    admin.press("Write ours").sees("Your answer is saved")
    office.round()
    read(office)
    expect([one["amount"] for one in books.payments()] == [10000], f"the books have {books.payments()}")
    admin.visitor.get(SHOW).has("No payment waits").lacks("$625.00").submit("Save and read", policy="missing")
    office.round()
    admin.visitor.get(SHOW).has("missing").lacks("Working").submit("Save and read", **{"class": "commercial"})
    office.round()
    admin.visitor.get(SHOW).has("Working")


def reminding(office, books):
    admin = office.admin
    books.reminds = True
    office.member.node.run("connect", "poll", "xero", "--full")
    admin.go(SHOW).sees("Needs an answer", "Xero sends its own reminders").check("connection-reminders")
    admin.press("Keep both")
    office.round()
    admin.visitor.get(SHOW).has("Working", "Wait until they are sent").lacks("its own reminders").submit("Save and read", unsent="remind")
    office.round()
    expect(office.member.node.ask("connect", "show", "xero")["unsent"] == "remind", "the choice is lost")


def reconnect(office, books):
    admin = office.admin
    books.revoke()
    read(office)
    admin.go("/").sees("the sign-in is not valid")
    office.later(1, 12)
    office.round()
    admin.go(PAGE).sees("Disconnected", "credit reports hold").check("connections-broken")
    form = admin.visitor.get(PAGE).follow("Reconnect xero")
    page = form.submit("Continue", redirect="http://localhost:8765/").has("copy the address")
    page.submit("Finish connecting", ended_on=books.grants.consent(link_of(page), books.tenant)).has("is connected").lacks("Disconnected")
    office.round()
    admin.visitor.get(PAGE).has("Working").lacks("credit reports hold")


def remove(office, books):
    node = office.member.node
    expect(node.ask("connect", "show", "xero")["totals"][0]["books_minor"] == 52500, "the command's total")
    for word in ("show", "poll", "write"):
        book = books.folder / f"{word}.db"
        node.run("connect", word, "xero", "--book", str(book), "--to", "acme")
        expect(book.exists(), f"connect {word} does not use that reporting database")
    office.admin.visitor.get(SHOW).submit("Remove the connection").has("is removed").lacks("Working")
    expect(node.ask("connect", "list")["connections"] == [], "the connection stays")
    expect(node.run("connect", "remove", "xero", check=False).returncode == 3, "it is removed twice")
    # A new connection continues the cases.
    cases = len(node.ask("query"))
    link = node.ask("connect", "xero", "again", "--client-id", base.CLIENT, "--address", books.url, "--company", "Nobody",
                    "--authorize-url", books.url + "/connect/authorize", "--token-url", books.url + "/connect/token")["link"]
    expect("name one of" in node.run("connect", "finish", "again", books.grants.consent(link, books.tenant), check=False).stderr, "no choice")
    node.run("connect", "finish", "again", "--company", books.tenant)
    read_again = node.ask("connect", "poll")
    expect(len(node.ask("query")) == cases and not read_again["differences"], f"the new connection: {read_again}")
    node.run("connect", "remove", "again")


def by_key(office, books):
    visitor, node, key = office.admin.visitor, office.member.node, books.access()["secret"]
    form = visitor.get(PAGE).follow("Connect Stripe Billing")
    pages = [form.submit("Connect", 422, address=books.url, secret=key + "x"), form.submit("Connect", address=books.url, secret=key)]
    pages.append(pages[1].has("Stripe Billing is connected").follow("Reconnect stripe"))
    shown = b"".join(page.raw for page in pages).decode() + node.run("connect", "show", "stripe", json=True).stdout
    expect(key not in urllib.parse.unquote(shown), "the key is shown")
    moved = node.run("connect", "stripe", "stripe", "--address", books.url, "--ca-file", str(books.folder / "ca.pem"), check=False)
    expect("needs a key" in moved.stderr, f"the stored key is used with other authorities: {moved.stderr}")
    node.run("connect", "remove", "stripe")


def other_forms(office):
    """Each is refused before any request."""
    page = office.admin.visitor.get(PAGE)
    page.follow("Connect QuickBooks Online").submit("Continue", 422, client_id="one", secret="two", name="My Books").has("lowercase")
    page.follow("Connect Tryton").submit("Connect", 422, address="ftp://127.0.0.1/books", user="a", secret="b").has("must begin with https")
    page.follow("Connect SFTP").submit("Connect", 422, address="ftp://127.0.0.1/out", user="a").has("sftp://")
    page.follow("Connect SimpleFIN").submit("Connect", 422, secret="?").has("token")


def steps(office):
    other_forms(office)
    with TwoCompanies(office.member.home) as books:
        books.now = lambda: max(time.time(), office.member.now.timestamp())
        connect(office, books)
        use(office, books)
        reminding(office, books)
        reconnect(office, books)
        remove(office, books)
    with stripe.Books(office.member.home) as books:
        by_key(office, books)
