"""A name in several columns reaches the vault and the letters whole, from a list and by a suggested mapping."""
import csv

from consortium import expect
from one_member import written
from receivables import ago, creditor, same, tally

POLICY = """policy: us-commercial-plain
version: 1
title: plain
rules:
  - {id: remind, citation: our own rule, stages: [current], when: {since: due_on, days: 5}, do: {action_due: reminder}}
law:
  - {rules: [JU-01, PM-03, US-06], area: US, from: 2000-01-01, reviewed: our own rule}
"""
# The headings, then each row's cells and the name that they make.
LAYOUTS = (
    ("First Name,Last Name", {"Jane,Doe": "Jane Doe", "Jane,Roe": "Jane Roe", "Bob,Doe": "Bob Doe", ",Cher": "Cher"}),
    ("LNAME,FNAME,MI,Suffix", {"Doe,Jane,Q,": "Jane Q Doe", "Doe,Bob,,Jr": "Bob Doe Jr", "Doe,Al,,": "Al Doe"}),
    ("Surname,Given Name,Middle Name,Plan Name", {"Doe,Jane,Ann,Gold": "Jane Ann Doe"}),
    ("Company,first_name,last_name", {"Acme,Jane,Doe": "Acme", ",Bob,Roe": "Bob Roe", "Birch,,": "Birch"}),
    ("Company Name,FirstName,LastName", {",Jane,Doe": "Jane Doe"}),
    ("Sales Rep First Name,Sales Rep Last Name,Customer First Name,Customer Last Name", {"Sam,Sell,Jane,Doe": "Jane Doe"}),
    ("Patient Last Name,First Name,MI", {"Doe,Jo,": "Jo Doe", "Doe,Al,B": "Al B Doe"}),
    ("Last Name,Customer First Name,Spouse First Name", {"Poe,Jo,Ed": "Jo Poe"}),
    ("Guarantor Last Name,First Name,Patient Last Name,Patient First Name", {"Doe,Cy,Doe,Kit": "Cy Doe", "Doe,Di,Doe,Kit": "Di Doe"}),
    ("Name,First Name,Last Name", {"Dr Jane Doe,Jane,Doe": "Dr Jane Doe"}),
    ("Name,First Name", {"Acme,": "Acme", "Jane Doe,Jane": "Jane Doe"}),
    ("Firma,Name,Vorname", {",von Berg,Jörg": "Jörg von Berg", "Acme,,": "Acme"}),
    ("Bill To", {"Ash": "Ash"}),
    ("Bill To,Customer", {"Accounts Payable,Elm": "Elm"}),
    ("Nom,Prénom", {"Roux,Léa": "Léa Roux"}),
    ("Nombre,Primer apellido,Segundo apellido", {"Ana María,Ruiz,Ruiz": "Ana María Ruiz Ruiz"}),
)


def listed(node, prefix, headings, rows):
    lines = [f"{prefix}-{n},{cells},{n + 1} Elm St,Albany,NY,12207,{ago(70)},{ago(45)},900.00\n" for n, cells in enumerate(rows)]
    return written(node, f"{prefix}.csv", f"Invoice No,{headings},Street,City,State,Zip,Invoice Date,Due Date,Open Balance\n" + "".join(lines))


def kept(node, number):
    return {row["name"]: row["value"] for row in node.ask("vault", "get", number, purpose="test")}


def names_check(node, prefix, headings, rows):
    same([kept(node, f"{prefix}-{n}").get("name") for n in range(len(rows))], list(rows.values()), f"{prefix}: {headings}")


def address_file(node):
    customers = written(node, "customers.csv", "First Name,Last Name,Street\nAl,Poe,1 Oak St\nEd,Poe,2 Oak St\n")
    items = written(node, "items.csv", f"Invoice No,Customer,Due Date,Open Balance\nC-1,Ed Poe,{ago(45)},5.00\n")
    tally(node, "reconcile", items, "--yes", customers=customers, source="c")
    same(kept(node, "C-1")["street"], "2 Oak St", "the address by the whole name")


def own_company(node):
    """Three debtors must not become one customer with the creditor's name."""
    for i, (headings, answer, cells, name) in enumerate((("Account", "Account", "{} Inc", "{} Inc"), ("Bill To", "Bill To", "{} Co", "{} Co"),
                                                         ("First Name,Last Name", "Last Name", "Al,{}", "Al {}"))):
        rows = {f"Ours,{cells.format(tree)}": name.format(tree) for tree in ("Fir", "Yew", "Box")}
        path = listed(node, f"O{i}", f"Company,{headings}", rows)
        done = node.run("reconcile", path, "--yes", source=f"O{i}", check=False)
        expect(done.returncode == 2 and "customer's name" in done.stderr and answer in done.stderr, f"{headings}: {done}")
        tally(node, "reconcile", path, "--yes", source=f"O{i}", answer=f"customer_name={answer}")
        names_check(node, f"O{i}", headings, rows)


def unclear_half(node):
    path = listed(node, "U", "Guarantor Last Name,Patient Last Name,First Name", ["Doe,Doe,Jo", "Doe,Doe,Al"])
    for words in (("reconcile", path, "--yes", "--source", "U", "--answer", "customer_name=Patient Last Name"),
                  ("reconcile", path, "--yes", "--source", "U"), ("import", path, "--suggest-map")):
        done = node.run(*words, check=False)
        expect(done.returncode == 4 and 'whose name the column "First Name"' in " ".join(done.stderr.split()), done)


def paid_to_date(node):
    for i, heading in enumerate(("Paid to Date", "Amount Paid to Date", "Payments to Date")):
        items = written(node, "paid.csv", f"Invoice No,Customer,Due Date,Amount,{heading}\nP-{i},Pat {i},{ago(1)},500.00,120.00\n")
        tally(node, "reconcile", items, "--yes", source=f"P{i}")
        expect("380.00" in node.run("case", "show", f"P-{i}").stdout, f"{heading} is not subtracted")


def letters(node):
    node.run("day", "close", "--catch-up")
    rows = csv.DictReader(node.run("work", "--for", "letters", "--csv").stdout.splitlines())
    same({name for _, made in LAYOUTS for name in made.values()} - {row["name"] for row in rows}, set(), "names in no letter")


def split_names(build, _rng):
    with creditor(build, POLICY) as node:
        for i, (headings, rows) in enumerate(LAYOUTS):
            for prefix in 2 * [f"L{i}"]:  # the second time by the remembered layout
                tally(node, "reconcile", listed(node, prefix, headings, rows), "--yes", source=prefix)
                names_check(node, prefix, headings, rows)
            path = listed(node, f"M{i}", headings, rows)
            mapping = tally(node, "import", path, "--suggest-map", policy="us-commercial-plain", currency="USD")["map"]
            node.run("import", path, map=written(node, "map.yaml", mapping))
            names_check(node, f"M{i}", headings, rows)
            if i == 0:
                same(mapping.count('{join: ["First Name", "Last Name"]}'), 2, "the name and the subject, which tells two Janes apart")
        address_file(node)
        own_company(node)
        unclear_half(node)
        paid_to_date(node)
        letters(node)
