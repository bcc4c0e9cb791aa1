/* Finds the open debts of one customer. */
#include "customer_debts.h"

#include "base/mem.h"
#include "records/labels.h"

struct gathering {
    struct tl_id *id;
    size_t count;
    size_t cap;
};

static bool take_case(void *host, const struct tl_db_row *row)
{
    struct gathering *g = host;

    g->id = tl_mem_grow(g->id, &g->cap, g->count + 1u, sizeof *g->id);
    g->count += tl_cell_to_case(&g->id[g->count], &row->cell[0]);
    return true;
}

void tl_customer_debts(struct tl_due_list *list, struct tl_casebook *book,
                       const struct tl_id *case_id)
{
    const struct tl_cell cell = tl_cell_text(TL_ID_TEXT(case_id));
    struct gathering g = {.count = 0};

    tl_db_few(book->db,
              "SELECT c.case_id FROM case_now c CROSS JOIN progress p WHERE c.case_id IN (SELECT"
              " CAST(? AS TEXT) UNION SELECT o.case_id FROM name n JOIN name o ON o.customer ="
              " n.customer WHERE n.case_id = ?) AND c.owner = (SELECT owner FROM case_now WHERE"
              " case_id = ?) AND c.party <> 0 AND c.ended = 0 AND c.holder = p.member AND"
              " c.owed_minor > 0 ORDER BY c.due_on, c.case_id",
              (const struct tl_cell[]){cell, cell, cell}, 3,
              &(struct tl_db_visitor){take_case, &g});
    for (size_t i = 0; i < g.count; i++)
        (void)tl_due_add_case(list, book, &g.id[i]);
    tl_mem_free(g.id);
}
