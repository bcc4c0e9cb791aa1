"""A member that signs two contradictory votes in every view is put on record by the others, and nobody else is."""
import contextlib
import os
import subprocess

import follow
import small
from consortium import Consortium, expect, wait_until

LIAR = "bureau"
ON_RECORD_AT_MOST = 8  # of one member in one epoch: node/agree/evidence.c


def evidence(node, state=None):
    rows = node.ask("evidence", "list")
    return [row for row in rows if state in (None, row["state"])]


def sound(rows):
    """Only the liar is named, and for a view once."""
    expect(all(row["member"] == LIAR for row in rows), f"somebody honest is named: {rows}")
    views = [(row["epoch"], row["view"]) for row in rows]
    expect(len(set(views)) == len(views), f"a view is there twice: {rows}")


def twofaced(build, rng):
    """A member that votes twice is put on record, and no one else."""
    with Consortium(build) as consortium:
        creditor, liar = consortium["creditor"], consortium[LIAR]
        liar.program = os.path.join(consortium.build, "tests", "e2e", "tallyd_twofaced")
        # Two of four: nothing becomes final, but what the liar says is heard.
        consortium.start("creditor", LIAR)
        with waiting_entry(creditor):
            rows = wait_until(lambda: evidence(creditor, "waiting"), 60, "the creditor to find the liar out")
        sound(rows)
        creditor.kill()
        creditor.start()
        wait_until(creditor.status, 30, "the creditor to start again")
        kept = {(row["epoch"], row["view"]) for row in evidence(creditor, "waiting")}
        lost = {(row["epoch"], row["view"]) for row in rows} - kept
        expect(not lost, f"a restart lost evidence of views {lost}")
        # With a quorum it goes on record, and all see the same.
        consortium.start("agency-a", "agency-b")
        small.fill(consortium, 20, rng)
        recorded = wait_until(lambda: evidence(creditor, "on record"), 60, "the liar to be on record")
        follow.entries(consortium, 30, 100)
        recorded = wait_until(lambda: on_record_enough(creditor), 120, "evidence to be on record")
        sound(recorded)
        shown_with_both_signatures(creditor, recorded)
        expect(all(n.status()["counters"]["evidence"] > 0 for n in consortium.nodes if n is not liar),
               "some honest member saw nothing")
        consortium.agree()
        for node in consortium.nodes:
            expect(evidence(node, "on record") == evidence(creditor, "on record"), f"{node.member} has another record")
        path = os.path.join(consortium.base, "all.export")
        small.export(consortium, path)
        consortium.tool("audit", path)
        consortium.stop()


@contextlib.contextmanager
def waiting_entry(node):
    """An entry that waits for a quorum, so that views begin and end."""
    argv = node.command("submit", "PAYMENT", "--set", "amount_minor=100", case="1" * 32, date="2000-01-01", ref="first")
    with subprocess.Popen(argv, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                          stderr=subprocess.DEVNULL) as process:
        yield
        process.kill()


def on_record_enough(node):
    """What is on record, once it does not grow any more although the liar goes on."""
    rows = evidence(node, "on record")
    expect(len(rows) <= ON_RECORD_AT_MOST + 4, f"{len(rows)} entries about one member: a liar can fill the ledger")
    return rows if len(rows) >= ON_RECORD_AT_MOST else None


def shown_with_both_signatures(node, rows):
    messages = node.ask("evidence", "show", str(rows[0]["leaf"]))
    expect(len(messages) == 2, f"evidence of {messages}")
    expect(messages[0]["hash"] != messages[1]["hash"], "both messages are for one block")
    expect(all(len(m["signature"]) == 128 for m in messages), f"a signature is missing: {messages}")
    leaves = {row["leaf"] for row in evidence(node, "on record")}
    other = next(leaf for leaf in range(len(leaves) + 1) if leaf not in leaves)
    done = node.run("evidence", "show", str(other), check=False)
    expect(done.returncode == 3, f"any leaf passes for evidence: {done.returncode}")
