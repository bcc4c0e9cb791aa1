"""In Chromium, at phone width: a client and an agency each come in by their link and work, and axe checks the pages."""
import subprocess

from browsing import NARROW, WIDE, Chromium
from consortium import expect
from guesting import Host, accounts, path_of
from paging import PASSWORD, sign_in
from serving import Server


def press(tab, text):
    tab.get_by_role("button", name=text, exact=True).click()


def follow(tab, text):
    tab.locator("main").get_by_role("link", name=text).first.click()


def join(chromium, server, invite, name, more=()):
    staff = chromium.tab(server.url, NARROW, visitor=sign_in(server, "manager"))
    staff.goto("/settings/guests")
    follow(staff, invite)
    staff.get_by_label("Business name").fill(name)
    staff.get_by_label("Commission, in percent").fill("25")
    staff.locator("main summary").click()
    for label, text in more:
        staff.get_by_label(label).fill(text)
    chromium.check(staff, "guest-invite")
    press(staff, "Invite and show the link")
    tab = chromium.tab(server.url, NARROW)
    tab.goto(path_of(staff.locator("code.secret").inner_text()))
    chromium.check(staff, "guest-of-host")
    for label, text in (("Your name", "Pat"), ("Email or login", "pat"), ("Password", PASSWORD), ("Password again", PASSWORD)):
        tab.get_by_label(label, exact=True).fill(text)
    tab.get_by_label("I accept").check()
    chromium.check(tab, "guest-invitation")
    press(tab, "Accept and sign in")
    return tab


def upload(tab, *rows):
    name, content = accounts(*rows)
    tab.goto("/guest/")
    follow(tab, "Place accounts")
    tab.get_by_label("CSV file").set_input_files({"name": name, "mimeType": "text/csv", "buffer": content})
    tab.get_by_label("Businesses").check()
    press(tab, "Place the accounts")


def confirm(tab, button):
    tab.locator("main input[name=sure]").check()
    press(tab, button)


def pay(chromium, tab, number):
    tab.goto("/guest/accounts")
    chromium.check(tab, "guest-accounts")
    follow(tab, number)
    follow(tab, "Record a payment")
    tab.get_by_label("Amount").fill("100")
    press(tab, "Save payment")
    chromium.check(tab, f"guest-account-{number}")


def agree(chromium, m, tab, button):
    """The browser remembers the organization code."""
    m.go("2026-07-08")  # a check of June 25 has cleared
    tab.goto("/guest/")
    tab.get_by_label("Email or login").fill("pat")
    tab.get_by_label("Password").fill(PASSWORD)
    press(tab, "Sign in")
    chromium.check(tab, "guest-overview")
    follow(tab, "Check the statement")
    tab.get_by_role("link", name=button).click()
    tab.get_by_role("button", name=button).click()
    tab.get_by_text("month is settled").wait_for()
    chromium.check(tab, "guest-statement")


def record(chromium, tab, debtor, form, button, **typed):
    tab.goto("/cases")
    follow(tab, debtor)
    tab.locator("details.menu > summary").click()
    follow(tab, form)
    for label, text in typed.items():
        tab.get_by_label(label.replace("_", " "), exact=True).fill(text)
    chromium.check(tab, "mandate-" + form.lower().replace(" ", "-"))
    if button is not None:
        press(tab, button)


def agree_on_mandate(chromium, staff, client):
    staff.goto("/settings/guests")
    for text in ("Alder Dental", "Terms", "Propose terms"):
        follow(staff, text)
    staff.get_by_label("Least settlement without approval").fill("80")
    chromium.check(staff, "mandate-proposal")
    press(staff, "Propose these terms")
    chromium.check(staff, "mandate-terms")
    client.goto("/guest/")
    follow(client, "Read them")
    chromium.check(client, "mandate-offer")
    press(client, "Accept these terms")
    client.get_by_text("counts from tomorrow").wait_for()


def forward_suit(chromium, staff, client):
    record(chromium, staff, "Eve Tools", "Ask the client", None, Until="2029-12-01", The_attorney="Lane Law")
    staff.get_by_label("Approval of a suit").check()
    press(staff, "Send request")
    client.goto("/guest/")
    chromium.check(client, "mandate-requests")
    follow(client, "through Lane Law")
    press(client, "Approve")
    record(chromium, staff, "Eve Tools", "Court costs", "Save", Amount="185")
    record(chromium, staff, "Eve Tools", "Suit filed", "Save")
    record(chromium, staff, "Eve Tools", "Judgment", "Save", Principal="5000", Costs_awarded="185")
    record(chromium, staff, "Eve Tools", "Garnished money", "Save", Amount_received="1185")


def close_month(chromium, staff):
    """The bank has 900.00 after the refund, and 1,185.00."""
    staff.goto("/money/remittances")
    with staff.expect_download() as file:
        follow(staff, "Statement as PDF")
    if chromium.shots:
        file.value.save_as(f"{chromium.shots}/mandate-statement.pdf")
    printed = " ".join(subprocess.run(["pdftotext", "-layout", file.value.path(), "-"], capture_output=True, text=True, check=True).stdout.split())
    for words in ("Di Dunn, M-2 Payment $900.00 $0.00 25% $225.00", "Eve Tools, M-3 Payment $1,185.00 $185.00 25% $250.00",
                  "Attorney fee $0.00 $150.00 15%", "Remittance to the client $1,275.00"):
        expect(words in printed, f"the statement lacks {words!r}: {printed}")
    follow(staff, "Tie the trust money")
    staff.get_by_label("Balance on the statement").fill("2085.00")
    press(staff, "Tie")
    staff.get_by_text("All three agree").wait_for()
    staff.goto("/money/remittances")
    follow(staff, "Record the remittance")
    press(staff, "Save remittance")
    staff.get_by_text("Settled").wait_for()


def work_under_mandate(chromium, m, server):
    """The agency takes on a client, corrects, refunds, forwards a suit and closes the month, all on the pages."""
    client = join(chromium, server, "Invite a client", "Alder Dental", (("The attorney’s fee", "15"), ("Costs that it may advance", "500")))
    manager = sign_in(server, "manager", "Max Agent")
    staff = chromium.tab(server.url, NARROW, visitor=manager)
    agree_on_mandate(chromium, staff, client)
    upload(client, ("M-1", "Cy Mills", "6000.00"), ("M-2", "Di Dunn", "900.00"), ("M-3", "Eve Tools", "5000.00"))
    record(chromium, staff, "Cy Mills", "Correct the balance", "Save correction", The_balance_is_too_high_by="5400")
    staff.get_by_text("$600.00").first.wait_for()
    record(chromium, staff, "Di Dunn", "Record a payment", "Save payment", Amount="1000")
    confirm(staff, "Save payment")
    staff.goto("/overpayments")
    chromium.check(staff, "mandate-overpayments")
    staff.get_by_role("button", name="efund").click()
    forward_suit(chromium, staff, client)
    m.go("2026-07-08")
    close_month(chromium, chromium.tab(server.url, NARROW, visitor=sign_in(server, "manager", "Kim Books")))


def guest_browser(build, _):
    with Chromium() as chromium:
        with Host(build, "agency,admin") as m, Server(m.node) as server:
            work_under_mandate(chromium, m, server)
        with Host(build, "agency,admin") as m, Server(m.node) as server:
            tab = join(chromium, server, "Invite a client", "Alder Dental")
            upload(tab, ("A-1", "Ada Works", "1000.00"), ("A-2", "Bo Tools", "soon"))
            chromium.check(tab, "guest-upload")
            pay(chromium, tab, "A-1")
            follow(tab, "Recall the account")
            press(tab, "Recall account")
            agree(chromium, m, tab, "Settle the month without a remittance")
        with Host(build, "creditor,servicer") as m, Server(m.node) as server:
            tab = join(chromium, server, "Invite a collector", "North Recovery")
            m.invoice("D-1", "Ada Works", "9000.00")
            m.node.run("placement", "offer", "D-1", m.node.ask("guest", "list")[0]["guest"])
            pay(chromium, tab, "D-1")
            m.node.run("placement", "recall", "D-1")
            agree(chromium, m, tab, "We have sent")
            tab.set_viewport_size({"width": WIDE, "height": 800})
            tab.goto("/guest/settings")
            chromium.check(tab, "guest-terms")
