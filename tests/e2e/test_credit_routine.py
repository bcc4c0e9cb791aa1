"""Credit reporting is set up on a page; the routine mails the notice, and delivers each file to a real OpenSSH server once."""
import paging
import serving
from consortium import expect
from openssh import PASSWORD, USER, Server
from routine import has, member
from test_pages_every_setting import refused, save
from test_pages_settings import settled

PAGE = "/settings/bureaus"
LIST = """Invoice,Name,Date of Birth,Email,Street,City,State,ZIP,Invoice Date,Due Date,Balance,Debt Type
P-1,Nora Vellan,2/14/1980,nora@example.com,1 Oak Street,Austin,TX,78701,2070-03-01,2070-04-01,900.00,utility
P-2,Ana Ruiz Soto,3/15/1981,ana@example.com,2 Oak Street,Austin,TX,78701,2070-03-01,2070-04-01,800.00,utility
"""
PROFILE = """reporter: acme
vault: standard
report: all
header: {ReporterName: Acme, ReporterAddress: Albany}
account: {IdentificationNumber: ACME1, PortfolioType: O, AccountType: "01", TermsDuration: "001", ECOACode: "1"}
"""


def set_up(m, admin, bureau):
    routine = m.begin()
    try:
        settled(admin, "/settings")
        values = {"metro2": "true", "kind": "open", "identification": "ACME1", "name": "Acme", "address": "12 Mill Road Albany NY 12207"}
        refused(admin, PAGE, "Save credit", "experian", "too long", **values, experian="EXP001")
        save(admin, PAGE, "Save credit", **values, experian="EXP01", day="28")
        server = {"sftp": "true", "url": bureau.address, "user": USER, "password_file": PASSWORD}
        refused(admin, PAGE, "Save server", "host_key", "SHA256", **server, host_key="any")
        save(admin, PAGE, "Save server", **server, host_key=bureau.fingerprint)
        save(admin, PAGE, "Test the servers")
    finally:
        routine.terminate()
        routine.communicate()


def empty_months(build):
    """A file without a tradeline goes neither to a person nor to a server."""
    with Server() as bureau, member(build, "--policy", "us-consumer", "--live") as m:
        bureau.folder.chmod(0o777)
        (m.dir / "password").write_text(PASSWORD)
        (m.dir / "password").chmod(0o600)
        m.configure("metro2: {kind: open, identification: ACME1, name: Acme, address: Albany, day: 2}")
        m.go(0, 10)
        expect("metro2" not in m.round() and (m.dir / "out/metro2/2070-06.txt").exists(), m.log)
        m.edit("day: 2}", f'day: 2, sftp: {{url: "{bureau.address}", host_key: "{bureau.fingerprint}", user: {USER}, password_file: password}}}}')
        for day in (10, 20, 30):
            m.go(day, 10)
            expect(not [job for job in m.round() if "metro2" in job], m.log)
        expect((m.dir / "out/metro2/2070-07.txt").exists() and not list(bureau.folder.iterdir()), m.log)


def late_server(build):
    """The newest file reaches a server that was entered after it was made, once."""
    with Server() as bureau, member(build, "--policy", "us-consumer", "--live") as m:
        bureau.folder.chmod(0o777)
        (m.dir / "password").write_text(PASSWORD)
        (m.dir / "password").chmod(0o600)
        (m.dir / "profile.yaml").write_text(PROFILE)
        m.settings.write_text("max_age: {list: 0}\n" + m.settings.read_text())
        m.configure("metro2: {profile: profile.yaml, day: 3}")
        m.go(0, 10)
        (m.home / "list.csv").write_text(LIST)
        m.node.run("reconcile", str(m.home / "list.csv"), yes=True)
        m.go(1, 10)
        problems = m.round()
        expect((m.dir / "out/metro2/2070-06.txt").exists(), f"{problems} {m.node.ask('automation')}")
        made = (m.dir / "out/metro2/2070-06.txt").read_text()
        has(made, "VELLAN")
        m.edit("day: 3}", f'day: 3, sftp: {{url: "{bureau.address}", host_key: "{bureau.fingerprint}", user: {USER}, password_file: password}}}}')
        m.go(2, 10)
        m.round()
        files = list(bureau.folder.iterdir())
        expect([path.read_text() for path in files] == [made], f"{files} {m.log}")
        files[0].unlink()
        m.go(3, 10)
        m.round()
        expect(not list(bureau.folder.iterdir()), "the file went twice")


def credit_routine(build, _rng):
    empty_months(build)
    late_server(build)
    with Server() as bureau, member(build, "--policy", "us-consumer", "--live") as m:
        bureau.folder.chmod(0o777)
        m.settings.write_text("letters: {folder: letters, format: csv, mailed: at-once}\nmax_age: {list: 0}\n" + m.settings.read_text())
        m.go(0, 10)
        (m.home / "list.csv").write_text(LIST)
        m.node.run("reconcile", str(m.home / "list.csv"), yes=True)
        with serving.Server(m.node) as server:
            set_up(m, paging.sign_in(server), bureau)
        for day in (1, 8, 15, 22, 23):
            m.go(day, 10)
            m.round()
        letters = "".join(path.read_text() for path in m.dir.glob("letters/*.csv"))
        expect(letters.count("We may report information") == 2, f"{letters} {m.log}")

        m.go(26, 10)
        m.round()
        m.round()
        files = list(bureau.folder.iterdir())
        expect([path.name for path in files] == ["acme-2070-06-1.txt"], f"{files} {m.log}")
        expect(files[0].read_bytes() == (m.dir / "out/metro2/2070-06.txt").read_bytes(), "another file arrived")
        has(files[0].read_text(), "VELLAN", "02141980")
        m.tool("metro2", "check", str(files[0]))
        with serving.Server(m.node) as server:
            page = paging.sign_in(server, "manager").get("/compliance/bureaus").follow("Jun")
            page.has("Delivered to", "P-1", "P-2", "which part is the surname")

        m.node.run("submit", "DISPUTE_OPENED", "--set", "regime=fcra_acdv", "--set", "dispute=990017", case="P-1", date="2070-06-28")
        for day, warned in ((33, False), (40, False), (47, False), (52, True)):
            m.go(day, 10)
            m.round()
            expect(any("There are disputes" in email for email in m.summaries()) == warned, f"{day}: {m.summaries()}")
        m.node.run("submit", "DISPUTE_RESOLVED", "--set", "dispute=990017", "--set", "outcome=rejected", case="P-1", date="2070-07-24")

        files[0].unlink()
        bureau.new_host_key()
        m.go(56, 10)
        has(m.round()["metro2 server 1"]["text"], "not the pinned one")
        expect(not list(bureau.folder.iterdir()), "a file went to another server")
        expect(not any(case["violations"] for case in (m.node.ask("case", "show", n) for n in ("P-1", "P-2"))), "a violation")
