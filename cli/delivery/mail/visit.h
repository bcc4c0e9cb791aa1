/* visit.h -- one reading of the mailbox: what IMAP and a Maildir have in common.  One thread. */
#ifndef TL_SEND_MAIL_VISIT_H
#define TL_SEND_MAIL_VISIT_H

#include "folders.h"
#include "mailbox.h"

/* How far the clock of a mail server may be from ours. */
#define TL_VISIT_SKEW_S 86400
/* A first reading goes by the time of arrival alone, except for so many messages at the end. */
#define TL_VISIT_LATEST 200u
/* So much of a message has its headers and the beginning of its text. */
#define TL_VISIT_HEAD_BYTES (128u << 10)

struct tl_mailbox_visit {
    const struct tl_email_settings *settings;
    const struct tl_mailbox_keeper *keeper;
    struct tl_mailbox_folders *folders;
    uint8_t *bytes;     /* room for one message: TL_EMAIL_BYTES_MAX + 1 */
    bool keeper_failed; /* so the failure is not the mailbox's */
    /* The first message or folder that could not be read. */
    enum tl_status trouble;
    struct tl_why trouble_why;
};

/* A message in a folder. */
struct tl_mail_arrival {
    const struct tl_mail_folder *folder;
    bool first_reading; /* of that folder */
    bool delivered; /* since the last reading, and not moved here: only its headers can make it old
                     */
    int64_t time_s; /* by the server or the file; 0: not known */
    size_t size;
    /* Gives the first `most` bytes in visit->bytes, or all if it has fewer. */
    enum tl_status (*fetch)(void *host, size_t most, struct tl_bytes *out, struct tl_why *why);
    void *host;
};

/* Mail that arrived before this Unix time is old. */
int64_t tl_visit_start_s(const struct tl_mailbox_visit *visit);
/* tl_visit_take shows the message to the keeper, as far as its age and folder let it count.  It
 * fails as `fetch` or the keeper does. */
TL_MUST_USE enum tl_status tl_visit_take(struct tl_mailbox_visit *visit,
                                         const struct tl_mail_arrival *arrival, struct tl_why *why);

TL_MUST_USE enum tl_status tl_visit_load(struct tl_mailbox_visit *visit, const char *place,
                                         struct tl_mail_position *out, struct tl_why *why);
TL_MUST_USE enum tl_status tl_visit_store(struct tl_mailbox_visit *visit, const char *place,
                                          const struct tl_mail_position *position,
                                          struct tl_why *why);
void tl_mail_position_add(struct tl_mail_position *position, uint64_t number);

/* Adds a folder to those that were read. */
void tl_visit_note_folder(struct tl_mailbox_visit *visit, const struct tl_mail_folder *folder);
/* Keeps a failure for the end of the reading, which goes on. */
void tl_visit_note_trouble(struct tl_mailbox_visit *visit, enum tl_status status,
                           const char *format, ...) TL_PRINTF(3, 4);

/* The two readers. */
TL_MUST_USE enum tl_status tl_imap_read(struct tl_mailbox_visit *visit, struct tl_why *why);
TL_MUST_USE enum tl_status tl_maildir_read(struct tl_mailbox_visit *visit, struct tl_why *why);

#endif
