"""A list is recorded once, whether its command is killed and repeated or runs several times at once."""
import concurrent.futures
import subprocess
import time

from consortium import expect, sized
from one_member import written
from privacy import person_at
from receivables import ago, creditor, leaves, net_of, same, tally

ROWS = 550  # two entries each: more than one batch
HEAD = "Number,Customer,Street,Date,Due Date,Amount,Open Balance\n"


def week(node, number):
    """A list in which every invoice has changed, and what each has open."""
    owed = {f"K{i}": 90000 - 100 * number - i for i in range(number * 10, ROWS + number * 10)}
    rows = "".join(f"{key},Customer {int(key[1:]) % 50},{number + 1} Elm St,2020-01-15,2020-02-15,1000.00,{minor / 100:.2f}\n"
                   for key, minor in owed.items())
    return ("reconcile", written(node, "list.csv", HEAD + rows), "--yes", "--as-of", ago(30 - number)), owed


def check(node, number, owed, rng):
    cases = [case for case in node.ask("query") if net_of(case)]
    same({case["number"]: net_of(case) for case in cases}, owed, "balances")
    expect(all(len(case["list_rows"]) <= number + 1 for case in cases), "a row was recorded twice")
    for case in rng.sample(cases, 3):
        same(person_at(node, case["id"])["street"], f"{number + 1} Elm St", "an address")
    same([run["state"] for run in node.ask("import", "list")], ["recorded"] * (number + 1), "runs")


def kill_after(node, words, records):
    """Kills the command once the ledger has grown by that many records, or soon after its start."""
    until = leaves(node) + records
    with subprocess.Popen(node.command(*words), env=node.consortium.environment, stdin=subprocess.DEVNULL,
                          stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
        time.sleep(0.03)
        while process.poll() is None and leaves(node) < until:
            time.sleep(0.02)
        process.kill()


def export_warns(node):
    return "is unfinished" in node.run("work", "--for", "letters", "--csv").stderr


def list_crash(build, rng):
    weeks = sized(1, 6)
    with creditor(build) as node:
        for number in range(weeks):
            words, owed = week(node, number)
            for records in (0, 1, rng.randrange(1, ROWS), 1):
                kill_after(node, words, records)
            states = [run["state"] for run in node.ask("import", "list")]
            same(export_warns(node), "unfinished" in states, "the export's warning")
            tally(node, *words)
            check(node, number, owed, rng)
            expect(not export_warns(node), "an export warns of a finished run")
        words, owed = week(node, weeks)
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(lambda _: tally(node, *words), range(3)))
        check(node, weeks, owed, rng)
