/* imap.h -- the IMAP commands that reading takes (RFC 3501).  None changes the mailbox.
 *
 * One thread.  Failures are those of http/mail_client.h.  After one, open the folder again before
 * fetching, or a message would be marked as seen. */
#ifndef TL_SEND_MAIL_IMAP_H
#define TL_SEND_MAIL_IMAP_H

#include "email.h"
#include "folders.h"

/* The last release that marked what it had read used this keyword. */
#define TL_IMAP_KEYWORD "TallystickRecorded"
/* So many UIDs make an answer that libcurl passes on whole. */
#define TL_IMAP_WINDOW 200u

struct tl_imap {
    struct tl_mail_client *client;
    struct tl_buf answer;
    /* Of the open folder: */
    const char *folder; /* borrowed */
    uint32_t validity;  /* of its UIDs */
    uint32_t last_uid;  /* no message has a higher one */
    bool has_keyword;
};

/* tl_imap_init does not connect yet.  Call tl_imap_fini after a failure too. */
TL_MUST_USE enum tl_status tl_imap_init(struct tl_imap *imap,
                                        const struct tl_email_settings *settings,
                                        struct tl_why *why);
void tl_imap_fini(struct tl_imap *imap);

/* tl_imap_list adds all folders. */
TL_MUST_USE enum tl_status tl_imap_list(struct tl_imap *imap, struct tl_mail_folders *folders,
                                        struct tl_why *why);
TL_MUST_USE enum tl_status tl_imap_open(struct tl_imap *imap, const char *folder,
                                        struct tl_why *why);

struct tl_imap_uids {
    uint32_t uid[TL_IMAP_WINDOW]; /* ascending */
    size_t count;
};
/* tl_imap_search finds the messages from UID `first` to `last` that meet `keys`.  Of a range wider
 * than TL_IMAP_WINDOW, it only tells reliably whether there are any. */
TL_MUST_USE enum tl_status tl_imap_search(struct tl_imap *imap, uint32_t first, uint32_t last,
                                          const char *keys, struct tl_imap_uids *out,
                                          struct tl_why *why);

struct tl_imap_message {
    int64_t arrival_s; /* 0: not known */
    uint32_t size;
    bool has_keyword;
};
/* TL_ERR_ENCODING also if there is no such message. */
TL_MUST_USE enum tl_status tl_imap_describe(struct tl_imap *imap, uint32_t uid,
                                            struct tl_imap_message *out, struct tl_why *why);

#endif
