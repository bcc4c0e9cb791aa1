#!/usr/bin/env python3
"""What --suggest-map writes is imported: every list by a dry run, some into the ledger of one member.

Usage: test_suggest_import.py BUILD_DIR

The lists are those of tests/cli/lists.  A dry run takes all their rows.  On the ledger their sums are what the lists
print themselves below their columns, and a mapping that nobody has filled in is refused.
"""
import contextlib
import glob
import json
import os
import re
import subprocess
import sys
import tempfile
import time

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(HERE, "..", "e2e"))
from consortium import expect, free_ports

LISTS = os.path.join(HERE, "lists")
TOLD = ["--policy", "trade", "--currency", "EUR"]
TRADE = """policy: trade
version: 1
title: Trade debts
allocation: [cost, fee, tax, interest, principal]
rules:
  - id: trade.overdue
    citation: the terms of the invoice
    stages: [current]
    when: {since: due_on, days: 1}
    if: ["balance > 0"]
    do: {set_stage: overdue}
"""
# No column says what is left; one is of no use to the mapping, which is said.
PART_PAID = """Invoice,Customer,Due date,Amount,Paid,State,Route
P1,Ann Able,2026-01-15,100.00,40.00,TX,north
P2,Bo Burns,2026-02-01,1250.50,,TX,south
P3,Cy Cole,2026-02-03,70.00,70.00,NY,north
"""
PLAIN = """invoice,customer,due date,amount
A1,Ann Able,2026-01-15,100.00
A2,Bo Burns,2026-02-01,1250.50
"""
# The open amounts' total as each list prints it, in cents.
TOTALS = {"receivables-de-lexware.csv": 3575186, "receivables-es-pendientes.csv": 6385100}


def run(tally, *words, code=0):
    done = subprocess.run([tally, *words], capture_output=True, check=False, encoding="utf-8")
    expect(done.returncode == code, f"{words} ended with {done.returncode}: {done.stdout}{done.stderr}")
    return done.stdout + (done.stderr if code else "")


def write(name, text):
    with open(name, "w", encoding="utf-8") as out:
        out.write(text)


def fill_in(text, find=None):
    """As a person does; without `find` the whole text of a payment names its case."""
    return re.sub(r' *find: "\?\?\? [^\n]*"\n', f'  find: "{find}"\n' if find else "", text)


def encoding_of(path):
    """The option that a person gives for a file that is not UTF-8."""
    with open(path, "rb") as file:
        content = file.read()
    return [] if content.decode(errors="replace").encode() == content else ["--encoding", "Windows-1252"]


def dry_runs(tally):
    """All rows of each list are read; of a list of debts each that is above zero becomes one."""
    for path in sorted(glob.glob(os.path.join(LISTS, "*.csv"))):
        answer = json.loads(run(tally, "import", "--suggest-map", path, "--json", *TOLD, *encoding_of(path)))
        with open("dry.yaml", "w", encoding="utf-8") as mapping:
            mapping.write(fill_in(answer["map"]))
        done = subprocess.run([tally, "import", path, "--map", "dry.yaml", "--dry-run", "--json"], capture_output=True,
                              check=False, encoding="utf-8")
        counts = json.loads(done.stdout)
        name = os.path.basename(path)
        expect(counts.get("rows") == answer["rows"], f"{name}: not all rows are read: {counts}")
        # One list has rows that are not in euros, and one a pending receipt.
        rejected = {"receivables-uk-xero.csv": 15, "bank-de-dkb.csv": 1}.get(name, 0)
        expect(counts["mapped"] > 0 and counts["rejected"] == rejected, f"{name}: rows are refused: {counts}")
        made = sum(row["entries"] for row in counts["sums"] if row["entry"] != "TAKEN_OVER")
        expect(made == counts["mapped"] and counts["repeated"] == 0, f"{name}: {counts}")


@contextlib.contextmanager
def ledger(build, tally):
    run(tally, "keygen", "m", "--member", "m", "--address", f"127.0.0.1:{free_ports(1)[0]}", "--roles", "creditor",
        "--rights", "all")
    run(tally, "genesis", "create", "--out", "m/genesis.tally", "--name", "t.example/l", "--first-date", "2026-11-30",
        "--quorum", "1", "--accept-weak-quorum", "m")
    os.environ.update(TALLY_NODE=f"ipc://{os.getcwd()}/m/api.sock", TALLY_GENESIS="m/genesis.tally",
                      TALLY_KEY="m/keys/author-main.key", XDG_DATA_HOME=os.path.join(os.getcwd(), "data"))
    with open("log", "w", encoding="utf-8") as log:
        node = subprocess.Popen([os.path.join(build, "node", "tallyd"), "m"], stderr=log)
    try:
        for _ in range(300):
            if subprocess.run([tally, "status"], capture_output=True, check=False).returncode == 0:
                break
            time.sleep(0.1)
        yield
    finally:
        node.terminate()
        node.wait()


def owed(tally):
    return sum(row["debit_minor"] - row["credit_minor"] for row in json.loads(run(tally, "totals", "--json")) if row["account"] == "receivable")


def two_commands(tally, path, total, debts):
    before = owed(tally)
    mapping = os.path.basename(path) + ".yaml"
    run(tally, "import", "--suggest-map", path, "--out", mapping, *TOLD, *encoding_of(path))
    counts = json.loads(run(tally, "import", path, "--map", mapping, "--json"))
    expect(counts["sent"] == counts["entries"] and debts == counts["people"], f"{path}: {counts}")
    expect(owed(tally) - before == total, f"{path}: {owed(tally) - before} is owed, not {total}")
    again = json.loads(run(tally, "import", path, "--map", mapping, "--json"))
    expect(again["sent"] == 0 and again["known"] == counts["entries"], f"{path}, once more: {again}")


def payments(tally):
    """November's payments are already in the open amounts of a list from the end of November."""
    bank = os.path.join(LISTS, "bank-de-sparkasse-camt.csv")
    answer = json.loads(run(tally, "import", "--suggest-map", bank, "--json", *encoding_of(bank)))
    with open("bank.yaml", "w", encoding="utf-8") as mapping:
        mapping.write(fill_in(answer["map"], "RE-26-####"))
    before = owed(tally)
    done = run(tally, "import", bank, "--map", "bank.yaml", "--json", code=8)
    counts = json.loads(done[:done.rindex("}") + 1])
    # 12 payments come in: one names two invoices, one an invoice that is not on the list.  One debit is returned.
    expect(counts["rejected"] == 12 and counts["sent"] == 0 and counts["denied"] == 1, done)
    expect(before == owed(tally), f"{before - owed(tally)} was paid twice")
    with open(counts["quarantine"], encoding="utf-8") as kept:
        expect("there are several cases in" in kept.read(), "nothing says why a payment was kept back")


def bank_faults(tally):
    """Short forms and payments from before a take-over are kept back; the balance stays private."""
    def load(mapping):
        done = subprocess.run([tally, "import", "us.csv", "--map", mapping, "--json"], check=False,
                              capture_output=True, encoding="utf-8")
        return json.loads(done.stdout), done.stderr

    write("taken.csv", "Invoice No,Customer,Invoice Date,Due Date,Amount\n" +
          "".join(f"INV-700{n},Alder LLC,2026-01-05,2026-02-05,500.00\n" for n in range(1, 5)))
    run(tally, "import", "--suggest-map", "taken.csv", "--out", "taken.yaml", *TOLD)
    run(tally, "import", "taken.csv", "--map", "taken.yaml", "--take-over", "2026-03-01")
    write("us.csv", "Posting Date,Description,Amount,Balance\n"
          "02/20/2026,ALDER INV-7001,100.00,487100.32\n"
          "03/01/2026,ALDER INV-7002,50.00,487150.32\n"
          '03/16/2026,"ALDER INV-7003, 7004",1000.00,488150.32\n'
          "03/17/2026,RETURNED ITEM ALDER,-50.00,488100.32\n"
          "03/17/2026,RETURNED ITEM FEE,-5.00,488095.32\n")
    done = subprocess.run([tally, "import", "--suggest-map", "us.csv", "--map", "taken.yaml"], check=True,
                          capture_output=True, encoding="utf-8")
    expect("tally bank" in done.stderr, done.stderr)
    mapping = re.sub(r"find: .*", 'find: "INV-####"', done.stdout)
    write("new.yaml", mapping)
    write("old.yaml", mapping.replace(", hashed: true", ""))
    before = owed(tally)
    counts, said = load("new.yaml")
    expect(counts["sent"] == 1 and counts["rejected"] == 3 and before - owed(tally) == 5000, counts)
    expect("balance" not in said, said)
    with open(counts["quarantine"], encoding="utf-8") as kept:
        reasons = kept.read()
    expect("taken over as of 2026-03-01" in reasons, "nothing says why the early payment was kept back")
    expect('5,,"it looks like a returned' in reasons and "ITEM FEE" not in reasons, reasons)
    expect("487150" not in run(tally, "case", "history", "INV-7002", "--json"), "the balance is on the ledger")
    # Each form of the mapping knows what the other one recorded.
    with open("us.csv", "a", encoding="utf-8") as out:
        out.write("03/18/2026,ALDER INV-7004,7.00,488102.32\n")
    counts, said = load("old.yaml")
    expect(counts["sent"] == 1 and "hashed: true" in said, said)
    counts, said = load("new.yaml")
    expect(counts["sent"] == 0 and not counts.get("changed") and before - owed(tally) == 5700, counts)
    write("day.sta", ":20:A\n:25:1\n")
    expect("tally bank" in run(tally, "import", "--suggest-map", "day.sta", code=4), "MT940 is not passed on")


def refused(tally):
    """What a file does not tell is asked for, and an import names it."""
    run(tally, "import", "--suggest-map", "plain.csv", "--out", "open.yaml")
    said = run(tally, "import", "plain.csv", "--map", "open.yaml", code=2)
    expect('"currency" is still to be filled in' in said and "2 such lines" in said, said)
    said = run(tally, "import", "plain.csv", "--map", "open.yaml", "--policy", "trade", code=2)
    expect("--policy" in said, said)
    said = run(tally, "import", "--suggest-map", "plain.csv", "--out", "open.yaml", code=6)
    expect("never overwritten" in said, said)


def payments_are_not_debts(tally):
    for heading, warns in (("Payment Date,Payment Amount", True), ("Date,Receipt Amount", True),
                           ("Due Date,Payment Amount", False), ("Invoice Date,Amount", False)):
        write("received.csv", f"Invoice Number,{heading}\nINV-1,2026-10-16,524.11\nINV-2,2026-10-17,213.62\n")
        said = subprocess.run([tally, "import", "received.csv", "--suggest-map", *TOLD], capture_output=True, check=True,
                              encoding="utf-8").stderr
        expect(("looks like money received" in said) == warns, f"{heading}: {said}")


def no_state(tally):
    """A province, or a state in small letters, is no jurisdiction that a law table knows."""
    rows = [f"INV-80{n},Alder LLC,2026-01-05,2026-02-05,500.00,1 Elm St,Albany,{state},12207\n"
            for n, state in enumerate(["NY", "PR", "ON", "DC", "ny"])]
    head = "Invoice No,Customer,Invoice Date,Due Date,Amount,Street,City,State,ZIP\n"
    write("states.csv", head + rows[0] + rows[1] + rows[3])
    write("provinces.csv", head + "".join(rows))
    run(tally, "import", "--suggest-map", "states.csv", "--out", "states.yaml", "--policy", "us-commercial", "--currency", "USD")
    said = [subprocess.run([tally, "import", name, "--map", "states.yaml", "--dry-run"], check=False, capture_output=True,
                           encoding="utf-8").stderr for name in ("states.csv", "provinces.csv")]
    expect("postal code" not in said[0] and "after US-: 2, first on line 4" in " ".join(said[1].split()), said)


def part_paid(tally):
    """What was paid of an invoice before is owed no more."""
    before = owed(tally)
    done = subprocess.run([tally, "import", "--suggest-map", "paid.csv", "--out", "paid.yaml", *TOLD], check=True,
                          capture_output=True, encoding="utf-8")
    expect("leaves out: Route" in done.stderr, f"nothing is said of the route: {done.stderr}")
    with open("paid.yaml", encoding="utf-8") as mapping:
        expect('state: {column: "State"}' in mapping.read(), "people have no state")
    run(tally, "import", "paid.csv", "--map", "paid.yaml")
    expect(owed(tally) - before == 6000 + 125050, f"{owed(tally) - before} is owed of invoices partly paid")


def main():
    build = os.path.abspath(sys.argv[1])
    tally = os.path.join(build, "cli", "tally")
    with tempfile.TemporaryDirectory() as base:
        os.chdir(base)
        for name, text in (("plain.csv", PLAIN), ("paid.csv", PART_PAID), ("trade.yaml", TRADE)):
            with open(name, "w", encoding="utf-8") as out:
                out.write(text)
        refused(tally)
        payments_are_not_debts(tally)
        no_state(tally)
        dry_runs(tally)
        with ledger(build, tally):
            run(tally, "policy", "publish", "trade.yaml")
            two_commands(tally, "plain.csv", 135050, 2)
            for name, total in TOTALS.items():
                with open(os.path.join(LISTS, name[:-3] + "expect"), encoding="utf-8") as lines:
                    rows = int(re.search(r"^rows: (\d+)$", lines.read(), re.MULTILINE).group(1))
                two_commands(tally, os.path.join(LISTS, name), total, rows)
            payments(tally)
            part_paid(tally)
            bank_faults(tally)
        os.chdir(HERE)


if __name__ == "__main__":
    main()
