/* columns.h -- columns that several results about a customer have. */
#ifndef TL_CUSTOMER_COLUMNS_H
#define TL_CUSTOMER_COLUMNS_H

#include "workspace/payer_figures.h"

#include "tl/result.h"

#define TL_CURRENCY_COLUMN TL_COLUMN("currency", "currency", CURRENCY)

#define TL_ADDRESS_COLUMNS                                                                         \
    TL_COLUMN("customer", "customer", TEXT, .personal = true),                                     \
        TL_COLUMN("name", "name", TEXT, .personal = true),                                         \
        TL_COLUMN("street", "address", TEXT, .personal = true),                                    \
        TL_COLUMN("locality", "city", TEXT, .personal = true),                                     \
        TL_COLUMN("country", "country", TEXT, .personal = true),                                   \
        TL_COLUMN("phone", "phone", TEXT, .personal = true),                                       \
        TL_COLUMN("email", "email", TEXT, .personal = true)

/* Of tl_aged_item. */
#define TL_ITEM_COLUMNS                                                                            \
    TL_COLUMN("number", "invoice", TEXT, .rank = 1, .personal = true),                             \
        TL_COLUMN("case", "case", CASE, .in = TL_IN_DATA), TL_COLUMN("opened_on", "date", DATE),   \
        TL_COLUMN("due_on", "due on", DATE, .rank = 3),                                            \
        TL_COLUMN("days_past_due", "days late", NUMBER), TL_CURRENCY_COLUMN

#define TL_SUMS_COLUMNS                                                                            \
    TL_CURRENCY_COLUMN, TL_COLUMN("open", "open", NUMBER),                                         \
        TL_COLUMN("owed_minor", "invoices", MONEY), TL_COLUMN("credit_minor", "credits", MONEY),   \
        TL_COLUMN("net_minor", "net", MONEY, .rank = 2),                                           \
        TL_COLUMN("disputed_minor", "disputed", MONEY),                                            \
        TL_COLUMN("past_due_minor", "past due", MONEY, .rank = 3),                                 \
        TL_COLUMN("days_past_due", "days", NUMBER, .rank = 4)
/* statement.c: what people read for a kind of posting that raises the balance, or lowers it. */
const char *tl_posting_words(const char *kind, int64_t amount);
/* list.c */
void tl_customer_set_sums(struct tl_json *row, const struct tl_payer_figures *sums);

#endif
