/* day_form.h -- a column of days that was saved in another form than the mapping states.
 *
 * Spreadsheets write days as their country does, whatever the file had before: 2026-02-06
 * comes back as 06.02.2026.  When no day of a column has the stated form and all of them
 * have one other, they are read by that.  02/06/2026 may be in February or in June: when
 * no day of the column tells, the import ends and asks. */
#ifndef TL_DAY_FORM_H
#define TL_DAY_FORM_H

#include "tl/bytes.h"
#include "tl/why.h"

#define TL_DAY_FORM_MAX 64u

/* Zero at first. */
struct tl_day_form {
    bool stated;      /* one of them is as the mapping says */
    uint64_t against; /* a bit for each other form that a day has not */
    size_t line;      /* of the first day, 0: there was none; and its text */
    char first[24];
    char loose[TL_DAY_FORM_MAX]; /* the stated form, with or without leading zeros */
};

void tl_day_form_add(struct tl_day_form *form, const char *stated, struct tl_bytes text,
                     size_t line);

/* tl_day_form_join leaves out the forms that another column of the file has not, if any is left. */
void tl_day_form_join(struct tl_day_form *form, const struct tl_day_form *other);

/* tl_day_form_settle writes the form the column is read by, or an empty text for the one that
 * the mapping states.  TL_ERR_ENCODING: it could be two. */
TL_MUST_USE enum tl_status tl_day_form_settle(const struct tl_day_form *form, struct tl_bytes name,
                                              char out[TL_DAY_FORM_MAX], struct tl_why *why);

#endif
