/* The staff: they record what they are told, and each morning do what Today shows. */
#include "actors.h"

#include "workspace/inside.h"

#define LATE_DEBIT_DAYS 4
#define RETRY_DAYS      10
#define EXIT_NOT_FOUND  3
#define EXIT_NO_RIGHT   5

/* ---- entries ---- */

const char *dated(const char *line)
{
    return format("%s --date %s --ref r%d", line, date_text(this_day()), ++actors->references);
}

/* Exit status 8 is a recorded entry that the contract flags, or a command of which only a part was
 * recorded. */
static const char *refusal_in(const struct tl_json *result)
{
    const struct tl_json *entries = tl_json_get(result, "entries");

    if (last_exit_code() == 0)
        return NULL;
    for (size_t i = 0; i < tl_json_count(entries); i++)
        if (tl_json_has_str(tl_json_at(entries, i), "outcome", "denied"))
            return tl_json_get_str(tl_json_at(entries, i), "reason");
    return last_exit_code() == 8 ? NULL : tl_json_get_str(tl_json_get(result, "error"), "text");
}

/* While a typed payment waits, the books can show it. */
static const char *as_it_stands(const struct journal_line *line)
{
    const struct transaction *t =
        strstr(line->text, " --again --not-in-list") != NULL ? transaction_named(line->text) : NULL;

    return t != NULL && t->listed != 0 && t->listed > line->moment
               ? replace(line->text, " --again --not-in-list", " --in-list")
               : line->text;
}

/* The office asks whether a late payment is the one that the books have brought. */
static const struct tl_json *confirm_same(const struct journal_line *line)
{
    const char *name = strstr(output(), "may be the payment '") + strlen("may be the payment '");

    return command("%s --same-as %.*s", replace(line->text, " --again --not-in-list", ""),
                   (int)strcspn(name, "'"), name);
}

/* The office has just refused a write-off, because a list has dropped the invoice meanwhile. */
static bool is_dropped(const struct journal_line *line)
{
    return starts_with(line->text, "write-off ") && strstr(output(), "only 0.00 USD") != NULL;
}

static const struct tl_json *write_off_listed(const struct journal_line *line)
{
    return command("%s", replace(line->text, " --not-in-list", " --in-list"));
}

/* The refusal only says that the office is already where the entry would take it. */
static bool has_it_already(const char *refusal)
{
    static const char *const phrases[] = {"is already recorded", "with this reference is recorded",
                                          "no plan is running", "has authorized no debits"};

    for (int i = 0; i < COUNT_OF(phrases); i++)
        if (strstr(refusal, phrases[i]) != NULL)
            return true;
    return false;
}

/* A refusal of the last command is a breach, also if staff give the entry late. */
static bool is_accepted(const struct journal_line *line, const struct tl_json *result)
{
    const bool is_late = line->moment != world->now;
    const char *refusal = refusal_in(result);

    if (refusal == NULL || excuses(GIVEN_TWICE, is_late && has_it_already(refusal)))
        return true;
    breach(last_exit_code() == EXIT_NO_RIGHT    ? NO_RIGHT
           : last_exit_code() == EXIT_NOT_FOUND ? DEBT_GONE
           : is_late                            ? REFUSED_LATE
                                                : REFUSED,
           line->person, "%.50s: %s", line->text, refusal);
    return false;
}

static const struct tl_json *give(struct journal_line *line)
{
    /* A first try may have got through, or later events may have overtaken the entry. */
    const bool is_late = line->moment != world->now;
    uint64_t *marks = &world->person[line->person].marks;
    const struct tl_json *result = command("%s", as_it_stands(line));

    if (is_late && strstr(output(), "may be the payment 'books") != NULL)
        result = confirm_same(line);
    if (is_late && strstr(output(), "did not show this payment") != NULL)
        result = command("%s", line->text);
    if (is_late && is_dropped(line))
        result = write_off_listed(line);
    /* By a clock that runs ahead, today's list is an old one. */
    if (!is_late && has_condition(IS(WRONG_CLOCK)) && strstr(output(), "a later date") != NULL)
        result =
            command("%s", replace(line->text, date_text(this_day()), date_text(this_day() + 1)));
    /* An envelope from before a stall has taken its turn.  The reference makes a repeat safe. */
    if (strstr(output(), "ERR_SEQUENCE") != NULL)
        result = command("%s", line->text);
    line->unknown = last_exit_code() == EXIT_NOT_FOUND;
    /* The list with the invoice may have failed, or still be in line after a stall. */
    line->pending =
        last_exit_code() != 0 &&
        (has_condition(IS(STALLED) | IS(RESTORED)) || strstr(output(), "try again once") != NULL ||
         (line->unknown && has_condition(IS(BOOKS)) &&
          (line->pending || count(files(MEMBER "/in/failed/lists/*")) > 0) &&
          this_day() < day_at(line->moment) + RETRY_DAYS));
    world->person[line->person].last_news = world->now;
    *marks = line->pending ? *marks | IS(ENTRY_STALLED) : *marks & ~IS(ENTRY_STALLED);
    return line->pending || is_accepted(line, result) ? result : NULL;
}

const struct tl_json *staff_enter(int person, const char *pattern, ...)
{
    struct journal_line *line = &actors->journal[actors->journal_lines++ % JOURNAL_LINES];
    va_list args;

    *line = (struct journal_line){.moment = world->now, .person = person};
    va_start(args, pattern);
    (void)vsnprintf(line->text, sizeof line->text, pattern, args);
    va_end(args);
    /* After a restore, they first catch up on what was lost. */
    line->pending = has_condition(IS(RESTORED));
    return line->pending ? kept(tl_json_object()) : give(line);
}

void staff_note(int person, const char *text)
{
    struct journal_line *line = &actors->journal[actors->journal_lines++ % JOURNAL_LINES];

    *line = (struct journal_line){.moment = world->now, .person = person};
    (void)snprintf(line->text, sizeof line->text, "%s", text);
}

bool staff_missed_debt(void)
{
    return actors->journal[(actors->journal_lines - 1) % JOURNAL_LINES].unknown;
}

/* After a restore, its client could not approve the suit again. */
static bool is_of_dropped_suit(const struct journal_line *line)
{
    const char *lead = "suit record ";

    return starts_with(line->text, lead) &&
           world->debt[debt_named(line->text + strlen(lead))].sued.since == 0;
}

void staff_give_again(int since)
{
    for (int i = greater(actors->journal_lines - JOURNAL_LINES, 0); i < actors->journal_lines;
         i++) {
        struct journal_line *line = &actors->journal[i % JOURNAL_LINES];

        if ((line->pending || line->moment >= since) && !is_of_dropped_suit(line))
            (void)give(line);
    }
}

void staff_give_money_again(int since)
{
    for (int i = greater(actors->journal_lines - JOURNAL_LINES, 0); i < actors->journal_lines;
         i++) {
        struct journal_line *line = &actors->journal[i % JOURNAL_LINES];

        if (line->moment >= since &&
            (starts_with(line->text, "write-off ") || starts_with(line->text, "credit ") ||
             starts_with(line->text, "pay INV"))) {
            (void)command("%s", as_it_stands(line));
            if (is_dropped(line))
                (void)write_off_listed(line);
        }
    }
}

static bool protects(const char *line)
{
    return starts_with(line, "pay ") ? !starts_with(line, "pay reverse")
           : starts_with(line, "hold ")
               ? !starts_with(line, "hold release")
               : starts_with(line, "person report ") || starts_with(line, "dispute ") ||
                     starts_with(line, "debit revoke ");
}

void staff_catch_up(void)
{
    for (int i = greater(actors->journal_lines - JOURNAL_LINES, 0); i < actors->journal_lines;
         i++) {
        struct journal_line *line = &actors->journal[i % JOURNAL_LINES];

        /* They have held the customer again since. */
        if (starts_with(line->text, "hold release") &&
            world->person[line->person].protection[HOLD].fact.since > line->moment)
            line->pending = false;
        if (line->pending && (line->unknown || !protects(line->text)))
            (void)give(line);
    }
}

void staff_type_payment(struct transaction *t)
{
    if (staff_enter(t->person, "pay %s %s --method check --ref CHK-%d --date %s --again%s",
                    t->debt != 0 ? debt_number(t->debt) : customer_number(t->person),
                    money_text(t->minor), check_number(t), date_text(t->day),
                    has_condition(IS(BOOKS)) ? " --not-in-list" : "") != NULL)
        tell_money(t, &t->made);
}

static bool has_debit_on_its_way(int person)
{
    EACH_TRANSACTION_OF (t, person)
        if (t->kind == DEBIT &&
            t->day >= day_at(world->person[person].protection[BANKRUPTCY].fact.since))
            return true;
    return false;
}

/* An agency names a person by a debt, and cannot name one that it has given back. */
static int debt_to_name(int person, int debt)
{
    if (world->debt[debt].recalled.since == 0)
        return debt;
    EACH_DEBT_OF (d, person)
        if (world->debt[d].recalled.since == 0 && world->debt[d].billed.told != 0)
            return d;
    return 0;
}

static bool has_left_agency(int person)
{
    const struct protection_fact *protection = world->person[person].protection;

    return protection[BANKRUPTCY].recorded != 0 || protection[DEATH].recorded != 0;
}

void staff_record_protection(int person, enum protection protection)
{
    static const char *const words[] = {"bankrupt --chapter 7", "deceased", "attorney", "cease"};
    struct protection_fact *known = &world->person[person].protection[protection];
    const bool at_agency = world->setup.role == ROLE_AGENCY;
    const int debt = at_agency ? debt_to_name(person, known->debt) : 0;
    const char *target = at_agency ? debt_number(debt) : customer_number(person);

    /* A bankruptcy or a death has sent the debts back to their clients. */
    if (at_agency && (debt == 0 || (protection > DEATH && has_left_agency(person))))
        return;
    if (protection == HOLD)
        (void)staff_record(person, "hold %s", target);
    else
        (void)staff_record(person, "person report %s %s", target, words[protection]);
    if (protection == BANKRUPTCY && has_debit_on_its_way(person) &&
        strstr(output(), "debit") == NULL)
        actors->late_debit_day[person] = this_day() + LATE_DEBIT_DAYS;
    tell(&known->fact);
    known->recorded = world->now;
}

/* The assistant may have recorded it already. */
void staff_record_dispute(int debt)
{
    struct debt *d = &world->debt[debt];

    (void)staff_record(d->person, "dispute %s --written", debt_number(debt));
    if (staff_missed_debt()) /* its list has yet to load */
        return;
    tell(&d->disputed);
    d->dispute_recorded = world->now;
}

/* ---- Today ---- */

static void act_on_reply(int person)
{
    const struct protection_fact *protection = world->person[person].protection;

    for (int i = BANKRUPTCY; i <= CEASE; i++)
        if (protection[i].fact.since != 0 && protection[i].recorded == 0)
            staff_record_protection(person, (enum protection)i);
}

static void answer_replies(void)
{
    EACH (reply, listing("send replies")) {
        const int mailbox = mailbox_named(tl_json_get_str(reply, "from"));
        const int debt = debt_named(tl_json_get_str(reply, "number"));
        /* A call can be filed under a customer's credit, which is no debt. */
        const int caller = world->setup.role != ROLE_AGENCY
                               ? person_with_number(tl_json_get_str(reply, "customer"))
                               : world->debt[debt].person;

        if (tl_json_has_str(reply, "about", "debit"))
            actors->late_debit_day[world->debt[debt].person] = 0;
        if (this_day() < day_named(text(reply, "day")) + world->setup.delay / 2)
            continue;
        trace("a reply of p%d waits: %s", world->debt[debt].person, text(reply, ""));
        EACH_PERSON (p)
            if (mailbox != NO_MAILBOX
                    ? p == mailbox / VERSIONS || actors->thread_mailbox[p] == mailbox
                    : p == caller)
                act_on_reply(p);
        EACH_PERSON (p) /* the reply has paused everybody at that address */
            if (p == world->debt[debt].person ||
                (mailbox != NO_MAILBOX && world->person[p].known.mailbox == mailbox))
                world->person[p].last_news = world->now;
        if (tl_json_has_str(reply, "suggested", "promise") && debt % 2 == 0)
            (void)command("send accept %s", text(reply, "id"));
        (void)command("send done %s", text(reply, "id"));
    }
}

/* The mail server's log shows that every email left. */
static void settle_unclear_messages(void)
{
    EACH (message, listing("send log --state unclear"))
        (void)command("send resolve %s sent", text(message, "id"));
}

static void answer_reports(void)
{
    const struct tl_json *waiting = listing("person waiting");

    EACH (report, waiting) {
        const int debt = debt_named(text(report, "number"));
        const bool is_true =
            (conditions_of(world->debt[debt].person) & (IS(BANKRUPT) | IS(DEAD))) != 0;

        (void)command("person %s %s --report %s", is_true ? "confirm" : "reject",
                      text(report, "case"), text(report, "report"));
    }
}

/* They ask the client, and so learn the truth.  An attorney has only the debt that was named. */
static void answer_question(const struct tl_json *row)
{
    const int debt = debt_named(text(row, "number"));
    const int other = debt_named(tl_json_get_str(row, "other_number"));
    const int person =
        number(row, "debtor") == 0 ? world->debt[debt].person : world->debt[debt].joint;
    const bool of_identity = tl_json_has_str(row, "question", "same");
    const bool same = person == world->debt[other].person || person == world->debt[other].joint;
    const char *line;

    trace("staff are asked: %s", fields(row, "number question other_number alike unlike"));
    if (of_identity)
        judge_question(person, debt, other);
    line = format("person answer %s %s --question %s --debtor %s", debt_number(debt),
                  of_identity && same ? "yes" : "no", text(row, "question"), text(row, "debtor"));
    tally("%s", line);
    world->person[world->debt[debt].person].last_news = world->now;
    staff_note(world->debt[debt].person, line);
}

/* One answer can end several questions. */
static void answer_questions(void)
{
    const struct tl_json *rows;

    for (int answers = 0; count(rows = listing("person questions")) > 0; answers++) {
        expect(answers < PEOPLE_MAX, "the questions about people never end");
        answer_question(tl_json_at(rows, 0));
    }
    world->questions_answered = world->now;
}

/* The office has left a payment from a stall to them.  As the manual says, they enter what the debt
 * lacks, and dismiss the stored entry. */
static void answer_stored_payments(const struct tl_json *holds)
{
    EACH (hold, where(holds, "cause", "fact_waits")) {
        const char *lead = "the stored PAYMENT of ";
        const char *words = text(hold, "text");
        int person;

        if (!starts_with(words, lead))
            continue;
        person = world->debt[debt_named(text(tally("case show %s", text(hold, "case")), "number"))]
                     .person;
        for (int i = greater(actors->journal_lines - JOURNAL_LINES, 0); i < actors->journal_lines;
             i++) {
            struct journal_line *line = &actors->journal[i % JOURNAL_LINES];

            if (line->person == person && starts_with(line->text, "pay ") &&
                strstr(line->text, format("--date %.10s", words + strlen(lead))) != NULL)
                (void)give(line);
        }
        (void)command("automation dismiss %s", text(hold, "case"));
    }
}

static void make_calls(void)
{
    const char *csv = tally_prints(ANY_EXIT, "work --for calls --csv");
    const struct tl_json *calls = csv_rows(csv);

    EACH (call, calls) {
        world->person[world->debt[debt_named(text(call, "number"))].person].last_news = world->now;
        (void)judge_message(&(struct message){.channel = CALL,
                                              .kind = REMINDER,
                                              .moment = world->now,
                                              .phone_owner = person_with_phone(text(call, "phone")),
                                              .debt = {debt_named(text(call, "number"))},
                                              .debts = 1,
                                              .asked_debts = 1});
    }
    if (count(calls) > 0)
        (void)tally_prints(ANY_EXIT, "work done %s --result voicemail",
                           write_file("calls.csv", csv));
}

/* No file has a column for them. */
static void add_joint_debtor(int debt)
{
    struct debt *d = &world->debt[debt];
    const struct contact to = world->person[d->joint].contact;

    d->joint_told = world->now;
    d->joint_home = to.home;
    if (world->setup.role ==
        ROLE_AGENCY) /* only a debt's owner may, and the host acts in its name */
        tl_workspace_act_for(member_workspace(), actors->client[d->client]);
    (void)command("%s",
                  dated(format("submit JOINT_DEBTOR --case %s --set subject=%04d --set ecoa=2",
                               debt_number(debt), d->joint)));
    tl_workspace_act_for(member_workspace(), 0);
    (void)staff_enter(
        d->person,
        "vault put %s --add --field joint_first_name=%s --field joint_surname=%s --field "
        "'joint_street=%s' --field joint_city=%s --field joint_state=%s --field joint_zip=%s",
        debt_number(debt), first_name(d->joint), last_name(d->joint), street_text(to.home),
        city_of(to.state), state_words[to.state], zip_of(to.state));
}

static void look_for_late_debits(void)
{
    EACH_PERSON (p) {
        const char *number = debt_number(world->person[p].plan.debt);

        if (actors->late_debit_day[p] == 0 || actors->late_debit_day[p] > this_day())
            continue;
        actors->late_debit_day[p] = 0;
        judge_late_debit(p, count(where(listing("work"), "number", number)) > 0 ||
                                count(where(listing("overpaid"), "number", number)) > 0);
    }
}

void staff_work(void)
{
    const struct tl_json *status;

    if (has_condition(IS(RESTORED)) && restore_can_finish())
        restore_finish();
    if (has_condition(OFFLINE))
        return;
    today_compare();
    staff_give_again(world->now + 1);
    bank_resolve_failed_file();
    books_resolve();
    bank_work_inbox();
    questions_answer();
    if (world->setup.role == ROLE_SUPPLIER && has_condition(IS(BANK_FILES)))
        advice_answer_deductions();
    if (world->setup.partner)
        answer_stored_payments(listing("automation --each"));
    status = listing("send status");
    if (count(where(status, "topic", "replies")) > 0)
        answer_replies();
    if (count(where(status, "topic", "unclear")) > 0)
        settle_unclear_messages();
    if (this_day() % (world->setup.delay + 1) == 0)
        answer_questions();
    if (world->setup.role == ROLE_AGENCY)
        answer_reports();
    EACH_DEBT (d)
        if (world->debt[d].joint != 0 && world->debt[d].joint_told == 0 && is_open(d) &&
            !has_condition(IN_DOUBT) &&
            (conditions_of(world->debt[d].person) & (IS(BANKRUPT) | IS(BOUNCED))) == 0)
            add_joint_debtor(d);
    if (world->setup.calls && weekday_of(this_day()) == 2 && !has_condition(IN_DOUBT))
        make_calls();
    look_for_late_debits();
    privacy_answer();
    collectors_manage();
    owner_works_outbox();
}
