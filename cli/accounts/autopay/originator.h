/* originator.h -- who sends the debits: the member's settings for one scheme. */
#ifndef TL_AUTOPAY_ORIGINATOR_H
#define TL_AUTOPAY_ORIGINATOR_H

#include "scheme.h"

#include "db/db.h"

#define TL_ORIGINATOR_TEXT 72u

/* Checked when they are set. */
struct tl_originator {
    enum tl_scheme scheme;
    bool set;
    char name[TL_ORIGINATOR_TEXT];
    char description[TL_ORIGINATOR_TEXT];
    char company_id[TL_ORIGINATOR_TEXT];
    char origin[TL_ORIGINATOR_TEXT];
    char routing[TL_ORIGINATOR_TEXT];
    char bank[TL_ORIGINATOR_TEXT];
    char offset_account[TL_ORIGINATOR_TEXT];
    char creditor_id[TL_ORIGINATOR_TEXT];
    char iban[TL_ORIGINATOR_TEXT];
    char bic[TL_ORIGINATOR_TEXT];
    char lead_days[TL_ORIGINATOR_TEXT];
    char notice_days[TL_ORIGINATOR_TEXT];
    char retries[TL_ORIGINATOR_TEXT];
};

/* `set` is false if the member has not set up the scheme.  Failures stay in `db`. */
void tl_originator_load(struct tl_originator *out, struct tl_db *db, enum tl_scheme scheme);
/* The stored form, which a file keeps as it was on its day (tl_mem_free). */
char *tl_originator_text(const struct tl_originator *originator);
void tl_originator_parse(struct tl_originator *out, enum tl_scheme scheme, struct tl_bytes text);
/* The value of a setting that is a number. */
uint32_t tl_originator_number(const char *setting);

#endif
