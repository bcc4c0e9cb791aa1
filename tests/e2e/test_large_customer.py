"""One letter covers a customer with hundreds of invoices, and a return holds all of them but nobody else."""
import csv

from consortium import expect
from one_member import written
from receivables import ago, creditor, same, tally
from test_split_names import POLICY

# More than a page of steps.  Customer number, name, invoices with a reminder due, invoices that are late without one.
CUSTOMERS = (("C-1", "Ash Inc", 300, 40), ("C-2", "Ash Inc", 30, 5), ("C-3", "Birch LLC", 20, 3))


def invoices(rng):
    rows = [(f"{number}-{n}", number, name, ago(45 if n < due else 3), rng.randrange(100, 900))
            for number, name, due, late in CUSTOMERS for n in range(due + late)]
    rng.shuffle(rows)
    return rows


def reconcile(node, rows, street):
    lines = [f"{','.join(map(str, row))}.00,{ago(70)},{street},Albany,NY,12207\n" for row in rows]
    heading = "Invoice No,Customer No,Customer,Due Date,Open Balance,Invoice Date,Street,City,State,Zip\n"
    tally(node, "reconcile", written(node, "items.csv", heading + "".join(lines)), "--yes")


def letters(node):
    rows = list(csv.DictReader(node.run("work", "--for", "letters", "--csv").stdout.splitlines()))
    expect(len({row["name"] for row in rows}) == len(rows), f"two letters for one name: {rows}")
    return {row["name"]: row for row in rows}


def large_customer(build, rng):
    rows = invoices(rng)
    owed = {name: f"{sum(row[4] for row in rows if row[2] == name)}.00" for _, name, _, _ in CUSTOMERS}
    with creditor(build, POLICY) as node:
        reconcile(node, rows, "1 Elm St")
        node.run("day", "close", "--catch-up")
        first = letters(node)
        same({name: row["together"] for name, row in first.items()}, owed, "the sums asked for")
        back = f"reference,result,date\n{first['Ash Inc']['reference']},returned,{ago(0)}\n"
        node.run("work", "done", written(node, "back.csv", back))
        same(set(letters(node)), {"Birch LLC"}, "letters after a return from the same address")
        reconcile(node, rows, "2 Oak St")
        again = letters(node)["Ash Inc"]
        same((again["street"], again["together"]), ("2 Oak St", owed["Ash Inc"]), "the letter to the corrected address")
