/* Finds the shares of one agreement, and adds them up. */
#include "agreement.h"

#include "base/mem.h"
#include "records/labels.h"
#include "reporting/table.h"

#include "tl/deadlines.h"
#include "tl/facets.h"
#include "tl/menu.h"

#define NAMED_MAX 5u

/* The shares `s` of the agreement that the leaf ? began, with their cases.  A reference counts
 * only within one customer, because staff may use the same one for several. */
#define SHARES_OF_LEAF                                                                             \
    "SELECT c.case_id, c.record, s.leaf FROM agreement_share own CROSS JOIN name a CROSS JOIN "    \
    "name b"                                                                                       \
    " CROSS JOIN agreement_share s CROSS JOIN case_now c WHERE own.leaf = ? AND a.case_id ="       \
    " own.case_id AND a.customer <> '' AND b.customer = a.customer AND s.case_id = b.case_id AND"  \
    " s.agreement = own.agreement AND c.case_id = s.case_id AND c.party <> 0"

struct agreement_reader {
    struct tl_casebook *book;
    const struct tl_case *asked;
    struct tl_shared_agreement all;
    bool plan;
    int64_t *listed; /* for each share, what lists took off; below zero, what they added */
    size_t listed_cap;
};

static bool has_plan(const struct tl_case *c)
{
    return c->deal == TL_DEAL_PLAN || c->broken_deal == TL_DEAL_PLAN;
}

/* How many installments were agreed.  Each one that moved to the end has added another since. */
static uint32_t agreed_parts(const struct tl_case *c)
{
    struct tl_list shifts = c->deal_shifts;
    struct tl_deal_shift shift;
    uint32_t parts = c->deal_parts;

    while (tl_list_next(&shifts, &tl_deal_shift_record, &shift))
        parts -= shift.due_on == TL_DATE_NONE;
    return parts;
}

static bool is_automatic(const struct tl_case *c)
{
    struct tl_list facets = c->facets;
    struct tl_facet facet;

    return tl_list_next(&facets, &tl_facet_record, &facet) && facet.autopay;
}

/* A share whose installment was moved alone has left the others. */
static bool plan_share(const struct agreement_reader *r, const struct tl_case *c, int64_t leaf,
                       struct tl_agreement_share *out)
{
    out->open = !tl_case_ended(c) && has_plan(c) && c->deal == r->asked->deal &&
                tl_bytes_eq(c->deal_shifts.raw, r->asked->deal_shifts.raw);
    out->part_minor = c->deal_minor;
    out->total_minor = tl_deal_met(c) + tl_case_balance(c);
    out->met_minor = tl_deal_met(c) + c->covered_minor;
    return c->deal_leaf == (uint64_t)leaf && c->deal_due_on == r->asked->deal_due_on &&
           agreed_parts(c) == agreed_parts(r->asked) && (out->open || c->stage == TL_STAGE_PAID);
}

static bool promise_share(const struct agreement_reader *r, const struct tl_case *c, int64_t leaf,
                          struct tl_agreement_share *out)
{
    out->open = !tl_case_ended(c) && c->promise_on == r->asked->promise_on;
    out->part_minor = out->total_minor = c->promise_minor;
    out->met_minor = tl_promise_met(c) + c->covered_minor;
    return c->promise_leaf == (uint64_t)leaf && (out->open || c->promise_kept_on != TL_DATE_NONE);
}

static bool is_collected_with(const struct tl_case *c, const struct tl_case *other)
{
    return c->owner == other->owner && c->holder == other->holder && c->currency == other->currency;
}

static bool take_share(struct agreement_reader *r, const struct tl_db_row *row)
{
    struct tl_agreement_share share;
    struct tl_case c;

    if (!tl_book_case_read(r->book, row, "record", &c))
        return false;
    share = (struct tl_agreement_share){
        .case_id = c.id, .covered_minor = c.covered_minor, .owed_minor = tl_case_balance(&c)};
    if (!is_collected_with(&c, r->asked) ||
        !(r->plan ? plan_share : promise_share)(r, &c, tl_row_int(row, "leaf"), &share))
        return true;
    r->all.automatic = r->all.automatic || is_automatic(&c);
    r->all.share = tl_mem_grow(r->all.share, &r->all.cap, r->all.count + 1u, sizeof share);
    r->listed = tl_mem_grow(r->listed, &r->listed_cap, r->all.count + 1u, sizeof *r->listed);
    r->listed[r->all.count] = r->plan ? c.deal_listed_minor : c.promise_listed_minor;
    r->all.share[r->all.count++] = share;
    return true;
}

/* Books that divide a payment otherwise lower some shares and raise others.  The contract counts
 * only the decreases, so the rises count here, as far as those go.  A larger rise is a charge. */
static void offset_rises(struct agreement_reader *r)
{
    int64_t fallen = 0;

    for (size_t i = 0; i < r->all.count; i++)
        fallen += r->listed[i] > 0 ? r->listed[i] : 0;
    for (size_t i = 0; i < r->all.count; i++) {
        struct tl_agreement_share *share = &r->all.share[i];
        const int64_t rise = r->listed[i] < 0 ? -r->listed[i] : 0;
        const int64_t moved = rise < fallen ? rise : fallen;

        fallen -= moved;
        share->met_minor -= moved;
        share->total_minor -= r->plan ? moved : 0;
    }
}

struct tl_shared_agreement tl_shared_agreement_of(struct tl_casebook *book, const struct tl_case *c)
{
    const bool promised = c->promise_on != TL_DATE_NONE && c->deal != TL_DEAL_PLAN;
    struct agreement_reader r = {book,      c,    {.parts = promised ? 1u : c->deal_parts},
                                 !promised, NULL, 0};

    if (promised || has_plan(c))
        TL_FEW_ROWS (row, book->db, SHARES_OF_LEAF " ORDER BY s.leaf",
                     TL_VALUES((int64_t)(promised ? c->promise_leaf : c->deal_leaf)))
            if (!take_share(&r, row))
                break;
    if (!promised && c->deal_total_minor != 0 && r.all.count == 1)
        r.all = (struct tl_shared_agreement){.share = r.all.share, .parts = r.all.parts};
    for (uint32_t i = 0; !promised && r.all.count > 1 && i < c->deal_parts; i++)
        r.all.deferred[i] = tl_plan_deferred(c, i);
    offset_rises(&r);
    tl_mem_free(r.listed);
    return r.all;
}

struct tl_plan_debts tl_plan_debts_of(struct tl_casebook *book, const struct tl_case *c)
{
    struct tl_plan_debts all = {.id = NULL};
    int64_t leaf = -1;

    TL_FIRST_ROW (row, book->db,
                  "SELECT leaf, agreement FROM agreement_share WHERE case_id = ? AND agreement LIKE"
                  " 'plan%' ORDER BY leaf DESC LIMIT 1",
                  TL_VALUES(TL_ID_TEXT(&c->id))) {
        leaf = tl_row_int(row, "leaf");
        TL_ROW_COPY(all.name, row, "agreement");
    }
    if (leaf < 0)
        return all;
    TL_FEW_ROWS (row, book->db,
                 SHARES_OF_LEAF
                 " AND NOT EXISTS (SELECT 1 FROM agreement_share later WHERE"
                 " later.case_id = s.case_id AND later.leaf > s.leaf AND later.agreement LIKE"
                 " 'plan%') ORDER BY s.leaf",
                 TL_VALUES(leaf)) {
        struct tl_case share;

        if (!tl_book_case_read(book, row, "record", &share))
            break;
        if (is_collected_with(&share, c) && share.deal_due_on == c->deal_due_on &&
            agreed_parts(&share) == agreed_parts(c))
            TL_APPEND(all.id, all.count, all.cap, share.id);
    }
    if (all.count == 0) /* it has no customer number */
        TL_APPEND(all.id, all.count, all.cap, c->id);
    return all;
}

static int64_t due_of(const struct tl_shared_agreement *all, const struct tl_agreement_share *share,
                      uint32_t number)
{
    int64_t sum = 0;

    for (uint32_t i = 0; i < number && i < all->parts; i++)
        sum += all->deferred[i] ? 0 : share->part_minor;
    return number < all->parts && sum < share->total_minor ? sum : share->total_minor;
}

int64_t tl_shared_due(const struct tl_shared_agreement *all, uint32_t number)
{
    int64_t sum = 0;

    for (size_t i = 0; i < all->count; i++)
        sum += due_of(all, &all->share[i], number);
    return sum;
}

int64_t tl_shared_met(const struct tl_shared_agreement *all)
{
    int64_t sum = 0;

    for (size_t i = 0; i < all->count; i++)
        sum += all->share[i].met_minor;
    return sum;
}

int64_t tl_shared_owed(const struct tl_shared_agreement *all)
{
    int64_t sum = 0;

    for (size_t i = 0; i < all->count; i++)
        sum += all->share[i].owed_minor;
    return sum;
}

bool tl_shared_is_first(const struct tl_shared_agreement *all, const struct tl_id *case_id)
{
    for (size_t i = 0; i < all->count; i++)
        if (all->share[i].open)
            return memcmp(all->share[i].case_id.b, case_id->b, TL_ID_BYTES) == 0;
    return false;
}

int64_t *tl_shared_spread(const struct tl_shared_agreement *all, int64_t minor)
{
    int64_t *given = tl_mem_new(all->count + 1u, sizeof *given);

    for (uint32_t number = 1; number <= all->parts && minor > 0; number++) {
        for (size_t i = 0; i < all->count; i++) {
            const struct tl_agreement_share *share = &all->share[i];
            const int64_t lack = due_of(all, share, number) - share->met_minor - given[i];
            const int64_t part = lack < minor ? lack : minor;

            if (share->open && part > 0) {
                given[i] += part;
                minor -= part;
            }
        }
    }
    return given;
}

struct tl_json *tl_shared_number(struct tl_casebook *book, const struct tl_agreement_share *share)
{
    char hex[TL_ID_TEXT_BYTES];
    struct tl_json *number = NULL;

    TL_FIRST_ROW (row, book->db, "SELECT number FROM name WHERE case_id = ? AND number <> ''",
                  TL_VALUES(tl_cell_case(hex, &share->case_id)))
        number = tl_json_text(tl_row_bytes(row, "number"));
    return number != NULL ? number : tl_json_str(hex);
}

struct tl_json *tl_shared_numbers(struct tl_casebook *book, const struct tl_shared_agreement *all)
{
    char text[600] = "";
    size_t named = 0;

    for (; named < all->count && named < NAMED_MAX; named++) {
        struct tl_json *number = tl_shared_number(book, &all->share[named]);
        const char *joint = named + 1u < all->count ? ", " : " and ";

        tl_shorten_more(text, sizeof text, "%s%s", named > 0 ? joint : "", tl_json_chars(number));
        tl_json_free(number);
    }
    if (named < all->count)
        tl_shorten_more(text, sizeof text, " and %zu more", all->count - named);
    return tl_json_text(tl_bytes_str(text));
}

int64_t tl_shared_difference(const struct tl_shared_agreement *all, const struct tl_case *c,
                             bool waits)
{
    const uint32_t number = c->deal == TL_DEAL_PLAN ? c->deal_done + 1u : 1u;
    const int64_t all_lack = tl_shared_due(all, number) - tl_shared_met(all);
    struct agreement_reader r = {.asked = c};
    struct tl_agreement_share own; /* as the contract sees it, which ignores a rise */
    int64_t lack;

    (void)(c->deal == TL_DEAL_PLAN ? plan_share : promise_share)(&r, c, 0, &own);
    lack = due_of(all, &own, number) - own.met_minor;
    for (size_t i = 0; i < all->count && all->count > 1; i++) {
        if (memcmp(all->share[i].case_id.b, c->id.b, TL_ID_BYTES) != 0)
            continue;
        if (all_lack <= 0)
            return lack > 0 ? lack : 0;
        if (waits) /* the contract judges a payment at once, and would keep this share alone */
            return lack - all_lack;
        return lack > 0 ? 0 : lack - 1;
    }
    return 0;
}
