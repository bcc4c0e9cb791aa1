/* private.h -- what only the files of delivery/mail share. */
#ifndef TL_DELIVERY_MAIL_PRIVATE_H
#define TL_DELIVERY_MAIL_PRIVATE_H

#include "cause.h"

#include "base/choices.h"
#include "base/draft.h"
#include "email.h"
#include "mailbox.h"

#include "tl/bytes.h"
#include "tl/json.h"
#include "tl/messages.h"

/* text.c: a growing string, and searches that ignore the case of ASCII letters.  Stateless. */

/* Appends UTF-8.  It drops control characters but tab and LF, reads 0x80 to 0x9f as Windows-1252,
 * and makes a no-break space plain. */
void tl_mail_put_character(struct tl_draft *text, uint32_t character);

/* tl_mail_field gives the value of the first line "name: value", with the lines that continue it.
 */
struct tl_bytes tl_mail_field(struct tl_bytes lines, const char *name);
/* tl_mail_line takes the next line off `rest`, and gives it without its end. */
struct tl_bytes tl_mail_line(struct tl_bytes *rest);
/* `words` are separated by '|'. */
bool tl_mail_ends(struct tl_bytes text, const char *words);

/* mime.c: the parts of an email that came in.  One thread. */

#define TL_MIME_FILES_MAX 20u

enum tl_mime_report { TL_REPORT_NONE, TL_REPORT_DELIVERY, TL_REPORT_FEEDBACK, TL_REPORT_RECEIPT };

/* Every text is UTF-8 without control characters but tab and LF, and none is NULL. */
struct tl_mime {
    bool readable;
    bool is_report;          /* the whole is multipart/report */
    bool has_files;          /* besides pictures inside the text */
    struct tl_draft headers; /* "Name: value", one line each */
    struct tl_draft from;    /* the address */
    struct tl_draft subject;
    struct tl_draft body;     /* from HTML if there is no plain text */
    struct tl_draft files;    /* one line for each attachment */
    struct tl_draft returned; /* the headers of an enclosed message */
    struct tl_draft report;   /* the fields that are meant for programs */
    enum tl_mime_report report_kind;
    struct tl_message_file file[TL_MIME_FILES_MAX]; /* the first attachments; it owns them */
    size_t file_count;
};

#define TL_MIME_TEXTS(mime)                                                                        \
    {                                                                                              \
        &(mime)->headers, &(mime)->from, &(mime)->subject, &(mime)->body, &(mime)->files,          \
            &(mime)->returned, &(mime)->report, NULL                                               \
    }

/* These two are for the confined jobs alone.  They take any bytes. */
void tl_mime_parse(struct tl_mime *out, struct tl_bytes raw);
void tl_mime_decode(struct tl_draft *out, struct tl_bytes value);
void tl_mime_start(void);

/* mime_job.c: the same in tally-parse.  An email that ends the parser is not `readable`, and has
 * only what its plain headers say.  TL_ERR_IO: no parser runs.  Call tl_mime_fini either way. */
TL_MUST_USE enum tl_status tl_mime_read(struct tl_mime *out, struct tl_bytes raw,
                                        struct tl_why *why);
void tl_mime_fini(struct tl_mime *mime);
/* tl_mime_put_decoded appends the value of a header as one line of UTF-8 (RFC 2047). */
void tl_mime_put_decoded(struct tl_draft *out, struct tl_bytes value);
/* tl_mime_time reads an RFC 5322 date as Unix time; 0: it is none. */
int64_t tl_mime_time(const char *date);

/* authentication.c: what our email server found out about a sender (RFC 8601).  Pure. */

enum tl_mail_proof {
    TL_MAIL_UNPROVEN,
    TL_MAIL_VOUCHED, /* DMARC or DKIM passed for the domain of `address` */
    TL_MAIL_FORGED   /* DMARC failed; or SPF or DKIM did, and nothing passed for that domain */
};
/* `headers` has one line for each.  A failure counts in any Authentication-Results header, but a
 * pass only in the first: later ones may have come with the email.  So may the first, if our server
 * adds none. */
enum tl_mail_proof tl_mail_proof_of(struct tl_bytes headers, const char *address);

/* cause_rules.c: what the codes and words of mail servers mean.  Constant. */

enum tl_cause_source { TL_SAID_ANYWHERE, TL_SAID_BY_OUR_SERVER, TL_SAID_IN_A_BOUNCE };

/* A rule fits if each of its conditions that is not NULL holds.
 *
 * Phrases are separated by '|', and compared with the text in lowercase, without digits,
 * punctuation, addresses and host names.  A phrase starts where a word does.  It may end inside a
 * word, unless it ends in a space, or in '$' for the end of the text. */
struct tl_cause_rule {
    enum tl_mail_cause cause; /* or, for a fault of ours, only `fault` */
    enum tl_mail_fault fault;
    enum tl_cause_source source;
    const char *statuses; /* separated by spaces; the class X is 4 or 5 */
    const char *words;
    const char *then; /* at most two words after `words` */
    const char *with; /* anywhere */
    const char *unless;
};

/* In order of precedence.  The last has neither `statuses` nor `words`. */
extern const struct tl_cause_rule tl_cause_rules[];

/* ---- dns.c ----
 * Looks up TXT records, by libresolv.  It keeps no state, and blocks for a few seconds at
 * most for each of the system's servers. */

/* Whether the text is an IPv4 address, with or without :PORT. */
bool tl_dns_is_resolver(const char *text);
/* tl_dns_texts gives the caller's array of a name's records, which is empty if there is none. NULL:
 * the resolver gave no usable answer, so nothing is known.  `resolver` is NULL for the system's. */
struct tl_json *tl_dns_texts(const char *resolver, const char *name);
/* The same of an answer's bytes.  What is not printable ASCII in a record becomes a '?'. */
struct tl_json *tl_dns_answer_texts(struct tl_bytes answer);

/* finding.c: what a report says about one recipient.  Pure. */

#define TL_REPORT_RECIPIENTS_MAX 20u

struct tl_mail_finding {
    enum tl_inbound_kind kind;
    char address[256]; /* may be empty */
    char detail[TL_MESSAGE_DETAIL];
    char subject[500]; /* of the message that came back; empty if unknown or too long */
};

static inline bool tl_mail_is_failure(enum tl_inbound_kind kind)
{
    return kind == TL_INBOUND_BOUNCE || kind == TL_INBOUND_FAILED || kind == TL_INBOUND_REFUSED;
}

/* tl_mail_finding_fail sets the kind and the detail. */
void tl_mail_finding_fail(struct tl_mail_finding *out, const struct tl_mail_failure *failure);

/* folders.c: picks the folders of a mailbox in which answers can end up.  Stateless. */

struct tl_mail_folder {
    char *name;     /* as the server writes it */
    char *label;    /* for people, in UTF-8.  It never has a name that staff chose, which may be a
                       customer's */
    char separator; /* between the levels of the name; 0: it has none */
    bool aside;     /* it is not the inbox */
    bool inner;     /* nor is it itself the junk, archive or trash folder */
    bool own;       /* nor is it inside one of those */
    bool holds_mail;
};

/* Starts as all zero, and owns its folders. */
struct tl_mail_folders {
    struct tl_mail_folder *item;
    size_t count;
    size_t cap;
    bool incomplete; /* the name of a junk, archive or trash folder could not be read */
};

/* tl_mail_folders_add adds a folder that may hold mail.  The first one is the inbox. */
void tl_mail_folders_add(struct tl_mail_folders *folders, struct tl_bytes name, char separator);
/* tl_mail_folders_list adds those of IMAP's answer to LIST, which may be any bytes. */
void tl_mail_folders_list(struct tl_mail_folders *folders, struct tl_bytes answer);
/* tl_mail_folders_pick keeps all that can hold incoming mail, and labels them.  It knows those for
 * sent mail, junk and the like by their special use (RFC 6154) or their usual names. */
void tl_mail_folders_pick(struct tl_mail_folders *folders);
void tl_mail_folders_fini(struct tl_mail_folders *folders);

/* headers.c: the headers of an outgoing email (RFC 5322, RFC 2047, RFC 8058).  Pure. */

/* tl_email_headers appends all but Date and the MIME headers, in ASCII with CRLF.  In names and the
 * subject, each run of spaces and control characters becomes one space.  TL_ERR_USAGE: an address,
 * the id or the language cannot stand in a header. */
TL_MUST_USE enum tl_status tl_email_headers(struct tl_draft *out,
                                            const struct tl_email_settings *settings,
                                            const struct tl_email *email, struct tl_why *why);

/* html_text.c: the words of an HTML email.  Stateless. */

/* tl_html_text appends lines of text; those inside <blockquote type="cite"> and its like begin with
 * "> ".  `html` is UTF-8. */
void tl_html_text(struct tl_draft *out, struct tl_bytes html);

/* ---- imap.c ----
 * The IMAP commands that reading takes (RFC 3501).  None changes the mailbox.
 *
 * One thread.  Failures are those of http/mail_client.h.  After one, open the folder again before
 * fetching, or a message would be marked as seen. */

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

/* incoming.c: turns an email that came in into events.  One thread. */

#define TL_EMAIL_BYTES_MAX (10u << 20)
#define TL_EMAIL_BODY_MAX  (128u << 10) /* of the text of an event */
/* Stands for the sender of a message that names none. */
#define TL_EMAIL_NOBODY "unknown@sender.invalid"

/* tl_email_take shows at least one event for any bytes, and fails only if the taker does.  Of a
 * message over the limit, pass one byte more than the limit.  `only_if_ours` is for email from
 * another folder than the inbox: see struct tl_inbound. */
TL_MUST_USE enum tl_status tl_email_take(const struct tl_email_settings *settings,
                                         struct tl_bytes raw, int64_t time_s, bool only_if_ours,
                                         const struct tl_inbound_taker *taker, struct tl_why *why);

/* maildir: a local mailbox with one file for each message.  One thread. */

/* tl_maildir_make creates the folder with tmp, new and cur, for its owner alone. */
TL_MUST_USE enum tl_status tl_maildir_make(const char *folder, struct tl_why *why);
/* tl_maildir_deliver has the message on disk before it says TAKEN. */
void tl_maildir_deliver(const char *folder, const char *to, struct tl_bytes message,
                        struct tl_handoff *out);

/* prose.c: the prose of a bounce: who wrote it, what it says, and the copy in it.  Pure. */

enum tl_prose_kind {
    TL_PROSE_NONE, /* a person wrote it, or should read it */
    TL_PROSE_FAILURE,
    TL_PROSE_OTHER /* of a delay or a delivery */
};

/* Free `text` with tl_mem_free. */
struct tl_prose {
    enum tl_prose_kind kind;
    struct tl_draft text; /* what the server wrote, without the copy of the message */
    struct tl_mail_failure failure;
};
void tl_prose_read(struct tl_prose *out, const struct tl_mime *mime);

/* tl_prose_is_system: the address is that of a mail system or its postmaster. */
bool tl_prose_is_system(const char *address);
/* tl_prose_is_by_server: a mail system, and no person, wrote the email. */
bool tl_prose_is_by_server(const struct tl_mime *mime);
/* tl_prose_returned gives a header of the message that came back, enclosed or in the text. */
struct tl_bytes tl_prose_returned(const struct tl_mime *mime, const char *name);
/* tl_prose_subject gives the subject without tags such as [EXTERNAL]. */
struct tl_bytes tl_prose_subject(const struct tl_mime *mime);

/* reports.c: bounces (RFC 3464 and the common others) and spam reports (RFC 5965).  Pure. */

/* tl_mail_report gives the number of findings, one for each recipient.  0: the message is no
 * report, or one that a person should read. */
size_t tl_mail_report(const struct tl_mime *mime, const struct tl_email_settings *settings,
                      struct tl_mail_finding out[TL_REPORT_RECIPIENTS_MAX]);
/* tl_mail_is_from_server: a mail system or its postmaster wrote it. */
bool tl_mail_is_from_server(const struct tl_mime *mime);

/* ses_reports.c: the notifications that Amazon SES sends as JSON in an email.  Pure. */

#define TL_SES_REPORTER "no-reply@sns.amazonaws.com"

/* tl_ses_report is tl_mail_report for the text of an email from TL_SES_REPORTER. */
size_t tl_ses_report(struct tl_bytes body, struct tl_mail_finding out[TL_REPORT_RECIPIENTS_MAX]);

/* visit.c: one reading of the mailbox: what IMAP and a Maildir have in common.  One thread. */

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
const char *tl_mail_next_word(const char *text);

#endif
