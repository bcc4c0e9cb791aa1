"""A sample can be drawn again from the manual's method, its totals tie to the trial balance, and its receipts verify."""
import contextlib
import csv
import html
import json
import os
import pathlib
import re
import sqlite3
import subprocess
import sys

from agencies import same
from consortium import ALONE, Consortium, expect

METHOD = pathlib.Path(__file__).resolve().parents[2] / "docs/reference/sampling.md"
USD, JPY = "USD", "JPY"
# Case N owes 1,000 N minor units. Every third is in yen, every fourth bears interest, and two are charged off.
CASES, CHARGED_OFF = range(1, 13), (2, 7)


class Auditor:
    """Has a folder with an export and the genesis file, and neither a node nor a key."""

    def __init__(self, build, home):
        self.build, self.home = pathlib.Path(build).resolve(), pathlib.Path(home)
        self.environment = {key: value for key, value in os.environ.items() if not key.startswith(("TALLY_", "XDG_"))}
        self.environment.update(HOME=str(home), PATH=f"{self.build}/cli:{os.environ['PATH']}")

    def shell(self, line, code=0):
        done = subprocess.run(["bash", "-ec", line], cwd=self.home, env=self.environment, stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, timeout=300, check=False)
        same(done.returncode, code, f"the status of {line} ({done.stderr})")
        return done

    def run(self, words, code=0):
        return self.shell(f"tally {words} --ledger ledger.export --genesis genesis.tally", code)

    def ask(self, words):
        return json.loads(self.run(words + " --json").stdout)

    def rows(self, name):
        with (self.home / name).open(newline="", encoding="utf-8") as file:
            return list(csv.DictReader(file))


def check_draw(auditor, folder, word, size):
    """The manual's program draws the same cases in the same order, with the root that the standalone verifier finds."""
    root = re.search(r"log root +(\w+)", auditor.shell("tally-verify export ledger.export --genesis genesis.tally").stdout)[1]
    (auditor.home / "draw.py").write_text(re.search(r"```python\n(.*?)```", METHOD.read_text(encoding="utf-8"), re.DOTALL)[1])
    drawn = auditor.shell(f"{sys.executable} draw.py {folder}/population.csv {root} {word} {size}").stdout.split()
    same([row["case"] for row in auditor.rows(f"{folder}/sample.csv")], drawn, "the sample")
    return drawn


def check_paper(auditor, folder):
    """The paper names each case, and the commands that it prints do what it says."""
    page, rows = (auditor.home / folder / "work-paper.html").read_text(encoding="utf-8"), auditor.rows(f"{folder}/sample.csv")
    same(re.findall(r'href="receipts/(\w+)\.receipt"', page), [row["case"] for row in rows], "the paper's cases")
    example, again, verify = map(html.unescape, re.findall(r"<pre>(.*?)</pre>", page, re.DOTALL))
    commands, printed = example.replace("$ ", "").rsplit("\n", 1)
    same(auditor.shell(commands).stdout.strip(), printed, "the paper's example")
    auditor.shell(f"{again} && diff -r {folder} again && rm -r again")
    proofs = auditor.shell(f"cd {folder}; {verify}").stdout
    proven = re.findall(r"^receipt +valid\ncase +(\w+)\n.*?^held by +(\S+)\n.*?^owed +(\d+) minor", proofs, re.MULTILINE | re.DOTALL)
    same(proven, sorted((row["case"], row["holder"], row["balance_minor"]) for row in rows), "what the receipts prove")


def check_tie(auditor, said):
    """Each account's figure is that of the trial balance report."""
    report = auditor.ask("report trial-balance")
    for tie in said["ties"]:
        lines = [row for row in report if (row["currency"], row["account"]) == (tie["currency"], tie["account"])]
        balance = sum(row["debit_minor"] - row["credit_minor"] for row in lines)
        same((tie["population_minor"] + tie["others_minor"], tie["trial_balance_minor"], tie["difference_minor"]),
             (balance, balance, 0), f"the tie of {tie}")


def fill(node):
    policy = pathlib.Path(node.consortium.base, "plain.yaml")
    policy.write_text("{policy: plain, version: 1, title: plain, rules: []}")
    node.run("policy", "publish", str(policy))

    def submit(entry, number, day, **fields):
        node.run("submit", entry, *(word for pair in fields.items() for word in ("--set", "{}={}".format(*pair))),
                 case=f"{number:032x}", date=day)

    for number in CASES:
        submit("AGREEMENT", number, "2000-01-01", policy="plain", debt_class="commercial", jurisdiction="US-XX", due_on="2000-01-01",
               currency="USD" if number % 3 else "JPY", principal_minor=1000 * number)
        if number % 4 == 0:
            submit("AGREEMENT_AMEND", number, "2000-01-01", rate_bp=1200, from_on="2000-01-01", consent="ab" * 32)
    submit("PAYMENT", 5, "2000-01-02", amount_minor=700)
    for number in CHARGED_OFF:
        submit("CHARGE_OFF", number, "2000-01-02")
    node.run("day", "close", until="2000-01-31")


def totals(auditor):
    """Cases 5 to 12 owe more than 4,200."""
    said = auditor.ask("audit sample --word heron --size 3 --owed-min 4200 --out paper")
    listed = auditor.ask("query --owed-min 4200")
    owed = {currency: sum(row["owed_minor"] for row in listed if row["currency"] == currency) for currency in (JPY, USD)}
    same([tuple(row[key] for key in ("currency", "cases", "paid_minor", "owed_minor", "balance_minor")) for row in said["totals"]],
         [(JPY, 3, 0, owed[JPY], 27000), (USD, 5, 700, owed[USD], 40300)], "the totals")
    expect(all(row["unposted_minor"] == row["owed_minor"] - row["balance_minor"] > 0 for row in said["totals"]), f"no interest: {said}")
    same([tuple(row[key] for key in ("currency", "account", "population_minor", "others_minor")) for row in said["ties"]],
         [(JPY, "receivable", 27000, 3000), (USD, "receivable", 33300, 5000), (USD, "memo", 7000, 2000)], "the ties")
    check_tie(auditor, said)
    page = (auditor.home / "paper/work-paper.html").read_text(encoding="utf-8")
    expect(">27,000<" in page and ">403.00<" in page and "No genesis" not in page, "the paper's amounts are not in their currencies")
    same((auditor.home / "paper/population.csv").read_text(), auditor.run("query --owed-min 4200 --csv").stdout, "the population")
    same([row["case"] for row in said["cases"]], check_draw(auditor, "paper", "heron", 3), "the printed sample")
    check_paper(auditor, "paper")


def draws(auditor, rng):
    """Any word and size agree with the manual, and a larger sample begins with the smaller one."""
    word = f"W.{rng.getrandbits(40):x}_-".ljust(64, "z")
    small, whole = (auditor.run(f"audit sample --word {word} --size {size} --out p{size}") for size in (5, 25))
    expect("all of it" in whole.stderr and "all of it" not in small.stderr, whole.stderr)
    every = check_draw(auditor, "p25", word, 25)
    same((len(every), every[:5]), (len(CASES), check_draw(auditor, "p5", word, 5)), "the larger sample")
    auditor.shell(f"tally audit sample --word {word} --ledger ledger.export --out unchecked")
    expect("No genesis file was given" in (auditor.home / "unchecked/work-paper.html").read_text(encoding="utf-8"), "no warning")


def refusals(auditor):
    before = sorted(auditor.home.glob("paper/**/*"))
    for words, code, text in (("--out none", 2, "missing: --word"), ("--word '' --out none", 2, "1 to 64"),
                              ("--word 'two words' --out none", 2, "1 to 64"), (f"--word {'w' * 65}", 2, "1 to 64"),
                              ("--word w --size 0", 2, "--size"), ("--word w --stage legal --out none", 3, "no case passes"),
                              ("--word w --agency nobody", 2, "unknown member"), ("--word w --out paper", 6, "already exists")):
        done = auditor.run("audit sample " + words, code)
        expect(text in " ".join(done.stderr.split()) and not done.stdout, f"{words}: {done}")
    expect("tally export" in auditor.shell("tally audit sample --word w", 2).stderr, "no export, and no remedy")
    # A case that somebody took out of the reporting database must not drop out of the population unseen.
    for book in auditor.home.glob(".cache/**/*.db"):
        with contextlib.closing(sqlite3.connect(book)) as db, db:
            db.execute("DELETE FROM case_now WHERE case_id = ?", (f"{5:032x}",))
    said = " ".join(auditor.run("audit sample --word w --out none", 11).stderr.split())
    same((sorted(auditor.home.glob("paper/**/*")), (auditor.home / "none").exists()), (before, False), "the files after refusals")
    auditor.shell("rm -r " + re.search(r"'(/.*?)'", said)[1])
    same(auditor.ask("audit sample --word w")["population"], len(CASES), "the population after the remedy")


def sample(build, rng):
    with Consortium(build, ALONE) as ledger:
        node = ledger.start()["creditor"]
        fill(node)
        node.run("export", f"{ledger.base}/ledger.export")
        ledger.stop()
        auditor = Auditor(build, ledger.base)
        totals(auditor)
        draws(auditor, rng)
        refusals(auditor)
