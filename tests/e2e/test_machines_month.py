"""A month on two machines and PostgreSQL, each killed in turn in the middle of work: no reminder, payment or opt-out is doubled or lost."""
import collections
import concurrent.futures
import contextlib
import http.client
import os
import signal
import subprocess
import threading
import time

import machines
from consortium import COMMAND_SECONDS, expect, wait_until
from machines import Portal, day_of, drop, invoices, reminders, unsubscribe
from receivables import same
from serving import Client, Server

DAYS = 31
LISTS = (0, 3, 7, 9, 12)  # the days on which a list of new invoices comes
REMINDERS = (5, 15)  # days past due, by us-commercial
VICTIMS = ("first", "second", "database")


def family(pid):
    """A process that the test started, and those that it started in turn."""
    with contextlib.suppress(OSError), open(f"/proc/{pid}/task/{pid}/children") as file:
        return [pid, *(one for child in file.read().split() for one in family(int(child)))]
    return []


def kill(pids):
    for pid in pids:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)


class Machine:
    def __init__(self, node, inbox):
        self.node, self.inbox, self.serve, self.portal, self.routine = node, inbox, Server(node), Portal(node), None

    def start(self):
        for server in (self.serve, self.portal):
            if server.process is None or server.process.poll() is not None:
                server.start()

    def begin_round(self):
        with open(f"{self.node.dir}/run.log", "ab") as log:
            self.routine = subprocess.Popen(self.node.command("run", "--once", timeout=10), env=self.node.consortium.environment,
                                            stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def kill(self):
        running = [one for one in (self.node.process, self.serve.process, self.portal.process, self.routine) if one and one.poll() is None]
        kill([pid for one in running for pid in family(one.pid)])
        for one in running:
            one.wait()


class Month:
    """`due`, `paid` and `stopped` are the test's own count."""

    def __init__(self, m, rng):
        self.m, self.rng, self.day = m, rng, 0
        second = machines.Second(m)
        self.machines = {"first": Machine(m.node, m.inbox), "second": Machine(second, second.inbox)}
        self.due, self.paid, self.stopped, self.kills = {}, collections.Counter(), {}, collections.Counter()
        self.token = m.node.ask("token", "add", "billing", rights="read,submit")["token"]

    def any_machine(self):
        return self.rng.choice(list(self.machines.values()))

    def files(self):
        """New invoices, and a payment in full of one that has had its first reminder."""
        if self.day in LISTS:
            new = {100 + len(self.due) + n: self.day - 1 - n % 5 for n in range(10)}
            self.due |= new
            drop(self.any_machine().inbox, f"lists/day{self.day}/list.csv", invoices(new))
        for number in self.between_reminders()[:self.day % 2]:
            rest = 90000 - self.paid[number]
            self.paid[number], self.stopped[number] = 90000, 1
            drop(self.any_machine().inbox, f"bank/{self.day}.csv",
                 f"Date,Description,Amount\n{day_of(self.day)},Zebulon Works {number} INV-{number},{rest / 100:.2f}\n")

    def between_reminders(self):
        return [n for n, due in self.due.items() if n not in self.stopped and reminders(self.m, n) and self.day < due + REMINDERS[1]]

    def errands(self):
        """What customers and a billing system do during the rounds.  Each is tried again until it is acknowledged."""
        errands = []
        for number in self.between_reminders()[-1:] if self.day % 3 == 0 else ():
            self.stopped[number] = 1
            errands.append(lambda machine, n=number: unsubscribe(self.m, machine.portal, n) == 200)
        known = [n for n in self.due if reminders(self.m, n) and self.paid[n] < 80000]
        for number in self.rng.sample(known, min(3, len(known))):
            self.paid[number] += 100 + self.day
            errands.append(lambda machine, n=number: self.pay(machine, n))
        return errands

    def pay(self, machine, number):
        reply = Client(machine.serve, self.token).send("POST", "/v1/payments", {"case": f"INV-{number}", "amount_minor": 100 + self.day},
                                                       key=f"{self.day}-{number}")
        expect(reply.status in (201, 409) or reply.status >= 500, f"a payment gets {reply.status}: {reply.raw}")
        return reply.status == 201

    @staticmethod
    def attempt(errand, machine):
        try:
            return errand(machine)
        except (OSError, http.client.HTTPException):
            return False

    def strike(self, victim):
        if victim == "database":
            with open(f"{self.m.database.data}/postmaster.pid") as file:
                self.m.database.pids = family(int(file.readline()))
            kill(self.m.database.pids)
        else:
            self.machines[victim].kill()

    def recover(self, victim):
        if victim == "database":
            wait_until(lambda: not any(os.path.exists(f"/proc/{pid}/exe") for pid in self.m.database.pids), 60, "the database's end")
            for name in (f"{self.m.database.data}/postmaster.pid", f"{self.m.database.base}/.s.PGSQL.5432.lock"):
                os.unlink(name)  # as a reboot would, since nobody may reap the dead server
            self.m.database.start()
        if victim == "first":
            self.m.start()
        for machine in self.machines.values():
            machine.start()

    def rounds_under_fire(self, errands, victim):
        """The victim dies while an email is with the mail server, or else at some moment of the rounds."""
        sending, struck, stage = threading.Event(), threading.Event(), self.rng.choice(("data", "stored"))

        def hold(at, recipient):
            if at == stage and recipient.startswith("ap") and not sending.is_set():
                sending.set()
                struck.wait(COMMAND_SECONDS)
                return "drop" if at == "data" else None
            return None

        self.m.server.fault = hold
        both = sorted(self.machines.values(), key=lambda machine: machine is not self.machines.get(victim))
        for machine in both:
            machine.begin_round()
        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            if self.day % 4 == 3:
                time.sleep(self.rng.uniform(0, 1.5))
            else:
                wait_until(lambda: sending.is_set() or any(one.routine.poll() is not None for one in both), COMMAND_SECONDS, "a round")
            tries = [[pool.submit(self.attempt, errand, machine) for machine in both] for errand in errands]
            time.sleep(self.rng.uniform(0, 0.3))
            self.strike(victim)
            self.kills[victim, sending.is_set()] += 1
            sending.set()
            struck.set()
            self.recover(victim)
            for errand, pair in zip(errands, tries, strict=True):
                if not sum(one.result() for one in pair):
                    wait_until(lambda e=errand: self.attempt(e, self.any_machine()), COMMAND_SECONDS, "an acknowledgment")
        for machine in both:
            machine.routine.wait(COMMAND_SECONDS)

    def rounds(self):
        for machine in self.machines.values():
            machine.begin_round()
            expect(machine.routine.wait(COMMAND_SECONDS) in (0, 8), f"a round in peace exits with {machine.routine.returncode}")

    def settle(self):
        """Staff say of each unclear email whether the mail server has it."""
        self.rounds()
        unclear = self.m.node.ask("send", "log", "--state", "unclear")
        for row in unclear:
            arrived = any(row["id"] in one.parsed["Message-ID"] for one in self.m.server.messages)
            self.m.node.run("send", "resolve", row["id"], "sent" if arrived else "unsent")
        if unclear:
            self.rounds()
        return len(unclear)

    def check(self):
        m = self.m
        wanted = {n: self.stopped.get(n, len(REMINDERS)) for n in self.due}
        same({n: [one.parsed["Subject"] for one in reminders(m, n)] for n in self.due if len(reminders(m, n)) != wanted[n]}, {},
             "customers with too many or too few reminders")
        same({int(case["number"][4:]): case["owed_minor"] for case in m.node.ask("query")}, {n: 90000 - self.paid[n] for n in self.due}, "balances")
        m.node.run("book", book=m.database.connection())
        entries = m.database.psql("SET search_path TO tallystick; SELECT n.number, l.type FROM leaf l JOIN name n USING (case_id)"
                                  " WHERE l.kind = 'entry' AND l.void = 0")
        count = collections.Counter((int(number[4:]), kind) for number, kind in entries)
        same({n: count[n, "CONTACT_ATTEMPT"] for n in self.due}, wanted, "reminders on the ledger")
        same({n for n in self.due if count[n, "OPT_OUT"]}, {n for n in self.stopped if self.paid[n] < 90000}, "opt-outs on the ledger")
        expect(all(self.kills[victim, True] for victim in VICTIMS), f"not each was killed during an email: {self.kills}")
        return f"{sum(wanted.values())} reminders, {sum(n for (_, kind), n in count.items() if kind == 'PAYMENT')} payments"


def machines_month(build, rng):
    with machines.member(build) as m:
        m.node.run("records", "move", m.url)
        month, unclear = Month(m, rng), 0
        try:
            month.recover(None)
            for month.day in range(DAYS):
                m.go(month.day, 11)
                month.files()
                month.rounds_under_fire(month.errands(), VICTIMS[month.day % 3])
                unclear += month.settle()
            print(f"{month.check()}, {len(month.stopped)} paid or opted out; {month.kills.total()} kills left {unclear} emails unclear")
        finally:
            for machine in month.machines.values():
                machine.kill()
