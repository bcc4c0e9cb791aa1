/* Reverses a payment as a mistake, and posts it on the named invoices, both on its own day. */
#include "move_payment.h"

#include "booked.h"

#include "base/mem.h"
#include "base/tell.h"
#include "records/register.h"
#include "workspace/customer_holds.h"
#include "workspace/known_payments.h"

#include "tl/listing.h"

struct payment_move {
    struct tl_action_session a; /* a debt's share is what it gets */
    const char *name;
    struct tl_known_payment whole;
    int64_t *had; /* by each debt */
    struct tl_sighting row[TL_ROUTES];
    size_t rows;
    const char *where; /* it goes, for the message */
};

static size_t place_of(const struct tl_action_session *a, const struct tl_id *id)
{
    size_t at = 0;

    while (at < a->debts && memcmp(a->debt[at].c.id.b, id->b, TL_ID_BYTES) != 0)
        at++;
    return at;
}

/* False: there is no such payment that may move. */
static bool load(struct payment_move *m, const struct tl_id *case_id)
{
    struct tl_action_session *a = &m->a;
    struct tl_paid_parts parts = {.count = 0};
    size_t at;

    tl_act_load(a, "n.customer = (SELECT customer FROM name WHERE case_id = ?)",
                TL_ID_TEXT(case_id));
    if (a->status == TL_OK && a->customer != NULL)
        tl_act_load_related(a, a->customer, case_id);
    if (a->status != TL_OK || place_of(a, case_id) == a->debts || m->name[0] == '\0')
        return false;
    m->had = tl_mem_new(a->debts, sizeof *m->had);
    a->currency = a->debt[place_of(a, case_id)].c.currency;
    tl_paid_parts_load(&parts, a->ws,
                       &(struct tl_paid_query){
                           .from_on = TL_DATE_MIN, .case_id = case_id, .customer = a->customer});
    at = tl_paid_parts_find(&parts, case_id, m->name);
    if (at < parts.count && strcmp(parts.part[at].name, m->name) == 0) {
        m->whole = parts.part[at].known;
        m->whole.minor = 0;
    }
    for (size_t i = 0; i < parts.count && m->whole.routes != 0; i++) {
        const struct tl_paid_part *part = &parts.part[i];

        if (!tl_paid_parts_belong(part, &parts.part[at]) || place_of(a, &part->case_id) == a->debts)
            continue;
        m->had[place_of(a, &part->case_id)] = part->known.minor;
        m->whole.minor += part->known.minor;
    }
    tl_paid_parts_free(&parts);
    return m->whole.minor > 0 && m->whole.kind == TL_KNOWN_RECORDED && m->whole.returned_on == 0;
}

/* It lies on no invoice, and that debt was written off. */
static bool recovers(const struct payment_move *m, size_t to)
{
    const struct tl_case *c = &m->a.debt[to].c;

    for (size_t i = 0; i < m->a.debts; i++)
        if (m->had[i] > 0 && m->a.debt[i].c.principal_charged_minor != 0)
            return false;
    return tl_case_net(c) == 0 && c->written_off_minor >= m->whole.minor;
}

/* Gives what the invoices cannot take. */
static int64_t divide(struct payment_move *m, const struct tl_id *invoice, size_t invoices)
{
    struct tl_action_session *a = &m->a;
    int64_t left = m->whole.minor;

    for (size_t i = 0; i < invoices; i++) {
        const size_t at = place_of(a, &invoice[i]);
        int64_t room;

        if (at == a->debts || a->debt[at].c.currency != a->currency || a->debt[at].share > 0)
            continue;
        room = recovers(m, at) ? left : tl_case_net(&a->debt[at].c) + m->had[at];
        a->debt[at].share = room < 0 ? 0 : room < left ? room : left;
        left -= a->debt[at].share;
    }
    return left;
}

/* The payment is on no other invoice than these. */
static bool is_in_place(const struct payment_move *m, const struct tl_id *invoice, size_t invoices)
{
    for (size_t at = 0; at < m->a.debts; at++) {
        bool named = m->had[at] == 0;

        for (size_t i = 0; i < invoices && !named; i++)
            named = memcmp(invoice[i].b, m->a.debt[at].c.id.b, TL_ID_BYTES) == 0;
        if (!named)
            return false;
    }
    return true;
}

/* Why it must stay; or NULL. */
static const char *obstacle_of(const struct payment_move *m)
{
    /* The books can only leave a recovery unapplied, and lists allow for that. */
    for (size_t i = 0; i < m->a.debts; i++)
        if (m->a.debt[i].share == m->whole.minor && recovers(m, i))
            return NULL;
    if (tl_route_of_name(m->name) != TL_ROUTES)
        return "a person has assigned it";
    for (size_t i = 0; i < m->a.debts; i++) {
        const struct tl_case *c = &m->a.debt[i].c;

        if (m->had[i] > 0 && c->deal != TL_DEAL_NONE)
            return "an arrangement counts on it";
        if (m->had[i] + m->a.debt[i].share > 0 && tl_listing_sums(c).listed_on >= m->whole.on)
            return "a list has stated these balances since";
    }
    return NULL;
}

/* ---- the records ---- */

/* Keeps one row of each route, with all of its fee. */
static void take_row(struct payment_move *m, const struct tl_sighting *s)
{
    struct tl_sighting *row = m->row;

    while (row < m->row + m->rows && row->route != s->route)
        row++;
    if (row < m->row + m->rows) {
        row->fee_minor += s->fee_minor;
        return;
    }
    m->row[m->rows++] = *s;
    row->id = tl_mem_copy(s->id, strlen(s->id));
    row->reference = tl_mem_copy(s->reference, strlen(s->reference));
    row->deposit = tl_mem_copy(s->deposit, strlen(s->deposit));
}

static void put_rows(const struct payment_move *m, struct tl_sighting row)
{
    const struct tl_action_session *a = &m->a;

    row.payment = a->ref;
    row.linked = true;
    for (size_t i = 0; i < a->debts; i++) {
        if (a->debt[i].share == 0)
            continue;
        row.case_id = a->debt[i].c.id;
        row.gross_minor = a->debt[i].share;
        tl_sighting_put(a->records->db, &row);
        row.fee_minor = row.received_minor = 0;
    }
}

/* The new rows come before the entries, so that no route can take the payment for one it lacks. */
static void copy_sightings(struct payment_move *m)
{
    struct tl_action_session *a = &m->a;

    tl_db_begin(a->records->db);
    for (size_t i = 0; i < a->debts; i++)
        if (m->had[i] > 0)
            TL_SIGHTINGS_WHERE (s, a->records->db,
                                "case_id = ? AND payment = ? AND kind = 'payment'",
                                TL_VALUES(TL_ID_TEXT(&a->debt[i].c.id), m->name))
                take_row(m, s);
    for (size_t i = 0; i < m->rows; i++)
        put_rows(m, m->row[i]);
    a->status = tl_records_commit(a->records->db, a->why);
}

static void drop_old(struct payment_move *m)
{
    struct tl_action_session *a = &m->a;
    const char *entry = NULL;

    for (size_t i = 0; i < m->rows; i++)
        entry = m->row[i].route == TL_ROUTE_BANK ? m->row[i].id : entry;
    tl_db_begin(a->records->db);
    for (size_t i = 0; i < a->debts; i++) {
        if (entry != NULL && a->debt[i].share > 0)
            tl_register_add_link(a->records, entry, &a->debt[i].c.id, a->ref, a->debt[i].share);
    }
    for (size_t i = 0; i < a->debts; i++) {
        if (m->had[i] > 0)
            tl_sightings_drop_payment(a->records->db, &a->debt[i].c.id, m->name);
        if (m->had[i] > 0 && entry != NULL)
            tl_register_drop_link(a->records, entry, &a->debt[i].c.id, m->name);
    }
    a->status = tl_records_commit(a->records->db, a->why);
}

/* ---- the ledger ---- */

static void add_steps(struct payment_move *m)
{
    struct tl_action_session *a = &m->a;

    a->on = m->whole.on;
    TL_FORMAT(a->ref, "%.*s" TL_MOVED_SUFFIX, (int)(sizeof a->ref - sizeof TL_MOVED_SUFFIX),
              m->name);
    for (size_t i = 0; i < a->debts; i++) {
        struct tl_act_step step = {.debt = i, .type = TL_ENTRY_PAYMENT_REVERSAL};

        TL_COPY(step.ref, m->name);
        if (m->had[i] > 0)
            tl_act_add(a, step,
                       &(struct tl_body_reversal){.payment = tl_bytes_str(m->name),
                                                  .reason = TL_REVERSAL_ERROR});
    }
    for (size_t i = 0; i < a->debts; i++)
        if (a->debt[i].share > 0)
            tl_act_add(a, (struct tl_act_step){.debt = i, .type = TL_ENTRY_PAYMENT},
                       &(struct tl_body_payment){.amount_minor = a->debt[i].share,
                                                 .method = (uint8_t)m->whole.method});
    for (size_t i = 0; i < a->steps; i++)
        if (a->step[i].bytes == NULL)
            tl_act_fail(a, TL_ERR_CONFLICT, NULL, "one of its references is taken");
}

static void move(struct payment_move *m)
{
    struct tl_action_session *a = &m->a;

    add_steps(m);
    if (a->status == TL_OK)
        copy_sightings(m);
    tl_act_send(a);
    for (size_t i = 0; i < a->steps; i++)
        if (a->step[i].outcome == TL_STEP_DENIED)
            tl_act_fail(a, TL_ERR_REFUSED, NULL, "the contract denied an entry on '%s': %s",
                        a->debt[a->step[i].debt].number, a->step[i].reason);
    if (a->status == TL_OK)
        drop_old(m);
    if (a->status != TL_OK)
        return;
    tl_inform(tl_workspace_listener(a->ws), NULL, "the payment '%s' has moved %s, as '%s'", m->name,
              m->where, a->ref);
    tl_customer_holds_extend(a->ws); /* a paid invoice may be open again */
}

static void finish(struct payment_move *m)
{
    struct tl_workspace *ws = m->a.ws;
    const struct tl_why *why = m->a.why;

    if (tl_act_free(&m->a) != TL_OK)
        tl_warn(tl_workspace_listener(ws), NULL,
                "cannot move the payment '%s' to other invoices; check their balances: %s", m->name,
                why->text);
    for (size_t i = 0; i < m->rows; i++) {
        tl_mem_free((void *)m->row[i].id);
        tl_mem_free((void *)m->row[i].reference);
        tl_mem_free((void *)m->row[i].deposit);
    }
    tl_mem_free(m->had);
}

void tl_move_payment(struct tl_workspace *ws, const struct tl_id *case_id, const char *payment,
                     const struct tl_id *invoice, size_t invoices)
{
    static const struct tl_target target = {.name = ""};
    struct payment_move m = {.name = payment, .where = "to the invoices that are named now"};
    struct tl_why why = {0};

    tl_act_open(&m.a, ws, &target, &why);
    if (load(&m, case_id) && !is_in_place(&m, invoice, invoices)) {
        const char *obstacle =
            divide(&m, invoice, invoices) > 0 ? "the named invoices owe less" : obstacle_of(&m);

        if (obstacle == NULL)
            move(&m);
        else
            tl_warn(tl_workspace_listener(ws), NULL,
                    "the payment '%s' stays on other invoices than are named now, because %s",
                    payment, obstacle);
    }
    finish(&m);
}

/* ---- making room ---- */

/* It keeps what its invoices still need, and the rest goes to the oldest undisputed ones.
 * Gives what they cannot take. */
static int64_t divide_again(struct payment_move *m, size_t at, bool leaves)
{
    struct tl_action_session *a = &m->a;
    struct tl_id *invoice = tl_mem_new(a->debts, sizeof *invoice);
    size_t count = 0;
    int64_t left;

    for (int had = 1; had >= 0; had--)
        for (size_t i = 0; i < a->debts; i++) {
            const struct tl_case *c = &a->debt[i].c;

            if ((m->had[i] > 0) == had && !(leaves && i == at) && c->owner == a->debt[at].c.owner &&
                (had || (tl_act_owes(&a->debt[i]) && c->disputes.count == 0)))
                invoice[count++] = c->id;
        }
    left = divide(m, invoice, count);
    tl_mem_free(invoice);
    return left;
}

void tl_move_payment_aside(struct tl_workspace *ws, const struct tl_id *case_id)
{
    static const struct tl_target target = {.name = ""};
    char name[TL_ACT_REF] = "";
    struct payment_move m = {.name = name, .where = "on, because another one names its invoice"};
    struct tl_why why = {0};

    TL_FIRST_ROW (
        row, ws->records.db,
        "SELECT payment FROM sighting WHERE case_id = ? AND kind = 'payment' GROUP BY payment"
        " HAVING max(CASE WHEN route = 'bank' THEN 0 ELSE named END) = 0 AND"
        " min(CASE WHEN route = 'bank' THEN 1 ELSE linked END) = 0 ORDER BY max(day) DESC, "
        "payment",
        TL_VALUES(TL_ID_TEXT(case_id)))
        tl_cell_copy(name, TL_ACT_REF, tl_row_cell(row, "payment"));
    if (name[0] == '\0')
        return;
    tl_act_open(&m.a, ws, &target, &why);
    if (load(&m, case_id)) {
        const size_t at = place_of(&m.a, case_id);

        if (divide_again(&m, at, false) == 0 && m.a.debt[at].share < m.had[at] &&
            obstacle_of(&m) == NULL)
            move(&m);
    }
    finish(&m);
}

/* ---- an invoice that goes to another customer ---- */

/* What no invoice needs becomes credit on the newest debt.  False: the payment has to stay. */
static bool divide_off(struct payment_move *m, size_t at, int64_t open_minor)
{
    struct tl_action_session *a = &m->a;
    const struct tl_case *from = &a->debt[at].c;
    const int64_t left = divide_again(m, at, true);

    if (m->had[at] > open_minor - from->principal_charged_minor + from->paid_minor)
        return false;
    for (size_t i = a->debts; i-- > 0;) {
        const struct tl_case *c = &a->debt[i].c;

        if (i == at || c->owner != from->owner || c->currency != from->currency ||
            c->written_off_minor > 0 || !tl_listing_follows(c))
            continue;
        a->debt[i].share += left;
        return true;
    }
    return false;
}

void tl_move_payments_off(struct tl_workspace *ws, const struct tl_id *case_id, int64_t open_minor)
{
    static const struct tl_target target = {.name = ""};
    struct tl_json *names = tl_json_array();

    TL_FEW_ROWS (row, ws->records.db,
                 "SELECT payment FROM sighting WHERE case_id = ? AND kind = 'payment' GROUP BY"
                 " payment HAVING max(CASE WHEN route = 'books' THEN 0 ELSE named END) = 0 AND"
                 " min(CASE WHEN route IN ('staff', 'api', 'bank') THEN linked ELSE 1 END) = 0"
                 " ORDER BY max(day) DESC, payment",
                 TL_VALUES(TL_ID_TEXT(case_id)))
        tl_json_add(names, tl_json_text(tl_row_bytes(row, "payment")));
    TL_EACH_ITEM (name, names) {
        struct payment_move m = {.name = tl_json_chars(name),
                                 .where = "to its payer's other debts, because its invoice leaves"};
        struct tl_why why = {0};

        tl_act_open(&m.a, ws, &target, &why);
        if (load(&m, case_id) && divide_off(&m, place_of(&m.a, case_id), open_minor))
            move(&m);
        finish(&m);
    }
    tl_json_free(names);
}
