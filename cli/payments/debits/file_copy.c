/* Gives a written debit file to someone who cannot reach its folder. */
#include "private.h"

#include "base/mem.h"

#include "tl/debits.h"

#include <fnmatch.h>

#define BEFORE_ID  "debits-0000-00-00-"
#define NAME_BYTES 48u
#define DOLLARS    840u
#define EUROS      978u

bool tl_debit_file_is_named(const char *name)
{
    static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-.";

    return strlen(name) > strlen(BEFORE_ID) && strlen(name) <= NAME_BYTES &&
           name[strspn(name, plain)] == '\0' &&
           (fnmatch("debits-*.ach", name, 0) == 0 || fnmatch("debits-*.xml", name, 0) == 0);
}

/* One file, or none and a failure. */
static struct tl_debit_files find(struct tl_debit_session *d, struct tl_workspace *ws,
                                  const char *name, struct tl_why *why)
{
    struct tl_debit_files list;
    TL_EMPTY_TEXT(id);

    if (tl_debit_file_is_named(name))
        tl_text_set(&id, "%.*s", (int)strcspn(name + strlen(BEFORE_ID), "."),
                    name + strlen(BEFORE_ID));
    tl_debiting_open(d, ws, why);
    list = tl_debit_files_where(d, "written = 1 AND name = ?", tl_cell_text(id));
    if (d->status == TL_OK && list.count == 0)
        d->status = tl_why_set(why, TL_ERR_NOT_FOUND, "there is no such debit file");
    return list;
}

enum tl_status tl_debit_file_describe(struct tl_workspace *ws, const char *name,
                                      struct tl_debit_file_facts *out, struct tl_why *why)
{
    struct tl_debit_session d;
    struct tl_debit_files list = find(&d, ws, name, why);

    if (d.status == TL_OK) {
        const struct tl_order *order = &list.item->order;
        struct tl_debits debits = tl_whole_debits_where(&d, "file = ?", TL_VALUES(order->id));

        *out = (struct tl_debit_file_facts){order->made_on, (int64_t)debits.count, 0,
                                            order->originator.scheme == TL_SCHEME_ACH ? DOLLARS
                                                                                      : EUROS};
        for (size_t i = 0; i < debits.count; i++)
            out->amount_minor += debits.item[i].amount_minor;
        tl_mem_free(debits.item);
    }
    tl_mem_free(list.item);
    return d.status;
}

enum tl_status tl_debit_file_copy(struct tl_workspace *ws, const char *name, FILE *to,
                                  struct tl_json *cases, struct tl_why *why)
{
    struct tl_debit_session d;
    struct tl_debit_files list = find(&d, ws, name, why);

    tl_debiting_book(&d);
    if (d.status == TL_OK)
        tl_debit_file_stream(&d, list.item, to, cases);
    tl_mem_free(list.item);
    return d.status;
}
