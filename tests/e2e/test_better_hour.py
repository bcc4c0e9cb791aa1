"""Customers pay more after an evening's reminder.  An experiment from the pages finds that hour, and adopting it raises payments.

With --large it is a year, and the customers pay by chance.  They know only when their email came."""
from consortium import expect, sized
from experimenting import PAGE, creditor
from routine import has

EVENING = 17


def remind(acme, rng):
    """Gives those who will pay, and how many heard in the evening."""
    chances = sized({10: 0, EVENING: 1}, {10: 0.3, 13: 0.3, EVENING: 0.8})
    heard = {}
    for hour in chances:
        now = acme.round_at(0, hour)
        expect(not now.keys() & heard.keys(), "a customer got two reminders")
        heard |= dict.fromkeys(now, hour)
    expect(len(heard) == len(acme.customers), f"only {len(heard)} customers were reminded")
    return {n for n, hour in heard.items() if rng.random() < chances[hour]}, list(heard.values()).count(EVENING)


def experiment(acme, rng):
    acme.round_at(0, 8)
    has(acme.m.ask("experiment", "list")["suggestion"]["what"], "Reminders from 17:00 instead of 09:00")
    manager = acme.manager()
    form = manager.get(PAGE).has(f"With {len(acme.customers)} customers", "can detect").follow("Reminders from 17:00")
    form.submit("Check the plan", 422, value="22").has("from 9 to 18")
    form.submit("Check the plan").has("can detect").submit("Start the experiment").has("has started", "Payments are hidden")
    manager.get("/settings/limits").submit("Save times", 422, reminder_hour="12").has("experiment is comparing")
    payers, evening = remind(acme, rng)
    acme.pay(payers)
    result = acme.verdict()
    expect((result["verdict"], result["trial_customers"]) == ("switch", evening), str(result))
    paid = result["trial_paid_bp"] * evening + result["usual_paid_bp"] * result["usual_customers"]
    expect(round(paid / 10000) == len(payers), f"{len(payers)} paid, and the result is {result}")
    has(acme.summary(), "the verdict is in", result["outcome"], PAGE)
    acme.check_arms(1)
    with acme.routine():
        acme.manager().get(PAGE).has(result["outcome"], "Complaints: 0").submit("Adopt for all customers")
    acme.round_at(38, 7)
    acme.manager().get(PAGE).has("Adopted").lacks("Adopt for all")
    has(acme.m.settings.read_text(), "reminder_hour: 17")
    return result["outcome"]


def better_hour(build, rng):
    before, after = sized((0, 1), (3, 5))
    with creditor(build, sized(30, 200)) as acme:
        shares = []
        for cycle in range(before + 1 + after):
            acme.bill(cycle)
            if cycle == before:
                print(experiment(acme, rng))
            else:
                shares.append(acme.pay(remind(acme, rng)[0]))
        print("paid within 30 days:", *(f"{share:.0%}" for share in shares))
        expect(min(shares[before:]) > max(shares[:before], default=0.5) + 0.1, f"adopting it did not help: {shares}")
