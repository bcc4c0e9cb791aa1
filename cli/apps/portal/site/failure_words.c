/* Words a payment that failed, for the pages that show its debt. */
#include "portal_page.h"

#include "autopay/failures.h"
#include "web/words.h"

static struct tl_failed_payment find(struct tl_page *page, const struct tl_json *debt)
{
    struct tl_why ignored = {0};
    struct tl_records *records;
    struct tl_casebook *book;
    struct tl_id id;

    /* The page has read both already, and is worth showing without this. */
    if (!tl_json_has_str(debt, "state", "open") ||
        !tl_unhex(id.b, TL_ID_BYTES, tl_json_get_str(debt, "case")) ||
        tl_workspace_records(page->ws, &records, &ignored) != TL_OK ||
        tl_workspace_book_as_is(page->ws, &book, &ignored) != TL_OK)
        return (struct tl_failed_payment){.reason = TL_FAILURE_NONE};
    return tl_failed_payment_of(records->db, book, &id);
}

struct tl_json *tl_portal_failure_words(struct tl_page *page, const struct tl_json *debt)
{
    const struct tl_failed_payment failed = find(page, debt);
    const bool mends =
        tl_portal_settings(page)->processor != NULL && tl_json_get(debt, "may_prompt") != NULL;
    struct tl_json *words;

    if (failed.reason == TL_FAILURE_NONE || tl_failure_is_ours(failed.reason) ||
        failed.debtor != tl_portal_visitor(page)->debtor)
        return NULL;
    words = tl_json_object();
    tl_json_set_bool(words, tl_failure_flag(failed.reason), true);
    TL_SET(words, TL_STR("id", tl_json_get_str(debt, "case")),
           TL_TREE("amount", tl_say_money(failed.amount_minor, tl_json_get_int(debt, "currency"))),
           TL_TREE("date", tl_portal_day(page, failed.on)),
           TL_BOOL("new_card", failed.charge && failed.new_card), TL_BOOL("may_pay", mends),
           TL_BOOL("may_save", mends && failed.charge && !failed.new_card &&
                                   tl_json_get(debt, "deal") != NULL));
    return words;
}
