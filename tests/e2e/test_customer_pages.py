"""A clerk keeps a customer's record on the pages, and a program does the same by the API."""
from agencies import same
from consortium import expect
from paging import sign_in
from serving import Creditor, Server, today


def invoice(client, number, customer, **details):
    return client.post("/v1/invoices", number=number, amount_minor=10000, due_on=today(-9), customer=customer, **details)["entries"][0]["case"]


def in_vault(client, number):
    return {row["name"]: row["value"] for row in client.get(f"/v1/cases/{number}/person", purpose="test")["data"]}


def without_an_invoice(clerk):
    form = clerk.get("/customers/new")
    form.submit("Add customer", 422, name="Alder <Cafe>", email="nobody").has("such as name@example.com")
    page = form.submit("Add customer", name="Alder <Cafe>", customer="C-1", email="ap@alder.example, books@alder.example",
                       contact_name="Pat Lee", street="1 Elm Street", city="Dayton", state="OH", zip="45402")
    page.has("Alder <Cafe>", "This customer has no invoice", "Pat Lee", "books@alder.example Copy", "Dayton, OH 45402")
    form.submit("Add customer", 422, name="Other", customer="C-1").has("exists already")
    gone = clerk.get("/customers/new").submit("Add customer", name="Birch")
    gone.has("gets no emails").follow("Remove customer").submit("Remove customer").has("The customer is removed")
    clerk.get(gone.path, 404)
    return page.path


def with_invoices(clerk, client, path):
    case = invoice(client, "A-1", "C-1")
    same(in_vault(client, "A-1")["street"], "1 Elm Street", "the first invoice's address")
    page = clerk.get(f"/customers/{case}").has("Alder <Cafe>", "A-1").lacks("Remove customer")
    page = page.follow("Add a contact").submit("Save contact", name="Olive Owner", email="olive@alder.example", role="escalation")
    page.has("Olive Owner olive@alder.example Escalation")
    clerk.get(f"{path}/contact?contact=2").submit("Remove contact").lacks("books@alder.example")
    clerk.get(f"{path}/contact?contact=9", 404)
    login = next(option.get("value") for option in clerk.get(f"{path}/details").main.all("option") if "clerk" in option.get("value"))
    page = clerk.get(f"{path}/details").submit("Save details", street="9 Oak Street", zip="", group="Cafes", staff=login, language="es")
    page.has("Group Cafes", "Language Spanish").lacks("45402", "Person in charge Nobody")
    same([in_vault(client, "A-1")[field] for field in ("street", "zip", "email")], ["9 Oak Street", "", "ap@alder.example"], "the invoice")

    job = invoice(client, "A-2", "C-2", name="Patio")
    form = clerk.get(f"/customers/{job}/details")
    form.submit("Save details", 422, parent="Nobody").has("No customer or invoice has that number")
    form.submit("Save details", parent="C-1").has("Job of C-1", "Pat Lee", "Group Cafes")
    clerk.get(path).has("Not in the totals above", "Patio $100.00")
    clerk.get(f"/cases/{case}/address").submit("Save details", email="new@alder.example")
    same(in_vault(client, "A-2")["email"], "new@alder.example", "the job's email after its parent's changed")


def by_the_api(server, client):
    client.post("/v1/customers", name="Cedar Inn", email="ap@cedar.example")
    client.post("/v1/customers", 422, name="Cedar Inn")
    client.send("PATCH", "/v1/customers/Cedar%20Inn", {"city": "Austin"}, status=200)
    client.post("/v1/customers/Cedar%20Inn/contacts", email="gm@cedar.example")
    client.post("/v1/customer-assignments", customers=["Cedar Inn", "A-1"], group="Hotels")
    record = client.get("/v1/customers/Cedar%20Inn/record", purpose="test")
    same((record["city"], record["group"], [row["role"] for row in record["contacts"]]), ("Austin", "Hotels", ["to", "copy"]), "the record")
    reader = server.client("reports", "read")
    reader.get("/v1/customers/C-1/record", 403, purpose="test")
    for one in (client, reader):
        expect("lder" not in str(one.get("/v1/customers/C-1/record")), "details without a purpose")
    client.post("/v1/customer-removals", customer="Cedar Inn")
    client.get("/v1/customers/Cedar%20Inn/record", 404)


def customer_pages(build, _rng):
    with Creditor(build) as creditor, Server(creditor.node) as server:
        clerk, client = sign_in(server, "clerk"), server.client()
        path = without_an_invoice(clerk)
        with_invoices(clerk, client, path)
        viewer = sign_in(server, "viewer")
        viewer.get(path).has("Group Cafes", "A-1").lacks("Alder", "Oak Street", "Pat Lee", "Patio", "Change details")
        viewer.get(f"{path}/details", 403)
        job = clerk.get("/customers/new").submit("Add customer", name="Elm Yard:Dock")
        parent = job.follow("Elm Yard").has("Elm Yard:Dock")
        reader = server.client("figures", "read")
        for number, name in (("E-1", "Elm Yard"), ("E-2", "Elm Yard:Dock")):
            client.post("/v1/invoices", number=number, amount_minor=100, due_on=today(), name=name)
            record = reader.get(f"/v1/customers/{reader.get(f'/v1/cases/{number}')['customer']}/record")
            expect("Elm" not in str(record), f"a token without `vault` gets a name: {record}")
        for page in (job, parent):
            viewer.get(page.path).lacks("Elm", "Dock")
        by_the_api(server, client)
