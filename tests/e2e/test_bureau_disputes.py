"""A bureau's dispute carries the consumer's papers, is answered by its furnisher alone, and keeps what it deleted away."""
import base64
import pathlib
import re
import subprocess
from typing import Any

import paging
import serving
from consortium import Consortium, expect, wait_until
from one_member import ends
from test_furnisher import EXAMPLES, MAP, Office
from test_tradelines import File, load, numbers_of

MEMBERS = (("creditor", "creditor,servicer"), ("agency-a", "agency"), ("bureau", "bureau"), ("second", "bureau"))
OWN = ("FIXED", "GONE", "LATE", "STOLEN", "BLOCKED", "OUTSIDE")
WORDS = "I moved to Quillfeather Lane, and paid in January."
LETTER = b"%PDF a letter from Ann Able of Quillfeather Lane"
DAY = "2026-03-26"


def same(found: object, wanted: object, what: str) -> None:
    expect(found == wanted, f"{what}: {found}, not {wanted}")


def usual_keys(consortium: Any) -> None:
    """Only the creditor keeps a key that may audit, and so read every record."""
    for member, roles in MEMBERS[1:]:
        node = consortium[member]
        pathlib.Path(node.dir).rename(node.dir + ".all")
        consortium.tool("keygen", node.dir, "--member", member, "--address", f"127.0.0.1:{node.port}", "--roles", roles)


def acdv(node: Any, *words: str, **options: Any) -> Any:
    return node.ask("metro2", "acdv", *map(str, words), **options)


def field(file: File, number: str, start: int, end: int) -> str:
    return str(next(line for line in file.lines if line[42:72].strip() == number)[start:end].strip())


def is_held(office: Office, name: str) -> bool:
    office.all.agree()
    return bool(office.owner.ask("case", "show", name)["holds"] != 0)


def report(office: Office) -> pathlib.Path:
    """The creditor reports its own debts, and the agency reports the one that it holds."""
    policy = re.sub(r", agency-b: 1|\n  agency-b:.*", "", (EXAMPLES / "policies" / "us-consumer-third-party.yaml").read_text())
    rule = "\nrules:\n  - {id: report, citation: Ours, when: {since: due_on, days: 61}, do: furnish_eligible}\n"
    plain = re.sub(r"\nrules:\n.*?\n(?=[a-z_]+:)", rule, policy, count=1, flags=re.DOTALL)
    erases = "  - {id: erase, citation: Ours, when: asked, do: permit_erasure}\n"
    for text in (policy, plain.replace("policy: us-consumer-third-party", "policy: plain").replace(rule, rule + erases)):
        office.owner.run("policy", "publish", office.write("policy.yaml", text))
    office.write("own.yaml", (EXAMPLES / "metro2" / "creditor.yaml").read_text().replace("report: eligible", "report: all"))
    office.agency.run("submit", "PLACEMENT_STANDING", "--set", "accepts=true", date="2026-02-27")
    office.close("2026-02-28")
    load(office, "Elm", MAP, ("PLACED",))
    own = MAP.split("    - entry: PLACEMENT_OFFER")[0].replace("us-consumer-third-party", "plain").replace("stage: internal", "stage: overdue")
    load(office, "Oak", own, OWN)
    for name in OWN:
        office.post(office.owner, "NOTICE", name, "2026-03-01", "kind=negative", "channel=letter")
    office.close("2026-03-02")
    wait_until(lambda: office.reads("PLACED", "look"), 60, "the person of PLACED")
    office.agency.run("work", "done", office.write("letters.csv", office.agency.run("work", "--for", "letters", "--csv").stdout))
    office.close("2026-03-25")
    File(office, office.agency, "placed.txt", {"PLACED": "R-PLACED"}, record=True)
    march = File(office, office.owner, "march.txt", numbers_of(OWN), record=True)
    office.all.agree()
    return pathlib.Path(march.path)


def papers(office: Office, second: Any) -> int:
    """The words and the letter reach the furnisher, and no other member."""
    letter = office.base / "letter.pdf"
    letter.write_bytes(LETTER)
    ends(office.bureau.run("metro2", "acdv", "ask", "FIXED", map=office.map, code="1", check=False), 2, "three digits")
    row = acdv(office.bureau, "ask", "FIXED", map=office.map, control="123456789", reason="paid", code="106", words=WORDS,
               file=letter, date=DAY)
    same((row["furnisher"], row["due_on"]), ("creditor", "2026-04-24"), "the new dispute")
    number = int(row["dispute"])
    same(acdv(office.bureau, "add", str(number), words="It was by check.", date=DAY)["due_on"], "2026-05-09", "the later deadline")
    office.all.agree()
    wait_until(lambda: acdv(office.owner, "show", str(number))["vault"] == "here", 60, "the papers")
    shown = acdv(office.owner, "show", str(number))
    same((shown["code"], shown["words"], [one["name"] for one in shown["documents"]]),
         ("106", WORDS + "\n\nIt was by check.", ["letter.pdf"]), "the papers")
    copy = office.base / "copy.pdf"
    wait_until(lambda: office.owner.run("metro2", "document", str(number), "1", out=copy, check=False).returncode == 0, 60, "the letter")
    same(copy.read_bytes(), LETTER, "the letter")
    other = second.run("metro2", "acdv", "show", str(number), check=False)
    expect("Quillfeather" not in other.stdout, f"another bureau reads the words: {other.stdout}")
    return number


def answers(office: Office, second: Any, fixed: int) -> dict[str, int]:
    owner, bureau = office.owner, office.bureau
    asked = {name: acdv(bureau, "ask", name, map=office.map, control="C", date=DAY)["dispute"] for name in ("GONE", "LATE", "STOLEN")}
    asked["PLACED"] = acdv(bureau, "ask", "R-PLACED", date=DAY)["dispute"]
    acdv(second, "ask", "GONE", map=office.map, control="C", date=DAY)
    same(acdv(owner, "ask", "OUTSIDE", map=office.map, control="E-1", date=DAY).get("bureau"), None, "a bureau outside the ledger")
    office.post(owner, "PLACEMENT_RECALL", "PLACED", DAY)
    bureau.run("metro2", "block", "BLOCKED", date=DAY)
    office.all.agree()

    def answer(node: Any, number: int, outcome: str, *more: str) -> Any:
        return node.run("metro2", "acdv", "answer", str(number), *more, outcome=outcome, date="2026-03-27", check=False)

    office.close(DAY)
    ends(answer(owner, asked["PLACED"], "verified"), 6, "only the member that reported it")
    ends(answer(office.agency, asked["PLACED"], "delete"), 0)
    ends(owner.run("metro2", "acdv", "answer", "GONE", map=office.map, control="C", outcome="delete", check=False), 2, "name the bureau")
    acdv(owner, "answer", "GONE", map=office.map, control="C", bureau="second", outcome="delete", date="2026-03-27")
    office.post(owner, "ACDV_RESPONSE", "GONE", "2026-03-27", "control=C", "outcome=delete")  # it names no bureau
    ends(answer(owner, asked["STOLEN"], "delete_fraud"), 0)
    acdv(owner, "answer", "OUTSIDE", map=office.map, control="E-1", outcome="verified", date="2026-03-27")
    for wrong, words in (("Colour=red", "not a field"), ("CurrentBalance=1", "comes from the ledger"), ("DateOpened=soon", "should be a date"),
                         ("AccountStatus=12", "M2-STATUS"), ("AccountStatus=11", "current account"), ("K3.AccountNumber=1", "does not have")):
        ends(answer(owner, fixed, "modified", "--set", wrong), 2, words)
    ends(answer(owner, fixed, "verified", "--set", "City=Enid"), 2, "only the outcome modified")
    right = ("DateOpened=2024-11-05", "FirstLineAddress=9 Quillfeather Lane", "AccountStatus=71", "AmountPastDue=100")
    ends(answer(owner, fixed, "modified", "--corrected", "5000", *(word for one in right for word in ("--set", one))), 0)
    office.all.agree()
    wait_until(lambda: acdv(bureau, "show", str(fixed))["vault"] == "here", 60, "the corrections")
    shown = acdv(bureau, "show", str(fixed))
    same((sorted(f"{one['field']}={one['value']}" for one in shown["corrections"]), shown["corrected_minor"], shown["tell_by"]),
         (sorted(right), 5000, "2026-04-03"), "the answer at the bureau")
    acdv(bureau, "told", str(fixed), date="2026-03-27")
    same([row["outcome"] for row in acdv(bureau, "list", to_tell=True)], ["delete", "delete_fraud", "delete"], "results to pass on")
    for node, wanted in ((bureau, [1, 1]), (second, [0, 0])):
        types = [leaf["type"] for leaf in node.ask("feed", limit=1000)["leaves"]]
        same([types.count("ACDV_RESPONSE"), types.count("IDTHEFT_BLOCK")], wanted, f"the answer and the block that {node.member} reads")
    return asked


def later_files(office: Office, march: pathlib.Path, asked: dict[str, int]) -> None:
    owner = office.owner

    def export(name: str, previous: pathlib.Path) -> File:
        return File(office, owner, name, numbers_of(OWN), previous=previous, record=True)

    File(office, office.agency, "deleted.txt", {"PLACED": "R-PLACED"}, record=True).has("R-PLACED", status="DA")
    office.close("2026-04-25")
    same(acdv(office.agency, "show", str(asked["PLACED"]))["outcome"], "delete", "the former agency's record")
    same([row.get("unverified_on") for row in acdv(office.bureau)], ["2026-04-24"], "the dispute that was not answered")
    april = export("april.txt", march)
    for name, status in (("FIXED", "71"), ("GONE", "DA"), ("LATE", "DA"), ("STOLEN", "DF"), ("BLOCKED", "DF"), ("OUTSIDE", "84")):
        april.has(name, status=status)
    same([field(april, "FIXED", *at) for at in ((75, 83), (154, 163), (163, 172), (329, 361))],
         ["11052024", "000000650", "000000100", "9 QUILLFEATHER LANE"], "the corrected record")
    ends(owner.run("metro2", "certify", "STOLEN", date="2026-04-26", check=False), 6, "deleted as fraud")
    owner.run("metro2", "certify", "GONE", date="2026-04-26")
    expect(is_held(office, "BLOCKED"), "a block does not hold the debt")
    same(sorted(row["number"] for row in owner.ask("metro2", "barred")), ["BLOCKED", "LATE", "PLACED", "STOLEN"], "what waits to be certified")
    ends(owner.run("metro2", "certify", "BLOCKED", date="2026-04-26", check=False), 6, "only a bureau can rescind")
    office.bureau.run("metro2", "rescind", "BLOCKED", date="2026-04-26")
    expect(not is_held(office, "BLOCKED"), "a rescinded block still holds the debt")
    office.post(owner, "PAYMENT", "FIXED", "2026-04-26", "payment=p", "amount_minor=1000")
    office.close("2026-05-25")
    may = export("may.txt", april.path)
    same(sorted(line[42:72].strip() for line in may.lines), ["FIXED", "GONE", "OUTSIDE"], "the file of May")
    same([field(may, "FIXED", *at) for at in ((75, 83), (123, 125), (329, 361))], ["11052024", "84", "9 QUILLFEATHER LANE"],
         "after a payment, only the status is the ledger's again")
    office.all.agree()
    same(acdv(office.bureau, "show", str(asked["GONE"]))["certified_on"], "2026-04-26", "the certification at the bureau")
    owner.run("metro2", "certify", "BLOCKED", date="2026-05-26")
    office.close("2026-06-25")
    File(office, owner, "june.txt", numbers_of(OWN), previous=may.path).has("BLOCKED", status="84")


def bureaus_view(office: Office) -> None:
    """A lapsed dispute is no longer open, the bureau's own delay is named so, and the share rejected names its base."""
    with serving.Server(office.bureau) as server:
        admin = paging.sign_in(server)
        admin.get("/").has("No dispute is open", "Not verified in time", "days late to pass on")
        admin.get("/bureau/furnishers/creditor").has("0 of 15 reports and deletions")


def proof(office: Office, node: Any, tradeline: str, *more: str) -> str:
    """A tradeline's page, which the second verifier accepts."""
    page = office.base / f"proof-{len(list(office.base.glob('proof-*')))}.html"
    node.run("metro2", "proof", tradeline, *more, out=page)
    checked = subprocess.run([pathlib.Path(office.all.build, "cli", "tally-verify"), "dossier", page, "--genesis", office.all.genesis],
                             capture_output=True, text=True, check=False)
    expect(checked.returncode == 0 and "claim        tradeline" in checked.stdout, f"tally-verify says: {checked.stderr}")
    return page.read_text()


def records_on(page: str) -> list[str]:
    return [base64.b64decode(one)[32:].decode() for one in re.findall(r'x-metro2;base64,([^"]*)', page)]


def proofs(office: Office, second: Any, march: pathlib.Path) -> None:
    """Each side can prove a tradeline to the consumer, and no other member can."""
    page = proof(office, office.bureau, "FIXED")
    same(records_on(page)[0], next(line for line in march.read_text().splitlines(keepends=True) if line[42:72].strip() == "FIXED"),
         "the record of March")
    same((page.count("<p>Allowed."), len(records_on(page))), (3, 3), "the reports that were allowed, and their records")
    for words in ("control 123456789", "outcome modified", "corrected 50.00", "has told the consumer", "Opened on: 2024-11-05\n",
                  "Balance in whole dollars: 650\n"):
        expect(words in page, f"the proof lacks '{words}'")
    same(records_on(proof(office, office.owner, "FIXED", "--bureau", "bureau")), records_on(page), "the furnisher's records")
    same(records_on(proof(office, office.bureau, "FIXED", "--without-records")), [], "the records that were left out")
    expect("control" not in proof(office, second, "FIXED"), "a bureau sees another's dispute")
    expect("control E-1" in proof(office, office.owner, "OUTSIDE", "--bureau", "outside"), "the dispute from outside is missing")
    placed = proof(office, office.agency, "R-PLACED", "--bureau", "bureau")
    expect("outcome delete" in placed and "recall" not in placed and "custody" not in placed, "the former agency's proof is wrong")
    out = office.base / "refused.html"
    ends(office.owner.run("metro2", "proof", "FIXED", out=out, check=False), 2, "name one of: bureau, second")
    ends(second.run("metro2", "proof", "FIXED", bureau="bureau", out=out, check=False), 5, "only a tradeline's furnisher")
    expect(not out.exists(), "a refused proof left a file")


def figures_and_erasure(office: Office, fixed: int) -> None:
    for node, wanted in ((office.owner, [7, 1, 1, 3, 1, 1]), (office.bureau, [5, 0, 1, 2, 1, 1])):
        rows = node.ask("report", "disputes", since="2026-03-01")
        same([sum(row[key] for row in rows) for key in ("opened", "verified", "modified", "deleted", "deleted_fraud", "unverified")],
             wanted, f"the report of {node.member}")
    for path in pathlib.Path(office.owner.dir).rglob("*"):
        expect(not path.is_file() or b"uillfeather" not in path.read_bytes(), f"{path} has the consumer's words in the clear")
    office.owner.run("erasure", "request", "FIXED", ground="consent")
    office.all.agree()
    for node in (office.owner, office.bureau):
        shown = acdv(node, "show", str(fixed))
        same((shown["vault"], shown.get("words"), shown["corrections"], shown["outcome"]), ("unavailable", None, [], "modified"),
             f"the erased dispute at {node.member}")


def fraud_withdrawn(office: Office) -> None:
    """The furnisher takes back its finding of fraud, which ends both the hold and the bar."""
    expect(is_held(office, "STOLEN"), "a finding of fraud does not hold the debt")
    office.owner.run("metro2", "certify", "STOLEN", "--not-fraud", date="2026-05-26")
    expect(not is_held(office, "STOLEN"), "a withdrawn finding of fraud still holds the debt")
    same(sorted(row["number"] for row in office.owner.ask("metro2", "barred")), ["LATE", "PLACED"], "what still waits")


def under_rules_17(office: Office) -> None:
    """A plain question and its answer still work, and the rest says what it needs."""
    report(office)
    ends(office.bureau.run("metro2", "acdv", "ask", "GONE", map=office.map, words=WORDS, date=DAY, check=False), 6, "too old")
    for name in ("GONE", "LATE"):
        acdv(office.bureau, "ask", name, map=office.map, control="C", date=DAY)
    office.all.agree()
    acdv(office.owner, "answer", "GONE", map=office.map, control="C", outcome="delete", date=DAY)
    office.all.agree()
    for node in (office.owner, office.bureau):
        same([(row.get("outcome"), row["furnisher"], row.get("due_on")) for row in acdv(node, "list", all=True)],
             [("delete", "creditor", None), (None, "creditor", "2026-04-24")], f"the disputes at {node.member}")
    File(office, office.owner, "deleted.txt", numbers_of(OWN)).has("GONE", status="DA")


def bureau_disputes(build: str, _rng: object) -> None:
    options = ("--first-date", "2026-02-26", "--accept-weak-quorum")
    with Consortium(build, members=MEMBERS, after_keys=usual_keys, genesis_options=options, rules=17) as consortium:
        under_rules_17(Office(consortium.start()))
    with Consortium(build, members=MEMBERS, after_keys=usual_keys, seats=1, genesis_options=options) as consortium:
        office = Office(consortium.start())
        march = report(office)
        fixed = papers(office, consortium["second"])
        asked = answers(office, consortium["second"], fixed)
        later_files(office, march, asked)
        bureaus_view(office)
        proofs(office, consortium["second"], march)
        figures_and_erasure(office, fixed)
        erased = acdv(office.bureau, "show", str(fixed))["tradeline"]  # its account number is erased too
        same(records_on(proof(office, office.bureau, erased)), [], "the records of an erased person")
        fraud_withdrawn(office)
