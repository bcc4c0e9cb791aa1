"""Staff load past invoices, the routine learns beside its rounds and delays no message, and the pages show the forecast."""
import datetime
import os

import paging
from consortium import COMMAND_SECONDS, expect, wait_until
from receivables import same
from routine import START, member, open_items
from serving import Creditor, Server, today


def history(customers):
    """Each pays so many days late."""
    return "customer,issued,due,paid,amount\n" + "".join(
        f"{name},{today(-ago - 30)},{today(-ago)},{today(late - ago)},{100 + ago}.00\n"
        for name, late in customers.items() for ago in range(60, 300, 20))


def pages(build):
    with Creditor(build) as acme, Server(acme.node) as server:
        acme.load([("INV-1", "K1", 2, "100.00"), ("INV-2", "K2", -10, "250.00")])
        clerk, api = paging.sign_in(server, "clerk"), server.client()
        page = clerk.get("/portfolio/forecast").has("There is no forecast yet")
        page.submit("Load the file", 422, history=("past.csv", b"customer,issued,due,paid,amount\nK1,soon,,,1\n")).has("ine 2")
        page.submit("Load the file", history=("past.csv", history({"K1": 12, "Zebulon Works K2": 0}).encode())).has(
            "Invoices read: 24, of which 24 are new", "you already have 2")
        same(api.post("/v1/learning")["paid_debts"], 24, "paid debts")
        page = clerk.get("/portfolio/forecast").has("$350.00", "Next 13 weeks", "Simple rule", "500 paid debts")
        weeks = api.rows("/v1/reports/forecast")
        same(weeks, acme.node.ask("report", "forecast"), "the route and the command")
        same(len(weeks), 13, "weeks")
        score = api.rows("/v1/predictions", case="INV-1")[0]
        same(score["expected_on"], today(10), "the expected day")
        clerk.get(f"/cases/{score['case']}").has("Expected payment", "12 days late")
        clerk.get(f"/customers/{score['case']}").has("How this customer pays", "12 days late", "0 of the last 12")
        same(len(page.follow("CSV of all scores").raw.splitlines()), 3, "lines of scores")
        paging.sign_in(server, "viewer").get("/portfolio/forecast").lacks("Load past invoices", "CSV of all scores")
        page.submit("Delete", customer="K1").has("Past invoices deleted: 12")


def reminded(acme):
    return {message.recipients[0] for message in acme.server.messages}


def routine(build):
    """Training waits at a gate that opens only after a later round has sent its message."""
    with member(build, "--live") as acme:
        acme.configure("every_seconds: 1")
        acme.go(0, 10)
        acme.drop("lists/a.csv", open_items({1: 100}, START - datetime.timedelta(1)))
        os.mkfifo(gate := acme.home / "gate")
        with acme.fault("learn", f'read -r _ <"{gate}"\n'):
            loop = acme.begin()
            try:
                wait_until(lambda: acme.ran("learn"), COMMAND_SECONDS, "the training begins")
                acme.drop("lists/b.csv", open_items({1: 100, 2: 200}, START))
                acme.go(1, 10)
                wait_until(lambda: "ap2@example.com" in reminded(acme), COMMAND_SECONDS, "a message goes out meanwhile")
                same(len(acme.ran("learn")), 1, "trainings at a time")
                expect("trained_on" not in acme.node.ask("learn", "show"), "the training did not wait")
                gate.write_text("go\n")
                wait_until(lambda: len(acme.node.ask("learn", "scores")) == 2, COMMAND_SECONDS, "the predictions")
            finally:
                loop.terminate()
                loop.communicate()
        for day, models in ((2, 1), (2, 1), (8, 2)):
            acme.go(day, 10)
            same(acme.round().get("learn"), None, "the job's problem")
            same(len(acme.node.ask("learn", "models")), models, f"models on day {day}")
            same(acme.node.ask("learn", "show")["predicted_on"], str(START + datetime.timedelta(day)), "the predictions' day")
        same(acme.node.ask("learn", "--if-due")["trained_on"], str(START + datetime.timedelta(8)), "the model's day")
        acme.go(9, 10)
        with acme.fault("learn", "exit 1\n"):
            expect("cannot refresh the forecast" in acme.round()["learn"]["text"], "a failure is not reported")


def forecast_pages(build, _):
    pages(build)
    routine(build)
