/* Has tally-parse take an email apart, and checks what comes back. */
#include "private.h"

#include "base/mem.h"
#include "base/words.h"
#include "confine/confined.h"

#define TEXTS 7u
/* The kinds of records: one for each text, and then these. */
enum { FLAGS = TEXTS + 1u, FILE_NAME, FILE_BYTES, FILE_CHARSET };

/* ---- in the parser ---- */

static enum tl_status parse(struct tl_confined_input input, const struct tl_confined_taker *to,
                            struct tl_why *why)
{
    struct tl_mime mime;
    struct tl_draft *const texts[] = TL_MIME_TEXTS(&mime);
    enum tl_status status;

    (void)why;
    tl_mime_parse(&mime, input.part[0]);
    status = to->take(to->host, FLAGS,
                      tl_bytes((uint8_t[]){mime.readable, mime.is_report, mime.has_files,
                                           (uint8_t)mime.report_kind},
                               4));
    for (uint8_t i = 0; i < TEXTS && status == TL_OK; i++)
        status = to->take(to->host, (uint8_t)(i + 1u), tl_draft_bytes(texts[i]));
    for (size_t i = 0; i < mime.file_count && status == TL_OK; i++) {
        status = to->take(to->host, FILE_NAME, tl_bytes_str(mime.file[i].name));
        if (status == TL_OK)
            status = to->take(to->host, FILE_BYTES, mime.file[i].bytes);
        if (status == TL_OK)
            status = to->take(to->host, FILE_CHARSET, tl_bytes_str(mime.file[i].charset));
    }
    tl_mime_fini(&mime);
    return status;
}

static enum tl_status decode(struct tl_confined_input input, const struct tl_confined_taker *to,
                             struct tl_why *why)
{
    struct tl_draft text = {0};
    enum tl_status status;

    (void)why;
    tl_mime_decode(&text, input.part[0]);
    status = to->take(to->host, 1, tl_draft_bytes(&text));
    tl_mem_free(text.text);
    return status;
}

const struct tl_confined_job tl_mime_job = {
    .name = "email", .seconds = 30, .memory_mib = 512, .run = parse, .prepare = tl_mime_start};
const struct tl_confined_job tl_mime_words_job = {
    .name = "header", .seconds = 10, .memory_mib = 64, .run = decode};

/* ---- in the caller ---- */

static void put_checked(struct tl_draft *out, struct tl_bytes text)
{
    tl_draft_add(out, "");
    while (text.len > 0)
        tl_mail_put_character(out, tl_word_next(&text));
}

static enum tl_status take_part(void *host, uint8_t kind, struct tl_bytes bytes)
{
    struct tl_mime *mime = host;
    struct tl_draft *const texts[] = TL_MIME_TEXTS(mime);
    struct tl_message_file *last = mime->file_count > 0 ? &mime->file[mime->file_count - 1u] : NULL;
    struct tl_draft name = {0};

    if (kind <= TEXTS) {
        put_checked(texts[kind - 1u], bytes);
    } else if (kind == FLAGS && bytes.len == 4 && bytes.ptr[3] <= TL_REPORT_RECEIPT) {
        mime->readable = bytes.ptr[0] != 0;
        mime->is_report = bytes.ptr[1] != 0;
        mime->has_files = bytes.ptr[2] != 0;
        mime->report_kind = (enum tl_mime_report)bytes.ptr[3];
    } else if (kind == FILE_NAME && mime->file_count < TL_MIME_FILES_MAX) {
        put_checked(&name, tl_mail_line(&bytes));
        mime->file[mime->file_count++] = (struct tl_message_file){.name = name.text};
    } else if (kind == FILE_BYTES && last != NULL && last->bytes.ptr == NULL) {
        last->bytes = tl_bytes(tl_mem_copy((const char *)bytes.ptr, bytes.len), bytes.len);
    } else if (kind == FILE_CHARSET && last != NULL && bytes.len < sizeof last->charset) {
        if (bytes.len > 0)
            (void)memcpy(last->charset, bytes.ptr, bytes.len);
    } else {
        return TL_ERR_CORRUPT;
    }
    return TL_OK;
}

static void begin(struct tl_mime *out)
{
    struct tl_draft *const texts[] = TL_MIME_TEXTS(out);

    *out = (struct tl_mime){.readable = false};
    for (size_t i = 0; texts[i] != NULL; i++)
        tl_draft_add(texts[i], "");
}

/* Enough to find the writer's account, so that a person there sees it. */
static void read_plainly(struct tl_mime *out, struct tl_bytes raw)
{
    struct tl_bytes from;

    begin(out);
    while (raw.len > 0 && out->headers.len < TL_EMAIL_BODY_MAX) {
        const struct tl_bytes line = tl_mail_line(&raw);

        if (line.len == 0 || line.len > TL_EMAIL_BODY_MAX)
            break;
        put_checked(&out->headers, line);
        tl_draft_add(&out->headers, "\n");
    }
    from = tl_mail_field(tl_draft_bytes(&out->headers), "From");
    if (tl_text_has(from, "<"))
        from = tl_text_after(from, tl_text_find(from, "<") + 1u);
    put_checked(&out->from, tl_bytes(from.ptr, tl_text_find(from, ">")));
    from = tl_mail_field(tl_draft_bytes(&out->headers), "Subject");
    put_checked(&out->subject, tl_mail_line(&from));
}

enum tl_status tl_mime_read(struct tl_mime *out, struct tl_bytes raw, struct tl_why *why)
{
    struct tl_why cause = {0};
    enum tl_status status;

    begin(out);
    status = tl_confined_run(&tl_mime_job, (struct tl_confined_input){&raw, 1},
                             &(struct tl_confined_taker){take_part, out}, &cause);
    if (status == TL_ERR_IO)
        return tl_why_set(why, status, "cannot read an email: %s", cause.text);
    if (status != TL_OK) {
        tl_mime_fini(out);
        read_plainly(out, raw);
    }
    return TL_OK;
}

static enum tl_status take_words(void *out, uint8_t kind, struct tl_bytes bytes)
{
    (void)kind;
    put_checked(out, tl_mail_line(&bytes));
    return TL_OK;
}

void tl_mime_put_decoded(struct tl_draft *out, struct tl_bytes value)
{
    tl_draft_add(out, "");
    if (value.len > 0 &&
        tl_confined_run(&tl_mime_words_job, (struct tl_confined_input){&value, 1},
                        &(struct tl_confined_taker){take_words, out}, NULL) != TL_OK)
        put_checked(out, tl_mail_line(&value));
}
