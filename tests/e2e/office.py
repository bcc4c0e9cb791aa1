"""Clerks with home folders of their own, for the tests of a member's records."""
import contextlib
import csv
import datetime
import io
import json
import os
import pathlib
import shutil
import sqlite3
import subprocess

from consortium import COMMAND_SECONDS, Consortium, expect

ALONE = (("acme", "creditor,servicer"),)
CLERKS = 54320
MAPPING = """format: 1
name: invoices
case: {column: invoice%s}
date: {column: date, format: "%%Y-%%m-%%d"}
ref: {column: date}
event: open
money: major
calendar: none
%s
events:
  open:
    - entry: AGREEMENT
      body: {debt_class: commercial, jurisdiction: US-NY, currency: 840, policy: us-commercial, opened_on: {column: date},
             due_on: {column: due}, principal_minor: {column: amount}, subject: {column: customer}}
"""
VAULT = ("vault: {name: {column: name}, customer_number: {column: customer}, street: {column: street},"
         " city: {column: city}, state: {column: state}, zip: {column: zip}}")
ERASABLE = """policy: us-commercial
version: 1
title: erased when paid
rules:
  - {id: erase, citation: our own rule, stages: [paid], when: asked, if: ["balance <= 0"], do: permit_erasure}
"""


def day(offset):
    return (datetime.date.today() + datetime.timedelta(days=offset)).isoformat()


class Clerk:
    """A person with a home folder of their own, who names only the node, the genesis file and the key."""

    def __init__(self, office, name, member="acme", uid=None):
        self.office, self.uid, self.home = office, uid, pathlib.Path(office.base, name)
        self.home.mkdir()
        node = office[member]
        self.node = f"ipc://{node.dir}/api.sock"
        self.genesis = shutil.copy(os.path.join(node.dir, "genesis.tally"), self.home)
        self.key = shutil.copy(os.path.join(node.dir, "keys", "author-main.key"), self.home)
        self.more = {}
        for path in (self.home, self.genesis, self.key) if uid else ():
            os.chown(path, uid, uid)

    def start(self, *words):
        user = {"user": self.uid, "group": self.uid, "extra_groups": [CLERKS]} if self.uid else {}
        env = {key: value for key, value in os.environ.items() if not key.startswith(("TALLY_", "XDG_", "TMPDIR"))}
        env.update(HOME=str(self.home), TALLY_NODE=self.node, TALLY_GENESIS=self.genesis, TALLY_KEY=self.key, **self.more)
        return subprocess.Popen([self.office.tally_path, *map(str, words)], cwd=self.home, env=env, umask=0o077, text=True,
                                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE, **user)

    def run(self, *words, code=0):
        process = self.start(*words)
        out, self.said = process.communicate(timeout=COMMAND_SECONDS)
        expect(code in (None, process.returncode), f"tally {words} exits with {process.returncode}: {self.said}{out}")
        return out

    def ask(self, *words, code=0):
        return json.loads(self.run(*words, "--json", code=code))

    def files(self, numbers, case="", vault=VAULT):
        rows = [f"INV-{n},CUSTOMER{n}X,Example Works {n},{n} Mill Road,Albany,NY,12207,{day(-50)},{day(-20)},100.00\n"
                for n in numbers]
        (self.home / "a.csv").write_text("invoice,customer,name,street,city,state,zip,date,due,amount\n" + "".join(rows))
        (self.home / "a.yaml").write_text(MAPPING % (case, vault))
        for name in ("a.csv", "a.yaml"):
            (self.home / name).chmod(0o644)
        return "import", "a.csv", "--map", "a.yaml"

    def load(self, numbers, code=0, **mapping):
        return self.ask(*self.files(numbers, **mapping), code=code)


class Office(Consortium):
    """One member, made by `tally init`."""

    def __init__(self, build, policy=None):
        super().__init__(build, ALONE)
        self.policy = policy
        self.genesis = os.path.join(self["acme"].dir, "genesis.tally")
        self.environment["XDG_CONFIG_HOME"] = os.path.join(self.base, "config")

    def create(self):
        policy = pathlib.Path(self.base, "policy.yaml")
        policy.write_text(self.policy or "")
        subprocess.run([self.tally_path, "init", "acme", "--dir", self["acme"].dir, "--first-day", day(-30), "--address",
                        f"127.0.0.1:{self['acme'].port}", "--policy", str(policy) if self.policy else "us-commercial"],
                       env=self.environment, stdin=subprocess.DEVNULL, capture_output=True, check=True)
        self.open_backup_key()


def numbers_in(letters):
    return [row["number"] for row in csv.DictReader(io.StringIO(letters))]


def legacy(clerk, ledger, names, given=()):
    """The file of release 0.2.0."""
    folder = clerk.home / ".local/share/tallystick"
    folder.mkdir(parents=True, exist_ok=True)
    with contextlib.closing(sqlite3.connect(folder / f"names-{ledger[:16]}.db")) as old, old:
        old.executescript("CREATE TABLE name (case_id TEXT PRIMARY KEY, number TEXT NOT NULL, customer TEXT, place INTEGER);"
                          "CREATE TABLE given (reference TEXT, leaf INTEGER, way TEXT, given_on TEXT, place INTEGER,"
                          " entry BLOB, result TEXT, PRIMARY KEY (reference, leaf))")
        old.executemany("INSERT INTO name VALUES (?, ?, ?, 1)", names)
        old.executemany("INSERT INTO given VALUES (?, ?, ?, ?, ?, ?, ?)", given)
    return folder


def ledger_of(office):
    with contextlib.closing(sqlite3.connect(os.path.join(office["acme"].dir, "records", "records.db"))) as base:
        return base.execute("SELECT lower(hex(ledger)) FROM about").fetchone()[0]


def open_to_clerks(member):
    """The commands of docs/reference/databases.md."""
    subprocess.run(f"chgrp {CLERKS} . && chmod 2710 . && mkdir -p records && chgrp -R {CLERKS} records && "
                   "chmod -R g+rwX records && chmod g+s records", shell=True, cwd=member, check=True)


def holding(base, words):
    return [str(path) for path in pathlib.Path(base).rglob("*")
            if path.is_file() and any(word in path.read_bytes() for word in words)]
