"""Other people's tools accept the OpenAPI document: a validator, a generator of clients, and schemathesis."""
import json
import os
import pathlib
import subprocess

from consortium import expect, sized
from receivables import same
from serving import Creditor, Server, program, today

CLIENT = """
import datetime, sys
from tallystick_client import AuthenticatedClient, models
from tallystick_client.api.cases import get_case, list_cases
from tallystick_client.api.compliance import check_permission, report_consumer_fact
from tallystick_client.api.money import record_payment
from tallystick_client.api.reports import get_report

client = AuthenticatedClient(base_url=sys.argv[1], token=sys.argv[2], raise_on_unexpected_status=True)
payment = models.RecordPaymentRequest(case="A/1", amount_minor=2500, method=models.RecordPaymentRequestMethodType0.CHECK)
for _ in range(2):
    print(record_payment.sync(client=client, body=payment, idempotency_key="k-1").entries[0].balance_minor)
print(get_case.sync("A/1", client=client).owed_minor)
page = list_cases.sync(client=client, limit=2)
print(len(page.data), len(list_cases.sync(client=client, cursor=page.next_cursor).data))
print(get_report.sync_detailed(models.GetReportReport.AGING, client=client, bands=[10, 20]).status_code.value)
fact = models.ReportConsumerFactRequest(case="A/1", fact=models.ReportConsumerFactRequestFact.BANKRUPT)
report_consumer_fact.sync(client=client, body=fact)
call = models.CheckPermissionRequest(case="A/1", act=models.CheckPermissionRequestAct.CONTACT,
                                     channel=models.CheckPermissionRequestChannelType0.CALL,
                                     at=datetime.datetime.fromisoformat(sys.argv[3]))
denial = check_permission.sync(client=client, body=call)
print(denial.status, any("362" in rule.citation for rule in denial.rules))
"""
# A request can fit the schema and still be wrong for its case, or name a cursor that has ended.
SETTINGS = """
[checks.positive_data_acceptance]
expected-statuses = ["2xx", "403", "404", "409", "410", "422"]
[checks.negative_data_rejection]
expected-statuses = ["400", "401", "403", "404", "410", "415", "422", "431"]

# A list of entries gets a result for each, also for one that is not valid.
[[operations]]
include-name = "POST /v1/entries"
checks.negative_data_rejection.expected-statuses = ["207", "400", "401", "403", "404", "410", "415", "422", "431"]

[dictionaries.cases]
values = ["INV-2", "INV-3", "A/1"]
[dictionaries.customers]
values = ["K1", "K2"]
[dictionaries.waits]
values = [0]
[parameters]
"path.case" = { dictionary = "cases", probability = 0.7 }
"body.case" = { dictionary = "cases", probability = 0.7 }
"path.customer" = { dictionary = "customers", probability = 0.7 }
"query.timeout" = 0
"""


def tool(m, name, *words):
    path = pathlib.Path(program(name))
    done = subprocess.run([path, *words], cwd=m.base, capture_output=True, text=True, timeout=sized(1500, 5000), check=False,
                          env=m.environment | {"PATH": f"{path.parent}:{os.environ['PATH']}", "no_proxy": "*"})
    expect(done.returncode == 0, f"{name} ends with {done.returncode}: {done.stdout[-14000:]} {done.stderr[-3000:]}")
    return done.stdout


def api_schema(build, rng):
    program("schemathesis")
    with Creditor(build) as m, Server(m.node) as server:
        m.load([("A/1", "K1", 20, "100.00"), ("INV-2", "K1", 10, "2500.00"), ("INV-3", "K2", 45, "90.00")])
        m.node.run("day", "close")
        api = server.client()
        document = m.tool("serve", "--openapi").stdout
        same(api.get("/v1/openapi.json"), json.loads(document), "the document that is served")
        (m.home / "openapi.json").write_text(document)
        tool(m, "openapi-spec-validator", "openapi.json")
        (m.home / "generator.yaml").write_text("post_hooks: []\n")
        tool(m, "openapi-python-client", "generate", "--path", "openapi.json", "--meta", "none", "--config", "generator.yaml",
             "--fail-on-warning")
        same(tool(m, "python3", "-c", CLIENT, server.url, api.token, f"{today()}T11:00:00-06:00").split(),
             ["7500", "7500", "7500", "2", "1", "200", "422", "True"], "what the generated client prints")
        (m.home / "schemathesis.toml").write_text(SETTINGS)
        said = tool(m, "schemathesis", "run", "openapi.json", "--url", server.url, "-H", f"Authorization: Bearer {api.token}",
                    "--checks", "all", "--phases", sized("fuzzing", "examples,coverage,fuzzing"), "--max-examples", sized("12", "200"),
                    "--seed", str(rng.randrange(1 << 30)), "--request-timeout", "120", "--suppress-health-check", "all",
                    "--generation-database", "none", "--no-shrink", "--warnings", "off")
        print(said[said.rindex("SUMMARY"):])
        same(server.log.read_text(), "", "the server's log")
