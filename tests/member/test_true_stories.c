/* True stories of invoices, payments, returns and refunds reach the member by a random set of
 * routes.  Nothing may count twice, and the answers must lead to the truth.
 *
 * TALLY_CASES sets the number of histories and with it TALLY_SEED sets the first firm.  Without it
 * the firms are always the same.  TALLY_HISTORY=F.C prints the steps of customer C of firm F, and
 * TALLY_HISTORY=F those of the whole firm. */
#include "telling.h"

#include <stdio.h>
#include <stdlib.h>

#define NOTES_MAX     300
#define NOTE_BYTES    130
#define EXAMPLES      8
#define MANY          2000
#define ANSWERED_MOST 22 /* percent */
#define LEFT_MOST     21
#define SETTLE_DAYS   16 /* after the last report: the lag, and a list after it */

static const char *const mark_words[MARKS] = {"ever had a question",
                                              "needed an answer",
                                              "left one (inbox not worked)",
                                              "counted twice at a time",
                                              "balance too low at a time",
                                              "wrong money collected",
                                              "wrong balance",
                                              "wrong invoice",
                                              "wrong fees",
                                              "wrong refunds",
                                              "a true report refused",
                                              "stuck in the inbox"};

static struct {
    struct note {
        char words[NOTE_BYTES];
        int times;
        uint64_t firm;
    } note[NOTES_MAX];
    int notes;
    uint64_t firm;
    int marked[MARKS];
    char examples[MARKS][EXAMPLES * 24];
    int histories, patient, payments, faulty;
    /* Histories and those with an answer, in firms that enter few payments, and nearly all. */
    int by_entering[2][2];
} seen;

/* ---- counting ---- */

/* Amounts, days and names would make each note another kind. */
static void note(const char *words)
{
    struct note *n = seen.note;
    char kind[NOTE_BYTES] = "";
    size_t len = 0;

    for (const char *at = words; *at != '\0' && len + 1u < sizeof kind;) {
        const size_t word = strcspn(at, " ");
        const bool varies = strcspn(at, "0123456789") < word;

        (void)snprintf(kind + len, sizeof kind - len, "%.*s ", varies ? 1 : (int)word,
                       varies ? "#" : at);
        len = strlen(kind);
        at += word + (at[word] == ' ');
    }
    while (n < seen.note + seen.notes && strcmp(n->words, kind) != 0)
        n++;
    if (n == seen.note + NOTES_MAX)
        return;
    seen.notes += n == seen.note + seen.notes;
    (void)memcpy(n->words, kind, sizeof kind);
    n->times++;
    n->firm = seen.firm;
}

static void count_marks(const struct telling *t)
{
    const struct habits *h = &t->s.habits;
    int *group = seen.by_entering[h->types >= 90 || h->sends == 100];

    seen.payments += t->s.payments;
    for (int c = 0; c < CUSTOMERS; c++) {
        seen.histories++;
        seen.patient += !h->prompt;
        seen.faulty += t->marks[c] >> MARK_TWICE != 0;
        group[0]++;
        group[1] += (int)(t->marks[c] >> MARK_ANSWERED & 1u);
        for (int m = 0; m < MARKS; m++)
            if ((t->marks[c] >> m & 1u) != 0 && seen.marked[m]++ < EXAMPLES)
                (void)snprintf(strchr(seen.examples[m], '\0'), 24, " %" PRIu64 ".%d", seen.firm,
                               c + 1);
    }
}

static int by_times(const void *a, const void *b)
{
    return ((const struct note *)b)->times - ((const struct note *)a)->times;
}

static void print_counts(void)
{
    qsort(seen.note, (size_t)seen.notes, sizeof seen.note[0], by_times);
    for (int i = 0; i < seen.notes; i++)
        (void)printf("%6d  %s(firm %" PRIu64 ")\n", seen.note[i].times, seen.note[i].words,
                     seen.note[i].firm);
    (void)printf("%d histories, %d payments, %d with a fault\n", seen.histories, seen.payments,
                 seen.faulty);
    for (int m = 0; m < MARKS; m++) {
        const int of = m == MARK_LEFT ? seen.patient : seen.histories;

        (void)printf("%6d %5.1f%%  %s%s\n", seen.marked[m],
                     of > 0 ? 100.0 * seen.marked[m] / of : 0.0, mark_words[m], seen.examples[m]);
    }
    (void)printf("%d histories are of firms that do not work the inbox\n", seen.patient);
    (void)printf(
        "needed an answer: %d of %d where nearly all payments are entered, else %d of %d\n",
        seen.by_entering[1][1], seen.by_entering[1][0], seen.by_entering[0][1],
        seen.by_entering[0][0]);
}

/* ---- the truth ---- */

struct figures {
    int64_t collected[CUSTOMERS + 1];
    int64_t net[CUSTOMERS + 1];
    int64_t fees[CUSTOMERS + 1];
    int64_t refunds[CUSTOMERS + 1];
    int64_t invoice[CUSTOMERS * PARTS_MAX + 1];
};

/* A credit's row of a list is numbered by its invoice.  The last place takes what is neither. */
static int invoice_of(const struct story *s, const char *name)
{
    int at = 0;

    if (strstr(name, "PMT-") != NULL)
        return (int)strtol(strstr(name, "PMT-") + 4, NULL, 10) - 500;
    while (at < s->invoices && strcmp(s->invoice[at].number, name) != 0 &&
           strcmp(s->invoice[at].old_number, name) != 0)
        at++;
    return at;
}

static int customer_of(const struct story *s, int invoice)
{
    return invoice < s->invoices ? s->invoice[invoice].customer : CUSTOMERS;
}

static struct figures ledger_figures(const struct story *s)
{
    struct figures f = {0};

    EACH (found, tally("query")) {
        const int invoice = invoice_of(s, text(found, "number"));

        f.net[customer_of(s, invoice)] += net_of(found);
        f.invoice[invoice] += net_of(found);
    }
    EACH (row, tally("report payments --since %s", date_of_day(-30))) {
        const int customer = customer_of(s, invoice_of(s, text(row, "invoice")));

        if (tl_json_has_str(row, "kind", "payment") || tl_json_has_str(row, "kind", "return"))
            f.collected[customer] += number(row, "gross_minor");
        if (tl_json_has_str(row, "kind", "refund"))
            f.refunds[customer] -= number(row, "gross_minor");
        if (tl_json_get(row, "fee_minor") != NULL)
            f.fees[customer] += number(row, "fee_minor");
    }
    return f;
}

static void differs(struct telling *t, int customer, enum mark what, int64_t found, int64_t truth)
{
    mark(t, customer, what);
    show(t, customer, "FAULT (%s) of C%d: %s, and not %s", mark_words[what], customer + 1,
         dollars(found), dollars(truth));
}

/* Reports lag, so this only bounds what the ledger has by all that has happened. */
static void check_bounds(struct telling *t)
{
    const struct story *s = &t->s;
    const struct figures found = ledger_figures(s);
    struct figures bound = {0};

    for (int i = 0; i < s->invoices; i++)
        if (t->known_as[i] != NULL)
            bound.net[s->invoice[i].customer] +=
                s->invoice[i].minor -
                (s->invoice[i].credited_on <= t->today ? s->invoice[i].credit_minor : 0);
    for (const struct payment *p = s->payment; p < s->payment + s->payments; p++) {
        bound.collected[p->customer] += p->on <= t->today ? p->minor : 0;
        bound.net[p->customer] -= p->on <= t->today ? p->minor : 0;
    }
    for (int c = 0; c < CUSTOMERS; c++)
        if (found.collected[c] > bound.collected[c])
            differs(t, c, MARK_TWICE, found.collected[c], bound.collected[c]);
        else if (found.net[c] < bound.net[c])
            differs(t, c, MARK_TOO_LOW, found.net[c], bound.net[c]);
}

static struct figures true_figures(const struct story *s)
{
    struct figures f = {0};

    for (int i = 0; i < s->invoices; i++) {
        f.invoice[i] = story_open(s, i, NEVER - 1);
        f.net[s->invoice[i].customer] += f.invoice[i];
    }
    for (const struct payment *p = s->payment; p < s->payment + s->payments; p++) {
        f.collected[p->customer] += p->reported && p->returned_on == NEVER ? p->minor : 0;
        f.refunds[p->customer] += p->refund_minor;
        f.fees[p->customer] += s->habits.bank_every != 0 ? p->fee_minor + p->return_fee_minor : 0;
    }
    return f;
}

/* A payout does not say how its fee divides among its payments. */
static void pool_terminal_fees(const struct story *s, struct figures *f)
{
    int64_t all = 0;

    for (int c = 0; c < CUSTOMERS; c++)
        all += s->customer[c].method == BY_TERMINAL ? f->fees[c] : 0;
    for (int c = 0; c < CUSTOMERS; c++)
        f->fees[c] = s->customer[c].method == BY_TERMINAL ? all : f->fees[c];
}

/* The processor's fee may stay unknown, but what is known of it is no more than it kept. */
static void allow_card_fees(const struct story *s, const struct figures *found,
                            struct figures *truth)
{
    int64_t left = 0;

    for (const struct payment *p = s->payment; p < s->payment + s->payments; p++)
        left += p->method == BY_CARD ? story_card_fee(p) : 0;
    for (int c = 0; c < CUSTOMERS; c++) {
        const int64_t more = found->fees[c] - truth->fees[c];

        if (s->customer[c].method != BY_CARD || more < 0 || more > left)
            continue;
        truth->fees[c] += more;
        left -= more;
    }
}

static void check_end(struct telling *t)
{
    const struct story *s = &t->s;
    struct figures found = ledger_figures(s);
    struct figures truth = true_figures(s);

    pool_terminal_fees(s, &found);
    pool_terminal_fees(s, &truth);
    allow_card_fees(s, &found, &truth);
    for (int c = 0; c < CUSTOMERS; c++) {
        if (found.collected[c] != truth.collected[c])
            differs(t, c, MARK_COLLECTED, found.collected[c], truth.collected[c]);
        if (found.net[c] != truth.net[c])
            differs(t, c, MARK_BALANCE, found.net[c], truth.net[c]);
        if (found.refunds[c] != truth.refunds[c])
            differs(t, c, MARK_REFUNDS, found.refunds[c], truth.refunds[c]);
        if (found.fees[c] != truth.fees[c])
            differs(t, c, MARK_FEES, found.fees[c], truth.fees[c]);
    }
    for (int i = 0; i < s->invoices; i++) {
        const int c = s->invoice[i].customer;

        if (found.net[c] == truth.net[c] && found.invoice[i] != truth.invoice[i])
            differs(t, c, MARK_INVOICE, found.invoice[i], truth.invoice[i]);
    }
    look_at_inbox(t, MARK_STUCK);
}

/* ---- telling ---- */

static void tell_day(struct telling *t)
{
    struct story *s = &t->s;
    const struct habits *h = &s->habits;
    struct event todays[CUSTOMERS * 8];
    int events = 0;

    go(date_of_day(t->today), 12);
    if (t->today % 14 == 13)
        tally("day close --until %s", ago(1));
    if (h->list_day != NEVER && (t->today == 0 || t->today % 7 == h->list_day))
        todays[events++].kind = EVENT_LIST;
    if (h->bank_every != 0 && t->today % 7 < 5 && t->today % 7 % h->bank_every == 0)
        todays[events++].kind = EVENT_BANK;
    if (h->prompt && t->today % 7 == 4)
        todays[events++].kind = EVENT_INBOX;
    for (const struct event *e = s->event; e < s->event + s->events; e++)
        if (e->on == t->today && e->kind == EVENT_CARD)
            tell(t, *e); /* nobody can enter it before it is made */
        else if (e->on == t->today)
            todays[events++] = *e;
    while (events > 0) {
        const int next = story_between(s, 0, --events);

        tell(t, todays[next]);
        todays[next] = todays[events];
    }
    if (t->today % 14 == 4 && t->today > 7 && t->today <= s->last_on + 7)
        check_bounds(t);
}

static void show_truth(const struct telling *t)
{
    const struct story *s = &t->s;

    for (const struct payment *p = s->payment; p < s->payment + s->payments; p++)
        show(t, p->customer, "TRUTH C%d paid %s for %s%s on %s, method %d, check %d%s%s",
             p->customer + 1, dollars(p->minor), s->invoice[p->part[0].invoice].number,
             p->parts > 1 ? " and more" : "", date_of_day(p->on), (int)p->method, p->check,
             p->returned_on != NEVER ? format(", returned %s", date_of_day(p->returned_on)) : "",
             p->refunded_on != NEVER ? format(", refund %s", date_of_day(p->refunded_on)) : "");
    if (t->shown < 0)
        return;
    EACH (row, tally("bank list"))
        EACH (share, at(row, "shares"))
            show(t, customer_of(s, invoice_of(s, text(share, "number"))), "REGISTER %s: %s",
                 fields(row, "date amount_minor text state reason"),
                 fields(share, "number amount_minor payment"));
    EACH (row, tally("report payments --since %s", date_of_day(-30)))
        show(t, customer_of(s, invoice_of(s, text(row, "invoice"))), "LEDGER %s",
             fields(row, "day invoice kind gross fee reference routes"));
}

static void tell_firm(uint64_t firm, int shown)
{
    struct telling *t = calloc(1, sizeof *t);

    assert_non_null(t);
    member_start((struct member_plan){.policy = PLAIN_POLICY, .first_day = "2070-05-01"});
    tally("debit setup ach " ACH);
    story_make(&t->s, seen.firm = firm);
    t->shown = shown;
    t->note = note;
    t->listed_on = -NEVER;
    for (t->today = 0; t->today <= t->s.last_on + SETTLE_DAYS; t->today++)
        tell_day(t);
    t->today--;
    if (!t->s.habits.prompt)
        look_at_inbox(t, MARK_LEFT);
    check_bounds(t);
    work_inbox(t, true);
    check_end(t);
    show_truth(t);
    count_marks(t);
    free(t);
    assert_int_equal(member_teardown(NULL), 0);
}

static uint64_t setting(const char *name, uint64_t otherwise)
{
    const char *value = getenv(name);

    return value != NULL ? strtoull(value, NULL, 10) : otherwise;
}

/* Among fewer histories, the share of questions depends too much on which firms they are. */
static void check_questions(void)
{
    if (seen.histories < MANY)
        return;
    expect(seen.marked[MARK_ANSWERED] * 100 <= ANSWERED_MOST * seen.histories, "too many answers");
    expect(seen.marked[MARK_LEFT] * 100 <= LEFT_MOST * seen.patient, "too many questions are left");
}

static void every_story_ends_with_the_truth(void **state)
{
    const uint64_t firms = (setting("TALLY_CASES", 100) + CUSTOMERS - 1u) / CUSTOMERS;
    const uint64_t seed = getenv("TALLY_CASES") != NULL ? setting("TALLY_SEED", 1) : 1;
    const char *history = getenv("TALLY_HISTORY");
    char *customer = NULL;

    (void)state;
    if (history != NULL) {
        const uint64_t firm = strtoull(history, &customer, 10);

        tell_firm(firm, *customer == '.' ? (int)strtol(customer + 1, NULL, 10) - 1 : CUSTOMERS);
        return;
    }
    print_message("first firm %" PRIu64 "\n", seed);
    for (uint64_t firm = seed; firm < seed + firms; firm++)
        tell_firm(firm, -1);
    print_counts();
    expect(seen.faulty == 0, "%d histories have a fault", seen.faulty);
    check_questions();
}

int main(void)
{
    const struct CMUnitTest tests[] = {MEMBER_TEST(every_story_ends_with_the_truth)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
