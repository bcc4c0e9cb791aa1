/* The routes by which a story reaches the member. */
#include "telling.h"

#include "call/say.h"
#include "cards/private.h"
#include "records/sightings.h"

#include <stdio.h>
#include <time.h>

#define OVERLAP_DAYS 3

const char *date_of_day(int day)
{
    return days_after(FIRST_DAY, day);
}

void mark(struct telling *t, int customer, enum mark what)
{
    t->marks[customer] |= 1u << what;
}

void show(const struct telling *t, int customer, const char *pattern, ...)
{
    va_list args;

    if (t->shown < 0 || (t->shown != CUSTOMERS && customer != CUSTOMERS && customer != t->shown))
        return;
    va_start(args, pattern);
    (void)printf("%s  %s\n", today() + 5, format_list(pattern, args));
    va_end(args);
}

void refused(struct telling *t, int customer, const char *what, const char *why)
{
    mark(t, customer, MARK_REFUSED);
    t->note(format("refused %s: %s", what, why));
}

const struct tl_json *attempt(struct telling *t, int customer, const struct tl_operation *operation,
                              enum teller teller, const char *members, struct tl_why *why)
{
    struct tl_arguments in = {.operation = operation, .by_program = teller == BY_PROGRAM};
    struct tl_sink *tree = tl_sink_tree();
    const struct tl_json *result = NULL;
    char json[1000];

    (void)snprintf(json, sizeof json, "{%s}", members);
    for (char *quote = json; (quote = strchr(quote, '\'')) != NULL;)
        *quote = '"';
    in.args = parse(json);
    *why = (struct tl_why){0};
    expect(tl_operation_check(&in, why) == TL_OK, "%s: %s", json, why->text);
    clock_tick();
    tl_say_quiet(t->shown < 0);
    if (tl_operation_run(member_workspace(), &in, tree, NULL, why) == TL_OK)
        result = kept(tl_json_keep(tl_sink_tree_value(tree)));
    tl_sink_free(tree);
    show(t, customer, "%s %s %s\n         -> %s", teller == BY_PROGRAM ? "API" : "staff",
         operation->name, members,
         result != NULL && t->shown >= 0
             ? list(at(result, "entries"), "number date amount_minor outcome ref same_as")
             : why->text);
    return result;
}

static void must(struct telling *t, int customer, const struct tl_operation *operation,
                 const char *members)
{
    struct tl_why why;

    if (attempt(t, customer, operation, BY_STAFF, members, &why) == NULL)
        refused(t, customer, operation->name, why.text);
}

/* ---- invoices ---- */

static void send_list(struct telling *t)
{
    const struct story *s = &t->s;
    const int on = t->today - 1;
    const char *csv = "Type,Number,Customer No,Customer,Date,Due Date,Open Balance\n";

    for (int i = 0; i < s->invoices; i++) {
        const struct invoice *v = &s->invoice[i];
        const struct customer *c = &s->customer[v->customer];
        const int64_t open = story_open(s, i, on);
        const char *name = open < 0 ? format("PMT-%d", 500 + i) : story_number(v, on);

        if (v->issued_on > on || open == 0)
            continue;
        append(csv, "%s,%s,%s,%s,%s,%s,%s\n", open < 0 ? "Payment" : "Invoice", name, c->number,
               c->name, date_of_day(v->issued_on), date_of_day(v->issued_on + 30), dollars(open));
        t->known_as[i] = open > 0 ? name : t->known_as[i];
        show(t, v->customer, "  listed %s %s", name, dollars(open));
    }
    /* An invoice that nobody pays, because an export without rows is no list. */
    append(csv, "Invoice,INV-9,C99,ZINNIA FARM,%s,%s,77777.77\n", date_of_day(-30), FIRST_DAY);
    show(t, CUSTOMERS, "list of %s", date_of_day(on));
    reconcile_file(0, csv, 1, "--yes --allow-closing");
    t->listed_on = on;
}

static void enter_invoice(struct telling *t, int invoice)
{
    const struct invoice *v = &t->s.invoice[invoice];
    const struct customer *c = &t->s.customer[v->customer];

    t->known_as[invoice] = story_number(v, t->today);
    must(t, v->customer, &tl_op_invoice,
         format("'number': '%s', 'customer': '%s', 'name': '%s', 'email': 'ap@example.com', "
                "'amount_minor': %" PRId64 ", 'currency': 'USD', 'date': '%s', 'due_on': '%s'",
                t->known_as[invoice], c->number, c->name, v->minor, date_of_day(v->issued_on),
                date_of_day(v->issued_on + 30)));
}

/* A firm with lists leaves all this to them. */
static void change_invoice(struct telling *t, struct event event)
{
    const struct invoice *v = &t->s.invoice[event.subject];

    if (t->s.habits.list_day != NEVER)
        return;
    if (event.kind == EVENT_REISSUE)
        must(t, v->customer, &tl_op_void, format("'case': '%s'", v->old_number));
    if (event.kind == EVENT_CREDIT)
        must(t, v->customer, &tl_op_credit,
             format("'case': '%s', 'amount_minor': %" PRId64, v->number, v->credit_minor));
    else
        enter_invoice(t, event.subject);
}

/* ---- the bank ---- */

static void send_bank_file(struct telling *t)
{
    const struct story *s = &t->s;
    const char *csv = "Date,Description,Amount\n";
    bool news = false;

    for (int day = t->banked_until - OVERLAP_DAYS; day < t->today; day++)
        for (const struct line *l = s->line; l < s->line + s->lines; l++) {
            if (l->on != day)
                continue;
            append(csv, "%s,%s,%s\n", date_of_day(day), l->text, dollars(l->minor));
            news = news || day >= t->banked_until;
            for (int i = 0; i < l->payments && day >= t->banked_until; i++)
                show(t, s->payment[l->payment[i]].customer, "bank %s %s %s (%d of %d)",
                     date_of_day(day), l->text, dollars(l->minor), i + 1, l->payments);
        }
    if (!news)
        return;
    t->banked_until = t->today;
    load_bank_file(t, csv);
}

/* ---- staff and programs ---- */

static const char *method_of(const struct payment *p)
{
    static const char *const words[] = {"check", "transfer", "transfer",
                                        "card",  "card",     "direct_debit"};

    return words[p->method];
}

static const char *target_of(const struct telling *t, const struct payment *p, int part)
{
    const char *invoice = part != WHOLE ? t->known_as[p->part[part].invoice] : NULL;

    return format("'%s': '%s', 'amount_minor': %" PRId64, invoice != NULL ? "case" : "customer",
                  invoice != NULL ? invoice : t->s.customer[p->customer].number,
                  part != WHOLE ? p->part[part].minor : p->minor);
}

/* Staff leave out what the form lets them leave out. */
static void type_payment(struct telling *t, int payment)
{
    struct story *s = &t->s;
    const struct payment *p = &s->payment[payment];
    const char *more = story_chance(s, 70) ? format(", 'date': '%s'", date_of_day(p->on)) : "";

    if (story_chance(s, 70))
        append(more, ", 'method': '%s'", method_of(p));
    if (story_chance(s, p->method == BY_CHECK ? 75 : 25)) {
        t->names[payment].typed_ref = format(p->method != BY_CHECK ? "T%d"
                                             : story_chance(s, 50) ? "CHK-%d"
                                                                   : "%d",
                                             p->check);
        append(more, ", 'ref': '%s'", t->names[payment].typed_ref);
    }
    if (p->in_order && story_chance(s, p->parts > 1 ? 60 : 20)) {
        enter_payment(t, payment, WHOLE, BY_STAFF, format("%s%s", target_of(t, p, WHOLE), more));
        return;
    }
    for (int i = 0; i < p->parts; i++)
        enter_payment(t, payment, i, BY_STAFF, format("%s%s", target_of(t, p, i), more));
}

static void send_payment(struct telling *t, int payment)
{
    const struct payment *p = &t->s.payment[payment];

    for (int i = 0; i < p->parts; i++)
        enter_payment(t, payment, i, BY_PROGRAM,
                      format("%s, 'date': '%s', 'ref': 'erp-%d-%d'", target_of(t, p, i),
                             date_of_day(t->s.habits.line_ids ? p->on : p->booked_on), payment, i));
}

/* Staff choose one payment among the customer's, although its reports may have been linked to two
 * equal ones.  The bank may have reversed it already. */
static void reverse_payment(struct telling *t, int payment)
{
    const struct payment *p = &t->s.payment[payment];
    const struct names *names = &t->names[payment];
    const char *done = "";

    for (int i = 0; i < names->count; i++) {
        const char *name = format("'%s'", names->name[i].text);

        if (names->name[i].teller != names->writer || strstr(done, name) != NULL)
            continue;
        append(done, "%s", name);
        enter_reversal(t, payment,
                       format("'customer': '%s', 'payment': %s, 'reason': 'bounced'",
                              t->s.customer[p->customer].number, name));
    }
}

/* While the payment waits in the inbox there is no credit, and staff leave the refund to the bank.
 */
static void refund_payment(struct telling *t, int payment)
{
    const struct payment *p = &t->s.payment[payment];
    struct tl_why why;

    if (attempt(t, p->customer, &tl_op_refund, BY_STAFF,
                format("'customer': '%s', 'amount_minor': %" PRId64 ", 'date': '%s'%s",
                       t->s.customer[p->customer].number, p->refund_minor,
                       date_of_day(p->refunded_on),
                       p->check % 2 == 0 ? format(", 'ref': 'R-%d'", payment) : ""),
                &why) == NULL &&
        t->s.habits.bank_every == 0)
        refused(t, p->customer, "a refund", why.text);
}

/* ---- cards: Stripe's own events, without its network and signatures ---- */

static enum tl_status is_live(const struct tl_processor *p, bool *live, struct tl_why *why)
{
    (void)p;
    (void)why;
    *live = true;
    return TL_OK;
}

static enum tl_status open_page(const struct tl_processor *p, const struct tl_card_order *order,
                                char url[TL_CARD_URL], char session[TL_CARD_NAME],
                                struct tl_why *why)
{
    (void)why;
    (void)snprintf(url, TL_CARD_URL, "%s/%s", p->pages, order->id);
    (void)snprintf(session, TL_CARD_NAME, "cs_%s", order->id);
    return TL_OK;
}

static bool is_signed(struct tl_bytes secret, const char *header, struct tl_bytes body,
                      int64_t now_s)
{
    (void)secret;
    (void)header;
    (void)body;
    return now_s > 0;
}

static const struct tl_processor *processor(void)
{
    static char pages[] = "https://pay.example";
    static char secret[] = "card.secret";
    static const struct tl_processor_kind kind = {.name = "stripe",
                                                  .is_live = is_live,
                                                  .page = open_page,
                                                  .is_signed = is_signed,
                                                  .read = tl_stripe_read};
    static const struct tl_processor made = {
        .kind = &kind, .pages = pages, .secret_file = {secret}};

    write_file(secret, "whsec_of_the_test\n");
    return &made;
}

static void card_event(const char *type, int64_t minor, const char *members)
{
    const char *body = format(
        "{\"object\": \"event\", \"livemode\": true, \"created\": %lld, \"type\": \"%s\", \"data\":"
        " {\"object\": {\"currency\": \"usd\", \"amount\": %" PRId64 ", %s}}}",
        (long long)time(NULL), type, minor, members);
    struct tl_why why = {0};

    clock_tick();
    expect(tl_card_event(member_workspace(), processor(), "", tl_bytes_str(body), &why) == TL_OK,
           "%s: %s", body, why.text);
}

static void pay_by_card(struct telling *t, int payment)
{
    const struct payment *p = &t->s.payment[payment];
    const struct tl_card_visit visit = {
        .key = format("%d", payment), .language = "en", .back_url = "", .quit_url = ""};
    struct tl_card_shares shares = {.count = (size_t)p->parts};
    struct tl_card_page page;
    struct tl_why why = {0};

    for (int i = 0; i < p->parts; i++) {
        assert_true(tl_unhex(shares.item[i].case_id.b, TL_ID_BYTES,
                             text(case_of(t->known_as[p->part[i].invoice]), "case")));
        shares.item[i].amount_minor = p->part[i].minor;
    }
    show(t, p->customer, "card %s", dollars(p->minor));
    if (tl_card_checkout(member_workspace(), processor(), &visit, &shares, &page, &why) != TL_OK) {
        refused(t, p->customer, "a card", why.text);
        return;
    }
    card_event("checkout.session.completed", p->minor,
               format("\"id\": \"cs_%s\", \"mode\": \"payment\", \"payment_intent\": \"pi_%d\", "
                      "\"client_reference_id\": \"%s\", \"payment_status\": \"paid\", "
                      "\"amount_total\": %" PRId64,
                      page.id, payment, page.id, p->minor));
    name_payment(t, payment, BY_PRODUCT, WHOLE, format(TL_CARD_PREFIX "%s", page.id));
}

static void charge_back(struct telling *t, int payment)
{
    show(t, t->s.payment[payment].customer, "chargeback");
    card_event("charge.dispute.funds_withdrawn", t->s.payment[payment].minor,
               format("\"id\": \"du_%d\", \"payment_intent\": \"pi_%d\"", payment, payment));
}

static void pay_out(struct telling *t, int line)
{
    card_event("payout.paid", t->s.line[line].minor,
               format("\"id\": \"po_%d\", \"arrival_date\": %lld", line, (long long)time(NULL)));
}

/* ---- debits ---- */

static void agree_on_debits(struct telling *t, int invoice)
{
    tally("plan %s --installments 4 --every week --first %s --grace 200", t->known_as[invoice],
          date_of_day(8));
    authorize(t->known_as[invoice], "");
}

static void send_debits(struct telling *t)
{
    const struct tl_json *run = tally("bank debit --out outbox");
    struct tl_json *sent = kept(tl_json_array());

    EACH (file, where(at(run, "files"), "new", "true"))
        read_debit_file(text(file, "path"), sent);
    EACH (debit, sent) {
        const struct tl_json *row = find(at(run, "debits"), "id", text(debit, "id"));
        int invoice = 0;
        int on = t->today;
        int payment;

        while (strcmp(t->s.invoice[invoice].number, text(row, "number")) != 0)
            invoice++;
        while (strcmp(date_of_day(on), text(row, "settle_on")) != 0)
            on++;
        payment = story_debit(&t->s, invoice, number(debit, "minor"), on);
        t->names[payment].debit = debit;
        name_payment(t, payment, BY_PRODUCT, WHOLE, text(debit, "id"));
        show(t, t->s.invoice[invoice].customer, "debit %s", fields(debit, "id minor day"));
    }
}

static void send_return_file(struct telling *t, int payment)
{
    show(t, t->s.payment[payment].customer, "return file");
    load_bank_file(t, returns(ANSWER(t->names[payment].debit, "R01")));
}

void tell(struct telling *t, struct event event)
{
    static void (*const about[])(struct telling *, int) = {[EVENT_PLAN] = agree_on_debits,
                                                           [EVENT_TYPED] = type_payment,
                                                           [EVENT_API] = send_payment,
                                                           [EVENT_CARD] = pay_by_card,
                                                           [EVENT_CHARGEBACK] = charge_back,
                                                           [EVENT_PAYOUT] = pay_out,
                                                           [EVENT_RETURN_FILE] = send_return_file,
                                                           [EVENT_REVERSAL] = reverse_payment,
                                                           [EVENT_REFUND] = refund_payment};

    if (event.kind == EVENT_LIST)
        send_list(t);
    else if (event.kind == EVENT_BANK)
        send_bank_file(t);
    else if (event.kind == EVENT_INBOX)
        work_inbox(t, false);
    else if (event.kind == EVENT_DEBITS)
        send_debits(t);
    else if (event.kind <= EVENT_CREDIT)
        change_invoice(t, event);
    else
        about[event.kind](t, event.subject);
}
