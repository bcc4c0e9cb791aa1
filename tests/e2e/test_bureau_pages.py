"""A bureau's pages, commands and routes have its own work and nothing about collection; a furnisher mends and certifies."""
import pathlib
import re
from typing import Any

import paging
import reporting_pair
from consortium import expect, wait_until
from reporting_pair import LETTER, Pair
from test_pages_guards import routes

REFUSAL = "not a credit bureau's job"
COLLECTION = re.compile(r"(?i)pause sending|customer|outbox|invoice|reminder|debtor|first steps|get started|go live|placement|collector")
# What a bureau must never be offered.  The list in bureau_work.c decides; this is the second opinion.
FOREIGN = re.compile(r"/(customers|cases|money|outbox|sending|replies|portfolio|setup|queue|work|forms|next|lists|approvals|ledger)\b"
                     r"|/settings/(schedule|templates|portal|plans|cards|debits|limits|channels|connections|guests|sending/mode)")


def tradeline(visitor: Any, number: str) -> Any:
    found = visitor.get("/bureau/search").submit("Find the account", account=number)
    return visitor.get(next(link for link in found.links if link.startswith("/bureau/tradelines/")))


def search(pair: Pair, admin: Any) -> None:
    form = admin.get("/bureau/search")
    form.submit("Find the consumer", name="Nora Vellan", ssn="078-05-1121").has("VELLAN", pair.numbers["Vellan"]).lacks("TESSIN")
    form.submit("Find the consumer", name="Nora Vellan", born="1984-02-15").has("No tradeline fits")
    form.submit("Find the consumer", 422, name="Nora Vellan").lacks("VELLAN")
    admin.get("/compliance/reads").has("Tradelines: search")
    page = tradeline(admin, pair.numbers["Vellan"])
    for label, value in (("Balance", "$900.00"), ("Date of birth", "Feb 14, 1984"), ("Social Security number", "078-05-1121"),
                         ("Status", "30 to 59 days late (71)"), ("Responsibility", "Owes it alone (1)")):
        expect(page.figure(label) == value, f"{label} is {page.figure(label)}")
    expect(page.figure(f"{reporting_pair.last_month():%b %Y}") == "30 to 59 days late", f"the payment history: {page.text}")
    expect(b"VELLAN" in page.follow("Download the proof").raw, "the proof lacks the record")


def rejection(pair: Pair, admin: Any, furnisher: Any) -> None:
    page = tradeline(admin, pair.numbers["Halvard"])
    page.submit("Reject", 422).has("needs a code")
    page.submit("Accept", 422, code="E-7").has("Only a rejection has a code")
    page.submit("Reject", code="E-7").has("Rejected: E-7")
    admin.get("/").has("4 to answer").follow("creditor,").submit("Accept the rest").has("Tradelines accepted: 4", "Rejected: E-7")
    pair.consortium.agree()
    listed = furnisher.get("/").has("1 tradeline was rejected").follow("Review 1 tradeline").has("P-5", "E-7").lacks("P-1")
    listed.follow("What we reported").has("HALVARD", "Rejected: E-7")
    admin.get("/bureau/furnishers").has("20.0%", "1 of 5")


def block(pair: Pair, admin: Any, furnisher: Any) -> None:
    page = tradeline(admin, pair.numbers["Tessin"]).submit("Block for identity theft").has("Blocked for identity theft")
    pair.consortium.agree()
    furnisher.get("/reviews").has("Blocked for identity theft by a credit bureau", "rejected the report: E-7").lacks("Why it is untrue")
    page.submit("Rescind the block").has("The block is rescinded").lacks("Blocked for identity theft on")


def deletion(pair: Pair, admin: Any, furnisher: Any) -> None:
    """The dispute gets a second letter, is deleted as fraud, and comes back only with the furnisher's certification."""
    form = tradeline(admin, pair.numbers["Marrow"]).follow("Open a dispute")
    form.submit("Open the dispute", 422, words="Not mine.").has("needs an answer", "Not mine.")
    opened = form.submit("Open the dispute", reason="idtheft", words="<b>Not</b> mine.", control="990017").has("Dispute 990017", "<b>Not</b>")
    extended = opened.submit("Add to the dispute", file=LETTER).has(LETTER[0]).figure("Answer due by")
    expect(extended != opened.figure("Answer due by"), "more from the consumer does not extend the time")
    admin.get("/").has("990017", "Answer due by " + extended)
    pair.consortium.agree()
    page = furnisher.get("/").follow("Open Ida Marrow")
    wait_until(lambda: LETTER[0] in furnisher.get(page.path).text, 60, "the letter at the furnisher")
    page.submit("Send the answer", 422, outcome="verified", new_City="Waco")
    page.submit("Send the answer", outcome="delete_fraud").has("Deleted as fraud", "only after you certify it")
    pair.consortium.agree()
    tasks = pair.consortium["bureau"].ask("work", "tasks")
    expect(any(task["what"] == "answers_to_pass_on" for task in tasks), tasks)
    tradeline(admin, pair.numbers["Marrow"]).has("Keep this tradeline out")
    admin.get("/").has("Deleted as fraud").submit("Passed on").has("No consumer waits")

    page = furnisher.get("/compliance/bureaus").follow("Deleted").has("P-3")
    page.submit("Certify", 422).has("to certify that the information")
    page.submit("Certify", accurate="true", not_fraud="true").has("Your certification is on the ledger").lacks("P-3")
    pair.consortium.agree()
    tradeline(admin, pair.numbers["Marrow"]).lacks("Keep this tradeline out").follow("990017").has("Certified for reinsertion")


def walk(pair: Pair, admin: Any, case: str) -> None:
    """Every link of a bureau's pages works.  Every other route refuses in plain words."""
    viewer = paging.sign_in(pair.bureau, "viewer")
    faults = []
    for visitor in (admin, viewer):
        for page in paging.crawl(visitor):
            faults += [f"{page.path} gets {page.status}: {page.text[:300]}"] * (page.status != 200)
            expect(visitor is admin or b"VELLAN" not in page.raw, f"a viewer gets a name on {page.path}")
            text, targets = page.root.text, [*page.links, *(form.get("action", "") for form in page.root.all("form"))]
            faults += [f"{page.path}: {text[max(0, found.start() - 50):found.end() + 30]}" for found in COLLECTION.finditer(text)]
            faults += [f"{page.path} leads to {target}" for target in targets if FOREIGN.match(target)]
    expect(not faults, "a bureau's pages speak of collection:\n" + "\n".join(faults))
    for method, send in (("GET", admin.get), ("POST", admin.post)):
        for path in routes(method, case):
            if FOREIGN.match(path) and not path.endswith("/connections/return"):
                send(path, 403).has(REFUSAL)
    admin.post("/settings/save/limits", 403).has(REFUSAL)


def commands_and_routes(pair: Pair, case: str) -> None:
    node, api = pair.consortium["bureau"], pair.bureau.client()
    for words in (("pay", case, "10.00"), ("customer", "list"), ("send", "stop"), ("outbox",), ("work",), ("placement", "recall", case)):
        done = node.run(*words, check=False)
        expect(done.returncode != 0 and REFUSAL in done.stderr, f"{words}: {done.returncode} {done.stderr}")
    for path in ("/v1/customers", "/v1/outbox", "/v1/work", "/v1/debits"):
        expect(REFUSAL in str(api.get(path, 403)), path)
    expect(api.get("/v1/bureau-files")["data"], "the bureau's own route has no file")

    settings = pathlib.Path(node.dir, "send.yaml")
    settings.write_text("run: {close_days: false}\n")
    node.run("run", "--once", config=str(settings))
    summary = node.run("run", "--summary", config=str(settings)).stdout
    expect(summary.startswith("Credit reporting at bureau") and "5 tradelines have arrived" in " ".join(summary.split()), summary)
    expect("FAILED" not in summary and not COLLECTION.search(summary) and not FOREIGN.search(summary), summary)


def under_rules_17(build: str) -> None:
    """No record is delivered, but a bureau still answers what the ledger shows, and a furnisher its plain dispute."""
    with reporting_pair.reported(build, rules=17) as pair:
        admin, furnisher = paging.sign_in(pair.bureau), paging.sign_in(pair.furnisher)
        file = admin.get("/").follow("creditor,").submit("Accept the rest").has("Tradelines accepted: 5")
        form = admin.get(next(link for link in file.links if "/tradelines/" in link)).has("$900.00", "is not here").follow("Open a dispute")
        form.submit("Open the dispute", 422, reason="paid", words="I paid it.").has("rules")
        form.submit("Open the dispute", reason="paid", control="990018").has("Answer due by")
        pair.consortium.agree()
        link = next(link for link in furnisher.get("/").links if link.startswith("/compliance/bureaus/disputes/"))
        furnisher.get(link).submit("Send the answer", outcome="modified", reduction="25").has("Balance lowered by $25.00")
        pair.consortium.agree()
        admin.get("/bureau/disputes?state=all").has("990018", "Modified")
        expect(all(page.status < 500 for page in paging.crawl(admin, each=1, within="/bureau")), "a page fails under rules 17")


def bureau_pages(build: str, _rng: Any) -> None:
    with reporting_pair.reported(build) as pair:
        admin, furnisher = paging.sign_in(pair.bureau), paging.sign_in(pair.furnisher)
        case = pair.consortium["creditor"].ask("case", "show", "P-1")["case"]
        commands_and_routes(pair, case)
        furnisher.get("/bureau/files", 403).has("for a credit bureau")
        search(pair, admin)
        rejection(pair, admin, furnisher)
        block(pair, admin, furnisher)
        deletion(pair, admin, furnisher)
        walk(pair, admin, case)
    under_rules_17(build)
