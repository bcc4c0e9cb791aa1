"""Texts and calls over real HTTP, with the shipped description of Twilio's API (provider.py)."""
import json
import pathlib
import subprocess
import tempfile

from consortium import expect
from provider import EXAMPLE, NUMBER, SECRET, Provider

NOON = 1_800_014_400
PERSON = "+15125550101"
NO_ANSWER, BUSY, VOICEMAIL = 0, 1, 3
PIECES = ["&", "=", "+", "%41", " ", "<", "</Say><Dial>", "]]>", '"', "'", "\\", "{to}", "{{", "\n", "ñ", "😀", "a"]


def same(got, wanted):
    expect(got == wanted, f"got {got!r}, wanted {wanted!r}")


class User:
    def __init__(self, build, folder, server):
        self.program = pathlib.Path(build) / "tests/e2e/provider_user"
        self.file = pathlib.Path(folder) / "send.yaml"
        self.server = server

    def run(self, *args, **settings):
        self.file.write_text(self.server.settings(**settings))
        out = subprocess.run([self.program, self.file, *map(str, args)], capture_output=True, check=True).stdout
        *events, end = map(json.loads, out.splitlines())
        said = end.get("detail", "") + end.get("error", "")
        expect(SECRET not in said and PERSON[2:] not in said, f"a secret or a number is in: {said}")
        return events, end

    def send(self, way, text="Hello", to=PERSON, language="en", **settings):
        return self.run("send", way, to, text, language, **settings)[1]

    def ask(self, way, tracking):
        events, end = self.run("ask", way, tracking, int(self.server.now()))
        return [event["kind"] for event in events], end.get("error", end["final"])


def words_arrive_unchanged(user, server, rng):
    for _ in range(5):
        words = "".join(rng.sample(PIECES, len(PIECES)))
        same(user.send("text", words), {"kind": "taken", "tracking": server.texts[-1].sid, "detail": ""})
        same(user.send("call", words, language="es")["tracking"], server.calls[-1].sid)
        same((server.texts[-1].body, server.texts[-1].to), (words, PERSON))
        same((server.calls[-1].body, server.calls[-1].language), (words, "es-US"))
    same(server.rejected, [])


def descriptions(user, server):
    saved = user.file.with_name("saved.yaml")
    saved.write_bytes(EXAMPLE.read_text().replace("\n", "\r\n").encode("utf-16"))
    same(user.send("call", description=saved.name)["kind"], "taken")
    # Texts alone need no value that only calls use.
    expect("{key_url}" in user.send("text", values={})["error"], "a missing value went unnoticed")
    same([user.send(way, values={}, use="texts")["kind"] for way in ("text", "call")], ["taken", "down"])
    # The manual's example loads, and this server refuses its login.
    saved.write_text((EXAMPLE.parents[2] / "reference/providers.md").read_text().split("```")[1].removeprefix("yaml"))
    same(user.send("text", description=saved.name)["kind"], "down")
    same(server.rejected[-1]["status"], 401)


def verdicts(user, server):
    for fault, kind, accepted in [("429", "later", 0), ("500", "unclear", 0), ("500 after", "unclear", 1),
                                  ("drop", "unclear", 1), ("garbage", "unclear", 1), ("slow", "unclear", 1)]:
        before = len(server.texts)
        server.faults.append(fault)
        end = user.send("text", timeout_seconds=2 if fault == "slow" else 60)
        same((fault, end["kind"], len(server.texts) - before), (fault, kind, accepted))
    for way in ("text", "call"):
        same(user.send(way, to="+1555")["kind"], "refused")
        same(user.send(way, **{"from": "+12025550199"})["kind"], "down")
        same(user.send(way, user="somebody")["kind"], "down")
        same(user.send(way, secret_file="absent")["kind"], "down")
        same(user.send(way, "x" * 4001)["kind"], "later")
    # The handshake fails, so no request was made.
    same(user.send("text", base_url=server.url.replace("http:", "https:"))["kind"], "down")
    for code, cause in ((21608, "our account"), (21408, "that country")):
        server.refuse = lambda _message, code=code: code
        end = user.send("text")
        expect(end["kind"] == "down" and cause in end["detail"] and str(code) in end["detail"], str(end))
    server.refuse = lambda _message: None


def text_results(user, server):
    for result, wanted in [("sent", ([], False)), ("delivered", (["delivered"], True)),
                           (("undelivered", 30006), (["bounce"], True)), (("failed", 21610), (["opt_out"], True)),
                           (("undelivered", 30005), (["failed"], True)), (("undelivered", 30032), (["refused"], True)),
                           (("failed", 30002), (["refused"], True)), ("failed", (["failed"], True))]:
        server.text_result = lambda text, result=result: result
        same(user.ask("text", user.send("text")["tracking"]), wanted)
    server.texts[-1].status = "teleported"
    kinds, error = user.ask("text", server.texts[-1].sid)
    expect(not kinds and "'teleported'" in error, error)


def call_results(user, server):
    for status, outcome in [("busy", BUSY), ("no-answer", NO_ANSWER), ("failed", NO_ANSWER), ("completed", VOICEMAIL)]:
        server.call_result = lambda call, status=status: status
        events, end = user.run("ask", "call", user.send("call")["tracking"], NOON)
        same(([event["outcome"] for event in events], end), ([outcome], {"final": status != "completed"}))
    for key, kinds in [("9", ["opt_out"]), ("1", ["reply"]), ("5", []), (None, [])]:
        server.now = lambda: NOON
        server.call_result = lambda call, key=key: ("completed", key)
        sid = user.send("call")["tracking"]
        same(user.ask("call", sid), (["call_ended"], False))
        # Late events keep the call open.
        same(user.run("ask", "call", sid, NOON + 7200)[1], {"final": False})
        server.now = lambda: NOON + 16 * 60
        same(user.ask("call", sid), (["call_ended", *kinds], False))
        server.now = lambda: NOON + 20 * 60
        same(user.ask("call", sid), (["call_ended", *kinds], True))


def replies(user, server):
    server.now = lambda: NOON - 5 * 86400
    server.text_from(PERSON, "old")
    server.now = lambda: NOON
    wanted = {"I paid": "reply", "": "reply", "half \ud83d and \0": "reply", "Stop": "opt_out",
              "Liked “Reply STOP to opt out”": "automatic", "Liked “it” but leave me alone": "reply"}
    for body in wanted:
        server.text_from(PERSON, body)
    user.send("text", to=NUMBER)
    events, end = user.run("replies", NOON)
    same(([event["kind"] for event in events], end), (list(wanted.values())[::-1], {}))
    same({(event["address"], event["time"]) for event in events}, {(PERSON, NOON)})
    same(len({event["key"] for event in events}), len(wanted))
    same(user.run("replies", NOON)[0], events)
    same(user.send("text")["kind"], "opted_out")
    for fault in ("500", "drop", "garbage"):
        server.read_faults += [None, fault]
        expect("error" in user.run("replies", NOON)[1], f"'{fault}' on the second page went unnoticed")


def provider(build, rng):
    with tempfile.TemporaryDirectory() as folder, Provider(folder) as server:
        user = User(build, folder, server)
        server.now = lambda: NOON
        server.page_size_max = 1
        words_arrive_unchanged(user, server, rng)
        descriptions(user, server)
        verdicts(user, server)
        text_results(user, server)
        call_results(user, server)
        replies(user, server)
