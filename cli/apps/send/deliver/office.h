/* office.h -- all that writes and delivers messages, set up from one settings file.  One thread. */
#ifndef TL_SEND_OFFICE_H
#define TL_SEND_OFFICE_H

#include "brand/brand.h"
#include "mail/mailbox.h"
#include "mail/smtp_pool.h"
#include "pipeline/ways.h"
#include "settings/settings.h"
#include "wording/compose.h"

struct tl_office {
    struct tl_workspace *ws;
    struct tl_send_settings settings;
    struct tl_json *letterhead; /* lends what the settings leave out */
    struct tl_brand brand;
    struct tl_wording *wording;
    struct tl_smtp *smtp;      /* for a check */
    struct tl_smtp_pool *pool; /* for messages */
    struct tl_pdf_maker *maker;
    struct tl_mailbox_folders folders; /* that tl_office_collect has read */
    size_t advised;                    /* payments whose advice has just come by email */
    bool push_unread;                  /* the push provider has failed to give a receipt */
    /* The message that was written last. */
    struct tl_composed composed;
    char *email;
    size_t email_len;
    char *letter_text;
    char note[TL_MESSAGE_DETAIL]; /* what was replaced in it, or left out */
    uint64_t noted;               /* messages with such a note */
    /* The batch of letters that is being written. */
    struct tl_letter_batch *batch;
    char batch_name[48];
    uint32_t batched;
    bool batch_failed;
    bool letter_pending; /* the last message is a letter that the batch has not got */
    struct tl_why batch_why;
};

/* With `as_owner`, root goes on as the owner of the settings' folder.  Close it after a failure
 * too.
 */
TL_MUST_USE enum tl_status tl_office_open(struct tl_office *office, const struct tl_call *call,
                                          bool as_owner, struct tl_why *why);
void tl_office_close(struct tl_office *office);

/* carrier.c */
struct tl_carrier tl_office_carrier(struct tl_office *office);

/* printing.c.  tl_office_compose fills in `composed`, which the calls after it use. */
TL_MUST_USE enum tl_status tl_office_compose(struct tl_office *office,
                                             const struct tl_outbound *message, struct tl_why *why);
/* Checks the page, and if need be respells its names (paper/respelling.h).  tl_office_print also
 * makes its PDF, which is lent until the next. */
TL_MUST_USE enum tl_status tl_office_make_printable(struct tl_office *office,
                                                    const struct tl_outbound *message,
                                                    struct tl_why *why);
TL_MUST_USE enum tl_status tl_office_print(struct tl_office *office,
                                           const struct tl_outbound *message, struct tl_bytes *out,
                                           struct tl_why *why);
void tl_office_note(struct tl_office *office, const char *note);

/* attachments.c.  tl_office_document is a carrier's `document`.  tl_office_write_email fills in
 * `email`. */
bool tl_office_document(void *host, const char *invoice, struct tl_bytes *out);
TL_MUST_USE enum tl_status tl_office_write_email(struct tl_office *office,
                                                 const struct tl_outbound *message, const char *to,
                                                 struct tl_why *why);

/* batches.c.  tl_office_batch has a batch ready for one more letter. */
TL_MUST_USE enum tl_status tl_office_batch(struct tl_office *office, struct tl_why *why);
TL_MUST_USE enum tl_status tl_office_batch_end(struct tl_office *office, struct tl_why *why);
/* Gives the letters of the open batch back to the next pass. */
TL_MUST_USE enum tl_status tl_office_batch_cancel(struct tl_office *office, struct tl_why *why);
/* Settles the batches that a crash left, by what is on disk. */
TL_MUST_USE enum tl_status tl_office_batches_recover(struct tl_office *office, struct tl_why *why);

/* collect.c: stores replies, bounces and results.  It tries every source, also after a failure. */
TL_MUST_USE enum tl_status tl_office_collect(struct tl_office *office, struct tl_why *why);

/* test_email.c: offers the open `smtp` an email to staff or to ourselves.  TL_ERR_DENIED: it
 * refuses our sender or our message.  Other failures are warnings. */
TL_MUST_USE enum tl_status tl_office_test_email(struct tl_office *office, struct tl_why *why);

/* The commands. */
enum tl_status tl_send_act(struct tl_call *call, struct tl_why *why);
enum tl_status tl_send_preview_act(struct tl_call *call, struct tl_why *why);
enum tl_status tl_send_check_act(struct tl_call *call, struct tl_why *why);
enum tl_status tl_send_login_act(struct tl_call *call, struct tl_why *why);
enum tl_status tl_send_templates_act(struct tl_call *call, struct tl_why *why);

#endif
