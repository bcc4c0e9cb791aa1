/* Reads a debt's authorization of automatic payments together with those of its plan. */
#include "authorization.h"

#include "store.h"

#include "base/mem.h"
#include "records/labels.h"
#include "reporting/table.h"

#include "tl/facets.h"
#include "tl/stored_values.h"

static bool is_same(const struct tl_id *a, const struct tl_id *b)
{
    return memcmp(a->b, b->b, TL_ID_BYTES) == 0;
}

/* A debt that has gone on to a settlement has left its plan. */
struct tl_plan_debts tl_autopay_debts_of(struct tl_casebook *book, const struct tl_id *case_id)
{
    struct tl_debit_session d = {.book = book};
    struct tl_plan_debts all = {.id = NULL};
    struct tl_debit_case debt;
    size_t kept = 0;

    if (tl_debit_case_load(&debt, &d, case_id) && debt.c.deal != TL_DEAL_SETTLEMENT)
        all = tl_plan_debts_of(book, &debt.c);
    tl_debit_case_free(&debt);
    for (size_t i = 0; i < all.count && all.count > 1; i++) {
        if (tl_debit_case_load(&debt, &d, &all.id[i]) && debt.c.deal != TL_DEAL_SETTLEMENT)
            all.id[kept++] = all.id[i];
        tl_debit_case_free(&debt);
    }
    all.count = kept;
    if (kept == 0)
        TL_APPEND(all.id, all.count, all.cap, *case_id);
    return all;
}

static struct tl_authorization latest_of(struct tl_casebook *book, const struct tl_id *case_id)
{
    struct tl_authorization one = {.case_id = *case_id};

    TL_FIRST_ROW (
        row, book->db,
        "SELECT l.leaf, l.date, l.ref, CASE WHEN l.author = (SELECT member FROM progress) THEN 1"
        " ELSE 0 END AS ours, (SELECT count(*) FROM leaf e WHERE e.case_id = l.case_id AND e.leaf >"
        " l.leaf AND e.type = 'PLAN_END' AND e.void = 0 AND e.body NOT LIKE '%promise_withdrawn%')"
        " AS ends FROM leaf l WHERE l.case_id = ? AND l.type = 'AUTOPAY_AUTHORISE' AND l.void = 0"
        " ORDER BY l.leaf DESC LIMIT 1",
        TL_VALUES(TL_ID_TEXT(case_id))) {
        if (!tl_date_parse(tl_row_bytes(row, "date"), &one.on))
            break;
        one.leaf = tl_row_int(row, "leaf");
        TL_ROW_COPY(one.ref, row, "ref");
        one.ours = tl_row_int(row, "ours") != 0;
        one.by_card = strncmp(one.ref, TL_CARD_PREFIX, strlen(TL_CARD_PREFIX)) == 0;
        one.online = strncmp(one.ref, TL_ONLINE_PREFIX, strlen(TL_ONLINE_PREFIX)) == 0;
        one.plan_ended = tl_row_int(row, "ends") != 0;
    }
    return one;
}

bool tl_authorization_covers(struct tl_casebook *book, const struct tl_authorization *given,
                             const struct tl_id *case_id)
{
    return is_same(case_id, &given->case_id) ||
           (given->ref[0] != '\0' && strcmp(latest_of(book, case_id).ref, given->ref) == 0);
}

/* A card's authorization ends by itself once its debt is closed, and that stops nothing else. */
static bool was_stopped_after(struct tl_casebook *book, const struct tl_case *c,
                              const struct tl_facet *f, int64_t leaf)
{
    if (!f->debits_stopped && (f->autopay || f->autopay_revoked_on == TL_DATE_NONE))
        return false;
    return tl_db_number(
               book->db,
               "SELECT count(*) FROM leaf l WHERE l.case_id = ? AND l.leaf > ? AND l.void = 0 AND"
               " (l.type = 'RETURN_CODE' OR (l.type = 'PAYMENT_REVERSAL' AND l.body LIKE"
               " '%unauthori%') OR (l.type = 'AUTOPAY_REVOKE' AND coalesce(l.ref, '') NOT LIKE"
               " '" TL_SHARE_END_PREFIX "%' AND (? = 0 OR EXISTS (SELECT 1"
               " FROM leaf e WHERE e.case_id = l.case_id AND e.leaf > l.leaf AND e.type ="
               " 'STAGE_CHANGED'))))",
               TL_VALUES(TL_ID_TEXT(&c->id), leaf, tl_case_ended(c)), 0) > 0;
}

/* The first debt that can be charged stands for all; without one, the first does. */
static void take_share(struct tl_casebook *book, struct tl_authorization *given,
                       const struct tl_case *c, int *best)
{
    const bool own = is_same(&c->id, &given->case_id);
    struct tl_list facets = c->facets;
    struct tl_facet f;
    int rank = 1;

    if (!tl_list_next(&facets, &tl_facet_record, &f))
        return;
    if (own && c->deal == TL_DEAL_PLAN && c->deal_leaf > (uint64_t)given->leaf)
        given->plan_ended = true;
    /* An import or a bank's return may have stopped only one of the debts. */
    if (!own && !given->stopped)
        given->stopped = was_stopped_after(book, c, &f, given->leaf);
    if (!tl_authorization_covers(book, given, &c->id))
        return;
    given->other_debts += !own;
    given->whole_minor += f.autopay_minor;
    if (f.autopay && !tl_case_ended(c))
        rank = c->holds == 0 && c->disputes.count == 0 ? 3 : 2;
    if (rank > *best) {
        *best = rank;
        given->first = c->id;
    }
}

struct tl_authorization tl_authorization_of(struct tl_casebook *book, const struct tl_id *case_id)
{
    struct tl_authorization given = latest_of(book, case_id);
    struct tl_debit_session d = {.book = book};
    struct tl_plan_debts all;
    int best = 0;

    if (given.leaf == 0)
        return given;
    all = tl_autopay_debts_of(book, case_id);
    for (size_t i = 0; i < all.count && all.count > 1; i++) {
        struct tl_debit_case debt;

        if (tl_debit_case_load(&debt, &d, &all.id[i]))
            take_share(book, &given, &debt.c, &best);
        tl_debit_case_free(&debt);
    }
    tl_mem_free(all.id);
    if (given.other_debts == 0) {
        given.whole_minor = 0;
        given.first = (struct tl_id){{0}};
    }
    return given;
}

int64_t tl_authorization_most(const struct tl_authorization *given, const struct tl_facet *f)
{
    const bool returned = f->debits_stopped || (f->bounces > 2 && f->debited_on == TL_DATE_NONE);

    if (!f->autopay || !given->ours || given->plan_ended || given->stopped ||
        (returned && !given->by_card))
        return 0;
    if (given->by_card && given->other_debts > 0) /* any of its debts may take the whole charge */
        return given->whole_minor;
    return f->autopay_varies ? INT64_MAX : f->autopay_minor;
}
