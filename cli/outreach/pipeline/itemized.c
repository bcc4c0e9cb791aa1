/* Gives each debt of a letter its itemization. */
#include "outgoing.h"

#include "reporting/table.h"

static struct tl_itemization itemization_of(struct tl_outgoing *o, size_t step)
{
    const struct tl_stated_itemization *stated = &tl_outgoing_to(o, step)->person.itemization;
    const struct tl_due *due = tl_outgoing_due(o, step);
    struct tl_itemization found = {.state = TL_ITEMIZATION_UNKNOWN};

    TL_STORED_CASE_OF (c, o->book, TL_ID_TEXT(&due->case_id))
        found = tl_itemize(o->book, c, stated);
    return found;
}

bool tl_outgoing_itemize(struct tl_outgoing *o, const struct tl_outgoing_row *row)
{
    bool deferred = false;

    for (size_t i = 0; i < row->count && o->request.way == TL_WAY_LETTERS; i++) {
        const size_t step = row->place[i].step;
        const struct tl_itemization found = itemization_of(o, step);
        struct tl_due *due = tl_due_edit(&o->due, step);

        due->itemized = found;
        if (found.state == TL_ITEMIZATION_KNOWN || !due->validation || !due->consumer ||
            !due->collector || strncmp(due->area, "US", 2) != 0)
            continue;
        TL_TEXT(reason, "%s: give it with Enter the itemization", tl_itemization_lack(found.state));
        tl_outgoing_defer(o, step, reason, 0);
        deferred = true;
    }
    return deferred;
}
