"""The book in a real PostgreSQL server, which the test starts on a socket of its own.

postgres  every table and view is the SQLite book's, over `kill -9` of the follower and a server that goes away;
          what is refused, and that no password is seen; in a database with unusual settings, a publication and
          other programs, behind PgBouncer, over a restore of an older backup.
"""
import contextlib
import glob
import os
import pwd
import shutil
import signal
import sqlite3
import subprocess
import tempfile
import time
import urllib.parse

import book
import bureau
import privacy
import questions
import test_history
import walk
from begin import Ledger
from consortium import MEMBERS, Consortium, Failure, Skip, expect, wait_until

# What is not compared, by table: columns, or None for all of it.
AT_ONCE = {"progress": None, "case_now": {"height", "counted_on"}}
# Of books that followed at other times: what leaves no leaf on a case.
BY_STEPS = {"progress": None, "case_now": {"height", "record", "counted_on"}, "timer": None, "timers": None}
DEBTS = 350
PASSWORD = "ein Wort & 100 %"


def programs():
    """Where Debian keeps the newest server."""
    found = sorted(glob.glob("/usr/lib/postgresql/*/bin"), key=lambda path: int(path.split("/")[4]))
    if not found or shutil.which("psql") is None:
        raise Skip("there is no PostgreSQL server: .ci/setup postgres")
    return found[-1]


def ordinary():
    """A server refuses to run as root."""
    if os.getuid() != 0:
        return {}
    person = pwd.getpwnam("nobody")
    return {"user": person.pw_uid, "group": person.pw_gid, "extra_groups": []}


def member_suite(build, name, only="*"):
    """Runs tests of tests/member that have one ledger, with its records and its reporting database in PostgreSQL."""
    with Server() as server:
        environment = {**os.environ, "PGPASSWORD": PASSWORD, "TALLY_RECORDS": server.connection(), "TALLY_BOOK": server.connection(),
                       "TALLY_TEST": only}
        done = subprocess.run([os.path.join(build, "tests/member", name)], env=environment, capture_output=True, text=True, check=False)
        expect(done.returncode == 0, f"{name} fails: {done.stdout}{done.stderr}")
        found = server.psql("SELECT 1 FROM information_schema.tables WHERE table_name IN ('leaf', 'label')")
        expect(len(found) == 2, f"{name} did not use the server")


class Server:
    """One database, `ledger`, reached through a socket file alone; it goes away with its folder."""

    def __enter__(self):
        self.bin = programs()
        self.base = tempfile.mkdtemp(prefix="tally-pg-")
        self.data = os.path.join(self.base, "data")
        secret = os.path.join(self.base, "secret")
        with open(secret, "w") as file:
            file.write(PASSWORD + "\n")
        if os.getuid() == 0:
            for path in (self.base, secret):
                shutil.chown(path, ordinary()["user"], ordinary()["group"])
        try:
            self.make(secret)
        except BaseException:  # nothing of it stays behind
            self.__exit__()
            raise
        return self

    def make(self, secret):
        self.control("initdb", "--username=tally", "--auth=scram-sha-256", "--pwfile=" + secret, "--encoding=UTF8",
                     "--locale=C.UTF-8", "--no-sync")
        self.start()
        self.psql("CREATE DATABASE ledger", database="postgres")

    def __exit__(self, *_):
        with contextlib.suppress(Failure):  # it may have been stopped
            self.stop("immediate")
        shutil.rmtree(self.base, ignore_errors=True)

    def control(self, program, *words):
        done = subprocess.run([os.path.join(self.bin, program), "-D", self.data, *words], cwd=self.base, check=False,
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, **ordinary())
        expect(done.returncode == 0, f"{program} {' '.join(words)}: {done.stderr or done.stdout}")

    def start(self):
        options = f"-c listen_addresses= -c unix_socket_directories={self.base} -c fsync=off -c wal_level=logical"
        self.control("pg_ctl", "start", "--wait", "--log=" + os.path.join(self.base, "log"), "-o", options)

    def stop(self, how="fast"):
        self.control("pg_ctl", "stop", "--mode=" + how)

    def connection(self, **options):
        """libpq's own form, without the password."""
        named = {"host": self.base, "dbname": "ledger", "user": "tally", **options}
        return " ".join(f"{key}={value}" for key, value in named.items())

    def session(self, question, database="ledger"):
        """psql at work; it prints rows as words between tabs."""
        return subprocess.Popen(["psql", "-X", "-q", "-A", "-t", "-F", "\t", "-P", "null=\\N", "-v", "ON_ERROR_STOP=1",
                                 "-d", self.connection(dbname=database), "-c", question], text=True,
                                env={**os.environ, "PGPASSWORD": PASSWORD}, stdout=subprocess.PIPE, stderr=subprocess.PIPE)

    def psql(self, question, database="ledger"):
        """Rows as lists of words; None for no value."""
        run = self.session(question, database)
        rows, said = run.communicate()
        expect(run.returncode == 0, f"psql: {said}")
        return [[None if word == "\\N" else word for word in line.split("\t")] for line in rows.splitlines()]


# ---- the same rows ----

def word(value):
    """A value as psql prints it."""
    return None if value is None else "\\x" + value.hex() if isinstance(value, bytes) else str(value)


def relations(path):
    return [row[0] for row in book.read(path, "SELECT name FROM sqlite_master WHERE type IN ('table', 'view') ORDER BY name")]


def columns(path, name, left_out):
    base = sqlite3.connect(path)
    try:
        all_of_them = [column[0] for column in base.execute(f'SELECT * FROM "{name}" LIMIT 0').description]
    finally:
        base.close()
    return ", ".join(f'"{column}"' for column in all_of_them if column not in left_out.get(name, ()))


def same(server, schema, path, left_out):
    """Every table and view has the same rows in both; how many rows there are."""
    rows = 0
    for name in relations(path):
        if left_out.get(name, ()) is None:
            continue
        asked = columns(path, name, left_out)
        theirs = server.psql(f'SELECT {asked} FROM {schema}."{name}"')
        ours = [[word(value) for value in row] for row in book.read(path, f'SELECT {asked} FROM "{name}"')]
        key = lambda row: [(value is not None, value or "") for value in row]  # noqa: E731
        different = [pair for pair in zip(sorted(ours, key=key), sorted(theirs, key=key)) if pair[0] != pair[1]]
        expect(len(ours) == len(theirs) and not different,
               f"{name}: {len(ours)} rows in SQLite, {len(theirs)} in PostgreSQL; first difference: {different[:1]}")
        rows += len(ours)
    return rows


def commands(node, where, path):
    """What reads the book prints the same of both."""
    for words in (("book", "ageing"), ("book", "held"), ("report", "aging"), ("report", "vintage"), ("report", "promises"),
                  ("report", "disputes"), ("report", "timers"), ("work",), ("work", "approvals"), ("query",),
                  ("report", "delinquency", "--until", "2024-06-30"), ("report", "aging", "--until", "2024-06-30"), ("report", "vintage", "--since", "2024-03-01"),
                  ("report", "productivity", "--since", "2024-03-01", "--until", "2024-06-30")):
        ours, theirs = (node.ask(*words, book=book_of) for book_of in (path, where))
        expect(ours == theirs, f"tally {' '.join(words)}: {len(ours)} rows of SQLite are not the {len(theirs)} of PostgreSQL")
    ours, theirs = (sorted(node.run("book", "done", book=one, csv=True).stdout.splitlines()) for one in (path, where))
    expect(ours == theirs and len(ours) > 1001, f"a long answer has {len(ours)} rows in SQLite, {len(theirs)} in PostgreSQL")


def statements(server, path):
    """The manual's statements run in both, and give as many rows."""
    for question in questions.ASKED.finditer(questions.page()):
        theirs = server.psql("SET search_path TO whole; " + question["statement"])
        expect(len(theirs) == len(book.read(path, question["statement"])), f"{question['title']}: {theirs}")


# ---- what may happen ----

def killed(server, node, where, times, rng):
    """A follower that dies at any moment leaves a whole page or none of it."""
    steps = []
    for number in range(times):
        run = subprocess.Popen(node.command("book", book=where), env=node.consortium.environment,
                               stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        time.sleep(rng.uniform(0.1, 0.3) * 1.7 ** number)
        run.kill()
        run.wait()
        if server.psql("SELECT to_regclass('tallystick.progress')") != [[None]]:
            steps += [int(row[0]) for row in server.psql("SELECT next FROM tallystick.progress")]
            begun = server.psql("SELECT count(*) FROM tallystick.leaf WHERE leaf >= (SELECT next FROM tallystick.progress)")
            expect(begun == [["0"]], f"leaves of a page that never was: {begun}")
    expect(steps == sorted(steps), f"a book that was cut off does not go on: {steps}")
    return steps


def together(node, where):
    """Several programs make and follow one book at the same time."""
    runs = [subprocess.Popen(node.command("book", "ageing", book=where, json=True), stdout=subprocess.PIPE,
                             env=node.consortium.environment) for _ in range(3)]
    said = {run.communicate()[0] for run in runs}
    expect(all(run.returncode == 0 for run in runs) and len(said) == 1, f"three at one book: {said}")


def gone(server, node, where):
    """A server that goes away in the middle: the error says how to go on, and that is true."""
    holding = server.session("BEGIN; LOCK TABLE tallystick.progress; SELECT pg_sleep(600)")
    wait_until(lambda: server.psql("SELECT 1 FROM pg_stat_activity WHERE wait_event = 'PgSleep'"), 60, "the lock")
    run = subprocess.Popen(node.command("book", book=where), env=node.consortium.environment, text=True,
                           stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)
    wait_until(lambda: server.psql("SELECT 1 FROM pg_stat_activity WHERE application_name = 'tally'"
                                   " AND wait_event_type = 'Lock'"), 60, "a follower at the server")
    server.stop("immediate")
    holding.wait()
    said = run.communicate()[1]
    expect(run.returncode == 12 and "try again" in said, f"the server went away: {run.returncode} {said}")
    done = node.run("book", book=where, check=False)
    expect(done.returncode == 12 and "cannot open the reporting database" in done.stderr, f"no server: {done.returncode} {done.stderr}")
    server.start()


def secrets(server, node):
    """A password that was typed is in no error, and others see it no longer than the program needs to begin."""
    typed = f"postgresql://tally:Geheim-1@/ledger?host={server.base}"
    done = node.run("book", book=typed, check=False)
    expect(done.returncode == 12 and "authentication failed" in done.stderr, f"a wrong password: {done.stderr}")
    broken = node.run("book", book=typed + "&nothing=1", check=False)
    expect(broken.returncode == 2 and "postgresql://" in broken.stderr, f"a broken string: {broken.stderr}")
    expect("Geheim" not in done.stderr + broken.stderr, "an error says the password")
    run = subprocess.Popen(node.command("book", book=typed), stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    seen = []
    while run.poll() is None:
        with open(f"/proc/{run.pid}/cmdline") as file:
            seen.append(file.read())
    expect(any("postgresql://***" in line for line in seen), "the password stays in the command line")


def refusals(server, node, where):
    other = node.run("book", book=where, key=privacy.clerk(node), check=False)
    expect(other.returncode == 4 and "another key" in other.stderr, f"a book takes two keys: {other.stderr}")
    server.psql("CREATE SCHEMA theirs; CREATE TABLE theirs.mine (a integer)")
    done = node.run("book", book=server.connection(options="-csearch_path=theirs"), check=False)
    expect(done.returncode == 4 and "another program" in done.stderr, f"a foreign schema is taken: {done.stderr}")
    server.psql("CREATE DATABASE narrow ENCODING 'LATIN1' LOCALE 'C' TEMPLATE template0")
    done = node.run("book", book=server.connection(dbname="narrow"), check=False)
    expect(done.returncode == 2 and "UTF8" in done.stderr, f"a database without every letter: {done.stderr}")
    server.psql(f"CREATE ROLE clerk LOGIN PASSWORD '{PASSWORD}'")
    clerks = server.connection(user="clerk", options="-csearch_path=clerks")
    done = node.run("book", book=clerks, check=False)
    expect(done.returncode == 5 and "permission denied" in done.stderr, f"who may not make a schema: {done.stderr}")
    server.psql("CREATE SCHEMA clerks AUTHORIZATION clerk")
    node.run("book", book=clerks)
    touched = server.psql("SELECT nspname, relname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace"
                          " WHERE nspname IN ('theirs', 'public')")
    expect(touched == [["theirs", "mine"]], f"the book is not alone in its schema: {touched}")


# ---- a database that others use too ----

SCHEMA = 'O\'Neil "Books", \\ Ü?'
QUOTED = '"' + SCHEMA.replace('"', '""') + '"'
SETTINGS = ("bytea_output = escape", "DateStyle = 'German, DMY'", "client_encoding = LATIN1", "search_path = public",
            "standard_conforming_strings = off", "default_transaction_isolation = serializable")
SESSION = ("SELECT (SELECT string_agg(name || setting, ',' ORDER BY name) FROM pg_settings),"
           " (SELECT count(*) FROM pg_prepared_statements), (SELECT count(*) FROM pg_cursors),"
           " (SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'),"
           " (SELECT string_agg(relname, ',') FROM pg_class WHERE relpersistence = 't')")


@contextlib.contextmanager
def pooler(server, database="shared", connections=1):
    """PgBouncer with so many server connections for all; gives its address."""
    program = shutil.which("pgbouncer", path=os.environ["PATH"] + ":/usr/sbin")
    if program is None:
        raise Skip("there is no pgbouncer: .ci/setup postgres")
    files = {"users": f'"tally" "{PASSWORD}"\n',
             "pool.ini": f"[databases]\n{database} = host={server.base}\n[pgbouncer]\nunix_socket_dir = {server.base}\n"
                         "listen_port = 6432\nauth_type = trust\nauth_file = users\npool_mode = transaction\n"
                         f"default_pool_size = {connections}\n"}
    for name, text in files.items():
        with open(os.path.join(server.base, name), "w") as file:
            file.write(text)
    with subprocess.Popen([program, "pool.ini"], cwd=server.base, stderr=subprocess.DEVNULL, **ordinary()) as run:
        try:
            wait_until(lambda: os.path.exists(os.path.join(server.base, ".s.PGSQL.6432")), 30, "pgbouncer")
            yield f"postgresql://tally@:6432/{database}?host={server.base}"
        finally:
            run.kill()


def pooled(pool, statement):
    done = subprocess.run(["psql", "-XqAt", "-d", pool, "-c", statement], capture_output=True, text=True, check=False,
                          env={**os.environ, "PGCLIENTENCODING": "UTF8"}, timeout=120)
    expect(done.returncode == 0, f"psql: {done.stderr}")
    return done.stdout.strip()


def node_stops(ledger, pool, where):
    """Whenever the node stops answering, the pool's one connection is free for others."""
    node = ledger["acme"].process
    ledger.tally("day", "close", "--until", "2025-05-31")
    with subprocess.Popen([ledger.tally_path, "book", "--book", where, "--timeout", "300"], env=ledger.environment,
                          stdout=subprocess.DEVNULL) as run:
        while run.poll() is None:
            node.send_signal(signal.SIGSTOP)
            try:
                pooled(pool, "SELECT 1")
            finally:
                node.send_signal(signal.SIGCONT)
            time.sleep(0.001)
    expect(run.returncode == 0, f"the book at a slow node ended with {run.returncode}")


def among_others(build, server):
    server.psql("CREATE DATABASE shared")
    server.psql("; ".join(f"ALTER DATABASE shared SET {setting}" for setting in SETTINGS))
    server.psql("CREATE PUBLICATION warehouse FOR ALL TABLES", database="shared")
    option = "-csearch_path=" + QUOTED.replace("\\", "\\\\").replace(" ", "\\ ")
    with pooler(server) as pool, Ledger(build) as ledger:
        where = f"{pool}&options={urllib.parse.quote(option)}"
        ours = f"SET LOCAL search_path = {QUOTED}, pg_temp; "
        pooled(pool, "CREATE TEMP TABLE progress (theirs integer)")
        before = pooled(pool, SESSION)
        test_history.begin(ledger)
        test_history.updates(ledger, where, False, [])
        pooled(pool, ours + test_history.AS_0_2_0 + "; ALTER TABLE progress REPLICA IDENTITY DEFAULT;"
               " CREATE TABLE seen (case_id text); INSERT INTO seen SELECT min(case_id) FROM case_now;"
               " CREATE VIEW public.open_cases AS SELECT count(*) FROM cases; CREATE INDEX theirs ON leaf (type)")
        theirs = ours + "SELECT *, 'theirs'::regclass::oid FROM seen, public.open_cases"
        made = pooled(pool, theirs)
        test_history.add(ledger, test_history.debt(1))
        test_history.updates(ledger, where, False, [10000])
        node_stops(ledger, pool, where)
        for words in (("report", "aging"), ("report", "productivity", "--since", "2025-04-01"), ("query",), ("work",)):
            expect(ledger.tally(*words, "--json", "--book", where) == ledger.tally(*words, "--json"), f"{words} differs")
        test_history.restore(ledger)
        pooled(pool, ours + "ALTER TABLE seen ADD CONSTRAINT tie FOREIGN KEY (case_id) REFERENCES case_now ON DELETE CASCADE")
        expect("foreign key" in ledger.tally("book", "--book", where, code=6), "a rebuild empties a user's table")
        pooled(pool, ours + "ALTER TABLE seen DROP CONSTRAINT tie")
        test_history.updates(ledger, where, True, [])
        expect(pooled(pool, theirs) == made, "a user's table, view or index changed")
        expect(pooled(pool, SESSION) == before, "the book left something on the pooled connection")


def postgres(build, rng):
    with Server() as server:
        among_others(build, server)
        as_in_a_file(build, server, rng)


def as_in_a_file(build, server, rng):
    members = (*MEMBERS, walk.BUYER)
    with Consortium(build, members=members, after_keys=privacy.with_clerks) as consortium:
        consortium.environment["PGPASSWORD"] = PASSWORD
        consortium.start()
        bureau.prepare(consortium)
        bureau.import_until(consortium, book.FIRST, bureau.sample(DEBTS))
        creditor, agency = consortium["creditor"], consortium["agency-a"]
        where, clerk = server.connection(), privacy.clerk(agency)
        theirs = f"postgresql://tally@/ledger?host={server.base}&options=-csearch_path%3Dagency"
        together(creditor, server.connection(options="-csearch_path=several"))
        killed(server, creditor, where, 2, rng)
        creditor.run("book", book=where)
        for one in (theirs, book.path_of(agency, clerk)):  # of a case that goes again its past stays
            agency.run("book", book=one, key=clerk)
        bureau.import_until(consortium, book.LAST, bureau.sample(DEBTS))
        steps = killed(server, creditor, where, 3, rng)
        gone(server, creditor, where)
        rows = 0
        for node, key, name, schema in ((creditor, creditor.key, where, "tallystick"), (agency, clerk, theirs, "agency")):
            path = book.path_of(node, key)
            checked = node.ask("book", "check", book=name, key=key)
            expect(checked["differ"] + checked["payments_differ"] == 0, f"{node.member}: the book differs: {checked}")
            for one in (name, path):
                node.run("book", book=one, key=key)
            rows += same(server, schema, path, BY_STEPS)
        whole = server.connection(options="-csearch_path=whole")
        creditor.run("book", book=whole)
        commands(creditor, whole, book.path_of(creditor, creditor.key))
        rows += same(server, "whole", book.path_of(creditor, creditor.key), AT_ONCE)
        statements(server, book.path_of(creditor, creditor.key))
        secrets(server, creditor)
        refusals(server, creditor, where)
        print(f"{rows} rows are the same; the follower was killed at leaves {sorted(set(steps))}")
