/* Compares a typed payment with those that its route has yet to see, and records the sighting. */
#include "private.h"

#include "move_payment.h"

#include "base/mem.h"
#include "base/tell.h"
#include "records/paid_before.h"
#include "records/register.h"
#include "workspace/payment_sums.h"

#define TL_UNNAMED "unnamed" /* stands for a payment without a reference */

/* Parts in `order` that make a known payment. */
struct span {
    size_t from;
    size_t to;
};

struct sighting_query {
    struct tl_known_payment known[TL_KNOWN_MAX];
    struct span span[TL_KNOWN_MAX];
    size_t count;
    struct tl_payment_verdict verdict;
};

static size_t debt_of(const struct tl_action_session *a, const struct tl_paid_part *part)
{
    size_t at = 0;

    while (at < a->debts && memcmp(a->debt[at].c.id.b, part->case_id.b, TL_ID_BYTES) != 0)
        at++;
    return at;
}

static bool is_of(const struct tl_paid_part *part, enum tl_route route)
{
    return (part->known.routes >> route & 1u) != 0;
}

/* ---- the question ---- */

static int64_t owed_of(const struct tl_action_session *a)
{
    int64_t owed = 0;

    for (size_t i = 0; i < a->debts && owed < TL_AMOUNT_MAX; i++)
        owed += tl_act_owes(&a->debt[i]) ? tl_case_net(&a->debt[i].c) : 0;
    return owed;
}

static struct tl_payment_report report_of(const struct tl_action_session *a,
                                          const struct tl_pay_request *request, int64_t amount)
{
    const struct tl_target *target = a->target;
    const struct tl_case *c = &a->debt[0].c;
    /* What a list took off the invoice is still its own, until a payment explains it. */
    const int64_t asked =
        owed_of(a) - (a->whole || c->unexplained_minor > 0 ? 0 : c->unexplained_minor);

    return (struct tl_payment_report){
        .route = target->by_program ? TL_ROUTE_API : TL_ROUTE_STAFF,
        .method = request->method,
        .minor = amount,
        .check = target->ref != NULL && !target->automatic_ref
                     ? tl_check_number_of(target->ref, request->method)
                     : 0,
        .on = a->on,
        .billed_on = tl_act_billed_on(a, c),
        .unchecked = !tl_register_reaches(a->records, a->on - TL_FAR_DAYS),
        .has_id = target->ref != NULL,
        .owed = asked >= amount,
        .settles = asked == amount || owed_of(a) == amount || c->deal_minor == amount};
}

static void load(struct tl_act_sighted *s)
{
    struct tl_action_session *a = s->a;
    const bool far = s->request->same_as != NULL || a->target->ref != NULL;

    tl_paid_parts_load(&s->parts, a->ws,
                       &(struct tl_paid_query){.route = s->report.route,
                                               .from_on = far ? TL_DATE_MIN : a->on - TL_FAR_DAYS,
                                               .case_id = &a->debt[0].c.id,
                                               .customer = a->customer,
                                               .method = s->report.method,
                                               .currency = a->currency});
    if (a->status == TL_OK)
        a->status = tl_databases_status(a->book, a->records->db, a->why);
    s->order =
        (struct tl_paid_part **)tl_mem_new(s->parts.count + 1u, sizeof(struct tl_paid_part *));
    s->linked = tl_mem_new(s->parts.count + 1u, sizeof *s->linked);
    for (size_t i = 0; i < s->parts.count; i++)
        if (s->parts.part[i].currency == a->currency)
            s->order[s->count++] = &s->parts.part[i];
    TL_SORT(s->order, s->count, tl_paid_part_order);
}

static void add_known(const struct tl_act_sighted *s, struct sighting_query *q, struct span span,
                      bool divided)
{
    struct tl_known_payment known = tl_paid_parts_whole(s->order + span.from, span.to - span.from);

    if (q->count == TL_KNOWN_MAX || !tl_known_is_near(&known, s->report.on))
        return;
    known.divided = divided;
    known.tie = s->a->whole ? TL_TIED_NOT : TL_TIED_ELSEWHERE;
    for (size_t i = span.from; i < span.to && !s->a->whole; i++)
        if (debt_of(s->a, s->order[i]) == 0)
            known.tie = TL_TIED_BY_INVOICE;
    if (s->a->target->ref != NULL && strcmp(s->order[span.from]->name, s->a->target->ref) == 0 &&
        known.minor == s->report.minor && !s->a->target->automatic_ref &&
        known.tie != TL_TIED_ELSEWHERE)
        known.tie = TL_TIED_BY_REFERENCE;
    q->span[q->count] = span;
    q->known[q->count++] = known;
}

/* One check for several invoices may be typed whole, or for each.  The newest come first, in case
 * there are too many. */
static void ask(const struct tl_act_sighted *s, struct sighting_query *q)
{
    const int64_t owed = owed_of(s->a);

    if (!s->a->whole && owed > 0)
        q->known[q->count++] =
            (struct tl_known_payment){.kind = TL_KNOWN_OPEN, .minor = owed, .on = s->report.on};
    for (struct span span = {s->count, s->count}; span.to > 0; span.to = span.from) {
        span.from = span.to - 1u;
        while (span.from > 0 && tl_paid_parts_belong(s->order[span.from - 1u], s->order[span.from]))
            span.from--;
        add_known(s, q, span, span.to - span.from > 1);
        for (size_t i = span.from; i < span.to && span.to - span.from > 1; i++)
            if (s->a->whole || debt_of(s->a, s->order[i]) == 0)
                add_known(s, q, (struct span){i, i + 1u}, false);
    }
    tl_same_payment(&q->verdict, &s->report, q->known, q->count);
    for (size_t i = 0; i < q->count && q->verdict.kind == TL_PAYMENT_SAME; i++)
        if (tl_payment_fit_has(&q->verdict.fit[0], i) && q->known[i].kind == TL_KNOWN_RECORDED &&
            q->known[i].tie != TL_TIED_BY_REFERENCE &&
            tl_act_link_is_weak(s, q->span[i].from, q->span[i].to))
            q->verdict.kind = TL_PAYMENT_ASK;
}

/* ---- the answer ---- */

static void link_span(struct tl_act_sighted *s, struct span span)
{
    for (size_t i = span.from; i < span.to; i++) {
        s->linked_minor += s->linked[i] ? 0 : s->order[i]->known.minor;
        s->banked = s->banked || is_of(s->order[i], TL_ROUTE_BANK);
        s->linked[i] = true;
    }
}

/* The route that recorded it, as far as that can be told. */
static const char *source_of(const char *name, const struct tl_known_payment *known)
{
    static const char *const sources[TL_ROUTES] = {
        " from the bank", " from staff",  " from the API",   " by debit",
        " by card",       " from a file", " from the books", " from an agency"};
    size_t route = tl_route_of_name(name);
    const bool staff = (known->routes >> TL_ROUTE_STAFF & 1u) != 0;
    const bool api = (known->routes >> TL_ROUTE_API & 1u) != 0;

    if (route == TL_ROUTES && staff != api)
        route = staff ? TL_ROUTE_STAFF : TL_ROUTE_API;
    if (known->kind == TL_KNOWN_MEMBER)
        return tl_known_is_collection(known) ? sources[TL_ROUTE_AGENCY] : " from another member";
    return route < TL_ROUTES ? sources[route] : "";
}

static struct tl_json *candidate_of(const struct tl_act_sighted *s, const struct sighting_query *q,
                                    const struct tl_payment_fit *fit)
{
    struct tl_json *one = tl_json_object();
    struct tl_json *routes = tl_json_array();
    struct tl_known_payment all = {.minor = 0};
    TL_EMPTY_TEXT(names);
    char money[TL_MONEY_TEXT];

    for (size_t i = 0; i < q->count; i++) {
        if (!tl_payment_fit_has(fit, i) || q->known[i].kind == TL_KNOWN_OPEN)
            continue;
        tl_text_add(&names, "%s%s", names[0] != '\0' ? "," : "", s->order[q->span[i].from]->name);
        all = (struct tl_known_payment){.kind = q->known[i].kind,
                                        .minor = all.minor + q->known[i].minor,
                                        .routes = all.routes | q->known[i].routes,
                                        .on = q->known[i].on};
    }
    for (size_t route = 0; route < TL_ROUTES; route++)
        if ((all.routes >> route & 1u) != 0)
            tl_json_add(routes, tl_json_str(tl_route_names[route]));
    TL_TEXT(text, "%s on %s%s", tl_act_money(money, s->a, all.minor), TL_DATE(all.on),
            source_of(names, &all));
    TL_SET(one, TL_STR("same_as", names[0] != '\0' ? names : TL_UNNAMED),
           TL_STR("date", TL_DATE(all.on)), TL_INT("amount_minor", all.minor),
           TL_TREE("routes", routes), TL_STR("description", text));
    return one;
}

static void refuse(const struct tl_act_sighted *s, const struct sighting_query *q)
{
    char text[TL_WHY_MAX - 100u] = "";

    for (size_t i = 0; i < q->verdict.fits; i++) {
        struct tl_json *one = candidate_of(s, q, &q->verdict.fit[i]);

        tl_shorten_more(text, sizeof text, "%s'%s' (%s)", i > 0 ? ", or " : "",
                        tl_json_get_str(one, "same_as"), tl_json_get_str(one, "description"));
        if (s->request->candidates != NULL)
            tl_json_add(s->request->candidates, one);
        else
            tl_json_free(one);
    }
    tl_act_fail(s->a, TL_ERR_CONFLICT, "same_as",
                "nothing was recorded, because this may be the payment %s", text);
}

static void check_first_amounts(const struct tl_act_sighted *s)
{
    struct tl_action_session *a = s->a;

    for (size_t i = 0; i < a->debts; i++)
        if (tl_paid_before_holds(a->records->db, &a->debt[i].c.id, a->on, s->report.minor))
            tl_act_fail(a, TL_ERR_CONFLICT, "paid_before",
                        "nothing was recorded, because '%s' was imported later and partly paid; "
                        "its open amount should already allow for this payment",
                        a->debt[i].number);
}

static void link_or_refuse(struct tl_act_sighted *s)
{
    struct sighting_query *q = tl_mem_new(1, sizeof *q);
    char money[TL_MONEY_TEXT];

    ask(s, q);
    if (q->verdict.kind == TL_PAYMENT_TWIN)
        tl_act_fail(s->a, TL_ERR_CONFLICT, "again",
                    "'%s' already has a payment of %s on that day, so nothing was recorded",
                    tl_act_target_name(s->a), tl_act_money(money, s->a, s->report.minor));
    if (q->verdict.kind == TL_PAYMENT_ASK)
        refuse(s, q);
    if (q->verdict.kind == TL_PAYMENT_NEW)
        check_first_amounts(s);
    for (size_t i = 0; i < q->count && q->verdict.kind == TL_PAYMENT_SAME; i++)
        if (tl_payment_fit_has(&q->verdict.fit[0], i))
            link_span(s, q->span[i]);
    tl_mem_free(q);
}

static bool is_called(const struct tl_act_sighted *s, size_t at, struct tl_bytes name)
{
    const struct tl_paid_part *part = s->order[at];

    if (part->name[0] == '\0')
        return tl_bytes_eq(name, tl_bytes_str(TL_UNNAMED)) &&
               abs(part->known.on - s->report.on) <= TL_FAR_DAYS;
    return tl_bytes_eq(name, tl_bytes_str(part->name));
}

/* Of a payment for several invoices, it takes a part that has just the amount. */
static void link_named(struct tl_act_sighted *s, struct tl_bytes name)
{
    size_t part = s->count;
    bool found = false;

    for (size_t i = 0; i < s->count; i++)
        if (is_called(s, i, name) && s->order[i]->known.minor == s->report.minor &&
            (part == s->count || debt_of(s->a, s->order[i]) == 0))
            part = i;
    for (size_t i = 0; i < s->count; i++)
        if (is_called(s, i, name) && (part == s->count || part == i)) {
            link_span(s, (struct span){i, i + 1u});
            found = true;
        }
    if (!found)
        tl_act_fail(s->a, TL_ERR_NOT_FOUND, "same_as", "'%s' has no payment '%.*s'",
                    tl_act_target_name(s->a), (int)(name.len < 64 ? name.len : 64),
                    (const char *)name.ptr);
}

static void link_all_named(struct tl_act_sighted *s, const char *names)
{
    bool whole = false;

    for (size_t i = 0; i < s->count; i++) /* a reference may have a comma */
        whole = whole || strcmp(s->order[i]->name, names) == 0;
    for (const char *at = names; at != NULL;) {
        const size_t len = whole ? strlen(at) : strcspn(at, ",");

        link_named(s, tl_bytes(at, len));
        at = at[len] != '\0' ? at + len + 1u : NULL;
    }
}

/* ---- a request that comes again ---- */

/* One reference may be typed for each invoice of a check, and by each customer.  It is hashed,
 * because an erasure removes it. */
static void id_of(char out[TL_ACT_HEX], const struct tl_act_sighted *s, const char *ref)
{
    const struct tl_action_session *a = s->a;
    struct tl_hash hash;
    TL_TEXT(text, "%s\n%u\n%s", ref, (unsigned)a->debt[0].c.owner,
            a->whole ? a->customer : TL_ID_TEXT(&a->debt[0].c.id));

    /* Stored ids were made from at most 511 bytes. */
    tl_records_derive(&hash, tl_bytes(a->records->key.b, sizeof a->records->key.b), "sighting",
                      tl_bytes(text, strnlen(text, 511)));
    tl_hex(out, tl_bytes(hash.b, TL_ID_BYTES));
    if (a->target->ref == NULL)
        out[0] = '-';
}

static bool is_own_link(const struct tl_act_sighted *s, const struct tl_paid_part *part)
{
    char id[TL_ACT_HEX];

    if (part->own_id == NULL || !part->linked)
        return false;
    if (s->a->target->ref == NULL)
        return part->known.own_on == s->report.on && part->own_minor == s->report.minor &&
               part->own_id[0] == '-';
    id_of(id, s, s->a->target->ref);
    return strcmp(part->own_id, id) == 0;
}

static bool has_id(const struct tl_paid_part *part, const char *id)
{
    return id != NULL && part->own_id != NULL && strcmp(part->own_id, id) == 0;
}

/* `again` and `same_as` take an earlier link back, unless a part of that request was posted.
 * Anything else repeats it. */
static void find_own_link(struct tl_act_sighted *s)
{
    const char *id = NULL;
    char money[TL_MONEY_TEXT];
    int64_t typed = 0;
    bool posted = false;

    for (size_t i = 0; i < s->count; i++)
        id = is_own_link(s, s->order[i]) ? s->order[i]->own_id : id;
    for (size_t i = 0; i < s->count; i++)
        if (has_id(s->order[i], id)) {
            typed += s->order[i]->own_minor;
            posted = posted || !s->order[i]->linked;
        }
    if (id != NULL && !posted && (s->request->again || s->request->same_as != NULL))
        s->wrong = id;
    s->repeat = id != NULL && s->wrong == NULL && s->a->target->ref != NULL;
    for (size_t i = 0; i < s->count && s->repeat; i++)
        if (has_id(s->order[i], id))
            link_span(s, (struct span){i, i + 1u});
    if (s->repeat && s->request->again)
        tl_act_fail(s->a, TL_ERR_CONFLICT, "ref",
                    "a part of '%s' is on the ledger; reverse that first", s->a->target->ref);
    if (s->repeat && typed != s->report.minor)
        tl_act_fail(s->a, TL_ERR_CONFLICT, "ref", "reference '%s' is already recorded, for %s",
                    s->a->target->ref, tl_act_money(money, s->a, typed));
}

/* ---- the steps ---- */

static void add_steps(struct tl_act_sighted *s)
{
    struct tl_action_session *a = s->a;

    for (size_t i = 0; i < s->count && a->status == TL_OK; i++) {
        const struct tl_paid_part *part = s->order[i];
        struct tl_act_step step = {.type = TL_ENTRY_PAYMENT,
                                   .what = "payment",
                                   .debt = debt_of(a, part),
                                   .amount_minor = part->known.minor};
        char money[TL_MONEY_TEXT];

        if (!s->linked[i])
            continue;
        tl_warn(tl_workspace_listener(a->ws), "linked",
                "this is taken for the payment '%s' (%s on %s%s%s), so that it counts once",
                part->name, tl_act_money(money, a, part->known.minor), TL_DATE(part->known.on),
                source_of(part->name, &part->known),
                step.debt == a->debts ? ", on another invoice" : "");
        step.debt = step.debt < a->debts ? step.debt : 0;
        TL_COPY(step.same_as, part->name[0] != '\0' ? part->name : TL_UNNAMED);
        tl_act_add(a, step, NULL);
    }
}

void tl_act_sighted_open(struct tl_act_sighted *s, struct tl_action_session *a,
                         const struct tl_pay_request *request, int64_t amount)
{
    *s = (struct tl_act_sighted){
        .a = a, .request = request, .report = report_of(a, request, amount)};
    if (request->again && request->same_as != NULL)
        tl_act_fail(a, TL_ERR_USAGE, NULL, "a payment is either a recorded one or another one");
    if (a->status == TL_OK)
        load(s);
    if (a->status == TL_OK)
        find_own_link(s);
}

int64_t tl_act_sight(struct tl_act_sighted *s)
{
    struct tl_action_session *a = s->a;

    if (!s->repeat && s->request->same_as != NULL)
        link_all_named(s, s->request->same_as);
    else if (!s->repeat && !s->request->again)
        link_or_refuse(s);
    add_steps(s);
    if (s->linked_minor > 0)
        a->doubts[0] = '\0';
    return a->status != TL_OK || s->repeat || s->linked_minor > s->report.minor
               ? 0
               : s->report.minor - s->linked_minor;
}

/* ---- the records ---- */

/* The bank's entry had the net amount, so it has seen what is added now: that is its fee. */
static void add_fee(const struct tl_act_sighted *s, struct tl_sighting *row)
{
    for (size_t i = 0; i < s->count; i++)
        if (s->linked[i] && s->banked && tl_payment_is_fee(s->report.minor, s->linked_minor)) {
            row->fee_minor = row->gross_minor;
            tl_register_add_fee(s->a->records, &s->order[i]->case_id, s->order[i]->name, row);
            return;
        }
}

static void put_rows(const struct tl_act_sighted *s, struct tl_sighting row)
{
    const struct tl_action_session *a = s->a;
    int64_t left = s->report.minor;

    row.linked = true;
    for (size_t i = 0; i < s->count; i++) {
        if (!s->linked[i])
            continue;
        row.case_id = s->order[i]->case_id;
        row.payment = s->order[i]->name;
        row.gross_minor = s->order[i]->known.minor < left ? s->order[i]->known.minor : left;
        left -= row.gross_minor;
        tl_sighting_put(a->records->db, &row);
    }
    row.linked = false;
    for (const struct tl_act_step *step = a->step; step != NULL && step < a->step + a->steps;
         step++) {
        if (step->type != TL_ENTRY_PAYMENT || step->bytes == NULL)
            continue;
        row.case_id = a->debt[step->debt].c.id;
        row.payment = step->ref;
        row.gross_minor = step->amount_minor;
        add_fee(s, &row);
        tl_sighting_put(a->records->db, &row);
    }
}

/* The request names an invoice for one whole payment that went to the oldest ones, or that
 * the books have left unapplied because its invoice is written off. */
static void move_linked(const struct tl_act_sighted *s)
{
    const struct tl_paid_part *first;
    size_t at = 0;

    while (at < s->count && !s->linked[at])
        at++;
    if (at == s->count || s->a->whole || s->a->status != TL_OK)
        return;
    first = s->order[at];
    for (size_t i = 0; i < s->count; i++)
        if (s->linked[i] != tl_paid_parts_belong(first, s->order[i]) ||
            (s->linked[i] && s->order[i]->known.named && s->a->debt[0].c.written_off_minor == 0))
            return;
    tl_move_payment(s->a->ws, &first->case_id, first->name, &s->a->debt[0].c.id, 1);
}

/* It is written first: a row whose payment never came does no harm. */
void tl_act_sighted_keep(struct tl_act_sighted *s)
{
    struct tl_action_session *a = s->a;
    char id[TL_ACT_HEX];
    char ref[TL_ACT_REF];

    tl_act_ask(a);
    if (a->status != TL_OK || s->repeat)
        return;
    (void)memcpy(ref, a->ref, sizeof ref);
    /* A link leaves the debts as they are, and so also the name that follows from them. */
    for (size_t i = 0; i < s->count && a->target->ref == NULL; i++)
        if (s->linked[i])
            TL_FORMAT(ref, "%.12s-%lld", a->ref, (long long)s->order[i]->known.order);
    id_of(id, s, ref);
    tl_db_begin(a->records->db);
    if (s->wrong != NULL)
        tl_sighting_drop(a->records->db, s->report.route, s->wrong);
    put_rows(s, (struct tl_sighting){.route = s->report.route,
                                     .id = id,
                                     .day = s->report.on,
                                     .currency = a->currency,
                                     .reference = a->target->automatic_ref ? NULL : a->target->ref,
                                     .named = !a->whole});
    a->status = tl_why_wrap(a->why, tl_records_commit(a->records->db, a->why),
                            "cannot write the member's records, so nothing was recorded");
    move_linked(s);
}

void tl_act_sighted_free(struct tl_act_sighted *s)
{
    tl_paid_parts_free(&s->parts);
    tl_mem_free((void *)s->order);
    tl_mem_free(s->linked);
}
