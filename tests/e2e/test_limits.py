"""Files past a limit are refused with its value and status 2, and nothing is recorded.

Below the limits, processor time grows with the input: dossiers, histories and results files.
"""
import datetime
import gzip
import os
import pathlib
import resource
import subprocess
import zipfile

from begin import Ledger
from consortium import expect, wait_until

MIB = 1 << 20
MAPPING = """format: 1
name: invoices
case: {column: invoice, salt: 3f1c9a7e5b2d4c68}
date: {column: date, format: "%Y-%m-%d"}
ref: {column: ref}
event: {column: event}
money: major
calendar: none
events:
  open:
    - entry: AGREEMENT
      body: {debt_class: commercial, jurisdiction: US-NY, currency: 840, policy: us-commercial,
             opened_on: {column: date}, due_on: {column: date}, principal_minor: {column: amount}}
  pay:
    - entry: PAYMENT
      body: {payment: "{ref}", amount_minor: {column: amount}, method: check}
"""
HEADER = "invoice,date,ref,event,amount\n"


def write(ledger, name, data):
    pathlib.Path(ledger.base, name).write_bytes(data.encode() if isinstance(data, str) else data)
    return name


def packed(head, piece, times):
    """A gzip file may have many members, so the piece is compressed once."""
    return gzip.compress(head.encode()) + gzip.compress(piece.encode()) * times


def workbook(ledger, rows, strings="", sheets=1, styles=""):
    kind = "http://schemas.openxmlformats.org/officeDocument/2006/relationships/"
    parts = (("worksheet", "sheet.xml"), ("sharedStrings", "strings.xml"), ("styles", "styles.xml"))
    head = "".join(f'<c t="str"><v>{name}</v></c>' for name in ("reference", "result"))
    with zipfile.ZipFile(os.path.join(ledger.base, "list.xlsx"), "w", zipfile.ZIP_DEFLATED) as file:
        names = "".join(f'<sheet name="s{number}" id="worksheet"/>' for number in range(sheets))
        file.writestr("xl/workbook.xml", f"<workbook>{names}</workbook>")
        links = "".join(f'<Relationship Id="{name}" Type="{kind}{name}" Target="{part}"/>' for name, part in parts)
        file.writestr("xl/_rels/workbook.xml.rels", f"<Relationships>{links}</Relationships>")
        file.writestr("xl/strings.xml", f"<sst>{strings}</sst>")
        file.writestr("xl/styles.xml", f"<styleSheet><cellXfs>{styles}</cellXfs></styleSheet>")
        file.writestr("xl/sheet.xml", f"<worksheet><row>{head}</row>{rows}</worksheet>")
    return "list.xlsx"


def refused(ledger, said, *words):
    told = ledger.tally(*words, code=2)
    expect(said in told, f"tally {' '.join(words)} does not say '{said}': {told}")


def tables(ledger, day):
    good = HEADER + f"INV-9,{day},INV-9,open,1.00\n"
    for said, name, data in (("more than 20000000 rows", "long.gz", packed(good, "\n" * MIB, 20)),
                             ("more than 200 times its size", "bomb.gz", packed(good, "x" * MIB, 2000)),
                             ("512 columns", "wide.csv", "more," * 600 + good),
                             ("65536 bytes", "header.csv", "x" * 70000 + "," + good)):
        refused(ledger, said, "import", write(ledger, name, data), "--map", "map.yaml")
    os.truncate(os.path.join(ledger.base, write(ledger, "sparse.csv", good)), 9 << 30)
    refused(ledger, "limit of 8 GiB", "import", "sparse.csv", "--map", "map.yaml")
    refused(ledger, "limit of 8 GiB", "metro2", "check", "sparse.csv")
    results = packed("reference,result\n", "1-20260101,sent\n" * 1000, 2000)
    refused(ledger, "more than 2000000 rows", "work", "done", write(ledger, "results.gz", results))
    ledger.tally("case", "show", "INV-9", "--map", "map.yaml", code=3)


def workbooks(ledger):
    repeated = "<row>" + '<c r="A1" t="s"><v>0</v></c>' * 100 + "</row>"
    for said, parts in (("200 times its size", {"rows": repeated * 1000, "strings": f"<si><t>{'x' * 30000}</t></si>"}),
                        ("more than 2000000 rows", {"rows": '<row r="99999999999"><c><v>1</v></c></row>'}),
                        ("more than 1024 sheets", {"rows": "", "sheets": 1025}),
                        ("more than 65536 cell styles", {"rows": "", "styles": "<xf/>" * 65537}),
                        ("limit of 256 levels", {"rows": "<a>" * 300}),
                        ("limit of 4 MiB", {"rows": f'<row a="{"x" * 5 * MIB}"/>'})):
        refused(ledger, said, "work", "done", workbook(ledger, **parts))


def whole_files(ledger):
    for said, text in (("the limit is 16", "[" * 100000),
                       ("the limit is 4096", "".join(f"k{number}: 1\n" for number in range(4097))),
                       ("the limit is 65536", "- 1\n" * 65537),
                       (str(MIB), "#" * (MIB + 1))):
        refused(ledger, said, "policy", "check", write(ledger, "policy.yaml", text))
    refused(ledger, "the limit is 2048", "submit", "--file", write(ledger, "deep.json", "[" * 2049))
    refused(ledger, str(MIB), "submit", "--file", write(ledger, "long.json", " " * (MIB + 1)))


def seconds(ledger, program, *words, codes=(0,)):
    before = resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime
    done = subprocess.run([program, *words], cwd=ledger.base, env=ledger.environment, capture_output=True, check=False)
    expect(done.returncode in codes, f"{' '.join(words)} exited with {done.returncode}: {done.stderr[-300:]}")
    return resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime - before


def linear(what, cost):
    """Eight times the input may take 24 times as long; a quadratic cost takes 64 times as long."""
    small, large = cost(1), cost(8)
    expect(large <= 24 * small + 0.5, f"{what}: {small:.2f} s, and {large:.2f} s for eight times as much")


def long_cases(ledger, day):
    tally = ledger.tally_path
    rows = [f"INV-{size},{day},INV-{size},open,90000.00\n" for size in (1, 8)]
    rows += [f"INV-{size},{day},P{size}-{number},pay,1.00\n" for size in (1, 8) for number in range(200 * size)]
    ledger.tally("import", write(ledger, "cases.csv", HEADER + "".join(rows)), "--map", "map.yaml")
    linear("dossier", lambda size: seconds(ledger, tally, "case", "dossier", f"INV-{size}", "--out", f"{size}.html"))
    for program, *words in ((tally, "case", "dossier", "--verify"), (tally + "-verify", "dossier")):
        linear(program, lambda size, p=program, w=words:
               seconds(ledger, p, *w, f"{size}.html", "--genesis", ledger.genesis))
    for command in ("history", "why"):
        linear(command, lambda size, c=command: seconds(ledger, tally, "case", c, f"INV-{size}"))
    page = pathlib.Path(ledger.base, "1.html").read_text(encoding="utf-8")
    changed = write(ledger, "changed.html", page.replace("Principal", "Principle"))
    told = ledger.tally("case", "dossier", "--verify", changed, "--genesis", ledger.genesis, code=4)
    expect("was changed since it was written" in told, f"of a changed dossier the command says: {told}")


def long_files(ledger):
    def results(size):
        rows = "".join(f"{number}-20200101,sent\n" for number in range(5000 * size))
        name = write(ledger, "back.csv", "reference,result\n" + rows)
        return seconds(ledger, ledger.tally_path, "work", "done", name, codes=(8,))

    linear("results", results)


def limits(build, _rng):
    day = datetime.date.today() - datetime.timedelta(days=1)
    with Ledger(build) as ledger:
        acme = ledger["acme"]
        ledger.tally("init", "acme", "--policy", "us-commercial", "--address", f"127.0.0.1:{acme.port}",
                     "--first-day", day.isoformat(), "--dir", "acme")
        acme.start()
        wait_until(lambda: acme.status() or not acme.running(), 30, "the node to answer")
        write(ledger, "map.yaml", MAPPING)
        tables(ledger, day)
        workbooks(ledger)
        whole_files(ledger)
        long_cases(ledger, day)
        long_files(ledger)
