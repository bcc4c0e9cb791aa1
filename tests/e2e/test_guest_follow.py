"""A guest's follower stays quiet through restarts and pruning, and names the payment that a restore of its host has lost."""
import datetime
import json
import os
import pathlib
import shutil
import subprocess

from consortium import expect, sized
from guesting import FIRST_DAY, Host, invited
from one_member import ends
from receivables import same
from serving import Server
from witness import Witness


class Follower:
    def __init__(self, host, server, guest, name):
        self.host, self.dir, token = host, str(host.home / name), host.home / f"{name}.token"
        self.client = guest.token(name, ("read",))
        token.write_text(self.client.token + "\n")
        token.chmod(0o600)
        ends(self.run(), 2, "--url")
        ends(self.run("--url", "http://host.example", "--token-file", str(token)), 2, "https://")
        self.first = self.quiet("--url", server.url, "--token-file", str(token))

    def run(self, *words):
        return self.host.tool("guest", "follow", self.dir, "--json", *words, check=False)

    def quiet(self, *words):
        done = self.run(*words)
        ends(done, 0, "only grown")
        return json.loads(done.stdout)


def day(number):
    return str(datetime.date.fromisoformat(FIRST_DAY) + datetime.timedelta(number))


def restart(host, server, between):
    server.stop()
    host.node.stop()
    between()
    host.start()
    server.start(server.port)


def prune(host):
    host.tool("prune", host.node.dir, "--without-archive", "--where", "nobody", "--keep", "3")


def routine(host):
    return subprocess.run(host.node.command("run", "--once", "--json"), env=host.environment, capture_output=True, text=True, check=False)


def honest_days(host, server, follower, rng):
    days = sized(8, 100)
    for n in range(1, days + 1):
        host.go(day(n))
        payments = rng.randrange(3)
        for i in range(payments):
            host.node.run("pay", f"Alder Dental:A-{i + 1}", "1.00", "--ref", f"CHK-{n}-{i}", "--again")
        if n % 4 == 1:
            restart(host, server, lambda: None)
        seen = follower.quiet()
        expect(seen["records"] >= payments and (seen["chains"], seen["unproven"]) == (2, 0), f"day {n}: {seen}")
        if n % 4 == 0:
            restart(host, server, lambda: prune(host))
    # The follower was away while records came and were pruned.
    for i in range(6):
        host.node.run("pay", "Alder Dental:A-1", "1.00", "--ref", f"AWAY-{i}", "--again")
    follower.client.get("/v1/guest/accounts")  # the server reads them before they go
    restart(host, server, lambda: prune(host))
    ends(follower.run(), 0, "has pruned records")
    return days


def a_missing_chain(follower):
    """The follower knows of records that the host's chain lacks."""
    path = pathlib.Path(follower.dir, "position.json")
    before = path.read_text()
    for spoil in (lambda cases: cases.update({"0" * 32: {"ended": False}}),
                  lambda cases: next(iter(cases.values())).update(history="1" * 64)):
        position = json.loads(before)
        spoil(position["cases"])
        path.write_text(json.dumps(position))
        ends(follower.run(), 21, "records are missing")
    path.write_text(before)


def witnessed(host, follower, today):
    host.tool("tiles", f"{host.base}/tiles", "--node", f"ipc://{host.node.socket}", "--genesis", host.genesis, "--key", host.node.key)
    witness = Witness(host.tally_path, host.base, [f"{host.base}/tiles/policy"])
    os.environ.update({key: host.environment[key] for key in ("TALLY_DEMO_CLOCK", "LD_LIBRARY_PATH", "LD_PRELOAD")})
    witness.start()
    for key in ("TALLY_DEMO_CLOCK", "LD_LIBRARY_PATH", "LD_PRELOAD"):
        del os.environ[key]
    try:
        ends(follower.run("--witness", witness.vkey), 4, "has cosigned no checkpoint")
        settings = pathlib.Path(host.node.dir, "send.yaml")
        settings.write_text(f'{settings.read_text()}  witnesses: {{"{witness.url}": "{witness.vkey}"}}\n')
        expect("witness" not in routine(host).stdout, "the routine has no cosignature")
        follower.quiet()
    finally:
        witness.stop()
    host.go(day(today + 4))
    ends(follower.run(), 4, "has cosigned no checkpoint")
    expect("a witness has not cosigned" in routine(host).stdout, "the routine hides a witness that is down")


def a_restore(build):
    with Host(build, "agency") as host, Server(host.node) as server:
        guest = invited(server, "Alder Dental", "creditor", "25").accept()
        guest.place(("A-1", "Nora Vellan", "900.00"), ("A-2", "Owen Pike", "500.00"))
        follower = Follower(host, server, guest, "evidence")
        host.node.run("pay", "Alder Dental:A-1", "40.00", "--ref", "KEPT")
        restart(host, server, lambda: shutil.copytree(host.node.dir, f"{host.base}/older", ignore=shutil.ignore_patterns("*.sock")))
        host.node.run("pay", "Alder Dental:A-2", "125.00", "--ref", "LOST")
        follower.quiet()
        restart(host, server, lambda: (shutil.rmtree(host.node.dir), shutil.move(f"{host.base}/older", host.node.dir)))
        for more in range(3):  # with a shorter log, and then with a longer one
            alarm = follower.run()
            ends(alarm, 21, "ALARM")
            same([(row["number"], row["amount_minor"], row["ref"]) for row in json.loads(alarm.stdout) if row["type"] == "PAYMENT"],
                 [("A-2", 12500, "LOST")], "the lost payments")
            host.node.run("pay", "Alder Dental:A-1", "10.00", "--ref", f"LATER-{more}", "--again")
        witnessed(host, Follower(host, server, guest, "anew"), 0)


def a_real_restore(build):
    """`tally restore` also ends the follower's token."""
    with Host(build, "agency") as host, Server(host.node) as server:
        guest, key, backup = invited(server, "Alder Dental", "creditor", "25").accept(), f"{host.base}/backup.key", f"{host.base}/b.backup"
        guest.place(("A-1", "Nora Vellan", "900.00"))
        follower = Follower(host, server, guest, "evidence")
        host.node.run("pay", "Alder Dental:A-1", "40.00", "--ref", "KEPT")
        host.tool("backup", "keygen", key)
        host.tool("backup", "make", host.node.dir, backup, "--for", f"{key}.pub")
        host.node.run("pay", "Alder Dental:A-1", "125.00", "--ref", "LOST")
        follower.quiet()
        restart(host, server, lambda: (shutil.rmtree(host.node.dir), host.tool("restore", backup, host.node.dir, "--secret", key, "--alone")))
        alarm = follower.run()
        ends(alarm, 21, "restored an older backup")
        same([row["ref"] for row in json.loads(alarm.stdout) if row["type"] == "PAYMENT"], ["LOST"], "the lost payments")


def an_agency_follows(build):
    """An agency gets no state that names its predecessor."""
    with Host(build, "creditor,servicer") as host, Server(host.node) as server:
        first, second = (invited(server, name, "agency", "25").accept() for name in ("Pike Recovery", "Reed Recovery"))
        host.invoice("INV-1", "Alder Cafe", "900.00")
        host.node.run("placement", "offer", "INV-1", "Pike Recovery")
        pike = Follower(host, server, first, "pike")
        same((pike.first["chains"], pike.first["unproven"]), (1, 0), "the first agency's chains")
        host.node.run("placement", "recall", "INV-1")
        host.node.run("placement", "offer", "INV-1", "Reed Recovery")
        same([pike.quiet()["unproven"] for _ in range(2)], [1, 0], "the accounts without a chain after the recall")
        reed = Follower(host, server, second, "reed")
        same((reed.first["chains"], reed.first["unproven"]), (0, 1), "the second agency's chains")
        expect('"chain":{"case"' in (text := pathlib.Path(reed.first["file"]).read_text()) and '"links"' not in text, "it has the state")


def guest_follow(build, rng):
    with Host(build, "agency") as host, Server(host.node) as server:
        guest = invited(server, "Alder Dental", "creditor", "25").accept()
        guest.place(("A-1", "Nora Vellan", "900.00"), ("A-2", "Owen Pike", "500.00"))
        follower = Follower(host, server, guest, "evidence")
        host.tool("receipt", "verify", follower.first["file"])
        honest_days(host, server, follower, rng)
        a_missing_chain(follower)
    a_restore(build)
    a_real_restore(build)
    an_agency_follows(build)
