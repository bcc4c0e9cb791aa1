/* handing.h -- one message between its row and its result (handoff.c).  flight.c calls the stages,
 * in the order of this file.  A stage that keeps the message back sets `out`. */
#ifndef TL_MESSAGES_HANDING_H
#define TL_MESSAGES_HANDING_H

#include "drafts.h"

#include "debtor/links.h"
#include "people/contacts.h"

/* How often an address has put off messages since the step fell due. */
struct put_off {
    int64_t times;
    int64_t earlier_days;
    bool given_up;
};

struct handing {
    struct tl_pass *p;
    struct tl_outgoing *o;
    struct tl_outgoing_row *row;
    const struct tl_due *due; /* that it is about */
    const struct tl_work_person *person;
    struct tl_journal_row message;
    char to[TL_ADDRESS_TEXT];
    char secret[TL_DEBTOR_SECRET_TEXT];
    struct tl_outbound outbound;
    struct tl_written written;
    struct put_off put_off;
    struct tl_row_draft judged;
    struct tl_json *facts;
    struct tl_json *words;         /* for the journal */
    struct tl_contact_list others; /* who get a copy */
    struct tl_parcel *parcel;      /* NULL: it must be started before the carrier writes another */
    struct tl_handoff result;
    uint32_t failures; /* of its channel, when it was admitted */
    bool out;          /* its steps are skipped */
};

/* It has the address and the aliases.  It borrows the export and the row. */
struct handing *tl_handing_new(struct tl_pass *p, struct tl_outgoing *o,
                               struct tl_outgoing_row *row);
/* Applies the limits, and has the carrier write it. */
TL_MUST_USE enum tl_status tl_handing_prepare(struct handing *h, struct tl_why *why);
/* A payment, a dispute or the end of the hours may have come since the rows were made.  One round
 * of requests serves all messages, which are of one export, and at least one. */
TL_MUST_USE enum tl_status tl_handing_check(struct handing *const *all, size_t count,
                                            struct tl_why *why);
/* In a transaction of the export, which must be on disk before the next stage. */
void tl_handing_intend(struct handing *h);
void tl_handing_start(struct handing *h);
/* False: there is no `result` yet. */
bool tl_handing_fetch(struct handing *h);
/* In a transaction of the export, for a message that is `sending`. */
void tl_handing_settle(struct handing *h);
/* Counts and lists a message that left or would leave, and sends its copies. */
TL_MUST_USE enum tl_status tl_handing_end(struct handing *h, struct tl_why *why);
/* Not while it is under way. */
void tl_handing_free(struct handing *h);

#endif
