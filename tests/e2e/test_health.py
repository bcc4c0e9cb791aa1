"""Four members go through each unhealthy state. Every signal agrees with whether an entry is recorded, and names the cause."""
import itertools
import json
import os
import pathlib
import random
import shutil
import signal
import subprocess

import fork
import governance
import paging
from consortium import ALONE, Consortium, Failure, Node, expect, free_ports, wait_until
from faultnet import FaultNet
from following import Served
from machine import Machine
from receivables import same
from test_scrub import READ_LOG_ALARM, Flip, scrubbed, scrubs_fast

DAY_MS = 86_400_000
PATIENCE = 90
OTHERS = ("agency-a", "agency-b", "bureau")


class Watch:
    """All that an operator of one member can look at."""

    def __init__(self, node: Node, server: Served) -> None:
        self.node, self.server, self.consortium = node, server, node.consortium
        self.viewer = paging.sign_in(server, "viewer")
        self.numbers = itertools.count()

    def records(self, seconds: int, node: Node | None = None) -> bool:
        done = (node or self.node).run("submit", "AUDIT_ACCESS", "--set", f"who=try {next(self.numbers)}", date="2000-01-01",
                                       timeout=seconds, check=False)
        return done.returncode == 0

    def exits(self, option: str) -> int:
        return self.node.run("status", option, check=False, timeout=3).returncode

    def agree(self, cause: str, *words: str, check: int | None = None) -> None:
        """Waits for /readyz to name the cause, and then holds every other signal, and an entry, to it."""
        healthy = cause == "healthy"
        wait_until(lambda: self.server.get("/readyz", token="").body["health"] == cause, PATIENCE, f"/readyz to say {cause}")
        same(self.server.get("/readyz", token="").status, 200 if healthy else 503, f"/readyz for {cause}")

        done = self.node.run("status", "--check", check=False, timeout=3)
        said = " ".join((done.stdout + done.stderr).split())
        same(done.returncode, check or (0 if healthy else 12), f"status --check for {cause}, which says: {said}")
        expect(all(word in said for word in words), f"status does not say {words}: {said}")

        self.server.shows(f'tally_health_info{{cause="{cause}"}}', 1)
        same(self.server.metrics()["tally_healthy"], healthy, f"the metric that the alert reads, for {cause}")

        findings = json.loads(self.node.run("doctor", check=False, json=True, timeout=3).stdout)["findings"]
        first = next(row for row in findings if row["check"] == "node")
        same(first["state"], "ok" if healthy else "failed", f"doctor for {cause}: {first}")
        expect(healthy or (cause in json.dumps(first) and first["remedy"]), f"doctor names no cause or remedy: {first}")

        page = self.viewer.get("/node").text
        same(("The ledger is working" if len(self.consortium.nodes) > 1 else "The system is working") in page, healthy, f"the Node page for {cause}: {page}")
        expect(healthy or cause.replace("_", " ") in page.lower(), f"the Node page does not name {cause}: {page}")

        same(self.records(PATIENCE if healthy else 3), healthy, f"whether an entry is recorded while the signals say {cause}")
        print(f"ok {cause}", flush=True)

    def sees(self, member: str, state: str, at: Node | None = None) -> dict:
        def row() -> dict:
            return next(row for row in (at or self.node).ask("members") if row["id"] == member)

        try:
            return wait_until(lambda: (found := row())["state"] == state and found, PATIENCE, f"{member} to be shown as {state}")
        except Failure as failure:
            raise Failure(f"{failure}, and it is {row()}") from None

    def blames(self, state: str) -> None:
        """With the bureau down, another member's ledger stands because of this one, and says so."""
        other = self.consortium["agency-a"]
        self.sees(self.node.member, state, at=other)
        status = other.ask("status")
        same((status["health"], status["can_stop"]), ("too_few_voters", False), f"another member while this one is {state}")
        expect(self.node.member in status["waiting_for"], f"the status does not name the member: {status['waiting_for']}")
        expect(not self.records(3, other), f"an entry is recorded although a needed member is {state}")

    def is_whole(self) -> None:
        """Starts whoever is down, and waits until all four vote."""
        for node in self.consortium.nodes:
            if not node.running():
                self.consortium.start(node.member)
        wait_until(lambda: self.exits("--can-stop") == 0 and self.node.ask("status")["may_stop"] == 1, PATIENCE, "all four to vote")
        expect(self.records(PATIENCE), "all four vote, and nothing is recorded")


def all_well(watch: Watch) -> None:
    watch.is_whole()
    watch.agree("healthy")
    wait_until(lambda: {(row["state"], row["root"]) for row in watch.node.ask("members")} == {("voting", "agrees")}, PATIENCE,
               "all roots to agree")
    table = subprocess.run(watch.node.command("members"), env=watch.consortium.environment | {"COLUMNS": "80"},
                           capture_output=True, text=True, check=True).stdout
    expect("1 more member may stop" in table and max(map(len, table.splitlines())) <= 80, f"the table of members:\n{table}")


def members_down(watch: Watch) -> None:
    watch.consortium["bureau"].kill()
    same(watch.sees("bureau", "down")["up"], False, "a member that is down")
    wait_until(lambda: watch.sees("bureau", "down")["link"] == "refused", PATIENCE, "the reason to be known")
    watch.agree("healthy", "no node listens at its address")
    same(watch.exits("--can-stop"), 12, "--can-stop while one of four is down")
    watch.consortium["agency-b"].kill()
    watch.agree("no_quorum", "a quorum (2 of 3 needed members reachable)")


def a_member_freezes(watch: Watch) -> None:
    """Its connections stay open for a while, but it is doubted before they end."""
    frozen = watch.consortium["bureau"].process
    frozen.send_signal(signal.SIGSTOP)
    wait_until(lambda: watch.exits("--can-stop") == 12, PATIENCE, "a frozen member not to count")
    frozen.send_signal(signal.SIGCONT)


def node_down(watch: Watch) -> None:
    watch.node.kill()
    watch.agree("down")


def disk_full(watch: Watch, machine: Machine) -> None:
    machine.set(disk_full=1)
    watch.records(1)
    watch.agree("disk_full", "disk is full")
    machine.set()


def disk_hangs(watch: Watch, machine: Machine) -> None:
    watch.consortium["bureau"].kill()
    machine.slow_syncs(600_000)
    watch.records(1)
    watch.agree("disk_hangs", "has not finished a write")
    watch.blames("disk_hangs")
    machine.slow_syncs(0)
    watch.node.kill()


def clocks_jump(watch: Watch, machines: list[Machine]) -> None:
    """All machines follow one time server, which is wrong."""
    for machine in machines:
        machine.set(clock_ms=20 * DAY_MS)
    watch.viewer = paging.sign_in(watch.server, "viewer")
    watch.agree("clock_wrong", "20 days ahead")
    watch.sees("bureau", "clock_wrong")
    for machine in machines:
        machine.set()
    watch.viewer = paging.sign_in(watch.server, "viewer")


def one_clock_jumps(watch: Watch, machine: Machine) -> None:
    """That member proposes nothing, but its votes keep the ledger going. Nobody should rely on it, though."""
    machine.set(clock_ms=20 * DAY_MS)
    watch.sees("agency-b", "clock_wrong")
    same(watch.exits("--can-stop"), 12, "--can-stop beside a member with a wrong clock")
    watch.consortium["bureau"].kill()
    watch.agree("healthy", "agency-b has a wrong clock")
    machine.set()


def stalls(watch: Watch, machines: list[Machine]) -> None:
    """Two clocks are far ahead, and their nodes hold their timers. So no view passes whose leader is down or one of them."""
    for machine in machines:
        machine.set(clock_ms=20 * DAY_MS)
    watch.sees("agency-a", "clock_wrong")
    watch.sees("agency-b", "clock_wrong")
    watch.consortium["bureau"].kill()
    wait_until(lambda: not watch.records(3), PATIENCE, "the ledger to stand")
    watch.agree("stalled", "batches queued", "agency-a has a wrong clock")
    for machine in machines:
        machine.set()


def hangs(watch: Watch, machine: Machine) -> None:
    """It has lost its ledger, and its loop waits for the disk while it catches up. Its connections stay open and answered."""
    expect(all(watch.records(PATIENCE) for _ in range(20)), "the ledger does not grow")  # too many blocks to fetch one by one
    watch.consortium.stop()
    shutil.rmtree(os.path.join(watch.node.dir, "data"))
    watch.consortium.start(watch.node.member)
    machine.slow_syncs(600_000)
    watch.consortium.start("agency-a", "agency-b")
    watch.blames("hanging")
    watch.agree("no_answer")
    machine.slow_syncs(0)
    watch.node.kill()


def rejoins(watch: Watch) -> None:
    """It needs the answers of three members, and gets two."""
    watch.consortium["bureau"].kill()
    watch.node.stop()
    watch.consortium.tool("rejoin", watch.node.dir)
    watch.node.start()
    watch.agree("rejoining", "answers from the other members")
    watch.blames("rejoining")


def catches_up(watch: Watch) -> None:
    """It has missed blocks and does not get them, while the quorum needs its vote."""
    node, consortium = watch.node, watch.consortium
    node.stop()
    expect(all(watch.records(PATIENCE, consortium["agency-a"]) for _ in range(5)), "the other three do not go on")
    consortium["bureau"].kill()
    node.program = os.path.join(consortium.build, "tests", "e2e", "tallyd_unheard")
    consortium.start(node.member)
    watch.agree("catching_up", "catching up with the other members")
    wait_until(lambda: consortium["agency-a"].ask("status")["health"] == "too_few_voters", PATIENCE, "the wait to be too long")
    watch.blames("catching_up")
    node.stop()
    node.program = consortium.tallyd


def lacks_keys(watch: Watch) -> None:
    """One of its keys is not the one that the ledger names. It cannot vote, but the other three record its entries."""
    node, consortium = watch.node, watch.consortium
    key = pathlib.Path(node.dir, "keys", "cosign.key")
    own = key.read_bytes()
    node.stop()
    key.write_bytes(pathlib.Path(consortium["bureau"].dir, "keys", "cosign.key").read_bytes())
    consortium.start(node.member)
    watch.agree("healthy", "creditor lacks the keys")
    same([n.ask("status")["can_stop"] for n in (node, consortium["agency-a"])], [True, False], "who may stop")
    consortium["bureau"].kill()
    watch.agree("too_few_voters", "creditor lacks the keys")
    watch.blames("keys_missing")
    node.stop()
    key.write_bytes(own)


def repairs(watch: Watch) -> None:
    """It cannot open its ledger. First it has no room for a second one, and then nobody is there yet to supply the blocks."""
    data = pathlib.Path(watch.node.dir, "data")
    watch.consortium.stop()
    for table in data.glob("*.sst"):
        table.write_bytes(bytes(table.stat().st_size))
    with open(data / "ballast", "wb") as sparse:
        sparse.truncate(shutil.disk_usage(data).total)
    watch.node.start()
    watch.agree("damaged", "free some disk space", check=11)
    watch.node.kill()
    (data / "ballast").unlink()
    watch.node.start()
    watch.agree("repairing", "is repairing it")
    watch.consortium.start(*OTHERS)


def diverges(watch: Watch) -> None:
    node, consortium = watch.node, watch.consortium
    node.stop()
    node.program = os.path.join(consortium.build, "tests", "e2e", "tallyd_diverge")
    consortium.start(node.member)
    expect(watch.records(PATIENCE, consortium["agency-a"]), "the other three do not go on")
    watch.agree("diverged", "divergence.txt")
    same(watch.sees(node.member, "diverged", at=consortium["agency-a"])["root"], "differs", "its root, as another member sees it")
    same([n.ask("status")["can_stop"] for n in (node, consortium["agency-a"])], [True, False], "who may stop")
    consortium["bureau"].kill()
    watch.blames("diverged")
    node.stop()
    node.program = consortium.tallyd
    consortium.tool("resume", node.dir)


def damage_alarm(watch: Watch, rng: random.Random) -> None:
    """Nobody else has the read log. The node goes on recording, and still calls for a person."""
    watch.node.run("query")
    flip = Flip(pathlib.Path(watch.node.dir, "vault", "reads.log"), 40, rng)
    same(scrubbed(watch.node), READ_LOG_ALARM, "the alarm")
    watch.agree("healthy", "the read log is damaged", check=11)
    watch.server.shows("tally_damage_alarm", 1)
    watch.viewer.get("/node").has("data is damaged")
    expect("the read log is damaged" in watch.node.run("doctor", check=False, json=True).stdout, "doctor misses the damage")
    flip.undo()


def leaves(watch: Watch) -> None:
    first, *rest = (watch.consortium[member] for member in OTHERS)
    governance.change(watch.consortium, first, rest, suspend=watch.node.member)
    watch.agree("suspended")
    watch.sees(watch.node.member, "suspended", at=first)
    same([n.ask("status")["can_stop"] for n in (watch.node, first)], [True, False], "who may stop beside a suspended member")
    governance.change(watch.consortium, first, rest, remove=watch.node.member)
    watch.agree("removed")
    watch.sees(watch.node.member, "removed", at=first)


def one_is_cut_off(build: str) -> None:
    """The bureau reaches only this member. When another stops, the votes still meet here, so the ledger goes on."""
    with Consortium(build, seats=3) as consortium:
        for node, port in zip(consortium.nodes, free_ports(len(consortium.nodes))):
            fork.hide(node, port)
        net = FaultNet(consortium, 0)
        for other in ("agency-a", "agency-b"):
            net.links["bureau", other].open = net.links[other, "bureau"].open = False
        net.start()
        consortium.start()
        with Served(consortium["creditor"]) as server:
            watch = Watch(consortium["creditor"], server.start())
            watch.sees("bureau", "cut_off")
            watch.agree("healthy", "bureau reaches too few")
            same(watch.exits("--can-stop"), 12, "--can-stop beside a member that is cut off")
            consortium["agency-b"].kill()
            watch.agree("healthy")
            net.heal()
            watch.is_whole()
        consortium.stop()
        net.stop()


def ledger_forks(build: str) -> None:
    """Two members run twice, and each copy makes a quorum with one honest member. An honest one that sees both ledgers stops."""
    with Consortium(build, seats=3) as consortium:
        honest = consortium["creditor"], consortium["agency-a"]
        copies = fork.copies_of(consortium, *(node.member for node in honest))
        with fork.running(consortium, copies, 0) as net:
            fork.write_on_both(*honest)
            net.joined = True
            fork.honest_stop(*honest, {"agency-b", "bureau"})
            side = 0 if honest[0].status()["counters"]["stopped_voting"] else 1
            with Served(honest[side]) as server:
                watch = Watch(honest[side], server.start())
                watch.agree("alarm", "an alarm stopped this member")
                watch.sees(watch.node.member, "alarm", at=copies["bureau", side])


def sole_voter_loses_blocks(build: str) -> None:
    """Only a member alone can have this, since any other fetches the blocks."""
    with Consortium(build, members=ALONE, seats=3) as consortium:
        node = consortium["creditor"]
        consortium.start()
        with Served(node) as server:
            watch = Watch(node, server.start())
            watch.agree("healthy")
            node.stop()
            shutil.rmtree(os.path.join(node.dir, "data"))
            consortium.start()
            watch.agree("blocks_lost", "missing from its data folder")


def four_members(build: str, rng: random.Random) -> None:
    with Consortium(build, seats=3) as consortium:
        node = consortium["creditor"]
        office = Node(consortium, "office", "", 0)  # only a folder, for the clock of the commands and the server
        os.mkdir(office.dir)
        machines = [Machine(each) for each in (*consortium.nodes, office)]
        consortium.environment.update(office.environment, TZ="UTC")
        scrubs_fast(node)
        consortium.start()
        with Served(node) as server:
            watch = Watch(node, server.start())
            for trouble, *more in ((all_well,), (members_down,), (a_member_freezes,), (node_down,), (disk_full, machines[0]),
                                   (disk_hangs, machines[0]), (hangs, machines[0]), (rejoins,), (catches_up,), (lacks_keys,),
                                   (repairs,), (diverges,),
                                   (one_clock_jumps, machines[2]), (stalls, machines[1:3]), (clocks_jump, machines),
                                   (damage_alarm, rng)):
                trouble(watch, *more)
                watch.is_whole()
            leaves(watch)


def health(build: str, rng: random.Random) -> None:
    four_members(build, rng)
    one_is_cut_off(build)
    ledger_forks(build)
    sole_voter_loses_blocks(build)
