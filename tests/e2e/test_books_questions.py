"""Today asks about payments that the books lack, and staff answer on the page or by the API."""
from paging import sign_in
from receivables import ago, creditor, invoices, net, reconcile, same
from serving import Server


def books_questions(build, _rng):
    with creditor(build, seats=2) as node:
        rows = invoices({"INV-1": 900}) + invoices({"INV-2": 800}, "Birch Tools") + invoices({"INV-3": 700}, "Cedar Print")
        reconcile(node, rows, 20, "--yes", "--class", "commercial", "--policy", "us-commercial-plain", "--currency", "USD")
        for number, amount in (("INV-1", "900.00"), ("INV-2", "300.00"), ("INV-3", "700.00")):
            node.run("pay", number, amount, date=ago(15))
        reconcile(node, rows, 1, "--yes")
        with Server(node) as server:
            today = sign_in(server, "clerk").get("/").has("Alder Cafe", "Birch Tools", "Do your books have this payment?")
            page = today.follow("Answer").has("Birch Tools, INV-2", "$300.00", "$500.00", "$800.00")
            page = page.submit("No, it is not entered yet for Alder Cafe").has("answer is recorded. The balance is now $0.00")
            for _ in range(2):
                page = page.submit("Yes, the books are right for Birch Tools").has("answer is recorded. The balance is now $800.00")
                page.lacks("are right for Alder Cafe", "are right for Birch Tools").has("your books have the payment of $300.00")
                page = page.submit("Undo the answer for Birch Tools").has("answer is undone. The balance is now $500.00")
            page.submit("Yes, the books are right for Birch Tools")
            node.run("answer", "INV-1", "undo")
            node.run("answer", "INV-1", "no")
            api = server.client()
            same([row["number"] for row in api.get("/v1/books-questions")["data"]], ["INV-3"], "what still waits")
            api.post("/v1/books-answers", 404, case="INV-3", answer="undo")
            api.post("/v1/books-answers", case="INV-3", answer="no")
        same(node.ask("questions"), [], "the questions that are left")
        same([net(node, number) for number in ("INV-1", "INV-2", "INV-3")], [0, 80000, 0], "the balances")
