"""Under a shipped policy: the day's list, what a letter asks for, customers' replies, and catching up with the calendar."""
import contextlib
import csv
import datetime
import io
import pathlib
import subprocess

from begin import Ledger
from consortium import COMMAND_SECONDS, expect, wait_until
from small import EXAMPLES

HEAD = "Invoice No,Customer No,Customer,Street,City,State,ZIP,Phone,Invoice Date,Due Date,Amount\n"
FIRST = "2025-09-01"
LATE_85, LATE_6 = "2025-06-08", "2025-08-26"


def invoice(number, customer, due, amount, street="12 Example St"):
    return f"{number},{customer},{customer} Tools LLC,{street},Austin,TX,78701,512-555-0101,2025-05-01,{due},{amount}\n"


@contextlib.contextmanager
def creditor(build, *invoices, first=FIRST, policy="us-commercial"):
    with Ledger(build) as ledger:
        if policy != "us-commercial":
            policy = str(write(ledger, "policy.yaml", policy))
        ledger.tally("init", "acme", "--policy", policy, "--address", f"127.0.0.1:{ledger['acme'].port}",
                     "--first-day", first, "--dir", "acme")
        ledger["acme"].start()
        wait_until(ledger["acme"].status, 60, "the node")
        write(ledger, "in.csv", HEAD + "".join(invoices))
        ledger.tally("import", "in.csv", "--suggest-map", "--policy", "us-commercial", "--currency", "USD", "--out", "in.yaml")
        ledger.tally("import", "in.csv", "--map", "in.yaml")
        yield ledger


def write(ledger, name, text):
    path = pathlib.Path(ledger.base, name)
    path.write_text(text, encoding="utf-8")
    return path


def same(found, wanted, what):
    expect(found == wanted, f"{what}: {found}, not {wanted}")


def listed(ledger):
    return sorted((row["number"], row["kind"]) for row in ledger.tally("work", "--json"))


def steps(ledger):
    return {row["number"]: (row.get("next_step"), row.get("waits_for"), row.get("waits_until"))
            for row in ledger.tally("work", "next", "--json")}


def export(ledger, way="letters"):
    found = ledger.tally("work", "--for", way, "--json")
    return ({row["customer"]: row for row in found[way]},
            {number: row["reason"] for row in found["left_out"] for number in row["numbers"]})


def done(ledger, rows, *more, head=("reference", "result"), code=0):
    text = io.StringIO()
    csv.writer(text).writerows((head, *rows))
    return ledger.tally("work", "done", str(write(ledger, "results.csv", text.getvalue())), *more, code=code)


def submit(ledger, entry, number, day, *fields):
    ledger.tally("submit", entry, "--case", number, "--date", day, *(word for field in fields for word in ("--set", field)))


def close(ledger, day):
    ledger.tally("day", "close", "--until", day)


def arrival(build):
    """A late debt is listed at once, once, and waits for its letter."""
    schedule = pathlib.Path(EXAMPLES, "schedules", "invoices.yaml").read_text(encoding="utf-8")
    schedule = schedule.replace("schedule: invoices", "schedule: us-commercial").replace("deadline: 14", "deadline: 21")
    with creditor(build, invoice("A1", "Alder", LATE_85, "900.00"), invoice("B1", "Birch", LATE_85, "800.00", street=""),
                  invoice("C1", "Cedar", LATE_85, "700.00"), policy=schedule) as ledger:
        same(listed(ledger), [("A1", "demand"), ("B1", "demand"), ("C1", "demand")], "on the day of arrival")
        letters, skipped = export(ledger)
        same((letters["Alder"]["pay_by"], skipped), ("2025-09-22", {"B1": "no address in the vault"}), "the first export")
        done(ledger, [(letters["Alder"]["reference"], "sent")])
        close(ledger, "2025-09-03")
        same(listed(ledger), [("B1", "demand"), ("C1", "demand")], "after the close")
        letters_again, skipped = export(ledger)
        same((letters_again, skipped["C1"]), ({}, "already exported for letters, no result yet"), "the second export")
        done(ledger, [(letters["Cedar"]["reference"], "sent")])
        same(steps(ledger)["A1"][1:], ("deadline", "2025-09-22"), "after the demand")
        shown = ledger.tally("case", "show", "B1", "--json")
        same((shown["next_step"], shown["next_step_on"], shown["waits_for"]), ("demand", FIRST, "task"), "case show")
        expect("submit RECORD" in ledger.tally("work", "--for", "letters"), "nothing says how to waive a step")
        submit(ledger, "RECORD", "B1", "2025-09-04", "act=demand", "note=no_address")
        same(listed(ledger), [], "after the waiver")


def amounts(build):
    """Only what is past due and undisputed, less credit."""
    debts = [("A1", "Alder", LATE_6, "600.00"), ("A2", "Alder", LATE_6, "5000.00"), ("A3", "Alder", "2025-09-08", "70.00"),
             ("A4", "Alder", "2025-12-01", "10.00"), ("A5", "Alder", "2025-08-30", "40.00"),
             ("B1", "Birch", LATE_6, "100.00"), ("B2", "Birch", "2025-12-01", "10.00"), ("C1", "Cedar", LATE_85, "1200.00")]
    with creditor(build, *(invoice(*debt) for debt in debts)) as ledger:
        submit(ledger, "DISPUTE_OPENED", "A2", FIRST, "dispute=d1", "regime=commercial", "reason=goods")
        submit(ledger, "PAYMENT", "A4", FIRST, "amount_minor=3500")
        submit(ledger, "PAYMENT", "B2", FIRST, "amount_minor=11000")
        submit(ledger, "SCHEDULE", "C1", "2025-05-01", f"rows={LATE_85},40000,0,0;2026-01-29,35000,0,0;2026-03-29,45000,0,0")
        close(ledger, FIRST)
        letters, skipped = export(ledger)
        same([letters["Alder"][key] for key in ("number", "asked", "others", "customer_credit", "together", "not_yet_due")],
             ["A1", "600.00", "A5 40.00 USD", "25.00", "615.00", "A3 70.00 USD"], "a letter about several invoices")
        same(skipped, {"B1": "the customer's credit covers what is due"}, "skipped")
        same([letters["Cedar"][key] for key in ("kind", "owed", "asked", "together")],
             ["demand", "1200.00", "400.00", "400.00"], "a letter about installments")
        done(ledger, [(letters["Cedar"]["reference"], "sent")])
        same([row["body"]["amount_minor"] for row in ledger.tally("case", "history", "C1", "--json")
              if row["type"] == "DEMAND_LETTER"], [40000], "the demand on record")
        aged = [ledger.tally("customer", "statement", "C1", "--until", day, "--json")["aging"][0] for day in (FIRST, "2026-01-29", "2026-01-30")]
        same([(row["current_minor"], row["days_61_90_minor"] + row["over_90_minor"], row["net_minor"]) for row in aged],
             [(80000, 40000, 120000), (80000, 40000, 120000), (45000, 75000, 120000)], "a loan's statements")
        same("The amount due was $400.00" in ledger.tally("case", "timeline", "C1"), True, "a step's amount")


def bounced(build):
    """A returned check leaves the due date, and the steps go on one at a time."""
    with creditor(build, invoice("A1", "Alder", LATE_6, "600.00")) as ledger:
        done(ledger, [(export(ledger)[0]["Alder"]["reference"], "sent")])
        ledger.tally("pay", "A1", "600", "--date", FIRST)
        close(ledger, "2025-10-31")
        ledger.tally("pay", "reverse", "A1", "--reason", "bounced", "--date", "2025-11-01")
        close(ledger, "2025-11-02")
        row = ledger.tally("customer", "show", "Alder", "--json")["invoices"][0]
        same((row["due_on"], row["days_past_due"]), (LATE_6, 69), "after the reversal")
        same([(row["kind"], row["due_on"] >= "2025-11-01") for row in ledger.tally("work", "--json")],
             [("reminder", True)], "the next step")


def customers(build):
    """What concerns a customer and not one invoice: links, returned mail, credit and promises."""
    debts = [("A1", "Alder", LATE_6, "100.00"), ("L1", "Larch", LATE_6, "900.00", "7 Other Rd"),
             ("L2", "Larch", "2025-08-31", "5.00", "7 Other Rd"),
             ("B1", "Birch", LATE_6, "200.00"), ("B2", "Birch", "2025-09-10", "20.00"),
             ("C1", "Cedar", LATE_6, "300.00"), ("C2", "Cedar", "2025-09-10", "30.00"),
             ("D1", "Dogwood", LATE_6, "40.00"), ("D2", "Dogwood", LATE_6, "50.00"),
             ("E1", "Elm", LATE_6, "10.00"), ("E2", "Elm", "2025-12-01", "10.00")]
    with creditor(build, *(invoice(*debt) for debt in debts)) as ledger:
        ledger.tally("customer", "link", "Alder", "Larch")
        submit(ledger, "PAYMENT", "E2", FIRST, "amount_minor=5000")
        expect("customer apply" in " ".join(ledger.tally("work").split()), "nothing says that credit covers Elm")
        letters, _ = export(ledger)
        same([letters["Alder"][key] for key in ("name", "street", "together")],
             ["Alder Tools LLC", "12 Example St", "1005.00"], "linked customers, with an invoice one day late")
        same(ledger.tally("customer", "show", "Alder", "--json")["name"], "Alder Tools LLC", "customer show")
        said = done(ledger, [(row["reference"], "sent", "09/01/2025") for row in letters.values()],
                    head=("reference", "result", "date"), code=8)
        same(" ".join(said.split()).count("two different dates"), 1, "messages about the order of dates")
        done(ledger, [(letters["Birch"]["reference"], "returned"), (letters["Cedar"]["reference"], "sent"),
                      (letters["Dogwood"]["reference"], "PTP 90 by 2025-09-02")], "--date", FIRST)
        same([row["outcome"] for row in ledger.tally("customer", "show", "Birch", "--json")["contacts"]], ["returned"], "contacts")
        close(ledger, "2025-09-08")
        letters, skipped = export(ledger)
        expect("Birch" not in letters and "returned" in skipped["B2"], f"to an address that is wrong: {letters} {skipped}")
        same([letters["Cedar"][key] for key in ("kind", "asked", "together", "not_yet_due")],
             ["predue_reminder", "0.00", "300.00", "C2 30.00 USD"], "a reminder before the due date, beside a late debt")
        same({row["customer"]: row["broken_promises"] for row in ledger.tally("report", "call-first", "--json")}["Dogwood"], 1,
             "one promise over two invoices")


def replies(build):
    """A promise, a dispute and "says paid" each pause the steps.  The dispute is listed until it is answered."""
    debts = [("A1", "Alder", LATE_6, "1000.00"), ("A2", "Alder", LATE_6, "300.00"), ("B1", "Birch", LATE_6, "200.00"),
             ("C1", "Cedar", LATE_6, "400.00"), ("D1", "Dogwood", LATE_6, "500.00"), ("E1", "Elm", LATE_6, "600.00")]
    with creditor(build, *(invoice(*debt) for debt in debts)) as ledger:
        reference = {name[0]: row["reference"] for name, row in export(ledger)[0].items()}
        for result, reason in (("promise to pay", "needs an amount and a date"), ("ptp EUR 5 by 2025-09-20", "not an amount in USD"),
                               ("PTP 5 by 2025-08-20", "before the day"), ("disputed 50.00", "write the result alone")):
            said = done(ledger, [(reference["A"], result)], "--date", FIRST, code=8)
            expect(reason in " ".join(said.split()), f"'{result}': {said}")
        head = ("reference", "result", "Promise Amount", "Promise Date")
        rows = [(reference["A"], "Promise to pay $1,100.00 by 2025-09-20", "", ""), (reference["B"], "DISPUTED", "", ""),
                (reference["C"], "says_paid", "", ""), (reference["D"], "Says paid.", "", ""),
                (reference["E"], "PTP", "600", "09/20/2025")]
        words = ("--date", FIRST, "--says-paid-days", "12")
        done(ledger, rows, *words, head=head)
        same([ledger.tally("case", "show", number, "--json")["promise_minor"] for number in ("A1", "A2", "E1")],
             [100000, 10000, 60000], "promised")
        same({number: step[1:] for number, step in steps(ledger).items() if number[1] == "1"},
             {"A1": ("promise", "2025-09-20"), "B1": ("dispute", None), "C1": ("says_paid", "2025-09-13"),
              "D1": ("says_paid", "2025-09-13"), "E1": ("promise", "2025-09-20")}, "the reasons to wait")
        submit(ledger, "PAYMENT", "A1", FIRST, "amount_minor=5000")
        submit(ledger, "PAYMENT", "D1", FIRST, "amount_minor=50000")
        same(done(ledger, rows, *words, "--json", head=head)["sent"], 0, "entries of the same file again")
        close(ledger, "2025-09-12")
        dispute = ("B1", "dispute_answer")
        same(listed(ledger), [dispute], "during the pause")
        close(ledger, "2025-09-13")
        same(listed(ledger), [dispute, ("C1", "call"), ("C1", "reminder")], "after the pause")
        call = export(ledger, "calls")[0]["Cedar"]["reference"]
        done(ledger, [(call, "no answer")])
        same(listed(ledger), [dispute, ("C1", "reminder")], "after an unanswered call")
        close(ledger, "2025-09-14")
        done(ledger, [(export(ledger, "calls")[0]["Cedar"]["reference"], "will pay 400 on 2025-09-30")])
        same(listed(ledger), [dispute], "after a promise by phone")
        close(ledger, "2025-09-22")
        same({item[0] for item in listed(ledger) if item != dispute}, {"A1", "A2", "E1"}, "after broken promises")


def catch_up(build):
    today = datetime.date.today()
    with creditor(build, invoice("A1", "Alder", LATE_6, "600.00"), first=str(today - datetime.timedelta(3))) as ledger:
        expect("day close --catch-up" in ledger.tally("work"), "the list does not warn of open days")
        ledger.tally("day", "close", "--catch-up", "--until", str(today), code=2)
        results = [ledger.tally("day", "close", "--catch-up", "--json") for _ in range(2)]
        said = subprocess.run([ledger.tally_path, "day", "close", "--json"], env=ledger.environment, capture_output=True,
                              text=True, timeout=COMMAND_SECONDS, check=True).stderr
        if today == datetime.date.today():
            same(results, [{"days_closed": days, "business_date": str(today - datetime.timedelta(1))} for days in (3, 0)], "closed")
            expect("before it is over" in said, f"today is closed without a warning: {said}")


def many_pages(build):
    """The node reads one page of people while another is taken, and each letter still has its own."""
    people = range(600)
    rows = (invoice(f"M-{i}", f"C{i}", LATE_6, f"{100 + i}.00", street=f"{i + 1} Example St" if i % 100 else "") for i in people)
    with creditor(build, *rows) as ledger:
        close(ledger, FIRST)
        letters, skipped = export(ledger)
        same({name: (row["number"], row["street"], row["owed"]) for name, row in letters.items()},
             {f"C{i}": (f"M-{i}", f"{i + 1} Example St", f"{100 + i}.00") for i in people if i % 100}, "the letters")
        same(skipped, {f"M-{i}": "no address in the vault" for i in people if i % 100 == 0}, "the debts without a letter")


def moved_due_date(build):
    """A reminder before the due date is for that date alone, whether or not the debt was late in between."""
    debts = [("A1", "Alder", "2025-09-09"), ("B1", "Birch", "2025-09-14"), ("C1", "Cedar", "2025-09-14")]
    with creditor(build, *(invoice(*debt, "100.00") for debt in debts)) as ledger:
        close(ledger, "2025-09-11")
        same(listed(ledger), [("B1", "predue_reminder"), ("C1", "predue_reminder")], "before the move")
        for number in ("A1", "B1"):
            ledger.tally("due", number, "2025-11-10", "--date", "2025-09-12")
        same(listed(ledger), [("C1", "predue_reminder")], "after the move")


def list_ahead(build):
    """A list's differences count from its day, also while earlier days are still open."""
    with creditor(build, invoice("A1", "Alder", "2025-09-30", "100.00")) as ledger:
        write(ledger, "open.csv", "Invoice No,Customer No,Invoice Date,Due Date,Open Balance\n"
                                  "A1,Alder,2025-05-01,2025-09-30,90.00\nCM1,Alder,2025-09-15,,-5.00\n")
        ledger.tally("reconcile", "open.csv", "--as-of", "2025-09-20", "--yes")
        close(ledger, "2025-09-21")
        for day, owed in (("2025-09-10", 10000), ("2025-09-20", 8500)):
            rows = ledger.tally("report", "aging", "--by", "invoice", "--until", day, "--json")
            same([row["net_minor"] for row in rows if row["total"]], [owed], f"owed on {day}")


def next_steps(build, _rng):
    for part in (arrival, amounts, bounced, customers, replies, catch_up, many_pages, moved_due_date, list_ahead):
        part(build)
