/* The adapter to GMime: writes the parts of a message, and takes those of another apart. */
#include "private.h"

#include "base/mem.h"
#include "brand/brand.h"

#include <gmime/gmime.h>
#include <pthread.h>
#include <time.h>

#define FILE_NAME_MAX 255u /* bytes */
#define DEPTH_MAX     20u

void tl_mime_start(void)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;

    (void)pthread_once(&once, g_mime_init);
}

/* ---- writing ---- */

/* GMime's objects cost more than the rest of an email, so only its encoders are used.  Neither
 * encoding can give "=_", with which each boundary begins. */
static void put_encoded(struct tl_draft *out, struct tl_bytes bytes, GMimeContentEncoding how)
{
    GMimeEncoding state;
    struct tl_bytes rest;
    char *encoded;

    g_mime_encoding_init_encode(&state, how);
    encoded = tl_mem_new(g_mime_encoding_outlen(&state, bytes.len) + 1u, 1);
    rest = tl_bytes(encoded,
                    g_mime_encoding_flush(&state, bytes.len > 0 ? (const char *)bytes.ptr : "",
                                          bytes.len, encoded));
    tl_draft_print(out, "Content-Transfer-Encoding: %s\r\n\r\n",
                   g_mime_content_encoding_to_string(how));
    while (rest.len > 0) {
        const struct tl_bytes line = tl_mail_line(&rest);

        tl_draft_put(out, line.ptr, line.len);
        if (rest.len > 0 || line.ptr[line.len] != '\0')
            tl_draft_add(out, "\r\n");
    }
    tl_mem_free(encoded);
}

static void put_text_part(struct tl_draft *out, const char *subtype, const char *text)
{
    char *valid = g_utf8_make_valid(text, -1);
    size_t len = 0;

    for (const char *at = valid; *at != '\0'; at++)
        if (*at != '\r')
            valid[len++] = *at;
        else if (at[1] != '\n')
            valid[len++] = '\n';
    tl_draft_add(out, "Content-Type: text/");
    tl_draft_add(out, subtype);
    tl_draft_add(out, "; charset=utf-8\r\n");
    put_encoded(out, tl_bytes(valid, len), GMIME_CONTENT_ENCODING_QUOTEDPRINTABLE);
    g_free(valid);
}

/* Without the characters that file systems refuse.  A long name loses its start, not its type.
 * It stays in one piece (RFC 2231). */
static void put_file_name(struct tl_draft *out, const char *name)
{
    char *valid = g_utf8_make_valid(name, -1);
    const size_t len = strlen(valid);
    char *kept = len > FILE_NAME_MAX
                     ? g_utf8_next_char(g_utf8_prev_char(valid + len - FILE_NAME_MAX))
                     : valid;
    char *escaped;

    for (char *at = kept; *at != '\0'; at++)
        if (g_ascii_iscntrl(*at) || strchr("/\\:*?\"<>|", *at) != NULL)
            *at = '_';
    escaped = g_str_is_ascii(kept) ? NULL : g_uri_escape_string(kept, NULL, FALSE);
    tl_draft_add(out, "Content-Disposition: attachment;\r\n filename");
    tl_draft_print(out, "%s%s%s", escaped != NULL ? "*=utf-8''" : "=\"",
                   escaped != NULL ? escaped : kept, escaped != NULL ? "\r\n" : "\"\r\n");
    g_free(escaped);
    g_free(valid);
}

static void put_file_part(struct tl_draft *out, const struct tl_email_file *file)
{
    GMimeContentType *type = g_mime_content_type_parse(NULL, file->type != NULL ? file->type : "");
    /* These two may not be encoded, so they travel as plain files. */
    const bool nested = g_mime_content_type_is_type(type, "message", "*") ||
                        g_mime_content_type_is_type(type, "multipart", "*");
    char *name = g_mime_content_type_get_mime_type(type);

    tl_draft_add(out, "Content-Type: ");
    tl_draft_add(out, nested ? "application/octet-stream" : name);
    if (g_mime_content_type_is_type(type, "text", "*") && file->bytes.len > 0 &&
        g_utf8_validate_len((const char *)file->bytes.ptr, file->bytes.len, NULL))
        tl_draft_add(out, "; charset=utf-8");
    tl_draft_add(out, "\r\n");
    put_file_name(out, file->name);
    put_encoded(out, file->bytes, GMIME_CONTENT_ENCODING_BASE64);
    g_free(name);
    g_object_unref(type);
}

/* `end` is "" before a part, and "--" after the last. */
static void put_boundary(struct tl_draft *out, const char *subtype, const char *end)
{
    tl_draft_print(out, "\r\n--=_%s%s\r\n", subtype, end);
}

static void begin_multipart(struct tl_draft *out, const char *subtype, const char *more)
{
    tl_draft_print(out, "Content-Type: multipart/%s%s", subtype, more);
    tl_draft_add(out, "; boundary=\"=_");
    tl_draft_add(out, subtype);
    tl_draft_add(out, "\"\r\n");
    put_boundary(out, subtype, "");
}

static void put_html_part(struct tl_draft *out, const struct tl_email *email)
{
    const bool logo =
        email->logo.len > 0 && strstr(email->html, "\"" TL_BRAND_LOGO_URL "\"") != NULL;

    if (logo)
        begin_multipart(out, "related", "; type=\"text/html\"");
    put_text_part(out, "html", email->html);
    if (!logo)
        return;
    put_boundary(out, "related", "");
    tl_draft_add(out, "Content-Type: image/png; name=logo.png\r\n"
                      "Content-Disposition: inline; filename=logo.png\r\n"
                      "Content-Id: <" TL_BRAND_LOGO_ID ">\r\n");
    put_encoded(out, email->logo, GMIME_CONTENT_ENCODING_BASE64);
    put_boundary(out, "related", "--");
}

static void put_date(struct tl_draft *out)
{
    GDateTime *now = g_date_time_new_from_unix_utc(time(NULL));
    char *date = g_mime_utils_header_format_date(now);

    tl_draft_add(out, "Date: ");
    tl_draft_add(out, date);
    tl_draft_add(out, "\r\n");
    g_free(date);
    g_date_time_unref(now);
}

static void put_body(struct tl_draft *out, const struct tl_email *email)
{
    tl_draft_add(out, "MIME-Version: 1.0\r\n");
    if (email->file_count > 0)
        begin_multipart(out, "mixed", "");
    if (email->html != NULL)
        begin_multipart(out, "alternative", "");
    put_text_part(out, "plain", email->text);
    if (email->html != NULL) {
        put_boundary(out, "alternative", "");
        put_html_part(out, email);
        put_boundary(out, "alternative", "--");
    }
    for (size_t i = 0; i < email->file_count; i++) {
        put_boundary(out, "mixed", "");
        put_file_part(out, &email->files[i]);
    }
    if (email->file_count > 0)
        put_boundary(out, "mixed", "--");
    if (out->text[out->len - 1u] != '\n')
        tl_draft_add(out, "\r\n");
}

enum tl_status tl_email_write(const struct tl_email_settings *settings,
                              const struct tl_email *email, char **out, size_t *len,
                              struct tl_why *why)
{
    struct tl_draft text = {0};
    const enum tl_status status = tl_email_headers(&text, settings, email, why);

    if (status != TL_OK)
        return status;
    tl_mime_start();
    put_date(&text);
    put_body(&text, email);
    *out = text.text;
    *len = text.len;
    return TL_OK;
}

/* ---- reading ---- */

/* Bytes that are not UTF-8 are most often Windows-1252. */
static void put_clean(struct tl_draft *out, const char *text, size_t len)
{
    for (size_t i = 0; i < len;) {
        const gunichar c = g_utf8_get_char_validated(text + i, (gssize)(len - i));
        const bool valid = c <= 0x10ffff;
        const size_t size = valid ? (size_t)g_unichar_to_utf8(c, NULL) : 1u;

        if (!valid && text[i] != '\0')
            tl_mail_put_character(out, (uint8_t)text[i]);
        else if (c == '\r' && (i + 1u == len || text[i + 1u] != '\n'))
            tl_draft_add(out, "\n");
        else if (valid)
            tl_mail_put_character(out, c);
        i += size;
    }
}

static void put_unfolded(struct tl_draft *out, const char *text)
{
    const size_t from = out->len;

    put_clean(out, text, text != NULL ? strlen(text) : 0);
    for (size_t i = from; i < out->len; i++)
        if (out->text[i] == '\n' || out->text[i] == '\t')
            out->text[i] = ' ';
}

static void put_headers(struct tl_draft *out, GMimeObject *object)
{
    GMimeHeaderList *list = g_mime_object_get_header_list(object);

    for (int i = 0; i < g_mime_header_list_get_count(list); i++) {
        GMimeHeader *header = g_mime_header_list_get_header_at(list, i);

        put_unfolded(out, g_mime_header_get_name(header));
        tl_draft_add(out, ":");
        put_unfolded(out, g_mime_header_get_raw_value(header));
        tl_draft_add(out, "\n");
    }
}

/* GMime's own conversion drops the bytes that a wrong label does not allow, so it is only the last
 * resort for a character set that put_clean cannot read. */
static void put_content(struct tl_draft *out, GMimeObject *part)
{
    GMimeDataWrapper *content = g_mime_part_get_content((GMimePart *)part);
    const char *charset = g_mime_object_get_content_type_parameter(part, "charset");
    GMimeStream *stream = g_mime_stream_mem_new();
    const GByteArray *bytes = g_mime_stream_mem_get_byte_array((GMimeStreamMem *)stream);
    char *converted = NULL;
    gsize len = 0;

    if (content != NULL)
        (void)g_mime_data_wrapper_write_to_stream(content, stream);
    if (bytes->len > 0 && charset != NULL && charset[0] != '\0' &&
        !tl_text_begins(tl_bytes_str(charset), "utf-8|utf8|us-ascii|ascii|windows-1252")) {
        converted = g_convert((const char *)bytes->data, bytes->len, "UTF-8",
                              g_mime_charset_iconv_name(charset), NULL, &len, NULL);
        if (converted == NULL && GMIME_IS_TEXT_PART(part)) {
            converted = g_mime_text_part_get_text((GMimeTextPart *)part);
            len = converted != NULL ? strlen(converted) : 0;
        }
    }
    put_clean(out, converted != NULL ? converted : (const char *)bytes->data,
              converted != NULL ? len : bytes->len);
    tl_draft_add(out, "\n");
    g_free(converted);
    g_object_unref(stream);
}

static bool is_type(GMimeObject *part, const char *type, const char *subtype)
{
    return g_mime_content_type_is_type(g_mime_object_get_content_type(part), type, subtype);
}

static bool is_attached(GMimeObject *part)
{
    return GMIME_IS_PART(part) && g_mime_part_is_attachment((GMimePart *)part);
}

/* An enclosed message is kept whole. */
static void keep_file(struct tl_mime *out, GMimeObject *part, const char *name)
{
    GMimeStream *stream = g_mime_stream_mem_new();
    const GByteArray *bytes = g_mime_stream_mem_get_byte_array((GMimeStreamMem *)stream);
    GMimeDataWrapper *content =
        GMIME_IS_PART(part) ? g_mime_part_get_content((GMimePart *)part) : NULL;
    GMimeMessage *enclosed = GMIME_IS_MESSAGE_PART(part)
                                 ? g_mime_message_part_get_message((GMimeMessagePart *)part)
                                 : NULL;

    if (content != NULL)
        (void)g_mime_data_wrapper_write_to_stream(content, stream);
    else if (enclosed != NULL)
        (void)g_mime_object_write_to_stream((GMimeObject *)enclosed, NULL, stream);
    if (bytes->len > 0 && out->file_count < TL_MIME_FILES_MAX) {
        const char *charset = g_mime_object_get_content_type_parameter(part, "charset");
        struct tl_message_file *file = &out->file[out->file_count++];
        struct tl_draft clean = {0};

        tl_draft_add(&clean, "");
        put_unfolded(&clean, name != NULL && name[0] != '\0' ? name
                             : enclosed != NULL              ? "message.eml"
                                                             : "attachment");
        *file = (struct tl_message_file){
            .name = clean.text,
            .bytes = tl_bytes(tl_mem_copy((const char *)bytes->data, bytes->len), bytes->len)};
        if (charset != NULL && strlen(charset) < sizeof file->charset)
            TL_COPY(file->charset, charset);
    }
    g_object_unref(stream);
}

static void note_file(struct tl_mime *out, GMimeObject *part)
{
    const char *name = GMIME_IS_PART(part) ? g_mime_part_get_filename((GMimePart *)part) : NULL;
    char *type = g_mime_content_type_get_mime_type(g_mime_object_get_content_type(part));

    tl_draft_add(&out->files, "[Attachment: ");
    put_unfolded(&out->files, name != NULL ? name : type);
    tl_draft_add(&out->files, "]\n");
    if (is_attached(part) || !is_type(part, "image", "*") ||
        g_mime_object_get_content_id(part) == NULL)
        out->has_files = true;
    keep_file(out, part, name);
    g_free(type);
}

static enum tl_mime_report report_of(GMimeObject *part)
{
    if (is_type(part, "message", "delivery-status") ||
        is_type(part, "message", "global-delivery-status"))
        return TL_REPORT_DELIVERY;
    if (is_type(part, "message", "feedback-report"))
        return TL_REPORT_FEEDBACK;
    return is_type(part, "message", "disposition-notification") ? TL_REPORT_RECEIPT
                                                                : TL_REPORT_NONE;
}

/* Some servers return the headers as a text file. */
static void read_text_file(struct tl_mime *out, GMimeObject *part)
{
    struct tl_draft text = {0};

    put_content(&text, part);
    if (tl_mail_field(tl_draft_bytes(&text), "Received").len > 0 &&
        tl_mail_field(tl_draft_bytes(&text), "Message-ID").len > 0)
        tl_draft_put(&out->returned, text.text, text.len);
    tl_mem_free(text.text);
    note_file(out, part);
}

static void read_leaf(struct tl_mime *out, GMimeObject *part)
{
    if (report_of(part) != TL_REPORT_NONE) {
        out->report_kind = report_of(part);
        put_content(&out->report, part);
    } else if (is_type(part, "text", "rfc822-headers") ||
               is_type(part, "message", "global-headers")) {
        put_content(&out->returned, part);
    } else if (is_type(part, "text", "plain") && !is_attached(part)) {
        put_content(&out->body, part);
    } else if (is_type(part, "text", "html") && !is_attached(part)) {
        struct tl_draft html = {0};

        put_content(&html, part);
        tl_html_text(&out->body, tl_bytes(html.text, html.len));
        tl_mem_free(html.text);
    } else if (is_type(part, "text", "plain")) {
        read_text_file(out, part);
    } else {
        note_file(out, part);
    }
}

static void read_part(struct tl_mime *out, GMimeObject *part, unsigned depth);

/* Of alternatives, the first with any text counts.  The others may still hold attachments. */
/* NOLINTNEXTLINE(misc-no-recursion): at most DEPTH_MAX deep */
static void read_multipart(struct tl_mime *out, GMimeObject *whole, unsigned depth)
{
    GMimeMultipart *multipart = (GMimeMultipart *)whole;
    const char *prologue = g_mime_multipart_get_prologue(multipart);
    const int count = g_mime_multipart_get_count(multipart);
    const size_t from = out->body.len;
    size_t keep = 0;

    if (count == 0 && prologue != NULL) /* the boundary is wrong */
        put_clean(&out->body, prologue, strlen(prologue));
    for (int i = 0; i < count; i++) {
        const size_t before = out->body.len;

        read_part(out, g_mime_multipart_get_part(multipart, i), depth + 1u);
        if (keep == 0 && is_type(whole, "multipart", "alternative") &&
            before + strspn(out->body.text + before, " \t\n") < out->body.len)
            keep = out->body.len;
    }
    if (keep > from) {
        out->body.len = keep;
        out->body.text[keep] = '\0';
    }
}

/* Of an enclosed message only the headers count: a forwarded bounce is not a bounce. */
/* NOLINTNEXTLINE(misc-no-recursion): at most DEPTH_MAX deep */
static void read_part(struct tl_mime *out, GMimeObject *part, unsigned depth)
{
    GMimeMessage *enclosed = GMIME_IS_MESSAGE_PART(part)
                                 ? g_mime_message_part_get_message((GMimeMessagePart *)part)
                                 : NULL;

    if (enclosed != NULL)
        put_headers(&out->returned, (GMimeObject *)enclosed);
    if (GMIME_IS_MULTIPART(part) && depth < DEPTH_MAX)
        read_multipart(out, part, depth);
    else if (GMIME_IS_PART(part))
        read_leaf(out, part);
    else
        note_file(out, part);
}

static void read_message(struct tl_mime *out, GMimeMessage *message)
{
    InternetAddressList *senders = g_mime_message_get_from(message);
    InternetAddress *from = internet_address_list_length(senders) > 0
                                ? internet_address_list_get_address(senders, 0)
                                : NULL;
    GMimeObject *body = g_mime_message_get_mime_part(message);

    out->readable = true;
    put_headers(&out->headers, (GMimeObject *)message);
    put_unfolded(&out->subject, g_mime_message_get_subject(message));
    if (from != NULL && INTERNET_ADDRESS_IS_MAILBOX(from))
        put_unfolded(&out->from,
                     internet_address_mailbox_get_idn_addr((InternetAddressMailbox *)from));
    if (body == NULL)
        return;
    out->is_report = is_type(body, "multipart", "report");
    read_part(out, body, 0);
}

void tl_mime_parse(struct tl_mime *out, struct tl_bytes raw)
{
    struct tl_draft *const texts[] = TL_MIME_TEXTS(out);
    GMimeStream *stream;
    GMimeParser *parser;
    GMimeMessage *message;

    *out = (struct tl_mime){.readable = false};
    for (size_t i = 0; texts[i] != NULL; i++)
        tl_draft_add(texts[i], "");
    if (tl_text_begins(raw, "\xef\xbb\xbf"))
        raw = tl_text_after(raw, 3);
    if (raw.len == 0)
        return;
    tl_mime_start();
    stream = g_mime_stream_mem_new_with_buffer((const char *)raw.ptr, raw.len);
    parser = g_mime_parser_new_with_stream(stream);
    message = g_mime_parser_construct_message(parser, NULL);
    if (message != NULL) {
        read_message(out, message);
        g_object_unref(message);
    } else {
        put_clean(&out->body, (const char *)raw.ptr, raw.len);
    }
    g_object_unref(parser);
    g_object_unref(stream);
}

void tl_mime_fini(struct tl_mime *mime)
{
    struct tl_draft *const texts[] = TL_MIME_TEXTS(mime);

    for (size_t i = 0; i < mime->file_count; i++) {
        tl_mem_free((void *)mime->file[i].name);
        tl_mem_free((void *)mime->file[i].bytes.ptr);
    }
    for (size_t i = 0; texts[i] != NULL; i++)
        tl_mem_free(texts[i]->text);
}

void tl_mime_decode(struct tl_draft *out, struct tl_bytes value)
{
    char *raw = g_strndup(value.len > 0 ? (const char *)value.ptr : "", value.len);
    char *text;

    tl_mime_start();
    text = g_mime_utils_header_decode_text(NULL, raw);
    tl_draft_add(out, "");
    put_unfolded(out, text);
    g_free(text);
    g_free(raw);
}

int64_t tl_mime_time(const char *date)
{
    GDateTime *moment;
    int64_t time_s;

    tl_mime_start();
    moment = g_mime_utils_header_decode_date(date);
    if (moment == NULL)
        return 0;
    time_s = g_date_time_to_unix(moment);
    g_date_time_unref(moment);
    return time_s;
}
