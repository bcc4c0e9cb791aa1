"""The list of customers: its figures, filters, pages and file; actions on many at once; and one row for each on Today."""
import paging
from consortium import expect
from receivables import same
from sending import invoice, sender
from test_pages_today import SCRIPT, served, table_of

FORMULA = "=Quince Farm"
FILLERS = 50


def fill(m):
    m.set("max_age: {list: 0}")
    m.load([invoice(1, 1, "700.00", Customer="Birch Tools"), invoice(2, 1, "600.00", Customer="Birch Tools", **{"Due Date": "2070-04-25"}),
            invoice(3, 1, "50.00", Customer="Birch Tools", **{"Due Date": "2070-07-30"}), invoice(4, 2, "900.00", Customer=SCRIPT, Email=""),
            invoice(5, 3, "5000.00", Customer="Émile Cafe", **{"Due Date": "2070-07-30"}), invoice(6, 4, "800.00", Customer=FORMULA),
            *(invoice(100 + n, 100 + n, "1.00", **{"Due Date": "2070-07-30"}) for n in range(FILLERS))])
    m.tally("dispute", "INV-6", "--reason", "goods")


def names(page):
    return [next(row.all("a")).text for body in page.main.all("tbody") for row in body.all("tr")]


def ids(page, *wanted):
    boxes = {box.get("aria-label"): box.get("value") for box in page.main.all("input")}
    return [boxes[f"Choose {name}"] for name in wanted]


def act(visitor, action, button, *wanted, **values):
    page = visitor.get("/customers")
    boxes = [ids(visitor.get("/customers").submit("Filter", find=name), name)[0] for name in wanted]
    asked = page.submit("Continue", action=action, customer=boxes).has(*wanted, "Nothing has changed yet")
    return {next(item.all("a")).text: item.text for item in asked.submit(button, **values).main.all("li")}


def listing(m, admin, viewer):
    admin.get("/customers/new").submit("Add customer", name="Aspen Yard")
    page = admin.get("/").follow("Customers").has("55 customers", "$2,200.00 overdue, of $8,100.00", "38 days overdue")
    same(names(page)[:4], ["Birch Tools", SCRIPT, "Émile Cafe", FORMULA], "the order by overdue amount, and then by balance")
    same(len({*names(page), *names(page.follow("Next").has("Aspen Yard Nothing open"))}), 55, "customers on both pages")
    for wanted, filters in ((["Birch Tools", SCRIPT], {"days": "1"}), (["Birch Tools"], {"days": "31"}), ([], {"days": "61"}),
                            ([FORMULA], {"status": "disputed"}), ([SCRIPT, "Aspen Yard"], {"status": "no-email"}),
                            (["Émile Cafe"], {"find": "caf éMI"}), ([FORMULA], {"find": "ap4@"})):
        same(names(page.submit("Filter", **filters)), wanted, f"the list with {filters}")
    same(names(page.submit("Filter", sort="name"))[2:4], ["Aspen Yard", "Birch Tools"], "the order by name")
    same(names(page.submit("Filter", sort="balance"))[0], "Émile Cafe", "the order by balance")
    admin.get("/customers?days=soon", 404)
    admin.get("/customers?page=9").has("ends before")
    page.follow("Birch Tools").has("$1,300.00")

    rows = table_of(page.follow("Download CSV"))
    same((len(rows), rows[3]["Name"]), (55, "'" + FORMULA), "the file")
    same({row["Customer"]: int(row["Past due"].replace(".", "") or 0) for row in rows if row["Currency"] == "USD"},
         {row["customer"]: row["past_due_minor"] for row in m.ask("customer", "list")}, "overdue amounts beside the command's")
    viewer.get("/customers").has("Customer of INV-1").lacks("Birch", "K1", "No email", "Continue")
    expect(b"Birch" not in viewer.get("/customers.csv").raw, "a viewer's file has names")
    for query in ("find=Birch", "sort=name", "status=no-email"):
        viewer.get("/customers?" + query, 403)


def actions(m, admin, clerk):
    page = clerk.get("/customers").lacks("Resume")
    page.submit("Continue").has("Check the customers")
    page.submit("Continue", 403, action="release")
    done = act(clerk, "hold", "Put on hold", "Birch Tools", SCRIPT, "Aspen Yard")
    same(done, {"Birch Tools": "Birch Tools 3 invoices Paused", SCRIPT: f"{SCRIPT} 1 invoice Paused",
                "Aspen Yard": "Aspen Yard This customer has no open invoice. Not done"}, "the report of a hold")
    same(sorted(row["customer"] for row in m.ask("customer", "list") if row.get("status") == "hold"), ["K1", "K2"], "customers on hold")
    done = act(admin, "release", "Release a hold", "Birch Tools", "Émile Cafe")
    expect(done["Birch Tools"].endswith("Released") and not done["Émile Cafe"].endswith("Released"), f"the report of a release: {done}")
    same(names(admin.get("/customers?status=hold")), [SCRIPT], "customers still on hold")

    asked = clerk.get("/customers?days=1").submit("Continue with all 2", action="group")
    asked.submit("Set the group", 422, new_group="x" * 99).has("Birch Tools")
    asked.submit("Set the group", new_group="Trade & Co").has("Done for 2 customers").follow("Back to the customers").has("2 customers")
    same(names(page.submit("Filter", group="Trade & Co")), ["Birch Tools", SCRIPT], "the group")
    act(clerk, "group", "Set the group", SCRIPT)
    same(names(page.submit("Filter", status="no-group", days="1")), [SCRIPT], "overdue customers without a group")
    act(clerk, "staff", "Set the person in charge", "Aspen Yard", FORMULA, new_staff="chris.clerk")
    same(names(page.submit("Filter", staff=page.find("option", "Chris Clerk").get("value"))), [FORMULA, "Aspen Yard"], "the clerk's customers")


def today(m, server):
    for number in (1, 2, 3, 5):
        m.tally("promise", f"INV-{number}", "10.00", "2070-06-03")
    m.tally("complaint", "INV-3")
    m.morning(14)
    page = paging.sign_in(server).get("/")
    same(page.figure("Overdue"), "$2,200.00", "the overdue total")
    row, = (row.text for row in page.main.all("li") if "Birch" in row.text)
    expect(row.startswith("Birch Tools Complaint Broken promise") and "3 open invoices · $1,350.00 owed" in row, row)
    page.has("Émile Cafe", "INV-5").lacks("see the work list")
    same(names(page.follow("from 2 customers")), ["Birch Tools", SCRIPT], "the customers behind the total")


def duplicates(clerk):
    form = clerk.get("/customers").follow("Join duplicates").lacks("Separate")
    form.submit("Join customers", customer="Zebulon Works 100", other="zebulon works 101").has("are joined")
    form = clerk.get(form.path).follow("Separate customers")
    same([label.text for label in form.main.all("label")], ["Zebulon Works 101 (K101)"], "the customers that can be separated")
    form.submit("Separate customers").has("separate again")
    clerk.get(form.path).has("No customers are joined").lacks("Separate customers")


def a_second_contact_is_stopped(admin):
    customer = admin.get("/customers?find=Works+102").follow("Zebulon Works 102")
    admin.get(f"{customer.path}/contact").submit("Save", name="Lou", email="lou@example.com")
    admin.get("/search?q=INV-102").lacks("Allow messages again")
    admin.get("/forms/stop").submit("Stop messages", address="lou@example.com")
    admin.get("/search?q=INV-102").follow("Allow messages again").submit("Allow messages").has("can get messages again").lacks("Allow messages again")


def pages_customers(build, _rng):
    with sender(build) as m:
        with served(m) as server:
            paging.sign_in(server).get("/customers").has("no customers yet")
        fill(m)
        with served(m) as server:
            admin, clerk = paging.sign_in(server), paging.sign_in(server, "clerk", "Chris Clerk")
            listing(m, admin, paging.sign_in(server, "viewer"))
            actions(m, admin, clerk)
            today(m, server)
            duplicates(paging.sign_in(server, "clerk"))
            a_second_contact_is_stopped(paging.sign_in(server))
