/* Collects what the steps of private.h tell the customer. */
#include "private.h"

#include "base/draft.h"
#include "base/mem.h"
#include "base/money_text.h"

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

struct tl_json *tl_business_list(struct tl_business_email *b, const char *list,
                                 const struct tl_invoice_set *set, int32_t day)
{
    struct tl_json *items = tl_json_keep(tl_json_get(b->view, list));
    struct tl_json *item = TL_OBJECT(TL_TREE("invoices", tl_business_numbers(b, set)));
    char words[TL_DATE_WORDS];
    int64_t currency = 0;
    int64_t minor = 0;

    for (size_t i = tl_json_count(b->debts); i-- > 0;) {
        if (!set->has[i])
            continue;
        currency = tl_json_get_int(tl_json_at(b->debts, i), "currency");
        minor += tl_json_get_int(tl_json_at(b->debts, i), "owed_minor") -
                 tl_json_get_int(tl_json_at(b->debts, i), "covered_minor");
    }
    TL_TEXT(amount, "%s%s", currency == TL_DOLLARS ? "$" : "",
            TL_MONEY(minor, currency, currency == TL_DOLLARS ? TL_MONEY_GROUPED : TL_MONEY_FULL));
    tl_json_set_str(item, "amount", amount);
    if (day != TL_DATE_NONE && tl_date_words(words, TL_DATE(day), b->language, false))
        tl_json_set_str(item, "day", words);
    items = items != NULL ? items : tl_json_array();
    tl_json_add(items, item);
    tl_json_set(b->view, list, items);
    return item;
}

bool tl_business_is_refused(enum tl_status status)
{
    return status == TL_ERR_PARTIAL || status == TL_ERR_REFUSED || status == TL_ERR_CONFLICT ||
           status == TL_ERR_DENIED || status == TL_ERR_NOT_FOUND ||
           (status != TL_OK && tl_status_fault(status) == TL_FAULT_CALLER);
}
