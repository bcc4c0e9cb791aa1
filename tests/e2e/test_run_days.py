"""The routine closes days, writes debit and Metro 2 files and backups on their days, and says when it fails or stops."""
import pathlib
import signal
import subprocess
import tempfile

from consortium import COMMAND_SECONDS, expect, wait_until
from debiting import ACH, MAPPING, POLICY, ROUTING, read_order
from one_member import ends
from paging import sign_in
from receivables import same
from routine import has, member
from serving import Server
from test_dropped_relay import blind_server

PROFILE = """reporter: acme
report: all
header: {EquifaxProgramIdentifier: EFX0000001, ReporterName: Acme, ReporterAddress: 1 Elm St Waco TX 76701}
account: {IdentificationNumber: CRED00001, PortfolioType: I, AccountType: "01", TermsDuration: "001", ECOACode: "1"}
vault:
  base: {Surname: last, FirstName: first, DateBirth: born, FirstLineAddress: street, City: city, State: state, ZipCode: zip}
"""
DEBTS = ("number,customer,name,first,last,born,street,city,state,zip,date,class,place,currency,amount\n"
         "INV-1,C1,Zoe Zebulon,Zoe,Zebulon,2030-01-02,1 Elm St,Waco,TX,76701,2070-05-01,consumer,US-XX,USD,20000\n")


def downloads(m, file):
    """Staff get the file on the pages, also from a server that cannot open the routine's folder."""
    with Server(m.node) as server:
        same(sign_in(server, "manager").get("/compliance/bureaus").follow("Download").raw, file, "the download")
        sign_in(server, "clerk").get("/compliance/bureaus").lacks("Download")
    with blind_server(m) as server:
        page = sign_in(server, "manager").get("/compliance/bureaus")
        page.follow("Download", 422).has("try again")
        m.round()
        same(page.follow("Download").raw, file, "what the routine hands over")


def imports(m):
    more = "".join(f"{field}: {{column: {field}}}, " for field in ("first", "last", "born", "state", "zip"))
    (m.dir / "debts.yaml").write_text(MAPPING.replace("vault: {", "vault: {debt_kind: utility, " + more))
    (m.dir / "metro2.yaml").write_text(PROFILE)
    m.configure("imports: {debts: debts.yaml}", "metro2: {profile: metro2.yaml, day: 4}")
    m.edit("keep: 7", "keep: 2")
    m.round()
    m.drop("import/debts/d.csv", DEBTS + DEBTS.splitlines()[1].replace("INV-1", "INV-2").replace("20000", "Zebulon\n"))
    m.drop("results/r.csv", "reference,result\nnone,sent\n")
    m.round()
    same(m.files("failed"), ["r.csv"], "a file of which no row is good")
    expect(m.ran("person match"), "people are not matched after an import")
    (m.inbox / "failed/results/r.csv").unlink()
    has(m.round()["files"]["text"], "d.csv", "rejected")
    expect(m.sent(), "nothing is sent once the failed file is gone")
    has(next((m.inbox / "done").rglob("*.quarantine.csv")).read_text(), "INV-2")
    m.round()
    expect(not m.ran("person match") and not m.ran("day close") and not m.ran("backup make"), "a daily job runs twice")


def days(m):
    m.node.run("debit", "setup", "ach", *ACH)
    m.node.run("plan", "INV-1", installments=2, first="2070-06-05", grace=200)
    subprocess.run(m.node.command("debit", "authorize", "INV-1"), input=f"{ROUTING} 5550123\n", text=True, env=m.environment,
                   check=True, capture_output=True)
    m.configure("debits: true")
    m.go(0, 23)  # it is the next day in UTC
    m.round()
    same(m.node.ask("status")["business_date"], "2070-06-01", "the closed day, late in the member's evening")
    expect(not list(m.dir.glob("out/*/*")), "a file is written before its day")
    m.go(4, 7)  # the machine was off on both days
    with m.fault("metro2", f'"{m.tally_path}" "$@" >/dev/null; kill -9 $PPID; exit'):
        m.round(kill_at=10**6)
    expect(not list(m.dir.glob("out/*/[!.]*")), "a file appears before its job has ended, or before its hour")
    m.go(4, 9)
    m.round()
    m.round()
    expect(not m.ran("metro2") and not m.ran("bank debit"), "a file is written twice")
    debit, = m.dir.glob("out/debits/*")
    same([entry.minor for entry in read_order(debit)], [10000], "the debits")
    june = m.dir / "out/metro2/2070-06.txt"
    has(june.read_text(), "ZEBULON")
    has(m.summaries()[-1], "1 debit of 100.00 USD", "debit files to send to your bank", "2070-06.txt", "1 tradeline", ".backup")
    expect("Zebulon" not in "".join(m.summaries()).title(), "personal data in a summary")
    downloads(m, june.read_bytes())
    for day in (15, 26):  # a node doubts a clock that jumps by two weeks
        m.go(day, 9)
        m.round()
    same(len(list(m.dir.glob("backups/*.backup"))), 2, "the backups that are kept")
    m.go(32, 9)
    june.rename(m.home / "june")
    (m.dir / "backup-records").write_text("file of other records")
    has(m.round()["metro2"]["text"], "2070-06.txt", "gone")
    has(m.summaries()[-1], "the backup is incomplete")
    (m.dir / "backup-records").unlink()
    (m.home / "june").rename(june)
    with m.fault("metro2", f'"{m.tally_path}" "$@" >/dev/null; exit 13'):
        expect(m.round()["metro2"]["failed"], "an export that was cut off counts as whole")
    with m.fault("metro2", f'''"{m.tally_path}" "$@" | sed 's/"record":/"left_out": "recorded", "finished": true, &/'; exit'''):
        expect(not m.round()["metro2"]["failed"] and f"--previous={june}" in m.ran("metro2")[0], "July does not continue from June")
    same([str(path.relative_to(june.parent)) for path in june.parent.glob("*/*/*[0-9].txt")], ["2070-07.txt.earlier/1/2070-07.txt"],
         "the files that are kept of runs that were cut off")
    same(len(m.summaries()), 5, "the summaries of five days")


def failures(m):
    m.go(33, 9)
    m.server.fault = lambda stage, recipient: "451 4.3.0 later" if stage == "rcpt" else None
    with m.fault("backup", "ulimit -c 0; kill -SEGV $$"), m.fault("send", "echo '{\"cut'; exit 0"):
        problems = m.round(code=(8,))
    has(problems["backup"]["text"], "crashed")
    same({row["job"] for row in m.node.ask("status")["routine_problems"] if row["failed"]}, {"backup", "send", "summary"}, "status")
    m.server.fault = lambda stage, recipient: None
    m.round()
    has(m.summaries()[5], "WORKS AGAIN", "cannot make the backup")
    same([row for row in m.node.ask("status")["routine_problems"] if row["failed"]], [], "failures that stay in the status")


def loop(m):
    def problems():
        return " ".join(row["text"] for row in m.node.ask("status")["routine_problems"])

    m.configure("every_seconds: 1")
    routine = m.begin()
    try:
        wait_until(m.sent, COMMAND_SECONDS, "the first round")
        ends(m.node.run("run", once=True, check=False), 6, "running already")
        m.edit("every_seconds", "every_secs")
        wait_until(lambda: "every_secs" in problems(), COMMAND_SECONDS, "the broken edit to be reported")
        with m.fault("send", f"touch {m.home}/asleep; exec sleep 1000"):
            m.edit("every_secs", "every_seconds")
            wait_until((m.home / "asleep").exists, COMMAND_SECONDS, "the mended settings to be read")
            same(m.node.ask("status")["routine_state"], "running", "the state")
            routine.send_signal(signal.SIGTERM)
            same(routine.wait(COMMAND_SECONDS), 0, "the exit code after SIGTERM")
    finally:
        routine.kill()
    same((m.node.ask("status")["routine_state"], "cannot send" in problems()), ("stopped", False), "after SIGTERM")
    m.round()
    m.go(35, 9)
    has(m.node.run("status").stdout, "NOT RUNNING")


def settings(m):
    for line, cause in (("keep_days: -1", "36500"), ("match: maybe", "auto, always, never"), ("unknown: 1", "unknown"),
                        ("imports: {../x: a.yaml}", "name of an import"), ("staff: [a@example.com, b]", "email address"),
                        ("metro2: {profile: p, day: 31}", "28"), ("metro2: {profile: p, vault: false}", "side"),
                        ("backup: {ship: {every_seconds: 5}}", "folder")):
        (m.home / "bad.yaml").write_text(f"run:\n  {line}\n")
        ends(m.tool("run", "--check", "--config", str(m.home / "bad.yaml"), check=False), 4, "bad.yaml:2", cause)
    has(m.node.run("run", summary=True).stdout, "NEEDS A PERSON")
    ends(m.node.run("run", "setup", check=False), 6, "already exists")
    m.settings.unlink()
    ends(m.node.run("run", once=True, check=False), 2, "tally run setup")
    for options, cause in ((("--live",), "--sender"), (("--time-zone", "Mars/Base"), "unknown time zone"),
                           (("--from", "a b", "--smtp", m.server.url), "one address"), (("--sender", "a\nlive: true"), "one line")):
        ends(m.node.run("run", "setup", *options, check=False), 2, cause)
        ends(m.tool("init", "x", "--dir", str(m.home / "x"), "--policy", "us-commercial", *options, check=False), 2, cause)
        expect(not m.settings.exists() and not (m.home / "x").exists(), "a refused option leaves files")
    m.node.run("run", "setup")
    expect("send" not in m.round() and not m.sent(), "a member without a sender has a failure")
    m.settings.unlink()
    m.node.run("run", "setup", sender='Ünal "&" Sons: #1 \\')
    has(m.settings.read_text(), r'name: "Ünal \"&\" Sons: #1 \\"')
    lines = m.settings.read_text().splitlines()
    m.settings.write_text("\n".join(line if line.startswith("# ") and line[2] != " " else line.removeprefix("#") for line in lines))
    same(m.node.ask("run", "--check")["live"], False, "every commented setting")


def run_days(build, _rng):
    with tempfile.TemporaryDirectory() as folder:
        policy, key = pathlib.Path(folder, "plain.yaml"), f"{folder}/backup.key"
        policy.write_text(POLICY)
        subprocess.run([f"{build}/cli/tally", "backup", "keygen", key], check=True, capture_output=True)
        with member(build, "--policy", str(policy), "--backup-key", key + ".pub") as m:
            for step in (imports, days, failures, loop, settings):
                step(m)
