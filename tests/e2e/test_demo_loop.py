"""`make demo OFFICE=1`: its share of resolved debts against a count from the files that went in."""
import collections
import csv
import decimal
import email
import email.policy
import pathlib
import re
import subprocess
import sys
import tempfile

from consortium import COMMAND_SECONDS, expect, sized

SCRIPT = pathlib.Path(__file__).resolve().parents[2] / "cli/demo/demo.py"


def run_demo(build, home):
    return subprocess.run([sys.executable, "-B", SCRIPT, "--build", build, "--dir", home, "--office",
                           *sized(("--customers", "9", "--weeks", "2"), ())], stdin=subprocess.DEVNULL,
                          capture_output=True, text=True, timeout=3 * COMMAND_SECONDS, check=False)


def rows_of(home, kind, skip):
    for path in sorted(home.glob(f"acme/in/done/**/{kind}-*.csv"), key=lambda path: path.name):
        yield from csv.DictReader(path.read_text().splitlines()[skip:])


def own_count(home):
    """Resolved and all debts, and how many were paid but had a reply.  Customers pay their oldest invoice first."""
    invoices, money = {}, collections.Counter()
    for row in rows_of(home, "lists", 1):
        invoices.setdefault(row["Invoice"], row)
    for row in rows_of(home, "bank", 0):
        if payer := re.match(r"ACH CREDIT (.*?) INV-", row["Description"]):
            money[payer[1]] += decimal.Decimal(row["Amount"])
    answers = [email.message_from_bytes(path.read_bytes(), policy=email.policy.default)
               for path in home.glob("maildir/replies/new/*")]
    wrote = {a["From"].addresses[0].addr_spec for a in answers if not a.is_multipart() and a.get_content().strip() != "STOP"}
    confirmed = {a["From"].addresses[0].addr_spec for a in answers if not a.is_multipart() and a.get_content().startswith("Yes")}
    wrote -= confirmed
    expect(confirmed and (len(answers) - 2 * len(confirmed), len(wrote)) == (4, 2),
           "the routine did not record two replies, a STOP, a bounce, and promises with their yes")
    paid = []
    for _, row in sorted(invoices.items()):
        money[row["Customer"].upper()] -= decimal.Decimal(row["Balance"])
        if money[row["Customer"].upper()] >= 0:
            paid.append(row["Email"] not in wrote)
    return paid.count(True), len(invoices), paid.count(False)


def check_pages(home):
    links = re.findall(r'href="([^"#]+)', (home / "index.html").read_text())
    expect(all((home / link).is_file() for link in links), "the index has a dead link")
    shown = {(home / link).with_suffix(".eml").read_bytes() for link in links if link.startswith("emails/")}
    sent = {path.read_bytes() for path in home.glob("maildir/sent/new/*")}
    expect(sent and sent <= shown, "the index lacks an email that was sent")
    expect(all(re.search(rb"(?m)^Date: .* (Mar|Apr|May) 2026 ", raw) for raw in sent), "an email has the machine's date")
    letters = {f"letters/{path.name}" for path in home.glob("letters/*.pdf")}
    expect(letters and letters <= set(links), "the index lacks a letter")


def demo_loop(build, _rng):
    """The demo's share is right, its pages show every message, and it leaves no process."""
    with tempfile.TemporaryDirectory(prefix="tally-") as where:
        home = pathlib.Path(where).resolve()
        (home / "mine.txt").touch()
        refused = run_demo(build, home)
        expect(refused.returncode == 1 and (home / "mine.txt").exists(), "the demo takes over a folder that is not its own")
        (home / "mine.txt").unlink()
        done = run_demo(build, home)
        expect(done.returncode == 0, f"the demo failed: {done.stderr}")
        resolved, debts, replied = own_count(home)
        expect(resolved > 0 and replied > 0 and resolved + replied < debts, "the story lacks one of the three outcomes")
        said = f"{resolved} of {debts} debts ({round(100 * resolved / debts)}%) were resolved without a person."
        expect(said in done.stdout and said in (home / "index.html").read_text(), f"expected '{said}' in: {done.stdout}")
        expect(all(len(line) <= 80 for line in done.stdout.splitlines() if "/" not in line), "a line is over 80 columns")
        check_pages(home)
        left = subprocess.run(["grep", "-lsaF", "-f", "-", *pathlib.Path("/proc").glob("[0-9]*/cmdline")], input=str(home),
                              capture_output=True, text=True, check=False).stdout
        expect(not left, f"the demo left processes: {left}")
        scene = subprocess.run([sys.executable, "-B", "-c", "import late_fee, pathlib, sys; late_fee.show_late_fee(*map(pathlib.Path, sys.argv[1:]))",
                                pathlib.Path(build).resolve(), home / "fee"], cwd=SCRIPT.parent, capture_output=True, text=True, check=False)
        told = " ".join(scene.stdout.split())
        expect(all(words in told for words in ("has $1,000.00 for Alder", "upload a newer one", "$1,015.00 for Alder and $0.00 for Birch")),
               told + scene.stderr)
        print(said)
