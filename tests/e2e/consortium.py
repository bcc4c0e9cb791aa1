"""A consortium on loopback for tests: members' directories, real processes, real signals.

Everything the command line looks like is said here and nowhere else, so a change of an option is a
change of one line.  Standard library only.
"""
import contextlib
import glob
import json
import os
import random
import shutil
import signal
import socket
import subprocess
import tempfile
import time

MEMBERS = (("creditor", "creditor,servicer"), ("agency-a", "agency"), ("agency-b", "agency"), ("bureau", "bureau"))
ALONE = MEMBERS[:1]  # for tests in which neither agreement nor an agency is the subject
PAIR = MEMBERS[:2]  # a creditor and an agency; neither goes on without the other
TRIO = MEMBERS[:3]  # the shipped policies name two agencies; nothing is final while one of the three is down
READY_SECONDS = 60
COMMAND_SECONDS = 300
large = False  # set by `run.py --large`, before it imports a test
port_claims = []


class Failure(AssertionError):
    """A promise was not kept; the text says which."""


class Skip(Exception):
    """The test cannot run here; the text says why."""


def expect(condition, text):
    if not condition:
        raise Failure(text)


def sized(small, full):
    """`small` in `make check`, `full` under `run.py --large`. CMakeLists.txt lists the tests that have both sizes."""
    return full if large else small


def shared(name):
    """The path of a file that lies beside the source tree, or Skip: data of others is not part of the project."""
    here = os.path.dirname(os.path.abspath(__file__))
    source = os.environ.get("TALLY_SOURCE", os.path.join(here, "..", ".."))
    path = os.path.join(os.environ.get("TALLY_SHARED") or os.path.join(source, "..", "shared"), name)
    if not os.path.exists(path):
        raise Skip(f"'{path}' is not there; set TALLY_SHARED to the folder that has '{name}'")
    return os.path.realpath(path)


def claims(port):
    """Whether the port is free and now this program's, until it ends.

    A port is unused until its server starts, and during each restart.  A name that only one program can bind keeps
    the tests that run meanwhile away from it.  tests/node/scratch.c binds the same names.
    """
    claim = socket.socket(socket.AF_UNIX)
    try:
        claim.bind(f"\0tally-test-port-{port}")
        with socket.socket() as probe:
            probe.bind(("127.0.0.1", port))
    except OSError:
        claim.close()
        return False
    port_claims.append(claim)
    return True


def free_ports(count):
    """Ports that nobody listens on, and that no other test will take.

    They lie below the fixed ports of earlier releases' stored ledgers, those that the demos draw, and those that
    the system takes for outgoing connections.
    """
    ports = []
    while len(ports) < count:
        port = random.SystemRandom().randrange(10100, 17100)
        if claims(port):
            ports.append(port)
    return ports


def wait_until(condition, seconds, what):
    """Polls `condition` until it gives something true, which is returned. Polls get rarer: most start a program."""
    deadline, pause = time.monotonic() + seconds, 0.01
    while True:
        found = condition()
        if found:
            return found
        if time.monotonic() > deadline:
            raise Failure(f"waited {seconds} s in vain for {what}")
        time.sleep(pause)
        pause = min(pause * 1.5, 0.25)


class Node:
    """One member: its directory, its port, its process while it runs."""

    def __init__(self, consortium, member, roles, port):
        self.consortium = consortium
        self.member, self.roles, self.port = member, roles, port
        self.dir = os.path.join(consortium.base, member)
        self.process = None
        self.program = consortium.tallyd
        self.tally_path = None  # of a member whose release is not the consortium's
        self.environment = {}  # on top of ours

    @property
    def socket(self):
        return os.path.join(self.dir, "api.sock")

    @property
    def key(self):
        return os.path.join(self.dir, "keys", "author-main.key")

    @property
    def log(self):
        return os.path.join(self.dir, "tallyd.log")

    def start(self):
        expect(not self.running(), f"{self.member} runs already")
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen([self.program, self.dir], stdin=subprocess.DEVNULL, stdout=log,
                                            stderr=log, start_new_session=True,
                                            env={**os.environ, **self.environment})

    def running(self):
        return self.process is not None and self.process.poll() is None

    def kill(self):
        """kill -9: nothing is flushed, nothing is said."""
        self.process.send_signal(signal.SIGKILL)
        self.process.wait()

    def stop(self, seconds=60):
        """A graceful stop; its exit code."""
        if not self.running():
            return self.process.returncode if self.process else 0
        self.process.send_signal(signal.SIGTERM)
        try:
            return self.process.wait(seconds)
        except subprocess.TimeoutExpired:
            self.kill()
            raise Failure(f"{self.member} did not stop in {seconds} s; see {self.log}") from None

    # -- the command line --

    def command(self, *words, **options):
        """argv of a tally command that asks this node with its main key."""
        argv = [self.tally_path or self.consortium.tally_path, *words, "--node", "ipc://" + self.socket,
                "--genesis", self.consortium.genesis, "--key", options.pop("key", self.key)]
        for name, value in options.items():
            argv.append("--" + name.replace("_", "-"))
            if value is not True:
                argv.append(str(value))
        return argv

    def run(self, *words, check=True, seconds=COMMAND_SECONDS, **options):
        done = subprocess.run(self.command(*words, **options), stdin=subprocess.DEVNULL, timeout=seconds,
                              env=self.consortium.environment, capture_output=True, text=True, check=False)
        recorded = done.returncode == 8 and words[0] == "submit"  # a fact that breaks a rule is on record all the same
        if check and done.returncode != 0 and not recorded:
            raise Failure(f"tally {' '.join(map(str, words))} at {self.member} ended with {done.returncode}: "
                          f"{done.stderr.strip() or done.stdout.strip()}")
        return done

    def ask(self, *words, **options):
        return json.loads(self.run(*words, json=True, **options).stdout)

    def status(self, timeout=5):
        """What the node says of itself, or None while it says nothing."""
        if not self.running() or not os.path.exists(self.socket):
            return None
        try:
            done = self.run("status", check=False, seconds=timeout + 10, json=True, timeout=timeout)
            return json.loads(done.stdout) if done.returncode == 0 else None
        except (subprocess.TimeoutExpired, ValueError):
            return None

    def height(self):
        found = self.status()
        return found["height"] if found else -1


class Consortium:
    """Four members, a genesis file, a directory that goes away with it."""

    def __init__(self, build, members=MEMBERS, base=None, after_keys=None, rules=None,
                 genesis_options=(), seats=0):
        self.build = os.path.abspath(build)
        self.tally_path = os.path.join(self.build, "cli", "tally")
        self.tallyd = os.path.join(self.build, "node", "tallyd")
        self.kept = base is not None
        self.after_keys = after_keys
        self.genesis_options = genesis_options
        # Every command checks each key of the ledger, and most keys are seats.  None: as many as keygen makes.
        # Without a seat, a member also lacks the keys of `tally serve` and `tally portal`.
        self.seat_options = () if seats is None else ("--seats", str(seats))
        self.rules = rules  # the version the contract begins by; None: the newest released
        self.base = base or tempfile.mkdtemp(prefix="tally-", dir=os.environ.get("TALLY_TMP"))
        ports = free_ports(len(members))
        self.nodes = [Node(self, m, r, p) for (m, r), p in zip(members, ports)]
        self.genesis = os.path.join(self.base, "genesis.tally")
        self.environment = {**os.environ, "XDG_DATA_HOME": os.path.join(self.base, "data")}  # where books are kept

    def __enter__(self):
        self.create()
        return self

    def __exit__(self, kind, error, trace):
        for node in self.nodes:
            if node.running():
                node.kill()
        if kind is not None and kind is not Skip and os.environ.get("TALLY_KEEP"):
            print(f"kept: {self.base}")
        elif not self.kept:
            shutil.rmtree(self.base, ignore_errors=True)

    def __getitem__(self, member):
        return next(n for n in self.nodes if n.member == member)

    def open_backup_key(self):
        """Tests copy and search a member's whole directory, and not all of them run as root."""
        for path in glob.glob(f"{self.base}/*/backup-*.key"):
            os.chmod(path, 0o600)

    def tool(self, *words, check=True, seconds=COMMAND_SECONDS):
        """A tally command that asks no node."""
        done = subprocess.run([self.tally_path, *words], stdin=subprocess.DEVNULL, capture_output=True, text=True,
                              timeout=seconds, env=self.environment, check=False)
        if check and done.returncode != 0:
            raise Failure(f"tally {' '.join(words)} ended with {done.returncode}: "
                          f"{done.stderr.strip() or done.stdout.strip()}")
        return done

    def create(self):
        for node in self.nodes:
            self.tool("keygen", node.dir, "--member", node.member, "--address", f"127.0.0.1:{node.port}",
                      "--roles", node.roles, "--rights", "all", *self.seat_options)
        if self.after_keys:
            self.after_keys(self)
        plan = []
        if self.rules:
            plan = ["--config", os.path.join(self.base, "plan.yaml")]
            with open(plan[1], "w") as file:
                file.write(f"rules: {self.rules}\n")
        weak = ["--accept-weak-quorum"] if len(self.nodes) in (2, 3) else []
        self.tool("genesis", "create", "--out", self.genesis, "--name", "test.example/ledger",
                  "--first-date", "1999-12-31", *plan, *weak, *self.genesis_options,
                  *[n.dir for n in self.nodes])
        for node in self.nodes:
            shutil.copy(self.genesis, os.path.join(node.dir, "genesis.tally"))

    def start(self, *members):
        chosen = [self[m] for m in members] or self.nodes
        for node in chosen:
            node.start()
        for node in chosen:
            wait_until(lambda n=node: n.status() or not n.running(), READY_SECONDS, f"{node.member} to answer")
            expect(node.running(), f"{node.member} ended at start: {tail(node.log)}")
        return self

    def stop(self):
        codes = {n.member: n.stop() for n in self.nodes}
        expect(all(code == 0 for code in codes.values()), f"graceful stops ended with {codes}")

    def kill_all(self):
        for node in self.nodes:
            if node.running():
                node.process.send_signal(signal.SIGKILL)
        for node in self.nodes:
            node.process.wait()

    def agree(self, seconds=60):
        """Waits until all running nodes stand at one height, and gives that status of one of them."""
        order = list(self.nodes)

        def level():
            """Stops at the first difference. The next poll starts with that node, because each status is a program."""
            found = {}
            for node in [n for n in order if n.running()]:
                status = node.status()
                if status is None or any(status["height"] != other["height"] for other in found.values()):
                    order.sort(key=lambda n, late=node: n is not late)
                    return None
                found[node] = status
            return [found[n] for n in self.nodes if n in found]

        found = wait_until(level, seconds, "all nodes to stand at one height")
        for field in ("log_size", "log_root", "state_root"):
            values = {str(s[field]) for s in found}
            expect(len(values) == 1, f"nodes at height {found[0]['height']} differ in {field}: {values}")
        return found[0]


def tail(path, lines=5):
    with contextlib.suppress(OSError), open(path, errors="replace") as f:
        return " | ".join(f.read().strip().split("\n")[-lines:])
    return "no log"
