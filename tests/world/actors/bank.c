/* The bank: writes statements and carries out debits.  Also the clerk who works its inbox. */
#include "actors.h"

#include "workspace/inside.h"

#include "debit_files.h"

#include <stdlib.h>
#include <unistd.h>

#define LEFT_FOR_A_LIST_DAYS 10

/* ---- statements ---- */

static const char *memo_of(const struct transaction *t)
{
    if (t->memo == MEMO_NOTHING)
        return format("MOBILE DEPOSIT %d", check_number(t));
    return format("CHECK %d %s %s", check_number(t), name_of(t->person),
                  t->memo == MEMO_INVOICE && t->stub != 0 ? debt_number(t->stub) : "");
}

static int net_of_commission(int minor)
{
    return minor - (minor * COMMISSION_PERCENT + 50) / 100;
}

static bool is_on(int moment, int day)
{
    return moment != 0 && day_at(moment) == day;
}

static void print_line(FILE *file, int day, const char *words, int minor)
{
    if (minor != 0)
        (void)fprintf(file, "%s,%s,%s\n", date_text(day), words, money_text(minor));
}

/* The bank knows a debit for several invoices as one, by its first part. */
static const struct transaction *bank_item_of(const struct transaction *t)
{
    return t->kind == DEBIT ? &world->transaction[t->charge] : t;
}

static int bank_minor_of(const struct transaction *item)
{
    int minor = 0;

    EACH_TRANSACTION_OF (t, item->person)
        minor += bank_item_of(t) == item ? t->minor : 0;
    return minor;
}

static void print_transaction(FILE *file, const struct transaction *t, int day)
{
    if (t->kind == CHECK && t->day == day && !is_in_lockbox(t))
        print_line(file, day, memo_of(t), t->minor);
    if (t->kind == REFUND && t->day == day)
        print_line(file, day, format("REFUND CHECK %d", check_number(t)), t->minor);
    if ((t->kind == CHECK || t->kind == DEBIT) && is_on(t->returned.since, day))
        print_line(file, day,
                   format("%s %d %s", t->kind == CHECK ? "RETURNED CHECK" : "ACH RETURN",
                          check_number(t), name_of(t->person)),
                   -bank_minor_of(t));
    if (world->setup.itemized && is_on(t->remitted, day))
        print_line(file, day,
                   format("AGENCY REMIT %s %s", name_of(t->person), debt_number(t->debt)),
                   net_of_commission(t->minor));
}

static void print_day(FILE *file, int day)
{
    int debits = 0;
    int remitted = 0;

    EACH_TRANSACTION (t) {
        print_transaction(file, t, day);
        debits += t->kind == DEBIT && t->day == day ? t->minor : 0;
        remitted += is_on(t->remitted, day) ? net_of_commission(t->minor) : 0;
    }
    print_line(file, day, "LOCKBOX DEPOSIT", lockbox_total(day));
    print_line(file, day, "ACH SETTLEMENT ACME", debits);
    print_line(file, day, "AGENCY REMIT", world->setup.itemized ? 0 : remitted);
    print_line(file, day, "SERVICE FEE", -101 - day);
}

static bool is_within(int day, int from_day, int to_day)
{
    return day >= from_day && day <= to_day;
}

/* No office could tell that from a payment of both invoices. */
static bool exceeds_by_another(const struct transaction *check)
{
    const int excess = check->minor - owed_on(check->debt, AT_MOST);

    EACH_DEBT_OF (d, check->person)
        if (d != check->debt && excess > 0 && owed_on(d, AT_MOST) == excess)
            return true;
    return false;
}

static void note_banked(int from_day, int to_day)
{
    EACH_TRANSACTION (t) {
        if (t->kind == CHECK && is_within(t->day, from_day, to_day)) {
            verdict->receipts += t->banked == 0;
            t->unnamed |= t->debt != 0 && t->made.told == 0 && exceeds_by_another(t);
            t->banked = world->now;
        }
        if (t->returned.since != 0 && t->kind != CARD &&
            is_within(day_at(t->returned.since), from_day, to_day))
            t->return_banked = world->now;
    }
    world->has_bank_file = true;
    world->bank_day = greater(world->bank_day, to_day);
}

static void drop_statement(int from_day, int to_day, bool damaged)
{
    FILE *file =
        fopen(write_file(format(MEMBER "/in/bank/bank-%s.csv", date_text(to_day)), ""), "w");

    assert_non_null(file);
    if (from_day < actors->unsaved_bank_day ||
        (!has_condition(IS(BACKED_UP) | IS(RESTORED) | IS(FAILED_FILE)) &&
         count(files(MEMBER "/in/bank/*.*")) == 1))
        actors->unsaved_bank_day = from_day;
    (void)fputs("Date,Description,Amount\n", file);
    for (int day = from_day; day <= to_day; day++)
        print_day(file, day);
    if (damaged)
        (void)fprintf(file, "%s,INTEREST,0.3#\n", date_text(to_day));
    assert_int_equal(fclose(file), 0);
    trace("a %sbank file for days %d to %d is dropped", damaged ? "damaged " : "", from_day,
          to_day);
    if (damaged)
        return;
    note_banked(from_day, to_day);
    /* A file is named for its last day, and one of the same name replaces a failed one. */
    if (to_day == actors->failed_to_day && from_day <= actors->failed_from_day)
        world->marks &= ~IS(FAILED_FILE);
}

void bank_deliver(void)
{
    const int from_day = actors->next_bank_day - (actors->repeat_next_file ? 4 : 0);
    const int to_day = this_day() - 1;
    const bool damaged = actors->damage_next_file && !has_condition(IS(FAILED_FILE));

    if (!has_condition(IS(BANK_FILES)) || this_day() < actors->bank_late_until || to_day < 0)
        return;
    drop_statement(greater(from_day, 0), to_day, damaged);
    advice_deliver(greater(from_day, 0), to_day);
    if (damaged) {
        actors->failed_from_day = greater(from_day, 0);
        actors->failed_to_day = to_day;
        world->marks |= IS(FAILED_FILE);
    }
    actors->next_bank_day = to_day + 1;
    actors->damage_next_file = actors->repeat_next_file = false;
}

/* The bank needs a day to send it again. */
void bank_resolve_failed_file(void)
{
    if (has_condition(IS(FAILED_FILE)) &&
        this_day() > actors->failed_to_day + 1 + world->setup.delay)
        drop_statement(actors->failed_from_day, actors->failed_to_day, false);
}

/* ---- debits and card charges ---- */

static struct transaction *add_share(enum money kind, int person, int debt, int minor, int day)
{
    struct transaction *t;

    judge_taking(kind == CARD ? BY_CARD : BY_DEBIT, person, debt, minor, day);
    t = add_transaction(kind, person, debt, minor);
    t->automatic = t->with_fees = true;
    t->book_day += day - t->day;
    t->day = day;
    return t;
}

/* One debit or charge pays all invoices of a plan.  The office chooses how it is divided, so the
 * truth looks that up, and has a transaction for each part. */
static void add_taking(enum money kind, int person, int minor, int day, const char *id, int charge)
{
    const struct plan *plan = &world->person[person].plan;
    struct tl_json *shares = kept(tl_json_array());
    struct tl_records *records;

    if (plan->whole) {
        assert_int_equal(tl_workspace_records(member_workspace(), &records, NULL), TL_OK);
        TL_FEW_ROWS (row, records->db,
                     "SELECT case_id, amount_minor FROM debit WHERE id = ? UNION ALL SELECT"
                     " case_id, amount_minor FROM card_share WHERE checkout = ? ORDER BY 2, 1",
                     TL_VALUES(id, id))
            tl_json_add(shares, TL_OBJECT(TL_STR("case", tl_cell_chars(&row->cell[0])),
                                          TL_INT("minor", row->cell[1].number)));
    }
    if (count(shares) == 0)
        add_share(kind, person, plan->debt, minor, day)->charge = charge;
    else
        assert_int_equal(sum(shares, "minor"), minor);
    EACH (share, shares) {
        const int debt = debt_named(text(tally("case show %s", text(share, "case")), "number"));

        add_share(kind, person, debt, (int)number(share, "minor"), day)->charge = charge;
    }
}

static void read_debits(const char *path)
{
    struct tl_json *debits = kept(tl_json_array());

    trace("the bank gets a file of debits [%08x]", (unsigned)hash_of(read_file(path)));
    read_debit_file(path, debits);
    EACH_PERSON (p)
        EACH (debit, where(debits, "account", account_of(p))) {
            int day = this_day();

            while (strcmp(date_text(day) + 5, text(debit, "day")) != 0)
                assert_true(day++ < this_day() + 30);
            add_taking(DEBIT, p, (int)number(debit, "minor"), day, text(debit, "id"),
                       world->transactions + 1);
        }
    assert_int_equal(unlink(path), 0);
}

/* A charge of a cardholder who was present is the event's own to record. */
void bank_read_takings(void)
{
    EACH (path, files("out/debits/*.ach"))
        read_debits(text(path, ""));
    for (; actors->charges_read < actors->cards.charges; actors->charges_read++) {
        const struct card_charge *charge = &actors->cards.charge[actors->charges_read];

        if (charge->off_session && !charge->declined)
            add_taking(CARD, charge->cardholder, (int)charge->amount_minor, this_day(),
                       charge->reference, actors->charges_read);
    }
}

/* The office has until the next day to post what it took itself. */
void bank_settle_debits(void)
{
    EACH_TRANSACTION (t)
        if (t->automatic && t->day < this_day() && !has_condition(IN_DOUBT))
            tell_money(t, &t->made);
}

/* ---- the inbox ---- */

static bool is_deposit_of(const struct tl_json *entry, const struct transaction *t)
{
    return is_in_lockbox(t) && starts_with(text(entry, "text"), "LOCKBOX") &&
           day_named(text(entry, "date")) == t->day;
}

static bool waits_in(const struct tl_json *inbox, const struct transaction *t, bool returned)
{
    EACH (entry, inbox)
        if ((transaction_named(text(entry, "text")) == bank_item_of(t) ||
             is_deposit_of(entry, t)) &&
            returned == (strstr(text(entry, "text"), "RETURN") != NULL))
            return true;
    return false;
}

/* Money that has come in may be theirs, which pauses their reminders until the entry is decided. */
static void note_candidates(const struct tl_json *inbox)
{
    EACH (entry, inbox)
        EACH_DEBT (d)
            if (tl_json_get(entry, "candidates") != NULL &&
                strstr(text(entry, "candidates"), debt_number(d)) != NULL)
                world->person[world->debt[d].person].last_news = world->now + 24;
}

void bank_note_posted(void)
{
    const struct tl_json *inbox = NULL;

    if (count(files(MEMBER "/in/bank/*.*")) > 0 || has_condition(IS(STALLED) | IS(RESTORED)))
        return;
    EACH_TRANSACTION (t) {
        const bool payment = t->banked != 0 && t->posted == 0;
        const bool bounce = t->return_banked != 0 && t->return_posted == 0;

        if (inbox == NULL && (payment || bounce))
            inbox = listing("bank inbox");
        if (payment && !waits_in(inbox, t, false)) {
            t->posted = world->now;
            tell_money(t, &t->made);
        }
        if (bounce && !waits_in(inbox, t, true)) {
            t->return_posted = world->now;
            tell_money(t, &t->returned);
        }
    }
    if (inbox != NULL)
        note_candidates(inbox);
}

/* The clerk asks the payer, and so knows the truth.  Gives whether the office took an answer. */
static bool assign_payment(const char *id, const struct transaction *t)
{
    const char *assign = format("bank assign %s %s --once", id,
                                t->debt != 0 ? debt_number(t->debt) : customer_number(t->person));
    /* A list that had its return too has not shown it. */
    const bool netted = t->return_booked != 0 && t->return_booked <= t->listed;

    (void)command("%s%s", assign, netted ? " --not-in-list" : t->listed != 0 ? " --in-list" : "");
    if (last_exit_code() == 0)
        return true;
    /* A connection brings the payment itself, and a list only a lower balance.  No
     * check is the partner's payment. */
    if (t->listed == 0 || !has_condition(IS(CONNECTION)) ||
        strstr(output(), "has the payment 'K") != NULL)
        (void)command("%s --again%s", assign, has_condition(IS(BOOKS)) ? " --not-in-list" : "");
    if (last_exit_code() != 0 && has_condition(IS(BOOKS)))
        (void)command("bank aside %s --as recorded", id);
    return last_exit_code() == 0;
}

static bool assign_return(const struct tl_json *entry, const struct transaction *t)
{
    const char *id = text(entry, "entry");

    /* A larger return can pass for a smaller check with the bank's fee, but this bank takes none.
     */
    EACH (candidate, at(entry, "candidates"))
        if (count(where(at(candidate, "shares"), "number", debt_number(t->debt))) > 0 &&
            strstr(text(candidate, ""), "with a fee of") == NULL) {
            (void)command("bank assign %s --candidate %zu", id, candidate_at + 1u);
            if (last_exit_code() == 0)
                return true;
        }
    (void)command("bank aside %s", id);
    return has_condition(IS(BOOKS)) || t->returned.told != 0;
}

static void decide(const struct tl_json *entry)
{
    struct transaction *t = transaction_named(text(entry, "text"));

    trace("the inbox has '%s': %s", text(entry, "text"), text(entry, "reason"));
    if (strstr(text(entry, "reason"), "leave it") != NULL &&
        number(entry, "age_days") < LEFT_FOR_A_LIST_DAYS)
        return;
    if (starts_with(text(entry, "text"), "LOCKBOX"))
        breach(REFUSED, 0, "a lockbox's deposit is not divided: %s", text(entry, "reason"));
    if (t == NULL || t->kind == REFUND) {
        (void)command("bank aside %s", text(entry, "entry"));
        return;
    }
    /* The payment that this returns is in a file that has yet to load. */
    if (t->returned.since != 0 && t->made.told == 0 &&
        strstr(text(entry, "text"), "RETURN") != NULL &&
        (has_condition(IS(FAILED_FILE)) || count(files(MEMBER "/in/bank/*.*")) > 0))
        return;
    world->person[t->person].last_money = world->now;
    if (strstr(text(entry, "text"), "RETURN") == NULL && !t->by_clerk) {
        t->by_clerk = true;
        verdict->receipts_by_clerk++;
    }
    if (!(strstr(text(entry, "text"), "RETURN") != NULL
              ? assign_return(entry, t)
              : assign_payment(text(entry, "entry"), t))) {
        breach(REFUSED, t->person, "'%s' cannot be posted: %s", text(entry, "text"), said());
        (void)command("bank aside %s", text(entry, "entry"));
    }
}

/* One decision can end other waits, so the clerk looks at the inbox again after each. */
void bank_work_inbox(void)
{
    struct tl_json *seen = kept(tl_json_object());
    bool decided = has_condition(IS(BANK_FILES));

    while (decided) {
        decided = false;
        EACH (entry, listing("bank inbox")) {
            if (decided || number(entry, "age_days") <= world->setup.delay ||
                tl_json_get(seen, text(entry, "entry")) != NULL)
                continue;
            tl_json_set(seen, text(entry, "entry"), tl_json_bool(true));
            decide(entry);
            decided = true;
        }
    }
    bank_note_posted();
}
