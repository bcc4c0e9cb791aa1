"""A debtor's disputes, uploads and reports reach the ledger once, the case and the queue, also after an outage."""
import contextlib
import json
import sqlite3

import paging
import portaling
from consortium import expect, wait_until
from serving import Server, today

PDF, PNG = b"%PDF-1.4\nmy canceled check\n%%EOF\n", b"\x89PNG\r\n\x1a\n" + bytes(range(256)) * 6000
PEOPLE = ("Lena", "Boris", "Dora", "Theo", "Milo", "Cleo", "Otto")
DEBTS = (*portaling.DEBTS, *((f"{name}-{n}", name, f"{name} Quill", 45, "200.00") for name in PEOPLE for n in (1, 2)))
HOLDS = {"cease": 0, "bankruptcy_stay": 4, "deceased": 6, "scra": 7, "attorney": 10, "fraud_investigation": 15}
WORDS = "I paid with card 4242 4242 4242 4242, my SSN is 123-45-6789.\n<b>Zanzibar</b>"


def same(got, wanted, what):
    expect(got == wanted, f"{what}: {got}, not {wanted}")


def entries(node, number, kind):
    return [row for row in node.ask("case", "history", number) if row["type"] == kind]


def holds(node, number):
    bits = node.ask("case", "show", number)["holds"]
    return {name for name, bit in HOLDS.items() if bits >> bit & 1}


def queue(node, number):
    return [row for row in node.ask("send", "replies") if row.get("number") == number]


def send(debtor, path, files=None, /, **values):
    return debtor.get(path).submit("Review", **values).submit("Send", **(files or {}))


def dispute(portal, build):
    node, maya = portal.node, portal.sign_in("A-0418")
    form = maya.get(maya.debt + "/dispute").has("This is not my debt.", "The amount is wrong.").lacks("By law")
    expect(not any("checked" in box.attributes for box in form.main.all("input")), "a choice is preselected")
    form.submit("Review", 422).has("Make a choice")
    for wrong in ("1248.01", "12,50", "-3", "ten"):
        form.submit("Review", 422, reason="amount", amount=wrong, words="kept").has("up to your balance", "kept")
    review = form.submit("Review", reason="amount", amount="$57", words=WORDS).has("$57.00", "<b>Zanzibar</b>").lacks("123-45")
    review.submit("Change").has("Zanzibar").submit("Review").has("The amount is wrong.", "$57.00")
    review.submit("Send", 422, file1=("proof.pdf", b"<html>a page</html>")).has("not a PDF", "$57.00")
    review.submit("Send", 422, file1=("large.pdf", PDF + bytes(8 << 20))).has("too large")
    same(entries(node, "A-0418", "DISPUTE_OPENED"), [], "disputes before a valid one")

    sending = review.form("Send", file1=("../check.html", PDF), file3=("photo.png", PNG))
    receipt = sending.send().has("We have your dispute", "We will start on it by")
    same(receipt.figure("Files stored"), "2", "files")
    portal.stop()
    portal.start(portal.port)
    same(sending.send().path, receipt.path, "the confirmation of a repeat after a restart")
    opened, = entries(node, "A-0418", "DISPUTE_OPENED")
    same([opened["body"][key] for key in ("reason", "disputed_minor", "written")], ["amount", 5700, True], "the dispute")
    same(len(entries(node, "A-0418", "DOCUMENT_ATTACHED")), 3, "documents")
    same(len(portaling.verified(receipt, build, node.consortium.home)), 4, "proofs")
    same(len(queue(node, "A-0418")), 1, "items in the queue")
    same([row["number"] for row in node.ask("work", kind="dispute_answer")], ["A-0418"], "disputes on the creditor's work list")
    return maya


def evidence(node, maya):
    review = maya.get(maya.debt + "/dispute").follow("add to your dispute").submit("Review")
    review.submit("Send", 422).has("Add a file")
    for turn in range(4):
        send(maya, maya.debt + "/dispute/evidence", {f"file{n}": ("a.pdf", PDF + bytes([turn, n])) for n in range(1, 5)})
    review.submit("Send", 422, **{f"file{n}": ("a.pdf", PDF + bytes([9, n])) for n in range(1, 4)}).has("more files than")
    send(maya, maya.debt + "/dispute/evidence", {"file1": ("a.pdf", PDF + b"1"), "file2": ("b.pdf", PDF + b"2")})
    maya.get(maya.debt + "/dispute/evidence").submit("Review", words="more").has("as many files as this site takes")
    same(len(entries(node, "A-0418", "DOCUMENT_ATTACHED")), 21, "the statement and 20 files")
    maya.send("POST", maya.debt + "/dispute", b"", 413,
              {"Content-Type": "multipart/form-data; boundary=b", "Content-Length": str(22 << 20), "Expect": "100-continue"})


def reports(portal):
    node = portal.node
    for name, path, values, hold, kind in (
            ("Lena", "/tell/lawyer", {"lawyer": "Quimby & Co", "reach": "512-555-0199"}, "attorney", "ATTORNEY_REPRESENTED"),
            ("Boris", "/tell/bankruptcy", {"chapter": "13", "court": "Waco 26-10412"}, "bankruptcy_stay", "HOLD_SET"),
            ("Dora", "/tell/death", {"reporter": "Sam, son", "died": today(-9)}, "deceased", "HOLD_SET"),
            ("Milo", "/tell/military", {"since": today(-30)}, "scra", "HOLD_SET"),
            ("Theo", "/tell/identity-theft", {}, "fraud_investigation", "IDTHEFT_REPORT"),
            ("Cleo", "/contact/stop", {"sure": "yes"}, "cease", "CEASE_COMMUNICATION")):
        debtor = portal.sign_in(f"{name}-1")
        values |= {"account": debtor.debt[7:]} if name == "Theo" else {}
        send(debtor, path, **values).has("Your receipt").lacks("could not apply")
        same(len(entries(node, f"{name}-1", kind)), 1, kind)
        for n in (1, 2):
            found = holds(node, f"{name}-{n}")
            expect(hold in found, f"{name}-{n} lacks the hold {hold}: {found}")
        same(len(queue(node, f"{name}-1")), int(name != "Cleo"), f"{name}'s items in the queue")
    same(entries(node, "Theo-1", "DISPUTE_OPENED")[0]["body"]["reason"], "idtheft", "the dispute of a theft")
    debtor.get("/tell/death").submit("Review", 422, reporter="Sam", died=today(3)).has("not in the future")
    other = portal.sign_in("Otto-1")
    debtor.get(other.debt + "/dispute", 404)
    debtor.post(other.debt + "/dispute", 404, reason="other", step="send")
    debtor.post("/tell/identity-theft", 404, account=other.debt[7:], step="send")
    debtor.get("/tell/nothing", 404)


def pause_and_people(portal):
    node, luis = portal.node, portal.sign_in("B-1001", "es")
    luis.get("/pause").submit("Revisar", length="short").submit("Enviar").has("En pausa hasta el")
    for number in ("B-1001", "B-1002"):
        paused, = entries(node, number, "HARDSHIP")
        same(paused["body"]["reason"], "other", "the reason of a pause")
    same(queue(node, "B-1001"), [], "the queue after a pause")
    luis.get("/pause").submit("Revisar", length="ask", words="estoy enfermo").submit("Enviar").has("Una persona se encargará")
    same([len(entries(node, "B-1001", kind)) for kind in ("HARDSHIP", "DOCUMENT_ATTACHED")], [1, 0], "after a second pause")
    luis.get("/complain").submit("Revisar", words="Fueron groseros").submit("Enviar").has("Recibimos su queja")
    luis.get("/person").submit("Revisar", way="phone").submit("Enviar").has("Por teléfono")
    luis.get(luis.debt + "/creditor").submit("Revisar", sure="yes").submit("Enviar").lacks("Por ley")
    same([row["body"]["act"] for row in entries(node, "B-1001", "RECORD")],
         ["debtor_request", "complaint", "debtor_request", "debtor_request"], "records")
    same(len(queue(node, "B-1001")), 4, "items in the queue")
    for path in ("/tell", "/contact"):
        for link in luis.get(path).links:
            if link.startswith(path + "/"):
                luis.get(link).has("Paso 1 de 2")


def outage(portal):
    node, otto = portal.node, portal.sign_in("Otto-1")
    review = otto.get(otto.debt + "/dispute").submit("Review", reason="amount", amount="20")
    node.stop()
    review.submit("Send", file1=("a.pdf", PDF)).has("We have saved your request", "Not all files were stored").lacks("Your receipt")
    otto.get("/pause", 503)
    node.consortium.start()
    wait_until(lambda: queue(node, "Otto-1"), 60, "the dispute is in the queue")
    same([row["body"]["disputed_minor"] for row in entries(node, "Otto-1", "DISPUTE_OPENED")], [2000], "disputes after an outage")


def staff_see_it(portal):
    node = portal.node
    with Server(node) as server:
        admin = paging.sign_in(server)
        for number, on_case, in_queue in (("A-0418", "debtor-dispute-", "Zanzibar"), ("Lena-1", "attorney", "Quimby & Co"),
                                          ("Boris-1", "bankruptcy", "Chapter: 13")):
            case = admin.get("/cases/" + portal.case(number))
            expect(on_case in case.text.lower(), f"the page of {number} lacks {on_case}: {case.text}")
            texts = [admin.get("/replies/" + row["id"]).text for row in queue(node, number)]
            expect(any(in_queue in text for text in texts), f"the queue lacks {in_queue}: {texts}")
    out = node.consortium.home / "statement.txt"
    node.run("vault", "get", "A-0418", document=1, purpose="test", out=str(out))
    expect("Zanzibar" in out.read_text() and "4242 4242" not in out.read_text() and "***-**-6789" in out.read_text(), out.read_text())
    with contextlib.closing(sqlite3.connect(f"file:{node.dir}/records/records.db?mode=ro", uri=True)) as records:
        stored = "".join(records.iterdump())
    expect("Zanzibar" not in stored + json.dumps(node.ask("case", "history", "A-0418")) + portal.log.read_text(), "words leak")
    same(node.ask("report", "violations"), [], "violations")


def portal_rights(build, rng):
    with portaling.portal(build, DEBTS) as portal:
        evidence(portal.node, dispute(portal, build))
        reports(portal)
        pause_and_people(portal)
        outage(portal)
        staff_see_it(portal)
