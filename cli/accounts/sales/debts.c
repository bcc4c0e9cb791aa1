/* Finds the debts of the member's sales and purchases, and how far each has come. */
#include "private.h"

#include "base/mem.h"
#include "client/names.h"
#include "records/case_ids.h"
#include "reporting/table.h"

#include "tl/order.h"
#include "tl/records_place.h"

/* Each case's last offer.  An index has just these leaves. */
#define IS_OFFER(leaf) leaf ".type IN ('DEBT_SALE', 'DEBT_BUYBACK')"
#define LAST_OFFERS                                                                                \
    "SELECT l.case_id, l.leaf, l.type, l.ref, l.date FROM leaf l WHERE " IS_OFFER(                 \
        "l") " AND l.void = 0 AND NOT EXISTS (SELECT 1 FROM leaf k WHERE k.case_id = l.case_id "   \
             "AND k.leaf"                                                                          \
             " > l.leaf AND k.void = 0 AND " IS_OFFER("k") ")"

static bool has_leaf(const struct tl_sale_session *s, const struct tl_id *id, const char *type,
                     uint64_t after)
{
    return tl_db_number(s->book->db,
                        "SELECT 1 FROM leaf WHERE case_id = ? AND leaf > ? AND type = ? AND void = "
                        "0 LIMIT 1",
                        TL_VALUES(TL_ID_TEXT(id), (int64_t)after, type), 0) != 0;
}

/* ---- the buyer's case ---- */

/* The member's cases that go on from another one. */
struct successor {
    struct tl_id debt_id;
    uint64_t opened_leaf;
    struct tl_id id;
};
struct successors {
    struct successor *at;
    size_t count;
    size_t cap;
    bool loaded;
};
TL_ORDER(by_debt, struct successor, TL_ASC(debt_id), TL_ASC(opened_leaf));

static void successors_load(const struct tl_sale_session *s, struct successors *all)
{
    struct tl_case c;

    TL_EACH_ROW (row, s->book->db,
                 "SELECT case_id, record FROM case_now WHERE party <> 0 AND owner = ?",
                 TL_VALUES(s->ws->key.member))
        if (tl_book_case_read(s->book, row, "record", &c) &&
            memcmp(c.debt_id.b, c.id.b, TL_ID_BYTES) != 0)
            TL_APPEND(all->at, all->count, all->cap,
                      (struct successor){c.debt_id, c.opened_leaf, c.id});
    TL_SORT(all->at, all->count, by_debt);
    all->loaded = true;
}

/* The id follows from the member's secret key, so that no other member can take it first.  Only if
 * there is no such case must all of the member's be read.  False: the buyer has opened none. */
static bool bought_find(const struct tl_sale_session *s, struct tl_sale_debt *debt,
                        const struct tl_case *sold, struct successors *all)
{
    const struct successor key = {.debt_id = sold->debt_id, .opened_leaf = debt->offer_leaf};
    struct tl_hash hash;
    size_t at;

    tl_records_derive(&hash, tl_bytes(s->records->key.b, sizeof s->records->key.b), "bought",
                      tl_bytes(debt->id.b, TL_ID_BYTES));
    (void)memcpy(debt->bought.b, hash.b, TL_ID_BYTES);
    if (tl_db_number(s->book->db, "SELECT 1 FROM case_now WHERE case_id = ? AND party <> 0",
                     TL_VALUES(TL_ID_TEXT(&debt->bought)), 0) != 0)
        return true;
    if (!all->loaded)
        successors_load(s, all);
    at = TL_FIRST_FROM(all->at, all->count, by_debt, &key);
    debt->by_hand =
        at < all->count && memcmp(all->at[at].debt_id.b, key.debt_id.b, TL_ID_BYTES) == 0;
    if (debt->by_hand)
        debt->bought = all->at[at].id;
    return debt->by_hand;
}

/* ---- states ---- */

static enum tl_sale_state state_of(const struct tl_sale_session *s, struct tl_sale_debt *debt,
                                   const struct tl_case *c, struct successors *all)
{
    if (c->stage != TL_STAGE_SOLD && c->for_sale)
        return tl_case_ended(c) ? TL_SALE_LAPSED : TL_SALE_OFFERED;
    if (c->stage != TL_STAGE_SOLD)
        return has_leaf(s, &c->id, "DEBT_SALE_DECLINE", debt->offer_leaf) ? TL_SALE_DECLINED
                                                                          : TL_SALE_WITHDRAWN;
    if (debt->buyer != s->self)
        return TL_SALE_SOLD;
    if (!bought_find(s, debt, c, all))
        return TL_SALE_UNOPENED;
    /* A buyer that opens its case by hand stores the data in the same way. */
    return debt->by_hand || has_leaf(s, &debt->bought, "VAULT_PUT", 0) ||
                   !has_leaf(s, &c->id, "VAULT_PUT", 0) || has_leaf(s, &c->id, "ERASURE_ORDERED", 0)
               ? TL_SALE_BOUGHT
               : TL_SALE_DATA_WAITS;
}

/* A buyer cannot read a debt that it has declined, so that one stays as it was last set. */
void tl_sale_refresh(struct tl_sale_session *s)
{
    struct successors all = {.loaded = false};

    for (size_t i = 0; i < s->debts && s->status == TL_OK; i++)
        TL_CASE_OF (c, s->book, TL_ID_TEXT(&s->debt[i].id)) {
            struct tl_sale_debt *debt = &s->debt[i];
            const bool sold = c->stage == TL_STAGE_SOLD;

            debt->seller = c->owner;
            debt->buyer = c->sale_to;
            debt->currency = c->currency;
            debt->amount_minor = sold ? c->sold_minor : tl_case_owed(c, s->book->closed_on);
            debt->held_minor = sold ? c->unapplied_minor : 0;
            debt->state = state_of(s, debt, c, &all);
            debt->returned_minor =
                sold && (c->payments != 0 || c->reversals != 0) ? tl_sale_returned(s, debt) : 0;
        }
    tl_mem_free(all.at);
}

static void name_take(struct tl_sale_debt *debt, struct tl_bytes ref)
{
    const size_t from = strlen(TL_SALE_REF);
    const uint8_t *end = ref.len > from && memcmp(ref.ptr, TL_SALE_REF, from) == 0
                             ? memchr(ref.ptr + from, '/', ref.len - from)
                             : NULL;

    debt->named =
        end != NULL && end > ref.ptr + from &&
        TL_FITS(debt->sale, "%.*s", (int)(end - ref.ptr) - (int)from, (const char *)ref.ptr + from);
    if (!debt->named)
        TL_COPY(debt->sale, TL_DATE(debt->offered_on));
}

static void keep_only(struct tl_sale_session *s, tl_sale_filter *wanted)
{
    size_t kept = 0;

    for (size_t i = 0; i < s->debts; i++)
        if (wanted(s, &s->debt[i]))
            s->debt[kept++] = s->debt[i];
    s->debts = kept;
}

/* An agency or a bureau reads the sales of others too. */
static bool is_ours(const struct tl_sale_session *s, const struct tl_sale_debt *debt)
{
    return debt->seller != debt->buyer && (debt->seller == s->self || debt->buyer == s->self);
}

void tl_sale_load(struct tl_sale_session *s)
{
    s->debts = 0;
    if (s->status != TL_OK)
        return;
    TL_EACH_ROW (row, s->book->db, LAST_OFFERS, NULL, 0) {
        struct tl_sale_debt debt = {.back = tl_cell_is(tl_row_cell(row, "type"), "DEBT_BUYBACK"),
                                    .offered_on = tl_book_date(*tl_row_cell(row, "date"), 0),
                                    .offer_leaf = (uint64_t)tl_row_int(row, "leaf")};

        name_take(&debt, tl_row_bytes(row, "ref"));
        if (tl_cell_to_case(&debt.id, tl_row_cell(row, "case_id")))
            TL_APPEND(s->debt, s->debts, s->debt_cap, debt);
    }
    tl_sale_refresh(s);
    keep_only(s, is_ours);
}

/* ---- which sale is meant ---- */

uint32_t tl_sale_member(struct tl_sale_session *s, const char *id, const char *field)
{
    uint32_t member = 0;

    if (s->status == TL_OK &&
        (!tl_party_find(s->book->names, tl_bytes_str(id), &member) || tl_is_guest(member)))
        tl_sale_fail(s, TL_ERR_NOT_FOUND, field, "the ledger has no member '%s'", TL_BRIEF(64, id));
    return member;
}

TL_ORDER(by_id, struct tl_sale_debt, TL_ASC(id));

static size_t add_if_there(const struct tl_sale_session *s, const struct tl_id *id,
                           struct tl_case_ids *ids)
{
    const struct tl_sale_debt key = {.id = *id};

    if (TL_FIND(s->debt, s->debts, by_id, &key) == NULL)
        return 0;
    tl_case_ids_add(ids, id);
    return 1;
}

static void keep_cases(struct tl_sale_session *s, const struct tl_json *cases, const char *none)
{
    struct tl_case_ids ids = {.count = 0};
    size_t kept = 0;

    TL_SORT(s->debt, s->debts, by_id);
    TL_EACH_ITEM (item, cases) {
        const char *word = tl_json_chars(item);
        struct tl_id id;
        size_t found = tl_unhex(id.b, TL_ID_BYTES, word) ? add_if_there(s, &id, &ids) : 0;

        if (found == 0)
            TL_LABELS_NUMBERED (label, s->records, tl_bytes_str(word))
                found += add_if_there(s, &label->case_id, &ids);
        if (found != 1)
            tl_sale_fail(s, found == 0 ? TL_ERR_NOT_FOUND : TL_ERR_USAGE, "cases",
                         "%s debt '%s' %s", found == 0 ? "no" : "more than one",
                         TL_BRIEF(100, word), none);
    }
    tl_case_ids_sort(&ids);
    for (size_t i = 0; i < s->debts && kept < ids.count; i++)
        if (memcmp(s->debt[i].id.b, ids.at[kept].b, TL_ID_BYTES) == 0)
            s->debt[kept++] = s->debt[i];
    s->debts = kept;
    tl_mem_free(ids.at);
}

static void keep_named(struct tl_sale_session *s, const struct tl_sale_choice *choice)
{
    const uint32_t with = choice->with != NULL ? tl_sale_member(s, choice->with, "with") : s->self;
    size_t kept = 0;

    for (size_t i = 0; i < s->debts; i++)
        if ((choice->name == NULL || strcmp(choice->name, s->debt[i].sale) == 0) &&
            (s->debt[i].seller == with || s->debt[i].buyer == with))
            s->debt[kept++] = s->debt[i];
    s->debts = kept;
}

void tl_sale_choose(struct tl_sale_session *s, const struct tl_sale_choice *choice,
                    tl_sale_filter *wanted, const char *none)
{
    tl_sale_load(s);
    keep_named(s, choice);
    keep_only(s, wanted);
    if (s->status == TL_OK && tl_json_count(choice->cases) > 0)
        keep_cases(s, choice->cases, none);
    if (s->debts == 0 && choice->name != NULL)
        tl_sale_fail(s, TL_ERR_NOT_FOUND, "sale", "no debt of a sale '%s' %s",
                     TL_BRIEF(64, choice->name), none);
    if (s->debts == 0)
        tl_sale_fail(s, TL_ERR_NOT_FOUND, "sale", "no sale %s", none);
    for (size_t i = 1; i < s->debts; i++) {
        const struct tl_sale_debt *first = &s->debt[0];

        if (strcmp(s->debt[i].sale, first->sale) != 0)
            tl_sale_fail(s, TL_ERR_USAGE, "sale", "name one sale, such as %s or %s", first->sale,
                         s->debt[i].sale);
        /* A debt may come back under the name by which it went. */
        if ((s->debt[i].seller ^ s->debt[i].buyer) != (first->seller ^ first->buyer))
            tl_sale_fail(s, TL_ERR_USAGE, "with",
                         "you have sales named '%s' with several members; name one of them",
                         first->sale);
    }
}
