/* Signs each turn of a call as Twilio does, and reads the answer's TwiML. */
#include "phone_call.h"

#include "html.h"
#include "site.h"

#include <glib.h>

#define SHA1_BYTES 20

static const char *taken(char *words)
{
    const char *copy = format("%s", words);

    g_free(words);
    return copy;
}

static const char *signature_of(const char *words)
{
    GHmac *mac = g_hmac_new(G_CHECKSUM_SHA1, (const guchar *)PHONE_SECRET, strlen(PHONE_SECRET));
    guint8 digest[SHA1_BYTES];

    g_hmac_update(mac, (const guchar *)words, -1);
    g_hmac_get_digest(mac, digest, &(gsize){sizeof digest});
    g_hmac_unref(mac);
    return taken(g_base64_encode(digest, sizeof digest));
}

static void take_turn(struct phone_call *call, const char *keys, const char *words)
{
    /* The signature has them in the order of their names. */
    const char *const *fields =
        TYPED("CallSid", call->id, "Digits", keys, "From", call->from, "SpeechResult", words);
    const char *url = format(PORTAL_URL "%s", call->action);
    const char *signed_text = url;
    const char *body = "";
    struct site_answer answer;

    for (const char *const *field = fields; *field != NULL; field += 2) {
        append(signed_text, "%s%s", field[0], field[1]);
        append(body, "%s%s=%s", field > fields ? "&" : "", field[0],
               taken(g_uri_escape_string(field[1], NULL, FALSE)));
    }
    answer =
        site_ask((struct site_request){url,
                                       TYPED("Content-Type", "application/x-www-form-urlencoded",
                                             "X-Twilio-Signature", signature_of(signed_text)),
                                       body});
    expect(answer.code == 200, "the phone line answers with %u", answer.code);
    call->action = html_attribute(strstr(answer.body, "<Gather"), "action");
    call->heard = "";
    EACH (sentence, html_pieces(answer.body, "<Say", "</Say>"))
        append(call->heard, "%s ", html_text(text(sentence, "")));
}

struct phone_call phone_dial(const char *number, int serial)
{
    struct phone_call call = {
        .id = format("CA%032d", serial), .from = format("+1%s", number), .action = "/calls"};

    take_turn(&call, "", "");
    return call;
}

void phone_press(struct phone_call *call, const char *keys)
{
    if (call->action != NULL)
        take_turn(call, keys, "");
}

void phone_speak(struct phone_call *call, const char *words)
{
    if (call->action != NULL)
        take_turn(call, "", words);
}

bool phone_heard(const struct phone_call *call, const char *words)
{
    return strstr(call->heard, words) != NULL;
}
