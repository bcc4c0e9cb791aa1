"""What permit allows is no violation; violations name who had the duty; denied rows go again; city and state limits hold."""
import json
import pathlib
import subprocess

from consortium import MEMBERS, Consortium, expect
from one_member import ends, fields, written

EXAMPLES = pathlib.Path(__file__).resolve().parents[2] / "docs/examples"
DAY = "2026-09-07"
PLACEMENTS = """
format: 1
name: placements
case: {column: number, salt: s1}
date: {column: day, format: "%Y-%m-%d"}
ref: "place/{number}"
event: place
calendar: none
events:
  place:
    - entry: PLACEMENT_OFFER
      body: {agency: AGENCY}
"""
DEBTS = """
format: 1
name: debts
case: {column: number, salt: s1}
date: {column: day, format: "%Y-%m-%d"}
ref: "open/{number}"
event: open
calendar: none
vault: {zip: {column: zip}}
events:
  open:
    - entry: AGREEMENT
      body: {policy: us-consumer, debt_class: consumer, jurisdiction: US-NY, currency: 840, principal_minor: 100000,
             due_on: {column: day}}
"""


def open_debt(node, case, place, mapping=None, **more):
    body = {"policy": "us-consumer", "debt_class": "consumer", "jurisdiction": place, "product": "loan", "currency": "USD",
            "principal_minor": 100000, "opened_on": "2026-07-01", "due_on": "2026-09-01", **more}
    node.run("submit", "AGREEMENT", *fields(**body), case=case, date=DAY, **({"map": mapping} if mapping else {}))


def ask(node, case, act, at, **plan):
    done = node.run("permit", case, *fields(**plan), act=act, at=at, json=True, check=False)
    return json.loads(done.stdout)


def close(consortium, day):
    consortium["creditor"].run("day", "close", until=day)
    consortium.agree()


def begin(consortium):
    creditor, agency = consortium.nodes
    text = (EXAMPLES / "policies/us-consumer.yaml").read_text()
    policy = "".join(line for line in text.splitlines(True) if not line.startswith("  agency-b:"))
    creditor.run("policy", "publish", written(creditor, "policy.yaml", policy))
    tables = [str(EXAMPLES / f"law/us-{place}.yaml") for place in ("ny", "ny-ny", "wa", "ct")]
    ended = (EXAMPLES / "law/us-ct.yaml").read_text().replace(" from: ", " until: 2099-12-31, from: ")
    rows = creditor.ask("law", "check", written(creditor, "ended.yaml", ended))[0]["row_list"]
    expect({row.get("until") for row in rows} == {"2099-12-31"}, f"the rows lack their last day: {rows}")
    proposed = creditor.run("law", "propose", *tables, "--accept-unreviewed").stdout
    consortium.agree()
    agency.run("law", "approve", next(line.split()[1] for line in proposed.splitlines() if line.startswith("change")))
    agency.run("submit", "PLACEMENT_STANDING", *fields(accepts="true"), date="2000-01-01")
    close(consortium, "2026-09-06")


def place_twice(consortium):
    """The first import is denied for want of a license, and the second places the debt."""
    creditor, agency = consortium.nodes
    mapping = written(creditor, "place.yaml", PLACEMENTS.replace("AGENCY", "agency-a"))
    rows = written(creditor, "place.csv", f"number,day\nA1,{DAY}\n")
    open_debt(creditor, "A1", "US-NY-NY", mapping)
    for _ in range(2):
        ends(creditor.run("import", rows, map=mapping, check=False), 8, "denied", "licensed")
    agency.run("submit", "LICENCE", *fields(member="agency-a", area="US-NY-NY", from_on="2020-01-01"), date=DAY)
    consortium.agree()
    expect([creditor.ask("import", rows, map=mapping)["sent"] for _ in range(2)] == [1, 0], "it is placed, once")
    case = creditor.ask("case", "show", "A1", map=mapping)["case"]
    creditor.run("vault", "put", case, "--field", "address=1 Sample St, Brooklyn, N.Y. 11201, USA")
    consortium.agree()
    return case


def city_calls(consortium, case):
    creditor, agency = consortium.nodes
    for at, outcome, rule in (("07T09", "no_answer", ""), ("07T12", "no_answer", ""), ("07T15", None, "RF-05"),
                              ("08T09", "conversation", ""), ("09T09", None, "ST-01")):
        answer = ask(agency, case, "contact", f"2026-09-{at}:00-04:00", channel="call")
        expect(rule in answer["rules"] and answer["condition"] == ("" if rule else "RF-15"), f"{at}: {answer}")
        if outcome:
            agency.run("submit", "CONTACT_ATTEMPT", *fields(channel="call", outcome=outcome, marks="disclosed"), case=case,
                       at=f"2026-09-{at}:00-04:00")
    close(consortium, "2026-09-15")
    found = [(row["rule"], row["party"]) for row in creditor.ask("report", "violations")]
    expect(found == [("RF-24", "agency-a")], f"the agency sent no validation notice: {found}")
    page = pathlib.Path(consortium.base, "dossier.html")
    creditor.run("case", "dossier", case, out=str(page))
    checked = subprocess.run([pathlib.Path(consortium.build, "cli/tally-verify"), "dossier", page, "--genesis",
                              consortium.genesis], capture_output=True, text=True, check=False)
    expect(checked.returncode == 0, f"the independent verifier reads a violation with its member: {checked.stderr}")


def limitations(creditor):
    debts = (("US-NY", "Dental", "2023-09-01", "2024-06-01", True), ("US-NY", "loan", "2023-09-01", "2024-06-01", False),
             ("US-CT", "loan", "2021-01-01", "2021-06-01", False), ("US-CT", "loan", "2020-01-01", "2020-06-01", True),
             ("US-CT", "goods", "2021-01-01", "2021-06-01", True), ("US-WA", "goods", "2022-09-01", "2023-03-01", False),
             ("US-WA", "goods", "2021-09-01", "2022-03-01", True))
    for number, (place, product, opened, due, barred) in enumerate(debts):
        case = f"b{number:031x}"
        open_debt(creditor, case, place, product=product, opened_on=opened, due_on=due)
        answer = ask(creditor, case, "suit", f"{DAY}T12:00Z")
        expect(("RF-19" in answer["rules"]) == barred, f"{place} {product} of {opened}: {answer}")


def creditors_email(consortium):
    """Its export asks about the consumer's daytime, and leaves out who opted out."""
    creditor = consortium["creditor"]
    cases = [f"c{number:031x}" for number in range(2)]
    for number, case in enumerate(cases):
        open_debt(creditor, case, "US-WA")
        creditor.run("vault", "put", case, "--field", f"name=Pat Number{number}", "--field", f"email=p{number}@example.com",
                     "--field", "state=WA")
    creditor.run("submit", "OPT_OUT", *fields(channel="email"), case=cases[1], date=DAY)
    close(consortium, DAY)
    done = creditor.run("work", "--for", "email", "--csv")
    expect("p0@example.com" in done.stdout and "p1@example.com" not in done.stdout, done.stdout + done.stderr)


def warns_of_the_city(creditor):
    rows = written(creditor, "debts.csv", f"number,day,zip\nD1,{DAY},12207\nD2,{DAY},11201\n")
    ends(creditor.run("import", rows, "--dry-run", map=written(creditor, "debts.yaml", DEBTS), check=False), 0,
         "US-NY: 1, first on line 3")


def under_older_rules(build):
    """There the reference stays used, and the import says so."""
    with Consortium(build, members=MEMBERS[:1], rules=14) as consortium:
        consortium.start()
        node = consortium["creditor"]
        node.run("policy", "publish", written(node, "plain.yaml", "policy: us-consumer\ntitle: t\nversion: 1\nrules: []\n"))
        mapping = written(node, "place.yaml", PLACEMENTS.replace("_OFFER", "_RECALL").replace("agency: AGENCY", "reason: early"))
        rows = written(node, "place.csv", f"number,day\nA1,{DAY}\n")
        open_debt(node, "A1", "US-NY", mapping)
        for _ in range(2):  # an import only tries the entry, which uses up nothing
            ends(node.run("import", rows, map=mapping, check=False), 8, "denied")
        ends(node.run("submit", "PLACEMENT_RECALL", *fields(reason="early"), case="A1", map=mapping, ref="place/A1", date=DAY,
                      check=False), 6, "denied")
        ends(node.run("import", rows, map=mapping, check=False), 8, "use a new reference")


def permit(build, _rng):
    with Consortium(build, members=MEMBERS[:2], genesis_options=("--quorum", "2", "--accept-weak-quorum")) as consortium:
        consortium.start()
        begin(consortium)
        case = place_twice(consortium)
        limitations(consortium["creditor"])
        warns_of_the_city(consortium["creditor"])
        creditors_email(consortium)
        city_calls(consortium, case)
    under_older_rules(build)
