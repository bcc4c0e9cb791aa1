/* mime.h -- the parts of an email that came in.  One thread. */
#ifndef TL_SEND_MAIL_MIME_H
#define TL_SEND_MAIL_MIME_H

#include "text.h"

#include "tl/messages.h"

#define TL_MIME_FILES_MAX 20u

enum tl_mime_report { TL_REPORT_NONE, TL_REPORT_DELIVERY, TL_REPORT_FEEDBACK, TL_REPORT_RECEIPT };

/* Every text is UTF-8 without control characters but tab and LF, and none is NULL. */
struct tl_mime {
    bool readable;
    bool is_report;              /* the whole is multipart/report */
    bool has_files;              /* besides pictures inside the text */
    struct tl_mail_text headers; /* "Name: value", one line each */
    struct tl_mail_text from;    /* the address */
    struct tl_mail_text subject;
    struct tl_mail_text body;     /* from HTML if there is no plain text */
    struct tl_mail_text files;    /* one line for each attachment */
    struct tl_mail_text returned; /* the headers of an enclosed message */
    struct tl_mail_text report;   /* the fields that are meant for programs */
    enum tl_mime_report report_kind;
    struct tl_message_file file[TL_MIME_FILES_MAX]; /* the first attachments; it owns them */
    size_t file_count;
};

/* tl_mime_read takes any bytes. */
void tl_mime_read(struct tl_mime *out, struct tl_bytes raw);
void tl_mime_fini(struct tl_mime *mime);
/* tl_mime_put_decoded appends the value of a header as one line of UTF-8 (RFC 2047). */
void tl_mime_put_decoded(struct tl_mail_text *out, struct tl_bytes value);
/* tl_mime_time reads an RFC 5322 date as Unix time; 0: it is none. */
int64_t tl_mime_time(const char *date);

#endif
