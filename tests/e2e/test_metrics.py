"""/metrics, /livez and /readyz follow the member's state, also without a node; the examples name only served metrics."""
import json
import os
import re
import signal
import subprocess

import work
from begin import Ledger
from consortium import Skip, expect, wait_until
from following import Served
from receivables import same
from receiver import Receiver
from serving import program
from small import EXAMPLES

MONITORING = os.path.join(EXAMPLES, "monitoring")
SETTINGS = "time_zone: UTC\nsender: {name: Acme Supply, address: \"12 Mill Road, Albany, NY 12207\", phone: (518) 555-0100}\n"
CHECKS = ("node", "quorum", "voting", "current", "records")


def read(*path):
    with open(os.path.join(*path), encoding="utf-8") as file:
        return file.read()


def write(ledger, name, text):
    with open(os.path.join(ledger.base, name), "w", encoding="utf-8") as file:
        file.write(text)


def ready(server, status, passed, health="healthy"):
    wanted = (status, {"ready": status == 200, "health": health, "checks": {name: name in passed for name in CHECKS}})
    wait_until(lambda: server.get("/readyz", token="")[::2] == wanted, 60, f"/readyz to say {wanted}")
    same(server.get("/livez", token="")[::2], (200, {"live": True}), "/livez")


def doors(server):
    ready(server, 200, CHECKS)
    same(server.get("/metrics", token="").status, 401, "a scrape without a token")
    same(server.get("/metrics", server.token_add("reader", "read")).status, 403, "a scrape without the right")
    same([server.get(f"/v1/cases/{number}").status for number in ("RE-1001", "RE-1002", "RE-9")], [200, 200, 404], "cases")
    server.get("/RE-1001")
    found = server.metrics()
    counts = [found[f'tally_http_requests_total{{route="{route}",method="{method}",status="{status}"}}']
              for route, method, status in (("/v1/cases/{case}", "GET", 200), ("/v1/cases/{case}", "GET", 404), ("none", "any", 404))]
    same(counts, [2, 1, 1], "requests by route and status")
    same([name for name in found if "RE-" in name or "_sender_" in name or "_routine_" in name], [], "metrics that must be absent")
    same((found["tally_backup_timestamp_seconds"], found["tally_bank_inbox_entries"]), (0, 0), "a new member")


def no_load(ledger, server):
    """The node gets at most two requests for each second that it has been up."""
    before = ledger["acme"].status()
    for _ in range(150):
        server.get("/readyz", token="")
    after = ledger["acme"].status()
    asked = after["counters"]["requests"] - before["counters"]["requests"]
    expect(asked <= 12 + 3 * (after["uptime_ms"] - before["uptime_ms"]) / 1000, f"150 checks made {asked} requests of the node")


def at_work(ledger, server):
    same(server.get("/v1/cases").status, 200, "the list of cases")
    server.shows("tally_reporting_db_behind_records", 0)
    before = ledger["acme"].status()["log_size"]
    ledger.tally("pay", "RE-1001", "1.00", "--date", "2025-04-02", "--book", "apart.db")
    size = ledger["acme"].status()["log_size"]
    server.shows("tally_ledger_records", size)
    server.shows("tally_reporting_db_behind_records", size - before)
    server.shows('tally_webhook_failing{webhook="down"}', 1)
    wait_until(lambda: server.metrics().get('tally_webhook_lag_seconds{webhook="down"}'), 60, "the webhook's lag")
    write(ledger, "bank.csv", "Date,Description,Amount\n2025-04-03,TRANSFER FROM A STRANGER,17.03\n")
    ledger.tally("bank", "bank.csv", "--account", "main")
    server.shows("tally_bank_inbox_entries", 1)
    server.shows("tally_bank_inbox_oldest_timestamp_seconds", 1743638400)
    ledger.tally("backup", "keygen", "backup.key")
    ledger.tally("backup", "make", "acme", "one.backup", "--for", "backup.key.pub")
    server.shows("tally_backup_timestamp_seconds", ledger["acme"].status()["counters"]["backup_made_s"])
    write(ledger, "acme/send.yaml", SETTINGS)
    subprocess.run([ledger.tally_path, "run", "--once"], env=ledger.environment, capture_output=True, check=False)
    ledger.tally("send", "stop")
    server.shows("tally_sender_stopped", 1)


def examples(server):
    text = server.get("/metrics").body
    served = set(re.findall(r"^(tally_\w+)", text, re.MULTILINE))
    json.loads(read(MONITORING, "dashboard.json"))
    for name in ("alerts.yaml", "dashboard.json"):
        named = set(re.findall(r"\btally_\w+", read(MONITORING, name)))
        expect(len(named) > 10 and named <= served, f"{name} names metrics that are not served: {named - served}")
    manual = read(EXAMPLES, "..", "reference", "node.md").split("| of | metrics |")[1].split("\n\n")[0]
    same(set(re.findall(r"`(\w+)`", manual)), set(re.findall(r"^# TYPE tally_(\w+)", text, re.MULTILINE)), "the manual's metrics")
    try:
        promtool = program("promtool")
    except Skip as missing:
        print(missing)
        return
    for words in (("check", "metrics"), ("check", "rules", "alerts.yaml"), ("test", "rules", "alerts.test.yaml")):
        done = subprocess.run([promtool, *words], input=text, cwd=MONITORING, capture_output=True, text=True, check=False)
        expect(done.returncode == 0, f"promtool {' '.join(words)}: {done.stdout}{done.stderr}")
    print("promtool accepts the metrics and the rules")


def without_node(ledger, server):
    node = ledger["acme"]
    node.process.send_signal(signal.SIGSTOP)
    ready(server, 503, {"records"}, "no_answer")
    node.kill()
    server.shows("tally_node_up", 0)
    found = server.metrics()
    same((found["tally_bank_inbox_entries"], found.get("tally_height")), (1, None), "the metrics without a node")
    node.start()
    ready(server, 200, CHECKS)


def metrics(build, _):
    with Ledger(build) as ledger:
        work.begin(ledger)
        ledger.tally("webhook", "secret", "down.secret")
        with Served(ledger["acme"]) as server:
            doors(server.start())
            no_load(ledger, server)
            server.stop()
            server.configure(webhooks=[{"name": "down", "url": Receiver().url, "secret_file": "down.secret"}])
            at_work(ledger, server.start())
            examples(server)
            without_node(ledger, server)
            server.stop()
