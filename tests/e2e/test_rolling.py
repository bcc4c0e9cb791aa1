"""A script upgrades, restarts and restores four members in turn, and goes by `tally status --can-stop` alone.

It never waits for a member that it has started, but asks at once whether the next one can stop.  While a member is down,
the other three must make a new entry final.  So an answer that comes too early halts the ledger and fails the test.
"""
import collections
import os
import shutil
import subprocess
import threading
import time

import feed
import upgrade
from consortium import Consortium, expect, sized, tail, wait_until

ROUNDS = sized(1, 20)
NOT_NOW = 12
PAUSE_SECONDS = 0.2
# Only an end for a ledger that has halted: nothing here depends on speed.
HALTED_SECONDS = 120
COMPLAINTS = (" double-vote ", " alarm ", " member-ignored ", " vote-refused ", " diverged ")


class Load:
    """Records numbered entries, one after the other, through the member that `writer` names."""

    def __init__(self, writer):
        self.writer = writer
        self.heights = {}  # of the acknowledged entries, by member and text
        self.longest = 0.0
        self.error, self.ending = None, threading.Event()
        self.thread = threading.Thread(target=self.work)
        self.thread.start()

    def work(self):
        try:
            while not self.ending.wait(PAUSE_SECONDS):
                node, text, began = self.writer, f"entry {len(self.heights)}", time.monotonic()
                done = node.ask("submit", "AUDIT_ACCESS", "--set", f"who={text}", date="2000-01-01", timeout=HALTED_SECONDS)
                self.longest = max(self.longest, time.monotonic() - began)
                self.heights[node.member, text] = done["height"]
        except (AssertionError, subprocess.SubprocessError) as error:
            self.error = error

    def goes_on(self, since, when):
        """Waits for two entries after the first `since`, because the next may have been final already."""
        target = since + 2
        wait_until(lambda: self.error or len(self.heights) >= target, 3 * HALTED_SECONDS, f"an entry {when}")
        expect(self.error is None, f"the ledger took no entry {when}: {self.error}")

    def end(self):
        self.ending.set()
        self.thread.join()


def has_no_complaint(node):
    with open(node.log, errors="replace") as log:
        found = [line for line in log if any(word in line for word in COMPLAINTS)]
    expect(not found, f"{node.member} complains: {found[:3]}")


class Script:
    def __init__(self, consortium, build):
        self.consortium = consortium
        self.programs = {"old": consortium.tallyd, "new": os.path.join(os.path.abspath(build), "node", "tallyd")}
        self.key = os.path.join(consortium.base, "backup.key")
        self.counts = collections.Counter()
        consortium.tool("backup", "keygen", self.key)
        self.load = Load(consortium.nodes[2])

    def can_stop(self, node):
        for member in self.consortium.nodes:
            expect(member.running(), f"{member.member} has ended: {tail(member.log)}")
        done = node.run("status", can_stop=True, check=False)
        expect(done.returncode in (0, NOT_NOW), f"--can-stop ended with {done.returncode}: {done.stderr}")
        self.counts["answers of not now"] += done.returncode == NOT_NOW
        return done.returncode == 0

    def in_turn(self, name, change):
        """Stops each member when it may, and starts it again after `change`."""
        nodes = self.consortium.nodes
        for place, node in enumerate(nodes):
            wait_until(lambda n=node: self.can_stop(n), HALTED_SECONDS, f"leave to stop {node.member} for one of the {name}")
            self.load.writer = nodes[(place + 2) % len(nodes)]  # neither the last nor the next to stop
            expect(node.stop() == 0, f"{node.member} did not stop as it should: {tail(node.log)}")
            entries = len(self.load.heights)
            change(node)
            self.load.goes_on(entries, f"while {node.member} was down for one of the {name}")
            node.start()
            self.counts[name] += 1

    def install(self, release):
        return lambda node: setattr(node, "program", self.programs[release])

    def back_up(self, node):
        self.consortium.tool("backup", "make", node.dir, node.dir + ".backup", "--for", self.key + ".pub")

    def restore(self, node):
        has_no_complaint(node)
        shutil.rmtree(node.dir)
        self.consortium.tool("restore", node.dir + ".backup", node.dir, "--secret", self.key)
        os.remove(node.dir + ".backup")

    def round(self, number):
        if number > 0:  # so that there is something to upgrade again
            self.in_turn("downgrades", self.install("old"))
        self.in_turn("upgrades", self.install("new"))
        self.in_turn("restarts", self.back_up)
        self.in_turn("restores", self.restore)


def has_every_entry(node, heights):
    """Each of the member's acknowledged entries is on its ledger once, in the block that was named."""
    leaves, _ = feed.follow(node, node.key)
    found = sorted((leaf["body"]["who"], leaf["height"]) for leaf in leaves
                   if leaf["type"] == "AUDIT_ACCESS" and leaf["author"] == node.member)
    wanted = sorted((text, height) for (member, text), height in heights.items() if member == node.member)
    expect(wanted and found == wanted, f"of {len(wanted)} entries, {node.member} has {len(found)}: {set(found) ^ set(wanted)}")


def use_short_timers(consortium):
    """Most of a round would otherwise pass in waiting for leaders that are down."""
    path = os.path.join(consortium.base, "timers.yaml")
    with open(path, "w", encoding="utf-8") as file:
        file.write("delta_ms: 200\n")
    consortium.genesis_options = ("--config", path)


def rolling(build, rng):
    """Four members are upgraded, restarted and restored in turn under load, and the ledger never halts."""
    del rng
    with Consortium(upgrade.released(upgrade.EARLIER.commit), after_keys=use_short_timers) as consortium:
        consortium.start()
        consortium.tally_path = os.path.join(os.path.abspath(build), "cli", "tally")  # the earlier one lacks --can-stop
        script = Script(consortium, build)
        try:
            for number in range(ROUNDS):
                script.round(number)
                print(f"round {number + 1}: {len(script.load.heights)} entries so far", flush=True)
            wait_until(lambda: script.can_stop(consortium.nodes[0]), HALTED_SECONDS, "the last member to vote again")
        finally:
            script.load.end()
        expect(script.load.error is None, f"the last entry failed: {script.load.error}")
        consortium.agree()  # equal roots, so every member has the others' entries too
        for node in consortium.nodes:
            has_no_complaint(node)
            has_every_entry(node, script.load.heights)
        consortium.stop()
        print(", ".join(f"{count} {name}" for name, count in script.counts.items()) +
              f"; {len(script.load.heights)} entries, of which the slowest took {script.load.longest:.1f} s")
