"""A member with its records in PostgreSQL, and a second machine that cannot see the member's directory."""
import contextlib
import datetime
import http.client
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import types

import postgres
import routine
from consortium import Node, Skip, expect, free_ports, wait_until
from serving import Server

UNSHARE = ("unshare", "-m" if os.geteuid() == 0 else "-rm")


class Portal(Server):
    command = "portal"


class Second(Node):
    """It reaches the node over TCP, with a key of its own and copies of the servers' keys and of the settings."""

    def __init__(self, m):
        home = m.home / "second"
        hidden = f'mount -t tmpfs none {shlex.quote(str(m.dir))} && exec {shlex.quote(m.tally_path)} "$@"'
        super().__init__(types.SimpleNamespace(base=str(home), tallyd=None, tally_path=str(home / "tally"), genesis=f"{home}/acme/genesis.tally",
                                               environment=m.environment | {"XDG_DATA_HOME": f"{home}/data"}), "acme", "", m.api_port)
        self.inbox, self.settings = home / "acme/in", home / "acme/send.yaml"
        m.tool("keygen", m.node.dir, "--add-author", "--author", "second", "--rights", "read,submit,vault,calendar")
        m.node.run("members", "propose", "--replace", m.node.dir, "--out", str(m.home / "second.tally"))
        shutil.copytree(m.dir / "keys/seats", home / "acme/keys/seats")
        for name in ("genesis.tally", "send.yaml", "portal.yaml", *(f"keys/author-{key}.key" for key in ("second", "serve", "portal"))):
            shutil.copy(m.dir / name, home / "acme" / name)
        (home / "tally").write_text(f'#!/bin/sh\nexec {" ".join(UNSHARE)} sh -c {shlex.quote(hidden)} sh "$@"\n')
        (home / "tally").chmod(0o755)
        wait_until(lambda: self.run("members", check=False).returncode == 0, 60, "the second machine's key")

    @property
    def key(self):
        return f"{self.dir}/keys/author-second.key"

    def command(self, *words, **options):
        return [f"tls+tcp://127.0.0.1:{self.port}" if word.startswith("ipc://") else word for word in super().command(*words, **options)]


@contextlib.contextmanager
def member(build):
    """A routine.Member whose node listens for other machines.  Its `database` runs, and is still empty."""
    if subprocess.run([*UNSHARE, "true"], capture_output=True, check=False).returncode != 0:
        raise Skip("this user cannot make a mount namespace")
    with postgres.Server() as database, routine.member(build, "--live") as m:
        m.database, m.url, (m.api_port,) = database, f"postgresql://tally@/ledger?host={database.base}", free_ports(1)
        m.environment["PGPASSWORD"] = postgres.PASSWORD
        m.edit("\nlive: true", "\nlive: true\nmax_age: {list: 0, bank: 0}")
        m.node.run("portal", "setup", "https://pay.example.com")
        m.stop()
        with (m.dir / "tallyd.conf").open("a") as conf:
            conf.write(f"api-listen: 127.0.0.1:{m.api_port}\n")
        m.start()
        yield m


def day_of(day):
    return routine.START + datetime.timedelta(day)


def invoices(due_days):
    """A list of invoices of 900.00, by their numbers and the days on which they are due."""
    return "Invoice,Customer No,Customer,Email,Invoice Date,Due Date,Balance\n" + "".join(
        f"INV-{n},C{n},Zebulon Works {n},ap{n}@example.com,{day_of(due - 30)},{day_of(due)},900.00\n" for n, due in due_days.items())


def drop(inbox, name, text):
    path = pathlib.Path(inbox, name)
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)
    return path


def reminders(m, number):
    return [one for one in m.server.messages if one.recipients == [f"ap{number}@example.com"] and "thank" not in one.parsed["Subject"].lower()]


def unsubscribe(m, portal, number):
    """As a mail provider does, with the first reminder's link; gives the status."""
    link = re.search(r"/stop/\w+", reminders(m, number)[0].parsed["List-Unsubscribe"])
    expect(link, "the reminder has no link to opt out")
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", portal.port, timeout=120)) as line:
        line.request("POST", link[0], b"List-Unsubscribe=One-Click", {"Content-Type": "application/x-www-form-urlencoded"})
        return line.getresponse().status
