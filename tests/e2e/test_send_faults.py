"""A fault of ours holds its channel, alerts staff and causes no letter.  `send check` finds it beforehand."""
import paging
import serving
from consortium import expect
from maildriver import same
from provider import Provider
from resolver import SERVER_FAILURE, Resolver
from routine import ZONE
from sending import invoice, recipients, sender, text_of

BASE = ("max_age: {list: 0}", "letters: {folder: letters}")
SEND_AS = "554 5.2.252 SendAsDenied; pat@example.com not allowed to send as billing@example.com"


def has(text, *parts):
    expect(all(part in text for part in parts), f"{parts} not in: {text}")


def needs(m, topic):
    return " ".join(row["text"] for row in m.ask("send", "status") if row["topic"] == topic and row["needs_person"])


def add(m, count, **cells):
    new = range(len(m.rows) + 1, len(m.rows) + count + 1)
    m.rows += [invoice(n, n, **cells) for n in new]
    m.load(m.rows)
    return new


def refuse(m, stage, answer, only=None):
    """Gives the list of the customers' addresses that get the answer."""
    seen = []

    def fault(at, to):
        if at == stage and (to or "").startswith("ap") and only in (None, to):
            seen.append(to)
            return answer
        return None

    m.server.fault = fault
    return seen


def send(m, *words, code):
    emails = m.send(*words, code=code)
    same(m.result["letters"], 0, "letters")
    return emails


def the_relay_refuses_our_sender(m):
    m.set(*BASE, "reminders: [email, letter]", "run: {staff: boss@example.org, summary_hour: 23}")
    add(m, 4)
    seen = refuse(m, "data", SEND_AS)
    for _ in range(2):
        send(m, "--unattended", code=8)
    same(len(seen), 1, "attempts before a trial is due")
    has(needs(m, "fault"), "Emails are held", "5.2.252", "administrator")
    has(m.tally("status"), "emails are held")
    for _ in range(2):
        m.tally("run", "--once", code=8)
    alarm, = m.server.messages
    has(" ".join(text_of(alarm).split()), "5.2.252", "/sending")
    has(m.tally("run", "--summary"), "FAILED\n- Emails are held")
    refuse(m, "data", None)
    same(len(send(m, code=0)), 4, "emails after a trial succeeded")
    same(needs(m, "fault") + needs(m, "refused"), "", "what is left of the hold")


def failures_without_a_known_cause(m):
    new = add(m, 7)
    seen = refuse(m, "data", "554 Transaction failed")
    m.go(0, 11)
    send(m, "--unattended", code=8)
    same(len(seen), 5, "attempts until the hold")
    has(needs(m, "fault"), "554", "several recipients")
    refuse(m, "data", "554 Transaction failed", only=f"ap{new[0]}@example.com")
    server = serving.Server(m.node)
    server.environment = m.environment | {"TZ": ZONE}
    with server:
        page = paging.sign_in(server, "manager").get("/").has("Emails are held")
        page.submit("It is fixed").lacks("Emails are held")
    same(len(send(m, "--unattended", code=0)), 6, "emails past one recipient's filter")
    refuse(m, "data", None)
    same(len(send(m, code=0)), 1, "the last email")


def bounces_that_blame_us(m):
    add(m, 4)
    m.go(0, 12)
    first, *others = send(m, code=0)
    m.bounce(first, "5.1.8")
    add(m, 1)
    same(len(send(m, code=0)), 1, "emails after one recipient's refusal")
    has(needs(m, "refused"), "1 recipient")
    for message in others:
        m.bounce(message, "5.1.8")
    same(send(m, code=8), [], "emails after four refusals")
    m.go(0, 14)
    trial, = send(m, "--unattended", code=8)
    m.bounce(trial, "5.1.8")
    same(send(m, code=8), [], "emails right after a trial failed")
    m.morning(1)
    second, = send(m, "--unattended", code=8)
    expect(second.recipients != trial.recipients, "one recipient gets every trial")
    m.go(1, 11)
    same(recipients([second, *send(m, "--unattended", code=0)]), recipients([first, *others]), "who got the email again")


def an_unregistered_number(m, provider):
    provider.now = lambda: m.now.timestamp()
    m.set(*BASE, "reminders: [text, letter]", provider.settings())
    for result, cause in ((30034, "registration"), (39999, "39999")):
        new = add(m, 2 if result == 30034 else 5)
        for n in new:
            m.tally("submit", "CONSENT", "--case", f"INV-{n}", "--date", m.now.date(), "--set", "scope=sms")
        m.go(1, m.now.hour + 1)
        provider.text_result = lambda _text, result=result: ("undelivered", result)
        send(m, code=0)
        send(m, code=8)
        same(m.result["texts"], 0, "texts during the hold")
        has(needs(m, "fault"), "Texts are held", cause)
        provider.text_result = lambda _text: "delivered"
        m.tally("send", "start")
        send(m, code=0)
        same(m.result["texts"], len(new), "texts after staff mended it")


def unknown_results_that_trickle_in(m):
    m.set(*BASE, "reminders: [email, letter]")
    add(m, 5)
    m.go(1, 16)
    *early, last = send(m, code=0)
    for message in early:
        m.bounce(message, "5.3.0")
        same(send(m, code=0), [], "emails before the fifth failure")
    m.bounce(last, "5.3.0")
    send(m, code=8)
    m.tally("send", "start")
    same(len(send(m, code=0)), 5, "emails after staff mended it")


def today_counts_no_bounce(build):
    with sender(build) as m:
        m.load([invoice(n, n) for n in (1, 2, 3)])
        m.set(*BASE, "reminders: [email, letter]")
        for message, status in zip(m.send(), ("5.1.8", "5.3.0")):
            m.bounce(message, status)
        send(m, code=0)
        server = serving.Server(m.node)
        server.environment = m.environment | {"TZ": ZONE}
        with server:
            same(paging.sign_in(server, "manager").get("/").figure("Going out today"), "1 sent", "messages")
        m.go(0, 11)
        m.send()
        same(m.result["letters"], 1, "letters once the failure proved to be the recipient's own")


def the_check(m, resolver):
    def check(records, more="", code=0):
        resolver.records = records
        m.set(*BASE)
        m.settings.write_text(m.settings.read_text().replace(
            "from: billing@example.com", f'from: billing@pay.example.com, resolver: "{resolver.address}"{more}'))
        m.tally("send", "check", code=code)
        return " ".join(m.said.split())

    spf, dmarc, key = "pay.example.com", "_dmarc.example.com", "google._domainkey.pay.example.com"
    good = {spf: ["other", "v=spf1 ip4:192.0.2.0/24 include:mail.example ~all"], dmarc: ["v=DMARC1; sp=none; p=reject"],
            key: ["v=DKIM1; k=rsa; p=QUJD"]}
    expect("warning" not in check(good), m.said)
    same(m.server.messages[-1].recipients, ["billing@pay.example.com"], "who got the test email")
    has(check({}), "no SPF", "no DMARC", "not found under these selectors: selector1")
    has(check({spf: ["v=spf1 mx -all"] * 2, dmarc: ["v=DMARC1; sp=none"], key: ["v=DKIM1; p="]}),
        "2 SPF records", "no valid policy", "DKIM key")
    has(check(good | {spf: ["v=spf1 ip4:192.0.2 -all"]}, ", dkim_selector: own"), "not valid", "selectors: own;")
    has(check({spf: SERVER_FAILURE}), "gave no answer")
    expect("has no" not in m.said and "not found" not in m.said, m.said)
    m.server.fault = lambda stage, _: SEND_AS if stage == "data" else None
    has(check(good, code=None), "was refused", "5.2.252")
    m.server.fault = lambda stage, _: "550 5.1.1 no such user" if stage == "rcpt" else None
    has(check(good), "not fully checked")


def send_faults(build, _rng):
    with sender(build) as m, Provider(m.base) as provider, Resolver() as resolver:
        m.rows = []
        the_relay_refuses_our_sender(m)
        failures_without_a_known_cause(m)
        bounces_that_blame_us(m)
        an_unregistered_number(m, provider)
        unknown_results_that_trickle_in(m)
        the_check(m, resolver)
    today_counts_no_bounce(build)
