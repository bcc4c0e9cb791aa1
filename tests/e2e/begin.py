"""One creditor alone, from nothing to what is due today; then others join, and the ledger withstands one of them.

Commands are typed as a person types them: no node, no genesis file and no key is named anywhere.
"""
import csv
import datetime
import json
import os
import shlex
import shutil
import subprocess

from consortium import COMMAND_SECONDS, Consortium, expect, sized, tail, wait_until

INVOICES = sized(200, 2000)
COMMANDS_MOST = 8
COLUMNS = ("Invoice", "Invoice date", "Due date", "Amount", "Open amount", "Last reminder", "Dunning level")
LATE = (-28, -20, -6, -3, 2, 8, 17, 30, 45, 60, 120)
NEWCOMERS = (("agency-a", "agency"), ("agency-b", "agency"), ("bureau", "bureau"))


class Ledger(Consortium):
    """A first member by `tally init`; whoever joins later makes keys of its own."""

    def __init__(self, build):
        super().__init__(build, (("acme", "creditor,servicer"), *NEWCOMERS))
        self.typed = 0
        self.genesis = os.path.join(self["acme"].dir, "genesis.tally")
        self.environment = {key: value for key, value in os.environ.items() if not key.startswith("TALLY_")}
        self.environment["XDG_CONFIG_HOME"] = os.path.join(self.base, "config")
        self.environment["XDG_DATA_HOME"] = os.path.join(self.base, "data")

    def create(self):
        """Nobody is there before the first command."""

    def tally(self, *words, code=0):
        self.typed += 1
        done = subprocess.run([self.tally_path, *words], cwd=self.base, env=self.environment, capture_output=True,
                              text=True, timeout=COMMAND_SECONDS, stdin=subprocess.DEVNULL, check=False)
        expect(done.returncode == code, f"tally {' '.join(words)} ended with {done.returncode}, not {code}: "
                                        f"{done.stderr.strip() or done.stdout.strip()}")
        return json.loads(done.stdout) if "--json" in words and code == 0 else done.stdout + done.stderr


def edit(path, change):
    """What a person does in an editor."""
    with open(path, encoding="utf-8") as file:
        lines = file.read().split("\n")
    with open(path, "w", encoding="utf-8") as file:
        file.write("\n".join(change(line) for line in lines))


def invoices(rng, path, today):
    """A list as an accounting program writes it; the days late of each."""
    late = [rng.choice(LATE) for _ in range(INVOICES)]
    with open(path, "w", encoding="utf-8", newline="") as file:
        out = csv.writer(file)
        out.writerow(COLUMNS)
        for number, days in enumerate(late):
            due, amount = today - datetime.timedelta(days=days), rng.randrange(5000, 500000) / 100
            level = 0 if days < 10 else min(3, 1 + days // 20)
            reminded = today - datetime.timedelta(days=rng.randint(1, 9)) if level else ""
            out.writerow((f"RE-{number:05}", due - datetime.timedelta(days=30), due, f"{amount:.2f}",
                          f"{amount:.2f}", reminded, level))
    return late


def take_over(ledger, rng):
    """From nothing to the list of what is due today."""
    acme = ledger["acme"]
    today = datetime.date.today()
    late = invoices(rng, os.path.join(ledger.base, "invoices.csv"), today)
    told = ledger.tally("init", "acme", "--policy", "us-commercial", "--address", f"127.0.0.1:{acme.port}",
                        "--first-day", today.isoformat(), "--dir", "acme", "--json")
    expect(told["directory"] == os.path.realpath(acme.dir) and not told["runs"], f"init made {told}")
    start = shlex.split(told["start"])
    expect((os.path.basename(start[0]), start[1:]) == ("tallyd", ["acme"]), f"the node is to be started by {start}")
    ledger.typed += 1
    acme.start()
    wait_until(lambda: acme.status() or not acme.running(), 30, "the node to answer")
    ledger.tally("import", "invoices.csv", "--suggest-map", "--policy", "us-commercial", "--currency", "USD",
                 "--out", "invoices.yaml")
    done = ledger.tally("import", "invoices.csv", "--map", "invoices.yaml", "--json")
    expect((done["mapped"], done["rejected"]) == (INVOICES, 0), f"the list was not taken over: {done}")
    due = ledger.tally("report", "timers", "--within", "1", "--json")
    expect(ledger.typed <= COMMANDS_MOST, f"it takes {ledger.typed} commands")
    asked = sum(row["what"] == "commercial.predue" for row in due)
    soon = sum(-7 <= days < 0 for days in late)  # the policy reminds seven days before an invoice is due
    expect(asked == soon, f"{asked} reminders before the due date, {soon} invoices are due within a week")
    print(f"{ledger.typed} commands to {len(due)} steps that are due today, for {INVOICES} invoices")


def join(ledger):
    """Others come by one plan, which also says where the first member is from now on."""
    acme = ledger["acme"]
    acme.port, former = ledger["bureau"].port + 1, acme.port
    edit(os.path.join(acme.dir, "member.txt"),
         lambda line: line.replace(f"127.0.0.1:{former}", f"127.0.0.1:{acme.port}"))
    adds = []
    for member, roles in NEWCOMERS:
        ledger.tally("keygen", member, "--member", member, "--address", f"127.0.0.1:{ledger[member].port}",
                     "--roles", roles)
        adds += ["--add", member]
    said = ledger.tally("members", "propose", "--replace", "acme", *adds, "--out", "plan.tally")
    expect("3 of 4 members must run" in said, f"nobody is told that the ledger waits for newcomers: {said}")
    for member, _ in NEWCOMERS:
        shutil.copy(ledger.genesis, ledger[member].dir)
        shutil.copy(os.path.join(ledger.base, "plan.tally"), ledger[member].dir)
        with open(os.path.join(ledger[member].dir, "tallyd.conf"), "w", encoding="utf-8") as file:
            file.write("peers: plan.tally\n")
    ledger.start(*(member for member, _ in NEWCOMERS))
    ledger.agree()


def place(ledger):
    """The first member's policy names the agencies, as the comments in it say."""
    path = os.path.join(ledger["acme"].dir, "policies", "us-commercial.yaml")
    edit(path, lambda line: (line[2:] if line.startswith(("# agencies:", "#   ")) else line).replace("version: 6",
                                                                                                     "version: 7"))
    ledger.tally("policy", "publish", path)
    shown = ledger.tally("policy", "show", "--json")
    expect([row["version"] for row in shown] == [6, 7] or [row["version"] for row in shown] == [7, 6],
           f"policies: {shown}")
    old = ledger.tally("query", "--stage", "demand", "--limit", "1", "--json")[0]["case"]
    ledger.tally("submit", "PLACEMENT_OFFER", "--case", old, "--date", datetime.date.today().isoformat(), "--set",
                 "agency=agency-a")
    case = ledger.tally("case", "show", old, "--json")
    expect(case["placement"] == "offered", f"a case from before the agencies is not offered: {case}")


def choose(ledger):
    """Whoever has to do with several nodes names each once."""

    def member(*more):
        return ledger.tally("status", "--json", *more)["member"]

    ledger.tally("context", "add", "agent", "--dir", "agency-a")
    expect(member() == "acme", "a second context is used without being chosen")
    expect(member("--context", "agent") == "agency-a", "--context does not count")
    ledger.tally("context", "use", "agent")
    expect(member() == "agency-a" and member("--context", "acme") == "acme", "the context chosen is not used")
    ledger.tally("context", "remove", "agent")
    ledger.tally("status", code=2)
    ledger.tally("context", "use", "acme")
    listed = ledger.tally("context", "list", "--json")
    expect([(row["name"], row["in_use"]) for row in listed if row["whose"] == "yours"] == [("acme", True)],
           f"contexts: {listed}")


def begin(build, rng):
    """One creditor starts from nothing; then others join."""
    with Ledger(build) as ledger:
        take_over(ledger, rng)
        status = ledger.tally("status", "--json")
        expect((status["voters"], status["quorum"]) == (1, 1) and "back it up" in status["withstands"],
               f"one member withstands {status.get('withstands')}")
        api = ("--key", os.path.join(ledger["acme"].dir, "keys", "author-serve.key"))
        ledger.tally("work", *api)
        expect("right" in ledger.tally("key", "grant", "more", *api, code=5), "the API's key grants keys")
        join(ledger)
        choose(ledger)
        place(ledger)
        status = ledger.tally("status", "--json")
        expect((status["voters"], status["quorum"]) == (4, 3) and status["withstands"].startswith("1 of 4"),
               f"four members withstand {status.get('withstands')}")
        ledger["agency-b"].kill()
        ledger.tally("day", "close")
        ledger["agency-b"].start()
        ledger.agree()
        ledger.stop()
        for node in ledger.nodes:
            done = ledger.tally("audit", node.dir, "--json")
            expect(done["entries"] >= 2 * INVOICES, f"{node.member}'s ledger has {done}; {tail(node.log)}")
            expect(done["tolerance"]["members"] == 4, f"an audit speaks of members of old: {done['tolerance']}")
