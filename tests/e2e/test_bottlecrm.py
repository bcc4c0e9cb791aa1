"""The story of crms.py against a real BottleCRM, which `make connections` installs."""
import contextlib
import json
import os
import pathlib
import socket
import subprocess
import urllib.request

import crms
import postgres
from consortium import expect, wait_until

PYTHON = pathlib.Path(__file__).resolve().parents[2] / "build/bottlecrm/bin/python"
FIELDS = dict.fromkeys(crms.HubSpot.FIELDS, "text") | {"balance": "number", "past_due": "number"}
# There are more accounts than one page has.
SET_UP = f"""
from accounts.models import Account
from common.models import CustomFieldDefinition, Org, PersonalAccessToken, Profile, User
org = Org.objects.create(name="Acme Supply")
profile = Profile.objects.create(user=User.objects.create(email="pat@example.com"), org=org, role="ADMIN")
for key, kind in {FIELDS | {"customer_number": "text"}}.items():
    CustomFieldDefinition.objects.create(org=org, target_model="Account", key=key, label=key, field_type=kind)
for n in range(120):
    Account.objects.create(org=org, name=f"Prospect {{n}}", custom_fields={{"customer_number": f"P{{n}}"}})
print(PersonalAccessToken.generate(profile, "tests")[0])
"""


class BottleCRM:
    def __init__(self, folder, database):
        with socket.create_server(("127.0.0.1", 0)) as free:
            self.address = f"127.0.0.1:{free.getsockname()[1]}"
        self.folder = folder
        self.environment = {**os.environ, "DJANGO_SETTINGS_MODULE": "crm.settings", "CELERY_BROKER_URL": "memory://",
                            "CELERY_RESULT_BACKEND": "cache+memory://", "DBNAME": "ledger", "DBUSER": "tally",
                            "DBPASSWORD": postgres.PASSWORD, "DBHOST": database.base}
        self.manage("migrate")
        self.token = self.manage("shell", "-c", SET_UP).split()[-1]

    def manage(self, *words):
        done = subprocess.run([PYTHON, "-m", "django", *words], env=self.environment, cwd=self.folder, capture_output=True, text=True,
                              check=False)
        expect(done.returncode == 0, done.stderr[-2000:])
        return done.stdout

    def __enter__(self):
        self.server = subprocess.Popen([PYTHON, "-m", "django", "runserver", "--noreload", self.address], env=self.environment,
                                       cwd=self.folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        wait_until(self.answers, 120, "BottleCRM to answer")
        return self

    def __exit__(self, *_):
        self.server.kill()
        self.server.wait()

    @contextlib.contextmanager
    def outage(self):
        self.__exit__()
        yield

    def ask(self, method, path, body=None):
        request = urllib.request.Request(f"http://{self.address}/api/accounts/{path}", body and json.dumps(body).encode(),
                                         {"Authorization": f"Bearer {self.token}", "Content-Type": "application/json"}, method=method)
        with urllib.request.urlopen(request, timeout=60) as answer:
            return json.load(answer)

    def answers(self):
        with contextlib.suppress(OSError):
            return self.ask("GET", "?limit=1")

    def accounts(self):
        return {row["custom_fields"]["customer_number"]: row for row in self.ask("GET", "?limit=500")["active_accounts"]["open_accounts"]}

    def settings(self):
        return crms.section(self.folder, "bottlecrm", f"http://{self.address}", self.token)

    def add(self, number, email):
        self.ask("POST", "", {"name": f"Customer {number}", "custom_fields": {"customer_number": number}} | ({"email": email} if email else {}))

    def change_email(self, number, email):
        self.ask("PATCH", self.accounts()[number]["id"] + "/", {"email": email})

    def figures(self, number):
        fields = self.accounts()[number]["custom_fields"]
        return [fields.get(name) for name in FIELDS]

    def writes(self):
        return self.manage("shell", "-c", "from accounts.models import Account; print(Account.objects.latest('updated_at').updated_at)")


def bottlecrm(build, _):
    expect(PYTHON.exists(), "BottleCRM is not installed; run .ci/setup bottlecrm")
    with postgres.Server() as database:
        crms.story(build, lambda folder: BottleCRM(folder, database))
