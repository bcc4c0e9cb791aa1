#!/usr/bin/env python3
"""Measures four of our nodes and three members of etcd in turn, all on loopback, and prints the ratios.

Usage: peers.py --build DIR [--seconds N] [--rounds N]

Both get the same number of writers and records of the same size, and start empty in each round.  A row is the median of
the rounds.  Debian's etcd-server is unpacked into DIR/etcd, because installing it would start a service.

The bound is a rate that our nodes cannot pass on this machine.  For one client it is that of bare_round.c.  For the other rows it is
the rate at which the machine's cores could run four audits of the same entries, and the client: an audit checks each signature once
and executes each entry, in memory.
"""
import argparse
import contextlib
import http.client
import json
import os
import pathlib
import resource
import statistics
import subprocess
import sys
import tempfile

sys.path.append(os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "e2e"))

import small
from consortium import Consortium, free_ports, wait_until
from gauges import tool
from run import CASES, POLICY, with_keys

GOALS = (0.35, 0.45, 0.35)


def unpacked(build):
    folder = pathlib.Path(build, "etcd")
    if not (folder / "usr/bin/etcd").exists():
        folder.mkdir(exist_ok=True)
        subprocess.run(["apt-get", "download", "etcd-server"], cwd=folder, stdout=sys.stderr, check=True)
        subprocess.run(["dpkg-deb", "--extract", max(folder.glob("*.deb")), folder], check=True)
    return folder / "usr/bin/etcd"


def ask(port, path, body):
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=60)) as line:
        line.request("POST", path, json.dumps(body))
        return json.load(line.getresponse())


def leader_among(ports):
    for port in ports:
        with contextlib.suppress(OSError, KeyError, ValueError):
            status = ask(port, "/v3/maintenance/status", {})
            if status["leader"] == status["header"]["member_id"]:
                return port
    return None


@contextlib.contextmanager
def etcd(program):
    """Gives the leader's port, which spares etcd a hop."""
    ports = free_ports(6)
    clients, peers = ([f"http://127.0.0.1:{port}" for port in part] for part in (ports[:3], ports[3:]))
    with tempfile.TemporaryDirectory(prefix="tally-etcd-", dir=os.environ.get("TALLY_TMP")) as home, contextlib.ExitStack() as stack:
        for n in range(3):
            member = stack.enter_context(subprocess.Popen(
                [program, "--name", f"m{n}", "--data-dir", f"{home}/m{n}", "--max-txn-ops", "1000",
                 "--listen-client-urls", clients[n], "--advertise-client-urls", clients[n],
                 "--listen-peer-urls", peers[n], "--initial-advertise-peer-urls", peers[n],
                 "--initial-cluster", ",".join(f"m{k}={url}" for k, url in enumerate(peers))], env={}, stderr=subprocess.DEVNULL))
            stack.callback(member.kill)
        yield wait_until(lambda: leader_among(ports[:3]), 60, "etcd's leader")


def processor_seconds(work):
    """What `work` gives, and the processor time of the programs that it runs."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    result = work()
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return result, after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def audit_seconds(consortium):
    path = os.path.join(tempfile.mkdtemp(dir=consortium.base), "export")
    small.export(consortium, path)
    return processor_seconds(lambda: consortium.tool("audit", path))[1]


def bare_rate(build, seconds):
    with Consortium(build) as consortium, contextlib.ExitStack() as stack:
        for number, node in enumerate(consortium.nodes[1:], 1):
            words = [os.path.join(build, "tests/bench/bench_bare_round"), consortium.genesis, node.dir, str(number), "0"]
            stack.callback(stack.enter_context(subprocess.Popen(words, stderr=subprocess.DEVNULL)).kill)
        return tool(build, "bench_bare_round", consortium.genesis, consortium.nodes[0].dir, 0, seconds)["rate"]


def load(consortium, clients, batch, seconds):
    node = consortium["creditor"]
    return processor_seconds(lambda: tool(consortium.build, "bench_load", f"ipc://{node.socket}", consortium.genesis,
                                          f"{node.dir}/keys/author-load", clients, batch, seconds, POLICY))


def row(build, clients, batch, seconds):
    """A load of 0 seconds only opens the cases, which is no part of the rate."""
    spent = []
    for duration in (0, seconds):
        with Consortium(build, after_keys=with_keys) as consortium:
            consortium.start()
            small.prepare(consortium)
            said, client = load(consortium, clients, batch, duration)
            spent.append(client + len(consortium.nodes) * audit_seconds(consortium))
    return {**said, "bound": len(os.sched_getaffinity(0)) * said["entries"] / (spent[1] - spent[0])}


def ours(build, seconds):
    rows = [row(build, clients, batch, seconds) for _, clients, batch, _ in CASES]
    rows[0]["bound"] = bare_rate(build, seconds)
    return rows


def theirs(build, seconds, rows):
    """Each request is a revision of etcd, which shows that it stored what the writers counted."""
    with etcd(unpacked(build)) as port:
        loads = [tool(build, "bench_etcd_load", port, clients, batch, ours["entry_bytes"], seconds)
                 for (_, clients, batch, _), ours in zip(CASES, rows, strict=True)]
        requests = sum(one["entries"] // case[2] for one, case in zip(loads, CASES, strict=True))
        revisions = int(ask(port, "/v3/kv/range", {"key": "AA=="})["header"]["revision"]) - 1
        if revisions != requests:
            raise SystemExit(f"bench: etcd has {revisions} revisions after {requests} requests")
        return loads


def main():
    parser = argparse.ArgumentParser(description="four of our nodes beside three members of etcd")
    parser.add_argument("--build", required=True)
    parser.add_argument("--seconds", type=int, default=5, help="for each row")
    parser.add_argument("--rounds", type=int, default=3)
    args = parser.parse_args()
    print(subprocess.run([unpacked(args.build), "--version"], capture_output=True, text=True, check=True).stdout.splitlines()[0])
    rounds = []
    for _ in range(args.rounds):
        rows = ours(args.build, args.seconds)
        rounds.append([(one["rate"], other["rate"], one["bound"])
                       for one, other in zip(rows, theirs(args.build, args.seconds, rows), strict=True)])
    print(f"{'entries a second':28}{'ours':>9}{'etcd':>9}{'ratio':>7}{'goal':>7}{'bound':>9}{'ratio':>7}")
    for (name, *_), goal, pairs in zip(CASES, GOALS, zip(*rounds, strict=True), strict=True):
        one, other, bound = map(statistics.median, zip(*pairs, strict=True))
        print(f"{name:28}{one:>9,.0f}{other:>9,.0f}{one / other:>7.2f}{goal:>7.2f}{bound:>9,.0f}{bound / other:>7.2f}")


main()
