"""From an empty folder, four members reach their first automatic placement in 12 commands, with only their nodes running.
Deadlines still wait for the books, and status warns when days are not closing."""
import contextlib
import datetime
import json
import os
import pathlib
import re
import signal
import subprocess
import tempfile
import time

from consortium import expect, free_ports, wait_until
from debiting import STEPS_LEFT
from machine import HEAD
from one_member import ends
from receivables import same

MEMBERS = {"bank": "creditor,servicer", "north": "agency", "south": "agency", "bureau": "bureau"}
FIRST = datetime.date(2031, 3, 3)
POLICY = """policy: {name}
version: 1
title: Invoices
{more}commissions: [{{name: flat, remit: net, rate_bp: 2500}}]
agencies: {{north: {{weight: 1, commission: flat}}}}
law: us-commercial
rules:
  - {{id: place, citation: Our policy, when: {{since: due_on, days: 60}}, do: offer_placement}}
"""
LIST = "Invoice,Customer No,Customer,Street,City,State,ZIP,Invoice Date,Due Date,Balance\n"


class Founders:
    """Each member has its own contexts, as on its own machine.  They share a clock that the test moves."""

    def __init__(self, build, base):
        self.build, self.base, self.commands = os.path.abspath(build), pathlib.Path(base), 0
        (self.base / "clock").write_bytes(bytes(STEPS_LEFT + 8))
        self.go(0)

    def go(self, days):
        self.today = FIRST + datetime.timedelta(days)
        ahead = datetime.datetime.combine(self.today, datetime.time(12), datetime.UTC) - datetime.datetime.now(datetime.UTC)
        with (self.base / "clock").open("r+b") as page:
            page.write(HEAD.pack(int(ahead.total_seconds() * 1000), 0))

    def run(self, member, *words):
        self.commands += 1
        home = self.base / "homes" / member
        environment = {**os.environ, "LD_PRELOAD": f"{self.build}/tests/e2e/libtally_faults.so", "TZ": "UTC",
                       "TALLY_FAULTS": f"{self.base}/clock", "XDG_CONFIG_HOME": f"{home}/config", "XDG_DATA_HOME": f"{home}/data"}
        del environment["TALLY_CONTEXT"]
        return subprocess.run([f"{self.build}/cli/tally", *words], cwd=self.base, env=environment, text=True, timeout=120,
                              capture_output=True, check=False)

    def must(self, member, *words):
        done = self.run(member, *words)
        ends(done, 0)
        return done

    def ask(self, member, *words):
        return json.loads(self.must(member, *words, "--json").stdout)

    def listed(self, number, due_on, policy):
        (self.base / "list.csv").write_text(f"{LIST}{number},C{number},Alder Cafe,7 Mill Road,Austin,TX,78701,{due_on},{due_on},900.00\n")
        self.must("bank", "reconcile", "list.csv", "--yes", "--source", policy, "--policy", policy, "--class", "commercial",
                  "--currency", "USD", "--jurisdiction", "US", "--as-of", str(self.today))

    def publish(self, name, more=""):
        (self.base / "policy.yaml").write_text(POLICY.format(name=name, more=more))
        self.must("bank", "policy", "publish", "policy.yaml")

    def closed(self):
        yesterday = str(self.today - datetime.timedelta(1))

        def worked():
            time.sleep(0.5)
            status = self.ask("bank", "status")
            return status["business_date"] == yesterday and status["counters"]["day_work_left"] == 0

        wait_until(worked, 60, "the nodes to close the days")

    def holder(self, number):
        return self.ask("bank", "case", "show", number)["holder"]

    def kill(self, *members):
        for member in members:
            with contextlib.suppress(OSError, ValueError):
                lock = self.base / member / "data/LOCK.tally"
                os.kill(int(lock.read_text()), signal.SIGKILL)
                lock.unlink()


def first_placement(f):
    for (member, roles), port in zip(MEMBERS.items(), free_ports(len(MEMBERS)), strict=True):
        f.must(member, "keygen", member, "--member", member, "--address", f"127.0.0.1:{port}", "--roles", roles)
    f.must("bank", "genesis", "create", "--out", "genesis.tally", "--name", "example.org/ledger", *MEMBERS)
    said = [f.must(member, "join", "genesis.tally", "--dir", member).stderr for member in MEMBERS]
    f.publish("quick")
    f.must("north", "placement", "standing")
    f.listed("Q1", FIRST - datetime.timedelta(58), "quick")
    same(f.commands, 12, "the commands")
    same({re.search("[0-9a-f]{64}", text)[0] for text in said}, {f.ask("bank", "genesis", "show")["chain_id"]}, "the ids shown")
    same(f.holder("Q1"), "bank", "the holder before the policy's day")
    f.go(3)
    f.closed()
    same(f.holder("Q1"), "north", "the holder, with only the nodes running")


def wrong_joins(f):
    f.must("bank", "join", "genesis.tally", "--dir", "bank")  # a repeat changes nothing
    ends(f.run("bank", "join", "genesis.tally"), 2, "several members", "--dir")
    ends(f.run("bank", "join", "genesis.tally", "--dir", "bank", "--address", "127.0.0.1:1"), 2, "leave out --address")
    f.must("other", "keygen", "other", "--member", "north", "--address", "127.0.0.1:7001", "--roles", "agency")
    ends(f.run("other", "join", "genesis.tally", "--dir", "other"), 6, "does not have the keys")
    f.must("bank", "genesis", "create", "--out", "second.tally", *MEMBERS)
    expect("belongs to another ledger" in f.run("bank", "join", "second.tally", "--dir", "bank").stderr, "a second ledger is taken")


def waits_for_the_books(f):
    """The deadline is 60 days away at the last list, and nobody runs a command until it has passed.  One node is down."""
    f.publish("careful", "confirm_days: 45\n")
    due_on = f.today
    f.listed("W1", due_on, "careful")
    f.kill("bureau")
    for day in range(16, 82, 13):  # a node doubts a clock that jumps over two weeks
        f.go(day)
        f.closed()
    same(f.holder("W1"), "bank", "the holder while the books are silent")
    f.listed("W1", due_on, "careful")
    f.go(82)
    f.closed()
    same(f.holder("W1"), "north", "the holder once the books have shown the debt open")


def warns(f):
    expect("days are not closing" not in f.must("bank", "status").stdout, "a warning although days close")
    f.must("bank", "status", "--check")
    f.kill("south")
    wait_until(lambda: f.run("bank", "status", "--check").returncode == 12, 60, "the check to fail without a quorum")
    f.go(83)
    problems = f.ask("bank", "status")["contract_problems"]
    expect("days are not closing" in problems[0]["text"] and "quorum" in problems[0]["text"], f"no warning: {problems}")


def founders(build, _rng):
    with tempfile.TemporaryDirectory(prefix="tally-", dir=os.environ.get("TALLY_TMP")) as base:
        f = Founders(build, base)
        try:
            first_placement(f)
            wrong_joins(f)
            waits_for_the_books(f)
            warns(f)
        finally:
            f.kill(*MEMBERS)
