/* The bookkeeper: keeps the books, and gives them to the office by list, connection or commands. */
#include "actors.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#define WRITE_BACK_DAYS 5 /* the bookkeeper leaves these to the office, and then enters it */

/* ---- keeping the books ---- */

/* What exceeds the invoice is the customer's credit, or income if it can be fees that the office
 * asked for. */
void book_payment(struct transaction *t, int minor)
{
    struct booked_invoice *invoice = &world->debt[t->debt].booked;
    const int fees = t->with_fees ? possible_fees(t->debt) : 0;

    t->applied_minor = t->debt != 0 ? lesser(minor, invoice->open_minor) : 0;
    t->unapplied_minor = minor - t->applied_minor > fees ? minor - t->applied_minor : 0;
    invoice->open_minor -= t->settles ? invoice->open_minor : t->applied_minor;
    t->booked = t->changed = invoice->changed = world->now;
}

void book_return(struct transaction *t)
{
    struct booked_invoice *invoice = &world->debt[t->debt].booked;

    invoice->open_minor += invoice->written_off ? 0 : t->applied_minor;
    t->applied_minor = t->unapplied_minor = 0;
    t->return_booked = t->changed = invoice->changed = world->now;
}

/* The excess can be in a check or a remittance that has yet to be entered. */
static bool awaits_excess(const struct transaction *refund)
{
    int left = -refund->minor;
    bool unbooked = false;

    EACH_TRANSACTION_OF (t, refund->person) {
        left -= t->unapplied_minor;
        unbooked = unbooked || (t->kind != REFUND && t->booked == 0);
    }
    return unbooked && left > 0;
}

static void book_refund(struct transaction *refund)
{
    int left = -refund->minor;

    EACH_TRANSACTION_OF (t, refund->person) {
        const int part = lesser(left, t->unapplied_minor);

        t->unapplied_minor -= part;
        t->refunded_minor += part;
        t->changed = part > 0 ? world->now : t->changed;
        left -= part;
    }
    refund->booked = world->now;
}

static bool is_left_to_office(const struct transaction *t)
{
    return world->setup.route == ROUTE_CONNECTION && (t->kind == CARD || t->kind == DEBIT);
}

/* That hold keeps a payment from the books too, and staff see it. */
static bool has_waiting_change(int debt)
{
    EACH (hold, where(listing("automation --each"), "cause", "change_waits"))
        if (debt_named(text(tally("case show %s", text(hold, "case")), "number")) == debt)
            return true;
    return false;
}

/* The books decide which invoice a check has paid, so the truth follows them. */
static void misapply(struct transaction *t)
{
    EACH_DEBT_OF (d, t->person)
        if (d != t->debt && world->debt[d].person == t->person && world->debt[d].former == 0 &&
            world->debt[d].booked.open_minor >= t->minor && owed_on(d, TRULY) >= t->minor) {
            t->debt = d;
            t->unnamed = true;
            return;
        }
}

static bool enters_receipts(void)
{
    return this_day() >= actors->receipts_pile_until &&
           (!world->setup.late_books || this_day() % 14 == 0);
}

/* The truth cannot follow a check that leaves a plan or goes to another job. */
static bool is_misread(const struct transaction *t)
{
    return world->setup.careless && t->kind == CHECK && t->debt != 0 && check_number(t) % 3 == 0 &&
           !t->advised && !world->debt[t->debt].recovered &&
           (conditions_of(t->person) & (IS(PLAN) | IS(FAMILY))) == 0;
}

static void book_transaction(struct transaction *t)
{
    const int extra_days = is_left_to_office(t) ? WRITE_BACK_DAYS : 0;

    if (t->booked == 0 && t->book_day != NO_DAY &&
        this_day() >= (t->kind == PAID_TO_AGENCY ? day_at(t->remitted) : t->day) + LAG_DAYS)
        world->person[t->person].marks |= IS(BOOKED_LATE);
    if (t->booked == 0 && this_day() >= greater(t->book_day, t->day + extra_days) &&
        enters_receipts()) {
        if (t->misapplied || is_misread(t))
            misapply(t);
        if (is_left_to_office(t) && !has_waiting_change(t->debt))
            judge_unwritten(t);
        if (t->kind != REFUND)
            book_payment(t, t->minor);
        else if (!awaits_excess(t))
            book_refund(t);
    }
    if (t->booked != 0 && t->returned.since != 0 && t->return_booked == 0 &&
        this_day() >= day_at(t->returned.since) + extra_days)
        book_return(t);
}

static void book_invoice(struct debt *d)
{
    struct booked_invoice *b = &d->booked;
    const bool voided = d->voided.since != 0;
    const bool written_off = d->written_off.since != 0;
    const bool unreadable = this_day() < d->garbled_until;

    if (b->person == d->person && b->due_day == d->due_day && b->voided == voided &&
        b->written_off == written_off && b->unreadable == unreadable)
        return;
    if (b->unreadable && !unreadable)
        world->person[d->person].last_news = world->now;
    if (b->person == 0)
        b->open_minor = d->minor;
    if (written_off && !b->written_off)
        b->written_off_minor = b->open_minor;
    if (voided || written_off)
        b->open_minor = 0;
    *b = (struct booked_invoice){d->person, d->due_day,  b->open_minor, b->written_off_minor,
                                 voided,    written_off, unreadable,    world->now};
}

static void keep_books(void)
{
    EACH_PERSON (p) {
        struct person *person = &world->person[p];

        if (person->changed == 0 ||
            memcmp(&person->booked, &person->contact, sizeof person->booked) != 0) {
            person->booked = person->contact;
            person->changed = world->now;
        }
    }
    EACH_DEBT (d)
        book_invoice(&world->debt[d]);
    EACH_TRANSACTION (t)
        book_transaction(t);
}

/* ---- what the office now knows ---- */

/* A list has an address only beside an open invoice or credit, and an empty cell takes none away.
 */
static void tell_contact(int person)
{
    const bool by_list = world->setup.route == ROUTE_LISTS;
    struct person *p = &world->person[person];
    const struct contact before = p->known;
    const int mailbox = before.mailbox;
    bool listed = !by_list;

    EACH_DEBT_OF (d, person)
        listed =
            listed || (world->debt[d].person == person && world->debt[d].booked.open_minor > 0);
    EACH_TRANSACTION_OF (t, person)
        listed = listed || t->unapplied_minor > 0;
    if (listed)
        p->known = world->person[payer_of(person)].booked;
    if (by_list && p->known.mailbox == NO_MAILBOX)
        p->known.mailbox =
            mailbox != NO_MAILBOX ? mailbox : world->person[payer_of(person)].known.mailbox;
    if (memcmp(&before, &p->known, sizeof before) != 0)
        p->last_news = world->now;
    EACH_DEBT_OF (d, person)
        if (listed && world->debt[d].person == person) {
            world->debt[d].known = p->known;
            if (world->debt[d].billed_mailbox != NO_MAILBOX)
                world->debt[d].known.mailbox = world->debt[d].billed_mailbox;
        }
}

static void tell_debt(struct debt *d)
{
    if (d->booked.unreadable) {
        world->person[d->person].last_money = world->now;
        return;
    }
    if (d->billed.told == 0 || (d->voided.since != 0 && d->voided.told == 0) ||
        (d->rebilled.since != 0 && d->rebilled.told == 0))
        world->person[d->person].last_money = world->person[d->former].last_money = world->now;
    tell(&d->billed);
    tell(&d->voided);
    tell(&d->rebilled);
    if (d->told_due_day != d->due_day)
        world->person[d->person].last_news = world->now;
    d->told_due_day = d->due_day;
    d->told_open = d->booked.open_minor > 0;
    d->move_shown = d->move_shown ||
                    (d->rebilled.told != 0 && (d->told_open || world->setup.route != ROUTE_LISTS));
}

static void tell_books(void)
{
    EACH_DEBT (d)
        tell_debt(&world->debt[d]);
    EACH_PERSON (p)
        tell_contact(p);
    EACH_TRANSACTION (t) {
        if (t->booked == 0 || (world->setup.route == ROUTE_COMMANDS && t->kind != CREDIT_MEMO))
            continue;
        t->listed = t->listed != 0 ? t->listed : world->now;
        tell_money(t, &t->made);
        if (t->return_booked != 0)
            tell_money(t, &t->returned);
    }
}

/* ---- by list ---- */

static void print_customer(FILE *list, int person)
{
    const struct contact to = world->person[payer_of(person)].booked;

    (void)fprintf(list, "%s,", customer_number(person));
    if (world->setup.consumers)
        (void)fprintf(list, "%s,%s,%s,%s,", first_name(person), last_name(person),
                      birth_date(person), ssn_of(person));
    else
        (void)fprintf(list, "%s,", name_in_books(person));
    (void)fprintf(list, "%s,%s,%s,%s,%s,%s,", email_text(to.mailbox), phone_of(payer_of(person)),
                  street_text(to.home), city_of(to.state), state_words[to.state], zip_of(to.state));
}

static void print_invoice(FILE *list, int debt)
{
    const struct debt *d = &world->debt[debt];

    (void)fprintf(list, "Invoice,%s,", debt_number(debt));
    print_customer(list, d->person);
    (void)fprintf(list, "%s,%s,%s,%s", date_text(d->issued_day), date_text(d->due_day),
                  money_text(d->minor), money_text(d->booked.open_minor));
    if (world->setup.consumers)
        (void)fprintf(list, ",%s,%s", product_titles[d->product],
                      d->delinquent_day < this_day() ? date_text(d->delinquent_day) : "");
    else
        (void)fprintf(list, ",%s", email_text(d->billed_mailbox));
    (void)fputc('\n', list);
}

static void print_credit(FILE *list, const struct transaction *t)
{
    (void)fprintf(list, "%s,PMT-%d,", t->kind == CREDIT_MEMO ? "Credit Memo" : "Payment",
                  check_number(t));
    print_customer(list, t->person);
    (void)fprintf(list, "%s,%s,%s,%s%s\n", date_text(t->day), date_text(t->day),
                  money_text(-t->minor), money_text(-t->unapplied_minor),
                  world->setup.consumers ? ",," : ",");
}

/* The list is of yesterday's end.  Its first row is there so that it is never empty. */
static void drop_list(void)
{
    const bool consumers = world->setup.consumers;
    const char *path = format(MEMBER "/in/lists/open-%s.csv", date_text(this_day() - 1));
    const struct timespec saved = {.tv_sec = time(NULL) - 12 * 3600};
    FILE *list = fopen(write_file(path, ""), "w");

    assert_non_null(list);
    (void)fprintf(list,
                  "Type,Number,Customer No,%s,Email,Phone,Street,City,State,ZIP,Invoice Date,"
                  "Due Date,Amount,Open Balance%s\nInvoice,H-1,H,%s,,,1 Oak Street,Austin,TX,78701,"
                  "%s,%s,%s,%s%s\n",
                  consumers ? "First Name,Last Name,Date of Birth,SSN" : "Customer",
                  consumers ? ",Product,Date of First Delinquency" : ",Invoice Sent To",
                  consumers ? "Ida,House,2030-01-01," : "House Account", date_text(-10),
                  date_text(900), money_text(1000 + this_day()), money_text(1000 + this_day()),
                  consumers ? ",," : ",");
    EACH_DEBT (d)
        if (world->debt[d].booked.open_minor > 0) {
            print_invoice(list, d);
            world->debt[d].listed_day = this_day();
        }
    EACH_TRANSACTION (t)
        if (t->unapplied_minor > 0)
            print_credit(list, t);
    assert_int_equal(fclose(list), 0);
    assert_int_equal(utimensat(AT_FDCWD, path, (const struct timespec[]){saved, saved}, 0), 0);
    (void)write_file("list.csv", read_file(path));
    if (has_condition(IS(BACKED_UP)))
        (void)write_file(format("list-%d.csv", this_day()), read_file(path));
    world->list_day = this_day() - 1;
    trace("a list is dropped");
}

/* ---- by commands, as a billing system would send them ---- */

static const char *address_options(int person)
{
    const struct contact to = world->person[person].booked;

    return format("--street '%s' --city %s --state %s --zip %s%s%s", street_text(to.home),
                  city_of(to.state), state_words[to.state], zip_of(to.state),
                  to.mailbox != NO_MAILBOX ? " --email " : "", email_text(to.mailbox));
}

static void send_invoice(int debt)
{
    const struct debt *d = &world->debt[debt];

    if (d->billed.told == 0)
        (void)staff_enter(d->person,
                          "invoice %s %s --date %s --due %s --customer %s --name '%s' --phone %s "
                          "%s --policy %s --class commercial --currency USD",
                          debt_number(debt), money_text(d->minor), date_text(d->issued_day),
                          date_text(d->due_day), customer_number(d->person), name_of(d->person),
                          phone_of(d->person), address_options(d->person),
                          d->product == PLEDGE ? "pledges" : "us-commercial");
    else if (d->told_due_day != d->due_day && is_open(debt))
        (void)staff_record(d->person, "due %s %s", debt_number(debt), date_text(d->due_day));
    if (d->voided.since != 0 && d->voided.told == 0)
        (void)staff_record(d->person, "void %s", debt_number(debt));
}

static void send_commands(void)
{
    EACH_PERSON (p)
        if (world->person[p].changed == world->now &&
            world->debt[world->person[p].debt[0]].billed.told != 0)
            (void)staff_enter(p, "customer change %s %s", customer_number(p), address_options(p));
    EACH_DEBT (d)
        send_invoice(d);
    EACH_TRANSACTION (t)
        if (t->kind == CREDIT_MEMO && t->booked != 0 && t->made.told == 0)
            (void)staff_enter(
                t->person, "credit %s %s --reason returned_goods --ref CM-%d --date %s",
                debt_number(t->debt), money_text(t->minor), check_number(t), date_text(this_day()));
}

void books_deliver(void)
{
    const struct setup *setup = &world->setup;

    keep_books();
    if (setup->route == ROUTE_UPLOADS) {
        clients_upload(this_day() == 0);
        return;
    }
    if (setup->route == ROUTE_LISTS) {
        if (this_day() < actors->books_away_until || (setup->weekly && weekday_of(this_day()) != 0))
            return;
        if (world->list_day + 1 < actors->books_away_until) /* the first one after an absence */
            world->person[0].last_event = world->now;
        drop_list();
    }
    if (setup->route == ROUTE_COMMANDS)
        send_commands();
    /* The office cannot record what a connection has now, and it may change again meanwhile. */
    if (setup->route != ROUTE_CONNECTION || !has_condition(IS(STALLED) | IS(WRONG_CLOCK)))
        tell_books();
}

/* ---- what waits for staff ---- */

void books_note_problems(const struct tl_json *problems)
{
    const char *said_now = problems != NULL ? text(problems, "") : "";
    const char *list = format("open-%s.csv", date_text(world->list_day));
    /* Of several failed files, the routine names only the first. */
    const bool of_list = (strstr(said_now, list) != NULL ||
                          access(format(MEMBER "/in/failed/lists/%s", list), F_OK) == 0) &&
                         actors->allowed_list_day != world->list_day;
    const bool waits =
        of_list || strstr(said_now, "changes to protected debts") != NULL ||
        (has_condition(IS(CHANGE_WAITS)) && strstr(said_now, "the books do not answer") != NULL);

    actors->write_backs_wait = strstr(said_now, "answer Same") != NULL;
    actors->changes_wait_since = !waits                            ? 0
                                 : actors->changes_wait_since != 0 ? actors->changes_wait_since
                                                                   : world->now;
    world->marks = waits ? world->marks | IS(CHANGE_WAITS) : world->marks & ~IS(CHANGE_WAITS);
}

/* Staff look the payment up in the books. */
static void answer_write_back(const struct tl_json *row)
{
    const int debt = debt_named(text(row, "number"));
    const int day = day_named(text(row, "paid_on"));
    const bool of_equal =
        tl_json_has_str(row, "waits_for", "twin") || tl_json_has_str(row, "waits_for", "copy");

    trace("a write-back waits: %s", fields(row, "number paid_on ours_minor waits_for"));
    EACH_TRANSACTION_OF (t, world->debt[debt].person)
        if (t->debt == debt && is_left_to_office(t) && abs(t->day - day) <= 1) {
            /* One that the office wrote has no copy here: an equal payment is another. */
            const bool in_books =
                t->booked != 0 && (t->mark[0] == '\0' || (t->returned.since != 0 && !of_equal));

            t->shown_as_waiting = true;
            if (in_books ? t->returned.since == 0 || t->return_booked != 0
                         : strstr(text(row, "remedy"), "Write ours") != NULL)
                (void)command("connect answer books %s %s", text(row, "mark"),
                              in_books ? "same" : "write");
            return;
        }
}

static void allow_list(void)
{
    (void)command("reconcile list.csv --yes --allow-protected --allow-closing --as-of %s",
                  date_text(world->list_day));
    if (last_exit_code() != 0)
        breach(WAIT_NEVER_ENDS, 0, "a true list cannot be loaded: %s", said());
    actors->allowed_list_day = world->list_day;
    EACH (path, files(MEMBER "/in/failed/lists/*"))
        assert_int_equal(unlink(text(path, "")), 0);
}

/* A list says nothing of an invoice that is paid. */
static void note_moved_invoices(void)
{
    EACH_DEBT (debt) {
        struct debt *d = &world->debt[debt];

        if (d->moved_in == 0 && d->rebilled.told != 0 && day_at(d->rebilled.told) < this_day() &&
            d->told_open && !d->booked.unreadable && !has_condition(IN_DOUBT | IS(CHANGE_WAITS)))
            d->moved_in = world->now;
    }
}

void books_resolve(void)
{
    note_moved_invoices();
    if (actors->write_backs_wait)
        EACH (row, at(tally("connect write books"), "waiting"))
            answer_write_back(row);
    if (!has_condition(IS(CHANGE_WAITS)) ||
        this_day() < day_at(actors->changes_wait_since) + world->setup.delay)
        return;
    if (world->setup.route == ROUTE_CONNECTION)
        (void)command("connect poll books --allow-protected --allow-closing");
    else
        allow_list();
    /* What the waiting list said about a person reaches the ledger only now. */
    EACH_PERSON (p)
        if (day_at(world->person[p].last_money) >= day_at(actors->changes_wait_since))
            world->person[p].last_news = world->now;
    world->marks &= ~IS(CHANGE_WAITS);
    actors->changes_wait_since = 0;
}

/* Only a list of the lost period had an invoice that was paid or written off since.  The routine
 * may have loaded a newer one, so staff let the old one replace it, and enter what they typed. */
static void reload_lost_invoices(void)
{
    EACH_DEBT (d) {
        const int day = world->debt[d].listed_day;
        const char *path = format("list-%d.csv", day);

        if (day < day_at(actors->backed_up) || day > world->list_day || access(path, F_OK) != 0 ||
            tl_json_get(command("case show %s", debt_number(d)), "error") == NULL)
            continue;
        (void)command(
            "reconcile %s --yes --allow-older --allow-protected --allow-closing --as-of %s", path,
            date_text(day - 1));
        staff_give_money_again(actors->backed_up);
    }
}

void books_resend(void)
{
    if (world->setup.route == ROUTE_UPLOADS)
        clients_upload(true);
    if (world->setup.route == ROUTE_LISTS) {
        reload_lost_invoices();
        allow_list();
    }
}
