"""A node on a full disk acknowledges nothing, says why, and goes on by itself when there is room."""
import pathlib

from consortium import expect, wait_until
from machine import Machine
from receivables import same
from serving import Creditor


def says_full(node):
    done = node.run("status", check=False, timeout=1)
    return done.returncode != 0 and "disk is full" in " ".join(done.stderr.split())


def pay(node, ref, **options):
    return node.run("pay", "INV-1", "10.00", ref=ref, **options)


def city(node):
    return "Austin" in node.run("vault", "get", "INV-1", purpose="test", check=False).stdout


def a_full_vault(node, machine):
    machine.set(disk_full=1)
    expect(not city(node), "personal data left without a line in the log of reads")
    expect(node.run("vault", "put", "INV-1", "--add", field="phone=512-555-0100", check=False, timeout=1).returncode != 0,
           "the vault acknowledged what it could not write")
    machine.set()
    wait_until(lambda: city(node), 60, "the vault to be readable again")
    node.run("vault", "put", "INV-1", "--add", field="phone=512-555-0199")


def a_full_ledger(node, machine, ref):
    machine.set(disk_full=1)
    expect(pay(node, ref, check=False, timeout=1).returncode != 0, "a payment was acknowledged on a full disk")
    wait_until(lambda: says_full(node), 60, "`tally status` to name the full disk")
    machine.set()
    wait_until(node.status, 60, "the node to go on")
    pay(node, ref)


def a_start_and_a_stop(node, machine):
    node.kill()
    machine.set(disk_full=1)
    node.start()
    wait_until(lambda: says_full(node), 60, "a node that starts on a full disk to say so")
    same(node.stop(), 0, "the exit code of a node that waits")
    machine.set()
    node.start()
    wait_until(node.status, 60, "the node to start")


def full_disk(build, _):
    with Creditor(build) as m:
        node = m.node
        m.load([("INV-1", "K1", 10, "100.00")])
        node.stop()
        machine = Machine(node)
        node.start()
        wait_until(node.status, 60, "the node to start")
        a_full_vault(node, machine)
        for ref in ("first", "second"):
            a_full_ledger(node, machine, ref)
        expect("disk-has-room" in pathlib.Path(node.log).read_text(), "the log does not say that the node went on")
        a_start_and_a_stop(node, machine)
        same(node.ask("case", "show", "INV-1")["paid_minor"], 2000, "what is paid")
        expect("0199" in node.run("vault", "get", "INV-1", purpose="test").stdout, "the vault lost the new phone number")
