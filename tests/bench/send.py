#!/usr/bin/env python3
"""The rate and memory of one morning's emails, beside a plain libcurl loop to the same local server.

Usage: send.py --build DIR [--messages N] [--attach statement|nothing] [--delay-ms N]

Each customer has one late invoice.  The loop sends one of the real messages, before and after the pass.  Memory is the
sender's anonymous resident memory, read once a second.  With a delay, the server waits so long before each answer.
"""
import argparse
import contextlib
import itertools
import os
import pathlib
import re
import subprocess
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "e2e"))

from consortium import expect
from sending import invoice, sender

LOOP_MESSAGES = 2000  # at most


def processor_seconds(pid):
    fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def loop_seconds(m, count):
    began = time.monotonic()
    subprocess.run([f"{m.build}/tests/bench/bench_smtp_loop", m.server.url, m.home / "one.eml", str(count)], check=True)
    return (time.monotonic() - began) / count


def watch(m, process):
    """Gives (messages so far, MiB) for each second, and the processor time."""
    samples, before, seconds = [], m.server.count, 0
    while process.poll() is None:
        if found := re.search(r"RssAnon:\s+(\d+)", pathlib.Path(f"/proc/{process.pid}/status").read_text()):
            samples.append((m.server.count - before, int(found[1]) / 1024))
            seconds = processor_seconds(process.pid)
        with contextlib.suppress(subprocess.TimeoutExpired):
            process.wait(1)
    return samples, seconds


def main():
    parser = argparse.ArgumentParser(description="the rate and memory of tally send")
    parser.add_argument("--build", required=True)
    parser.add_argument("--messages", type=int, default=100000)
    parser.add_argument("--attach", default="statement")
    parser.add_argument("--delay-ms", type=int, default=0)
    args = parser.parse_args()
    count = args.messages
    with sender(os.path.abspath(args.build), keep=False) as m:
        m.set(f"daily_cap: {count}")
        m.edit("timeout_seconds", f"attach: {args.attach}, timeout_seconds")
        m.load([invoice(n, n, f"{100 + n % 900}.00") for n in range(1, count + 1)], seconds=3600)
        m.tally("send", "preview", "INV-1", "--out", "one.eml", seconds=3600)
        first, before, node = loop_seconds(m, min(count, LOOP_MESSAGES)), m.server.count, processor_seconds(m.node.process.pid)
        m.server.fault = lambda _stage, _to: args.delay_ms / 1000 or None
        began = time.monotonic()
        process = m.start_tally("send", "--unattended", "--quiet")
        samples, ours = watch(m, process)
        seconds = time.monotonic() - began
        expect(process.returncode == 0 and m.server.count - before == count, f"{m.server.count - before}: {process.communicate()}")
        node = processor_seconds(m.node.process.pid) - node
        m.server.fault = lambda _stage, _to: None
        loop = (first + loop_seconds(m, min(count, LOOP_MESSAGES))) / 2
        print(f"{count} emails of {(m.home / 'one.eml').stat().st_size} bytes in {seconds:.1f} s: {count / seconds:.0f} a second")
        print(f"the loop: {1 / loop:.0f} a second; ratio {loop * count / seconds:.2f}")
        print(f"ms an email: {seconds / count * 1000:.2f} in all, {loop * 1000:.2f} in the loop, {ours / count * 1000:.2f} of "
              f"processor in the sender, {node / count * 1000:.2f} in the node")
        seconds_to = [sum(sent < count * part / 5 for sent, _ in samples) for part in range(6)]
        print("seconds of each fifth:", *(after - until for until, after in itertools.pairwise(seconds_to)))
        print("MiB, at most, up to each fifth:",
              *(f"{max((mib for sent, mib in samples if sent <= count * part / 5), default=0):.0f}" for part in range(1, 6)))


main()
