/* Makes up a firm's habits, its customers, and their invoices and payments. */
#include "story.h"

#include "rows.h"

#include <stdio.h>

#define PICK(s, ...)                                                                               \
    ((const int[]){__VA_ARGS__})[gen_below(&(s)->gen, sizeof((int[]){__VA_ARGS__}) / sizeof(int))]
#define ADD(s, list, count)                                                                        \
    (assert_true((size_t)(s)->count < sizeof(s)->list / sizeof(s)->list[0]),                       \
     &(s)->list[(s)->count++])

bool story_chance(struct story *s, int percent)
{
    return (int)gen_below(&s->gen, 100) < percent;
}

int story_between(struct story *s, int least, int most)
{
    return least + (int)gen_below(&s->gen, (uint64_t)(most - least) + 1u);
}

static int workday(int day)
{
    return day % 7 >= 5 ? day + 7 - day % 7 : day;
}

static int later(struct story *s, int day, int least, int most)
{
    return workday(day + story_between(s, least, most));
}

void story_event(struct story *s, enum event_kind kind, int on, int subject)
{
    *ADD(s, event, events) = (struct event){kind, on, subject};
    s->last_on = on > s->last_on ? on : s->last_on;
}

const char *story_number(const struct invoice *invoice, int on)
{
    return invoice->reissued_on != NEVER && on < invoice->reissued_on ? invoice->old_number
                                                                      : invoice->number;
}

int64_t story_open(const struct story *s, int invoice, int on)
{
    const struct invoice *v = &s->invoice[invoice];
    int64_t open = v->minor - (v->credited_on <= on ? v->credit_minor : 0);

    for (const struct payment *p = s->payment; p < s->payment + s->payments; p++) {
        const bool stands = p->booked_on <= on && p->return_booked_on > on;

        for (int i = 0; i < p->parts && stands; i++)
            open -= p->part[i].invoice == invoice ? p->part[i].minor : 0;
        if (p->part[p->parts - 1].invoice == invoice && p->refunded_on <= on)
            open += p->refund_minor;
    }
    return open;
}

/* ---- the bank ---- */

/* A day has one line of each kind that is a sum. */
static struct line *bank_line(struct story *s, enum line_kind kind, int on, int64_t minor,
                              const char *text, const struct payment *p)
{
    struct line *line = NULL;
    bool twin = false;

    for (struct line *l = s->line; l < s->line + s->lines; l++) {
        if (l->on == on && l->kind == kind && kind >= LINE_DEPOSIT && kind <= LINE_BATCH)
            line = l;
        twin = twin || (l->on == on && strcmp(l->text, text) == 0);
    }
    if (line == NULL) {
        line = ADD(s, line, lines);
        *line = (struct line){.kind = kind, .on = on};
        (void)snprintf(line->text, sizeof line->text, "%s%s", text,
                       twin || s->habits.line_ids ? format(" ID:%d", 7000000 + 37 * s->lines) : "");
        if (kind == LINE_PAYOUT)
            story_event(s, EVENT_PAYOUT, on, s->lines - 1);
    }
    line->minor += minor;
    assert_true(line->payments < HELD_MAX);
    if (p != NULL)
        line->payment[line->payments++] = (int)(p - s->payment);
    s->last_on = on > s->last_on ? on : s->last_on;
    return line;
}

/* A payer may still cite an invoice that has been reissued. */
static const char *transfer_text(struct story *s, const struct payment *p)
{
    const struct customer *c = &s->customer[p->customer];
    const char *text = format("%s %s", p->method == BY_WIRE ? "WIRE IN" : "ACH CREDIT",
                              c->by_service ? "BILLPAY SERVICES" : c->name);
    const bool cites = story_chance(s, c->cites);

    for (int i = 0; i < p->parts && cites; i++)
        append(text, " %s",
               story_number(&s->invoice[p->part[i].invoice], story_chance(s, 30) ? 0 : p->on));
    return text;
}

static void deposit(struct story *s, struct payment *p)
{
    const int every = s->habits.deposit_every;

    if (every == 0) {
        p->banked_on = later(s, p->on, 0, 2);
        bank_line(
            s, LINE_RECEIPT, p->banked_on, p->minor,
            s->habits.line_ids ? format("REMOTE DEPOSIT CHECK %d", p->check) : "MOBILE DEPOSIT", p);
        return;
    }
    for (p->banked_on = p->on; (p->banked_on % 7 + 3) % every != 0;)
        p->banked_on++;
    p->banked_on = workday(p->banked_on);
    bank_line(s, LINE_DEPOSIT, p->banked_on, p->minor, "DEPOSIT", p);
}

static void reach_bank(struct story *s, struct payment *p)
{
    const int64_t card_fee = story_card_fee(p);

    p->banked_on = p->method == BY_CARD || p->method == BY_TERMINAL ? workday(p->on + 2) : p->on;
    if (p->method == BY_WIRE && story_chance(s, 50) && p->minor > 2500)
        p->fee_minor = PICK(s, 1500, 2000, 2500);
    if (p->method == BY_TERMINAL)
        p->fee_minor = card_fee;
    if (p->method == BY_CHECK)
        deposit(s, p);
    else if (p->method == BY_TERMINAL)
        bank_line(s, LINE_TERMINAL, p->banked_on, p->minor - card_fee, "MERCHANT SVCS DEP", p);
    else if (p->method == BY_CARD)
        bank_line(s, LINE_PAYOUT, p->banked_on, p->minor - card_fee, "STRIPE TRANSFER", p);
    else if (p->method == BY_DEBIT)
        bank_line(s, LINE_BATCH, p->on, p->minor, "ACH SETTLEMENT", p);
    else
        bank_line(s, LINE_RECEIPT, p->on, p->minor - p->fee_minor, transfer_text(s, p), p);
}

/* ---- payments ---- */

/* Gives the day of the last report by staff or a program, or NEVER. */
static int report(struct story *s, struct payment *p)
{
    const struct habits *h = &s->habits;
    const bool own = p->method == BY_CARD || p->method == BY_DEBIT;
    const int at = (int)(p - s->payment);
    const bool sent = story_chance(s, h->sends);
    const bool unseen = !own && !sent && h->bank_every == 0;
    const bool typed = story_chance(s, own ? h->types / 4 : h->types) ||
                       (unseen && (h->list_day == NEVER || story_chance(s, 80)));
    const int typed_on = later(s, p->on, 0, story_chance(s, 10) ? 10 : 3);
    const int sent_on = p->booked_on + story_between(s, 0, 1);

    p->reported = !unseen || typed;
    if (p->method == BY_CARD)
        story_event(s, EVENT_CARD, p->on, at);
    if (typed)
        story_event(s, EVENT_TYPED, typed_on, at);
    if (sent)
        story_event(s, EVENT_API, sent_on, at);
    if (!typed && !sent)
        return NEVER;
    return typed && (!sent || typed_on > sent_on) ? typed_on : sent_on;
}

static const char *return_text(struct story *s, const struct payment *p)
{
    const char *name = s->customer[p->customer].name;
    const char *const texts[] = {"RETURNED DEPOSITED ITEM", format("RETURNED CHECK %d", p->check),
                                 format("RETURNED ITEM %s", name), "DEPOSIT ADJUSTMENT"};

    return p->method == BY_DEBIT ? format("RETURNED ACH %s", name)
                                 : texts[PICK(s, 0, 0, 0, 1, 1, 2, 2, 3)];
}

static void bounce(struct story *s, struct payment *p, int entered_on)
{
    const int at = (int)(p - s->payment);
    const bool banked = s->habits.bank_every != 0;

    p->returned_on = later(s, p->banked_on, 2, p->method == BY_CARD ? 20 : 5);
    p->return_booked_on = later(s, p->returned_on, 0, s->habits.books_lag);
    if (p->return_booked_on < p->booked_on)
        p->return_booked_on = p->booked_on;
    if (p->method == BY_CARD) {
        story_event(s, EVENT_CHARGEBACK, p->returned_on, at);
        bank_line(s, LINE_OTHER, workday(p->returned_on + 2), -p->minor - 1500, "STRIPE TRANSFER",
                  p);
        return;
    }
    if (p->method == BY_CHECK && s->habits.fee_in_return && banked)
        p->return_fee_minor = 1200;
    bank_line(s, LINE_RETURN, p->returned_on, -p->minor - p->return_fee_minor, return_text(s, p),
              p);
    if (p->return_fee_minor == 0)
        bank_line(s, LINE_OTHER, p->returned_on, -1200, "RETURNED ITEM FEE", NULL);
    if (p->method == BY_DEBIT && story_chance(s, 50))
        story_event(s, EVENT_RETURN_FILE, p->returned_on, at);
    if (p->method == BY_CHECK && entered_on != NEVER && (!banked || story_chance(s, 70)))
        story_event(s, EVENT_REVERSAL,
                    later(s, entered_on >= p->returned_on ? entered_on + 1 : p->returned_on, 0, 3),
                    at);
}

static struct payment *happen(struct story *s, struct payment draft, bool may_bounce)
{
    static const int bounces[] = {[BY_CHECK] = 5, [BY_CARD] = 2, [BY_DEBIT] = 6};
    struct payment *p = ADD(s, payment, payments);
    int entered_on;

    *p = draft;
    p->customer = s->invoice[p->part[0].invoice].customer;
    p->method = s->customer[p->customer].method;
    p->minor = p->fee_minor = p->return_fee_minor = 0;
    for (int i = 0; i < p->parts; i++)
        p->minor += p->part[i].minor;
    p->check = p->check != 0 ? p->check : 2000 + 311 * p->customer + s->payments;
    p->returned_on = p->return_booked_on = p->refunded_on = NEVER;
    p->booked_on = later(s, p->on, 0, s->habits.books_lag);
    reach_bank(s, p);
    entered_on = report(s, p);
    if (may_bounce && story_chance(s, bounces[p->method]))
        bounce(s, p, entered_on);
    return p;
}

int story_debit(struct story *s, int invoice, int64_t minor, int on)
{
    const struct payment draft = {.part = {{invoice, minor}}, .parts = 1, .on = on};

    return (int)(happen(s, draft, true) - s->payment);
}

/* Most bounced checks are replaced.  False: it came back. */
static bool pay(struct story *s, struct payment draft)
{
    const struct payment *p = happen(s, draft, true);

    if (p->returned_on != NEVER && p->method == BY_CHECK && story_chance(s, 70)) {
        draft.on = later(s, p->return_booked_on, 4, 12);
        draft.in_order = false;
        happen(s, draft, false);
    }
    return p->returned_on == NEVER;
}

static void overpay(struct story *s, struct payment draft)
{
    int64_t excess = 100 * (int64_t)story_between(s, 5, 90);
    struct payment *p;

    if (story_chance(s, 50)) { /* the invoice is paid a second time */
        happen(s, draft, false);
        draft.on = later(s, draft.on, 5, 20);
        excess = draft.part[0].minor;
    } else {
        draft.part[0].minor += excess;
    }
    draft.in_order = false;
    p = happen(s, draft, false);
    if (!p->reported || story_chance(s, 25))
        return;
    p->refund_minor = excess;
    p->refunded_on = later(s, p->on, 14, 20);
    if (s->habits.bank_every == 0 || story_chance(s, 70))
        story_event(s, EVENT_REFUND, later(s, p->refunded_on, 0, 2), (int)(p - s->payment));
    if (story_chance(s, 50))
        bank_line(s, LINE_REFUND, later(s, p->refunded_on, 3, 9), -excess,
                  format("CHECK %d", 9000 + s->payments), p);
    else
        bank_line(s, LINE_REFUND, p->refunded_on, -excess,
                  format("ACH REFUND %s", s->customer[p->customer].name), p);
}

static void pay_short(struct story *s, struct payment draft)
{
    struct invoice *v = &s->invoice[draft.part[0].invoice];
    const int64_t rest = story_chance(s, 50) ? v->minor / 50 : v->minor * PICK(s, 1, 2, 3) / 10;

    draft.part[0].minor -= rest;
    if (!pay(s, draft))
        return;
    draft.on = later(s, draft.on, 7, 20);
    if (story_chance(s, 35)) {
        draft.part[0].minor = rest;
        draft.in_order = false;
        pay(s, draft);
    } else if (story_chance(s, 50)) {
        v->credit_minor = rest;
        v->credited_on = draft.on;
        story_event(s, EVENT_CREDIT, draft.on, draft.part[0].invoice);
    }
}

/* ---- customers ---- */

static int bill(struct story *s, int customer, int64_t minor, int issued_on)
{
    struct invoice *v = ADD(s, invoice, invoices);

    *v = (struct invoice){.customer = customer,
                          .minor = minor,
                          .issued_on = issued_on,
                          .reissued_on = NEVER,
                          .credited_on = NEVER};
    (void)snprintf(v->number, sizeof v->number, "INV-%d", 10400 + s->invoices);
    story_event(s, EVENT_INVOICE, issued_on > 0 ? issued_on : 0, s->invoices - 1);
    return s->invoices - 1;
}

static void reissue(struct story *s, int invoice, int paid_on)
{
    struct invoice *v = &s->invoice[invoice];
    const int least = v->issued_on > 0 ? v->issued_on + 1 : 1;

    v->reissued_on = story_between(s, least, paid_on - 1);
    (void)memcpy(v->old_number, v->number, sizeof v->number);
    (void)snprintf(v->number, sizeof v->number, "INV-%d", 10700 + invoice);
    story_event(s, EVENT_REISSUE, v->reissued_on, invoice);
}

/* A list has brought the invoice by then. */
static int pay_day(struct story *s, int issued_on)
{
    return later(s, issued_on > -7 ? issued_on + 10 : 3, 0, 25);
}

static int64_t any_amount(struct story *s)
{
    const int64_t dollars = story_between(s, 90, PICK(s, 600, 2000, 6000));

    return 100 * dollars + (story_chance(s, 50) ? story_between(s, 0, 99) : 0);
}

static void pay_weekly(struct story *s, int customer)
{
    const int64_t each = PICK(s, 5000, 10000, 10000, 15000, 20000, 25000);
    const int weeks = story_between(s, 3, 5);
    const int invoice = bill(s, customer, each * story_between(s, weeks, 8), -20);
    const int first = later(s, 3, 0, 10);

    if (s->customer[customer].method == BY_DEBIT) {
        s->invoice[invoice].minor = 4 * each;
        story_event(s, EVENT_PLAN, 1, invoice);
        return;
    }
    for (int week = 0; week < weeks; week++)
        pay(s, (struct payment){.part = {{invoice, each}},
                                .parts = 1,
                                .on = later(s, first + 7 * week, 0, 1),
                                .in_order = true});
}

/* False: the invoice is not simply paid off. */
static bool pay_one(struct story *s, struct payment draft)
{
    if (story_chance(s, 10))
        return false;
    if (story_chance(s, 7))
        pay_short(s, draft);
    else if (s->customer[s->invoice[draft.part[0].invoice].customer].method < BY_TERMINAL &&
             story_chance(s, 4))
        overpay(s, draft);
    else
        return pay(s, draft);
    return false;
}

static void pay_invoices(struct story *s, int customer)
{
    const int invoices = PICK(s, 1, 1, 1, 2, 2, 3, 4);
    const int64_t usual = story_chance(s, 25) ? s->price[story_between(s, 0, 3)] : 0;
    const bool together = invoices > 1 && story_chance(s, 35);
    struct payment draft = {.in_order = true};
    int issued_on = story_between(s, -28, -5);

    for (int i = 0; i < invoices; i++, issued_on += story_between(s, 3, 12)) {
        const int invoice = bill(s, customer, usual != 0 ? usual : any_amount(s), issued_on);
        const int on = pay_day(s, issued_on);

        draft.parts = together ? i + 1 : 1;
        draft.part[draft.parts - 1].invoice = invoice;
        draft.part[draft.parts - 1].minor = s->invoice[invoice].minor;
        draft.on = on > draft.on ? on : later(s, draft.on, 1, 7);
        if (story_chance(s, 4)) {
            reissue(s, invoice, draft.on);
            draft.in_order = false;
        }
        if (!together && !pay_one(s, draft))
            draft.in_order = false;
    }
    if (together)
        pay(s, draft);
}

static void add_customer(struct story *s, int at, bool cards, bool debits)
{
    static const char *const names[CUSTOMERS] = {
        "ALDER CAFE",    "BIRCH TOOLS",    "CEDAR DENTAL",  "DOGWOOD PRINT", "ELM ROOFING",
        "FIR LOGISTICS", "GINKGO YOGA",    "HAZEL BAKERY",  "IVY FLORIST",   "JUNIPER LAW",
        "KAPOK MARINE",  "LARCH PLUMBING", "MAPLE MOTORS",  "NUTMEG DELI",   "OAK ELECTRIC",
        "PINE CLINIC",   "QUINCE STUDIO",  "ROWAN FITNESS", "SPRUCE HOTEL",  "TEAK JOINERY"};
    struct customer *c = &s->customer[at];

    (void)snprintf(c->number, sizeof c->number, "C%d", at + 1);
    (void)snprintf(c->name, sizeof c->name, "%s", names[at]);
    c->method = story_chance(s, 50) ? BY_CHECK : BY_ACH;
    if (story_chance(s, 10))
        c->method = story_chance(s, 50) ? BY_WIRE : BY_TERMINAL;
    if (cards && story_chance(s, 20))
        c->method = BY_CARD;
    if (debits && story_chance(s, 20))
        c->method = BY_DEBIT;
    c->cites = PICK(s, 0, 50, 100, 100);
    c->by_service = story_chance(s, 10);
    if (c->method == BY_DEBIT || story_chance(s, 10))
        pay_weekly(s, at);
    else
        pay_invoices(s, at);
}

/* ---- the firm ---- */

static void add_other_money(struct story *s)
{
    bank_line(s, LINE_OTHER, 0, -1500, "MONTHLY SERVICE FEE", NULL);
    for (int week = 0; week < 7; week++) {
        bank_line(s, LINE_OTHER, later(s, 7 * week, 0, 4), -any_amount(s), "ACH DEBIT SUPPLY CO",
                  NULL);
        if (week % 4 == 0)
            bank_line(s, LINE_OTHER, 7 * week, -100 * (int64_t)PICK(s, 1000, 1500, 2400), "RENT",
                      NULL);
    }
    bank_line(s, LINE_OTHER, 28, story_between(s, 100, 999), "INTEREST PAID", NULL);
}

void story_make(struct story *s, uint64_t seed)
{
    struct habits *h = &s->habits;
    bool cards;
    bool debits;

    memset(s, 0, sizeof *s);
    s->gen = gen_seed(seed);
    h->list_day = story_chance(s, 70) ? story_between(s, 0, 4) : NEVER;
    h->bank_every = PICK(s, 0, 1, 3, 3, 7, 7, 7);
    h->types = PICK(s, 0, 50, 90, 100);
    h->sends = PICK(s, 0, 0, 0, 50, 100);
    h->deposit_every = PICK(s, 0, 0, 1, 3, 7);
    h->books_lag = PICK(s, 0, 2, 4);
    h->line_ids = story_chance(s, 50);
    h->fee_in_return = story_chance(s, 15);
    h->prompt = story_chance(s, 50);
    cards = story_chance(s, 40);
    debits = h->bank_every != 0 && story_chance(s, 25);
    for (size_t i = 0; i < sizeof s->price / sizeof s->price[0]; i++)
        s->price[i] = 2500 * (int64_t)story_between(s, 4, 40);
    for (int i = 0; i < CUSTOMERS; i++)
        add_customer(s, i, cards, debits);
    add_other_money(s);
    for (int day = 7; day < DEBITS_END && debits; day += 7)
        story_event(s, EVENT_DEBITS, day, 0);
}
