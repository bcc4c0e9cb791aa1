"""The owner's ten tasks take no more clicks from Today than their targets.  A search or a choice counts as one; typing does not."""
import datetime

from consortium import expect
from sending import invoice, recipients

PHONE = {"width": 390, "height": 844}


class Counter:
    def __init__(self, person, task, target):
        self.person, self.task, self.left = person, task, target
        person.go("/")

    def __getattr__(self, name):
        def act(*words, **more):
            self.left -= name in ("search", "open", "press", "choose", "attach", "menu")
            expect(self.left >= 0, f"it takes too many clicks to {self.task}")
            getattr(self.person, name)(*words, **more)
            return self
        return act


def top_on_a_phone(person, path, selector):
    size = person.tab.viewport_size
    person.tab.set_viewport_size(PHONE)
    top = person.go(path).tab.locator(selector).first.bounding_box()["y"]
    person.tab.set_viewport_size(size)
    expect(top <= 300, f"on {path}, the first row begins at pixel {top}")


def about_one_customer(office):
    owner, soon = office.admin, str(office.today + datetime.timedelta(5))
    Counter(owner, "record a payment", 3).search("INV-9301").check("invoice-open").open("Record a payment").type("Amount", "400.00") \
        .press("Save payment").sees("The payment is recorded").check("invoice-paid")
    Counter(owner, "record a promise", 3).search("INV-9302").open("Record a promise").type("Amount", "400.00") \
        .type("To be paid by", soon).press("Save promise").sees("The promise is recorded")
    Counter(owner, "record a dispute", 4).search("INV-9303").open("Record a dispute").choose("The amount is wrong") \
        .press("Save dispute").sees("The dispute is recorded").check("invoice-disputed")
    top_on_a_phone(owner, "/", ".tasks > li")
    top_on_a_phone(owner, "/customers", "tbody tr")
    Counter(owner, "end a dispute", 3).check("today").open("Answer Tupelo Glass").choose("The customer withdrew it") \
        .press("End dispute").sees("The dispute is ended")
    Counter(owner, "change an email address", 3).search("Tupelo").check("customer").open("Change").type("Email", "pay@example.com") \
        .press("Save").sees("pay@example.com")
    Counter(owner, "email a statement", 3).search("Tupelo").press("Send statement").press("Send a statement").sees("In the outbox")
    expect("pay" in recipients(office.round()), "the statement goes to the new address")
    Counter(owner, "pause a customer", 3).search("Tupelo").open("Pause").press("Pause").sees("Collection is paused")
    owner.search("INV-9303").check("invoice-paused")


def steps(office):
    """Monthly statements take no click: test_owner_pages.py."""
    office.round()
    office.load("tasks", [invoice(9301 + n, 930, "400.00", Customer="Tupelo Glass", **{"Due Date": str(office.today)}) for n in range(3)])
    about_one_customer(office)
    office.later(1)  # a receipt of the list's own day waits, because the list may show it
    owner = office.admin
    bank = ("bank.csv", f"Date,Description,Amount\n{office.today},TUPELO GLASS INV-9302,175.00\n".encode())
    Counter(owner, "load a bank file", 4).menu("Money").attach("Bank file", bank).press("Check the bank file").patiently() \
        .press("Record this file").patiently()
    expect("$225.00" in owner.search("INV-9302").text, f"a receipt waits: {office.member.ask('bank', 'inbox')}")
    with office.routine():
        usual = owner.go("/settings/schedule").tab.get_by_label("Reminders", exact=True).input_value()
        Counter(owner, "change reminder days", 4).menu("Settings").check("settings").open("Schedule").type("Reminders", "3, 10") \
            .press("Preview the effect").patiently().press("Save this schedule").patiently()
        owner.go("/settings/schedule")
        expect(owner.tab.get_by_label("Reminders", exact=True).input_value() == "3, 10", f"the schedule is saved: {owner.text}")
        owner.type("Reminders", usual).press("Preview the effect").patiently().press("Save this schedule").patiently()
    for name in ("Customers", "Messages", "Money", "Reports"):
        owner.menu(name).patiently().check(f"menu-{name.lower()}")
