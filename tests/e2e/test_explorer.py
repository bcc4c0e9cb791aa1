"""The explorer shows an export only after its audit and only to whoever has the link, and a live node only to those who oversee."""
import contextlib
import csv
import io
import json
import pathlib
import re
import subprocess
import urllib.parse

from consortium import COMMAND_SECONDS, MEMBERS, expect
from evidence import with_forged_decision
from governance import change
from page_routes import route_of, tables
from paging import Visitor, crawl, sign_in
from receivables import same
from serving import Server
from test_api_rivals import OTHERS, OWN, Rivals

REF = "<b>check</b>\"'"


class Explorer:
    """`tally explore` on a free port.  `link` is the path that it prints, and `code` how it must end."""

    def __init__(self, ledger, file, *options, code=0):
        self.ledger, self.code = ledger, code
        self.command = [ledger.tally_path, "explore", str(file), "--json", *options]

    def __enter__(self):
        self.process = subprocess.Popen(self.command, env=self.ledger.environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                        stderr=subprocess.PIPE, text=True)
        line = self.process.stdout.readline()
        expect(line, f"the explorer did not start: {line or self.process.stderr.read()}")
        address = urllib.parse.urlsplit(json.loads(line)["url"])
        self.url, self.port, self.link = f"http://{address.netloc}", address.port, address.path
        return self

    def __exit__(self, kind, error, trace):
        self.process.terminate()
        said = self.process.communicate(timeout=COMMAND_SECONDS)[1]
        expect(self.process.returncode == self.code, f"the explorer ended with {self.process.returncode}: {said}; then: {error}")

    def visitor(self, status=200):
        visitor = Visitor(self)
        visitor.get(self.link, status)
        return visitor


@contextlib.contextmanager
def history(build):
    """A running ledger with a case that two agencies had in turn, a violation, a denied and a backdated entry, and a second epoch; and its export."""
    with Rivals(build, "2026-03-02", MEMBERS[:3], seats=4) as ledger:
        ledger.environment["XDG_CACHE_HOME"] = f"{ledger.base}/cache"
        ledger.begin("US-TX")
        ledger.load([OWN, *OTHERS])
        ledger.enter("creditor", "placement", "offer", "OWN-1", "agency-b")
        ledger.level("creditor", "agency-b")
        ledger.enter("agency-b", "placement", "accept", "--all")
        ledger.level("agency-b", "creditor")
        ledger.enter("creditor", "placement", "recall", "OWN-1")
        ledger.enter("creditor", "placement", "offer", "OWN-1", "agency-a")
        ledger.level("creditor", "agency-a")
        ledger.enter("agency-a", "placement", "accept", "--all")
        ledger.ids = {row["number"]: row["case"] for row in ledger.ask("creditor", "query")}
        ledger.run("agency-a", "submit", "CONTACT_ATTEMPT", "--case", ledger.ids["OWN-1"], "--at", f"{ledger.today}T03:00-06:00",
                   "--set", "channel=call", "--set", "person=debtor", "--set", "purpose=collect", "--set", "outcome=conversation", code=None)
        ledger.run("agency-b", "submit", "PLACEMENT_ACCEPT", "--case", ledger.ids["RIVAL-2"], "--date", ledger.today, code=None)
        ledger.level("agency-b", "creditor")
        ledger.run("creditor", "submit", "REACTIVATE", "--case", ledger.ids["OWN-1"], "--date", ledger.today, "--set", "reason=again", code=None)
        ledger.morning("2026-04-02")
        ledger.run("creditor", "pay", "RIVAL-1", "77.77", "--date", "2026-03-30", "--ref", REF)
        ledger.enter("creditor", "pay", "RIVAL-2", "100.00")
        change(ledger, ledger["creditor"], ledger.nodes[1:], delta_ms=321)
        ledger.file = pathlib.Path(ledger.base, "ledger.export")
        ledger.run("creditor", "export", str(ledger.file))
        yield ledger


def damaged_files(ledger):
    """One with a forged decision, with that decision's number, and one with a changed byte."""
    clean = ledger.file.read_bytes()
    forged, record = with_forged_decision(clean, 5)
    files = ledger.file.with_name("forged.export"), ledger.file.with_name("flipped.export")
    files[0].write_bytes(forged)
    files[1].write_bytes(clean[:-2000] + bytes([clean[-2000] ^ 1]) + clean[-1999:])
    return *files, record


def table(page):
    return list(csv.DictReader(io.StringIO(page.raw.decode("utf-8-sig"))))


def walk(visitor, says):
    """Links lead to every route and to nothing that is missing, and each page begins with what was verified."""
    reached = set()
    for page in crawl(visitor, "/ledger/search?q=1", "/ledger/search?q=%3Cb%3E", first="/ledger", within="/ledger"):
        expect(page.status == 200, f"{page.path} gets {page.status}: {page.text[:500]}")
        expect(page.headers["Content-Disposition"] or page.text.startswith(says), f"{page.path} begins with: {page.text[:200]}")
        reached.add(route_of("staff", "GET", page.path))
    same({path for _, path in tables()["tl_ledger_routes"]} - reached, set(), "the routes that no link leads to")


def keeps_others_out(explorer, auditor):
    for path in ("/", "/ledger", "/ledger/records.csv", "/open/" + "0" * 32, "/help"):
        page = Visitor(explorer).get(path, 403).has("whole link")
        expect(b"test.example" not in page.raw and not page.headers["Set-Cookie"], f"{path} tells a stranger: {page.raw}")
    auditor.send("GET", "/ledger", None, 421, {"Host": "other.example.com"})
    auditor.post("/ledger", 404)
    for path in ("/cases", "/settings", "/v1/cases", "/ledger/records/999999", "/ledger/records/x", "/ledger/blocks/999999",
                 "/ledger/cases/" + "ab" * 16, "/ledger/policies/none"):
        auditor.get(path, 404).has("Verified.")


def overview(ledger, auditor):
    audit = json.loads(ledger.tool("audit", str(ledger.file), "--json").stdout)
    page = auditor.get("/").has("Every check passed", "agency-b", "Epoch 1", "$177.77 in all").lacks("No genesis file")
    for label, wanted in (("Entries replayed", f"{audit['entries']:,}"), ("Signatures checked", f"{audit['signatures']:,}"),
                          ("Chain id", audit["chain_id"]), ("Log root", audit["log_root"]), ("Block", str(audit["height"]))):
        same(page.figure(label), wanted, label)
    same(page.rows("Money collected by month"), [["Mar 2026", "1", "$77.77"], ["Apr 2026", "1", "$100.00"]], "the money by month")
    same(len(table(auditor.get("/ledger/records.csv"))), audit["leaves"], "the rows of all records")
    pages = [auditor.get("/ledger/records")]
    while "Next page" in pages[-1].text:
        pages.append(pages[-1].follow("Next page"))
    same([int(list(row.all("td"))[-1].text) for page in pages for body in page.main.all("tbody") for row in body.all("tr")],
         list(reversed(range(audit["leaves"]))), "the records of all pages")


def trails(ledger, auditor):
    """From each of the auditor's lists to a record, its signer, its proof, its block and its case."""
    own = ledger.ids["OWN-1"]
    paid = auditor.get("/ledger/backdated").has("Backdated 3 days").lacks("$100.00").follow("Payment of $77.77")
    paid.has("Checked just now", REF)
    same((paid.figure("Member"), paid.figure("Case")), ("creditor", ledger.ids["RIVAL-1"]), "the payment's signer and case")
    receipt = pathlib.Path(ledger.base, "record.receipt")
    receipt.write_bytes(paid.follow("Download the receipt").raw)
    same(json.loads(ledger.tool("receipt", "verify", str(receipt), "--genesis", ledger.genesis, "--json").stdout)["ref"], REF, "the receipt")
    paid.follow("block ").has("Payment of $77.77", "Signed by")

    auditor.get("/ledger/denied").has("agency-b", "Denied")
    violations = auditor.get("/ledger/violations").has("agency-a")
    violations.submit("Show", member="agency-b").has("No record matches")
    violations.submit("Show", 422, since="2026-04-01", until="2026-03-01").has("before the first")
    rows = table(violations.submit("Show", member="agency-a").follow("Download all as CSV"))
    same({(row["type"], row["member"], row["case"]) for row in rows}, {("VIOLATION", "agency-a", own)}, "the violations' file")
    auditor.get(f"/ledger/records/{rows[-1]['leaf']}").has("Why it was decided", "outside the hours for contact", "Source:", "Called and spoke")
    auditor.get("/ledger/membership").has("Epoch 1, from block", "321")

    placed = auditor.get("/ledger/cases").submit("Show", agency="agency-a")
    same([row["case"] for row in table(placed.follow("Download all as CSV"))], [own], "the agency's cases")
    case = placed.follow(own[:8]).has("Case opened for $700.00", "The rule applies", "What each rule")
    case.follow("Its policy").has("us-consumer, version", "Versions", "Rules")
    for text, path in ((own[:8], f"/ledger/cases/{own}"), ("block 2", "/ledger/blocks/2"), ("record 3", "/ledger/records/3"),
                       ("agency-a", "/ledger/records?member=agency-a")):
        same(auditor.get("/ledger/search?" + urllib.parse.urlencode({"q": text})).path, path, f"the search for {text}")


def failures(ledger):
    forged, flipped, record = damaged_files(ledger)
    block = re.search(r"block \d+", ledger.tool("audit", str(flipped), check=False).stderr)[0]
    for file, names in ((forged, (f"is record {record},", "The file has", "The rules give")), (flipped, (f"is in {block}.", "before record"))):
        with Explorer(ledger, file, "--genesis", ledger.genesis, code=4) as explorer:
            auditor = explorer.visitor(422)
            for path in ("/ledger", "/ledger/records/0", "/ledger/records.csv", "/ledger/blocks/1"):
                same(auditor.get(path, 422).has("failed verification", *names).lacks("Verified.").links, [], "the links of the page")
    for words, cause in ((("none.export",), "none.export"), ((str(ledger.file), "--listen", "0.0.0.0:0"), "only this machine")):
        done = ledger.tool("explore", *words, check=False)
        expect(done.returncode != 0 and cause in done.stderr and not done.stdout, f"explore {words}: {done}")


def live(ledger):
    with Server(ledger["creditor"]) as server, Server(ledger["agency-a"]) as agency:
        officer, manager = sign_in(server, "compliance"), sign_in(server, "manager")
        officer.get("/").follow("Ledger").has("only the records that your member may read").lacks("Verified.", "Every check passed")
        officer.get("/ledger/records.csv")
        officer.get("/compliance/reads").has("Ledger A list or a file")
        walk(officer, "Live, not audited.")
        officer.get("/ledger/search?q=OWN-1").has("Case OWN-1")
        expect("/ledger" not in manager.get("/").links + manager.get("/node").links, "a manager is offered the explorer")
        for _, path in tables()["tl_ledger_routes"]:
            manager.get(re.sub(r"\{\w+\}", "1", path), 403)
            expect(Visitor(server).get(re.sub(r"\{\w+\}", "1", path)).path.startswith("/sign-in"), f"a stranger gets {path}")
        rival = sign_in(agency)
        same({row["case"] for row in table(rival.get("/ledger/records.csv"))}, {"", ledger.ids["OWN-1"]}, "the cases that an agency sees")
        own = ledger.ids["OWN-1"]
        earlier = [row["leaf"] for row in table(officer.get(f"/ledger/records.csv?case={own}")) if "agency-b" in str(row)]
        expect(earlier, "the owner does not see the earlier agency")
        for leaf in earlier:
            rival.get(f"/ledger/records/{leaf}", 404)
        for path in (f"/ledger/cases/{own}", f"/ledger/records.csv?case={own}", "/ledger/cases.csv?placed_since=2026-01-01"):
            expect(own.encode() in rival.get(path).raw and b"agency-b" not in rival.get(path).raw, f"{path} names the earlier agency")
        same(table(rival.get("/ledger/cases.csv?agency=agency-b")), [], "the earlier agency's cases")
        same(rival.get(f"/ledger/cases/{ledger.ids['RIVAL-1']}", 404).text, rival.get("/ledger/cases/" + "ab" * 16, 404).text,
             "a rival's case, and none")


def explorer(build, _):
    with history(build) as ledger:
        live(ledger)
        ledger.stop()
        with Explorer(ledger, ledger.file, "--genesis", ledger.genesis, "--listen", "127.0.0.1:0") as site:
            auditor = site.visitor()
            keeps_others_out(site, auditor)
            overview(ledger, auditor)
            trails(ledger, auditor)
            walk(auditor, "Verified.")
        with Explorer(ledger, ledger.file) as site:
            site.visitor().get("/ledger/blocks").has("No genesis file was given")
        failures(ledger)
