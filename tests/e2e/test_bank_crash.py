"""Bank entries post once when the command is killed at any step, runs twice at once, or has lost its register."""
import concurrent.futures
import itertools
import os
import pathlib
import shutil
import signal
import sqlite3
import subprocess

from banks import balances, bank, banker, collected, inbox, statement
from consortium import COMMAND_SECONDS, expect, sized
from receivables import same, tally

STEPS_MOST = 120


def killed(node, words, step):
    """False: the command has fewer steps."""
    environment = dict(node.consortium.environment, TALLY_KILL_AT=str(step), ASAN_OPTIONS="verify_asan_link_order=0",
                       LD_PRELOAD=os.path.join(node.consortium.build, "tests/e2e/libtally_killer.so"),
                       **sized({"TALLY_KILL_SYNCS": "1"}, {}))
    done = subprocess.run(node.command(*words), env=environment, capture_output=True, timeout=COMMAND_SECONDS, check=False)
    expect(done.returncode in (0, -signal.SIGKILL), f"{words} ended with {done.returncode}: {done.stderr}")
    return done.returncode != 0


def lines_of(step):
    """A transfer for two invoices, a payment that comes back, and money that nobody knows."""
    return [(50, f"SHOP C{100 + step} INV-{step}01 INV-{step}02", 300), (50, f"SHOP C{100 + step} INV-{step}03", 10 + step),
            (49, f"RETURNED ITEM INV-{step}03", -10 - step), (49, f"DEPOSIT {step}", 5000 + step)]


def posting(node, most):
    """Returns the number of files, which is below `most`."""
    for step in range(1, most):
        words = ("bank", statement(node, lines_of(step)))
        died = killed(node, words, step)
        tally(node, *words)
        if not died:
            expect(step > 4, f"the command has only {step} steps")
            return step
    raise AssertionError("the command has more steps than the test has invoices")


def deciding(node):
    entry = inbox(node)["DEPOSIT 1"]["entry"]
    before = collected(node)
    for step in itertools.count(1):
        died = killed(node, ("bank", "assign", entry, "INV-103"), step)
        node.run("bank")
        if "DEPOSIT 1" in inbox(node):
            node.run("bank", "assign", entry, "INV-103")
        same(collected(node), before + 500100, f"assigned, and killed at step {step}")
        died = killed(node, ("bank", "undo", entry), step) or died
        node.run("bank")
        if "DEPOSIT 1" not in inbox(node):
            node.run("bank", "undo", entry)
        same(collected(node), before, f"undone, and killed at step {step}")
        if not died or step == sized(3, None):
            return


def forget(node):
    """As after a restore of records that were saved before the first bank file."""
    with sqlite3.connect(next(pathlib.Path(node.dir, "records").glob("records*.db"))) as db:
        db.executescript("DELETE FROM bank_entry; DELETE FROM bank_share")


def bank_crash(build, _):
    steps = sized(50, STEPS_MOST)
    invoices = {f"INV-{step}0{part}": (f"C{100 + step}", 100 * part) for step in range(1, steps + 1) for part in (1, 2, 3)}
    with banker(build, invoices) as node:
        files = posting(node, steps) + 1
        path = shutil.copy(statement(node, lines_of(files)), os.path.join(node.consortium.base, "once.csv"))
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(lambda _: tally(node, "bank", path), range(3)))
        owed = {number: amount for number, (customer, amount) in invoices.items() if int(customer[1:]) > 100 + files or amount == 300}
        same((collected(node), len(inbox(node)), balances(node)), (30000 * files, files, owed), f"after {files} files")
        same({entry["state"] for entry in node.ask("bank", "list")}, {"posted", "waiting"}, "states")
        deciding(node)
        forget(node)
        result = bank(node, [line for step in range(1, files + 1) for line in lines_of(step)])
        same((result["totals"][0]["posted_minor"], balances(node), collected(node)), (0, owed, 30000 * files), "a lost register")
        print(f"killed at {files - 2} steps")
