/* The debit files that wait to be given to the bank. */
#include "private.h"

#include "base/today.h"

#include "tl/debits.h"

#define HERE "/money/debit-files"

static void download(struct tl_page *page, const char *name)
{
    struct tl_json *cases = tl_json_array();
    struct tl_why why = {0};
    const enum tl_status status =
        tl_debit_file_is_named(name)
            ? tl_debit_file_copy(page->ws, name,
                                 tl_page_file(page, "application/octet-stream", name), cases, &why)
            : TL_ERR_NOT_FOUND;

    for (size_t i = 0; i < tl_json_count(cases) && status == TL_OK; i++)
        tl_page_saw(page, tl_json_chars(tl_json_at(cases, i)));
    if (status != TL_OK)
        (void)tl_page_fail(page, status, &why);
    tl_json_free(cases);
}

static void show(struct tl_page *page)
{
    struct tl_json *names = NULL;
    struct tl_json *rows = tl_json_array();
    struct tl_why why = {0};
    enum tl_status status = tl_debit_files_waiting(page->ws, &names, &why);

    for (size_t i = 0; i < tl_json_count(names) && status == TL_OK; i++) {
        const char *name = tl_json_chars(tl_json_at(names, i));
        struct tl_debit_file_facts facts;

        status = tl_debit_file_describe(page->ws, name, &facts, &why);
        if (status != TL_OK) {
            status = status == TL_ERR_NOT_FOUND ? TL_OK : status; /* somebody else's file */
            continue;
        }
        tl_json_add(rows,
                    TL_OBJECT(TL_STR("name", name), TL_TREE("link", TL_LINK(HERE, "file", name)),
                              TL_TREE("day", tl_say_day(facts.made_on)),
                              TL_BOOL("late", facts.made_on < tl_today()),
                              TL_TREE("debits", tl_say_count(facts.debits, "debit", "debits")),
                              TL_TREE("amount", tl_say_money(facts.amount_minor, facts.currency))));
    }
    tl_json_set(page->data, "files", rows);
    if (tl_page_is_ok(page, status, &why))
        tl_page_show(page, "settings/debit_files", "Debit files");
    tl_json_free(names);
}

void tl_debit_files_page(struct tl_page *page)
{
    if (tl_page_value(page, "file") != NULL)
        download(page, tl_page_value(page, "file"));
    else
        show(page);
}

void tl_debit_file_sent_post(struct tl_page *page)
{
    if (tl_task_tell(page, "debit-sent", tl_page_exact(page, "file"),
                     "The file is off the list. Delete your own copy, which has account numbers."))
        tl_page_go(page, HERE);
    else
        show(page);
}
