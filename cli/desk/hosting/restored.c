/* Brings restored records up to the guests and terms that the ledger has. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "records/restores.h"
#include "records/states.h"

#define MARK "guests_recovered" /* for each restore after which this was done */

struct entries {
    struct tl_hosted_entry *item;
    size_t count;
    size_t cap;
};

static void keep(void *host, const struct tl_hosted_entry *entry)
{
    struct entries *all = host;

    TL_APPEND(all->item, all->count, all->cap, *entry);
}

static enum tl_status follow(struct tl_records *records, struct tl_guest_row *row, const void *how,
                             struct tl_why *why)
{
    const struct tl_hosted_entry *entry = how;

    (void)records;
    (void)why;
    if (row->state == TL_GUEST_INVITED || tl_hosted_terms_equal(&row->offered, &entry->terms))
        row->offer = 0;
    if (row->state == TL_GUEST_INVITED)
        row->state = TL_GUEST_ACTIVE;
    if (!entry->active)
        row->state = TL_GUEST_ENDED;
    if (row->accepted_s == 0)
        row->accepted_s = tl_now_s();
    row->terms = entry->terms;
    return TL_OK;
}

/* A guest that came after the backup goes by its id, until the host names it again. */
static enum tl_status follow_all(struct tl_workspace *ws, struct tl_why *why)
{
    struct entries all = {.item = NULL};
    enum tl_status status = tl_hosted_entries(ws, 0, &(struct tl_hosted_visitor){keep, &all}, why);

    for (size_t i = 0; status == TL_OK && i < all.count; i++) {
        struct tl_guest_row row = {.number = all.item[i].number};
        struct tl_party_name name;

        tl_guest_name(row.number, &name);
        TL_COPY(row.name, name.id);
        status = tl_hosted_store(ws, &row, follow, &all.item[i], why);
    }
    tl_mem_free(all.item);
    return status;
}

enum tl_status tl_hosted_recover(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_json *marks;
    int64_t restored_s = 0;
    char name[24];
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status == TL_OK)
        status = tl_restores_last(records, &restored_s, why);
    if (status != TL_OK || restored_s == 0)
        return status;
    TL_FORMAT(name, "%" PRId64, restored_s);
    marks = tl_state_items(records, MARK, name);
    if (tl_json_get(marks, name) == NULL) {
        status = follow_all(ws, why);
        if (status == TL_OK)
            status = tl_state_item_put(records, &(struct tl_state_item){MARK, name, marks}, why);
    }
    tl_json_free(marks);
    return status;
}
