/* Any bytes make at least one event, whose texts are UTF-8 and within their limits. */
#include "fuzz.h"

#include "base/mem.h"
#include "base/words.h"
#include "intents/own_text.h"
#include "mail/private.h"
#include "tl/check.h"

#include <string.h>

static void check_text(const char *text, size_t max)
{
    struct tl_bytes rest = tl_bytes_str(text != NULL ? text : "");

    TL_CHECK(rest.len <= max);
    while (rest.len > 0) {
        const size_t before = rest.len;
        const uint32_t character = tl_word_next(&rest);

        TL_CHECK(character != 0xfffd || before - rest.len == 3);
        TL_CHECK(character >= ' ' || character == '\n' || character == '\t');
    }
}

/* Its own second half stands for the words that we sent. */
static void check_split(const char *text)
{
    struct tl_reply_parts parts;
    char *joined;

    tl_reply_split(&parts, tl_bytes_str(text), text + strlen(text) / 2u);
    joined = tl_reply_join(&parts, NULL);
    check_text(joined, 2u * strlen(text) + 200u);
    tl_mem_free(joined);
    tl_reply_parts_fini(&parts);
}

static enum tl_status check_event(void *host, const struct tl_inbound *event, struct tl_why *why)
{
    (void)why;
    ++*(unsigned *)host;
    TL_CHECK(event->key != NULL && (event->id != NULL || event->address != NULL));
    TL_CHECK(event->id == NULL || strlen(event->id) == TL_MESSAGE_ID_TEXT - 1u);
    TL_CHECK(event->address == NULL || tl_email_is_address(event->address));
    TL_CHECK(event->detail == NULL || strchr(event->detail, '@') == NULL);
    check_text(event->subject, 500);
    check_text(event->text, TL_EMAIL_BODY_MAX);
    if (event->text != NULL)
        check_split(event->text);
    return TL_OK;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const struct tl_email_settings settings = {.from = "billing@example.com"};
    unsigned events = 0;

    TL_CHECK(tl_email_take(&settings, tl_bytes(data, size), 0, false,
                           &(struct tl_inbound_taker){check_event, &events}, NULL) == TL_OK);
    TL_CHECK(events > 0);
    return 0;
}

#define PUT_SOME(words, most) put_some(gen, &buf, words, sizeof(words) / sizeof(words)[0], most)

static void put_some(struct gen *gen, struct tl_buf *buf, const char *const *words, size_t count,
                     uint64_t most)
{
    for (uint64_t left = 1 + gen_below(gen, most); left > 0; left--) {
        const char *word = words[gen_below(gen, count)];

        tl_buf_put(buf, word, strlen(word));
    }
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const headers[] = {"From: Pat <pat@example.org>\n",
                                          "From: mailer-daemon@example.net\n",
                                          "From: postmaster@example.net\nReturn-Path: <>\n",
                                          "From: no-reply@sns.amazonaws.com\n",
                                          "Subject: [x] *y* Undeliverable: z\n",
                                          "Subject: failure\n",
                                          "Subject: unsubscribe k3v9x0a7q2m5c8d1f4hz\n",
                                          "Subject: =?utf-8?q?=C3=B1=FF?=\n",
                                          "References: <k3v9x0a7q2m5c8d1f4hz@example.com>\n",
                                          "Auto-Submitted: auto-replied\n"};
    static const char *const types[] = {
        "Content-Type: text/html\n\n",
        "Content-Type: text/plain; charset=shift_jis\n\n",
        "\n",
        "Content-Type: multipart/report; boundary=b\n\n--b\nContent-Type: "
        "message/delivery-status\n\n",
        "Content-Type: multipart/report; boundary=b\n\n--b\nContent-Type: "
        "message/feedback-report\n\n",
        "Content-Type: multipart/alternative; boundary=b\n\n--b\n\n"};
    static const char *const words[] = {
        "STOP",
        "\n",
        "\n\n",
        "> ",
        "-- \n",
        "é",
        "\xe9",
        "On 1:00 ",
        "wrote:\n",
        "From: a\nSent: b\n",
        "<blockquote type=cite>",
        "</blockquote>",
        "<a b='",
        "<style>",
        "<!--",
        "&#x1F600;",
        "&#0;",
        "&",
        "Action: failed\n",
        "Status: 5.1.1\n",
        "Final-Recipient: rfc822; pat@example.org\n",
        " user unknown ",
        "550-5.7.26 ",
        "{\"bounce\":{\"bouncedRecipients\":[{\"emailAddress\":\"pat@example.org\"}]}}",
        "Feedback-Type: abuse\n",
        "\n--b\nContent-Type: message/rfc822\n\n",
        "\n--b\nContent-Type: image/png; name=\"é\"\n\n",
        "Message-ID: <k3v9x0a7q2m5c8d1f4hz@example.com>\n"};
    struct tl_buf buf = tl_buf(out, cap);

    PUT_SOME(headers, 4);
    PUT_SOME(types, 1);
    PUT_SOME(words, 30);
    return buf.len;
}
