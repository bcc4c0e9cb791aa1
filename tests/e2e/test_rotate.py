"""`tally key rotate` replaces all keys, also when it is killed; servers, accounts and tokens go on, unless the keys were stolen."""
import contextlib
import pathlib
import shutil
import subprocess
import time

from consortium import PAIR, Consortium, expect, free_ports, wait_until
from guesting import invited
from one_member import ends
from paging import PASSWORD, sign_in
from portaling import Portal
from receivables import same
from serving import Creditor, Server
from test_staff import code_of, enter, secret_of


def keys_of(node):
    return {path.stem: path.read_bytes() for path in pathlib.Path(node.dir, "keys").glob("*.key")
            if "retired" not in path.name and path.name != "records.key"}


def changed(node, before):
    now = keys_of(node)
    same(sorted(now), sorted(before), "the key files")
    expect(not pathlib.Path(node.dir, "keys/rotation.txt").exists(), "the rotation is not finished")
    return {name for name in now if now[name] != before[name]}


@contextlib.contextmanager
def background(node, *words, prefix=(), **options):
    """Yields the process, and a function that returns what it has said."""
    log = pathlib.Path(node.consortium.base, f"{node.member}-{words[0]}.log")
    with log.open("wb") as out:
        process = subprocess.Popen([*prefix, *node.command(*words, **options)], env=node.consortium.environment, stdin=subprocess.DEVNULL,
                                   stdout=out, stderr=out)
    try:
        yield process, log.read_text
    finally:
        process.kill()
        process.wait()


def open_plans(node):
    return [row["plan"] for row in node.ask("members", "changes")]


def approve(ledger, plan, *members):
    for member in members:
        wait_until(lambda m=member: plan in open_plans(ledger[m]), 60, f"{member} to see the plan")
        ledger[member].run("members", "approve", plan)


def among_four(build, rng):
    with Consortium(build, seats=1) as ledger:
        node, creditor = ledger.start()["agency-a"], ledger["creditor"]
        before = keys_of(node)
        for _ in range(6):
            with background(node, "key", "rotate"):
                time.sleep(rng.uniform(0.02, 0.25))
        with background(node, "key", "rotate") as (command, said):
            (plan,) = wait_until(lambda: open_plans(creditor), 60, "the plan")
            wait_until(lambda: plan in said(), 60, "the command to show its plan")
            approve(ledger, creditor.ask("members", "propose", delta_ms=400)["plan"], "agency-b", "bureau")
            (second,) = wait_until(lambda: [p for p in open_plans(creditor) if p != plan and p in said()], 60, "a plan for the next epoch")
            node.kill()  # so it misses the change, and the others refuse its old keys
            approve(ledger, second, "creditor", "agency-b")
            wait_until(lambda: creditor.ask("members", "history")[-1]["epoch"] == 2, 60, "the epoch of the new keys")
            node.start()
            same(command.wait(90), 0, f"the command, which said {said()}")
        same(changed(node, before), set(before), "the keys that are new")
        same(pathlib.Path(node.key + ".old").read_bytes(), before["author-main"], "the key that was set aside")
        ends(node.run("status", key=node.key + ".old", check=False), 5)
        ledger["bureau"].stop()  # so the new consensus key must vote
        creditor.run("day", "close", until="2000-01-03")


def with_codes(server):
    page = sign_in(server, "admin", "Ada").get("/account").follow("Set up an app")
    key = secret_of(page).replace(" ", "")
    step = int(time.time()) // 30
    page.submit("Turn codes on", password=PASSWORD, code=code_of(key, step))
    return lambda: code_of(key, max(step + 1, int(time.time()) // 30))


def has_started(server, times):
    wait_until(lambda: server.said().count("listening on") == times, 60, f"start {times} of {server.command}")


@contextlib.contextmanager
def serving(server):
    """At a port of its own, which it takes again when it starts itself anew."""
    (server.port,) = free_ports(1)
    with background(server.node, server.command, "--listen", f"127.0.0.1:{server.port}") as (process, server.said):
        has_started(server, 1)
        yield server
        process.terminate()
        same(process.wait(60), 0, f"{server.command}, which said {server.said()}")


def alone(build):
    with Creditor(build, "--policy", "us-commercial", "--roles", "creditor,servicer,agency") as m:
        node = m.node
        with serving(Server(node, "hosts:\nlimits:\nwebhooks:\n")) as server, serving(Portal(node, "cards:\ncalls:\n")) as portal:
            code, client = with_codes(server), server.client()
            guest = invited(server, "Dr. Oak", "creditor", "25").accept()
            node.run("staff", "add", "gone", role="viewer")
            node.run("staff", "remove", "gone")
            before = keys_of(node)
            ends(node.run("key", "rotate", only="keys", check=False), 2, "--only")
            node.run("key", "rotate", only="tls,vault", dir=node.dir)
            same(changed(node, before), {"tls", "vault"}, "the keys of --only")
            node.run("key", "rotate")
            same(changed(node, before), set(before), "the keys that are new")
            has_started(server, 2)
            has_started(portal, 2)
            enter(server, "ada", status=422)
            enter(server, "ada", code=code()).has("Ada")
            guest.sign_in(organization=guest.code)
            client.get("/v1/cases")
            same(node.ask("staff", "seats")["free"], 9, "the free seats, without two accounts and the revoked one")
            node.run("key", "rotate", "--stolen")
            has_started(server, 3)
            has_started(portal, 3)
            client.get("/v1/cases", 401)
            guest.sign_in(422, organization=guest.code)
        m.tool("keygen", node.dir, "--add-author", "--author", "alice", "--rights", "read,submit")
        ends(node.run("key", "rotate", check=False), 6, "members propose --replace")


def by_the_routine(build):
    """The command is gone when the other member approves.  The portal sees only a copy of its key, as under systemd."""
    with Consortium(build, PAIR, seats=2) as ledger:
        node = ledger.start()["creditor"]
        ledger.genesis = f"{node.dir}/genesis.tally"
        pathlib.Path(node.dir, "send.yaml").write_text("run: {close_days: false}\n")
        backups, before = pathlib.Path(node.dir, "backups"), keys_of(node)
        node.run("staff", "add", "bo", role="clerk")
        copy = shutil.copy(f"{node.dir}/keys/author-portal.key", ledger.base)
        as_service = ("sh", "-c", 'SYSTEMD_EXEC_PID=$$ exec "$@"', "sh")
        with (background(node, "run") as (_, routine_said),
              background(node, "portal", "--listen", "127.0.0.1:0", "--config", str(Portal(node).settings), key=copy,
                         prefix=as_service) as (portal, portal_said)):
            wait_until(lambda: list(backups.glob("*.backup")) and "listening" in portal_said(), 120, "the first backup, and the portal")
            with background(node, "key", "rotate"):
                (plan,) = wait_until(lambda: open_plans(node), 60, "the plan")
            approve(ledger, plan, "agency-a")
            wait_until(lambda: len(list(backups.glob("*.backup"))) == 2, 120, "a backup of the new keys")
            same(changed(node, before), set(before), f"the keys that are new, after {routine_said()}")
            same([row["seat"] for row in node.ask("staff", "list")], ["staff-3"], "the account's seat")
            same(portal.wait(60), 5, f"the portal as a service, which said {portal_said()}")


def rotate(build, rng):
    among_four(build, rng)
    alone(build)
    by_the_routine(build)
