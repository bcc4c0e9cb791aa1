/* Keeps a joint debtor's validation notice due.  The first debtor's notice completes the step for
 * all of them, also when another's has to wait. */
#include "outgoing.h"

#include "base/mem.h"

#include "tl/facets.h"
#include "tl/law.h"

#define JOINT                                                                                      \
    "SELECT c.record FROM (SELECT DISTINCT case_id FROM leaf WHERE type = 'JOINT_DEBTOR'%s) j"     \
    " CROSS JOIN case_now c CROSS JOIN progress p WHERE c.case_id = j.case_id AND c.party <> 0"    \
    " AND c.ended = 0 AND c.holder = p.member"

/* Of one debt.  The sets have a bit for each debtor. */
struct notices {
    struct tl_id case_id;
    uint64_t leaf;   /* of the holder's first notice */
    uint32_t joined; /* before it */
    uint32_t done;   /* told, or not to be contacted */
};

struct joint_notice_search {
    struct tl_outgoing *o;
    struct tl_facets *facets;
    struct notices *item;
    size_t count;
    size_t cap;
};

/* A letter that has no result yet may be that notice. */
static bool has_letter_out(struct tl_outgoing *o, const struct notices *n)
{
    return tl_db_number(
               o->given.db,
               "SELECT count(*) FROM given_mark JOIN given USING (reference, leaf) WHERE"
               " case_id = ? AND way = 'letters' AND written <> 0 AND result IS NULL AND"
               " leaf < ?",
               TL_VALUES(tl_cell_blob(tl_bytes(n->case_id.b, TL_ID_BYTES)), (int64_t)n->leaf),
               0) > 0;
}

/* It is for every debtor. */
static bool has_own_step(struct tl_outgoing *o, const struct notices *n)
{
    struct tl_due_list steps = {.outlook = NULL};
    bool found = false;

    tl_due_load_kinds(&steps, o->book, TL_WAY_LETTERS, 1u << TL_DUE_NOTICE, &n->case_id);
    for (size_t i = 0; i < steps.count; i++)
        found = found || steps.item[i].validation;
    tl_due_free(&steps);
    return found;
}

static void take_case(struct joint_notice_search *f, const struct tl_db_row *row)
{
    const uint32_t protects = TL_PERSONAL_HOLDS & ~(1u << TL_HOLD_SCRA);
    struct notices n = {.joined = 1u, .done = 1u};
    char since[11] = "";
    struct tl_case c;

    if (tl_case_decode(&c, tl_row_bytes(row, "record")) != TL_OK ||
        c.debt_class != TL_DEBT_CONSUMER)
        return;
    n.case_id = c.id;
    if (c.holder != c.owner)
        tl_date_text(since, c.placed_on);
    /* leaf, whether it is a notice, body */
    TL_FEW_ROWS (
        found, f->o->book->db,
        "SELECT leaf, CASE WHEN type = 'JOINT_DEBTOR' THEN 0 ELSE 1 END AS notice, body FROM"
        " leaf WHERE case_id = ? AND void = 0 AND (type = 'JOINT_DEBTOR' OR (type ="
        " 'VALIDATION_NOTICE' AND date >= ?)) ORDER BY leaf",
        TL_VALUES(TL_ID_TEXT(&c.id), since)) {
        struct tl_json *body;

        if (tl_row_int(found, "notice") == 0) {
            n.joined = n.leaf == 0 ? n.joined << 1 | 1u : n.joined;
            continue;
        }
        body = tl_json_try(tl_row_bytes(found, "body"));
        n.leaf = n.leaf != 0 ? n.leaf : (uint64_t)tl_row_int(found, "leaf");
        n.done |= 1u << (tl_json_get_int(body, "debtor") % TL_DEBTORS_MAX);
        tl_json_free(body);
    }
    tl_facets_read(f->facets, c.facets);
    for (uint32_t i = 1; i < TL_DEBTORS_MAX; i++)
        if (i >= tl_facets_debtors(f->facets) || (f->facets->debtor[i].d.holds & protects) != 0)
            n.done |= 1u << i;
    if (n.leaf == 0 || (n.joined & ~n.done) == 0 || has_letter_out(f->o, &n) ||
        has_own_step(f->o, &n))
        return;
    TL_APPEND(f->item, f->count, f->cap, n);
}

void tl_outgoing_joint_notices(struct tl_outgoing *o, const struct tl_id *only)
{
    struct joint_notice_search f = {.o = o, .facets = tl_mem_new(1, sizeof *f.facets)};
    const struct tl_cell cell = only != NULL ? tl_cell_text(TL_ID_TEXT(only)) : tl_cell_text(NULL);
    char sql[sizeof JOINT + 20u];

    TL_FORMAT(sql, JOINT, only != NULL ? " AND case_id = ?" : "");
    TL_EACH_ROW (row, o->book->db, sql, &cell, only != NULL)
        take_case(&f, row);
    for (const struct notices *n = f.item; n != NULL && n < f.item + f.count; n++)
        for (uint8_t i = 1; i < TL_DEBTORS_MAX; i++)
            if (((n->joined & ~n->done) >> i & 1u) != 0)
                tl_due_add_notice(&o->due, o->book, &n->case_id, i, n->leaf);
    tl_mem_free(f.item);
    tl_mem_free(f.facets);
}
