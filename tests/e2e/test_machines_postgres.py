"""Two machines share a member through PostgreSQL: the move, restarts, holds, turns, forms, uploads, a node that is down, a restore."""
import concurrent.futures
import contextlib
import os
import shutil
import signal
import subprocess
import threading

import machines
from consortium import COMMAND_SECONDS, expect, wait_until
from machines import Portal, drop, invoices, reminders, unsubscribe
from paging import Visitor, sign_in
from receivables import same
from routine import has
from serving import Client, Server
from test_pages_money import ended


def stops(m):
    return int(m.database.psql("SELECT count(*) FROM tallystick_records.stopped")[0][0])


def refused(node, *words, cause):
    done = node.run(*words, check=False)
    expect(done.returncode != 0, f"tally {' '.join(words)} is not refused")
    has(done.stderr, cause)


def the_move(m, second, portal):
    conf = (m.dir / "tallyd.conf").read_text()
    refused(m.node, "records", "move", m.url.replace("tally@", "tally:word@"), cause="password")
    refused(m.node, "records", "move", m.url.replace("/ledger", "/none"), cause="does not exist")
    refused(second, "records", "move", m.url, cause="node's machine")
    same((m.dir / "tallyd.conf").read_text(), conf, "the node's settings after refusals")
    same(unsubscribe(m, portal, 1), 200, "an opt-out before the move")
    for _ in range(2):
        m.node.run("records", "move", m.url)
    expect(not (m.dir / "records/records.db").exists(), "the file stays")
    same((unsubscribe(m, portal, 2), stops(m)), (200, 2), "an opt-out at the portal that ran during the move")


def restarts(m, second, portal):
    m.database.stop()
    m.database.start()
    same((unsubscribe(m, portal, 3), stops(m)), (200, 3), "an opt-out after a restart of the database")
    portal.stop()
    m.database.stop()
    m.node.run("send", "opt-out", "ap4@example.com")
    m.database.start()
    refused(second, "send", cause="an opt-out waits")
    m.node.run("send", "status")
    same(stops(m), 4, "opt-outs after one that waited for the database")


def node_down(m, second):
    with Portal(second) as portal:
        m.node.kill()
        same(unsubscribe(m, portal, 5), 200, "an opt-out at the second portal without the node")
        portal.kill()
    for number, node in ((6, second), (7, m.node)):
        node.run("send", "opt-out", f"ap{number}@example.com")
        node.run("send", "stop")
    m.start()
    same(stops(m), 7, "opt-outs that came without the node")
    refused(second, "send", cause="stopped")
    second.run("send", "start")


def holds(m, second):
    m.go(14, 11)
    drop(second.inbox, "bank/cut.csv", 'Date,Description,Amount\n2070-06-13,"cut of')
    second.run("run", "--once", check=False)
    has(m.round()["files"]["text"], "cut.csv")
    refused(m.node, "send", cause="has failed")
    with Server(m.node) as server:
        sign_in(server).get("/money/dropped").has("on the machine", "second/acme/in").lacks("No file needs you")
    shutil.move(second.inbox / "failed/bank/cut.csv", m.inbox / "bank")
    m.round()
    second.run("run", "--once", check=False)
    refused(second, "send", cause="has failed")
    with Server(second) as server:
        sign_in(server, name="Second").get("/money/dropped").has("cut.csv").submit("Set aside").has("next round")


def settings(m, second):
    """Staff turn sending off.  The second machine's copy is still live, and was saved later."""
    live = m.settings.read_text()
    m.edit("\nlive: true", "\nlive: false")
    m.round()
    same(m.files("failed"), [], "failed files after one was set aside on the second machine")
    second.settings.write_text(live + "# the second machine\n")
    refused(second, "send", cause="differs")
    drop(second.inbox, "bank/good.csv", "Date,Description,Amount\n2070-06-13,Zebulon Works 7 INV-7,50.00\n")
    refused(second, "run", "--once", cause="differs")
    same(m.node.ask("case", "show", "INV-7")["principal_paid_minor"], 5000, "what the second machine's file paid")
    same(len(reminders(m, 8)), 1, "reminders while something held them")
    m.node.run("send", "stop")
    for path in (m.settings, second.settings):
        path.write_text(live)
    m.round()
    m.node.run("send", "start")


@contextlib.contextmanager
def in_an_email(m, node):
    """That machine's round waits for the mail server meanwhile."""
    arrived, go_on = threading.Event(), threading.Event()

    def wait(stage, recipient):
        if stage == "data" and recipient.startswith("ap"):
            arrived.set()
            go_on.wait(COMMAND_SECONDS)

    m.server.fault = wait
    with subprocess.Popen(node.command("run", "--once"), env=node.consortium.environment, stdout=subprocess.DEVNULL):
        try:
            expect(arrived.wait(COMMAND_SECONDS), "the machine sends nothing")
            yield
        finally:
            go_on.set()


def turns(m, second):
    with in_an_email(m, second):
        refused(m.node, "send", "--timeout", "1", cause="another pass")
        refused(m.node, "run", "--once", "--timeout", "1", cause="another machine")
    same([len(reminders(m, n)) for n in range(1, 9)], [1] * 7 + [2], "reminders after the opt-outs")


def a_late_file(m, second):
    """It comes after the round's last look at the folder, and still holds the other machine."""
    late = m.inbox / "bank/late.csv"
    with m.fault("send", f"echo Date,Description,Amount >{late}"):
        m.round()
    refused(second, "send", cause="on the machine")
    late.unlink()
    m.round()


def repeats(m, servers):
    token = servers[0].client().token

    def pay(server, n):
        return Client(server, token).send("POST", "/v1/payments", {"case": "INV-1", "amount_minor": 100}, key=f"p{n}").status

    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        answers = {status for n in range(6) for status in pool.map(pay, servers, (n, n))}
        expect(answers <= {201, 409}, f"repeats at two servers get {answers}")
    same(m.node.ask("case", "show", "INV-1")["principal_paid_minor"], 600, "what the repeats paid")


class Balancer:
    """Each request goes to the other server."""

    def __init__(self, servers):
        self.servers, self.node, self.count = servers, servers[0].node, 0

    @property
    def port(self):
        self.count += 1
        return self.servers[self.count % 2].port

    @property
    def url(self):
        return self.servers[(self.count + 1) % 2].url


def pages(m, servers):
    clerk = sign_in(Balancer(servers))
    file = ("bank.csv", b"Date,Description,Amount\n2070-06-13,Zebulon Works 2 INV-2,900.00\n")
    ended(clerk.get("/money").submit("Check the bank file", statement=file)).submit("Cancel").has("canceled")
    form = clerk.get("/money").form("Check the bank file", statement=file)
    path = ended(form.send()).path
    clerk.get("/money")
    same(form.send().path, path, "the upload of a form that is sent again")
    for _ in servers:
        clerk.get("/money").has("bank.csv")
        clerk.get(path).has("INV-2")
        clerk.get("/money")
    page = clerk.get(path)
    for server in servers:
        server.kill()
        server.start()
    ended(page.submit("Record this file")).lacks("Nothing")
    clerk.get(path).lacks("Nothing")
    page = ended(clerk.get("/money").submit("Check the list", list=("list.csv", invoices(dict.fromkeys(range(1, 9), -4)).encode())))
    page = ended(page.submit("Continue", answer=str(machines.day_of(14))))
    clerk.get("/money")
    ended(page.submit("Record this list")).has("Your list is recorded")
    same(m.node.ask("case", "show", "INV-2")["principal_paid_minor"], 90000, "what the upload paid")
    same(m.database.psql("SELECT 1 FROM tallystick_records.item WHERE position('Zebulon' IN encode(sealed, 'escape')) > 0"), [], "readable items")


def a_slow_form(m, one, second):
    """While one server has a form at work, another does not do it too, however long that takes."""
    other = Server(second)
    other.environment = other.environment | {"TALLY_TIMEOUT": "3"}
    clerk, elsewhere = sign_in(one), Visitor(other)
    elsewhere.cookie = clerk.cookie
    page = clerk.get(clerk.get("/search?q=INV-3").path + "/payment")
    form = page.form(next(page.main.all("button")).text, amount_minor="5.00")
    with other, concurrent.futures.ThreadPoolExecutor(1) as pool:
        elsewhere.get("/money")
        m.node.process.send_signal(signal.SIGSTOP)
        try:
            first = pool.submit(form.send)
            wait_until(lambda: m.database.psql("SELECT 1 FROM pg_locks WHERE locktype = 'advisory'"), 60, "the form's turn")
            one.process.send_signal(signal.SIGSTOP)
            m.node.process.send_signal(signal.SIGCONT)
            form.send(409, visitor=elsewhere).has("still being saved")
        finally:
            for process in (m.node.process, one.process):
                process.send_signal(signal.SIGCONT)
        same(form.send(visitor=elsewhere).path, first.result().path, "where the repeated form leads")
    same(m.node.ask("case", "show", "INV-3")["principal_paid_minor"], 500, "what the form paid")


def a_restore(m, second):
    """The ledger loses a list, its reminders and a receipt, and the database keeps them."""
    key, backup = str(m.home / "b.key"), str(m.home / "backup")
    m.node.run("reconcile", str(drop(m.home, "early.csv", invoices({9: 9}))), "--yes", source="early")
    m.tool("backup", "keygen", key)
    m.tool("backup", "make", m.node.dir, backup, "--for", key + ".pub")
    m.go(15, 11)
    late = ("reconcile", str(drop(m.home, "late.csv", invoices({10: 9}))), "--yes", "--source", "late")
    m.node.run(*late)
    m.round()
    bank = ("bank", str(drop(m.home, "late-bank.csv", "Date,Description,Amount\n2070-06-15,Zebulon Works 4 INV-4,7.00\n")))
    m.node.run(*bank)
    m.stop()
    shutil.rmtree(m.dir)
    m.tool("restore", backup, m.node.dir, "--secret", key, "--alone")
    m.node.start()
    wait_until(lambda: second.run("members", check=False).returncode == 0, 60, "the restored node")
    refused(second, "send", cause="yet to move")
    m.round()
    m.go(16, 9)
    os.utime(late[1], (m.now.timestamp(),) * 2)
    has(m.node.run(*late).stderr, "keeps that day")
    same(sorted((run["source"], run["state"]) for run in m.node.ask("import", "list") if run["source"] in ("early", "late")),
         [("early", "recorded"), ("late", "not restored"), ("late", "recorded")], "the runs")
    for parts in ((700, 0), (0, 700)):
        total = m.node.ask(*bank)["totals"][0]
        same((total["posted_minor"], total["known_minor"]), parts, "what the bank file posts, and what was known")
    m.node.run("send", "start")
    for day in (16, 28):
        m.go(day, 11)
        m.round()
    same([len(reminders(m, n)) for n in (9, 10)], [2, 2], "reminders before and after the restore")


def a_silent_routine(m, second):
    """Only a routine with the same settings takes its jobs over."""
    second.settings.write_text(m.settings.read_text() + "# edited\n")
    m.go(32, 11)
    refused(second, "run", "--once", cause="differs")
    for ending in ("", "# now its own\n"):
        second.settings.write_text(m.settings.read_text() + ending)
        expect("differs" not in second.run("run", "--once", check=False).stderr, "the second routine does not take over")
    same(m.database.psql("SELECT DATE '1970-01-01' + period::int FROM tallystick_records.routine_job WHERE job = 'bureau disputes'")[0][0],
         str(m.now.date()), "the day of its last look at the disputes' deadlines")


def machines_postgres(build, _):
    with machines.member(build) as m:
        second = machines.Second(m)
        m.node.run("reconcile", str(drop(m.home, "list.csv", invoices(dict.fromkeys(range(1, 9), -5)))), "--yes")
        m.go(1, 11)
        with in_an_email(m, m.node):
            refused(m.node, "records", "move", m.url, "--timeout", "1", cause="going out")
        with Portal(m.node) as portal:
            the_move(m, second, portal)
            restarts(m, second, portal)
        node_down(m, second)
        holds(m, second)
        settings(m, second)
        turns(m, second)
        a_late_file(m, second)
        with Server(m.node) as one:
            a_slow_form(m, one, second)
            with Server(second) as other:
                repeats(m, (one, other))
                pages(m, (one, other))
        a_restore(m, second)
        a_silent_routine(m, second)
