/* money.h -- the handlers of the pages under /money and /setup, and what they share. */
#ifndef TL_PAGES_MONEY_H
#define TL_PAGES_MONEY_H

#include "web/operations.h"
#include "web/words.h"

/* ---- rows.c ---- */

/* Adds an object to the list of that name, and lends it. */
struct tl_json *tl_money_add(struct tl_json *holder, const char *list);
/* `words` has a library's word and ours in turn, and ends with NULL.  Gives ours, or else `word`.
 */
const char *tl_money_wording(const char *const *words, const char *word);
/* Reads a date of the request.  Without one, *day stays.  False: it is no date. */
bool tl_money_day_read(struct tl_page *page, const char *name, int32_t *day);

/* The person's name for tl/uploads.h. */
struct tl_money_owner {
    char text[24];
};
struct tl_money_owner tl_money_owner(const struct tl_page *page);

/* ---- entries.c ---- */

/* A row of tl_bank_page, as the templates take it.  It notes whose data that shows. */
void tl_money_entry(struct tl_page *page, struct tl_json *to, const struct tl_json *row);
/* Sets "entries" and "waiting" from a result of tl_bank_page. */
void tl_money_entries_set(struct tl_page *page, const struct tl_json *found);
/* The same for the inbox.  False: it has answered. */
bool tl_money_inbox_set(struct tl_page *page, uint32_t limit, bool *more);
void tl_money_inbox(struct tl_page *page);
void tl_money_cards(struct tl_page *page);
void tl_money_debits(struct tl_page *page);
void tl_sales_page(struct tl_page *page);
void tl_sales_file(struct tl_page *page);
void tl_sales_offer(struct tl_page *page);
void tl_sales_accept(struct tl_page *page);
void tl_sales_decline(struct tl_page *page);
void tl_sales_withdraw(struct tl_page *page);
void tl_sales_forward(struct tl_page *page);
void tl_money_remittances(struct tl_page *page);
void tl_money_remittances_file(struct tl_page *page);
void tl_money_entry_page(struct tl_page *page);
void tl_money_match(struct tl_page *page);
void tl_money_assign(struct tl_page *page);
void tl_money_aside(struct tl_page *page);
void tl_money_entry_undo(struct tl_page *page);

/* ---- receipts.c ---- */

void tl_money_receipts(struct tl_page *page);
void tl_money_receipts_file(struct tl_page *page);
void tl_money_advice(struct tl_page *page);
void tl_money_advice_remove(struct tl_page *page);

/* ---- client_statement.c, trust.c ---- */

/* The payments of one statement in a result of tl_remittance.  Start with a zeroed one, and ask for
 * each statement in turn. */
struct tl_money_payments {
    size_t from;
    size_t to;
    int64_t reversed; /* what the agency gave back: 0 or less */
};
void tl_money_next_payments(struct tl_money_payments *span, const struct tl_json *result,
                            const struct tl_json *statement);
void tl_money_client_statement(struct tl_page *page);
void tl_money_trust(struct tl_page *page);

/* ---- overview.c ---- */

void tl_money_overview(struct tl_page *page);
void tl_money_loads(struct tl_page *page);
void tl_money_release(struct tl_page *page);

/* ---- dropped.c, invoice_pdfs.c ---- */

void tl_money_dropped(struct tl_page *page);
void tl_money_dropped_file(struct tl_page *page);
void tl_money_dropped_check(struct tl_page *page);
void tl_money_dropped_close(struct tl_page *page);
void tl_money_dropped_replace(struct tl_page *page);
void tl_money_pdfs(struct tl_page *page);
void tl_money_pdfs_upload(struct tl_page *page);

/* ---- month_end.c ---- */

void tl_month_end_page(struct tl_page *page);
void tl_month_end_file(struct tl_page *page);
void tl_month_end_close(struct tl_page *page);
void tl_month_end_reopen(struct tl_page *page);

/* ---- upload_forms.c ---- */

void tl_money_upload_list(struct tl_page *page);
void tl_money_upload_bank(struct tl_page *page);
void tl_money_load_undo(struct tl_page *page);
void tl_money_answer(struct tl_page *page);
void tl_money_confirm(struct tl_page *page);
void tl_money_cancel(struct tl_page *page);

/* ---- upload_page.c, upload_options.c, upload_result.c ---- */

void tl_money_upload_page(struct tl_page *page);
/* These add parts of a view to page->data. */
void tl_money_question(struct tl_page *page, const struct tl_json *view);
void tl_money_options(struct tl_page *page, const struct tl_json *view);
void tl_money_result(struct tl_page *page, const struct tl_json *view);
/* Copies a key's value from a list's layout; `out` stays if there is none. */
void tl_money_layout_find(char out[128], const char *layout, const char *key);
/* The caller's object of the options that the form has. */
struct tl_json *tl_money_options_typed(struct tl_page *page);

/* ---- setup.c ---- */

void tl_setup_page(struct tl_page *page);
void tl_setup_messages(struct tl_page *page);
void tl_setup_message(struct tl_page *page);
void tl_setup_switch_on(struct tl_page *page);

/* Some connection is to books. */
bool tl_money_is_connected(struct tl_page *page);

#endif
