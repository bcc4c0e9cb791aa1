"""A clerk uploads lists and bank files, works the inbox and undoes a load; only what was shown is recorded."""
import concurrent.futures
import csv
import datetime
import io
import os

import paging
import quickbooks
import serving
from consortium import expect, wait_until

SCRIPT = "<script>alert(1)</script> & Sons"
BOOKS = {"Birch Tools": [("1001", 20, 125000), ("1004", 9, 25000), ("1005", 8, 25000)], "Cedar Cafe": [("1002", 8, 48000)],
         SCRIPT: [("1003", 12, 90000)], "Dune Labs": [(str(2000 + n), 6, 1000 + n) for n in range(50)]}
DAY = datetime.date.fromisoformat(serving.today(-2))


def ended(page):
    """Checks again until the server has read or recorded the upload."""
    while "Check again" in page.text:
        page = page.follow("Check again")
    return page


def owed(node):
    return {case["number"]: case["owed_minor"] for case in node.ask("query") if case["owed_minor"]}


def listed(books):
    return {number: cents for invoices in books.values() for number, _, cents in invoices}


def upload(clerk, file, **more):
    return ended(clerk.get("/money").submit("Check the list", list=file, **more))


def kept_files(server):
    folder = f"/proc/{server.process.pid}/fd"
    found = []
    for name in os.listdir(folder):
        try:
            if os.readlink(f"{folder}/{name}").endswith("(deleted)"):
                with open(f"{folder}/{name}", "rb") as file:
                    found.append(file.read())
        except OSError:
            continue
    return found


def first_list(server, clerk):
    node, file = server.node, quickbooks.open_invoices(DAY, BOOKS)
    clerk.get("/money").has("Nothing is waiting", "No list has been recorded yet")
    page = upload(clerk, file, customers=quickbooks.contact_list(dict.fromkeys(BOOKS, "ap@example.com"))).has("Check your list")
    expect(page.figure("Total of the list") == f"${sum(listed(BOOKS).values()) / 100:,.2f}", "the total is not the file's")
    rows = page.rows("What would change") + page.follow("Next").rows("What would change")
    expect({row[0].split()[0]: row[4] for row in rows} == {n: f"${cents / 100:,.2f}" for n, cents in listed(BOOKS).items()}, rows)
    page.has(SCRIPT, "Subtotal 4 rows")
    expect(not owed(node) and file[1] in kept_files(server), "the preview recorded something, or the file is not kept")

    confirm = page.form("Record this list")
    colleague = paging.sign_in(server, "admin")
    colleague.get(page.path, 404)
    confirm.send(404, visitor=colleague)
    for role in ("viewer", "collector"):
        other = paging.sign_in(server, role)
        confirm.send(403, visitor=other)
        for path in ("/money", "/money/inbox", "/money/loads", page.path):
            other.get(path, 403)
        other.post("/money/loads/1/undo", 403)
    confirm.send(403, {"Origin": "https://other.example"})
    expect(not owed(node), "somebody else confirmed it")

    again = clerk.get(page.path).form("Record this list")
    with concurrent.futures.ThreadPoolExecutor(3) as pool:
        for done in pool.map(lambda form: ended(form.send()), (confirm, confirm, again)):
            done.has("Your list is recorded")
    expect(owed(node) == listed(BOOKS), f"the ledger has {owed(node)}")
    expect([(run["file"], run["entries"]) for run in node.ask("import", "list")] == [(file[0], len(rows))], "it is not one run")
    expect(file[1] not in kept_files(server), "the recorded file is still there")
    upload(clerk, file).has("No balance or due date differs").submit("Cancel").has("canceled")
    expect(file[1] not in kept_files(server), "the canceled file is still there")


def questions(server, clerk):
    clerk.get("/money").submit("Check the list", 422).has("No file was chosen")
    clerk.get("/money").submit("Check the list", 422, list=("none.csv", b"")).has("is empty")
    upload(clerk, ("notes.txt", b"Dear Pat,\nthanks.\n")).has("notes.txt", "Nothing was recorded").lacks("/dev/").submit("Cancel")
    upload(clerk, quickbooks.contact_list({"Elm Yard": "ap@example.com"})).has("like a list of customers").submit("Cancel")
    page = ended(clerk.get("/money").submit("Check the bank file", statement=quickbooks.open_invoices(DAY, BOOKS)))
    page.has("is a list of invoices").lacks("Money in").submit("Cancel")
    east = b"Invoice;Customer;Due Date;Balance\r\nE-1;Elm Yard;03/04/2020;100.00\r\nE-2;Elm Yard;05/06/2020;7.50\r\n"
    page = upload(clerk, ("C:\\Exports\\east.csv", east), source="east").has("Is the month or the day first")
    page.submit("Continue", 422).has("Answer the question first")
    page = ended(page.submit("Continue", answer="dmy")).has("does not say which day")
    page = ended(page.submit("Continue", answer=serving.today(5))).has("today or a past day")
    page = ended(page.submit("Continue", answer=str(DAY))).has("Apr 3, 2020", "55 other open debts")
    old = page.form("Record this list")
    page = ended(page.submit("Read it again", **{"layout dates": "mdy"})).has("Mar 4, 2020")
    old.send(422).has("out of date")
    ended(page.submit("Record this list")).has("Your list is recorded")
    expect(owed(server.node) == listed(BOOKS) | {"E-1": 10000, "E-2": 750}, "the second system's list is not recorded")
    page = ended(clerk.get("/money/loads").has("east.csv").lacks("Exports").submit("Preview undo of upload 2")).has("Check the undo")
    expect(len(page.rows("What would change")) == 2 and "E-1" in owed(server.node), "the preview is wrong, or undid the load")
    ended(page.submit("Undo this load")).has("The load is undone")
    expect(owed(server.node) == listed(BOOKS), "the undo left something")


def checks_and_changes(server, clerk):
    node = server.node
    page = upload(clerk, quickbooks.open_invoices(DAY, {"Cedar Cafe": BOOKS["Cedar Cafe"]})).has("would close 54 of 55")
    page.lacks("Record this list")
    ended(page.submit("The list is right")).has("Record this list").submit("Cancel")

    books = BOOKS | {"Cedar Cafe": [("1002", 8, 40000)], "Birch Tools": [("1001", 20, 100000), *BOOKS["Birch Tools"][1:]]}
    page = upload(clerk, quickbooks.open_invoices(DAY, books)).lacks("blocked")
    node.run("dispute", "1002", "--reason", "amount")
    page = ended(page.submit("Record this list")).has("Nothing was recorded yet", "1 change is blocked")
    expect(owed(node) == listed(BOOKS), "a plan was recorded that nobody saw")
    expect([row[0] for row in page.follow("1 row").rows("What would change")] == ["1002 Cedar Cafe"], "the exception is not shown")
    clerk.get("/money").lacks("interrupted")

    node.stop()
    failed = ended(page.submit("Record this list")).has("no messages go out for now")
    for path in ("/cases", "/portfolio"):
        clerk.get(path, 503).has("The system does not answer").lacks("still being counted")
    node.consortium.start()
    wait_until(lambda: clerk.get("/money", None).status == 200, 120, "the node to be back")
    clerk.get("/money").has("an upload was interrupted")
    expect("an uploaded file" in node.ask("send", "--dry-run")["held"], "messages would go out past the interrupted upload")
    ended(ended(failed.submit("Try again")).submit("Record this list")).has("Recorded, with exceptions")
    expect(owed(node) == listed(BOOKS) | {"1001": 100000}, "the rest of the list is not recorded")
    expect("an uploaded file" not in node.ask("send", "--dry-run").get("held", ""), "the hold has not ended")


def bank(server, clerk):
    node, day = server.node, serving.today(-1)
    credits = [("ACH CREDIT BIRCH TOOLS", "250.00"), ("ACH CREDIT DUNE LABS INV 2001", "10.01"), (SCRIPT.upper(), "77.00"),
               *((f"DEPOSIT {n}", f"3.{n:02}") for n in range(50))]
    file = ("bank.csv", ("Date,Description,Amount\n" + "".join(f"{day},{text},{amount}\n" for text, amount in credits)).encode())
    before = owed(node)
    page = ended(clerk.get("/money").submit("Check the bank file", statement=file)).has("Check your bank file")
    expect((page.figure("Money in"), page.figure("Matched")) == ("$499.26", "$10.01") and owed(node) == before, page.text)
    node.run("pay", "2001", "10.01", "--date", day)
    page = ended(page.submit("Record this file")).has("Nothing was recorded yet")
    expect(page.figure("Known already") == "$10.01" and not node.ask("bank", "inbox"), "a plan was recorded that nobody saw")
    ended(page.submit("Record this file")).has("Your bank file is recorded")

    inbox = {row["text"]: row for row in node.ask("bank", "inbox")}
    today = clerk.get("/").has("wait in the inbox: 52")
    expect(sum("reached the bank account" in row.text for row in today.main.all("li")) == 8, f"the oldest entries lack their rows: {today.text}")
    pages = [clerk.get("/money/inbox").has("52 waiting"), clerk.get("/money/inbox?page=2")]
    links = [link.split("/")[-1][:8] for page in pages for link in page.links if link.startswith("/money/entries/")]
    expect(sorted(links) == sorted(row["entry"] for row in inbox.values()), "the pages are not the inbox")
    match = next(page for page in pages if "BIRCH" in page.text).form("with 1005")
    clerk.post(match.action, 422, candidate="1", stamp="0" * 16).has("suggestion has changed")
    match.send().has("The receipt of $250.00 is posted to 100")
    match.send()
    expect("1005" not in owed(node) and owed(node)["1004"] == 25000, "the match is not the one that was clicked")

    entry = clerk.get("/money/entries").follow("BIRCH").has("Birch Tools 1005")
    stale = clerk.get(entry.path).form("Undo")
    entry = entry.submit("Undo").has("back in the inbox")
    entry.submit("Post the receipt", 422, to1="1004", amount1="300").has("more than the entry")
    entry.submit("Post the receipt", 422, to1="9999").has("9999")
    entry.submit("Post the receipt", to1="1004", amount1="100", to2="1005").has("is posted")
    stale.send(422).has("has changed since you saw it")
    expect((owed(node)["1004"], owed(node)["1005"]) == (15000, 10000), f"the split gives {owed(node)}")
    clerk.get(f"/money/entries/{inbox[SCRIPT.upper()]['entry']}").has(SCRIPT.upper()).submit("Post the receipt", to1=SCRIPT)
    expect(owed(node)["1003"] == 90000 - 7700, "a customer's name does not take a receipt")
    clerk.get(f"/money/entries/{inbox['DEPOSIT 7']['entry']}").submit("Set aside", **{"as": "other"}).has("set aside", "49 waiting")
    clerk.get("/money/entries").has("Set aside", "Known already")
    clerk.get("/money/entries/ffffffff", 404)


def bank_questions(server, clerk):
    def check(name, text):
        return ended(clerk.get("/money").submit("Check the bank file", statement=(name, text.encode())))

    page = check("old.csv", "Date;Description;Amount;Currency\n03/04/2020;INTEREST;1,50;CAD\n").has("month or the day")
    ended(page.submit("Continue", answer="dmy")).has("Apr 3, 2020").submit("Cancel")
    day, before = serving.today(-1), owed(server.node)
    page = check("back.csv", f"Date,Description,Amount\n{day},RETURNED ITEM ACH CREDIT BIRCH TOOLS,-250.00\n").has("Reverses a payment")
    ended(page.submit("Record this file")).has("Payment reversed")
    expect(owed(server.node) == before | {"1004": 25000, "1005": 25000}, "the return did not take back the payment")
    clerk.get("/money/entries").follow("RETURNED").follow("See the returned payment").has("Receipt: $250.00")
    sums = f"Date,Description,Amount,Balance\n{day},ONE,1.00,11.00\n{day},TWO,2.00,13.00\n{day},THREE,4.00,99.00\n"
    page = check("sums.csv", sums).has("A check has stopped this file").lacks("Record this file")
    ended(page.submit("The entries are right")).has("Record this file")


def credit_rows(server, clerk):
    node = server.node

    def record(day, rows):
        text = f"As of {serving.today(day)}\nType,Num,Customer,Due Date,Open Balance\n" + "".join(
            f"{'Invoice' if amount > 0 else 'Credit Memo'},{number},{name},2020-01-15,{amount:.2f}\n" for number, name, amount in rows)
        page = upload(clerk, ("west.csv", text.encode()), source="west")
        ended(page.submit("Record this list")).has("Your list is recorded")
        return page

    def figures():
        weeks = [row for row in node.ask("report", "portfolio", by="week") if row.get("total")]
        return weeks[0]["resolved"], sum(row["unexplained_decrease_minor"] for row in node.ask("report", "collected"))

    rest = [(f"W{n}", "Yew", 900) for n in range(10, 30)]
    record(-2, [*rest, ("W1", "Fir", 500), ("CM-7", "Fir", -150), ("W2", "Gum", 100), ("W3", "Ivy", 40), ("W4", "Ivy", 70)])
    clerk.get("/search?q=cm-7").has("Fir")
    clerk.get("/search?q=CM").lacks("Fir")
    resolved, unexplained = figures()
    node.run("pay", "W2", "128.20", "--date", serving.today(-1))
    node.run("pay", "W3", "40", "--date", serving.today(-1))
    record(-1, [*rest, ("W1", "Fir", 340), ("W2", "Gum", -28.2)]).has("Already recorded")
    expect(figures() == (resolved + 2, unexplained + 1000 + 7000), f"{figures()} after {resolved}, {unexplained}")
    run = max(row["run"] for row in node.ask("import", "list"))
    page = ended(clerk.get("/money/loads").submit(f"Preview undo of upload {run}"))
    page.has("W3 Ivy Leaves the balance as it is", "W4 Ivy Reopens")


def shown_by_a_list(server, clerk):
    node, before = server.node, owed(server.node)
    file = ("late.csv", f"Date,Description,Amount\n{serving.today()},DEPOSIT 99,10.00\n".encode())
    ended(ended(clerk.get("/money").submit("Check the bank file", statement=file)).submit("Record this file"))
    entry = next(row["entry"] for row in node.ask("bank", "inbox") if row["text"] == "DEPOSIT 99")
    page = clerk.get(f"/money/entries/{entry}").submit("Post the receipt", 422, to1="W1").has("was that this payment?")
    page.submit("Post the receipt", listed="yes").has("is posted")
    expect(owed(node) == before, "a payment that a list had shown lowered the balance again")


def fees_rates_and_deposits(server, clerk):
    node, day = server.node, serving.today()
    for number, amount in (("F7001", "2000"), ("F7002", "1100"), ("F7003", "800"), ("F7004", "700"), ("F7005", "600")):
        node.run("invoice", number, amount, "--customer", f"C{number}", "--date", serving.today(-9), "--due", day)
    node.run("pay", "F7003", "412.37", "--ref", "CHK-31", "--date", day)
    node.run("pay", "F7004", "218.11", "--ref", "CHK-32", "--date", day)
    node.run("pay", "F7005", "333.33", "--ref", "WIRE-5", "--date", day)
    rows = {"WIRE IN INVOICE F7001": "1975.00,USD", "FROM ABROAD": "990.00,EUR", "BRANCH": "701.71,USD", "WIRE IN INVOICE F7005": "318.33,USD"}
    file = ("fees.csv", ("Date,Description,Amount,Currency\n" + "".join(f"{day},{text},{rest}\n" for text, rest in rows.items())).encode())
    ended(ended(clerk.get("/money").submit("Check the bank file", statement=file)).submit("Record this file"))
    at = {row["text"]: f"/money/entries/{row['entry']}" for row in node.ask("bank", "inbox")}
    clerk.get(at["WIRE IN INVOICE F7001"]).has("the rest is a bank fee of 25.00").submit("Post the receipt", to1="F7001", fee="25")
    page = clerk.get(at["FROM ABROAD"]).submit("Post the receipt", 422, to1="F7002").has("billed in USD")
    page.submit("Post the receipt", fee="10", rate="1.1").has("is posted")
    clerk.get(at["FROM ABROAD"]).has("$1,100.00", "After a fee of")
    clerk.get(at["BRANCH"]).submit("Post the receipt", to1="F7003", same_as="CHK-31, CHK-32")
    left = {number: minor for number, minor in owed(node).items() if number.startswith("F")}
    expect(left == {"F7003": 31640, "F7004": 48189, "F7005": 26667}, left)


def a_customers_money(server, clerk, home):
    """By the customer's name and on its page, although it has several invoices."""
    node, day = server.node, serving.today()

    def load(name, text, *more):
        path = home / name
        path.write_text(text)
        node.run("bank", *more, str(path))

    for number in ("INV-8001", "INV-8002", "INV-8003"):
        node.run("invoice", number, "100", customer="K8", name="Larch Mill", date=serving.today(-9), due=day)
    load("three.csv", "Date,Description,Amount\n" + "".join(f"{day},COUNTER {n},{n}.00\n" for n in (11, 12, 13)))
    at = {row["text"]: f"/money/entries/{row['entry']}" for row in node.ask("bank", "inbox")}
    expect(b'value="Larch Mill"' in clerk.get(at["COUNTER 11"]).raw, "the form has no picker")
    for n, typed in ((11, "larch mill"), (12, "8002"), (13, "inv-8003")):
        clerk.get(at[f"COUNTER {n}"]).submit("Post the receipt", to1=typed).has("is posted")
    expect([owed(node)[f"INV-800{n}"] for n in (1, 2, 3)] == [8900, 8800, 8700], owed(node))

    page = clerk.get("/money/entries").submit("Show", find="larch").has("3 entries", "Matched by Clerk").lacks("BIRCH")
    expect(page.figure("Posted") == "$36.00", page.text)
    rows = list(csv.DictReader(io.StringIO(page.follow("Download CSV").raw.decode())))
    expect(sorted((row["amount"], row["customer"], row["invoices"]) for row in rows) ==
           [(f"1{n}.00", "Larch Mill", f"INV-800{n}") for n in (1, 2, 3)], rows)
    page.submit("Show", until=serving.today(-1)).has("Nothing on these days matches")
    clerk.get("/money/entries?since=soon", 422)

    node.run("pay", "INV-8002", "20", ref="CHK-8", date=serving.today(-2))
    node.run("pay", "INV-8003", "30", ref="CHK-8", date=serving.today(-1))
    page = clerk.get("/customers").follow("Larch Mill").lacks("Undo a credit", "Undo a refund")
    page = page.follow("Reverse a payment").submit("Reverse payment", 422, payment="CHK-8", reason="bounced")
    page = page.submit("Reverse payment", paid_on=serving.today(-2)).has("is reversed", "amount is $20.00", "balance is now $234.00")
    page = page.follow("Give a credit").submit("Save credit", amount_minor="25", ref="CM-8").has("amount is $25.00", "is now $209.00")
    expect(not node.ask("report", "forgiven"), "a credit memo counts as a loss")
    page = page.follow("Record a refund").submit("Save refund").has("amount is $25.00").lacks("Undo a credit")
    page = page.follow("Undo a refund").has("$25.00 on", "CM-8").submit("Undo refund").has("The refund of $25.00 is undone", "$209.00")
    page.follow("Undo a credit").submit("Undo credit").has("The credit of $25.00 is undone", "$234.00")

    advice = "Payer,Invoice,Amount Paid,Invoice Amount,Reason\nLarch Mill,INV-8001,{},89.00,Short by a pallet\n"
    load("wrong.csv", advice.format("70.00"), "--advice")
    page = clerk.get("/money/entries").follow("See remittance advice").has("INV-8001: $70.00, after a deduction of $19.00")
    page.submit("Remove").has("The advice of $70.00 is removed", "There is no advice")
    load("advice.csv", advice.format("80.00"), "--advice")
    load("paid.csv", f"Date,Description,Amount\n{day},LARCH MILL,80.00\n")
    page = clerk.get("/money/advice").lacks("Remove").follow("See the receipt").follow("INV-8001")
    page = page.has("A deduction of $9.00 waits").follow("Answer the deduction").has("Larch Mill", "Short by a pallet")
    page.submit("Save the answer", answer="credit").has("The deduction of $9.00 is answered")


def pages_money(build, _):
    with serving.Creditor(build, "--policy", "us-commercial", "--sender", "Acme Supply") as acme, serving.Server(acme.node) as server:
        acme.node.run("day", "close", "--catch-up")
        clerk = paging.sign_in(server, "clerk")
        first_list(server, clerk)
        questions(server, clerk)
        checks_and_changes(server, clerk)
        bank(server, clerk)
        bank_questions(server, clerk)
        credit_rows(server, clerk)
        shown_by_a_list(server, clerk)
        fees_rates_and_deposits(server, clerk)
        a_customers_money(server, clerk, acme.home)
