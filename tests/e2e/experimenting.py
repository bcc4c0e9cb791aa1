"""A creditor whose routine runs on a moved clock, and whose customers get a new invoice every six weeks."""
import contextlib
import datetime
import json
import subprocess
import threading

import paging
import serving
from consortium import expect
from routine import START
from sending import invoice, sender

PAGE = "/settings/experiments"
CYCLE, STRIDE = 42, 6


class Creditor:
    def __init__(self, member, server, customers):
        self.m, self.server, self.customers, self.open, self.day, self.people = member, server, range(1, customers + 1), {}, 0, 0
        member.set("surge: 0", "letters: {folder: letters, format: csv, mailed: confirm}", "run: {staff: [], settle_seconds: 0}")

    def manager(self):
        """A session does not outlast weeks."""
        self.people += 1
        return paging.sign_in(self.server, "manager", f"Manager {self.people}")

    def approach(self, day):
        """A node takes a longer jump for a wrong clock."""
        while (at := (self.m.now.date() - START).days + STRIDE) < self.day + day:
            self.m.morning(at, 6)

    def list_on(self, day, hour=6):
        self.approach(day)
        self.m.morning(self.day + day, hour)
        self.m.load([*self.open.values(), invoice(1, 9999, **{"Due Date": "2079-01-01"})], "--allow-closing")

    def bill(self, cycle, late=8):
        """Whatever was left is paid, and by default each new invoice is late enough for its first reminder."""
        self.day = cycle * CYCLE
        dates = {"Invoice Date": str(START + datetime.timedelta(self.day - 38)), "Due Date": str(START + datetime.timedelta(self.day - late))}
        self.open = {n: invoice((cycle + 1) * 1000 + n, n, f"{100 + n}.00", **dates) for n in self.customers}
        self.list_on(0, 8)

    def round_at(self, day, hour):
        """Gives the customers that got an email."""
        self.approach(day)
        self.m.go(self.day + day, hour)
        before = len(self.m.server.messages)
        problems = self.m.round()
        expect("experiments" not in problems, str(problems))
        return {int(one.recipients[0][2:].split("@")[0]): one for one in self.m.server.messages[before:]}

    def pay(self, customers):
        """Gives the share of the customers that the ledger has as paid on day 30."""
        self.open = {n: row for n, row in self.open.items() if n not in customers}
        self.list_on(30)
        return 1 - (len(self.m.owed()) - 1) / len(self.customers)

    def verdict(self):
        self.round_at(38, 6)
        return self.m.ask("experiment", "list")["experiments"][0]

    @contextlib.contextmanager
    def routine(self):
        """Rounds follow one another, for whoever waits for the routine's answer."""
        done = threading.Event()

        def rounds():
            while not done.wait(0.05):
                if (self.m.dir / "records" / "changes-wait").exists():
                    self.m.round()
        thread = threading.Thread(target=rounds)
        thread.start()
        try:
            yield
        finally:
            done.set()
            thread.join()

    def check_arms(self, number):
        """The independent verifier draws them again from the ledger."""
        arms, export = self.m.home / "arms.csv", self.m.home / f"ledger-{number}.export"
        arms.write_bytes(self.manager().send("GET", f"{PAGE}/arms.csv?experiment={number}").raw)
        self.m.tally("export", export)
        done = subprocess.run([f"{self.m.build}/cli/tally-verify", "export", export, "--arms", arms], capture_output=True, text=True,
                              check=False)
        expect(done.returncode == 0, f"the arms do not verify: {done.stdout}{done.stderr}")

    def summary(self):
        text = self.m.tally("run", "--summary")
        return " ".join((json.loads(text)["text"] if text.startswith("{") else text).split())


@contextlib.contextmanager
def creditor(build, customers):
    with sender(build) as member, serving.Server(member.node) as server:
        yield Creditor(member, server, customers)
