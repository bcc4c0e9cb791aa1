#!/usr/bin/env python3
"""Measures four of our nodes and three members of etcd in turn, all on loopback, and prints the ratios.

Usage: peers.py --build DIR [--seconds N] [--rounds N]

Both get the same number of writers and records of the same size, and start empty in each round.  A row is the median of
the rounds.  Debian's etcd-server is unpacked into DIR/etcd, because installing it would start a service.
"""
import argparse
import contextlib
import http.client
import json
import os
import pathlib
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


def ours(build, seconds):
    with Consortium(build, after_keys=with_keys) as consortium:
        consortium.start()
        small.prepare(consortium)
        node = consortium["creditor"]
        return [tool(build, "bench_load", f"ipc://{node.socket}", consortium.genesis, f"{node.dir}/keys/author-load", clients,
                     batch, seconds, POLICY) for _, clients, batch, _ in CASES]


def theirs(build, seconds, rows):
    """Each request is a revision of etcd, which shows that it stored what the writers counted."""
    with etcd(unpacked(build)) as port:
        loads = [tool(build, "bench_etcd_load", port, clients, batch, row["entry_bytes"], seconds)
                 for (_, clients, batch, _), row in zip(CASES, rows, strict=True)]
        requests = sum(load["entries"] // case[2] for load, case in zip(loads, CASES, strict=True))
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
        rounds.append([(one["rate"], other["rate"]) for one, other in zip(rows, theirs(args.build, args.seconds, rows), strict=True)])
    print(f"{'entries a second':28}{'ours':>9}{'etcd':>9}{'ratio':>7}{'goal':>7}")
    for (name, *_), goal, pairs in zip(CASES, GOALS, zip(*rounds, strict=True), strict=True):
        one, other = map(statistics.median, zip(*pairs, strict=True))
        print(f"{name:28}{one:>9,.0f}{other:>9,.0f}{one / other:>7.2f}{goal:>7.2f}")


main()
