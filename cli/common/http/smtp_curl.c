/* Offers one message to an SMTP server, and notes how far it came.
 *
 * libcurl's result does not tell whether the data left, or which command an answer belongs to.
 * Its trace does, so the attempt follows the dialogue there. */
#include "base/ascii.h"
#include "base/mem.h"
#include "mail_curl.h"

struct dialogue {
    struct tl_smtp_attempt *attempt;
    struct tl_bytes rest; /* of the message */
    bool began;           /* libcurl has taken some of it */
    bool over;            /* later answers are not about the message */
};

static bool begins(struct tl_bytes line, const char *word)
{
    return line.len >= strlen(word) && memcmp(line.ptr, word, strlen(word)) == 0;
}

static void enter(struct tl_smtp_attempt *attempt, enum tl_smtp_stage stage)
{
    attempt->stage = stage;
    attempt->code = 0;
    attempt->answer[0] = '\0';
}

static void on_command(struct dialogue *dialogue, struct tl_bytes line)
{
    struct tl_smtp_attempt *attempt = dialogue->attempt;

    if (dialogue->began || begins(line, "QUIT\r")) {
        dialogue->over = true;
    } else if (begins(line, "EHLO ")) {
        attempt->reused = false;
        enter(attempt, TL_SMTP_OPENING);
    } else if (begins(line, "MAIL FROM:")) {
        enter(attempt, TL_SMTP_SENDER);
    } else if (begins(line, "RCPT TO:")) {
        enter(attempt, TL_SMTP_RECIPIENT);
    } else {
        enter(attempt, begins(line, "DATA\r") ? TL_SMTP_DATA : attempt->stage);
    }
}

static void on_answer(struct tl_smtp_attempt *attempt, struct tl_bytes line)
{
    const uint8_t *at = line.ptr;

    if (attempt->code != 0 || line.len < 4 || !tl_is_digit(at[0]) || !tl_is_digit(at[1]) ||
        !tl_is_digit(at[2]))
        return;
    tl_shorten_more(attempt->answer, sizeof attempt->answer, "%.*s", (int)line.len,
                    (const char *)at);
    if (tl_is_one_of(at[3], " \r\n"))
        attempt->code = (unsigned)((at[0] - '0') * 100 + (at[1] - '0') * 10 + (at[2] - '0'));
}

static int on_trace(CURL *handle, curl_infotype type, char *data, size_t len, void *host)
{
    struct dialogue *dialogue = host;

    (void)handle;
    if (type == CURLINFO_HEADER_OUT && !dialogue->over)
        on_command(dialogue, tl_bytes(data, len));
    if (type == CURLINFO_HEADER_IN && !dialogue->over)
        on_answer(dialogue->attempt, tl_bytes(data, len));
    return 0;
}

/* It never rewinds.  Should libcurl start over on a new connection, that transfer is aborted. */
static size_t on_read(char *out, size_t size, size_t count, void *host)
{
    struct dialogue *dialogue = host;
    const size_t len = size * count < dialogue->rest.len ? size * count : dialogue->rest.len;

    if (dialogue->over)
        return CURL_READFUNC_ABORT;
    if (len == 0)
        return 0;
    memcpy(out, dialogue->rest.ptr, len);
    dialogue->rest = tl_bytes(dialogue->rest.ptr + len, dialogue->rest.len - len);
    dialogue->began = true;
    enter(dialogue->attempt, dialogue->rest.len == 0 ? TL_SMTP_COMPLETE : TL_SMTP_DATA);
    return len;
}

static void perform(struct tl_mail_client *client, struct dialogue *dialogue, bool ready)
{
    CURL *handle = client->handle;
    CURLcode result = CURLE_NOT_BUILT_IN;

    if (ready && TL_CURL_SET(URL, client->url) && TL_CURL_SET(DEBUGFUNCTION, on_trace) &&
        TL_CURL_SET(DEBUGDATA, dialogue) && TL_CURL_SET(VERBOSE, 1L)) {
        do {
            dialogue->over = false;
            enter(dialogue->attempt, TL_SMTP_OPENING);
            result = tl_mail_client_perform(client);
        } while (!dialogue->began && tl_mail_client_retries(client, result));
        client->retrying = false;
        (void)TL_CURL_SET(VERBOSE, 0L);
    }
    if (result == CURLE_OK)
        return;
    dialogue->attempt->error = tl_mail_client_refusal(client, result);
    if (dialogue->attempt->error == NULL)
        dialogue->attempt->error = tl_curl_cause(result);
    /* libcurl would keep the connection, and take a late answer for that to the next message. */
    tl_mail_client_close(client);
}

void tl_smtp_attempt(struct tl_mail_client *client, const char *from, const char *to,
                     struct tl_bytes message, struct tl_smtp_attempt *out)
{
    struct dialogue dialogue = {.attempt = out, .rest = message};
    struct curl_slist *recipients = tl_curl.slist_append(NULL, to);
    CURL *handle;

    if (recipients == NULL)
        tl_mem_out();
    *out = (struct tl_smtp_attempt){.reused = client->handle != NULL};
    handle = tl_mail_client_open(client);
    perform(client, &dialogue,
            handle != NULL && TL_CURL_SET(MAIL_FROM, from) && TL_CURL_SET(MAIL_RCPT, recipients) &&
                TL_CURL_SET(UPLOAD, 1L) && TL_CURL_SET(READFUNCTION, on_read) &&
                TL_CURL_SET(READDATA, &dialogue) &&
                TL_CURL_SET(INFILESIZE_LARGE, (curl_off_t)message.len));
    tl_curl.slist_free_all(recipients);
}

void tl_smtp_greet(struct tl_mail_client *client, struct tl_smtp_attempt *out)
{
    struct dialogue dialogue = {.attempt = out};
    CURL *handle;

    *out = (struct tl_smtp_attempt){.stage = TL_SMTP_OPENING};
    tl_mail_client_close(client);
    handle = tl_mail_client_open(client);
    perform(client, &dialogue,
            handle != NULL && TL_CURL_SET(CUSTOMREQUEST, "NOOP") && TL_CURL_SET(NOBODY, 1L));
    tl_mail_client_close(client);
}
