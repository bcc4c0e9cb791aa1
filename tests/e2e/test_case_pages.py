"""Staff find a customer, read a case and use every form; the pages agree with the commands."""
import csv
import io
import pathlib
import re
import sqlite3
import tempfile
import urllib.parse

from agencies import Agencies, after, same
from consortium import MEMBERS, expect, wait_until
from mailserver import MailServer
from paging import sign_in
from sending import Sender, invoice
from serving import Server, today
from test_agency_day import debt
from test_send_guards import ERASABLE, REMINDER

AGENCY = "agency-a"
SCRIPT = "<script>"
FILLERS = 52


def load(ledger):
    """The policy offers A1 to the agency by itself.  The others are too young."""
    young = after(ledger.today, -35)
    ledger.begin("US-TX")
    ledger.load([debt("A1", "Ann", "TX", after(ledger.today, -100), surname="O'Brien"),
                 debt("S1", SCRIPT, "TX", young), debt("M1", "Maya", "TX", young, surname="Ortéga-Muñoz", amount="300.00"),
                 debt("M2", "Maya", "TX", young, surname="Ortéga-Muñoz", amount="200.00"), debt("E1", "Eve", "TX", young),
                 *(debt(f"F{n}", "Fay", "TX", after(ledger.today, -5 - n % 3), customer_number=f"F-{n}", amount=f"{10 + n // 2}.00",
                        ssn=f"666-12-{2000 + n}", phone="", email="") for n in range(FILLERS))])
    ledger.morning(after(ledger.today, 2))
    ledger.run("creditor", "submit", "CONTACT_ATTEMPT", "--case", "A1", "--at", f"{ledger.today}T12:00-06:00", "--set", "channel=call",
               "--set", "outcome=conversation")
    ledger.morning(after(ledger.today, 46))  # a debt that was taken over rests for 45 days
    ledger.level("creditor", AGENCY)
    return {row["number"]: f"/cases/{row['case']}" for row in ledger.ask("creditor", "query")}


def found(visitor, text):
    def search():
        page = visitor.get("/search?" + urllib.parse.urlencode({"q": text}))
        return page if "may be incomplete" not in page.text else None

    page = wait_until(search, 60, "the search index")
    if page.path.startswith("/customers/"):  # the only match
        return [next(page.main.all("h1")).text]
    return [row.text for body in page.main.all("tbody") for row in body.all("th")]


def searching(clerk, viewer, paths):
    maya = ["Maya Ortéga-Muñoz"]
    for text in ("maya", "ORTEGA", "mun ma", "Muñoz, M", "C-Maya", "MAYA@example.com", "+1 (512) 555-0177", "5550177"):
        same(found(clerk, text), maya, f"the hits for {text!r}")
    for text in ("obrien", "o'bri", "Brien ann"):
        same(found(clerk, text), ["Ann O'Brien"], f"the hits for {text!r}")
    for text in ("mayas", "maya obrien", "aya", "213-555-0177", "maya@example.org", "%", "Maya Z"):
        same(found(clerk, text), [], f"the hits for {text!r}")
    same(found(clerk, SCRIPT), [f"{SCRIPT} Example"], "a name that is markup")
    same(len(found(clerk, "fay")), 50, "hits for a common name")
    clerk.get("/search?q=fay").has("More customers may match")
    same(clerk.get("/search?q=m1").path, paths["M1"], "where an account number leads")
    clerk.get("/search?q=" + "x" * 201, 422).has("1 to 200 bytes")
    same(found(viewer, "maya"), [], "a viewer's hits for a name")
    same(found(viewer, "C-Maya"), ["The customer of M1"], "a viewer's hits for a number")


def listing(ledger, clerk, viewer):
    for order, key in (("owed", "owed_minor"), ("days", "days_past_due")):
        page = viewer.get(f"/cases?sort={order}").lacks("Maya", "C-Maya")
        numbers = [row.text for one in (page, page.follow("Next 50 accounts")) for body in one.main.all("tbody") for row in body.all("th")]
        wanted = sorted(ledger.ask("creditor", "query"), key=lambda row, k=key: (row[k], row["case"]), reverse=True)
        same(numbers, [row["number"] for row in wanted], f"the cases by {order}")
    rows = csv.DictReader(io.StringIO(clerk.get("/cases?past_due_min=70&past_due_max=90").follow("CSV").raw.decode("utf-8-sig")))
    rows = list(rows)
    same(sorted(row["Account"] for row in rows), ["E1", "M1", "M2", "S1"], "the cases from 70 to 90 days")
    expect(all(row["Currency"] == "USD" and row["Owed"][-3] == "." for row in rows), f"amounts as a spreadsheet shows them: {rows}")
    for least, most, count in ((87, 87, 4), (88, 150, 0), (58, 86, 17), (1, 55, 0), (0, 1, 0)):
        rows = csv.DictReader(io.StringIO(clerk.get(f"/cases.csv?past_due_min={least}&past_due_max={most}").raw.decode("utf-8-sig")))
        same([row["days_past_due"] for row in rows], [str(least)] * count, f"the cases from {least} to {most} days")
    clerk.get("/cases").lacks("Not due yet").has(f"{SCRIPT} Example", "$700.00")
    clerk.get("/cases?stage=paid").has("No account matches")
    for query in ("stage=x", "placed_month=2026-13", "past_due_min=x", "after=1", "sort=x", "currency=x"):
        clerk.get(f"/cases?{query}", 422)


def owed(ledger, number):
    return ledger.ask("creditor", "case", "show", number)["owed_minor"]


def money(ledger, clerk, paths):
    form = clerk.get(paths["M1"] + "?from=next").follow("Record a payment")
    failed = form.submit("Save payment", 422, amount_minor="12.345", ref="1042").has("too many decimals")
    expect('value="1042"' in failed.raw.decode(), "the form lost what was typed")
    form.submit("Save payment", 422, amount_minor="5", date="03/04/2026").has("two different dates")
    click = form.form("Save payment", amount_minor="$350", scope="customer")
    page = click.send().has("The customer's balance is now $150.00", "Next account", "By Cleo Clerk")
    click.send()
    same((owed(ledger, "M1"), owed(ledger, "M2")), (0, 15000), "the balances after a double click")
    same([page.figure(label) for label in ("Owed", "Last payment", "Payments", "Balance now")],
         ["$0.00", "$300.00", "− $300.00", "$0.00"], "the figures")
    page = page.follow("Reverse a payment").has("$350.00 ($300.00 for this invoice, reference ")
    page.submit("Reverse payment", reason="bounced").has("$500.00", "Payment reversed", "Reason: bounced")
    page = clerk.get(paths["M2"] + "/credit").submit("Save credit", amount_minor="20").has("The balance is now $180.00")
    page = page.follow("This customer has 2 accounts")
    same((page.figure("Balance"), owed(ledger, "M1") + owed(ledger, "M2")), ("$480.00", 48000), "the customer's balance")
    form = page.follow("Record a promise").has("that the amount covers", "as far as the amount goes")
    page = form.submit("Save promise", amount_minor="10", pay_by=today(8)).has("The amount does not reach")
    page = page.follow("Record a promise").submit("Save promise", amount_minor="480", pay_by=today(9))
    expect(page.has("Promised to pay $300.00", "Promised to pay $180.00").path.startswith("/customers/"), "the way back is lost")
    page.follow("Statement")
    clerk.get(paths["F50"] + "/plan").submit("Save plan", 422, installments="many", first_on=today(9)).has("“Number of installments” must be")
    clerk.get(paths["F50"] + "/plan").submit("Save plan", installments="2", first_on=today(9)).has("Payment plan agreed: 2 installments", "Nothing to do")
    clerk.get(paths["F51"] + "/settlement").submit("Save settlement", amount_minor="34", pay_by=today(9)).has("Settlement agreed: $34.00")


def slips(ledger, clerk, paths):
    """The form asks once about a payment that looks like a slip."""
    form = clerk.get(paths["F40"] + "/payment")
    form.submit("Save payment", 422, amount_minor="3000").has("$3,000.00 is more than the $30.00 that is owed")
    form.submit("Save payment", 422, amount_minor="1", date=today(-900)).has("is before the invoice date")
    form.submit("Save payment", amount_minor="1", date=today(-20)).lacks("Restatement", "naware")
    asked = form.submit("Save payment", 422, amount_minor="10", date=today(-20)).has("A payment of $1.00", "is already recorded")
    form.submit("Save payment", 422, amount_minor="1", date=today(-21)).has("is already recorded")
    same(owed(ledger, "F40"), 2900, "the balance while the form asks")
    asked.submit("Save payment", sure="true").has("The balance is now $19.00")


def calls_due(ledger):
    return {row["number"] for row in ledger.ask("creditor", "work", "--kind", "call")}


def calling(ledger, collector, paths):
    expect({"M1", "M2", "S1"} <= calls_due(ledger), f"calls are due for {calls_due(ledger)}")
    form = collector.get(paths["M2"]).has("Next: call the customer").follow("Record the call")
    page = collector.get(paths["M2"] + "?show=everything").has("Collection policy: ", "Steps can come later").lacks("Policy of the consortium")
    same(page.figure("Past due"), "87 days", "the days up to today")
    collector.get(paths["F41"] + "/report").submit("Save", fact="stop-calling")
    collector.get(paths["F41"] + "/call").has("You may not call").submit("Save call", result="talked").has("It was not allowed")
    when = {"date": ledger.today, "time": "14:30"}
    form.submit("Save call", 422, result="promise", **when).has("A promise needs an amount")
    form.submit("Save call", result="talked", **when).has("The call is recorded", "Called and spoke with the customer", "2:30 pm")
    same(calls_due(ledger) & {"M1", "M2", "S1"}, {"S1"}, "the calls that are still due")
    collector.get(paths["S1"] + "/call").submit("Save call", result="promise", amount_minor="50", pay_by=today(5), **when).has(
        "Promised $50.00", f"{SCRIPT} Example")


def protecting(collector, manager, paths):
    case = paths["E1"]
    collector.get(case + "/release", 403)
    manager.get(case + "/release").has("not on hold by staff")
    collector.get(case + "/hold").submit("Set hold", kind="hardship").has("On hold: hardship").lacks("Release a hold")
    for form in ("release", "dispute-end", "credit", "reversal", "place", "report-end", "complaint-answer"):
        collector.post(f"{case}/{form}", 403, kind="hardship")
    manager.get(case).follow("Release a hold").submit("Release hold").has("Hold released").lacks("On hold")
    collector.get(case + "/dispute").submit("Save dispute", reason="amount", amount_minor="70").has("Disputed since", "about $70.00")
    collector.get(case).has("Next: answer the dispute").lacks("charge off", "happens by itself")
    manager.get(case + "/dispute-end").submit("End dispute", outcome="upheld").has("$630.00").lacks("Disputed since")
    collector.get(case + "/complaint?from=next").submit("Save complaint").has("Complaint: answer by")
    manager.get(case + "/complaint-answer").submit("Save answer").lacks("Complaint: answer by")
    collector.get(case + "/report").submit("Save", fact="bankrupt").has("On hold: bankruptcy", "11 USC")
    collector.get(case + "/call").has("You may not call this customer now")
    manager.get(case + "/place").has("may not be placed").lacks("Offer account")
    manager.get(case + "/report-end").submit("Withdraw", fact="bankrupt", reason="error").lacks("On hold")


def papers(ledger, clerk, viewer, paths):
    content = b"<html><script>alert(1)</script>\x00\xff"
    page = clerk.get(paths["M1"]).submit("Save note", text=f"Calls back\r\non Monday {SCRIPT}").has(f"Calls back on Monday {SCRIPT} By Cleo Clerk")
    page = page.follow("Add a document").submit("Add document", file=("deal.html", content), kind="contract")
    file = page.follow("deal.html")
    same((file.raw, file.headers["Content-Disposition"]), (content, 'attachment; filename="deal.html"'), "the document")
    page.follow("Change").submit("Save details", 422, email="maya").has("Enter one email address")
    page.follow("Change").submit("Save details", phone="512 555 0199").has("512 555 0199")
    same((found(clerk, "5125550199"), found(clerk, "512-555-0177")), (["Maya Ortéga-Muñoz"], []), "the hits after a change")
    ledger.run("creditor", "receipt", "verify", save(ledger, page.follow("Full record").follow("Save the receipt").raw))
    expect(b"<html" in viewer.get(paths["M1"]).lacks("Maya", "Calls back", "deal.html", "555").follow("Evidence file").raw, "no dossier")
    for part in ("note", "statement", "documents/1"):
        viewer.get(f"{paths['M1']}/{part}", 403)
    ledger.submit("creditor", "ACCOUNT_CLOSED", "M1")
    shown = re.findall(r"/proof/(\d+)", clerk.get(paths["M1"] + "?show=everything").has("Account closed").raw.decode())
    same({int(number) for number in shown}, {row["leaf"] for row in ledger.ask("creditor", "case", "history", "M1")}, "the records")
    readers = {row["reader"] for row in ledger.ask("creditor", "staff", "log", "--case", "M1")}
    expect("Cleo Clerk" in readers and not any(name.startswith("Viewer") for name in readers), f"the log has {readers}")


def save(ledger, content):
    path = pathlib.Path(ledger.base, "record.receipt")
    path.write_bytes(content)
    return str(path)


def indexed(node, path):
    with sqlite3.connect(next(pathlib.Path(node.dir).glob("**/records.db"))) as records:
        return records.execute("SELECT count(*) FROM search_term WHERE case_id = ?", (path[7:],)).fetchone()[0]


def placing(ledger, manager, paths):
    manager.get(paths["A1"]).has(f"Why was this account offered to {AGENCY}?", "90 days after the due date, if the balance is at least $50.00")
    manager.get(paths["E1"] + "/place").submit("Offer account").has("Staff chose to place it", "By Mo Manager")
    ledger.level("creditor", AGENCY)
    with Server(ledger[AGENCY]) as server:
        boss = sign_in(server, "manager")
        for path in (paths["M1"], paths["M1"] + "/note", paths["M1"] + "/dossier", paths["M1"].replace("cases", "customers")):
            same(boss.get(path, 404).text, boss.get("/cases/" + "0" * 32, 404).text, "the page of another member's case")
        boss.get("/").has("and the debt is offered to you for collection").lacks("for approval")
        boss.get(paths["E1"]).has("An account on offer from", "when you accept")
        boss.get(paths["E1"]).follow("Decline").submit("Decline account").has("The account is declined")
        boss.get(paths["A1"]).follow("Accept").submit("Accept account").has(f"Why is this account with {AGENCY}?")
        wait_until(lambda: found(boss, "obrien"), 60, "the person to arrive")
        expect(indexed(ledger[AGENCY], paths["A1"]) > 0, "the person is not in the index")
        same(found(boss, "maya"), [], "the agency's hits for a case that it does not have")
        ledger.level(AGENCY, "creditor")
        month = ledger.ask("creditor", "case", "show", "A1")["placed_on"][:7]
        manager.get(f"/cases?agency={AGENCY}&placed_month={month}").has("O'Brien").lacks("Maya")
        manager.get(f"/cases?agency={AGENCY}&placed_month=2020-01").has("No account matches")
        boss.get(paths["A1"] + "/call").submit("Save call", result="stop_calling")
        boss.get(paths["A1"] + "/call").has("You may not call").submit("Save call", result="no_answer").has("broke a compliance rule")
        boss.get(paths["A1"] + "/return").submit("Return account", reason="skip")
        boss.get(paths["A1"]).has("This file is closed", "O'Brien").lacks("Record a payment")
        same((len(found(boss, "obrien")), indexed(ledger[AGENCY], paths["A1"])), (1, 0), "the closed file, and the index after custody ended")
        boss.get("/search?q=obrien").has("No open account was found")


def messages(m):
    """One reminder names two invoices, and gets a reply, which the assistant answers.  Then the person is erased."""
    m.set("portal: https://pay.example.com")
    m.load([invoice(1, 1), invoice(2, 1)])
    m.morning(1)
    m.reply(m.send()[0], f"We pay on Friday {SCRIPT}")
    m.send()
    paths = [f"/cases/{row['case']}" for row in m.ask("query")]
    with Server(m.node) as server:
        clerk = sign_in(server, "clerk")
        for path in (*paths, paths[0].replace("cases", "customers")):
            page = clerk.get(path + "?show=messages").has("$200.00", f"We pay on Friday {SCRIPT}")
            titles = [one.text for one in page.main.all("h3")]
            same((titles.count("The customer wrote by email"), titles[-1]), (1, "Email sent to the customer"), "the contacts")
        # An answer to a business is filed under one invoice, so only the customer's page is sure to have it.
        same(len(list(page.main.all("blockquote"))), 3, "the messages with words")
        same((sum(title.startswith("Email sent") for title in titles), page.text.count("automated answer")), (2, 1),
             "the reminder and the answer, once each")
        sign_in(server, "viewer").get(paths[0]).has("Email sent").lacks("Friday", "Zebulon")
        same(found(clerk, "zebu"), ["Zebulon Works 1"], "the hits before the erasure")
        clerk.get(paths[0] + "/payment").submit("Save payment", amount_minor="200", scope="customer").has("This invoice is closed")
        for number in ("INV-1", "INV-2"):
            m.tally("erasure", "request", number, "--ground", "not_needed")
        page = clerk.get(paths[0]).has("An erased invoice", "Erasure of personal data ordered").lacks("Zebulon", "Friday")
        expect(not re.search("[0-9a-f]{12}", page.text), f"the erased case shows a hash: {page.text}")
        same(([indexed(m.node, path) for path in paths], found(clerk, "zebu")), ([0, 0], []), "the index after the erasure")


def case_pages(build, _):
    with Agencies(build, today(-52), MEMBERS[:2], seats=4) as ledger:
        ledger.environment["TZ"] = "UTC"
        paths = load(ledger)
        with Server(ledger["creditor"]) as server:
            clerk, manager = sign_in(server, "clerk", "Cleo Clerk"), sign_in(server, "manager", "Mo Manager")
            collector, viewer = sign_in(server, "collector"), sign_in(server, "viewer")
            searching(clerk, viewer, paths)
            listing(ledger, clerk, viewer)
            calling(ledger, collector, paths)
            money(ledger, clerk, paths)
            slips(ledger, clerk, paths)
            protecting(collector, manager, paths)
            papers(ledger, clerk, viewer, paths)
            placing(ledger, manager, paths)
    with tempfile.TemporaryDirectory() as folder, MailServer(None) as mail:
        policy = pathlib.Path(folder, "erasable.yaml")
        policy.write_text(ERASABLE + REMINDER)
        with Sender(build, mail, ("--policy", str(policy))) as member:
            member.morning(0)
            messages(member)
