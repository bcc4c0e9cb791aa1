"""A member whose state differs from the certified one stops, says what differs, and comes back when it is told to."""
import os
import stat
import subprocess

import crash
import follow
import small
from consortium import Consortium, expect, wait_until

REPORT = "divergence.txt"


def report(node):
    """The lines of a member's report, by their first word; None while it is being compared."""
    path = os.path.join(node.dir, REPORT)
    if not os.path.exists(path):
        return None
    with open(path, encoding="utf-8") as f:
        lines = dict(line.rstrip("\n").split(" ", 1) for line in f)
    return None if "still comparing" in lines["conclusion"] else lines


def stopped(node, make_entries):
    """Makes entries at which the node stops and finds what differs; its report."""
    height = node.height()
    make_entries()
    found = wait_until(lambda: report(node), 60, f"{node.member} to stop and to find what differs")
    status = node.status()
    expect(status["counters"]["stopped_voting"] == 1, "the counters do not say that it stopped")
    expect(status["counters"]["diverged_height"] == int(found["height"]), f"{status['counters']} is not of {found}")
    expect(found["height"] in status["waiting_for"] and REPORT in status["waiting_for"],
           f"the status says only: {status['waiting_for']}")
    expect(height < int(found["height"]) <= status["height"] + 1, f"height {found['height']} of {status['height']}")
    mode = stat.S_IMODE(os.stat(os.path.join(node.dir, REPORT)).st_mode)
    expect(mode == 0o600, f"the report has mode {mode:o}")
    expect(found["member"] == node.member and len(found["block"]) == 64, f"the report is {found}")
    expect(found["state-root-here"] != found["state-root-certified"], "the roots of the report are the same")
    return found


def serves_reads_only(consortium, node):
    expect(node.ask("status")["height"] > 0, "a stopped member does not serve")
    node.run("query")
    done = node.run("submit", "PAYMENT", "--set", "amount_minor=100", case="7" * 32, date="2000-01-01", ref="stopped",
                    check=False)
    expect(done.returncode == 22, f"a stopped member took an entry: {done.returncode} {done.stderr}")


def votes(consortium, without, number, expected):
    """Whether anything becomes final while that member is away."""
    consortium[without].kill()
    argv = consortium["creditor"].command("submit", "AUDIT_ACCESS", "--set", f"who=vote {number}", date="2000-01-01")
    with subprocess.Popen(argv, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                          stderr=subprocess.DEVNULL) as process:
        try:
            final = process.wait(60 if expected else 2) == 0
        except subprocess.TimeoutExpired:
            process.kill()
            final = False
    consortium[without].start()
    wait_until(consortium[without].status, 30, f"{without} to start again")
    return final


def others_agree(consortium, node):
    heights = wait_until(lambda: [n.status() for n in consortium.nodes if n is not node], 30, "the others to answer")
    expect(len({s["state_root"] for s in heights if s and s["height"] == heights[0]["height"]}) == 1, "the others differ")


def stays_stopped(consortium, node):
    height = node.height()
    node.kill()
    node.start()
    wait_until(node.status, 30, f"{node.member} to start again")
    follow.entries(consortium, 2, 2000)
    expect(node.height() == height, "a restart made a stopped member take blocks")
    expect(not votes(consortium, "agency-a", 2100, False), "a restart made a stopped member vote")
    serves_reads_only(consortium, node)


def reports_put_aside(node):
    return sum(name.startswith(REPORT + ".") for name in os.listdir(node.dir))


def comes_back(consortium, node, *how):
    done = consortium.tool("resume", node.dir, check=False)
    expect(done.returncode != 0, "a running member was resumed")
    node.stop()
    before = reports_put_aside(node)
    consortium.tool("resume", node.dir, *how)
    expect(not os.path.exists(os.path.join(node.dir, REPORT)) and reports_put_aside(node) > before, "the report is gone")
    node.start()
    wait_until(node.status, 30, f"{node.member} to start again")
    consortium.agree(60)
    expect(votes(consortium, "agency-a", 2200 + before, True), f"{node.member} does not vote again")
    consortium.agree(60)


def tripwire(build, rng):
    """A member whose state diverges stops and names the key.

    Once by a program that computes something else, once by a disk that gives back something else."""
    with Consortium(build, genesis_options=small.LAST_YEAR) as consortium:
        bureau = consortium["bureau"]
        consortium.start()
        small.fill(consortium, 10, rng)
        consortium.agree()
        wrong_program(consortium, bureau)
        wrong_disk(consortium, bureau, rng)
        late(consortium, bureau, rng)
        consortium.stop()


def wrong_program(consortium, bureau):
    bureau.stop()
    bureau.program = os.path.join(consortium.build, "tests", "e2e", "tallyd_diverge")
    bureau.start()
    wait_until(bureau.status, 30, "the bureau to start")
    found = stopped(bureau, lambda: follow.entries(consortium, 1, 1000))
    # What that program writes and nobody else does: the pair of 0x7e, 'x'.
    expect(found["key"] == "7e78", f"the key found is {found['key']}")
    expect(found["value-hash-certified"] == "none" and len(found["value-hash-here"]) == 64, f"the report is {found}")
    expect("program" in found["conclusion"], f"the conclusion is: {found['conclusion']}")
    serves_reads_only(consortium, bureau)
    others_agree(consortium, bureau)
    stays_stopped(consortium, bureau)
    bureau.program = consortium.tallyd
    comes_back(consortium, bureau)


def late(consortium, bureau, rng):
    """The same while it was away: nobody has that state any more, but what it has itself tells on its disk."""
    bureau.stop()
    flip_accounts(consortium, bureau)
    small.import_log(consortium, small.log(consortium, "away.csv", 5, rng))
    follow.entries(consortium, 3, 3000)
    bureau.start()
    found = wait_until(lambda: report(bureau), 90, "the bureau to stop while it catches up")
    expect(found["damaged-key"].startswith("6c"), f"the key found is no account's: {found}")
    expect("disk" in found["conclusion"], f"the report is {found}")
    scored = {m["id"]: m["faults"] for m in bureau.status()["members"] if m["faults"]}
    expect(not scored, f"honest members were scored: {scored}")
    comes_back(consortium, bureau, "--rebuild")


def flip_accounts(consortium, node):
    tool = os.path.join(consortium.build, "tests", "node", "store_flip")
    subprocess.run([tool, os.path.join(node.dir, "data"), "l"], check=True, stdout=subprocess.DEVNULL, timeout=60)


def wrong_disk(consortium, bureau, rng):
    """Books of account with another last digit, which no bucket knows of."""
    bureau.stop()
    flip_accounts(consortium, bureau)
    bureau.start()
    wait_until(bureau.status, 30, "the bureau to start")
    found = stopped(bureau, lambda: small.import_log(consortium, small.log(consortium, "more.csv", 5, rng)))
    expect(found["key"].startswith("6c"), f"the key found is no account's: {found['key']}")
    expect(len(found["value-hash-certified"]) == 64 and len(found["value-hash-here"]) == 64, f"the report is {found}")
    expect(found["value-before-the-block"] == "damaged" and "disk" in found["conclusion"], f"the report is {found}")
    others_agree(consortium, bureau)
    # Without a new ledger the next block ends it again.
    comes_back(consortium, bureau, "--rebuild")
    expect(os.path.isdir(os.path.join(bureau.dir, "data.1")), "the damaged ledger is gone")
    crash.same_books(crash.books(consortium["creditor"]), crash.books(bureau), "after a new ledger")
