"""Real forks: members that run twice with one key, one copy on each side of a partition, and nobody honest blamed.

n=4 q=3 with two such members and n=3 q=2 with one are beyond what the protocol bears (docs/internals/protocol.md, A.9): each
side has a quorum and makes another ledger. What must hold then is that at least 2q-n members are named by their own
signatures, offline, from one export of each side, and that no honest member is.
"""
import asyncio
import contextlib
import json
import os
import shutil

from consortium import Consortium, Node, expect, free_ports, wait_until
from faultnet import FaultNet, owns, socket_inode

FOUR = (("creditor", "creditor,servicer"), ("agency-a", "agency"), ("agency-b", "agency"), ("bureau", "bureau"))
THREE = (("creditor", "creditor,servicer"), ("agency-a", "agency"), ("bureau", "bureau"))


class SplitNet(FaultNet):
    """A relay before each member's address that leads to the copy on the dialer's own side; the two honest members
    hear each other once `joined`."""

    def __init__(self, consortium, copies, seed):
        super().__init__(consortium, seed)
        self.copies = copies  # (member, side) -> Node
        self.joined = False

    def _side(self, port, to):
        inode = socket_inode(port, to)
        for (member, side), node in self.copies.items():
            if inode and node.running() and owns(node.process.pid, inode):
                return member, side
        return None, None

    async def _serve(self, node, reader, writer):
        source, side = self._side(writer.get_extra_info("peername")[1], node.port)
        target = self.copies.get((node.member, side))
        if target is None and self.joined:
            target = self.copies.get((node.member, 1 - side)) if side is not None else None
        if target is None or source == node.member:
            writer.transport.abort()
            return
        try:
            there_reader, there_writer = await asyncio.open_connection("127.0.0.1", target.hidden_port)
        except OSError:
            writer.transport.abort()
            return
        link = self.links[source, node.member]
        self.writers |= {writer, there_writer}
        await asyncio.gather(self._relay(link, reader, there_writer), self._relay(link, there_reader, writer))
        self.writers -= {writer, there_writer}


def hide(node, port):
    node.hidden_port = port
    with open(os.path.join(node.dir, "tallyd.conf"), "w", encoding="utf-8") as f:
        f.write(f'listen: "127.0.0.1:{port}"\n')


def twin_of(consortium, node):
    """The same member in another directory: same keys, own ledger, own journal."""
    twin = Node(consortium, node.member, node.roles, node.port)
    twin.dir = os.path.join(consortium.base, node.member + ".twin")
    shutil.copytree(node.dir, twin.dir)
    return twin


def copies_of(consortium, left, right):
    """Who is on which side: `left` and `right` once each, everybody else on both."""
    copies = {(left, 0): consortium[left], (right, 1): consortium[right]}
    for node in list(consortium.nodes):
        if node.member not in (left, right):
            copies[node.member, 0] = node
            copies[node.member, 1] = twin_of(consortium, node)
    for node, port in zip(copies.values(), free_ports(len(copies))):
        hide(node, port)
    return copies


@contextlib.contextmanager
def running(consortium, copies, seed):
    net = SplitNet(consortium, copies, seed)
    net.start()
    try:
        for node in copies.values():
            node.start()
        for node in copies.values():
            wait_until(node.status, 30, f"{node.dir} to answer")
        yield net
    finally:
        net.stop()
        for node in copies.values():
            if node.running():
                node.kill()


def write(node, number, **options):
    """An entry that needs no debt."""
    node.run("submit", "AUDIT_ACCESS", "--set", f"who={node.member} {number}", date="2000-01-01", **options)


def write_on_both(left, right):
    """Each side has entries of its own, final there."""
    for node in (left, right):
        for number in range(3):
            write(node, number)
    one, two = left.status(), right.status()
    expect(one["height"] > 0 and two["height"] > 0, "a side has no quorum")
    expect(one["log_root"] != two["log_root"], "both sides have one ledger")


def exports(consortium, left, right):
    paths = []
    for node in (left, right):
        path = os.path.join(consortium.base, node.member + ".export")
        node.run("export", path)
        consortium.tool("audit", path, "--genesis", consortium.genesis)
        paths.append(path)
    return paths


def blame(consortium, a, b, traitors, at_least):
    for one, two in ((a, b), (b, a)):
        done = consortium.tool("audit", "blame", one, two, "--genesis", consortium.genesis, "--json")
        rows = json.loads(done.stdout)
        named = {row["member"] for row in rows}
        expect(named <= traitors, f"honest members are blamed: {named - traitors}")
        expect(len(named) >= at_least, f"only {named} are named, {at_least} must be")
        for row in rows:
            expect(row["hash_a"] != row["hash_b"] and len(row["sig_a"]) == 128 and len(row["sig_b"]) == 128,
                   f"no pair of signatures: {row}")
    done = consortium.tool("audit", "blame", a, a, "--genesis", consortium.genesis, check=False)
    expect(done.returncode == 3, f"one story contradicts itself: {done.returncode} {done.stdout}")


def honest_stop(left, right, traitors):
    """Once they hear of each other's ledger, honest members stop and name nobody honest."""

    def halted(node):
        status = node.status()
        return status and status["counters"]["stopped_voting"] == 1

    def sees(node, other):
        return any(peer["up"] for peer in node.status()["members"] if peer["id"] == other.member)

    wait_until(lambda: sees(left, right) and sees(right, left), 60, "the honest members to see each other")
    # A block more on one side: its certificate goes to everybody.  Nobody waits: who has stopped makes none.
    write(left, 9, timeout=5, check=False)
    wait_until(lambda: halted(left) or halted(right), 180, "an honest member to see the fork")
    for node in filter(halted, (left, right)):
        node.stop()
        node.start()
        wait_until(node.status, 30, f"{node.member} to answer")
        expect(halted(node), f"{node.member} forgot the fork")
    for node in (left, right):
        named = {row["member"] for row in node.ask("evidence", "list")}
        expect(named <= traitors, f"{node.member} holds evidence against {named - traitors}")


def split(build, rng, members, quorum, traitors):
    options = ["--quorum", str(quorum), "--accept-weak-quorum"]
    with Consortium(build, members=members, genesis_options=options) as consortium:
        left, right = consortium["creditor"], consortium["agency-a"]
        copies = copies_of(consortium, left.member, right.member)
        with running(consortium, copies, rng.randrange(1 << 30)) as net:
            write_on_both(left, right)
            a, b = exports(consortium, left, right)
            net.joined = True
            honest_stop(left, right, traitors)
        # No node runs any more: files alone.
        blame(consortium, a, b, traitors, 2 * quorum - len(members))


def fork(build, rng):
    """After a fork, two exports name only the dishonest members."""
    split(build, rng, FOUR, 3, {"agency-b", "bureau"})
    split(build, rng, THREE, 2, {"bureau"})
