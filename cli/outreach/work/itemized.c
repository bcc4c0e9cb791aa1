/* Gives each debt of a letter its itemization. */
#include "outgoing.h"

#include "base/mem.h"
#include "records/labels.h"

#include <string.h>

struct itemizing {
    char *record;
    size_t len;
};

static bool take_record(void *host, const struct tl_db_row *row)
{
    struct itemizing *it = host;

    it->len = row->cell[0].bytes.len;
    it->record = tl_mem_copy((const char *)row->cell[0].bytes.ptr, it->len);
    return false;
}

static struct tl_itemization itemization_of(struct tl_outgoing *o, size_t step)
{
    const struct tl_stated_itemization *stated = &tl_outgoing_to(o, step)->person.itemization;
    const struct tl_due *due = tl_outgoing_due(o, step);
    struct tl_itemization found = {.state = TL_ITEMIZATION_UNKNOWN};
    struct itemizing it = {.record = NULL};
    struct tl_case c;

    if (due->itemized_by_ledger && !tl_itemization_is_stated(stated))
        return due->itemized;
    tl_db_few(o->book->db, "SELECT record FROM case_now WHERE case_id = ? AND record IS NOT NULL",
              (const struct tl_cell[]){tl_cell_text(TL_ID_TEXT(&due->case_id))}, 1,
              &(struct tl_db_visitor){take_record, &it});
    if (it.record != NULL && tl_case_decode(&c, tl_bytes(it.record, it.len)) == TL_OK)
        found = tl_itemize(o->book, &c, stated);
    tl_mem_free(it.record);
    return found;
}

bool tl_outgoing_itemize(struct tl_outgoing *o, const struct tl_outgoing_row *row)
{
    bool deferred = false;

    for (size_t i = 0; i < row->count && o->request.way == TL_WAY_LETTERS; i++) {
        const size_t step = row->place[i].step;
        const struct tl_itemization found = itemization_of(o, step);
        struct tl_due *due = tl_due_edit(&o->due, step);
        char reason[TL_PERMISSION_REASON];

        due->itemized = found;
        due->itemized_by_ledger = false;
        if (found.state == TL_ITEMIZATION_KNOWN || !due->validation || !due->consumer ||
            !due->collector || strncmp(due->area, "US", 2) != 0)
            continue;
        TL_FORMAT(reason, "%s: give it with Enter the itemization",
                  tl_itemization_lack(found.state));
        tl_outgoing_defer(o, step, reason, 0);
        deferred = true;
    }
    return deferred;
}
