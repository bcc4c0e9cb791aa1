"""An agency's lists: placements, validation notices, time-barred debts, email, offers, disputes and complaints."""
import csv
import io
import itertools

from agencies import Agencies, after, same
from consortium import MEMBERS, expect, wait_until

AGENCY = "agency-a"
CITIES = {"TX": ("Austin", "78701", "512"), "CA": ("Fresno", "93721", "559"), "NM": ("Santa Fe", "87501", "505"),
          "WA": ("Seattle", "98101", "206")}


def debt(number, first_name, state, due, **more):
    city, postcode, area = CITIES[state]
    own = 100 + ord(first_name[0])
    return {"number": number, "customer_number": f"C-{first_name}", "first_name": first_name, "surname": "Example",
            "street": f"{own} Elm Street", "city": city, "state": state, "zip": postcode, "phone": f"{area}-555-0{own}",
            "email": f"{first_name.lower()}@example.com", "ssn": f"666-11-1{own}", "born": "1970-01-01", "due": due,
            "amount": "700.00", "place": f"US-{state}", "creditor_name": "First Example Bank", **more}


DEBTS = [debt("A1", "Ann", "TX", "2025-08-01", street2="Apt 4", joint="J-1", joint_first_name="Joe", joint_surname="Other",
              joint_street="9 Oak Street", joint_city="Waco", joint_state="TX", joint_zip="76701"),  # charged off at once
         debt("B1", "Bob", "CA", "2020-03-01"), debt("C1", "Cyd", "NM", "2019-01-01"), debt("D1", "Dee", "TX", "2026-01-05"),
         debt("E1", "Eve", "TX", "2026-01-05"), debt("F1", "Fay", "TX", "2026-01-05")]


def listed(ledger, *more):
    return sorted((row.get("number", ""), row["kind"]) for row in ledger.ask(AGENCY, "work", *more))


def placements(ledger):
    ledger.load(DEBTS)
    said = ledger.enter("creditor", "placement", "offer", "A1", AGENCY, "--terms", "by-ag", code=2).stderr
    expect("no commission terms called 'by-ag'" in " ".join(said.split()), said)
    for one in DEBTS:
        ledger.enter("creditor", "placement", "offer", one["number"], AGENCY, "--terms", "by-age")
    expect("no agency has" in ledger.enter("creditor", "placement", "offer", "A1", AGENCY, code=6).stderr, "a second offer")
    ledger.level("creditor", AGENCY)
    same({row["since"] for row in ledger.ask(AGENCY, "work", "approvals")}, {ledger.today}, "the day of the offers")
    rejected = ledger.ask("creditor", "case", "show", "F1")["case"]
    ledger.enter(AGENCY, "placement", "reject", rejected)
    same(len(ledger.ask(AGENCY, "placement", "accept", "--all", "--date", ledger.today)["entries"]), 5, "accepted offers")
    for one in DEBTS[:5]:
        wait_until(lambda n=one["number"]: ledger.run(AGENCY, "vault", "get", n, "--purpose", "test", code=None).returncode == 0,
                   60, "the consumer's data")
    ledger.morning(after(ledger.today, 2))
    same(ledger.ask(AGENCY, "case", "show", "A1")["stage"], "charged_off", "the older debt")
    same(listed(ledger), [(number, "notice") for number in ("A1", "B1", "C1", "D1", "E1")], "after the placement")


def time_barred(ledger):
    for words in (("work",), ("work", "next"), ("query",)):
        same({row["number"] for row in ledger.ask(AGENCY, *words) if row.get("time_barred") == "yes"}, {"B1", "C1"}, words)
    same([ledger.ask(AGENCY, "case", "show", n).get("time_barred") for n in ("A1", "B1")], [None, "yes"], "case show")
    expect("time-barred" in ledger.run(AGENCY, "work").stdout, "the table does not mark time-barred debts")


def notices(ledger):
    said = ledger.run(AGENCY, "work", "--for", "letters").stderr
    expect("lack your mailing address" in said and "requires your mailing address" in said, f"the preview said: {said}")
    ledger.run(AGENCY, "letterhead", "--name", "North Recovery LLC", "--address", "PO Box 12, Tulsa, OK 74101")
    ledger.run(AGENCY, "letterhead", "--state", "New Mexico", "--disclosure", "x", code=2)
    ledger.run(AGENCY, "letterhead", "--state", "US-NM", "--disclosure", "Too old for {creditor} to sue.")
    text = ledger.run(AGENCY, "work", "--for", "letters", "--csv").stdout
    rows = {row["name"]: row for row in csv.DictReader(io.StringIO(text))}
    ann, joe = rows["Ann Example"], rows["Joe Other"]
    same([ann[key] for key in ("street2", "joint_debtors", "collector", "collector_address", "creditor", "original_creditor",
                               "number", "itemised_on", "itemised", "owed", "dispute_by", "time_barred")],
         ["Apt 4", "Joe Other", "North Recovery LLC", "PO Box 12, Tulsa, OK 74101", "First Example Bank",
          "First Example Bank", "A1", "2025-07-02", "700.00", "700.00", "2026-04-11", ""], "a validation notice")
    same((joe["street"], joe["street2"], joe["joint_debtors"]), ("9 Oak Street", "", "Ann Example"), "the joint debtor's")
    expect(ann["rights"].count("April 11, 2026") == 3 and "This is not my debt." in ann["prompts"]
           and "North Recovery LLC is a debt collector" in ann["collector_statement"], f"its statements: {ann}")
    same(ann["prompts"].split(" | "),  # 12 CFR 1006.34(c)(4) prescribes these words and their order
         ["How do you want to respond?", "Check all that apply:", "I want to dispute the debt because I think:",
          "This is not my debt.", "The amount is wrong.", "Other (please describe on reverse or attach additional information).",
          "I want you to send me the name and address of the original creditor."], "its prompts")
    expect("North Recovery LLC may report it" in rows["Bob Example"]["time_barred_disclosure"], "California's disclosure")
    same(rows["Cyd Example"]["time_barred_disclosure"], "Too old for First Example Bank to sue.", "the agency's own words")
    ledger.run(AGENCY, "work", "done", ledger.write("letters.csv", text))
    same(listed(ledger), [], "after the notices")
    same(ledger.ask(AGENCY, "case", "show", "A1")["validation_until_on"], ann["dispute_by"], "the contract's period")
    same([row["body"]["debtor"] for row in ledger.ask(AGENCY, "case", "history", "A1") if row["type"] == "VALIDATION_NOTICE"],
         [0, 1], "the debtors who got a notice")


def disputes(ledger):
    day = ledger.today
    ledger.enter(AGENCY, "dispute", "D1", "--written", "--ref", "d-1")
    ledger.enter(AGENCY, "dispute", "creditor", "D1")
    ledger.enter(AGENCY, "dispute", "E1", "--regime", "fcra_direct", "--ref", "e-1")
    ledger.enter(AGENCY, "complaint", "B1", "--from", "cfpb")
    ledger.enter(AGENCY, "complaint", "B1", "--from", "cfpb")
    ledger.enter(AGENCY, "complaint", "B1", "--from", "cfpb", "--answer-by", after(day, 3), code=6)
    same([(row["kind"], row["number"], row.get("deadline_on"), row.get("ref")) for row in ledger.ask(AGENCY, "work")],
         [("complaint", "B1", after(day, 15), f"cfpb-{day}"), ("dispute_answer", "D1", None, "d-1"),
          ("dispute_answer", "D1", None, None), ("dispute_answer", "E1", after(day, 29), "e-1")], "what is to be answered")
    ledger.enter(AGENCY, "dispute", "verify", "E1", code=3)
    ledger.enter(AGENCY, "dispute", "verify", "D1")
    ledger.enter(AGENCY, "dispute", "resolve", "E1", "rejected")
    ledger.enter(AGENCY, "placement", "return", "B1", "uncollectible")
    ledger.morning(after(day, 12))
    expect("must be done by" in ledger.run(AGENCY, "work").stderr, "no warning of a deadline")
    same(listed(ledger, "--kind", "complaint", "--kind", "dispute_answer"), [("B1", "complaint")], "after the return")
    ledger.enter(AGENCY, "complaint", "answer", "B1")
    same(listed(ledger, "--kind", "complaint"), [], "after the answer")


def calls_and_email(ledger):
    calls, skipped = ledger.export(AGENCY, "calls")
    same(sorted(row["number"] for row in calls), ["A1", "C1", "D1", "E1"], f"the first calls, without {skipped}")
    ledger.done(AGENCY, [(row["reference"], "no_answer", row["call_from"]) for row in calls])
    ledger.submit(AGENCY, "CONSENT", "D1", scope="email")
    ledger.morning(after(ledger.today, 1))
    same(listed(ledger), [], "the day after unanswered calls")
    ledger.morning("2026-04-15")
    emails, skipped = ledger.export(AGENCY, "email")
    same(([row["number"] for row in emails], skipped["E1"][:5]), (["D1"], "RF-12"), "email where it is allowed")
    ledger.done(AGENCY, [(emails[0]["reference"], "sent")], code=8)  # it needs its time
    ledger.done(AGENCY, [(emails[0]["reference"], "sent", emails[0]["send_from"])])
    ledger.done(AGENCY, [(emails[0]["reference"], "bounced")])
    expect("returned" in ledger.export(AGENCY, "email")[1]["D1"], "a bounced address is used again")
    ledger.enter(AGENCY, "submit", "VAULT_PUT", "--case", "D1", "--set", "version=1", "--set", "commitment=" + "ab" * 32, code=6)
    expect("returned" in ledger.export(AGENCY, "email")[1]["D1"], "a correction that was denied counts as a new address")
    letters, _ = ledger.export(AGENCY, "letters")
    same(sorted(row["number"] for row in letters), ["A1", "C1", "D1", "E1"], "letters for the rest")
    ledger.done(AGENCY, [(row["reference"], "sent") for row in letters])


def offers(ledger):
    found = {}
    while len(found) < 4:
        expect(ledger.today < "2026-08-01", f"offers only for {sorted(found)}")
        ledger.morning(after(ledger.today, 20))
        letters, _ = ledger.export(AGENCY, "letters")
        found = {row["number"]: row for row in letters if row["kind"] == "settlement_offer"}
        if letters:
            ledger.done(AGENCY, [(row["reference"], "sent") for row in letters])
    same((found["D1"]["offer"], found["D1"]["pay_by"]), ("560.00", after(ledger.today, 30)), "an offer")
    ledger.enter(AGENCY, "pay", "D1", "560.00")
    ledger.enter(AGENCY, "settle", "E1", "100.00", after(ledger.today, 5), code=6)  # below the policy's limit
    ledger.enter(AGENCY, "settle", "E1", "450.00", after(ledger.today, 5))
    ledger.enter(AGENCY, "pay", "E1", "450.00")
    ledger.enter(AGENCY, "settle", "C1")
    ledger.level(AGENCY, "creditor")
    same([ledger.ask("creditor", "case", "show", n)["stage"] for n in ("D1", "E1", "C1")], ["settled", "settled", "resolution"],
         "after the offers")


def recall(ledger):
    def announced():
        return [row["about"] for row in ledger.ask(AGENCY, "work", "approvals") if row["what"] == "recall announced"]

    ledger.enter("creditor", "placement", "recall", "A1", "--announce")
    ledger.level("creditor", AGENCY)
    same(announced(), ["A1"], "the announced recalls")
    ledger.enter(AGENCY, "placement", "keep", "A1")
    same(announced(), [], "after the objection")
    ledger.enter("creditor", "placement", "recall", "A1")
    same(ledger.ask("creditor", "case", "show", "A1")["holder"], "creditor", "after the recall")


def several_debts(ledger):
    """Walt's debts are placed on three days, in a state that allows him three contacts a week.  Ned is in Chapter 7."""
    def place(*numbers):
        for number in numbers:
            ledger.enter("creditor", "placement", "offer", number, AGENCY)
        ledger.level("creditor", AGENCY)
        ledger.enter(AGENCY, "placement", "accept", "--all")
        for number in numbers:
            wait_until(lambda n=number: ledger.run(AGENCY, "vault", "get", n, "--purpose", "test", code=None).returncode == 0,
                       60, "the consumer's data")

    def work(day, *ways):
        ledger.morning(after(start, day))
        skipped = {}
        for way in ways:
            rows, left = ledger.export(AGENCY, way)
            skipped.update(left)
            done.extend((day, row["name"], row["kind"]) for row in rows)
            if rows:
                ledger.done(AGENCY, [(row["reference"], *(("voicemail", row["call_from"]) if way == "calls" else ("sent",)))
                                     for row in rows])
        return skipped

    def days(name, kind):
        return [day for day, *what in done if what == [name, kind]]

    start, done, due = ledger.today, [], after(ledger.today, -70)
    ledger.load([*(debt(f"W{n}", "Walt", "WA", due) for n in (1, 2, 3)),
                 debt("N1", "Ned", "TX", due, joint="J-2", joint_first_name="Nell", joint_surname="Other",
                      joint_phone="512-555-0199")])
    place("W1", "N1")
    work(1)
    place("W2")
    work(2, "letters")
    place("W3")
    work(3, "letters")
    work(4, "letters")
    ledger.enter(AGENCY, "person", "report", "N1", "bankrupt", "--chapter", "7")
    for day in range(13, 19):
        work(day, "calls")
    calls = days("Walt Example", "call")
    expect(len(calls) >= 2 and all(b - a >= 4 for a, b in itertools.pairwise(calls)), f"Walt was called on the days {calls}")
    same([sum(row["type"] == "CONTACT_ATTEMPT" for row in ledger.ask(AGENCY, "case", "history", n)) for n in ("W1", "W2", "W3")],
         [len(calls)] * 3, "the calls on each debt that they named")
    expect(days("Nell Other", "call") and not days("Ned Example", "call"), f"the co-debtor's calls: {done}")
    ledger.morning(after(start, 24))
    for number in ("W1", "W2", "W3"):  # each debt is within the limit, and Walt is not
        ledger.submit(AGENCY, "NOTICE", number, kind="reminder", channel="letter")
        ledger.morning(after(ledger.today, 1))
    expect("for all debts together" in ledger.export(AGENCY, "calls")[1].get("W1", ""), "a fourth contact in a week")
    for day in range(43, 49):
        skipped = work(day, "letters")
    same((len(days("Walt Example", "reminder")), len(days("Nell Other", "reminder"))), (1, 1), f"reminders in {done}")
    expect("asked for this debt" in skipped["W3"], f"the reason: {skipped}")


def agency_day(build, rng):
    """An agency's lists: placements, notices, time-barred debts, email, offers, disputes, complaints."""
    with Agencies(build, "2026-03-02", MEMBERS[:2]) as ledger:
        ledger.begin("US-TX", "US-CA", "US-NM", "US-WA")
        for part in (placements, time_barred, notices, disputes, calls_and_email, offers, recall, several_debts):
            part(ledger)
        same(ledger.violations(), [], "violations")
