/* Words IMAP commands, and reads their answers. */
#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "server.h"

#include "tl/basics.h"

#define ANSWER_MAX (16u << 20) /* a list of 100,000 folders fits */

enum tl_status tl_imap_init(struct tl_imap *imap, const struct tl_email_settings *settings,
                            struct tl_why *why)
{
    const struct tl_bytes server = tl_server_of(settings->mailbox);
    const int len = (int)((const char *)server.ptr - settings->mailbox) + (int)server.len;

    *imap = (struct tl_imap){.answer = tl_buf(tl_mem_reserve(ANSWER_MAX), ANSWER_MAX)};
    TL_TEXT(url, "%.*s", len, settings->mailbox);
    return tl_server_client(&imap->client, url, &settings->mailbox_access, settings->timeout_s,
                            why);
}

void tl_imap_fini(struct tl_imap *imap)
{
    tl_mem_release(imap->answer.ptr, ANSWER_MAX);
    tl_mail_client_free(imap->client);
}

static enum tl_status ask(struct tl_imap *imap, const char *command, struct tl_why *why)
{
    imap->answer = tl_buf(imap->answer.ptr, ANSWER_MAX);
    return tl_imap_command(imap->client, imap->folder, command, &imap->answer, why);
}

/* What follows `mark`, or nothing. */
static struct tl_bytes behind(struct tl_bytes text, const char *mark)
{
    return tl_text_after(text, tl_text_find(text, mark) + strlen(mark));
}

static bool take_number(struct tl_bytes *text, uint32_t *out)
{
    uint64_t value = 0;
    size_t len = 0;

    *text = tl_trimmed(*text, " ", "");
    while (len < text->len && tl_is_digit(text->ptr[len]) && value <= UINT32_MAX)
        value = value * 10u + (uint64_t)(text->ptr[len++] - '0');
    if (len == 0 || value > UINT32_MAX)
        return false;
    *text = tl_text_after(*text, len);
    *out = (uint32_t)value;
    return true;
}

static bool number_behind(struct tl_bytes text, const char *mark, uint32_t *out)
{
    struct tl_bytes rest = behind(text, mark);

    return take_number(&rest, out);
}

enum tl_status tl_imap_list(struct tl_imap *imap, struct tl_mail_folders *folders,
                            struct tl_why *why)
{
    enum tl_status status = ask(imap, "CAPABILITY", why);
    const struct tl_bytes able = tl_buf_bytes(&imap->answer);
    const bool extended = tl_text_has(able, " SPECIAL-USE") && tl_text_has(able, " LIST-EXTENDED");

    if (status == TL_OK)
        status = ask(imap, extended ? "LIST \"\" * RETURN (SPECIAL-USE)" : "LIST \"\" *", why);
    if (status == TL_OK)
        tl_mail_folders_list(folders, tl_buf_bytes(&imap->answer));
    return status;
}

static enum tl_status examine(struct tl_imap *imap, struct tl_why *why)
{
    struct tl_draft command = {0};
    enum tl_status status;

    tl_draft_add(&command, "EXAMINE \"");
    for (const char *at = imap->folder; *at != '\0'; at++) {
        tl_draft_add(&command, *at == '"' || *at == '\\' ? "\\" : "");
        tl_draft_put(&command, at, 1);
    }
    tl_draft_add(&command, "\"");
    status = ask(imap, command.text, why);
    tl_mem_free(command.text);
    return status;
}

enum tl_status tl_imap_open(struct tl_imap *imap, const char *folder, struct tl_why *why)
{
    struct tl_bytes answer;
    uint32_t next_uid = 0;
    enum tl_status status;

    imap->folder = folder;
    status = examine(imap, why);
    if (status != TL_OK)
        return status;
    answer = tl_buf_bytes(&imap->answer);
    if (!number_behind(answer, "[UIDVALIDITY ", &imap->validity))
        return tl_why_set(why, TL_ERR_ENCODING, "the server does not number its messages");
    imap->has_keyword = tl_text_has(answer, TL_IMAP_KEYWORD);
    imap->last_uid = 0;
    if (number_behind(answer, "[UIDNEXT ", &next_uid) && next_uid > 0) {
        imap->last_uid = next_uid - 1u;
    } else if (!tl_text_has(answer, "* 0 EXISTS")) {
        status = ask(imap, "UID SEARCH *", why);
        if (status == TL_OK &&
            !number_behind(tl_buf_bytes(&imap->answer), "* SEARCH", &imap->last_uid))
            return tl_why_set(why, TL_ERR_ENCODING, "the server does not name its last message");
    }
    return status;
}

enum tl_status tl_imap_search(struct tl_imap *imap, uint32_t first, uint32_t last, const char *keys,
                              struct tl_imap_uids *out, struct tl_why *why)
{
    struct tl_bytes lines;
    enum tl_status status;
    TL_TEXT(command, "UID SEARCH UID %u:%u %s", first, last, keys);

    status = ask(imap, command, why);
    lines = tl_buf_bytes(&imap->answer);
    out->count = 0;
    while (status == TL_OK && lines.len > 0) {
        struct tl_bytes rest = behind(tl_mail_line(&lines), "* SEARCH");

        while (out->count < TL_IMAP_WINDOW && take_number(&rest, &out->uid[out->count]))
            out->count++;
    }
    TL_SORT(out->uid, out->count, tl_u32_order);
    return status;
}

/* INTERNALDATE is "17-Jul-2026 02:44:25 -0700". */
static int64_t arrival_of(struct tl_bytes line)
{
    const struct tl_bytes text = behind(line, "INTERNALDATE \"");
    const size_t len = tl_text_find(text, "\"");
    char date[27] = "";

    for (size_t i = 0; i < len && len < sizeof date; i++)
        date[i] = (char)(i < 7 && text.ptr[i] == '-' ? ' ' : text.ptr[i]);
    return tl_mime_time(date);
}

enum tl_status tl_imap_describe(struct tl_imap *imap, uint32_t uid, struct tl_imap_message *out,
                                struct tl_why *why)
{
    char command[80];
    struct tl_bytes lines;
    enum tl_status status;

    TL_FORMAT(command, "UID FETCH %u (FLAGS INTERNALDATE RFC822.SIZE)", uid);
    status = ask(imap, command, why);
    if (status != TL_OK)
        return status;
    /* Other lines tell of flags that staff have changed meanwhile. */
    for (lines = tl_buf_bytes(&imap->answer); lines.len > 0;) {
        const struct tl_bytes line = tl_mail_line(&lines);

        if (number_behind(line, "RFC822.SIZE ", &out->size)) {
            out->arrival_s = arrival_of(line);
            out->has_keyword = tl_text_has(line, TL_IMAP_KEYWORD);
            return TL_OK;
        }
    }
    return tl_why_set(why, TL_ERR_ENCODING, "the server did not describe a message");
}
