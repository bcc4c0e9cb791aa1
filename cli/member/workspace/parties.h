/* parties.h -- members, and the guests of this one, as people name them.
 *
 * Failures of the records count as "not found", and stay in ws->records.db.  One thread. */
#ifndef TL_WORKSPACE_PARTIES_H
#define TL_WORKSPACE_PARTIES_H

#include "inside.h"

#include "records/guests.h"
#include "records/labels.h"

struct tl_named_party {
    uint32_t number;
    char id[TL_MEMBER_ID_MAX + 1u];
};

/* tl_party_named reads an id, or else the name of one of the member's guests.  While the workspace
 * acts for a guest, it reads only ids.  It needs a connection, and may open the records. */
bool tl_party_named(struct tl_workspace *ws, struct tl_bytes text, struct tl_named_party *out);
/* Two creditors may use one number, so "acme:C1" names that of acme.  Returns the number within
 * `text`; NULL if the text is not of that form. */
const char *tl_creditors_number(struct tl_workspace *ws, const char *text,
                                struct tl_named_party *creditor);

/* What such a text can mean, in this order: the rest as a number of that creditor; the whole as one
 * of that creditor; the whole as one of the member's own.  It is never a third creditor's, or one
 * client could take another's payments by its choice of numbers.  Returns how many readings there
 * are; 0: the text is a plain number. */
#define TL_NUMBER_READINGS 3u
struct tl_number_reading {
    struct tl_named_party creditor;
    const char *number; /* within the text */
};
size_t tl_number_readings(struct tl_workspace *ws, const char *text,
                          struct tl_number_reading out[TL_NUMBER_READINGS]);
/* For when the first reading was taken, and some creditor has the whole text as a number. */
void tl_number_warn_of_whole(struct tl_workspace *ws, const char *text);
#define TL_NAME_ITS_CREDITOR "to mean that one, put its creditor's name and a colon before it"

/* The rest open nothing and ask the node nothing.  Without open records they find no guest. */

/* The label is of a case of the party with that id. */
bool tl_label_is_of(const struct tl_workspace *ws, const struct tl_label *label,
                    const char *creditor);
/* False: `id` is not that of one of the member's guests. */
bool tl_guest_with_id(struct tl_workspace *ws, const char *id, struct tl_guest_row *out);
/* False: the case, whose id is in hex, is no client's, or the workspace acts for a guest. */
bool tl_client_of_case(struct tl_workspace *ws, const char *case_id, struct tl_guest_row *out);
/* Whether a guest agency or law firm can get placements. */
bool tl_has_guest_agency(struct tl_workspace *ws);

#endif
