/* Collects what the steps of private.h tell staff and the customer. */
#include "private.h"

#include "base/draft.h"
#include "base/mem.h"

#include <stdarg.h>

void tl_business_tell(struct tl_reply_analysis *h, const char *format, ...)
{
    struct tl_json *told = tl_json_keep(tl_json_get(h->reply.ask.notes, TL_NOTE_TOLD));
    char text[500];
    bool known = false;
    va_list values;

    va_start(values, format);
    tl_shorten_list(text, sizeof text, format, values);
    va_end(values);
    told = told != NULL ? told : tl_json_array();
    TL_EACH_ITEM (item, told)
        known |= strcmp(tl_json_chars(item), text) == 0;
    if (!known)
        tl_json_add(told, tl_json_str(text));
    tl_json_set(h->reply.ask.notes, TL_NOTE_TOLD, told);
}

/* INV-9 comes before INV-10. */
TL_POINTER_ORDER(by_number, char, TL_COMPARE(strlen(a), strlen(b)), strcmp(a, b));

struct tl_json *tl_business_numbers(const struct tl_business_email *b,
                                    const struct tl_invoice_set *set)
{
    const char *sorted[TL_MENTIONS_DEBTS_MAX];
    struct tl_draft text = {0};
    struct tl_json *numbers;
    size_t count = 0;

    for (size_t i = 0; i < tl_json_count(b->debts); i++)
        if (set->has[i])
            sorted[count++] = b->debt[i].number;
    TL_SORT(sorted, count, by_number);
    for (size_t i = 0; i < count; i++) {
        tl_draft_add(&text, i > 0 ? ", " : "");
        tl_draft_add(&text, sorted[i]);
    }
    numbers = text.len > 0 ? tl_json_str(text.text) : NULL;
    tl_mem_free(text.text);
    return numbers;
}

void tl_business_list(struct tl_business_email *b, const char *list, struct tl_json *take)
{
    struct tl_json *items = tl_json_keep(tl_json_get(b->view, list));

    items = items != NULL ? items : tl_json_array();
    tl_json_add(items, take);
    tl_json_set(b->view, list, items);
}

bool tl_business_is_refused(enum tl_status status)
{
    return status == TL_ERR_PARTIAL || status == TL_ERR_REFUSED || status == TL_ERR_CONFLICT ||
           status == TL_ERR_DENIED || status == TL_ERR_NOT_FOUND ||
           (status != TL_OK && tl_status_fault(status) == TL_FAULT_CALLER);
}
