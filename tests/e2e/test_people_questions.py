"""Debtors who may be a protected person wait at an agency, until staff answer on the page, by the API or by the command."""
from consortium import Consortium, expect
from paging import sign_in
from receivables import same
from serving import Server
from test_one_person import ANN, BO, FATHER, MEMBERS, begin, calls, listed, person


def bare(debtor):
    return (*debtor[:4], "", "")


DEBTS = {"creditor": (("A1", "C1", *ANN), ("B1", "C2", *BO), ("F1", "C3", *FATHER)),
         "lender": (("A2", "L1", *bare(ANN)), ("B2", "L2", *bare(BO)), ("F2", "L3", *bare(FATHER)),
                    ("F3", "L4", *FATHER[:3], "918-555-0199", "", ""))}


def people_questions(build, _rng):
    with Consortium(build, members=MEMBERS, genesis_options=("--first-date", "2025-03-31"), seats=2) as consortium:
        consortium.start()
        agency = consortium["agency-a"]
        begin(consortium, DEBTS)
        person(agency, "report", "F1", "stop-calling")
        expect("F2" not in calls(agency) and "F3" in calls(agency), "another number than the refused one is closed, or that one is not")
        same(agency.ask("person", "questions"), [], "questions without a protection at stake")

        person(agency, "report", "A1", "bankrupt")
        person(agency, "report", "B1", "deceased")
        person(agency, "report", "F1", "military")
        listed(agency)
        with Server(agency) as server:
            today = sign_in(server, "manager").get("/").has("may be a person who is dead")
            page = today.follow("may be a person who is dead").has("Ann Able, born 1960-01-01, 1 Oak Road", "Alike in: name, address, phone")
            page.lacks("1111").submit("Yes for A2").has("answer is recorded").lacks("Ann Able")
            api = server.client()
            expect("Bo Burns" in str(api.get("/v1/person-questions")), "the API lacks a question")
            api.post("/v1/person-answers", case="B2", answer="no")
        agency.run("person", "answer", "F3", "no", "--question", "same", "--debtor", "0")
        same([row["number"] for row in agency.ask("person", "questions")], ["F2"], "what still waits")
        listed(agency, "B2", "F3")
        consortium.agree()
        expect(consortium["lender"].ask("case", "show", "A2")["bankruptcy"] == 7, "the answer has not brought the bankruptcy")
