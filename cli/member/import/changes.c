/* Lists by line what differs in the entries of a batch that were not recorded. */
#include "changes.h"

#include "base/tell.h"

#define SAID_MAX 12u

void tl_changes_report(struct tl_json *answer, const struct tl_batch *batch,
                       const struct tl_listener *listener)
{
    struct tl_json *rows;
    size_t others = 0;

    if (batch->changes == 0)
        return;
    rows = tl_json_array();
    for (size_t i = 0; i < batch->changes; i++) {
        const struct tl_batch_change *change = &batch->change[i];
        const char *about = tl_type_find(change->type)->name;

        tl_json_add(rows, TL_OBJECT(TL_INT("line", change->line), TL_STR("about", about),
                                    TL_STR("what", change->what),
                                    TL_BOOL("other_debtor", change->other_debtor)));
        others += change->other_debtor;
        if (i >= SAID_MAX || change->known == TL_BATCH_WITHHELD)
            continue;
        /* Pages show only the warning, and a terminal also gets the ledger's own terms. */
        tl_warn(listener, NULL,
                "line %u is not recorded, because its number or reference is already on record "
                "with other details",
                (unsigned)change->line);
        tl_inform(listener, NULL, "line %u, %s: %s", (unsigned)change->line, about, change->what);
    }
    if (batch->changes > SAID_MAX) {
        tl_warn(listener, NULL, "and %zu more", batch->changes - SAID_MAX);
        tl_inform(listener, NULL, "the JSON result lists all under \"differences\"");
    }
    if (others > 0)
        tl_warn(
            listener, "other_debtor",
            "rows that name another debtor for an account number: %zu; nothing of them is stored",
            others);
    tl_json_set_int(answer, "changed", (int64_t)batch->changes);
    tl_json_set(answer, "differences", rows);
}
