/* A clerk who knows the truth, and answers only in the ways that the product offers. */
#include "telling.h"

#include "call/say.h"

#include "tl/bank.h"

#define ANSWERS_MAX 6
#define TRIES_MAX   2 /* an answer may bring an earlier entry back to the inbox */

static bool is_field(const struct tl_why *why, const char *field)
{
    return why->field != NULL && strcmp(why->field, field) == 0;
}

/* Commands would spend a tenth of the test's time on writing and reading JSON. */
static const struct tl_json *entries(bool all)
{
    struct tl_sink *sink = tl_sink_tree();
    struct tl_why why = {0};
    const struct tl_json *rows;

    expect((all ? tl_bank_list(member_workspace(), &(struct tl_bank_list_request){0}, sink, &why)
                : tl_bank_inbox(member_workspace(), sink, &why)) == TL_OK,
           "%s", why.text);
    rows = kept(tl_json_keep(tl_sink_tree_value(sink)));
    tl_sink_free(sink);
    return rows;
}

/* ---- which of the ledger's payments is which ---- */

void name_payment(struct telling *t, int payment, enum teller teller, int part, const char *name)
{
    struct names *n = &t->names[payment];

    assert_true(n->count < NAMES_MAX);
    n->name[n->count].teller = teller;
    n->name[n->count].part = part;
    n->name[n->count++].text = name;
}

static bool is_named(const struct telling *t, int payment, const char *name)
{
    for (int i = 0; i < t->names[payment].count; i++)
        if (strcmp(t->names[payment].name[i].text, name) == 0)
            return true;
    return false;
}

const char *recorded_as(struct telling *t, int payment, int part, enum teller teller)
{
    const struct names *n = &t->names[payment];
    const char *names = "";

    for (int i = 0; i < n->count; i++)
        if (n->name[i].teller != teller &&
            (part == WHOLE || n->name[i].part == WHOLE || n->name[i].part == part) &&
            strstr(format("%s,", names), format(",%s,", n->name[i].text)) == NULL)
            append(names, ",%s", n->name[i].text);
    return names + (names[0] == ',');
}

/* A return file has other words than the statement, but the debit's id.  Spending that a later
 * receipt brings into the inbox has only a remark, in parentheses. */
static const struct line *line_of(const struct telling *t, const struct tl_json *entry)
{
    const char *words = tl_json_get_str(entry, "text");
    const int64_t minor = number(entry, "amount_minor");

    for (const struct line *l = t->s.line; l < t->s.line + t->s.lines; l++)
        if (l->minor == minor && strcmp(date_of_day(l->on), text(entry, "date")) == 0 &&
            (strcmp(l->text, words) == 0 || (minor < 0 && words[0] == '(')))
            return l;
    for (const struct line *l = t->s.line; l < t->s.line + t->s.lines; l++)
        if (l->kind == LINE_RETURN && t->names[l->payment[0]].debit != NULL &&
            strstr(text(entry, ""), text(t->names[l->payment[0]].debit, "id")) != NULL)
            return l;
    fail_at(__FILE__, __LINE__, "the story has no line %s", text(entry, ""));
}

static int part_on(const struct telling *t, const struct payment *p, const char *number)
{
    for (int i = 0; i < p->parts; i++) {
        const struct invoice *v = &t->s.invoice[p->part[i].invoice];

        if (strcmp(v->number, number) == 0 || strcmp(v->old_number, number) == 0)
            return i;
    }
    return WHOLE;
}

/* The line's payment that a share stands for, or -1. */
static int payment_of(const struct telling *t, const struct line *l, const struct tl_json *share)
{
    int found = -1;
    int best = 0;

    for (int i = 0; i < l->payments; i++) {
        const struct payment *p = &t->s.payment[l->payment[i]];
        /* All that one entry posts has one name. */
        const int weight = strncmp(text(share, "payment"), "bank1-", 6) != 0 ? 4 : 0;
        const int score = 1 + weight * is_named(t, l->payment[i], text(share, "payment")) +
                          2 * (part_on(t, p, text(share, "number")) != WHOLE) +
                          (p->minor == number(share, "amount_minor"));

        if (strcmp(t->s.customer[p->customer].number, text(share, "customer")) == 0 &&
            score > best) {
            best = score;
            found = l->payment[i];
        }
    }
    return found;
}

static void forget_bank_names(struct names *n)
{
    int left = 0;

    for (int i = 0; i < n->count; i++)
        if (n->name[i].teller != BY_BANK)
            n->name[left++] = n->name[i];
    n->count = left;
}

void read_register(struct telling *t)
{
    if (t->banked_until == 0)
        return;
    for (int i = 0; i < t->s.payments; i++)
        forget_bank_names(&t->names[i]);
    EACH (entry, entries(true)) {
        if (number(entry, "amount_minor") < 0 || tl_json_has_str(entry, "state", "waiting"))
            continue;
        EACH (share, at(entry, "shares")) {
            const int payment = payment_of(t, line_of(t, entry), share);

            if (payment >= 0 && strncmp(text(share, "payment"), "bank1-", 6) == 0)
                name_payment(t, payment, BY_BANK,
                             part_on(t, &t->s.payment[payment], text(share, "number")),
                             text(share, "payment"));
        }
    }
}

static bool is_listed(const struct telling *t, const struct payment *p)
{
    const int first_list_on = p->booked_on + (t->listed_on - p->booked_on) % 7;

    return p->booked_on <= t->listed_on && p->return_booked_on > first_list_on;
}

/* ---- a payment that is entered ---- */

/* "": it is no question. */
static const char *answer_to(struct telling *t, int payment, int part, enum teller teller,
                             const struct tl_why *why)
{
    const char *names;

    if (is_field(why, "in_list"))
        return is_listed(t, &t->s.payment[payment]) ? "'in_list': true" : "'in_list': false";
    if (!is_field(why, "same_as") && !is_field(why, "again"))
        return "";
    read_register(t);
    names = recorded_as(t, payment, part, teller);
    return names[0] != '\0' ? format("'same_as': '%s'", names) : "'again': true";
}

void enter_payment(struct telling *t, int payment, int part, enum teller teller,
                   const char *members)
{
    const int customer = t->s.payment[payment].customer;
    struct names *names = &t->names[payment];
    const struct tl_json *result;
    struct tl_why why;

    while ((result = attempt(t, customer, &tl_op_pay, teller, members, &why)) == NULL) {
        const char *answer = answer_to(t, payment, part, teller, &why);

        if (answer[0] == '\0' || strstr(members, answer) != NULL) {
            refused(t, customer, "a payment", why.text);
            return;
        }
        mark(t, customer, MARK_ASKED);
        mark(t, customer, MARK_ANSWERED);
        t->note(format("entering a payment: %s, answered %.*s", why.field,
                       is_field(&why, "in_list") ? 20 : (int)strcspn(answer, ":"), answer));
        append(members, ", %s", answer);
    }
    EACH (entry, at(result, "entries")) {
        const char *name =
            tl_json_get_chars(entry, tl_json_get(entry, "same_as") != NULL ? "same_as" : "ref");

        if (name != NULL)
            name_payment(t, payment, teller, part, name);
        if (tl_json_get(entry, "same_as") == NULL || !names->written)
            names->writer = teller;
        names->written = names->written || tl_json_get(entry, "same_as") == NULL;
    }
}

static bool bank_has_reversed(const struct telling *t, int payment)
{
    EACH (entry, where(entries(true), "date", date_of_day(t->s.payment[payment].returned_on)))
        if (line_of(t, entry)->kind == LINE_RETURN && line_of(t, entry)->payment[0] == payment)
            return tl_json_has_str(entry, "state", "posted");
    return false;
}

void enter_reversal(struct telling *t, int payment, const char *members)
{
    const int customer = t->s.payment[payment].customer;
    struct tl_why why;

    if (attempt(t, customer, &tl_op_pay_reverse, BY_STAFF, members, &why) != NULL)
        return;
    if (is_field(&why, "again")) {
        mark(t, customer, MARK_ASKED);
        mark(t, customer, MARK_ANSWERED);
        t->note("entering a reversal: again");
        if (bank_has_reversed(t, payment) ||
            attempt(t, customer, &tl_op_pay_reverse, BY_STAFF, format("%s, 'again': true", members),
                    &why) != NULL)
            return;
    }
    if (strstr(why.text, "reversed") == NULL)
        refused(t, customer, "a reversal", why.text);
}

/* ---- the inbox ---- */

static void mark_line(struct telling *t, const struct line *l, enum mark what)
{
    for (int i = 0; i < l->payments; i++)
        mark(t, t->s.payment[l->payment[i]].customer, what);
}

static void show_line(const struct telling *t, const struct line *l, const char *words)
{
    for (int i = 0; i < l->payments && (i == 0 || t->shown != CUSTOMERS); i++)
        show(t, t->s.payment[l->payment[i]].customer, "%s", words);
}

void load_bank_file(struct telling *t, const char *content)
{
    const struct tl_bank_request request = {
        .files = (const char *[]){write_file("bank.txt", content)}, .file_count = 1};
    struct tl_sink *sink = tl_sink_tree();
    struct tl_why why = {0};

    clock_tick();
    tl_say_quiet(t->shown < 0);
    expect(tl_bank(member_workspace(), &request, sink, &why) == TL_OK, "%s", why.text);
    EACH (entry, where(at(tl_sink_tree_value(sink), "entries"), "state", "waiting"))
        mark_line(t, line_of(t, entry), MARK_ASKED);
    tl_sink_free(sink);
}

static const char *const kinds[] = {"receipt", "deposit",     "terminal's payout",
                                    "payout",  "debit batch", "return",
                                    "refund",  "other money"};

/* What there was to tell a line's payments by, besides the line. */
static const char *evidence_of(struct telling *t, const struct line *l)
{
    for (int i = 0; i < l->payments; i++)
        if (recorded_as(t, l->payment[i], WHOLE, BY_BANK)[0] == '\0')
            return t->s.habits.list_day != NEVER ? "listed" : "only at the bank";
    return "entered";
}

/* A history counts under the first entry that it has left. */
static void note_left(struct telling *t, const struct line *l, const struct tl_json *entry)
{
    for (int i = 0; i < l->payments; i++) {
        const int customer = t->s.payment[l->payment[i]].customer;

        if ((t->marks[customer] >> MARK_LEFT & 1u) == 0)
            t->note(format("left a %s (%s): %s", kinds[l->kind], evidence_of(t, l),
                           text(entry, "reason")));
        mark(t, customer, MARK_LEFT);
    }
}

void look_at_inbox(struct telling *t, enum mark what)
{
    EACH (entry, entries(false)) {
        if (what == MARK_LEFT)
            note_left(t, line_of(t, entry), entry);
        mark_line(t, line_of(t, entry), what);
        mark_line(t, line_of(t, entry), MARK_ASKED);
        if (what == MARK_STUCK)
            t->note(format("stuck: %s", text(entry, "reason")));
    }
}

static bool assign(struct telling *t, const struct line *l,
                   const struct tl_bank_assign_request *request, struct tl_why *why)
{
    struct tl_sink *sink = tl_sink_tree();
    const char *targets = "";
    enum tl_status status;

    clock_tick();
    tl_say_quiet(t->shown < 0);
    *why = (struct tl_why){0};
    status = tl_bank_assign(member_workspace(), request, sink, why);
    for (size_t i = 0; i < request->target_count; i++)
        append(targets, " %s=%s", request->targets[i].name,
               dollars(request->targets[i].amount_minor));
    if (t->shown >= 0)
        show_line(
            t, l,
            format("assign%s candidate=%u same_as=%s again=%d listed=%d\n         -> %s", targets,
                   (unsigned)request->candidate, request->same_as != NULL ? request->same_as : "",
                   request->again, (int)request->listed,
                   status == TL_OK ? list(tl_sink_tree_value(sink), "date state result reason")
                                   : why->text));
    tl_sink_free(sink);
    return status == TL_OK;
}

/* The checks that one deposit has posted have one name, and differ by their invoices. */
static bool is_share_of(const struct telling *t, int payment, const struct tl_json *share)
{
    const struct names *n = &t->names[payment];
    const int part = part_on(t, &t->s.payment[payment], text(share, "number"));

    for (int i = 0; i < n->count; i++)
        if (strcmp(n->name[i].text, text(share, "payment")) == 0 &&
            (n->name[i].teller != BY_BANK || n->name[i].part == part))
            return true;
    return false;
}

/* The candidate that has just the line's payments, as the ledger knows them; or 0. */
static uint32_t true_candidate(const struct telling *t, const struct line *l,
                               const struct tl_json *entry)
{
    uint32_t place = 0;
    int64_t gross = 0;

    for (int i = 0; i < l->payments; i++)
        gross += t->s.payment[l->payment[i]].minor;
    EACH (candidate, at(entry, "candidates")) {
        bool fits = sum(at(candidate, "shares"), "amount_minor") == gross;

        place++;
        EACH (share, at(candidate, "shares")) {
            const int payment = payment_of(t, l, share);

            fits = fits && payment >= 0 && is_share_of(t, payment, share);
        }
        if (fits)
            return place;
    }
    return 0;
}

struct division {
    struct tl_bank_target target[HELD_MAX * PARTS_MAX];
    struct tl_bank_assign_request request;
    bool listed; /* some of the new money */
};

static void add_target(struct division *d, const char *name, int64_t minor)
{
    size_t at = 0;

    while (at < d->request.target_count && strcmp(d->target[at].name, name) != 0)
        at++;
    d->request.target_count += at == d->request.target_count;
    d->target[at].name = name;
    d->target[at].amount_minor += minor;
}

/* A route's report may stand for an equal payment that another line holds.  `taken` has the
 * product's refusals of such names, and that money is then assigned to its invoices. */
static void divide(struct telling *t, const struct line *l, const char *taken, struct division *d)
{
    const char *known = "";

    d->request.targets = d->target;
    for (int i = 0; i < l->payments; i++) {
        const struct payment *p = &t->s.payment[l->payment[i]];
        const char *customer = t->s.customer[p->customer].number;
        const char *names = recorded_as(t, l->payment[i], WHOLE, BY_BANK);

        /* Its reports may have been linked to two equal payments, but the line holds only one. */
        if (p->parts == 1)
            names = format("%.*s", (int)strcspn(names, ","), names);
        if (p->parts == 1 &&
            strstr(format("%s,", known), format(",%s:%s,", customer, names)) != NULL)
            names = ""; /* two of its checks were taken for one */
        if (strstr(taken, format("'%s:%.*s'", customer, (int)strcspn(names, ","), names)) != NULL)
            names = "";
        /* The reports of two equal checks may have been linked to one payment, which is only one.
         */
        if (strstr(format("%s,", known), format(",%s:%s,", customer, names)) != NULL)
            names = "";
        for (const char *rest = names; *rest != '\0'; rest += *rest == ',') {
            append(known, ",%s:%.*s", customer, (int)strcspn(rest, ","), rest);
            rest += strcspn(rest, ",");
        }
        for (int k = 0; k < p->parts && names[0] == '\0'; k++)
            add_target(d, t->known_as[p->part[k].invoice], p->part[k].minor);
        d->listed = d->listed || (names[0] == '\0' && is_listed(t, p));
        d->request.fee.minor += p->fee_minor;
    }
    d->request.same_as = known[0] != '\0' ? known + 1 : NULL;
    if (d->request.target_count == 0)
        d->request.fee.minor = 0;
}

static bool answer_credit(struct telling *t, const struct line *l, const struct tl_json *entry,
                          struct tl_why *why)
{
    struct division d = {
        .request = {.entry = text(entry, "entry"), .candidate = true_candidate(t, l, entry)}};

    const char *taken = "";

    if (d.request.candidate == 0)
        divide(t, l, taken, &d);
    for (int i = 0; i < ANSWERS_MAX; i++) {
        if (assign(t, l, &d.request, why))
            return true;
        if (is_field(why, "listed")) {
            d.request.listed = d.listed ? TL_PAY_LISTED_YES : TL_PAY_LISTED_NO;
        } else if (strstr(why->text, "without its bank entry") != NULL) {
            append(taken, "%s", why->text);
            d = (struct division){.request = {.entry = d.request.entry}};
            divide(t, l, taken, &d);
        } else if (is_field(why, "fee") && d.request.fee.minor == 0) {
            for (int k = 0; k < l->payments; k++)
                d.request.fee.minor += t->s.payment[l->payment[k]].fee_minor;
        } else if (is_field(why, "same_as") && d.request.target_count > 0 && !d.request.again) {
            d.request.again = true;
        } else {
            break;
        }
    }
    return false;
}

/* Asked which of the customer's payments came back, the clerk gives its names and invoices. */
static bool name_returned(struct telling *t, const struct line *l, const char *entry,
                          struct tl_why *why)
{
    const struct payment *p = &t->s.payment[l->payment[0]];
    const char *names = recorded_as(t, l->payment[0], WHOLE, BY_BANK);
    struct division d = {.request = {.entry = entry, .targets = d.target}};

    if (names[0] == '\0') {
        names = recorded_as(t, l->payment[0], WHOLE, BY_STAFF);
        for (int i = 0; i < p->parts; i++)
            add_target(&d, t->known_as[p->part[i].invoice], 0);
    } else {
        add_target(&d, t->s.customer[p->customer].number, 0);
    }
    d.request.same_as = p->parts == 1 ? format("%.*s", (int)strcspn(names, ","), names) : names;
    return names[0] != '\0' && assign(t, l, &d.request, why);
}

/* The payment's deposit has posted it together with another check for the same invoice. */
static bool name_bundle(struct telling *t, const struct line *l, const char *entry,
                        struct tl_why *why)
{
    const struct payment *p = &t->s.payment[l->payment[0]];
    const struct tl_bank_target invoice = {.name = t->known_as[p->part[0].invoice]};
    struct tl_bank_assign_request request = {
        .entry = entry, .targets = &invoice, .target_count = 1, .fee.minor = p->return_fee_minor};

    EACH (deposit, where(entries(true), "date", date_of_day(p->banked_on)))
        EACH (share, at(deposit, "shares")) {
            request.same_as = text(share, "payment");
            if (line_of(t, deposit)->kind == LINE_DEPOSIT && p->parts == 1 &&
                strncmp(request.same_as, "bank1-", 6) == 0 &&
                part_on(t, p, text(share, "number")) == 0 &&
                (number(share, "amount_minor") > p->minor ||
                 strchr(request.same_as + 6, '-') != NULL) &&
                assign(t, l, &request, why))
                return true;
        }
    return false;
}

static bool answer_money_out(struct telling *t, const struct line *l, const struct tl_json *entry,
                             struct tl_why *why)
{
    const struct payment *p = &t->s.payment[l->payment[0]];
    const struct tl_bank_target customer = {.name = t->s.customer[p->customer].number};
    struct tl_bank_assign_request request = {.entry = text(entry, "entry")};
    uint32_t place = 0;

    EACH (candidate, at(entry, "candidates")) {
        place++;
        if (l->kind == LINE_REFUND && strstr(text(candidate, "reason"), "refund") != NULL &&
            count(where(at(candidate, "shares"), "customer", customer.name)) > 0)
            request.candidate = place;
    }
    if (l->kind == LINE_RETURN)
        request.candidate = true_candidate(t, l, entry);
    if (request.candidate == 0 && l->kind == LINE_REFUND) {
        tally("bank aside %s --as recorded", request.entry); /* a list has taken the credit */
        return true;
    }
    if (request.candidate == 0 && name_bundle(t, l, request.entry, why))
        return true;
    if (request.candidate == 0) {
        request.targets = &customer;
        request.target_count = 1;
    }
    return assign(t, l, &request, why) ||
           (request.candidate == 0 && name_returned(t, l, request.entry, why));
}

static void answer(struct telling *t, const struct tl_json *entry, bool at_end)
{
    const struct line *l = line_of(t, entry);
    struct tl_why why;

    if (t->shown >= 0)
        show_line(t, l,
                  format("inbox %s\n         [%s]", fields(entry, "date amount_minor text reason"),
                         list(at(entry, "candidates"),
                              "shares.0.number shares.0.payment shares.1.number reason")));
    if (l->kind == LINE_OTHER || l->kind == LINE_PAYOUT || l->kind == LINE_BATCH) {
        tally("bank aside %s --as %s", text(entry, "entry"),
              l->kind == LINE_OTHER ? "other" : "recorded");
    } else if (!(l->minor > 0 ? answer_credit : answer_money_out)(t, l, entry, &why)) {
        if (at_end)
            t->note(format("refused an answer about a %s: %s", kinds[l->kind], why.text));
        return;
    }
    mark_line(t, l, MARK_ASKED);
    mark_line(t, l, MARK_ANSWERED);
    t->note(format("%s in the inbox: %s", kinds[l->kind], text(entry, "reason")));
}

static int times_in(const char *words, const char *word)
{
    int times = 0;

    for (const char *at = strstr(words, word); at != NULL; at = strstr(at + 1, word))
        times++;
    return times;
}

void work_inbox(struct telling *t, bool at_end)
{
    const char *tried = "";

    for (bool more = t->banked_until > 0; more;) {
        more = false;
        EACH (entry, entries(false)) {
            if (times_in(tried, text(entry, "entry")) == TRIES_MAX ||
                (!at_end && strstr(text(entry, "reason"), "leave it") != NULL))
                continue;
            append(tried, "%s ", text(entry, "entry"));
            if (line_of(t, entry)->kind == LINE_RETURN)
                read_register(t);
            answer(t, entry, at_end);
            more = true;
            break;
        }
    }
}
