"""A creditor and an agency report to two bureaus, which receive each file byte for byte and see nothing of collection."""
import calendar
import contextlib
import copy
import csv
import hashlib
import json
import pathlib
import re
import sqlite3
from typing import Any

import scan
import serving
import small
from consortium import Consortium, Node, expect, sized, wait_until
from one_member import ends

MEMBERS = (("creditor", "creditor,servicer"), ("agency-a", "agency"), ("east", "bureau"), ("west", "bureau"))
PROFILES = {"agency-a": "agency.yaml", "creditor": "creditor.yaml"}
LAW = pathlib.Path(small.EXAMPLES, "policies/us-consumer-third-party.yaml").read_text().split("\nlaw:")[1]
POLICY = """policy: cards
version: 1
title: Reported at once, and erased on request
commissions:
  - {name: flat, remit: net, tail_days: 30, rate_bp: 2500}
agencies: {agency-a: {weight: 1, commission: flat}}
rules:
  - {id: own, citation: a test, stages: [internal], when: {since: due_on, days: 70}, if: ["recalls = 0"], do: furnish_eligible}
  - {id: placed, citation: a test, stages: [placed], when: {since: placed_on, days: 20}, do: furnish_eligible}
  - {id: erase, citation: a test, when: asked, do: permit_erasure}
law:""" + LAW
MAP = """format: 1
name: debts
case: {column: number, salt: s1}
date: {column: day, format: "%Y-%m-%d"}
ref: "{number}"
event: open
money: major
calendar: none
vault: {first_name: {column: first}, surname: {column: last}, street: {column: street}, city: {column: city},
  state: {column: state}, zip: {column: zip}, born: {column: born}, ssn: {column: ssn}}
events:
  open:
    - entry: AGREEMENT
      body: {debt_class: consumer, product: telecom, jurisdiction: US-XX, currency: 840, policy: cards, opened_on: {column: day},
        due_on: {column: due}, principal_minor: {column: amount}, subject: {column: number}}
    - entry: TAKEN_OVER
      body: {owed_minor: {column: amount}, commenced_on: {column: due}, stage: internal}
"""
FIRST_STEP = {"creditor": "    - {entry: NOTICE, body: {kind: negative, channel: letter}}\n",
              "agency-a": "    - {entry: PLACEMENT_OFFER, body: {agency: agency-a}}\n"}
LETTER = """events:
  open:
    - entry: VALIDATION_NOTICE
      body: {channel: letter, itemised_on: {column: day}, itemised_minor: {column: amount}, now_minor: {column: amount}}
"""
# Types of records that a bureau may find under a case.
REPORTING = {"FURNISHED", "FURNISH_CORRECT", "FURNISH_DELETE", "BUREAU_ACK", "BUREAU_REJECT", "ALERT", "VAULT_GRANTED"}
COLLECTION = re.compile("PLACEMENT|NOTICE|CONTACT|PAYMENT|AGREEMENT|TAKEN_OVER|STAGE_CHANGED")
# Nobody else has these, so any copy of them can be found.
FORGOTTEN = {"last": "Quillfeather", "street": "77 Zinnwaldite Way", "ssn": "219099999"}


def person(number: str) -> dict[str, str]:
    """The people of C0, C1 and C2 are searched for and erased."""
    n = int(number[1:])
    row = {"number": number, "first": "Ann", "last": "Able", "street": f"{n + 1} Elm Street", "city": "Tulsa", "state": "OK", "zip": "74103",
           "born": f"{1930 + n % 60}-{n % 12 + 1:02}-{10 if number[0] == 'C' else 11}", "ssn": f"{'45' if number[0] == 'C' else '46'}{1010001 + n}",
           "day": "2025-06-01", "due": "2025-11-01", "amount": f"{500 + n}.00"}
    twins = {"last": "O'Neil-García", "born": "1984-02-14"}
    return row | {"C0": twins | {"first": "Nora"}, "C1": twins | {"first": "Irma"}, "C2": FORGOTTEN}.get(number, {})


def plain_keys(consortium: Consortium) -> None:
    """Bureaus have the rights that `tally keygen` gives by default, which do not include `audit`."""
    for node in consortium.nodes[2:]:
        pathlib.Path(node.dir).rename(node.dir + ".all")
        consortium.tool("keygen", node.dir, "--member", node.member, "--address", f"127.0.0.1:{node.port}", "--roles", "bureau", "--seats", "1")


class Market:
    def __init__(self, consortium: Consortium, each: int) -> None:
        self.all, self.base = consortium, pathlib.Path(consortium.base)
        self.creditor, self.agency, self.east, self.west = consortium.nodes
        self.numbers = {"creditor": [f"C{n}" for n in range(each)], "agency-a": [f"A{n}" for n in range(each)]}
        self.map = self.write("map.yaml", MAP)
        everybody = self.numbers["creditor"] + self.numbers["agency-a"]
        self.side = self.write("side.csv", "case,segment,ConsumerAccountNumber\n" + "".join(f"{n},base,ACCT-{n}\n" for n in everybody))
        self.sent: dict[tuple[str, str], pathlib.Path] = {}  # the files that SFTP would have carried, by furnisher and month
        self.month, self.day = "", "2026-01-01"

    def write(self, name: str, text: str) -> pathlib.Path:
        (self.base / name).write_text(text)
        return self.base / name

    def post(self, node: Node, entry: str, number: str, *fields: str) -> None:
        node.run("submit", entry, *(word for field in fields for word in ("--set", field)), case=number, map=self.map, date=self.day)

    def open(self) -> None:
        self.creditor.run("policy", "publish", self.write("policy.yaml", POLICY))
        self.agency.run("submit", "PLACEMENT_STANDING", "--set", "accepts=true", date="2025-12-30")
        self.creditor.run("day", "close", until="2025-12-31")
        for furnisher, numbers in self.numbers.items():
            with (self.base / "debts.csv").open("w", newline="") as out:
                writer = csv.DictWriter(out, person("C0").keys())
                writer.writeheader()
                writer.writerows(map(person, numbers))
            mapping = self.write("import.yaml", MAP + FIRST_STEP[furnisher])
            self.creditor.run("import", self.base / "debts.csv", map=mapping, take_over=self.day)
        self.all.agree()
        letters = MAP.split("vault:")[0].replace('"{number}"', '"first {number}"') + LETTER
        rows = "".join(f"{number},{self.day},{person(number)['amount']}\n" for number in self.numbers["agency-a"])
        self.agency.run("import", self.write("letters.csv", "number,day,amount\n" + rows), map=self.write("letters.yaml", letters))
        for number in self.numbers["agency-a"][-2:]:
            wait_until(lambda n=number: self.agency.run("vault", "get", n, map=self.map, purpose="look", check=False).returncode == 0, 60, number)

    def close(self, month: int) -> None:
        self.month, self.day = f"2026-{month:02}", f"2026-{month + 1:02}-01"
        self.creditor.run("day", "close", until=f"{self.month}-{calendar.monthrange(2026, month)[1]}")
        self.all.agree()

    def export(self, node: Node, name: str, *words: str, **options: Any) -> tuple[pathlib.Path, Any]:
        path = self.base / "sent" / name
        path.parent.mkdir(exist_ok=True)
        profile = pathlib.Path(small.EXAMPLES, "metro2", PROFILES[node.member])
        done = node.run("metro2", "export", path, *words, profile=profile, vault=True, side=self.side, map=self.map, record=True, json=True, check=False,
                        **options)
        expect(done.returncode in (0, 8) and "has not left" not in done.stderr, f"{name}: {done.stdout[-600:]}{done.stderr}")
        return path, json.loads(done.stdout)

    def last(self, node: Node) -> dict[str, Any]:
        files = [path for (furnisher, _), path in self.sent.items() if furnisher == node.member]
        return {"previous": files[-1]} if files else {}

    def receive(self, bureau: Node, *words: Any, code: int = 0, **options: Any) -> Any:
        done = bureau.run("metro2", "receive", *words, json=True, check=False, **options)
        expect(done.returncode == code, f"receive at {bureau.member} ends with {done.returncode}: {done.stdout}{done.stderr}")
        return json.loads(done.stdout)


def statuses(path: pathlib.Path) -> dict[str, str]:
    return {line[42:72].strip()[5:]: line[123:125] for line in path.read_text().splitlines()[1:-1]}


def months_pass(m: Market, months: int) -> None:
    """Each month somebody pays off, and the creditor recalls a debt.  The bureau east takes each file as it comes."""
    for month in range(1, months + 1):
        m.close(month)
        for node in (m.agency, m.creditor):  # the creditor skips what its agency reports
            m.sent[node.member, m.month], _ = m.export(node, f"{node.member}-{m.month}.txt", **m.last(node))
            m.all.agree()
        rows = m.receive(m.east, into=m.base / "east-in")
        expect([(row["month"], row["furnisher"], row["state"]) for row in rows] == [(m.month, name, "received") for name in PROFILES], rows)
        if month < months:
            m.post(m.creditor, "PAYMENT", f"C{month + 3}", "payment=p", f"amount_minor={50300 + 100 * month}")
            m.post(m.agency, "PAYMENT", f"A{2 * month + 2}", "payment=p", f"amount_minor={50200 + 200 * month}")
            m.post(m.creditor, "PLACEMENT_RECALL", f"A{2 * month + 3}")
    first, second = (statuses(m.sent["agency-a", month]) for month in ("2026-01", "2026-02"))
    expect(first == dict.fromkeys(m.numbers["agency-a"], "93"), f"the agency's first file has {first}")
    expect((second["A4"], second["A5"]) == ("62", "DA"), f"the agency's second file has {second}")
    expect(set(statuses(m.sent["creditor", "2026-01"])) == set(m.numbers["creditor"]), "the creditor's first file lacks a debt")


def routine(node: Node) -> pathlib.Path:
    """The settings lie beside the genesis file, so from here on the node's commands use its own copy of that."""
    node.consortium = copy.copy(node.consortium)
    node.consortium.genesis = f"{node.dir}/genesis.tally"
    pathlib.Path(node.dir, "send.yaml").write_text("run: {close_days: false, default_backup: false}\n")
    node.run("run", once=True, check=False)
    return pathlib.Path(node.dir, "out/received")


def files_are_equal(m: Market) -> None:
    """The bureau west has done nothing so far, and its routine fetches all."""
    waiting = {row["awaited_by"] for row in m.creditor.ask("metro2", "files") if row["furnisher"] == "creditor"}
    expect(waiting == {"west"}, f"the creditor waits for {waiting}")
    for folder in (m.base / "east-in", routine(m.west)):
        expect(len(list(folder.glob("*/*.txt"))) == len(m.sent), f"{folder} has {list(folder.glob('*/*'))}")
        for (furnisher, month), path in m.sent.items():
            expect((folder / furnisher / f"{month}.txt").read_bytes() == path.read_bytes(), f"{folder} has another file of {furnisher} for {month}")
    received = m.base / "east-in/agency-a/2026-02.txt"
    findings = m.east.run("metro2", "check", received, furnisher="agency-a", previous=received.with_name("2026-01.txt"), check=False)
    expect(findings.returncode == 0, f"the received file differs from the ledger: {findings.stdout}")
    with open(f"{received}.sources.csv", newline="") as stream:
        source = next(csv.DictReader(stream))
    record = received.read_bytes().splitlines(keepends=True)[1]
    expect(hashlib.sha256(bytes.fromhex(source["salt"]) + record).hexdigest() == source["record_hash"], "the record has another hash")
    m.east.run("receipt", "get", source["leaf"], out=m.base / "report.receipt")
    expect(bytes.fromhex(source["record_hash"]) in (m.base / "report.receipt").read_bytes(), "the ledger has another hash")
    ends(m.east.run("metro2", "receive", m.base / "which.txt", check=False), 2, "name the furnisher")
    ends(m.east.run("metro2", "receive", month="2025-03", check=False), 3, "no such file")
    ends(m.east.run("metro2", "receive", month="March", check=False), 2, "2026-06")


def found(bureau: Node, **options: Any) -> list[str]:
    return [row["account"] for row in bureau.ask("metro2", "search", **options)]


def searches(m: Market) -> None:
    east = m.east
    expect(found(east, account="acct-c1") == ["ACCT-C1"] and not found(east, account="ACCT-C"), "by account number")
    expect(found(east, name="Garcia ONeil, Nora T.", born="1984-02-14") == ["ACCT-C0"], "the twin is found too, or nobody is")
    expect(sorted(found(east, name="o'neil-garcía", born="1984-02-14")) == ["ACCT-C0", "ACCT-C1"], "by surname")
    expect(found(east, name="Irma O'Neil-García", ssn="451-01-0002") == ["ACCT-C1"], "by Social Security number")
    expect(not found(east, name="Able", ssn="451010002") and not found(east, name="Nora O'Neil-García", born="1984-02-15"), "another person")
    ends(east.run("metro2", "search", name="Able", check=False), 2, "birth date")
    ends(east.run("metro2", "search", name="Able", ssn="1234", check=False), 2, "nine digits")
    expect(not east.ask("metro2", "search", account="ACCT-C1", furnisher="agency-a"), "another furnisher's tradeline is found")
    line = east.ask("metro2", "tradeline", "ACCT-A1")
    fields = {row["field"]: row["value"] for row in line["fields"]}
    expect((fields["AccountType"], fields["OriginalCreditorName"], line["furnisher"]) == ("48", "EXAMPLE CREDITOR", "agency-a"), line)
    log = east.run("staff", "log", security=True).stdout
    expect(log.count("tradelines_searched") == 8 and "tradeline_read" in log and not re.search("(?i)nora|0002|ACCT", log), log)


def answers(m: Market) -> None:
    """The agency hears of the rejection of its last report, although that report has ended its access to the case."""
    m.east.run("metro2", "reject", "2026-02", "agency-a", "E-7", case="ACCT-A4")
    m.west.run("metro2", "reject", m.month, "creditor", "BAD-SSN", case="ACCT-C2")
    for bureau in (m.east, m.west):
        bureau.run("metro2", "accept", m.month, "creditor")
    m.all.agree()
    for node, wanted in ((m.agency, ("east", "E-7")), (m.creditor, ("west", "BAD-SSN"))):
        rows = node.ask("metro2", "rejections")
        expect([(row["bureau"], row["code"]) for row in rows] == [wanted], f"{node.member} has the rejections {rows}")
    page = [row["state"] for row in m.west.ask("metro2", "tradelines", m.month, "creditor", first=0, limit=2)]
    expect(page == ["rejected", "accepted"], f"west's first tradelines are {page}")
    figures = {row["furnisher"]: row for row in m.east.ask("metro2", "furnishers")}
    months = len(m.sent) // 2
    expect([(row["months"], row["on_time"], row["rejected"]) for row in map(figures.get, PROFILES)] == [(months, months, 1), (months, months, 0)], figures)


def bureaus_differ(m: Market) -> None:
    """A packed correction goes to west alone, and ends its rejection."""
    ends(m.creditor.run("metro2", "export", m.base / "no.txt", profile=f"{small.EXAMPLES}/metro2/creditor.yaml", vault=True, bureau="agency-a", check=False),
         2, "not a credit bureau")
    path, _ = m.export(m.creditor, "aud.dat", aud=True, only="C2", bureau="west", packed=True, **m.last(m.creditor))
    m.all.agree()
    m.receive(m.west, m.base / "aud.dat", furnisher="creditor", number=2)
    expect((m.base / "aud.dat").read_bytes() == path.read_bytes(), "another correction has arrived")
    expect(len(m.receive(m.east, furnisher="creditor")) == 1 and not m.creditor.ask("metro2", "rejections"), "east has the correction, or west does not")
    case = m.east.ask("metro2", "tradeline", "ACCT-C2")["case"]
    corrected = ["FURNISH_CORRECT" in bureau.run("case", "history", case).stdout for bureau in (m.east, m.west)]
    expect(corrected == [False, True] and "BAD-SSN" not in m.east.run("case", "history", case).stdout, "east reads what concerns west")
    m.export(m.creditor, "same.dat", aud=True, only="C2", bureau="west", packed=True, **m.last(m.creditor))
    expect(m.creditor.ask("metro2", "send", again=m.month, bureau="west")[0]["bureau"] == "west", "nothing is sent again")
    m.all.agree()
    expect([row["number"] for row in m.receive(m.west, furnisher="creditor")] == [1, 2], "a file that came twice counts twice")


def absences(m: Market) -> None:
    """West is away when the agency sends, and the agency when west returns.  Then a report comes without its record."""
    m.west.stop()
    path, _ = m.export(m.agency, "late.dat", aud=True, only="A1", blocks=True, **m.last(m.agency), bureau="west")
    m.agency.stop()
    m.all.start("west")
    wait_until(lambda: m.west.height() == m.creditor.height(), 60, "west to catch up")
    late = m.receive(m.west, furnisher="agency-a", number=2, code=8)
    expect([row["state"] for row in late] == ["waiting"] and "has not arrived" in late[0]["problem"], late)
    m.all.start("agency-a")
    wait_until(lambda: m.west.run("metro2", "receive", m.base / "late.dat", furnisher="agency-a", number=2, check=False).returncode == 0, 90, "the file")
    expect((m.base / "late.dat").read_bytes() == path.read_bytes(), "another late file has arrived")
    m.post(m.creditor, "FURNISH_CORRECT", "C3", f"cycle={m.month.replace('-', '')}", "account_status=71", "balance_minor=50300", "bureaus=4")
    m.all.agree()
    rows = m.receive(m.east, furnisher="creditor", code=8)
    expect([(row["state"], row["tradelines"]) for row in rows][1:] == [("missing", 1)], rows)
    ends(m.east.run("metro2", "accept", m.month, "creditor", case="ACCT-C3", check=False), 6, "has not arrived")


def no_collection(m: Market) -> None:
    east = m.east
    m.post(m.agency, "NOTICE", "A1", "kind=reminder", "channel=letter")
    m.all.agree()
    for number in ("A1", "A5"):  # the second is deleted
        case = east.ask("metro2", "tradeline", f"ACCT-{number}")["case"]
        types = {step["type"] for step in east.ask("case", "history", case)}
        expect("FURNISHED" in types and types <= REPORTING, f"east reads {types} of {number}")
        hidden = next(step["leaf"] for step in m.creditor.ask("case", "history", case) if step["type"] == "PLACEMENT_ACCEPTED")
        for words in (("receipt", "get", str(hidden), "--out", m.base / "receipt"), ("case", "dossier", case, "--out", m.base / "dossier")):
            expect(east.run(*words, check=False).returncode != 0, f"east may run {words}")
        shown = east.run("case", "show", case, json=True, check=False).stdout
        expect("agency-a" not in shown and '"placed"' not in shown, f"east is shown {shown}")
    east.run("book", book=m.base / "east.db")
    with contextlib.closing(sqlite3.connect(m.base / "east.db")) as db:
        types = {row[0] for row in db.execute("SELECT type FROM leaf WHERE case_id IS NOT NULL UNION SELECT 'a case' FROM case_now WHERE record IS NOT NULL")}
    expect("FURNISHED" in types and types <= REPORTING, f"east's SQL has {types}")
    with serving.Server(east) as server:
        api = server.client()
        events = json.dumps(api.get("/v1/events", limit=1000))
        expect("FURNISHED" in events and not COLLECTION.search(events), f"east's events have {COLLECTION.findall(events)}")
        expect("ACCT-C1" in json.dumps(api.post("/v1/tradeline-searches", status=200, account="ACCT-C1")), "the API finds nothing")
        expect(api.send("GET", "/v1/bureau-files/2026-01/creditor", status=200).raw == m.sent["creditor", "2026-01"].read_bytes(), "the API gives another file")


def erasure(m: Market) -> None:
    """The creditor cannot attest while a file with the person is on its way, and afterward neither bureau has a trace."""
    case = m.east.ask("metro2", "tradeline", "ACCT-C2")["case"]
    m.export(m.creditor, "last.txt", aud=True, only="C2", **m.last(m.creditor))
    m.all.agree()
    received = pathlib.Path(m.west.dir, "out/received/creditor/2026-01.txt")
    before = statuses(received)
    m.creditor.run("erasure", "request", case, ground="obligation")
    m.all.agree()
    wait_until(lambda: "still on its way" in m.creditor.run("erasure", "attest", case, check=False).stderr, 30, "the creditor to be told to wait")
    for bureau in (m.east, m.west):
        wait_until(lambda b=bureau: b.run("erasure", "attest", case, check=False).returncode == 0, 60, f"the attestation of {bureau.member}")
        expect(not found(bureau, account="ACCT-C2") and not found(bureau, name="Quillfeather", ssn=FORGOTTEN["ssn"]), "the person is still found")
        expect(not bureau.ask("metro2", "tradeline", case)["fields"], "the record is still shown")
    m.all.agree()
    m.creditor.run("erasure", "attest", case)
    del before["C2"]
    expect(statuses(received) == before, "the received file has lost others, or kept the person")
    m.all.tool("metro2", "check", str(received))
    for node in m.all.nodes:
        wait_until(lambda n=node: not list(pathlib.Path(n.dir).rglob(b"metro2".hex() + "*")), 60, f"the vault of {node.member} to lose the files")
    small.export(m.all, str(pathlib.Path(m.west.dir, "ledger.export")))
    for folder in (m.east.dir, m.west.dir):
        scan.nothing_below(str(folder), FORGOTTEN)


def one_bureau_at_a_time(m: Market) -> None:
    """An agency's last reports to east do not end its duty, or its access, before west has them too."""
    m.post(m.agency, "PAYMENT", "A2", "payment=p", "amount_minor=50200")
    m.post(m.creditor, "PLACEMENT_RECALL", "A3")
    m.close(len(m.sent) // 2 + 1)
    for bureau in (m.east, m.west):
        path, rows = m.export(m.agency, f"{bureau.member}.txt", bureau=bureau.member, **m.last(m.agency))
        m.all.agree()
        m.receive(bureau, m.base / f"{bureau.member}.txt")
        expect((m.base / path.name).read_bytes() == path.read_bytes(), f"{bureau.member} has another file")
        expect((statuses(path).get("A2"), statuses(path).get("A3")) == ("62", "DA"), f"{bureau.member} lacks a last report: {rows}")


def reported(consortium: Consortium) -> Market:
    """Gives the market after its months, in which both bureaus have received every file."""
    m = Market(consortium.start(), sized(7, 150))
    m.open()
    months_pass(m, sized(2, 6))
    files_are_equal(m)
    return m


def four_members(build: str) -> Consortium:
    return Consortium(build, members=MEMBERS, after_keys=plain_keys, genesis_options=("--first-date", "2025-12-29"))


def delivery(build: str, _rng: Any) -> None:
    with four_members(build) as consortium:
        m = reported(consortium)
        for step in sized((searches, answers, no_collection, erasure),
                          (searches, answers, bureaus_differ, absences, no_collection, erasure, one_bureau_at_a_time)):
            step(m)
    print(f"{len(m.sent)} files reached each of two bureaus unchanged")
