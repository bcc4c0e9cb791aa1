"""Each operation that a command is made from gives the same refusals, warnings and records as a command, a route and a form.

One story is told three times, each time on debts of its own.  Every such command needs a step that it records, and every
such operation one that it refuses.
"""
import dataclasses
import itertools
import json
import re
import shlex

from agencies import Agencies, after, same
from consortium import MEMBERS, expect
from paging import Form, sign_in
from serving import Creditor, Server, today
from test_agency_day import debt

AGENCY = "agency-a"
WAYS = ("command", "api", "page")
# They name a debt, or follow from its id, from a reference or from the order of the three stories.
OWN = {"case", "number", "customer", "ref", "payment", "dispute", "from_case", "to_case", "subject", "commitment", "key"}


@dataclasses.dataclass
class Step:
    """`args` are the API's, and give the form's fields too.  {A}, {B} and {C} are invoices of the customer {K}."""

    line: str
    args: dict
    refused: str = ""  # what all three say, without recording anything
    warned: str = ""  # what all three say after recording it
    doubted: str = ""  # the page asks first; the others record it and warn
    form: str = ""  # the end of its path, if the operation has several
    fields: dict = dataclasses.field(default_factory=dict)  # what the form takes otherwise; None: nothing
    member: str = ""
    unoffered: str = ""  # what the page says in place of its form, for a refusal that it foresees


def invoice(name, amount, **expected):
    person = {"name": "Zed Works {K}", "email": "ap.{K}@example.com", "street": "12 Elm Street", "city": "Austin", "state": "TX",
              "zip": "78701", "date": today(-60)}
    return Step(f"invoice {name} {amount / 100:.2f} --due {today(-30)} --customer {{K}} --class consumer "
                + " ".join(f"--{key} '{value}'" for key, value in person.items()),
                {"number": name, "amount_minor": amount, "due_on": today(-30), "customer": "{K}", "debt_class": "consumer", **person},
                **expected)


def story():
    a, b, c, k = {"case": "{A}"}, {"case": "{B}"}, {"case": "{C}"}, {"customer": "{K}"}
    past, soon = today(-9), today(9)
    return [
        invoice("{A}", 10000), invoice("{B}", 50000), invoice("{C}", 90000),
        invoice("{A}", 20000, refused="amount"),

        Step(f"pay {{A}} 40 --date {soon}", a | {"amount_minor": 4000, "date": soon}, refused="in the future"),
        Step("pay {A} 40 --ref 'Jane Doe'", a | {"amount_minor": 4000, "ref": "Jane Doe"}, refused="is a name or an address"),
        Step("pay {A} $10,000 --method check --ref CHK-1", a | {"amount_minor": 1000000, "method": "check", "ref": "CHK-1"},
             doubted="10,000.00 USD is more than the 100.00 USD that is owed", fields={"amount_minor": "$10,000"}),
        Step("customer apply {K} {A}", k | {"invoices": ["{A}"]}, refused="is not an open invoice"),
        Step("customer apply {K} {C} {B} --amount 50", k | {"invoices": ["{C}", "{B}"], "amount_minor": 5000}),
        Step("customer refund {A} 20000", a | {"amount_minor": 2000000}, refused="has a credit of only 9,850.00 USD"),
        Step("customer refund {K} 4 --ref RF-4", k | {"amount_minor": 400, "ref": "RF-4"}),
        Step("customer refund-undo {K} --refund none", k | {"refund": "none"}, refused="has no refund with that reference"),
        Step("customer refund-undo {K} --refund RF-4", k | {"refund": "RF-4"}),
        Step("customer refund {K}", k),
        Step(f"pay {{B}} 10 --method cash --date {today(-61)} --ref CHK-2",
             b | {"amount_minor": 1000, "method": "cash", "date": today(-61), "ref": "CHK-2"},
             doubted="is before the invoice date"),
        Step("pay {B} 20 --method card --ref CHK-3", b | {"amount_minor": 2000, "method": "card", "ref": "CHK-3"},
             doubted=f"payment of 10.00 USD on {today(-61)} is already recorded"),
        Step(f"pay reverse {{B}} --ref CHK-3 --reason bounced --date {past}", b | {"payment": "CHK-3", "reason": "bounced", "date": past},
             refused="cannot be dated before its payment"),
        Step("pay reverse {B} --ref CHK-3 --reason bounced", b | {"payment": "CHK-3", "reason": "bounced"}),
        Step(f"credit {{B}} 5 --date {soon}", b | {"amount_minor": 500, "date": soon}, refused="in the future"),
        Step("credit {B} '5 USD' --reason insurance", b | {"amount_minor": 500, "reason": "insurance"}, fields={"amount_minor": "5 USD"}),
        Step("credit {B} 3 --ref CM-3", b | {"amount_minor": 300, "ref": "CM-3"}, fields={"reason": "goodwill"}),
        Step("credit undo {B} --credit none", b | {"credit": "none"}, refused="has no credit with that reference"),
        Step("credit undo {B} --credit CM-3", b | {"credit": "CM-3"}),
        Step("write-off {B} 9000", b | {"amount_minor": 900000}, refused="is owed on"),
        Step("write-off {B} 7 --ref WO-1", b | {"amount_minor": 700, "ref": "WO-1"}),
        Step("write-off undo {B} --write-off none", b | {"write_off": "none"}, refused="has no write-off"),
        Step("write-off undo {B}", b),
        Step(f"due {{B}} {today(-99)}", b | {"due_on": today(-99)}, refused="before the invoice's own"),
        Step(f"due {{B}} {soon}", b | {"due_on": soon}),
        Step(f"promise {{B}} 9000 {soon}", b | {"amount_minor": 900000, "pay_by": soon}, refused="owes only"),
        Step(f"promise {{K}} 30 {soon}", k | {"amount_minor": 3000, "pay_by": soon}, warned="does not pause its reminders"),

        Step("dispute {B} 9000 --reason goods", b | {"amount_minor": 900000, "reason": "goods"}, refused="is more than the invoice"),
        Step("dispute {B} 70 --reason goods", b | {"amount_minor": 7000, "reason": "goods"}),
        Step("dispute verify {B}", b, refused="no such open FDCPA dispute"),
        Step("dispute resolve {B} rejected 5", b | {"outcome": "rejected", "amount_minor": 500}, refused="only an upheld dispute"),
        Step("dispute resolve {B} upheld 5", b | {"outcome": "upheld", "amount_minor": 500}),
        Step("dispute {B} --reason paid --regime fdcpa --written", b | {"reason": "paid", "regime": "fdcpa", "written": True}),
        Step("dispute verify {B}", b),
        Step(f"dispute creditor {{B}} --date {soon}", b | {"date": soon}, refused="in the future"),
        Step("dispute creditor {B}", b, warned="no validation notice is on record"),
        Step(f"complaint {{B}} --answer-by {past}", b | {"answer_by": past}, refused="the deadline is before"),
        Step("complaint {B} --from cfpb", b | {"from": "cfpb"}, fields={"from": None, "source": "cfpb"}),
        Step(f"complaint answer {{B}} --date {past}", b | {"date": past}, refused="came after that day"),
        Step("complaint answer {B}", b),
        Step(f"itemize {{C}} statement {past} 1", c | {"type": "statement", "itemized_on": past, "balance_minor": 100},
             refused="these amounts come to 1.00 USD"),
        Step(f"itemize {{C}} statement {past} 850", c | {"type": "statement", "itemized_on": past, "balance_minor": 85000}),
        Step(f"note {{B}} Called --date {soon}", b | {"text": "Called", "date": soon}, refused="in the future"),
        Step("note {B} 'Asked for a copy'", b | {"text": "Asked for a copy"}),

        Step(f"plan {{C}} --installments 121 --first {soon}", c | {"installments": 121, "first_on": soon},
             refused="must be a whole number from 1 to 120"),
        Step(f"loan {{C}} --rate 0.12 --installments 3 --first {soon}", c | {"rate": "0.12", "installments": 3, "first_on": soon},
             refused="less than one percent"),
        Step(f"loan {{C}} --rate 12 --installments 3 --first {soon}", c | {"rate": "12", "installments": 3, "first_on": soon}),
        Step(f"settle {{C}} 800 {past}", c | {"amount_minor": 80000, "pay_by": past}, refused="not in the past"),
        Step(f"settle {{C}} 800 {soon}", c | {"amount_minor": 80000, "pay_by": soon}),
        Step(f"plan {{B}} --installments 3 --first {soon} --every week --grace 2",
             b | {"installments": 3, "first_on": soon, "every": "week", "grace_days": 2}),
        Step(f"hold {{K}} --date {soon}", k | {"date": soon}, refused="in the future"),
        Step("hold {K} --kind hardship", k | {"kind": "hardship"}),
        Step("hold release {B} --kind hardship", b | {"kind": "hardship"}, refused="the hold is on all of the customer's debts"),
        Step("hold release {K} --kind hardship", k | {"kind": "hardship"}),
        Step("person address {B} 555", b | {"address": "555"}, refused="one phone number with its area code"),
        Step("person address {B} 512-555-0188 --source vendor", b | {"address": "512-555-0188", "source": "vendor"}),
        Step("person consent {B} 512-555-0188 email --how online", b | {"address": "512-555-0188", "use": "email", "how": "online"},
             refused="need a phone number", form="consent"),
        Step("person consent {B} 512-555-0188 texts --how online", b | {"address": "512-555-0188", "use": "texts", "how": "online"},
             form="consent"),
        Step("person hours {B} early", b | {"hours": "early"}, refused="06:00-07:30"),
        Step("person hours {B} 06:00-07:30", b | {"hours": "06:00-07:30"}, warned="does not cover 1 other open debt"),
        Step("person report {K} bankrupt --chapter 8", k | {"fact": "bankrupt", "chapter": 8}, refused="the chapter is 7, 9"),
        Step("person report {B} cease", b | {"fact": "cease"}, warned="does not cover 1 other open debt"),
        Step("person undo {K} bankrupt error", k | {"fact": "bankrupt", "reason": "error"}, refused="is not on record"),
        Step("person undo {B} cease ended", b | {"fact": "cease", "reason": "ended"}),
        Step("credit {C} 9000", c | {"amount_minor": 900000}, doubted="9,000.00 USD is more than the 850.00 USD that is owed",
             fields={"reason": "goodwill"}),
        Step("facts answer --case {B} --kind rent", b | {"kind": "rent"}),
        Step(f"facts answer --case {{B}} --incurred-on {soon}", b | {"incurred_on": soon}, refused="in the future"),
        Step(f"time-limit {{B}} {past}", b | {"until": past}),
        Step(f"time-limit {{B}} {soon}", b | {"until": soon}, refused="release that hold first"),
        Step(f"void {{B}} --date {soon}", b | {"date": soon}, refused="in the future"),
        Step("void {B} --keep-payments", b | {"keep_payments": True}),
    ]


def placement_story():
    def step(line, word, form, member="", refused="", unoffered="", **args):
        return Step(f"placement {line}", {"case": "{A}", "step": word, **args}, refused, form=form, member=member, unoffered=unoffered,
                    fields={} if form == "recall" else {"step": None})

    offer = step(f"offer {{A}} {AGENCY}", "offer", "place", agency=AGENCY)
    accept = step("accept {A}", "accept", "accept", AGENCY)
    return [step(f"offer {{A}} {AGENCY} --terms none", "offer", "place", refused="no commission terms", agency=AGENCY, terms="none"),
            offer, step("reject {A}", "reject", "decline", AGENCY), offer, step("recall {A}", "recall", "recall"), offer, accept,
            step("keep {A}", "keep", "keep", AGENCY, refused="whose recall was announced", unoffered="No recall is announced"),
            step("recall {A} --announce", "announce_recall", "recall"), step("keep {A}", "keep", "keep", AGENCY),
            step("return {A} skip", "return", "return", AGENCY, reason="skip")]


class Offers:
    """Where the programs say that each operation is offered."""

    def __init__(self, consortium):
        def said(*words):
            return json.loads(consortium.tool(*words).stdout)

        self.commands = {command["name"]: command["operation"] for subject in said("help", "--json")["subjects"]
                         for command in subject["commands"] if "operation" in command}
        self.routes = {route["operationId"]: path for path, methods in said("serve", "--openapi")["paths"].items()
                       for route in methods.values()}
        self.forms = [(page["operation"], page["path"]) for page in said("serve", "--pages") if "operation" in page]

    def command(self, step):
        return max((name for name in self.commands if step.line.startswith(name + " ")), key=len)

    def operation(self, step):
        return self.commands[self.command(step)]

    def form(self, step):
        """A case's own form, where the operation also has one for an account number."""
        paths = [path for name, path in self.forms if name == self.operation(step) and path.endswith(step.form)
                 and not path.endswith("/correct")]  # an agency's form for a credit: test_guest_browser.py
        [path] = [path for path in paths if "{id}" in path] or paths
        return path

    def check_covered(self, steps):
        """reading() covers the notes, and test_one_person.py the reports, which need a second owner."""
        recorded = {self.command(step) for step in steps if not step.refused} | {"note list", "person waiting", "person confirm", "person reject"}
        refused = {self.operation(step) for step in steps if step.refused} | {"list_notes", "list_waiting_reports", "confirm_report", "reject_report"}
        recorded |= {"person questions", "person answer"}  # they need two debtors who are alike: member/test_identity.c
        refused |= {"list_person_questions", "answer_person_question"}
        recorded |= {"questions", "answer"}  # they need lists that lag: member/test_certain_acts.c
        refused |= {"list_books_questions", "answer_books_question"}
        recorded |= {"person addresses"}  # it only reads: test_consent_histories.py
        refused |= {"list_addresses"}
        recorded |= {"engage", "engagements"}  # they have no form: test_parties.py
        refused |= {"change_engagement", "list_engagements"}
        recorded |= {"placement standing"}  # member/test_hosts.c and test_ten_steps.py
        refused |= {"accept_future_placements"}
        recorded |= {"placement scores"}  # it only reads: test_tiers.py
        refused |= {"list_placement_scores"}
        recorded |= {"placement ask", "placement requests", "placement answer"}  # they need guests: member/test_guest_work.c
        refused |= {"ask_client", "list_guest_requests", "answer_guest_request"}
        recorded |= {"mandate", "mandate propose", "mandate accept", "mandate end"}  # they name no debt: test_mandates.py
        refused |= {"list_mandates", "propose_mandate", "accept_mandate", "end_mandate"}
        recorded |= {"review", "review accept", "review undo"}  # they name a record: test_reviews.py
        refused |= {"list_reviews", "accept_entry", "undo_entry"}
        recorded |= {"overpaid", "overpaid refund"}  # the form is a button on Today: test_paid_twice.py
        refused |= {"list_overpayments", "refund_overpayment"}
        recorded |= {"month", "month close", "month reopen"}  # they name no debt: test_month_end_page.py
        refused |= {"get_months", "close_month", "reopen_month"}
        recorded |= {"invoice change"}  # it takes a file: member/test_invoice_fields.c and office/invoice.py
        refused |= {"change_invoice"}
        # They record nothing on the ledger: test_customer_pages.py
        recorded |= {f"customer {word}" for word in ("record", "add", "change", "contact", "assign", "remove")}
        refused |= {"get_customer_record", "add_customer", "update_customer", "set_customer_contact", "assign_customers", "remove_customer"}
        # They need further policies or a fee: tests/member/test_schedules.c and test_pages_settings.py
        recorded |= {"schedule list", "schedule add", "schedule assign", "days-off", "days-off set", "fee waive"}
        refused |= {"list_schedules", "add_schedule", "assign_schedule", "list_days_off", "set_days_off", "waive_fee"}
        recorded |= {"fee waive-wrong"}  # tests/member/test_books_reach.c
        refused |= {"waive_wrong_fees"}
        recorded |= {"deduction list", "deduction answer", "advice list", "advice remove"}  # they need a bank's files: member/test_remittances.c
        refused |= {"list_deductions", "answer_deduction", "list_advice", "remove_advice"}
        recorded |= {"metro2 delete-unknown"}  # tests/member/test_tradeline_facts.c
        refused |= {"delete_unknown_tradelines"}
        # They need the routine and many customers: tests/member/test_experiments.c and test_better_hour.py
        recorded |= {f"experiment {word}" for word in ("list", "plan", "start", "stop", "adopt", "arms")}
        refused |= {"list_experiments", "list_experiment_arms", *(f"{word}_experiment" for word in ("plan", "start", "stop", "adopt"))}
        recorded |= {"license list", "license set", "wording list", "wording set"}  # they name no debt: member/test_states.c
        refused |= {"list_licenses", "set_license", "list_state_wording", "set_state_wording"}
        recorded |= {f"guest {word}" for word in ("invite", "list", "terms", "link", "end")}  # they name no debt: test_guests.py
        refused |= {"invite_guest", "list_guests", "change_guest", "renew_guest_link", "end_guest"}
        recorded |= {"facts"}  # it only reads: member/test_debt_intake.c
        refused |= {"list_missing_facts"}
        recorded |= {"law states", "work blocked"}  # member/test_state_tables.c
        refused |= {"list_state_tables", "list_blocked"}
        # They record nothing on the ledger: member/test_gate.c and test_waiting_entries.c
        recorded |= {"automation", *(f"automation {word}" for word in ("stop", "start", "allow", "dismiss", "sign"))}
        refused |= {"list_automation_holds", "switch_automation", "override_automation_hold", "dismiss_waiting_entries",
                    "sign_restore_step"}
        recorded |= {"brand", "brand set"}  # they record nothing on the ledger: office/written.py
        refused |= {"get_brand", "set_brand"}
        # They need staff or a sender: member/test_desk.c and agency_office/desk.py
        recorded |= {"work queue", "callback", "callback cancel", "debit script"}
        refused |= {"list_call_queue", "set_callback", "cancel_callback", "get_debit_script"}
        recorded |= {"person export"}  # it records nothing: member/test_privacy.c
        refused |= {"export_person"}
        # They need staff: member/test_collectors.c
        recorded |= {"collectors", *(f"collectors {word}" for word in ("rule", "remove", "away", "assign"))}
        refused |= {"list_collectors", "assign_collectors", "add_collector_rule", "remove_collector_rule", "set_collector_absence"}
        recorded |= {"suit", "suit record"}  # they need a debt past its demand: member/test_suits.c
        refused |= {"get_suit", "record_suit_step"}
        recorded |= {"campaign list", "campaign start", "campaign stop"}  # they need old debts: member/test_campaigns.c
        refused |= {"list_campaigns", "start_campaign", "stop_campaign"}
        # They record nothing on the ledger: member/test_forecast.c and test_forecast_pages.py
        recorded |= {"learn", *(f"learn {word}" for word in ("show", "scores", "habits", "models", "forget"))}
        refused |= {"learn", "get_learning", "list_predictions", "list_payment_habits", "list_models", "forget_past_invoices"}
        recorded |= {"scrub list", "scrub answer"}  # member/test_scrub.c and agency_office/scrub.py
        refused |= {"get_scrub_list", "record_scrub"}
        # They need a sender: member/test_outbox.c and office/outbox.py
        elsewhere = {command for command in self.commands if command.split()[0] in ("outbox", "skip")}
        # They have no route, and need books: member/test_mirror.c, books/acceptance.py and office/your_books.py
        elsewhere |= {command for command in self.commands if command.split()[0] == "connect"}
        # They only read, at an agency: agency_office/file.py and month_end.py
        elsewhere |= {command for command in self.commands if command.split()[0] in ("file", "trust")}
        # They need a menu, a debit or a card payment: test_portal_plans.py, member/test_debits.c and test_portal_cards.py
        elsewhere |= {"plan show", "plan change", "plan move", "plan end", "debit revoke", "debit cancel"}
        # They need a buyer, and name a portfolio: test_sale.py
        elsewhere |= {f"sale {word}" for word in ("offer", "list", "show", "accept", "decline", "withdraw", "forward")}
        # They need a bureau and a reported month: test_delivery.py, test_bureau_disputes.py and test_bureau_pages.py
        elsewhere |= {f"metro2 {word}" for word in ("send", "files", "tradelines", "accept", "reject", "rejections", "search", "tradeline",
                                                    "furnishers", "document", "block", "rescind", "barred", "certify", "proof")}
        elsewhere |= {"card list", "card refund", "card close"}
        elsewhere |= {"customer link", "customer unlink", "person moved"}  # test_everyday.py and test_two_places.py
        elsewhere |= {"customer limit"}  # it records nothing on the ledger: test_owner_pages.py
        elsewhere |= {"bank assign", "bank aside", "bank undo"}  # they need a receipt: test_bank_day.py and member/test_returns.c
        elsewhere |= {"bank inbox", "bank list", "customer list"}  # they only read
        elsewhere |= {"work next", "work approvals", "work tasks", "totals", "send waiting", "send replies"}  # they only read
        elsewhere |= {"block list", "block show", "record list", "record show"}  # they only read: member/test_ledger.c
        elsewhere |= {"case show", "case history", "erasure list", "send log", "vault list"}  # they only read
        elsewhere |= {"send stop", "send start"}  # they record nothing on the ledger: member/test_messages.c and test_send.py
        elsewhere |= {"send undo"}  # it needs a reply that the assistant acted on: test_assistant_collector.py
        elsewhere |= {"vault withdraw"}  # it needs a document: test_documents.py
        recorded |= elsewhere
        refused |= {self.commands[command] for command in elsewhere}
        same(self.commands.keys() - recorded, set(), "commands without a step that they record")
        same(set(self.commands.values()) - refused, set(), "operations without a step that they refuse")


@dataclasses.dataclass
class Answer:
    recorded: bool
    says: str  # the refusal or the warnings
    result: object = None


def filled(value, names):
    if isinstance(value, dict):
        return {key: filled(one, names) for key, one in value.items()}
    if isinstance(value, list):
        return [filled(one, names) for one in value]
    return value.format(**names) if isinstance(value, str) else value


def typed(name, value):
    if isinstance(value, list):
        return ", ".join(value)
    return f"{value / 100:.2f}" if name.endswith("_minor") else "true" if value is True else value and str(value)


class Desk:
    """A member's three ways to an operation.  `owner` is the desk that can read every debt."""

    def __init__(self, server, offers, owner=None):
        self.node, self.offers, self.owner = server.node, offers, owner or self
        self.client, self.staff, self.ids = server.client(), sign_in(server, "manager"), {}

    def case_id(self, name):
        if name not in self.ids:
            self.ids[name] = self.client.get(f"/v1/cases/{name}")["case"]
        return self.ids[name]

    def command(self, step, names):
        done = self.node.run(*shlex.split(step.line.format(**names)), json=True, check=False)
        result = json.loads(done.stdout)
        if done.returncode != 0:
            return Answer(False, result.get("error", {}).get("text", str(result)))
        return Answer(True, done.stderr, result)

    def api(self, step, names):
        reply = self.client.send("POST", self.offers.routes[self.offers.operation(step)], filled(step.args, names))
        body = reply.json
        if reply.status != 201:
            return Answer(False, body.get("detail", str(body)))
        return Answer(True, " ".join(body.pop("warnings")), body.get("data", body))

    def open_form(self, step, names):
        path, values = self.offers.form(step), filled(step.args, names)
        if "{id}" in path:
            scope = "case" if "case" in values else "customer"
            case = self.owner.case_id(values.pop("case", names.get("B")))
            values.pop("customer", None)
            path = path.format(id=case) + ("?from=customer" if scope == "customer" else "")
        page = self.staff.get(path)
        if any(field.get("name") == "scope" for field in page.main.all("input")):
            values["scope"] = scope
        values = {name: typed(name, value) for name, value in values.items()} | step.fields
        return page, {name: value for name, value in values.items() if value is not None}

    @staticmethod
    def send(page, values):
        page = Form(page, next(page.find("form", "Cancel").all("button")), values).send(None)
        expect(page.status in (200, 422), f"{page.path} gets {page.status}: {page.text[:500]}")
        return page, " ".join(one.text for one in page.root.all("p") if one.get("class") in ("banner bad", "banner warn"))

    def page(self, step, names):
        page, says = self.send(*self.open_form(step, names))
        if step.doubted:
            expect(page.status == 422, f"{step.line}: the page does not ask first: {says}")
            page, more = self.send(page, {"sure": "true"})
            same(more, "", f"{step.line}: the warning after the person has confirmed it")
        return Answer(page.status == 200, says)

    def records(self, names):
        """Without PERSON_MATCH, which the server writes in its own time, once a debt's personal data has arrived."""
        return [[(row["type"], row.get("date"), row.get("body")) for row in self.client.rows(f"/v1/cases/{name}/history")
                 if row["type"] != "PERSON_MATCH"]
                for key, name in names.items() if key != "K"]


def common(value):
    """What does not depend on whose debts the story was told on."""
    if isinstance(value, dict):
        return {key: common(one) for key, one in value.items() if key not in OWN or isinstance(one, list)}
    return [common(one) for one in value] if isinstance(value, list | tuple) else value


def take(desk, step, names_by_way, settle):
    answers = {}
    wanted = (step.refused or step.warned or step.doubted).lower()
    for way, names in names_by_way.items():
        if way == "page" and step.unoffered:
            page = desk.open_form(step, names)[0].has(step.unoffered)
            expect(not list(page.main.all("form")), f"{step.line}: the page has a form that would be refused")
            continue
        answer = answers[way] = getattr(desk, way)(step, names)
        settle(step)
        says = re.sub(r"\$([\d,]+\.\d\d)", r"\1 usd", " ".join(answer.says.lower().split()))  # as a page writes dollars
        expect(answer.recorded != bool(step.refused) and (wanted in says if wanted else not says), f"{step.line}, by the {way}: {answer}")
        expect(not re.search("[0-9a-f]{32}", says), f"{step.line}, by the {way}, names a debt by its id: {answer}")
        if step.member and answer.result:  # an agency learns the customer's number a moment after it accepts
            del answer.result["customer"]
    same(common(answers["api"].result), common(answers["command"].result), f"{step.line}: the API's result")


def tell(desks, steps, names_by_way, settle=lambda step: None):
    for step in steps:
        take(desks[step.member], step, names_by_way, settle)
    records = {way: common(desks[""].records(names)) for way, names in names_by_way.items()}
    for way in ("api", "page"):
        for ours, theirs in zip(records[way], records["command"], strict=True):
            for one, other in itertools.zip_longest(ours, theirs):
                same(one, other, f"a record of the {way}")


def reading(desk, names):
    notes = desk.node.ask("note", "list", names["B"])
    same(desk.client.rows("/v1/notes", case=names["B"], purpose="test"), notes, "the API's notes")
    desk.staff.get(f"/cases/{notes[0]['case']}?show=everything").has(notes[0]["text"])
    same(desk.node.run("note", "list", "nobody", check=False).returncode, 3, "the exit code for the notes of nobody")
    desk.client.get("/v1/notes", 404, case="nobody", purpose="test")


def twins(desk):
    """A form and an Idempotency-Key bring a new reference each time, which must not hide that an entry equals an earlier one."""
    names = {"A": "T-1", "K": "T"}
    desk.api(invoice("{A}", 10000), names)
    for step in (Step("credit {A} 5", {"case": "{A}", "amount_minor": 500}, fields={"reason": "goodwill"}),
                 Step("dispute {A} --reason goods", {"case": "{A}", "reason": "goods"}),
                 Step("complaint {A}", {"case": "{A}"})):
        desk.command(step, names)
        before = desk.records(names)
        page, says = desk.send(*desk.open_form(step, names))
        expect(page.status == 422 and "is already recorded" in says, f"{step.line}: the page does not ask: {says}")
        same(desk.records(names), before, f"the records after a second '{step.line}'")
        path = desk.offers.routes[desk.offers.operation(step)]
        warnings = desk.client.post(path, key=path, **filled(step.args, names))["warnings"]
        expect("is already recorded" in " ".join(warnings), f"{step.line}: the API warns {warnings}")


def closed(desk):
    """The page offers no form for these on a closed case, so the command and the API warn."""
    names = {"A": "Z-1", "K": "Z"}
    desk.api(invoice("{A}", 10000), names)
    case = desk.client.post("/v1/payments", case="Z-1", amount_minor=10000)["entries"][0]["case"]
    for word, path, more in (("dispute", "/v1/disputes", {"reason": "goods"}), ("hold", "/v1/holds", {"kind": "hardship"})):
        desk.staff.get(f"/cases/{case}/{word}").has("This invoice is closed")
        said = desk.node.run(word, "Z-1", check=False).stderr, json.dumps(desk.client.send("POST", path, {"case": "Z-1", **more}).json)
        expect(all("this case is closed" in one for one in said), f"{word} on a closed case: {said}")


def odd_texts(desk):
    """The exit codes that scripts have always got.  A lone surrogate stands for a byte that is not UTF-8."""
    desk.api(invoice("{A}", 10000), {"A": "Y-1", "K": "Y"})
    for code, *words in ((0, "pay", "Y-1\r", "1.00"), (0, "note", "list", "Y-1\t"),
                         (0, "plan", "Y-1", "--installments", "\n3", "--first", today(30)),
                         (2, "pay", "", "2.00"), (2, "pay", "Y-1", "2.00", "--ref", ""), (2, "pay", "Y-1", "2.00\udce9"),
                         (2, "note", "Y-1", "caf\udce9"), (2, "note", "Y-1", "two\nlines"),
                         (3, "pay", "Y-\udce9", "2.00"), (3, "pay", "Y" * 600, "2.00"),
                         (3, "pay", "reverse", "Y-1", "--reason", "error", "--ref", "a\tb"),
                         (3, "dispute", "resolve", "Y-1", "rejected", "--dispute", "d" * 65),
                         (4, "pay", "Y-1", "2.00", "--ref", "a\tb"), (4, "pay", "Y-1", "2.00", "--ref", "caf\udce9")):
        same(desk.node.run(*words, json=True, check=False).returncode, code, ascii(words))


def forbidden_offer(desk, ledger):
    """X-1 and X-2 are reopened without their customer's hold, so the contract takes an offer that is not permitted."""
    for number in ("X-1", "X-2"):
        desk.client.post("/v1/payments", case=number, amount_minor=70000, ref="check")
    desk.client.post("/v1/holds", customer="C-Dee")
    for number in ("X-1", "X-2"):
        ledger.run("creditor", "submit", "PAYMENT_REVERSAL", "--case", number, "--date", today(), "--set", "payment=check")
    desk.staff.get(f"/cases/{desk.case_id('X-1')}/place").has("lacks its customer's hold").lacks("Offer account")
    said = (desk.node.run("placement", "offer", "X-1", AGENCY).stderr,
            *desk.client.post("/v1/placements", case="X-2", step="offer", agency=AGENCY)["warnings"])
    expect(len(said) == 2 and all("may not be placed now" in one for one in said), f"the warnings: {said}")


def placements(build, offers):
    with Agencies(build, today(-1), MEMBERS[:2], seats=1) as ledger:
        ledger.environment["TZ"] = "UTC"
        ledger.begin("US-TX")
        ledger.load([debt(number, name, "TX", after(ledger.today, -40)) for number, name in
                     zip((*WAYS, "X-1", "X-2", "X-3"), ("Ann", "Bob", "Cyd", "Dee", "Dee", "Dee"), strict=True)])
        ids = {row["number"]: row["case"] for row in ledger.ask("creditor", "query")}
        with Server(ledger["creditor"]) as ours, Server(ledger[AGENCY]) as theirs:
            owner = Desk(ours, offers)

            def settle(step):
                writer, reader = (AGENCY, "creditor") if step.member else ("creditor", AGENCY)
                ledger.level(writer, reader)

            tell({"": owner, AGENCY: Desk(theirs, offers, owner)}, placement_story(), {way: {"A": ids[way]} for way in WAYS}, settle)
            forbidden_offer(owner, ledger)


def operations(build, _):
    with Creditor(build) as acme, Server(acme.node) as server:
        offers = Offers(acme)
        offers.check_covered(story() + placement_story())
        desk = Desk(server, offers)
        names = {way: {"A": f"{way}-1", "B": f"{way}-2", "C": f"{way}-3", "K": way} for way in WAYS}
        tell({"": desk}, story(), names)
        reading(desk, names["page"])
        twins(desk)
        closed(desk)
        odd_texts(desk)
    placements(build, offers)
