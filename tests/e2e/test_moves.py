"""Members on machines of their own, which are network namespaces that the test makes, move to new addresses."""
import contextlib
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import time

import privacy
import upgrade
from consortium import (
    MEMBERS,
    PAIR,
    Consortium,
    Failure,
    Skip,
    expect,
    sized,
    wait_until,
)

INSIDE = "TALLY_OWN_NETWORK"
PATIENCE = 120  # the kernel by itself would take a quarter of an hour


def sh(line):
    done = subprocess.run(line, shell=True, capture_output=True, text=True, check=False)
    expect(done.returncode == 0, f"{line}: {done.stderr}")


class Machine:
    """One member's machine, with a cable to the bridge."""

    def __init__(self, node):
        self.node, self.ips = node, []
        self.holder = subprocess.Popen(["unshare", "-n", "cat"], stdin=subprocess.PIPE)
        pid = self.holder.pid
        wait_until(lambda: os.readlink(f"/proc/{pid}/ns/net") != os.readlink("/proc/self/ns/net"), 60, "a machine")
        self.enter, self.cable = f"nsenter -t {pid} -n", f"to{pid}"
        sh(f"ip link add name {self.cable} type veth peer name eth0 netns {pid} && ip link set {self.cable} master br0 up")
        self.ip("link set lo up")
        # Without a link-local address, the resolver takes this for a machine without IPv6.
        self.ip("link set eth0 addrgenmode none")
        self.ip("link set eth0 up")
        self.install(node.program)

    def ip(self, words):
        sh(f"{self.enter} ip {words}")

    def install(self, program):
        script = pathlib.Path(self.node.dir + ".sh")
        script.write_text(f'#!/bin/sh\nexec {self.enter} {program} "$@"\n')
        script.chmod(0o755)
        self.node.program = str(script)

    def plug(self, *ips):
        """The machine has only these addresses from now on.  Nobody is told."""
        self.ip("addr flush dev eth0")
        for ip in ips:
            self.ip(f"addr add {ip}/64 dev eth0 nodad" if ":" in ip else f"addr add {ip}/24 dev eth0")
        self.ips = list(ips)

    def die(self):
        """The cable goes first, so no connection is closed."""
        self.plug()
        self.node.kill()

    def at(self, ip):
        return f"[{ip}]:{self.node.port}" if ":" in ip else f"{ip}:{self.node.port}"

    def announce(self, address):
        pathlib.Path(self.node.dir, "tallyd.conf").write_text(f'address: "{address}"\n' if address else "log-level: info\n")


class Network:
    """A ledger whose members are known by name, in a hosts file of this mount namespace."""

    def __init__(self, ledger, stack):
        self.ledger, self.records, self.used, self.entries = ledger, {}, 0, 0
        self.hosts = pathlib.Path(ledger.base, "hosts")
        self.hosts.touch()
        sh(f"mount --bind {self.hosts} /etc/hosts")
        stack.callback(sh, "umount /etc/hosts")
        self.machines = [Machine(node) for node in ledger.nodes]
        for machine in self.machines:
            stack.callback(machine.holder.communicate)
            # A namespace outlives its processes while it has connections, and the next ledger uses the same addresses.
            stack.callback(sh, f"ip link del {machine.cable}")
            machine.plug(self.four())
            self.name(machine, *machine.ips)

    def four(self):
        self.used += 1
        return f"198.51.100.{self.used}"

    def six(self):
        self.used += 1
        return f"2001:db8::{self.used}"

    def name(self, machine, *ips):
        self.records[machine.node.member] = ips
        self.hosts.write_text("127.0.0.1 localhost\n" + "".join(f"{ip} {member}.test\n" for member, some in self.records.items() for ip in some))

    def records_again(self, what, began=None):
        """The last member is the one that moves, and the quorum needs it."""
        began = began or time.monotonic()
        first, last = self.ledger.nodes[0], self.ledger.nodes[-1]
        self.entries += 1
        path = pathlib.Path(self.ledger.base, "policy.yaml")
        path.write_text(privacy.POLICY.replace("policy: private", f"policy: p{self.entries}"))
        first.run("policy", "publish", str(path), timeout=PATIENCE)
        print(f"ledger of {len(self.machines)}, {what}: final after {time.monotonic() - began:.1f} s", flush=True)
        height = first.height()
        wait_until(lambda: last.height() >= height, PATIENCE, "the entry to reach the member that moved")

    def shows(self, viewer, machine, address):
        def row():
            return next(row for row in viewer.node.ask("members") if row["id"] == machine.node.member)
        wait_until(lambda: (found := row())["up"] and found["address"] == address, PATIENCE, f"{viewer.node.member} to use {address}")


def by_names(ledger):
    for node in ledger.nodes:
        path = pathlib.Path(node.dir, "member.txt")
        path.write_text(path.read_text().replace("127.0.0.1", f"{node.member}.test"))


@contextlib.contextmanager
def network(build, members, **options):
    with contextlib.ExitStack() as stack:
        ledger = stack.enter_context(Consortium(build, members=members, after_keys=by_names, **options))
        yield Network(ledger, stack)


def logged(machine, event):
    return pathlib.Path(machine.node.log).read_text().count(event)


def move_in_every_way(net):
    mover = net.machines[-1]
    for announces in False, True:
        for how, leave in ("closing its connections", mover.node.stop), ("without closing them", mover.die):
            leave()
            began = time.monotonic()
            mover.plug(net.four())
            if announces:
                mover.announce(mover.at(mover.ips[0]))
            else:
                net.name(mover, *mover.ips)
            mover.node.start()
            net.records_again(f"{'by announcement' if announces else 'by name'}, {how}", began)
        if not announces:
            mover.plug(net.four())
            net.name(mover, *mover.ips)
            net.records_again("by name, while its node runs")
    net.shows(net.machines[0], mover, mover.at(mover.ips[0]))
    net.shows(mover, mover, mover.at(mover.ips[0]))


def announcements_last(net):
    """The second member was down all along.  The mover cannot reach it now, so it must hear of the move from the first."""
    first, late, _, mover = net.machines
    address = mover.at(mover.ips[0])
    mover.node.stop()
    first.node.stop()
    net.ledger.start(first.node.member, late.node.member)
    shown = {row["id"]: row["address"] for row in first.node.ask("members")}
    expect(shown[mover.node.member] == address, f"a restart forgot the address: {shown}")
    book = pathlib.Path(late.node.dir, "addresses")
    wait_until(lambda: book.exists() and address.encode() in book.read_bytes(), PATIENCE, "the announcement to be passed on")
    shown = {row["id"]: row["address"] for row in late.node.ask("members")}
    expect(shown[mover.node.member] != address, "an address counts before the member's key has answered there")
    mover.node.start()
    net.shows(late, mover, address)


def forgetful_member_moves_back(net):
    """As after a restore: it knows nothing of its announcements, and is where the ledger says."""
    first, mover = net.machines
    mover.node.stop()
    os.remove(f"{mover.node.dir}/addresses")
    mover.announce(None)
    mover.plug(net.four())
    net.name(mover, *mover.ips)
    mover.node.start()
    net.records_again("back at its name, with its announcements forgotten")
    net.shows(first, mover, f"{mover.node.member}.test:{mover.node.port}")


def outbound_rules_hold(net):
    first, mover = net.machines
    rules = pathlib.Path(first.node.dir, "outbound.yaml")
    rules.write_text("allow: [mail.test]\n")
    mover.node.stop()
    mover.plug(net.four())
    mover.announce(mover.at(mover.ips[0]))
    mover.node.start()
    wait_until(lambda: logged(first, "rules of outbound.yaml"), PATIENCE, "the address to be refused")
    expect(not first.node.ask("members")[-1]["up"], "an address that outbound.yaml does not list was dialed")
    rules.write_text(f'allow: ["{mover.at(mover.ips[0])}"]\n')
    net.records_again("once outbound.yaml allows it")
    rules.unlink()


def both_kinds_of_addresses(net):
    first, mover = net.machines
    mover.node.stop()
    mover.plug(net.four())
    net.name(mover, net.six(), net.four(), *mover.ips)
    mover.announce(None)
    mover.node.start()
    net.records_again("with two addresses in its name that it does not have")
    first.plug(*first.ips, net.six())
    net.name(first, *first.ips)
    mover.node.stop()
    mover.plug(net.six())
    mover.announce(mover.at(mover.ips[0]))
    mover.node.start()
    net.records_again("to a machine with only IPv6")
    net.shows(first, mover, mover.at(mover.ips[0]))


def clients_follow_the_name(net):
    """The client has both kinds of addresses.  The node has one kind, then the other, and is not restarted."""
    first, mover = net.machines
    remote = f"{mover.node.member}.test:7100"
    mover.node.stop()
    net.name(mover, *mover.ips)
    pathlib.Path(mover.node.dir, "tallyd.conf").write_text(f"api-listen: {remote}\n")
    net.ledger.start(mover.node.member)
    words = [f"tls+tcp://{remote}" if word.startswith("ipc://") else word for word in mover.node.command("members")]

    def answers():
        return subprocess.run([*first.enter.split(), *words], env=net.ledger.environment, capture_output=True, check=False).returncode == 0
    wait_until(answers, PATIENCE, "a client to reach the node by IPv6")
    mover.plug(net.four())
    net.name(mover, net.six(), *mover.ips)
    wait_until(answers, PATIENCE, "a client to reach the node by IPv4")
    net.records_again("from IPv6 to IPv4, while its node runs")


def frozen_member_is_down(net):
    first, mover = net.machines
    mover.node.process.send_signal(signal.SIGSTOP)
    wait_until(lambda: not first.node.ask("members")[-1]["up"], PATIENCE, "a frozen member to be shown as down")
    mover.node.process.send_signal(signal.SIGCONT)
    net.records_again("after it was frozen")


def earlier_release_moves(build, old):
    """It never answers, so only the kernel can tell that it is gone."""
    with network(build, PAIR, rules=upgrade.EARLIER.rules) as net:
        mover = net.machines[-1]
        mover.install(os.path.join(old, "node", "tallyd"))
        net.ledger.start()
        net.records_again("with the earlier release")
        mover.die()
        began = time.monotonic()
        mover.plug(net.four())
        net.name(mover, *mover.ips)
        mover.node.start()
        net.records_again("the earlier release, by name, without closing its connections", began)


def in_own_network(build):
    """Runs the test again in namespaces of its own, which have no way out."""
    trial = "ip link add name br0 type bridge && ip link add name aa type veth peer name bb && ip addr add 2001:db8::1/64 dev aa"
    if not all(map(shutil.which, ("unshare", "nsenter", "ip"))) or subprocess.run(
            ["unshare", "-rnm", "sh", "-c", trial], capture_output=True, check=False).returncode != 0:
        raise Skip("this user cannot make a private network with IPv6")
    old = upgrade.released(upgrade.EARLIER.commit) if sized(False, True) else ""
    command = ["unshare", "-rnm", sys.executable, pathlib.Path(__file__).with_name("run.py"), "--build", build, "moves"]
    if subprocess.run(command, env={**os.environ, INSIDE: str(old)}, check=False).returncode != 0:
        raise Failure("see above")


def moves(build, _rng):
    """A member moves to a new address, by name or by announcement, and the ledger goes on."""
    if INSIDE not in os.environ:
        in_own_network(build)
        return
    sh("ip link set lo up && ip link add name br0 type bridge mcast_snooping 0 && ip link set br0 up")
    with network(build, PAIR) as net:
        net.ledger.start()
        net.records_again("at first")
        for step in (move_in_every_way, forgetful_member_moves_back, outbound_rules_hold, both_kinds_of_addresses,
                     clients_follow_the_name, frozen_member_is_down):
            step(net)
        net.ledger.stop()
    with network(build, MEMBERS) as net:
        net.ledger.start("creditor", "agency-b", "bureau")
        net.records_again("at first")
        move_in_every_way(net)
        announcements_last(net)
        net.ledger.agree()
        net.ledger.stop()
    if os.environ[INSIDE]:
        earlier_release_moves(build, os.environ[INSIDE])
