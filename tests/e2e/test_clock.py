"""A clock that jumps ahead does not move the ledger's time, and the node says what it waits for."""
import os
import time

from consortium import Consortium, expect, tail, wait_until
from machine import Machine
from privacy import CASE, agreement, prepare

DAY_MS = 86_400_000


def at(node, machine, days):
    """Sets the clock of the node, and of the commands that ask it."""
    machine.set(clock_ms=days * DAY_MS)
    node.consortium.environment.update(node.environment)


def pay(node, ref):
    return node.run("submit", "PAYMENT", "--set", "amount_minor=1", case=CASE, date="2000-01-02", ref=ref,
                    check=False)


def waits_for_clock(node, ref):
    done = pay(node, ref)
    expect(done.returncode == 12 and "365 days ahead" in done.stderr, f"ended with {done.returncode}: {done.stderr}")
    expect("tally clock accept" in node.status()["waiting_for"], f"status says: {node.status()['waiting_for']}")


def newest_block_ms(node):
    return max(leaf["recorded_ms"] for leaf in node.ask("feed")["leaves"])


def clock(build, _rng):
    """A clock that jumps a year ahead makes no block until it is set right or the operator accepts it."""
    with Consortium(build, members=(("creditor", "creditor,servicer"),)) as consortium:
        node = consortium["creditor"]
        machine = Machine(node)
        consortium.start()
        prepare(consortium)
        agreement(consortium, CASE)

        at(node, machine, 365)
        waits_for_clock(node, "while-running")
        consortium.stop()
        consortium.start()
        waits_for_clock(node, "after-a-start")

        at(node, machine, 0)
        expect(pay(node, "right-again").returncode in (0, 8), "the node does not go on with the right time")
        expect(newest_block_ms(node) < time.time() * 1000 + DAY_MS, "the ledger's time has moved ahead")
        expect("clock" not in node.status()["waiting_for"], "status still blames the clock")

        at(node, machine, 10)
        expect(pay(node, "after-a-holiday").returncode in (0, 8), "ten days off stop the node")
        at(node, machine, 0)
        expect("10 days ahead" in node.status()["waiting_for"], f"status says: {node.status()['waiting_for']}")
        wait_until(lambda: "ledger's time is 10 days ahead" in tail(node.log, 100), 30, "the log to say so")

        at(node, machine, 375)
        waits_for_clock(node, "long-shutdown")
        consortium.tool("clock", "accept", node.dir)
        wait_until(lambda: pay(node, "long-shutdown").returncode in (0, 8), 30, "the node to accept the clock")

        consortium.stop()
        with open(os.path.join(node.dir, "clock-mark"), "w") as mark:
            mark.write("yesterday")
        node.start()
        expect(node.process.wait(30) != 0 and "tally clock accept" in tail(node.log), f"log: {tail(node.log)}")
