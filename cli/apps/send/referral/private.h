/* private.h -- what only the files of apps/send/referral share. */
#ifndef TL_SEND_REFERRAL_PRIVATE_H
#define TL_SEND_REFERRAL_PRIVATE_H

#include "paper/binder.h"

#include "tl/json.h"
#include "tl/proofs.h"
#include "tl/workspace.h"

/* case_file.c: all that the member has about one debt, read for an attorney.  One thread. */

#define TL_PACKET_NAME "referral-packet.pdf"

struct tl_exhibit {
    struct tl_json *row; /* as tl_attachments lists it */
    char *bytes;
    size_t len;
    size_t pages; /* 0: it is no PDF that we can read */
};

struct tl_case_file {
    struct tl_proven_dossier dossier;
    struct tl_json *suit;     /* as tl_suit_show gives it */
    struct tl_json *person;   /* the vault's fields, by name */
    struct tl_json *creditor; /* its name */
    struct tl_json *messages; /* letters and emails that went out, as tl_message_read gives them */
    struct tl_exhibit *exhibit;
    size_t exhibits;
    bool without_dossier; /* the caller sets it: the packet must not carry the dossier itself */
};

/* `id` is the case's, in hex.  Free the file after a failure too.  The reads are logged. */
TL_MUST_USE enum tl_status tl_case_file_read(struct tl_case_file *out, struct tl_workspace *ws,
                                             const char *id, struct tl_why *why);
void tl_case_file_free(struct tl_case_file *file);
/* Whether the case has a packet that was attached after that day, given as YYYY-MM-DD. */
TL_MUST_USE enum tl_status tl_case_has_packet(struct tl_workspace *ws, const char *id,
                                              const char *after, bool *has, struct tl_why *why);

/* packet.c: the one PDF that an attorney gets with a debt.  One thread. */

/* Fills a new binder: our own pages, then the documents.  The dossier, and each document that is
 * no PDF, is embedded.  `number` is the member's for the debt. */
TL_MUST_USE enum tl_status tl_packet_make(struct tl_binder *binder, const struct tl_case_file *file,
                                          const char *number, struct tl_why *why);

#endif
